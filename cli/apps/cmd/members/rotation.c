/* Makes a member's new keys, proposes them, and carries accounts and tokens over to them. */
#define _DEFAULT_SOURCE /* flock */
#include "rotation.h"

#include "base/mem.h"
#include "base/path.h"
#include "call/say.h"
#include "client/key_turn.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "plan_make.h"
#include "show/epoch_rows.h"
#include "staff/new_keys.h"
#include "tokens/key.h"
#include "workspace/inside.h"

#include "tl/memberdir.h"
#include "tl/rotation.h"
#include "tl/security.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

struct rotation_step {
    struct tl_config node;
    struct tl_workspace *ws;
    int lock;
    char path[TL_PATH_MAX]; /* of rotation.txt */
    char former_path[TL_PATH_MAX];
    char public_path[TL_PATH_MAX]; /* of member.txt */
    uint32_t place;
    struct tl_member now; /* in the ledger */
    bool begun;
    struct tl_member wanted; /* if it has begun */
    struct tl_arena arena;
    uint8_t memory[2u * TL_MEMBERFILE_BYTES_MAX];
};

/* ---- where a rotation stands ---- */

static enum tl_status places_find(struct rotation_step *s, const char *dir, struct tl_why *why)
{
    const enum tl_status status = tl_config_load(&s->node, dir, NULL, why);

    if (status != TL_OK)
        return status;
    if (!tl_path_join(s->path, TL_PATH_MAX, s->node.keys.text, TL_ROTATION_FILE) ||
        !tl_path_join(s->former_path, TL_PATH_MAX, s->node.keys.text, TL_ROTATION_FORMER) ||
        !tl_memberdir_path(s->public_path, TL_PATH_MAX, dir, TL_MEMBERDIR_PUBLIC))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
    return TL_OK;
}

bool tl_rotation_is_begun(const char *dir)
{
    struct rotation_step *s = tl_mem_new(1, sizeof *s);
    const bool begun = places_find(s, dir, &(struct tl_why){0}) == TL_OK && tl_file_exists(s->path);

    tl_mem_free(s);
    return begun;
}

static enum tl_status key_ask(struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_connect(ws, why);

    return status == TL_OK
               ? tl_key_sequence(ws->client, &(struct tl_sequence_reply){.recorded = 0}, why)
               : status;
}

/* A key that is refused learns only the genesis file's members, and gets no error for that.  So the
 * key is tried after the members are read. */
static enum tl_status ledger_read(struct rotation_step *s, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(s->ws, why);
    int place;

    if (status == TL_OK)
        status = tl_names_renew(s->ws->client, why);
    if (status == TL_OK)
        status = key_ask(s->ws, why);
    if (status != TL_OK)
        return status;
    place = tl_genesis_find(tl_names(s->ws->client), tl_bytes_str(s->ws->key.member), &s->now);
    s->place = (uint32_t)place;
    return place >= 0 ? TL_OK
                      : tl_why_set(why, TL_ERR_DENIED, "'%s' is not a member of this ledger",
                                   s->ws->key.member);
}

/* The caller ends the step, also after a failure. */
static enum tl_status step_begin(struct rotation_step **out,
                                 const struct tl_workspace_config *config, const char *dir,
                                 struct tl_why *why)
{
    struct rotation_step *s = *out = tl_mem_new(1, sizeof *s);
    enum tl_status status = places_find(s, dir, why);

    s->lock = status == TL_OK ? open(s->node.keys.text, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    s->ws = tl_workspace_new(config);
    tl_arena_init(&s->arena, s->memory, sizeof s->memory);
    if (status == TL_OK && (s->lock < 0 || flock(s->lock, LOCK_EX) != 0))
        return tl_why_errno(why, TL_ERR_IO, "cannot lock '%s'", s->node.keys.text);
    if (status == TL_OK)
        status = ledger_read(s, why);
    s->begun = status == TL_OK && tl_file_exists(s->path);
    if (s->begun)
        status = tl_memberfile_read(&s->wanted, s->path, &s->arena, why);
    if (s->begun && status == TL_OK && !tl_bytes_eq(s->wanted.id, s->now.id))
        return tl_why_set(why, TL_ERR_USAGE, "'%s' belongs to another member than your key", dir);
    return status;
}

static enum tl_status step_end(struct rotation_step *s, enum tl_status status)
{
    tl_workspace_free(s->ws);
    if (s->lock >= 0)
        (void)close(s->lock);
    tl_mem_free(s);
    return status;
}

static bool is_same_key(const struct tl_pubkey *a, const struct tl_pubkey *b)
{
    return memcmp(a->b, b->b, sizeof a->b) == 0;
}

static bool member_lists(const struct tl_member *member, const struct tl_pubkey *wanted)
{
    struct tl_member_key key;

    for (struct tl_list keys = member->keys; tl_list_next(&keys, &tl_member_key_record, &key);)
        if (is_same_key(&key.key, wanted))
            return true;
    return false;
}

/* The ledger may list more keys, if another plan has carried these along. */
static bool ledger_has(const struct rotation_step *s, const struct tl_member *member)
{
    struct tl_member_key key;
    bool has = is_same_key(&member->consensus_key, &s->now.consensus_key) &&
               is_same_key(&member->log_key, &s->now.log_key) &&
               is_same_key(&member->cosign_key, &s->now.cosign_key) &&
               is_same_key(&member->vault_key, &s->now.vault_key) &&
               tl_bytes_eq(member->tls_cert, s->now.tls_cert);

    for (struct tl_list keys = member->keys; tl_list_next(&keys, &tl_member_key_record, &key);)
        has = has && member_lists(&s->now, &key.key);
    return has;
}

/* ---- making the keys ---- */

/* member.txt is about to be replaced, and a change that waits in it must not get lost. */
static enum tl_status public_file_check(struct rotation_step *s, struct tl_why *why)
{
    struct tl_member file;
    const enum tl_status status = tl_memberfile_read(&file, s->public_path, &s->arena, why);

    if (status != TL_OK)
        return status;
    if (!tl_bytes_eq(file.id, s->now.id))
        return tl_why_set(why, TL_ERR_USAGE, "'%s' belongs to another member than your key",
                          s->node.dir);
    return ledger_has(s, &file)
               ? TL_OK
               : tl_why_field(why, TL_ERR_CONFLICT, "unproposed",
                              "'%s' has keys that the ledger lacks", s->public_path);
}

/* A key that is kept elsewhere stays, because its holder would lose it.  One that is revoked or has
 * expired stays too, because a successor would bring its tokens or its account back. */
static enum tl_status stays_find(const struct rotation_step *s, const struct tl_member_key *key,
                                 bool *stays, struct tl_why *why)
{
    struct tl_workspace_config config = s->ws->config;
    char path[TL_PATH_MAX];
    struct tl_workspace *ws;
    enum tl_status status = TL_ERR_NOT_FOUND;
    bool here;

    config.key = path;
    if (!tl_rotation_key_path(path, s->node.keys.text, key->name))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", s->node.keys.text);
    ws = tl_workspace_new(&config);
    if (tl_file_exists(path))
        status = tl_workspace_identity(ws, why);
    here = status == TL_OK && is_same_key(&ws->key.pub, &key->key);
    if (here) {
        status = key_ask(ws, why);
    } else if (status == TL_OK || status == TL_ERR_NOT_FOUND) {
        tl_warning("the key '%.*s' stays as it is, because it is not in '%s'", (int)key->name.len,
                   (const char *)key->name.ptr, s->node.keys.text);
        status = TL_OK;
    }
    tl_workspace_free(ws);
    *stays = !here || status != TL_OK;
    return status == TL_ERR_REVOKED || status == TL_ERR_EXPIRED ? TL_OK : status;
}

static enum tl_status keys_make(struct rotation_step *s, const struct tl_rotation_request *request,
                                struct tl_why *why)
{
    bool stays[TL_MEMBER_KEYS_MAX] = {false};
    struct tl_list keys = s->now.keys;
    struct tl_member_key key;
    struct tl_author own;
    enum tl_status status = public_file_check(s, why);

    if (status == TL_OK && (!tl_genesis_author(tl_names(s->ws->client), &s->ws->key.pub, &own) ||
                            (own.rights & TL_RIGHT_GOVERN) == 0))
        return tl_why_set(why, TL_ERR_DENIED,
                          "this needs a key with the right govern, such as author-main.key");
    for (size_t i = 0; status == TL_OK && (request->what & TL_ROTATE_AUTHOR) != 0 &&
                       tl_list_next(&keys, &tl_member_key_record, &key);
         i++)
        status = stays_find(s, &key, &stays[i], why);
    if (status == TL_OK && !request->stolen)
        status = tl_memberfile_write(&s->now, s->former_path, why);
    if (status == TL_OK)
        status = tl_rotation_make(
            &(struct tl_rotation_plan){&s->node, &s->now, request->what, stays}, why);
    tl_arena_init(&s->arena, s->memory, sizeof s->memory);
    return status == TL_OK ? tl_memberfile_read(&s->wanted, s->path, &s->arena, why) : status;
}

enum tl_status tl_rotation_begin(const struct tl_workspace_config *config, const char *dir,
                                 const struct tl_rotation_request *request, struct tl_why *why)
{
    struct rotation_step *s;
    enum tl_status status = step_begin(&s, config, dir, why);

    if (status == TL_OK && request->stolen)
        status = tl_file_remove(s->former_path, why);
    if (status == TL_OK && s->begun)
        tl_note("going on with the new keys that an earlier run has made");
    else if (status == TL_OK)
        status = keys_make(s, request, why);
    if (status == TL_OK && !ledger_has(s, &s->wanted))
        status = tl_memberfile_write(&s->wanted, s->public_path, why);
    return step_end(s, status);
}

/* ---- proposing them ---- */

static enum tl_status plan_send(struct rotation_step *s, struct tl_bytes plan, struct tl_why *why)
{
    struct tl_pair_list open;
    struct tl_motion motion;
    struct tl_pair pair;
    enum tl_status status = tl_ask_motions(s->ws->client, &open, why);
    TL_PATH(path, s->node.keys.text, TL_ROTATION_PLAN);

    if (status != TL_OK)
        return status;
    while (tl_list_next(&open.pairs, &tl_pair_record, &pair))
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) == TL_OK &&
            tl_bytes_eq(motion.plan, plan))
            return TL_OK;
    status = tl_file_write(path, plan, TL_FILE_PUBLIC, why);
    if (status != TL_OK)
        return status;
    return tl_submit_today(s->ws->client, TL_ENTRY_CHANGE_PROPOSE, NULL,
                           &(struct tl_body_propose){plan}, why);
}

enum tl_status tl_rotation_propose(const struct tl_workspace_config *config, const char *dir,
                                   struct tl_json **row, struct tl_why *why)
{
    struct rotation_step *s;
    enum tl_status status = step_begin(&s, config, dir, why);
    struct tl_epoch next;
    struct tl_buf plan;
    const char *rule;

    *row = NULL;
    if (status != TL_OK || !s->begun || ledger_has(s, &s->wanted))
        return step_end(s, status);
    plan = tl_buf(tl_mem_new(TL_EPOCH_PLAN_MAX, 1), TL_EPOCH_PLAN_MAX);
    status = tl_plan_new_keys(&plan, tl_names_epoch(s->ws->client), s->place, &s->wanted, why);
    if (status == TL_OK)
        status = tl_epoch_decode(&next, tl_buf_bytes(&plan), &rule);
    if (status == TL_OK)
        status = plan_send(s, tl_buf_bytes(&plan), why);
    if (status == TL_OK)
        *row = tl_epoch_row(&next, 0);
    tl_mem_free(plan.ptr);
    return step_end(s, status);
}

/* ---- finishing ---- */

/* Moves what rests on a signing key that has left the ledger. */
static enum tl_status carry_over(struct rotation_step *s, const struct tl_member_key *former,
                                 struct tl_why *why)
{
    struct tl_keyfile from = {.role = TL_KEY_AUTHOR};
    struct tl_keyfile to = {.role = TL_KEY_AUTHOR};
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_rotation_key_path(path, s->node.keys.text, former->name))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", s->node.keys.text);
    TL_TEXT(old, "%s.old", path);
    if (!tl_file_exists(old)) /* seats keep their files */
        return tl_staff_move_seat(s->ws, &former->key, why);
    status = tl_keyfile_load(&from, old, TL_KEY_AUTHOR, why);
    if (status == TL_OK)
        status = tl_keyfile_load(&to, path, TL_KEY_AUTHOR, why);
    if (status == TL_OK)
        status = tl_tokens_move(s->ws, &from, &to, why);
    if (status == TL_OK && strcmp(to.name, TL_MEMBERDIR_API_KEY) == 0)
        status = tl_staff_move_guests(s->ws, &from, &to, why);
    tl_keyfile_wipe(&from);
    tl_keyfile_wipe(&to);
    return status;
}

static enum tl_status rotation_finish(struct rotation_step *s, struct tl_why *why)
{
    static const char *const files[] = {TL_ROTATION_PEERS, TL_ROTATION_PLAN, TL_ROTATION_FILE,
                                        TL_ROTATION_FORMER};
    const bool carries = tl_file_exists(s->former_path);
    struct tl_member former = {.roles = 0};
    struct tl_member_key key;
    /* The node has done this before it answered in the new epoch, unless its disk failed. */
    enum tl_status status = tl_rotation_move_authors(s->node.keys.text, &s->now, why);

    if (status == TL_OK && carries)
        status = tl_memberfile_read(&former, s->former_path, &s->arena, why);
    while (status == TL_OK && tl_list_next(&former.keys, &tl_member_key_record, &key))
        if (!member_lists(&s->now, &key.key))
            status = carry_over(s, &key, why);
    if (status == TL_OK)
        status = tl_security_record(
            s->ws, "keys_replaced",
            carries ? "accounts and tokens go on" : "the former keys count as stolen", why);
    for (size_t i = 0; i < TL_COUNT(files) && status == TL_OK; i++) {
        TL_PATH(path, s->node.keys.text, files[i]);

        status = tl_file_remove(path, why);
    }
    return status;
}

enum tl_status tl_rotation_follow(const struct tl_workspace_config *config, const char *dir,
                                  bool *waits, struct tl_why *why)
{
    struct rotation_step *s;
    enum tl_status status;

    *waits = tl_rotation_is_begun(dir);
    if (!*waits)
        return TL_OK;
    status = step_begin(&s, config, dir, why);
    if (status == TL_OK && s->begun && ledger_has(s, &s->wanted))
        status = rotation_finish(s, why);
    *waits = tl_file_exists(s->path);
    return step_end(s, status);
}
