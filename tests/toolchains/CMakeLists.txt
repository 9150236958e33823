# If this build uses Clang, checks that GCC accepts the programs' sources too.
find_program(GXX g++)
if(GXX AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_UNITY_BUILD AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME toolchain.gcc COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/gcc_test.py ${GXX} ${PROJECT_BINARY_DIR})
  set_tests_properties(toolchain.gcc PROPERTIES LABELS setup TIMEOUT 3000 COST 200)
endif()
