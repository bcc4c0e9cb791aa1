# tests of node
add_library(tl_test_scratch STATIC scratch.c)
target_include_directories(tl_test_scratch PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_test_scratch PRIVATE tl_flags tl_host)

tl_test(test_host_files SOURCES test_host_files.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_signer SOURCES test_signer.c LINK tl_signer tl_test_scratch LABELS node)
tl_test(test_packing SOURCES test_packing.c LINK tl_host LABELS node)
tl_test(test_host_yaml SOURCES test_host_yaml.c LINK tl_host LABELS node)
tl_test(test_host_store SOURCES test_host_store.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_store_cache SOURCES test_store_cache.c LINK tl_host LABELS node)
target_include_directories(test_store_cache PRIVATE ${CMAKE_SOURCE_DIR}/node/host)
tl_test(test_store_behind SOURCES test_store_behind.c ../ledger/chain_world.c LINK tl_host tl_test_scratch LABELS node)
target_include_directories(test_store_behind PRIVATE ${CMAKE_SOURCE_DIR}/tests/ledger ${CMAKE_SOURCE_DIR}/node/host)
tl_test(test_store_tail SOURCES test_store_tail.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_vault_store SOURCES test_vault_store.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_vault_parts SOURCES test_vault_parts.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_backup_file SOURCES test_backup_file.c LINK tl_host tl_test_scratch LABELS node)
tl_test(test_host_tls SOURCES test_host_tls.c LINK tl_host tl_test_scratch nng::nng LABELS node)

# What a store holds, for the scan for personal data.
add_executable(store_dump $<TARGET_OBJECTS:tl_panic> store_dump.c)
target_link_libraries(store_dump PRIVATE tl_flags tl_host)
add_executable(store_flip $<TARGET_OBJECTS:tl_panic> store_flip.c)
target_link_libraries(store_flip PRIVATE tl_flags tl_host)
tl_test(test_api_request SOURCES test_api_request.c LINK tl_host LABELS node)
tl_test(test_access SOURCES test_access.c LINK tl_node LABELS node)
target_include_directories(test_access PRIVATE ${CMAKE_SOURCE_DIR}/node)
tl_test(test_turns SOURCES test_turns.c LINK tl_node LABELS node)
target_include_directories(test_turns PRIVATE ${CMAKE_SOURCE_DIR}/node)
tl_test(test_parts SOURCES test_parts.c LINK tl_node LABELS node)
target_include_directories(test_parts PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_parts PRIVATE LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault
    LINKER:--wrap=tl_net_broadcast LINKER:--wrap=tl_chain_tip LINKER:--wrap=tl_join_settling
    LINKER:--wrap=tl_api_answer LINKER:--wrap=tl_chain_tip_view LINKER:--wrap=tl_signer_votes)
tl_test(test_answers SOURCES test_answers.c LINK tl_node tl_test_case_world LABELS node)
target_include_directories(test_answers PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_answers PRIVATE LINKER:--wrap=tl_vaults_give LINKER:--wrap=tl_overlay_scan
    LINKER:--wrap=tl_api_answer LINKER:--wrap=tl_join_settling)
tl_test(test_vault_ask SOURCES test_vault_ask.c LINK tl_node LABELS node)
target_include_directories(test_vault_ask PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_vault_ask PRIVATE LINKER:--wrap=tl_clock_mono_ms LINKER:--wrap=tl_level
    LINKER:--wrap=tl_chain_state LINKER:--wrap=tl_vault_load LINKER:--wrap=tl_overlay_scan LINKER:--wrap=tl_vaults_give
    LINKER:--wrap=tl_net_knows LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault)
tl_test(test_document_transfer SOURCES test_document_transfer.c LINK tl_node tl_test_scratch LABELS node)
target_include_directories(test_document_transfer PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_document_transfer PRIVATE LINKER:--wrap=tl_clock_mono_ms LINKER:--wrap=tl_level
    LINKER:--wrap=tl_genesis_member LINKER:--wrap=tl_case_documents_load
    LINKER:--wrap=tl_vaults_give LINKER:--wrap=tl_net_knows LINKER:--wrap=tl_net_send LINKER:--wrap=tl_net_fault)
tl_test(test_mailbox SOURCES test_mailbox.c LINK tl_node LABELS node)
tl_test(test_mempool SOURCES test_mempool.c LINK tl_node LABELS node)
tl_test(test_guests SOURCES test_guests.c LINK tl_node LABELS node)
target_include_directories(test_guests PRIVATE ${CMAKE_SOURCE_DIR}/node)
tl_test(test_resolve SOURCES test_resolve.c LINK tl_node nng::nng LABELS node)
target_include_directories(test_resolve PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_options(test_resolve PRIVATE LINKER:--wrap=getaddrinfo)
tl_test(test_frames SOURCES test_frames.c LINK tl_node LABELS node)
target_include_directories(test_frames PRIVATE ${CMAKE_SOURCE_DIR}/node)
tl_test(test_net SOURCES test_net.c LINK tl_node tl_commands tl_test_scratch nng::nng LABELS node)
target_include_directories(test_net PRIVATE ${CMAKE_SOURCE_DIR}/node)
tl_test(test_cluster SOURCES test_cluster.c LINK tl_commands tl_test_scratch LABELS node)
add_dependencies(test_cluster tallyd)
tl_test(test_disk_faults SOURCES test_disk_faults.c disk_faults.c ../ledger/chain_world.c LINK tl_host tl_signer tl_test_scratch LABELS node)
target_include_directories(test_disk_faults PRIVATE ${CMAKE_SOURCE_DIR}/tests/ledger)
tl_test(test_disk_faults_member SOURCES test_disk_faults_member.c disk_faults.c LINK tl_node tl_commands tl_test_scratch LABELS node)
target_include_directories(test_disk_faults_member PRIVATE ${CMAKE_SOURCE_DIR}/node)

# CTest starts these early; much of their time is waiting for the network's timeouts.
set_tests_properties(test_net test_cluster test_host_tls PROPERTIES COST 20)
