/* Table campaign: each debt's reactivation campaigns, and the next offer of the newest. */
#include "campaign_rows.h"
#include "policies.h"
#include "table.h"

#include "tl/basics.h"
#include "tl/facets.h"
#include "tl/law.h"

/* An offer is open for 30 days, and a late payment for it may still be in the mail. */
#define GAP_DAYS 45
/* Another message may answer the policy's step first.  Long after that, nobody expects an offer. */
#define FIRST_OFFER_DAYS 30

struct terms {
    int percent;
    int offers;
};

static bool terms_read(const char *note, struct terms *out)
{
    const char *offers = strstr(note, "to ");
    char again[48];

    out->percent = (int)(strtol(note, NULL, 10) % 1000);
    out->offers = offers != NULL ? (int)(strtol(offers + 3, NULL, 10) % 1000) : 0;
    TL_FORMAT(again, TL_CAMPAIGN_NOTE, out->percent, out->offers);
    return strcmp(again, note) == 0 && out->percent > 0 && out->percent < 100 && out->offers > 0 &&
           out->offers <= TL_CAMPAIGN_OFFERS_MAX;
}

static void put_row(struct tl_casebook *book, const struct tl_book_leaf *leaf, const char *name,
                    struct terms terms, const char *balance)
{
    const struct tl_cell cells[] = {leaf->leaf,
                                    leaf->case_id,
                                    leaf->date,
                                    tl_book_day(&leaf->date),
                                    tl_cell_text(name),
                                    leaf->entry ? leaf->author : tl_cell_text(NULL),
                                    tl_cell_int(terms.percent),
                                    tl_cell_int(terms.offers),
                                    tl_cell_int(tl_json_get_int(leaf->body, balance))};

    TL_BOOK_RUN(book,
                "INSERT INTO campaign (leaf, case_id, date, day, name, author, percent, offers,"
                " balance_minor) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

static bool is_campaign_rule(struct tl_bytes id)
{
    static const char ending[] = ".campaign";
    const size_t len = sizeof ending - 1u;

    return id.len > len && memcmp(id.ptr + id.len - len, ending, len) == 0;
}

static bool is_policys_start(const struct tl_book_leaf *leaf)
{
    if (tl_json_has_str(leaf->body, "kind", "campaign"))
        return !tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.task"));
    return tl_json_has_str(leaf->body, "kind", "settlement_offer") &&
           is_campaign_rule(leaf->rule.bytes);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const char *date = (const char *)leaf->date.bytes.ptr;
    struct terms terms = {0, TL_CAMPAIGN_OFFERS};
    char name[32];

    if (leaf->is_void || leaf->date.kind != TL_CELL_TEXT)
        return;
    if (tl_book_type_is(leaf, "ACTION_DUE") && is_policys_start(leaf)) {
        TL_FORMAT(name, "schedule-%.7s", date);
        put_row(book, leaf, name, terms, "balance_minor");
    } else if (!tl_book_type_is(leaf, "RECORD") || leaf->author.kind != TL_CELL_TEXT) {
        return;
    } else if (tl_json_has_str(leaf->body, "act", TL_CAMPAIGN_STOP_ACT)) {
        put_row(book, leaf, NULL, (struct terms){0, 0}, "amount_minor");
    } else if (tl_json_has_str(leaf->body, "act", TL_CAMPAIGN_START_ACT) &&
               terms_read(tl_json_get_str(leaf->body, "note"), &terms)) {
        TL_FORMAT(name, "%.10s-at-%d", date, terms.percent);
        put_row(book, leaf, name, terms, "amount_minor");
    }
}

/* ---- the next offer ---- */

struct newest {
    int64_t leaf;
    int32_t day;
    int64_t percent;
    int64_t offers;
    int64_t sent; /* or waived */
    int64_t last_leaf;
    int32_t last_on;
    int32_t answered_on; /* the policy's step */
    bool waived;         /* likewise */
};

#define OFFERED " FROM answer t WHERE t.case_id = m.case_id AND t.kind = 'settlement_offer'"

static struct newest newest_of(struct tl_casebook *book, const struct tl_cell *case_id)
{
    struct newest newest = {.leaf = 0};

    TL_FEW_ROWS (
        row, book->db,
        "SELECT m.leaf, m.day, m.percent, m.offers, (SELECT count(*)" OFFERED
        " AND t.leaf > m.leaf), (SELECT coalesce(max(t.leaf), m.leaf)" OFFERED
        " AND t.leaf > m.leaf), (SELECT max(t.date)" OFFERED "), d.date,"
        " CASE WHEN d.type = 'RECORD' THEN 1 ELSE 0 END FROM campaign m LEFT JOIN action a ON"
        " a.leaf = m.leaf LEFT JOIN leaf d ON d.leaf = a.done_leaf WHERE m.case_id = ? "
        "AND " TL_CAMPAIGN_COUNTS("m") " ORDER BY m.leaf DESC LIMIT 1",
        case_id, 1)
        newest = (struct newest){tl_row_int(row, "leaf"),
                                 (int32_t)tl_row_int(row, "day"),
                                 tl_row_int(row, "percent"),
                                 tl_row_int(row, "offers"),
                                 row->cell[4].number,
                                 row->cell[5].number,
                                 tl_book_date(row->cell[6], TL_DATE_NONE),
                                 tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE),
                                 row->cell[8].number != 0};
    return newest;
}

/* Without a figure of its own, the policy's campaign offers what its menu allows anybody. */
static int64_t share_of(const struct tl_policy *policy, const struct tl_case *c,
                        const struct newest *newest, int32_t today)
{
    const int64_t floor = 100 * tl_law_number(policy, c, TL_LAW_PM_05, 0, today);
    int64_t share = 100 * newest->percent;

    for (uint32_t i = 0; i < policy->rule_count && share == 0; i++)
        if (policy->rule[i].kind == TL_DUE_SETTLEMENT_OFFER &&
            is_campaign_rule(tl_bytes_str(policy->rule[i].id)))
            share = policy->rule[i].rate_bp;
    if (share == 0 && policy->has_menu)
        share = 100 * (int64_t)policy->menu.settle_percent;
    if (share != 0 && share < floor)
        share = floor;
    return share < 10000 ? share : 0;
}

static bool may_get_offer(const struct tl_policy *policy, const struct tl_case *c)
{
    struct tl_list list = c->facets;
    struct tl_facet facet;

    if (tl_list_next(&list, &tl_facet_record, &facet) && facet.reactivation_stopped)
        return false;
    return c->placement == TL_PLACEMENT_NONE && c->deal < TL_DEAL_SETTLEMENT &&
           c->promise_on == TL_DATE_NONE && c->disputes.count == 0 && c->aside == TL_ASIDE_NONE &&
           c->legal != TL_LEGAL_RELEASED && c->legal != TL_LEGAL_FILED &&
           tl_case_balance(c) >= 100 && !tl_policy_blocked(policy, c, TL_CLASS_CONTACT) &&
           !tl_policy_blocked(policy, c, TL_CLASS_ESCALATE);
}

static void list_offer(struct tl_casebook *book, const struct tl_case *c,
                       const struct newest *newest, int64_t share)
{
    const bool answered = newest->sent == 0 && newest->answered_on != TL_DATE_NONE;
    const int32_t until_on =
        answered ? newest->answered_on + FIRST_OFFER_DAYS : newest->day + TL_CAMPAIGN_DAYS;
    int32_t next_on = newest->day;
    char next[11];
    char until[11];

    if (newest->last_on != TL_DATE_NONE)
        next_on = tl_later(next_on, newest->last_on + GAP_DAYS);
    if (c->deal != TL_DEAL_NONE) /* an offer by staff stays open */
        next_on = tl_later(next_on, c->deal_expires_on);
    if (until_on > TL_DATE_MAX || next_on > until_on || (answered && newest->waived))
        return;
    tl_db_put(book->db,
              "UPDATE campaign SET next_on = ?, until_on = ?, next_leaf = ?, next_bp = ? WHERE leaf"
              " = ?",
              TL_VALUES(tl_book_date_cell(next, next_on), tl_book_date_cell(until, until_on),
                        newest->last_leaf, share, newest->leaf));
}

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db,
              "UPDATE campaign SET next_on = NULL, until_on = NULL, next_leaf = NULL, next_bp ="
              " NULL WHERE next_on IS NOT NULL AND " TL_BOOK_IN_BATCH,
              batch, 2);
}

/* Only a waiting policy lets one payment accept an offer.  Others keep the campaign as a call. */
static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    const struct tl_policy *policy =
        c->stage == TL_STAGE_REACTIVATED ? tl_book_policy(book, &c->policy) : NULL;
    struct newest newest;
    int64_t share;

    if (policy == NULL || !policy->waiting)
        return;
    newest = newest_of(book, case_id);
    share = newest.leaf != 0 ? share_of(policy, c, &newest, book->closed_on + 1) : 0;
    if (newest.leaf == 0 || (share == 0 && newest.offers > 0))
        return;
    tl_db_put(book->db,
              "UPDATE next_step SET ready_leaf = NULL WHERE case_id = ? AND (step = 'campaign' OR"
              " rule LIKE '%.campaign')",
              case_id, 1);
    if (newest.sent < newest.offers && may_get_offer(policy, c))
        list_offer(book, c, &newest, share);
}

int64_t tl_campaign_share(struct tl_casebook *book, const struct tl_id *id)
{
    return tl_db_number(book->db,
                        "SELECT next_bp FROM campaign WHERE case_id = ? AND next_on IS NOT NULL",
                        TL_VALUES(TL_ID_TEXT(id)), 0);
}

const struct tl_table tl_table_campaign = {
    /* author: none if the policy started it.  A stop has no name and no offers.  The next offer is
     * listed from next_on through until_on, under next_leaf. */
    .tables =
        "CREATE TABLE IF NOT EXISTS campaign (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, "
        "date TEXT"
        " NOT NULL, day INTEGER NOT NULL, name TEXT, author TEXT, percent INTEGER NOT NULL,"
        " offers INTEGER NOT NULL, balance_minor INTEGER NOT NULL, next_on TEXT, until_on"
        " TEXT, next_leaf INTEGER, next_bp INTEGER);"
        "CREATE INDEX IF NOT EXISTS campaign_of_case ON campaign (case_id);"
        "CREATE INDEX IF NOT EXISTS campaign_next ON campaign (next_on) WHERE next_on IS NOT NULL;",
    .put = put,
    .renew = renew,
    .stand = stand};
