# Plays the exported course, a lesson and a recording in a browser.
if(NOT TARGET vivarium)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME player.page COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/page_test.py)
set_tests_properties(player.page PROPERTIES LABELS "player;slow" TIMEOUT 900 COST 60 SKIP_RETURN_CODE 77
  ENVIRONMENT "VIVARIUM=$<TARGET_FILE:vivarium>;CLASSROOM_TEST=$<TARGET_FILE:classroom_test>;PYTHONDONTWRITEBYTECODE=1")
