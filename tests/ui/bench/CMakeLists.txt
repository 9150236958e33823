# What is measured of the window; no tests, because they judge the machine too.
if(TARGET vivarium_console)
  zk_program(tree_bench
    SOURCES tree_bench.cpp
    DEPENDS local views
    EXTERNAL vivarium_console Qt6::Widgets)
  zk_program(idle_bench
    SOURCES idle_bench.cpp
    DEPENDS local views
    EXTERNAL vivarium_console Qt6::Widgets)
  zk_program(job_bench
    SOURCES job_bench.cpp
    DEPENDS local monitor sim views
    EXTERNAL vivarium_console Qt6::Widgets Qt6::Test)
  zk_program(recording_bench
    SOURCES recording_bench.cpp
    DEPENDS views sim
    EXTERNAL Qt6::Widgets)
  zk_program(election_bench
    SOURCES election_bench.cpp
    DEPENDS local models
    EXTERNAL Qt6::Widgets)
  zk_program(history_bench
    SOURCES history_bench.cpp
    DEPENDS views
    EXTERNAL Qt6::Widgets)
  foreach(program job_bench history_bench tree_bench idle_bench recording_bench election_bench)
    target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
  endforeach()
endif()
