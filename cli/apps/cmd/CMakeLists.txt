# The commands, apart from main, so that tests can reach them.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_commands STATIC ${sources})
target_include_directories(tl_commands PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_commands PUBLIC tl_desk PRIVATE tl_flags nng::nng)
target_compile_definitions(tl_commands PRIVATE TL_VERSION="${PROJECT_VERSION}"
    TL_EXAMPLES_SOURCE="${CMAKE_SOURCE_DIR}/docs/examples"
    TL_EXAMPLES_INSTALLED="${CMAKE_INSTALL_PREFIX}/share/tallystick/examples")

add_executable(tally $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally PRIVATE tl_flags tl_commands)
set_target_properties(tally PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally RUNTIME)
