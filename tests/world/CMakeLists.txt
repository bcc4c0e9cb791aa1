# The simulated world: docs/internals/world.md.
include(web/web.cmake)

# It gets no include folder of the office, so the judge cannot share its code.
file(GLOB judge_sources CONFIGURE_DEPENDS truth/*.c judge/*.c)
add_library(tl_world_judge STATIC ${judge_sources})
target_include_directories(tl_world_judge PUBLIC truth judge)
target_link_libraries(tl_world_judge PRIVATE tl_flags)

file(GLOB sources CONFIGURE_DEPENDS actors/*.c events/*.c runner/*.c)
add_executable(world ${sources} ${WEB_SOURCES})
target_include_directories(world PRIVATE actors events web)
target_compile_definitions(world PRIVATE WORLD_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(world PRIVATE tl_flags tl_world_judge tl_test_member ${WEB_LINK})
set(replaced ${WEB_WRAPS}
    tl_connector_named  # actors/connector.c
    tl_workspace_records_examine tl_pubkey_valid tl_job_learn  # actors/shortcuts.c
    tl_random scratch_port tl_records_commit tl_smtp_attempt)  # actors/seams.c
list(TRANSFORM replaced PREPEND "LINKER:--wrap=")
target_link_options(world PRIVATE ${replaced})
