# The lessons that every program brings along, in the order of the numbers in their files' names.
zk_glob(lessons ${PROJECT_SOURCE_DIR}/resources/lessons/*.yaml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${lessons})
set(rows)
foreach(lesson IN LISTS lessons)
  cmake_path(GET lesson STEM name)
  string(REGEX REPLACE "^[0-9]+-" "" name "${name}")
  file(READ ${lesson} text)
  string(APPEND rows "        Shipped{\"${name}\", R\"lesson(${text})lesson\"},\n")
endforeach()
set(shipped ${CMAKE_CURRENT_BINARY_DIR}/shipped.cpp)
file(CONFIGURE OUTPUT ${shipped} @ONLY CONTENT "#include \"lesson/shipped.h\"

#include <array>

namespace zk::lesson {

std::span<const Shipped> shipped() {
    static constexpr std::array kAll{
${rows}    };
    return kAll;
}

} // namespace zk::lesson
")
zk_module(lesson
  SOURCES actions.cpp attempt_file.cpp client_tracker.cpp clients.cpp conditions.cpp exercise.cpp fields.cpp
          own_ensemble.cpp phrase.cpp player.cpp reader.cpp
          spelling.cpp views.cpp znodes.cpp ${shipped}
  DEPENDS shell config ensemble health yaml
  EXTERNAL Boost::json)
