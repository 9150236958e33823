zk_module(examine
  SOURCES queries.cpp examination.cpp findings.cpp probe.cpp login_findings.cpp local_server.cpp
  DEPENDS health host net)
