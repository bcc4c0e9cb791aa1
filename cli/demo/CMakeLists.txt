# The clock of `make demo`.  It is never installed.
add_library(tally_demo_clock MODULE clock/shift.c)
target_compile_definitions(tally_demo_clock PRIVATE _GNU_SOURCE)
target_link_libraries(tally_demo_clock PRIVATE tl_flags ${CMAKE_DL_LIBS})
set_target_properties(tally_demo_clock PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
