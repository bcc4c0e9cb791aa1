/* Table promise: promises to pay, settlements and payment plans, and what became of them. */
#include "table.h"

enum what { MADE, ACCEPTED, KEPT, BROKEN, ENDED };

static const struct event {
    const char *type;
    const char *kind;
    enum what what;
    const char *amount; /* fields that say for how much */
    const char *more;
} events[] = {
    {"PROMISE_TO_PAY", "promise", MADE, "amount_minor", NULL},
    {"PROMISE_KEPT", "promise", KEPT, NULL, NULL},
    {"PROMISE_BROKEN", "promise", BROKEN, NULL, NULL},
    {"SETTLEMENT_OFFER", "settlement", MADE, "amount_minor", NULL},
    {"SETTLEMENT_TERMS", "settlement", MADE, "amount_minor", NULL}, /* of one offered in parts */
    {"SETTLEMENT_ACCEPT", "settlement", ACCEPTED, NULL, NULL},
    {"SETTLEMENT_COMPLETED", "settlement", KEPT, NULL, NULL},
    {"SETTLEMENT_VOID", "settlement", BROKEN, NULL, NULL},
    {"PLAN_OFFER", "plan", MADE, "amount_minor", NULL},
    {"PLAN_TERMS", "plan", MADE, "principal_minor", "interest_minor"}, /* of one with interest */
    {"PLAN_ACCEPT", "plan", ACCEPTED, NULL, NULL},
    {"PLAN_COMPLETED", "plan", KEPT, NULL, NULL},
    {"PLAN_BROKEN", "plan", BROKEN, NULL, NULL},
    {"PLAN_END", "plan", ENDED, NULL, NULL},
    /* A choice from the menu is several events, in this order. */
    {"SETTLEMENT_CHOSEN", "settlement", MADE, "amount_minor", NULL},
    {"SETTLEMENT_CHOSEN", "settlement", ACCEPTED, NULL, NULL},
    {"PLAN_CHOSEN", "plan", MADE, "total_minor", NULL},
    {"PLAN_CHOSEN", "plan", ACCEPTED, NULL, NULL},
    {"PLAN_CUSTOM", "plan", MADE, "total_minor", NULL},
    {"PLAN_CUSTOM", "plan", ACCEPTED, NULL, NULL},
    {"PLAN_CHANGE", "plan", ENDED, NULL, NULL},
    {"PLAN_CHANGE", "plan", MADE, "total_minor", NULL},
    {"PLAN_CHANGE", "plan", ACCEPTED, NULL, NULL},
};

static void make(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                 const struct event *event)
{
    const struct tl_cell before[] = {leaf->case_id, tl_cell_text(event->kind)};
    int64_t parts = tl_book_type_is(leaf, "PLAN_OFFER") ? tl_json_get_int(leaf->body, "parts") : 1;
    int64_t amount = tl_json_get_int(leaf->body, event->amount) * parts;
    const struct tl_cell cells[] = {
        leaf->leaf,
        leaf->case_id,
        tl_cell_text(event->kind),
        leaf->author,
        leaf->date,
        tl_cell_int(amount + (event->more == NULL ? 0 : tl_json_get_int(leaf->body, event->more))),
        tl_book_word(leaf->body, "pay_by_on")};

    TL_BOOK_RUN(book,
                "UPDATE promise SET latest = 0 WHERE case_id = ? AND kind = ? AND latest <> 0",
                before);
    TL_BOOK_RUN(book,
                "INSERT INTO promise (leaf, case_id, kind, party, made_on, amount_minor, pay_by_on,"
                " latest) VALUES (?, ?, ?, ?, ?, ?, ?, 1)",
                cells);
}

static void end(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                const struct event *event)
{
    const struct tl_cell cells[] = {leaf->date,
                                    event->what == ENDED
                                        ? (struct tl_cell){.kind = TL_CELL_NONE}
                                        : tl_cell_text(event->what == KEPT ? "kept" : "broken"),
                                    leaf->case_id, tl_cell_text(event->kind)};

    TL_BOOK_RUN(book,
                "UPDATE promise SET ended_on = ?, outcome = ? WHERE case_id = ? AND kind = ? AND"
                " latest <> 0",
                cells);
}

static void accept(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                   const struct event *event)
{
    const struct tl_cell cells[] = {leaf->date, leaf->case_id, tl_cell_text(event->kind)};

    TL_BOOK_RUN(book,
                "UPDATE promise SET accepted_on = ? WHERE case_id = ? AND kind = ? AND latest <> 0",
                cells);
}

/* A debt that is over before the day of the promise ends with it: the contract has no promise left
 * to judge then.  It was kept if as much was paid. */
static void end_with_debt(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->date, leaf->case_id};
    const char *to = tl_json_get_chars(leaf->body, "to");
    uint8_t stage;

    if (to == NULL || !tl_name_find(&tl_stage_names, tl_bytes_str(to), &stage) ||
        stage < TL_STAGE_PAID)
        return;
    TL_BOOK_RUN(book,
                "UPDATE promise SET ended_on = ?, outcome = CASE WHEN amount_minor <= (SELECT"
                " coalesce(sum(p.amount_minor), 0) FROM payment p WHERE p.case_id = promise.case_id"
                " AND p.leaf > promise.leaf) THEN 'kept' END WHERE case_id = ? AND kind = 'promise'"
                " AND latest <> 0 AND ended_on IS NULL",
                cells);
}

/* A debtor with a plan may still pay the offer that it replaced. */
static void end_with_settlement(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->date, leaf->case_id};

    TL_BOOK_RUN(
        book,
        "UPDATE promise SET ended_on = ? WHERE case_id = ? AND kind = 'plan' AND latest <> 0"
        " AND accepted_on IS NOT NULL AND ended_on IS NULL",
        cells);
}

/* The reason of a PLAN_END can name a promise or a settlement instead. */
static struct event ending_of(const struct tl_book_leaf *leaf, struct event event)
{
    if (tl_json_has_str(leaf->body, "reason", "promise_withdrawn"))
        event.kind = "promise";
    else if (tl_json_has_str(leaf->body, "reason", "settlement_withdrawn"))
        event.kind = "settlement";
    return event;
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (leaf->is_void)
        return;
    if (tl_book_type_is(leaf, "STAGE_CHANGED"))
        end_with_debt(book, leaf);
    if (tl_book_type_is(leaf, "SETTLEMENT_COMPLETED"))
        end_with_settlement(book, leaf);
    for (size_t i = 0; i < TL_COUNT(events); i++) {
        struct event event;

        if (!tl_book_type_is(leaf, events[i].type))
            continue;
        event = events[i].what == ENDED ? ending_of(leaf, events[i]) : events[i];
        if (event.what == MADE)
            make(book, leaf, &event);
        else if (event.what == ACCEPTED)
            accept(book, leaf, &event);
        else
            end(book, leaf, &event);
    }
}

/* A late payment can keep a promise that a newer one has followed, which no decision names. */
static void settle(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
#define BROKEN_ONES " FROM promise WHERE case_id = ? AND kind = 'promise' AND outcome = 'broken'"
    const struct tl_cell cells[] = {*case_id, *case_id};

    if (c->promises > 1 &&
        tl_db_number(book->db, "SELECT count(*)" BROKEN_ONES, case_id, 1, 0) > c->promises_broken)
        TL_BOOK_RUN(
            book,
            "UPDATE promise SET outcome = 'kept' WHERE leaf IN (SELECT leaf" BROKEN_ONES
            " AND latest = 0 AND amount_minor <= (SELECT -sum(p.amount_minor) FROM posting p"
            " WHERE p.case_id = ? AND p.kind IN ('payment', 'returned_payment', 'unexplained') AND "
            "p.date >="
            " promise.made_on AND p.date <= promise.ended_on))",
            cells);
#undef BROKEN_ONES
}

const struct tl_table tl_table_promise = {
    /* party: who took the promise, or made the offer.  latest: of its kind on its case. */
    .tables = "CREATE TABLE promise (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, kind TEXT NOT"
              " NULL, party TEXT, made_on TEXT NOT NULL, amount_minor INTEGER NOT NULL, pay_by_on"
              " TEXT, accepted_on TEXT, ended_on TEXT, outcome TEXT, latest INTEGER NOT NULL);"
              "CREATE INDEX promise_of_case ON promise (case_id);",
    .forget = "DELETE FROM promise WHERE case_id = ?",
    .of_debt = true,
    .put = put,
    .settle = settle};
