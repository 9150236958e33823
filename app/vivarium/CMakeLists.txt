# The console: everything but main() is a library of objects, which the window's test drives too.

# What the window says in Chinese, compiled into the program. `cmake --build --preset release --target translations` brings
# the catalogue up to date with the texts of the sources.
if(QT_HOST_PATH) # built for another system, with Qt inside
  set(said_by_qt "<file alias=\"qtbase_zh_CN.qm\">${QT_HOST_PATH}/${QT6_HOST_INFO_TRANSLATIONSDIR}/qtbase_zh_CN.qm</file>")
elseif(APPLE) # macdeployqt does not copy Qt's translations into the bundle.
  find_file(QT_CHINESE_CATALOGUE qtbase_zh_CN.qm HINTS ${QT6_INSTALL_PREFIX} NO_CMAKE_FIND_ROOT_PATH
    PATH_SUFFIXES ${QT6_INSTALL_TRANSLATIONS} share/qt/translations)
  if(QT_CHINESE_CATALOGUE)
    set(said_by_qt "<file alias=\"qtbase_zh_CN.qm\">${QT_CHINESE_CATALOGUE}</file>")
  endif()
endif()
set(catalogue ${PROJECT_SOURCE_DIR}/resources/translations/vivarium_zh_CN.ts)
set(compiled ${CMAKE_CURRENT_BINARY_DIR}/vivarium_zh_CN.qm)
add_custom_command(OUTPUT ${compiled} COMMAND ${LRELEASE} -silent ${catalogue} -qm ${compiled} DEPENDS ${catalogue} VERBATIM)
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/translations.qrc CONTENT
  "<RCC><qresource prefix=\"/translations\"><file alias=\"vivarium_zh_CN.qm\">${compiled}</file>${said_by_qt}</qresource></RCC>\n" @ONLY)
# Called in the source directory, with a catalogue behind it. tidy.catalogue collects the texts with it, too.
set(collect_texts ${LUPDATE} -silent -extensions cpp,h -I ${PROJECT_SOURCE_DIR} -I ${PROJECT_SOURCE_DIR}/app -locations none -no-obsolete
    -source-language en core ui app/vivarium -ts)
set_property(GLOBAL PROPERTY viv_collect_texts ${collect_texts})
add_custom_target(translations WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM COMMAND ${collect_texts} ${catalogue}
  COMMAND ${collect_texts} ${PROJECT_SOURCE_DIR}/resources/translations/vivarium_en.ts -pluralonly)

zk_glob(headers *.h)
add_library(vivarium_console OBJECT ${headers} background_labs.cpp console.cpp console_window.cpp earlier_histories.cpp home.cpp
            lab_desk.cpp language.cpp losses.cpp open_labs.cpp open_sessions.cpp previous_tabs.cpp production_check.cpp
            shutdown.cpp stored_histories.cpp)
set_target_properties(vivarium_console PROPERTIES AUTOMOC ON)
zk_resources(vivarium_console ${CMAKE_CURRENT_BINARY_DIR}/translations.qrc)
target_include_directories(vivarium_console PUBLIC ${PROJECT_SOURCE_DIR}/app)
target_link_libraries(vivarium_console PUBLIC zk_options zk::lab zk::views)

zk_program(vivarium SOURCES export_command.cpp main.cpp DEPENDS examine launch monitor project sim views EXTERNAL vivarium_console)
if(APPLE)
  set(OBJC_LIBRARY objc CACHE STRING "The Objective-C runtime")
  target_sources(vivarium PRIVATE app_nap_macos.cpp)
  set_source_files_properties(app_nap_macos.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # Its headers define "id" and "nil".
  target_link_libraries(vivarium PRIVATE ${OBJC_LIBRARY})
endif()
