# The lists of installers/packages bring what the build looks for.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME setup.packages COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/packages_test.py)
set_tests_properties(setup.packages PROPERTIES LABELS "setup;slow" TIMEOUT 300)
