# CPack's settings for the Windows installer and the zip archive.
set(CPACK_GENERATOR "NSIS;ZIP")
set(CPACK_SYSTEM_NAME win64)
set(CPACK_PACKAGE_INSTALL_DIRECTORY Vivarium)
if(TARGET vivarium)
  set(CPACK_PACKAGE_EXECUTABLES vivarium Vivarium) # The Start menu entry.
  set(CPACK_NSIS_EXECUTABLES_DIRECTORY .)
endif()
set(CPACK_NSIS_INSTALLED_ICON_NAME viv.exe)
set(CPACK_NSIS_INSTALL_ROOT "$PROGRAMFILES64")
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_NSIS_EXECUTABLE_PRE_ARGUMENTS "XTarget\\ amd64-unicode") # A 64-bit installer. CPack adds the leading "-".
set(CPACK_NSIS_COMPRESSOR "/SOLID lzma")
set(CPACK_NSIS_MANIFEST_DPI_AWARE ON)
set(CPACK_NSIS_MODIFY_PATH ON)
set(CPACK_NSIS_ENABLE_UNINSTALL_BEFORE_INSTALL ON)

# CPack's NSIS template always adds the subfolder "bin" to the PATH, but the programs are in the top folder.
# CPack has no option for this, so it gets a corrected copy of the template.
file(READ ${CMAKE_ROOT}/Modules/Internal/CPack/NSIS.template.in template)
string(REPLACE [[$INSTDIR\bin]] "$INSTDIR" template "${template}")
set(CPACK_MODULE_PATH ${CMAKE_CURRENT_BINARY_DIR}/nsis)
file(WRITE ${CPACK_MODULE_PATH}/NSIS.template.in "${template}")
