/* Starts the legal deadline of each reply that plainly asks about personal data. */
#include "request.h"

#include "base/tell.h"
#include "base/today.h"
#include "messages/reply_intents.h"

#include "tl/agency.h"

static bool asks(const struct tl_stored_reply *reply)
{
    return reply->ask.has_case && tl_json_get(reply->ask.notes, "topic") == NULL &&
           (reply->intents.found & ~reply->intents.guessed & TL_INTENT_BIT(TL_INTENT_PRIVACY)) != 0;
}

static int32_t day_of(int64_t time_s)
{
    const int32_t day = (int32_t)((time_s + tl_local_offset_min(time_s) * 60) / 86400);

    return day < tl_today() ? day : tl_today();
}

/* A debt has one for a day, and none while an earlier one is open.  A reply on the day of an answer
 * may have come after it. */
static struct tl_json *new_ones(struct tl_records *records)
{
    struct tl_reply_reader reader = {.records = records};
    struct tl_json *days = tl_json_object();

    TL_EACH_ROW (row, records->db, TL_REPLY_SELECT "i.handled_s IS NULL ORDER BY i.time_s DESC",
                 NULL, 0) {
        struct tl_stored_reply reply;

        tl_stored_reply_read(&reply, &reader, row);
        if (asks(&reply) &&
            tl_db_number(records->db,
                         "SELECT 1 FROM complaint c LEFT JOIN complaint_answer a ON a.case_id ="
                         " c.case_id AND a.ref = c.ref WHERE c.case_id = ? AND c.source = 'privacy'"
                         " AND (a.ref IS NULL OR a.answered_day > ? OR c.received_day >= ?)",
                         TL_VALUES(TL_ID_TEXT(&reply.ask.case_id), day_of(reply.time_s),
                                   day_of(reply.time_s)),
                         0) == 0)
            tl_json_set_int(days, TL_ID_TEXT(&reply.ask.case_id), day_of(reply.time_s));
        tl_stored_reply_fini(&reply);
    }
    tl_recognizer_free(reader.recognizer);
    return days;
}

void tl_privacy_replies_record(struct tl_workspace *ws)
{
    struct tl_json *days = ws->records.db != NULL ? new_ones(&ws->records) : NULL;

    TL_EACH_MEMBER (member, days) {
        const struct tl_complaint_request request = {
            .target = {.name = member.key,
                       .on = {.given = true, .days = (int32_t)tl_json_get_int(days, member.key)}},
            .from = TL_FROM_PRIVACY};
        struct tl_why why = {0};

        if (tl_complaint(ws, &request, TL_UNSEEN, &why) != TL_OK)
            tl_warn(tl_workspace_listener(ws), NULL, "a privacy request is not recorded yet: %s",
                    why.text);
    }
    tl_json_free(days);
}
