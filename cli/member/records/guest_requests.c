/* Stores requests between a host and its guests, and the sizes of the guests' checkpoints. */
#include "guest_requests.h"

#include "db/db_json.h"

static enum tl_status put(struct tl_records *records, const char *sql, const struct tl_cell *cells,
                          size_t count, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_db_put(records->db, sql, cells, count);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_guest_request_keep(struct tl_records *records,
                                     const struct tl_guest_request *request, struct tl_why *why)
{
    return put(records,
               "INSERT INTO guest_request VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, (SELECT count(*) FROM"
               " guest_request WHERE guest = ?), ?) ON CONFLICT DO NOTHING",
               TL_VALUES(request->id, request->guest, request->case_id, request->placement,
                         request->kind, request->amount_minor, request->until_on, request->venue,
                         request->asked_on, request->guest, request->firm),
               why);
}

enum tl_status tl_guest_answer_keep(struct tl_records *records, const char *id, bool approved,
                                    const char *on, struct tl_why *why)
{
    return put(records, "INSERT INTO guest_answer VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
               TL_VALUES(id, approved, on), why);
}

enum tl_status tl_guest_answer_seen(struct tl_records *records, const char *id, struct tl_why *why)
{
    return put(records, "INSERT INTO guest_answer_seen VALUES (?) ON CONFLICT DO NOTHING",
               TL_VALUES(id), why);
}

bool tl_guest_answer_is_seen(struct tl_records *records, const char *id)
{
    return tl_db_number(records->db, "SELECT 1 FROM guest_answer_seen WHERE id = ?", TL_VALUES(id),
                        0) != 0;
}

#define REQUESTS(WHERE)                                                                            \
    "SELECT r.id AS request, r.guest, r.case_id AS \"case\", r.placement, r.kind,"                 \
    " nullif(r.amount_minor, 0) AS amount_minor, nullif(r.until_on, '') AS until_on,"              \
    " nullif(r.firm, '') AS firm, nullif(r.venue, '') AS venue, r.asked_on, a.approved, "          \
    "a.answered_on, s.id AS seen FROM"                                                             \
    " guest_request r LEFT JOIN guest_answer a ON a.id = r.id LEFT JOIN guest_answer_seen s ON"    \
    " s.id = r.id" WHERE " ORDER BY r.asked_on DESC, r.place DESC, r.id"

struct tl_json *tl_guest_request_rows(struct tl_records *records, uint32_t guest)
{
    const struct tl_cell cell = tl_cell_int(guest);

    return tl_db_json_rows(records->db, guest != 0 ? REQUESTS(" WHERE r.guest = ?") : REQUESTS(""),
                           &cell, guest != 0);
}

enum tl_status tl_guest_checkpoint_keep(struct tl_records *records, uint32_t guest, uint64_t size,
                                        struct tl_why *why)
{
    return put(records, "INSERT INTO guest_checkpoint VALUES (?, ?) ON CONFLICT DO NOTHING",
               TL_VALUES(guest, (int64_t)size), why);
}

struct tl_json *tl_guest_checkpoint_rows(struct tl_records *records, uint32_t guest, uint32_t count)
{
    return tl_db_json_rows(
        records->db, "SELECT size FROM guest_checkpoint WHERE guest = ? ORDER BY size DESC LIMIT ?",
        TL_VALUES(guest, count));
}
