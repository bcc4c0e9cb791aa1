/* The table of ways. */
#include "ways.h"

#include "tl/entry.h"

#define KIND(kind) (1u << TL_DUE_##kind)
#define REMINDERS  (KIND(REMINDER) | KIND(PREDUE_REMINDER))
#define CALLS      (KIND(CALL) | KIND(CAMPAIGN))
#define ELECTRONIC (TL_MARK_DISCLOSED | TL_MARK_OPT_OUT)

const struct tl_way_info tl_ways[TL_ALL_WAYS] = {
    [TL_WAY_LETTERS] = {"letters", "letter", "letter", "", "letter", TL_WAY_LETTERS,
                        REMINDERS | KIND(DEMAND) | KIND(NOTICE) | KIND(SETTLEMENT_OFFER),
                        TL_MARK_DISCLOSED, TL_CHANNEL_LETTER, false},
    [TL_WAY_CALLS] = {"calls", "call", "call", "", "", TL_WAY_CALLS, CALLS, TL_MARK_DISCLOSED,
                      TL_CHANNEL_CALL, true},
    [TL_WAY_EMAIL] = {"mail", "email", "mail", "-m", "email", TL_WAY_EMAIL, REMINDERS, ELECTRONIC,
                      TL_CHANNEL_EMAIL, false},
    [TL_WAY_TEXTS] = {"texts", "text", "text", "-t", "sms", TL_WAY_EMAIL, REMINDERS, ELECTRONIC,
                      TL_CHANNEL_SMS, true},
    /* A recording names no debt, so it has no disclosure: 12 CFR 1006.2(j). */
    [TL_WAY_VOICE] = {"voice", "voice", "call", "", "", TL_WAY_CALLS, CALLS, TL_MARK_AUTODIALLED,
                      TL_CHANNEL_VOICE, true}};
