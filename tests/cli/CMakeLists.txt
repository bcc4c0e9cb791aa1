# tests of cli
tl_suites(cli_tests LABELS cli EXCEPT test_breach
    LINK tl_serve tl_test_shipped tl_test_vector tl_test_case_world tl_test_chain_world tl_test_scratch m)
target_compile_definitions(cli_tests PRIVATE TL_TEST_EXAMPLES="${CMAKE_SOURCE_DIR}/docs/examples"
    TL_TEST_LISTS="${CMAKE_CURRENT_SOURCE_DIR}/lists" TL_TEST_OPEN_LISTS="${CMAKE_CURRENT_SOURCE_DIR}/open_lists"
    TL_TEST_REPLIES="${CMAKE_CURRENT_SOURCE_DIR}/replies")
add_dependencies(cli_tests tally)

tl_test(test_breach LINK tl_commands tl_test_chain_world LABELS cli)
target_link_options(test_breach PRIVATE LINKER:--wrap=tl_client_config LINKER:--wrap=tl_epochs_node
    LINKER:--wrap=tl_client_call)

# What needs whole nodes, or no program at all.
add_test(NAME portfolio_is_as_generated
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_portfolio.py --check
        ${CMAKE_SOURCE_DIR}/docs/examples/portfolio.csv.gz)
add_test(NAME commands_are_documented
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_commands.py --check $<TARGET_FILE:tally>
        ${CMAKE_SOURCE_DIR})
add_test(NAME operations_are_documented
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_operations.py --check $<TARGET_FILE:tally>
        ${CMAKE_SOURCE_DIR})
set_tests_properties(operations_are_documented PROPERTIES LABELS cli)
add_test(NAME cli_demo COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_demo.py
    $<TARGET_FILE:tally> $<TARGET_FILE:tallyd>)
add_test(NAME cli_remote COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_remote.py ${CMAKE_BINARY_DIR})
add_test(NAME cli_suggest COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_suggest.py $<TARGET_FILE:tally>)
add_test(NAME cli_suggest_import COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/test_suggest_import.py
    ${CMAKE_BINARY_DIR})
set_tests_properties(portfolio_is_as_generated commands_are_documented cli_demo cli_remote cli_suggest cli_suggest_import
    PROPERTIES LABELS cli)
set_tests_properties(cli_demo cli_remote cli_suggest_import PROPERTIES TIMEOUT 900 ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1;TALLY_CONTEXT=")

# The tables of law that are shipped can be used.
file(GLOB law_tables CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/examples/law/*.yaml)
add_test(NAME law_tables_are_sound COMMAND tally law check ${law_tables})
set_tests_properties(law_tables_are_sound PROPERTIES LABELS "cli;docs")

# Each shipped policy meets its scenarios, which are in a folder of its name.  The guide's policy lies beside its own.
set(examples ${CMAKE_SOURCE_DIR}/docs/examples)
file(GLOB policies CONFIGURE_DEPENDS ${examples}/policies/*.yaml ${examples}/scenarios/*.yaml)
foreach(policy IN LISTS policies)
    cmake_path(GET policy STEM name)
    file(GLOB scenarios CONFIGURE_DEPENDS ${examples}/scenarios/${name}/*.scenario)
    if(NOT scenarios)
        message(FATAL_ERROR "${policy} needs scenarios in docs/examples/scenarios/${name}")
    endif()
    add_test(NAME scenarios_of_${name} COMMAND tally policy try ${policy} ${scenarios})
    set_tests_properties(scenarios_of_${name} PROPERTIES LABELS "cli;docs" ENVIRONMENT TALLY_CONTEXT=)
endforeach()
