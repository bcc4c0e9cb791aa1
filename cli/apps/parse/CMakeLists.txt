# tally-parse: the confined parser.  The other programs look for it beside themselves.
add_executable(tally-parse $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-parse PRIVATE tl_flags tl_delivery)
set_target_properties(tally-parse PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
add_dependencies(tally tally-parse)
install(TARGETS tally-parse RUNTIME)
