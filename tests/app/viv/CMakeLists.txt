if(TARGET viv)
  zk_test(viv
    SOURCES bench_report_test.cpp completion_test.cpp identities_test.cpp lesson_test.cpp program.cpp program_test.cpp server_commands_test.cpp shell_loop_test.cpp
            fault_commands_test.cpp lab_commands_test.cpp lost_writes_test.cpp shell_options_test.cpp signals_test.cpp container_test.cpp
            scripts_test.cpp server_process_test.cpp terminal_progress_test.cpp
    DEPENDS client local recording EXTERNAL viv_shell)
  target_compile_definitions(viv_test PRIVATE VIV_PROGRAM="$<TARGET_FILE:viv>")
  add_dependencies(viv_test viv)
  if(UNIX AND LIBEDIT AND LIBEDIT_INCLUDE)
    target_sources(viv_test PRIVATE terminal_test.cpp)
  endif()
endif()
