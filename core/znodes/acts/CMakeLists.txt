zk_module(acts
  SOURCES glob.cpp image.cpp
  DEPENDS client tree)
