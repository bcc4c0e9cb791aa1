# One interface target carries every compiler and linker flag of the project.
add_library(tl_flags INTERFACE)
target_compile_options(tl_flags INTERFACE
    -Wall -Wextra -Wpedantic
    -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wswitch-enum
    -Wvla -Wformat=2 -Wundef -Wcast-align -Wwrite-strings -Wpointer-arith
    -pipe -fno-common -fstack-protector-strong -fvisibility=hidden)
target_compile_definitions(tl_flags INTERFACE _POSIX_C_SOURCE=200809L)
# Not for users: a later compiler finds more to warn of, and theirs has to build this too.
if(TL_WERROR)
    target_compile_options(tl_flags INTERFACE -Werror)
endif()
if(CMAKE_BUILD_TYPE MATCHES "Rel" AND NOT TL_SANITIZE)
    target_compile_options(tl_flags INTERFACE -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
endif()
if(TL_VERIFY)
    target_compile_definitions(tl_flags INTERFACE TL_VERIFY=1)
    # These builds link some 250 test programs, which takes the default linker minutes.
    include(CheckLinkerFlag)
    check_linker_flag(C -fuse-ld=mold TL_HAS_MOLD)
    if(TL_HAS_MOLD)
        target_link_options(tl_flags INTERFACE -fuse-ld=mold)
    endif()
endif()
if(TL_SANITIZE)
    target_compile_options(tl_flags INTERFACE -fsanitize=${TL_SANITIZE} -fno-omit-frame-pointer
                           -fno-sanitize-recover=all)
    target_link_options(tl_flags INTERFACE -fsanitize=${TL_SANITIZE})
endif()
if(TL_SANITIZE MATCHES "address" AND CMAKE_C_COMPILER_ID STREQUAL "Clang")
    # gcc defines this, and tests that measure memory skip themselves by it.
    target_compile_definitions(tl_flags INTERFACE __SANITIZE_ADDRESS__=1)
    # Copying the run-time into each of some 200 programs takes longer than compiling them.
    execute_process(COMMAND ${CMAKE_C_COMPILER} -print-file-name=libclang_rt.asan-${CMAKE_SYSTEM_PROCESSOR}.so
                    OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE)
    if(IS_ABSOLUTE "${runtime}")
        cmake_path(GET runtime PARENT_PATH runtime_dir)
        target_link_options(tl_flags INTERFACE -shared-libsan LINKER:-rpath,${runtime_dir})
    endif()
endif()
if(TL_FUZZ STREQUAL "edges")
    # Enough to guide a short run of the fuzzers, and cheap enough for the unit tests of the same build.
    target_compile_options(tl_flags INTERFACE -fsanitize-coverage=inline-8bit-counters,pc-table)
elseif(TL_FUZZ)
    target_compile_options(tl_flags INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(TL_COVERAGE)
    target_compile_options(tl_flags INTERFACE --coverage -fprofile-update=atomic -O0)
    target_link_options(tl_flags INTERFACE --coverage)
endif()
