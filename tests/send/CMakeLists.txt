# Tests with servers are in tests/e2e.
tl_suites(send_tests LABELS send LINK tl_send)

# tests/e2e/test_smtp.py and test_mailbox.py drive the email code through it.
add_executable(mail_driver $<TARGET_OBJECTS:tl_panic> mail_driver.c)
target_link_libraries(mail_driver PRIVATE tl_flags tl_send)

add_executable(print_pages $<TARGET_OBJECTS:tl_panic> print_pages.c)
target_link_libraries(print_pages PRIVATE tl_flags tl_send)
