# tests of consensus
set(cluster cluster.c cluster_host.c cluster_check.c)
tl_suites(consensus_tests EXCEPT test_cluster_flaws test_stories HELPERS ${cluster} story.c LINK tl_bft)
tl_test(test_cluster_flaws SOURCES ${cluster} LINK tl_bft) # replaces the guard of signatures
add_test(NAME protocol_quotes COMMAND Python3::Interpreter
         ${CMAKE_SOURCE_DIR}/tests/tools/check_quotes.py ${CMAKE_SOURCE_DIR})
# Stories as text: stories/NAME.story is the test story_NAME.
add_executable(test_stories test_stories.c story.c)
target_link_libraries(test_stories PRIVATE tl_flags tl_test_support tl_bft PkgConfig::CMOCKA)
file(GLOB STORIES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/stories/*.story)
foreach(story IN LISTS STORIES)
    get_filename_component(name ${story} NAME_WE)
    add_test(NAME story_${name} COMMAND test_stories ${story})
    set_tests_properties(story_${name} PROPERTIES LABELS consensus)
endforeach()

# `make core` runs the longest suites, in place of `make check`.
set_property(TEST test_cluster_flaws test_cluster_sim APPEND PROPERTY LABELS part-core)
