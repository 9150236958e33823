# Child processes. Boost.Process and Boost.DLL use the standard library's paths, so that nothing of Boost's has to be linked.
zk_module(launch
  SOURCES askpass.cpp process_server.cpp serve_for_parent.cpp ssh_words.cpp tunnel.cpp value_decoder.cpp
  DEPENDS local)
target_compile_definitions(zk_launch PUBLIC BOOST_PROCESS_USE_STD_FS BOOST_DLL_USE_STD_FS)
