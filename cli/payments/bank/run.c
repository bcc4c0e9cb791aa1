/* Reads a bank's files, matches their entries and those in the inbox, and posts what is certain. */
#include "advice.h"
#include "private.h"

#include "base/currency.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "import/books_follow.h"
#include "intake/encoding.h"
#include "records/register.h"
#include "result/result_hash.h"

#include "tl/file.h"

#define ACCOUNT_MAX 64u
#define LAYOUT_MAX  4096u
#define LOCKBOX     "lockbox"

static enum tl_status request_check(const struct tl_bank_request *r, struct tl_why *why)
{
    if (r->file_count == 0 &&
        (r->account != NULL || r->currency != NULL || r->sheet != NULL || r->date_order != 0 ||
         r->accept || r->kind != TL_KIND_UNSAID || r->layout != NULL))
        return tl_why_field(why, TL_ERR_USAGE, "files",
                            "the options are about files, and none is named");
    if (r->account != NULL && (r->account[0] == '\0' || strlen(r->account) > ACCOUNT_MAX ||
                               !tl_utf8_ok(tl_bytes_str(r->account))))
        return tl_why_field(why, TL_ERR_USAGE, "account", "an account has 1 to %u characters",
                            ACCOUNT_MAX);
    if (r->currency != NULL && tl_currency_find(tl_bytes_str(r->currency)) == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency", "'%s' is not a currency code",
                            TL_BRIEF(40, r->currency));
    return TL_OK;
}

/* ---- files ---- */

#define CURRENCIES(WHICH)                                                                          \
    "SELECT currency + 0 AS currency FROM case_now WHERE " WHICH " AND currency + 0 > 0 "          \
    "ORDER BY 1"
/* It is 0 if there are several, and there is no row without a debt. */
#define ONLY_CURRENCY(WHICH)                                                                       \
    "SELECT CASE WHEN currency = (" CURRENCIES(                                                    \
        WHICH) " DESC LIMIT 1) THEN currency ELSE 0 END FROM (" CURRENCIES(WHICH) " LIMIT 1) t"

/* An agency still gets money and returns when all of its debts have left it. */
static uint32_t debts_currency(const struct tl_bank_run *run)
{
    const int64_t held =
        run->matched ? tl_db_number(run->b.book->db, ONLY_CURRENCY("party = 1"), NULL, 0, -1) : 0;

    return (uint32_t)(held >= 0
                          ? held
                          : tl_db_number(run->b.book->db, ONLY_CURRENCY("party = 0"), NULL, 0, 0));
}

/* Gives the account, which may be NULL, to what names none.  False: the file has only others. */
static bool name_account(struct tl_bank_file *file, const char *account)
{
    bool fits = account == NULL || file->statements == 0;

    for (struct tl_bank_statement *s = file->statement; s < file->statement + file->statements;
         s++) {
        if (s->account[0] == '\0' || tl_bank_is_report(tl_bank_format_name(file->format)))
            s->account = account != NULL ? account : "";
        fits = fits || tl_bank_account_same(s->account, account);
    }
    return fits;
}

static enum tl_status file_check(const struct tl_bank_run *run, const struct tl_bank_file *file,
                                 struct tl_why *why)
{
    for (size_t i = 0; i < file->lines; i++) {
        const struct tl_bank_line *line = &file->line[i];

        if (line->kind == TL_LINE_ORDER && (!run->request->dry_run || run->request->to_confirm))
            return tl_why_set(why, TL_ERR_USAGE,
                              "it orders payments, and is meant for the bank; it is no statement");
        if (tl_bank_line_gross(line) > TL_AMOUNT_MAX || line->amount_minor < -TL_AMOUNT_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "the amount on line %zu is too large", line->line);
    }
    for (size_t i = 0; i < file->advices; i++)
        if (llabs(file->advice[i].amount_minor) > TL_AMOUNT_MAX ||
            llabs(tl_bank_line_gross(&file->advice[i])) > TL_AMOUNT_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "the amount of a payment is too large");
    return TL_OK;
}

/* ---- layouts, which the register remembers ---- */

/* The caller's text, or NULL. */
static char *layout_of(const struct tl_bank_run *run, const char *name)
{
    char *words = NULL;

    if (run->matched)
        TL_FIRST_ROW (row, run->b.records->db, "SELECT words FROM bank_layout WHERE name = ?",
                      TL_VALUES(name))
            words = tl_mem_copy((const char *)row->cell[0].bytes.ptr, row->cell[0].bytes.len);
    return words;
}

static enum tl_status lockbox_layout_read(struct tl_bank_run *run, struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    enum tl_status status = TL_OK;

    if (run->request->layout == NULL) {
        run->layout = layout_of(run, LOCKBOX);
        return TL_OK;
    }
    status = tl_file_read(run->request->layout, LAYOUT_MAX, &file, why);
    if (status == TL_OK)
        run->layout = tl_mem_copy(file.text, file.len);
    for (size_t i = 0; i < file.len; i++) /* as of a byte order mark, or in a comment */
        if (run->layout[i] == '\0' || (uint8_t)run->layout[i] > '~')
            run->layout[i] = ' ';
    tl_file_bytes_free(&file);
    return status;
}

static const char *heading_name(char out[24], const struct tl_bank_file *file)
{
    TL_FORMAT_INTO(out, 24, "%016" PRIx64, file->heading);
    return out;
}

static void layout_keep(const struct tl_bank_run *run, const struct tl_bank_file *file)
{
    const struct tl_bank_request *r = run->request;
    const bool lockbox = file->format == TL_BANK_LOCKBOX && r->layout != NULL;
    char name[24];

    tl_bank_encoding_keep(run->b.records->db, file, tl_encoding_named(r->encoding));
    if (lockbox || (file->heading != 0 && ((r->ask_kind && r->kind != TL_KIND_UNSAID) ||
                                           (file->reads_as_advice && r->accept))))
        tl_db_put(run->b.records->db, TL_BANK_LAYOUT_PUT,
                  TL_VALUES(lockbox ? LOCKBOX : heading_name(name, file),
                            lockbox ? run->layout : tl_bank_format_name(file->format)));
}

static enum tl_bank_table_kind kind_of(const struct tl_bank_request *r)
{
    if (r->kind == TL_KIND_ADVICE)
        return TL_AS_ADVICE;
    return r->ask_kind && r->kind == TL_KIND_UNSAID ? TL_AS_UNKNOWN : TL_AS_STATEMENT;
}

static enum tl_status file_read(const struct tl_bank_run *run, struct tl_bank_file *file,
                                struct tl_bank_file_request request, struct tl_why *why)
{
    struct tl_db *db = run->matched ? run->b.records->db : NULL;
    enum tl_status status = tl_bank_encoded_read(db, file, request, why);
    char *kind = run->request->kind == TL_KIND_UNSAID && file->heading != 0
                     ? layout_of(run, heading_name((char[24]){0}, file))
                     : NULL;

    if (kind != NULL) {
        request.kind =
            strcmp(kind, tl_bank_format_name(TL_BANK_ADVICE)) == 0 ? TL_AS_ADVICE : TL_AS_STATEMENT;
        tl_bank_file_free(file);
        *why = (struct tl_why){0};
        status = tl_bank_encoded_read(db, file, request, why);
    }
    if (status == TL_OK && kind == NULL && run->request->kind == TL_KIND_UNSAID &&
        file->reads_as_advice && file->held[0] == '\0')
        TL_COPY(file->held, "its columns are those of a payer's remittance advice, which is no "
                            "money; if it is that, load it as advice");
    tl_mem_free(kind);
    if (status == TL_OK && run->request->kind == TL_KIND_ADVICE && file->lines > 0)
        return tl_why_field(why, TL_ERR_USAGE, "kind", "it is a bank's statement, and no advice");
    return status;
}

static enum tl_status files_read(struct tl_bank_run *run, struct tl_why *why)
{
    const struct tl_bank_request *r = run->request;
    struct tl_bank_file_request request = {
        .kind = kind_of(r),
        .sheet = r->sheet,
        .encoding = r->encoding,
        .currency = r->currency != NULL ? tl_currency_find(tl_bytes_str(r->currency))->number : 0,
        .usual_currency = debts_currency(run),
        .date_order = r->date_order,
        .near_on =
            run->matched && run->b.book->closed_on != TL_DATE_NONE ? run->b.book->closed_on + 1 : 0,
        .temp_dir = run->b.ws->config.temp_dir,
        .listener = tl_workspace_listener(run->b.ws)};
    enum tl_status status = lockbox_layout_read(run, why);
    bool used = r->account == NULL;
    bool laid_out = r->layout == NULL;

    request.layout = run->layout;
    run->input = tl_mem_new(r->file_count + 1u, sizeof *run->input);
    while (run->inputs < r->file_count && status == TL_OK) {
        struct tl_bank_input *input = &run->input[run->inputs];

        request.path = input->path = r->files[run->inputs++];
        status = file_read(run, &input->file, request, why);
        laid_out = laid_out || input->file.format == TL_BANK_LOCKBOX;
        if (status == TL_OK)
            status = file_check(run, &input->file, why);
        if (status == TL_OK && name_account(&input->file, r->account))
            used = true;
        input->held = input->file.held[0] != '\0' ? input->file.held : NULL;
        input->accepted = input->held != NULL && r->accept;
        status = tl_why_wrap(why, status, "cannot read '%s'", input->path);
    }
    if (status == TL_OK && !laid_out)
        return tl_why_field(why, TL_ERR_USAGE, "layout",
                            "a layout is for lockbox files, and none is named");
    if (status == TL_OK && !used)
        return tl_why_field(why, TL_ERR_USAGE, "account", "each file names another account");
    return status;
}

static int32_t first_day(const struct tl_bank_run *run)
{
    int32_t first = run->b.all.today;

    for (size_t f = 0; f < run->inputs; f++) {
        const struct tl_bank_file *file = &run->input[f].file;

        for (size_t i = 0; i < file->lines; i++)
            first = file->line[i].booked_on < first ? file->line[i].booked_on : first;
        for (size_t i = 0; i < file->failures; i++)
            first = file->failed[i].booked_on < first ? file->failed[i].booked_on : first;
        for (size_t i = 0; i < file->advices; i++)
            if (file->advice[i].booked_on != TL_DATE_NONE &&
                file->advice[i].booked_on < first - TL_RETURN_DAYS / 2)
                first = file->advice[i].booked_on;
    }
    return first;
}

/* ---- the run ---- */

/* The register is locked, so what is compared is what will be written. */
static enum tl_status check_expected(const struct tl_bank_run *run, struct tl_why *why)
{
    struct tl_result_hash hash;

    if (run->request->expected == NULL)
        return TL_OK;
    tl_result_hash_begin(&hash);
    return tl_result_hash_expect(&hash, tl_bank_run_show(run, &hash.sink, why),
                                 run->request->expected, why);
}

static void admit(struct tl_bank_run *run, struct tl_bank_input *input)
{
    struct tl_bank_session *b = &run->b;

    tl_bank_session_admit(b, input, run->request->accept);
    layout_keep(run, &input->file);
    input->advice = tl_texts_room(&b->all.debts.pool, input->file.advices * sizeof *input->advice);
    (void)tl_advice_keep(b, &input->file, false, input->advice);
}

static enum tl_status match(struct tl_bank_run *run, struct tl_why *why)
{
    struct tl_bank_session *b = &run->b;
    enum tl_status status = tl_bank_session_settle_debits(b, why);

    b->input = run->input;
    b->inputs = run->inputs;
    if (status == TL_OK)
        status = tl_bank_session_begin(b, first_day(run), why);
    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < run->inputs; i++)
        admit(run, &run->input[i]);
    tl_advice_load(b);
    tl_advice_link(b);
    tl_bank_session_join(b);
    tl_bank_run_standings(run);
    tl_bank_run_transfers(run);
    status = tl_bank_run_own_debits(run, why);
    if (status != TL_OK)
        return status;
    tl_bank_session_load_seen(b);
    status = tl_remittances_load(b, why);
    if (status != TL_OK)
        return status;
    tl_bank_session_load_returns(b);
    tl_items_match(&b->all);
    tl_advice_settle(b);
    tl_bank_session_recall_spending(b);
    tl_bank_session_warn_of_gaps(b);
    status = tl_bank_run_prove(run, why);
    if (status == TL_OK)
        status = check_expected(run, why);
    if (status == TL_OK)
        status = b->dry_run ? tl_bank_session_status(b, why) : tl_bank_session_finish(b, why);
    return status == TL_OK ? tl_bank_session_settle_debits(b, why) : status;
}

/* None is set up, none answers, or this user has no part in its records. */
static bool is_without_node(enum tl_status status, const struct tl_why *why)
{
    static const char *const fields[] = {"genesis", "key", "node", "records"};
    bool without = status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT;

    for (size_t i = 0; i < TL_COUNT(fields) && why->field != NULL; i++)
        without = without || strcmp(why->field, fields[i]) == 0;
    return without;
}

static enum tl_status connect_if_needed(struct tl_bank_run *run, struct tl_workspace *ws,
                                        struct tl_why *why)
{
    const enum tl_status status = tl_bank_session_connect(&run->b, ws, why);

    run->b.dry_run = run->request->dry_run;
    run->matched = status == TL_OK;
    if (status == TL_OK || !run->request->dry_run || run->request->file_count == 0 ||
        !is_without_node(status, why))
        return status;
    tl_inform(tl_workspace_listener(ws), NULL, "the files are only read, and not matched: %s",
              why->text);
    *why = (struct tl_why){0};
    return TL_OK;
}

static void tell_pending(const struct tl_listener *listener, const struct tl_bank_input *input)
{
    size_t pending = 0;

    for (size_t i = 0; i < input->file.totals; i++)
        pending += input->file.total[i].not_booked;
    if (pending > 0)
        tl_inform(listener, NULL, "pending entries of '%s' that were left out: %zu", input->path,
                  pending);
}

static void tell_advice(const struct tl_bank_run *run, const struct tl_bank_input *input)
{
    const struct tl_listener *listener = tl_workspace_listener(run->b.ws);
    size_t open = 0;

    for (size_t i = 0; i < input->file.advices && input->advice != NULL; i++)
        open += tl_json_get(run->b.links, input->advice[i]) == NULL;
    if (open > 0)
        tl_inform(listener, NULL,
                  "advice is no money; payments of '%s' that await their bank entry: %zu",
                  input->path, open);
    if (input->file.heading != 0 && !input->file.of_processor &&
        input->file.format == TL_BANK_TABLE && input->file.balances == TL_CHECK_NONE &&
        !run->request->ask_kind)
        tl_inform(listener, "kind", "'%s' has a column of invoices, and is taken as money",
                  input->path);
}

static enum tl_status verdict(const struct tl_bank_run *run)
{
    const struct tl_listener *listener = tl_workspace_listener(run->b.ws);
    size_t waiting = 0;
    bool held = false;

    for (size_t i = 0; i < run->inputs; i++) {
        const struct tl_bank_input *input = &run->input[i];
        const char *field = input->new_account ? "new_account" : "accept";

        if (input->held != NULL)
            tl_warn(listener, input->accepted ? NULL : field, "'%s' is %s: %s", input->path,
                    input->accepted ? "accepted, although it would be held" : "held", input->held);
        tell_pending(listener, input);
        tell_advice(run, input);
        held = held || (input->held != NULL && !input->accepted);
    }
    for (size_t i = 0; i < run->b.all.count; i++)
        waiting += run->b.all.item[i]->state == TL_ITEM_WAITING;
    if (run->request->dry_run)
        tl_inform(listener, NULL, "this was a dry run, and nothing was recorded");
    else if (waiting > 0)
        tl_inform(listener, "inbox", "entries that wait in the inbox: %zu", waiting);
    return held || run->b.flagged > 0 ? TL_ERR_PARTIAL : TL_OK;
}

static void run_free(struct tl_bank_run *run)
{
    tl_bank_session_free(&run->b);
    for (size_t i = 0; i < run->inputs; i++)
        tl_bank_file_free(&run->input[i].file);
    tl_mem_free(run->input);
    tl_mem_free(run->layout);
}

enum tl_status tl_bank(struct tl_workspace *ws, const struct tl_bank_request *request,
                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_run run = {.request = request};
    enum tl_status status = request_check(request, why);

    if (status == TL_OK)
        status = connect_if_needed(&run, ws, why);
    if (status == TL_OK)
        status = files_read(&run, why);
    if (status == TL_OK && run.matched)
        status = match(&run, why);
    if (run.matched)
        tl_db_rollback(run.b.records->db);
    if (status == TL_OK)
        status = tl_bank_run_show(&run, sink, why);
    if (status == TL_OK)
        status = verdict(&run);
    status = tl_settled_tell(ws, &run.b.debits, status);
    run_free(&run);
    if (run.matched && !request->dry_run)
        tl_books_follow(ws);
    return status;
}

/* With `anyway`, also if nothing waits. */
static void retry(struct tl_workspace *ws, bool anyway)
{
    struct tl_bank_run run = {.request = &(struct tl_bank_request){.file_count = 0}};
    struct tl_records *records;
    struct tl_why why = {0};
    size_t settled = 0;
    enum tl_status status = tl_workspace_records(ws, &records, &why);

    if (status == TL_OK && !anyway && tl_register_waiting(records).entries == 0 &&
        !tl_advice_is_late(records, tl_today()))
        return;
    if (status == TL_OK)
        status = connect_if_needed(&run, ws, &why);
    if (status == TL_OK)
        status = match(&run, &why);
    for (size_t i = 0; i < run.b.all.count; i++)
        settled += tl_item_is_news(run.b.all.item[i]);
    if (status != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "cannot try the bank inbox again: %s", why.text);
    else if (settled > 0)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "entries of the bank inbox that are settled now: %zu", settled);
    (void)tl_settled_tell(ws, &run.b.debits, status);
    run_free(&run);
    if (settled > 0)
        tl_books_follow(ws);
}

void tl_bank_retry(struct tl_workspace *ws)
{
    retry(ws, false);
}

void tl_bank_follow_return(struct tl_workspace *ws)
{
    struct tl_records *records;

    if (tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK &&
        tl_register_has_waiting_out(records))
        retry(ws, false);
}

void tl_bank_follow_payment(struct tl_workspace *ws, const struct tl_pay_request *request)
{
    const int32_t on = request->target.on.given ? request->target.on.days : tl_today();
    struct tl_records *records;

    if (tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK &&
        (tl_register_awaits(records, on, TL_FAR_DAYS) ||
         tl_register_went_out(records, on, TL_RECENT_DAYS, TL_RETURN_FEE_MINOR)))
        retry(ws, true);
}

static enum tl_status recall(struct tl_bank_session *b, int32_t list_on, struct tl_why *why)
{
    enum tl_status status = tl_bank_session_begin(b, list_on, why);
    size_t count;

    if (status != TL_OK)
        return status;
    tl_bank_session_join(b);
    count = tl_listed_recall(&b->all, list_on);
    status = count > 0 ? tl_bank_session_finish(b, why) : tl_bank_session_status(b, why);
    if (status == TL_OK && count > 0)
        tl_warn(tl_workspace_listener(b->ws), "bank_inbox",
                "receipts that the bank booked after the list's day, and that the list may already "
                "show: %zu; they are back in the inbox",
                count);
    return status;
}

void tl_bank_follow_list(struct tl_workspace *ws, int32_t list_on)
{
    struct tl_bank_session b = {.ws = ws};
    struct tl_records *records;
    struct tl_why why = {0};
    enum tl_status status = tl_workspace_records(ws, &records, &why);

    if (status == TL_OK && tl_register_posted_after(records, list_on)) {
        status = tl_bank_session_connect(&b, ws, &why);
        if (status == TL_OK)
            status = recall(&b, list_on, &why);
        if (status != TL_OK)
            tl_warn(tl_workspace_listener(ws), NULL,
                    "cannot compare the list with later bank receipts, so one may count twice: %s",
                    why.text);
    }
    tl_bank_session_free(&b);
    tl_bank_retry(ws);
}
