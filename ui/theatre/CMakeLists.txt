zk_module(theatre
  SOURCES comparison.cpp exhibit.cpp film.cpp gif_writer.cpp happened_view.cpp happened_view_painting.cpp lesson_menu.cpp
          lesson_panel.cpp lesson_question.cpp lesson_text.cpp letter_dialog.cpp meanings.cpp note_line.cpp picture.cpp
          presenter.cpp record_menu.cpp ring.cpp stage_acts.cpp stage_painter.cpp stage_view.cpp tally.cpp theatre.cpp
          theatre_layout.cpp time_bar.cpp vote_panel.cpp web_page.cpp words.cpp znode_panel.cpp
  DEPENDS views
  EXTERNAL Qt6::Widgets)
# Films of what was on the stage.
find_package(GIF 5)
if(GIF_FOUND)
  target_link_libraries(zk_theatre PRIVATE GIF::GIF)
  target_compile_definitions(zk_theatre PRIVATE VIV_GIF)
endif()
