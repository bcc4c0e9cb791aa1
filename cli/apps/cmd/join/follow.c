#include "private.h"

#include "roster.h"

#include "base/mem.h"
#include "base/today.h"
#include "call/say.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "members/plan_make.h"
#include "policy/placing.h"
#include "workspace/inside.h"

#define QUICK_MS     200u
#define SLOW_MS      3000u
#define QUICK_ROUNDS 300u /* after each change */
#define RETRY_MS     1000
#define RETRY_MS_MAX 1800000
#define READY_S      15 /* how long the newcomer's word counts that it has caught up */

struct join_follower {
    struct tl_workspace *ws;
    struct tl_admissions all;
    struct tl_reception reception;
    struct tl_roster *roster; /* of this round, once it is needed */
    struct tl_json *before;   /* the admissions of the last round */
    struct tl_json *tries;    /* by plan */
    uint32_t quiet;           /* rounds since they changed */
};

static bool is_invited_here(const struct tl_json *admission)
{
    return tl_json_get(admission, "contact") != NULL;
}

/* ---- the two plans ---- */

/* Each try is a record on the ledger, also one that is denied, so the pause before the same plan is
 * sent again doubles.  Until then the last answer holds. */
static enum tl_status entry_send(struct join_follower *f, enum tl_type type, const void *body,
                                 const char *key, struct tl_why *why)
{
    const int64_t now_ms = (int64_t)tl_clock_mono_ms();
    const struct tl_json *last = tl_json_get(f->tries, key);
    const int64_t pause_ms = tl_json_get_int_or(last, "pause_ms", RETRY_MS);
    struct tl_json *try;
    enum tl_status status;

    if (last != NULL && now_ms < tl_json_get_int(last, "at_ms") + pause_ms)
        return tl_json_get(last, "fault") == NULL
                   ? TL_OK
                   : tl_why_set(why, TL_ERR_REFUSED, "%s", tl_json_get_str(last, "fault"));
    status = tl_submit_today(f->ws->client, type, NULL, body, why);
    try = TL_OBJECT(TL_INT("at_ms", (int64_t)tl_clock_mono_ms()),
                    TL_INT("pause_ms", pause_ms < RETRY_MS_MAX ? 2 * pause_ms : pause_ms));
    if (status != TL_OK)
        tl_json_set_str(try, "fault", why->text);
    tl_json_set(f->tries, key, try);
    f->quiet = 0;
    return status;
}

/* A member has one proposal at a time.  If a later one has displaced this plan, it waits its turn.
 */
static enum tl_status plan_send(struct join_follower *f, const struct tl_json *admission,
                                const struct tl_buf *plan, struct tl_why *why)
{
    char key[2u * TL_HASH_BYTES + 1u];
    struct tl_body_approve approval;
    struct tl_json *changes;
    enum tl_status status;

    tl_epoch_plan_hash(&approval.plan, tl_buf_bytes(plan));
    tl_hex(key, tl_bytes(approval.plan.b, sizeof approval.plan.b));
    if (tl_roster_candidate(f->roster, tl_json_get_str(admission, "member"),
                            tl_json_get_str(admission, "fingerprint")) != NULL)
        return entry_send(f, TL_ENTRY_CHANGE_APPROVE, &approval, key, why);
    if (tl_json_has_str(admission, "proposed", key) && f->roster->backs_a_plan)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "a later change of members that you approved comes first");
    status = entry_send(f, TL_ENTRY_CHANGE_PROPOSE, &(struct tl_body_propose){tl_buf_bytes(plan)},
                        key, why);
    if (status != TL_OK)
        return status;
    changes = TL_OBJECT(TL_STR("proposed", key));
    return tl_admission_update(&f->all, admission, changes, why);
}

static enum tl_status invited_propose(struct join_follower *f, const struct tl_json *admission,
                                      struct tl_buf *plan, struct tl_why *why)
{
    const bool alone = tl_roster_is_alone(f->roster);
    const char *listen = alone ? tl_json_get_chars(admission, "own_listen") : NULL;
    struct tl_member member;
    const struct tl_plan_newcomer newcomer = {
        .member = &member,
        .own_address = alone ? tl_json_get_chars(admission, "own_address") : NULL,
        .utc_offset_min = alone ? (int32_t)tl_json_get_int(admission, "utc_offset_min") : 0};
    void *memory;
    enum tl_status status =
        tl_handed_file_read(&member, &memory, tl_json_get_str(admission, "file"), why);

    if (status == TL_OK)
        status = tl_plan_admit(plan, &f->roster->now, &newcomer, why);
    if (status == TL_OK && listen != NULL)
        status = tl_node_setting_put(f->all.dir, "listen", listen, why);
    tl_mem_free(memory);
    return status == TL_OK ? plan_send(f, admission, plan, why) : status;
}

/* Only the inviter proposes a plan; the others second it. */
static enum tl_status place_give(struct join_follower *f, const struct tl_json *admission,
                                 const struct tl_candidate *candidate, struct tl_buf *plan,
                                 struct tl_why *why)
{
    enum tl_status status;

    if (is_invited_here(admission))
        return invited_propose(f, admission, plan, why);
    if (candidate == NULL)
        return TL_OK;
    status = tl_plan_admit(plan, &f->roster->now,
                           &(struct tl_plan_newcomer){.member = &candidate->member}, why);
    return status == TL_OK ? plan_send(f, admission, plan, why) : status;
}

static enum tl_status vote_give(struct join_follower *f, const struct tl_json *admission,
                                uint32_t place, struct tl_buf *plan, struct tl_why *why)
{
    bool runs = false;
    enum tl_status status = tl_roster_would_run(&runs, f->ws, f->roster, place, why);

    if (status != TL_OK || !runs)
        return status;
    status = tl_plan_give_vote(plan, &f->roster->now, place, why);
    return status == TL_OK ? plan_send(f, admission, plan, why) : status;
}

/* Or a later change of keys would bring the old address back. */
static enum tl_status own_file_update(const struct join_follower *f, struct tl_why *why)
{
    void *memory = tl_mem_new(TL_MEMBERFILE_BYTES_MAX, 1);
    char path[TL_PATH_MAX];
    struct tl_member filed;
    struct tl_member self;
    struct tl_arena arena;
    enum tl_status status = TL_OK;

    tl_arena_init(&arena, memory, TL_MEMBERFILE_BYTES_MAX);
    if (tl_memberdir_path(path, sizeof path, f->all.dir, TL_MEMBERDIR_PUBLIC) &&
        tl_file_exists(path) &&
        tl_roster_place(f->roster, f->ws->key.member, &self) != TL_NO_PLACE) {
        status = tl_memberfile_read(&filed, path, &arena, why);
        filed.address = self.address;
        if (status == TL_OK)
            status = tl_memberfile_write(&filed, path, why);
    }
    tl_mem_free(memory);
    return status;
}

static enum tl_status plan_offer(struct join_follower *f, const struct tl_json *admission,
                                 struct tl_why *why)
{
    struct tl_json *changes = TL_OBJECT(TL_TREE("plan", tl_json_hex(f->roster->plan)));
    enum tl_status status = TL_OK;

    if (!tl_json_has_str(admission, "plan", tl_json_get_str(changes, "plan"))) {
        if (tl_json_get(admission, "own_address") != NULL)
            status = own_file_update(f, why);
        if (status == TL_OK)
            status = tl_admission_update(&f->all, admission, tl_json_keep(changes), why);
    }
    tl_json_free(changes);
    return status;
}

/* ---- the end ---- */

static bool may_pass(enum tl_status status)
{
    return status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT || status == TL_ERR_FULL;
}

static enum tl_status joined_note(struct join_follower *f, const struct tl_json *admission,
                                  struct tl_why *why)
{
    const struct tl_policy_placement placing = {
        .agency = tl_json_get_str(admission, "member"),
        .commission = tl_json_get_str(admission, "commission"),
        .share = (uint32_t)tl_json_get_int(admission, "share")};
    char policies[TL_PLACING_TEXT] = "";
    struct tl_why fault = {0};
    enum tl_status status = tl_names_renew(f->ws->client, &fault);

    if (status == TL_OK && placing.share != 0)
        status = tl_policies_place(f->ws, &placing, policies, &fault);
    if (may_pass(status))
        return tl_why_set(why, status, "%s", fault.text);
    TL_TEXT(outcome, "It has joined. Make a new backup.%s%s%s%s%s", policies[0] != '\0' ? " " : "",
            policies, status != TL_OK ? " Check its placements: " : "",
            status != TL_OK ? fault.text : "", status != TL_OK ? "." : "");
    return tl_admission_update(&f->all, admission, tl_admission_end(TL_ADMISSION_JOINED, outcome),
                               why);
}

static enum tl_status advance(struct join_follower *f, const struct tl_json *admission,
                              struct tl_buf *plan, struct tl_why *why)
{
    const char *name = tl_json_get_str(admission, "member");
    const char *fingerprint = tl_json_get_str(admission, "fingerprint");
    const struct tl_candidate *candidate = tl_roster_candidate(f->roster, name, fingerprint);
    const bool sent = tl_roster_is_approved(f->roster, candidate);
    const uint32_t place = tl_roster_place(f->roster, name, NULL);
    bool ready = candidate != NULL;
    enum tl_status status = TL_OK;

    if (place == TL_NO_PLACE)
        return sent ? TL_OK : place_give(f, admission, candidate, plan, why);
    if (!tl_roster_has(f->roster, name, fingerprint) || (f->roster->now.removed >> place & 1u) != 0)
        return tl_admission_update(
            &f->all, admission,
            tl_admission_end(TL_ADMISSION_ENDED, "The members changed or removed it meanwhile."),
            why);
    if (tl_roster_has_voted(f->roster, place))
        return joined_note(f, admission, why);
    if (is_invited_here(admission)) {
        status = plan_offer(f, admission, why);
        ready = tl_now_s() - tl_json_get_int(admission, "ready_s") <= READY_S;
    }
    return status == TL_OK && ready && !sent ? vote_give(f, admission, place, plan, why) : status;
}

/* ---- a round ---- */

static void trouble_keep(struct join_follower *f, const struct tl_json *admission, const char *text)
{
    struct tl_json *changes;
    struct tl_why why = {0};

    if (tl_json_has_str(admission, "trouble", text))
        return;
    if (text[0] != '\0')
        tl_warning("'%s' waits: %s", tl_json_get_str(admission, "member"), text);
    changes = TL_OBJECT(TL_STR("trouble", text));
    if (tl_admission_update(&f->all, admission, changes, &why) == TL_ERR_IO)
        tl_warning("%s", why.text);
}

static enum tl_status approved_follow(struct join_follower *f, const struct tl_json *admission,
                                      struct tl_why *why)
{
    struct tl_buf plan = tl_buf(tl_mem_new(TL_EPOCH_PLAN_MAX, 1), TL_EPOCH_PLAN_MAX);
    enum tl_status status = tl_roster_read(&f->roster, f->ws, why);

    if (status == TL_OK)
        status = advance(f, admission, &plan, why);
    tl_roster_free(f->roster);
    f->roster = NULL;
    tl_mem_free(plan.ptr);
    return status;
}

static void admission_follow(struct join_follower *f, const struct tl_json *admission)
{
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (is_invited_here(admission))
        status = tl_reception_listen(&f->reception, tl_json_get_str(admission, "listen"), &why);
    if (status == TL_OK && tl_json_has_str(admission, "state", TL_ADMISSION_APPROVED))
        status = approved_follow(f, admission, &why);
    trouble_keep(f, admission, status == TL_OK ? "" : why.text);
}

static void news_tell(const struct join_follower *f, const struct tl_json *admission)
{
    const char *name = tl_json_get_str(admission, "member");
    const char *fingerprint = tl_json_get_str(admission, "fingerprint");
    const struct tl_json *before = tl_admission_named(f->before, name);

    if (tl_json_has_str(before, "state", tl_json_get_str(admission, "state")) &&
        tl_json_has_str(before, "fingerprint", fingerprint))
        return;
    if (tl_admission_is_open(admission) &&
        tl_json_has_str(admission, "state", TL_ADMISSION_ARRIVED))
        tl_note("'%s' waits for your approval, with the fingerprint %s; see: tally members joining",
                name, fingerprint);
    else if (before != NULL && tl_json_get_str(admission, "outcome")[0] != '\0')
        tl_note("%s: %s", name, tl_json_get_str(admission, "outcome"));
}

/* Takes the admissions. */
static void changes_note(struct join_follower *f, struct tl_json *admissions)
{
    char *now = tl_json_dump_sorted(admissions);
    char *before = f->before != NULL ? tl_json_dump_sorted(f->before) : NULL;
    struct tl_why why = {0};

    f->quiet = before != NULL && strcmp(now, before) == 0 ? f->quiet + 1u : 0;
    TL_EACH_ITEM (admission, admissions)
        news_tell(f, admission);
    if ((f->quiet == 0 || f->quiet >= QUICK_ROUNDS) &&
        tl_admissions_copy_keep(&f->all, f->ws, &why) != TL_OK && f->quiet == 0)
        tl_warning("the pages may not show who joins: %s", why.text);
    tl_mem_free(now);
    tl_mem_free(before);
    tl_json_free(f->before);
    f->before = admissions;
}

static void round_do(struct join_follower *f)
{
    bool listens = false;

    TL_EACH_ITEM (admission, f->before) {
        if (!tl_admission_is_open(admission))
            continue;
        listens = listens || is_invited_here(admission);
        admission_follow(f, admission);
    }
    if (!listens)
        tl_reception_stop(&f->reception);
    tl_clock_sleep_ms(f->quiet < QUICK_ROUNDS ? QUICK_MS : SLOW_MS);
}

enum tl_status tl_admissions_follow(struct tl_workspace *ws, struct tl_why *why)
{
    struct join_follower f = {.ws = ws, .tries = tl_json_object()};
    struct tl_dirlock lock = {-1};
    enum tl_status status = tl_admissions_find(&f.all, ws, why);

    f.reception =
        (struct tl_reception){.all = &f.all, .genesis = &ws->genesis, .inviter = ws->key.member};
    if (status == TL_OK)
        status = tl_admissions_follower_lock(&f.all, &lock, why);
    while (status == TL_OK) {
        struct tl_json *admissions = NULL;

        status = tl_admissions_read(&f.all, &admissions, why);
        if (status == TL_OK)
            changes_note(&f, admissions);
        if (status != TL_OK || !tl_admissions_any_open(admissions))
            break;
        round_do(&f);
    }
    tl_reception_stop(&f.reception);
    tl_dir_unlock(&lock);
    tl_json_free(f.before);
    tl_json_free(f.tries);
    return status;
}
