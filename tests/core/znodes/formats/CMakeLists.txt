zk_test(formats
  SOURCES subtree_file_test.cpp folder_test.cpp foreign_exports_test.cpp json_merge_test.cpp json_stream_test.cpp
          packing_test.cpp space_file_test.cpp
  DEPENDS formats EXTERNAL ZLIB::ZLIB)
