# File and value formats that the console and the command line share.
zk_module(formats
  SOURCES subtree_file.cpp subtree_json.cpp subtree_lines.cpp subtree_writer.cpp subtree_zkui.cpp subtree_zoonavigator.cpp
          digest_id.cpp download.cpp escapes.cpp export_escapes.cpp export_records.cpp file_names.cpp folder_acls.cpp folder_lists.cpp
          folder_reader.cpp folder_records.cpp folder_store.cpp folder_writer.cpp import_destination.cpp
          json_merge.cpp json_stream.cpp packing.cpp space_file.cpp znode_text.cpp
  DEPENDS plan queries storage
  EXTERNAL Boost::json fmt::fmt)
if(TARGET Snappy::snappy)
  target_link_libraries(zk_formats PRIVATE Snappy::snappy)
  target_compile_definitions(zk_formats PRIVATE VIV_SNAPPY)
endif()
