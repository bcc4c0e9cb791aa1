/* Checks a request by itself. */
#include "request.h"

#include "base/email_address.h"
#include "base/today.h"
#include "client/person_zones.h"
#include "records/messages.h"

#include "tl/basics.h"

#define LINE_MAX_BYTES 90u
#define EMAIL_BYTES    190u
#define LEAST_MINUTES  60u
#define WHOLE_WEEK     127u
#define OF(kind)       (1u << TL_REQUEST_##kind)
#define TAKES_FILES                                                                                \
    (OF(DISPUTE) | OF(EVIDENCE) | OF(LAWYER) | OF(BANKRUPTCY) | OF(DEATH) | OF(IDENTITY_THEFT) |   \
     OF(MILITARY) | OF(COMPLAINT))

static const char *const kinds[TL_REQUEST_KINDS] = {
    "dispute",    "evidence",  "creditor",       "pause",    "hold",  "lawyer",
    "bankruptcy", "death",     "identity-theft", "military", "cease", "hours",
    "channels",   "language",  "address",        "email",    "phone", "texts",
    "esign",      "complaint", "person",         "privacy"};
const struct tl_names tl_request_kind_names = {.at = kinds, .count = TL_REQUEST_KINDS};

static bool begins(struct tl_bytes content, const char *magic)
{
    return content.len > strlen(magic) && memcmp(content.ptr, magic, strlen(magic)) == 0;
}

const char *tl_request_file_type(struct tl_bytes content)
{
    if (begins(content, "%PDF-"))
        return "pdf";
    if (begins(content, "\xff\xd8\xff"))
        return "jpg";
    return begins(content, "\x89PNG\r\n\x1a\n") ? "png" : NULL;
}

static enum tl_status check_unused(const struct tl_debtor_request *q, struct tl_why *why)
{
    const struct {
        const char *field;
        bool given;
        uint32_t kinds;
    } fields[] = {{"reason", q->reason != TL_DISPUTE_OTHER, OF(DISPUTE)},
                  {"amount", q->amount_minor != 0, OF(DISPUTE)},
                  {"days", q->days != 0, OF(PAUSE)},
                  {"chapter", q->chapter != 0, OF(BANKRUPTCY)},
                  {"since", q->since.given, OF(DEATH) | OF(MILITARY)},
                  {"until", q->until.given, OF(MILITARY)},
                  {"hours", q->from_min != 0 || q->to_min != 0, OF(HOURS)},
                  {"quiet_days", q->quiet_days != 0, OF(HOURS)},
                  {"hold", q->has_hold, OF(HOLD)},
                  {"channels", q->stop != 0 || q->allow != 0 || q->not_at_work, OF(CHANNELS)},
                  {"withdraw", q->withdraw, OF(TEXTS) | OF(ESIGN)},
                  {"language", tl_is_filled(q->language), OF(LANGUAGE)},
                  {"street",
                   tl_is_filled(q->street) || tl_is_filled(q->street2) || tl_is_filled(q->city) ||
                       tl_is_filled(q->state) || tl_is_filled(q->postcode),
                   OF(ADDRESS)},
                  {"email", tl_is_filled(q->email), OF(EMAIL)},
                  {"phone", tl_is_filled(q->phone), OF(PHONE)},
                  {"files", q->file_count != 0, TAKES_FILES}};

    for (size_t i = 0; i < TL_COUNT(fields); i++)
        if (fields[i].given && (fields[i].kinds >> q->kind & 1u) == 0)
            return tl_why_field(why, TL_ERR_USAGE, fields[i].field,
                                "a request of the kind '%s' has no %s", kinds[q->kind],
                                fields[i].field);
    return TL_OK;
}

static enum tl_status check_files(const struct tl_debtor_request *q, struct tl_why *why)
{
    if (q->file_count > TL_REQUEST_FILES)
        return tl_why_field(why, TL_ERR_LIMIT, "files", "a request has at most %u files",
                            TL_REQUEST_FILES);
    for (size_t i = 0; i < q->file_count; i++) {
        if (q->files[i].len > TL_REQUEST_FILE_MAX)
            return tl_why_field(why, TL_ERR_LIMIT, "files", "file %zu is larger than %u MiB",
                                i + 1u, TL_REQUEST_FILE_MAX >> 20);
        if (tl_request_file_type(q->files[i]) == NULL)
            return tl_why_field(why, TL_ERR_USAGE, "files", "file %zu is not a PDF, JPEG or PNG",
                                i + 1u);
    }
    return TL_OK;
}

static bool is_line(const char *text)
{
    return tl_is_filled(text) && strlen(text) <= LINE_MAX_BYTES && tl_utf8_ok(tl_bytes_str(text));
}

static bool is_zip(const char *text)
{
    static const char digits[] = "0123456789";

    return text != NULL && strspn(text, digits) == 5 &&
           (text[5] == '\0' ||
            (text[5] == '-' && strspn(text + 6, digits) == 4 && text[10] == '\0'));
}

static const char *address_fault(const struct tl_debtor_request *q)
{
    if (!is_line(q->street))
        return "street";
    if (tl_is_filled(q->street2) && !is_line(q->street2))
        return "street2";
    if (!is_line(q->city))
        return "city";
    if (!tl_is_filled(q->state) || tl_state_code(tl_bytes_str(q->state)) == NULL)
        return "state";
    return is_zip(q->postcode) ? NULL : "postcode";
}

static const char *days_fault(const struct tl_debtor_request *q)
{
    const int32_t today = tl_today_anywhere();

    if (q->since.given && (q->since.days < 0 || q->since.days > today + 366 ||
                           (q->kind == TL_REQUEST_DEATH && q->since.days > tl_today())))
        return "since";
    if (q->until.given && q->until.days < (q->since.given ? q->since.days : tl_today()))
        return "until";
    return NULL;
}

static bool are_hours(const struct tl_debtor_request *q)
{
    return q->to_min < 1440u &&
           (q->from_min == q->to_min ||
            (q->from_min < q->to_min && q->to_min - q->from_min >= LEAST_MINUTES));
}

static bool are_channels(const struct tl_debtor_request *q)
{
    return (q->stop != 0 || q->allow != 0 || q->not_at_work) && (q->stop & q->allow) == 0 &&
           ((q->stop | q->allow) & ~TL_REQUEST_CHANNEL_BITS) == 0 &&
           (q->allow >> TL_CHANNEL_SMS & 1u) == 0;
}

/* The first field that is missing or invalid, or NULL. */
static const char *fault_of(const struct tl_debtor_request *q)
{
    const uint32_t chapters = 1u | 1u << 7 | 1u << 9 | 1u << 11 | 1u << 12 | 1u << 13 | 1u << 15;
    const uint32_t kind = 1u << q->kind;
    char phone[TL_PHONE_TEXT];
    const struct {
        const char *field;
        bool wrong;
    } fields[] = {
        {"ref", !tl_is_filled(q->ref)},
        {"debtor", q->debtor >= TL_DEBTORS_MAX},
        {"reason", (unsigned)q->reason > TL_DISPUTE_SERVICE},
        {"amount", q->amount_minor < 0},
        {"chapter", q->chapter > 15 || (chapters >> q->chapter & 1u) == 0},
        {"hours", !are_hours(q)},
        {"quiet_days", q->quiet_days >= WHOLE_WEEK},
        {"hold", q->has_hold && q->hold != TL_HOLD_MANUAL && q->hold != TL_HOLD_ATTORNEY &&
                     q->hold != TL_HOLD_CEASE && q->hold != TL_HOLD_FRAUD_INVESTIGATION},
        {"channels", kind == OF(CHANNELS) && !are_channels(q)},
        {"language", kind == OF(LANGUAGE) &&
                         (!tl_is_filled(q->language) ||
                          (strcmp(q->language, "en") != 0 && strcmp(q->language, "es") != 0))},
        {"email",
         kind == OF(EMAIL) && (!tl_email_is_address(q->email) || strlen(q->email) > EMAIL_BYTES)},
        {"phone",
         kind == OF(PHONE) && (!tl_is_filled(q->phone) || !tl_phone_dialable(phone, q->phone))},
        {"wording", (kind & (OF(EMAIL) | OF(TEXTS) | OF(ESIGN))) != 0 && !q->withdraw &&
                        !tl_is_filled(q->wording)},
        {"words", kind == OF(EVIDENCE) && !tl_is_filled(q->words) && q->file_count == 0}};

    for (size_t i = 0; i < TL_COUNT(fields); i++)
        if (fields[i].wrong)
            return fields[i].field;
    return kind == OF(ADDRESS) ? address_fault(q) : days_fault(q);
}

enum tl_status tl_request_check(const struct tl_debtor_request *request, struct tl_why *why)
{
    const char *fault;
    enum tl_status status;

    if ((unsigned)request->kind >= TL_REQUEST_KINDS)
        return tl_why_field(why, TL_ERR_USAGE, "kind", "the kind of request is not known");
    status = check_unused(request, why);
    if (status != TL_OK)
        return status;
    if ((tl_is_filled(request->words) && strlen(request->words) > TL_REQUEST_WORDS_MAX) ||
        (tl_is_filled(request->wording) && strlen(request->wording) > TL_REQUEST_WORDS_MAX))
        return tl_why_field(why, TL_ERR_LIMIT, "words", "a text has at most %u bytes",
                            TL_REQUEST_WORDS_MAX);
    fault = fault_of(request);
    if (fault != NULL)
        return tl_why_field(why, TL_ERR_USAGE, fault, "the request's %s is missing or invalid",
                            fault);
    return check_files(request, why);
}
