/* Notes events of the security log for a workspace's actor. */
#include "inside.h"

#include "tl/basics.h"
#include "tl/party.h"
#include "tl/security.h"

#include <stdarg.h>

void tl_security_note(struct tl_workspace *ws, const char *act, const char *subject, ...)
{
    char text[400];
    TL_EMPTY_TEXT(whole);
    va_list values;

    va_start(values, subject);
    tl_shorten_list(text, sizeof text, subject, values);
    va_end(values);
    if (ws->guest != 0 && ws->guest != TL_PARTY_LAST)
        tl_text_set(&whole, "%s, of %s", text, tl_workspace_self(ws));
    else
        tl_text_set(&whole, "%s", text);
    tl_security_event_add(ws->records.db, &ws->actor, (struct tl_security_event){act, whole});
}

enum tl_status tl_security_record(struct tl_workspace *ws, const char *act, const char *subject,
                                  struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_security_note(ws, act, "%s", subject);
    return tl_records_commit(records->db, why);
}
