# One member's connection, databases, users and writes.
tl_module(member USES formats
    HEADERS attachments automation import permit personal post proofs queue roles security sessions staff tokens workspace
    PRIVATE_LINK PkgConfig::SODIUM tl_zxcvbn ${OATH_LINK_LIBRARIES} nng::nng Threads::Threads)
tl_embed_folder(tl_member law show/shipped_law.h tl_law_file tl_shipped_law)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/reporting/figures.sql -DHEADER=reporting/schema.h -DNAME=tl_book_figures
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/reporting/figures.sql ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake VERBATIM)
target_sources(tl_member PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c)
set_property(SOURCE replay/verified.c PROPERTY COMPILE_DEFINITIONS TL_VERSION="${PROJECT_VERSION}")
set_property(SOURCE staff/totp.c PROPERTY INCLUDE_DIRECTORIES "${OATH_INCLUDE_DIRS}")
