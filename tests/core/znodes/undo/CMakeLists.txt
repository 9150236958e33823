if(NOT WIN32)
  set(of_system history_posix_test.cpp)
endif()
zk_test(undo
  SOURCES change_list_test.cpp earlier_formats_test.cpp encryption_test.cpp history_test.cpp recovery_test.cpp
          reversal_test.cpp ${of_system}
  DEPENDS undo)
