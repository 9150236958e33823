# Runs the program MOC on each of the HEADERS that declares a QObject, and writes all the generated code to OUTPUT.
# Unlike CMake's AUTOMOC, it passes no include directories. moc therefore does not parse the system's headers for every class,
# which takes a hundred times as long as the class itself. As a result, moc does not expand macros from other headers.
set(all "")
foreach(header IN LISTS HEADERS)
  file(STRINGS ${header} declares REGEX "Q_OBJECT|Q_GADGET|Q_NAMESPACE" LIMIT_COUNT 1)
  if(declares)
    execute_process(COMMAND ${MOC} -DQT_NO_KEYWORDS -f ${header} ${header} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
    string(APPEND all "${code}")
  endif()
endforeach()
file(WRITE ${OUTPUT} "${all}")
