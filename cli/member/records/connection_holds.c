/* Stores and ends the holds of a connection. */
#include "connection_holds.h"

#include "base/among.h"

#include "labels.h"

#include "tl/basics.h"

const char *tl_connection_subject(char out[TL_CONNECTION_SUBJECT], const char *name,
                                  const char *record)
{
    TL_FORMAT_INTO(out, TL_CONNECTION_SUBJECT, "connection %s%s%s", name,
                   record != NULL ? ": " : "", record != NULL ? record : "");
    return out;
}

static bool holds_debt(const struct tl_json *record, const char *hex)
{
    const struct tl_json *debts = tl_json_get(record, "debts");

    if (tl_json_holds(debts, hex))
        return true;
    return record != NULL && tl_json_count(debts) == 0 && hex[0] == '\0';
}

/* NULL: the text is no id. */
static const struct tl_id *id_of(struct tl_id *id, const struct tl_json *hex)
{
    const char *text = tl_json_chars(hex);

    return text != NULL && text[0] != '\0' && tl_unhex(id->b, TL_ID_BYTES, text) ? id : NULL;
}

static void record_put(struct tl_records *records, const char *name, const char *key,
                       const struct tl_json *record)
{
    const struct tl_json *debts = tl_json_get(record, "debts");
    char subject[TL_CONNECTION_SUBJECT];
    struct tl_id id;

    (void)tl_connection_subject(subject, name, key);
    for (size_t i = 0; i == 0 || i < tl_json_count(debts); i++)
        tl_stored_hold_put(records,
                           &(struct tl_stored_hold){.cause = TL_CAUSE_RECORD_UNREADABLE,
                                                    .debt = id_of(&id, tl_json_at(debts, i)),
                                                    .subject = subject,
                                                    .text = tl_json_get_str(record, "text")});
}

void tl_unreadable_holds_set(struct tl_records *records, const char *name,
                             const struct tl_json *unreadable)
{
    struct tl_json *ended = tl_json_array(); /* a subject and a debt in hex or "", in turns */

    struct tl_id id;

    TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_RECORD_UNREADABLE) {
        char start[TL_CONNECTION_SUBJECT];
        const size_t len = strlen(tl_connection_subject(start, name, ""));
        char hex[TL_ID_TEXT_BYTES] = "";

        if (hold->debt != NULL)
            (void)tl_cell_case(hex, hold->debt);
        if (strncmp(hold->subject, start, len) != 0 ||
            holds_debt(tl_json_get(unreadable, hold->subject + len), hex))
            continue;
        tl_json_add(ended, tl_json_str(hold->subject));
        tl_json_add(ended, tl_json_str(hex));
    }
    for (size_t i = 0; i < tl_json_count(ended); i += 2u)
        tl_stored_hold_end(records, TL_CAUSE_RECORD_UNREADABLE,
                           id_of(&id, tl_json_at(ended, i + 1u)),
                           tl_json_chars(tl_json_at(ended, i)));
    TL_EACH_MEMBER (member, unreadable)
        record_put(records, name, member.key, member.value);
    tl_json_free(ended);
}

void tl_connection_holds_drop(struct tl_records *records, const char *name)
{
    char subject[TL_CONNECTION_SUBJECT];

    tl_unreadable_holds_set(records, name, NULL);
    tl_stored_holds_end(records, TL_CAUSE_CHANGE_WAITS, tl_connection_subject(subject, name, NULL));
    tl_stored_holds_end(records, TL_CAUSE_POSITION_DOUBT, subject);
    tl_stored_holds_end(records, TL_CAUSE_INVOICE_UNSENT, subject);
}
