# A project that uses an installed wsfcsim, found in the usual way.
cmake_minimum_required(VERSION 3.25)
project(wsfcsim_user LANGUAGES C CXX)
if(WSFCSIM_SOURCE) # built with this project instead of installed
  # Its own targets, defined before or after, may be named like the libraries of wsfcsim.
  add_executable(model model_user.c)
  add_subdirectory(${WSFCSIM_SOURCE} wsfcsim EXCLUDE_FROM_ALL)
  add_executable(engine cluster_user.c)
  target_link_libraries(model PRIVATE wsfcsim::model)
  target_link_libraries(engine PRIVATE backends) # the name in version 0.1
  add_executable(clusapi_user clusapi_user.cpp)
  target_link_libraries(clusapi_user PRIVATE clusapi::clusapi)
  return()
endif()
find_package(wsfcsim 0.1 REQUIRED)
add_executable(model_user model_user.c)
target_link_libraries(model_user PRIVATE wsfcsim::model)
add_executable(cluster_user cluster_user.c)
target_link_libraries(cluster_user PRIVATE wsfcsim::backends)
find_package(clusapi 0.1 REQUIRED)
set(CMAKE_CXX_STANDARD 17)
add_executable(clusapi_user clusapi_user.cpp)
target_link_libraries(clusapi_user PRIVATE clusapi::clusapi)
