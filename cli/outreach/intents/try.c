/* Shows what the recognizer makes of each message in a table. */
#include "private.h"
#include "ruling.h"

#include "base/mem.h"
#include "intake/column.h"
#include "intake/table.h"
#include "result/emit.h"

#include "tl/codec.h"
#include "tl/entry.h"

static const struct tl_column columns[] = {
    TL_COLUMN("text", "text", TEXT, .personal = true),
    TL_COLUMN("intents", "intents", TEXT),
    TL_COLUMN("handed_over", "handed over", FLAG),
    TL_COLUMN("acts", "acts", TEXT),
    TL_COLUMN("invoices", "invoices", TEXT),
    TL_COLUMN("amount", "amount", TEXT),
    TL_COLUMN("date", "date", DATE),
    TL_COLUMN("email", "email", TEXT, .personal = true),
    TL_COLUMN("reply", "reply", TEXT),
    TL_COLUMN("agreed", "agreed", TEXT),
    TL_COLUMN("protected", "protected", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("language", "language", WORD, .in = TL_IN_JSON),
    TL_COLUMN("amount_cents", "amount", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("day", "day", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_intents_try_shape = {
    "assistant.try", "Messages", {{.list = true, .columns = columns}}};

struct intent_reader {
    struct tl_json *texts;
    struct tl_json *talks; /* the name of each text's conversation, if there is such a column */
    int talk_at;
    size_t columns; /* 0: the header has not come */
    size_t text_at;
    size_t bytes;
    const struct tl_table_found *found;
    struct tl_why *why;
};

static enum tl_status take_header(struct intent_reader *r, const struct tl_csv_row *row)
{
    const int at = tl_column_find(row, tl_bytes_str("text"));

    if (at < 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "it needs exactly one column named 'text', above the messages");
    r->columns = row->count;
    r->text_at = (size_t)at;
    r->talk_at = tl_column_find(row, tl_bytes_str("talk"));
    return TL_OK;
}

static enum tl_status take_text(struct intent_reader *r, size_t line, struct tl_bytes text)
{
    r->bytes += text.len;
    if (r->bytes > TL_INTENTS_FILE_MAX)
        return tl_why_set(r->why, TL_ERR_LIMIT, "it has more than %u MiB of text; split it",
                          TL_INTENTS_FILE_MAX >> 20);
    if (text.len > 0 && memchr(text.ptr, '\0', text.len) != NULL)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: the text has a zero byte", line);
    tl_json_add(r->texts, tl_json_text(text));
    return TL_OK;
}

static enum tl_status take_row(void *context, const struct tl_csv_row *row)
{
    struct intent_reader *r = context;

    if (row->line < r->found->header_line)
        return TL_OK;
    if (r->columns == 0)
        return take_header(r, row);
    /* Under a lone heading, a comma that nobody quoted is part of the message. */
    if (r->columns == 1 && row->count > 1)
        return take_text(r, row->line, row->raw);
    if (row->count > r->columns || row->count <= r->text_at)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu has %zu cells and the header has %zu; put a text with commas "
                          "in double quotes",
                          row->line, row->count, r->columns);
    if (r->talk_at >= 0)
        tl_json_add(r->talks, tl_json_text((size_t)r->talk_at < row->count ? row->field[r->talk_at]
                                                                           : tl_bytes_str("")));
    return take_text(r, row->line, row->field[r->text_at]);
}

static enum tl_status take_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct intent_reader *r = context;

    /* So is a quotation mark in a line that does not begin with one. */
    if (r->columns == 1 && reason != tl_csv_too_long && reason != tl_csv_too_wide &&
        row->raw.len > 0 && row->raw.ptr[0] != '"' && memchr(row->raw.ptr, '"', row->raw.len) &&
        tl_utf8_ok(row->raw))
        return take_text(r, row->line, row->raw);
    return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: %s", row->line, reason);
}

static struct tl_json *day_of(const struct tl_named_day *day)
{
    static const char *const keys[] = {[TL_NAMED_IN_DAYS] = "in_days",
                                       [TL_NAMED_WEEKDAY] = "weekday",
                                       [TL_NAMED_DAY_OF_MONTH] = "day_of_month"};
    struct tl_json *out = tl_json_object();

    tl_json_set_int(out, keys[day->kind], day->number);
    if (day->month > 0)
        tl_json_set_int(out, "month", day->month);
    return out;
}

/* What all messages of the file have in common. */
struct setting {
    const struct tl_intents_file *file;
    struct tl_recognizer *recognizer;
    char *numbers; /* that the debts borrow */
    struct tl_open_debt debt[TL_MENTIONS_DEBTS_MAX];
    size_t debts;
    struct tl_business_tables *business; /* NULL: the writers are consumers */
    struct tl_trial_talks talks;
    const char *talk; /* of the row at hand */
};

/* Cuts "NUMBER=AMOUNT" in place.  The amount is optional. */
static bool read_invoice(struct tl_open_debt *out, char *item)
{
    char *amount = strchr(item, '=');
    struct tl_reply_figure figure;

    *out = (struct tl_open_debt){.number = item, .asked = true};
    if (amount == NULL)
        return item[0] != '\0';
    *amount++ = '\0';
    figure = tl_figure_number(tl_bytes_str(amount));
    out->owed_cents = figure.hundredths;
    return item[0] != '\0' && figure.hundredths > 0 && figure.len == strlen(amount);
}

static enum tl_status read_invoices(struct setting *s, struct tl_why *why)
{
    const char *given = s->file->invoices;

    s->numbers = given != NULL ? tl_mem_copy(given, strlen(given)) : NULL;
    for (char *item = s->numbers, *next; item != NULL; item = next) {
        next = strchr(item, ',');
        if (next != NULL)
            *next++ = '\0';
        /* The rest of "1,200.00" would pass for another invoice. */
        if (s->debts == TL_MENTIONS_DEBTS_MAX ||
            (strchr(item, '=') != NULL) != (strchr(given, '=') != NULL) ||
            !read_invoice(&s->debt[s->debts++], item + strspn(item, " ")))
            return tl_why_field(why, TL_ERR_USAGE, "invoices",
                                "write up to %u invoices as 5001=1200.00,5002=340.50, or all "
                                "without amounts",
                                TL_MENTIONS_DEBTS_MAX);
    }
    return TL_OK;
}

/* Empty if the message is about all of them, or does not tell. */
static struct tl_json *invoices_of(const struct setting *s, const bool *chosen)
{
    const size_t cap = s->debts > 0 ? strlen(s->file->invoices) + 1u : 1u;
    char *text = tl_mem_new(cap, 1);
    struct tl_json *list;
    size_t count = 0;
    size_t len = 0;

    for (size_t i = 0; i < s->debts; i++)
        if (chosen[i])
            len += (size_t)snprintf(text + len, cap - len, "%s%s", count++ > 0 ? ";" : "",
                                    s->debt[i].number);
    list = tl_json_str(count < s->debts ? text : "");
    tl_mem_free(text);
    return list;
}

static void set_business(struct tl_json *row, const struct setting *s,
                         const struct tl_intents *intents, const struct tl_ruling *ruling)
{
    const struct tl_business_request request = {.tables = s->business,
                                                .recognizer = s->recognizer,
                                                .intents = intents,
                                                .ruling = ruling,
                                                .text = tl_json_get_str(row, "text"),
                                                .quotes_known = true,
                                                .debts = {s->debt, s->debts},
                                                .today = s->file->today};
    struct tl_invoice_set invoices;

    if (tl_business_try(row, &request, &invoices))
        tl_json_set(row, "invoices", invoices_of(s, invoices.has));
}

static void set_ruling(struct tl_json *row, struct setting *s, const struct tl_intents *intents)
{
    const struct tl_ruling ruling =
        tl_ruling_of(&(struct tl_ruling_request){.recognizer = s->recognizer,
                                                 .intents = intents,
                                                 .text = tl_json_get_str(row, "text"),
                                                 .business = s->file->business,
                                                 .debts = {s->debt, s->debts}});
    const bool disputes =
        ((ruling.acts | ruling.suggested) & (TL_INTENTS_OF(DISPUTE) | TL_INTENTS_OF(PROOF))) != 0;
    const int32_t day = tl_intents_date(intents, s->file->today);
    char text[TL_INTENTS_WORDS];

    tl_json_set_str(row, "acts", tl_intents_words(text, ruling.acts));
    tl_json_set(row, "invoices", invoices_of(s, disputes ? ruling.disputed : ruling.meant));
    TL_FORMAT(text, "%" PRId64 ".%02" PRId64, intents->amount_cents / 100,
              intents->amount_cents % 100);
    if (intents->amount_cents > 0)
        tl_json_set_str(row, "amount", text);
    tl_date_text(text, day);
    if (day != TL_DATE_NONE)
        tl_json_set_str(row, "date", text);
    if (s->business != NULL)
        set_business(row, s, intents, &ruling);
    if (s->talks.owed_minor > 0)
        tl_trial_talks_step(&s->talks, s->talk != NULL ? s->talk : "",
                            (struct tl_talk_turn){.text = tl_json_get_str(row, "text"),
                                                  .intents = intents,
                                                  .said = ruling.said,
                                                  .today = s->file->today},
                            row);
}

static struct tl_json *row_of(struct setting *s, const struct tl_json *text)
{
    const struct tl_intents intents = tl_intents_read(s->recognizer, NULL, tl_json_chars(text));
    char words[TL_INTENTS_WORDS];
    struct tl_json *row = TL_OBJECT(TL_TREE("text", tl_json_keep(text)),
                                    TL_STR("intents", tl_intents_words(words, intents.found)),
                                    TL_BOOL("handed_over", !intents.understood));

    set_ruling(row, s, &intents);
    tl_json_set_bool(row, "protected", intents.is_protected);
    tl_json_set_filled(row, "language", intents.language);
    if (intents.amount_cents > 0)
        tl_json_set_int(row, "amount_cents", intents.amount_cents);
    if (intents.day.kind != TL_NAMED_NONE)
        tl_json_set(row, "day", day_of(&intents.day));
    return row;
}

static enum tl_status read_balance(struct setting *s, struct tl_why *why)
{
    const char *given = s->file->balance;

    if (given != NULL && s->file->business)
        return tl_why_field(why, TL_ERR_USAGE, "balance",
                            "only a consumer's debt has conversations");
    if (given != NULL && !tl_offers_amount(given, 840, &s->talks.owed_minor))
        return tl_why_field(why, TL_ERR_USAGE, "balance",
                            "write the balance in dollars, as 900.00");
    return TL_OK;
}

static enum tl_status emit(const struct tl_intents_file *file, const struct intent_reader *r,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct setting s = {.file = file,
                        .recognizer = tl_recognizer_new(),
                        .business = file->business ? tl_business_tables_new() : NULL};
    enum tl_status status = read_invoices(&s, why);

    if (status == TL_OK)
        status = read_balance(&s, why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_intents_try_shape, why);
    for (size_t i = 0; i < tl_json_count(r->texts) && status == TL_OK; i++) {
        s.talk = tl_json_chars(tl_json_at(r->talks, i));
        status = tl_emit_row(sink, 0, row_of(&s, tl_json_at(r->texts, i)), why);
    }
    tl_trial_talks_fini(&s.talks);
    tl_business_tables_free(s.business);
    tl_recognizer_free(s.recognizer);
    tl_mem_free(s.numbers);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_intents_try(const struct tl_intents_file *file, struct tl_sink *sink,
                              struct tl_why *why)
{
    const char *names[] = {"text", NULL};
    const struct tl_table_wants wants = {.sheet = file->sheet,
                                         .lines_max = TL_INTENTS_ROWS_MAX,
                                         .whole = true,
                                         .wordless = true,
                                         .listener = file->listener,
                                         .names = tl_table_names_any,
                                         .context = names};
    struct tl_table_found found;
    struct tl_why cause = {0};
    struct intent_reader r = {
        .texts = tl_json_array(), .talks = tl_json_array(), .found = &found, .why = &cause};
    enum tl_status status = tl_table_read(
        file->path, &wants, &(struct tl_csv_sink){take_row, take_bad, &r}, &found, &cause);

    if (status == TL_OK && r.columns == 0)
        status = tl_why_set(&cause, TL_ERR_ENCODING, "it is empty");
    if (status == TL_OK && file->sheet != NULL && found.sheet[0] == '\0')
        status = tl_why_field(why, TL_ERR_USAGE, "sheet", "'%s' is text, and has no sheet '%s'",
                              file->path, file->sheet);
    else if (status == TL_OK)
        status = emit(file, &r, sink, why);
    else
        (void)tl_why_set(why, status, "cannot read '%s': %s", file->path,
                         cause.text[0] != '\0' ? cause.text : tl_status_text(status));
    tl_json_free(r.texts);
    tl_json_free(r.talks);
    return status;
}
