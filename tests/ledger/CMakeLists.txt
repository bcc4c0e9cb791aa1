# tests of ledger

# Every record of every room, for the wire lock and the tables of docs/reference/records.md.
add_library(tl_wire STATIC wire.c)
target_include_directories(tl_wire PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_wire PUBLIC tl_ledger tl_contracts tl_host tl_node PRIVATE tl_flags)
add_executable(format_tables format_tables.c)
target_link_libraries(format_tables PRIVATE tl_flags tl_test_support tl_wire)
add_test(NAME format_tables COMMAND format_tables ${CMAKE_SOURCE_DIR}/docs/reference/records.md)
set_tests_properties(format_tables PROPERTIES LABELS "ledger;docs")

add_library(tl_test_chain_world STATIC chain_world.c)
target_include_directories(tl_test_chain_world PUBLIC .)
target_link_libraries(tl_test_chain_world PUBLIC tl_test_support PRIVATE tl_flags PkgConfig::CMOCKA)

tl_suites(ledger_tests LABELS ledger HELPERS vectors.c LINK tl_test_chain_world tl_wire tl_msgpack PkgConfig::JANSSON)
