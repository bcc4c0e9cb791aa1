/* Finds and remembers what a list does not say: its layout, and the terms of new cases. */
#include "plan.h"

#include "base/address.h"
#include "base/currency.h"
#include "base/mem.h"
#include "client/catalog.h"
#include "intake/encoding.h"
#include "records/schedules.h"

#include <glib.h>

#define LAG_DAYS     7u
#define LAG_DAYS_MAX 365u

static void text_take(char *out, size_t cap, const struct tl_cell *cell)
{
    TL_FORMAT_INTO(out, cap, "%.*s", (int)cell->bytes.len,
                   cell->bytes.len > 0 ? (const char *)cell->bytes.ptr : "");
}

static void take_terms(struct tl_list_terms *terms, const struct tl_db_row *row)
{
    text_take(terms->policy, sizeof terms->policy, tl_row_cell(row, "policy"));
    text_take(terms->debt_class, sizeof terms->debt_class, tl_row_cell(row, "debt_class"));
    text_take(terms->jurisdiction, sizeof terms->jurisdiction, tl_row_cell(row, "jurisdiction"));
    terms->currency = (uint32_t)tl_row_int(row, "currency");
    terms->lag_days = (uint32_t)tl_row_int(row, "lag_days");
    terms->with_credits = tl_row_int(row, "with_credits") != 0;
}

/* ---- the policy ---- */

static void offer(struct tl_reconcile_question *question, const char *value)
{
    for (size_t i = 0; i < question->count; i++)
        if (strcmp(question->choice[i].value, value) == 0)
            return;
    question->choice[question->count].value = value;
    question->choice[question->count++].example = "";
}

static enum tl_status ask(struct tl_reconcile *r, struct tl_reconcile_question question,
                          struct tl_why *why)
{
    r->question = question;
    return tl_why_field(why, TL_ERR_USAGE, question.field, "%s", question.text);
}

/* A sole policy is taken without a question. */
static void warn_if_only(const struct tl_catalog *catalog, struct tl_client *client)
{
    const char *first = catalog->at[0].name;
    const struct tl_catalog_version *only = tl_catalog_current(catalog, first);

    if (only != NULL && strcmp(first, catalog->at[catalog->count - 1u].name) == 0)
        tl_catalog_warn_of_copy(only, client);
}

/* A schedule for some customers, to which their debts move by themselves. */
static bool is_for_some(const struct tl_catalog *catalog, const struct tl_catalog_version *version)
{
    char family[TL_POLICY_NAME_MAX + 1];

    return tl_schedule_policy(family, sizeof family, tl_policy_family(tl_bytes_str(version->name)),
                              TL_SCHEDULE_STANDARD) &&
           strcmp(family, version->name) != 0 && tl_catalog_current(catalog, family) != NULL;
}

/* The question offers the member's policies; *found: its debts can follow `wanted`. */
static enum tl_status policies_read(struct tl_reconcile *r, const char *wanted, bool *found,
                                    struct tl_reconcile_question *question, struct tl_why *why)
{
    struct tl_catalog catalog;
    const enum tl_status status = tl_catalog_read(&catalog, r->ws->client, r->ws->key.member, why);

    *found = tl_catalog_current(&catalog, wanted) != NULL;
    if (*found)
        tl_catalog_warn_of_copy(tl_catalog_current(&catalog, wanted), r->ws->client);
    else if (!catalog.has_any && catalog.count > 0 && r->request->policy == NULL)
        warn_if_only(&catalog, r->ws->client);
    for (size_t i = 0; i < catalog.count && question->count < TL_RECONCILE_CHOICES_MAX; i++) {
        if (!tl_catalog_offers(&catalog, &catalog.at[i]) || is_for_some(&catalog, &catalog.at[i]))
            continue;
        (void)memcpy(r->policies[question->count], catalog.at[i].name, sizeof catalog.at[i].name);
        offer(question, r->policies[question->count]);
    }
    tl_catalog_free(&catalog);
    return status;
}

static enum tl_status policy_find(struct tl_reconcile *r, struct tl_why *why)
{
    const char *wanted = r->request->policy != NULL ? r->request->policy : r->terms.policy;
    struct tl_reconcile_question question = {
        .field = "policy", .key = "policy", .text = "which policy applies to these invoices?"};
    bool found = false;
    enum tl_status status = policies_read(r, wanted, &found, &question, why);

    if (status != TL_OK)
        return status;
    if (question.count == 0)
        return tl_why_field(why, TL_ERR_USAGE, "no_policy", "the ledger has no policy yet");
    if (!found && r->request->policy != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "policy",
                            "no policy \"%s\" is published; one that is: %s", wanted,
                            question.choice[0].value);
    if (!found && question.count > 1)
        return ask(r, question, why);
    if (!found)
        wanted = question.choice[0].value;
    if (strcmp(wanted, r->terms.policy) != 0) { /* what the old one implied goes with it */
        TL_COPY(r->terms.policy, wanted);
        r->terms.debt_class[0] = '\0';
    }
    return TL_OK;
}

/* ---- the other terms ---- */

static enum tl_status class_find(struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_reconcile_question question = {
        .field = "debt_class",
        .key = "class",
        .text = "who owes these invoices?",
        .count = 3,
        .choice = {{"commercial", "businesses"},
                   {"consumer", "people, for personal or household purposes"},
                   {"public", "those who owe fines, fees or taxes"}}};
    const char *name =
        r->request->debt_class != NULL ? r->request->debt_class : r->terms.debt_class;

    if (r->request->debt_class == NULL && name[0] == '\0') {
        if (strstr(r->terms.policy, "consumer") != NULL)
            name = "consumer";
        else if (strstr(r->terms.policy, "commercial") != NULL)
            name = "commercial";
        else
            return ask(r, question, why);
    }
    if (!tl_name_find(&tl_debt_class_names, tl_bytes_str(name), &r->debt_class))
        return tl_why_field(why, TL_ERR_USAGE, "debt_class", "\"%s\" is not a class of debt", name);
    TL_COPY(r->terms.debt_class, tl_debt_class_names.at[r->debt_class]);
    return TL_OK;
}

static bool is_jurisdiction(const char *text)
{
    static const char capitals[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const size_t len = strlen(text);

    return strspn(text, capitals) == 2 && len < TL_JURISDICTION_TEXT &&
           (len == 2 || (len > 3 && text[2] == '-' &&
                         strspn(text + 3, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") == len - 3u &&
                         text[3] != '-' && text[len - 1u] != '-'));
}

static enum tl_status rest_find(struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_reconcile_request *request = r->request;
    const bool american = strncmp(r->terms.policy, "us-", 3) == 0;
    const struct tl_currency *currency =
        request->currency != NULL ? tl_currency_find(tl_bytes_str(request->currency)) : NULL;

    if (request->currency != NULL && currency == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency", "\"%s\" is not a currency",
                            request->currency);
    if (request->jurisdiction != NULL && !is_jurisdiction(request->jurisdiction))
        return tl_why_field(why, TL_ERR_USAGE, "jurisdiction",
                            "\"%s\" is not a jurisdiction, such as US or US-NY",
                            request->jurisdiction);
    if (request->lag_days > LAG_DAYS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "lag_days", "the lag is at most %u days",
                            LAG_DAYS_MAX);
    if (currency != NULL || (r->terms.currency == 0 && american))
        r->terms.currency = currency != NULL ? currency->number : TL_USD;
    if (request->jurisdiction != NULL || (r->terms.jurisdiction[0] == '\0' && american))
        TL_COPY(r->terms.jurisdiction,
                request->jurisdiction != NULL ? request->jurisdiction : "US");
    if (request->lag_days != 0)
        r->terms.lag_days = request->lag_days;
    return TL_OK;
}

enum tl_status tl_list_terms_recall(struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_cell source = tl_cell_text(r->run.source);
    enum tl_status status = TL_OK;

    r->terms.lag_days = LAG_DAYS;
    TL_FIRST_ROW (row, r->records->db,
                  "SELECT policy, debt_class, jurisdiction, currency, lag_days, with_credits"
                  " FROM list_source WHERE source = ?",
                  &source, 1)
        take_terms(&r->terms, row);
    status = tl_db_status(r->records->db, why);
    if (status == TL_OK)
        status = policy_find(r, why);
    if (status == TL_OK)
        status = class_find(r, why);
    return status == TL_OK ? rest_find(r, why) : status;
}

bool tl_list_is_american(const struct tl_reconcile *r, const char *country)
{
    const char *code = tl_address_country(tl_bytes_str(country));

    if (code != NULL)
        return strcmp(code, "US") == 0;
    return country[0] == '\0' && strncmp(r->terms.jurisdiction, "US", 2) == 0;
}

/* Where nothing names a country, a state's code alone could be a foreign one, such as WA. */
static bool is_plainly_american(const struct tl_reconcile *r, const struct tl_list_customer *row)
{
    const bool in_dollars = (r->single ? r->list.items[0].currency : r->terms.currency) == TL_USD;

    return row->country[0] == '\0' && r->terms.jurisdiction[0] == '\0' && in_dollars &&
           (row->postcode[0] == '\0' || strspn(row->postcode, "0123456789") >= 5);
}

void tl_list_jurisdiction(char out[TL_JURISDICTION_TEXT], const struct tl_reconcile *r,
                          const struct tl_list_customer *customer)
{
    const char *state = tl_state_code(tl_bytes_str(customer->state));
    const bool in_city = tl_address_code(tl_bytes_str(customer->postcode)).new_york_city;
    const bool as_before = customer->address_hash == 0 && customer->addressed != NULL &&
                           customer->addressed->jurisdiction[0] != '\0';

    if (state != NULL && !as_before &&
        (tl_list_is_american(r, customer->country) || is_plainly_american(r, customer)))
        TL_FORMAT_INTO(out, TL_JURISDICTION_TEXT, "US-%.2s%s", state,
                       in_city && strcmp(state, "NY") == 0 ? "-NY" : "");
    else
        (void)memcpy(out, as_before ? customer->addressed->jurisdiction : r->terms.jurisdiction,
                     TL_JURISDICTION_TEXT);
}

/* ---- the layout ---- */

static const char *layout_recall(void *plan, const char *fingerprint)
{
    struct tl_reconcile *r = plan;
    const struct tl_cell cells[] = {tl_cell_text(r->run.source), tl_cell_text(fingerprint)};

    tl_mem_free(r->recalled);
    r->recalled = NULL;
    TL_FIRST_ROW (row, r->records->db,
                  "SELECT layout FROM list_layout WHERE source = ? AND fingerprint = ?", cells, 2) {
        tl_mem_free(r->recalled);
        r->recalled = tl_mem_copy((const char *)tl_row_bytes(row, "layout").ptr,
                                  tl_row_bytes(row, "layout").len);
    }
    return r->recalled;
}

/* A file's layout shows only once it is decoded.  So each remembered encoding is tried, and it
 * counts only if the file then has the layout for which it was remembered. */
enum tl_status tl_list_read_as_remembered(struct tl_reconcile *r,
                                          struct tl_open_list_request request, struct tl_why *why)
{
    static const char key[] = "\n" TL_KEY_ENCODING " = ";
    enum tl_status status;

    request.recall = layout_recall;
    request.context = r;
    status = tl_open_list_read(&r->list, &request, why);
    if (status == TL_OK || !tl_encoding_is_asked(why) ||
        tl_encoding_given(request.encoding) != NULL)
        return status;
    TL_FEW_ROWS (row, r->records->db,
                 "SELECT fingerprint, layout FROM list_layout WHERE source = ?",
                 TL_VALUES(r->run.source)) {
        const char *line = strstr(tl_cell_chars(tl_row_cell(row, "layout")), key);
        g_autofree char *encoding = NULL;
        struct tl_why cause = {0};
        enum tl_status tried;

        if (line == NULL)
            continue;
        line += strlen(key);
        encoding = g_strndup(line, strcspn(line, "\n"));
        request.usual_encoding = encoding;
        tl_open_list_free(&r->list);
        tried = tl_open_list_read(&r->list, &request, &cause);
        if (strcmp(r->list.fingerprint, tl_cell_chars(tl_row_cell(row, "fingerprint"))) == 0) {
            *why = cause;
            return tried;
        }
    }
    tl_open_list_free(&r->list);
    return status;
}

void tl_list_terms_keep(const struct tl_reconcile *r)
{
    const struct tl_list_terms *t = &r->terms;
    const struct tl_cell terms[] = {tl_cell_text(r->run.source), tl_cell_text(t->policy),
                                    tl_cell_text(t->debt_class), tl_cell_text(t->jurisdiction),
                                    tl_cell_int(t->currency),    tl_cell_int(t->lag_days),
                                    tl_cell_int(t->with_credits)};
    const struct tl_cell layout[] = {terms[0], tl_cell_text(r->list.fingerprint),
                                     tl_cell_text(r->list.layout)};
    struct tl_db *db = r->records->db;

    tl_db_put(db, "DELETE FROM list_source WHERE source = ?", terms, 1);
    tl_db_put(db, "INSERT INTO list_source VALUES (?, ?, ?, ?, ?, ?, ?)", terms, 7);
    tl_db_put(db, "DELETE FROM list_layout WHERE source = ? AND fingerprint = ?", layout, 2);
    tl_db_put(db, "INSERT INTO list_layout VALUES (?, ?, ?)", layout, 3);
}
