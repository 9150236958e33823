zk_module(project
  SOURCES definition.cpp file_format.cpp project_file.cpp project_lab.cpp seed.cpp
  DEPENDS local yaml
  EXTERNAL Boost::json)
