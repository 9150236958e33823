# Runs the manual's examples, and checks that the references for commands and JSON output are up to date.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME manual.examples COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/examples_test.py
         ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:viv>)
add_test(NAME manual.runner COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/runner_test.py)
add_test(NAME manual.json COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/json_test.py
         ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:viv>)
add_test(NAME manual.help COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/help_test.py
         ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:viv>)
set_tests_properties(manual.examples manual.runner manual.json manual.help PROPERTIES LABELS manual TIMEOUT 900 RESOURCE_LOCK usual_ports)
set_tests_properties(manual.examples manual.help PROPERTIES COST 60 LABELS "manual;slow")
if(VIV_GUI) # The reference includes the console's options.
  add_test(NAME manual.GeneratedReference COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/cli_reference.py
           ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:viv>)
  set_tests_properties(manual.GeneratedReference PROPERTIES LABELS manual TIMEOUT 120)
endif()
