/* Keys of one's own member: granted to ask its node, and taken back. */
#include "base/mem.h"
#include "call/owner.h"
#include "call/say.h"
#include "client/audit_key.h"
#include "client/submit_today.h"
#include "commands.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/memberdir.h"
#include "tl/watchers.h"

#include <unistd.h>

static const struct tl_opt grant_options[] = {
    {"dir", "DIR",
     "the member's directory; the key is written to DIR/keys/author-NAME.key (default: the "
     "directory of your own key)"},
    {"rights", "LIST", "read,operate,vault,audit,health,readers (default: read)"},
    {"expires", "DATE", "the first day on which the key is refused (default: never)"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt revoke_options[] = {
    {"dir", "DIR", "the member's directory (default: the directory of your own key)"},
    TL_OPT_TO,
    TL_OPT_END};

static void answer(const struct tl_call *call, const char *word, const struct tl_pubkey *key)
{
    static const struct tl_column columns[] = {TL_COLUMN("did", "result", WORD),
                                               TL_COLUMN("key", "key", TEXT), TL_COLUMN_END};
    struct tl_json *row = TL_OBJECT(TL_STR("did", word),
                                    TL_TREE("key", tl_json_hex(tl_bytes(key->b, sizeof key->b))));

    tl_out_one(&call->out, columns, row);
}

/* ---- the member's directory -------------------------------------------- */

/* What the node alone knows of a key. */
static enum tl_status watcher_put(const char *dir, const struct tl_watcher *watcher,
                                  struct tl_why *why)
{
    struct tl_owner owner;
    enum tl_status status;

    tl_owner_of(&owner, dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = tl_watchers_put(dir, watcher, why);
    tl_owner_end(&owner);
    return status;
}

/* ---- grant ------------------------------------------------------------- */

static enum tl_status read_grant(const struct tl_call *call, struct tl_body_key_grant *body)
{
    const char *rights = tl_opt_value(&call->args, "rights");
    const char *expires = tl_opt_value(&call->args, "expires");
    enum tl_status status = TL_ERR_USAGE;

    body->name = tl_bytes_str(call->args.word[0]);
    if (!tl_words_parse(&tl_grant_words, rights != NULL ? rights : "read", &body->rights))
        (void)tl_fail(status, "see: tally key grant --help", "cannot read --rights '%s'", rights);
    else if ((body->rights & TL_RIGHT_PORTAL) != 0)
        (void)tl_fail(status, "see: tally keygen --help",
                      "a granted key cannot write, so it cannot have the right portal");
    else if (expires != NULL && !tl_key_expiry_parse(expires, &body->expires_ms))
        (void)tl_fail(status, "write the date as YYYY-MM-DD, such as 2027-12-31",
                      "cannot read --expires '%s'", expires);
    else if (expires != NULL && body->expires_ms <= tl_clock_wall_ms())
        (void)tl_fail(status, "give the first day (UTC) on which the key is to be refused",
                      "--expires %s is not in the future, so the key would never work", expires);
    else
        status = TL_OK;
    return status;
}

static void key_remove(const char *dir, const char *name)
{
    char path[TL_PATH_MAX];

    if (!tl_memberdir_author_path(path, sizeof path, dir, name))
        return;
    TL_TEXT(open, "%s.pub", path);
    (void)unlink(path);
    (void)unlink(open);
}

static enum tl_status key_make(const char *dir, const char *member, const char *name,
                               struct tl_pubkey *key, struct tl_why *why)
{
    struct tl_owner owner;
    enum tl_status status;

    tl_owner_of(&owner, dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = tl_memberdir_make_author(dir, member, name, key, why);
    tl_owner_end(&owner);
    return status;
}

/* Whose directory it is, by the node's own key. */
static enum tl_status member_of(const char *dir, struct tl_keyfile *key, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (!tl_memberdir_author_path(path, sizeof path, dir, TL_MEMBERDIR_NODE_KEY))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    TL_TEXT(open, "%s.pub", path);
    return tl_keyfile_load_public(key, open, why);
}

/* A key gives only rights that it has, so the audit key grants the audit right. */
static enum tl_status submit_grant(struct tl_workspace *own, const struct tl_body_key_grant *body,
                                   struct tl_why *why)
{
    struct tl_workspace_config config = own->config;
    char path[TL_PATH_MAX];
    struct tl_workspace *ws;
    enum tl_status status;

    if ((body->rights & TL_RIGHT_AUDIT) == 0 || !tl_audit_key_lacks(own->client))
        return tl_submit_today(own->client, TL_ENTRY_KEY_GRANT, NULL, body, why);
    if (!tl_audit_key_path(own->client, path))
        return tl_why_field(why, TL_ERR_REFUSED, "audit_key",
                            "a key cannot give rights it does not have, and yours lacks 'audit'");
    if ((body->rights & ~TL_AUDIT_KEY_RIGHTS) != 0)
        return tl_why_field(why, TL_ERR_REFUSED, "audit_alone",
                            "the audit key can give only the rights read and audit");
    config.key = path;
    ws = tl_workspace_new(&config);
    status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_submit_today(ws->client, TL_ENTRY_KEY_GRANT, NULL, body, why);
    tl_workspace_free(ws);
    return status;
}

/* The ledger is asked for what all members must know, and for nothing else. */
static enum tl_status on_ledger(const struct tl_call *call, const char *dir,
                                struct tl_body_key_grant *body, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = key_make(dir, call->ws->key.member, call->args.word[0], &body->key, why);
    if (status == TL_OK) {
        status = submit_grant(call->ws, body, why);
        if (status == TL_ERR_REFUSED) /* nobody knows it: the name is free for the next try */
            key_remove(dir, call->args.word[0]);
    }
    return status;
}

static enum tl_status grant(const struct tl_call *call, const char *dir,
                            struct tl_body_key_grant *body, struct tl_why *why)
{
    struct tl_watcher watcher = {.rights = body->rights, .expires_ms = body->expires_ms};
    struct tl_keyfile own;
    enum tl_status status;

    body->rights &= TL_RIGHT_ALL;
    if (body->rights != 0) {
        status = on_ledger(call, dir, body, why);
    } else {
        status = member_of(dir, &own, why);
        if (status == TL_OK)
            status = key_make(dir, own.member, call->args.word[0], &body->key, why);
    }
    if (status != TL_OK || (watcher.rights & TL_RIGHTS_WATCHING) == 0)
        return status;
    watcher.key = body->key;
    TL_COPY(watcher.name, call->args.word[0]);
    return watcher_put(dir, &watcher, why);
}

static enum tl_status run_grant(struct tl_call *call, struct tl_why *why)
{
    struct tl_body_key_grant body = {0};
    char dir[TL_PATH_MAX];
    enum tl_status status = read_grant(call, &body);

    if (status != TL_OK)
        return status;
    tl_call_member_dir(call, dir);
    if (dir[0] == '\0' && call->context_status != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "key", "a key is needed");
    if (dir[0] == '\0')
        return tl_failed(why, TL_ERR_USAGE, "see: tally key grant --help", "missing: --dir");
    status = grant(call, dir, &body, why);
    if (status == TL_OK)
        answer(call, "granted", &body.key);
    return tl_why_wrap(why, status, "cannot grant key '%s'", call->args.word[0]);
}

/* ---- revoke ------------------------------------------------------------ */

/* 64 hex digits, or a key file. */
static enum tl_status read_key(const char *word, struct tl_pubkey *out, struct tl_why *why)
{
    struct tl_keyfile key;
    enum tl_status status;

    if (strlen(word) == 2u * TL_PUBKEY_BYTES && tl_unhex(out->b, sizeof out->b, word))
        return TL_OK;
    status = tl_keyfile_load_public(&key, word, why);
    if (status != TL_OK)
        (void)tl_failed(why, status, "give a .key.pub file or 64 hex digits",
                        "cannot read key '%s': %s", word, why->text);
    *out = key.pub;
    return status;
}

/* A key on the ledger is revoked there whatever this file is like: somebody may have stolen it. */
static void say_unread(const struct tl_why *why)
{
    tl_warning("%s; until you correct that file it grants no rights; leave this key out of it",
               why->text);
}

/* True: nobody but the node knew of it, and now it does not either. */
static enum tl_status stop_watching(const struct tl_call *call, const struct tl_pubkey *key,
                                    bool *done, struct tl_why *why)
{
    struct tl_watcher watcher = {.key = *key};
    const struct tl_watcher *found;
    struct tl_watchers *all;
    char dir[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    *done = false;
    tl_call_member_dir(call, dir);
    if (dir[0] == '\0')
        return TL_OK;
    all = tl_mem_new(1, sizeof *all);
    if (tl_watchers_read(all, dir, why) != TL_OK)
        say_unread(why);
    found = tl_watchers_find(all, key);
    if (found != NULL) {
        *done = (found->rights & TL_RIGHT_ALL) == 0;
        status = watcher_put(dir, &watcher, why);
    }
    tl_mem_free(all);
    return tl_why_wrap(why, status, "cannot revoke key '%s'", call->args.word[0]);
}

static enum tl_status run_revoke(struct tl_call *call, struct tl_why *why)
{
    struct tl_body_key_revoke body = {{{0}}};
    bool done = false;
    enum tl_status status;
    const char *dir = tl_opt_value(&call->args, "dir");

    /* Not an error: a typo must not keep a stolen key valid on the ledger. */
    if (dir != NULL && !tl_file_exists(dir))
        tl_warning("--dir '%s' does not exist: the key keeps any health or readers right", dir);
    status = read_key(call->args.word[0], &body.key, why);
    if (status == TL_OK)
        status = stop_watching(call, &body.key, &done, why);
    if (status == TL_OK && done) {
        answer(call, "revoked", &body.key);
        return TL_OK;
    }
    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = tl_submit_today(call->ws->client, TL_ENTRY_KEY_REVOKE, NULL, &body, why);
    if (status != TL_OK)
        (void)tl_why_wrap(why, status, "cannot revoke key '%s'", call->args.word[0]);
    else
        answer(call, "revoked", &body.key);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_key_grant_commands[] = {
    {.name = "key grant",
     .usage = "NAME [--dir DIR] [--rights LIST] [--expires DATE]",
     .summary = "create a key that can query your node",
     .more =
         "A granted key can read and operate, but cannot write entries. Signing keys for "
         "entries come from the genesis file or a membership change. Your own key must have the "
         "`keys` right.\n\nThe rights `health` (status and members) and `readers` (the access "
         "log) apply only to your own node. They are stored in DIR/keys/watchers.txt, and other "
         "members do not see them.",
     .example = "tally key grant reports --rights read,audit\n"
                "tally key grant monitor --dir /var/lib/tallystick/bank --rights health",
     .options = grant_options,
     .hints =
         (const struct tl_hint[]){
             {"audit_alone",
              "give --rights read,audit, and grant the other rights to a second key"},
             {NULL, NULL}},
     TL_TAKES(1, 1, "the key's name"),
     .act = run_grant},
    {.name = "key revoke",
     .usage = "KEY",
     .summary = "permanently revoke one of your member's keys",
     .more = "Every node refuses the key from the block in which the revocation is final. Entries "
             "signed with it after that are recorded, but have no effect.",
     .options = revoke_options,
     TL_TAKES(1, 1, "the key: a .key.pub file or 64 hex digits"),
     .act = run_revoke},
    TL_CMD_END};
