/* Finds the contacts whose email address has bounced, and is still on file. */
#include "survey.h"

#include "base/today.h"
#include "customer/details.h"
#include "records/address_token.h"
#include "records/customers.h"
#include "records/messages.h"
#include "workspace/inside.h"

#include "tl/file.h"

#define SHOWN_MAX 8u
/* After that, only a customer who owes something needs a new address. */
#define NEWS_S (30 * 86400)

struct search {
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *rows;
    struct tl_json *seen;
    int64_t count;
};

static bool owes(const struct search *s, const char *case_id)
{
    return tl_db_number(s->book->db,
                        "SELECT 1 FROM case_now c CROSS JOIN progress p WHERE c.case_id IN (SELECT"
                        " CAST(? AS TEXT) UNION SELECT o.case_id FROM name n JOIN name o ON"
                        " o.customer = n.customer WHERE n.case_id = ?) AND c.party <> 0 AND c.ended"
                        " = 0 AND c.holder = p.member AND c.owed_minor > 0 LIMIT 1",
                        TL_VALUES(case_id, case_id), 0) != 0;
}

/* The number of the contact with that address, from 1; 0: it was mended. */
static size_t contact_with(const struct search *s, const struct tl_customer_record *record,
                           const char *address)
{
    struct tl_contact_list list;
    size_t found = 0;

    tl_details_contacts(record->details, &list);
    for (size_t i = 0; i < list.count && found == 0; i++)
        if (strcmp(tl_address_alias(s->records, list.at[i].email).text, address) == 0)
            found = i + 1u;
    tl_wipe(&list, sizeof list);
    return found;
}

static void see_stop(struct search *s, const struct tl_json *stop)
{
    const char *case_id = tl_json_get_str(stop, "case");
    struct tl_customer_record record;
    size_t contact;
    struct tl_id id;

    if (!tl_unhex(id.b, TL_ID_BYTES, case_id) ||
        (tl_json_get_int(stop, "since_s") < tl_now_s() - NEWS_S && !owes(s, case_id)))
        return;
    tl_customer_record_of_case(s->records, &id, &record);
    contact = contact_with(s, &record, tl_json_get_str(stop, "address"));
    TL_TEXT(key, "%s %zu", record.id.text, contact);
    if (contact != 0 && tl_json_get(s->seen, key) == NULL && s->count++ < SHOWN_MAX)
        tl_json_add(s->rows, TL_OBJECT(TL_STR("case", case_id), TL_STR("record", record.id.text),
                                       TL_INT("contact", (int64_t)contact),
                                       TL_INT("since_s", tl_json_get_int(stop, "since_s"))));
    tl_json_set_bool(s->seen, key, true);
    tl_customer_record_free(&record);
}

enum tl_status tl_today_bounced(struct tl_workspace *ws, struct tl_json *needs, struct tl_why *why)
{
    struct search s = {.count = 0};
    struct tl_json *stops;
    enum tl_status status = tl_workspace_databases(ws, &s.records, &s.book, why);
    if (status != TL_OK)
        return status;
    stops = tl_json_array();
    s.rows = tl_json_array();
    s.seen = tl_json_object();
    TL_EACH_ROW (
        row, s.records->db,
        "SELECT max(m.case_id) AS about, s.address, s.since_s FROM (SELECT address, since_s"
        " FROM stopped WHERE way = ? AND cause = ? ORDER BY since_s DESC LIMIT 300) s CROSS"
        " JOIN message m WHERE m.address = s.address GROUP BY s.address, s.since_s,"
        " m.customer ORDER BY s.since_s DESC, 1",
        TL_VALUES(TL_STORED_EMAIL, TL_STOP_DEAD))
        tl_json_add(stops, TL_OBJECT(TL_BYTES("case", tl_row_bytes(row, "about")),
                                     TL_BYTES("address", tl_row_bytes(row, "address")),
                                     TL_INT("since_s", tl_row_int(row, "since_s"))));
    TL_EACH_ITEM (item, stops)
        see_stop(&s, item);
    tl_json_set(needs, "bounced", s.rows);
    tl_json_set_int(needs, "bounced_count", s.count);
    tl_json_free(s.seen);
    tl_json_free(stops);
    status = tl_db_status(s.book->db, why);
    return status == TL_OK ? tl_db_status(s.records->db, why) : status;
}
