add_subdirectory(policy/yaml)

# A new source file needs no line here: cmd_*.c is a command, any other file belongs to tl_client.
file(GLOB client_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */*.c)
file(GLOB command_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */cmd_*.c)
list(APPEND command_sources
    archive/afresh.c archive/copy.c archive/whole_make.c archive/whole_old.c archive/whole_restore.c base/examples.c
    client/programs.c commands.c exit_codes.c help.c import/import_suggest.c import/number_form.c
    members/plan_make.c setup/alone.c setup/ask.c setup/first.c setup/machine.c)
list(REMOVE_ITEM client_sources ${command_sources})
list(FILTER client_sources EXCLUDE REGEX "^verify/")
if(PQ_FOUND)
    list(REMOVE_ITEM client_sources db/db_no_postgres.c)
else()
    list(REMOVE_ITEM client_sources db/db_postgres.c db/libpq.c)
endif()

# tl_client: what tally is made of, apart from the commands, so that tests reach it.
add_library(tl_client STATIC ${client_sources})
# The second readers travel in every archive.
foreach(reader tally-verify tally-verify-tiles)
    string(REPLACE "-" "_" array ${reader})
    add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c
        COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/verify/${reader}.c -DARRAY=${array}
                -DOUT=${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake
        DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/verify/${reader}.c ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake VERBATIM)
    target_sources(tl_client PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c)
endforeach()
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql -DHEADER=book/schema.h -DNAME=tl_book_figures
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake VERBATIM)
target_sources(tl_client PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c)
target_include_directories(tl_client PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_client PUBLIC tl_ledger tl_contracts tl_host tl_policy_yaml
    PRIVATE tl_flags tl_csv PkgConfig::JANSSON PkgConfig::UTF8PROC PkgConfig::ZLIB PkgConfig::ZIP PkgConfig::EXPAT PkgConfig::SQLITE $<$<BOOL:${PQ_FOUND}>:tl_pq> m nng::nng)

# The commands, apart from main, so that tests can read their table.
add_library(tl_commands STATIC ${command_sources})
target_link_libraries(tl_commands PUBLIC tl_client PRIVATE tl_flags)
target_compile_definitions(tl_commands PRIVATE TL_VERSION="${PROJECT_VERSION}"
    TL_EXAMPLES_SOURCE="${CMAKE_SOURCE_DIR}/docs/examples"
    TL_EXAMPLES_INSTALLED="${CMAKE_INSTALL_PREFIX}/share/tallystick/examples")
add_executable(tally $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally PRIVATE tl_flags tl_commands)
install(TARGETS tally RUNTIME)

# A second opinion: one file that shares nothing with the rest, libsodium apart.
add_executable(tally-verify verify/tally-verify.c)
target_link_libraries(tally-verify PRIVATE tl_flags PkgConfig::SODIUM)
add_executable(tally-verify-tiles verify/tally-verify-tiles.c)
target_link_libraries(tally-verify-tiles PRIVATE tl_flags PkgConfig::SODIUM)
install(TARGETS tally-verify tally-verify-tiles RUNTIME)
