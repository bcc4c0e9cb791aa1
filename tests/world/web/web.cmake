# The world's web edge.  It also needs the helpers, wraps and TL_TEST_EXAMPLES of tests/member.
set(WEB_SOURCES browser.c card_processor.c html.c inline_work.c internet.c portal_visit.c site.c
    crm.c phone_call.c text_provider.c)
list(TRANSFORM WEB_SOURCES PREPEND ${CMAKE_CURRENT_LIST_DIR}/)

# Bare names, as in tests/member/CMakeLists.txt.
set(WEB_WRAPS
    tl_http_send  # internet.c
    tl_httpd_start tl_chores_new tl_process_prepare tl_process_announce  # site.c
    tl_process_signal_came tl_memberdir_create
    tl_figures_new tl_thread_start tl_portal_slow  # inline_work.c
    tl_probe_new tl_probe_free tl_probe_ask)

set(WEB_LINK tl_portal tl_serve Threads::Threads PkgConfig::SODIUM)
