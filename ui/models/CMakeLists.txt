find_path(YAML_INCLUDE yaml.h REQUIRED)
find_library(YAML_LIBRARY yaml REQUIRED)
zk_module(models
  SOURCES acl_model.cpp bookmarks.cpp causes.cpp commands.cpp connections.cpp diagnosis_model.cpp event_axis.cpp hex_buffer.cpp hex_text.cpp
          java_stream.cpp journal.cpp journal_undo.cpp json_text.cpp labs_model.cpp lesson_play.cpp line_diff.cpp
          line_history.cpp line_merge.cpp log_model.cpp manual.cpp open_lab.cpp packing.cpp pending_changes.cpp
          playback.cpp progress.cpp recording.cpp recording_client.cpp sample_znodes.cpp secrets.cpp seen.cpp servers_model.cpp settings.cpp
          shared_file.cpp shell.cpp staged_ensemble.cpp standing.cpp stat_model.cpp state_look.cpp
          structured_text.cpp text_encoding.cpp theme.cpp tree_level.cpp tree_model.cpp tree_model_levels.cpp
          tree_model_ranks.cpp tree_model_sight.cpp value_document.cpp view_choices.cpp xml_text.cpp
          znode_edit.cpp znode_edits.cpp $<IF:$<BOOL:${WIN32}>,desktop_windows.cpp,desktop_other.cpp>
  DEPENDS bridge recording lesson
  EXTERNAL Qt6::Gui)
# What values are packed and written with.
find_package(Snappy CONFIG QUIET)
target_include_directories(zk_models PRIVATE ${YAML_INCLUDE})
target_link_libraries(zk_models PRIVATE ${YAML_LIBRARY})
if(TARGET Snappy::snappy)
  target_link_libraries(zk_models PRIVATE Snappy::snappy)
  target_compile_definitions(zk_models PRIVATE VIV_SNAPPY)
endif()
