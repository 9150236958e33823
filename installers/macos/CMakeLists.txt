# Vivarium.app: the console with its icon, and in it viv and every library that either needs. CPack puts it into a .dmg.
# The icon is resources/vivarium.svg: rsvg-convert made pictures of 16, 32, 128, 256 and 512 pixels, png2icns joined them.
set(icon ${CMAKE_CURRENT_SOURCE_DIR}/vivarium.icns)
target_sources(vivarium PRIVATE ${icon})
set_source_files_properties(${icon} TARGET_DIRECTORY vivarium PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
set_target_properties(vivarium PROPERTIES OUTPUT_NAME Vivarium
  MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_SOURCE_DIR}/Info.plist)

find_program(MACDEPLOYQT macdeployqt HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} REQUIRED)
install(CODE "set(bundle \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/Vivarium.app\")
execute_process(COMMAND \"${MACDEPLOYQT}\" \"\${bundle}\" \"-executable=\${bundle}/Contents/MacOS/viv\" -codesign=-
  COMMAND_ERROR_IS_FATAL ANY)")
