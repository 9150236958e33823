# viv, the command line: one folder for each command, and common/ for what they share. Headers are included as
# "viv/shell/shell_loop.h". The code that needs no network is in the library viv_shell, so that tests can link it.
zk_glob(sources *.cpp */*.cpp)
list(FILTER sources EXCLUDE REGEX "/(line_reader|entry_point)_[a-z]+\\.cpp$")
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  list(APPEND sources container/entry_point_linux.cpp)
else()
  list(APPEND sources container/entry_point_other.cpp)
endif()
set(offline "/(bench_report|colours|ensemble_text|fault_text|identities|line_reader|request_text|run_text|shell_(loop|options|session)|terminal_.*|translation|variables)\\.cpp$")
set(offline_sources ${sources})
list(FILTER offline_sources INCLUDE REGEX ${offline})
list(FILTER sources EXCLUDE REGEX ${offline})
# The macros of Windows' headers must not reach other sources.
set_source_files_properties(common/background_windows.cpp server/service_windows.cpp server/file_access_windows.cpp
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
target_link_libraries(viv_shell PUBLIC zk_options zk::config zk::ensemble zk::faultsearch zk::shell fmt::fmt)

# viv completion prints the same scripts that the packages install.
set(rows)
foreach(shell bash fish zsh)
  set(script ${PROJECT_SOURCE_DIR}/installers/linux/completion/viv.${shell})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(READ ${script} text)
  string(APPEND rows "{\"${shell}\", R\"script(${text})script\"},\n")
endforeach()
set(scripts ${CMAKE_CURRENT_BINARY_DIR}/completion_scripts.cpp)
file(CONFIGURE OUTPUT ${scripts} @ONLY CONTENT "#include \"viv/completion/scripts.h\"

std::map<std::string, std::string_view> zk::viv::completionScripts() {
    return {@rows@};
}
")

zk_program(viv SOURCES ${sources} ${scripts}
  DEPENDS examine explain faultsearch inspect launch lesson load monitor project recording sim EXTERNAL viv_shell CLI11::CLI11 spdlog::spdlog)
