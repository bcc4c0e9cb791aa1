# tally-portal: the debtor's page, on the web core of tally-serve.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c pages/*/*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_portal STATIC ${sources})
target_include_directories(tl_portal PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_portal PUBLIC tl_serve PRIVATE tl_flags Threads::Threads)

tl_embed_folder(tl_portal templates site/gate.h tl_page_file tl_portal_files)

add_executable(tally-portal $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-portal PRIVATE tl_flags tl_portal)
set_target_properties(tally-portal PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-portal RUNTIME)
