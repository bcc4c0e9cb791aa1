# Rules of the house that need no running program.  The slower ones are in lint.sh.
add_test(NAME wire_is_complete COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_wire.py ${CMAKE_SOURCE_DIR})
add_test(NAME documents_fit COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_docs.py ${CMAKE_SOURCE_DIR})
add_test(NAME findings_are_known COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_findings.py)
add_test(NAME library_is_free COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_library.py ${CMAKE_BINARY_DIR})
add_test(NAME modules_stay_apart COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_modules.py ${CMAKE_BINARY_DIR})
add_test(NAME keys_are_written COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_keys.py)
add_test(NAME unwritten_keys_are_found COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_check_keys.py)
set_tests_properties(keys_are_written unwritten_keys_are_found PROPERTIES LABELS lint)
set_tests_properties(modules_stay_apart wire_is_complete documents_fit findings_are_known library_is_free PROPERTIES LABELS lint)
foreach(page IN ITEMS authority holds settings template_names)
    add_test(NAME ${page}_are_documented
        COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/make_${page}.py --check ${CMAKE_SOURCE_DIR})
    set_tests_properties(${page}_are_documented PROPERTIES LABELS docs)
endforeach()

# The recognizer's weights are what its trainer gives.
add_executable(train_recognizer $<TARGET_OBJECTS:tl_panic> train_recognizer.c)
target_link_libraries(train_recognizer PRIVATE tl_flags tl_commands)
target_include_directories(train_recognizer PRIVATE ${CMAKE_SOURCE_DIR}/tests/support)
target_compile_options(train_recognizer PRIVATE -O3 -ffp-contract=off)
add_test(NAME weights_are_as_trained WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    COMMAND sh -c "\"$0\" tests/cli/replies/*.txt | cmp - cli/outreach/intents/weights/weights.txt" $<TARGET_FILE:train_recognizer>)
set_tests_properties(weights_are_as_trained PROPERTIES LABELS "cli;long")

# The assistant acts rightly on text that people wrote.
add_test(NAME real_text COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/real_text.py ${CMAKE_BINARY_DIR} --half seen)
set_tests_properties(real_text PROPERTIES LABELS "cli;long" SKIP_RETURN_CODE 77 TIMEOUT 900)

# A build that checks itself also fails on a JSON key that nothing writes.
if(TL_VERIFY)
    file(GLOB_RECURSE key_users CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/cli/*.c ${CMAKE_SOURCE_DIR}/cli/*.h
        ${CMAKE_SOURCE_DIR}/cli/*.def ${CMAKE_SOURCE_DIR}/cli/*.sql ${CMAKE_SOURCE_DIR}/cli/*.html)
    add_custom_command(OUTPUT keys_checked COMMENT "Checking JSON keys"
        COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/check_keys.py
        COMMAND ${CMAKE_COMMAND} -E touch keys_checked
        DEPENDS check_keys.py ${key_users})
    add_custom_target(check_keys ALL DEPENDS keys_checked)
endif()
