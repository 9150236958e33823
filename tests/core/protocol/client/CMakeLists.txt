zk_test(client
  SOURCES connect_string_test.cpp create_test.cpp hosts_test.cpp watch_set_test.cpp session_connect_test.cpp session_calls_test.cpp
          session_login_test.cpp session_multi_test.cpp session_resume_test.cpp
          session_read_only_test.cpp session_watch_test.cpp session_reads_test.cpp session_end_test.cpp session_limits_test.cpp session_older_test.cpp session_third_party_test.cpp session_link_test.cpp read_only_test.cpp
  DEPENDS client tree)
add_subdirectory(recipes)
