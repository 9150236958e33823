# Runs the program MOC on each of the HEADERS that declares a QObject, and writes all the generated code to OUTPUT.
# build_speed.cmake runs this script for VIV_QUICK_BUILD. Unlike AUTOMOC, it passes no include directories, so moc does not parse
# the system's headers again for every class. As a result, moc does not expand macros from other headers.
set(all "")
foreach(header IN LISTS HEADERS)
  file(STRINGS ${header} declares REGEX "Q_OBJECT|Q_GADGET|Q_NAMESPACE" LIMIT_COUNT 1)
  if(declares)
    execute_process(COMMAND ${MOC} -DQT_NO_KEYWORDS -f ${header} ${header} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
    string(APPEND all "${code}")
  endif()
endforeach()
file(WRITE ${OUTPUT} "${all}")
