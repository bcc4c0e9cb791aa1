# The commands, apart from main, so that tests can reach them.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_commands STATIC ${sources})
target_include_directories(tl_commands PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_commands PUBLIC tl_desk PRIVATE tl_flags nng::nng)
target_compile_definitions(tl_commands PRIVATE TL_VERSION="${PROJECT_VERSION}"
    TL_EXAMPLES_SOURCE="${CMAKE_SOURCE_DIR}/docs/examples"
    TL_EXAMPLES_INSTALLED="${CMAKE_INSTALL_PREFIX}/share/tallystick/examples")

# The source of the independent verifiers travels in every archive.
foreach(reader tally-verify tally-verify-tiles)
    string(REPLACE "-" "_" array ${reader})
    set(source ${CMAKE_SOURCE_DIR}/cli/verify/${reader}.c)
    add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c
        COMMAND ${CMAKE_COMMAND} -DIN=${source} -DARRAY=${array}
                -DOUT=${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake
        DEPENDS ${source} ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake VERBATIM)
    target_sources(tl_commands PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c)
endforeach()

add_executable(tally $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally PRIVATE tl_flags tl_commands)
set_target_properties(tally PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally RUNTIME)
