# The system's QtKeychain, in the prefix that link_qt_addons in ../common.sh creates. For macOS only its headers are used.
add_library(Qt6Keychain::Qt6Keychain INTERFACE IMPORTED)
target_include_directories(Qt6Keychain::Qt6Keychain INTERFACE ${VIV_QT_ADDONS}/include)
if(NOT APPLE)
  target_link_libraries(Qt6Keychain::Qt6Keychain INTERFACE ${VIV_QT_ADDONS}/lib/libqt6keychain.so)
endif()
