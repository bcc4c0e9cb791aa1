/* The day's work: what a member's policies ask of it, and nobody has done. */
#include "work/outgoing.h"
#include "work/work_words.h"

#include "base/spool.h"
#include "base/today.h"
#include "call/old_book.h"
#include "commands.h"
#include "tl/json.h"

#include "call/old.h"
#include "tl/entry.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"kind", "KIND",
     "only this: call, reminder, predue_reminder, demand, notice, debit, campaign, review, "
     "legal_review, dispute_answer (may be given several times)"},
    {"limit", "N", "at most so many rows"},
    {"for", "WAY", "what a letter house, a dialer or a mailer needs: letters, calls or mail"},
    {"deadline", "DAYS", "with --for letters: what a demand leaves to pay (default 14)"},
    {"again", NULL, "with --for: also what was given out before and has no result"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

/* What programs get: all there is. */
static const struct tl_column all[] = {
    TL_COLUMN("kind", "kind", TEXT),         TL_COLUMN("due_on", "due on", TEXT),
    TL_COLUMN("case", "case", TEXT),         TL_COLUMN("number", "number", TEXT),
    TL_COLUMN("customer", "customer", TEXT), TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("owed_minor", "owed", MONEY),  TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("stage", "stage", TEXT),       TL_COLUMN("rule", "rule", TEXT),
    TL_COLUMN("leaf", "leaf", NUMBER),       TL_COLUMN_END};

/* What fits a line of 80 columns; with customers a case has to be shorter. */
#define CASE_WIDTH     32u
#define NUMBER_WIDTH   18u
#define CUSTOMER_WIDTH 14u
static const struct tl_column plain[] = {
    TL_COLUMN("kind", "what", TEXT), TL_COLUMN("due_on", "due on", TEXT),
    TL_COLUMN("shown_case", "case", TEXT), TL_COLUMN("shown_owed", "owed", NUMBER), TL_COLUMN_END};
static const struct tl_column customers[] = {
    TL_COLUMN("kind", "what", TEXT),         TL_COLUMN("due_on", "due on", TEXT),
    TL_COLUMN("shown_case", "case", TEXT),   TL_COLUMN("shown_customer", "customer", TEXT),
    TL_COLUMN("shown_owed", "owed", NUMBER), TL_COLUMN_END};

struct listing {
    struct tl_out_stream stream;
    const struct tl_call *call;
    const char *closed_on;
    uint32_t wanted; /* bits of enum tl_action_kind */
    int64_t limit;
    int64_t count; /* of the kinds that are wanted */
    int64_t before;
    int64_t shown;
    char oldest[11];
    char kinds[640]; /* how many of each, lines of 80 columns */
    bool named;      /* some have a customer */
    bool cut;
};

static bool is_wanted(const struct listing *l, struct tl_bytes kind)
{
    uint8_t bit;

    return tl_name_find(&tl_action_kind_names, kind, &bit) && (l->wanted & (1u << bit)) != 0;
}

static enum tl_status kinds_read(const struct tl_args *args, uint32_t *kinds)
{
    const char *word;

    *kinds = tl_opt_given(args, "kind") ? 0 : UINT32_MAX;
    for (size_t i = 0; (word = tl_opt_nth(args, "kind", i)) != NULL; i++) {
        uint8_t bit;

        if (!tl_name_find(&tl_action_kind_names, tl_bytes_str(word), &bit)) {
            (void)tl_fail(TL_ERR_USAGE, "kinds: call reminder demand notice ..., see --help",
                          "there is no work of the kind '%s'", word);
            return TL_ERR_USAGE;
        }
        *kinds |= 1u << bit;
    }
    return TL_OK;
}

/* ---- how much there is ---- */

/* "12 calls, 3 demand letters", on as many lines as it takes. */
static void add_words(struct listing *l, const char *words)
{
    size_t len = strlen(l->kinds);
    const char *line = strrchr(l->kinds, '\n');
    size_t wide = len - (line != NULL ? (size_t)(line + 1 - l->kinds) : 0);
    const char *before = len == 0 ? "" : wide + strlen(words) + 3u > 80u ? ",\n" : ", ";

    (void)snprintf(l->kinds + len, sizeof l->kinds - len, "%s%s", before, words);
}

static void say_kinds(const char *at)
{
    while (*at != '\0') {
        size_t len = strcspn(at, "\n");

        tl_note("%.*s", (int)len, at);
        at += len + (at[len] != '\0');
    }
}

static void text_of(char *out, size_t cap, const struct tl_cell *cell)
{
    (void)snprintf(out, cap, "%.*s", (int)cell->bytes.len,
                   cell->bytes.len > 0 ? (const char *)cell->bytes.ptr : "");
}

static bool count_kind(void *host, const struct tl_db_row *row)
{
    struct listing *l = host;
    char kind[32];
    char oldest[11];
    char words[64];

    if (!is_wanted(l, row->cell[0].bytes))
        return true;
    l->count += row->cell[1].number;
    l->before += row->cell[2].number;
    l->named = l->named || row->cell[4].number > 0;
    text_of(oldest, sizeof oldest, &row->cell[3]);
    if (l->oldest[0] == '\0' || strcmp(oldest, l->oldest) < 0)
        (void)memcpy(l->oldest, oldest, sizeof oldest);
    text_of(kind, sizeof kind, &row->cell[0]);
    tl_work_count_text(words, row->cell[1].number, kind);
    add_words(l, words);
    return true;
}

static bool say_step(void *host, const struct tl_db_row *row)
{
    char day[11];

    (void)host;
    text_of(day, sizeof day, &row->cell[0]);
    tl_note("The next steps are on %s, for %" PRId64 " of your cases.", day, row->cell[1].number);
    return false;
}

/* So that an empty list does not look like a fault. */
static void say_next(struct tl_casebook *book)
{
    tl_db_each(book->db,
               "SELECT t.due_on, count(DISTINCT t.case_id) AS cases FROM timer t"
               " JOIN case_now c ON c.case_id = t.case_id CROSS JOIN progress p"
               " WHERE t.due_day > p.closed_day AND c.party <> 0 AND c.ended = 0"
               " AND c.holder = p.member GROUP BY t.due_on ORDER BY t.due_on LIMIT 1",
               NULL, 0, &(struct tl_db_visitor){say_step, NULL});
}

/* Days that nobody closed have made nothing due; one closed early moves the list on. */
static void say_open_days(const struct tl_casebook *book)
{
    char day[11];

    tl_date_text(day, book->closed_on);
    if (book->closed_on >= tl_today())
        tl_note("%s is closed already: this list is for the day after", day);
    else if (book->closed_on < tl_today() - 1)
        tl_note("no day after %s is closed yet; see tally day close", day);
}

static void say_counts(struct listing *l, struct tl_casebook *book)
{
    const struct tl_cell today = tl_cell_text(l->closed_on);

    tl_db_each(book->db,
               "SELECT kind, count(*) AS things, CAST(sum(CASE WHEN due_on < ? THEN 1 ELSE 0 END)"
               " AS INTEGER) AS before, min(due_on) AS oldest, count(customer) AS named"
               " FROM work_today GROUP BY kind ORDER BY kind",
               &today, 1, &(struct tl_db_visitor){count_kind, l});
    if (l->count == 0)
        tl_note("Nothing is due.");
    else if (l->before == 0 || l->before == l->count)
        tl_note("%" PRId64 " to do, %s%s:", l->count,
                l->before == 0 ? "all new on " : "the oldest of ", l->oldest);
    else
        tl_note("%" PRId64 " to do: %" PRId64 " new on %s, %" PRId64 " older, the oldest of %s:",
                l->count, l->count - l->before, l->closed_on, l->before, l->oldest);
    say_kinds(l->kinds);
    if (l->count == 0 && l->wanted == UINT32_MAX)
        say_next(book);
    say_open_days(book);
}

/* ---- rows ---- */

static void set_cell(struct tl_json *object, const char *key, const struct tl_cell *cell)
{
    if (cell->kind == TL_CELL_INT)
        tl_json_set_int(object, key, cell->number);
    else if (cell->kind == TL_CELL_TEXT)
        tl_json_set(object, key, tl_json_text(cell->bytes));
}

static void shorten(struct listing *l, struct tl_json *object, const char *key, const char *text,
                    size_t width)
{
    char shown[4u * CASE_WIDTH + 4u];

    l->cut = tl_work_cut(shown, sizeof shown, text, width) || l->cut;
    tl_json_set_str(object, key, shown);
}

static void add_shown(struct listing *l, struct tl_json *object, const struct tl_db_row *row)
{
    const char *number = tl_json_chars(tl_json_get(object, "number"));
    const char *customer = tl_json_chars(tl_json_get(object, "customer"));
    char money[TL_WORK_MONEY];

    shorten(l, object, "shown_case",
            number != NULL ? number : tl_json_chars(tl_json_get(object, "case")),
            l->named ? NUMBER_WIDTH : CASE_WIDTH);
    if (customer != NULL)
        shorten(l, object, "shown_customer", customer, CUSTOMER_WIDTH);
    tl_work_money(money, row->cell[6].number, row->cell[5].number);
    tl_json_set_str(object, "shown_owed", money);
}

static bool show_row(void *host, const struct tl_db_row *row)
{
    struct listing *l = host;
    struct tl_json *object;
    char currency[12];

    if (!is_wanted(l, row->cell[0].bytes))
        return true;
    if (l->shown == l->limit)
        return false;
    object = tl_json_object();
    for (size_t i = 0; i < row->count; i++)
        set_cell(object, all[i].key, &row->cell[i]);
    tl_work_currency(currency, row->cell[5].number);
    tl_json_set_str(object, "currency", currency);
    if (l->call->out.format == TL_OUT_TABLE)
        add_shown(l, object, row);
    tl_out_row(&l->stream, object);
    tl_json_free(object);
    l->shown++;
    return true;
}

static enum tl_status list(struct listing *l, struct tl_casebook *book)
{
    const struct tl_out *out = &l->call->out;
    struct tl_why why = {0};
    enum tl_status status;

    say_counts(l, book);
    if (l->count == 0 && out->format == TL_OUT_TABLE)
        return tl_db_status(book->db, &why);
    if (!tl_out_begin(&l->stream, out,
                      out->format != TL_OUT_TABLE ? all
                      : l->named                  ? customers
                                                  : plain)) {
        (void)tl_fail(TL_ERR_IO, "give TMPDIR a folder with room",
                      "cannot keep the list in \"%s\": %s", tl_temp_dir(), strerror(errno));
        return TL_ERR_IO;
    }
    tl_db_each(book->db,
               "SELECT kind, due_on, case_id, number, customer, currency, owed_minor,"
               " days_past_due, stage, rule, leaf FROM work_today"
               " ORDER BY kind, due_on, owed_minor DESC, leaf",
               NULL, 0, &(struct tl_db_visitor){show_row, l});
    status = tl_db_status(book->db, &why);
    if (!tl_out_end(&l->stream) && status == TL_OK)
        status = tl_why_errno(&why, TL_ERR_IO, "cannot keep the list in \"%s\"", tl_temp_dir());
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read the book: %s", why.text);
    return status;
}

/* ---- for others to send ---- */

/* A table is a preview; CSV and JSON are the export. */
static enum tl_status export_list(const struct tl_call *call, struct tl_outgoing *wanted,
                                  struct tl_own_book *own)
{
    struct tl_outgoing_list *list;
    struct tl_why why = {0};
    enum tl_status status;

    wanted->preview = call->out.format == TL_OUT_TABLE;
    status = tl_outgoing_prepare(&list, wanted, own, &why);
    if (status == TL_OK)
        tl_outgoing_print(list, &call->out);
    if (status == TL_OK && !wanted->preview)
        status =
            (tl_emit_flush(stdout, NULL) == TL_OK)
                ? tl_outgoing_confirm(list, &why)
                : tl_why_set(&why, TL_ERR_IO, "standard output failed, so it is not given out");
    tl_outgoing_free(list);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot make the list of %s: %s", tl_way_names[wanted->way],
                      why.text);
    return status;
}

static int run_for(struct tl_call *call, const char *word)
{
    struct tl_outgoing wanted = {.again = tl_opt_given(&call->args, "again")};
    struct tl_own_book own;
    uint32_t way = 0;
    enum tl_status status = kinds_read(&call->args, &wanted.kinds);

    while (way < TL_WAYS && strcmp(tl_way_names[way], word) != 0)
        way++;
    if (way == TL_WAYS)
        return tl_fail(TL_ERR_USAGE, "--for letters, calls or mail", "nobody does '%s'", word);
    wanted.way = (enum tl_way)way;
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "limit", (struct tl_bounds){0, INT64_MAX}, INT64_MAX,
                                &wanted.limit);
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "deadline", (struct tl_bounds){1, 365}, 14,
                                &wanted.deadline_days);
    if (status == TL_OK)
        status = tl_own_book_read(&own, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = export_list(call, &wanted, &own);
    if (status == TL_OK)
        say_open_days(&own.book);
    tl_own_book_close(&own);
    return tl_status_exit(status);
}

static int run(struct tl_call *call)
{
    struct listing l = {.call = call, .limit = INT64_MAX};
    struct tl_own_book own;
    char closed_on[11];
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK && tl_opt_value(&call->args, "for") != NULL)
        return run_for(call, tl_opt_value(&call->args, "for"));
    if (status == TL_OK)
        status = kinds_read(&call->args, &l.wanted);
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "limit", (struct tl_bounds){0, INT64_MAX}, INT64_MAX,
                                &l.limit);
    if (status == TL_OK)
        status = tl_own_book_read(&own, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    tl_date_text(closed_on, own.book.closed_on);
    l.closed_on = closed_on;
    status = list(&l, &own.book);
    if (status == TL_OK && call->out.format == TL_OUT_TABLE && l.shown < l.count)
        tl_note("%" PRId64 " of %" PRId64 " shown; see --kind and --limit", l.shown, l.count);
    if (l.cut)
        tl_note("what ends with ... is whole with --csv and --json");
    tl_own_book_close(&own);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_work = {
    .name = "work",
    .usage = "[--kind KIND]...",
    .summary = "what is due today and was not done, by your own numbers",
    .more = "The list of what your policies ask of you, by kind, as of the last day that is over.\n"
            "What was done leaves it once it is on the ledger.  Whom nobody answered is to be\n"
            "called again the next day.  Cases that an agency has are in that agency's list.",
    .example = "tally work\ntally work --for calls --csv > calls.csv",
    .options = options,
    .run = run};
