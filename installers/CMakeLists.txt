# Installation and packages: cmake --install, and CPack's DEB and TGZ (Linux), NSIS and ZIP (Windows), DragNDrop (macOS).
if(WIN32) # programs stand at the top of their folder there
  set(CMAKE_INSTALL_BINDIR .)
  set(CMAKE_INSTALL_DOCDIR documents)
endif()
include(GNUInstallDirs)
include(library.cmake)
if(APPLE AND TARGET vivarium) # all of it lies in the console's bundle, which has to be one before it is installed
  set_target_properties(vivarium PROPERTIES MACOSX_BUNDLE ON)
  set(CMAKE_INSTALL_BINDIR Vivarium.app/Contents/MacOS)
  set(CMAKE_INSTALL_DOCDIR Vivarium.app/Contents/Resources/doc)
endif()
foreach(program viv vivarium)
  if(TARGET ${program})
    install(TARGETS ${program} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} BUNDLE DESTINATION .)
    list(APPEND programs ${program})
  endif()
endforeach()

set(documents ${CMAKE_CURRENT_BINARY_DIR}/documents)
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND \"${CMAKE_COMMAND}\"
  \"-DSOURCE=${PROJECT_SOURCE_DIR}\" \"-DFOLDER=${documents}\" -P \"${CMAKE_CURRENT_SOURCE_DIR}/documents.cmake\")")
install(DIRECTORY ${documents}/ DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})
# CPack packs what is built. The scripts in release/ build the preset package, run CPack, and save the debug symbols.
set(CPACK_PACKAGE_NAME vivarium)
set(CPACK_PACKAGE_VENDOR "Vivarium")
# Who makes packages for others puts a real address here: cpack -D CPACK_PACKAGE_CONTACT="Name <name@host>"
set(CPACK_PACKAGE_CONTACT "Vivarium maintainers <maintainers@vivarium.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "ZooKeeper console with a built-in server")
set(CPACK_PACKAGE_DESCRIPTION
"Vivarium browses and edits the znodes of any ZooKeeper ensemble, runs local
servers and ensembles without Java, and shows leader elections as they happen.
.
The server is compatible with the protocols and data files of Apache ZooKeeper
3.8 and 3.9. Vivarium and Apache servers can run in the same ensemble, and each
can start from the other's data directory.
.
The package contains the graphical console, vivarium, and the command-line
tool, viv. The tool runs servers and local ensembles, and includes a
zkCli-compatible shell and a benchmark. The systemd template unit viv@NAME runs
a server as a service.")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSES/GPL-3.0-or-later.txt)
set(CPACK_STRIP_FILES ON)
set(CPACK_MONOLITHIC_INSTALL ON) # Otherwise the installer and the disk image would include the C++ library as a component.
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
if(WIN32)
  include(windows/package.cmake)
elseif(APPLE)
  set(CPACK_GENERATOR "DragNDrop")
  if(TARGET vivarium)
    add_subdirectory(macos)
  endif()
else()
  set(CPACK_GENERATOR "DEB;TGZ")
  set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/linux/libraries.cmake) # of the TGZ
  set(CPACK_SYSTEM_LIBRARIES /usr/lib/${CMAKE_LIBRARY_ARCHITECTURE})
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_PACKAGE_SECTION database)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  if(TARGET vivarium)
    set(CPACK_DEBIAN_PACKAGE_DEPENDS qt6-wayland) # The dependency scan does not see Qt's plugins.
  endif()
  set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libgssapi-krb5-2, openssh-client, qt6-translations-l10n, qt6-svg-plugins") # the last from Debian 13 on
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "fcitx5-frontend-qt6, fonts-noto-cjk, gnome-keyring, krb5-user")
  set(scripts postinst prerm postrm)
  list(TRANSFORM scripts PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/linux/debian/ OUTPUT_VARIABLE CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA)
  set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
  add_subdirectory(linux)
endif()
include(CPack)
