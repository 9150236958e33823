# Child processes. Boost.Process and Boost.DLL use the standard library's paths, so that nothing of Boost's has to be linked.
zk_module(launch
  SOURCES askpass.cpp process_server.cpp serve_for_parent.cpp shared_route.cpp ssh_words.cpp tunnel.cpp value_decoder.cpp
          containers_finder.cpp containers_route.cpp listings.cpp login_shell.cpp program.cpp
          process_group_$<IF:$<BOOL:${WIN32}>,windows,posix>.cpp user_command_$<IF:$<BOOL:${WIN32}>,windows,posix>.cpp
  DEPENDS local
  EXTERNAL Boost::json)
set_source_files_properties(process_group_windows.cpp user_command_windows.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(zk_launch PUBLIC BOOST_PROCESS_USE_STD_FS BOOST_DLL_USE_STD_FS)
