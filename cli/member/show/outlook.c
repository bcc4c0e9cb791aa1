/* Gets policies and state rule tables from the node, and has the contract judge a case by them. */
#include "outlook.h"

#include "shipped_law.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"
#include "records/debt_facts.h"
#include "workspace/inside.h"

/* No place has a shorter time to sue, so most cases need no answer from the node. */
#define SHORTEST_DAYS 365
#define LONGEST_DAYS  (30 * 365)
/* A lender charges a debt off when it is 180 days late, and sends no statement afterward. */
#define STATEMENTS_END_DAYS 210

/* A policy or a table, decoded when it is first needed. */
struct known {
    struct known *next;
    struct tl_hash hash;
    void *value;
};

/* The shipped table of an area, or that there is none. */
struct shipped {
    struct shipped *next;
    char area[9];
    struct tl_law_table *table;
};

struct tl_outlook {
    struct tl_client *client;
    struct tl_records *records; /* optional */
    enum tl_status status;
    struct tl_why why;
    char *answer; /* NULL: not asked yet; the two lists borrow it */
    struct tl_list pairs;
    struct tl_list adopted;
    struct known *known;
    struct shipped *shipped;
    struct tl_law_here here;
    uint32_t recorded; /* the first so many tables of `here` are adopted, and the rest shipped */
    struct tl_facets facets;
};

struct tl_outlook *tl_outlook_new(struct tl_client *client)
{
    struct tl_outlook *o = tl_mem_new(1, sizeof *o);

    o->client = client;
    return o;
}

struct tl_outlook *tl_outlook_with_facts(struct tl_workspace *ws)
{
    struct tl_outlook *o = tl_outlook_new(ws->client);

    o->records = &ws->records;
    return o;
}

void tl_outlook_free(struct tl_outlook *o)
{
    if (o == NULL)
        return;
    while (o->known != NULL) {
        struct known *next = o->known->next;

        tl_mem_free(o->known->value);
        tl_mem_free(o->known);
        o->known = next;
    }
    while (o->shipped != NULL) {
        struct shipped *next = o->shipped->next;

        tl_mem_free(o->shipped->table);
        tl_mem_free(o->shipped);
        o->shipped = next;
    }
    tl_mem_free(o->answer);
    tl_mem_free(o);
}

enum tl_status tl_outlook_status(const struct tl_outlook *o, struct tl_why *why)
{
    if (o == NULL || o->status == TL_OK)
        return TL_OK;
    return tl_why_set(why, o->status, "cannot read the policies and state rule tables: %s",
                      o->why.text);
}

static void unreadable(struct tl_outlook *o)
{
    o->status = tl_why_set(&o->why, TL_ERR_ENCODING,
                           "one is missing or does not decode; check that client and node versions"
                           " match");
}

static struct tl_bytes value_at(const struct tl_outlook *o, struct tl_state_key key)
{
    struct tl_list pairs = o->pairs;
    struct tl_pair pair;

    while (tl_list_next(&pairs, &tl_pair_record, &pair))
        if (tl_bytes_eq(pair.key, tl_state_key_bytes(&key)))
            return pair.value;
    return TL_BYTES_NONE;
}

static void ask(struct tl_outlook *o)
{
    struct tl_pair_list list;
    struct tl_law_book book;
    struct tl_bytes value;

    o->status = tl_ask_policies(o->client, &list, &o->why);
    if (o->status != TL_OK)
        return;
    o->answer = tl_mem_copy((const char *)list.pairs.raw.ptr, list.pairs.raw.len);
    o->pairs = (struct tl_list){tl_bytes(o->answer, list.pairs.raw.len), list.pairs.count};
    value = value_at(o, tl_key_law_book());
    if (value.len > 0 && tl_record_decode(&tl_law_book_record, &book, value) != TL_OK)
        unreadable(o);
    else if (value.len > 0)
        o->adopted = book.tables;
}

static void *decoded(struct tl_outlook *o, const struct tl_hash *hash, bool table)
{
    struct known *one = o->known;

    while (one != NULL && !tl_hash_eq(&one->hash, hash))
        one = one->next;
    if (one != NULL)
        return one->value;
    one = tl_mem_new(1, sizeof *one);
    *one = (struct known){
        o->known, *hash,
        tl_mem_new(1, table ? sizeof(struct tl_law_table) : sizeof(struct tl_policy))};
    o->known = one;
    if ((table ? tl_law_table_decode(one->value, value_at(o, tl_key_law_table(hash)))
               : tl_policy_decode(one->value, value_at(o, tl_key_policy(hash)))) != TL_OK)
        unreadable(o);
    return one->value;
}

/* The list is in order of area, so a country comes before its state. */
static void find_tables(struct tl_outlook *o, struct tl_bytes place)
{
    struct tl_list list = o->adopted;
    struct tl_law_adopted one;

    o->here.count = 0;
    while (o->here.count < TL_LAW_PLACES_MAX && tl_list_next(&list, &tl_law_adopted_record, &one)) {
        char area[9] = "";

        (void)memcpy(area, one.area.ptr, one.area.len);
        if (tl_law_lies_in(place, area))
            o->here.at[o->here.count++] = (struct tl_law_in_force){decoded(o, &one.table, true),
                                                                   one.since_on, one.unreviewed};
    }
}

static const struct tl_law_table *shipped_for(struct tl_outlook *o, const char *area)
{
    struct shipped *one = o->shipped;

    while (one != NULL && strcmp(one->area, area) != 0)
        one = one->next;
    if (one == NULL) {
        one = tl_mem_new(1, sizeof *one);
        *one = (struct shipped){.next = o->shipped, .table = tl_shipped_prohibitions(area)};
        TL_COPY(one->area, area);
        o->shipped = one;
    }
    return one->table;
}

/* For the place and each that it lies in, unless the members have adopted a table for it. */
static void add_shipped_tables(struct tl_outlook *o, struct tl_bytes place)
{
    o->recorded = o->here.count;
    for (size_t len = 1; len <= place.len && o->here.count < TL_LAW_PLACES_MAX; len++) {
        const struct tl_law_table *table;
        bool adopted = false;

        if (len < place.len && place.ptr[len] != '-')
            continue;
        TL_TEXT(area, "%.*s", (int)len, (const char *)place.ptr);
        for (uint32_t i = 0; i < o->recorded; i++)
            adopted = adopted || strcmp(o->here.at[i].table->area, area) == 0;
        if (!adopted && (table = shipped_for(o, area)) != NULL)
            o->here.at[o->here.count++] = (struct tl_law_in_force){table, TL_DATE_MIN, true};
    }
}

struct tl_outlook_case tl_outlook_of(struct tl_outlook *o, const struct tl_case *c)
{
    const uint32_t rules = tl_names(o->client)->rules;
    struct tl_policy *policy = NULL;

    tl_facets_read(&o->facets, c->facets);
    o->facets.fixes = tl_law_fixes(rules);
    if (o->answer == NULL && o->status == TL_OK)
        ask(o);
    if (o->status == TL_OK && !tl_hash_eq(&c->policy, &(struct tl_hash){{0}})) {
        policy = decoded(o, &c->policy, false);
        o->here.cities = o->here.any_spelling = o->here.dated_kinds =
            (o->facets.fixes & TL_LAW_FIX_VERDICT) != 0;
        find_tables(o, c->jurisdiction);
        add_shipped_tables(o, c->jurisdiction);
        policy->here = &o->here;
    }
    return (struct tl_outlook_case){o->status == TL_OK ? policy : NULL, &o->facets};
}

/* The node knows the date of every payment.  A key that may not ask gets the cautious answer. */
static enum tl_barred ask_permit(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_PERMIT_REQUEST, .case_id = c->id, .value_date = on};
    const struct tl_body_act suit = {.act = TL_ACT_SUE};
    uint8_t bytes[256];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_permit_reply reply;
    struct tl_broken_rule broken;
    enum tl_status status = TL_ERR_DENIED;

    if (tl_entry_encode(&buf, &entry, &suit))
        status = tl_ask_permit(o->client, &(struct tl_permit_query){.entry = tl_buf_bytes(&buf)},
                               &reply, &o->why);
    if (status != TL_OK) {
        o->status = status == TL_ERR_DENIED ? TL_OK : status;
        return TL_BARRED_YES;
    }
    while (tl_list_next(&reply.rules, &tl_broken_rule_record, &broken))
        if (tl_bytes_eq(broken.rule, tl_bytes_str(tl_law_rule(TL_LAW_RF_19)->id)))
            return TL_BARRED_YES;
    return TL_BARRED_NO;
}

static enum tl_barred by_law(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    const int32_t commenced_on = tl_case_commenced_on(c);
    const int32_t late_since = commenced_on != TL_DATE_NONE ? commenced_on : c->due_on;
    const int32_t made_on =
        c->stated_incurred_by != TL_GIVEN_BY_NONE ? c->stated_incurred_on : c->opened_on;
    struct tl_outlook_case law;
    enum tl_barred barred;

    if (tl_case_ended(c) || !tl_law_binds(TL_LAW_RF_19, c, TL_ROLE_ALL))
        return TL_BARRED_NO;
    if ((c->holds >> TL_HOLD_TIMEBARRED & 1u) != 0)
        return TL_BARRED_YES;
    /* Some periods run from the day the debt was made. */
    if (late_since == TL_DATE_NONE ||
        (on - late_since < SHORTEST_DAYS && on - made_on < SHORTEST_DAYS))
        return TL_BARRED_NO;
    law = tl_outlook_of(o, c);
    if (law.policy == NULL)
        return TL_BARRED_UNKNOWN;
    barred = tl_law_barred(law.policy, c, law.facets, on);
    /* That there is still time is a permission, which only an adopted table gives. */
    if (barred != TL_BARRED_YES && o->recorded < o->here.count) {
        const uint32_t all = o->here.count;

        o->here.count = o->recorded;
        barred = tl_law_barred(law.policy, c, law.facets, on);
        o->here.count = all;
    }
    if (barred == TL_BARRED_UNKNOWN && on - late_since < SHORTEST_DAYS)
        return TL_BARRED_NO;
    return barred;
}

struct tl_debt_facts tl_outlook_facts(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    struct tl_stated_facts stated = tl_stated_facts_none();

    if (o->records != NULL && o->records->db != NULL &&
        tl_intake_applies(c->debt_class, c->jurisdiction))
        stated = tl_copied_facts_of(o->records, &c->id).stated;
    return tl_known_facts_of(c, &stated, on);
}

/* Where the contract finds a debt time-barred, that stands: it would deny what treats it otherwise.
 */
static enum tl_barred by_facts(struct tl_outlook *o, const struct tl_case *c,
                               const struct tl_debt_facts *facts, int32_t on)
{
    const struct tl_case known = tl_case_with_facts(c, facts);
    enum tl_barred barred = by_law(o, c, on);

    if (barred == TL_BARRED_BY_PAYMENTS)
        barred = ask_permit(o, c, on);
    if (barred == TL_BARRED_YES ||
        (known.commenced_on == c->commenced_on && known.opened_on == c->opened_on &&
         known.paid_on == c->paid_on && tl_bytes_eq(known.product, c->product)))
        return barred;
    barred = by_law(o, &known, on);
    return barred == TL_BARRED_BY_PAYMENTS ? TL_BARRED_YES : barred;
}

enum tl_barred tl_outlook_barred(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    const struct tl_debt_facts facts = tl_outlook_facts(o, c, on);

    return by_facts(o, c, &facts, on);
}

/* ---- facts that are unknown ---- */

/* A statement bounds it well enough for a letter's words, but a suit needs the debt's own dates. */
static int32_t earliest_missed(const struct tl_debt_facts *facts, int32_t on, enum tl_facts_act act)
{
    const int32_t billed = act == TL_FACTS_MESSAGE && facts->billed_on != TL_DATE_NONE
                               ? facts->billed_on - STATEMENTS_END_DAYS
                               : on - LONGEST_DAYS;

    return facts->incurred_on > billed ? facts->incurred_on : billed;
}

static bool may_be_barred(struct tl_outlook *o, struct tl_case worst, bool any_kind, int32_t on)
{
    for (enum tl_debt_kind kind = TL_DEBT_KIND_MEDICAL; any_kind && kind < TL_DEBT_KINDS; kind++) {
        worst.product = tl_bytes_str(tl_debt_kind_product(kind));
        if (by_law(o, &worst, on) == TL_BARRED_YES)
            return true;
    }
    return !any_kind && by_law(o, &worst, on) != TL_BARRED_NO;
}

/* What is known gives the latest values, and says that the debt is not time-barred. */
static enum tl_blocker undecided(struct tl_outlook *o, const struct tl_case *c,
                                 const struct tl_debt_facts *facts, int32_t on,
                                 enum tl_facts_act act)
{
    const bool any_kind = facts->kind == TL_DEBT_KIND_UNKNOWN;
    struct tl_case worst = tl_case_with_facts(c, facts);

    if (!facts->missed_known) {
        worst.commenced_on = earliest_missed(facts, on, act);
        if (may_be_barred(o, worst, false, on))
            return TL_BLOCKER_DELINQUENCY;
    }
    if (any_kind && may_be_barred(o, worst, true, on))
        return TL_BLOCKER_KIND;
    if (facts->incurred_on != TL_DATE_NONE || act != TL_FACTS_SUIT)
        return TL_BLOCKERS;
    worst.opened_on = on - LONGEST_DAYS;
    if (any_kind)
        return may_be_barred(o, worst, true, on) ? TL_BLOCKER_KIND : TL_BLOCKERS;
    return by_law(o, &worst, on) == TL_BARRED_YES ? TL_BLOCKER_INCURRED : TL_BLOCKERS;
}

struct tl_time_bar tl_outlook_time_bar(struct tl_outlook *o, const struct tl_case *c, int32_t on,
                                       enum tl_facts_act act)
{
    const struct tl_debt_facts facts = tl_outlook_facts(o, c, on);
    const enum tl_barred barred = by_facts(o, c, &facts, on);

    if (barred == TL_BARRED_UNKNOWN)
        return (struct tl_time_bar){false, TL_BLOCKER_TIME_LIMIT};
    return (struct tl_time_bar){barred == TL_BARRED_YES, barred == TL_BARRED_NO && facts.apply
                                                             ? undecided(o, c, &facts, on, act)
                                                             : TL_BLOCKERS};
}

/* Wis. Stat. 893.05 and Miss. Code 15-1-3. */
static bool is_known_to_extinguish(struct tl_bytes place)
{
    return tl_law_lies_in(place, "US-WI") || tl_law_lies_in(place, "US-MS");
}

bool tl_outlook_extinguishes(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    struct tl_outlook_case law;

    if (c->debt_class != TL_DEBT_CONSUMER)
        return false;
    if (is_known_to_extinguish(c->jurisdiction))
        return true;
    law = tl_outlook_of(o, c);
    return law.policy != NULL && tl_law_extinguished(law.policy, c, law.facets, on) != TL_BARRED_NO;
}

const char *tl_outlook_word(struct tl_outlook *o, const struct tl_case *c, int32_t on)
{
    const enum tl_barred barred = tl_outlook_barred(o, c, on);

    return barred == TL_BARRED_NO ? NULL : barred == TL_BARRED_YES ? "yes" : "unknown";
}

void tl_outlook_mark(struct tl_outlook *o, struct tl_json *row, const struct tl_case *c, int32_t on)
{
    const char *word = tl_outlook_word(o, c, on);

    tl_json_set_given(row, "time_barred", word);
    tl_json_set_flag(row, "extinguished",
                     tl_json_has_str(row, "time_barred", "yes") &&
                         tl_outlook_extinguishes(o, c, on));
}
