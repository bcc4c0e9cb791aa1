/* Runs tallyd as a child process: starts it, waits until it answers, stops it. */
#include "node_child.h"

#include "tl/memberdir.h"

#include "tl/basics.h"
#include "tl/clock.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define START_MS  30000u
#define ANSWER_MS 120000u
#define STOP_MS   20000u
#define REMEDY    "  remedy: "
#define NOT_RUN   127 /* as a shell says it */

const char *tl_node_program(const char *given, char *out)
{
    static const char *const places[] = {"tallyd", "node/tallyd"};
    char self[TL_PATH_MAX];
    ssize_t len = readlink("/proc/self/exe", self, sizeof self - 1u);

    if (given != NULL)
        return given;
    self[len > 0 ? len : 0] = '\0';
    for (size_t i = 0; i < TL_COUNT(places); i++) {
        char *slash = strrchr(self, '/');

        if (slash != NULL)
            *slash = '\0';
        if (tl_path_join(out, TL_PATH_MAX, self, places[i]) && access(out, X_OK) == 0)
            return out;
    }
    return "tallyd";
}

/* The user worked for becomes the only one: a node has no way back to another. */
static bool user_settle(void)
{
    gid_t group = getegid();
    uid_t user = geteuid();

    return (user == getuid() && group == getgid()) ||
           (seteuid(getuid()) == 0 && setgid(group) == 0 && setuid(user) == 0);
}

static void child_run(const struct tl_node_child *child)
{
    char log[TL_PATH_MAX];
    int fd = -1;
    int null = open("/dev/null", O_RDONLY);

    if (!user_settle())
        _exit(NOT_RUN);
    /* Nodes that are not to stay end with tally, however it ends: Ctrl-C, a
     * closed pipe, kill. */
    if (child->stays)
        (void)setsid();
    else
        (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (tl_path_join(log, sizeof log, child->dir, "tallyd.log"))
        fd = open(log, O_WRONLY | O_CREAT | O_APPEND, 0600);
    if (null < 0 || fd < 0 || dup2(null, 0) < 0 || dup2(fd, 1) < 0 || dup2(fd, 2) < 0)
        _exit(NOT_RUN);
    (void)execlp(child->program, "tallyd", child->dir, (char *)NULL);
    _exit(NOT_RUN);
}

enum tl_status tl_node_child_start(struct tl_node_child *child, struct tl_why *why)
{
    (void)fflush(stdout);
    child->pid = fork();
    if (child->pid < 0) {
        child->pid = 0;
        return tl_why_errno(why, TL_ERR_IO, "cannot start \"%s\"", child->program);
    }
    if (child->pid == 0)
        child_run(child);
    return TL_OK;
}

/* What the node said last, without its time and with its remedy; a word at least. */
static void last_words(const char *dir, char out[512])
{
    char path[TL_PATH_MAX];
    char line[512];
    FILE *log = tl_path_join(path, sizeof path, dir, "tallyd.log") ? fopen(path, "r") : NULL;

    TL_FORMAT_INTO(out, 512, "its log is empty");
    while (log != NULL && fgets(line, sizeof line, log) != NULL) {
        const char *words = strstr(line, "Z ");

        line[strcspn(line, "\n")] = '\0';
        if (line[0] != ' ')
            tl_shorten(out, 512, "%s", words != NULL ? words + 2 : line);
        else if (tl_begins_with(line, REMEDY))
            tl_shorten_more(out, 512, "; %s", line + strlen(REMEDY));
    }
    if (log != NULL)
        (void)fclose(log);
}

enum tl_status tl_node_child_wait(struct tl_node_child *child, struct tl_why *why)
{
    uint64_t end_ms = tl_clock_mono_ms() + START_MS;
    struct tl_workspace *ws;
    char words[512];
    int code = 0;

    while (tl_clock_mono_ms() < end_ms) {
        if (tl_node_connect(&ws, child->dir, NULL) == TL_OK) {
            tl_workspace_free(ws);
            return TL_OK;
        }
        if (child->pid != 0 && waitpid(child->pid, &code, WNOHANG) == child->pid) {
            child->pid = 0;
            if (WIFEXITED(code) && WEXITSTATUS(code) == NOT_RUN)
                return tl_why_set(why, TL_ERR_NOT_FOUND,
                                  "cannot run node program \"%s\"; is it installed?",
                                  child->program);
            last_words(child->dir, words);
            return tl_why_set(why, TL_ERR_UNREACHABLE, "the node exited during startup: %s", words);
        }
        tl_clock_sleep_ms(50);
    }
    return tl_why_set(why, TL_ERR_TIMEOUT, "the node does not answer");
}

int tl_node_child_stop(struct tl_node_child *child)
{
    int code = 0;

    if (child->pid == 0)
        return -1;
    (void)kill(child->pid, SIGTERM);
    for (uint32_t waited = 0; waited < STOP_MS; waited += 20u) {
        if (waitpid(child->pid, &code, WNOHANG) == child->pid) {
            child->pid = 0;
            return WIFEXITED(code) ? WEXITSTATUS(code) : -1;
        }
        tl_clock_sleep_ms(20);
    }
    (void)kill(child->pid, SIGKILL);
    (void)waitpid(child->pid, &code, 0);
    child->pid = 0;
    return -1;
}

enum tl_status tl_node_connect(struct tl_workspace **ws, const char *dir, struct tl_why *why)
{
    char key[TL_PATH_MAX];
    char genesis[TL_PATH_MAX];
    char socket_path[TL_PATH_MAX];
    struct tl_why reason = {0};
    enum tl_status status;

    *ws = NULL;
    if (!tl_memberdir_author_path(key, sizeof key, dir, "main") ||
        !tl_memberdir_path(genesis, sizeof genesis, dir, TL_MEMBERDIR_GENESIS) ||
        !tl_memberdir_path(socket_path, sizeof socket_path, dir, TL_MEMBERDIR_SOCKET))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    TL_TEXT(node, "ipc://%s", socket_path);
    *ws = tl_workspace_new(&(struct tl_workspace_config){
        .node = node, .genesis = genesis, .key = key, .timeout_ms = ANSWER_MS});
    status = tl_workspace_connect(*ws, &reason);
    if (status == TL_OK)
        return TL_OK;
    tl_workspace_free(*ws);
    *ws = NULL;
    /* Without the field: its hint would name the user's node, not this one. */
    return tl_why_set(why, status, "%s", reason.text);
}
