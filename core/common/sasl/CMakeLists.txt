# The system's Kerberos library is loaded at run time, so it is not linked.
if(WIN32)
  set(of_system kerberos_windows.cpp)
elseif(APPLE)
  set(of_system gssapi_posix.cpp kerberos_macos.cpp)
else()
  set(of_system gssapi_posix.cpp kerberos_linux.cpp krb5_linux.cpp tickets_linux.cpp)
endif()
zk_module(sasl
  SOURCES canonical_host.cpp digest_md5.cpp exchange.cpp jaas.cpp jaas_login.cpp jaas_syntax.cpp kerberos.cpp names.cpp
          mechanism.cpp rule_pattern.cpp ${of_system}
  DEPENDS base
  EXTERNAL ${CMAKE_DL_LIBS})
if(KERBEROS_INCLUDE)
  target_include_directories(zk_sasl SYSTEM PRIVATE ${KERBEROS_INCLUDE})
endif()
# The macros of Boost.Regex, Kerberos and Windows must not reach the other files.
set_source_files_properties(rule_pattern.cpp gssapi_posix.cpp kerberos_linux.cpp krb5_linux.cpp kerberos_macos.cpp
                            kerberos_windows.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(WIN32)
  set_source_files_properties(canonical_host.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
