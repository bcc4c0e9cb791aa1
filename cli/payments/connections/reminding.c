/* Keeps our reminders in step with the books: none for an invoice that they have not sent, and a
 * question if they send their own.  records/books_reading.h has the fields. */
#include "private.h"

#include "base/tell.h"
#include "records/connection_holds.h"

/* A connection from before the choice goes on reminding, until a person has chosen. */
static bool holds_unsent(struct tl_poll *p)
{
    if (p->request->unsent != NULL)
        tl_json_set_str(p->reading, "unsent", p->request->unsent);
    else if (p->first)
        tl_json_set_str(p->reading, "unsent", "hold");
    return tl_json_has_str(p->reading, "unsent", "hold");
}

enum tl_status tl_poll_unsent_hold(struct tl_poll *p, struct tl_why *why)
{
    struct tl_records *records = p->mirror.records;
    char subject[TL_CONNECTION_SUBJECT];
    bool any = !p->whole && tl_json_get_bool(p->reading, "has_unsent");
    bool holds;

    if (!p->connection->session.connector->tells_sent)
        return TL_OK;
    holds = holds_unsent(p);
    (void)tl_connection_subject(subject, p->mirror.name, NULL);
    tl_db_begin(records->db);
    for (size_t i = 0; i < p->items.rows.count; i++) {
        const struct tl_mirror_row *row = &p->items.rows.at[i];
        const struct tl_stored_hold hold = {
            .cause = TL_CAUSE_INVOICE_UNSENT, .debt = &row->case_id, .subject = subject};

        any = any || row->record.unsent;
        if (row->bound && row->record.unsent && holds)
            tl_stored_hold_put(records, &hold);
        else if (row->bound)
            tl_stored_hold_end(records, hold.cause, hold.debt, subject);
    }
    tl_json_set_bool(p->reading, "has_unsent", any);
    return tl_records_commit(records->db, why);
}

void tl_poll_own_reminders_check(struct tl_poll *p)
{
    struct tl_books_session *session = &p->connection->session;
    struct tl_why why = {0};
    bool on = false;

    if (p->request->reminders_checked)
        tl_json_set_bool(p->reading, "reminders_checked", true);
    if (!p->was_full || session->connector->reminders == NULL)
        return;
    if (session->connector->reminders(session, &on, &why) != TL_OK) {
        tl_warn(tl_workspace_listener(p->connection->ws), NULL,
                "cannot tell whether the books send their own reminders: %s", why.text);
        return;
    }
    tl_json_set_str(p->reading, "own_reminders", on ? "on" : "off");
    if (!on)
        tl_json_set_bool(p->reading, "reminders_checked", false);
}
