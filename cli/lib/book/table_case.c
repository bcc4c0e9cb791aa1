/* Table case_now: each case as it is.
 *
 * With a page come the records; what is read out of them waits until the book is level with the
 * ledger (count.c).  counted_on is NULL until then. */
#include "policies.h"
#include "rows.h"
#include "schema.h"

#include "tl/policy.h"

#include "base/mem.h"

#include <stdio.h>
#include <string.h>

#define COUNT(cells) (sizeof(cells) / sizeof(cells)[0])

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

/* ---- with a page ---- */

/* Who follows the same book by another node may be behind, and takes nothing back. */
#define UNLESS_NEWER " WHERE case_now.height IS NULL OR excluded.height >= case_now.height"

static void put_record(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c,
                       struct tl_bytes record)
{
    const struct tl_cell cells[] = {*id, tl_cell_int((int64_t)book->height), tl_cell_int(c->leaves),
                                    tl_cell_blob(record)};

    TL_BOOK_RUN(
        book,
        "INSERT INTO case_now (case_id, party, height, leaves, record) VALUES (?, 1, ?, ?,"
        " ?) ON CONFLICT (case_id) DO UPDATE SET party = 1, height = excluded.height,"
        " leaves = excluded.leaves, record = excluded.record, counted_on = NULL" UNLESS_NEWER,
        cells);
}

/* Each page has the cases that its leaves touched as they are now: who reads years at once gets the
 * same record with most of them.  The last seen of each place is known by its hash. */
#define PLACES (1u << 18)

struct tl_book_records {
    struct {
        struct tl_id id;
        uint64_t hash;
    } place[PLACES];
    struct tl_id with_currency[PLACES];
};

void tl_book_much(struct tl_casebook *book, bool much)
{
    if (much == (book->records != NULL))
        return;
    tl_db_much(book->db, much);
    if (much) {
        book->records = tl_mem_new(1, sizeof *book->records);
    } else {
        tl_mem_free(book->records);
        book->records = NULL;
    }
}

/* FNV-1a, eight bytes at a time. */
static uint64_t hash_of(struct tl_bytes bytes)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325) ^ bytes.len;
    uint64_t part;

    for (size_t i = 0; i < bytes.len; i += sizeof part) {
        size_t len = bytes.len - i < sizeof part ? bytes.len - i : sizeof part;

        part = 0;
        memcpy(&part, bytes.ptr + i, len);
        hash = (hash ^ part) * UINT64_C(0x100000001b3);
        hash ^= hash >> 32;
    }
    return hash;
}

static bool is_there(struct tl_casebook *book, const struct tl_case_item *item)
{
    uint64_t hash = hash_of(item->value);
    uint32_t place = tl_get_u32be(item->case_id.b) % PLACES;

    if (book->records == NULL)
        return false;
    if (book->records->place[place].hash == hash &&
        memcmp(book->records->place[place].id.b, item->case_id.b, TL_ID_BYTES) == 0)
        return true;
    book->records->place[place].hash = hash;
    book->records->place[place].id = item->case_id;
    return false;
}

static void put_gone(struct tl_casebook *book, const struct tl_cell *id)
{
    const struct tl_cell cells[] = {*id, tl_cell_int((int64_t)book->height)};

    TL_BOOK_RUN(book,
                "INSERT INTO case_now (case_id, party, height) VALUES (?, 0, ?) ON CONFLICT"
                " (case_id) DO UPDATE SET party = 0, height = excluded.height" UNLESS_NEWER,
                cells);
}

/* Empty: it is the member's no more. */
void tl_book_put_case(struct tl_casebook *book, const struct tl_case_item *item)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell id;
    struct tl_case c;

    if (is_there(book, item))
        return;
    tl_hex(hex, tl_bytes(item->case_id.b, sizeof item->case_id.b));
    id = tl_cell_text(hex);
    if (item->value.len == 0)
        put_gone(book, &id);
    else if (tl_case_decode(&c, item->value) == TL_OK)
        put_record(book, &id, &c, item->value);
    else
        tl_book_unreadable(book, "case", hex);
}

/* False the first time it is asked of a case, and whenever that is forgotten. */
static bool has_currency(struct tl_casebook *book, const struct tl_cell *hex)
{
    struct tl_id *place;
    struct tl_id id;

    if (book->records == NULL || hex->kind != TL_CELL_TEXT ||
        !tl_unhex(id.b, sizeof id.b, (const char *)hex->bytes.ptr))
        return false;
    place = &book->records->with_currency[tl_get_u32be(id.b) % PLACES];
    if (memcmp(place->b, id.b, sizeof id.b) == 0)
        return true;
    *place = id;
    return false;
}

void tl_book_put_currency(struct tl_casebook *book, const struct tl_cell *id, uint16_t currency)
{
    const struct tl_cell cells[] = {*id, tl_cell_int(currency)};

    if (has_currency(book, id))
        return;
    TL_BOOK_RUN(book,
                "INSERT INTO case_now (case_id, party, currency) VALUES (?, 0, ?) ON CONFLICT"
                " (case_id) DO UPDATE SET currency = excluded.currency WHERE case_now.currency IS"
                " NULL",
                cells);
}

/* ---- level with the ledger ---- */

struct strategy {
    char name[TL_POLICY_NAME_MAX + 16];
    char segment[24];
};

/* The policy and its version; and the band of the score, if the case has one. */
static struct strategy strategy_of(struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);
    struct strategy out;

    (void)snprintf(out.name, sizeof out.name, "%.*s@%u", (int)c->policy_name.len,
                   (const char *)c->policy_name.ptr, policy != NULL ? policy->version : 0);
    if (c->scored_on == TL_DATE_NONE)
        (void)snprintf(out.segment, sizeof out.segment, "not scored");
    else
        (void)snprintf(out.segment, sizeof out.segment, "band %u", c->band);
    return out;
}

void tl_book_put_credit(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    const struct tl_cell cells[] = {c->due_on == TL_DATE_NONE ? tl_cell_text(NULL)
                                                              : tl_cell_int(c->due_on),
                                    tl_cell_int(c->credit_minor + c->unapplied_minor),
                                    tl_cell_int(c->unexplained_minor), tl_cell_int(c->undone), *id};

    TL_BOOK_RUN(book,
                "UPDATE case_now SET due_day = ?, credit_minor = ?, unexplained_minor = ?, undone ="
                " ? WHERE case_id = ?",
                cells);
}

static void put_case(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    const struct strategy strategy = strategy_of(book, c);
    char opened[11];
    char due[11];
    char promise[11];
    char next[11];
    char counted[11];
    const struct tl_cell cells[] = {tl_cell_int(tl_case_ended(c)),
                                    tl_cell_text(tl_name_of(&tl_stage_names, c->stage)),
                                    tl_cell_int(c->currency),
                                    tl_cell_text(tl_name_of(&tl_debt_class_names, c->debt_class)),
                                    tl_cell_bytes(c->product),
                                    tl_cell_bytes(c->jurisdiction),
                                    tl_book_member(book, c->owner),
                                    tl_book_member(book, c->holder),
                                    tl_cell_text(tl_name_of(&tl_placement_names, c->placement)),
                                    tl_book_date_cell(opened, c->opened_on),
                                    tl_book_date_cell(due, c->due_on),
                                    tl_cell_int(c->charged_off),
                                    tl_cell_int(c->principal_minor),
                                    tl_cell_int(c->paid_minor),
                                    tl_cell_text(tl_name_of(&tl_deal_names, c->deal)),
                                    tl_book_date_cell(promise, c->promise_on),
                                    tl_book_date_cell(next, c->next_due),
                                    tl_cell_text(strategy.name),
                                    tl_cell_text(strategy.segment),
                                    tl_cell_int(c->disputes_opened),
                                    tl_cell_int(c->violations),
                                    tl_cell_int(tl_case_owed(c, book->closed_on)),
                                    tl_cell_int(days_late(c, book->closed_on)),
                                    tl_cell_int(charged(c, book->closed_on)),
                                    tl_book_date_cell(counted, book->closed_on),
                                    *id};

    TL_BOOK_RUN(
        book,
        "UPDATE case_now SET ended = ?, stage = ?, currency = ?, debt_class = ?, product ="
        " ?, jurisdiction = ?, owner = ?, holder = ?, placement = ?, opened_on = ?, due_on"
        " = ?, charged_off = ?, principal_minor = ?, paid_minor = ?, deal = ?, promise_on"
        " = ?, next_on = ?, strategy = ?, segment = ?, disputes = ?, violations = ?,"
        " owed_minor = ?, days_past_due = ?, charged_minor = ?, counted_on = ? WHERE case_id"
        " = ?",
        cells);
    tl_book_put_credit(book, id, c);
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

const struct tl_table tl_table_case = {
    /* `party`: 0 once it is the member's no more.  owed_minor and days_past_due are as of the last
     * day that is over.  next_on: when a rule looks at it again.  credit_minor: overpaid money too.
     */
    .stand = put_case,
    .tables = "CREATE TABLE case_now (case_id TEXT PRIMARY KEY, party INTEGER NOT NULL, height"
              " INTEGER, leaves INTEGER, ended INTEGER, stage TEXT, currency INTEGER, debt_class"
              " TEXT, product TEXT, jurisdiction TEXT, owner TEXT, holder TEXT, placement TEXT,"
              " opened_on TEXT, due_on TEXT, charged_off INTEGER, owed_minor INTEGER,"
              " principal_minor INTEGER, paid_minor INTEGER, days_past_due INTEGER, deal TEXT,"
              " promise_on TEXT, next_on TEXT, strategy TEXT, segment TEXT, charged_minor INTEGER,"
              " disputes INTEGER, violations INTEGER, counted_on TEXT, record BLOB, due_day"
              " INTEGER, credit_minor INTEGER, unexplained_minor INTEGER, undone INTEGER);"
              "CREATE INDEX case_next ON case_now (next_on) WHERE party <> 0;"
              "CREATE INDEX case_changed ON case_now (case_id) WHERE party <> 0 AND counted_on IS"
              " NULL;"};
