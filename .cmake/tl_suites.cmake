# tl_suites(PROGRAM [EXCEPT names...] [HELPERS sources...] [LINK ...] [LABELS ...])
# Links a folder's tests into one program, because linking takes longer than compiling a test.  Each test_NAME.c is a
# suite with a main of its own (tests/support/suite.h), and is the CTest test test_NAME.  Both
# `PROGRAM test_NAME` and the link test_NAME beside the program run it, in a process of its own.
# A test that replaces functions of the product cannot share a program: name it under EXCEPT, and use tl_test.
function(tl_suites program)
    cmake_parse_arguments(SUITES "" "" "EXCEPT;HELPERS;LINK;LABELS" ${ARGN})
    set(support ${CMAKE_SOURCE_DIR}/tests/support)
    file(GLOB names CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.c)
    list(TRANSFORM names REPLACE "\\.c$" "")
    list(REMOVE_ITEM names ${SUITES_EXCEPT})
    add_executable(${program} ${support}/suites.c ${SUITES_HELPERS})
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${program} PRIVATE tl_flags tl_test_support ${SUITES_LINK} PkgConfig::CMOCKA)
    set(list "")
    foreach(name IN LISTS names)
        string(APPEND list "TL_SUITE(${name})\n")
        target_sources(${program} PRIVATE ${name}.c)
        set_property(SOURCE ${name}.c APPEND PROPERTY COMPILE_OPTIONS -DTL_SUITE_MAIN=${name}_main -include ${support}/suite.h)
        tl_program_link(${name} ${program})
        tl_add_unit_test(${name} ${name}.c "${SUITES_LABELS}")
    endforeach()
    file(CONFIGURE OUTPUT suites.def CONTENT "${list}")
endfunction()

# tl_program_link(NAME PROGRAM): another name for a program of this folder.
function(tl_program_link name program)
    file(CREATE_LINK ${program} ${CMAKE_CURRENT_BINARY_DIR}/${name} SYMBOLIC)
endfunction()

# tl_test(NAME [SOURCES ...] [LINK ...] [LABELS ...]): NAME.c as a program of its own.
function(tl_test name)
    cmake_parse_arguments(TEST "" "" "SOURCES;LINK;LABELS" ${ARGN})
    add_executable(${name} ${name}.c ${TEST_SOURCES})
    target_link_libraries(${name} PRIVATE tl_flags tl_test_support ${TEST_LINK} PkgConfig::CMOCKA)
    tl_add_unit_test(${name} ${name}.c "${TEST_LABELS}")
endfunction()

function(tl_add_unit_test name source labels)
    if(TL_SANITIZE MATCHES "address")
        # Optimizing instrumented assertions takes longer than running them.  Helpers stay optimized.
        set_property(SOURCE ${source} APPEND PROPERTY COMPILE_OPTIONS -O0)
    endif()
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_BINARY_DIR}/${name})
    set_tests_properties(${name} PROPERTIES TIMEOUT 900 LABELS "${labels}"
        ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_BUILD=${CMAKE_BINARY_DIR};TALLY_CONTEXT=")
endfunction()
