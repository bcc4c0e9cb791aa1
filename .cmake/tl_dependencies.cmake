# Foreign libraries, by the name one adapter file each links them under.
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(RocksDB REQUIRED CONFIG)
find_package(nng REQUIRED CONFIG)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(PQ IMPORTED_TARGET libpq) # without it books are files only
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(ZIP REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(EXPAT REQUIRED IMPORTED_TARGET expat)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(CRYPTO REQUIRED IMPORTED_TARGET libcrypto)
if(BUILD_TESTING)
    pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)
endif()

# tl_loaded_library(TARGET MACRO PATH INCLUDE_DIRS): a library that its adapter loads on first use
# (tl/shared_library.h).  TARGET gives the headers, and MACRO as the name to load: the soname, with its folder when the
# loader does not search there.
function(tl_loaded_library target macro path include_dirs)
    execute_process(COMMAND ${CMAKE_OBJDUMP} -p ${path} OUTPUT_VARIABLE headers COMMAND_ERROR_IS_FATAL ANY)
    if(NOT headers MATCHES "SONAME +([^\n]+)")
        message(FATAL_ERROR "${path} is not a shared library")
    endif()
    set(file ${CMAKE_MATCH_1})
    cmake_path(GET path PARENT_PATH folder)
    if(NOT folder IN_LIST CMAKE_C_IMPLICIT_LINK_DIRECTORIES)
        set(file ${folder}/${file})
    endif()
    add_library(${target} INTERFACE)
    target_include_directories(${target} SYSTEM INTERFACE ${include_dirs})
    target_compile_definitions(${target} INTERFACE ${macro}="${file}")
    target_link_libraries(${target} INTERFACE ${CMAKE_DL_LIBS} Threads::Threads)
endfunction()
get_target_property(rocksdb_path RocksDB::rocksdb-shared LOCATION)
get_target_property(rocksdb_headers RocksDB::rocksdb-shared INTERFACE_INCLUDE_DIRECTORIES)
tl_loaded_library(tl_rocksdb TL_ROCKSDB_FILE ${rocksdb_path} "${rocksdb_headers}")
if(TL_SANITIZE)
    # A sanitizer finds the C++ functions it intercepts at start-up, so their library must be there by then.
    target_link_libraries(tl_rocksdb INTERFACE -Wl,--push-state,--no-as-needed,-lstdc++,--pop-state)
endif()
if(PQ_FOUND)
    list(GET PQ_LINK_LIBRARIES 0 pq_path)
    tl_loaded_library(tl_pq TL_LIBPQ_FILE ${pq_path} "${PQ_INCLUDE_DIRS}")
endif()

# msgpack-c calls its library msgpackc (4.x, Debian 12) or msgpack-c (6.x, Debian 13, whose
# pkg-config file names a folder that does not exist), so it is found by hand.
find_library(MSGPACK_LIBRARY NAMES msgpack-c msgpackc REQUIRED)
find_path(MSGPACK_INCLUDE_DIR msgpack/pack.h REQUIRED)
add_library(tl_msgpack INTERFACE)
target_link_libraries(tl_msgpack INTERFACE ${MSGPACK_LIBRARY})
target_include_directories(tl_msgpack INTERFACE ${MSGPACK_INCLUDE_DIR})

# libcsv ships neither a pkg-config file nor a CMake package.
find_library(CSV_LIBRARY csv REQUIRED)
find_path(CSV_INCLUDE_DIR csv.h REQUIRED)
add_library(tl_csv INTERFACE)
target_link_libraries(tl_csv INTERFACE ${CSV_LIBRARY})
target_include_directories(tl_csv INTERFACE ${CSV_INCLUDE_DIR})
