/* Gives the assistant the replies that a pass finds. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "gate/own_holds.h"
#include "people/index.h"
#include "workspace/inside.h"

#define ON_PAGE_S 60 /* the portal may still be reading a newer question itself */

/* What came from the portal stays unread however long an outage lasts. */
static struct tl_json *unread(struct tl_records *records)
{
    struct tl_json *ids = tl_json_array();

    TL_EACH_ROW (
        row, records->db,
        "SELECT i.id FROM inbound i LEFT JOIN ask a ON a.id = i.id WHERE i.handled_s IS NULL"
        " AND i.sealed IS NOT NULL AND ((a.id IS NULL AND i.time_s > ?) OR (a.unread <> 0"
        " AND (i.way <> ? OR i.time_s < ?))) ORDER BY i.time_s, i.id",
        TL_VALUES(tl_now_s() - TL_ANSWER_WITHIN_S, TL_WAY_PORTAL, tl_now_s() - ON_PAGE_S))
        tl_json_add(ids, tl_json_text(tl_row_bytes(row, "id")));
    return ids;
}

/* One reply that cannot be read must not hold up the others.  It waits for a person anyway. */
static size_t read_all(struct tl_pass *p)
{
    struct tl_reply_reader reader = {.records = p->records, .pass = p};
    struct tl_json *ids = unread(p->records);
    const size_t count = tl_json_count(ids);

    for (size_t i = 0; i < count; i++) {
        const char *id = tl_json_chars(tl_json_at(ids, i));
        struct tl_why why = {0};
        const enum tl_status status = tl_hear(p->ws, &reader, id, NULL, &why);

        tl_db_reset(p->records->db);
        if (status != TL_OK)
            tl_warn(tl_workspace_listener(p->ws), NULL,
                    "the assistant has not finished with the reply %.8s: %s", id,
                    tl_status_text(status));
        if (status == TL_ERR_TIMEOUT)
            break;
    }
    tl_recognizer_free(reader.recognizer);
    tl_json_free(ids);
    return count;
}

/* The assistant cannot hold a debt that is paid, and a returned check can reopen it. */
static bool warns(const struct tl_stored_reply *reply)
{
    const uint32_t grave =
        TL_INTENTS_OF(DEATH) | TL_INTENTS_OF(BANKRUPTCY) | TL_INTENTS_OF(STOP_AUTOPAY);
    const uint32_t ends_contact = TL_INTENTS_OF(CEASE) | TL_INTENTS_OF(ATTORNEY);

    return (reply->intents.found & grave) != 0 ||
           ((reply->intents.found & ends_contact) != 0 &&
            tl_json_count(tl_json_get(reply->ask.notes, "did")) == 0);
}

/* If the email is genuine after all, the assistant would have protected the debtor. */
static bool may_be_genuine_warning(const struct tl_stored_reply *reply)
{
    return tl_json_get_bool(reply->words, TL_WORDS_FORGED) &&
           (reply->intents.found & TL_INTENTS_ACTING & ~TL_INTENTS_OF(STOP)) != 0;
}

/* Adds the debts of each person who is or may be a debtor of this debt.  A death or bankruptcy will
 * reach those too, once it is recorded. */
static void add_persons_debts(struct tl_json *debts, struct tl_records *records,
                              const struct tl_id *debt)
{
    struct tl_indexed_list debtors = {};
    struct tl_json *persons = tl_json_object();

    tl_people_of_debt(records, debt, &debtors);
    for (size_t i = 0; i < debtors.count; i++) {
        tl_json_set_flag(persons, debtors.item[i].person.hex, true);
        tl_people_alike(records, debtors.item[i].person.hex, false, persons);
    }
    debtors.count = 0;
    TL_EACH_MEMBER (person, persons)
        tl_people_of_person(records, person.key, &debtors);
    for (size_t i = 0; i < debtors.count; i++)
        tl_json_set_str(debts, TL_ID_TEXT(&debtors.item[i].who.debt),
                        tl_causes[TL_CAUSE_REPLY_WARNS].sentence);
    tl_json_free(persons);
    tl_mem_free(debtors.item);
}

/* A waiting reply pauses only messages.  The assistant holds debts, but not on a guess, and it may
 * be off. */
static enum tl_status hold_for_warnings(struct tl_records *records, struct tl_why *why)
{
    struct tl_reply_reader reader = {.records = records};
    struct tl_json *debts = tl_json_object();
    enum tl_status status;

    TL_EACH_ROW (row, records->db, TL_REPLY_SELECT "i.handled_s IS NULL", NULL, 0) {
        struct tl_stored_reply reply;

        tl_stored_reply_read(&reply, &reader, row);
        if (reply.ask.has_case &&
            (reply.intents.found & (TL_INTENTS_OF(DEATH) | TL_INTENTS_OF(BANKRUPTCY))) != 0)
            add_persons_debts(debts, records, &reply.ask.case_id);
        if (reply.ask.has_case && warns(&reply))
            tl_json_set_str(debts, TL_ID_TEXT(&reply.ask.case_id),
                            tl_causes[TL_CAUSE_REPLY_WARNS].sentence);
        else if (reply.ask.has_case && may_be_genuine_warning(&reply))
            tl_json_set_str(debts, TL_ID_TEXT(&reply.ask.case_id),
                            "an email that may be forged disputes the debt or asks for protection");
        tl_stored_reply_fini(&reply);
    }
    status = tl_own_holds_set(records, TL_CAUSE_REPLY_WARNS, debts, why);
    tl_recognizer_free(reader.recognizer);
    tl_json_free(debts);
    return status;
}

/* The ledger then gets the opt-outs that follow, or it would deny their confirmations. */
static enum tl_status read_replies(struct tl_pass *p, struct tl_why *why)
{
    const struct tl_assistant_rules *rules = &p->rules->assistant;
    const bool acts = p->request->mode == TL_SEND_LIVE && p->rules->links && !rules->off;
    enum tl_status status;

    if (p->request->dry_run)
        return TL_OK;
    if ((tl_sender_number(p->records, TL_ASSISTANT_OFF) != 0) != rules->off)
        tl_sender_set(p->records, TL_ASSISTANT_OFF, rules->off, "");
    status = acts && read_all(p) > 0 ? tl_ledger_record(p->ws, &p->flagged, why)
                                     : tl_db_status(p->records->db, why);
    return status == TL_OK ? hold_for_warnings(p->records, why) : status;
}

const struct tl_send_helper tl_assistant = {.read = read_replies, .answer = tl_answers_send};
