/* What a line's words tell: a return and its code, the payer, the method. */
#include "reading.h"

#include "base/mem.h"

/* ---- returns ---- */

#define RETURN_WORDS                                                                               \
    "returned|chargeback|chargebacks|charge back|charged back|chgbk|reversal|dishonored|"          \
    "dishonoured|bounced|ach return|ach rtn|ach ret|return item|return of|return check|"           \
    "return deposit|return deposited|return ach|deposit return|item return|check return|"          \
    "cheque return|payment return|wire return|rtn item|ret item|rtd chq|rtn chq|"                  \
    "deposit reversed|check reversed|cheque reversed|payment reversed|ach credit reversed|"        \
    "chrgbk|chrgback|chgback|item retn|item rtnd|item rtn|retn item|rtnd item|retn unpaid|"        \
    "rtn dep|ret dep|retn dep|rtnd dep|check rtnd|rtnd check|ach retn|ach rtnd|"                   \
    "unpaid item|unpaid cheque|unpaid check|unpaid direct debit|unpaid dd|"                        \
    "rucklastschrift|ruecklastschrift|ruckbelastung|rueckbelastung|ruckbuchung|rueckbuchung|"      \
    "ruckuberweisung|rueckueberweisung|ruckscheck|rueckscheck|lastschriftruckgabe|"                \
    "lastschriftrueckgabe|ls ruckgabe|ls rueckgabe|storno|stornierung|stornering|terugboeking|"    \
    "rejet|impaye|impayes|impagado|devolucion recibo|devolucion de recibo|recibo devuelto|"        \
    "cheque devuelto"
/* Also in names of firms and in what payers write, so they count only where a bank puts them. */
#define WEAK_WORDS "return|rtn|retn|rtnd|retoure|retour|unpaid|devolucion"
#define FEE_WORDS                                                                                  \
    "fee|fees|charge|charges|chrg|chg|gebuhr|gebuehr|gebuhren|gebuehren|entgelt|entgelte|frais|"   \
    "commission|comision|gastos|kosten"
/* What may stand between a fee and the return that it is for. */
#define FILLER_WORDS                                                                               \
    "item|items|check|checks|cheque|chq|ach|deposit|deposited|payment|service|svc|handling|"       \
    "processing|for|of|on|a|fur|fuer|de|sur|por|voor|unpaid|return|returned|nsf|chargeback|od"

static bool is_fee(const char *word)
{
    return tl_bank_opens(word, FEE_WORDS) > 0 &&
           tl_bank_opens(word, "charge back|fee waived|charge waived") == 0;
}

static const char *word_before(const char *text, const char *word)
{
    for (word--; word > text && word[-1] != ' ';)
        word--;
    return word;
}

/* "RETURNED ITEM FEE" is none, but a return may mention a fee further on. */
static bool beside_fee(const char *text, const char *phrase)
{
    size_t len = tl_bank_opens(phrase, RETURN_WORDS "|nsf|" WEAK_WORDS);
    const char *at = phrase;

    for (; len > 0 && at[len] == ' '; len = tl_bank_opens(at, FILLER_WORDS)) {
        at += len + 1u;
        if (is_fee(at))
            return true;
    }
    for (at = phrase; at > text;) {
        at = word_before(text, at);
        if (tl_bank_opens(at, FILLER_WORDS) == 0)
            return is_fee(at);
    }
    return false;
}

/* A payer may well write "for my returned check", so money in must begin with the words. */
static bool text_says_return(const char *text, bool out)
{
    const char *phrase = tl_bank_says(text, out ? RETURN_WORDS "|nsf" : RETURN_WORDS);

    if (out && tl_bank_opens(text, WEAK_WORDS) > 0)
        phrase = text;
    if (phrase == NULL || beside_fee(text, phrase))
        return false;
    if (out)
        return phrase == text || tl_bank_opens(word_before(text, phrase), "tax") == 0;
    return phrase == text &&
           tl_bank_says(text, "redeposit|redeposited|replacement|repayment") == NULL;
}

bool tl_bank_says_returned(struct tl_bytes text)
{
    struct tl_draft folded = {0};
    const bool says = text_says_return(tl_bank_fold(&folded, text), true);

    tl_mem_free(folded.text);
    return says;
}

static bool is_return(struct tl_bank_reading *r, const struct tl_bank_line *line, const char *type)
{
    const char *words = tl_bank_fold(&r->folded, tl_bytes_str(type));
    const char *fee = tl_bank_says(words, FEE_WORDS);

    if (fee != NULL && is_fee(fee))
        return false;
    if (tl_bank_says(words, RETURN_WORDS "|nsf|" WEAK_WORDS) != NULL &&
        tl_bank_says(words, "tax") == NULL)
        return true;
    return text_says_return(tl_bank_fold(&r->folded, tl_bytes_str(line->text)),
                            line->amount_minor < 0);
}

static bool is_code(const char *word, size_t len)
{
    static const char iso[] =
        "AC01|AC04|AC06|AC13|AG01|AG02|AM04|AM05|BE04|BE05|FF01|FF05|MD01|MD02|"
        "MD06|MD07|MS02|MS03|RC01|RR01|RR02|RR03|RR04|SL01";
    char code[5] = "";

    if (len == 3)
        return word[0] == 'R' && tl_bank_number(tl_bytes(word + 1, 2)) > 0;
    return len == 4 && tl_bank_among(memcpy(code, word, 4), iso);
}

static const char *code_in(struct tl_bank_reading *r, const char *text)
{
    static const char gaps[] = " ,;:\"'()[]/.=";

    while (*text != '\0') {
        const size_t len = strcspn(text, gaps);
        const size_t head = strcspn(text, "- ,;:\"'()[]/.=");

        if (is_code(text, head) && (head == len || !tl_is_digit((uint8_t)text[head + 1u])))
            return tl_bank_text(r, tl_bytes(text, head));
        text += len + strspn(text + len, gaps);
    }
    return "";
}

/* ---- words that leave it to a person ---- */

/* A correction may be of a miscounted slip, and RDI (returned deposited item) may be a firm. */
static bool may_take_back(const char *text)
{
    const char *fee = tl_bank_says(text, FEE_WORDS);

    return (fee == NULL || !is_fee(fee)) &&
           tl_bank_says(text,
                        "rdi|deposit correction|deposit adjustment|deposit adj|deposit corr|"
                        "deposit error|dep correction|dep adjustment|dep adj|dep corr") != NULL;
}

static const char *doubt_in(const char *text, bool out)
{
    if (out)
        return may_take_back(text) ? "the bank may have reversed a deposit, or part of one" : "";
    return tl_bank_opens(text, TL_BANK_HOLD_WORDS) > 0
               ? "the bank has not booked it yet, and will list it again"
               : "";
}

/* ---- the payer ---- */

static bool is_label(const char *word)
{
    static const char *const labels[] = {
        "ORIG ID",     "CO ID", "CO ENTRY", "ENTRY DESC", "DESC DATE", "PMT DET",
        "ORG ADDRESS", "BNF ",  "SND BK",   "for \"",     "Conf#",     "REF #",
        "Ref #",       "ON 0",  "ON 1",     "on 0",       "on 1"};
    const size_t len = strcspn(word, " :=#");

    for (size_t i = 0; i < TL_COUNT(labels); i++)
        if (strncmp(word, labels[i], strlen(labels[i])) == 0)
            return true;
    return (word[len] != ' ' && word[len] != '\0') || strspn(word, "0123456789") >= 6;
}

/* A name runs to the next label, such as "DESCR:", or to a long number. */
static struct tl_bytes name_at(const char *text)
{
    size_t len = 0;

    text += strspn(text, " =");
    while (text[len] != '\0' && text[len] != ';' && (text[len] != ' ' || !is_label(text + len + 1)))
        len++;
    return tl_trimmed(tl_bytes(text, len), "", " ,/");
}

static const char *behind(const char *text, const char *label)
{
    for (const char *at = text; (at = strstr(at, label)) != NULL; at++)
        if (at == text || tl_is_one_of((uint8_t)at[-1], " /,;"))
            return at + strlen(label);
    return NULL;
}

static struct tl_bytes payer_in(const char *text, bool is_sender)
{
    static const struct {
        const char *label;
        bool sender; /* it names who sent the money, and so ourselves on money out */
    } forms[] = {{"ORIG CO NAME:", false},
                 {"Orig CO Name:", false},
                 {"COMPANY NAME:", false},
                 {"NAAM:", false},
                 {"Naam:", false},
                 {"DBNM:", true},
                 {"ORIG:", true},
                 {"ORG:", true},
                 {"ORG=", true},
                 {"B/O:", true},
                 {"Zelle payment from ", true},
                 {"Zelle Payment From ", true},
                 {"ZELLE PAYMENT FROM ", true},
                 {"ZELLE FROM ", true},
                 {"Auftraggeber:", true},
                 {"AUFTRAGGEBER:", true},
                 {"DE:", false}};
    const char *description = strstr(text, " DES:");

    for (size_t i = 0; i < TL_COUNT(forms); i++) {
        const char *name = is_sender || !forms[i].sender ? behind(text, forms[i].label) : NULL;

        if (name != NULL)
            return name_at(name);
    }
    /* An ACH company name has 16 characters; Bank of America puts it first. */
    if (description != NULL && description - text <= 24)
        return tl_bytes(text, (size_t)(description - text));
    return TL_BYTES_NONE;
}

/* ---- the method ---- */

static enum tl_pay_method method_in(const char *words)
{
    static const struct {
        const char *words;
        enum tl_pay_method method;
    } methods[] = {
        {"card|checkcard|pos|kartenzahlung|carte|tarjeta|betaalautomaat", TL_PAY_CARD},
        {"direct "
         "debit|directdebit|lastschrift|lastschr|basislastschrift|folgelastschrift|rucklastschrift|"
         "ruecklastschrift|prelevement|prlv|incasso|adeudo|ach debit",
         TL_PAY_DIRECT_DEBIT},
        {"ach|ccd|ppd|ctx|wire|fedwire|zelle|transfer|xfer|directdep|orig co "
         "name|uberweisung|ueberweisung|"
         "dauerauftrag|virement|vir|transferencia|overboeking|overschrijving",
         TL_PAY_TRANSFER},
        {"check|cheque|chq|scheck|lockbox", TL_PAY_CHECK},
        {"cash deposit|bareinzahlung|especes|efectivo", TL_PAY_CASH}};

    for (const char *at = words; at != NULL; at = strchr(at, ' ')) {
        at += *at == ' ';
        if (tl_bank_opens(at, "check card") > 0)
            return TL_PAY_CARD;
        for (size_t i = 0; i < TL_COUNT(methods) && *at > '9'; i++)
            if (tl_bank_opens(at, methods[i].words) > 0)
                return methods[i].method;
    }
    return TL_PAY_OTHER;
}

/* Banks name the method first; what follows is the payer's. */
#define METHOD_BYTES 32u

void tl_bank_meaning(struct tl_bank_reading *r, struct tl_bank_line *line, const char *type)
{
    if (line->kind == TL_LINE_MONEY && is_return(r, line, type))
        line->kind = TL_LINE_RETURN;
    if (line->kind == TL_LINE_MONEY && line->doubt[0] == '\0')
        line->doubt =
            doubt_in(tl_bank_fold(&r->folded, tl_bytes_str(line->text)), line->amount_minor < 0);
    if (line->kind == TL_LINE_RETURN && line->code[0] == '\0')
        line->code = code_in(r, line->text);
    if (line->payer[0] == '\0')
        line->payer = tl_bank_text(
            r, payer_in(line->text, (line->amount_minor > 0) != (line->kind == TL_LINE_RETURN)));
    if (line->method == TL_PAY_OTHER)
        line->method = method_in(tl_bank_fold(&r->folded, tl_bytes_str(type)));
    if (line->method == TL_PAY_OTHER)
        line->method = method_in(
            tl_bank_fold(&r->folded, tl_bank_part(tl_bytes_str(line->text), 0, METHOD_BYTES)));
}
