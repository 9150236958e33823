zk_module(lab
  SOURCES authority.cpp credentials.cpp files.cpp layout.cpp member_list.cpp members.cpp pass.cpp ports.cpp relocation.cpp saved_labs.cpp
          running_labs.cpp secured.cpp setup.cpp temporary.cpp user_folder.cpp
  DEPENDS ensemble sasl
  EXTERNAL OpenSSL::Crypto)
