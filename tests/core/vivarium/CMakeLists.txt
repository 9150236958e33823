# As a user of the library: with its public headers and its one archive alone.
zk_test(vivarium SOURCES client_test.cpp ensemble_test.cpp faults_test.cpp recipes_test.cpp security_test.cpp
  EXTERNAL Vivarium::vivarium)

# The program that tests/bench/jobs.py runs.
zk_program(library_bench SOURCES ../../bench/library_bench.cpp EXTERNAL Vivarium::vivarium)
