/* Carries requests between two members, who share no records, as RECORD entries of the case. */
#include "private.h"

#include "base/today.h"
#include "db/db_json.h"
#include "post/checked.h"
#include "records/labels.h"

/* An entry's `act` begins so, and goes on with the kind, or with the answer.  A request's note is
 * "ID|UNTIL|VENUE|FIRM", and an answer's is the id. */
#define ASKS    "request: "
#define ANSWERS "request is "

static enum tl_status post(const struct tl_guest_view *v, const char *case_id,
                           const struct tl_body_record *body)
{
    struct tl_typed_entry typed = {.entry = {.type = TL_ENTRY_RECORD, .value_date = tl_today()},
                                   .body = body,
                                   .given = UINT64_MAX,
                                   .not_personal = true};
    const struct tl_cell cell = tl_cell_text(case_id);
    enum tl_status status = tl_cell_to_case(&typed.entry.case_id, &cell)
                                ? tl_post_typed(v->ws, &typed, TL_UNSEEN, v->why)
                                : tl_why_set(v->why, TL_ERR_CORRUPT, "a request names no case");
    struct tl_casebook *book;

    return status == TL_OK ? tl_workspace_book(v->ws, &book, v->why) : status;
}

enum tl_status tl_peer_request_post(const struct tl_guest_view *v,
                                    const struct tl_guest_request *request)
{
    TL_TEXT(act, ASKS "%s", request->kind);
    TL_TEXT(note, "%s|%s|%s|%s", request->id, request->until_on, request->venue, request->firm);
    return post(
        v, request->case_id,
        &(struct tl_body_record){tl_bytes_str(act), request->amount_minor, tl_bytes_str(note)});
}

enum tl_status tl_peer_answer_post(const struct tl_guest_view *v, const struct tl_json *row,
                                   bool approved)
{
    return post(
        v, tl_json_get_str(row, "case"),
        &(struct tl_body_record){tl_bytes_str(approved ? ANSWERS "approved" : ANSWERS "declined"),
                                 0, tl_bytes_str(tl_json_get_str(row, "request"))});
}

/* ---- reading ---- */

static struct tl_json *request_of(const struct tl_json *entry, const struct tl_json *body)
{
    static const char *const keys[] = {"request", "until_on", "venue", "firm"};
    const char *note = tl_json_get_str(body, "note");
    struct tl_json *row = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(keys); i++) {
        const size_t len = i == 3 ? strlen(note) : strcspn(note, "|");

        if (len > 0)
            tl_json_set(row, keys[i], tl_json_text(tl_bytes(note, len)));
        note += len + (note[len] != '\0');
    }
    tl_json_share(row, entry, "case placement asker owner");
    tl_json_set_str(row, "kind", tl_json_get_str(body, "act") + strlen(ASKS));
    tl_json_set_str(row, "asked_on", tl_json_get_str(entry, "date"));
    if (tl_json_get_int(body, "amount_minor") != 0)
        tl_json_share(row, body, "amount_minor");
    return row;
}

/* Only the holder asks, and only the owner answers. */
static void take(const struct tl_guest_view *v, struct tl_json *rows, struct tl_json *answers,
                 const struct tl_json *entry)
{
    struct tl_json *body = tl_json_parse(tl_bytes_str(tl_json_get_str(entry, "body")), NULL, 0);
    const char *act = tl_json_get_str(body, "act");
    const char *author = tl_json_get_str(entry, "asker");
    TL_TEXT(key, "%s %.10s", tl_json_get_str(entry, "case"), tl_json_get_str(body, "note"));

    if (strncmp(act, ANSWERS, strlen(ANSWERS)) == 0 && tl_json_has_str(entry, "owner", author)) {
        struct tl_json *answer = TL_OBJECT(TL_INT("approved", strcmp(act, ANSWERS "approved") == 0),
                                           TL_STR("answered_on", tl_json_get_str(entry, "date")));

        tl_json_set(answers, key, answer);
    } else if (strncmp(act, ASKS, strlen(ASKS)) == 0 && tl_json_has_str(entry, "agency", author) &&
               (strcmp(author, v->host) == 0 || tl_json_has_str(entry, "owner", v->host))) {
        struct tl_json *row = request_of(entry, body);

        tl_json_share(row, tl_json_get(answers, key), "approved answered_on");
        tl_json_set_flag(row, "seen",
                         tl_guest_answer_is_seen(&v->ws->records, tl_json_get_str(row, "request")));
        tl_json_add(rows, row);
    }
    tl_json_free(body);
}

struct tl_json *tl_peer_request_rows(const struct tl_guest_view *v)
{
    struct tl_json *entries = tl_db_json_rows(
        v->book->db,
        "SELECT l.case_id AS \"case\", l.author AS asker, l.date, l.body, c.owner, p.leaf AS"
        " placement, p.agency FROM leaf l JOIN case_now c ON c.case_id = l.case_id JOIN placement p"
        " ON p.leaf = (SELECT max(leaf) FROM placement WHERE case_id = l.case_id AND leaf < l.leaf)"
        " WHERE l.type = 'RECORD' AND l.void = 0 AND l.body LIKE '%\"request%' ORDER BY l.leaf "
        "DESC",
        NULL, 0);
    struct tl_json *answers = tl_json_object();
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (entry, entries)
        take(v, rows, answers, entry);
    tl_json_free(answers);
    tl_json_free(entries);
    return rows;
}
