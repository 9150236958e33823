zk_test(examine
  SOURCES examination_test.cpp watched_test.cpp ../net/certificates.cpp
  DEPENDS examine local)
