# tally-portal: the debtor's page, on the web core of tally-serve.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c pages/*/*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_portal STATIC ${sources})
target_include_directories(tl_portal PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_portal PUBLIC tl_serve PRIVATE tl_flags Threads::Threads)

file(GLOB_RECURSE templates CONFIGURE_DEPENDS templates/*.html templates/*.json templates/*.css)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/templates -DHEADER=site/gate.h -DTYPE=tl_page_file
            -DNAME=tl_portal_files -DOUT=${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
            -P ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake
    DEPENDS ${templates} ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake VERBATIM)
target_sources(tl_portal PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c)

add_executable(tally-portal $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-portal PRIVATE tl_flags tl_portal)
set_target_properties(tally-portal PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-portal RUNTIME)
