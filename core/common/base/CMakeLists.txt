zk_module(base
  SOURCES base64.cpp characters.cpp checksum.cpp digest.cpp result.cpp rng.cpp sentence.cpp bytes.cpp quorum.cpp text_file.cpp
          address.cpp parse.cpp property_scanner.cpp time_format.cpp verdict.cpp
  EXTERNAL Boost::headers ZLIB::ZLIB OpenSSL::Crypto)
if(DEFLATE_INCLUDE AND DEFLATE_LIBRARY)
  target_include_directories(zk_base PRIVATE ${DEFLATE_INCLUDE})
  target_link_libraries(zk_base PRIVATE ${DEFLATE_LIBRARY})
  target_compile_definitions(zk_base PRIVATE VIV_DEFLATE)
endif()
