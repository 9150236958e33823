# Makes CPack's TGZ self-contained by bundling the libraries, plugins and fonts that the programs need, with their licences.
# Only glibc comes from the system, so the archive runs on any Linux whose glibc is at least as new as the build machine's.
#
# CPack runs this script after installing the programs and before archiving them. The bundled files come from Debian or Ubuntu.
if(NOT CPACK_GENERATOR STREQUAL "TGZ")
  return()
endif()
set(root ${CPACK_TEMPORARY_DIRECTORY})
set(carried ${root}/lib/vivarium)
set(notices ${root}/share/doc/vivarium/libraries)
set(remedy "To install it, run installers/apt installers/packages/apt-build.txt installers/packages/apt-release.txt.")
file(GLOB programs ${root}/bin/*)
find_program(PATCHELF patchelf)
if(NOT PATCHELF)
  message(FATAL_ERROR "Building the .tar.gz archive requires patchelf. ${remedy}")
endif()

# Copies system files into a directory of the archive. Symlinks are resolved, but each copy keeps the link's name.
function(carry folder)
  file(MAKE_DIRECTORY ${folder})
  foreach(file IN LISTS ARGN)
    if(NOT EXISTS ${file})
      message(FATAL_ERROR "Building the .tar.gz archive requires ${file}. ${remedy}")
    endif()
    cmake_path(GET file FILENAME name)
    file(REAL_PATH ${file} real)
    file(COPY_FILE ${real} ${folder}/${name})
    string(REGEX REPLACE "^/usr" "" real ${real}) # dpkg records some paths without /usr.
    set_property(GLOBAL APPEND PROPERTY carried "*${real}")
  endforeach()
endfunction()

# The following are loaded with dlopen, so the dependency scan misses them. These two libraries provide the keychain and cursors.
set(opened ${CPACK_SYSTEM_LIBRARIES}/libsecret-1.so.0 ${CPACK_SYSTEM_LIBRARIES}/libXcursor.so.1)
carry(${carried} ${opened})
# core/runtime/net/pkcs12.cpp loads this provider of OpenSSL for the key stores of Java 8.
carry(${carried}/ossl-modules ${CPACK_SYSTEM_LIBRARIES}/ossl-modules/legacy.so)
# On Wayland, Qt 6.4 draws title bars only with the plugin for EGL.
foreach(plugin platforms/libqxcb platforms/libqoffscreen platforms/libqwayland-generic
    wayland-shell-integration/libxdg-shell wayland-decoration-client/libbradient
    wayland-graphics-integration-client/libqt-plugin-wayland-egl
    platforminputcontexts/libcomposeplatforminputcontextplugin platforminputcontexts/libibusplatforminputcontextplugin
    platforminputcontexts/libfcitx5platforminputcontextplugin
    iconengines/libqsvgicon imageformats/libqsvg imageformats/libqgif imageformats/libqico imageformats/libqjpeg)
  cmake_path(GET plugin PARENT_PATH kind)
  carry(${carried}/plugins/${kind} ${CPACK_SYSTEM_LIBRARIES}/qt6/plugins/${plugin}.so)
  list(APPEND opened ${CPACK_SYSTEM_LIBRARIES}/qt6/plugins/${plugin}.so)
endforeach()
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} LIBRARIES ${opened} RESOLVED_DEPENDENCIES_VAR needed
  PRE_EXCLUDE_REGEXES "^(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|util|anl|nsl))\\.so")
carry(${carried} ${needed})
carry(${carried}/translations /usr/share/qt6/translations/qtbase_zh_CN.qm)
foreach(font DejaVuSans DejaVuSans-Bold DejaVuSansMono DejaVuSansMono-Bold)
  carry(${carried}/fonts /usr/share/fonts/truetype/dejavu/${font}.ttf)
endforeach()
file(WRITE ${root}/bin/qt.conf "[Paths]\nPrefix = ../lib/vivarium\nPlugins = plugins\nTranslations = translations\n")
# An RPATH, unlike a RUNPATH, also applies to the dependencies of the libraries and plugins.
execute_process(COMMAND ${PATCHELF} --force-rpath --set-rpath "$ORIGIN/../lib/vivarium" ${programs} COMMAND_ERROR_IS_FATAL ANY)
# A library's own search path would override it, so remove those. Debian 13's libproxy has one.
file(GLOB_RECURSE loaded ${carried}/*.so*)
foreach(library IN LISTS loaded)
  execute_process(COMMAND ${PATCHELF} --print-rpath ${library} OUTPUT_VARIABLE own OUTPUT_STRIP_TRAILING_WHITESPACE
    COMMAND_ERROR_IS_FATAL ANY)
  if(own)
    execute_process(COMMAND ${PATCHELF} --remove-rpath ${library} COMMAND_ERROR_IS_FATAL ANY)
  endif()
endforeach()

get_property(files GLOBAL PROPERTY carried)
execute_process(COMMAND dpkg-query --search ${files} OUTPUT_VARIABLE owners COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+\n" owners "${owners}")
list(TRANSFORM owners REPLACE "[:,].*" "")
list(REMOVE_DUPLICATES owners)
foreach(package IN LISTS owners)
  file(REAL_PATH /usr/share/doc/${package}/copyright copyright)
  configure_file(${copyright} ${notices}/${package}.txt COPYONLY)
endforeach()
file(COPY /usr/share/common-licenses DESTINATION ${notices})
execute_process(COMMAND dpkg-query --show "--showformat=\${Package} \${Version}: source \${source:Package} \${source:Version}\n" ${owners}
  OUTPUT_VARIABLE versions COMMAND_ERROR_IS_FATAL ANY)
file(WRITE ${notices}/README "The files in lib/vivarium come from the Debian or Ubuntu packages listed below. Only their library search paths
were changed. Their licences are in this directory.
The source packages are available at https://snapshot.debian.org (Debian) and https://launchpad.net/ubuntu (Ubuntu).\n\n${versions}")
