# Finds the libraries and tools that the build uses. If required ones are missing, it names all of them at once, with their
# packages for Fedora and Arch Linux. On Debian, Ubuntu and Homebrew, installers/setup installs them from installers/packages.

# zk_require(FOUND NAME FEDORA_PACKAGE ARCH_PACKAGE): records a dependency as missing unless the variable FOUND is true.
set(missing_names)
set(missing_fedora)
set(missing_arch)
macro(zk_require found name fedora arch)
  if(NOT ${found})
    string(APPEND missing_names "\n   ${name}")
    list(APPEND missing_fedora ${fedora})
    list(APPEND missing_arch ${arch})
  endif()
endmacro()

if(NOT VIV_LIBRARY_ONLY)
  set(boost_libraries COMPONENTS json)
endif()

find_package(Threads REQUIRED)
find_package(Boost 1.81 QUIET ${boost_libraries})
zk_require(Boost_FOUND "Boost 1.81 or later" boost-devel boost)
find_package(OpenSSL 3.0 QUIET)
zk_require(OpenSSL_FOUND "OpenSSL 3.0 or later" openssl-devel openssl)
if(WIN32 AND OpenSSL_FOUND) # A static libcrypto needs these, also in programs that only compute digests.
  set_property(TARGET OpenSSL::Crypto APPEND PROPERTY INTERFACE_LINK_LIBRARIES ws2_32 crypt32)
endif()
if(CMAKE_SYSTEM_NAME STREQUAL "Linux") # Only the headers are needed. The library is loaded at run time, if a login needs it.
  find_path(KERBEROS_INCLUDE gssapi/gssapi_ext.h)
  zk_require(KERBEROS_INCLUDE "the headers of MIT Kerberos" krb5-devel krb5)
endif()
find_package(ZLIB QUIET)
zk_require(ZLIB_FOUND "zlib" zlib-devel zlib)
find_package(Snappy CONFIG QUIET) # Optional: snapshots and values compressed with Snappy.
find_path(DEFLATE_INCLUDE libdeflate.h) # Optional: checksums that are several times as fast as those of zlib.
find_library(DEFLATE_LIBRARY deflate)

if(NOT VIV_LIBRARY_ONLY)
  find_package(fmt QUIET)
  zk_require(fmt_FOUND "fmt" fmt-devel fmt)
  find_package(spdlog QUIET)
  zk_require(spdlog_FOUND "spdlog" spdlog-devel spdlog)
  find_package(CLI11 QUIET)
  zk_require(CLI11_FOUND "CLI11" cli11-devel cli11)
  find_path(YAML_INCLUDE yaml.h)
  find_library(YAML_LIBRARY yaml)
  zk_require(YAML_INCLUDE "libyaml" libyaml-devel libyaml)
  find_path(PCRE2_INCLUDE pcre2.h)
  find_library(PCRE2_LIBRARY pcre2-8)
  zk_require(PCRE2_INCLUDE "PCRE2" pcre2-devel pcre2)
  find_path(EXPAT_INCLUDE expat.h)
  find_library(EXPAT_LIBRARY expat)
  zk_require(EXPAT_INCLUDE "Expat" expat-devel expat)
  find_package(SQLite3 3.24 QUIET)
  zk_require(SQLite3_FOUND "SQLite 3.24 or later" sqlite-devel sqlite)
  if(SQLite3_FOUND AND NOT TARGET SQLite3::SQLite3) # The target had another name before CMake 4.3.
    add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)
  endif()
  find_path(LIBEDIT_INCLUDE histedit.h) # Optional: line editing in viv shell.
  find_library(LIBEDIT edit)
endif()

if(VIV_GUI AND NOT VIV_LIBRARY_ONLY)
  find_package(Qt6 6.4 QUIET COMPONENTS Widgets Network Test OPTIONAL_COMPONENTS Charts DBus Svg)
  zk_require(Qt6Widgets_FOUND "Qt 6.4 or later" qt6-qtbase-devel qt6-base)
  zk_require(Qt6Charts_FOUND "Qt Charts" qt6-qtcharts-devel qt6-charts)
  zk_require(Qt6Svg_FOUND "Qt SVG" qt6-qtsvg-devel qt6-svg)
  # The moc of Qt 6.4 fails in libstdc++ if <compare> or <concepts> is the first standard header that it reads.
  # moc copies the path into its dependency file, where a relative one would make every build run moc again.
  find_file(qt_global_header qglobal.h PATHS ${Qt6Core_INCLUDE_DIRS} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE)
  set(CMAKE_AUTOMOC_MOC_OPTIONS --include ${qt_global_header})
  if(QT_HOST_PATH) # When cross-compiling, Qt's tools are those of the build machine.
    set(qt_tools ${QT_HOST_PATH}/${QT6_HOST_INFO_BINDIR})
  else()
    set(qt_tools ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS})
  endif()
  find_program(LUPDATE NAMES lupdate lupdate-qt6 HINTS ${qt_tools})
  find_program(LRELEASE NAMES lrelease lrelease-qt6 HINTS ${qt_tools})
  zk_require(LRELEASE "Qt Linguist tools (lupdate and lrelease)" qt6-linguist qt6-tools)
  find_package(Qt6Keychain QUIET)
  zk_require(Qt6Keychain_FOUND "QtKeychain for Qt 6" qtkeychain-qt6-devel qtkeychain-qt6)
  find_path(QSCINTILLA_INCLUDE Qsci/qsciscintilla.h PATH_SUFFIXES qt6)
  find_library(QSCINTILLA_LIBRARY NAMES qscintilla2_qt6 qscintilla2)
  zk_require(QSCINTILLA_INCLUDE "QScintilla for Qt 6" qscintilla-qt6-devel qscintilla-qt6)
  find_package(GIF 5 QUIET) # Optional: exporting a recording as an animated GIF.
endif()

# Optional: the console's codecs for values in zstd, LZ4 and protobuf. The fuzz targets test them without the console.
if(NOT VIV_LIBRARY_ONLY)
  find_path(ZSTD_INCLUDE zstd.h)
  find_library(ZSTD_LIBRARY zstd)
  find_path(LZ4_INCLUDE lz4frame.h)
  find_library(LZ4_LIBRARY lz4)
  find_package(Protobuf CONFIG QUIET) # Only its own CMake files link a current version with Abseil.
  if(NOT TARGET protobuf::libprotobuf)
    find_package(Protobuf 3.21 MODULE QUIET)
  endif()
  # The parser of .proto files is part of libprotobuf, but Debian has its header in libprotoc-dev.
  find_path(PROTOBUF_PARSER_INCLUDE google/protobuf/compiler/importer.h)
endif()

if(VIV_TESTS AND NOT VIV_LIBRARY_ONLY)
  find_package(GTest QUIET)
  zk_require(GTest_FOUND "GoogleTest" gtest-devel gtest)
endif()

if(missing_names)
  list(JOIN missing_fedora " " missing_fedora)
  list(JOIN missing_arch " " missing_arch)
  message(FATAL_ERROR " CMake did not find these dependencies of Vivarium:${missing_names}\n"
    " Install what is missing, and then run the same command again.\n"
    "   Fedora:      sudo dnf install ${missing_fedora}\n"
    "   Arch Linux:  sudo pacman -S --needed ${missing_arch}\n"
    "   Debian, Ubuntu or Homebrew:  installers/setup\n"
    " If a dependency is installed in a non-standard directory, add that directory to the environment variable CMAKE_PREFIX_PATH.")
endif()
