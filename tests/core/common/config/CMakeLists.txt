zk_test(config
  SOURCES keys_test.cpp connect_test.cpp properties_test.cpp parse_test.cpp values_test.cpp plain_text_test.cpp named_files_test.cpp
          client_sasl_test.cpp
          public_files_test.cpp access_keys_test.cpp secrets_test.cpp write_test.cpp help_test.cpp
          security_keys_test.cpp reconfig_test.cpp
          client_settings_test.cpp environment_test.cpp misplaced_test.cpp protection_test.cpp
  DEPENDS config)
set_target_properties(config_test PROPERTIES UNITY_BUILD OFF) # each file reads its own kind of text by the same names
