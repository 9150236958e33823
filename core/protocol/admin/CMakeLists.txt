zk_module(admin
  SOURCES commands.cpp json.cpp metrics.cpp monitor.cpp prometheus.cpp parse.cpp words.cpp
  DEPENDS trace)
