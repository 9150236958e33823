# The recipes, in virtual time on whole ensembles.
zk_test(recipes
  SOURCES group_test.cpp lock_test.cpp queue_test.cpp values_test.cpp
  DEPENDS sim)
