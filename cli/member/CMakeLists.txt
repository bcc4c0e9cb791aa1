# One member's connection, databases, users and writes.
tl_module(member USES formats
    HEADERS attachments automation import permit personal post proofs queue roles security sessions staff tokens workspace
    PRIVATE_LINK PkgConfig::SODIUM nng::nng Threads::Threads)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql -DHEADER=book/schema.h -DNAME=tl_book_figures
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake VERBATIM)
target_sources(tl_member PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c)

# The most used passwords, as the package python3-zxcvbn lists them.
find_file(ZXCVBN_LISTS frequency_lists.py PATHS /usr/lib/python3/dist-packages/zxcvbn REQUIRED)
file(READ ${ZXCVBN_LISTS} lists)
if(NOT lists MATCHES "\"passwords\": \"([^\n]*)\"\\.split")
    message(FATAL_ERROR "${ZXCVBN_LISTS} has no list of passwords")
endif()
string(HEX ",${CMAKE_MATCH_1}," bytes)
string(REGEX REPLACE "(................................)" "\\1\n" bytes "${bytes}")
string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
file(CONFIGURE OUTPUT passwords.embedded.c
    CONTENT "#include \"staff/password.h\"\n\nconst char tl_common_passwords[] = {\n${bytes}0x00};\n")
target_sources(tl_member PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/passwords.embedded.c)
