# The matcher that the editor, Search, Replace and the shell share.
zk_module(matching
  SOURCES dialect.cpp matcher.cpp numeric_escape.cpp replacer.cpp
  DEPENDS base)
target_include_directories(zk_matching SYSTEM PRIVATE ${PCRE2_INCLUDE})
target_link_libraries(zk_matching PRIVATE ${PCRE2_LIBRARY})
target_compile_definitions(zk_matching PRIVATE PCRE2_CODE_UNIT_WIDTH=8)
if(WIN32)
  target_compile_definitions(zk_matching PRIVATE PCRE2_STATIC)
endif()
