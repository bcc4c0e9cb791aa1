/* A member's requests: it asks its creditors and answers its agencies, be they guests or members.
 */
#include "private.h"

#include "db/db_json.h"
#include "records/guests.h"
#include "result/emit.h"
#include "workspace/find_case.h"

static const struct tl_column columns[] = {
    TL_REQUEST_COLUMNS, TL_COLUMN("guest", "guest's id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("guest_name", "with", TEXT, .rank = 2),
    TL_COLUMN("asked_by_you", "asked by you", FLAG, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_shape shape = {
    "client.requests",
    "Requests",
    {{.key = "requests", .list = true, .empty = "no request needs you", .columns = columns}}};

static bool is_own(const struct tl_guest_view *v, const struct tl_json *stored)
{
    return v->client || tl_json_has_str(stored, "asker", v->host);
}

static void add_other_side(const struct tl_guest_view *v, const struct tl_json *stored,
                           struct tl_json *row)
{
    const bool own = is_own(v, stored);
    const char *id = v->guest != 0 ? v->name.id : tl_json_get_str(stored, own ? "owner" : "asker");
    struct tl_guest_row guest;

    TL_SET(
        row, TL_STR("guest", id),
        TL_STR("guest_name", tl_guest_row_of(&v->ws->records, v->guest, &guest) ? guest.name : id),
        TL_BOOL("asked_by_you", own));
}

/* The caller's array: the guests' requests, and then those between members. */
static struct tl_json *stored_rows(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_guest_view members = tl_guest_view_of(ws, 0, why);
    struct tl_json *rows = tl_guest_request_rows(&ws->records, 0);
    struct tl_json *more = tl_peer_request_rows(&members);

    TL_EACH_ITEM (item, more)
        tl_json_add(rows, tl_json_keep(item));
    tl_json_free(more);
    return rows;
}

static enum tl_status open_host(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_guest(ws) == 0
                                ? tl_workspace_book(ws, &book, why)
                                : tl_why_set(why, TL_ERR_DENIED, "this is only for a host");

    return status == TL_OK ? tl_workspace_records(ws, &records, why) : status;
}

static struct tl_guest_view view_of(struct tl_workspace *ws, const struct tl_json *stored,
                                    struct tl_why *why)
{
    return tl_guest_view_of(ws, (uint32_t)tl_json_get_int(stored, "guest"), why);
}

/* An own request is news once it is answered, or has lapsed while the account is still here. */
static bool is_news(const struct tl_json *row)
{
    const bool open = tl_json_has_str(row, "state", "open");

    if (!tl_json_get_bool(row, "asked_by_you"))
        return open;
    return !open && (tl_json_get_bool(row, "held") || !tl_json_has_str(row, "state", "lapsed"));
}

/* With `value`, only the requests that have it under `key`.  Without `all`, only the news. */
static enum tl_status send_rows(struct tl_workspace *ws, const char *key, const char *value,
                                bool all, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *stored = stored_rows(ws, why);
    struct tl_json *rows = tl_json_array();
    enum tl_status status = tl_db_status(ws->records.db, why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(stored); i++) {
        const struct tl_json *one = tl_json_at(stored, i);
        const struct tl_guest_view v = view_of(ws, one, why);
        const bool done = tl_json_get(one, is_own(&v, one) ? "seen" : "approved") != NULL;
        struct tl_json *row;

        if ((value != NULL && !tl_json_has_str(one, key, value)) || (done && !all))
            continue;
        status = tl_asking_row(&v, one, &row);
        add_other_side(&v, one, row);
        if (all || is_news(row))
            tl_json_add(rows, tl_json_keep(row));
        tl_json_free(row);
    }
    if (status == TL_OK)
        status = tl_emit(sink, &shape, (struct tl_json *const[]){tl_json_keep(rows)}, why);
    tl_json_free(stored);
    tl_json_free(rows);
    return status;
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    struct tl_id id = {{0}};
    enum tl_status status = open_host(ws, why);

    if (status == TL_OK && name.name != NULL)
        status = tl_workspace_case(ws, &name, &id, why);
    return status == TL_OK ? send_rows(ws, "case", name.name != NULL ? TL_ID_TEXT(&id) : NULL,
                                       tl_in_flag(in, "all"), sink, why)
                           : status;
}

const struct tl_operation tl_op_client_requests = {
    TL_LOOKUP("list_guest_requests", list,
              TL_PARAMS(TL_PARAM("all", "also those that wait for a client, or are done", FLAG),
                        TL_PARAM("case", "only those of this account number or id", TEXT,
                                 .max = TL_NAME_MAX, .field = "name")),
              &shape),
    .summary = "List your agencies' requests and your clients' answers"};

/* ---- asking a client ---- */

static enum tl_status client_of(struct tl_workspace *ws, const struct tl_arguments *in,
                                char hex[TL_ID_TEXT_BYTES], uint32_t *client, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    struct tl_json *rows;
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, &name, &id, why);

    if (status != TL_OK)
        return status;
    tl_hex(hex, tl_bytes(id.b, TL_ID_BYTES));
    rows = tl_db_json_rows(
        ws->book.db,
        "SELECT owner, nullif(holder, owner) AS agency FROM case_now WHERE case_id = ?",
        TL_VALUES(hex));
    status = tl_casebook_status(&ws->book, why);
    if (!tl_guest_find(tl_bytes_str(tl_json_get_str(tl_json_at(rows, 0), "owner")), client))
        *client = 0;
    if (status == TL_OK && *client == 0 &&
        !tl_json_has_str(tl_json_at(rows, 0), "agency", ws->key.member))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "case", "no client of yours has this account");
    tl_json_free(rows);
    return status;
}

static enum tl_status ask(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_account account = {.row = NULL};
    struct tl_json *row = NULL;
    struct tl_guest_view v;
    char hex[TL_ID_TEXT_BYTES];
    uint32_t client = 0;
    enum tl_status status = open_host(ws, why);

    if (status == TL_OK)
        status = client_of(ws, in, hex, &client, why);
    if (status != TL_OK)
        return status;
    v = tl_guest_view_of(ws, client, why);
    status = tl_asking_account(&v, hex, &account);
    if (status == TL_OK)
        status = tl_asking_make(&v, &account, tl_in_word(in, "kind"), in, "until", &row);
    if (status == TL_OK)
        status = send_rows(ws, "request", tl_json_get_str(row, "request"), true, sink, why);
    tl_guest_account_free(&account);
    tl_json_free(row);
    return status;
}

static const struct tl_param ask_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("kind", "what you ask for", WORD, .words = &tl_asking_kind_words, .required = true),
    TL_AMOUNT_PARAM("of a settlement: what the debtor has offered", false),
    TL_PARAM("until", "the day to pay a settlement by, or the last day to sue", DAY),
    TL_VENUE_PARAM,
    TL_PARAM("firm", "of a suit: a law firm's id, or an outside firm's name", TEXT, .max = 64),
    TL_PARAM_END};

const struct tl_operation tl_op_client_ask = {
    TL_CHANGE("ask_client", ask, ask_params, &shape, 0),
    .summary = "Ask a client for an approval or for verification",
    .about = "An approved settlement or suit is recorded at once. Today shows the answer."};

/* ---- answering an agency ---- */

enum { APPROVE, DECLINE, SEEN };
static const char *const answer_words[] = {"approve", "decline", "seen"};
static const struct tl_names answers = {answer_words, SEEN + 1};

static enum tl_status answer_one(struct tl_workspace *ws, const struct tl_json *stored,
                                 uint8_t word, struct tl_why *why)
{
    const struct tl_guest_view v = view_of(ws, stored, why);
    const bool own = is_own(&v, stored);
    struct tl_json *row;
    enum tl_status status;

    if (own != (word == SEEN))
        return tl_why_field(why, TL_ERR_USAGE, "answer", "%s",
                            own ? "only the client can approve or decline this"
                                : "approve or decline your agency's request");
    status = tl_asking_row(&v, stored, &row);
    if (status == TL_OK && own)
        status =
            tl_json_has_str(row, "state", "open")
                ? tl_why_field(why, TL_ERR_REFUSED, "answer", "the client has not answered yet")
                : tl_guest_answer_seen(&ws->records, tl_json_get_str(stored, "request"), why);
    else if (status == TL_OK)
        status = tl_asking_answer(&v, row, word == APPROVE);
    tl_json_free(row);
    return status;
}

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const char *id = tl_in_text(in, "request");
    struct tl_json *stored;
    enum tl_status status = open_host(ws, why);

    if (status != TL_OK)
        return status;
    stored = stored_rows(ws, why);
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK)
        status = tl_asking_among(stored, id) != NULL
                     ? answer_one(ws, tl_asking_among(stored, id), tl_in_word(in, "answer"), why)
                     : tl_why_field(why, TL_ERR_NOT_FOUND, "request", "there is no such request");
    tl_json_free(stored);
    return status == TL_OK ? send_rows(ws, "request", id, true, sink, why) : status;
}

static const struct tl_param answer_params[] = {
    TL_REQUEST_PARAM,
    TL_PARAM("answer", "to an agency, approve or decline; to a client's answer, seen", WORD,
             .words = &answers, .required = true),
    TL_PARAM_END};

const struct tl_operation tl_op_client_request_answer = {
    TL_CHANGE("answer_guest_request", answer, answer_params, &shape, 0),
    .summary = "Answer an agency's request, or note a client's answer"};
