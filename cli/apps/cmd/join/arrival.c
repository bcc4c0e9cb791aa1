/* A directory on its way to being a member's has a marker, which names the ledger and the member.
 * While it is MAKING, nobody else knows the keys, so they may be made again. */
#include "private.h"

#include "roster.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "call/say.h"
#include "members/new_member.h"
#include "setup/machine.h"
#include "setup/node_child.h"

#include "tl/check.h"
#include "tl/config.h"
#include "tl/hash.h"
#include "tl/keyfile.h"

#include <unistd.h>

#define MAKING       "joining.new"
#define MADE         "joining"
#define PLAN         "plan.tally"
#define MARKER_TEXT  (2u * TL_JOIN_PIN_BYTES + TL_MEMBER_ID_MAX + 4u)
#define FIRST_TRIES  10u /* the inviter may only now begin to listen */
#define QUICK_MS     250u
#define SLOW_MS      3000u
#define QUICK_ROUNDS 240u
#define AGAIN        "run the same command again to go on"

/* The command has checked that the directory's name leaves space. */
static const char *inside(char out[TL_PATH_MAX], const struct tl_arrival *a, const char *name)
{
    TL_CHECK(tl_path_join(out, TL_PATH_MAX, a->dir, name));
    return out;
}

static const char *item(char out[TL_PATH_MAX], const struct tl_arrival *a,
                        enum tl_memberdir_item which)
{
    TL_CHECK(tl_memberdir_path(out, TL_PATH_MAX, a->dir, which));
    return out;
}

static const char *marker_text(char out[MARKER_TEXT], const struct tl_arrival *a)
{
    char pin[2u * TL_JOIN_PIN_BYTES + 1u];

    tl_hex(pin, tl_bytes(a->code.pin, sizeof a->code.pin));
    TL_FORMAT_INTO(out, MARKER_TEXT, "%s %s\n", pin, a->code.member);
    return out;
}

static bool is_marked(const struct tl_arrival *a, const char *name)
{
    struct tl_file_bytes file = {NULL, 0};
    struct tl_why ignored = {0};
    char path[TL_PATH_MAX];
    char text[MARKER_TEXT];
    const bool marked =
        tl_file_read(inside(path, a, name), MARKER_TEXT, &file, &ignored) == TL_OK &&
        strcmp(file.text, marker_text(text, a)) == 0;

    tl_file_bytes_free(&file);
    return marked;
}

/* ---- waiting ---- */

static enum tl_status pause_take(const struct tl_arrival *a, uint32_t round, const char *awaited,
                                 struct tl_why *why)
{
    if (a->until_ms != 0 && tl_clock_mono_ms() >= a->until_ms)
        return tl_why_set(why, TL_ERR_TIMEOUT, "still waiting for %s; " AGAIN, awaited);
    tl_clock_sleep_ms(round < QUICK_ROUNDS ? QUICK_MS : SLOW_MS);
    return TL_OK;
}

/* Takes the request. */
static enum tl_status ask(struct tl_arrival *a, struct tl_json *request, struct tl_why *why)
{
    struct tl_json *answer = NULL;
    enum tl_status status;

    *why = (struct tl_why){0};
    tl_json_set_filled(request, "claim", a->claim);
    status = tl_inviter_ask(&a->code, request, &answer, why);
    if (status == TL_OK) {
        tl_json_free(a->answer);
        a->answer = answer;
    }
    return status;
}

static enum tl_status terms_ask(struct tl_arrival *a, struct tl_why *why)
{
    enum tl_status status = ask(a, tl_json_object(), why);

    for (uint32_t i = 0; i < FIRST_TRIES && status == TL_ERR_UNREACHABLE; i++) {
        tl_clock_sleep_ms(QUICK_MS);
        status = ask(a, tl_json_object(), why);
    }
    return status;
}

/* ---- keys ---- */

static enum tl_status claim_read(struct tl_arrival *a, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_keyfile key;
    struct tl_hasher hasher;
    struct tl_hash hash;
    const enum tl_status status =
        tl_keyfile_load(&key, item(path, a, TL_MEMBERDIR_KEY_LOG), TL_KEY_LOG, why);

    if (status != TL_OK)
        return status;
    tl_hasher_domain(&hasher, "tallystick/invitation-claim/v1");
    tl_hasher_put(&hasher, tl_bytes(key.sec.b, sizeof key.sec.b));
    tl_hasher_put(&hasher, tl_bytes(a->code.secret, sizeof a->code.secret));
    tl_hasher_done(&hasher, &hash);
    tl_hex(a->claim, tl_bytes(hash.b, sizeof hash.b));
    tl_keyfile_wipe(&key);
    return TL_OK;
}

static enum tl_status keys_make(const struct tl_arrival *a, struct tl_why *why)
{
    struct tl_memberdir_plan plan = {.dir = a->dir,
                                     .member = a->code.member,
                                     .address = a->address,
                                     .author = "main",
                                     .seats = TL_MEMBERDIR_SEAT_STOCK};
    char making[TL_PATH_MAX];
    char made[TL_PATH_MAX];
    char text[MARKER_TEXT];
    enum tl_status status = tl_dir_make(a->dir, TL_FILE_SECRET, why);

    if (!tl_words_parse(&tl_role_words, tl_json_get_str(a->answer, "roles"), &plan.roles))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the invitation has a role that this version lacks; upgrade Tallystick");
    if (status == TL_OK)
        status = tl_file_write(inside(making, a, MAKING), tl_bytes_str(marker_text(text, a)),
                               TL_FILE_PUBLIC, why);
    if (status == TL_OK)
        status = tl_new_member_create(plan, why);
    return status == TL_OK ? tl_file_rename(making, inside(made, a, MADE), why) : status;
}

static enum tl_status directory_make(struct tl_arrival *a, struct tl_why *why)
{
    enum tl_status status;

    if (is_marked(a, MAKING))
        tl_tree_remove(a->dir);
    if (tl_file_exists(a->dir) && rmdir(a->dir) != 0)
        return tl_why_field(why, TL_ERR_CONFLICT, "dir", "'%s' already exists", a->dir);
    status = terms_ask(a, why);
    if (status == TL_OK && a->owner.other)
        status = tl_machine_dir(a->dir, a->code.member, &a->owner, why);
    if (status == TL_OK)
        status = tl_owner_begin(&a->owner, why);
    if (status == TL_OK)
        status = keys_make(a, why);
    tl_owner_end(&a->owner);
    return status;
}

/* A run with another address corrects the member file. */
static enum tl_status file_prepare(struct tl_arrival *a, struct tl_file_bytes *file,
                                   struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_member member;
    struct tl_hash chain_id;
    void *memory = NULL;
    enum tl_status status =
        tl_file_read(item(path, a, TL_MEMBERDIR_PUBLIC), TL_MEMBERFILE_BYTES_MAX, file, why);

    if (status == TL_OK)
        status = tl_handed_file_read(&member, &memory, file->text, why);
    if (status == TL_OK) {
        member.address = tl_bytes_str(a->address);
        TL_CHECK(tl_unhex(chain_id.b, sizeof chain_id.b, tl_json_get_str(a->answer, "chain_id")));
        tl_join_fingerprint(a->fingerprint, &member, &chain_id);
        tl_file_bytes_free(file);
        status = tl_memberfile_write(&member, path, why);
    }
    tl_mem_free(memory);
    return status == TL_OK ? tl_file_read(path, TL_MEMBERFILE_BYTES_MAX, file, why) : status;
}

/* ---- the approvals ---- */

static void terms_tell(const struct tl_arrival *a)
{
    const char *commission = tl_json_get_str(a->answer, "commission");

    tl_note("'%s' invites you to the ledger '%s', as '%s' (%s)",
            tl_json_get_str(a->answer, "inviter"), tl_json_get_str(a->answer, "ledger"),
            a->code.member, tl_json_get_str(a->answer, "roles"));
    if (commission[0] != '\0')
        tl_note("its placements earn you a commission of %s%s", commission,
                strchr(commission, '%') != NULL ? "" : "%");
    tl_note("every member will be able to read the amounts, dates, rates and stages of your "
            "debts, and of your guests'");
    tl_warning("read this fingerprint to each member, who then approves: %s", a->fingerprint);
}

static enum tl_status approvals_await(struct tl_arrival *a, const char *file, struct tl_why *why)
{
    bool told = false;
    bool lost = false;

    for (uint32_t round = 0;; round++) {
        struct tl_json *request = TL_OBJECT(TL_STR("file", file));
        enum tl_status status;

        status = ask(a, request, why);
        if (status == TL_OK && !told)
            terms_tell(a);
        if (status == TL_OK && tl_json_get(a->answer, "plan") != NULL)
            return TL_OK;
        if (status != TL_OK &&
            (status != TL_ERR_UNREACHABLE || tl_now_s() >= tl_json_get_int(a->answer, "expires_s")))
            return status;
        if (status != TL_OK && !lost)
            tl_warning("%s; trying again, but it may have withdrawn the invitation", why->text);
        told = told || status == TL_OK;
        lost = status != TL_OK;
        status = pause_take(a, round, "the members' approvals", why);
        if (status != TL_OK)
            return status;
    }
}

/* The caller frees the bytes; they are empty if the text is not hex. */
static struct tl_bytes bytes_of(const struct tl_json *answer, const char *key)
{
    const char *hex = tl_json_get_str(answer, key);
    const size_t len = strlen(hex) / 2u;
    uint8_t *bytes = tl_mem_new(len + 1u, 1);

    return tl_bytes(bytes, tl_unhex(bytes, len, hex) ? len : 0);
}

/* The node proves the plan when it gets there. */
static enum tl_status ledger_check(const struct tl_arrival *a, struct tl_bytes genesis,
                                   struct tl_bytes plan, struct tl_why *why)
{
    char fingerprint[TL_FINGERPRINT_TEXT] = "";
    struct tl_member member;
    struct tl_hash chain_id;
    struct tl_epoch epoch;
    const char *rule = "";

    tl_genesis_chain_id(&chain_id, genesis);
    if (memcmp(chain_id.b, a->code.pin, sizeof a->code.pin) != 0)
        return tl_why_set(why, TL_ERR_WRONG_CHAIN,
                          "the inviter sent the genesis file of another ledger");
    if (tl_epoch_decode(&epoch, plan, &rule) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "cannot read the ledger's plan (%s); upgrade Tallystick", rule);
    if (tl_genesis_find(&epoch.genesis, tl_bytes_str(a->code.member), &member) >= 0)
        tl_join_fingerprint(fingerprint, &member, &chain_id);
    if (strcmp(fingerprint, a->fingerprint) != 0)
        return tl_why_set(why, TL_ERR_REFUSED, "the ledger's plan does not have your keys");
    return TL_OK;
}

/* The genesis file comes last, because it shows that the rest is there. */
static enum tl_status ledger_store(const struct tl_arrival *a, const struct tl_reach *reach,
                                   struct tl_why *why)
{
    const struct tl_bytes genesis = bytes_of(a->answer, "genesis");
    const struct tl_bytes plan = bytes_of(a->answer, "plan");
    char path[TL_PATH_MAX];
    enum tl_status status = ledger_check(a, genesis, plan, why);

    if (status == TL_OK)
        status = tl_file_write(inside(path, a, PLAN), plan, TL_FILE_PUBLIC, why);
    if (status == TL_OK)
        status = tl_node_setting_put(a->dir, "peers", PLAN, why);
    if (status == TL_OK && (a->listen != NULL || !reach->here))
        status = tl_node_setting_put(a->dir, "listen",
                                     a->listen != NULL ? a->listen : reach->listen, why);
    if (status == TL_OK)
        status = tl_file_write(item(path, a, TL_MEMBERDIR_GENESIS), genesis, TL_FILE_PUBLIC, why);
    tl_mem_free((void *)genesis.ptr);
    tl_mem_free((void *)plan.ptr);
    return status;
}

static enum tl_status admission_await(struct tl_arrival *a, const struct tl_reach *reach,
                                      struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    enum tl_status status = tl_owner_begin(&a->owner, why);

    if (status == TL_OK)
        status = claim_read(a, why);
    if (status == TL_OK)
        status = terms_ask(a, why);
    if (status == TL_OK)
        status = file_prepare(a, &file, why);
    if (status == TL_OK)
        status = approvals_await(a, file.text, why);
    if (status == TL_OK)
        status = ledger_store(a, reach, why);
    tl_owner_end(&a->owner);
    tl_file_bytes_free(&file);
    return status;
}

enum tl_status tl_arrival_enter(struct tl_arrival *a, struct tl_why *why)
{
    const char *listen = a->listen != NULL ? a->listen : a->address;
    const bool has_keys = is_marked(a, MADE);
    char path[TL_PATH_MAX];
    struct tl_reach reach;
    enum tl_status status;

    if (has_keys && tl_file_exists(item(path, a, TL_MEMBERDIR_GENESIS)))
        return claim_read(a, why);
    status = tl_reach_find(&reach, listen, why);
    if (status == TL_OK && reach.taken)
        status = tl_why_field(why, TL_ERR_USAGE, "address",
                              "a node cannot listen on %s; choose another port", listen);
    if (status == TL_OK && !has_keys)
        status = directory_make(a, why);
    return status == TL_OK ? admission_await(a, &reach, why) : status;
}

/* ---- the node ---- */

static bool node_runs(const struct tl_arrival *a)
{
    struct tl_dirlock lock = {-1};
    struct tl_why ignored = {0};
    char data[TL_PATH_MAX];
    const bool runs = tl_config_ledger(data, a->dir, &ignored) == TL_OK &&
                      tl_dir_lock(&lock, data, &ignored) == TL_ERR_CONFLICT;

    tl_dir_unlock(&lock);
    return runs;
}

static enum tl_status node_start(const struct tl_arrival *a, struct tl_node_child *node,
                                 struct tl_why *why)
{
    enum tl_status status;

    if (a->owner.other && tl_machine_starts())
        return tl_machine_start(TL_UNIT_NODE, a->code.member, why);
    status = tl_owner_begin(&a->owner, why);
    if (status == TL_OK && !node_runs(a))
        status = tl_node_child_start(node, why);
    tl_owner_end(&a->owner);
    return status;
}

/* Tells the inviter whenever the node has caught up.  The inviter stops listening as soon as the
 * vote is given, so only the node says whether it is. */
static enum tl_status vote_look(struct tl_arrival *a, struct tl_workspace *ws, bool *votes,
                                struct tl_why *why)
{
    struct tl_roster *roster;
    struct tl_why ignored = {0};
    bool ready = false;
    enum tl_status status = tl_roster_read(&roster, ws, why);

    *votes = status == TL_OK && tl_roster_has_voted(roster, roster->self);
    if (status == TL_OK && !*votes && roster->self != TL_NO_PLACE)
        status = tl_roster_would_run(&ready, ws, roster, roster->self, why);
    tl_roster_free(roster);
    if (ready) {
        struct tl_json *request = TL_OBJECT(TL_BOOL("ready", true));

        (void)ask(a, request, &ignored);
    }
    return status;
}

enum tl_status tl_arrival_catch_up(struct tl_arrival *a, struct tl_workspace **ws,
                                   struct tl_why *why)
{
    struct tl_node_child node = {.program = a->tallyd, .dir = a->dir, .stays = true};
    bool votes = false;
    enum tl_status status = node_start(a, &node, why);

    if (status == TL_OK && a->founds) {
        status = tl_node_child_wait(&node, why);
        return status == TL_OK ? tl_node_connect(ws, a->dir, why) : status;
    }
    if (status == TL_OK)
        tl_note("you are admitted; your node is catching up, and then gets its vote");
    for (uint32_t round = 0; status == TL_OK; round++) {
        if (*ws == NULL && (status = tl_node_child_wait(&node, why)) == TL_OK)
            status = tl_node_connect(ws, a->dir, why);
        if (status == TL_OK)
            status = vote_look(a, *ws, &votes, why);
        if (votes)
            break;
        if (round == QUICK_ROUNDS)
            tl_warning("you have no vote yet: check that the members can reach %s, and that their "
                       "routines run",
                       a->address);
        /* The node knows this member's key only once it has reached the epoch that names it. */
        if (status == TL_OK || status == TL_ERR_DENIED || status == TL_ERR_TIMEOUT) {
            *why = (struct tl_why){0};
            status = pause_take(a, round, "the node to catch up and get its vote", why);
        }
    }
    return status;
}
