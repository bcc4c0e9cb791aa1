/* Tells records of any cases in sentences. */
#include "told.h"
#include "private.h"

#include "client/requests.h"
#include "reporting/table.h"

#include "tl/member_names.h"

/* The sentences depend on who owns the record's case, and on whether it is a consumer's debt. */
static void take_case(struct tl_timeline *t, const char *hex)
{
    t->c = (struct tl_case){.owner = UINT8_MAX, .debt_class = TL_DEBT_CONSUMER};
    TL_FIRST_ROW (row, t->book->db,
                  "SELECT record FROM case_now WHERE case_id = ? AND record IS NOT NULL",
                  TL_VALUES(hex)) {
        struct tl_case c;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) == TL_OK)
            t->c = (struct tl_case){.owner = c.owner, .debt_class = c.debt_class};
    }
}

/* NULL: the record is not for this member to read. */
static struct tl_json *tell(struct tl_timeline *t, const struct tl_json *record, bool reasons)
{
    struct tl_json *event = tl_json_object();
    struct tl_json *told;
    enum tl_topic topic;

    take_case(t, tl_json_get_str(record, "case"));
    TL_FIRST_ROW (row, t->book->db,
                  TL_EVENT_SELECT "leaf l LEFT JOIN case_now c ON c.case_id = l.case_id WHERE"
                                  " l.leaf = ?",
                  TL_VALUES(tl_json_get_int(record, "leaf"))) {
        tl_json_free(event);
        event = tl_event_of(t, row, &topic);
    }
    if (event == NULL)
        return NULL;
    if (reasons && tl_json_has_str(event, "kind", "decision"))
        tl_event_explain(t, event);
    told = tl_json_object();
    tl_json_merge(told, event);
    tl_json_merge(told, record);
    tl_json_set(told, "why_not", tl_json_keep(tl_json_get(record, "reason")));
    tl_json_set(told, "reason", tl_json_null());
    tl_json_share_given(told, event, "reason");
    tl_json_share_given(told, event, "citation");
    tl_json_free(event);
    return told;
}

enum tl_status tl_records_tell(struct tl_workspace *ws, const struct tl_json *rows, bool reasons,
                               struct tl_json *told, struct tl_why *why)
{
    struct tl_timeline t = {.ws = ws, .self = UINT8_MAX};
    enum tl_status status = tl_workspace_book(ws, &t.book, why);

    /* Whoever reads an export is no member, and so has no rivals. */
    if (status == TL_OK && ws->config.ledger == NULL)
        status = tl_client_party(ws->client, &t.self, why);
    if (status != TL_OK)
        return status;
    t.members = tl_member_names(ws);
    t.outlook = tl_outlook_new(ws->client);
    TL_EACH_ITEM (record, rows) {
        struct tl_json *event = tell(&t, record, reasons);

        if (event != NULL)
            tl_json_add(told, event);
    }
    status = tl_casebook_status(t.book, why);
    if (status == TL_OK)
        status = tl_outlook_status(t.outlook, why);
    tl_outlook_free(t.outlook);
    tl_json_free(t.members);
    return status;
}
