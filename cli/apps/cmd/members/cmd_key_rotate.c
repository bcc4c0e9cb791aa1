/* tally key rotate: replaces a member's keys, from making them to the last account. */
#include "call/owner.h"
#include "call/say.h"
#include "commands.h"
#include "rotation.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/memberdir.h"
#include "tl/rotation.h"

#define PAUSE_MIN_MS 100u
#define PAUSE_MAX_MS 2000u
#define REFUSALS_MAX 3u

static const struct tl_opt options[] = {
    {"only", "LIST", "replace only these of consensus,log,cosign,vault,tls,author"},
    {"stolen", NULL,
     "somebody else may have the old keys: end the API tokens, and lock the staff's accounts"},
    {"dir", "DIR", "the member's directory (default: the directory of your own key)"},
    TL_OPT_END};

struct rotation_command {
    struct tl_workspace_config config;
    char dir[TL_PATH_MAX];
    char key[TL_PATH_MAX];
    char plan[2u * TL_HASH_BYTES + 1u]; /* the last one that was shown */
    bool silent;                        /* the node, at the last look */
};

/* The caller's key may be a copy.  The one among the member's keys is the one that gets replaced.
 */
static enum tl_status own_key_find(struct rotation_command *c, struct tl_workspace *ws,
                                   struct tl_why *why)
{
    struct tl_config node;
    struct tl_keyfile here = {.role = TL_KEY_AUTHOR};
    enum tl_status status = tl_workspace_identity(ws, why);

    if (status == TL_OK)
        status = tl_config_load(&node, c->dir, NULL, why);
    c->config = ws->config;
    if (status == TL_OK &&
        tl_rotation_key_path(c->key, node.keys.text, tl_bytes_str(ws->key.name)) &&
        tl_keyfile_load(&here, c->key, TL_KEY_AUTHOR, &(struct tl_why){0}) == TL_OK &&
        memcmp(here.pub.b, ws->key.pub.b, sizeof here.pub.b) == 0)
        c->config.key = c->key;
    tl_keyfile_wipe(&here);
    return status;
}

/* Proposes our plan again if another plan has taken the epoch that it was for. */
static enum tl_status plan_keep_open(struct rotation_command *c, struct tl_why *why)
{
    struct tl_json *row;
    const enum tl_status status = tl_rotation_propose(&c->config, c->dir, &row, why);

    if (row != NULL && strcmp(c->plan, tl_json_get_str(row, "plan")) != 0) {
        TL_COPY(c->plan, tl_json_get_str(row, "plan"));
        if (tl_json_get_int(row, "quorum") > 1)
            tl_warning("waiting for %d more members to run: tally members approve %s",
                       (int)tl_json_get_int(row, "quorum") - 1, c->plan);
    }
    tl_json_free(row);
    return status;
}

/* It waits for a node that is down, and tries a refused key again: the epoch may have begun between
 * reading the key and using it. */
static enum tl_status approval_await(struct rotation_command *c, struct tl_why *why)
{
    uint32_t pause_ms = PAUSE_MIN_MS;

    for (uint32_t refusals = 0;;
         pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms + PAUSE_MIN_MS : pause_ms) {
        bool waits = true;
        enum tl_status status = tl_rotation_follow(&c->config, c->dir, &waits, why);
        bool silent;

        if (status == TL_OK && !waits)
            return TL_OK;
        if (status == TL_OK)
            status = plan_keep_open(c, why);
        silent =
            status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT || status == TL_ERR_NO_QUORUM;
        if (silent && !c->silent)
            tl_warning("still waiting: %s", why->text);
        c->silent = silent;
        refusals = status == TL_OK || silent ? 0 : refusals + 1;
        if (refusals == (status == TL_ERR_DENIED ? REFUSALS_MAX : 1u))
            return status;
        *why = (struct tl_why){0};
        tl_clock_sleep_ms(pause_ms);
    }
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("member", "new keys of", TEXT),
                                               TL_COLUMN_END};
    const char *only = tl_opt_value(&call->args, "only");
    struct tl_rotation_request request = {.stolen = tl_opt_given(&call->args, "stolen")};
    struct rotation_command c = {.silent = false};
    enum tl_status status;

    if (!tl_words_parse(&tl_rotate_words, only != NULL ? only : "all", &request.what) ||
        request.what == 0)
        return tl_failed(why, TL_ERR_USAGE, "see: tally key rotate --help",
                         "cannot read --only '%s'", only);
    tl_call_member_dir(call, c.dir);
    if (c.dir[0] == '\0')
        return tl_failed(why, TL_ERR_USAGE, "see: tally key rotate --help", "missing: --dir");
    status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = own_key_find(&c, call->ws, why);
    if (status == TL_OK)
        status = tl_owner_follow(c.dir, why);
    if (status == TL_OK)
        status = tl_rotation_begin(&c.config, c.dir, &request, why);
    if (status == TL_OK)
        status = approval_await(&c, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot replace the keys in '%s'", c.dir);
    tl_out_one(&call->out, columns, TL_OBJECT(TL_STR("member", call->ws->key.member)));
    if ((request.what & TL_ROTATE_AUTHOR) != 0)
        tl_note("if you use copies of signing keys on other machines, copy them again");
    tl_warning("earlier backups lack the new keys: the routine makes a new one in its next round; "
               "without it, make one now");
    return TL_OK;
}

const struct tl_cmd tl_key_rotate_commands[] = {
    {.name = "key rotate",
     .usage = "[--only LIST] [--stolen]",
     .summary = "replace your member's keys",
     .more =
         "Run it on the node's machine, with a key that has the right `govern`. It makes new keys, "
         "proposes them, and waits until enough members have run `tally members approve`. The "
         "node, "
         "the routine and the servers then switch to them by themselves. Staff keep their "
         "passwords, "
         "and API tokens keep working.\n\nYou can interrupt it at any time. The routine finishes "
         "the "
         "job once the members have approved, and so does running the command again.",
     .example = "tally key rotate\ntally key rotate --only tls",
     .options = options,
     .hints =
         (const struct tl_hint[]){
             {"unproposed",
              "first have the members approve those: tally members propose --replace DIR"},
             {NULL, NULL}},
     .act = run},
    TL_CMD_END};
