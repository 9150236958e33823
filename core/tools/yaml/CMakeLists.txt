zk_module(yaml SOURCES spelling.cpp yaml_errors.cpp yaml_tree.cpp DEPENDS config)
target_include_directories(zk_yaml PRIVATE ${YAML_INCLUDE})
target_link_libraries(zk_yaml PRIVATE ${YAML_LIBRARY})
