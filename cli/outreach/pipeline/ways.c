/* The table of channels. */
#include "ways.h"

#include "records/devices.h"
#include "records/messages.h"

#include "tl/entry.h"

#define KIND(kind) (1u << TL_DUE_##kind)
#define WAY(way)   (1u << TL_WAY_##way)
#define REMINDERS  (KIND(REMINDER) | KIND(PREDUE_REMINDER))
#define CALLS      (KIND(CALL) | KIND(CAMPAIGN))
#define ELECTRONIC (TL_MARK_DISCLOSED | TL_MARK_OPT_OUT)
#define ALL_PHONE  (WAY(TEXTS) | WAY(VOICE) | WAY(CALLS))

/* clang-format off */
const struct tl_way_info tl_ways[TL_ALL_WAYS] = {
    [TL_WAY_LETTERS] = {"letters", "letter", "letter", "", "letter", "letters", TL_WAY_LETTERS,
        .kinds = REMINDERS | KIND(DEMAND) | KIND(NOTICE) | KIND(SETTLEMENT_OFFER),
        .marks = TL_MARK_DISCLOSED, .channel = TL_CHANNEL_LETTER,
        .address = TL_AT_STREET, .medium = TL_BY_LETTER},
    [TL_WAY_CALLS] = {"calls", "call", "call", "", "", NULL, TL_WAY_CALLS,
        .kinds = CALLS, .marks = TL_MARK_DISCLOSED, .channel = TL_CHANNEL_CALL,
        .address = TL_AT_PHONE, .stops = ALL_PHONE},
    [TL_WAY_EMAIL] = {"mail", "email", "mail", "-m", "email", "email", TL_WAY_EMAIL,
        .kinds = REMINDERS, .marks = ELECTRONIC, .channel = TL_CHANNEL_EMAIL,
        .address = TL_AT_EMAIL, .stops = WAY(EMAIL), .medium = TL_BY_EMAIL,
        .consent = TL_NEEDS_COLLECTORS_CONSENT, .use = TL_USE_EMAIL},
    /* A STOP covers recorded calls too: 47 CFR 64.1200(a)(10). */
    [TL_WAY_TEXTS] = {"texts", "text", "text", "-t", "sms", "provider", TL_WAY_EMAIL,
        .kinds = REMINDERS, .marks = ELECTRONIC, .channel = TL_CHANNEL_SMS,
        .address = TL_AT_PHONE, .stops = WAY(TEXTS) | WAY(VOICE), .medium = TL_BY_TEXT,
        .consent = TL_NEEDS_CONSENT, .use = TL_USE_TEXTS, .awaited = true},
    /* A recording names no debt, so it has no disclosure: 12 CFR 1006.2(j). */
    [TL_WAY_VOICE] = {"voice", "voice", "call", "", "", "provider", TL_WAY_CALLS,
        .kinds = CALLS, .marks = TL_MARK_AUTODIALLED, .channel = TL_CHANNEL_VOICE,
        .address = TL_AT_PHONE, .stops = ALL_PHONE, .medium = TL_BY_VOICE,
        .consent = TL_NEEDS_CONSENT, .use = TL_USE_VOICE, .awaited = true},
    /* A lock screen cannot have a collector's disclosure, so the contract denies a notification
     * wherever that is required. */
    [TL_WAY_PUSH] = {"push", "push", "push", "-p", "push", "push", TL_WAY_EMAIL,
        .kinds = REMINDERS, .marks = TL_MARK_OPT_OUT, .channel = TL_CHANNEL_PUSH,
        .address = TL_AT_DEVICE, .stops = WAY(PUSH), .medium = TL_BY_PUSH,
        .consent = TL_NEEDS_OWN_APP, .use = TL_USE_PUSH, .awaited = true},
    [TL_WAY_CALLS_IN] = {"calls_in", "phone", "call", "", "", NULL, TL_WAY_CALLS,
        .marks = TL_MARK_DISCLOSED, .channel = TL_CHANNEL_CALL,
        .address = TL_AT_PHONE, .stops = ALL_PHONE},
    /* WhatsApp's terms forbid debt collection, so nothing that is past due goes this way. */
    [TL_WAY_SOCIAL] = {"social", "whatsapp", "social", "-s", "social", "whatsapp", TL_WAY_EMAIL,
        .kinds = KIND(PREDUE_REMINDER), .marks = ELECTRONIC, .channel = TL_CHANNEL_SOCIAL,
        .address = TL_AT_DEVICE, .stops = WAY(SOCIAL), .medium = TL_BY_TEXT,
        .consent = TL_NEEDS_OWN_APP, .use = TL_USE_SOCIAL, .awaited = true}};
/* clang-format on */

const struct tl_address_lack tl_address_lacks[TL_ADDRESS_KINDS] = {
    [TL_AT_STREET] = {"no address in the vault",
                      "no name or address of a joint debtor in the vault", "No address is on file"},
    [TL_AT_PHONE] = {"no phone number in the vault",
                     "no phone number of a joint debtor in the vault",
                     "No phone number is on file"},
    [TL_AT_EMAIL] = {"no email address in the vault",
                     "no email address of a joint debtor in the vault",
                     "No email address is on file"},
    [TL_AT_DEVICE] = {"no working device has consent",
                      "no working device of a joint debtor has consent",
                      "No working device has consent"}};

const char *tl_way_address(enum tl_way way, const struct tl_work_person *person)
{
    const char *const fields[TL_ADDRESS_KINDS] = {[TL_AT_STREET] = person->street,
                                                  [TL_AT_PHONE] = person->phone,
                                                  [TL_AT_EMAIL] = person->email,
                                                  [TL_AT_DEVICE] = person->device};

    return fields[tl_ways[way].address];
}

bool tl_way_has_filler(enum tl_way way, const struct tl_work_person *person)
{
    const bool filler[TL_ADDRESS_KINDS] = {[TL_AT_STREET] = person->filler_street,
                                           [TL_AT_PHONE] = person->filler_phone,
                                           [TL_AT_EMAIL] = person->filler_email};

    return filler[tl_ways[way].address] && tl_way_address(way, person)[0] == '\0';
}

enum tl_way tl_way_of_address(const char *address)
{
    if (tl_is_device(address))
        return (enum tl_way)tl_device_kind_of(address)->way;
    return strchr(address, '@') != NULL ? TL_WAY_EMAIL : TL_WAY_TEXTS;
}

enum tl_way tl_way_named(const char *word)
{
    uint32_t way = 0;

    while (way < TL_ALL_WAYS && strcmp(tl_ways[way].word, word) != 0)
        way++;
    return (enum tl_way)way;
}

uint32_t tl_ways_to(enum tl_address_kind address)
{
    uint32_t ways = 0;

    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        if (tl_ways[way].address == address && tl_ways[way].kinds != 0)
            ways |= 1u << way;
    return ways;
}
