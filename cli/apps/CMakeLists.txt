# The five programs.
add_subdirectory(cmd)
add_subdirectory(send)
add_subdirectory(serve)
add_subdirectory(portal)
add_subdirectory(parse)
