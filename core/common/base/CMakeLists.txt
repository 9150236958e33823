zk_module(base
  SOURCES base64.cpp characters.cpp checksum.cpp checksum_x86.cpp digest.cpp result.cpp rng.cpp sentence.cpp bytes.cpp quorum.cpp text_file.cpp
          address.cpp parse.cpp time_format.cpp
  EXTERNAL Boost::headers ZLIB::ZLIB OpenSSL::Crypto)
