#include "private.h"

#include "join/invite.h"
#include "policy/placing.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

enum tl_status tl_joining_change(const struct tl_routine_task *t, struct tl_why *why)
{
    const struct tl_json *values = t->change->values;
    const char *name = tl_json_get_str(values, "member");
    struct tl_workspace *ws = t->host->ws;
    struct tl_json *admission = NULL;
    enum tl_status status;

    if (tl_json_has_str(values, "step", "withdraw"))
        return tl_newcomer_withdraw(ws, name, why);
    if (t->host->round->once)
        return tl_why_set(why, TL_ERR_USAGE,
                          "this needs a daily routine that keeps running, and yours runs only "
                          "once; ask your operator");
    if (tl_json_has_str(values, "step", "approve"))
        return tl_newcomer_approve(ws, name, tl_json_get_str(values, "fingerprint"), why);
    status = tl_invitation_make(ws, values, &admission, why);
    if (status == TL_OK)
        tl_run_append(t->outcome, "Their machine must be able to reach yours at %s.",
                      tl_json_get_str(admission, "contact"));
    tl_json_free(admission);
    return status;
}

enum tl_status tl_placing_task(const struct tl_routine_task *t, struct tl_why *why)
{
    char said[TL_PLACING_TEXT];
    struct tl_why fault = {0};
    const enum tl_status status =
        tl_policies_place(t->host->ws, &(struct tl_policy_placement){.agency = NULL}, said, &fault);

    tl_run_append(t->outcome, "%s", said);
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "%s%s%s", fault.text, said[0] != '\0' ? ". " : "", said);
}

pid_t tl_companion_start(const char *const *argv)
{
    const pid_t parent = getpid();
    const pid_t child = fork();
    int null;

    if (child != 0)
        return child > 0 ? child : 0;
    null = open("/dev/null", O_RDWR);
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent && null >= 0 &&
        dup2(null, STDIN_FILENO) >= 0 && dup2(null, STDOUT_FILENO) >= 0)
        (void)execv(argv[0], (char *const *)argv);
    _exit(127);
}

void tl_follower_keep(pid_t *child, const struct tl_round *round, struct tl_workspace *ws)
{
    struct tl_admissions all;
    struct tl_json *admissions = NULL;
    struct tl_why why = {0};

    (void)tl_follower_has_ended(child);
    if (round->once || *child != 0 || tl_admissions_find(&all, ws, &why) != TL_OK)
        return;
    if (tl_admissions_read(&all, &admissions, &why) != TL_OK)
        tl_warning("no member can join: %s", why.text);
    if (tl_admissions_any_open(admissions) && !tl_admissions_are_followed(&all))
        *child = tl_companion_start(
            (const char *const[]){round->tally, "members", "joining", "--wait", NULL});
    tl_json_free(admissions);
}

bool tl_follower_has_ended(pid_t *child)
{
    int code = 0;

    if (*child == 0 || waitpid(*child, &code, WNOHANG) == 0)
        return false;
    *child = 0;
    return code == 0;
}
