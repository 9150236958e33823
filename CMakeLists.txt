# Vivarium: a ZooKeeper console with the server inside.
#
# Libraries, programs and tests are declared with zk_module(), zk_program() and zk_test(), which this file defines.
cmake_minimum_required(VERSION 3.25)
if(POLICY CMP0167)
  cmake_policy(SET CMP0167 NEW) # Boost is found by the file that it brings itself
endif()
if(CMAKE_HOST_APPLE AND CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR AND NOT DEFINED ENV{MACOSX_DEPLOYMENT_TARGET})
  # Homebrew's libraries require the macOS version of the machine that installed them, so the bundle does too.
  cmake_host_system_information(RESULT macos_version QUERY OS_RELEASE)
  set(CMAKE_OSX_DEPLOYMENT_TARGET ${macos_version} CACHE STRING "The oldest macOS that the programs run on")
endif()
if((VIV_QUICK_BUILD OR VIV_DECODERS_ONLY) AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX} AND NOT CMAKE_TOOLCHAIN_FILE)
  # Clang builds this project faster than GCC, and version 19 faster than 22. The environment variable CXX selects another compiler.
  find_program(CLANG NAMES clang++-19 clang++-20 clang++-21 clang++-22 clang++)
  if(CLANG)
    set(CMAKE_CXX_COMPILER ${CLANG})
  endif()
endif()
project(vivarium VERSION 0.1.0 LANGUAGES CXX)

# A project that adds this one (FetchContent, add_subdirectory) gets the library and nothing else.
if(PROJECT_IS_TOP_LEVEL)
  set(library_only OFF)
else()
  set(library_only ON)
endif()
option(VIV_LIBRARY_ONLY "Build only the library for C++ programs" ${library_only})
option(VIV_GUI "Build the Qt console" ON)
option(VIV_TESTS "Build the tests" ON)
option(VIV_FUZZ "Build the libFuzzer targets (clang only)" OFF)
option(VIV_DECODERS_ONLY "Build only what the decoders' tests need" OFF)
option(VIV_QUICK_BUILD "Optimise only the code whose speed matters" OFF)
option(VIV_DELAY_LOAD "Let a server load OpenSSL and SQLite on first use (x86-64 Linux only)" ON)
option(VIV_COVERAGE "Build with coverage counters" OFF)
set(VIV_SANITIZE "" CACHE STRING "Sanitizers to build with, as the compiler spells them: address,undefined")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # In depend mode, a cache miss does not run the preprocessor a second time. With glibc, the compiler uses huge pages, grows its
  # heap in large steps, and reuses more of the blocks that it frees.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1
      GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=4000
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
endif()

include(installers/dependencies.cmake)

add_library(zk_options INTERFACE)
target_compile_options(zk_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Woverloaded-virtual
  # GCC 12 sees overlaps and overruns in std::string's own operator+ where there are none.
  # It also takes what a joined source holds for a header, whose anonymous namespaces it warns of.
  $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess;-Wno-subobject-linkage;-Wno-array-bounds;-Wno-restrict;-Wno-stringop-overflow;-Wno-stringop-overread>)
# GCC spends less time collecting garbage if it may use more memory (the unit is kB).
target_compile_options(zk_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 12)
  set(zk_fold_inlines -ffold-simple-inlines) # Emits no functions for std::move and the like in unoptimised code.
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12")
  target_compile_options(zk_options INTERFACE -Wno-use-after-free) # It misreads the reference count of a QPointer.
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Without a timestamp in precompiled headers, ccache can reuse the objects that were compiled with them.
  target_compile_options(zk_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
  # Some versions of libstdc++ call their own deprecated function in std::stable_sort, and Clang reports that.
  include(CheckCXXSourceCompiles)
  check_cxx_source_compiles("#include <algorithm>\nint main() { int a[2]{}; std::stable_sort(a, a + 2); }" VIV_SORTS_QUIETLY
    FAIL_REGEX "deprecated")
  if(NOT VIV_SORTS_QUIETLY)
    target_compile_options(zk_options INTERFACE -Wno-deprecated-declarations)
  endif()
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld VIV_HAS_LLD)
  if(VIV_HAS_LLD AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    # Static initialisers stay together, as with GNU ld, so that starting a program does not load pages of every module.
    target_link_options(zk_options INTERFACE -fuse-ld=lld LINKER:-z,keep-text-section-prefix)
  endif()
endif()
target_link_libraries(zk_options INTERFACE Threads::Threads) # Everywhere, so that precompiled headers can be shared.
target_compile_definitions(zk_options INTERFACE VIV_VERSION="${PROJECT_VERSION}")
if(VIV_SANITIZE)
  target_compile_options(zk_options INTERFACE -fsanitize=${VIV_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(zk_options INTERFACE -fsanitize=${VIV_SANITIZE})
endif()
if(VIV_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # With the sanitizers' code between, GCC takes the error of a Result that holds a value for one that is read.
  target_compile_options(zk_options INTERFACE -Wno-maybe-uninitialized)
endif()
if(VIV_SANITIZE MATCHES "undefined")
  # To look at a virtual table this check opens a pipe, and takes a failure for a fault: in a process whose file handles
  # have run out, which a test brings about, every call would be one.
  target_compile_options(zk_options INTERFACE -fno-sanitize=vptr)
endif()
if(VIV_SANITIZE MATCHES "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # Asio has fences, which this sanitizer does not follow; the locks beside them it does.
  target_compile_options(zk_options INTERFACE -Wno-tsan)
endif()
if(VIV_FUZZ)
  target_compile_options(zk_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(VIV_COVERAGE)
  target_compile_options(zk_options INTERFACE --coverage -fprofile-update=atomic)
  target_link_options(zk_options INTERFACE --coverage)
endif()

# The groups of modules, and the groups that each may use. Inside a group, a module may use those that are declared before it.
set(zk_groups_below_common)
set(zk_groups_below_protocol common)
set(zk_groups_below_znodes protocol common)
set(zk_groups_below_runtime protocol common)
set(zk_groups_below_tools znodes runtime protocol common)
set(zk_groups_below_simulation tools ${zk_groups_below_tools})
set(zk_groups_below_core runtime protocol common) # The C++ library, core/vivarium.
set(zk_groups_below_ui simulation ${zk_groups_below_simulation})

# With VIV_QUICK_BUILD, only the server and the client are fully optimised. Modules that loop over large trees, values or
# recordings get -O1. Everything else, including widgets and tests, is not optimised.
# The modules are linked in this order. Those of a server come first, with config at -O1, so that its code fills few pages.
set(zk_serving base jute trace tree storage election zab admin server net host)
set(zk_hot ${zk_serving} client load inspect)
set(zk_optimised ${zk_serving} config client load inspect ensemble sim acts undo shell formats recording health models)

# zk_glob(RESULT pattern...): sets RESULT to the files that match, without those named for other systems.
# A pattern that matches nothing is an error, because it would silently leave code or tests out of the build.
function(zk_glob result)
  set(all)
  foreach(pattern IN LISTS ARGN)
    file(GLOB files CONFIGURE_DEPENDS ${pattern})
    if(NOT files)
      message(FATAL_ERROR "No file matches ${pattern} in ${CMAKE_CURRENT_SOURCE_DIR}. Correct or remove the pattern.")
    endif()
    list(APPEND all ${files})
  endforeach()
  if(WIN32)
    list(FILTER all EXCLUDE REGEX "_(other|posix)\\.cpp$")
  else()
    list(FILTER all EXCLUDE REGEX "_windows\\.cpp$")
  endif()
  set(${result} ${all} PARENT_SCOPE)
endfunction()

# zk_quick_build(TARGET): marks a target whose speed does not matter.
# Qt requires -fPIC. All these targets get it, so that those with and without Qt can share a precompiled header.
function(zk_quick_build target)
  if(VIV_QUICK_BUILD)
    target_compile_options(${target} PRIVATE -O0 $<$<BOOL:${UNIX}>:-fPIC> ${zk_fold_inlines})
  endif()
endfunction()

# zk_link_modules(TARGET module...): links a program with these modules.
# If several objects contain the same inline function, the linker keeps the first copy. The optimised modules are therefore
# listed first; otherwise the server could end up calling an unoptimised copy.
function(zk_link_modules target)
  set(reachable ${ARGN})
  foreach(module IN LISTS ARGN)
    get_target_property(below zk_${module} ZK_BELOW)
    list(APPEND reachable ${below})
    target_link_libraries(${target} PRIVATE zk::${module})
  endforeach()
  foreach(module IN LISTS zk_optimised)
    if(VIV_QUICK_BUILD AND module IN_LIST reachable)
      target_sources(${target} PRIVATE $<TARGET_OBJECTS:zk_${module}>)
      target_link_libraries(${target} PRIVATE zk::${module})
    endif()
  endforeach()
endfunction()

# zk_precompiled(NAME HEADERS header... EXTERNAL target...)
# Makes a target with precompiled headers, for other targets to use with REUSE_FROM.
function(zk_precompiled name)
  cmake_parse_arguments(arg "" "" "HEADERS;EXTERNAL" ${ARGN})
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cpp)
  target_link_libraries(${name} PRIVATE zk_options Boost::headers ${arg_EXTERNAL})
  target_precompile_headers(${name} PRIVATE <algorithm> <chrono> <cstdint> <deque> <filesystem> <functional> <map> <memory>
    <mutex> <optional> <set> <string> <string_view> <unordered_map> <utility> <variant> <vector> <boost/system/error_code.hpp>
    <boost/system/result.hpp> ${arg_HEADERS})
  if(CMAKE_UNITY_BUILD) # Other builds leave out the project's headers, so that changing one does not rebuild everything.
    target_precompile_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/core/precompiled.h)
    foreach(group common protocol runtime)
      target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/core/${group})
    endforeach()
  endif()
endfunction()
# One for each optimisation level: current versions of GCC reject a header that was precompiled at another.
zk_precompiled(zk_optimised_pch)
zk_precompiled(zk_o1_pch)
target_compile_options(zk_o1_pch PRIVATE -O1)
zk_precompiled(zk_quick_pch)
zk_quick_build(zk_quick_pch)

# zk_module(NAME SOURCES file... DEPENDS module... EXTERNAL target...)
# Makes the library zk_NAME with the alias zk::NAME. Its headers are included as "NAME/file.h".
function(zk_module name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS;EXTERNAL" ${ARGN})
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR PARENT_PATH root)
  cmake_path(GET root FILENAME group)
  if(root STREQUAL PROJECT_SOURCE_DIR)
    set(group ui)
  endif()
  set(below ${arg_DEPENDS})
  set(groups ${group} ${zk_groups_below_${group}})
  foreach(dependency IN LISTS arg_DEPENDS)
    set(its_group none)
    if(TARGET zk_${dependency})
      get_target_property(its_group zk_${dependency} ZK_GROUP)
      get_target_property(its_below zk_${dependency} ZK_BELOW)
      list(APPEND below ${its_below})
    endif()
    if(NOT its_group IN_LIST groups)
      message(FATAL_ERROR "${name} may not depend on ${dependency}. See the dependency rules in ARCHITECTURE.md.")
    endif()
  endforeach()
  if(group STREQUAL "ui" AND (net IN_LIST below OR sim IN_LIST below))
    message(FATAL_ERROR "${name} may not depend on a driver (net or sim). Let app/ pass it an interface instead.")
  endif()
  list(REMOVE_DUPLICATES below)
  add_library(zk_${name} STATIC ${arg_SOURCES})
  set_target_properties(zk_${name} PROPERTIES ZK_GROUP ${group} ZK_BELOW "${below}")
  add_library(zk::${name} ALIAS zk_${name})
  target_include_directories(zk_${name} PUBLIC ${root})
  list(TRANSFORM arg_DEPENDS PREPEND zk::)
  target_link_libraries(zk_${name} PUBLIC zk_options ${arg_DEPENDS} ${arg_EXTERNAL})
  set(edges ${arg_DEPENDS})
  list(TRANSFORM edges REPLACE "^zk::" "")
  list(JOIN edges " " edges)
  set_property(GLOBAL APPEND PROPERTY zk_modules "${name}:${edges}")
  set(pch zk_optimised_pch)
  if(VIV_QUICK_BUILD AND NOT name IN_LIST zk_optimised)
    zk_quick_build(zk_${name})
    set(pch zk_quick_pch)
  elseif(VIV_QUICK_BUILD AND NOT name IN_LIST zk_hot)
    target_compile_options(zk_${name} PRIVATE -O1)
    set(pch zk_o1_pch)
  endif()
  if(NOT group STREQUAL "ui")
    target_precompile_headers(zk_${name} REUSE_FROM ${pch})
  endif()
endfunction()

# zk_program(NAME SOURCES file... DEPENDS module... EXTERNAL target...)
function(zk_program name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS;EXTERNAL" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  zk_link_modules(${name} ${arg_DEPENDS})
  target_link_libraries(${name} PRIVATE zk_options ${arg_EXTERNAL})
  zk_quick_build(${name})
endfunction()

# zk_test(NAME SOURCES file... DEPENDS module... EXTERNAL target... PROPERTIES name value...)
# One test program per module, NAME_test; every test case is known to CTest under the label NAME.
function(zk_test name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS;EXTERNAL;PROPERTIES" ${ARGN})
  add_executable(${name}_test ${arg_SOURCES})
  zk_link_modules(${name}_test ${arg_DEPENDS})
  target_link_libraries(${name}_test PRIVATE zk_options ${arg_EXTERNAL} GTest::gtest_main)
  zk_quick_build(${name}_test)
  target_include_directories(${name}_test PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_definitions(${name}_test PRIVATE VIV_TESTS_DIR="${PROJECT_SOURCE_DIR}/tests")
  if(arg_EXTERNAL MATCHES "ui_test_support")
    target_precompile_headers(${name}_test REUSE_FROM zk_ui_test_pch)
  elseif(NOT arg_EXTERNAL MATCHES "Qt6")
    target_precompile_headers(${name}_test REUSE_FROM zk_test_pch)
  endif()
  set(timeout 300)
  if(VIV_SANITIZE OR VIV_COVERAGE)
    set(timeout 600)
  endif()
  if(CMAKE_CROSSCOMPILING) # to be asked for its cases it would have to run
    add_test(NAME ${name} COMMAND ${name}_test --gtest_brief=1)
    set_tests_properties(${name} PROPERTIES LABELS ${name} TIMEOUT 1200)
  else()
    gtest_discover_tests(${name}_test TEST_PREFIX ${name}. PROPERTIES LABELS ${name} TIMEOUT ${timeout} ${arg_PROPERTIES}
      DISCOVERY_TIMEOUT 60)
  endif()
endfunction()

add_subdirectory(core)
if(VIV_LIBRARY_ONLY)
  include(installers/library.cmake)
  return()
endif()
if(NOT VIV_DECODERS_ONLY)
  add_subdirectory(app/viv)
  if(VIV_GUI)
    add_subdirectory(ui)
    add_subdirectory(app/vivarium)
  endif()
  add_subdirectory(installers)
endif()
if(VIV_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
