/* Keeps a row of the outbox for each payment that the ledger has on a connection's invoice. */
#include "private.h"

#include "base/mem.h"
#include "records/labels.h"

#include "tl/stored_values.h"

#define NAME_TEXT (TL_EXT_REF_MAX + 1u)

const char *const tl_outbox_kinds[TL_OUT_KINDS] = {TL_OUTBOX_COLLECTED, "receipts", "typed",
                                                   "agency"};

struct paid {
    char name[NAME_TEXT];
    char receiver[NAME_TEXT];
    enum tl_route route;
    int64_t day;
    int64_t first;
    int64_t want;
    int64_t most;
};

struct charge_collector {
    struct tl_connection *connection;
    struct tl_mirror mirror;
    struct tl_casebook *book;
    const struct tl_json *writing;
    int64_t from_on;
    struct paid *paid; /* of one case */
    size_t count;
    size_t cap;
};

/* These routes never give two payments one name, but may date one otherwise after a restore. */
static bool is_named_well(enum tl_route route)
{
    return route == TL_ROUTE_CARD || route == TL_ROUTE_DEBIT || route == TL_ROUTE_BANK;
}

/* A row has a name, an amount, a day and a receiver.  What follows a card payment, such as its
 * refund or what is left after one, has the payment's name with a suffix. */
static void movement_take(struct charge_collector *g, const struct tl_db_row *row)
{
    struct paid one = {.first = row->cell[1].number, .day = row->cell[2].number};
    struct paid *at = NULL;

    tl_cell_copy(one.name, sizeof one.name, &row->cell[0]);
    tl_cell_copy(one.receiver, sizeof one.receiver, &row->cell[3]);
    one.route = tl_route_of_name(one.name);
    if (one.route == TL_ROUTE_CARD)
        one.name[strcspn(one.name, ".")] = '\0';
    for (size_t i = 0; i < g->count && at == NULL; i++)
        if (strcmp(g->paid[i].name, one.name) == 0 &&
            (is_named_well(one.route) ||
             (g->paid[i].day == one.day && strcmp(g->paid[i].receiver, one.receiver) == 0)))
            at = &g->paid[i];
    if (at == NULL && (one.first <= 0 || one.route == TL_ROUTE_BOOKS))
        return;
    if (at == NULL) {
        at = TL_APPENDED(g->paid, g->count, g->cap);
        *at = one;
    }
    at->want += one.first;
    at->most = at->want > at->most ? at->want : at->most;
}

/* A typed payment that a processor or the bank has since confirmed is theirs. */
static const char *account_of(const struct charge_collector *g, const struct tl_cell *id,
                              const struct paid *paid)
{
    unsigned routes = 1u << paid->route;
    enum tl_outbox_kind kind = TL_OUT_TYPED;

    if (paid->route == TL_ROUTES)
        TL_SIGHTINGS_WHERE (sighting, g->mirror.records->db, "case_id = ? AND payment = ?",
                            TL_VALUES(*id, paid->name))
            routes |= 1u << sighting->route;
    if (strcmp(paid->receiver, g->connection->ws->key.member) != 0)
        kind = TL_OUT_AGENCY;
    else if ((routes & (1u << TL_ROUTE_CARD | 1u << TL_ROUTE_DEBIT)) != 0)
        kind = TL_OUT_COLLECTED;
    else if ((routes & 1u << TL_ROUTE_BANK) != 0)
        kind = TL_OUT_RECEIPTS;
    else if ((routes & 1u << TL_ROUTE_IMPORT) != 0)
        return "";
    return tl_json_get_str(g->writing, tl_outbox_kinds[kind]);
}

/* It has no number of a record, because a ledger that continues from a backup uses those again. */
static void stem_of(const struct charge_collector *g, const char *hex, const struct paid *paid,
                    char out[TL_OUTBOX_STEM_TEXT])
{
    const bool well = is_named_well(paid->route);
    TL_TEXT(identity, "%s\n%" PRId64 "\n%" PRId64 "\n%s\n%s", hex, well ? 0 : paid->day,
            well ? 0 : paid->first, paid->receiver, paid->name);

    tl_mark_stem(g->mirror.records, identity, out);
}

static void row_update(const struct charge_collector *g, const struct tl_mirror_row *invoice,
                       const struct paid *paid)
{
    char hex[TL_OUTBOX_HEX];
    const struct tl_cell id = tl_cell_case(hex, &invoice->case_id);
    const char *account = account_of(g, &id, paid);
    const int64_t want = paid->want > 0 ? paid->want : 0;
    char stem[TL_OUTBOX_STEM_TEXT];
    struct tl_outbox_row row;
    bool known;
    bool lost;

    stem_of(g, hex, paid, stem);
    known = tl_books_outbox_get(&g->mirror, stem, &row);
    lost = known && row.most == 0;
    if (!known && account[0] == '\0')
        return;
    /* The bookkeeper may also have deleted the payment that this one was linked to. */
    if (known && !lost && row.want == want && strcmp(row.account, account) == 0 &&
        (row.pending != 0 || row.written == want || row.agreed == want || account[0] == '\0' ||
         tl_outbox_is_linked(&g->mirror, &row)))
        return;
    row.case_id = invoice->case_id;
    TL_COPY(row.payment, paid->name);
    TL_COPY(row.account, account);
    row.day = paid->day;
    row.currency = invoice->record.currency;
    row.want = want;
    row.most = paid->most;
    row.pending = account[0] != '\0';
    row.cause = row.sending != 0 ? TL_WRITE_UNANSWERED : TL_WRITE_DUE;
    tl_books_outbox_put(&g->mirror, &row);
    if (lost)
        tl_marked_touch(&g->mirror, &row);
}

static void case_gather(struct charge_collector *g, const char *hex)
{
    const struct tl_cell cell = tl_cell_text(hex);
    struct tl_mirror_row invoice;
    struct tl_id id;

    if (!tl_cell_to_case(&id, &cell) || !tl_mirror_of_case(&g->mirror, &id, &invoice))
        return;
    g->count = 0;
    TL_FEW_ROWS (
        row, g->book->db,
        "SELECT payment, amount_minor, paid_day, received_by FROM payment WHERE case_id = ?"
        " ORDER BY leaf",
        &cell, 1)
        movement_take(g, row);
    TL_FEW_ROWS (
        row, g->book->db,
        "SELECT l.ref, -p.amount_minor, 0, '' FROM posting p JOIN leaf l ON l.leaf = p.leaf"
        " WHERE p.case_id = ? AND p.kind = 'refund' AND l.ref LIKE '" TL_CARD_PREFIX "%'",
        &cell, 1)
        movement_take(g, row);
    for (size_t i = 0; i < g->count && invoice.record.kind == TL_BOOKS_INVOICE; i++)
        if (g->paid[i].day >= g->from_on)
            row_update(g, &invoice, &g->paid[i]);
    tl_mirror_row_free(&invoice);
}

static void cases_gather(struct charge_collector *g, int64_t from_leaf)
{
    struct tl_json *cases = tl_json_array();

    TL_EACH_ROW (
        row, g->book->db,
        "SELECT case_id FROM payment WHERE leaf >= ? AND paid_day >= ? AND coalesce(payment, '')"
        " NOT LIKE '" TL_BOOKS_PREFIX "%' UNION SELECT case_id FROM posting WHERE leaf >= ? AND"
        " kind = 'refund'",
        TL_VALUES(from_leaf, g->from_on, from_leaf))
        tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
    TL_EACH_ITEM (item, cases)
        case_gather(g, tl_json_chars(item));
    tl_json_free(cases);
}

enum tl_status tl_written_gather(struct tl_connection *connection, bool all, struct tl_why *why)
{
    struct tl_records *records = connection->records;
    struct tl_json *writing = tl_connection_slot_read(records, connection->name, TL_SLOT_WRITING);
    const int64_t from = tl_json_get_int(writing, "next");
    struct charge_collector g = {.connection = connection,
                                 .mirror = tl_outbox_mirror(connection),
                                 .writing = writing,
                                 .from_on = tl_json_get_int(connection->settings, "connected_on")};
    enum tl_status status = tl_db_status(records->db, why);

    if (status == TL_OK && writing != NULL)
        status = tl_workspace_book(connection->ws, &g.book, why);
    if (status == TL_OK && writing != NULL && (all || from != (int64_t)g.book->next)) {
        tl_db_begin(records->db);
        cases_gather(&g, all || from > (int64_t)g.book->next ? 0 : from);
        tl_json_set_int(writing, "next", (int64_t)g.book->next);
        tl_connection_slot_put(records, connection->name, TL_SLOT_WRITING, writing);
        if (tl_casebook_status(g.book, why) != TL_OK)
            tl_db_fail(records->db, TL_ERR_IO, "cannot read the recorded payments: %s", why->text);
        status = tl_records_commit(records->db, why);
    }
    tl_mem_free(g.paid);
    tl_json_free(writing);
    return status;
}
