/* Table case_now: each case as it is.
 *
 * A row is large, so it is written whole when its record comes.  Only if the book lacks the case's
 * policy does the record come alone: counted_on is NULL then, until batch.c writes the rest. */
#include "policies.h"
#include "private.h"
#include "schema.h"

#include "tl/mandate.h"
#include "tl/policy.h"
#include "tl/tradeline.h"

static int64_t charged(const struct tl_case *c, int32_t closed_on)
{
    int64_t amount;

    return tl_case_feature(c, TL_FEATURE_CHARGED, closed_on + 1, &amount) ? amount : 0;
}

static int64_t days_late(const struct tl_case *c, int32_t closed_on)
{
    int64_t days;

    return tl_case_feature(c, TL_FEATURE_DAYS_PAST_DUE, closed_on, &days) ? days : 0;
}

struct strategy {
    char name[TL_POLICY_NAME_MAX + TL_MEMBER_ID_MAX + 20];
    char segment[24];
};

/* The epoch does not list a granted key, which asks its own member's node. */
static bool is_own(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_author author;

    if (tl_genesis_author(book->names, &book->key, &author))
        return author.member == tl_host_of(c->owner);
    return book->client != NULL && tl_bytes_eq(tl_book_member(book, tl_host_of(c->owner)).bytes,
                                               tl_bytes_str(tl_client_member(book->client)));
}

/* Who published the case's policy, if its name and version do not tell; else empty. */
static struct tl_bytes publisher_of(struct tl_casebook *book, const struct tl_case *c)
{
    uint32_t publisher;

    if (!tl_book_policy_namesake(book, &c->policy, false, &publisher) ||
        !tl_book_policy_namesake(book, &c->policy, is_own(book, c), &publisher))
        return TL_BYTES_NONE;
    return publisher < TL_MEMBERS_MAX ? tl_book_member(book, publisher).bytes
                                      : tl_bytes_str("adopted");
}

/* The policy and its version; and the band of the score, if the case has one. */
static struct strategy strategy_of(struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);
    const struct tl_bytes publisher = publisher_of(book, c);
    struct strategy out;
    const int len =
        snprintf(out.name, sizeof out.name, "%.*s@%u", (int)c->policy_name.len,
                 (const char *)c->policy_name.ptr, policy != NULL ? policy->version : 0);

    if (publisher.len > 0)
        TL_FORMAT_INTO(out.name + len, sizeof out.name - (size_t)len, " (%.*s)", (int)publisher.len,
                       (const char *)publisher.ptr);
    if (c->scored_on == TL_DATE_NONE)
        TL_FORMAT(out.segment, "not scored");
    else
        TL_FORMAT(out.segment, "band %u", c->band);
    return out;
}

/* ---- the whole row ---- */

/* Who follows the same book by another node may be behind, and takes nothing back. */
#define UNLESS_NEWER " WHERE case_now.height IS NULL OR excluded.height >= case_now.height"

/* The columns in the indexes of the case list.  SQLite renews an index whenever a statement sets
 * one of its columns, so these have a statement of their own, which runs only if they differ. */
#define LISTED        "party" AFTER_PARTY(NAME)
#define LISTED_VALUES "?, ?, ?, ?, ?, ?, ?, ?, ?"
#define LISTED_COUNT  9u

/* In the order of the cells of tl_book_put_row. */
/* clang-format off */
#define AFTER_PARTY(EACH)                                                                          \
    EACH(undone) EACH(ended) EACH(stage) EACH(holder) EACH(currency) EACH(strategy)                \
    EACH(owed_minor) EACH(days_past_due)
#define OTHERS(EACH)                                                                               \
    EACH(leaves) EACH(record) EACH(debt_class) EACH(product) EACH(jurisdiction) EACH(owner)        \
    EACH(placement) EACH(opened_on) EACH(due_on) EACH(charged_off) EACH(principal_minor)           \
    EACH(paid_minor) EACH(deal) EACH(promise_on) EACH(next_on) EACH(segment) EACH(disputes)        \
    EACH(violations) EACH(charged_minor) EACH(counted_on) EACH(due_day) EACH(credit_minor)         \
    EACH(unexplained_minor) EACH(unplaced)
#define NAME(column)  ", " #column
#define VALUE(column) ", ?"
#define SET(column)   ", " #column " = excluded." #column

#define INSERT_ROW                                                                                 \
    "INSERT INTO case_now (" LISTED ", case_id, height" OTHERS(NAME) ")"                           \
    " VALUES (" LISTED_VALUES ", ?, ?" OTHERS(VALUE) ")"                                           \
    " ON CONFLICT (case_id) DO UPDATE SET height = excluded.height" OTHERS(SET)

static const char insert_row[] = INSERT_ROW UNLESS_NEWER;
static const char insert_unindexed[] = INSERT_ROW SET(party) AFTER_PARTY(SET) UNLESS_NEWER;
/* clang-format on */

/* `row` begins with the listed columns, the id and the height. */
static void put_listed(struct tl_casebook *book, const struct tl_cell *row)
{
    struct tl_cell cells[2u * LISTED_COUNT + 2u];

    for (size_t i = 0; i < TL_COUNT(cells); i++)
        cells[i] = row[i % (LISTED_COUNT + 2u)];
    TL_BOOK_RUN(book,
                "UPDATE case_now SET (" LISTED ") = (" LISTED_VALUES ") WHERE case_id = ? AND"
                " height = ? AND (" LISTED ") IS DISTINCT FROM (" LISTED_VALUES ")",
                cells);
}

/* The host's node has every debt of its clients, but the host has a part only in those that a
 * member would have placed with it. */
static bool is_unplaced(struct tl_casebook *book, const struct tl_case *c)
{
    return tl_is_guest(c->owner) && c->placement == TL_PLACEMENT_NONE && book->client != NULL &&
           ((tl_tradeline_parties(c) | tl_mandate_parties(c)) & tl_host_bit(c->owner)) == 0 &&
           tl_bytes_eq(tl_book_member(book, tl_host_of(c->owner)).bytes,
                       tl_bytes_str(tl_client_config(book->client)->key->member));
}

void tl_book_put_row(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c,
                     struct tl_bytes record, uint64_t height)
{
    const struct strategy strategy = strategy_of(book, c);
    const bool unplaced = is_unplaced(book, c);
    char day[5][11];
    const struct tl_cell due_on = tl_book_date_cell(day[0], c->due_on);
    const struct tl_cell cells[] = {tl_cell_int(!unplaced),
                                    tl_cell_int(c->undone),
                                    tl_cell_int(tl_case_ended(c)),
                                    tl_cell_text(tl_name_of(&tl_stage_names, c->stage)),
                                    tl_book_member(book, c->holder),
                                    tl_cell_int(c->currency),
                                    tl_cell_text(strategy.name),
                                    tl_cell_int(tl_case_owed(c, book->closed_on)),
                                    tl_cell_int(days_late(c, book->closed_on)),
                                    *id,
                                    tl_cell_int((int64_t)height),
                                    tl_cell_int(c->leaves),
                                    tl_cell_blob(record),
                                    tl_cell_text(tl_name_of(&tl_debt_class_names, c->debt_class)),
                                    tl_cell_bytes(c->product),
                                    tl_cell_bytes(c->jurisdiction),
                                    tl_book_member(book, c->owner),
                                    tl_cell_text(tl_name_of(&tl_placement_names, c->placement)),
                                    tl_book_date_cell(day[1], c->opened_on),
                                    due_on,
                                    tl_cell_int(c->charged_off),
                                    tl_cell_int(c->principal_minor),
                                    tl_cell_int(c->paid_minor),
                                    tl_cell_text(tl_name_of(&tl_deal_names, c->deal)),
                                    tl_book_date_cell(day[2], c->promise_on),
                                    tl_book_date_cell(day[3], c->next_due),
                                    tl_cell_text(strategy.segment),
                                    tl_cell_int(c->disputes_opened),
                                    tl_cell_int(c->violations),
                                    tl_cell_int(charged(c, book->closed_on)),
                                    tl_book_date_cell(day[4], book->closed_on),
                                    c->due_on == TL_DATE_NONE ? due_on : tl_cell_int(c->due_on),
                                    tl_cell_int(c->credit_minor + c->unapplied_minor),
                                    tl_cell_int(c->unexplained_minor),
                                    tl_cell_int(unplaced)};

    TL_BOOK_RUN(book, book->unindexed ? insert_unindexed : insert_row, cells);
    if (!book->unindexed)
        put_listed(book, cells);
}

void tl_book_put_count(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    char counted[11];
    const struct tl_cell cells[] = {
        tl_cell_int(tl_case_owed(c, book->closed_on)), tl_cell_int(days_late(c, book->closed_on)),
        tl_cell_int(charged(c, book->closed_on)), tl_book_date_cell(counted, book->closed_on), *id};

    TL_BOOK_RUN(book,
                "UPDATE case_now SET owed_minor = ?, days_past_due = ?, charged_minor = ?,"
                " counted_on = ? WHERE case_id = ?",
                cells);
}

/* ---- with a page ---- */

static void put_record(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c,
                       struct tl_bytes record)
{
    const struct tl_cell cells[] = {*id, tl_cell_int((int64_t)book->height), tl_cell_int(c->leaves),
                                    tl_cell_blob(record)};

    TL_BOOK_RUN(
        book,
        "INSERT INTO case_now (case_id, party, height, leaves, record) VALUES (?, 1, ?, ?,"
        " ?) ON CONFLICT (case_id) DO UPDATE SET party = 1, unplaced = 0, height = excluded.height,"
        " leaves = excluded.leaves, record = excluded.record, counted_on = NULL" UNLESS_NEWER,
        cells);
}

static void put_gone(struct tl_casebook *book, const struct tl_cell *id)
{
    const struct tl_cell cells[] = {*id, tl_cell_int((int64_t)book->height)};

    TL_BOOK_RUN(
        book,
        "INSERT INTO case_now (case_id, party, height) VALUES (?, 0, ?) ON CONFLICT"
        " (case_id) DO UPDATE SET party = 0, unplaced = 0, height = excluded.height" UNLESS_NEWER,
        cells);
}

/* Empty: it is the member's no more. */
uint64_t tl_book_put_case(struct tl_casebook *book, const struct tl_case_item *item)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell id;
    struct tl_case c;

    if (tl_book_had_record(book, item))
        return 0;
    tl_hex(hex, tl_bytes(item->case_id.b, sizeof item->case_id.b));
    id = tl_cell_text(hex);
    if (item->value.len == 0) {
        put_gone(book, &id);
        return UINT64_MAX;
    }
    if (tl_case_decode(&c, item->value) != TL_OK) {
        tl_book_unreadable(book, "case", hex);
        return 0;
    }
    if (tl_book_policy_known(book, &c.policy)) {
        tl_book_put_row(book, &id, &c, item->value, book->height);
        if (book->height >= book->stored.height) /* no stored row is newer, so this one is in */
            (void)tl_book_had_currency(book, &item->case_id);
    } else {
        put_record(book, &id, &c, item->value);
    }
    tl_book_pend(book, TL_BOOK_COUNT, &item->case_id);
    return c.last_leaf + 1u;
}

void tl_book_put_currency(struct tl_casebook *book, const struct tl_cell *id, uint16_t currency)
{
    const struct tl_cell cells[] = {*id, tl_cell_int(currency)};
    struct tl_id case_id;

    if (id->kind == TL_CELL_TEXT &&
        tl_unhex(case_id.b, sizeof case_id.b, (const char *)id->bytes.ptr) &&
        tl_book_had_currency(book, &case_id))
        return;
    TL_BOOK_RUN(book,
                "INSERT INTO case_now (case_id, party, currency) VALUES (?, 0, ?) ON CONFLICT"
                " (case_id) DO UPDATE SET currency = excluded.currency WHERE case_now.currency IS"
                " NULL",
                cells);
}

const struct tl_table tl_table_case = {
    /* `party`: 0 once it is the member's no more.  owed_minor and days_past_due are as of the last
     * day that is over.  next_on: when a rule looks at it again.  credit_minor: overpaid money too.
     * unplaced: `party` is 0, but the row is current, because the owner is a client of the member.
     */
    .tables = "CREATE TABLE case_now (case_id TEXT PRIMARY KEY, party INTEGER NOT NULL, height"
              " INTEGER, leaves INTEGER, ended INTEGER, stage TEXT, currency INTEGER, debt_class"
              " TEXT, product TEXT, jurisdiction TEXT, owner TEXT, holder TEXT, placement TEXT,"
              " opened_on TEXT, due_on TEXT, charged_off INTEGER, owed_minor INTEGER,"
              " principal_minor INTEGER, paid_minor INTEGER, days_past_due INTEGER, deal TEXT,"
              " promise_on TEXT, next_on TEXT, strategy TEXT, segment TEXT, charged_minor INTEGER,"
              " disputes INTEGER, violations INTEGER, counted_on TEXT, record BLOB, due_day"
              " INTEGER, credit_minor INTEGER, unexplained_minor INTEGER, undone INTEGER,"
              " unplaced INTEGER NOT NULL DEFAULT 0);"};
