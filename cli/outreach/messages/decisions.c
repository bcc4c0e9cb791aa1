/* What staff and the sender decide about messages: unclear ones, replies, addresses, and the
 * switch. */
#include "asks.h"
#include "faults.h"
#include "stop_link.h"

#include "base/today.h"
#include "gate/restore_steps.h"
#include "records/loading.h"
#include "records/machines.h"
#include "records/restores.h"
#include "records/waiting_stops.h"

/* ---- single messages and replies ---- */

enum tl_status tl_message_resolve(struct tl_workspace *ws, const char *id, bool sent,
                                  struct tl_why *why)
{
    struct tl_records *records;
    struct tl_journal_row m;
    struct tl_given given;
    char full[33];
    bool reply;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status == TL_OK)
        status = tl_journal_name(records, id, full, &reply, why);
    if (status != TL_OK)
        return status;
    tl_given_begin(&given);
    if (!tl_journal_find(records, TL_JOURNAL_SELECT "id = ?", full, &m) ||
        !tl_journal_is(&m, TL_UNCLEAR)) {
        tl_db_rollback(records->db);
        return tl_why_field(why, TL_ERR_REFUSED, "id", "'%s' is not unclear: it is %s", id,
                            reply ? "a reply" : m.state);
    }
    TL_FORMAT(m.detail, "settled by a person");
    m.outcome = TL_CONTACT_NO_ANSWER; /* of a call, no more is known */
    tl_journal_move(&given, &m, sent ? TL_SENT : TL_UNSENT);
    tl_journal_wake(records, true);
    return tl_given_end(&given, why);
}

enum tl_status tl_reply_done(struct tl_workspace *ws, const char *id, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_given given;
    char full[33];
    bool reply = false;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status == TL_OK)
        status = tl_journal_name(records, id, full, &reply, why);
    if (status != TL_OK)
        return status;
    if (!reply)
        return tl_why_field(why, TL_ERR_USAGE, "id", "'%s' is a message, and not a reply", id);
    tl_given_begin(&given);
    tl_reply_close(records, full);
    /* No erasure would find the words of a reply that belongs to no case. */
    if (tl_db_run(records->db,
                  "UPDATE inbound SET sealed = NULL WHERE id = ? AND message = '' AND way < ?",
                  TL_VALUES(full, TL_WAY_PORTAL)) == 1) {
        tl_db_put(records->db, "DELETE FROM ask WHERE id = ?", TL_VALUES(full));
        tl_db_put(records->db, "DELETE FROM message_file WHERE owner = ?", TL_VALUES(full));
    }
    status = tl_given_end(&given, why);
    if (status == TL_OK)
        tl_reply_tell_disputes(ws, records, full);
    return status;
}

/* ---- addresses and the switch ---- */

static enum tl_status lift_stop(struct tl_workspace *ws, const char *address, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_given given;
    struct tl_alias alias;
    int64_t lifted;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status != TL_OK)
        return status;
    alias = tl_address_alias(records, address);
    tl_given_begin(&given);
    lifted = tl_stop_list_lift(records, &alias, NULL);
    tl_journal_wake(records, true);
    status = tl_given_end(&given, why);
    if (status == TL_OK && lifted == 0)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "that address is not on the stop list");
    return status;
}

enum tl_status tl_address_stop(struct tl_workspace *ws, const char *address, bool stop,
                               struct tl_why *why)
{
    const char *at = address != NULL ? strchr(address, '@') : NULL;
    char phone[TL_PHONE_TEXT];
    char key[2u * 16 + 1u];

    if (address == NULL ||
        (at == NULL
             ? !tl_is_device(address) && !tl_phone_dialable(phone, address)
             : at == address || strchr(at, '.') == NULL || strpbrk(address, "<>,; ") != NULL))
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "give one email address, or a phone number with its area code");
    if (!stop)
        return lift_stop(ws, address, why);
    if (tl_stop_must_wait(ws))
        return tl_stop_address_later(ws, address, why);
    tl_random_hex(key, 16);
    return tl_opt_out_enter(ws,
                            &(struct tl_inbound){.kind = TL_INBOUND_OPT_OUT,
                                                 .way = tl_way_of_address(address),
                                                 .key = key,
                                                 .address = address,
                                                 .text = "An opt-out that staff entered."},
                            why);
}

enum tl_status tl_send_switch(struct tl_workspace *ws, bool on, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_given given;
    const enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status != TL_OK)
        return status;
    tl_given_begin(&given);
    tl_sender_set(records, "stopped", on ? 0 : tl_now_s(), "");
    if (on) {
        tl_restore_step_note(ws, TL_STEP_MESSAGES);
        /* Every address gets a new chance.  No clock tells what was before: seconds can tie. */
        tl_db_script(records->db,
                     "UPDATE message SET detail = '" TL_BEFORE_START "' || detail WHERE"
                     " state = '" TL_UNSENT "' AND detail LIKE '" TL_PUT_OFF "%'");
        tl_sender_set(records, "held", 0, "");
        tl_faults_clear(records);
        tl_loading_clear(records);
        tl_folder_holds_end_silent(records);
        tl_journal_wake(records, true);
    }
    return tl_given_end(&given, why);
}
