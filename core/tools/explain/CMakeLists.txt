# Explains problems and elections from the text logs of Apache ZooKeeper and Vivarium.
zk_module(explain
  SOURCES causes.cpp causes_clients.cpp causes_tls.cpp clocks.cpp diagnoses.cpp endings.cpp events.cpp expiries.cpp explain.cpp findings.cpp
          inputs.cpp layout.cpp matcher.cpp messages.cpp problems.cpp reader.cpp replay.cpp servers.cpp states.cpp
  DEPENDS health inspect
  EXTERNAL Boost::json)
