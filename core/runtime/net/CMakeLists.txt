if(WIN32)
  set(of_system interfaces_windows.cpp open_files_windows.cpp port_holder_windows.cpp proxy_windows.cpp sockets_windows.cpp system_trust_windows.cpp)
  set(libraries_of_system crypt32 iphlpapi ws2_32 mswsock)
  # The macros of Windows' headers stay with them.
  set_source_files_properties(${of_system} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
else()
  set(of_system interfaces_posix.cpp open_files_posix.cpp proxy_posix.cpp sockets_posix.cpp system_trust_posix.cpp)
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    list(APPEND of_system port_holder_linux.cpp)
  else()
    list(APPEND of_system port_holder_other.cpp)
  endif()
endif()
zk_module(net
  SOURCES jks.cpp pkcs12.cpp
          sockets.cpp stream.cpp tls.cpp tls_store.cpp tls_session.cpp tls_certificate.cpp ${of_system}
          sasl_stepper.cpp
          transport.cpp sounding.cpp dialer.cpp http_server.cpp proxy.cpp resolver.cpp
  DEPENDS ensemble sasl
  EXTERNAL OpenSSL::SSL OpenSSL::Crypto ${libraries_of_system})
target_compile_definitions(zk_net PRIVATE BOOST_DLL_USE_STD_FS) # Otherwise Boost.Filesystem would have to be linked.
