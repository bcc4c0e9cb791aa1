/* A cycle's cases from the member's reporting database.  The node adds what the database does not
 * keep: the leaves' bytes, and the answers of the compliance rules. */
#include "private.h"

#include "tl/tradeline.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/asks.h"
#include "client/names.h"
#include "client/requests.h"
#include "reporting/casebook.h"
#include "reporting/table.h"

#define HISTORY_PAGE 512u
#define NOT_ASKED    SIZE_MAX

/* A case that the export wants.  The node is asked about a page of them at once. */
struct paged_case {
    struct tl_metro2_case one;
    struct tl_case c;
    char *record;     /* which both borrow from */
    size_t history;   /* the numbers of its questions */
    size_t permit[2]; /* for the first open day, and for the day before it */
};

struct account_reader {
    struct tl_metro2_export *export;
    struct tl_casebook *book;
    enum tl_status status;
    struct tl_progress progress;
    uint64_t done;
    bool pruned;
    struct paged_case *page;
    size_t paged;
    struct tl_asks histories;
    struct tl_asks permits;
    /* of the case at hand */
    const struct paged_case *at;
    struct tl_metro2_case one;
    int32_t offered_on;
    int64_t offered_minor;
    uint32_t owing; /* the bureaus whose last report is not the final one, one bit each */
    bool blocked;   /* by a bureau, for identity theft */
};

/* ---- the node ---------------------------------------------------------- */

static enum tl_status add_permit(struct account_reader *r, const struct tl_metro2_case *one,
                                 int32_t on, size_t *number)
{
    const struct tl_metro2_question question = tl_metro2_question(one, on);
    uint8_t room[512];
    struct tl_buf out = tl_buf(room, sizeof room);

    if (!tl_entry_encode(&out, &question.entry, &question.plan))
        return tl_why_set(r->export->why, TL_ERR_RANGE, "a payment's date is out of range");
    *number = tl_asks_add(&r->permits, &tl_permit_query_record,
                          &(struct tl_permit_query){.entry = tl_buf_bytes(&out)});
    return TL_OK;
}

/* Only a case that was paid on a later day needs a question that its page did not ask. */
static enum tl_status ask(void *host, const struct tl_metro2_case *one, int32_t on,
                          struct tl_metro2_verdict *verdict)
{
    struct account_reader *r = host;
    const int32_t back = r->export->point.closed_on + 1 - on;
    size_t number = back == 0 || back == 1 ? r->at->permit[back] : NOT_ASKED;
    struct tl_permit_reply reply;
    struct tl_broken_rule rule;
    enum tl_status status = number == NOT_ASKED ? add_permit(r, one, on, &number) : TL_OK;

    if (status != TL_OK)
        return status;
    status = tl_asks_send(&r->permits, r->book->client, r->export->why);
    if (status == TL_OK)
        status = tl_asks_take(&r->permits, number, &tl_permit_reply_record, &reply, r->export->why);
    if (status != TL_OK)
        return tl_why_wrap(r->export->why, status, "cannot check the compliance rules");
    while (!reply.allowed && tl_list_next(&reply.rules, &tl_broken_rule_record, &rule))
        tl_metro2_verdict_add(verdict, rule.rule, (enum tl_broken)rule.why, rule.says);
    return TL_OK;
}

static enum tl_status add_leaf(struct account_reader *r, uint64_t index, struct tl_bytes bytes)
{
    struct tl_past_leaf leaf = {.index = index, .bytes = bytes};

    if (tl_past_leaf_decode(&leaf) != TL_OK)
        return tl_undecodable(NULL, r->export->why);
    tl_metro2_leaf_add(r->export, &leaf);
    return TL_OK;
}

/* Up to the case's last leaf in the database: the node may be further. */
static enum tl_status add_history(struct account_reader *r, const struct tl_case *c)
{
    struct tl_leaf_page page;
    struct tl_leaf_item item;
    enum tl_status status =
        tl_asks_take(&r->histories, r->at->history, &tl_leaf_page_record, &page, r->export->why);

    while (status == TL_OK) {
        const struct tl_history_query next = {
            .case_id = c->id, .from = page.next, .limit = HISTORY_PAGE};

        while (status == TL_OK && tl_list_next(&page.leaves, &tl_leaf_item_record, &item))
            status = add_leaf(r, item.index, item.leaf);
        if (status != TL_OK || !page.more)
            break;
        status = tl_ask_history(r->book->client, &next, &page, r->export->why);
    }
    return status;
}

/* The feed still gives a leaf that the member saw while it was a party. */
static bool add_fed(struct account_reader *r, const struct tl_db_row *row)
{
    const struct tl_feed_query query = {.from = (uint64_t)row->cell[0].number, .limit = 1};
    struct tl_feed_page page;
    struct tl_feed_leaf item;

    r->status = tl_ask_feed(r->book->client, &query, &page, r->export->why);
    if (r->status == TL_ERR_PRUNED) {
        r->pruned = true;
        r->status = TL_OK;
        *r->export->why = (struct tl_why){0};
    } else if (r->status == TL_OK && tl_list_next(&page.leaves, &tl_feed_leaf_record, &item) &&
               item.index == query.from) {
        r->status = add_leaf(r, item.index, item.leaf);
    }
    return r->status == TL_OK;
}

#define OF_CASE "FROM leaf WHERE case_id = ? AND void = 0"
#define OF_TRADELINE                                                                               \
    OF_CASE " AND type IN ('PLACEMENT_ACCEPTED', 'PLACEMENT_RECALLED', 'FURNISHED',"               \
            " 'FURNISH_CORRECT', 'FURNISH_DELETE', 'IDTHEFT_REPORT', 'IDTHEFT_BLOCK',"             \
            " 'IDTHEFT_RESCIND', 'PROTECTION_ENDED', 'ACDV_RESPONSE', 'ACDV_ANSWER', 'ALERT') "    \
            "ORDER BY leaf"

static void add_leaves(struct account_reader *r)
{
    const char *id = TL_ID_TEXT(&r->at->one.id);
    const size_t first = r->export->leaves;

    if (r->at->one.c == NULL) {
        TL_EACH_ROW (row, r->book->db, "SELECT leaf " OF_TRADELINE, TL_VALUES(id))
            if (!add_fed(r, row))
                break;
        return;
    }
    r->status = add_history(r, &r->at->c);
    if (r->status == TL_ERR_PRUNED) {
        r->export->leaves = first;
        r->status = TL_OK;
        r->pruned = true;
        *r->export->why = (struct tl_why){0};
        TL_EACH_ROW (row, r->book->db, "SELECT leaf " OF_CASE, TL_VALUES(id))
            if (!add_fed(r, row))
                break;
    }
    tl_metro2_leaves_sort(r->export, first);
}

/* ---- a case that has left the member ----------------------------------- */

static void see_report(struct account_reader *r, const struct tl_cell *type,
                       const struct tl_json *body)
{
    const uint32_t named = (uint32_t)tl_json_get_int(body, "bureaus");
    const uint32_t wanted = r->export->bureaus != 0 ? r->export->bureaus : UINT32_MAX;
    const uint32_t bureaus = named != 0 ? named : wanted;
    const bool last = tl_cell_is(type, "FURNISH_DELETE") ||
                      tl_tradeline_status_paid((uint8_t)tl_json_get_int(body, "account_status"));

    r->owing = last ? r->owing & ~bureaus : r->owing | bureaus;
    r->one.recorded = true;
    r->one.owes_report = (r->owing & wanted) != 0;
    r->one.placed_on = r->offered_on;
    r->one.placed_minor = r->offered_minor;
}

/* Only a bureau lifts its block. */
static void see_theft(struct account_reader *r, const struct tl_cell *type,
                      const struct tl_json *body)
{
    const char *ended = tl_json_get_chars(body, "protection");

    if (tl_cell_is(type, "IDTHEFT_REPORT"))
        r->one.fraud = true;
    else if (tl_cell_is(type, "IDTHEFT_BLOCK"))
        r->one.fraud = r->blocked = true;
    else if (tl_cell_is(type, "IDTHEFT_RESCIND"))
        r->one.fraud = r->blocked = false;
    else if (tl_cell_is(type, "PROTECTION_ENDED") && ended != NULL &&
             strcmp(ended, "identity_theft") == 0)
        r->one.fraud = r->blocked;
}

static bool see_record(struct account_reader *r, const struct tl_db_row *row)
{
    const struct tl_cell *type = tl_row_cell(row, "type");
    struct tl_json *body = tl_book_body(r->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

    if (body == NULL)
        return false;
    if (tl_cell_is(type, "PLACEMENT_ACCEPTED")) {
        r->offered_on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE);
        r->offered_minor = tl_json_get_int(body, "balance_minor");
    } else if (!tl_cell_is(type, "FURNISHED") && !tl_cell_is(type, "FURNISH_CORRECT") &&
               !tl_cell_is(type, "FURNISH_DELETE")) {
        see_theft(r, type, body);
    } else if (tl_row_cell(row, "author")->kind == TL_CELL_TEXT &&
               tl_bytes_eq(tl_row_bytes(row, "author"), r->export->profile->reporter)) {
        see_report(r, type, body);
    }
    tl_json_free(body);
    return true;
}

static void read_former(struct account_reader *r, const struct tl_cell *id)
{
    r->one.placed_on = r->offered_on = TL_DATE_NONE;
    r->blocked = false;
    r->owing = 0;
    TL_EACH_ROW (row, r->book->db, "SELECT leaf, type, date, author, body " OF_TRADELINE, id, 1)
        if (!see_record(r, row))
            break;
    if (r->one.placed_on == TL_DATE_NONE) {
        r->one.placed_on = r->offered_on;
        r->one.placed_minor = r->offered_minor;
    }
}

/* ---- every case -------------------------------------------------------- */

static bool id_read(struct tl_id *id, struct tl_bytes text)
{
    char hex[TL_ID_TEXT_BYTES] = "";

    if (text.len + 1u == sizeof hex)
        memcpy(hex, text.ptr, text.len);
    return tl_unhex(id->b, sizeof id->b, hex);
}

/* The second day matters only to a case that the first allows. */
static enum tl_status ask_about_page(struct account_reader *r)
{
    const int32_t closed_on = r->export->point.closed_on;
    enum tl_status status = tl_asks_send(&r->histories, r->book->client, r->export->why);

    for (size_t i = 0; status == TL_OK && i < r->paged; i++)
        if (r->page[i].one.c != NULL)
            status = add_permit(r, &r->page[i].one, closed_on + 1, &r->page[i].permit[0]);
    if (status == TL_OK)
        status = tl_asks_send(&r->permits, r->book->client, r->export->why);
    for (size_t i = 0; status == TL_OK && i < r->paged; i++) {
        struct paged_case *at = &r->page[i];
        struct tl_permit_reply reply;

        if (at->one.c != NULL &&
            tl_asks_take(&r->permits, at->permit[0], &tl_permit_reply_record, &reply, NULL) ==
                TL_OK &&
            (reply.allowed || r->export->profile->all))
            status = add_permit(r, &at->one, closed_on, &at->permit[1]);
    }
    return status;
}

static void offer_page(struct account_reader *r)
{
    if (r->status == TL_OK)
        r->status = ask_about_page(r);
    for (size_t i = 0; i < r->paged; i++) {
        r->at = &r->page[i];
        if (r->status == TL_OK)
            add_leaves(r);
        if (r->status == TL_OK)
            r->status = tl_metro2_offer(r->export, &r->at->one, &(struct tl_metro2_judge){ask, r});
        tl_mem_free(r->page[i].record);
    }
    r->paged = 0;
    tl_asks_clear(&r->histories);
    tl_asks_clear(&r->permits);
}

static bool see_case(struct account_reader *r, const struct tl_db_row *row)
{
    const struct tl_cell *id = tl_row_cell(row, "case_id");
    const struct tl_bytes stored = tl_row_bytes(row, "record");
    const bool party = tl_row_int(row, "party") != 0;
    struct paged_case *next = &r->page[r->paged];

    tl_progress_step(&r->progress, ++r->done);
    next->record = tl_mem_copy((const char *)stored.ptr, stored.len);
    next->permit[0] = next->permit[1] = NOT_ASKED;
    r->one = (struct tl_metro2_case){.c = party ? &next->c : NULL,
                                     .record = tl_bytes(next->record, stored.len)};
    if (!id_read(&r->one.id, id->bytes) ||
        (party && tl_case_decode(&next->c, r->one.record) != TL_OK))
        tl_book_damaged(r->book, "case", id->bytes);
    else if (!party && tl_metro2_is_agency(r->export))
        read_former(r, id);
    r->status = tl_casebook_status(r->book, r->export->why);
    if (r->status != TL_OK || !tl_metro2_wants(r->export, &r->one)) {
        tl_mem_free(next->record);
        return r->status == TL_OK;
    }
    next->one = r->one;
    if (party)
        next->history = tl_asks_add(&r->histories, &tl_history_query_record,
                                    &(struct tl_history_query){.case_id = next->c.id,
                                                               .from = next->c.last_leaf,
                                                               .limit = HISTORY_PAGE});
    if (++r->paged == TL_ASKS_PAGE)
        offer_page(r);
    return r->status == TL_OK;
}

static enum tl_status find_point(struct account_reader *r)
{
    struct tl_past_point point = {.genesis = tl_names(r->book->client),
                                  .closed_on = r->book->closed_on};
    struct tl_node_status node;
    enum tl_status status = tl_ask_status(r->book->client, &node, r->export->why);

    if (status != TL_OK)
        return status;
    point.height = node.height;
    point.log_size = node.log_size;
    point.log_root = node.log_root;
    return tl_metro2_export_at(r->export, &point);
}

enum tl_status tl_metro2_from_book(struct tl_metro2_export *export, struct tl_casebook *book)
{
    const struct tl_listener *listener = tl_client_listener(book->client);
    struct account_reader r = {.export = export,
                               .book = book,
                               .histories.method = TL_METHOD_HISTORY,
                               .permits.method = TL_METHOD_PERMIT};

    r.status = find_point(&r);
    if (r.status != TL_OK)
        return r.status;
    r.page = tl_mem_new(TL_ASKS_PAGE, sizeof *r.page);
    tl_progress_start(
        &r.progress, listener, "reading cases",
        (uint64_t)tl_db_number(book->db, "SELECT count(*) FROM case_now", NULL, 0, 0));
    TL_EACH_ROW (row, book->db, "SELECT case_id, party, record FROM case_now ORDER BY case_id",
                 NULL, 0)
        if (!see_case(&r, row))
            break;
    offer_page(&r);
    tl_mem_free(r.page);
    tl_progress_end(&r.progress);
    if (r.pruned)
        tl_warn(listener, NULL, "the node has pruned old records, so the sources file lacks them");
    return r.status != TL_OK ? r.status : tl_casebook_status(book, export->why);
}
