# tests of cli
tl_test(test_cli_values SOURCES test_values.c LINK tl_commands LABELS cli)
tl_test(test_debit_scheme SOURCES test_debit_scheme.c LINK tl_commands LABELS cli)
tl_test(test_offers SOURCES test_offers.c LINK tl_commands tl_test_shipped LABELS cli)
tl_test(test_cli_csv SOURCES test_csv.c LINK tl_commands LABELS cli)
tl_test(test_chart SOURCES test_chart.c LINK tl_serve m LABELS cli)
tl_test(test_page_words SOURCES test_page_words.c LINK tl_serve LABELS cli)
tl_test(test_uploads SOURCES test_uploads.c LINK tl_commands LABELS cli)
tl_test(test_cli_map SOURCES test_map.c LINK tl_commands LABELS cli)
tl_test(test_policy_yaml SOURCES test_policy_yaml.c LINK tl_policy_yaml tl_host LABELS cli)
tl_test(test_alone SOURCES test_alone.c LINK tl_commands LABELS cli)
target_compile_definitions(test_alone PRIVATE TL_TEST_EXAMPLES="${CMAKE_SOURCE_DIR}/docs/examples")
# The command table itself, and the program it is in.
tl_test(test_cli_commands SOURCES test_commands.c LINK tl_commands LABELS cli)
target_compile_definitions(test_cli_commands PRIVATE TL_TEST_EXAMPLES="${CMAKE_SOURCE_DIR}/docs/examples")
add_dependencies(test_cli_commands tally)

# What needs whole nodes, or no program at all.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME portfolio_is_as_generated
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_portfolio.py --check
        ${CMAKE_SOURCE_DIR}/docs/examples/portfolio.csv.gz)
add_test(NAME commands_are_documented
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_commands.py --check $<TARGET_FILE:tally>
        ${CMAKE_SOURCE_DIR})
add_test(NAME cli_demo COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_demo.py
    $<TARGET_FILE:tally> $<TARGET_FILE:tallyd>)
add_test(NAME cli_remote COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_remote.py ${CMAKE_BINARY_DIR})
add_test(NAME cli_suggest COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_suggest.py $<TARGET_FILE:tally>)
add_test(NAME cli_suggest_import COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_suggest_import.py
    ${CMAKE_BINARY_DIR})
set_tests_properties(portfolio_is_as_generated commands_are_documented cli_demo cli_remote cli_suggest cli_suggest_import
    PROPERTIES LABELS cli)
set_tests_properties(cli_demo cli_remote cli_suggest_import PROPERTIES TIMEOUT 300 ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1;TALLY_CONTEXT=")
tl_test(test_cli_metro2 SOURCES test_metro2.c LINK tl_commands LABELS cli)
tl_test(test_shadow SOURCES test_shadow.c LINK tl_commands tl_test_case_world LABELS cli)
tl_test(test_dossier SOURCES test_dossier.c LINK tl_commands tl_test_case_world LABELS cli)
tl_test(test_blame_files SOURCES test_blame_files.c ../ledger/chain_world.c LINK tl_commands tl_test_case_world LABELS cli)
target_include_directories(test_blame_files PRIVATE ${CMAKE_SOURCE_DIR}/tests/ledger)
tl_test(test_cli_interchange SOURCES test_interchange.c LINK tl_commands tl_test_vector LABELS cli)
tl_test(test_breach SOURCES test_breach.c ../ledger/chain_world.c LINK tl_commands LABELS cli)
target_include_directories(test_breach PRIVATE ${CMAKE_SOURCE_DIR}/tests/ledger)
target_link_options(test_breach PRIVATE LINKER:--wrap=tl_client_config LINKER:--wrap=tl_epochs_node
    LINKER:--wrap=tl_client_call)
tl_test(test_lists SOURCES test_lists.c LINK tl_commands LABELS cli)
target_compile_definitions(test_lists PRIVATE TL_TEST_LISTS="${CMAKE_CURRENT_SOURCE_DIR}/lists")
tl_test(test_open_list SOURCES test_open_list.c LINK tl_commands LABELS cli)
target_compile_definitions(test_open_list PRIVATE TL_TEST_OPEN_LISTS="${CMAKE_CURRENT_SOURCE_DIR}/open_lists")

# The tables of law that are shipped can be used.
file(GLOB law_tables CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/examples/law/*.yaml)
add_test(NAME law_tables_are_sound COMMAND tally law check ${law_tables})
set_tests_properties(law_tables_are_sound PROPERTIES LABELS "cli;docs")

# Every other test_NAME.c is a program of that name on tl_commands.
file(GLOB plain_tests CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.c)
get_directory_property(listed BUILDSYSTEM_TARGETS)
foreach(target IN LISTS listed)
    get_target_property(sources ${target} SOURCES)
    list(REMOVE_ITEM plain_tests ${sources})
endforeach()
foreach(source IN LISTS plain_tests)
    cmake_path(GET source STEM name)
    tl_test(${name} SOURCES ${source} LINK tl_commands LABELS cli)
endforeach()
target_compile_definitions(test_recognizer PRIVATE TL_TEST_REPLIES="${CMAKE_CURRENT_SOURCE_DIR}/replies")
