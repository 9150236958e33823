# Builds Vivarium.app, which contains the console, viv and all their libraries. CPack puts the bundle into a .dmg.
# vivarium.icns was generated from resources/vivarium.svg with rsvg-convert (16, 32, 128, 256 and 512 pixels) and png2icns.
set(icon ${CMAKE_CURRENT_SOURCE_DIR}/vivarium.icns)
target_sources(vivarium PRIVATE ${icon})
set_source_files_properties(${icon} TARGET_DIRECTORY vivarium PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
set_target_properties(vivarium PROPERTIES OUTPUT_NAME Vivarium
  MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_SOURCE_DIR}/Info.plist)

# core/runtime/net/pkcs12.cpp loads this provider of OpenSSL for the key stores of Java 8.
file(REAL_PATH ${OPENSSL_CRYPTO_LIBRARY} libcrypto)
cmake_path(REPLACE_FILENAME libcrypto ossl-modules/legacy.dylib OUTPUT_VARIABLE legacy_provider)
install(PROGRAMS ${legacy_provider} DESTINATION Vivarium.app/Contents/Frameworks/ossl-modules)

if(NOT QT_CHINESE_CATALOGUE) # app/vivarium embeds it.
  install(CODE "message(FATAL_ERROR \"The bundle requires qtbase_zh_CN.qm. Install Qt's translations, and then build again.\")")
endif()

find_program(MACDEPLOYQT macdeployqt HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} REQUIRED)
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY
  COMMAND \"${CMAKE_CURRENT_SOURCE_DIR}/deploy\" \"${MACDEPLOYQT}\" \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/Vivarium.app\")")
