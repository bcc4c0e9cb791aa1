/* Lists the forms, and turns what was typed into a request. */
#include "private.h"

#include "base/card_numbers.h"
#include "base/date_read.h"
#include "base/decimal.h"
#include "base/mem.h"

#define LINE_BYTES 800u
#define FROM_MIN   (8u * 60u)
#define TO_MIN     (21u * 60u)

/* clang-format off */
static const struct tl_rights_form forms[] = {
    {"dispute", "dispute", {"Dispute this debt", "Disputar esta deuda"},
     "*reason amount words", TL_REQUEST_DISPUTE, true, true},
    {"evidence", "dispute/evidence", {"Add to your dispute", "Agregar algo a su disputa"},
     "words", TL_REQUEST_EVIDENCE, true, true},
    {"creditor", "creditor", {"Ask for the original creditor", "Pedir el acreedor original"},
     "*sure", TL_REQUEST_CREDITOR, true, false},
    {"pause", "/pause", {"Ask for a pause", "Pedir una pausa"},
     "*length words", TL_REQUEST_PAUSE, false, false},
    {"lawyer", "/tell/lawyer", {"Tell us about your lawyer", "Avisar que tiene abogado"},
     "*lawyer reach words", TL_REQUEST_LAWYER, false, true},
    {"bankruptcy", "/tell/bankruptcy", {"Report a bankruptcy", "Avisar de una bancarrota"},
     "*chapter court words", TL_REQUEST_BANKRUPTCY, false, true},
    {"death", "/tell/death", {"Report a death", "Avisar de un fallecimiento"},
     "*reporter died words", TL_REQUEST_DEATH, false, true},
    {"theft", "/tell/identity-theft", {"Report identity theft", "Avisar de un robo de identidad"},
     "*account words", TL_REQUEST_IDENTITY_THEFT, false, true},
    {"military", "/tell/military", {"Report military service", "Avisar de servicio militar"},
     "since until words", TL_REQUEST_MILITARY, false, true},
    {"cease", "/contact/stop", {"Stop all contact", "Detener todo contacto"},
     "*sure", TL_REQUEST_CEASE, false, false},
    {"hours", "/contact/hours", {"Choose hours and days", "Elegir horario y días"},
     "from to mon tue wed thu fri sat sun", TL_REQUEST_HOURS, false, false},
    {"channels", "/contact/channels", {"Choose how we reach you", "Elegir cómo le contactamos"},
     "stop_call stop_email stop_sms stop_letter allow_call allow_email allow_letter work",
     TL_REQUEST_CHANNELS, false, false},
    {"language", "/contact/language", {"Choose a language", "Elegir un idioma"},
     "*language", TL_REQUEST_LANGUAGE, false, false},
    {"address", "/contact/address", {"Give a new address", "Dar una nueva dirección"},
     "*street street2 *city *state *postcode", TL_REQUEST_ADDRESS, false, false},
    {"email", "/contact/email", {"Give a new email address", "Dar un nuevo correo electrónico"},
     "*email *consent", TL_REQUEST_EMAIL, false, false},
    {"phone", "/contact/phone", {"Give a new phone number", "Dar un nuevo número de teléfono"},
     "*phone", TL_REQUEST_PHONE, false, false},
    {"texts", "/contact/texts", {"Texts", "Mensajes de texto"},
     "*consent", TL_REQUEST_TEXTS, false, false},
    {"esign", "/contact/notices", {"Electronic notices", "Avisos electrónicos"},
     "*consent", TL_REQUEST_ESIGN, false, false},
    {"complaint", "/complain", {"Make a complaint", "Presentar una queja"},
     "*words", TL_REQUEST_COMPLAINT, false, true},
    {"privacy", "/my-data", {"Ask about your personal data", "Preguntar por sus datos personales"},
     "*words", TL_REQUEST_PRIVACY, false, false},
    {"person", "/person", {"Talk to a person", "Hablar con una persona"},
     "*way words", TL_REQUEST_PERSON, false, false}};
/* clang-format on */
#define FORMS TL_COUNT(forms)

const char *const tl_rights_days[7] = {"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

const struct tl_rights_form *tl_rights_form_at(const char *path, bool about_debt)
{
    for (size_t i = 0; i < FORMS; i++)
        if (forms[i].about_debt == about_debt && strcmp(forms[i].path, path) == 0)
            return &forms[i];
    return NULL;
}

const struct tl_rights_form *tl_rights_form_named(const char *word)
{
    for (size_t i = 0; i < FORMS && word != NULL; i++)
        if (strcmp(forms[i].word, word) == 0)
            return &forms[i];
    return NULL;
}

/* False: the list has ended. */
static bool next_field(const char **list, char name[TL_RIGHTS_FIELD], bool *required)
{
    size_t len;

    *required = **list == '*';
    *list += *required;
    len = strcspn(*list, " ");
    TL_FORMAT_INTO(name, TL_RIGHTS_FIELD, "%.*s", (int)len, *list);
    *list += len + ((*list)[len] == ' ');
    return len > 0;
}

/* Numbers are masked here already, so that neither the review nor the deed repeats them. */
struct tl_json *tl_rights_typed(struct tl_page *page, const struct tl_rights_form *form)
{
    struct tl_json *typed = tl_json_object();
    char name[TL_RIGHTS_FIELD];
    bool required;

    for (const char *list = form->fields; next_field(&list, name, &required);) {
        const char *value = tl_page_value(page, name);
        char *copy = value != NULL ? tl_mem_copy(value, strlen(value)) : NULL;

        if (copy == NULL)
            continue;
        if (strstr(" words lawyer reach court reporter ", name) != NULL)
            tl_card_numbers_mask(copy);
        tl_json_set_str(typed, name, copy);
        tl_mem_free(copy);
    }
    return typed;
}

/* ---- reading ---- */

struct reader {
    const struct tl_json *typed;
    const char *fault;
};

static void fail(struct reader *r, const char *field)
{
    if (r->fault == NULL)
        r->fault = field;
}

/* Its place among the values, which end with NULL; -1: it is empty or wrong. */
static int choice(struct reader *r, const char *field, const char *const *values)
{
    const char *text = tl_json_get_chars(r->typed, field);

    for (int i = 0; text != NULL && values[i] != NULL; i++)
        if (strcmp(text, values[i]) == 0)
            return i;
    if (text != NULL)
        fail(r, field);
    return -1;
}
#define CHOICE(r, field, ...) choice((r), (field), (const char *const[]){__VA_ARGS__, NULL})

static uint32_t tick(struct reader *r, const char *field, uint32_t bit)
{
    return CHOICE(r, field, "yes") == 0 ? 1u << bit : 0;
}

/* A browser without a date picker sends what was typed. */
static struct tl_day day(struct reader *r, const char *field)
{
    const char *text = tl_json_get_chars(r->typed, field);
    struct tl_day out = {.given = text != NULL};

    if (out.given && tl_date_read(tl_bytes_str(text), "%Y-%m-%d", &out.days) != TL_OK)
        fail(r, field);
    return out;
}

static uint32_t minute(struct reader *r, const char *field, uint32_t otherwise)
{
    const char *text = tl_json_get_chars(r->typed, field);
    struct tl_clock_time time;

    if (text == NULL)
        return otherwise;
    if (tl_time_read(tl_bytes_str(text), "%H:%M", &time) == TL_OK)
        return (uint32_t)(time.hour * 60 + time.minute);
    fail(r, field);
    return otherwise;
}

static int64_t amount(struct reader *r, const struct tl_request_standing *now)
{
    const char *text = tl_json_get_chars(r->typed, "amount");
    int64_t minor = 0;

    if (text != NULL && (tl_amount_typed(text, (uint16_t)now->currency, &minor, NULL) != TL_OK ||
                         minor <= 0 || minor > now->owed_minor))
        fail(r, "amount");
    return minor;
}

static void read_hours(struct reader *r, struct tl_debtor_request *q)
{
    if (tl_json_get_chars(r->typed, "from") != NULL || tl_json_get_chars(r->typed, "to") != NULL) {
        q->from_min = minute(r, "from", FROM_MIN);
        q->to_min = minute(r, "to", TO_MIN);
        if (q->from_min == q->to_min)
            fail(r, "hours");
    }
    for (uint32_t i = 0; i < 7; i++)
        q->quiet_days |= tick(r, tl_rights_days[i], i);
}

/* A field that the form lacks is empty, and so leaves its part of the request zero. */
static void read_choices(struct reader *r, const struct tl_request_standing *now,
                         struct tl_debtor_request *q)
{
    static const enum tl_dispute_reason reasons[] = {TL_DISPUTE_OTHER, TL_DISPUTE_NOT_MINE,
                                                     TL_DISPUTE_AMOUNT, TL_DISPUTE_OTHER};
    static const uint32_t chapters[] = {0, 7, 13, 0};

    q->reason = reasons[CHOICE(r, "reason", "not_mine", "amount", "other") + 1];
    q->amount_minor = amount(r, now);
    q->days = CHOICE(r, "length", "short", "long", "ask") == 1 ? TL_REQUEST_LONGER : 0;
    q->chapter = chapters[CHOICE(r, "chapter", "7", "13", "0") + 1];
    q->since = day(r, q->kind == TL_REQUEST_DEATH ? "died" : "since");
    q->until = day(r, "until");
    q->stop = tick(r, "stop_call", TL_CHANNEL_CALL) | tick(r, "stop_email", TL_CHANNEL_EMAIL) |
              tick(r, "stop_sms", TL_CHANNEL_SMS) | tick(r, "stop_letter", TL_CHANNEL_LETTER);
    q->allow = tick(r, "allow_call", TL_CHANNEL_CALL) | tick(r, "allow_email", TL_CHANNEL_EMAIL) |
               tick(r, "allow_letter", TL_CHANNEL_LETTER);
    q->not_at_work = tick(r, "work", 0) != 0;
    q->withdraw = CHOICE(r, "consent", "give", "withdraw") == 1;
    (void)CHOICE(r, "sure", "yes");
    (void)CHOICE(r, "way", "page", "phone", "letter");
    read_hours(r, q);
}

/* Staff read these as part of the debtor's words. */
static void read_words(struct reader *r, struct tl_rights_reading *out)
{
    static const char *const labels[][2] = {
        {"lawyer", "Lawyer: "},        {"reach", "Lawyer's contact: "},
        {"court", "Court and case: "}, {"reporter", "Reported by: "},
        {"way", "Answer by: "},        {"words", ""}};

    for (size_t i = 0; i < TL_COUNT(labels); i++) {
        const char *text = tl_json_get_chars(r->typed, labels[i][0]);
        const size_t len = strlen(out->words);

        if (text != NULL &&
            strlen(text) > (labels[i][1][0] == '\0' ? TL_TYPED_WORDS_MAX : LINE_BYTES))
            fail(r, "long");
        else if (text != NULL)
            TL_FORMAT_INTO(out->words + len, sizeof out->words - len, "%s%s%s", len > 0 ? "\n" : "",
                           labels[i][1], text);
    }
    out->request.words = out->words[0] != '\0' ? out->words : NULL;
}

static const char *first_missing(const struct tl_rights_form *form, const struct tl_json *typed,
                                 char name[TL_RIGHTS_FIELD])
{
    bool required;

    for (const char *list = form->fields; next_field(&list, name, &required);)
        if (required && tl_json_get_chars(typed, name) == NULL)
            return name;
    return NULL;
}

const char *tl_rights_read(const struct tl_rights_form *form, const struct tl_json *typed,
                           const struct tl_request_standing *now, struct tl_rights_reading *out)
{
    struct reader r = {.typed = typed, .fault = first_missing(form, typed, out->missing)};
    struct tl_debtor_request *q = &out->request;

    q->kind = form->kind;
    q->language = tl_json_get_chars(typed, "language");
    q->street = tl_json_get_chars(typed, "street");
    q->street2 = tl_json_get_chars(typed, "street2");
    q->city = tl_json_get_chars(typed, "city");
    q->state = tl_json_get_chars(typed, "state");
    q->postcode = tl_json_get_chars(typed, "postcode");
    q->email = tl_json_get_chars(typed, "email");
    q->phone = tl_json_get_chars(typed, "phone");
    read_choices(&r, now, q);
    read_words(&r, out);
    return r.fault;
}
