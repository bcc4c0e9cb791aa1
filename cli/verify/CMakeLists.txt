# Independent verifiers: each is one file that shares nothing with the rest but libsodium.
# They stay C17, because an auditor compiles them from an archive with the compiler at hand.
foreach(verifier IN ITEMS tally-verify tally-verify-tiles)
    add_executable(${verifier} ${verifier}.c)
    target_link_libraries(${verifier} PRIVATE tl_flags PkgConfig::SODIUM)
    set_target_properties(${verifier} PROPERTIES C_STANDARD 17 RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
    install(TARGETS ${verifier} RUNTIME)
endforeach()
