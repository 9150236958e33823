if(WIN32)
  set(of_system user_folder_windows.cpp)
else()
  set(of_system user_folder_posix.cpp)
endif()
zk_module(lab
  SOURCES authority.cpp credentials.cpp files.cpp layout.cpp member_list.cpp members.cpp pass.cpp ports.cpp relocation.cpp saved_labs.cpp
          rollback.cpp running_labs.cpp secured.cpp setup.cpp temporary.cpp ttl_check.cpp user_folder.cpp ${of_system}
  DEPENDS ensemble sasl
  EXTERNAL OpenSSL::Crypto)
