# Copies the documentation to FOLDER in the layout of the packages. That layout has no resources/ level, so links are adjusted.
#   cmake -D SOURCE=... -D FOLDER=... -P documents.cmake
file(REMOVE_RECURSE ${FOLDER})
file(GLOB top_pages RELATIVE ${SOURCE} ${SOURCE}/*.md ${SOURCE}/tests/bench/*.md)
file(GLOB_RECURSE core_pages RELATIVE ${SOURCE} ${SOURCE}/core/*.md)
foreach(page IN LISTS top_pages core_pages)
  file(READ ${SOURCE}/${page} text)
  string(REPLACE "](resources/" "](" text "${text}")
  string(REPLACE "../resources/" "../" text "${text}")
  file(WRITE ${FOLDER}/${page} "${text}")
endforeach()
file(COPY ${SOURCE}/resources/help ${SOURCE}/resources/lessons ${SOURCE}/resources/screenshots ${SOURCE}/resources/zoo_sample.cfg
     ${SOURCE}/LICENSES DESTINATION ${FOLDER})
