# Builds and runs the manual's example program outside the checkout, with the installed library and with FetchContent.
# Sanitizer and coverage builds skip these tests, because the example would need their link options.
if(VIV_SANITIZE OR VIV_COVERAGE OR NOT TARGET libvivarium)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(way installed fetched)
  add_test(NAME library.${way} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py ${way}
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
  set_tests_properties(library.${way} PROPERTIES LABELS "library;slow" TIMEOUT 1200 COST 100
    ENVIRONMENT "CMAKE=${CMAKE_COMMAND};CXX=${CMAKE_CXX_COMPILER};PYTHONDONTWRITEBYTECODE=1")
endforeach()
set_tests_properties(library.fetched PROPERTIES LABELS "library;release")

# Runs the examples of testing.md. The one for pytest uses Debian's packages, as the interop tests do.
set(frameworks googletest)
if(TARGET viv AND EXISTS /usr/share/java/zookeeper.jar)
  list(APPEND frameworks pytest)
endif()
if(pytest IN_LIST frameworks)
  add_test(NAME library.recipes COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/recipes_test.py ${PROJECT_SOURCE_DIR}
    ${PROJECT_BINARY_DIR})
  set_tests_properties(library.recipes PROPERTIES LABELS "library;slow" TIMEOUT 600 COST 30 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endif()
foreach(framework IN LISTS frameworks)
  add_test(NAME library.${framework} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/testing_test.py ${framework}
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
  set_tests_properties(library.${framework} PROPERTIES LABELS "library;slow" TIMEOUT 300 COST 20
    ENVIRONMENT "CMAKE=${CMAKE_COMMAND};CXX=${CMAKE_CXX_COMPILER};PYTHONDONTWRITEBYTECODE=1")
endforeach()
