if(NOT WIN32) # The tests create symbolic links and pipes.
  zk_test(project SOURCES project_test.cpp DEPENDS project)
endif()
