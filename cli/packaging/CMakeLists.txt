# What is installed beside the programs, the same below any prefix: examples, the manual, man pages,
# completions, and what runs members as services.
# Some folders of examples are links to the data that the programs compile in.
file(GLOB examples RELATIVE ${CMAKE_SOURCE_DIR}/docs/examples ${CMAKE_SOURCE_DIR}/docs/examples/*)
foreach(name IN LISTS examples)
    file(REAL_PATH ${CMAKE_SOURCE_DIR}/docs/examples/${name} source)
    if(IS_DIRECTORY ${source})
        install(DIRECTORY ${source}/ DESTINATION share/tallystick/examples/${name})
    else()
        install(FILES ${source} DESTINATION share/tallystick/examples)
    endif()
endforeach()
install(FILES ${CMAKE_SOURCE_DIR}/README.md DESTINATION share/doc/tallystick)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/docs DESTINATION share/doc/tallystick
    FILES_MATCHING PATTERN "*.md" PATTERN "*.png" PATTERN examples EXCLUDE PATTERN man EXCLUDE)
# The manual links to the examples as they lie in the source tree.
file(CREATE_LINK ../../../tallystick/examples ${CMAKE_CURRENT_BINARY_DIR}/examples SYMBOLIC)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/examples DESTINATION share/doc/tallystick/docs)

# For debian/rules.
if(PQ_FOUND)
    add_executable(loaded_libraries loaded_libraries.c)
    target_link_libraries(loaded_libraries PRIVATE tl_flags RocksDB::rocksdb-shared PkgConfig::PQ PkgConfig::CURL
        PkgConfig::ZIP ${LINEAR_LIBRARY})
endif()

# Man pages, where their compiler is at hand.
find_program(SCDOC scdoc)
if(SCDOC)
    foreach(page tally.1 tally-verify.1 tallyd.8 tally-serve.8 tally-portal.8 tally-parse.8)
        add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${page}
            COMMAND sh -c "${SCDOC} < ${CMAKE_SOURCE_DIR}/docs/man/${page}.scd > ${page}"
            DEPENDS ${CMAKE_SOURCE_DIR}/docs/man/${page}.scd VERBATIM)
        list(APPEND TL_MAN_PAGES ${CMAKE_CURRENT_BINARY_DIR}/${page})
    endforeach()
    add_custom_target(man ALL DEPENDS ${TL_MAN_PAGES})
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tally.1 ${CMAKE_CURRENT_BINARY_DIR}/tally-verify.1
        ${CMAKE_CURRENT_SOURCE_DIR}/tally-send.1 ${CMAKE_CURRENT_SOURCE_DIR}/tally-verify-tiles.1
        DESTINATION share/man/man1 OPTIONAL)
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tallyd.8 ${CMAKE_CURRENT_BINARY_DIR}/tally-serve.8
        ${CMAKE_CURRENT_BINARY_DIR}/tally-portal.8 ${CMAKE_CURRENT_BINARY_DIR}/tally-parse.8
        DESTINATION share/man/man8 OPTIONAL)
endif()

# Completions, from the table of commands that the program itself prints.
set(COMPLETIONS ${CMAKE_CURRENT_BINARY_DIR}/shells)
add_custom_command(OUTPUT ${COMPLETIONS}/tally ${COMPLETIONS}/_tally ${COMPLETIONS}/tally.fish
    COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/completions.py $<TARGET_FILE:tally> ${COMPLETIONS}
    DEPENDS tally ${CMAKE_CURRENT_SOURCE_DIR}/completions.py VERBATIM)
add_custom_target(completions ALL DEPENDS ${COMPLETIONS}/tally)
install(FILES ${COMPLETIONS}/tally DESTINATION share/bash-completion/completions OPTIONAL)
install(FILES ${COMPLETIONS}/_tally DESTINATION share/zsh/vendor-completions OPTIONAL)
install(FILES ${COMPLETIONS}/tally.fish DESTINATION share/fish/vendor_completions.d OPTIONAL)

# A unit names the program where it is installed, which only the installation knows.
foreach(unit tallyd@.service tally-run@.service tally-serve@.service tally-portal@.service)
    install(CODE "configure_file(\"${CMAKE_CURRENT_SOURCE_DIR}/${unit}.in\" \"${CMAKE_CURRENT_BINARY_DIR}/${unit}\" @ONLY)")
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${unit} DESTINATION lib/systemd/system)
endforeach()
install(FILES ${CMAKE_CURRENT_SOURCE_DIR}/sysusers.conf DESTINATION lib/sysusers.d RENAME tallystick.conf)
install(FILES ${CMAKE_CURRENT_SOURCE_DIR}/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME tallystick.conf)
