# Runs the script $SIGN on each file or bundle that matches $PATTERN in a package's top directory, and then creates the file $DONE.
# CPack includes this file after it has installed and stripped the programs. Stripping would invalidate an earlier signature.
file(GLOB unsigned "${CPACK_TEMPORARY_DIRECTORY}/$ENV{PATTERN}")
if(NOT unsigned)
  message(FATAL_ERROR "Cannot sign the package, because nothing in ${CPACK_TEMPORARY_DIRECTORY} matches $ENV{PATTERN}.")
endif()
foreach(path IN LISTS unsigned)
  execute_process(COMMAND "$ENV{SIGN}" "${path}" COMMAND_ERROR_IS_FATAL ANY)
endforeach()
file(TOUCH "$ENV{DONE}")
