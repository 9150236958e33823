# The console's Qt code, grouped by feature. A file's folder decides its layer:
#   bridge/           library zk_bridge: connects core's threads to Qt
#   FEATURE/models/   library zk_models: state and logic, without widgets
#   FEATURE/views/    library zk_views: widgets
# Headers are included by their full path, as "ui/tree/models/tree_model.h".
#
# Generated code gets targets of its own. Otherwise CMake would generate it, and start compiling a layer, only after the layers
# below have been built.

# zk_resources(TARGET file.qrc...): adds Qt resources to a static library or an object library.
function(zk_resources target)
  add_library(${target}_resources OBJECT ${ARGN})
  set_target_properties(${target}_resources PROPERTIES AUTORCC ON)
  target_link_libraries(${target}_resources PRIVATE Qt6::Core)
  get_target_property(type ${target} TYPE)
  if(type STREQUAL "OBJECT_LIBRARY")
    target_sources(${target} INTERFACE $<TARGET_OBJECTS:${target}_resources>)
  else()
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:${target}_resources>)
  endif()
endfunction()

# zk_moc(TARGET pattern...): adds the code that moc generates for the headers that match.
function(zk_moc target)
  zk_glob(headers ${ARGN})
  set(script ${PROJECT_SOURCE_DIR}/ui/moc.cmake)
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${target}_moc.cpp)
  add_custom_command(OUTPUT ${output} DEPENDS ${headers} ${script} VERBATIM
    COMMAND ${CMAKE_COMMAND} -DMOC=$<TARGET_FILE:Qt6::moc> -DOUTPUT=${output} "-DHEADERS=${headers}" -P ${script})
  add_custom_target(${target}_moc DEPENDS ${output})
  add_dependencies(${target} ${target}_moc)
  target_sources(${target} PRIVATE ${output})
endfunction()

zk_glob(bridge bridge/*.cpp)
zk_glob(models */models/*.cpp)
zk_glob(views */views/*.cpp)

# The manual's pages and screenshots, in all languages.
set(manual ${PROJECT_SOURCE_DIR}/resources)
file(GLOB_RECURSE pages CONFIGURE_DEPENDS RELATIVE ${manual} ${manual}/help/*.md ${manual}/screenshots/*.png)
set(help "<RCC>\n  <qresource>\n")
foreach(page IN LISTS pages)
  string(APPEND help "    <file alias=\"${page}\">${manual}/${page}</file>\n")
endforeach()
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/help.qrc CONTENT "${help}  </qresource>\n</RCC>\n" @ONLY)

# The English singular of every message that depends on a number.
set(plurals ${PROJECT_SOURCE_DIR}/resources/translations/vivarium_en.ts)
add_custom_command(OUTPUT en.qm COMMAND ${LRELEASE} -silent ${plurals} -qm en.qm DEPENDS ${plurals} VERBATIM)
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/plurals.qrc
  CONTENT "<RCC><qresource prefix=\"/plurals\"><file>en.qm</file></qresource></RCC>\n")

zk_module(bridge
  SOURCES ${bridge}
  DEPENDS inspect shell formats health undo ensemble
  EXTERNAL Qt6::Core Qt6::Network Qt6Keychain::Qt6Keychain)
zk_moc(zk_bridge bridge/*.h)
zk_resources(zk_bridge ${CMAKE_CURRENT_BINARY_DIR}/plurals.qrc)
target_compile_definitions(zk_bridge PUBLIC QT_NO_KEYWORDS QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII)

# Only the models that loop over large trees, tables, values or recordings are optimised.
zk_glob(optimised_models
  classroom/models/canvas*.cpp classroom/models/causes.cpp classroom/models/event_axis.cpp classroom/models/label_space.cpp
  classroom/models/recording.cpp classroom/models/words.cpp history/models/past_tree_model.cpp history/models/write_timeline.cpp
  operate/models/*_table*.cpp operate/models/compare_model.cpp operate/models/space_model.cpp operate/models/treemap_layout.cpp
  tree/models/tree_*.cpp value/models/*text*.cpp value/models/hex_buffer.cpp value/models/java_stream.cpp value/models/line_*.cpp)
list(REMOVE_ITEM models ${optimised_models})
add_library(zk_other_models OBJECT ${models})
target_link_libraries(zk_other_models PRIVATE zk::bridge zk::codecs zk::recording zk::lesson Qt6::Gui)
zk_moc(zk_other_models */models/*.h)
zk_quick_build(zk_other_models)
set_target_properties(zk_other_models PROPERTIES UNITY_BUILD_BATCH_SIZE 0) # Each batch would parse Qt's headers again.
if(VIV_QUICK_BUILD)
  target_precompile_headers(zk_bridge REUSE_FROM zk_quick_pch)
  target_precompile_headers(zk_other_models REUSE_FROM zk_quick_pch)
endif()
zk_module(models
  SOURCES ${optimised_models} $<TARGET_OBJECTS:zk_other_models>
  DEPENDS bridge codecs recording lesson
  EXTERNAL Qt6::Gui)
target_include_directories(zk_models PRIVATE ${YAML_INCLUDE})
target_link_libraries(zk_models PRIVATE ${YAML_LIBRARY})

zk_module(views
  SOURCES ${views}
  DEPENDS models
  EXTERNAL Qt6::Widgets Qt6::Svg Qt6::Charts)
zk_moc(zk_views */views/*.h)
zk_resources(zk_views ${PROJECT_SOURCE_DIR}/resources/vivarium.qrc ${CMAKE_CURRENT_BINARY_DIR}/help.qrc)
# Each batch parses most of the models' headers again. GCC and optimised builds keep the smaller batches to save memory.
if(VIV_QUICK_BUILD AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  set_target_properties(zk_views PROPERTIES UNITY_BUILD_BATCH_SIZE 112)
endif()
zk_precompiled(zk_widgets_pch EXTERNAL zk::bridge Qt6::Widgets
  HEADERS <QApplication> <QCheckBox> <QComboBox> <QDialog> <QFormLayout> <QHeaderView> <QKeyEvent> <QLabel> <QLineEdit> <QMenu>
          <QPainter> <QPointer> <QPushButton> <QSpinBox> <QTimer> <QToolButton> <QAbstractTableModel> <QDialogButtonBox>
          <QFileDialog> <QScrollBar> <QTreeView> <ui/bridge/acts.h> <ui/bridge/session.h> <ui/bridge/text.h>)
zk_quick_build(zk_widgets_pch)
target_precompile_headers(zk_views REUSE_FROM zk_widgets_pch)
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
foreach(layer bridge models other_models)
  target_include_directories(zk_${layer} BEFORE PRIVATE ${no_widgets})
endforeach()
