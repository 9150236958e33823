zk_test(examine
  SOURCES examination_test.cpp ../../runtime/net/certificates.cpp
  DEPENDS examine local)
