# The codecs that decode and encode znode values. Only the console links this module, so viv does not load its libraries.
zk_module(codecs
  SOURCES base64_text.cpp built_in_types.cpp chain.cpp clickhouse.cpp codec.cpp delimited.cpp hbase.cpp integers.cpp lz4_frame.cpp lz4_java.cpp
          compression.cpp curator_queue.cpp path_pattern.cpp proto_schema.cpp protobuf.cpp protobuf_raw.cpp pulsar.cpp timestamps.cpp zstandard.cpp
  DEPENDS formats)
target_link_libraries(zk_codecs PRIVATE ZLIB::ZLIB)
foreach(library ZSTD LZ4)
  if(${library}_INCLUDE AND ${library}_LIBRARY)
    target_include_directories(zk_codecs SYSTEM PRIVATE ${${library}_INCLUDE})
    target_link_libraries(zk_codecs PRIVATE ${${library}_LIBRARY})
    target_compile_definitions(zk_codecs PRIVATE VIV_${library})
  endif()
endforeach()
if(TARGET protobuf::libprotobuf AND PROTOBUF_PARSER_INCLUDE)
  if(WIN32) # The library is static there, and the linker would omit the well-known types, which are only looked up by name.
    target_link_libraries(zk_codecs PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,protobuf::libprotobuf>)
  else()
    target_link_libraries(zk_codecs PRIVATE protobuf::libprotobuf)
  endif()
  target_compile_definitions(zk_codecs PRIVATE VIV_PROTOBUF)
endif()
