/* Lists, proposes, accepts and ends the terms between an owner and its collector, for a member and
 * for a guest alike.  A guest's commission is in its GUEST entry, and a member's in the policy. */
#include "private.h"

#include "base/currency.h"
#include "base/mem.h"
#include "client/names.h"
#include "result/emit.h"
#include "timeline/line.h"

#define OWNERS (TL_ROLE_CREDITOR | TL_ROLE_SERVICER | TL_ROLE_DEBT_BUYER)
#define AGENTS (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)

static const struct tl_column columns[] = {
    TL_COLUMN("party", "with", MEMBER, .rank = 1),
    TL_COLUMN("name", "name", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("collects", "you collect", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("state", "status", WORD, .rank = 1),
    TL_COLUMN("proposal", "proposal", NUMBER, .rank = 2, .sparse = true),
    TL_COLUMN("commission_bp", "commission", RATE, .rank = 2, .sparse = true),
    TL_COLUMN("remit", "remits", WORD, .in = TL_IN_DATA),
    TL_COLUMN("tail_days", "tail days", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("share", "share", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("settle_percent", "settles at %", NUMBER, .in = TL_IN_DATA),
    TL_POWER_COLUMNS,
    TL_COLUMN("text", "terms", TEXT, .rank = 3),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "mandates",
    "Mandates",
    {{.key = "mandates", .list = true, .empty = "you have no mandate", .columns = columns}}};

/* ---- showing them ---- */

static void add_powers(struct tl_line *line, const struct tl_mandate_terms *t, bool given)
{
    const struct {
        bool given;
        const char *words;
    } powers[] = {{t->corrects, "correct a balance"},
                  {t->refunds, "refund and resume after a bounce"},
                  {t->reports, "report to credit bureaus"},
                  {t->sues, "forward a suit"}};
    bool any = false;

    for (size_t i = 0; i < TL_COUNT(powers); i++) {
        if (powers[i].given != given)
            continue;
        tl_line_add(line, any ? "; " : given ? " It may: " : " It has no mandate to: ");
        tl_line_add(line, powers[i].words);
        any = true;
    }
    tl_line_add(line, any ? "." : "");
}

static void set_words(struct tl_json *row, const struct tl_mandate_terms *t)
{
    struct tl_line line = {.currency = TL_USD};
    char text[200];

    TL_FORMAT(text, "The collector may settle for %u%% or more.", (unsigned)t->settle_percent);
    tl_line_add(&line, t->settle_percent < 100 ? text : "The collector asks before it settles.");
    add_powers(&line, t, true);
    add_powers(&line, t, false);
    TL_FORMAT(text, " Checks clear in %u days.", (unsigned)t->clearing_days);
    tl_line_add(&line, t->clearing_days != 0 ? text : "");
    if (t->sues) {
        TL_FORMAT(text, " In an approved suit, the attorney gets %g%%", t->attorney_fee_bp / 100.0);
        tl_line_add(&line, text);
        TL_FORMAT(text, " and the collector %g%%", t->legal_commission_bp / 100.0);
        tl_line_add(&line,
                    t->legal_commission_bp != 0 ? text : " and the collector its usual rate");
        tl_line_fill(&line, ", and costs may reach {cost_limit_minor}.", row);
    }
    tl_line_set(&line, row, "text");
}

static void row_add(struct tl_json *rows, const struct mandates *all, const struct mandate *one,
                    struct version version)
{
    const struct tl_mandate_terms *terms = &version.terms;
    struct tl_json *row;

    if (!terms->active)
        return;
    row = TL_OBJECT(TL_STR("party", one->other));
    if (tl_workspace_guest(all->ws) != 0)
        tl_json_set(row, "name", tl_hosting_host_name(all->ws));
    else
        tl_json_set_str(row, "name", one->guest.number != 0 ? one->guest.name : one->other);
    tl_json_set_bool(row, "collects", one->collects);
    tl_json_set_str(row, "state",
                    version.proposal == 0 ? "agreed"
                    : version.by_self     ? "proposed"
                                          : "to_accept");
    tl_json_set_nonzero(row, "proposal", version.proposal);
    if (one->guest.number != 0)
        tl_hosted_terms_json(row, one->guest.number, version.prices);
    tl_powers_json(row, terms);
    set_words(row, terms);
    tl_json_add(rows, row);
}

/* With `only`, just those with that party, who may be a guest without a mandate. */
static enum tl_status show(struct tl_workspace *ws, const char *only, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct mandates all;
    const enum tl_status status = tl_mandates_read(&all, ws, why);
    struct tl_json *rows = tl_json_array();
    uint32_t guest;

    if (status == TL_OK && only != NULL && tl_guest_find(tl_bytes_str(only), &guest))
        (void)tl_mandate_with(&all, only, tl_is_client(guest));
    for (size_t i = 0; i < all.count; i++) {
        const struct mandate *one = &all.item[i];

        if (only != NULL && strcmp(one->other, only) != 0)
            continue;
        row_add(rows, &all, one, tl_version_agreed(one, &one->guest.terms));
        row_add(rows, &all, one, tl_version_offered(one));
        row_add(rows, &all, one, tl_version_proposed(one));
    }
    tl_mem_free(all.item);
    return tl_emit_if_ok(status, sink, &shape, &rows, why);
}

static enum tl_status other_find(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_party_name *other, struct tl_why *why)
{
    const uint32_t guest = tl_workspace_guest(ws);
    const char *typed = tl_in_text(in, "party");
    uint32_t party = tl_host_of(guest);
    struct tl_records *records;
    struct tl_guest_row row;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    if (guest == 0 && typed == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "party", "name a client, an agency or a member");
    if (guest == 0 && !tl_party_find(tl_names(ws->client), tl_bytes_str(typed), &party))
        party = tl_guest_row_named(records, typed, &row) ? row.number : UINT32_MAX;
    return party != UINT32_MAX && tl_party_name(tl_names(ws->client), party, other)
               ? TL_OK
               : tl_why_field(why, TL_ERR_NOT_FOUND, "party",
                              "no client, agency or member has that name");
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_party_name other;
    enum tl_status status;

    if (tl_in(in, "party") == NULL)
        return show(ws, NULL, sink, why);
    status = other_find(ws, in, &other, why);
    return status == TL_OK ? show(ws, other.id, sink, why) : status;
}

#define PARTY_PARAM                                                                                \
    TL_PARAM("party", "a member's id, or a guest's name or id; a guest leaves it out", TEXT,       \
             .max = TL_GUEST_NAME_TEXT - 1)

const struct tl_operation tl_op_mandates = {
    TL_LOOKUP("list_mandates", list, TL_PARAMS(PARTY_PARAM), &shape),
    .summary = "List your mandates, and the proposals that wait"};

/* ---- changing them ---- */

#define COPY(T, kind, name, ...) body.name = terms->name;

/* It frees all->item. */
static enum tl_status state(struct mandates *all, const struct mandate *one,
                            const struct tl_mandate_terms *terms, struct tl_sink *sink,
                            struct tl_why *why)
{
    struct tl_body_mandate body = {
        .member = tl_bytes_str(one->other), .collects = one->collects, .active = terms->active};
    enum tl_status status;

    TL_MANDATE_TERM_FIELDS(COPY, 0)
    status = tl_hosted_post(all->ws, TL_ENTRY_MANDATE, &body, why);
    if (status == TL_OK)
        status = show(all->ws, one->other, sink, why);
    tl_mem_free(all->item);
    return status;
}

static enum tl_status finish(struct mandates *all, enum tl_status status)
{
    tl_mem_free(all->item);
    return status;
}

enum { AS_OWNER, AS_COLLECTOR };
static const char *const role_words[] = {"owner", "collector"};
static const struct tl_names roles = {role_words, 2};

static enum tl_status named(struct mandates *all, const struct tl_arguments *in,
                            struct mandate **one, struct tl_why *why)
{
    struct tl_party_name other = {.roles = 0};
    const enum tl_status status = other_find(all->ws, in, &other, why);
    const bool may_collect = (all->self.roles & AGENTS) != 0 && (other.roles & OWNERS) != 0;
    const bool may_place = (all->self.roles & OWNERS) != 0 && (other.roles & AGENTS) != 0;

    if (status != TL_OK)
        return status;
    if (tl_in(in, "role") == NULL && may_collect && may_place)
        return tl_why_field(why, TL_ERR_USAGE, "role",
                            "either of you could collect for the other; say which you are");
    *one = tl_mandate_with(all, other.id,
                           tl_in(in, "role") != NULL ? tl_in_word(in, "role") == AS_COLLECTOR
                                                     : may_collect);
    return TL_OK;
}

static size_t count_given(const struct tl_arguments *in, const char *const *names)
{
    size_t count = 0;

    for (; *names != NULL; names++)
        count += tl_in(in, *names) != NULL;
    return count;
}

static const char *const price_names[] = {"commission", "remit", "tail_days", "share", NULL};

/* `settles`: the limit for settlements goes with them, as it does without a mandate. */
static enum tl_status prices_offer(struct tl_workspace *ws, const struct mandate *one,
                                   const struct tl_arguments *in, bool settles, struct tl_why *why)
{
    struct tl_json *args;
    enum tl_status status;

    if (one->guest.number == 0 || tl_workspace_guest(ws) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "commission", "%s",
                            one->guest.number == 0
                                ? "between members, the creditor's policy sets the commission"
                                : "only your host can offer another commission");
    args = TL_OBJECT(TL_STR("guest", one->other));
    for (const char *const *name = price_names; *name != NULL; name++)
        tl_json_set(args, *name, tl_json_keep(tl_in(in, *name)));
    if (settles)
        tl_json_set(args, "settle_percent", tl_json_keep(tl_in(in, "settle_percent")));
    status = tl_op_host_change.run(
        ws, &(struct tl_arguments){.operation = &tl_op_host_change, .args = args}, TL_UNSEEN, why);
    tl_json_free(args);
    return status;
}

/* New prices alone begin no mandate. */
static enum tl_status propose(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_mandate_terms terms;
    struct mandate *one = NULL;
    struct mandates all;
    enum tl_status status = tl_mandates_read(&all, ws, why);

    if (status == TL_OK)
        status = named(&all, in, &one, why);
    if (one == NULL)
        return finish(&all, status);
    terms = one->agreed.active       ? one->agreed
            : tl_in_flag(in, "keep") ? tl_powers_without_mandate(one->guest.terms.settle_percent)
                                     : tl_powers_at_first(one->guest.terms.settle_percent);
    status = tl_powers_read(in, &terms, why);
    if (status == TL_OK && count_given(in, price_names) > 0) {
        const bool alone = !tl_powers_are_given(in) &&
                           (!one->agreed.active || tl_in(in, "settle_percent") == NULL);

        status = prices_offer(ws, one, in, alone, why);
        if (status == TL_OK && alone)
            return finish(&all, show(ws, one->other, sink, why));
    }
    return status == TL_OK ? state(&all, one, &terms, sink, why) : finish(&all, status);
}

#define PARTY_PARAMS                                                                               \
    PARTY_PARAM, TL_PARAM("role", "yours, if either of you could collect for the other", WORD,     \
                          .words = &roles)

static const struct tl_param propose_params[] = {
    PARTY_PARAMS, TL_HOSTED_TERMS_PARAMS(false), TL_POWER_PARAMS,
    TL_PARAM("keep", "in a first mandate too, what you omit stays as it is without one", FLAG),
    TL_PARAM_END};

const struct tl_operation tl_op_mandate_propose = {
    TL_CHANGE("propose_mandate", propose, propose_params, &shape, 0),
    .summary = "Propose what a collector may do for an owner",
    .about = "What you omit stays as it is agreed, but a first mandate has the powers that are "
             "named as first. Nothing changes until the other side accepts."};

static bool waits_as(struct version version, int64_t proposal)
{
    return version.terms.active && !version.by_self && version.proposal == proposal;
}

static enum tl_status accept_proposal(struct tl_workspace *ws, const struct tl_arguments *in,
                                      struct tl_sink *sink, struct tl_why *why)
{
    struct mandates all;
    enum tl_status status = tl_mandates_read(&all, ws, why);

    for (size_t i = 0; status == TL_OK && i < all.count; i++) {
        struct mandate *one = &all.item[i];
        const bool powers = waits_as(tl_version_proposed(one), tl_in_number(in, "proposal"));

        if (!powers && !waits_as(tl_version_offered(one), tl_in_number(in, "proposal")))
            continue;
        if (!powers || (tl_mandate_is_by_host(one) && one->guest.offer != 0))
            status = tl_hosted_offer_take(ws, &one->guest, why);
        if (status == TL_OK && powers)
            return state(&all, one, &one->proposed, sink, why);
        return finish(&all, status == TL_OK ? show(ws, one->other, sink, why) : status);
    }
    return finish(&all,
                  status != TL_OK
                      ? status
                      : tl_why_field(why, TL_ERR_CONFLICT, "proposal",
                                     "that proposal does not wait for you; read the present ones"));
}

static const struct tl_param accept_params[] = {
    TL_PARAM("proposal", "the number of the proposal that you have read", NUMBER, .required = true,
             .min = 1, .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_mandate_accept = {
    TL_CHANGE("accept_mandate", accept_proposal, accept_params, &shape, 0),
    .summary = "Accept a proposed mandate",
    .about = "A first mandate counts at once, and a change from the next day."};

static enum tl_status end(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct mandate *one = NULL;
    struct mandates all;
    enum tl_status status = tl_mandates_read(&all, ws, why);

    if (status == TL_OK)
        status = named(&all, in, &one, why);
    return one != NULL ? state(&all, one, &(struct tl_mandate_terms){.active = false}, sink, why)
                       : finish(&all, status);
}

const struct tl_operation tl_op_mandate_end = {
    TL_CHANGE("end_mandate", end, TL_PARAMS(PARTY_PARAMS), &shape, 0),
    .summary = "End a mandate from the next day, and any proposal",
    .about = "Placements go on, with the powers that a collector has without a mandate."};
