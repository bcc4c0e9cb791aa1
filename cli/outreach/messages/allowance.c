/* Counts the email of the last minute and the last 24 hours. */
#include "allowance.h"

#include "pass.h"

#include "base/today.h"

#include "tl/basics.h"

#define MINUTE_S 60
#define NOTED    "staff email "

/* In a test, every channel's messages go out as email.  Naming the days lets the index serve. */
static uint64_t count_since(struct tl_records *records, int64_t since_s)
{
    const int32_t today = tl_today();

    return (uint64_t)tl_db_number(
        records->db,
        "SELECT (SELECT count(*) FROM message WHERE day IN (?, ?, ?, ?) AND time_s >= ? AND"
        " state <> '" TL_UNSENT "' AND (way = ? OR state = '" TL_TESTED "')) +"
        " (SELECT count(*) FROM sender WHERE name LIKE '" NOTED "%' AND number >= ?)",
        TL_VALUES(today - 2, today - 1, today, today + 1, since_s, TL_WAY_EMAIL, since_s), 0);
}

uint64_t tl_allowance_used(struct tl_records *records)
{
    return count_since(records, tl_now_s() - TL_DAY_S);
}

static uint64_t share_of(uint32_t limit, enum tl_email_kind kind)
{
    return limit - (uint64_t)limit * (unsigned)kind / 20u;
}

static bool is_day_full(struct tl_allowance *allowance, struct tl_records *records, uint64_t share)
{
    const int64_t now_s = tl_now_s();

    if (now_s - allowance->counted_s >= MINUTE_S ||
        (allowance->granted > 0 && allowance->counted + allowance->granted >= share))
        *allowance = (struct tl_allowance){now_s, count_since(records, now_s - TL_DAY_S),
                                           allowance->unclaimed, allowance->unclaimed};
    return allowance->counted + allowance->granted >= share;
}

enum tl_email_room tl_allowance_ask(struct tl_allowance *allowance, struct tl_records *records,
                                    const struct tl_email_limits *limits, enum tl_email_kind kind)
{
    if (limits->per_day > 0 && is_day_full(allowance, records, share_of(limits->per_day, kind)))
        return TL_ROOM_DAY_FULL;
    if (limits->per_minute > 0 &&
        count_since(records, tl_now_s() - MINUTE_S) + allowance->unclaimed >=
            share_of(limits->per_minute, kind))
        return TL_ROOM_MINUTE_FULL;
    allowance->granted++;
    return TL_ROOM_NOW;
}

struct tl_delay tl_allowance_delay(enum tl_email_room room)
{
    static const enum tl_reason_code codes[] = {
        [TL_ROOM_MINUTE_FULL] = TL_DELAY_MINUTE_FULL, [TL_ROOM_DAY_FULL] = TL_DELAY_DAY_FULL};

    return tl_delay_for(codes[room], TL_NEXT_PASS, false);
}

bool tl_allowance_is_awaited(struct tl_records *records, enum tl_email_room room)
{
    return tl_db_number(records->db, "SELECT 1 FROM message_wait WHERE code = ? LIMIT 1",
                        TL_VALUES(tl_reasons[tl_allowance_delay(room).code.is].code), 0) != 0;
}

uint32_t tl_allowance_pause_s(struct tl_records *records)
{
    return tl_allowance_is_awaited(records, TL_ROOM_MINUTE_FULL) ? MINUTE_S + 1 : 0;
}

void tl_allowance_note(struct tl_records *records)
{
    char name[sizeof NOTED + 2u * 8] = NOTED;

    tl_random_hex(name + sizeof NOTED - 1u, 8);
    (void)tl_db_run(records->db, "DELETE FROM sender WHERE name LIKE '" NOTED "%' AND number < ?",
                    TL_VALUES(tl_now_s() - TL_DAY_S));
    tl_sender_set(records, name, tl_now_s(), "");
}

struct tl_delay tl_pass_lacks_room(struct tl_pass *p, enum tl_way way, enum tl_email_kind kind)
{
    const enum tl_send_mode mode = p->request->mode;

    if (mode == TL_SEND_LIST || (mode == TL_SEND_LIVE && way != TL_WAY_EMAIL))
        return tl_allowance_delay(TL_ROOM_NOW);
    return tl_allowance_delay(
        tl_allowance_ask(&p->allowance, p->records, &p->rules->email_limits, kind));
}
