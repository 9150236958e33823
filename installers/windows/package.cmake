# Windows packaging: adds an icon, version information and a manifest to each program, and installs the licences.
set(icon ${CMAKE_CURRENT_BINARY_DIR}/vivarium.ico)
foreach(size 16 24 32 48 256)
  set(image ${CMAKE_CURRENT_BINARY_DIR}/${size}.png)
  add_custom_command(OUTPUT ${image} DEPENDS ${PROJECT_SOURCE_DIR}/resources/vivarium.svg
    COMMAND rsvg-convert -w ${size} ${PROJECT_SOURCE_DIR}/resources/vivarium.svg -o ${image} VERBATIM)
  list(APPEND images ${image})
endforeach()
add_custom_command(OUTPUT ${icon} DEPENDS ${images} COMMAND icotool --create --output ${icon} ${images} VERBATIM)

if(TARGET vivarium)
  set_target_properties(vivarium PROPERTIES WIN32_EXECUTABLE ON) # Do not open a terminal window.
endif()
foreach(program IN LISTS programs)
  set(resources ${CMAKE_CURRENT_BINARY_DIR}/${program}.rc)
  configure_file(windows/program.rc.in ${resources} @ONLY)
  set_source_files_properties(${resources} PROPERTIES OBJECT_DEPENDS "${icon};${CMAKE_CURRENT_SOURCE_DIR}/windows/program.manifest")
  add_library(${program}_resources OBJECT ${resources})
  target_link_libraries(${program} PRIVATE ${program}_resources)
endforeach()

# Debian's copyright files for the statically linked libraries, and the licence texts that they refer to.
install(DIRECTORY ${VIV_WINDOWS_PREFIX}/licences/ /usr/share/common-licenses DESTINATION licences)
install(FILES /usr/share/doc/mingw-w64-common/copyright DESTINATION licences RENAME mingw-w64)
install(FILES /usr/share/doc/gcc-mingw-w64-base/copyright DESTINATION licences RENAME gcc)

set(CPACK_NSIS_MUI_ICON ${icon})
set(CPACK_NSIS_MUI_UNIICON ${icon})
include(${CMAKE_CURRENT_LIST_DIR}/installer.cmake)
