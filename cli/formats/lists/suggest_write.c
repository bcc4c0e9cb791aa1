/* The text of a suggested mapping, line by line. */
#include "suggest_write.h"

#include "base/address.h"
#include "base/personal_lint.h"
#include "base/today.h"
#include "base/words.h"
#include "mapping/map_open.h"

#include "tl/basics.h"

struct mapping_writer {
    const struct tl_suggest *s;
    const struct tl_suggest_told *told;
    FILE *to;
    size_t open;
};

/* ---- pieces ---- */

/* What stands between double quotes, as YAML has it. */
static void escaped(const struct mapping_writer *w, const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '"' || *at == '\\')
            (void)fprintf(w->to, "\\%c", *at);
        else if ((uint8_t)*at < ' ')
            (void)fprintf(w->to, "\\x%02x", (unsigned)(uint8_t)*at);
        else
            (void)fputc(*at, w->to);
    }
}

static void quoted(const struct mapping_writer *w, const char *text)
{
    (void)fputc('"', w->to);
    escaped(w, text);
    (void)fputc('"', w->to);
}

static void column(const struct mapping_writer *w, const struct tl_cells_column *c)
{
    (void)fputs("{column: ", w->to);
    quoted(w, c->name);
    (void)fputc('}', w->to);
}

/* A line that a person has to fill in. */
static void ask(struct mapping_writer *w, const char *wanted)
{
    (void)fprintf(w->to, "\"%s%s\"\n", TL_MAP_OPEN, wanted);
    w->open++;
}

static void known_or_ask(struct mapping_writer *w, const char *known, const char *wanted)
{
    if (known[0] == '\0') {
        ask(w, wanted);
        return;
    }
    quoted(w, known);
    (void)fputc('\n', w->to);
}

static const struct tl_cells_column *of(const struct mapping_writer *w, enum tl_list_role role)
{
    return tl_suggest_column(w->s, role);
}

static bool is_joined(const struct mapping_writer *w, enum tl_list_role role)
{
    return role == TL_LIST_CUSTOMER_NAME &&
           w->s->cells.name.parts > (w->s->cells.name.whole == TL_NAME_NO_COLUMN ? 1u : 0u);
}

static void name_parts(const struct mapping_writer *w)
{
    for (size_t i = 0; i < w->s->cells.name.parts; i++) {
        (void)fputs(i > 0 ? ", " : "", w->to);
        quoted(w, w->s->cells.column[w->s->cells.name.part[i]].name);
    }
}

/* The value of a role that has a column. */
static void value(const struct mapping_writer *w, enum tl_list_role role)
{
    if (!is_joined(w, role)) {
        column(w, of(w, role));
        return;
    }
    (void)fputc('{', w->to);
    if (w->s->cells.name.whole != TL_NAME_NO_COLUMN) {
        (void)fputs("column: ", w->to);
        quoted(w, of(w, role)->name);
        (void)fputs(", ", w->to);
    }
    (void)fputs("join: [", w->to);
    name_parts(w);
    (void)fputs("]}", w->to);
}

/* ---- what was found ---- */

static void found(const struct mapping_writer *w, enum tl_list_role role)
{
    const bool joined = is_joined(w, role);

    if (!joined || w->s->cells.name.whole != TL_NAME_NO_COLUMN) {
        quoted(w, of(w, role)->name);
        (void)fputs(joined ? ", or else " : "", w->to);
    }
    if (joined)
        name_parts(w);
}

static bool is_field(const struct mapping_writer *w, size_t column)
{
    for (size_t i = 0; i < w->told->fields; i++)
        if (w->told->field[i].column == column)
            return true;
    return false;
}

/* What nobody reads may be what matters: it is said. */
static void left_out(const struct mapping_writer *w)
{
    size_t said = 0;

    for (size_t i = 0; i < w->s->cells.columns; i++) {
        if (!tl_suggest_unused(w->s, i) || is_field(w, i))
            continue;
        (void)fputs(said++ == 0 ? "# Left out:\n#   " : ", ", w->to);
        quoted(w, w->s->cells.column[i].name);
    }
    if (said > 0)
        (void)fputc('\n', w->to);
}

static void head(struct mapping_writer *w)
{
    (void)fputs("# How ", w->to);
    quoted(w, w->told->file);
    (void)fprintf(w->to,
                  " becomes entries: %s, based on column names and values.\n"
                  "# Columns found:\n",
                  w->s->bank ? "payments to a bank account" : "debts");
    for (size_t role = 0; role < TL_LIST_ROLES; role++) {
        const struct tl_cells_column *c = of(w, (enum tl_list_role)role);

        if (c == NULL)
            continue;
        (void)fprintf(w->to, "#   %-24s", tl_suggest_role_words(w->s, (enum tl_list_role)role));
        found(w, (enum tl_list_role)role);
        (void)fputc('\n', w->to);
    }
    left_out(w);
    (void)fputs("# Correct what is wrong, then try it:  tally import FILE --map THIS --dry-run\n"
                "format: 1\n"
                "name: ",
                w->to);
    quoted(w, w->s->bank ? "payments" : "debts");
    (void)fputc('\n', w->to);
}

static void table(const struct mapping_writer *w)
{
    char delimiter = w->s->cells.found.delimiter;
    bool workbook = delimiter == '\0';

    if (workbook && !w->s->cells.headless && w->told->sheet == NULL)
        return;
    (void)fputs("csv: {delimiter: ", w->to);
    quoted(w, delimiter == '\t' ? "tab" : workbook ? "," : (const char[]){delimiter, '\0'});
    if (w->told->sheet != NULL) {
        (void)fputs(", sheet: ", w->to);
        quoted(w, w->told->sheet);
    }
    if (tl_encoding_named(w->s->encoding) != NULL) {
        (void)fputs(", encoding: ", w->to);
        quoted(w, tl_encoding_named(w->s->encoding));
    }
    if (w->s->cells.headless) {
        (void)fputs(", header: false, columns: [", w->to);
        for (size_t i = 0; i < w->s->cells.columns; i++)
            (void)fprintf(w->to, "%s%s", i > 0 ? ", " : "", w->s->cells.column[i].name);
        (void)fputc(']', w->to);
    }
    (void)fputs("}\n", w->to);
}

/* What the file says wins.  Where it has several currencies, the user's is the one to take. */
static const struct tl_currency *currency_of(const struct mapping_writer *w)
{
    const struct tl_cells_column *c = of(w, TL_LIST_CURRENCY);
    bool several = c != NULL && (c->values.kinds > 1 || c->values.filled < w->s->cells.count);

    return w->told->currency != NULL && (several || w->s->currency == NULL) ? w->told->currency
                                                                            : w->s->currency;
}

/* Amounts named for cents are in cents. */
static bool is_minor(const struct tl_cells_column *c)
{
    return c != NULL && c->values.decimals == 0 &&
           tl_name_has_word(tl_bytes_str(c->name), "cents|cent|minor|pence|centimes|centavos");
}

static void money(struct mapping_writer *w, const struct tl_cells_column *amount)
{
    const struct tl_currency *currency = currency_of(w);

    if (is_minor(amount)) {
        (void)fputs("money: minor\n", w->to);
        return;
    }
    (void)fprintf(w->to, "money: {unit: major, decimals: %u, point: ",
                  currency != NULL ? currency->decimals : w->told->decimals);
    if (w->s->point != 0) {
        (void)fprintf(w->to, "\"%c\"}\n", w->s->point);
        return;
    }
    (void)fprintf(w->to, "\"%s\\\",\\\" or \\\".\\\", whichever is before the decimals\"}\n",
                  TL_MAP_OPEN);
    w->open++;
}

static void format(struct mapping_writer *w, const struct tl_cells_column *day)
{
    char text[TL_DATE_FORMAT];

    if (tl_suggest_format(w->s, day, text)) {
        quoted(w, text);
        return;
    }
    (void)fprintf(w->to, "\"%s%s, or with day and month swapped\"", TL_MAP_OPEN, text);
    w->open++;
}

/* A date of an entry's body; its format only where it is not the file's. */
static void day_field(struct mapping_writer *w, const struct tl_cells_column *day,
                      const struct tl_cells_column *first)
{
    char own[TL_DATE_FORMAT];
    char files[TL_DATE_FORMAT] = "";

    (void)tl_suggest_format(w->s, day, own);
    if (first != NULL)
        (void)tl_suggest_format(w->s, first, files);
    (void)fputs("{column: ", w->to);
    quoted(w, day->name);
    if (strcmp(own, files) != 0) {
        (void)fputs(", format: ", w->to);
        format(w, day);
    }
    (void)fputs(", empty: none}\n", w->to);
}

/* ---- people ---- */

static void person(const struct mapping_writer *w, const char *field, enum tl_list_role role,
                   bool *begun)
{
    const struct tl_cells_column *c = of(w, role);

    if (c == NULL)
        return;
    if (!*begun)
        (void)fputs("\n# Kept in your node's vault; the ledger gets none of it.\nvault:\n", w->to);
    *begun = true;
    (void)fprintf(w->to, "  %s: ", field);
    value(w, role);
    (void)fputc('\n', w->to);
}

static void one_field(const struct mapping_writer *w, struct tl_suggest_field field)
{
    if (field.column == TL_NAME_NO_COLUMN)
        return;
    (void)fprintf(w->to, "  %s: {column: ", field.name);
    quoted(w, w->s->cells.column[field.column].name);
    if (field.word != NULL)
        (void)fprintf(w->to, ", empty: \"\", map: {\"-\": \"\"}, otherwise: %s", field.word);
    (void)fputs("}\n", w->to);
}

/* Gives how many columns the field has. */
static size_t told_field(const struct mapping_writer *w, const struct tl_suggest_field *field,
                         size_t left)
{
    size_t count = 1;

    while (count < left && strcmp(field[count].name, field->name) == 0)
        count++;
    if (count == 1) {
        one_field(w, *field);
        return 1;
    }
    (void)fprintf(w->to, "  %s: {join: [", field->name);
    for (size_t i = 0; i < count; i++) {
        quoted(w, w->s->cells.column[field[i].column].name);
        (void)fputs(i + 1u < count ? ", " : "]}\n", w->to);
    }
    return count;
}

static void more_fields(const struct mapping_writer *w)
{
    const struct tl_identity_columns identity = tl_suggest_identity(w->s);

    one_field(w, (struct tl_suggest_field){"billed_to_email", tl_suggest_billed(w->s), NULL});
    for (size_t i = 0; i < TL_IDENTITY_PARTS; i++)
        one_field(w, (struct tl_suggest_field){tl_identity_fields[i], identity.of[i], NULL});
    for (size_t i = 0; i < w->told->fields;)
        i += told_field(w, &w->told->field[i], w->told->fields - i);
}

static void people(const struct mapping_writer *w)
{
    bool begun = false;

    person(w, w->s->bank ? "payer" : "name", TL_LIST_CUSTOMER_NAME, &begun);
    person(w, w->s->bank ? "payer_iban" : "iban", TL_LIST_IBAN, &begun);
    person(w, w->s->bank ? "payment_text" : "text", TL_LIST_TEXT, &begun);
    if (w->s->bank)
        return;
    person(w, "customer_number", TL_LIST_CUSTOMER_NUMBER, &begun);
    person(w, "email", TL_LIST_EMAIL, &begun);
    person(w, "phone", TL_LIST_PHONE, &begun);
    person(w, "street", TL_LIST_STREET, &begun);
    person(w, tl_suggest_has_zip(w->s) ? "zip" : "postcode", TL_LIST_POSTCODE, &begun);
    person(w, "city", TL_LIST_CITY, &begun);
    person(w, "state", TL_LIST_STATE, &begun);
    if (begun)
        more_fields(w);
}

/* Columns whose values stand on the ledger although they sound like people's: numbers of
 * invoices, amounts and days name nobody. */
static void not_personal(const struct mapping_writer *w, const enum tl_list_role *roles,
                         size_t count)
{
    size_t said = 0;

    for (size_t i = 0; i < count; i++) {
        const struct tl_cells_column *c = of(w, roles[i]);

        if (c == NULL || tl_lint_column(tl_bytes_str(c->name)) == NULL)
            continue;
        (void)fputs(said++ == 0 ? "not_personal: [" : ", ", w->to);
        quoted(w, c->name);
    }
    if (said > 0)
        (void)fputs("] # numbers, dates and amounts\n", w->to);
}

/* ---- debts ---- */

static void case_line(struct mapping_writer *w, const struct tl_cells_column *c, const char *wanted)
{
    (void)fputs("case:\n  column: ", w->to);
    if (c == NULL) {
        ask(w, wanted);
        return;
    }
    quoted(w, c->name);
    (void)fputc('\n', w->to);
}

static void ref_line(struct mapping_writer *w, const struct tl_cells_column *c, const char *wanted)
{
    (void)fputs("ref: ", w->to);
    if (c == NULL) {
        ask(w, wanted);
        return;
    }
    column(w, c);
    (void)fputc('\n', w->to);
}

static void hide_line(const struct mapping_writer *w)
{
    (void)fputs("hide_number: true # the shared ledger gets # in place of the account number\n",
                w->to);
}

/* Without a column for it, a person says the day. */
static void date_line(struct mapping_writer *w, const struct tl_cells_column *day)
{
    const struct tl_cells_column *due = of(w, TL_LIST_DUE_ON);

    if (day != NULL) {
        (void)fputs("date: {column: ", w->to);
        quoted(w, day->name);
        (void)fputs(", format: ", w->to);
        format(w, day);
        (void)fputs("}\n", w->to);
        return;
    }
    if (due == NULL) {
        (void)fputs("date: ", w->to);
        ask(w, "the date of these rows, like 2026-11-30");
        return;
    }
    (void)fprintf(w->to,
                  "# The file has no invoice date: this is when the mapping was written.\n"
                  "date: {text: \"%s\", format: ",
                  TL_DATE(tl_today()));
    format(w, due);
    (void)fputs("}\n", w->to);
}

/* Amounts in another currency are refused. */
static void currency_map(const struct mapping_writer *w, const struct tl_cells_column *c,
                         const struct tl_currency *currency)
{
    (void)fputs("{column: ", w->to);
    quoted(w, c->name);
    if (currency == w->told->currency)
        (void)fprintf(w->to, ", empty: \"%u\"", currency->number);
    (void)fprintf(w->to, ", map: {%s: %u", currency->code, currency->number);
    if (currency == w->s->currency &&
        !tl_word_same(tl_bytes_str(c->values.code), tl_bytes_str(currency->code)))
        (void)fprintf(w->to, ", \"%s\": %u", c->values.code, currency->number);
    (void)fputs("}} # rows in other currencies are rejected\n", w->to);
}

static void currency_line(struct mapping_writer *w)
{
    const struct tl_cells_column *c = of(w, TL_LIST_CURRENCY);
    const struct tl_currency *currency = currency_of(w);

    (void)fputs("        currency: ", w->to);
    if (currency == NULL)
        ask(w, "the currency's ISO 4217 code, such as USD or EUR");
    else if (c != NULL)
        currency_map(w, c, currency);
    else
        (void)fprintf(w->to, "%u # %s\n", currency->number, currency->code);
}

static void due_line(struct mapping_writer *w, const struct tl_cells_column *first)
{
    const struct tl_cells_column *due = of(w, TL_LIST_DUE_ON);

    (void)fputs("        due_on: ", w->to);
    if (due != NULL)
        day_field(w, due, first);
    else
        ask(w, "the due date: a column, or {column: the date, plus_days: 30}");
}

/* Only the policy's name can tell.  In doubt, the class with the most protection is taken. */
static bool is_commercial(const struct mapping_writer *w)
{
    return w->told->policy != NULL && strstr(w->told->policy, "commercial") != NULL;
}

/* Consumers share names, and what is reported of one reaches all debts with that subject. */
static void subject_line(const struct mapping_writer *w)
{
    const enum tl_list_role who = of(w, TL_LIST_CUSTOMER_NUMBER) != NULL || !is_commercial(w)
                                      ? TL_LIST_CUSTOMER_NUMBER
                                      : TL_LIST_CUSTOMER_NAME;

    if (of(w, who) == NULL)
        return;
    (void)fputs("        subject: ", w->to);
    value(w, who);
    (void)fputs(" # a salted hash: the same for all debts of one customer\n", w->to);
}

/* Without these lines a mapping uses the member's salt and numbers. */
static void salt_line(const struct mapping_writer *w)
{
    if (w->told->salt[0] != '\0') {
        (void)fputs("  salt: ", w->to);
        quoted(w, w->told->salt);
        (void)fputs(" # keep this file private\n", w->to);
    }
    if (w->told->source[0] != '\0') {
        (void)fputs("  source: ", w->to);
        quoted(w, w->told->source);
        (void)fputc('\n', w->to);
    }
}

static void above_zero(const struct mapping_writer *w, const struct tl_cells_column *amount)
{
    if (amount == NULL)
        return;
    (void)fputs("      when: {", w->to);
    quoted(w, amount->name);
    (void)fputs(": {above: 0}}\n", w->to);
}

/* The word of a new debt; NULL: the file tells what happened to debts, and begins none. */
static const char *opening(const struct mapping_writer *w)
{
    for (size_t i = 0; i < w->s->events; i++)
        if (tl_name_has_word(tl_bytes_str(w->s->event[i]),
                             "open|opened|opening|invoice|invoiced|create|created|new|rechnung|"
                             "neu|facture|ouverture|factura|apertura|nueva"))
            return w->s->event[i];
    return w->s->event_column >= 0 ? NULL : "open";
}

/* What else happened is for a person to say. */
static void other_events(struct mapping_writer *w)
{
    const char *first = opening(w);

    for (size_t i = 0; w->s->event_column >= 0 && i < w->s->events; i++) {
        if (first != NULL && strcmp(w->s->event[i], first) == 0)
            continue;
        (void)fputs("  ", w->to);
        quoted(w, w->s->event[i]);
        (void)fputs(": ", w->to);
        ask(w, "skip, or the entries it makes");
    }
}

static void state_map(const struct mapping_writer *w, const struct tl_cells_column *state)
{
    const char *comma = "";

    (void)fputs("        jurisdiction: {column: ", w->to);
    quoted(w, state->name);
    (void)fputs(", map: {", w->to);
    for (int i = 0; i < 26 * 26; i++) {
        const char letters[] = {(char)('A' + i / 26), (char)('A' + i % 26)};
        const char *code = tl_state_code(tl_bytes(letters, 2));

        if (code == NULL)
            continue;
        (void)fprintf(w->to, "%s\"%.2s\": US-%s", comma, letters, code);
        comma = ", ";
    }
    (void)fputs("}}\n", w->to);
}

/* A debt that has no place is one that no rule of law allows anything on (JU-01), so American ones
 * get theirs; which laws apply elsewhere a person says. */
static void place_line(const struct mapping_writer *w)
{
    const struct tl_cells_column *state = of(w, TL_LIST_STATE);
    const char *policy = w->told->policy;

    if (policy == NULL || strncmp(policy, "us-", 3) != 0) {
        (void)fputs("        # jurisdiction: US-NY # where the customer lives: no letter, call or "
                    "agency without it\n",
                    w->to);
    } else if (state != NULL && w->told->needs_state) {
        state_map(w, state);
    } else if (state == NULL || state->values.pairs < w->s->cells.count) {
        (void)fputs("        jurisdiction: US # name the state if you can, as in US-NY, so that "
                    "its rules apply\n",
                    w->to);
    } else {
        (void)fputs("        jurisdiction: {text: \"US-{", w->to);
        escaped(w, state->name);
        (void)fputs("}\"}\n", w->to);
    }
}

static void class_line(struct mapping_writer *w)
{
    (void)fputs("      body:\n        debt_class: ", w->to);
    if (is_commercial(w))
        (void)fputs("commercial # or consumer, public; consumers are protected most\n", w->to);
    else
        (void)fputs("consumer # or commercial, public; consumers are protected most\n", w->to);
}

static void agreement(struct mapping_writer *w, const struct tl_cells_column *amount)
{
    const struct tl_cells_column *day = of(w, TL_LIST_ISSUED_ON);

    if (amount != NULL && amount->values.negative > 0)
        (void)fprintf(
            w->to,
            "# %zu row%s below zero, credit notes or payments: such rows are skipped here.\n",
            amount->values.negative, amount->values.negative > 1 ? "s are" : " is");
    (void)fputs("  ", w->to);
    quoted(w, opening(w));
    (void)fputs(":\n    - entry: AGREEMENT\n", w->to);
    above_zero(w, amount);
    class_line(w);
    place_line(w);
    currency_line(w);
    (void)fputs("        policy: ", w->to);
    if (w->told->policy == NULL) {
        ask(w, "the policy these debts are under, by its name in 'tally policy show'");
    } else {
        quoted(w, w->told->policy);
        (void)fputc('\n', w->to);
    }
    if (day != NULL) {
        (void)fputs("        opened_on: ", w->to);
        day_field(w, day, day);
    }
    due_line(w, day != NULL ? day : of(w, TL_LIST_DUE_ON));
    (void)fputs("        principal_minor: ", w->to);
    if (amount == NULL || w->s->amount_in_doubt) {
        ask(w, amount == NULL ? "the column with the amount, as {column: NAME}"
                              : "the column with what each row owes, as {column: NAME}");
    } else {
        column(w, amount);
        (void)fputs(amount == of(w, TL_LIST_OPEN_AMOUNT) ? " # what is still open\n" : "\n", w->to);
    }
    subject_line(w);
}

/* A list that says what was paid, or how often the customer was reminded, is of debts that have
 * a past. */
static bool has_past(const struct mapping_writer *w)
{
    return w->s->event_column < 0 &&
           (of(w, TL_LIST_REMINDED_ON) != NULL || of(w, TL_LIST_REMINDER_LEVEL) != NULL ||
            of(w, TL_LIST_PAID_AMOUNT) != NULL);
}

/* The step a debt stands at, by how often the customer was reminded or when he was last. */
static void past_stage(const struct mapping_writer *w)
{
    const struct tl_cells_column *level = of(w, TL_LIST_REMINDER_LEVEL);
    const struct tl_cells_column *last = of(w, TL_LIST_REMINDED_ON);

    if (level == NULL && last == NULL) {
        (void)fputs("        stage: current\n", w->to);
        return;
    }
    (void)fputs("        stage: {column: ", w->to);
    quoted(w, level != NULL ? level->name : last->name);
    if (level == NULL) {
        (void)fputs(", empty: current, map: {\"-\": current}, otherwise: reminding}\n", w->to);
        return;
    }
    (void)fputs(", empty: current, map: {0: current, 1: reminding, 2: reminding}, "
                "otherwise: demand}\n        reminders: {column: ",
                w->to);
    quoted(w, level->name);
    (void)fputs(", empty: \"0\"}\n", w->to);
}

static void past(struct mapping_writer *w, const struct tl_cells_column *amount)
{
    const struct tl_cells_column *open = of(w, TL_LIST_OPEN_AMOUNT);
    const struct tl_cells_column *paid = of(w, TL_LIST_PAID_AMOUNT);
    const struct tl_cells_column *last = of(w, TL_LIST_REMINDED_ON);
    const struct tl_cells_column *day = of(w, TL_LIST_ISSUED_ON);

    (void)fputs("    # The debt as it stands: the policy goes on from there.\n"
                "    - entry: TAKEN_OVER\n",
                w->to);
    above_zero(w, amount);
    (void)fputs("      body:\n", w->to);
    if (open != NULL && open != amount) {
        (void)fputs("        owed_minor: ", w->to);
        column(w, open);
        (void)fputc('\n', w->to);
    } else if (paid != NULL) {
        (void)fputs("        paid_minor: {column: ", w->to);
        quoted(w, paid->name);
        (void)fputs(", empty: \"0\"}\n", w->to);
    }
    past_stage(w);
    if (last != NULL) {
        (void)fputs("        step_on: ", w->to);
        day_field(w, last, day != NULL ? day : of(w, TL_LIST_DUE_ON));
    }
}

static void debts(struct mapping_writer *w)
{
    static const enum tl_list_role shown[] = {TL_LIST_REFERENCE,   TL_LIST_ISSUED_ON,
                                              TL_LIST_DUE_ON,      TL_LIST_OPEN_AMOUNT,
                                              TL_LIST_PAID_AMOUNT, TL_LIST_AMOUNT};
    const struct tl_cells_column *amount = of(w, TL_LIST_OPEN_AMOUNT);
    const struct tl_cells_column *reference = of(w, TL_LIST_REFERENCE);

    if (amount == NULL || (has_past(w) && of(w, TL_LIST_AMOUNT) != NULL))
        amount = of(w, TL_LIST_AMOUNT);
    (void)fputs("\n# One case for each invoice or debt.\n", w->to);
    case_line(w, reference, "the column with the invoice's number");
    salt_line(w);
    date_line(w, of(w, TL_LIST_ISSUED_ON));
    if (w->s->event_column >= 0) {
        ref_line(w, NULL, "what distinguishes the rows of one case, as {case}/{number}");
        (void)fputs("event: ", w->to);
        column(w, &w->s->cells.column[w->s->event_column]);
        (void)fputc('\n', w->to);
    } else {
        ref_line(w, reference, "the column with the invoice's number, as {column: NAME}");
        (void)fputs("event: open\n", w->to);
    }
    hide_line(w);
    money(w, amount);
    (void)fputs("calendar: none # business days are closed by 'tally day close'\n", w->to);
    if (w->told->needs_state && of(w, TL_LIST_STATE) != NULL && w->told->policy != NULL &&
        strncmp(w->told->policy, "us-", 3) == 0)
        (void)fputs("cities: true\n", w->to);
    people(w);
    not_personal(w, shown, TL_COUNT(shown));
    (void)fputs("\nevents:\n", w->to);
    if (opening(w) != NULL)
        agreement(w, amount);
    if (has_past(w))
        past(w, amount);
    other_events(w);
}

/* ---- payments ---- */

/* A movement's own number; else what tells it from others of one case.  It is hashed, because the
 * bank's text and the account's balance are not for other members. */
static void payment_ref(const struct mapping_writer *w, const struct tl_cells_column *amount)
{
    static const enum tl_list_role parts[] = {TL_LIST_ISSUED_ON, TL_LIST_BALANCE};
    const struct tl_cells_column *id = of(w, TL_LIST_REFERENCE);

    if (id != NULL) {
        (void)fputs("{column: ", w->to);
        quoted(w, id->name);
        (void)fputs(", hashed: true}", w->to);
        return;
    }
    (void)fputs("{text: \"", w->to);
    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (of(w, parts[i]) != NULL) {
            (void)fputc('{', w->to);
            escaped(w, of(w, parts[i])->name);
            (void)fputs("}/", w->to);
        }
    (void)fputc('{', w->to);
    escaped(w, amount != NULL ? amount->name : "");
    (void)fputs("}\", hashed: true}", w->to);
}

static void payments(struct mapping_writer *w)
{
    static const enum tl_list_role shown[] = {TL_LIST_REFERENCE, TL_LIST_ISSUED_ON, TL_LIST_BALANCE,
                                              TL_LIST_CREDIT, TL_LIST_AMOUNT};
    const struct tl_cells_column *amount = of(w, TL_LIST_AMOUNT);

    amount = amount != NULL ? amount : of(w, TL_LIST_CREDIT);
    (void)fputs(
        "\n"
        "# A payment goes to the case of the one invoice whose number it names.  Those that name\n"
        "# none, or several, go to the quarantine file for you to review.\n",
        w->to);
    case_line(w, of(w, TL_LIST_TEXT), "the column with the invoice's number");
    if (of(w, TL_LIST_TEXT) != NULL) {
        (void)fputs("  find: ", w->to);
        known_or_ask(w, w->told->find,
                     "what your invoices' numbers look like, with # for each digit, as RE-26-####");
    }
    salt_line(w);
    date_line(w, of(w, TL_LIST_ISSUED_ON));
    (void)fputs("ref: ", w->to);
    payment_ref(w, amount);
    (void)fputs("\nevent: movement\n", w->to);
    hide_line(w);
    money(w, amount);
    (void)fputs("calendar: none # business days are closed by 'tally day close'\n", w->to);
    people(w);
    not_personal(w, shown, TL_COUNT(shown));
    (void)fputs("\n# Money that comes in; what goes out is skipped.\n"
                "events:\n  movement:\n    - entry: PAYMENT\n",
                w->to);
    above_zero(w, amount);
    (void)fputs("      body:\n        payment: ", w->to);
    payment_ref(w, amount);
    (void)fputs("\n        amount_minor: ", w->to);
    if (amount == NULL) {
        ask(w, "the column with the amount, as {column: NAME}");
    } else {
        column(w, amount);
        (void)fputc('\n', w->to);
    }
    (void)fputs("        method: transfer\n", w->to);
}

size_t tl_suggest_write(const struct tl_suggest *suggest, const struct tl_suggest_told *told,
                        FILE *to)
{
    struct mapping_writer w = {.s = suggest, .told = told, .to = to};

    head(&w);
    table(&w);
    if (suggest->bank)
        payments(&w);
    else
        debts(&w);
    return w.open;
}
