zk_module(admin
  SOURCES commands.cpp json.cpp metrics.cpp monitor.cpp prometheus.cpp parse.cpp remote_access.cpp words.cpp
  DEPENDS trace)
