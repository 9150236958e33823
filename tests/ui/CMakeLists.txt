# The tests of the console. The folders mirror ui/: bridge_test has bridge/, models_test has every FEATURE/models/, and
# window_test has every FEATURE/views/ except the classroom's, which need no server and form classroom_test.
# support/ has the fakes and fixtures that they share.
file(GLOB bridge CONFIGURE_DEPENDS bridge/*.cpp)
file(GLOB models CONFIGURE_DEPENDS */models/*.cpp)
file(GLOB views CONFIGURE_DEPENDS */views/*.cpp)
file(GLOB classroom CONFIGURE_DEPENDS classroom/views/*.cpp)
list(REMOVE_ITEM views ${classroom})

add_library(ui_test_support STATIC support/fakes.cpp support/fakes_ensemble.cpp support/main.cpp)
target_link_libraries(ui_test_support PUBLIC zk::bridge Qt6::Widgets Qt6::Test GTest::gtest)

zk_test(bridge SOURCES ${bridge} EXTERNAL ui_test_support)
zk_test(models SOURCES ${models} DEPENDS models sim EXTERNAL ui_test_support)
zk_test(classroom SOURCES ${classroom} DEPENDS views sim EXTERNAL ui_test_support)
zk_test(window
  SOURCES ${views} support/lab_window.cpp ../core/launch/sshd.cpp ../core/net/certificates.cpp
  DEPENDS examine launch
  EXTERNAL vivarium_console ui_test_support)
# Which ssh starts to ask.
target_compile_definitions(window_test PRIVATE VIV_PROGRAM="$<TARGET_FILE:vivarium>" VIV_COMMAND="$<TARGET_FILE:viv>")
add_dependencies(window_test vivarium viv)

add_subdirectory(screens)
add_subdirectory(bench)
add_subdirectory(soak)
