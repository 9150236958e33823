# Everything that exists only to shorten the build. No other CMake file depends on this one.
#
#   Every build        uses ccache if it is installed, and links with lld if the compiler is Clang.
#   CMAKE_UNITY_BUILD  also precompiles headers, and compiles the console in larger batches.
#   VIV_QUICK_BUILD    also leaves the code unoptimised whose speed does not matter, and replaces AUTOMOC.
#
# ./run uses all three. Packages use the first two, and the preset dev uses only the first.

# The targets that VIV_QUICK_BUILD optimises: the server, the client, and the code that loops over large trees, logs or recordings.
set(zk_optimised_modules
  base jute trace tree storage election zab admin client server net host load
  ensemble sim acts writes scheduling subtrees queries plan undo tracking formats summary matching syntax lines values shell inspect explain recording large_models)

# The sources of zk_models that loop over large trees, tables, values or recordings. They become the target zk_large_models.
set(zk_large_models
  canvas.* causes event_axis label_space recording tree_.* past_tree_model write_timeline .*_tables? space_model
  treemap_layout compare_text text_encoding hex_.* java_stream
  review review_model review_text diagram_timeline_rows tracked_changes_model
  journal_text source_review move_review undo_move_review undo_lifetime plan_run known_folders children_model)

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # In depend mode, a cache miss does not run the preprocessor a second time. The sloppiness admits precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
  if(VIV_QUICK_BUILD) # With glibc, the compiler then uses huge pages and spends less time in malloc().
    list(INSERT CMAKE_CXX_COMPILER_LAUNCHER 1
         GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=4000)
  endif()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  check_linker_flag(CXX -fuse-ld=lld VIV_HAS_LLD)
  if(VIV_HAS_LLD)
    target_link_options(zk_options INTERFACE -fuse-ld=lld)
  endif()
endif()

if(NOT CMAKE_UNITY_BUILD AND NOT VIV_QUICK_BUILD)
  return()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # The first option lets ccache see a precompiled header. The second is needed because GCC treats a joined source as a header.
  # With the third, GCC spends less time collecting garbage (the unit is kB).
  target_compile_options(zk_options INTERFACE -fpch-preprocess -Wno-subobject-linkage --param=ggc-min-heapsize=524288)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Without a timestamp in precompiled headers, ccache can reuse the objects that were compiled with them.
  target_compile_options(zk_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
endif()

# The precompiled headers, by the kind of target that uses them, and the libraries that provide them.
set(zk_headers_core
  <algorithm> <charconv> <chrono> <cstdint> <deque> <filesystem> <fstream> <functional> <map> <memory> <mutex> <optional> <set>
  <sstream> <string> <string_view> <unordered_map> <utility> <variant> <vector> <boost/system/result.hpp>
  <base/characters.h> <base/parse.h> <config/config.h> <ensemble/ensemble.h> <jute/txn.h> <server/node.h> <storage/disk.h>
  <tree/path.h>)
set(zk_headers_test ${zk_headers_core} <future> <random> <thread> <gtest/gtest.h>)
set(zk_headers_widgets ${zk_headers_core}
  <QAbstractTableModel> <QApplication> <QCheckBox> <QComboBox> <QDialog> <QDialogButtonBox> <QFileDialog> <QFormLayout> <QHeaderView>
  <QKeyEvent> <QLabel> <QLineEdit> <QMenu> <QPainter> <QPointer> <QPushButton> <QScrollBar> <QSpinBox> <QTimer> <QToolButton>
  <QTreeView> <ui/bridge/acts.h> <ui/bridge/session.h> <ui/bridge/text.h>)
set(zk_headers_widget_test ${zk_headers_widgets} ${zk_headers_test})
set(zk_libraries_test GTest::gtest)
set(zk_libraries_widgets zk::bridge Qt6::Widgets)
set(zk_libraries_widget_test ${zk_libraries_widgets} GTest::gtest)

# Sets RESULT to the targets in DIRECTORY and below it.
function(zk_targets_in result directory)
  get_directory_property(targets DIRECTORY ${directory} BUILDSYSTEM_TARGETS)
  get_directory_property(children DIRECTORY ${directory} SUBDIRECTORIES)
  foreach(child IN LISTS children)
    zk_targets_in(more ${child})
    list(APPEND targets ${more})
  endforeach()
  set(${result} ${targets} PARENT_SCOPE)
endfunction()

# Sets RESULT to the libraries that TARGET links, directly or through Vivarium's own libraries.
function(zk_libraries_of result target)
  set(found)
  set(waiting ${target})
  while(waiting)
    list(POP_FRONT waiting next)
    if(TARGET ${next} AND NOT next IN_LIST found)
      list(APPEND found ${next})
      get_property(direct TARGET ${next} PROPERTY LINK_LIBRARIES)
      list(TRANSFORM direct REPLACE "^zk::" zk_)
      list(APPEND waiting ${direct})
    endif()
  endwhile()
  set(${result} ${found} PARENT_SCOPE)
endfunction()

# Applies LEVEL, which is "optimised" or "unoptimised". A precompiled header and its users must have the same level.
function(zk_set_level target level)
  if(level STREQUAL "unoptimised")
    target_compile_options(${target} PRIVATE -O0 -U_FORTIFY_SOURCE)
  endif()
endfunction()

# Lets TARGET use the precompiled headers of one KIND. The first user of each kind and level creates them.
function(zk_precompile target kind level)
  set(shared zk_${kind}_${level}_pch)
  if(NOT TARGET ${shared})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
    add_library(${shared} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cpp)
    target_link_libraries(${shared} PRIVATE zk_options Boost::headers ${zk_libraries_${kind}})
    target_include_directories(${shared} PRIVATE core/common core/protocol core/runtime)
    target_precompile_headers(${shared} PRIVATE ${zk_headers_${kind}})
    zk_set_level(${shared} ${level})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${shared})
endfunction()

# Replaces AUTOMOC with moc.cmake, which explains the difference.
function(zk_replace_automoc target)
  get_target_property(headers ${target} SOURCES)
  list(FILTER headers INCLUDE REGEX "\\.h$")
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/moc.cmake)
  set(output ${PROJECT_BINARY_DIR}/${target}_moc.cpp)
  add_custom_command(OUTPUT ${output} DEPENDS ${headers} ${script} VERBATIM
    COMMAND ${CMAKE_COMMAND} -DMOC=$<TARGET_FILE:Qt6::moc> -DOUTPUT=${output} "-DHEADERS=${headers}" -P ${script})
  add_custom_target(${target}_moc DEPENDS ${output})
  add_dependencies(${target} ${target}_moc)
  target_sources(${target} PRIVATE ${output})
  set_target_properties(${target} PROPERTIES AUTOMOC OFF)
endfunction()

# Moves the sources in zk_large_models to a target of their own, because a target has only one optimisation level.
function(zk_separate_large_models)
  list(JOIN zk_large_models "|" names)
  get_target_property(large zk_models SOURCES)
  set(others ${large})
  list(FILTER large INCLUDE REGEX "/models/(${names})\\.cpp$")
  list(REMOVE_ITEM others ${large})
  add_library(zk_large_models OBJECT ${large})
  foreach(property LINK_LIBRARIES INCLUDE_DIRECTORIES)
    get_target_property(value zk_models ${property})
    set_property(TARGET zk_large_models PROPERTY ${property} ${value})
  endforeach()
  set_property(TARGET zk_models PROPERTY SOURCES $<TARGET_OBJECTS:zk_large_models> ${others})
endfunction()

# Applies the settings above to each target that compiles Vivarium's code.
function(zk_speed_up_targets)
  if(VIV_QUICK_BUILD AND TARGET zk_models)
    zk_separate_large_models()
  endif()
  list(TRANSFORM zk_optimised_modules PREPEND zk_ OUTPUT_VARIABLE optimised)
  zk_targets_in(targets ${PROJECT_SOURCE_DIR})
  foreach(target IN LISTS targets)
    get_property(direct TARGET ${target} PROPERTY LINK_LIBRARIES)
    if(NOT zk_options IN_LIST direct)
      continue()
    endif()
    zk_libraries_of(libraries ${target})

    set(level optimised)
    if(VIV_QUICK_BUILD AND NOT target IN_LIST optimised)
      set(level unoptimised)
    endif()
    zk_set_level(${target} ${level})

    if(Qt6::Widgets IN_LIST libraries AND GTest::gtest IN_LIST libraries)
      set(kind widget_test)
    elseif(Qt6::Widgets IN_LIST libraries)
      set(kind widgets)
    elseif(GTest::gtest_main IN_LIST libraries)
      set(kind test)
    else()
      set(kind core)
    endif()
    zk_precompile(${target} ${kind} ${level})

    if(NOT VIV_QUICK_BUILD)
      continue()
    endif()
    get_target_property(automoc ${target} AUTOMOC)
    if(automoc)
      zk_replace_automoc(${target})
    endif()
    # If several objects contain the same inline function, the linker keeps the first copy. Programs therefore link the
    # optimised objects first. Otherwise the server could call an unoptimised copy.
    get_target_property(type ${target} TYPE)
    foreach(module IN LISTS optimised)
      if(type STREQUAL "EXECUTABLE" AND module IN_LIST libraries)
        target_sources(${target} PRIVATE $<TARGET_OBJECTS:${module}>)
      endif()
    endforeach()
  endforeach()

  # Each batch parses the console's headers again. GCC would need too much memory for such large batches.
  if(TARGET zk_views AND CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    set_target_properties(zk_models zk_views PROPERTIES UNITY_BUILD_BATCH_SIZE 112)
  endif()
endfunction()
cmake_language(DEFER CALL zk_speed_up_targets) # It runs after all targets have been declared.
