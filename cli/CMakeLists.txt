add_subdirectory(lib)
add_subdirectory(cmd)
add_subdirectory(send)
add_subdirectory(serve)
add_subdirectory(portal)

# Independent verifiers: each is one file that shares nothing with the rest but libsodium.
add_executable(tally-verify verify/tally-verify.c)
target_link_libraries(tally-verify PRIVATE tl_flags PkgConfig::SODIUM)
add_executable(tally-verify-tiles verify/tally-verify-tiles.c)
target_link_libraries(tally-verify-tiles PRIVATE tl_flags PkgConfig::SODIUM)
install(TARGETS tally-verify tally-verify-tiles RUNTIME)
