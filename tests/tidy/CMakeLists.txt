# The tidy test: the tree keeps to its own rules, and each rule catches a planted violation.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
get_property(modules GLOBAL PROPERTY zk_modules)
set(lines)
foreach(module IN LISTS modules)
  string(APPEND lines "${module}\n")
endforeach()
file(WRITE ${CMAKE_BINARY_DIR}/modules.txt "${lines}")
add_test(NAME tidy.tree COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py ${PROJECT_SOURCE_DIR}
         ${CMAKE_BINARY_DIR}/modules.txt)
add_test(NAME tidy.rules COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py ${PROJECT_SOURCE_DIR})
add_test(NAME tidy.documents COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/documents.py ${PROJECT_SOURCE_DIR})
add_test(NAME tidy.failures COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/failures_test.py)
add_test(NAME tidy.skips COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/skips_test.py)
set_tests_properties(tidy.tree tidy.rules tidy.documents tidy.failures tidy.skips PROPERTIES LABELS tidy TIMEOUT 120)
if(VIV_GUI) # whose build has found lupdate
  add_test(NAME tidy.translations COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/translations.py
           ${PROJECT_SOURCE_DIR} ${LUPDATE})
  # The compiler rejects a widget in a model, however the header is spelled.
  file(CONFIGURE OUTPUT planted_model.cpp CONTENT "#include <QtWidgets/QWidget>\n")
  add_test(NAME tidy.models_without_widgets COMMAND_EXPAND_LISTS
    COMMAND ${CMAKE_CXX_COMPILER} -std=c++20 -fPIC -M planted_model.cpp
            "-I$<JOIN:$<TARGET_PROPERTY:zk_models,INCLUDE_DIRECTORIES>,;-I>")
  set_tests_properties(tidy.models_without_widgets PROPERTIES LABELS tidy PASS_REGULAR_EXPRESSION "Models must not depend on widgets")
  get_property(collect_texts GLOBAL PROPERTY viv_collect_texts)
  add_test(NAME tidy.catalogue COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/catalogue.py
           ${PROJECT_SOURCE_DIR} ${collect_texts})
  set_tests_properties(tidy.translations tidy.catalogue PROPERTIES LABELS tidy TIMEOUT 120)
endif()
# The linters that CI runs are installed by `installers/setup --lint`; they are no part of the other tests.
find_program(CLANG_TIDY NAMES clang-tidy-22 clang-tidy-19 clang-tidy)
find_program(MYPY mypy)
find_program(FLAKE8 flake8)
find_program(SHELLCHECK shellcheck)
find_program(ESLINT eslint)
find_program(TSC tsc)
if(CLANG_TIDY AND MYPY AND FLAKE8 AND SHELLCHECK AND ESLINT AND TSC)
  add_test(NAME tidy.lint COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py ${PROJECT_SOURCE_DIR})
  set_tests_properties(tidy.lint PROPERTIES LABELS "tidy;slow" TIMEOUT 600)
  add_test(NAME tidy.includes COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/includes_test.py)
  set_tests_properties(tidy.includes PROPERTIES LABELS "tidy;slow" TIMEOUT 120 ENVIRONMENT CXX=${CMAKE_CXX_COMPILER})
endif()
