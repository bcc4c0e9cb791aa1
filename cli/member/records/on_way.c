/* Finds the money that is on its way. */
#define _POSIX_C_SOURCE 200809L /* nanosleep */
#include "on_way.h"

#include "labels.h"

#include "base/moment.h"
#include "base/today.h"
#include "tables/stored_numbers.h"

#include "tl/case.h"
#include "tl/check.h"
#include "tl/json.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define PAGE_S   (3600 + 900)         /* a page's hour, and time to fetch a missed event */
#define CHARGE_S (INT64_C(23) * 3600) /* then staff get a note about it */
#define LOOK_MS  100

/* Each query gives the case, the id, the amount and the start, in two parts: a condition on the
 * case may go between them. */
#define SHARES                                                                                     \
    "SELECT s.case_id, c.id, s.amount_minor, c.made_s FROM card_checkout c JOIN card_share s ON"   \
    " s.checkout = c.id WHERE c.state < " SQL_COURSE_EXPIRED " AND "

/* What the ledger lacks of a checkout fills its shares in order, and the last takes the rest. */
#define ROOM(share)                                                                                \
    share ".amount_minor - coalesce((SELECT sum(CASE WHEN e.type = 3010 THEN e.amount_minor ELSE"  \
          " -e.amount_minor END) FROM card_entry e WHERE e.checkout = c.id AND e.place = " share   \
          ".place AND e.outcome <> 3), 0)"
/* clang-format off */
#define HELD                                                                                       \
    "SELECT case_id, id, CAST(CASE WHEN later > 0 AND room < lack THEN room ELSE lack END AS"      \
    " BIGINT), made_s FROM (SELECT s.case_id, c.id, c.made_s, " ROOM("s") " AS room,"              \
    " c.paid_minor - c.refunded_minor - c.charged_back_minor - c.closed_minor - c.posted_minor -"  \
    " coalesce((SELECT sum(" ROOM("b") ") FROM card_share b WHERE b.checkout = c.id AND"           \
    " b.place < s.place), 0) AS lack, (SELECT count(*) FROM card_share b WHERE b.checkout = c.id"  \
    " AND b.place > s.place) AS later FROM card_checkout c JOIN card_share s ON s.checkout = c.id" \
    " WHERE (c.due <> c.done OR c.again_s > 0) AND c.state = " SQL_COURSE_PAID
/* clang-format on */
static_assert(TL_ENTRY_PAYMENT == 3010, "ROOM has this number");

static const struct source {
    const char *sql;
    const char *end;
    int64_t recent_s; /* not 0: the query takes the time so long ago */
} sources[TL_ON_WAY_KINDS] = {
    [TL_ON_WAY_PAGE] = {SHARES "c.state = " SQL_COURSE_OPEN
                               " AND c.due = c.done AND c.made_s > ? AND c.id IN (SELECT"
                               " checkout FROM card_page WHERE session <> '')",
                        "", PAGE_S},
    [TL_ON_WAY_PENDING] = {SHARES "c.state = " SQL_COURSE_PENDING, "", 0},
    [TL_ON_WAY_CHARGE] = {SHARES "c.state = " SQL_COURSE_OPEN
                                 " AND (c.due <> c.done OR (c.automatic = 1 AND"
                                 " c.made_s > ?))",
                          "", CHARGE_S},
    [TL_ON_WAY_HELD] = {HELD, ") t", 0},
    [TL_ON_WAY_DEBIT] = {"SELECT s.case_id, s.id, s.amount_minor, f.made_on FROM debit s JOIN"
                         " debit_file f ON f.name = s.file WHERE s.state = " SQL_DEBIT_SENT
                         " AND (s.posted = 0 OR"
                         " s.synced <> s.version)",
                         "", 0},
    /* One that may be a payment on the ledger, or a decrease in a list, is most likely in the
     * balance already. */
    [TL_ON_WAY_RECEIPT] = {"SELECT s.case_id, e.id, max(s.amount_minor), e.booked_on FROM"
                           " bank_entry e JOIN bank_share s ON s.entry = e.id WHERE e.state ="
                           " 'waiting' AND e.amount_minor > 0 AND s.named <> 0 AND NOT EXISTS"
                           " (SELECT 1 FROM bank_share o WHERE o.entry = e.id AND (o.payment <> ''"
                           " OR o.listed_on <> 0))",
                           " GROUP BY s.case_id, e.id, e.booked_on", 0},
    [TL_ON_WAY_BOOKS] = {"SELECT s.case_id, w.id, w.minor, 0 FROM books_on_way w CROSS JOIN"
                         " books_mirror s WHERE s.name = w.name AND s.kind = w.kind AND s.id = w.id"
                         " AND s.open_minor > 0",
                         "", 0}};

/* The books do not say when a payment began. */
static int32_t started_on(enum tl_on_way_kind kind, int64_t start)
{
    if (kind == TL_ON_WAY_BOOKS)
        return tl_today();
    return kind < TL_ON_WAY_DEBIT ? tl_moment_of(start, tl_local_offset_min(start)).date
                                  : (int32_t)start;
}

void tl_on_way_each(struct tl_records *records, const struct tl_id *case_id, uint32_t kinds,
                    const struct tl_on_way_visitor *visitor)
{
    for (enum tl_on_way_kind kind = 0; kind < TL_ON_WAY_KINDS; kind++) {
        const struct source *from = &sources[kind];
        char hex[TL_ID_TEXT_BYTES];
        struct tl_cell cells[2];
        size_t count = 0;

        if ((kinds >> kind & 1u) == 0 || records->db == NULL)
            continue;
        if (from->recent_s != 0)
            cells[count++] = tl_cell_int(tl_now_s() - from->recent_s);
        if (case_id != NULL)
            cells[count++] = tl_cell_case(hex, case_id);
        TL_TEXT(sql, "%s%s%s", from->sql, case_id != NULL ? " AND s.case_id = ?" : "", from->end);
        TL_FEW_ROWS (row, records->db, sql, cells, count) {
            char id[128];
            struct tl_on_way_item item = {.kind = kind, .id = id, .minor = row->cell[2].number};

            tl_cell_copy(id, sizeof id, &row->cell[1]);
            item.started_on = started_on(kind, row->cell[3].number);
            if (item.minor > 0 && tl_cell_to_case(&item.case_id, &row->cell[0]))
                visitor->visit(visitor->host, &item);
        }
    }
}

static void add_up(void *host, const struct tl_on_way_item *item)
{
    *(int64_t *)host += item->minor;
}

int64_t tl_on_way_minor(struct tl_records *records, const struct tl_id *case_id, uint32_t kinds)
{
    int64_t minor = 0;

    tl_on_way_each(records, case_id, kinds, &(struct tl_on_way_visitor){add_up, &minor});
    return minor;
}

/* ---- reminders ---- */

struct sums {
    struct tl_json *of_case; /* by its id */
    struct tl_json *since;   /* likewise: the day on which the first was started */
    struct tl_json *cases;
};

static void add_to_case(void *host, const struct tl_on_way_item *item)
{
    struct sums *sums = host;
    char hex[TL_ID_TEXT_BYTES];

    (void)tl_cell_case(hex, &item->case_id);
    if (tl_json_get(sums->of_case, hex) == NULL)
        tl_json_add(sums->cases, tl_json_text(tl_bytes_str(hex)));
    if (tl_json_get(sums->since, hex) == NULL ||
        item->started_on < tl_json_get_int(sums->since, hex))
        tl_json_set_int(sums->since, hex, item->started_on);
    tl_json_set_int(sums->of_case, hex, tl_json_get_int(sums->of_case, hex) + item->minor);
}

/* The cases that are covered.  *known counts those that the book has already. */
static struct tl_json *covered_of(const struct sums *sums, struct tl_db *book, int64_t *known)
{
    struct tl_json *covered = tl_json_array();

    TL_EACH_ITEM (item, sums->cases) {
        const char *hex = tl_json_chars(item);
        const struct tl_cell id = tl_cell_text(hex);
        int64_t minor = tl_json_get_int(sums->of_case, hex);
        int64_t since_on = tl_json_get_int(sums->since, hex);
        bool enough = false;

        /* An arrangement or a promise may have broken before the ledger knew of the money, which
         * then restores it. */
        TL_FIRST_ROW (row, book,
                      "SELECT record FROM case_now WHERE case_id = ? AND record IS NOT NULL", &id,
                      1) {
            struct tl_case c;
            int64_t paid;

            if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK)
                break;
            paid = minor + c.paid_minor;
            enough =
                minor >= tl_case_past_due(&c) ||
                (c.broken_deal != TL_DEAL_NONE && c.broken_deal_on >= since_on &&
                 paid - c.deal_base_minor >= c.deal_minor) ||
                (c.broken_promise_on >= since_on && paid - c.promise_base_minor >= c.promise_minor);
        }
        if (!enough)
            continue;
        tl_json_add(covered, tl_json_text(id.bytes));
        *known +=
            tl_db_number(book, "SELECT count(*) FROM money_on_way WHERE case_id = ?", &id, 1, 0);
    }
    return covered;
}

/* Debits rest on arrangements, which hold reminders anyway; and the register has its own pauses. */
void tl_on_way_copy(struct tl_records *records, struct tl_db *book)
{
    struct sums sums;
    struct tl_json *covered;
    int64_t known = 0;

    sums = (struct sums){tl_json_object(), tl_json_object(), tl_json_array()};
    tl_on_way_each(records, NULL, TL_ON_WAY_CARDS | TL_ON_WAY(BOOKS),
                   &(struct tl_on_way_visitor){add_to_case, &sums});
    covered = covered_of(&sums, book, &known);
    if (tl_db_status(records->db, NULL) == TL_OK &&
        (known != (int64_t)tl_json_count(covered) ||
         known != tl_db_number(book, "SELECT count(*) FROM money_on_way", NULL, 0, 0))) {
        tl_db_begin(book);
        tl_db_script(book, "DELETE FROM money_on_way");
        TL_EACH_ITEM (item, covered)
            tl_db_put(book, "INSERT INTO money_on_way VALUES (?) ON CONFLICT DO NOTHING",
                      TL_VALUES(tl_json_chars(item)));
        tl_db_script(book, "COMMIT");
        tl_db_rollback(book);
    }
    tl_json_free(covered);
    tl_json_free(sums.cases);
    tl_json_free(sums.since);
    tl_json_free(sums.of_case);
}

/* ---- open pages ---- */

static void take_id(void *host, const struct tl_on_way_item *item)
{
    tl_json_add(host, tl_json_text(tl_bytes_str(item->id)));
}

/* One of the states of cards/course.c: 0 is open, and 2 expired. */
static int64_t state_after_asking(struct tl_db *db, const struct tl_cell *id, int32_t *patience_ms)
{
    int64_t state;

    tl_db_begin(db);
    tl_db_put(db, "UPDATE card_page SET ending = 1 WHERE checkout = ? AND ending = 0", id, 1);
    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
    while ((state = tl_db_number(db, "SELECT state FROM card_checkout WHERE id = ?", id, 1, -1)) ==
               0 &&
           *patience_ms > 0) {
        (void)nanosleep(&(struct timespec){.tv_nsec = LOOK_MS * 1000000L}, NULL);
        *patience_ms -= LOOK_MS;
    }
    return state;
}

bool tl_on_way_close_pages(struct tl_records *records, const struct tl_id *case_id,
                           int32_t *patience_ms)
{
    struct tl_json *ids = tl_json_array();
    bool expired = true;

    tl_on_way_each(records, case_id, TL_ON_WAY(PAGE), &(struct tl_on_way_visitor){take_id, ids});
    TL_EACH_ITEM (item, ids) {
        const struct tl_cell id = tl_cell_text(tl_json_chars(item));

        expired = state_after_asking(records->db, &id, patience_ms) == 2 && expired;
    }
    tl_json_free(ids);
    return expired;
}
