# tally-serve: the HTTP API and the staff's pages.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c pages/*/*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_serve STATIC ${sources})
target_include_directories(tl_serve PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_serve PUBLIC tl_commands PRIVATE tl_flags PkgConfig::MICROHTTPD Threads::Threads)
target_compile_definitions(tl_serve PRIVATE TL_VERSION="${PROJECT_VERSION}")

tl_embed_folder(tl_serve templates web/templates.h tl_page_file tl_page_files)

add_executable(tally-serve $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-serve PRIVATE tl_flags tl_serve)
set_target_properties(tally-serve PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-serve RUNTIME)
