# viv, the command line: one folder for each command, and common/ for what they share. Headers are included as
# "viv/shell/shell_loop.h". The code that needs no network is in the library viv_shell, so that tests can link it.
zk_glob(sources *.cpp server/*.cpp common/*.cpp */*.cpp) # The code that a server runs comes first, so that it fills fewer pages.
list(REMOVE_DUPLICATES sources)
list(FILTER sources EXCLUDE REGEX "/(line_reader|entry_point|libraries)_[a-z]+\\.cpp$")
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  list(APPEND sources container/entry_point_linux.cpp)
else()
  list(APPEND sources container/entry_point_other.cpp)
endif()
set(offline "/(bench_report|ensemble_text|fault_text|identities|line_reader|shell_(loop|options|session)|terminal_.*|translation|variables)\\.cpp$")
set(offline_sources ${sources})
list(FILTER offline_sources INCLUDE REGEX ${offline})
list(FILTER sources EXCLUDE REGEX ${offline})
# The macros of Windows' headers must not reach other sources.
set_source_files_properties(common/background_windows.cpp common/foreground_windows.cpp server/service_windows.cpp server/file_access_windows.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(viv_shell STATIC ${offline_sources})
if(UNIX AND LIBEDIT AND LIBEDIT_INCLUDE)
  target_sources(viv_shell PRIVATE shell/line_reader_posix.cpp)
  target_include_directories(viv_shell PRIVATE ${LIBEDIT_INCLUDE})
  target_link_libraries(viv_shell PRIVATE ${LIBEDIT})
elseif(WIN32)
  target_sources(viv_shell PRIVATE shell/line_reader_windows.cpp)
else()
  target_sources(viv_shell PRIVATE shell/line_reader_other.cpp)
endif()
target_include_directories(viv_shell PUBLIC ${PROJECT_SOURCE_DIR}/app)
target_link_libraries(viv_shell PUBLIC zk_options zk::config zk::ensemble zk::shell)
zk_quick_build(viv_shell)

zk_program(viv SOURCES ${sources}
  DEPENDS examine inspect launch lesson load monitor recording sim EXTERNAL viv_shell CLI11::CLI11 spdlog::spdlog)
foreach(target viv_shell viv)
  target_precompile_headers(${target} REUSE_FROM zk_quick_pch)
endforeach()

if(VIV_HAS_LLD AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  # These options keep an idle server small. With -O0, lld keeps the strings of each module together.
  target_link_options(viv PRIVATE LINKER:--gc-sections,--icf=safe,-O0)
  if(NOT CMAKE_CROSSCOMPILING) # Packed relocations need glibc 2.36, which only running a program can show.
    include(CheckCXXSourceRuns)
    set(CMAKE_REQUIRED_LINK_OPTIONS -fuse-ld=lld LINKER:--fatal-warnings,-z,pack-relative-relocs)
    check_cxx_source_runs("int main() {}" VIV_PACKS_RELOCATIONS)
    target_link_options(viv PRIVATE "$<$<BOOL:${VIV_PACKS_RELOCATIONS}>:LINKER:-z,pack-relative-relocs>")
  endif()
endif()

# A server loads these libraries on first use: see libraries/libraries.h. Dependency scans miss them, so the Debian package,
# the archive and the Dockerfile name them. Builds with sanitizers link them as usual, because dlopen() then ignores the RUNPATH.
set(delayed ${OPENSSL_CRYPTO_LIBRARY} ${OPENSSL_SSL_LIBRARY} ${SQLite3_LIBRARIES} ${YAML_LIBRARY} ${LIBEDIT})
list(FILTER delayed INCLUDE REGEX "\\.so$")
if(VIV_DELAY_LOAD AND delayed AND NOT VIV_SANITIZE
   AND "${CMAKE_SYSTEM_NAME} ${CMAKE_SYSTEM_PROCESSOR} ${CMAKE_SIZEOF_VOID_P}" STREQUAL "Linux x86_64 8")
  set(callers zk_base zk_sasl zk_net zk_lab zk_health zk_lesson viv_shell)
  list(TRANSFORM callers REPLACE ".+" "$<TARGET_FILE:\\0>")
  add_custom_command(OUTPUT stubs.cpp VERBATIM
    COMMAND ${CMAKE_COMMAND} -DOUTPUT=stubs.cpp "-DLIBRARIES=${delayed}" "-DCALLERS=${callers}" -DNM=${CMAKE_NM}
            -DREADELF=${CMAKE_READELF} -P ${CMAKE_CURRENT_SOURCE_DIR}/libraries/stubs.cmake
    DEPENDS libraries/stubs.cmake libraries/stubs.cpp.in ${callers} ${delayed})
  add_library(viv_stubs OBJECT ${CMAKE_CURRENT_BINARY_DIR}/stubs.cpp)
  target_include_directories(viv_stubs PRIVATE ${PROJECT_SOURCE_DIR}/app)
  target_compile_options(viv_stubs PRIVATE -fno-lto) # Link-time optimisation does not see the symbols in assembly code.
  target_sources(viv PRIVATE libraries/libraries_linux.cpp $<TARGET_OBJECTS:viv_stubs>)
  target_link_options(viv PRIVATE LINKER:--as-needed)
else()
  target_sources(viv PRIVATE libraries/libraries_other.cpp)
endif()
