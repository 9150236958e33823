zk_module(config
  SOURCES config.cpp parser.cpp lines.cpp members.cpp named_files.cpp checks.cpp connect.cpp plain_text.cpp properties.cpp keys.cpp unused_keys.cpp values.cpp secrets.cpp server_line.cpp write.cpp
          dynamic_files.cpp reconfig.cpp rewrite.cpp settings.cpp
          security_checks.cpp security_keys.cpp
          client_settings.cpp environment.cpp key_names.cpp misplaced.cpp protection.cpp
  DEPENDS base sasl)
