zk_module(health
  SOURCES archive.cpp archive_sql.cpp archive_tables.cpp chart.cpp command_risk.cpp csv.cpp history.cpp html.cpp ownership.cpp
          responses.cpp roster.cpp rules.cpp rules_alarm.cpp rules_limits.cpp rules_load.cpp rules_members.cpp rules_wording.cpp
          address_check.cpp quorum_rule.cpp report.cpp rules_disk.cpp rules_versions.cpp server_list.cpp session_events.cpp
          sessions.cpp survey.cpp tracker.cpp tracker_gaps.cpp tracker_member.cpp tracker_quorum.cpp tracker_series.cpp
          tracker_situation.cpp tracker_znodes.cpp chart_marks.cpp chart_sharing.cpp outage_log.cpp zxid_recorder.cpp
  DEPENDS acts admin config ensemble
  EXTERNAL Boost::json SQLite3::SQLite3)
