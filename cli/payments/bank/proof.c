/* Accounts for every credit of a run, and describes the run. */
#include "advice.h"
#include "private.h"

#include "base/mem.h"
#include "result/emit.h"

static const struct tl_column files[] = {TL_COLUMN("file", "file", TEXT, .rank = 1),
                                         TL_COLUMN("format", "format", WORD, .rank = 3),
                                         TL_COLUMN("outcome", "outcome", WORD, .rank = 2),
                                         TL_COLUMN("balances", "balances", WORD, .rank = 4),
                                         TL_COLUMN("controls", "control totals", WORD, .rank = 5),
                                         TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA),
                                         TL_COLUMN_END};
#define SUM(key, title) TL_COLUMN(key, title, MONEY)
static const struct tl_column totals[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                          TL_COLUMN("booked", "booked entries", NUMBER),
                                          TL_COLUMN("not_booked", "pending entries", NUMBER),
                                          SUM("credits_minor", "credits"),
                                          SUM("debits_minor", "debits"),
                                          SUM("posted_minor", "posted"),
                                          SUM("waiting_minor", "waiting"),
                                          SUM("set_aside_minor", "set aside"),
                                          SUM("known_minor", "known before"),
                                          SUM("held_minor", "held"),
                                          SUM("returned_minor", "payments returned"),
                                          SUM("from_inbox_minor", "posted from the inbox"),
                                          TL_COLUMN_END};
static const struct tl_column proof[] = {
    TL_COLUMN("what", "", TEXT), TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    SUM("amount_minor", "amount"), TL_COLUMN_END};

enum { FILES, ENTRIES, TOTALS, PROOF, ADVICE };
const struct tl_shape tl_bank_shape = {
    "bank",
    "Bank files",
    {[FILES] = {"files", .list = true, .in = TL_IN_TABLE | TL_IN_JSON, .columns = files},
     [ENTRIES] = {"entries", .list = true, .columns = tl_bank_entry_columns},
     [TOTALS] = {"totals", .list = true, .in = TL_IN_JSON, .columns = totals},
     [PROOF] = {"proof", .empty = "No entries.", .list = true, .in = TL_IN_TABLE, .columns = proof},
     [ADVICE] = {"advice", .list = true, .in = TL_IN_TABLE | TL_IN_JSON,
                 .columns = tl_advice_columns}}};

/* The first five are the parts of the credits. */
enum { POSTED, WAITING, ASIDE, KNOWN, HELD, RETURNED, FROM_INBOX, PARTS };

struct sum {
    struct tl_bank_total total;
    int64_t part[PARTS];
};

struct sums {
    struct sum *sum;
    size_t count;
    size_t cap;
};

static struct sum *sum_of(struct sums *s, uint32_t currency)
{
    for (size_t i = 0; i < s->count; i++)
        if (s->sum[i].total.currency == currency)
            return &s->sum[i];
    s->sum = tl_mem_grow(s->sum, &s->cap, s->count + 1u, sizeof *s->sum);
    s->sum[s->count] = (struct sum){.total = {.currency = currency}};
    return &s->sum[s->count++];
}

static void add_file(struct sums *s, const struct tl_bank_input *input)
{
    const struct tl_bank_file *file = &input->file;
    const bool held = input->held != NULL && !input->accepted;

    for (size_t i = 0; i < file->totals; i++) {
        const struct tl_bank_total *total = &file->total[i];
        struct sum *sum = sum_of(s, total->currency);

        sum->total.booked += total->booked;
        sum->total.not_booked += total->not_booked;
        sum->total.credits_minor += total->credits_minor;
        sum->total.debits_minor += total->debits_minor;
        sum->part[HELD] += held ? total->credits_minor : 0;
        sum->part[KNOWN] += input->known_minor != NULL ? input->known_minor[i] : 0;
    }
    for (size_t i = 0; i < file->lines && !held; i++)
        if (file->line[i].kind == TL_LINE_ORDER && file->line[i].amount_minor > 0)
            sum_of(s, file->line[i].currency)->part[ASIDE] += file->line[i].amount_minor;
}

static int part_of(const struct tl_bank_item *item)
{
    if (item->state == TL_ITEM_RECORDED || (item->was == TL_ITEM_POSTED && !item->reposted))
        return KNOWN;
    if (item->state == TL_ITEM_POSTING || item->state == TL_ITEM_POSTED)
        return POSTED;
    return item->state == TL_ITEM_WAITING ? WAITING : ASIDE;
}

static void add_item(struct sums *s, const struct tl_bank_item *item)
{
    const struct tl_bank_line *line = &item->line;
    const int part = part_of(item);

    if (item->reposted && tl_bank_line_is_credit(line)) /* its file counted it there */
        sum_of(s, line->currency)->part[KNOWN] -= line->amount_minor;
    if ((!item->stored || item->reposted) && item->seen && tl_bank_line_is_credit(line))
        sum_of(s, line->currency)->part[part] += line->amount_minor;
    if (part != POSTED || !tl_item_is_news(item) || tl_item_is_refund(item))
        return;
    if (line->amount_minor < 0)
        sum_of(s, line->currency)->part[RETURNED] += tl_choice_sum(&item->chosen);
    else if ((item->stored || (!item->seen && line->detail > 1)) && !item->reposted)
        sum_of(s, line->currency)->part[FROM_INBOX] += tl_choice_sum(&item->chosen);
}

static struct sums sums_of(const struct tl_bank_run *run)
{
    struct sums s = {.count = 0};

    for (size_t i = 0; i < run->inputs; i++)
        add_file(&s, &run->input[i]);
    for (size_t i = 0; i < run->b.all.count; i++)
        add_item(&s, run->b.all.item[i]);
    return s;
}

static bool shares_add_up(const struct tl_bank_item *item)
{
    return item->state != TL_ITEM_POSTING || item->was == TL_ITEM_POSTING ||
           item->was == TL_ITEM_POSTED || item->line.amount_minor < 0 ||
           tl_choice_sum(&item->chosen) == tl_bank_line_gross(&item->line) ||
           tl_choice_sum(&item->chosen) == item->line.amount_minor + item->chosen.fee_minor;
}

enum tl_status tl_bank_run_prove(const struct tl_bank_run *run, struct tl_why *why)
{
    const struct sums s = sums_of(run);
    bool holds = true;

    for (size_t i = 0; i < s.count; i++) {
        int64_t rest = s.sum[i].total.credits_minor;

        for (int part = POSTED; part <= HELD; part++)
            rest -= s.sum[i].part[part];
        holds = holds && rest == 0;
    }
    for (size_t i = 0; i < run->b.all.count; i++)
        holds = holds && shares_add_up(run->b.all.item[i]);
    tl_mem_free(s.sum);
    return holds ? TL_OK
                 : tl_why_set(why, TL_ERR_CORRUPT,
                              "the credits of the files are not the sum of their entries, so "
                              "nothing was posted; please report this with the file's format");
}

/* ---- rows ---- */

static struct tl_json *file_row(const struct tl_bank_input *input)
{
    static const char *const checks[] = {"none", "agree", "differ"};
    const char *outcome = input->accepted ? "accepted" : "held";

    return TL_OBJECT(TL_BYTES("file", tl_bytes_str(input->path)),
                     TL_STR("format", tl_bank_format_name(input->file.format)),
                     TL_STR("outcome", input->held == NULL ? "taken" : outcome),
                     TL_STR("balances", checks[input->file.balances]),
                     TL_STR("controls", checks[input->file.controls]),
                     TL_STR("reason", input->held != NULL ? input->held : ""));
}

/* The columns of the parts follow those of the totals. */
#define FIRST_PART 5

static struct tl_json *total_row(const struct sum *sum, bool matched)
{
    struct tl_json *row = TL_OBJECT(TL_INT("currency", sum->total.currency));

    TL_SET(row, TL_INT("booked", (int64_t)sum->total.booked),
           TL_INT("not_booked", (int64_t)sum->total.not_booked),
           TL_INT("credits_minor", sum->total.credits_minor),
           TL_INT("debits_minor", sum->total.debits_minor));
    for (int part = POSTED; part < PARTS && matched; part++)
        tl_json_set_int(row, totals[FIRST_PART + part].key, sum->part[part]);
    return row;
}

static void proof_add(struct tl_json *rows, const struct sum *sum, const char *what, int64_t minor)
{
    struct tl_json *row = TL_OBJECT(TL_INT("currency", sum->total.currency));

    tl_json_set_str(row, "what", what);
    tl_json_set_int(row, "amount_minor", minor);
    tl_json_add(rows, row);
}

static void proof_rows(struct tl_json *rows, const struct sum *sum, const struct tl_bank_run *run)
{
    static const char *const words[PARTS] = {
        "= posted", "+ waiting",         "+ set aside",          "+ known before",
        "+ held",   "Payments returned", "Posted from the inbox"};

    if (run->inputs > 0)
        proof_add(rows, sum, "Credits", sum->total.credits_minor);
    for (int part = POSTED; part < PARTS && run->matched; part++)
        if (sum->part[part] != 0 || (part < HELD && run->inputs > 0))
            proof_add(rows, sum, words[part], sum->part[part]);
    if (sum->total.debits_minor != 0)
        proof_add(rows, sum, "Debits", sum->total.debits_minor);
}

static enum tl_status entries_show(const struct tl_bank_run *run, struct tl_sink *sink,
                                   struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < run->b.all.count && status == TL_OK; i++) {
        struct tl_bank_item shown = *run->b.all.item[i];

        if (!tl_item_is_news(&shown))
            continue;
        if (shown.state == TL_ITEM_POSTING) /* a dry run */
            shown.state = TL_ITEM_POSTED;
        status = tl_emit_row(sink, ENTRIES, tl_bank_session_row(&run->b, &shown), why);
    }
    return status;
}

enum tl_status tl_bank_run_show(const struct tl_bank_run *run, struct tl_sink *sink,
                                struct tl_why *why)
{
    const struct sums s = sums_of(run);
    struct tl_json *rows = tl_json_array();
    enum tl_status status = tl_emit_begin(sink, &tl_bank_shape, why);

    for (size_t i = 0; i < run->inputs && status == TL_OK; i++)
        status = tl_emit_row(sink, FILES, file_row(&run->input[i]), why);
    if (status == TL_OK)
        status = entries_show(run, sink, why);
    for (size_t i = 0; i < s.count && status == TL_OK; i++) {
        status = tl_emit_row(sink, TOTALS, total_row(&s.sum[i], run->matched), why);
        proof_rows(rows, &s.sum[i], run);
    }
    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK; i++)
        status = tl_emit_row(sink, PROOF, tl_json_keep(tl_json_at(rows, i)), why);
    for (const struct tl_bank_input *in = run->input;
         run->inputs > 0 && in < run->input + run->inputs; in++)
        for (size_t i = 0; i < in->file.advices && status == TL_OK; i++)
            status = tl_emit_row(sink, ADVICE,
                                 tl_advice_row(&run->b, &in->file.advice[i],
                                               in->advice != NULL ? in->advice[i] : NULL),
                                 why);
    tl_json_free(rows);
    tl_mem_free(s.sum);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}
