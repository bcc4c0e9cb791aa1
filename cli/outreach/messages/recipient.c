/* Takes opt-outs and reports of a wrong person from the holder of a link. */
#include "tl/recipient.h"

#include "base/today.h"
#include "records/asks.h"
#include "workspace/inside.h"

#include "pass.h"
#include "renewal.h"

struct holder {
    struct tl_records *records;
    struct tl_journal_row message;
    struct tl_recipient is;
    int64_t events; /* that came back about the message so far */
};

/* The name of the first report, which is there also if it had to go to a person. */
static void wrong_key(char out[64], const char *message)
{
    TL_FORMAT_INTO(out, 64, "wrong person %s", message);
}

static enum tl_status find(struct tl_workspace *ws, const char *id, struct holder *h,
                           struct tl_why *why)
{
    struct tl_alias report;
    char key[64];
    enum tl_status status = tl_messages_open(ws, NULL, &h->records, why);

    if (status != TL_OK)
        return status;
    if (!tl_journal_find(h->records, TL_JOURNAL_SELECT "id = ?", id, &h->message)) {
        status = tl_db_status(h->records->db, why);
        return status != TL_OK ? status
                               : tl_why_set(why, TL_ERR_NOT_FOUND, "no message has that id");
    }
    /* Counted first: of two requests at once, each has the same count or sees the other's stop. */
    h->events = tl_db_number(h->records->db, "SELECT count(*) FROM inbound WHERE message = ?",
                             TL_VALUES(id), 0);
    wrong_key(key, h->message.id);
    report = tl_alias_of(h->records, "event", key);
    h->is.way = h->message.way;
    h->is.stopped =
        tl_address_stopped(h->records, &h->message.address, h->message.way) == TL_STOP_OPTED_OUT;
    h->is.wrong_person = (h->is.stopped || h->is.way == TL_WAY_LETTERS) &&
                         tl_db_number(h->records->db, "SELECT 1 FROM inbound WHERE id = ?",
                                      TL_VALUES(report.text), 0) != 0;
    return tl_db_status(h->records->db, why);
}

enum tl_status tl_recipient_find(struct tl_workspace *ws, const char *message,
                                 struct tl_recipient *out, struct tl_why *why)
{
    struct holder h;
    const enum tl_status status = find(ws, message, &h, why);

    if (status == TL_OK)
        *out = h.is;
    return status;
}

enum tl_status tl_recipient_stop(struct tl_workspace *ws, const char *message, struct tl_why *why)
{
    struct holder h;
    const enum tl_status status = find(ws, message, &h, why);

    if (status != TL_OK || h.is.stopped)
        return status;
    if (h.is.way == TL_WAY_LETTERS)
        return tl_why_set(why, TL_ERR_REFUSED, "a letter's link cannot stop letters");
    /* With the count, the link works again after staff have lifted a stop. */
    TL_TEXT(key, "stop link %s %" PRId64, h.message.id, h.events);
    return tl_message_receive(
        ws,
        &(struct tl_inbound){.kind = TL_INBOUND_OPT_OUT,
                             .way = h.is.way,
                             .key = key,
                             .id = h.message.id,
                             .text = "An opt-out by the link in the message."},
        why);
}

/* A stranger must not go on guessing the second fact. */
static enum tl_status end_links(struct tl_workspace *ws, const struct tl_journal_row *m,
                                struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_db_put(
        records->db,
        "UPDATE debtor_link SET ends_s = 0 WHERE case_id IN (SELECT case_id FROM message WHERE"
        " person = ? AND person <> '') AND message IN (SELECT id FROM message WHERE person = ?)",
        TL_VALUES(m->person.text, m->person.text));
    return tl_records_commit(records->db, why);
}

enum tl_status tl_recipient_is_wrong(struct tl_workspace *ws, const char *message,
                                     struct tl_why *why)
{
    struct holder h;
    char key[64];
    enum tl_status status = find(ws, message, &h, why);

    if (status != TL_OK || h.is.wrong_person)
        return status;
    wrong_key(key, h.message.id);
    status = end_links(ws, &h.message, why);
    if (status == TL_OK)
        status = tl_message_receive(
            ws,
            &(struct tl_inbound){.kind = TL_INBOUND_WRONG_PERSON,
                                 .way = h.is.way,
                                 .key = key,
                                 .id = h.message.id,
                                 .text = "The recipient says that this went to the wrong person."},
            why);
    /* The report is known if staff have lifted its stop since. */
    return status == TL_OK && h.is.way != TL_WAY_LETTERS ? tl_recipient_stop(ws, message, why)
                                                         : status;
}

/* The request is an event that no person need read, and the link is its answer. */
void tl_renewal_add(struct tl_records *records, const struct tl_journal_row *after,
                    const char *language)
{
    const struct tl_journal_row *m = after;
    struct tl_json *facts = tl_json_object();
    struct tl_alias id;
    TL_TEXT(key, "%s %u %d%s", m->customer.text, (unsigned)m->debtor, (int)tl_today(),
            m->id[0] == '\0' ? " by phone" : "");

    id = tl_alias_of(records, TL_STEP_NEW_LINK, key);
    tl_db_put(records->db,
              "INSERT INTO inbound VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1, NULL) ON CONFLICT DO NOTHING",
              TL_VALUES(id.text, TL_INBOUND_AUTOMATIC, m->way, m->id, m->address.text,
                        m->customer.text, tl_now_s(), tl_now_s()));
    tl_json_set_str(facts, "by", TL_STEP_NEW_LINK);
    tl_json_set_given(facts, "in", language);
    if (tl_answer_row_add(records, &id, id.text, facts, true) && m->id[0] == '\0') {
        struct tl_ask_row ask = {
            .has_case = true, .case_id = m->case_id, .debtor = m->debtor, .due_on = tl_today()};

        (void)memcpy(ask.id, id.text, sizeof ask.id);
        tl_ask_row_keep(records, &ask);
    }
    tl_json_free(facts);
}

enum tl_status tl_recipient_renew(struct tl_workspace *ws, const char *message, struct tl_why *why)
{
    struct holder h;
    const enum tl_status status = find(ws, message, &h, why);

    if (status != TL_OK || h.is.wrong_person)
        return status;
    tl_db_begin(h.records->db);
    tl_renewal_add(h.records, &h.message, NULL);
    return tl_records_commit(h.records->db, why);
}
