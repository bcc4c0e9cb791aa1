# tally-send: messages and the daily routine.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */*.c)
add_library(tl_send STATIC ${sources})
target_include_directories(tl_send PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_send PUBLIC tl_commands tl_delivery PRIVATE tl_flags)
tl_embed_folder(tl_send ${CMAKE_SOURCE_DIR}/cli/delivery/provider/shipped run/rewriting.h tl_provider_file tl_provider_files)

add_executable(tally-send $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-send PRIVATE tl_flags tl_send)
set_target_properties(tally-send PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-send RUNTIME)
