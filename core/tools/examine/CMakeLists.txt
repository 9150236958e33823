zk_module(examine
  SOURCES ask.cpp examination.cpp findings.cpp probe.cpp login_findings.cpp
  DEPENDS net)
