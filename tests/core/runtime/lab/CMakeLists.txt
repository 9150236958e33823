if(NOT WIN32)
  set(of_system saved_labs_posix_test.cpp)
endif()
zk_test(lab
  SOURCES layout_test.cpp resized_test.cpp saved_labs_test.cpp secured_test.cpp setup_test.cpp ${of_system}
  DEPENDS local
  # A saved lab does not hold its ports while it is closed, so a test that runs beside these could take one.
  PROPERTIES RUN_SERIAL ON)
