/* What the law remembers about a case: unpacked and packed again. */
#include "tl/facets.h"

#include "tl/check.h"
#include "tl/record_unrolled.h"

#include <string.h>

static const char *const phone_words[] = {"unanswered",  "conversation", "inbound", "unconnected",
                                          "misdirected", "consent",      "revoked"};
const struct tl_names tl_phone_kind_names = {phone_words,
                                             sizeof phone_words / sizeof phone_words[0]};

TL_DEFINE_RECORD(tl_phoned, TL_PHONED_FIELDS)
TL_DEFINE_RECORD(tl_contacted, TL_CONTACTED_FIELDS)
TL_DEFINE_RECORD(tl_dealing, TL_DEALING_FIELDS)
TL_DEFINE_RECORD(tl_consent_end, TL_CONSENT_END_FIELDS)
TL_DEFINE_RECORD(tl_tie, TL_TIE_FIELDS)
TL_DEFINE_RECORD(tl_waiting, TL_WAITING_FIELDS)
/* NOLINTNEXTLINE(readability-function-size): a statement for each field */
TL_DEFINE_UNROLLED_RECORD(tl_debtor, TL_DEBTOR_FIELDS)
TL_DEFINE_RECORD(tl_letter, TL_LETTER_FIELDS)
TL_DEFINE_RECORD(tl_leave, TL_LEAVE_FIELDS)
TL_DEFINE_RECORD(tl_missed, TL_MISSED_FIELDS)
TL_DEFINE_RECORD(tl_timed, TL_TIMED_FIELDS)
TL_DEFINE_RECORD(tl_held_back, TL_HELD_FIELDS)
TL_DEFINE_RECORD(tl_announced, TL_ANNOUNCED_FIELDS)
TL_DEFINE_RECORD(tl_furnished_line, TL_FURNISHED_LINE_FIELDS)
/* NOLINTNEXTLINE(readability-function-size): a statement for each field */
TL_DEFINE_UNROLLED_RECORD(tl_facet, TL_FACET_FIELDS)

static_assert(TL_CHANNELS == TL_CHANNEL_POSTCARD + 1, "a bit for each channel");
static_assert(TL_CONSENTS <= 8, "a bit for each consent");

/* Dates nobody stated are none, everything else is zero. */
static void no_dates(const struct tl_record *record, void *value)
{
    const int32_t none = TL_DATE_NONE;

    memset(value, 0, record->size);
    for (size_t i = 0; i < record->count; i++) {
        if (record->fields[i].kind == TL_FIELD_I32)
            memcpy((uint8_t *)value + record->fields[i].offset, &none, sizeof none);
    }
}

static void debtor_init(struct tl_debtor_facts *debtor)
{
    memset(debtor, 0, sizeof *debtor);
    no_dates(&tl_debtor_record, &debtor->d);
    debtor->d.reply_channel = UINT8_MAX;
    debtor->d.asked_by = debtor->d.located_by = debtor->d.direct_by = UINT8_MAX;
    debtor->d.handed_to = debtor->d.told = UINT8_MAX;
    for (uint32_t i = 0; i < TL_CONSENTS; i++)
        debtor->consent_until_on[i] = TL_DATE_NONE;
}

void tl_facets_init(struct tl_facets *facets)
{
    memset(facets, 0, sizeof *facets);
    no_dates(&tl_facet_record, &facets->f);
    debtor_init(&facets->debtor[0]);
    for (uint32_t i = 1; i < TL_DEBTORS_MAX; i++)
        facets->debtor[i] = facets->debtor[0];
    facets->f.debtors.count = 1;
    facets->f.furnisher = UINT8_MAX;
    facets->f.collector = facets->f.idtheft_bureau = UINT8_MAX;
}

/* The records bound every list, so its elements fit. */
static void take(struct tl_list list, const struct tl_record *record, void *array, size_t room)
{
    uint8_t *at = array;

    TL_CHECK(list.count <= room);
    while (tl_list_next(&list, record, at))
        at += record->size;
}

static void take_ends(struct tl_debtor_facts *debtor, struct tl_list list)
{
    struct tl_consent_end end;

    while (tl_list_next(&list, &tl_consent_end_record, &end))
        debtor->consent_until_on[end.scope] = end.until_on;
}

static void take_debtors(struct tl_facets *facets, struct tl_list list)
{
    struct tl_debtor_facts *to = facets->debtor;

    while (tl_list_next(&list, &tl_debtor_record, &to->d)) {
        take(to->d.calls, &tl_phoned_record, to->call, TL_CALLS_MAX);
        take_ends(to, to->d.consent_ends);
        take(to->d.dealings, &tl_dealing_record, to->dealing, TL_DEALINGS_MAX);
        take(to->d.contacts, &tl_contacted_record, to->contact, TL_CONTACTS_MAX);
        take(to->d.ties, &tl_tie_record, to->tie, TL_TIES_MAX);
        take(to->d.waiting, &tl_waiting_record, to->waiting, TL_WAITING_MAX);
        to++;
    }
}

void tl_facets_read(struct tl_facets *facets, struct tl_list list)
{
    tl_facets_init(facets);
    if (!tl_list_next(&list, &tl_facet_record, &facets->f))
        return;
    facets->used = true;
    take_debtors(facets, facets->f.debtors);
    take(facets->f.letters, &tl_letter_record, facets->letter, TL_LETTERS_MAX);
    take(facets->f.leaves, &tl_leave_record, facets->leave, TL_PERMITS_MAX);
    take(facets->f.missed, &tl_missed_record, facets->missed, TL_MISSED_MAX);
    take(facets->f.timed, &tl_timed_record, facets->timed, TL_TIMED_MAX);
    take(facets->f.held, &tl_held_back_record, facets->held, TL_HELD_MAX);
    take(facets->f.announced, &tl_announced_record, facets->announced, TL_ANNOUNCED_MAX);
    take(facets->f.lines, &tl_furnished_line_record, facets->line, TL_LINES_MAX);
}

static struct tl_list put(struct tl_buf *buf, const struct tl_record *record, const void *array,
                          uint32_t count)
{
    struct tl_list list = {TL_BYTES_NONE, 0};
    const uint8_t *at = array;

    for (uint32_t i = 0; i < count; i++)
        tl_list_add(&list, buf, record, at + i * record->size);
    return list;
}

static struct tl_list put_ends(struct tl_buf *buf, const struct tl_debtor_facts *debtor)
{
    struct tl_list list = {TL_BYTES_NONE, 0};

    for (uint32_t i = 0; i < TL_CONSENTS; i++) {
        const struct tl_consent_end end = {(uint8_t)i, debtor->consent_until_on[i]};

        if (end.until_on != TL_DATE_NONE)
            tl_list_add(&list, buf, &tl_consent_end_record, &end);
    }
    return list;
}

/* Their own lists first: a list is one run of bytes, so they may not lie between the
 * debtors. */
static struct tl_list put_debtors(const struct tl_facets *facets, struct tl_buf *buf)
{
    struct tl_debtor d[TL_DEBTORS_MAX];
    struct tl_list list = {TL_BYTES_NONE, 0};

    for (uint32_t i = 0; i < facets->f.debtors.count; i++) {
        const struct tl_debtor_facts *debtor = &facets->debtor[i];

        d[i] = debtor->d;
        d[i].calls = put(buf, &tl_phoned_record, debtor->call, debtor->d.calls.count);
        d[i].consent_ends = put_ends(buf, debtor);
        d[i].dealings = put(buf, &tl_dealing_record, debtor->dealing, debtor->d.dealings.count);
        d[i].contacts = put(buf, &tl_contacted_record, debtor->contact, debtor->d.contacts.count);
        d[i].ties = put(buf, &tl_tie_record, debtor->tie, debtor->d.ties.count);
        d[i].waiting = put(buf, &tl_waiting_record, debtor->waiting, debtor->d.waiting.count);
    }
    for (uint32_t i = 0; i < facets->f.debtors.count; i++)
        tl_list_add(&list, buf, &tl_debtor_record, &d[i]);
    return list;
}

struct tl_list tl_facets_write(const struct tl_facets *facets, struct tl_buf *scratch,
                               struct tl_buf *out)
{
    struct tl_list list = {TL_BYTES_NONE, 0};
    struct tl_facet f = facets->f;

    if (!facets->used)
        return list;
    f.debtors = put_debtors(facets, scratch);
    f.letters = put(scratch, &tl_letter_record, facets->letter, f.letters.count);
    f.leaves = put(scratch, &tl_leave_record, facets->leave, f.leaves.count);
    f.missed = put(scratch, &tl_missed_record, facets->missed, f.missed.count);
    f.timed = put(scratch, &tl_timed_record, facets->timed, f.timed.count);
    f.held = put(scratch, &tl_held_back_record, facets->held, f.held.count);
    f.announced = put(scratch, &tl_announced_record, facets->announced, f.announced.count);
    f.lines = put(scratch, &tl_furnished_line_record, facets->line, f.lines.count);
    tl_list_add(&list, out, &tl_facet_record, &f);
    TL_CHECK(!scratch->full && !out->full);
    return list;
}

struct tl_list tl_facets_held(struct tl_list list)
{
    struct tl_facet f;

    if (!tl_list_next(&list, &tl_facet_record, &f))
        return (struct tl_list){TL_BYTES_NONE, 0};
    return f.held;
}

uint32_t tl_facets_debtors(const struct tl_facets *facets)
{
    return facets->f.debtors.count == 0 ? 1 : facets->f.debtors.count;
}

bool tl_consent_lapsed(const struct tl_debtor_facts *debtor, enum tl_consent_scope scope,
                       int32_t on)
{
    TL_CHECK((uint32_t)scope < TL_CONSENTS);
    return debtor->consent_until_on[scope] != TL_DATE_NONE && on > debtor->consent_until_on[scope];
}

bool tl_debtor_consents(const struct tl_debtor_facts *debtor, enum tl_consent_scope scope,
                        int32_t on)
{
    return (debtor->d.consents >> scope & 1u) != 0 && !tl_consent_lapsed(debtor, scope, on);
}
