/* Makes the member, starts its node, and keeps its clock. */
#include "member.h"

#include "base/tree.h"
#include "call/say.h"
#include "clock_hold.h"
#include "members/genesis_make.h"
#include "node_thread.h"
#include "replace.h"
#include "scratch.h"
#include "transport.h"

#include "tl/entry.h"
#include "tl/logline.h"
#include "tl/memberdir.h"
#include "tl/vault_box.h"

#include <glob.h>
#include <malloc.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define GENESIS     MEMBER "/genesis.tally"
#define COMMAND_MS  10u
#define HOUR_MS     3600000u
#define LARGE_BYTES (1 << 20)
#define FILE_MAX    (16u << 20)

static struct {
    void *folder;
    struct node_thread *node[3];
    size_t nodes;
    struct tl_workspace *ws;
} member;

static void succeeds(enum tl_status status, const struct tl_why *why)
{
    expect(status == TL_OK, "%s: %s", tl_status_name(status), why->text);
}

/* ---- the clock ---- */

static _Atomic uint64_t wall_ms;
static _Atomic uint64_t ahead_ms; /* by which the machine's clock is wrong */

REPLACE(uint64_t, tl_clock_wall_ms, (void))
{
    return wall_ms + ahead_ms;
}

REPLACE(time_t, time, (time_t * out))
{
    const time_t now = (time_t)((wall_ms + ahead_ms) / 1000u);

    if (out != NULL)
        *out = now;
    return now;
}

void clock_run_ahead(int days)
{
    ahead_ms = (uint64_t)days * 24u * HOUR_MS;
}

int64_t true_time_s(void)
{
    return (int64_t)(wall_ms / 1000u);
}

static int holds;

void clock_hold(void)
{
    holds++;
}

void clock_release(void)
{
    holds--;
}

void clock_tick(void)
{
    if (holds == 0)
        wall_ms += COMMAND_MS;
}

static int32_t date_of(const char *day)
{
    int32_t date = 0;

    expect(tl_date_parse(tl_bytes_str(day), &date), "'%s' is not a date", day);
    return date;
}

const char *days_after(const char *day, int days)
{
    char later[11];

    tl_date_text(later, date_of(day) + days);
    return format("%s", later);
}

const char *today(void)
{
    const time_t now = (time_t)(wall_ms / 1000u);
    struct tm here;

    assert_non_null(localtime_r(&now, &here));
    return format("%04d-%02d-%02d", here.tm_year + 1900, here.tm_mon + 1, here.tm_mday);
}

const char *ago(int days)
{
    return days_after(today(), -days);
}

void go(const char *day, int hour)
{
    const struct tl_civil civil = tl_date_to_civil(date_of(day));
    struct tm local = {.tm_year = civil.year - 1900,
                       .tm_mon = civil.month - 1,
                       .tm_mday = civil.day,
                       .tm_hour = hour,
                       .tm_min = 5,
                       .tm_isdst = -1};
    const uint64_t time_ms = (uint64_t)mktime(&local) * 1000u;

    if (time_ms <= wall_ms) {
        expect(wall_ms - time_ms < HOUR_MS, "%s at %d is in the past", day, hour);
        return;
    }
    for (size_t i = 0; i < member.nodes; i++)
        node_thread_accept_time(member.node[i], time_ms);
    wall_ms = time_ms;
}

/* ---- the member ---- */

static const char *in_folder(const char *name)
{
    return format("%s/%s", (const char *)member.folder, name);
}

static void make_keys(const char *name, const char *roles)
{
    struct tl_memberdir_plan plan = {.dir = name,
                                     .member = name,
                                     .address = format("127.0.0.1:%u", scratch_port()),
                                     .author = "main",
                                     .rights = TL_RIGHT_ALL};
    struct tl_why why = {0};

    assert_true(tl_words_parse(&tl_role_words, roles, &plan.roles));
    succeeds(tl_memberdir_create(&plan, &why), &why);
}

static const char *const names[] = {MEMBER, "agency", "agency-b"};

static size_t members_of(const struct member_plan *plan)
{
    return plan->with_two_agencies ? 3 : plan->with_agency ? 2 : 1;
}

static void start_node(void)
{
    struct tl_why why = {0};

    succeeds(node_thread_start(&member.node[member.nodes], in_folder(names[member.nodes]), &why),
             &why);
    node_thread_accept_time(member.node[member.nodes++], wall_ms);
}

static void start_nodes(const struct member_plan *plan)
{
    for (size_t i = 0; i < members_of(plan); i++)
        start_node();
    node_thread_take_requests(member.node[0]);
}

static void make_ledger(const struct member_plan *plan)
{
    const size_t members = members_of(plan);
    struct tl_genesis_plan genesis;
    struct tl_why why = {0};

    make_keys(names[0], plan->roles != NULL ? plan->roles : "creditor,admin");
    for (size_t i = 1; i < members; i++)
        make_keys(names[i], "agency");
    tl_genesis_plan_init(&genesis);
    genesis.name = "test.example/ledger";
    if (plan->rules != 0)
        genesis.rules = plan->rules;
    if (plan->block_time)
        genesis.time_source = TL_TIME_BLOCK;
    genesis.nodes_close_days = false; /* their timer runs in real time, so runs would differ */
    genesis.utc_offset_min = plan->utc_offset_min;
    genesis.state_bits = 10; /* a node starts sooner with a small tree */
    genesis.first_date = date_of(plan->first_day != NULL ? plan->first_day : FIRST_DAY) - 1;
    succeeds(tl_genesis_make(&genesis, names, members, GENESIS, &why), &why);
    for (size_t i = 1; i < members; i++)
        assert_int_equal(link(GENESIS, format("%s/genesis.tally", names[i])), 0);
}

void member_ask_agency(bool agency)
{
    node_thread_take_turn(member.node[agency]);
}

/* TALLY_RECORDS and TALLY_BOOK stay, so that a suite can run on PostgreSQL. */
static void set_environment(const char *zone)
{
    const char *const variables[][2] = {
        {"TZ", zone},
        {"COLUMNS", "9999"},
        {"XDG_DATA_HOME", in_folder("data")},
        {"XDG_CONFIG_HOME", in_folder("config")},
        {"TALLY_CONTEXT", ""},
        {"TALLY_NODE", format("ipc://%s", in_folder(MEMBER "/api.sock"))},
        {"TALLY_GENESIS", in_folder(GENESIS)},
        {"TALLY_KEY", in_folder(MEMBER "/keys/author-main.key")}};

    for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++)
        assert_int_equal(setenv(variables[i][0], variables[i][1], 1), 0);
    tzset();
}

static void enter_folder(const struct member_plan *plan)
{
    assert_int_equal(chdir(member.folder), 0);
    assert_non_null(freopen("/dev/null", "r", stdin)); /* no command asks at the terminal */
    /* Or malloc learns to reuse each client's large buffers, and has to clear them. */
    (void)mallopt(M_MMAP_THRESHOLD, LARGE_BYTES);
    (void)signal(SIGPIPE, SIG_IGN);
    set_environment(plan->zone != NULL ? plan->zone : "UTC");
    tl_vault_box_start();
    tl_log_open(TL_LOG_BROKEN, NULL);
}

void member_start(struct member_plan plan)
{
    assert_null(member.folder);
    assert_int_equal(scratch_setup(&member.folder), 0);
    enter_folder(&plan);
    wall_ms = ahead_ms = 0;
    holds = 0;
    go(plan.clock_day != NULL ? plan.clock_day : FIRST_DAY, 6);
    make_ledger(&plan);
    start_nodes(&plan);
    if (plan.policy != NULL)
        tally("policy publish %s", write_file("policy.yaml", plan.policy));
}

const char *member_folder(void)
{
    return member.folder;
}

void member_close(void)
{
    tl_workspace_free(member.ws);
    member.ws = NULL;
    for (size_t i = 0; i < member.nodes; i++)
        node_thread_stop(member.node[i]);
    member.nodes = 0;
    transport_reset();
}

void member_reopen(const char *folder, struct member_plan plan)
{
    if (member.folder == NULL)
        member.folder = strdup(folder);
    assert_true(member.folder != NULL && member.nodes == 0);
    enter_folder(&plan);
    start_nodes(&plan);
}

void member_stall(bool stalled)
{
    if (stalled)
        node_thread_stop(member.node[--member.nodes]);
    else
        start_node();
    transport_stall(stalled);
}

struct tl_workspace *member_workspace(void)
{
    if (member.ws == NULL)
        member.ws =
            tl_workspace_new(&(struct tl_workspace_config){.node = getenv("TALLY_NODE"),
                                                           .genesis = getenv("TALLY_GENESIS"),
                                                           .key = getenv("TALLY_KEY"),
                                                           .book = getenv("TALLY_BOOK"),
                                                           .records = getenv("TALLY_RECORDS"),
                                                           .listener = tl_say_listener});
    return member.ws;
}

const struct tl_json *perform(const struct tl_operation *operation, const char *pattern, ...)
{
    struct tl_arguments in = {.operation = operation};
    struct tl_why why = {0};
    struct tl_sink *tree;
    const struct tl_json *result;
    const char *written;
    enum tl_status status;
    va_list args;

    va_start(args, pattern);
    written = format_list(pattern, args);
    va_end(args);
    while (strchr(written, '\'') != NULL)
        written = replace(written, "'", "\"");
    in.args = parse(written);
    succeeds(tl_operation_check(&in, &why), &why);
    clock_tick();
    tree = tl_sink_tree();
    status = tl_operation_run(member_workspace(), &in, tree, NULL, &why);
    result = kept(tl_json_keep(tl_sink_tree_value(tree)));
    tl_sink_free(tree);
    expect(status == TL_OK, "%s %s: %s %s", operation->name, written, tl_status_name(status),
           why.text);
    return result;
}

int member_teardown(void **state)
{
    (void)state;
    member_close();
    if (member.folder != NULL && getenv("TALLY_KEEP") != NULL)
        print_message("kept: %s\n", (const char *)member.folder);
    else if (member.folder != NULL)
        tl_tree_remove(member.folder);
    free(member.folder);
    memset(&member, 0, sizeof member);
    forget_commands();
    forget();
    return chdir("/");
}

/* ---- files ---- */

const char *write_file(const char *path, const char *content)
{
    const char *slash = strrchr(path, '/');
    struct tl_why why = {0};

    if (slash != NULL)
        succeeds(tl_dir_make(format("%.*s", (int)(slash - path), path), TL_FILE_SECRET, &why),
                 &why);
    succeeds(tl_file_write(path, tl_bytes_str(content), TL_FILE_SECRET, &why), &why);
    return path;
}

const char *read_file(const char *path)
{
    struct tl_file_bytes file;
    struct tl_why why = {0};
    const char *content;

    succeeds(tl_file_read(path, FILE_MAX, &file, &why), &why);
    content = format("%.*s", (int)file.len, file.text);
    tl_file_bytes_free(&file);
    return content;
}

const struct tl_json *files(const char *pattern)
{
    struct tl_json *paths = kept(tl_json_array());
    glob_t found = {0};
    const int result = glob(pattern, 0, NULL, &found);

    assert_true(result == 0 || result == GLOB_NOMATCH);
    for (size_t i = 0; i < found.gl_pathc; i++)
        tl_json_add(paths, tl_json_str(found.gl_pathv[i]));
    globfree(&found);
    return paths;
}
