# A console in use for half an hour, and its memory. Not among the tests, because of its length.
if(TARGET vivarium_console)
  zk_glob(tour_screens ../screens/screens*.cpp)
  zk_program(soak
    SOURCES soak.cpp ${tour_screens} ../screens/tour.cpp
    DEPENDS examine local sim views
    EXTERNAL vivarium_console GTest::gtest Qt6::Widgets Qt6::Test)
  target_include_directories(soak PRIVATE ${PROJECT_SOURCE_DIR})
endif()
