/* Checks, stores and shows the originator's settings. */
#include "originator.h"

#include "store.h"

#include "base/mem.h"
#include "result/emit.h"

#include "tl/originator.h"

#define ACH  (1u << TL_SCHEME_ACH)
#define SEPA (1u << TL_SCHEME_SEPA)

static bool company_id_ok(const char *id)
{
    return strlen(id) == 10 && strspn(id, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 10;
}

static bool origin_ok(const char *origin)
{
    return company_id_ok(origin) || tl_routing_ok(origin);
}

#define AT(member) #member, offsetof(struct tl_originator, member)
static const struct setting {
    const char *name;
    size_t at;
    unsigned schemes;
    const char *unless; /* NULL: it is required */
    const char *needs;
    bool (*ok)(const char *value); /* of a bank's number */
    uint32_t least;                /* above zero: a count */
    uint32_t most;                 /* of a count, or the length of a text */
} settings[] = {
    {AT(name), ACH, NULL, "1 to 16 Latin characters", .most = 16},
    {AT(name), SEPA, NULL, "1 to 70 Latin characters", .most = 70},
    {AT(company_id), ACH, NULL, "the ten characters that your bank assigned", .ok = company_id_ok},
    {AT(routing), ACH, NULL, "nine digits, the last a valid check digit", .ok = tl_routing_ok},
    {AT(bank), ACH, NULL, "1 to 23 Latin characters", .most = 23},
    {AT(origin), ACH, "", "ten characters, or a routing number", .ok = origin_ok},
    {AT(offset_account), ACH, "", "4 to 17 digits or letters", .ok = tl_ach_account_ok},
    {AT(creditor_id), SEPA, NULL, "a creditor id with valid check digits", .ok = tl_creditor_id_ok},
    {AT(iban), SEPA, NULL, "an IBAN with valid check digits", .ok = tl_iban_ok},
    {AT(bic), SEPA, "", "a BIC of 8 or 11 characters", .ok = tl_bic_ok},
    {AT(description), ACH, "PAYMENT", "1 to 10 Latin characters", .most = 10},
    {AT(description), SEPA, "Installment", "1 to 70 Latin characters", .most = 70},
    {AT(lead_days), ACH | SEPA, "1", "a number from 1 to 5", .least = 1, .most = 5},
    {AT(notice_days), SEPA, "14", "a number from 1 to 60", .least = 1, .most = 60},
    {AT(retries), ACH | SEPA, "2", "0, 1 or 2", .least = 0, .most = 2}};
#define SETTINGS TL_COUNT(settings)

static bool applies(const struct setting *s, enum tl_scheme scheme)
{
    return (s->schemes >> scheme & 1u) != 0;
}

static const char *value_of(const struct tl_originator *o, const struct setting *s)
{
    return (const char *)o + s->at;
}

uint32_t tl_originator_number(const char *setting)
{
    return (uint32_t)strtoul(setting, NULL, 10);
}

/* ---- storing ---- */

char *tl_originator_text(const struct tl_originator *originator)
{
    struct tl_json *object = tl_json_object();
    char *text;

    for (const struct setting *s = settings; s < settings + SETTINGS; s++)
        if (applies(s, originator->scheme))
            tl_json_set_str(object, s->name, value_of(originator, s));
    text = tl_json_dump(object);
    tl_json_free(object);
    return text;
}

void tl_originator_parse(struct tl_originator *out, enum tl_scheme scheme, struct tl_bytes text)
{
    struct tl_json *object = tl_json_try(text);

    *out = (struct tl_originator){.scheme = scheme, .set = object != NULL};
    for (const struct setting *s = settings; s < settings + SETTINGS; s++) {
        const char *value = tl_json_get_chars(object, s->name);

        if (applies(s, scheme) && (value != NULL || s->unless != NULL))
            TL_FORMAT_INTO((char *)out + s->at, TL_ORIGINATOR_TEXT, "%s",
                           value != NULL ? value : s->unless);
    }
    tl_json_free(object);
}

void tl_originator_load(struct tl_originator *out, struct tl_db *db, enum tl_scheme scheme)
{
    tl_originator_parse(out, scheme, tl_bytes_str("{}"));
    out->set = false;
    if (tl_debits_in_use(db))
        TL_FIRST_ROW (row, db, "SELECT settings FROM debit_originator WHERE scheme = ?",
                      TL_VALUES(tl_scheme_names[scheme]))
            tl_originator_parse(out, out->scheme, tl_row_bytes(row, "settings"));
}

/* ---- setting ---- */

static bool is_count(const struct setting *s)
{
    return s->unless != NULL && s->unless[0] >= '0' && s->unless[0] <= '9';
}

static bool read_value(char out[TL_ORIGINATOR_TEXT], const struct setting *s, const char *typed)
{
    if (s->ok != NULL)
        return tl_scheme_number(out, TL_ORIGINATOR_TEXT, tl_bytes_str(typed)) && s->ok(out);
    tl_scheme_text(out, TL_ORIGINATOR_TEXT, tl_bytes_str(typed));
    if (!is_count(s))
        return out[0] != '\0' && strlen(out) <= s->most;
    return strlen(typed) <= 2 && typed[strspn(typed, "0123456789")] == '\0' &&
           tl_originator_number(out) >= s->least && tl_originator_number(out) <= s->most;
}

static enum tl_status set(struct tl_originator *o, const struct tl_named_value *given,
                          struct tl_why *why)
{
    for (const struct setting *s = settings; s < settings + SETTINGS; s++) {
        const char *typed = given->value;

        if (!applies(s, o->scheme) || strcmp(s->name, given->name) != 0)
            continue;
        if (typed[0] == '\0' && s->unless != NULL)
            TL_FORMAT_INTO((char *)o + s->at, TL_ORIGINATOR_TEXT, "%s", s->unless);
        else if (!read_value((char *)o + s->at, s, typed))
            return tl_why_field(why, TL_ERR_USAGE, s->name, "'%s' needs %s", s->name, s->needs);
        return TL_OK;
    }
    return tl_why_set(why, TL_ERR_USAGE, "%s has no setting '%s'", tl_scheme_names[o->scheme],
                      TL_BRIEF(40, given->name));
}

static enum tl_status check_complete(const struct tl_originator *o, struct tl_why *why)
{
    char missing[TL_WHY_MAX] = "";

    for (const struct setting *s = settings; s < settings + SETTINGS; s++)
        if (applies(s, o->scheme) && s->unless == NULL && value_of(o, s)[0] == '\0')
            tl_shorten_more(missing, sizeof missing, "%s'%s'", missing[0] != '\0' ? ", " : "",
                            s->name);
    if (missing[0] == '\0')
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "settings", "%s also needs %s",
                        tl_scheme_names[o->scheme], missing);
}

static void change(struct tl_debit_session *d, const struct tl_debit_setup_request *request)
{
    const enum tl_scheme scheme =
        strcmp(request->scheme, "sepa") == 0 ? TL_SCHEME_SEPA : TL_SCHEME_ACH;
    struct tl_originator o;
    char *text;

    if (strcmp(request->scheme, tl_scheme_names[scheme]) != 0)
        d->status = tl_why_field(d->why, TL_ERR_USAGE, "scheme", "the scheme must be ach or sepa");
    if (d->status != TL_OK)
        return;
    tl_db_begin(d->db);
    tl_originator_load(&o, d->db, scheme);
    for (size_t i = 0; i < request->setting_count && d->status == TL_OK; i++)
        d->status = set(&o, &request->settings[i], d->why);
    if (d->status == TL_OK)
        d->status = check_complete(&o, d->why);
    text = tl_originator_text(&o);
    tl_db_put(d->db,
              "INSERT INTO debit_originator VALUES (?, ?) ON CONFLICT (scheme) DO UPDATE SET"
              " settings = excluded.settings",
              TL_VALUES(request->scheme, text));
    tl_mem_free(text);
    tl_debiting_commit(d);
}

static const struct tl_column columns[] = {TL_COLUMN("scheme", "scheme", WORD),
                                           TL_COLUMN("setting", "setting", WORD),
                                           TL_COLUMN("value", "value", TEXT), TL_COLUMN_END};
static const struct tl_shape tl_debit_setup_shape = {
    "debit.setup",
    "Debit settings",
    {{.list = true, .empty = "debits are not set up", .columns = columns}}};

static void show(struct tl_json *rows, struct tl_db *db, enum tl_scheme scheme)
{
    struct tl_originator o;

    tl_originator_load(&o, db, scheme);
    for (const struct setting *s = settings; o.set && s < settings + SETTINGS; s++) {
        if (!applies(s, scheme))
            continue;
        tl_json_add(rows, TL_OBJECT(TL_STR("scheme", tl_scheme_names[scheme]),
                                    TL_STR("setting", s->name), TL_STR("value", value_of(&o, s))));
    }
}

enum tl_status tl_debit_setup(struct tl_workspace *ws, const struct tl_debit_setup_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_debit_session d;
    struct tl_json *rows;

    if (request->scheme == NULL && request->setting_count > 0)
        return tl_why_field(why, TL_ERR_USAGE, "scheme", "settings need a scheme: ach or sepa");
    tl_debiting_open(&d, ws, why);
    if (request->scheme != NULL)
        change(&d, request);
    if (!tl_debiting_ok(&d))
        return d.status;
    rows = tl_json_array();
    show(rows, d.db, TL_SCHEME_ACH);
    show(rows, d.db, TL_SCHEME_SEPA);
    if (tl_debiting_ok(&d))
        return tl_emit(sink, &tl_debit_setup_shape, &rows, why);
    tl_json_free(rows);
    return d.status;
}
