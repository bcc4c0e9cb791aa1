/* The words that accounting systems use for types, statuses, aging bands and totals. */
#include "reader.h"

#include "tl/basics.h"

#include <strings.h>

bool tl_says(const char *text, const char *words)
{
    return text[0] != '\0' && tl_name_has_word(tl_bytes_str(text), words);
}

bool tl_says_band(const char *text)
{
    static const char words[] =
        "day|days|week|weeks|month|months|period|over|to|past|due|overdue|and|or|more|less|than|"
        "above|under|plus|aged|amount|balance|current|older|future|not|yet|at|date|before|after|"
        "tage|tagen|bis|uber|nicht|fallig|jours|a|de|non|echu|dias|mas|no|vencido";

    return tl_name_only_words(tl_bytes_str(text), words) &&
           (strpbrk(text, "0123456789") != NULL ||
            tl_says(text, "current|older|future|not|at|before|nicht|non"));
}

/* The first line that has a word of the text decides: a "Sales credit note" is no sale. */
enum tl_row_type tl_says_type(const char *text)
{
    static const struct {
        const char *words;
        enum tl_row_type type;
    } types[] = {
        {"estimate|quote|quotation|order|proforma|forma|accpay*|vendor|supplier|purchase|angebot|"
         "devis",
         TL_TYPE_SKIP},
        {"refund|journal|adjustment|reversal|returned|nsf|bounced|check|cheque|ab", TL_TYPE_OTHER},
        {"payment|pmt|pymt|overpayment|prepayment|receipt|unapplied|deposit|cash|dz|sa|sr|*zahlung|"
         "zahlungseingang|paiement|reglement|pago|cobro",
         TL_TYPE_PAYMENT},
        {"credit|credits|creditmemo|creditnote|accreccredit|cm|cn|crn|dg|sc|gutschrift|avoir|abono",
         TL_TYPE_CREDIT},
        {"invoice|inv|debit|charge|chargeback|fee|interest|reminder|sale|accrec|rv|dr|dm|si|"
         "*rechnung|facture|factura",
         TL_TYPE_INVOICE},
        {"bill|return", TL_TYPE_DOUBTFUL}};

    for (size_t i = 0; i < TL_COUNT(types); i++)
        if (tl_says(text, types[i].words))
            return types[i].type;
    return TL_TYPE_UNKNOWN;
}

enum tl_row_status tl_says_status(const char *text)
{
    static const struct {
        const char *words;
        enum tl_row_status status;
    } statuses[] = {
        {"partial|partially|partly|part|teil*|partiel*|parcial*", TL_ROW_PARTLY_PAID},
        {"draft|approval|entwurf|brouillon|borrador", TL_ROW_DRAFT},
        {"not|unpaid|non|nicht|no", TL_ROW_OPEN},
        {"void|voided|cancel*|deleted|reversed|storn*|annul*|anulad*", TL_ROW_VOID},
        {"uncollect*|written|writeoff|write|forgiven|ausgebucht|incobrable", TL_ROW_WRITTEN_OFF},
        {"paid|closed|settled|cleared|bezahlt|ausgeglichen|paye|payee|reglee|pagad*|cobrad*",
         TL_ROW_PAID},
        {"open|overdue|due|late|sent|unsent|viewed|awaiting|outstanding|pending|authorised|"
         "authorized|approved|posted|issued|current|active|disputed|unapplied|op|offen|*fallig|"
         "impaye*|retard|pendiente|vencid*",
         TL_ROW_OPEN}};

    for (size_t i = 0; i < TL_COUNT(statuses); i++)
        if (tl_says(text, statuses[i].words))
            return statuses[i].status;
    return tl_says_write_off(text) ? TL_ROW_WRITTEN_OFF : TL_ROW_UNKNOWN;
}

bool tl_says_write_off(const char *text)
{
    return tl_says(text, "uncollect*|written|writeoff*|write|forgiven|ausgebucht|incobrable") ||
           (tl_says(text, "bad") && tl_says(text, "debt|debts"));
}

bool tl_says_charge(const char *text)
{
    return tl_says(text, "fee|fees|charge|charges|surcharge|interest|penalty|invoice|inv|request|"
                         "reminder|*rechnung|*gebuhr|facture|frais|factura|cargo");
}

bool tl_says_not_yet(const char *text)
{
    return tl_says(text,
                   "to|be|being|will|if|when|once|soon|pending|await*|request*|expect*|"
                   "promise*|propos*|recommend*|review|says|claim*|deposit|advance|down|first|"
                   "half|some|install*|instalment|retainer|anzahlung|acompte|anticipo");
}

static bool is_gap(uint8_t c)
{
    return c == ' ' || c == ':' || c == '*' || c == '-';
}

static struct tl_bytes without_gaps(struct tl_bytes text)
{
    while (text.len > 0 && is_gap(text.ptr[0]))
        text = tl_bytes(text.ptr + 1, text.len - 1u);
    while (text.len > 0 && is_gap(text.ptr[text.len - 1u]))
        text.len--;
    return text;
}

static bool take_front(struct tl_bytes *text, const char *word)
{
    size_t len = strlen(word);

    if (text->len < len || strncasecmp((const char *)text->ptr, word, len) != 0 ||
        (text->len > len && !is_gap(text->ptr[len])))
        return false;
    *text = without_gaps(tl_bytes(text->ptr + len, text->len - len));
    return true;
}

static bool take_back(struct tl_bytes *text, const char *word)
{
    size_t len = strlen(word);

    if (text->len <= len || !is_gap(text->ptr[text->len - len - 1u]) ||
        strncasecmp((const char *)text->ptr + text->len - len, word, len) != 0)
        return false;
    *text = without_gaps(tl_bytes(text->ptr, text->len - len));
    return true;
}

/* QuickBooks Online lets a firm call its customers clients, tenants, donors and so on. */
static bool take_subs(struct tl_bytes *text)
{
    static const char *const joints[] = {"-", " ", ""};
    static const char *const nouns[] = {"customers", "clients",  "tenants", "donors",
                                        "members",   "patients", "guests",  "accounts"};
    TL_EMPTY_TEXT(words);

    if (text->len == 0 || (text->ptr[text->len - 1u] | 0x20) != 's')
        return false;
    for (size_t i = 0; i < TL_COUNT(nouns); i++)
        for (size_t k = 0; k < TL_COUNT(joints); k++) {
            tl_text_set(&words, "with sub%s%s", joints[k], nouns[i]);
            if (take_back(text, words))
                return true;
        }
    return take_back(text, "with subs");
}

bool tl_says_with_subs(const char *text)
{
    struct tl_bytes rest = without_gaps(tl_bytes_str(text));

    return take_subs(&rest);
}

bool tl_says_total(const char *text, struct tl_bytes *of)
{
    static const char *const words[] = {
        "total for", "totals for", "subtotal for", "sub-total",     "sub total", "subtotal",
        "total",     "totals",     "sum",          "zwischensumme", "summe",     "gesamtsumme",
        "gesamt",    "endsumme",   "sous-total",   "totaux",        "suma",      "totales"};

    *of = without_gaps(tl_bytes_str(text));
    (void)take_subs(of);
    for (size_t i = 0; i < TL_COUNT(words) && of->len > 0; i++)
        if (take_front(of, words[i]) || take_back(of, words[i]))
            return true;
    return false;
}

const struct tl_currency *tl_says_currency(const char *text)
{
    return tl_currency_in(tl_bytes_str(text));
}

const char *tl_open_kind_word(enum tl_open_kind kind)
{
    static const char *const words[] = {"invoice", "credit memo", "unapplied payment"};

    return words[kind];
}

const char *tl_open_skip_word(enum tl_open_skip reason)
{
    static const char *const words[TL_SKIP_REASONS] = {
        [TL_SKIP_HEADING] = "heading",     [TL_SKIP_NOTE] = "note",
        [TL_SKIP_SUBTOTAL] = "subtotal",   [TL_SKIP_TOTAL] = "total",
        [TL_SKIP_PAID] = "paid",           [TL_SKIP_VOID] = "void",
        [TL_SKIP_DRAFT] = "draft",         [TL_SKIP_WRITTEN_OFF] = "written off",
        [TL_SKIP_ZERO] = "nothing open",   [TL_SKIP_NOT_RECEIVABLE] = "not a receivable",
        [TL_SKIP_LINE_ITEM] = "line item", [TL_SKIP_APPLIED] = "applied to its invoice"};

    return words[reason];
}
