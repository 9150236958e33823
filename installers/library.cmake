# Installs the C++ library: the static archive, the public headers, and the files for find_package(Vivarium).
#   cmake --install BUILD --component library
# The program packages do not include the library. Nothing is installed when Vivarium is a subproject.
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(part COMPONENT library)
if(NOT VIV_LIBRARY_ONLY)
  list(APPEND part EXCLUDE_FROM_ALL)
endif()
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/Vivarium)
set(made ${PROJECT_BINARY_DIR}/library)

install(TARGETS libvivarium EXPORT VivariumTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} ${part}
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
install(DIRECTORY ${PROJECT_SOURCE_DIR}/core/vivarium/include/vivarium DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} ${part})
install(EXPORT VivariumTargets NAMESPACE Vivarium:: DESTINATION ${package_dir} ${part})
configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/VivariumConfig.cmake.in ${made}/VivariumConfig.cmake
  INSTALL_DESTINATION ${package_dir} NO_SET_AND_CHECK_MACRO)
write_basic_package_version_file(${made}/VivariumConfigVersion.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${made}/VivariumConfig.cmake ${made}/VivariumConfigVersion.cmake DESTINATION ${package_dir} ${part})
