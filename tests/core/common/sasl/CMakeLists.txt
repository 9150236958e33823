if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system kerberos_linux_test.cpp)
endif()
zk_test(sasl
  SOURCES digest_md5_test.cpp jaas_test.cpp names_test.cpp ${of_system}
  DEPENDS sasl)
if(of_system)
  find_package(Python3 REQUIRED COMPONENTS Interpreter) # It runs the KDC.
  set_property(SOURCE ${of_system} PROPERTY COMPILE_DEFINITIONS VIV_PYTHON="${Python3_EXECUTABLE}")
endif()
