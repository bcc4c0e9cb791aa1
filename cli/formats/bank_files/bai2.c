/* BAI2 cash management reports.  The file is read by fields, because a record may span lines (88)
 * and a line may hold several records. */
#include "reading.h"

#include "tl/basics.h"

#include "base/currency.h"

enum level { IN_NOTHING, IN_FILE, IN_GROUP, IN_ACCOUNT, LEVELS };

struct control {
    int64_t total;
    int64_t parts; /* groups of a file, accounts of a group */
    int64_t first_record;
};

struct bai2 {
    struct tl_bank_reading *r;
    struct tl_bytes text;   /* from the next line on */
    struct tl_bytes line;   /* what is left of this one */
    struct tl_bytes fields; /* what is left of this physical record */
    size_t lines;
    size_t width; /* of this physical record */
    bool has_field;
    int64_t records;
    int64_t full_width; /* as the header states it */
    enum level level;
    struct control control[LEVELS];
    int32_t as_of;
    uint32_t currency; /* of the group */
    const char *doubt; /* of the group */
};

bool tl_bai2_is(struct tl_bytes head)
{
    struct tl_bytes line;

    head = tl_bank_trim(head);
    line = tl_bank_next_line(&head);
    if (!tl_bank_begins(line, "01,"))
        return false;
    for (int i = 0; i < 3; i++)
        line = tl_bank_from(line, tl_bank_find(line, ",") + 1u);
    return tl_bank_digits(line) == 6 || tl_bank_begins(head, "02,");
}

/* ---- physical records ---- */

static int code_of(struct tl_bytes text)
{
    return text.len >= 3 && tl_is_one_of(text.ptr[2], ",:")
               ? (int)tl_bank_number(tl_bank_part(text, 0, 2))
               : -1;
}

static bool is_code(int code)
{
    return (code >= 1 && code <= 3) || code == 16 || code == 49 || code == 88 || code == 98 ||
           code == 99;
}

/* Whether a record begins behind the slash at `at`.  A text may hold "12/16,2025". */
static bool record_follows(struct tl_bytes line, size_t at, bool in_text)
{
    const struct tl_bytes next = tl_trimmed(tl_bank_from(line, at + 1u), " ", "");
    const struct tl_bytes field = tl_trimmed(tl_bank_part(next, 3, 24), "+-", "");
    const struct tl_bytes behind = tl_bank_from(field, tl_bank_digits(field));
    const int code = code_of(next);

    if (!is_code(code) || next.ptr[2] != ',')
        return false;
    if (!in_text)
        return true;
    if (code == 88)
        return next.ptr != line.ptr + at + 1u || !tl_is_digit(line.ptr[at - 1u]);
    return tl_bank_begins(behind, ",") &&
           (code == 49 || (code == 16 && tl_bank_digits(field) == 3));
}

/* The code of the next physical record; -1: a line without one; 0: the end. */
static int peek(struct bai2 *b)
{
    while (b->line.len == 0 && b->text.len > 0) {
        b->line = tl_trimmed(tl_bank_next_line(&b->text), " \t", "");
        b->lines++;
    }
    if (b->line.len == 0)
        return 0;
    return is_code(code_of(b->line)) ? code_of(b->line) : -1;
}

static void record_take(struct bai2 *b)
{
    const int code = peek(b);
    size_t end = code > 0 ? 3 : 1;

    while (end < b->line.len &&
           (b->line.ptr[end] != '/' ||
            !record_follows(b->line, end, code == 16 || code == 88 || code < 0)))
        end++;
    (void)tl_bank_text_fits(b->r, end);
    b->width = end;
    b->fields = tl_bank_from(tl_bank_part(b->line, 0, end + 1u), code > 0 ? 3 : 0);
    b->line = tl_trimmed(tl_bank_from(b->line, end + 1u), " ", "");
    b->records += code > 0;
    b->has_field = tl_bank_trim(b->fields).len > 0;
}

static bool has_more(struct bai2 *b)
{
    while (!b->has_field && peek(b) == 88)
        record_take(b);
    return b->has_field;
}

/* A slash ends a field only as the last character of its record. */
static struct tl_bytes field(struct bai2 *b)
{
    size_t comma;
    struct tl_bytes value;

    if (!has_more(b))
        return TL_BYTES_NONE;
    comma = tl_bank_find(b->fields, ",");
    value = tl_bank_trim(tl_bank_part(b->fields, 0, comma));
    if (comma == b->fields.len)
        value = tl_trimmed(value, "", "/ ");
    b->fields = tl_trimmed(tl_bank_from(b->fields, comma + 1u), " \t", "");
    b->has_field = b->fields.len > 0;
    return value;
}

/* A record of full width may end inside a word. */
static const char *text_take(struct bai2 *b)
{
    for (;;) {
        const struct tl_bytes piece = tl_trimmed(b->fields, "", " \t");
        const bool ended = piece.len > 0 && piece.ptr[piece.len - 1u] == '/';

        tl_bank_glue(b->r, ended ? tl_bank_part(piece, 0, piece.len - 1u) : b->fields);
        if (ended || (int64_t)b->width != b->full_width)
            tl_bank_join(b->r, "");
        if (peek(b) != 88 && peek(b) != -1)
            break;
        record_take(b);
    }
    b->has_field = false;
    return tl_bank_joined(b->r);
}

/* ---- values ---- */

/* Minor units with an optional sign; an empty field is 0. */
static int64_t number_of(struct bai2 *b, struct tl_bytes text, int64_t max)
{
    const bool negative = tl_bank_begins(text, "-");
    const struct tl_bytes digits =
        tl_trimmed(tl_bank_from(text, negative || tl_bank_begins(text, "+")), "0", "");
    const int64_t number = digits.len > 0 ? tl_bank_number(digits) : 0;

    if (number < 0 || number > max) {
        tl_bank_refuse(b->r, "\"%s\" is not a whole number, or is too large",
                       tl_bank_quoted(b->r, text));
        return 0;
    }
    return negative ? -number : number;
}

static int64_t amount_of(struct bai2 *b, struct tl_bytes text)
{
    const int64_t amount = number_of(b, text, TL_BANK_AMOUNT_MAX);

    tl_bank_sum(b->r, &b->control[IN_ACCOUNT].total, amount);
    return amount;
}

/* Passes the funds type and the fields that it adds.  Gives the value day. */
static int32_t funds_take(struct bai2 *b)
{
    const struct tl_bytes type = field(b);
    int32_t value_on = TL_DATE_NONE;
    int64_t more = 0;

    if (type.len > 1 || (type.len == 1 && !tl_is_one_of(type.ptr[0], "012SVDZ")))
        tl_bank_refuse(b->r, "\"%s\" is not a funds type", tl_bank_quoted(b->r, type));
    if (tl_bank_begins(type, "V")) {
        value_on = tl_bank_day(field(b));
        more = 1;
    } else if (tl_bank_begins(type, "S")) {
        more = 3;
    } else if (tl_bank_begins(type, "D")) {
        more = 2 * number_of(b, field(b), 1000);
    }
    for (; more > 0 && has_more(b); more--)
        (void)field(b);
    return value_on;
}

/* ---- records ---- */

static void level_enter(struct bai2 *b)
{
    b->control[b->level].parts++;
    b->level++;
    b->control[b->level] = (struct control){.first_record = b->records};
}

static void file_read(struct bai2 *b)
{
    level_enter(b);
    for (int i = 0; i < 5; i++)
        (void)field(b);
    b->full_width = tl_bank_number(field(b));
    b->full_width = b->full_width > 0 ? b->full_width : 80;
}

static void group_read(struct bai2 *b)
{
    struct tl_bytes status;
    struct tl_bytes currency;

    level_enter(b);
    (void)field(b);
    (void)field(b);
    status = field(b);
    b->as_of = tl_bank_day(field(b));
    (void)field(b);
    currency = field(b);
    b->currency = currency.len > 0 ? tl_bank_currency(b->r, currency) : TL_USD;
    b->doubt = status.len == 0 || tl_bank_number(status) == 1
                   ? ""
                   : "the bank marks its group as a deletion, a correction or a test";
    if (b->as_of == TL_DATE_NONE)
        tl_bank_refuse(b->r, "the group has no as-of date that can be read");
}

static void account_read(struct bai2 *b)
{
    struct tl_bank_statement *statement = tl_bank_statement_open(b->r);
    struct tl_bytes currency;

    level_enter(b);
    statement->account = tl_bank_account(b->r, field(b));
    currency = field(b);
    statement->currency = currency.len > 0 ? tl_bank_currency(b->r, currency) : b->currency;
    statement->from_on = statement->to_on = b->as_of;
    while (has_more(b) && b->r->status == TL_OK) {
        const int64_t type = tl_bank_number(field(b));
        struct tl_bytes text;
        int64_t amount;

        if (type < 0 && !b->has_field) /* one comma too many before the slash */
            continue;
        text = field(b);
        amount = amount_of(b, text);
        if (type == 10 && text.len > 0) {
            statement->has_opening = true;
            statement->opening_minor = amount;
        } else if (type == 15 && text.len > 0) {
            statement->has_closing = true;
            statement->closing_minor = amount;
        }
        (void)field(b);
        (void)funds_take(b);
    }
}

/* Gives the bank's word for the type, where its code has one that matters. */
static const char *type_read(struct tl_bank_line *line, const char *code)
{
    if (tl_bank_among(code, "168|252|255|257|258|266|468|552|555|557|558|566"))
        line->kind = TL_LINE_RETURN;
    if (tl_bank_among(code, "115|116|175|255|395|474|475|555"))
        line->method = TL_PAY_CHECK;
    else if (tl_bank_among(code, "142|145|165|169|191|195|201|206|208|447|495|506|508"))
        line->method = TL_PAY_TRANSFER;
    else if (tl_bank_among(code, "451|455|468|557"))
        line->method = TL_PAY_DIRECT_DEBIT;
    return tl_bank_among(code, "564|567|661|698") ? "fee" : "";
}

static void entry_read(struct bai2 *b)
{
    struct tl_bank_reading *r = b->r;
    struct tl_bank_line line = tl_bank_line_blank(r);
    const struct tl_bytes code = field(b);
    const int64_t type = code.len == 3 ? tl_bank_number(code) : -1;
    const struct tl_bytes text = field(b);
    const int64_t amount = amount_of(b, text);
    const char *word = type_read(&line, tl_bank_quoted(r, code));

    if (type < 0 || (text.len == 0 && type != 890))
        tl_bank_refuse(r, "the entry lacks its type code or its amount");
    line.amount_minor = (type >= 400 && type < 700) || type >= 960 ? -amount : amount;
    line.booked_on = b->as_of;
    line.value_on = funds_take(b);
    line.bank_ref = tl_bank_text(r, field(b));
    line.our_ref = tl_bank_text(r, field(b));
    line.text = text_take(b);
    line.doubt = b->doubt;
    if (type < 100 || type >= 700)
        line.doubt = "its type code is not one of the standard credits and debits";
    else if (amount < 0)
        line.doubt = "its amount has a minus, which BAI2 does not allow";
    else if (type == 694 || type == 695)
        line.doubt = "its type code says that the bank has reversed or corrected a deposit";
    if (line.method == TL_PAY_CHECK && type > 116 && tl_bank_number(tl_bytes_str(line.our_ref)) > 0)
        line.check = line.our_ref;
    tl_bank_meaning(r, &line, word);
    if (type == 890 && amount == 0) /* information without money */
        tl_bank_not_booked(r, line.currency);
    else
        tl_bank_line_add(r, line);
}

static void control_check(struct bai2 *b, const char *what, int64_t stated, int64_t found)
{
    static const char *const levels[LEVELS] = {"", "file", "group", "account"};

    tl_bank_checked(&b->r->file->controls, stated == found);
    if (stated != found)
        tl_bank_refuse(b->r,
                       "the %s's control %s is %" PRId64 ", but its records give %" PRId64
                       "; the file was changed or damaged, so get it again",
                       levels[b->level], what, stated, found);
}

static void trailer_read(struct bai2 *b)
{
    const struct control *control = &b->control[b->level];
    int64_t records;

    control_check(b, "total", number_of(b, field(b), TL_BANK_SUM_MAX), control->total);
    if (b->level == IN_ACCOUNT)
        tl_bank_statement_close(b->r);
    else
        control_check(b, b->level == IN_FILE ? "count of groups" : "count of accounts",
                      number_of(b, field(b), TL_BANK_SUM_MAX), control->parts);
    records = number_of(b, field(b), TL_BANK_SUM_MAX);
    control_check(b, "count of records", records, b->records - control->first_record + 1);
    b->level--;
    if (b->level != IN_NOTHING)
        tl_bank_sum(b->r, &b->control[b->level].total, control->total);
}

static void record_read(struct bai2 *b, int code)
{
    static const struct {
        int code;
        enum level level;
        void (*read)(struct bai2 *b);
    } records[] = {{1, IN_NOTHING, file_read},     {2, IN_FILE, group_read},
                   {3, IN_GROUP, account_read},    {16, IN_ACCOUNT, entry_read},
                   {49, IN_ACCOUNT, trailer_read}, {98, IN_GROUP, trailer_read},
                   {99, IN_FILE, trailer_read}};

    b->r->at = b->lines;
    record_take(b);
    for (size_t i = 0; i < TL_COUNT(records); i++)
        if (records[i].code == code && records[i].level == b->level) {
            records[i].read(b);
            return;
        }
    if (code < 0)
        tl_bank_refuse(b->r, "this is not a BAI2 record");
    else if (code != 88)
        tl_bank_refuse(b->r, "record %02d is out of place, so a record before it is missing", code);
}

void tl_bai2_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct bai2 b = {.r = r, .text = text};

    while (r->status == TL_OK && peek(&b) != 0)
        record_read(&b, peek(&b));
    if (b.level != IN_NOTHING)
        tl_bank_refuse(r, "the file ends without its trailer (99), so it is cut off; get it again");
    if (r->file->statements == 0) { /* a day without activity */
        (void)tl_bank_statement_open(r);
        tl_bank_statement_close(r);
    }
}
