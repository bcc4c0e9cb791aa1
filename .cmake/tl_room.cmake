# tl_room(NAME [PURE] SOURCES ... HEADERS ... [LINK ...] [PRIVATE_LINK ...])
# A room is a static library.  Its include/ is public; everything else is on
# nobody's include path.  A PURE room may not allocate, do I/O, read a clock or
# keep state: tests/tools/check_pure.sh holds its symbols to an allow-list.
set_property(GLOBAL PROPERTY TL_PURE_ROOMS "")
function(tl_room name)
    cmake_parse_arguments(ROOM "PURE" "" "SOURCES;HEADERS;LINK;PRIVATE_LINK" ${ARGN})
    add_library(${name} STATIC)
    target_sources(${name}
        PUBLIC FILE_SET HEADERS BASE_DIRS include FILES ${ROOM_HEADERS}
        PRIVATE ${ROOM_SOURCES})
    target_link_libraries(${name} PUBLIC ${ROOM_LINK} PRIVATE tl_flags ${ROOM_PRIVATE_LINK})
    set_target_properties(${name} PROPERTIES VERIFY_INTERFACE_HEADER_SETS ON)
    if(ROOM_PURE)
        set_property(GLOBAL APPEND PROPERTY TL_PURE_ROOMS ${name})
    endif()
endfunction()
