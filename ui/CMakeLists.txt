# The console's Qt code, grouped by feature. A file's folder decides its layer:
#   bridge/           library zk_bridge: connects core's threads to Qt
#   FEATURE/models/   library zk_models: state and logic, without widgets
#   FEATURE/views/    library zk_views: widgets
# Headers are included by their full path, as "ui/tree/models/tree_model.h".
set(CMAKE_AUTOMOC ON)
set(resources ${PROJECT_SOURCE_DIR}/resources)

# The manual's pages and screenshots, in all languages.
file(GLOB_RECURSE pages CONFIGURE_DEPENDS RELATIVE ${resources} ${resources}/help/*.md ${resources}/screenshots/*.png)
set(help "<RCC>\n  <qresource>\n")
foreach(page IN LISTS pages)
  string(APPEND help "    <file alias=\"${page}\">${resources}/${page}</file>\n")
endforeach()
file(CONFIGURE OUTPUT help.qrc CONTENT "${help}  </qresource>\n</RCC>\n" @ONLY)

# The English singular of every message that depends on a number.
set(plurals ${resources}/translations/vivarium_en.ts)
add_custom_command(OUTPUT en.qm COMMAND ${LRELEASE} -silent ${plurals} -qm en.qm DEPENDS ${plurals} VERBATIM)
file(CONFIGURE OUTPUT plurals.qrc CONTENT "<RCC><qresource prefix=\"/plurals\"><file>en.qm</file></qresource></RCC>\n")

zk_glob(bridge bridge/*.cpp bridge/*.h)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(dbus Qt6::DBus)
  list(FILTER bridge EXCLUDE REGEX "keychain_lock_default")
else()
  list(FILTER bridge EXCLUDE REGEX "keychain_lock_linux")
endif()
zk_module(bridge
  SOURCES ${bridge}
  DEPENDS inspect shell formats health undo ensemble
  EXTERNAL Qt6::Core Qt6::Network Qt6Keychain::Qt6Keychain ${dbus})
zk_resources(zk_bridge ${CMAKE_CURRENT_BINARY_DIR}/plurals.qrc)
target_compile_definitions(zk_bridge PUBLIC QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII)

zk_glob(models */models/*.cpp */models/*.h)
zk_module(models
  SOURCES ${models}
  DEPENDS bridge codecs explain lines recording lesson tracking
  EXTERNAL Qt6::Gui)

zk_glob(views */views/*.cpp */views/*.h)
zk_module(views
  SOURCES ${views}
  DEPENDS models
  EXTERNAL Qt6::Widgets Qt6::Svg Qt6::Charts)
zk_resources(zk_views ${resources}/vivarium.qrc ${CMAKE_CURRENT_BINARY_DIR}/help.qrc)
target_include_directories(zk_views PRIVATE ${QSCINTILLA_INCLUDE})
if(WIN32) # There the libraries are static, so the linker must see QScintilla before Qt.
  add_library(QScintilla STATIC IMPORTED GLOBAL)
  set_target_properties(QScintilla PROPERTIES IMPORTED_LOCATION ${QSCINTILLA_LIBRARY} INTERFACE_LINK_LIBRARIES Qt6::Widgets)
  target_link_libraries(zk_views PRIVATE QScintilla)
else()
  target_link_libraries(zk_views PRIVATE ${QSCINTILLA_LIBRARY})
endif()
if(GIF_FOUND)
  target_link_libraries(zk_views PRIVATE GIF::GIF)
  target_compile_definitions(zk_views PRIVATE VIV_GIF)
endif()

# Every header of Qt Widgets includes qtwidgetsglobal.h. The lower layers find this one first, so they cannot use a widget.
set(no_widgets ${CMAKE_CURRENT_BINARY_DIR}/no-widgets)
file(CONFIGURE OUTPUT ${no_widgets}/QtWidgets/qtwidgetsglobal.h
  CONTENT "#error \"Models must not depend on widgets. Move this code to the feature's views folder.\"\n")
foreach(layer bridge models)
  target_include_directories(zk_${layer} BEFORE PRIVATE ${no_widgets})
endforeach()
