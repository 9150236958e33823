# One test program per module; the folders mirror core/, ui/ and app/. The tests of the decoders stand in fuzz/.
include(GoogleTest)

zk_precompiled(zk_test_pch HEADERS <gtest/gtest.h> <future> <random> <thread> EXTERNAL GTest::gtest)
zk_quick_build(zk_test_pch)

if(VIV_DECODERS_ONLY)
  add_subdirectory(fuzz)
  return()
endif()

set(patterns core/*/CMakeLists.txt core/*/*/CMakeLists.txt app/*/CMakeLists.txt interop/CMakeLists.txt fuzz/CMakeLists.txt
    player/CMakeLists.txt tidy/CMakeLists.txt windows/CMakeLists.txt library/CMakeLists.txt installers/CMakeLists.txt setup/CMakeLists.txt
    manual/CMakeLists.txt toolchains/CMakeLists.txt)
if(WIN32) # the programs themselves are tried there by Linux's clients, in windows/
  set(patterns core/*/CMakeLists.txt core/*/*/CMakeLists.txt windows/CMakeLists.txt)
endif()
if(VIV_GUI AND NOT WIN32)
  list(APPEND patterns ui/CMakeLists.txt)
endif()
zk_glob(children ${patterns})
foreach(child IN LISTS children)
  cmake_path(GET child PARENT_PATH folder)
  add_subdirectory(${folder})
endforeach()
