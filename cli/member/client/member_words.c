/* Says in plain words who the members are, what a plan changes, and what a successor left. */
#include "member_words.h"

#include "base/mem.h"

#include "tl/memberdir.h"

#include <stdarg.h>

#define ID(member)      (int)(member).id.len, (const char *)(member).id.ptr
#define SHOWN_KEY_BYTES 8u
#define LAST_DAY        2932896u /* 9999-12-31 */

struct tl_json *tl_members_words(const struct tl_genesis *genesis, uint32_t members)
{
    TL_EMPTY_TEXT(text);
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(genesis, i, &member); i++)
        if ((members >> i & 1u) != 0)
            tl_text_add(&text, "%s%.*s", text[0] != '\0' ? ", " : "", ID(member));
    return tl_json_filled(text);
}

struct tl_json *tl_successions_words(const struct tl_genesis *genesis)
{
    TL_EMPTY_TEXT(text);
    struct tl_list all = genesis->successions;
    struct tl_succession one;

    while (tl_list_next(&all, &tl_succession_record, &one)) {
        struct tl_missing_member missing;

        tl_text_add(&text, "%sa break after block %" PRIu64 ", without",
                    text[0] != '\0' ? "; " : "", one.height);
        while (tl_list_next(&one.missing, &tl_missing_member_record, &missing))
            tl_text_add(&text, " %.*s%s", ID(missing), one.missing.count > 0 ? "," : "");
    }
    return tl_json_filled(text);
}

/* ---- a plan ---- */

static void say(struct tl_json *all, const char *format, ...) TL_PRINTF(2, 3);
static void say(struct tl_json *all, const char *format, ...)
{
    char text[1024];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    tl_json_add(all, tl_json_str(text));
}

/* In the order of the bits. */
static const char *const role_powers[] = {
    "open debts and place them",
    "work its own debts",
    "take placements, and read those debtors' personal data",
    "take placements and sue, and read those debtors' personal data",
    "buy debts, with their personal data",
    "receive the personal data of each consumer who is reported, with the Social Security number",
    "record and correct payments for the members that engage it",
    "record payments and debtors' statements for the members that engage it",
    "audit the ledger",
    "add holds and disputes for the members that engage it"};
static_assert(TL_ROLE_ALL == (1u << TL_COUNT(role_powers)) - 1u, "each role has its power");

static void say_roles(struct tl_json *all, const struct tl_member *now,
                      const struct tl_member *next)
{
    for (uint32_t bit = 0; bit < TL_COUNT(role_powers); bit++) {
        const bool has = (next->roles >> bit & 1u) != 0;

        if (has != ((now->roles >> bit & 1u) != 0))
            say(all, "%.*s %s the role %s, and can %s%s.", ID(*next), has ? "gets" : "loses",
                tl_role_words.at[bit], has ? "" : "no longer ", role_powers[bit]);
    }
}

static bool is_same_key(const struct tl_pubkey *a, const struct tl_pubkey *b)
{
    return memcmp(a->b, b->b, sizeof a->b) == 0;
}

static const char *key_text(char out[2u * SHOWN_KEY_BYTES + 1u], const struct tl_pubkey *key)
{
    tl_hex(out, tl_bytes(key->b, SHOWN_KEY_BYTES));
    return out;
}

static void say_node(struct tl_json *all, const struct tl_member *now, const struct tl_member *next)
{
    const struct {
        const struct tl_pubkey *now;
        const struct tl_pubkey *next;
        const char *purpose;
    } keys[] = {{&now->consensus_key, &next->consensus_key, "votes"},
                {&now->log_key, &next->log_key, "signs checkpoints"},
                {&now->cosign_key, &next->cosign_key, "cosigns checkpoints"},
                {&now->vault_key, &next->vault_key, "opens personal data"}};
    char text[2u * SHOWN_KEY_BYTES + 1u];

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        if (!is_same_key(keys[i].now, keys[i].next))
            say(all, "%.*s %s with the new key %s.", ID(*next), keys[i].purpose,
                key_text(text, keys[i].next));
    if (!tl_bytes_eq(now->tls_cert, next->tls_cert))
        say(all, "%.*s gets a new TLS certificate.", ID(*next));
    if (!tl_bytes_eq(now->address, next->address))
        say(all, "%.*s gets the address %.*s.", ID(*next), (int)next->address.len,
            (const char *)next->address.ptr);
}

static bool find_key(struct tl_list keys, struct tl_bytes name, struct tl_member_key *out)
{
    while (tl_list_next(&keys, &tl_member_key_record, out))
        if (tl_bytes_eq(out->name, name))
            return true;
    return false;
}

static void say_key(struct tl_json *all, const struct tl_member *member,
                    const struct tl_member_key *key, const char *verb)
{
    char text[2u * SHOWN_KEY_BYTES + 1u];
    char rights[160];
    char until[40] = "";

    tl_words_print(&tl_right_words, key->rights, rights, sizeof rights);
    if (key->expires_ms != 0 && key->expires_ms / 86400000u <= LAST_DAY)
        TL_FORMAT(until, ", until %s", TL_DATE((int32_t)(key->expires_ms / 86400000u)));
    say(all, "%.*s %s '%.*s' (%s) the rights %s%s%s.", ID(*member), verb, (int)key->name.len,
        (const char *)key->name.ptr, key_text(text, &key->key), rights, until,
        (key->rights & TL_RIGHT_AUDIT) != 0 ? ", so that it reads the whole ledger" : "");
}

static void say_keys(struct tl_json *all, const struct tl_member *now, const struct tl_member *next)
{
    struct tl_list keys = next->keys;
    struct tl_member_key key;
    struct tl_member_key old;

    while (tl_list_next(&keys, &tl_member_key_record, &key))
        if (!find_key(now->keys, key.name, &old) || !is_same_key(&old.key, &key.key))
            say_key(all, next, &key, "gives its new key");
        else if (old.rights != key.rights || old.expires_ms != key.expires_ms)
            say_key(all, next, &key, "now gives its key");
    for (keys = now->keys; tl_list_next(&keys, &tl_member_key_record, &old);)
        if (!find_key(next->keys, old.name, &key))
            say(all, "%.*s loses its key '%.*s'.", ID(*next), (int)old.name.len,
                (const char *)old.name.ptr);
}

static const char *standing_of(const struct tl_epoch *epoch, uint32_t place)
{
    if ((epoch->removed >> place & 1u) != 0)
        return "is removed for good, and its placements end";
    return (epoch->suspended >> place & 1u) != 0 ? "can read, but cannot vote or write"
                                                 : "votes and writes";
}

static void say_member(struct tl_json *all, const struct tl_epoch *now, const struct tl_epoch *next,
                       uint32_t place)
{
    struct tl_member before = {.roles = 0};
    struct tl_member after = {.roles = 0};
    const bool is_new = !tl_genesis_member(&now->genesis, place, &before);

    if (!tl_genesis_member(&next->genesis, place, &after)) {
        say(all, "%.*s is left out, which the ledger refuses.", ID(before));
        return;
    }
    if (is_new)
        say(all,
            "%.*s joins, and can read the amounts, dates, rates and stages of all debts, past "
            "ones too.",
            ID(after));
    else if (!tl_bytes_eq(before.id, after.id))
        say(all, "%.*s is renamed %.*s, which the ledger refuses.", ID(before), ID(after));
    if (is_new || standing_of(now, place) != standing_of(next, place))
        say(all, "%.*s %s.", ID(after), standing_of(next, place));
    say_roles(all, &before, &after);
    say_node(all, &before, &after);
    say_keys(all, &before, &after);
}

static void say_limits(struct tl_json *all, const struct tl_genesis *a, const struct tl_genesis *b)
{
    const struct {
        int64_t now;
        int64_t next;
        const char *name;
    } limits[] = {
        {a->quorum, b->quorum, "The quorum"},
        {a->rules, b->rules, "The rules version"},
        {a->block_bytes, b->block_bytes, "The largest block, in bytes,"},
        {a->member_day_mib, b->member_day_mib, "The MiB that a member may add in a day (0: any)"},
        {a->delta_ms, b->delta_ms, "The assumed network delay, in ms,"},
        {a->heartbeat_ms, b->heartbeat_ms,
         "The idle time before an empty block, in ms (0: never),"},
        {a->drift_ms, b->drift_ms, "How far a block's time may be ahead, in ms,"},
        {a->utc_offset_min, b->utc_offset_min, "The business day's offset from UTC, in minutes,"}};

    for (size_t i = 0; i < TL_COUNT(limits); i++)
        if (limits[i].now != limits[i].next)
            say(all, "%s changes from %" PRId64 " to %" PRId64 ".", limits[i].name, limits[i].now,
                limits[i].next);
    if (a->nodes_close_days != b->nodes_close_days)
        say(all, "The nodes %s close each day that is over.",
            b->nodes_close_days ? "now" : "no longer");
    if (a->accept_weak_quorum != b->accept_weak_quorum)
        say(all, "A quorum that one dishonest member can split is %s allowed.",
            b->accept_weak_quorum ? "now" : "no longer");
}

struct tl_json *tl_plan_words(const struct tl_epoch *now, const struct tl_epoch *next)
{
    struct tl_json *all = tl_json_array();
    const char *fault = tl_epoch_follows(next, now);

    for (uint32_t i = 0; i < now->genesis.members.count || i < next->genesis.members.count; i++)
        say_member(all, now, next, i);
    say_limits(all, &now->genesis, &next->genesis);
    if (fault != NULL)
        say(all, "The ledger refuses this plan: %s.", fault);
    if (tl_json_count(all) == 0)
        say(all, "It changes nothing, and withdraws any plan that waits.");
    if (next->from_height == 0)
        say(all, "It takes effect as soon as a quorum has approved it.");
    else
        say(all, "It takes effect with a quorum, but not before block %" PRIu64 ".",
            next->from_height);
    return all;
}
