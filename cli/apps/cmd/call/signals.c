/* Hears SIGINT and SIGTERM, for a command that runs until it is stopped. */
#define _POSIX_C_SOURCE 200809L /* sigaction */
#include "cmd.h"

#include <signal.h>

/* A signal handler can be told in no other way. */
static volatile sig_atomic_t stop_asked;

static void on_signal(int number)
{
    (void)number;
    stop_asked = 1;
}

void tl_cmd_listen_for_stop(void)
{
    struct sigaction action = {.sa_handler = on_signal};

    (void)sigemptyset(&action.sa_mask);
    (void)sigaction(SIGINT, &action, NULL);
    (void)sigaction(SIGTERM, &action, NULL);
}

bool tl_cmd_is_stopped(void)
{
    return stop_asked != 0;
}
