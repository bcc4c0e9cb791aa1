/* Judges a row by the columns that its reader has no place for. */
#include "marks.h"

#include "private.h"

#include "base/mem.h"
#include "mapping/notation.h"

#include "tl/basics.h"

/* Folds a short cell without allocating.  A longer one gives no words. */
static const char *short_words(char out[TL_MARK_BYTES], struct tl_bytes cell)
{
    out[0] = '\0';
    return cell.len < TL_MARK_BYTES
               ? tl_bank_fold(&(struct tl_draft){.text = out, .cap = TL_MARK_BYTES}, cell)
               : out;
}

/* Whether each of the words is one of `some` or of `others`, or has a digit. */
static bool has_only(const char *words, const char *some, const char *others)
{
    while (*words != '\0') {
        const size_t word = strcspn(words, " ");
        size_t len = tl_bank_opens(words, some);

        len = len > 0 ? len : tl_bank_opens(words, others);
        if (len == 0 && strcspn(words, "0123456789") >= word)
            return false;
        words += len > 0 ? len : word;
        words += *words == ' ';
    }
    return true;
}

/* The words have one of `phrases`, and beside it nothing but `fillers`. */
static bool comes_to(const char *words, const char *phrases, const char *fillers)
{
    return tl_bank_says(words, phrases) != NULL && has_only(words, phrases, fillers);
}

/* ---- statuses ---- */

#define BOOKED_WORDS                                                                               \
    "posted|booked|book|cleared|c|reconciled|unreconciled|complete|completed|paid|paid out|"       \
    "succeeded|success|successful|settled|settled successfully|captured|sent|issued|received|"     \
    "credited|debited|deposited|processed|executed|confirmed|available|done|final|ok|"             \
    "gebucht|umsatz gebucht|abgeschlossen|ausgefuhrt|ausgefuehrt|bezahlt|erfolgreich|termine|"     \
    "terminee|effectue|effectuee|execute|executee|comptabilise|comptabilisee|paye|reussi|"         \
    "completado|completada|realizado|realizada|contabilizado|pagado|liquidado|voltooid|geboekt|"   \
    "verwerkt|uitgevoerd|betaald"

/* These mark a row in any column, also among the fillers, as in "Returned by bank (R01)". */
#define PENDING_MARKS                                                                              \
    "pending|unposted|uncleared|unsettled|on hold|not posted|not cleared|not settled|not "         \
    "received|vorgemerkt"
#define FAILED_MARKS                                                                               \
    "failed|failure|unsuccessful|declined|denied|rejected|returned|bounced|nsf|refunded|"          \
    "chargeback|charged back"
#define VOID_MARKS                                                                                 \
    "void|voided|canceled|cancelled|reversed|reversal|deleted|storniert|annule|anulado"
#define FILLERS                                                                                    \
    "payment|transaction|txn|transfer|deposit|item|ach|wire|check|cheque|card|invoice|settlement|" \
    "clearing|review|bank|by|the|is|was|has|been|on|at|for|insufficient|funds|zahlung"
#define HEADING_FILLERS FILLERS "|date|utc|flag|indicator|y|n|reason|code|am"

enum tl_bank_standing tl_marks_standing(const char *words)
{
    static const struct {
        enum tl_bank_standing standing;
        const char *words;
    } statuses[] = {
        {TL_ROW_BOOKED, BOOKED_WORDS},
        {TL_ROW_PENDING,
         (TL_BANK_PENDING_WORDS
          "|uncaptured|requires capture|requires action|requires confirmation|requires "
          "payment method|incomplete|unpaid|unclaimed|ausstehend")},
        {TL_ROW_FAILED,
         ("failed|declined|denied|refused|reverted|canceled|cancelled|void|voided|expired|blocked|"
          "abgelehnt|fehlgeschlagen|refuse|annule|echoue|rechazado|cancelado|denegado|mislukt|"
          "geannuleerd|geweigerd")},
        {TL_ROW_GONE,
         ("refunded|fully refunded|reversed|returned|rejected|bounced|charged back|chargeback|"
          "dispute lost|erstattet|zuruckgezahlt|storniert|rembourse|reembolsado|devuelto|"
          "terugbetaald|teruggeboekt")},
        {TL_ROW_CONTESTED,
         ("disputed|in dispute|partially refunded|partly refunded|partial refund|teilweise "
          "erstattet|teilweise zuruckgezahlt|partiellement rembourse|reembolsado parcialmente|"
          "gedeeltelijk terugbetaald")}};

    for (size_t i = 0; i < TL_COUNT(statuses); i++)
        if (tl_bank_among(words, statuses[i].words))
            return statuses[i].standing;
    return TL_ROW_UNKNOWN;
}

static void status_heading_read(struct tl_mark_column *column)
{
    const char *words = column->words;
    const bool of_payment = tl_bank_says(words, "payment|transaction|transfer") != NULL;

    if (comes_to(words, PENDING_MARKS, HEADING_FILLERS))
        column->flag = TL_FLAG_PENDING;
    else if (comes_to(words, FAILED_MARKS "|decline|return|reject", HEADING_FILLERS))
        column->flag = TL_FLAG_FAILED;
    else if (comes_to(words, VOID_MARKS "|storno", HEADING_FILLERS))
        column->flag = TL_FLAG_VOID;
    else if (comes_to(words, "posted|booked|cleared|settled|completed|success|successful",
                      HEADING_FILLERS))
        column->flag = TL_FLAG_BOOKED;
    column->is_status = comes_to(words, "status|state|result|outcome|stage|disposition",
                                 "payment|transaction|txn|transfer|deposit|clearing|settlement|"
                                 "processing|posting|bank|ach|check|current|final");
    column->of_invoice = !of_payment && tl_bank_says(words, "invoice|debt") != NULL;
    column->of_other =
        !of_payment &&
        tl_bank_says(words, "cvc|cvv|avs|trace|order|shipping|delivery|fulfillment|email|mail|sync|"
                            "export|account|customer|debtor|name|address|subscription|mandate|"
                            "membership|policy|service|contract|lease|plan|dispute") != NULL;
}

static bool flag_marks(enum tl_mark_flag flag, struct tl_bytes cell, const char *words)
{
    const bool no = words[strspn(words, "0 ")] == '\0' ||
                    tl_bank_among(words, "no|n|false|f|nein|non|nee|falsch|faux");

    if (flag == TL_FLAG_BOOKED)
        return no && words[0] != '\0';
    /* A row that has posted since may keep the day on which it was pending. */
    if (flag == TL_FLAG_PENDING && tl_is_date(cell))
        return false;
    return flag != TL_FLAG_NONE && !no && !tl_bank_among(words, "n a|na|none|null") &&
           tl_bank_opens(words, "not") == 0 && tl_marks_standing(words) != TL_ROW_BOOKED;
}

static bool cell_marks(const struct tl_mark_column *column, struct tl_bytes cell,
                       enum tl_marks_subject subject)
{
    char folded[TL_MARK_BYTES];
    const char *words;
    enum tl_bank_standing standing;

    if (column->flag == TL_FLAG_NONE && (cell.len < 3 || tl_is_digit(cell.ptr[0])))
        return false;
    words = short_words(folded, cell);
    if (subject == TL_MARKS_DEBT)
        return comes_to(words, VOID_MARKS, FILLERS) ||
               (column->is_status && tl_bank_among(words, "draft")) ||
               (column->flag == TL_FLAG_VOID && flag_marks(column->flag, cell, words));
    if ((subject == TL_MARKS_PAYMENT || column->flag == TL_FLAG_FAILED ||
         column->flag == TL_FLAG_VOID) &&
        flag_marks(column->flag, cell, words))
        return true;
    /* Outside a column of statuses, these few are more likely to mean something else. */
    standing = column->is_status || !tl_bank_among(words, "memo|offen|refuse|authorized|authorised")
                   ? tl_marks_standing(words)
                   : TL_ROW_UNKNOWN;
    if (standing == TL_ROW_FAILED || standing == TL_ROW_GONE ||
        comes_to(words, FAILED_MARKS "|" VOID_MARKS, FILLERS))
        return true;
    return subject == TL_MARKS_PAYMENT &&
           (standing == TL_ROW_PENDING || comes_to(words, PENDING_MARKS, FILLERS));
}

size_t tl_marks_status(const struct tl_marks *marks, const struct tl_csv_row *row,
                       enum tl_marks_subject subject)
{
    for (size_t c = 0; c < marks->count && c < row->count; c++) {
        const struct tl_mark_column *column = &marks->column[c];

        if (!column->own_status && !column->is_amount && !column->of_other &&
            (subject == TL_MARKS_DEBT || !column->of_invoice) &&
            cell_marks(column, tl_bank_trim(row->field[c]), subject))
            return c;
    }
    return TL_NO_MARK;
}

/* ---- currencies ---- */

#define CURRENCY_WORDS "currency|ccy|cur|curr|wahrung|waehrung|devise|monnaie|moneda|divisa|munt"
#define AMOUNT_WORDS   "amount|amt|total|value|sum|betrag|montant|importe|bedrag"
#define JOINING_WORDS  "code|iso|type|of|in|de"

static void currency_heading_read(struct tl_marks *marks, size_t c)
{
    static const char *const foreign_stems[] = {"orig", "fremd", "ursprung", "oorspr"};
    struct tl_mark_column *column = &marks->column[c];
    const char *words = column->words;

    column->names_currency =
        (tl_bank_says(words, CURRENCY_WORDS) != NULL || strstr(words, "hrung") != NULL) &&
        tl_bank_says(words, AMOUNT_WORDS "|rate|balance") == NULL;
    column->foreign =
        tl_bank_says(words, "foreign|fx|local|home|base|functional|source|exchange|converted|fee|"
                            "fees|facing|presentment|instructed|invoice|settlement|payout") != NULL;
    for (size_t i = 0; i < TL_COUNT(foreign_stems); i++)
        column->foreign = column->foreign || strstr(words, foreign_stems[i]) != NULL;
    /* Some banks put a column "Currency" behind each of their amounts. */
    for (size_t before = 0; before < c && column->names_currency; before++)
        column->foreign = column->foreign || strcmp(marks->column[before].words, words) == 0;
}

/* Under a heading that does not speak of currencies, "Ron" is a name and "840" a number. */
static const struct tl_currency *currency_of(const struct tl_mark_column *column,
                                             struct tl_bytes cell)
{
    static const struct {
        const char *names;
        const char *code;
    } spelled[] = {{"euro|euros", "EUR"},
                   {"us dollar|us dollars|u s dollar", "USD"},
                   {"canadian dollar|canadian dollars", "CAD"},
                   {"british pound|british pounds|pound sterling", "GBP"}};
    const struct tl_currency *currency = cell.len <= 3 ? tl_currency_find(cell) : NULL;
    char folded[TL_MARK_BYTES];

    if (!column->names_currency)
        return currency != NULL && !tl_is_digit(cell.ptr[0]) &&
                       (cell.ptr[0] >= 'a' || cell.ptr[1] < 'a') &&
                       !tl_bank_among(currency->code, "ALL|TOP|CUP|STD|SIT")
                   ? currency
                   : NULL;
    for (size_t i = 0; i < TL_COUNT(spelled) && currency == NULL; i++)
        if (tl_bank_among(short_words(folded, cell), spelled[i].names))
            currency = tl_currency_find(tl_bytes_str(spelled[i].code));
    return currency != NULL ? currency : tl_currency_in(cell);
}

static bool holds_currencies(const struct tl_mark_column *column)
{
    return !column->own_currency && !column->is_amount && column->codes > 0 &&
           (column->names_currency || 2u * column->codes > column->filled);
}

/* "Original Amount" goes with "Original Currency", and "Fee" with "Fee Currency". */
static bool is_amount_of(const char *amount, const char *currency)
{
    char own[2u * TL_MARK_BYTES] = "";
    char other[2u * TL_MARK_BYTES] = "";

    TL_COPY(own, currency);
    TL_COPY(other, amount);
    for (size_t i = 0; i < sizeof own; i++) {
        own[i] = own[i] == ' ' ? '|' : own[i];
        other[i] = other[i] == ' ' ? '|' : other[i];
    }
    return !has_only(currency, CURRENCY_WORDS, JOINING_WORDS) &&
           has_only(currency, other, CURRENCY_WORDS "|" JOINING_WORDS) &&
           has_only(amount, own, AMOUNT_WORDS "|" JOINING_WORDS) &&
           tl_bank_says(amount, AMOUNT_WORDS "|fee|fees") != NULL;
}

void tl_marks_settle(struct tl_marks *marks)
{
    for (struct tl_mark_column *column = marks->column; column < marks->column + marks->count;
         column++)
        for (size_t c = 0; c < marks->count && holds_currencies(column); c++) {
            if (&marks->column[c] == column || !is_amount_of(marks->column[c].words, column->words))
                continue;
            column->partner = marks->column[c].is_amount ? TL_NO_MARK : c;
            column->foreign = !marks->column[c].is_amount;
            if (marks->column[c].is_amount)
                break;
        }
}

/* An amount that was not converted is in the currency of its partner. */
static bool equals_amount(const struct tl_marks *marks, const struct tl_csv_row *row,
                          size_t partner)
{
    for (size_t c = 0; c < marks->count && c < row->count && partner < row->count; c++)
        if (marks->column[c].is_amount && row->field[c].len > 0 &&
            tl_bytes_eq(tl_trimmed(row->field[c], "+- ", " "),
                        tl_trimmed(row->field[partner], "+- ", " ")))
            return true;
    return false;
}

struct tl_marked_currency tl_marks_currency(const struct tl_marks *marks,
                                            const struct tl_csv_row *row, uint32_t besides)
{
    struct tl_marked_currency found = {.column = TL_NO_MARK};

    for (size_t c = 0; c < marks->count && c < row->count && !found.sure; c++) {
        const struct tl_mark_column *column = &marks->column[c];
        const struct tl_currency *currency =
            holds_currencies(column) ? currency_of(column, tl_bank_trim(row->field[c])) : NULL;

        if (currency != NULL && currency->number != besides &&
            (found.currency == NULL || !column->foreign) &&
            (column->partner == TL_NO_MARK || equals_amount(marks, row, column->partner)))
            found = (struct tl_marked_currency){currency, c, !column->foreign};
    }
    return found;
}

/* ---- the columns ---- */

void tl_marks_init(struct tl_marks *marks, const struct tl_csv_row *header, size_t count)
{
    char words[TL_HEADING_TEXT];

    *marks = (struct tl_marks){tl_mem_new(count + 1u, sizeof *marks->column), count};
    for (size_t c = 0; c < count; c++) {
        struct tl_mark_column *column = &marks->column[c];
        const struct tl_bytes name =
            header != NULL && c < header->count ? tl_bank_trim(header->field[c]) : TL_BYTES_NONE;

        column->partner = TL_NO_MARK;
        if (name.len == 0 || name.len >= sizeof column->name) {
            TL_FORMAT(column->name, "#%zu", c + 1u);
            continue;
        }
        (void)memcpy(column->name, name.ptr, name.len);
        TL_COPY(column->words, tl_heading_words(words, name));
        status_heading_read(column);
        currency_heading_read(marks, c);
    }
}

void tl_marks_look(struct tl_marks *marks, const struct tl_csv_row *row)
{
    for (size_t c = 0; c < marks->count && c < row->count; c++) {
        struct tl_mark_column *column = &marks->column[c];
        const struct tl_bytes cell = tl_bank_trim(row->field[c]);

        column->filled += cell.len > 1;
        column->codes += cell.len > 1 && currency_of(column, cell) != NULL;
    }
}

void tl_marks_free(struct tl_marks *marks)
{
    tl_mem_free(marks->column);
    *marks = (struct tl_marks){0};
}
