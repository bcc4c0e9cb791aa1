/* Writes the report `payments` as a bank statement that QuickBooks Online or Xero imports.
 *
 * Both take one currency, signed decimal amounts and no line of zero, so a fee is a line of its
 * own, and a write-off is none. */
#include "report.h"

#include "base/latin.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "base/words.h"
#include "records/books_reading.h"
#include "result/currency_codes.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/months.h"

#define TEXT_MAX   255u /* bytes of a cell; 999 such lines are below QuickBooks' 350 KB */
#define CURRENCIES 1000u

static const char *const accounting_words[] = {"quickbooks", "xero"};
const struct tl_names tl_accounting_words = {accounting_words, 2};

#define CELL(KEY) TL_COLUMN(KEY, KEY, TEXT)
static const struct tl_column quickbooks[] = {CELL("Date"), CELL("Description"), CELL("Amount"),
                                              TL_COLUMN_END};
static const struct tl_column xero[] = {
    CELL("*Date"),     CELL("*Amount"),      CELL("Payee"), CELL("Description"),
    CELL("Reference"), CELL("Check Number"), TL_COLUMN_END};
static const struct layout {
    struct tl_shape shape;
    size_t lines; /* one less than the limit, in case that counts the heading */
} layouts[] = {
    [TL_ACCOUNTING_QUICKBOOKS] = {TL_REPORT_SHAPE("quickbooks", "QuickBooks", quickbooks), 999},
    [TL_ACCOUNTING_XERO] = {TL_REPORT_SHAPE("xero", "Xero", xero), 99999}};

/* ---- which files a period needs ---- */

static size_t currency_of(const struct tl_json *row)
{
    const struct tl_currency *found = tl_currency_numbered(tl_json_get_int(row, "currency"));

    return found != NULL ? found->number % CURRENCIES : 0;
}

void tl_payments_lines_add(struct tl_payments_lines *lines, const struct tl_json *row)
{
    lines->of[currency_of(row)] += (tl_json_get_int(row, "gross_minor") != 0 ? 1u : 0u) +
                                   (tl_json_get_int(row, "fee_minor") != 0 ? 1u : 0u);
}

static size_t parts_of(size_t lines, enum tl_accounting accounting)
{
    return (lines + layouts[accounting].lines - 1u) / layouts[accounting].lines;
}

struct tl_json *tl_payments_files(const struct tl_payments_lines *lines,
                                  enum tl_accounting accounting)
{
    struct tl_json *files = tl_json_array();

    for (uint16_t currency = 1; currency < CURRENCIES; currency++) {
        for (size_t part = 1; part <= parts_of(lines->of[currency], accounting); part++) {
            struct tl_json *file = tl_json_object();

            tl_json_set_int(file, "currency", currency);
            tl_json_set_int(file, "part", (int64_t)part);
            tl_json_set_int(file, "parts", (int64_t)parts_of(lines->of[currency], accounting));
            tl_json_add(files, file);
        }
    }
    return files;
}

/* ---- lines ---- */

/* QuickBooks takes only English text.  False: the character does not fit. */
static bool add_plain(struct tl_buf *out, uint32_t character)
{
    const uint32_t base = tl_word_base(character);
    const char letter[] = {base >= ' ' && base <= '~' ? (char)base : '?', '\0'};
    const char *text = tl_latin_spelling(character) != NULL ? tl_latin_spelling(character) : letter;

    if (out->len + strlen(text) > TEXT_MAX)
        return false;
    if (tl_word_letter(character) != TL_LETTER_MARK)
        tl_buf_put(out, text, strlen(text));
    return true;
}

static void set_plain(struct tl_json *line, const char *key, const char *text)
{
    uint8_t room[TEXT_MAX];
    struct tl_buf out = tl_buf(room, sizeof room);

    for (struct tl_bytes rest = tl_bytes_str(text); rest.len != 0;)
        if (!add_plain(&out, tl_word_next(&rest)))
            break;
    tl_json_set(line, key, tl_json_text(tl_bytes(out.ptr, out.len)));
}

/* It cuts between characters. */
static void set_short(struct tl_json *line, const char *key, const char *text)
{
    size_t len = strnlen(text, TEXT_MAX);

    while (len > 0 && ((uint8_t)text[len] & 0xc0u) == 0x80u)
        len--;
    tl_json_set(line, key, tl_json_text(tl_bytes(text, len)));
}

static const char *payer_of(const struct tl_json *row)
{
    return tl_json_get_str(row, tl_json_get_chars(row, "name") != NULL ? "name" : "customer");
}

/* It begins with a word, because QuickBooks refuses a description that is a number. */
static void describe(char *out, size_t cap, const struct tl_json *row, bool fee, bool with_payer)
{
    const bool late = !tl_json_has_str(row, "dated", tl_json_get_str(row, "day"));
    const char *const parts[][2] = {{"", fee ? "fee" : tl_json_get_str(row, "kind")},
                                    {" of ", fee ? "" : tl_json_get_str(row, "corrects")},
                                    {" ", tl_json_get_str(row, "invoice")},
                                    {" ", with_payer ? payer_of(row) : ""},
                                    {" dated ", late ? tl_json_get_str(row, "dated") : ""},
                                    {" ref ", tl_json_get_str(row, "reference")},
                                    {" deposit ", tl_json_get_str(row, "deposit")}};

    out[0] = '\0';
    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (parts[i][1][0] != '\0')
            tl_shorten_more(out, cap, "%s%s", parts[i][0], parts[i][1]);
}

static struct tl_json *line_of(const struct tl_payments_file_request *request,
                               const struct tl_json *row, bool fee, int64_t minor)
{
    const bool is_xero = request->accounting == TL_ACCOUNTING_XERO;
    const char *day = tl_json_get_str(row, "day");
    struct tl_json *line = tl_json_object();
    char date[16];
    char words[4u * TEXT_MAX];

    TL_FORMAT(date, "%.2s/%.2s/%.4s", day + (request->day_first ? 8 : 5),
              day + (request->day_first ? 5 : 8), day);
    describe(words, sizeof words, row, fee, !is_xero);
    tl_json_set_str(line, is_xero ? "*Date" : "Date", date);
    tl_json_set_str(line, is_xero ? "*Amount" : "Amount",
                    TL_MONEY(minor, (int64_t)currency_of(row), TL_MONEY_PLAIN));
    (is_xero ? set_short : set_plain)(line, "Description", words);
    if (is_xero && !fee) {
        set_short(line, "Payee", payer_of(row));
        set_short(line, "Reference", tl_json_get_str(row, "invoice"));
        if (tl_json_has_str(row, "method", "check"))
            set_short(line, "Check Number", tl_json_get_str(row, "reference"));
    }
    return line;
}

/* ---- the file ---- */

/* A sink for the report.  It keeps only the lines of the file that was asked for. */
struct payments_filer {
    struct tl_sink sink;
    const struct tl_payments_file_request *request;
    size_t currency; /* 0: the first that comes */
    size_t lines[CURRENCIES];
    size_t losses;
    struct tl_json *kept; /* {case, row, fee, minor} of each line */
};

static void add_line(struct payments_filer *f, const struct tl_json *row, bool fee)
{
    const int64_t minor =
        fee ? -tl_json_get_int(row, "fee_minor") : tl_json_get_int(row, "gross_minor");
    const size_t currency = currency_of(row);

    if (minor == 0)
        return;
    f->currency = f->currency != 0 ? f->currency : currency;
    f->lines[currency]++;
    if (currency != f->currency || parts_of(f->lines[currency], f->request->accounting) !=
                                       (f->request->part != 0 ? f->request->part : 1u))
        return;
    tl_json_add(f->kept, TL_OBJECT(TL_STR("case", tl_json_get_str(row, "case")),
                                   TL_TREE("row", tl_json_keep(row)), TL_BOOL("fee", fee),
                                   TL_INT("minor", minor)));
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    struct payments_filer *f = (struct payments_filer *)sink;

    (void)section;
    if (currency_of(row) == 0)
        return tl_why_set(why, TL_ERR_RANGE,
                          "the decimals of currency %s are not known; use the report's minor units",
                          TL_CURRENCY(tl_json_get_int(row, "currency")));
    add_line(f, row, false);
    add_line(f, row, true);
    f->losses += tl_json_get_int(row, "written_off_minor") != 0;
    return TL_OK;
}

static enum tl_status check_whole(const struct payments_filer *f, struct tl_why *why)
{
    const size_t parts = parts_of(f->lines[f->currency], f->request->accounting);

    for (size_t other = 0; other < CURRENCIES && f->request->currency == NULL; other++)
        if (other != f->currency && f->lines[other] != 0)
            return tl_why_field(why, TL_ERR_USAGE, "currency",
                                "a file has one currency, and the period has money in %s and %s",
                                tl_currency_numbered((int64_t)f->currency)->code,
                                tl_currency_numbered((int64_t)other)->code);
    if (f->request->part == 0 ? parts > 1 : f->request->part > (parts != 0 ? parts : 1u))
        return tl_why_field(
            why, TL_ERR_USAGE, "part",
            "a file takes %zu lines and the period has %zu, so its parts are 1 to %zu",
            layouts[f->request->accounting].lines, f->lines[f->currency], parts != 0 ? parts : 1u);
    return TL_OK;
}

static struct tl_json *lines_of(const struct payments_filer *f)
{
    struct tl_json *lines = tl_json_array();

    TL_EACH_ITEM (kept, f->kept) {
        struct tl_json *row = tl_json_keep(tl_json_get(kept, "row"));

        if (tl_json_get_chars(kept, "name") != NULL)
            tl_json_set_str(row, "name", tl_json_get_str(kept, "name"));
        tl_json_add(lines, line_of(f->request, row, tl_json_get_bool(kept, "fee"),
                                   tl_json_get_int(kept, "minor")));
        tl_json_free(row);
    }
    return lines;
}

static enum tl_status write_kept(struct payments_filer *f, FILE *to, struct tl_why *why)
{
    struct tl_sink *csv = tl_sink_csv(to, false);
    const enum tl_status status = tl_emit(csv, &layouts[f->request->accounting].shape,
                                          (struct tl_json *[]){lines_of(f)}, why);

    tl_sink_free(csv);
    return status;
}

static bool is_connected(struct tl_workspace *ws)
{
    struct tl_records *records;

    return tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK &&
           tl_books_are_connected(records, false);
}

enum tl_status tl_payments_file(struct tl_workspace *ws,
                                const struct tl_payments_file_request *request, FILE *to,
                                struct tl_why *why)
{
    const struct tl_report_request report = {.report = TL_REPORT_PAYMENTS,
                                             .has_since = request->since.given,
                                             .since = request->since.days,
                                             .has_until = request->until.given,
                                             .until = request->until.days};
    const struct tl_currency *currency =
        request->currency != NULL ? tl_currency_find(tl_bytes_str(request->currency)) : NULL;
    struct payments_filer f = {.sink = {.row = take_row}, .request = request};
    enum tl_status status;

    if ((unsigned)request->accounting > TL_ACCOUNTING_XERO)
        return tl_why_field(why, TL_ERR_USAGE, "for", "unknown accounting system");
    if (request->currency != NULL && currency == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency", "'%s' is not a currency, such as USD",
                            TL_BRIEF(20, request->currency));
    f.currency = currency != NULL ? currency->number % CURRENCIES : 0;
    f.kept = tl_json_array();
    status = tl_report(ws, &report, &f.sink, why);
    if (status == TL_OK)
        status = check_whole(&f, why);
    if (status == TL_OK && request->add_names != NULL)
        status = request->add_names(ws, f.kept, "books", why);
    if (status == TL_OK)
        status = write_kept(&f, to, why);
    if (status == TL_OK && is_connected(ws))
        tl_warn(tl_workspace_listener(ws), NULL,
                "your books are connected, and have the payments that came from them or were "
                "written to them; importing this file counts those twice");
    if (status == TL_OK && f.losses != 0)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "the file has only money; book the period's write-offs, forgiven amounts and "
                  "recoveries from the report itself");
    tl_json_free(f.kept);
    return status;
}
