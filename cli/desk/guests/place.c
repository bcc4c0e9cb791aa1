/* A client uploads placements, which the importer reads and records. */
#include "private.h"

#include "base/mem.h"
#include "base/tree.h"
#include "base/words.h"
#include "import/batch_people.h"
#include "lists/suggest_write.h"
#include "mapping/notation.h"
#include "operations/debt_facts.h"
#include "records/debt_facts.h"

#include "tl/import.h"

#include <unistd.h>

static const struct tl_column head_columns[] = {TL_GUEST_UPLOAD_COLUMNS("placed")};
static const struct tl_shape shape = {"guest.place", "Placements",
                                      TL_GUEST_UPLOAD_SECTIONS(head_columns)};

struct placement {
    struct tl_guest_upload u;
    struct tl_suggest suggest;
    char folder[TL_PATH_MAX];
    char map[TL_PATH_MAX + 16u];
    char quarantine[TL_PATH_MAX + 16u];
    struct tl_json *numbers; /* of the file's rows, by line */
    struct tl_json *lines;   /* the first of each number */
    struct tl_json *faulty;  /* the lines that have a problem */
    struct tl_json *states;  /* of the client's accounts before the upload, by number */
    struct tl_json *owed;    /* by number: the most that a row owes, with four decimals */
    struct tl_json *said;    /* by number: the status in the file */
    struct tl_json
        *lower; /* the numbers of open accounts that owe less in the file, but something */
    struct tl_json *held;      /* the cases of these, and of those that owe nothing, by number */
    struct tl_json *strangers; /* the numbers for which a row names another person */
    size_t status_column;
    int64_t left_out; /* readable rows that place no account, because of their problem */
};

static const char *key_of(char out[24], size_t line)
{
    TL_FORMAT_INTO(out, 24, "%zu", line);
    return out;
}

/* A row gets its first problem only.  False: it has one. */
static bool add_problem(struct placement *p, size_t line, const char *column, const char *text)
{
    char key[24];

    if (tl_json_get(p->faulty, key_of(key, line)) != NULL)
        return false;
    tl_json_set_bool(p->faulty, key, true);
    tl_guest_upload_problem(&p->u, line, tl_json_get_chars(p->numbers, key), "%s%s%s", column,
                            column[0] != '\0' ? ": " : "", text);
    return true;
}

/* ---- the file's account numbers ---- */

#define UNREAD INT64_MAX

/* With four decimals.  Accounting formats print zero as a dash. */
static int64_t amount_in(const struct placement *p, const struct tl_cells_row *row,
                         enum tl_list_role role)
{
    const char *text = tl_cell(row, (size_t)p->suggest.of[role]);
    struct tl_amount_readings read;
    int64_t amount;

    if (strpbrk(text, "123456789") == NULL)
        return strpbrk(text, "0-") != NULL ? 0 : UNREAD;
    read = tl_amount_readings_of(tl_bytes_str(text));
    amount = p->suggest.point == ',' ? read.by_comma : read.by_point;
    return amount != 0 ? amount : UNREAD;
}

static int64_t owed_in(const struct placement *p, const struct tl_cells_row *row)
{
    const bool open = p->suggest.of[TL_LIST_OPEN_AMOUNT] >= 0;
    const int64_t amount = amount_in(p, row, open ? TL_LIST_OPEN_AMOUNT : TL_LIST_AMOUNT);
    const int64_t paid = open ? UNREAD : amount_in(p, row, TL_LIST_PAID_AMOUNT);

    return amount == UNREAD || paid == UNREAD || amount < 0 || paid < 0 ? amount : amount - paid;
}

/* The status that holds the debt.  It keeps the file's own, and each new figure is checked anew. */
static void hold(const struct placement *p, struct tl_people *held, const struct tl_id *id,
                 const char *number)
{
    const int64_t owed = tl_json_get_int(p->owed, number);
    const char *said = tl_json_get_str(p->said, number);
    char figure[64] = "nothing owed";

    if (owed > 0)
        TL_FORMAT(figure, "lower balance %lld.%02lld", (long long)(owed / 10000),
                  (long long)(owed / 100 % 100));
    TL_TEXT(text, "%s%s%s", figure, said[0] != '\0' ? "; " : "", said);
    tl_people_add(held, id,
                  &(struct tl_vault_text){tl_bytes_str(tl_intake_field_name(TL_INTAKE_STATUS)),
                                          tl_bytes_str(text)});
}

/* Below what was placed too, because an old file does not know of fees or interest since. */
static bool is_lower(int64_t owed, const struct tl_json *row)
{
    const struct tl_currency *currency =
        tl_currency_numbered((uint32_t)tl_json_get_int(row, "currency"));

    if (owed == UNREAD || currency == NULL)
        return false;
    for (uint32_t d = currency->decimals; d < 4; d++)
        owed /= 10;
    return owed < tl_json_get_int(row, "balance_minor") &&
           owed < tl_json_get_int(row, "placed_minor");
}

/* No file changes a balance, but nobody may go on collecting what its creditor shows as paid. */
static bool take_state(void *host, struct tl_json *row)
{
    struct placement *p = host;
    const char *number = tl_json_get_str(row, "number");
    const int64_t line = tl_json_get_int(p->lines, number);
    const int64_t owed = tl_json_get_int(p->owed, number);

    tl_json_set(p->states, number, tl_json_keep(tl_json_get(row, "state")));
    if (line == 0 || !tl_json_has_str(row, "state", "open") ||
        (owed > 0 && (p->suggest.of_businesses || !is_lower(owed, row))))
        return true;
    if (owed > 0)
        tl_json_set_int(p->lower, number, line);
    else
        add_problem(p, (size_t)line, "",
                    "the file shows nothing owed, but this account is open: report the payment or "
                    "recall it on its page");
    if (!p->suggest.of_businesses)
        tl_json_set_str(p->held, number, tl_json_get_str(row, "case"));
    return true;
}

static enum tl_status numbers_read(struct placement *p)
{
    const struct tl_cells *cells = &p->suggest.cells;

    for (const struct tl_cells_row *row = cells->rows; row < cells->rows + cells->count; row++) {
        const char *number = tl_cell(row, (size_t)p->suggest.of[TL_LIST_REFERENCE]);
        const int64_t owed = owed_in(p, row);
        char key[24];

        if (number[0] == '\0')
            continue;
        tl_json_set_str(p->numbers, key_of(key, row->line), number);
        if (tl_json_get(p->owed, number) == NULL || owed > tl_json_get_int(p->owed, number))
            tl_json_set_int(p->owed, number, owed);
        tl_json_set_filled(p->said, number, TL_BRIEF(76, tl_cell(row, p->status_column)));
        if (tl_json_get(p->lines, number) == NULL)
            tl_json_set_int(p->lines, number, (int64_t)row->line);
    }
    return tl_guest_accounts_each(&p->u.v, &(struct tl_guest_visitor){take_state, p});
}

/* ---- the importer's findings ---- */

#define OTHER_DEBTOR                                                                               \
    "this account number is another person's, so the row is left out: give a new account a new "   \
    "number, or ask your agency to correct the name"
#define OTHER_FIGURES                                                                              \
    "this account number is known with other figures, so the row is left out: report a payment "   \
    "on its page, or give a new account a new number"

static bool is_column(const struct placement *p, enum tl_list_role role, const char *name)
{
    return p->suggest.of[role] >= 0 &&
           strcmp(tl_suggest_column(&p->suggest, role)->name, name) == 0;
}

static enum tl_status take_rejected(void *host, const struct tl_csv_row *row)
{
    char text[3][TL_WHY_MAX] = {"", "", ""};
    size_t line;

    for (size_t i = 0; i < 3 && i < row->count; i++)
        TL_SHORTEN(text[i], "%.*s", (int)row->field[i].len, (const char *)row->field[i].ptr);
    line = strtoul(text[0], NULL, 10);
    /* A client has never seen the mapping. */
    if (line > 0)
        add_problem(host, line, text[1],
                    is_column(host, TL_LIST_STATE, text[1]) ||
                            is_column(host, TL_LIST_CURRENCY, text[1])
                        ? "it is empty or not known; write a state as NY, and use one currency"
                        : text[2]);
    return TL_OK;
}

static enum tl_status read_stream(void *file, void *into, size_t *len)
{
    *len = fread(into, 1, *len, file);
    return ferror(file) ? TL_ERR_IO : TL_OK;
}

static enum tl_status add_rejected(struct placement *p)
{
    FILE *file = fopen(p->quarantine, "r");
    const enum tl_status status =
        file != NULL ? tl_csv_stream(&(struct tl_csv_source){read_stream, file}, ',',
                                     &(struct tl_csv_sink){take_rejected, tl_csv_pass_over, p})
                     : TL_ERR_IO;

    if (file != NULL)
        (void)fclose(file);
    return status == TL_OK ? TL_OK
                           : tl_why_errno(p->u.v.why, TL_ERR_IO, "cannot read '%s'", p->quarantine);
}

/* Only a preview has faults of offers.  It has tried them also for accounts that are placed. */
static void add_fault(struct placement *p, const struct tl_json *fault, size_t line)
{
    const char *why = tl_json_get_str(fault, "why");
    char key[24];
    const char *state = tl_json_get_str(p->states, tl_json_get_str(p->numbers, key_of(key, line)));
    char text[TL_WHY_MAX];

    if (!tl_json_has_str(fault, "verdict", "denied")) {
        add_problem(p, line, "", why);
    } else if (!tl_json_has_str(fault, "about", "PLACEMENT_OFFER")) {
        TL_SHORTEN(text, "the row is left out: %s", why);
        p->left_out += add_problem(p, line, "", text);
    } else if (state[0] == '\0' || strcmp(state, "waiting") == 0) {
        tl_guest_offer_problem(text, "will be", tl_json_get_str(fault, "rule"), why, TL_BYTES_NONE);
        p->left_out += add_problem(p, line, "", text);
    }
}

static enum tl_status add_findings(struct placement *p, const struct tl_json *result)
{
    const struct tl_json *faults = tl_json_get(result, "faults");
    const struct tl_json *differences = tl_json_get(result, "differences");

    TL_EACH_ITEM (difference, differences) {
        const size_t line = (size_t)tl_json_get_int(difference, "line");
        const bool stranger = tl_json_get_bool(difference, "other_debtor");
        char key[24];
        const char *number = tl_json_get_str(p->numbers, key_of(key, line));

        if (stranger)
            tl_json_set_bool(p->strangers, number, true);
        if (stranger || tl_json_get_int(p->lower, number) != (int64_t)line)
            p->left_out += add_problem(p, line, "", stranger ? OTHER_DEBTOR : OTHER_FIGURES);
    }
    TL_EACH_ITEM (fault, faults) {
        const struct tl_json *lines = tl_json_get(fault, "lines");
        int64_t line;

        for (size_t k = 0; tl_json_number(tl_json_at(lines, k), &line); k++)
            add_fault(p, fault, (size_t)line);
    }
    return tl_json_get_int(result, "rejected") > 0 ? add_rejected(p) : TL_OK;
}

static void set_totals(struct placement *p, const struct tl_json *result)
{
    const struct tl_json *sums = tl_json_get(result, "sums");
    const struct tl_json *skipped = tl_json_get(result, "skipped_rows");

    tl_json_share(p->u.head, result, "rows");
    TL_EACH_ITEM (sum, sums) {
        if (!tl_json_has_str(sum, "entry", "AGREEMENT"))
            continue;
        tl_json_set_int(p->u.head, "amount_minor", tl_json_get_int(sum, "sum_minor"));
        tl_json_share(p->u.head, sum, "currency");
    }
    TL_EACH_ITEM (kind, skipped) {
        TL_TEXT(text, "%s; rows like this one: %lld", tl_json_get_str(kind, "reason"),
                (long long)tl_json_get_int(kind, "count"));

        add_problem(p, (size_t)tl_json_get_int(kind, "first_line"), "", text);
    }
}

static struct tl_import_request request_of(const struct placement *p)
{
    return (struct tl_import_request){.file = p->u.spool.path,
                                      .map = p->map,
                                      .encoding = p->u.encoding,
                                      .quarantine = p->quarantine};
}

static bool is_verdict(enum tl_status status, const struct tl_why *why)
{
    return status == TL_OK || (status == TL_ERR_PARTIAL && why->text[0] == '\0');
}

/* A workspace without a ledger knows only the file, so the guest may hear all that it says. */
static enum tl_status check(struct placement *p, int64_t *mapped)
{
    const struct tl_import_request request = request_of(p);
    struct tl_workspace *bare = tl_workspace_new(&(struct tl_workspace_config){
        .temp_dir = p->u.v.ws->config.temp_dir, .listener = p->u.listener});
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_import_check(bare, &request, tree, p->u.v.why);

    if (is_verdict(status, p->u.v.why)) {
        const struct tl_json *result = tl_sink_tree_value(tree);

        *mapped = tl_json_get_int(result, "mapped");
        set_totals(p, result);
        status = add_findings(p, result);
    } else {
        status = tl_guest_upload_unreadable(&p->u, status);
    }
    tl_sink_free(tree);
    tl_workspace_free(bare);
    return status;
}

/* A preview is the importer's dry run, so it leaves out the same rows. */
static enum tl_status rows_import(struct placement *p)
{
    const struct tl_import_request request = request_of(p);
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status =
        (p->u.preview ? tl_import_dry_run : tl_import)(p->u.v.ws, &request, tree, p->u.v.why);

    if (is_verdict(status, p->u.v.why))
        status = add_findings(p, tl_sink_tree_value(tree));
    else if (status == TL_ERR_ENCODING)
        status = tl_guest_upload_unreadable(&p->u, status);
    else /* it may tell of the host's files */
        status = TL_ERR_IO;
    TL_EACH_MEMBER (member, p->lower) {
        const size_t line = (size_t)tl_json_get_int(p->lower, member.key);

        if (tl_json_get(p->strangers, member.key) == NULL)
            p->left_out += add_problem(p, line, "",
                                       "this account number is known with other figures, and the "
                                       "file shows less owed, so it is held: report the payment on "
                                       "its page");
    }
    tl_sink_free(tree);
    return status;
}

/* Another person's balance says nothing of the account, so it holds nothing. */
static enum tl_status accounts_place(struct placement *p)
{
    struct tl_json *unplaced = tl_json_array();
    struct tl_people held = {.count = 0};
    enum tl_status status = TL_OK;
    int64_t placed = 0;

    TL_EACH_MEMBER (member, p->held) {
        struct tl_id id;

        if (tl_json_get(p->strangers, member.key) == NULL &&
            tl_unhex(id.b, sizeof id.b, tl_json_chars(member.value)))
            hold(p, &held, &id, member.key);
    }
    if (held.count > 0)
        status = tl_people_send(&held, p->u.v.ws->client, &(uint64_t){0}, p->u.v.why);
    tl_people_free(&held);
    if (status == TL_OK)
        status = tl_guest_offer(&p->u.v, NULL, unplaced, &placed);
    TL_EACH_ITEM (row, unplaced) {
        const int64_t line = tl_json_get_int(p->lines, tl_json_get_str(row, "number"));

        if (line > 0)
            add_problem(p, (size_t)line, "", tl_json_get_str(row, "text"));
    }
    tl_json_set_int(p->u.head, "placed", placed);
    tl_json_free(unplaced);
    return status;
}

/* ---- the file's three questions ---- */

static void ask(struct placement *p, const struct tl_facts_answer *given)
{
    const struct tl_fact_answers known = tl_fact_answers_of(&p->u.v.ws->records, p->u.v.name.id);
    const struct tl_intake_columns columns = tl_suggest_facts(&p->suggest);

    if (given->kind == NULL && known.kind == TL_DEBT_KIND_UNKNOWN &&
        columns.of[TL_INTAKE_KIND] == SIZE_MAX)
        tl_guest_warn(p->u.warnings,
                      "what kind of debts are these? Credit reports wait for the answer");
    if (given->due_is_first == NULL && known.due_is_first == TL_STATED_NEITHER &&
        columns.of[TL_INTAKE_DELINQUENT] == SIZE_MAX)
        tl_guest_warn(p->u.warnings, "is the due date the first one that was missed? An account "
                                     "that may be too old for a lawsuit waits for the answer");
    if (given->balance_date == NULL && !known.has_balance_date &&
        !tl_suggest_itemization(&p->suggest).any)
        tl_guest_warn(p->u.warnings, "since which date has each balance not changed? A "
                                     "validation notice may wait for the answer");
}

/* The answers are remembered first, so that new accounts open with their kind. */
static enum tl_status take_answers(struct placement *p, const struct tl_arguments *in)
{
    const struct tl_facts_answer given = {.kind = tl_in_text(in, "kind"),
                                          .due_is_first = tl_in_text(in, "due_is_first"),
                                          .balance_date = tl_in_text(in, "balance_date")};
    const bool any = given.kind != NULL || given.due_is_first != NULL || given.balance_date != NULL;
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(p->u.v.ws, &records, p->u.v.why);

    if (status == TL_OK && p->suggest.of_businesses && any)
        return tl_why_field(p->u.v.why, TL_ERR_USAGE, "debts",
                            "the three questions are only about consumers' debts");
    if (status == TL_OK && p->u.preview && !p->suggest.of_businesses)
        ask(p, &given);
    if (status != TL_OK || p->u.preview || !any)
        return status;
    status = tl_facts_answer(p->u.v.ws, &given, TL_UNSEEN, p->u.v.why);
    return status;
}

static enum tl_status place_file(struct placement *p, const struct tl_arguments *in)
{
    int64_t known = 0;
    int64_t faulty = 0; /* and mapped */
    int64_t mapped = 0;
    enum tl_status status = tl_guest_mapping_write(&p->u, in, &p->suggest, p->map);

    if (status == TL_OK) {
        p->status_column = tl_suggest_facts(&p->suggest).of[TL_INTAKE_STATUS];
        status = numbers_read(p);
    }
    if (status == TL_OK)
        status = check(p, &mapped);
    if (status == TL_OK)
        status = take_answers(p, in);
    if (status == TL_OK)
        status = rows_import(p);
    if (status == TL_OK && !p->u.preview)
        status = accounts_place(p);
    TL_EACH_MEMBER (member, p->numbers) {
        const char *number = tl_json_chars(member.value);
        const char *state = tl_json_get_str(p->states, number);
        const size_t line = strtoul(member.key, NULL, 10);

        if (tl_json_get(p->faulty, member.key) != NULL)
            continue;
        if (strcmp(state, "recalled") == 0 || strcmp(state, "returned") == 0) {
            add_problem(
                p, line, "",
                "this account was recalled or returned, and stays so until you place it again "
                "from its page");
            faulty++;
        } else if ((state[0] != '\0' && strcmp(state, "waiting") != 0) ||
                   tl_json_get_int(p->lines, number) != (int64_t)line) {
            known++;
        }
    }
    tl_json_set_int(p->u.head, "known", known);
    if (p->u.preview)
        tl_json_set_int(p->u.head, "placed", mapped - p->left_out - known - faulty);
    return status;
}

static enum tl_status folder_make(struct placement *p)
{
    const char *temp_dir = p->u.v.ws->config.temp_dir;

    (void)TL_FITS(p->folder, "%s/tally-upload-XXXXXX", temp_dir != NULL ? temp_dir : "/tmp");
    if (mkdtemp(p->folder) == NULL)
        return tl_why_errno(p->u.v.why, TL_ERR_IO, "cannot make '%s'", p->folder);
    TL_FORMAT(p->map, "%s/mapping.yaml", p->folder);
    TL_FORMAT(p->quarantine, "%s/rejected.csv", p->folder);
    return TL_OK;
}

static enum tl_status place(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct placement *p = tl_mem_new(1, sizeof *p);
    struct tl_json **const maps[] = {&p->numbers, &p->lines, &p->faulty, &p->states,   &p->owed,
                                     &p->said,    &p->lower, &p->held,   &p->strangers};
    enum tl_status status = tl_guest_upload_begin(&p->u, ws, in, why);

    for (size_t i = 0; i < TL_COUNT(maps); i++)
        *maps[i] = tl_json_object();
    if (status == TL_OK)
        status = folder_make(p);
    if (status == TL_OK) {
        status = place_file(p, in);
        tl_tree_remove(p->folder);
    }
    status = tl_guest_upload_end(&p->u, status, &shape, sink);
    for (size_t i = 0; i < TL_COUNT(maps); i++)
        tl_json_free(*maps[i]);
    tl_suggest_free(&p->suggest);
    tl_mem_free(p);
    return status;
}

static const char *const class_words[] = {"consumer", "commercial"};
static const struct tl_names classes = {class_words, 2};
static const struct tl_param params[] = {
    TL_GUEST_UPLOAD_PARAMS,
    TL_PARAM("debts", "who owes them; default: consumer", WORD, .words = &classes),
    TL_PARAM("currency", "such as USD; default: as the file shows it", TEXT, .max = 3),
    TL_FILE_QUESTION_PARAMS, TL_PARAM_END};

const struct tl_operation tl_op_guest_place = {
    TL_CHANGE("guest_place_accounts", place, params, &shape, TL_MAY_VAULT),
    .summary = "Upload accounts for collection",
    .about = "The file is CSV or a workbook, with an account number, a name, a balance and a due "
             "date in each row. Rows with a problem are left out. Sending it again adds nothing "
             "twice."};
