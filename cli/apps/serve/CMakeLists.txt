# tally-serve: the HTTP API and the staff's pages.  A new source file needs no line here.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c */*.c pages/*/*.c)
list(REMOVE_ITEM sources main.c)
add_library(tl_serve STATIC ${sources})
target_include_directories(tl_serve PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_serve PUBLIC tl_commands tl_delivery PRIVATE tl_flags $<LINK_ONLY:tl_send> PkgConfig::MICROHTTPD Threads::Threads)
target_compile_definitions(tl_serve PRIVATE TL_VERSION="${PROJECT_VERSION}")

# A client statement is printed by the renderer of letters.

tl_embed_folder(tl_serve templates web/templates.h tl_page_file tl_page_files)

# The manual at /help.  The staff's own pages come first, so that the search prefers them.
find_program(CMARK_GFM cmark-gfm REQUIRED)
set(docs ${CMAKE_SOURCE_DIR}/docs)
set(manual "")
set(details glossary recipients agencies assistant cards-and-debits connectors consumers credit-reports lists matching messages
    portal predictions staff-pages)
list(TRANSFORM details REPLACE ".+" "reference/\\0.md")
foreach(pattern IN ITEMS staff/*.md guides/*.md start/*.md ${details})
    file(GLOB pages CONFIGURE_DEPENDS RELATIVE ${docs} ${docs}/${pattern})
    list(APPEND manual ${pages})
endforeach()
list(TRANSFORM manual PREPEND ${docs}/ OUTPUT_VARIABLE manual_files)
file(GLOB pictures CONFIGURE_DEPENDS ${docs}/pictures/*.png)
set(render ${CMAKE_CURRENT_SOURCE_DIR}/manual/render.py)
add_custom_command(OUTPUT manual.embedded.c
    COMMAND Python3::Interpreter ${render} ${CMARK_GFM} ${docs} manual.embedded.c ${manual}
    DEPENDS ${render} ${manual_files} ${pictures} VERBATIM)
target_sources(tl_serve PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/manual.embedded.c)

add_executable(tally-serve $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally-serve PRIVATE tl_flags tl_serve)
set_target_properties(tally-serve PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
install(TARGETS tally-serve RUNTIME)
