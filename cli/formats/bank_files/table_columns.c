/* What each column of a bank's table is: by its name in English, German, French, Spanish or Dutch,
 * or by its values where the file has no header. */
#include "private.h"

#include "mapping/notation.h"

#include "tl/basics.h"

#include <strings.h>

/* ---- by name ---- */

/* Whole names, folded.  Among several columns of a role, the name that stands first here wins. */
static const char *const names[TL_BANK_ROLES] = {
    [TL_BANK_BOOKED_ON] =
        "booking date|book date|booked|date booked|posting date|post date|posted date|date "
        "posted|posted|posted on|"
        "posting|completed date|entry date|as of date|as of|process date|processed "
        "date|date processed|run date|buchungstag|buchungsdatum|buchung|"
        "date comptable|date de comptabilisation|fecha contable|f contable|boekdatum|boekingsdatum|"
        "date|datum|fecha|transaction date|trans date|txn date|date operation|date de l "
        "operation|date d operation|"
        "fecha operacion|fecha de operacion|f operacion|transactiedatum|uitvoeringsdatum|"
        "date completed utc|date completed|created date utc",
    [TL_BANK_VALUE_ON] =
        "value date|effective date|settlement date|valuta|valutadatum|wertstellung|wert|date de "
        "valeur|date valeur|valeur|"
        "fecha valor|f valor|rentedatum",
    [TL_BANK_AMOUNT] = "amount|net amount|net|transaction "
                       "amount|amt|betrag|buchungsbetrag|umsatz|netto|montant|importe|monto|bedrag|"
                       "transactiebedrag|value",
    [TL_BANK_DEBIT] =
        "debit|debits|debit amount|amount debit|debit amt|dr|withdrawal|withdrawals|withdrawal "
        "amount|withdrawal amt|"
        "money out|paid out|amount out|out|outflow|soll|belastung|lastschrift|ausgang|ausgaben|"
        "cargo|cargos|debe|debito|retiros|af|debet",
    [TL_BANK_CREDIT] = "credit|credits|credit amount|amount credit|credit "
                       "amt|cr|deposit|deposits|deposit amount|deposit amt|"
                       "money in|paid in|amount in|in|inflow|haben|gutschrift|eingang|einnahmen|"
                       "abono|abonos|haber|credito|depositos|bij",
    [TL_BANK_BALANCE] = "running balance|running bal|balance|ledger balance|saldo|saldo nach "
                        "buchung|kontostand|solde|"
                        "saldo na mutatie|saldo na trn|eindsaldo|closing balance|bal",
    [TL_BANK_ORIGINAL] = "lastschrift ursprungsbetrag|gross|brutto",
    [TL_BANK_CURRENCY] =
        "currency|currency code|ccy|cur|curr|account "
        "currency|wahrung|waehrung|buchungswahrung|whrg|devise|monnaie|moneda|divisa|"
        "munt|muntsoort",
    [TL_BANK_SIDE] = "debit credit|credit debit|credit or debit|debit or credit|dr cr|cr dr|d c|c "
                     "d|dc|credit debit indicator|"
                     "debit credit indicator|direction|sign|soll haben|soll haben kennzeichen|s "
                     "h|sens|signo|debe haber|d h|"
                     "af bij|bij af|debet credit",
    [TL_BANK_TYPE] = "type|transaction type|trans type|tran type|txn type|bai "
                     "description|buchungstext|umsatzart|vorgang|"
                     "buchungsart|umsatztyp|transaktionstyp|typ|art|type operation|type d "
                     "operation|type de l operation|nature|"
                     "tipo|tipo de movimiento|tipo de operacion|mutatiesoort",
    [TL_BANK_STATUS] = "status|transaction status|state|info|statut|etat|estado",
    [TL_BANK_ACCOUNT] = "account number|account no|account id|acct no|account|auftragskonto|iban "
                        "auftragskonto|iban auftraggeberkonto|"
                        "numero de compte|compte|numero de "
                        "cuenta|cuenta|rekening|rekeningnummer|iban bban|wallet iban",
    [TL_BANK_PARTY] = "counterparty|counterparty name|counter party|payer payee|payee "
                      "payer|partner name|beguenstigter zahlungspflichtiger|"
                      "begunstigter zahlungspflichtiger|auftraggeber empfanger|auftraggeber "
                      "begunstigter|begunstigter auftraggeber|"
                      "empfanger auftraggeber|name zahlungsbeteiligter|contrepartie|nom de la "
                      "contrepartie|tiers|ordenante beneficiario|"
                      "beneficiario ordenante|naam tegenpartij|naam tegenrekening|tegenpartij|naam "
                      "omschrijving|name|naam",
    [TL_BANK_SENDER] = "payer|payer name|remitter|remitter "
                       "name|sender|originator|from|auftraggeber|zahlungspflichtige r|"
                       "zahlungspflichtiger|emetteur|ordenante",
    [TL_BANK_RECEIVER] = "payee name|beneficiary|zahlungsempfanger "
                         "in|zahlungsempfanger|empfanger|begunstigter|beneficiaire|beneficiario",
    [TL_BANK_PARTY_ACCOUNT] = "counterparty account|counterparty iban|partner iban|iban "
                              "zahlungsbeteiligter|kontonummer iban|"
                              "iban kontonummer|iban|kontonummer|tegenrekening|tegenrekening iban "
                              "bban|tegenrekeningnummer",
    [TL_BANK_BANK_REF] = "bank reference|bank ref|bank reference number|transaction "
                         "id|fitid|unique id|transaktions id|"
                         "transaktions nr|transaktionscode|bankreferenz",
    [TL_BANK_OUR_REF] =
        "end to end id|endtoendid|end to end reference|kundenreferenz end to end|kundenreferenz|"
        "transactiereferentie",
    [TL_BANK_BATCH_REF] = "sammlerreferenz|batch id",
    [TL_BANK_REFERENCE] = "payment reference|customer reference|customer "
                          "ref|betalingskenmerk|reference|ref|reference number|"
                          "referenz|referencia|referentie",
    [TL_BANK_CHECK] = "check number|check no|check|check or slip|cheque number|cheque "
                      "no|cheque|chq no|serial number|"
                      "schecknummer|numero de cheque",
    [TL_BANK_RETURN_CODE] = "return code|return reason code|reden retour",
    [TL_BANK_TEXT] = "description|transaction description|label|details|transaction "
                     "details|memo|narrative|narration|particulars|text|payee|"
                     "remarks|verwendungszweck|beschreibung|libelle|libelle "
                     "operation|communication|concepto|descripcion|"
                     "detalle|omschrijving|mededelingen",
    [TL_BANK_IGNORED] =
        "account name|account type|bank name|bank id|sort code|routing number|bezeichnung "
        "auftragskonto|"
        "bankname auftragskonto|tag|tags|labels|note|notes|notiz|time|code|id|no|nr|row|line|"
        "amount tip|amount tax|refunded date utc|dispute date utc|disputed amount|dispute amount",
    [TL_BANK_OF_INVOICES] =
        "due date|invoice date|open balance|open amount|amount due|balance due|days past due|"
        "days overdue|amount outstanding|outstanding amount|offener betrag|"
        "falligkeit|fallig am|rechnungsdatum|date d echeance|echeance|vencimiento|fecha de "
        "vencimiento|vervaldatum"};

/* For other names: one word of them.  The first line that fits decides. */
static const struct {
    const char *words;
    enum tl_bank_role role;
} hints[] = {
    {"notes|tags|emoji|address|category|subcategory|kategorie|unterkategorie|categorie|categoria|"
     "bic|swift|blz|glaeubiger|"
     "glaubiger|"
     "mandatsreferenz|original|foreign|oorspr|ursprungsbetrag|fee|fees|available|rate|koers|"
     "disponible",
     TL_BANK_IGNORED},
    {"balance|bal|saldo|solde|kontostand", TL_BANK_BALANCE},
    {"date|datum|fecha", TL_BANK_BOOKED_ON},
    {"indicator|kennzeichen", TL_BANK_SIDE},
    {"debit|debits|withdrawal|withdrawals|soll|belastung|cargo|cargos", TL_BANK_DEBIT},
    {"credit|credits|deposit|deposits|haben|gutschrift|abono|abonos", TL_BANK_CREDIT},
    {"amount|betrag|montant|importe|bedrag", TL_BANK_AMOUNT},
    {"description|memo|verwendungszweck|libelle|omschrijving|concepto|invoice|reference|referencia",
     TL_BANK_TEXT}};

/* Whole names that count only where no other column has the role, so that they change no entry's
 * identity.  The value date stands in for a booking date that a file lacks. */
static const char *const last_names[TL_BANK_ROLES] = {
    [TL_BANK_VALUE_ON] =
        "finished on|completed on|created utc|created|created on|created at|datetime",
    [TL_BANK_AMOUNT] = "net total|target amount after fees"};

#define BY_HINT    (SIZE_MAX / 2u)
#define NAME_BYTES 64u

struct meaning {
    enum tl_bank_role role;
    size_t rank; /* lower is better */
};

/* "RunningBalance" has two words. */
static struct tl_bytes with_blanks(uint8_t out[2u * NAME_BYTES], struct tl_bytes name)
{
    size_t len = 0;

    for (size_t i = 0; i < name.len; i++) {
        if (i > 0 && name.ptr[i] >= 'A' && name.ptr[i] <= 'Z' && name.ptr[i - 1u] >= 'a' &&
            name.ptr[i - 1u] <= 'z')
            out[len++] = ' ';
        out[len++] = name.ptr[i];
    }
    return tl_bytes(out, len);
}

/* "Betrag (EUR)" and "Amount in USD" are "betrag" and "amount". */
static const char *name_words(struct tl_draft *scratch, struct tl_bytes name)
{
    const struct tl_currency *currency = tl_currency_in(name);
    const char *words = tl_bank_fold(scratch, name);
    char *last = strrchr(scratch->text, ' ');

    if (last == NULL || !(tl_bank_among(last + 1, "euro|euros") ||
                          (currency != NULL && strcasecmp(last + 1, currency->code) == 0)))
        return words;
    *last = '\0';
    last = strrchr(scratch->text, ' ');
    if (last != NULL && tl_bank_among(last + 1, "in|en") && tl_bank_opens(words, "paid|money") == 0)
        *last = '\0';
    return words;
}

const char *tl_bank_heading_words(struct tl_draft *scratch, struct tl_bytes name)
{
    uint8_t spaced[2u * NAME_BYTES];

    return name.len <= NAME_BYTES ? name_words(scratch, with_blanks(spaced, name)) : "";
}

const char *tl_bank_column_words(const struct tl_bank_table *t, size_t column)
{
    return tl_bank_heading_words(&t->r->folded, tl_bytes_str(tl_bank_cell(t->header, column)));
}

static size_t rank_in(const char *list, const char *words)
{
    const size_t len = strlen(words);
    const char *at = list;

    while (strncmp(at, words, len) != 0 || (at[len] != '|' && at[len] != '\0'))
        at = strchr(at, '|') + 1;
    return (size_t)(at - list);
}

static struct meaning meaning_of(struct tl_draft *scratch, struct tl_bytes name)
{
    const char *words = tl_bank_heading_words(scratch, name);

    for (enum tl_bank_role role = TL_BANK_BOOKED_ON; role < TL_BANK_ROLES; role++) {
        if (tl_bank_among(words, names[role]))
            return (struct meaning){role, rank_in(names[role], words)};
        if (last_names[role] != NULL && tl_bank_among(words, last_names[role]))
            return (struct meaning){role, BY_HINT + 1u + rank_in(last_names[role], words)};
    }
    for (size_t i = 0; i < TL_COUNT(hints); i++)
        if (tl_bank_says(words, hints[i].words) != NULL)
            return (struct meaning){hints[i].role, BY_HINT};
    return (struct meaning){TL_BANK_UNKNOWN, SIZE_MAX};
}

static bool is_day(struct tl_bytes cell)
{
    return cell.len <= 40 && tl_is_date(cell);
}

static bool is_amount(struct tl_bytes cell)
{
    return tl_amount_clue(cell) != TL_CLUE_UNREADABLE;
}

bool tl_bank_is_day(const char *cell)
{
    return is_day(tl_bytes_str(cell));
}

bool tl_bank_is_amount(const char *cell)
{
    return is_amount(tl_bytes_str(cell));
}

size_t tl_bank_columns_named(struct tl_draft *scratch, const struct tl_csv_row *row)
{
    bool has[TL_BANK_ROLES] = {false};
    size_t days = 0;
    size_t amounts = 0;
    size_t named = 0;
    size_t known = 0;

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_bytes cell = tl_bank_trim(row->field[i]);
        const bool day = is_day(cell);

        days += day;
        amounts += !day && is_amount(cell);
    }
    for (size_t i = 0; i < row->count && days == 0; i++) {
        const enum tl_bank_role role = meaning_of(scratch, row->field[i]).role;

        named += role != TL_BANK_UNKNOWN && !has[role];
        known += role != TL_BANK_UNKNOWN;
        has[role] = true;
    }
    if ((has[TL_BANK_BOOKED_ON] || has[TL_BANK_VALUE_ON]) &&
        (has[TL_BANK_AMOUNT] || has[TL_BANK_CREDIT] || has[TL_BANK_DEBIT]))
        return named;
    /* The header of a list of invoices must be found, or its rows would be read by their values.
     * It ranks lowest, because a card statement may have a due date above its own header. */
    if (has[TL_BANK_OF_INVOICES] && amounts == 0 && known > 1 && row->count > 2)
        return 2;
    return days > 0 && amounts > 0;
}

static bool columns_differ(const struct tl_bank_table *t, size_t a, size_t b)
{
    for (size_t i = t->first; i < t->rows; i++)
        if (strcmp(tl_bank_cell(&t->row[i], a), tl_bank_cell(&t->row[i], b)) != 0)
            return true;
    return false;
}

/* "Valuta" is a German's value date and a Dutchman's currency. */
static struct meaning column_meaning(struct tl_bank_table *t, size_t column)
{
    const char *first = t->first < t->rows ? tl_bank_cell(&t->row[t->first], column) : "";
    struct meaning meaning = meaning_of(&t->r->folded, tl_bytes_str(t->header->cell[column]));

    if (meaning.role == TL_BANK_VALUE_ON && tl_currency_coded(tl_bytes_str(first)) != NULL)
        meaning.role = TL_BANK_CURRENCY;
    if (meaning.rank > BY_HINT && first[0] != '\0' && !tl_bank_is_day(first) &&
        !tl_bank_is_amount(first))
        meaning.role = TL_BANK_UNKNOWN;
    return meaning;
}

/* Square has "Deposit ID" and "Deposit Details" beside its amount. */
static bool is_used(const struct tl_bank_table *t, enum tl_bank_role role)
{
    return role != TL_BANK_CREDIT || t->of[TL_BANK_AMOUNT] == TL_BANK_NO_COLUMN ||
           t->of[TL_BANK_DEBIT] != TL_BANK_NO_COLUMN;
}

static void by_names(struct tl_bank_table *t)
{
    const char *const *name = t->header->cell;
    size_t best[TL_BANK_ROLES] = {0};
    size_t rival[TL_BANK_ROLES] = {0};

    t->r->at = t->header->line;
    t->columns = t->header->count;
    for (size_t c = 0; c < t->columns; c++) {
        const struct meaning m = column_meaning(t, c);

        t->role[c] = m.role;
        if (t->of[m.role] == TL_BANK_NO_COLUMN || m.rank < best[m.role]) {
            t->of[m.role] = c;
            best[m.role] = m.rank;
            rival[m.role] = 0;
        } else if (m.rank == best[m.role]) {
            rival[m.role] = c;
        }
        t->is_american = t->is_american || strcmp(name[c], "Check or Slip #") == 0 ||
                         strcmp(name[c], "Running Bal.") == 0;
    }
    if (t->of[TL_BANK_OF_INVOICES] != TL_BANK_NO_COLUMN)
        tl_bank_refuse(t->r,
                       "it has a column \"%s\", so it is a list of invoices or remittance advice, "
                       "and not a bank's file",
                       name[t->of[TL_BANK_OF_INVOICES]]);
    for (enum tl_bank_role role = TL_BANK_BOOKED_ON; role <= TL_BANK_CREDIT; role++)
        if (rival[role] > 0 && role != TL_BANK_VALUE_ON && is_used(t, role) &&
            columns_differ(t, t->of[role], rival[role]))
            tl_bank_refuse(t->r,
                           "columns \"%s\" and \"%s\" could both hold the %s; remove or rename one",
                           name[t->of[role]], name[rival[role]],
                           role == TL_BANK_BOOKED_ON ? "booking date" : "amount");
    if (t->of[TL_BANK_BOOKED_ON] == TL_BANK_NO_COLUMN)
        t->of[TL_BANK_BOOKED_ON] = t->of[TL_BANK_VALUE_ON];
}

/* Beside both a debit and a credit column, "Amount" is something else; beside one, that one is. */
static void amounts_choose(struct tl_bank_table *t)
{
    size_t *of = t->of;

    if (of[TL_BANK_DEBIT] != TL_BANK_NO_COLUMN && of[TL_BANK_CREDIT] != TL_BANK_NO_COLUMN) {
        of[TL_BANK_AMOUNT] = TL_BANK_NO_COLUMN;
    } else if (of[TL_BANK_AMOUNT] != TL_BANK_NO_COLUMN) {
        const size_t other =
            of[TL_BANK_DEBIT] != TL_BANK_NO_COLUMN ? of[TL_BANK_DEBIT] : of[TL_BANK_CREDIT];

        if (other != TL_BANK_NO_COLUMN)
            t->role[other] = TL_BANK_UNKNOWN;
        of[TL_BANK_DEBIT] = of[TL_BANK_CREDIT] = TL_BANK_NO_COLUMN;
    } else {
        t->unproven = "it has a column for only one of credits and debits";
    }
}

/* ---- by values ---- */

struct values {
    size_t filled;
    size_t days;
    size_t numbers;
    size_t marked; /* numbers with decimals or a minus, which a check number never has */
    size_t stars;
};

static void values_add(struct values *values, const char *cell)
{
    const bool day = tl_bank_is_day(cell);
    const bool number = !day && tl_bank_is_amount(cell);

    values->filled += cell[0] != '\0';
    values->days += day;
    values->numbers += number;
    values->marked += number && strpbrk(cell, ".,-(") != NULL;
    values->stars += strcmp(cell, "*") == 0;
}

static bool has_day(const struct tl_bank_row *row)
{
    for (size_t c = 0; c < row->count; c++)
        if (tl_bank_is_day(row->cell[c]))
            return true;
    return false;
}

static size_t values_count(struct tl_bank_table *t, struct values *values)
{
    size_t dated = 0;

    for (size_t i = 0; i < t->rows; i++) {
        if (!has_day(&t->row[i]))
            continue;
        dated++;
        t->columns = t->row[i].count > t->columns ? t->row[i].count : t->columns;
        for (size_t c = 0; c < t->row[i].count; c++)
            values_add(&values[c], t->row[i].cell[c]);
    }
    return dated;
}

static void role_give(struct tl_bank_table *t, size_t column, enum tl_bank_role role)
{
    t->role[column] = role;
    t->of[role] = column;
}

/* Wells Fargo's: date, amount, a star, check number, text. */
static bool by_known_layout(struct tl_bank_table *t, const struct values *values, size_t dated)
{
    if (t->columns != 5 || values[2].stars != dated)
        return false;
    role_give(t, 0, TL_BANK_BOOKED_ON);
    role_give(t, 1, TL_BANK_AMOUNT);
    role_give(t, 2, TL_BANK_IGNORED);
    role_give(t, 3, TL_BANK_CHECK);
    role_give(t, 4, TL_BANK_TEXT);
    t->is_american = true;
    return true;
}

static void by_values(struct tl_bank_table *t)
{
    struct values values[TL_CSV_FIELDS_MAX] = {{0}};
    const size_t dated = values_count(t, values);
    size_t money[TL_CSV_FIELDS_MAX];
    size_t count = 0;
    bool apart;

    if (by_known_layout(t, values, dated))
        return;
    for (size_t c = 0; c < t->columns; c++) {
        if (values[c].days * 2u > dated && t->of[TL_BANK_VALUE_ON] == TL_BANK_NO_COLUMN)
            role_give(t, c,
                      t->of[TL_BANK_BOOKED_ON] == TL_BANK_NO_COLUMN ? TL_BANK_BOOKED_ON
                                                                    : TL_BANK_VALUE_ON);
        else if (values[c].marked > 0 && values[c].numbers * 2u > values[c].filled)
            money[count++] = c;
    }
    apart = count >= 2 && values[money[0]].filled < dated;
    if (count == 0 || count > (apart ? 3u : 2u) || t->of[TL_BANK_BOOKED_ON] == TL_BANK_NO_COLUMN) {
        tl_bank_refuse(t->r, "no row names its columns, and their values do not tell; add a first "
                             "row with names such as Date, Description, Amount and Balance");
        return;
    }
    role_give(t, money[0], apart ? TL_BANK_DEBIT : TL_BANK_AMOUNT);
    if (apart)
        role_give(t, money[1], TL_BANK_CREDIT);
    if (count > 1u + apart)
        role_give(t, money[count - 1u], TL_BANK_BALANCE);
    if (count > 1 || (!has_day(&t->row[0]) && t->row[0].count >= t->columns))
        t->unproven = "no row names its columns in known words, so they were told by their values";
}

void tl_bank_columns_find(struct tl_bank_table *t)
{
    for (size_t role = 0; role < TL_BANK_ROLES; role++)
        t->of[role] = TL_BANK_NO_COLUMN;
    if (t->header == NULL) {
        by_values(t);
        return;
    }
    by_names(t);
    amounts_choose(t);
}
