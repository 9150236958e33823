# Tests the plugin from the checkout, with Debian's pytest and kazoo. tests/applications/wheel tests its packages.
if(NOT TARGET viv OR NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  return()
endif()
add_test(NAME pytest.plugin COMMAND /usr/bin/python3 -m pytest -q -p no:cacheprovider -p pytester -p pytest_vivarium.plugin
  ${CMAKE_CURRENT_SOURCE_DIR}/plugin_test.py)
set_tests_properties(pytest.plugin PROPERTIES LABELS pytest TIMEOUT 600
  ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/app/pytest;PYTHONDONTWRITEBYTECODE=1"
  ENVIRONMENT_MODIFICATION "PATH=path_list_prepend:$<TARGET_FILE_DIR:viv>")
