/* Joins the closed months with the ledger: what differs about them becomes a later line. */
#include "daybook.h"

#include "closed.h"
#include "postings.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/entry.h"

enum tl_status tl_daybook_open_on(struct tl_daybook *daybook, struct tl_workspace *ws,
                                  struct tl_casebook *book, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_records(ws, &daybook->records, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read which months are closed");
    daybook->book = book;
    daybook->closed_through = tl_closed_through(daybook->records);
    return tl_daybook_status(daybook, why);
}

enum tl_status tl_daybook_open(struct tl_daybook *daybook, struct tl_workspace *ws,
                               struct tl_why *why)
{
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    return status == TL_OK ? tl_daybook_open_on(daybook, ws, book, why) : status;
}

enum tl_status tl_daybook_status(const struct tl_daybook *daybook, struct tl_why *why)
{
    const enum tl_status status = tl_databases_status(daybook->book, daybook->records->db, why);
    return status;
}

bool tl_daybook_has_closed(const struct tl_daybook *daybook)
{
    return daybook->closed_through >= TL_DATE_MIN;
}

/* What the closed months say about one posting, in all. */
struct stored {
    int64_t leaf;
    uint64_t posting; /* a hash of what tells one leaf's postings apart */
    int64_t place;    /* of its last line */
    int64_t amount_minor;
    int64_t fee_minor;
    uint64_t match; /* a hash of that line's deposit and routes */
    bool found;     /* on the ledger */
};

struct walk {
    const struct tl_daybook *daybook;
    const struct tl_daybook_query *query;
    tl_daybook_visit *visit;
    void *host;
    bool compares;
    struct stored *stored;
    size_t count;
    size_t cap;
    const struct stored *gone;
};

static uint64_t and_text(uint64_t hash, const char *text)
{
    return tl_fnv(hash, tl_bytes(text, strlen(text) + 1u));
}

static struct stored stored_of(const struct tl_daybook_line *line, int64_t place)
{
    const uint64_t numbers = (uint64_t)(uint32_t)line->dated << 1 | (line->offset ? 1u : 0u);
    const uint64_t names = and_text(and_text(TL_FNV_START, line->case_id), line->posting);

    return (struct stored){.leaf = line->leaf,
                           .posting = names ^ numbers,
                           .place = place,
                           .amount_minor = line->amount_minor,
                           .fee_minor = line->fee_minor,
                           .match = and_text(and_text(TL_FNV_START, line->deposit), line->routes)};
}

TL_ORDER(by_posting, struct stored, TL_ASC(leaf), TL_ASC(posting));

static void show(const struct walk *w, const struct tl_daybook_line *line)
{
    if (line->day >= w->query->since && line->day <= w->query->until)
        w->visit(w->host, line);
}

static void take_closed(void *host, const struct tl_daybook_line *line, int64_t place)
{
    struct walk *w = host;

    show(w, line);
    if (!w->compares)
        return;
    TL_APPEND(w->stored, w->count, w->cap, stored_of(line, place));
}

/* A posting has several lines once a correction of it is in a closed month too. */
static void sum_stored(struct walk *w)
{
    size_t last = 0;

    if (w->count == 0)
        return;
    TL_SORT(w->stored, w->count, by_posting);
    for (size_t i = 1; i < w->count; i++) {
        struct stored *sum = &w->stored[last];
        const struct stored *next = &w->stored[i];

        if (by_posting(sum, next) != 0) {
            w->stored[++last] = *next;
            continue;
        }
        sum->amount_minor += next->amount_minor;
        sum->fee_minor += next->fee_minor;
        if (next->place > sum->place) {
            sum->place = next->place;
            sum->match = next->match;
        }
    }
    w->count = last + 1u;
}

static void show_late(const struct walk *w, struct tl_daybook_line *line, int32_t learned_on)
{
    const int32_t first_open = w->daybook->closed_through + 1;

    line->day = learned_on != TL_DATE_NONE && learned_on > first_open ? learned_on : first_open;
    show(w, line);
}

static int32_t last_change(const struct walk *w, const struct tl_daybook_line *line)
{
    return tl_postings_recorded_on(w->daybook->book, line->case_id, -1);
}

static void show_difference(const struct walk *w, struct tl_daybook_line line,
                            const struct stored *was, int32_t seen_on)
{
    const bool same_match = stored_of(&line, 0).match == was->match;

    line.amount_minor -= was->amount_minor;
    line.fee_minor -= was->fee_minor;
    if (line.amount_minor != 0) {
        line.change = TL_DAYBOOK_AMOUNT;
        show_late(w, &line, last_change(w, &line));
    } else if (line.fee_minor != 0 || !same_match) {
        line.change = line.fee_minor != 0 ? TL_DAYBOOK_FEE : TL_DAYBOOK_MATCH;
        show_late(w, &line, seen_on);
    }
}

/* A closed month keeps a credited deduction as forgiven, if that is how it stored it. */
static struct stored *stored_like(const struct walk *w, const struct tl_daybook_line *line)
{
    struct stored now = stored_of(line, 0);
    struct stored *was = TL_FIND(w->stored, w->count, by_posting, &now);
    struct tl_daybook_line forgiven = *line;

    if (was != NULL)
        return was;
    forgiven.posting = "forgiven";
    now = stored_of(&forgiven, 0);
    return TL_FIND(w->stored, w->count, by_posting, &now);
}

static void take_posting(void *host, const struct tl_daybook_line *line, int32_t seen_on)
{
    struct walk *w = host;
    struct tl_daybook_line late = *line;
    struct stored *was;

    if (line->dated > w->daybook->closed_through) {
        show(w, line);
        return;
    }
    was = stored_like(w, line);
    if (was != NULL) {
        was->found = true;
        show_difference(w, late, was, seen_on);
        return;
    }
    show_late(
        w, &late,
        tl_postings_recorded_on(w->daybook->book, line->case_id, line->offset ? -1 : line->leaf));
}

/* The ledger forgets the postings of an invoice that is undone. */
static void take_gone(void *host, const struct tl_daybook_line *line, int64_t place)
{
    const struct walk *w = host;
    struct tl_daybook_line late = *line;

    (void)place;
    /* A query for money alone does not read the credit note that such a deduction is now. */
    if (w->query->money && strcmp(line->posting, "forgiven") == 0 &&
        tl_db_number(w->daybook->book->db,
                     "SELECT 1 FROM posting WHERE leaf = ? AND ref IS NULL AND kind IN"
                     " ('credit_note', 'correction')",
                     TL_VALUES(line->leaf), 0) != 0)
        return;
    late.change = TL_DAYBOOK_AMOUNT;
    late.amount_minor = -w->gone->amount_minor;
    late.fee_minor = -w->gone->fee_minor;
    if (tl_postings_left(w->daybook->book, line->case_id))
        late.kind = TL_DAYBOOK_TRANSFER;
    show_late(w, &late, last_change(w, line));
}

void tl_daybook_each(const struct tl_daybook *daybook, const struct tl_daybook_query *query,
                     tl_daybook_visit *visit, void *host)
{
    struct walk w = {.daybook = daybook,
                     .query = query,
                     .visit = visit,
                     .host = host,
                     .compares = query->until > daybook->closed_through};
    const struct tl_daybook_query all_closed = {TL_DATE_MIN, daybook->closed_through, query->money};

    tl_closed_each(daybook->records, w.compares ? &all_closed : query, take_closed, &w);
    if (!w.compares)
        return;
    sum_stored(&w);
    tl_postings_each(daybook, query, take_posting, &w);
    for (size_t i = 0; i < w.count; i++) {
        w.gone = &w.stored[i];
        if (!w.gone->found && (w.gone->amount_minor != 0 || w.gone->fee_minor != 0))
            tl_closed_at(daybook->records, w.gone->place, take_gone, &w);
    }
    tl_mem_free(w.stored);
}
