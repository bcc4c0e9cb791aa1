# tests of node
add_library(tl_test_scratch STATIC scratch.c)
target_include_directories(tl_test_scratch PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_test_scratch PRIVATE tl_flags tl_host)

tl_suites(node_tests LABELS node
    EXCEPT test_announcements test_evidence test_parts test_answers test_vault_ask test_document_transfer test_resolve test_disk_faults test_disk_faults_member
    LINK tl_node tl_commands tl_signer tl_test_scratch tl_test_chain_world nng::nng)
target_include_directories(node_tests PRIVATE ${CMAKE_SOURCE_DIR}/node ${CMAKE_SOURCE_DIR}/node/host)
add_dependencies(node_tests tallyd)

# What a store holds, for the scan for personal data.
add_executable(store_dump $<TARGET_OBJECTS:tl_panic> store_dump.c)
target_link_libraries(store_dump PRIVATE tl_flags tl_host)
add_executable(store_flip $<TARGET_OBJECTS:tl_panic> store_flip.c)
target_link_libraries(store_flip PRIVATE tl_flags tl_host)

# These replace functions of the node or of the C library.
tl_test(test_parts LINK tl_node LABELS node)
target_include_directories(test_parts PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_parts PRIVATE LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault
    LINKER:--wrap=tl_net_broadcast LINKER:--wrap=tl_chain_tip LINKER:--wrap=tl_join_settling
    LINKER:--wrap=tl_api_answer LINKER:--wrap=tl_chain_tip_view LINKER:--wrap=tl_signer_votes)
tl_test(test_answers LINK tl_node tl_test_case_world LABELS node)
target_include_directories(test_answers PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_answers PRIVATE LINKER:--wrap=tl_vaults_give LINKER:--wrap=tl_overlay_scan
    LINKER:--wrap=tl_api_answer LINKER:--wrap=tl_join_settling)
tl_test(test_evidence LINK tl_node tl_test_case_world LABELS node)
target_include_directories(test_evidence PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_evidence PRIVATE LINKER:--wrap=tl_store_rocksdb_sync LINKER:--wrap=tl_store_rocksdb_fault
    LINKER:--wrap=tl_bft_status LINKER:--wrap=tl_signer_cut)
tl_test(test_vault_ask LINK tl_node LABELS node)
target_include_directories(test_vault_ask PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_vault_ask PRIVATE LINKER:--wrap=tl_clock_mono_ms LINKER:--wrap=tl_level
    LINKER:--wrap=tl_chain_state LINKER:--wrap=tl_vault_load LINKER:--wrap=tl_overlay_scan LINKER:--wrap=tl_vaults_give
    LINKER:--wrap=tl_net_knows LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault)
tl_test(test_document_transfer LINK tl_node tl_test_scratch LABELS node)
target_include_directories(test_document_transfer PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_document_transfer PRIVATE LINKER:--wrap=tl_clock_mono_ms LINKER:--wrap=tl_level
    LINKER:--wrap=tl_genesis_member LINKER:--wrap=tl_case_documents_load
    LINKER:--wrap=tl_vaults_give LINKER:--wrap=tl_net_knows LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault)
tl_test(test_announcements LINK tl_node tl_test_scratch tl_test_support LABELS node)
target_include_directories(test_announcements PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_announcements PRIVATE LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_try LINKER:--wrap=tl_net_peer
    LINKER:--wrap=tl_net_knows LINKER:--wrap=tl_net_fault LINKER:--wrap=tl_signer_hello)
tl_test(test_resolve LINK tl_node nng::nng LABELS node)
target_include_directories(test_resolve PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_resolve PRIVATE LINKER:--wrap=getaddrinfo)
tl_test(test_disk_faults SOURCES disk_faults.c LINK tl_test_chain_world tl_host tl_signer tl_test_scratch LABELS node)
tl_test(test_disk_faults_member SOURCES disk_faults.c LINK tl_node tl_commands tl_test_scratch LABELS node)
target_include_directories(test_disk_faults_member PRIVATE ${CMAKE_SOURCE_DIR}/node)

# CTest starts these early; much of their time is waiting for the network's timeouts.
set_tests_properties(test_net test_cluster test_host_tls PROPERTIES COST 20)

# `make core` runs the longest suites, in place of `make check`.
set_property(TEST test_disk_faults test_store_behind APPEND PROPERTY LABELS part-core)
