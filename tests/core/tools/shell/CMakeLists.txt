zk_test(shell
  SOURCES complete_test.cpp grammar_test.cpp help_test.cpp interpreter_test.cpp print_test.cpp quota_test.cpp run_test.cpp
          servers_test.cpp subtrees_test.cpp summary_test.cpp watch_test.cpp words_test.cpp
  DEPENDS shell)
zk_test(shell_writes
  SOURCES consent_test.cpp copy_test.cpp export_test.cpp folder_acls_test.cpp folder_records_test.cpp mirror_test.cpp
          replace_test.cpp server_changes_test.cpp
  DEPENDS shell sim)
