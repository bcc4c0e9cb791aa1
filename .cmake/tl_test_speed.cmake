# What the presets for tests do to save time.  A build for users has none of it.

# Tests spend longer compiling some targets than running them, and most of their time running a few others.
foreach(target IN LISTS TL_UNOPTIMIZED)
    target_compile_options(${target} PRIVATE -O0)
endforeach()
foreach(target IN LISTS TL_OPTIMIZED)
    target_compile_options(${target} PRIVATE -O2)
endforeach()

# Every start of a node and every audit clears and walks the whole tree of the state, 64 MiB by default.  The sanitizers'
# builds, the release build and the ledgers of earlier releases keep that size.
if(TL_QUICK_START)
    set_property(SOURCE cli/apps/cmd/members/genesis_make.c TARGET_DIRECTORY tl_commands
        APPEND PROPERTY COMPILE_DEFINITIONS TL_NEW_STATE_BITS=12)
endif()

# The tests start tally many thousand times, and the dynamic loader takes half the time of a short command.  mold takes
# a symbol from the first library that has it, so archives at the front of its line replace the shared libraries.
if(TL_QUICK_START AND TL_HAS_MOLD)
    set(archives "")
    foreach(name crypto sodium sqlite3 nng mbedtls mbedx509 mbedcrypto yaml csv jansson utf8proc expat z)
        find_library(TL_ARCHIVE_${name} lib${name}.a)
        if(TL_ARCHIVE_${name})
            list(APPEND archives ${TL_ARCHIVE_${name}})
        endif()
    endforeach()
    # Another distribution's archives may need libraries that are not in this list.
    include(CheckCSourceCompiles)
    block()
        set(CMAKE_REQUIRED_LINK_OPTIONS -fuse-ld=mold -no-pie)
        set(CMAKE_REQUIRED_LIBRARIES ${archives} m)
        check_c_source_compiles("char X509_sign(), sqlite3_open(), nng_dial();
            int main(void) { return X509_sign() + sqlite3_open() + nng_dial(); }" TL_ARCHIVES_LINK)
    endblock()
    if(TL_ARCHIVES_LINK)
        foreach(program tally tallyd)
            target_link_options(${program} PRIVATE -no-pie LINKER:--as-needed ${archives})
        endforeach()
    endif()
endif()
