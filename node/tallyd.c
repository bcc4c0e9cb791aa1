/* tallyd: one member's node.  Reads its arguments and configuration, opens the
 * node, runs it until it is told to stop. */
#include "node.h"
#include "state/disk_full.h"
#include "state/stop_reasons.h"

#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/vault_box.h"

#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#define FILES_MAX 16384u
/* Between two tries to open on a disk that keeps filling up. */
#define PAUSE_MIN_MS    500u
#define PAUSE_MAX_MS    30000u
#define PAUSE_VARIABLE  "TALLYD_DISK_FULL_PAUSE_MS"
#define REPAIR_VARIABLE "TALLYD_REPAIRS_FIRST"

static const char usage[] =
    "usage: tallyd [options] [DIR]\n\n"
    "Runs the node of the member whose directory is DIR (default: the current one).\n\n"
    "  -c, --config FILE   read this configuration instead of DIR/tallyd.conf\n"
    "      --check-config  print every effective value and where it came from, then exit\n"
    "  -h, --help          print this help\n"
    "  -V, --version       print the version\n\n"
    "SIGTERM and SIGINT stop the node after its writes are on disk.\n"
    "If it stops by itself, it names the cause and the remedy.\n"
    "Exit codes: 0 clean stop, 2 usage error; for the others run: tally help exit-codes\n";

struct arguments {
    const char *dir;
    const char *config;
    bool check;
    bool help;
    bool version;
    char **argv;
    uint64_t pause_ms; /* the least time to wait for room; 0: do not wait */
};

static bool is_option(const char *arg, const char *brief, const char *full)
{
    return strcmp(arg, brief) == 0 || strcmp(arg, full) == 0;
}

static enum tl_status read_arguments(struct arguments *args, int argc, char **argv,
                                     struct tl_why *why)
{
    *args = (struct arguments){.argv = argv};
    for (int i = 1; i < argc; i++) {
        if (is_option(argv[i], "-h", "--help"))
            args->help = true;
        else if (is_option(argv[i], "-V", "--version"))
            args->version = true;
        else if (strcmp(argv[i], "--check-config") == 0)
            args->check = true;
        else if (is_option(argv[i], "-c", "--config") && i + 1 < argc)
            args->config = argv[++i];
        else if (argv[i][0] != '-' && args->dir == NULL)
            args->dir = argv[i];
        else
            return tl_why_set(why, TL_ERR_USAGE, "unknown argument \"%s\"", argv[i]);
    }
    if (args->dir == NULL)
        args->dir = ".";
    return TL_OK;
}

/* Signals become mail: a thread waits for them, no handler runs anywhere. */
struct signals {
    sigset_t set;
    struct tl_mailbox *mailbox;
    pthread_t thread;
    bool running;
    bool stop_asked; /* read after the thread has ended */
};

static void *wait_for_signals(void *arg)
{
    struct signals *signals = arg;
    int number;

    while (sigwait(&signals->set, &number) == 0 && number != SIGUSR2) {
        struct tl_mail *mail = tl_mail_new(TL_MAIL_STOP, TL_MAIL_OURS, TL_BYTES_NONE);

        signals->stop_asked = true;
        if (mail != NULL && !tl_mailbox_post(signals->mailbox, mail))
            tl_mail_free(mail);
    }
    return NULL;
}

static void block_signals(struct signals *signals)
{
    (void)sigemptyset(&signals->set);
    (void)sigaddset(&signals->set, SIGTERM);
    (void)sigaddset(&signals->set, SIGINT);
    (void)sigaddset(&signals->set, SIGUSR2);
    /* Before any thread exists, so that all inherit it. */
    (void)pthread_sigmask(SIG_BLOCK, &signals->set, NULL);
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGXFSZ, SIG_IGN); /* the write then fails, and the log names the cause */
}

static void start_signals(struct signals *signals, struct tl_mailbox *mailbox)
{
    signals->mailbox = mailbox;
    signals->running = pthread_create(&signals->thread, NULL, wait_for_signals, signals) == 0;
}

static void stop_signals(struct signals *signals)
{
    if (!signals->running)
        return;
    (void)pthread_kill(signals->thread, SIGUSR2);
    (void)pthread_join(signals->thread, NULL);
}

static enum tl_status serve(struct tl_node *node, struct signals *signals, struct tl_why *why)
{
    enum tl_status st;

    tl_log_open(node->config.level, NULL);
    tl_log(TL_LOG_INFO, "start", tl_log_str("version", TL_VERSION),
           tl_log_str("dir", node->config.dir));
    st = tl_node_open(node, why);
    if (st != TL_OK)
        return st;
    tl_log_open(node->config.level, node->id);
    tl_log(TL_LOG_INFO, "ready", tl_log_text("ledger", node->genesis.name),
           tl_log_hash("chain", &node->chain_id), tl_log_uint("members", node->voters.count),
           tl_log_uint("quorum", node->voters.quorum),
           tl_log_str("api", node->config.api_socket.text));
    start_signals(signals, node->mailbox);
    st = tl_node_run(node);
    stop_signals(signals);
    if (st != TL_OK && node->damage.only_repairs && node->damage.alarms != 0)
        (void)tl_why_set(why, st, "%s", tl_damage_remedy(node->damage.alarms));
    else if (st != TL_OK)
        *why = node->failure;
    return st;
}

static int finish(enum tl_status st, const struct tl_why *why)
{
    if (st != TL_OK)
        return tl_stop_say(st, why);
    tl_log_event(TL_LOG_INFO, "stopped");
    return 0;
}

/* Some failures come without their cause. */
static bool lacks_room(const struct tl_node *node, enum tl_status st, const struct tl_why *why)
{
    return st != TL_OK &&
           (node->disk_full || tl_disk_full_is_named(why->text) ||
            ((st == TL_ERR_IO || st == TL_ERR_STORE) && tl_disk_full_where(&node->config) != NULL));
}

/* RocksDB cannot be closed after a failed write, so the process becomes a new tallyd, which first
 * waits.  The pause grows while the node's lives are short.  Returns only if that fails. */
static void begin_anew(const struct arguments *args, const struct tl_node *closed)
{
    const bool short_life = tl_clock_mono_ms() - closed->started_ms < PAUSE_MAX_MS;
    const uint64_t pause_ms = (short_life ? 2u * args->pause_ms : 0) + PAUSE_MIN_MS;
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, pause_ms);
    if (setenv(PAUSE_VARIABLE, text, 1) == 0)
        (void)execv("/proc/self/exe", args->argv);
}

/* The same after damage has stopped the node.  The new tallyd first repairs the ledger. */
static void begin_repair(const struct arguments *args)
{
    if (unsetenv(PAUSE_VARIABLE) == 0 && setenv(REPAIR_VARIABLE, "1", 1) == 0)
        (void)execv("/proc/self/exe", args->argv);
}

/* True only once, for the first life of a process that begin_repair started. */
static bool inherited_repair(void)
{
    if (getenv(REPAIR_VARIABLE) == NULL)
        return false;
    (void)prctl(PR_SET_NAME, "tallyd"); /* instead of "exe" */
    (void)unsetenv(REPAIR_VARIABLE);
    return true;
}

/* 0: this process has not met a full disk. */
static uint64_t inherited_pause_ms(void)
{
    const char *text = getenv(PAUSE_VARIABLE);
    const uint64_t pause_ms = text != NULL ? strtoull(text, NULL, 10) : 0;

    if (pause_ms != 0)
        (void)prctl(PR_SET_NAME, "tallyd"); /* instead of "exe" */
    return pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
}

/* False: the node is to stop. */
static bool wait_for_room(const struct tl_config *config, struct signals *signals,
                          uint64_t pause_ms)
{
    struct tl_mailbox *mailbox = tl_mailbox_new(2u * (size_t)TL_API_REQUEST_MAX);

    if (mailbox == NULL)
        return true;
    tl_log_open(config->level, NULL);
    start_signals(signals, mailbox);
    tl_disk_full_wait(config, mailbox, pause_ms);
    stop_signals(signals);
    tl_mailbox_free(mailbox);
    return !signals->stop_asked;
}

/* One life of a node; *again asks for another, on the ledger that replaced this. */
static int run(const struct arguments *args, struct tl_damage_totals *totals, bool *again)
{
    struct tl_node *node = calloc(1, sizeof *node);
    struct tl_why why = {0};
    struct signals signals = {.running = false};
    const bool waits = args->pause_ms != 0 && !*again;
    enum tl_status st;

    *again = false;
    if (node == NULL)
        return tl_stop_say(TL_ERR_NO_MEMORY, &why);
    node->damage = (struct tl_damage){.total = *totals, .only_repairs = inherited_repair()};
    st = tl_stop_for(TL_STOP_SETTINGS, tl_config_load(&node->config, args->dir, args->config, &why),
                     &why);
    if (st == TL_OK && args->check) {
        tl_config_print(&node->config, stdout);
        free(node);
        return 0;
    }
    if (st == TL_OK)
        block_signals(&signals);
    if (st == TL_OK && (!waits || wait_for_room(&node->config, &signals, args->pause_ms))) {
        st = serve(node, &signals, &why);
        *again = st == TL_OK && node->again && !signals.stop_asked;
        tl_node_close(node);
        if (!signals.stop_asked && lacks_room(node, st, &why)) {
            tl_log(TL_LOG_INFO, "closed", tl_log_str("reason", why.text));
            begin_anew(args, node);
        }
        if (!signals.stop_asked && node->damage.stopped && !node->damage.only_repairs) {
            tl_log(TL_LOG_ODD, "closed", tl_log_str("reason", why.text));
            begin_repair(args);
        }
        *totals = node->damage.total;
    }
    free(node);
    return finish(st, &why);
}

/* Keys and personal data pass through memory; a crash must not leave them in a file. */
static void write_no_core(void)
{
    const struct rlimit none = {0, 0};

    (void)setrlimit(RLIMIT_CORE, &none);
}

/* Connections are files.  What a service gets by default is less than what a node may need
 * at worst; beyond FILES_MAX strangers would have the memory of the machine. */
static void allow_files(void)
{
    struct rlimit files;

    if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= FILES_MAX)
        return;
    files.rlim_cur = files.rlim_max < FILES_MAX ? files.rlim_max : FILES_MAX;
    (void)setrlimit(RLIMIT_NOFILE, &files);
}

int main(int argc, char **argv)
{
    struct tl_damage_totals totals = {0};
    struct tl_why why = {0};
    struct arguments args;
    bool again = false;
    int code;

    if (read_arguments(&args, argc, argv, &why) != TL_OK)
        return tl_stop_say(tl_stop_for(TL_STOP_ARGUMENTS, TL_ERR_USAGE, &why), &why);
    if (args.help)
        return fputs(usage, stdout) < 0;
    if (args.version)
        return printf("tallyd %s\n", TL_VERSION) < 0;
    args.pause_ms = inherited_pause_ms();
    write_no_core();
    allow_files();
    tl_vault_box_start();
    /* Which odd signatures are valid is part of consensus: a library that
     * disagrees must not take part in it. */
    if (!tl_sign_selftest()) {
        (void)tl_why_set(
            &why, TL_ERR_SIGNATURE,
            "the signature library failed its self-test; the node needs libsodium 1.0.18 or later");
        return tl_stop_say(tl_stop_for(TL_STOP_LIBRARY, TL_ERR_SIGNATURE, &why), &why);
    }
    do {
        code = run(&args, &totals, &again);
    } while (again);
    return code;
}
