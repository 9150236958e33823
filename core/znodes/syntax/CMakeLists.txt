# Recognising, checking and formatting JSON, XML, YAML and properties.
zk_module(syntax
  SOURCES check.cpp json_text.cpp properties_check.cpp structured_text.cpp xml_check.cpp xml_text.cpp yaml_check.cpp
          yaml_folding.cpp
  DEPENDS base)
target_include_directories(zk_syntax SYSTEM PRIVATE ${EXPAT_INCLUDE} ${YAML_INCLUDE})
target_link_libraries(zk_syntax PRIVATE ${EXPAT_LIBRARY} ${YAML_LIBRARY})
if(WIN32)
  target_compile_definitions(zk_syntax PRIVATE XML_STATIC)
endif()
