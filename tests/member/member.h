/* member.h -- a member inside the test's process, on a clock that the test sets.
 *
 * The node is tallyd's own code on a thread, so the contract, the vault, the records and the
 * reporting database are real.  The linker replaces the wall clock and the socket (transport.c).  A
 * test runs commands as function calls, or calls the library, and reads JSON with rows.h:
 *
 *     member_start((struct member_plan){.policy = PLAIN_POLICY});
 *     tally("pay INV-1 40.00 --date %s", ago(3));
 *     same(list(tally("query"), "number paid_minor"), "INV-1 4000");
 *
 * There is one member at a time, used from the test's thread.  Any failure fails the test, and
 * prints the last commands.  Texts and JSON live until the test ends, or until forget(). */
#ifndef TL_TEST_MEMBER_H
#define TL_TEST_MEMBER_H

#include "rows.h"

#include "tl/operations.h"
#include "tl/workspace.h"

#define PLAIN_POLICY "policy: us-commercial-plain\nversion: 1\ntitle: plain\nrules: []\n"
#define ERASABLE_POLICY                                                                            \
    "policy: us-commercial\nversion: 1\ntitle: erased when paid\nrules:\n"                         \
    "  - {id: erase, citation: our own rule, stages: [paid], when: asked, if: [\"balance <= "      \
    "0\"], "                                                                                       \
    "do: permit_erasure}\n"
/* The clock starts at 6:05 on this Monday. */
#define FIRST_DAY "2070-06-02"
/* The member's folder, inside the empty folder in which the test runs. */
#define MEMBER "creditor"

struct member_plan {
    const char *policy;     /* its text; optional */
    const char *roles;      /* default: creditor,admin */
    const char *zone;       /* default: UTC */
    const char *first_day;  /* the ledger's first open day; default: FIRST_DAY */
    const char *clock_day;  /* on which the clock starts; default: FIRST_DAY */
    uint32_t rules;         /* default: the newest */
    bool with_agency;       /* a second member, "agency", whose node votes */
    bool with_two_agencies; /* and a third, "agency-b" */
    bool block_time;        /* the blocks' times close the days, and no entry does */
    int utc_offset_min;     /* of the ledger's days */
};

void member_start(struct member_plan plan);
/* Sends the next requests to the agency's node, or to the member's again.  See placing.h. */
void member_ask_agency(bool agency);
/* The folder in which the test runs. */
const char *member_folder(void);
/* Closes the workspace and stops the nodes, as before a restore.  The files stay. */
void member_close(void);
/* Starts the nodes from the files in that folder, also those of a process that has crashed.  The
 * clock must be set. */
void member_reopen(const char *folder, struct member_plan plan);
/* Stops the agency's node, so that no entry becomes final, or starts it again.  Meanwhile a command
 * that waits for an entry times out at once. */
void member_stall(bool stalled);
/* Stops the nodes and removes the folder, unless TALLY_KEEP is set. */
int member_teardown(void **state);
#define MEMBER_TEST(function) cmocka_unit_test_teardown(function, member_teardown)

/* ---- the library ---- */

/* It stays open until the test ends, and most commands use it too. */
struct tl_workspace *member_workspace(void);
/* Runs a declared operation there, and gives its result.  It must succeed.  The arguments are a
 * JSON object, with ' in place of ". */
const struct tl_json *perform(const struct tl_operation *operation, const char *pattern, ...)
    PRINTF(2);

/* ---- the clock ----  It stands still, but each command or operation takes 10 ms. */

/* Moves to five past that hour of the member's day, however far ahead.  It never moves back. */
void go(const char *day, int hour);
const char *today(void);
const char *ago(int days);
const char *days_after(const char *day, int days);
void clock_tick(void);
/* The product's clock is so many days ahead, until a call with 0.  The functions here stay true. */
void clock_run_ahead(int days);
int64_t true_time_s(void);

/* ---- commands ----
 *
 * A line is what follows "tally" in a shell: spaces divide words, except between single quotes. */

#define ANY_EXIT (-1)
/* Runs the command with --json, checks its exit code, and gives its result or its error. */
const struct tl_json *tally_exits(int code, const char *pattern, ...) PRINTF(2);
#define tally(...) tally_exits(0, __VA_ARGS__)
/* Runs the command as it is written, and gives its standard output. */
const char *tally_prints(int code, const char *pattern, ...) PRINTF(2);
int last_exit_code(void);
/* The next command's standard input. */
void type_in(const char *input);
/* The last command's standard error; the same and its standard output. */
const char *said(void);
const char *output(void);
/* Set it to let every command use the member's workspace, and not only most. */
extern bool always_borrow;
/* Repeats a command until it prints the word, for what the node does in the background. */
void await(const char *word, const char *line);
void print_last_commands(void);
void forget_commands(void);

/* ---- files ---- */

/* Makes the folders on the way, and gives the path back. */
const char *write_file(const char *path, const char *content);
const char *read_file(const char *path);
/* The paths that match a shell pattern, in order: an array of texts. */
const struct tl_json *files(const char *pattern);

#endif
