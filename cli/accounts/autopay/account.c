/* Reads, checks and stores a debtor's bank account. */
#include "account.h"

#include "base/mem.h"
#include "base/words.h"
#include "client/requests.h"
#include "people/joint.h"
#include "people/person.h"
#include "vault/personal.h"

#include "tl/facets.h"
#include "tl/file.h"
#include "tl/law.h"

enum form { NUMBER, TEXT, AS_IS };
#define FIELD(name, member, form)                                                                  \
    {                                                                                              \
        name, offsetof(struct tl_debit_account, member),                                           \
            sizeof((struct tl_debit_account *)0)->member, form                                     \
    }
static const struct {
    const char *name;
    size_t at;
    size_t cap;
    enum form form;
} fields[] = {
    FIELD("debit_account", number, NUMBER),     FIELD("debit_routing", routing, NUMBER),
    FIELD("debit_account_kind", kind, NUMBER),  FIELD("debit_type", type, NUMBER),
    FIELD("debit_holder", holder, TEXT),        FIELD("debit_mandate", mandate, AS_IS),
    FIELD("debit_signed_on", signed_on, AS_IS), FIELD("debit_recording", recording, AS_IS)};
#define FIELDS TL_COUNT(fields)

/* A value that is too long becomes one that no check accepts. */
static void take(struct tl_debit_account *account, size_t i, struct tl_bytes value)
{
    char *out = (char *)account + fields[i].at;

    if (fields[i].form == TEXT)
        tl_scheme_text(out, fields[i].cap, value);
    else if (fields[i].form == AS_IS && value.len > 0)
        tl_shorten(out, fields[i].cap, "%.*s", (int)value.len, (const char *)value.ptr);
    else if (!tl_scheme_number(out, fields[i].cap, value))
        TL_FORMAT_INTO(out, fields[i].cap, "?");
}

static void fill_defaults(struct tl_debit_account *out, const struct tl_case *c)
{
    const bool ach = c->currency == tl_scheme_currency(TL_SCHEME_ACH);

    if (out->kind[0] == '\0' && ach)
        TL_FORMAT(out->kind, "CHECKING");
    if (out->type[0] == '\0')
        TL_COPY(out->type, !ach ? "CORE" : c->debt_class == TL_DEBT_COMMERCIAL ? "CCD" : "PPD");
}

enum tl_status tl_debit_account_read(struct tl_debit_account *out, struct tl_client *client,
                                     const struct tl_case *c, struct tl_why *why)
{
    const struct tl_vault_query query = {c->id, tl_bytes_str("debit")};
    struct tl_personal_field field;
    struct tl_work_person person;
    struct tl_personal data;
    const enum tl_status status = tl_ask_vault_get(client, &query, &data, why);

    *out = (struct tl_debit_account){.number = ""};
    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    if (status == TL_OK) {
        tl_work_person_take(&person, &data);
        tl_scheme_text(out->holder, sizeof out->holder, tl_bytes_str(person.name));
        memcpy(out->debtor, out->holder, sizeof out->debtor);
        tl_wipe(&person, sizeof person);
    }
    while (status == TL_OK && tl_list_next(&data.fields, &tl_personal_field_record, &field))
        for (size_t i = 0; i < FIELDS; i++)
            if (tl_bytes_eq(field.name, tl_bytes_str(fields[i].name)))
                take(out, i, field.value);
    fill_defaults(out, c);
    return TL_OK;
}

static const char *ach_fault(const struct tl_debit_account *a)
{
    if (!tl_routing_ok(a->routing))
        return "the routing number needs nine digits, the last a valid check digit";
    if (!tl_ach_account_ok(a->number))
        return "the account number needs 4 to 17 digits or letters, none masked";
    if (strcmp(a->kind, "CHECKING") != 0 && strcmp(a->kind, "SAVINGS") != 0)
        return "the kind of account must be checking or savings";
    if (strcmp(a->type, "TEL") == 0)
        return a->recording[0] == '\0' ? "an authorization by phone needs the id of its recording"
                                       : NULL;
    if (strcmp(a->type, "PPD") != 0 && strcmp(a->type, "WEB") != 0 && strcmp(a->type, "CCD") != 0)
        return "the type of an ACH debit must be ppd, web, tel or ccd";
    return NULL;
}

static const char *sepa_fault(const struct tl_debit_account *a)
{
    int32_t day;

    if (!tl_iban_ok(a->number))
        return "the IBAN has a wrong length or wrong check digits";
    if (strcmp(a->type, "CORE") != 0 && strcmp(a->type, "B2B") != 0)
        return "the type of a SEPA debit must be core or b2b";
    if (!tl_mandate_id_ok(a->mandate))
        return "the mandate needs a reference of 1 to 35 Latin letters, digits and dashes";
    if (!tl_date_parse(tl_bytes_str(a->signed_on), &day))
        return "the mandate needs the day of signing, like 2026-03-31";
    return NULL;
}

const char *tl_debit_account_fault(const struct tl_debit_account *account, enum tl_scheme scheme)
{
    const char *fault = scheme == TL_SCHEME_ACH ? ach_fault(account) : sepa_fault(account);

    if (account->number[0] == '\0')
        return "the vault has no bank account that this key may read";
    if (fault == NULL && account->holder[0] == '\0')
        return "the account holder needs a name in Latin letters";
    return fault;
}

enum tl_status tl_debit_account_write(struct tl_workspace *ws, const struct tl_id *id,
                                      const struct tl_debit_account *account, struct tl_why *why)
{
    struct tl_named_value values[FIELDS];
    size_t count = 0;

    for (size_t i = 0; i < FIELDS; i++)
        if (((const char *)account)[fields[i].at] != '\0')
            values[count++] = (struct tl_named_value){
                .name = fields[i].name, .value = (const char *)account + fields[i].at};
    return tl_why_wrap(why, tl_personal_add(ws->client, id, values, count, why),
                       "cannot store the bank account");
}

/* ---- whose it is ---- */

static bool has_name(struct tl_client *client, const struct tl_case *c, uint8_t debtor,
                     const char *name)
{
    const struct tl_vault_query query = {c->id, tl_bytes_str("letter")};
    struct tl_work_person person;
    char plain[2][sizeof person.name];
    bool same = tl_work_debtor_read(&person, client, &query, debtor, &(struct tl_why){0}) == TL_OK;

    tl_scheme_text(plain[0], sizeof plain[0], tl_bytes_str(person.name));
    tl_scheme_text(plain[1], sizeof plain[1], tl_bytes_str(name));
    same = same && tl_word_same(tl_bytes_str(plain[0]), tl_bytes_str(plain[1]));
    tl_wipe(&person, sizeof person);
    tl_wipe(plain, sizeof plain);
    return same;
}

uint8_t tl_account_holder_of(struct tl_client *client, const struct tl_case *c)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_debit_account account;
    uint8_t debtor;

    tl_facets_read(facets, c->facets);
    debtor = (uint8_t)(tl_facets_debtors(facets) - 1u);
    tl_mem_free(facets);
    if (debtor == 0)
        return 0;
    if (tl_debit_account_read(&account, client, c, &(struct tl_why){0}) != TL_OK ||
        account.holder[0] == '\0')
        debtor = 0;
    while (debtor > 0 && !has_name(client, c, debtor, account.holder))
        debtor--;
    tl_wipe(&account, sizeof account);
    return debtor;
}

uint32_t tl_payer_holds(const struct tl_case *c, const struct tl_facets *facets, uint32_t debtor)
{
    const uint32_t lifted = facets->f.reaffirmed ? 1u << TL_HOLD_DISCHARGED : 0;

    return (c->holds | tl_law_holds(c, facets, debtor < TL_DEBTORS_MAX ? debtor : 0)) & ~lifted &
           (TL_HOLDS_OF_BANKRUPTCY | 1u << TL_HOLD_DECEASED);
}

uint32_t tl_account_holds(struct tl_client *client, const struct tl_case *c,
                          const struct tl_facets *facets)
{
    const uint32_t first = tl_payer_holds(c, facets, 0);

    for (uint32_t i = 1; i < tl_facets_debtors(facets); i++)
        if (tl_payer_holds(c, facets, i) != first)
            return tl_payer_holds(c, facets, tl_account_holder_of(client, c));
    return first;
}
