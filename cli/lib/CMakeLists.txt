add_subdirectory(policy/yaml)

# The library under every front end.  A new source file or public header needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */*.c)
file(GLOB headers CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} include/tl/*.h)
if(PQ_FOUND)
    list(REMOVE_ITEM sources db/db_no_postgres.c)
else()
    list(REMOVE_ITEM sources db/db_postgres.c db/libpq.c)
endif()
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql -DHEADER=book/schema.h -DNAME=tl_book_figures
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake VERBATIM)
file(GLOB tables CONFIGURE_DEPENDS intents/tables/*.txt)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/tables.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/intents/tables -DHEADER=intents/grammar.h
            -DTYPE=tl_grammar_table -DNAME=tl_grammar_tables
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/tables.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake
    DEPENDS ${tables} ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake VERBATIM)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/weights.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/intents/weights -DHEADER=intents/classifier.h
            -DTYPE=tl_grammar_table -DNAME=tl_classifier_weights
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/weights.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake
    DEPENDS intents/weights/weights.txt ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake VERBATIM)
list(APPEND sources ${CMAKE_CURRENT_BINARY_DIR}/tables.embedded.c ${CMAKE_CURRENT_BINARY_DIR}/weights.embedded.c)

# The private headers, for the library itself, the commands and tests.
add_library(tl_library_inside INTERFACE)
target_include_directories(tl_library_inside INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})

tl_room(tl_library
    SOURCES ${sources} ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    HEADERS ${headers}
    LINK tl_ledger tl_contracts tl_host tl_policy_yaml
    PRIVATE_LINK tl_library_inside tl_csv tl_curl PkgConfig::JANSSON PkgConfig::UTF8PROC PkgConfig::ZLIB
        PkgConfig::EXPAT PkgConfig::SODIUM PkgConfig::CRYPTO PkgConfig::QRENCODE PkgConfig::SQLITE $<$<BOOL:${PQ_FOUND}>:tl_pq> m nng::nng Threads::Threads)
set_source_files_properties(intake/zip_file.c PROPERTIES INCLUDE_DIRECTORIES "${ZIP_INCLUDE_DIRS}"
    COMPILE_DEFINITIONS $<TARGET_PROPERTY:tl_zip,INTERFACE_COMPILE_DEFINITIONS>)

# The shipped templates are part of the programs, so they need no installed files.
file(GLOB_RECURSE templates CONFIGURE_DEPENDS wording/templates/*.txt wording/templates/*.html)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/wording/templates
            -DHEADER=wording/files.h -DTYPE=tl_shipped_file
            -DNAME=tl_shipped_templates -DOUT=${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c
            -P ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake
    DEPENDS ${templates} ${CMAKE_SOURCE_DIR}/.cmake/tl_files.cmake VERBATIM)
target_sources(tl_library PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/templates.embedded.c)
