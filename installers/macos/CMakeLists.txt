# Builds Vivarium.app, which contains the console, viv and all their libraries. CPack puts the bundle into a .dmg.
# vivarium.icns was generated from resources/vivarium.svg with rsvg-convert (16, 32, 128, 256 and 512 pixels) and png2icns.
set(icon ${CMAKE_CURRENT_SOURCE_DIR}/vivarium.icns)
target_sources(vivarium PRIVATE ${icon})
set_source_files_properties(${icon} TARGET_DIRECTORY vivarium PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
set_target_properties(vivarium PROPERTIES OUTPUT_NAME Vivarium
  MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_SOURCE_DIR}/Info.plist)

find_program(MACDEPLOYQT macdeployqt HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} REQUIRED)
install(CODE "set(bundle \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/Vivarium.app\")
execute_process(COMMAND \"${MACDEPLOYQT}\" \"\${bundle}\" \"-executable=\${bundle}/Contents/MacOS/viv\" -codesign=-
  COMMAND_ERROR_IS_FATAL ANY)")
