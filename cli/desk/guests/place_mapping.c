/* Completes the suggested mapping for a client's file. */
#include "private.h"

#include "client/catalog.h"
#include "import/suggest_check.h"
#include "lists/suggest_write.h"
#include "records/guests.h"

/* ---- the policy ---- */

/* Ranks a policy for a client whose profile names none that fits.  Among equals the shortest name
 * wins, since a schedule's is that of its policy and more. */
static size_t rank_of(const char *name)
{
    const size_t mark = strstr(name, "client") != NULL ? 2 : strstr(name, "third-party") != NULL;

    return (mark + 1u) * (TL_POLICY_NAME_MAX + 1u) - strlen(name);
}

static enum tl_status policy_choose(const struct tl_guest_view *v, bool commercial,
                                    char out[TL_POLICY_NAME_MAX + 1])
{
    struct tl_catalog catalog;
    struct tl_guest_row client;
    enum tl_status status;
    size_t best = 0;

    if (tl_guest_row_of(&v->ws->records, v->guest, &client) && client.policy[0] != '\0' &&
        strstr(client.policy, commercial ? "consumer" : "commercial") == NULL) {
        (void)memcpy(out, client.policy, sizeof client.policy);
        return TL_OK;
    }
    status = tl_catalog_read(&catalog, v->ws->client, v->host, v->why);
    for (size_t i = 0; status == TL_OK && i < catalog.count; i++) {
        const struct tl_catalog_version *one = &catalog.at[i];

        if (!tl_catalog_offers(&catalog, one) ||
            (strstr(one->name, "commercial") != NULL) != commercial || rank_of(one->name) <= best)
            continue;
        best = rank_of(one->name);
        (void)memcpy(out, one->name, sizeof one->name);
    }
    tl_catalog_free(&catalog);
    if (status == TL_OK && best == 0)
        return tl_why_field(v->why, TL_ERR_USAGE, "debts",
                            "your agency has no policy for %s debts; if these are, ask it to "
                            "publish one",
                            commercial ? "commercial" : "consumer");
    return status;
}

/* ---- the columns ---- */

static bool has(const struct tl_suggest *s, enum tl_list_role role)
{
    return s->of[role] >= 0;
}

static const char *lacking(const struct tl_suggest *s)
{
    if (s->cells.headless)
        return "a first row that names the columns";
    if (!has(s, TL_LIST_REFERENCE))
        return "a column \"Account number\"";
    if (!has(s, TL_LIST_CUSTOMER_NAME))
        return "a column \"Name\"";
    if ((!has(s, TL_LIST_AMOUNT) && !has(s, TL_LIST_OPEN_AMOUNT)) || s->amount_in_doubt || s->bank)
        return "a column \"Balance due\", with what each account owes";
    if (s->point == 0)
        return "its amounts in one style, such as 1,500.00";
    return has(s, TL_LIST_DUE_ON) ? NULL : "a column \"Due date\"";
}

static bool is_ambiguous(const struct tl_suggest *s, enum tl_list_role role)
{
    const struct tl_cells_column *column = tl_suggest_column(s, role);
    char format[TL_DATE_FORMAT];

    return column != NULL && !tl_suggest_format(s, column, format);
}

/* ---- columns without a role ---- */

static const char *field_words(const struct tl_suggest_told *told, size_t column)
{
    for (size_t i = 0; i < told->fields; i++) {
        const enum tl_intake_field fact = tl_intake_field_named(tl_bytes_str(told->field[i].name));

        if (told->field[i].column != column)
            continue;
        if (fact < TL_INTAKE_FIELDS)
            return tl_intake_field_words(fact);
        return strcmp(told->field[i].name, "street2") == 0 ? "second street line" : "itemization";
    }
    return "not used";
}

static const char *other_words(const struct tl_suggest *s, const struct tl_suggest_told *told,
                               size_t column)
{
    const struct tl_identity_columns identity = tl_suggest_identity(s);

    if (tl_name_columns_have(&s->cells.name, column))
        return "name";
    if (column == tl_suggest_billed(s))
        return "email address that was billed";
    return tl_identity_columns_have(&identity, column) ? "identity, for credit reporting"
                                                       : field_words(told, column);
}

static void describe(struct tl_guest_upload *u, const struct tl_suggest *s,
                     const struct tl_suggest_told *told)
{
    static const char *const words[TL_LIST_ROLES] = {[TL_LIST_REFERENCE] = "account number",
                                                     [TL_LIST_CUSTOMER_NUMBER] = "customer number",
                                                     [TL_LIST_CUSTOMER_NAME] = "name",
                                                     [TL_LIST_ISSUED_ON] = "date of the debt",
                                                     [TL_LIST_DUE_ON] = "due date",
                                                     [TL_LIST_AMOUNT] = "amount",
                                                     [TL_LIST_OPEN_AMOUNT] = "balance due",
                                                     [TL_LIST_PAID_AMOUNT] = "paid so far",
                                                     [TL_LIST_CURRENCY] = "currency",
                                                     [TL_LIST_TEXT] = "description",
                                                     [TL_LIST_IBAN] = "bank account",
                                                     [TL_LIST_EMAIL] = "email address",
                                                     [TL_LIST_PHONE] = "phone number",
                                                     [TL_LIST_STREET] = "street",
                                                     [TL_LIST_POSTCODE] = "ZIP code",
                                                     [TL_LIST_CITY] = "city",
                                                     [TL_LIST_STATE] = "state",
                                                     [TL_LIST_REMINDED_ON] = "last reminder",
                                                     [TL_LIST_REMINDER_LEVEL] = "reminders"};

    for (size_t i = 0; i < s->cells.columns; i++) {
        char text[120] = "";

        for (size_t role = 0; role < TL_LIST_ROLES; role++)
            if (s->of[role] == (int)i && words[role] != NULL)
                tl_shorten_more(text, sizeof text, "%s%s", text[0] != '\0' ? " and " : "",
                                words[role]);
        tl_guest_upload_column(u, tl_bytes_str(s->cells.column[i].name),
                               text[0] != '\0' ? text : other_words(s, told, i));
    }
}

static enum tl_status columns_find(struct tl_guest_upload *u, struct tl_suggest *s, bool commercial,
                                   const char *policy)
{
    struct tl_why *why = u->v.why;
    enum tl_status status =
        tl_suggest_read(s, u->spool.path, u->sheet, u->encoding, &u->listener, why);

    s->of_businesses = commercial;
    s->of_consumers = !commercial;
    if (status == TL_OK) {
        tl_suggest_prefer_debts(s);
        s->holds_statuses = strncmp(policy, "us-", 3) == 0 &&
                            tl_suggest_facts(s).of[TL_INTAKE_STATUS] < s->cells.columns;
        status = tl_suggest_check(s, u->spool.path, u->sheet, &u->listener, why);
    }
    if (status != TL_OK)
        return tl_guest_upload_unreadable(u, tl_why_wrap(why, status, "cannot read the file"));
    if (s->balances[0] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "file",
                            "which of %s is owed? The file needs a column \"Balance due\", with "
                            "what each account owes, and no "
                            "other balance of today",
                            s->balances);
    if (s->repeats[0] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "file", "%s Give each account one row", s->repeats);
    if (lacking(s) != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "file", "the file needs %s", lacking(s));
    if (u->order != TL_RESULTS_ORDER_UNKNOWN &&
        (s->order != TL_ORDER_YMD || is_ambiguous(s, TL_LIST_REMINDED_ON)))
        s->order = u->order == TL_RESULTS_ORDER_MDY ? TL_ORDER_MDY : TL_ORDER_DMY;
    if (is_ambiguous(s, TL_LIST_ISSUED_ON) || is_ambiguous(s, TL_LIST_DUE_ON) ||
        is_ambiguous(s, TL_LIST_REMINDED_ON))
        return tl_why_field(why, TL_ERR_USAGE, "date_order",
                            "the file's dates do not show whether the month or the day is first; "
                            "say which");
    return TL_OK;
}

/* ---- accounts that an earlier release numbered ---- */

/* Uploads once took the customer number for the account's.  Such rows must not be opened again. */
static bool is_renumbered(const struct tl_guest_upload *u, const struct tl_suggest *s)
{
    for (size_t i = 0; i < s->cells.count && has(s, TL_LIST_CUSTOMER_NUMBER); i++) {
        const char *account = tl_cell(&s->cells.rows[i], (size_t)s->of[TL_LIST_REFERENCE]);
        const char *customer = tl_cell(&s->cells.rows[i], (size_t)s->of[TL_LIST_CUSTOMER_NUMBER]);

        if (strcmp(account, customer) != 0 &&
            tl_db_number(u->v.book->db,
                         "SELECT 1 FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE"
                         " coalesce(n.customer, ?) = ? AND n.number = ? AND c.owner = ?",
                         TL_VALUES(account, account, customer, u->v.name.id), 0) != 0)
            return true;
    }
    return false;
}

static void swap_numbers(struct tl_guest_upload *u, struct tl_suggest *s)
{
    const int account = s->of[TL_LIST_REFERENCE];

    s->of[TL_LIST_REFERENCE] = s->of[TL_LIST_CUSTOMER_NUMBER];
    s->of[TL_LIST_CUSTOMER_NUMBER] = account;
    tl_guest_warn(u->warnings,
                  "some of these accounts were placed under their customer number, so "
                  "this file is read that way; send new accounts in a file of their own");
}

/* ---- the file ---- */

static enum tl_status currency_choose(const struct tl_guest_upload *u, const char *code,
                                      const struct tl_suggest *s, struct tl_suggest_told *told)
{
    if (code == NULL && s->currency == NULL && strncmp(told->policy, "us-", 3) == 0)
        code = "USD";
    told->currency = code != NULL ? tl_currency_find(tl_bytes_str(code)) : s->currency;
    if (told->currency == NULL)
        return tl_why_field(u->v.why, TL_ERR_USAGE, "currency", "give the currency, such as USD");
    if (s->currency != NULL && s->currency != told->currency && !has(s, TL_LIST_CURRENCY))
        return tl_why_field(u->v.why, TL_ERR_USAGE, "currency", "the file's amounts are in %s",
                            s->currency->code);
    return TL_OK;
}

static enum tl_status save(const struct tl_guest_upload *u, const struct tl_suggest *s,
                           const struct tl_suggest_told *told, const char *path)
{
    FILE *to = fopen(path, "wx");
    const size_t open = to != NULL ? tl_suggest_write(s, told, to) : 0;

    if (to == NULL || fclose(to) != 0)
        return tl_why_errno(u->v.why, TL_ERR_IO, "cannot write '%s'", path);
    return open == 0 ? TL_OK
                     : tl_why_field(u->v.why, TL_ERR_USAGE, "file",
                                    "the file needs the columns Account number, Name, Balance due "
                                    "and Due date, and one row for each account");
}

enum tl_status tl_guest_mapping_write(struct tl_guest_upload *u, const struct tl_arguments *in,
                                      struct tl_suggest *suggest, const char *path)
{
    char policy[TL_POLICY_NAME_MAX + 1] = "";
    const bool commercial = tl_json_has_str(in->args, "debts", "commercial");
    struct tl_suggest_told told = {.file = u->name,
                                   .sheet = u->sheet,
                                   .policy = policy,
                                   .decimals = 2,
                                   .needs_state = true,
                                   .find = ""};
    enum tl_status status = policy_choose(&u->v, commercial, policy);

    if (status == TL_OK)
        status = columns_find(u, suggest, commercial, policy);
    if (status == TL_OK)
        status = currency_choose(u, tl_in_text(in, "currency"), suggest, &told);
    if (status != TL_OK)
        return status;
    if (is_renumbered(u, suggest))
        swap_numbers(u, suggest);
    tl_suggest_fields(suggest, &told);
    describe(u, suggest, &told);
    /* No agency may take such a debt, and a corrected file could not change it afterward. */
    if (strncmp(policy, "us-", 3) == 0 && !has(suggest, TL_LIST_STATE) && !commercial)
        return tl_why_field(u->v.why, TL_ERR_USAGE, "file",
                            "the file needs a column \"State\", because the debtor's state decides "
                            "who may collect");
    if (strncmp(policy, "us-", 3) == 0 && !has(suggest, TL_LIST_STATE))
        tl_guest_warn(u->warnings, "the file has no column \"State\" with two letters, such as NY, "
                                   "so no state's rules can be applied to these accounts");
    return save(u, suggest, &told, path);
}
