if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system port_holder_linux_test.cpp)
elseif(WIN32)
  set(of_system system_trust_windows_test.cpp)
endif()
zk_test(net
  SOURCES certificates.cpp port_overlap_test.cpp proxy_test.cpp tls_store_test.cpp tls_test.cpp transport_test.cpp
          jks_test.cpp
          sasl_stepper_test.cpp
          trust_fallback_test.cpp wait_awake_test.cpp ${of_system}
  DEPENDS host)
