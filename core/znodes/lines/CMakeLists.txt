# Comparing and merging texts line by line, for the console and the shell.
zk_module(lines
  SOURCES change_listing.cpp character_runs.cpp common_subsequence.cpp key_division.cpp key_order.cpp keyed_changes.cpp
          line_blocks.cpp line_diff.cpp line_excerpt.cpp line_keys.cpp line_merge.cpp line_outline.cpp merge_keys.cpp
          text_matching.cpp value_merge.cpp
  DEPENDS formats matching queries summary syntax)
