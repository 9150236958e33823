# Installs the Linux integration files: the desktop entry, AppStream metadata, man pages generated from --help, shell
# completions, the systemd unit, the Apache-style scripts, and the Debian changelog.
install(FILES io.vivarium.Vivarium.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES io.vivarium.Vivarium.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES ${PROJECT_SOURCE_DIR}/resources/vivarium.svg
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
install(FILES viv@.service DESTINATION lib/systemd/system)

# The scripts are not on the PATH, and Debian's zookeeper package uses share/zookeeper, so both can be installed.
set(layout ${CMAKE_INSTALL_DATADIR}/vivarium/zookeeper)
install(PROGRAMS ../zookeeper/bin/zkServer.sh ../zookeeper/bin/zkCli.sh DESTINATION ${layout}/bin)
install(FILES ../zookeeper/bin/zkEnv.sh DESTINATION ${layout}/bin)
install(FILES ../zookeeper/conf/zoo_sample.cfg DESTINATION ${layout}/conf)

foreach(program IN LISTS programs)
  install(FILES completion/${program}.bash RENAME ${program}
          DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES completion/${program}.zsh RENAME _${program}
          DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
  install(FILES completion/${program}.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
  list(APPEND program_files "\"$<TARGET_FILE:${program}>\"")
endforeach()

set(manuals ${CMAKE_CURRENT_BINARY_DIR}/man1)
list(JOIN program_files " " program_files)
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND
  \"${CMAKE_CURRENT_SOURCE_DIR}/manuals\" \"${manuals}\" ${program_files})")
install(DIRECTORY ${manuals} DESTINATION ${CMAKE_INSTALL_MANDIR})

# The Debian changelog takes its date from the release entry in the metainfo file.
file(STRINGS io.vivarium.Vivarium.metainfo.xml release REGEX "<release version=\"${PROJECT_VERSION}\"")
if(NOT release MATCHES "date=\"([0-9-]+)\"")
  message(FATAL_ERROR "Add a dated <release> entry for version ${PROJECT_VERSION} to installers/linux/io.vivarium.Vivarium.metainfo.xml.")
endif()
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY
  COMMAND \"${CMAKE_CURRENT_SOURCE_DIR}/debian/changelog\" ${PROJECT_VERSION} ${CMAKE_MATCH_1} \"${CPACK_PACKAGE_CONTACT}\"
  COMMAND gzip -9n OUTPUT_FILE \"${CMAKE_CURRENT_BINARY_DIR}/changelog.gz\")")
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR})
