# One test program for each module. The folders mirror core/, ui/ and app/, and fuzz/ has the tests of the decoders.
#
# CTest labels divide the tests into three tiers:
#   (neither)  ./test runs them.
#   slow       ./test --slow, and therefore .ci/run, runs them too. NAME.short is a short version for ./test.
#   release    Only ./test --all runs them. They build packages, or the library from its sources.
include(GoogleTest)

set(patterns core/*/CMakeLists.txt core/*/*/CMakeLists.txt app/*/CMakeLists.txt interop/CMakeLists.txt fuzz/CMakeLists.txt
    player/CMakeLists.txt tidy/CMakeLists.txt windows/CMakeLists.txt library/CMakeLists.txt installers/CMakeLists.txt setup/CMakeLists.txt
    manual/CMakeLists.txt)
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
