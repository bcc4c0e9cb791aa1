include(tl_module)

# The node links neither of these, so a change here need not run its slow tests.
pkg_check_modules(GLIB REQUIRED IMPORTED_TARGET GLOBAL glib-2.0>=2.74)
pkg_check_modules(OATH REQUIRED liboath)

# Lowest first.  docs/internals/architecture.md says what each module is for.
foreach(module IN ITEMS common formats member reports accounts outreach payments desk delivery)
    add_subdirectory(${module})
endforeach()

# The whole library as other programs see it: the public headers alone.
add_library(tl_library INTERFACE)
target_include_directories(tl_library INTERFACE include)
target_link_libraries(tl_library INTERFACE $<LINK_ONLY:tl_desk> tl_ledger tl_contracts tl_host)

add_subdirectory(apps)
add_subdirectory(demo)
add_subdirectory(verify)
