# Searching, replacing and checking the text of stored values, for the console and the shell.
zk_module(values
  SOURCES content.cpp displayed_text.cpp encoding_change.cpp replacement.cpp text_replacement.cpp
          acl_validity.cpp secret_chips.cpp tab_list.cpp validity.cpp value_search.cpp
  DEPENDS formats matching plan queries summary syntax)
