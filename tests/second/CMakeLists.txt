# tests of the second opinion: the program's own file is part of the test's.
tl_test(test_second LINK tl_test_chain_world tl_commands tl_test_case_world PkgConfig::SODIUM LABELS cli)
target_include_directories(test_second PRIVATE ${CMAKE_SOURCE_DIR}/cli/verify)
target_compile_definitions(test_second PRIVATE TL_TEST_RECORDS="${CMAKE_SOURCE_DIR}/docs/reference/records.md")

add_test(NAME second_live COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/live.py ${CMAKE_BINARY_DIR})
set_tests_properties(second_live PROPERTIES LABELS e2e TIMEOUT 900
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
add_test(NAME second_dossier COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/dossier.py ${CMAKE_BINARY_DIR})
set_tests_properties(second_dossier PROPERTIES LABELS e2e TIMEOUT 900
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_BUILD=${CMAKE_BINARY_DIR};PYTHONDONTWRITEBYTECODE=1")
tl_test(test_tiles LINK tl_commands tl_test_scratch PkgConfig::SODIUM LABELS cli)
target_include_directories(test_tiles PRIVATE ${CMAKE_SOURCE_DIR}/cli/verify)
tl_test(test_archive LINK tl_commands tl_test_case_world tl_test_scratch PkgConfig::SODIUM LABELS cli)
target_include_directories(test_archive PRIVATE ${CMAKE_SOURCE_DIR}/cli/verify)
