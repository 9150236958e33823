zk_test(base
  SOURCES base64_test.cpp bytes_test.cpp characters_test.cpp checksum_test.cpp digest_test.cpp quorum_test.cpp sentence_test.cpp
          parse_test.cpp property_scanner_test.cpp rng_test.cpp text_file_test.cpp address_test.cpp time_format_test.cpp
          verdict_test.cpp
  DEPENDS base
  EXTERNAL Boost::json)
