# The core as a library for C++ programs. Its public headers are those in include/vivarium, and no others.
zk_module(vivarium
  SOURCES acl.cpp client.cpp client_session.cpp ensemble.cpp faults.cpp
          counter.cpp double_barrier.cpp lock.cpp presence.cpp queue.cpp recipe_host.cpp watched.cpp
  DEPENDS local
  EXTERNAL Threads::Threads)
target_include_directories(zk_vivarium PUBLIC include)

# What programs link, here and after an install: Vivarium::vivarium, one archive of this module and all below it. It
# brings the libraries that it needs, and neither compiler options nor the modules' own headers.
add_library(libvivarium STATIC)
add_library(Vivarium::vivarium ALIAS libvivarium)
get_target_property(below zk_vivarium ZK_BELOW)
foreach(module vivarium ${below})
  target_sources(libvivarium PRIVATE $<TARGET_OBJECTS:zk_${module}>)
endforeach()
set_target_properties(libvivarium PROPERTIES PREFIX "" EXPORT_NAME vivarium LINKER_LANGUAGE CXX)
target_include_directories(libvivarium INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>)
target_compile_features(libvivarium INTERFACE cxx_std_17)
target_link_libraries(libvivarium PRIVATE Threads::Threads OpenSSL::SSL OpenSSL::Crypto ZLIB::ZLIB ${CMAKE_DL_LIBS})
if(TARGET Snappy::snappy)
  target_link_libraries(libvivarium PRIVATE Snappy::snappy)
endif()
if(DEFLATE_INCLUDE AND DEFLATE_LIBRARY)
  target_link_libraries(libvivarium PRIVATE ${DEFLATE_LIBRARY})
endif()
if(WIN32)
  target_link_libraries(libvivarium PRIVATE crypt32 iphlpapi ws2_32 mswsock)
endif()
