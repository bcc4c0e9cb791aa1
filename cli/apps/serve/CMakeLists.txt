# tally-serve: the HTTP API and the staff's pages.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c pages/*/*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_serve STATIC ${sources})
target_include_directories(tl_serve PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_serve PUBLIC tl_commands PRIVATE tl_flags PkgConfig::MICROHTTPD Threads::Threads)
target_compile_definitions(tl_serve PRIVATE TL_VERSION="${PROJECT_VERSION}")

# The templates and style sheets are part of the program, so it needs no installed files.
file(GLOB_RECURSE templates CONFIGURE_DEPENDS templates/*.html templates/*.json templates/*.css)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/templates -DHEADER=web/templates.h -DTYPE=tl_page_file
            -DNAME=tl_page_files -DOUT=${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
            -P ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake
    DEPENDS ${templates} ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake VERBATIM)
target_sources(tl_serve PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c)

add_executable(tally-serve $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-serve PRIVATE tl_flags tl_serve)
set_target_properties(tally-serve PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-serve RUNTIME)
