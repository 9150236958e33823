if(TARGET vivarium_console)
  zk_test(screens
    SOURCES inspection.cpp lessons_test.cpp pictures_test.cpp screens.cpp screens_of_dialogs.cpp tour.cpp walk_test.cpp
    DEPENDS examine local sim
    EXTERNAL vivarium_console ui_test_support)
  # Pictures of every screen in every theme, with a page that shows them side by side.
  add_custom_target(pictures
    COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/pictures
    COMMAND ${CMAKE_COMMAND} -E env VIV_PICTURES=${CMAKE_BINARY_DIR}/pictures $<TARGET_FILE:screens_test>
            --gtest_filter=*Pictures*
    COMMENT "Pictures of every screen: ${CMAKE_BINARY_DIR}/pictures/index.html"
    VERBATIM USES_TERMINAL)
endif()
