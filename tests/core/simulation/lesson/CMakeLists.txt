if(TARGET zk_lesson)
  zk_test(lesson
    SOURCES exercise_test.cpp help_test.cpp lessons_test.cpp mistakes_test.cpp own_ensemble_test.cpp phrase_test.cpp
            player_test.cpp reader_test.cpp released_test.cpp rewind_test.cpp schema_test.cpp
    DEPENDS lesson local sim)
endif()
