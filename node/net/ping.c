/* The body of PING, and the level of each message.  See ping.h. */
#include "ping.h"

#include "tl/check.h"
#include "tl/entry.h"
#include "tl/version.h"

#include <string.h>

TL_DEFINE_RECORD(tl_ping, TL_PING_FIELDS)

/* Messages that the first release does not know; all others are of level 0. */
static const uint32_t level_of[TL_MSG_COUNT] = {
    [TL_MSG_ASK_VAULT] = 2, [TL_MSG_ASK_DOCUMENT] = 3, [TL_MSG_DOCUMENT] = 3,
    [TL_MSG_ADDRESS] = 4,   [TL_MSG_STANDING] = 4,
};

size_t tl_ping_write(uint8_t out[TL_PING_BYTES])
{
    struct tl_ping ping = {.program = tl_bytes_str(TL_VERSION),
                           .wire = TL_WIRE_LEVEL,
                           .rules_oldest = TL_RULES_OLDEST,
                           .rules_newest = TL_RULES_NEWEST};
    struct tl_buf buf = tl_buf(out, TL_PING_BYTES);

    tl_record_write(&tl_ping_record, &ping, &buf);
    TL_CHECK(!buf.full);
    return buf.len;
}

/* PROTOCOL A.12-2: A reader of PING MUST pass over fields it does not know and MUST take zero for
 * fields that are missing. */
bool tl_ping_read(struct tl_bytes body, struct tl_net_said *said)
{
    struct tl_ping ping;

    if (tl_record_decode_grown(&tl_ping_record, &ping, body) != TL_OK)
        return false;
    *said = (struct tl_net_said){.known = true,
                                 .wire = ping.wire,
                                 .rules_oldest = ping.rules_oldest,
                                 .rules_newest = ping.rules_newest};
    if (ping.program.len > 0)
        memcpy(said->program, ping.program.ptr, ping.program.len);
    return true;
}

uint32_t tl_message_level(enum tl_message number)
{
    return (uint32_t)number < TL_MSG_COUNT ? level_of[number] : UINT32_MAX;
}
