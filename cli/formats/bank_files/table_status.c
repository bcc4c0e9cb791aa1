/* What a table's statuses and a processor's types say of a row.  Only a known status is money. */
#include "private.h"

#include "base/tell.h"

#define WARNING_WORDS                                                                              \
    "not|nicht|non|no|returned|reversed|rejected|hold|held|scheduled|pending|storniert"

bool tl_bank_is_status(const struct tl_bank_table *t, size_t column)
{
    return t->role[column] == TL_BANK_STATUS || column == t->extra[TL_BANK_OUTCOME] ||
           (t->role[column] == TL_BANK_UNKNOWN && t->marks.column[column].is_status);
}

/* "Info" and "Result" may have any words, and "State" may be the payer's. */
static enum tl_bank_standing status_of(const struct tl_bank_table *t, const struct tl_bank_row *row,
                                       size_t column)
{
    const char *cell = tl_bank_cell(row, column);
    const char *words = tl_bank_cell_words(t, cell);

    if (words[0] == '\0')
        return TL_ROW_BOOKED;
    if (tl_marks_standing(words) != TL_ROW_UNKNOWN)
        return tl_marks_standing(words);
    if (tl_bank_says(words, WARNING_WORDS) != NULL)
        return TL_ROW_UNKNOWN;
    if (t->role[column] != TL_BANK_STATUS && column != t->extra[TL_BANK_OUTCOME])
        return TL_ROW_BOOKED;
    words = tl_bank_column_words(t, column);
    return strcmp(words, "info") == 0 || (strlen(cell) == 2 && tl_bank_among(words, "state|estado"))
               ? TL_ROW_BOOKED
               : TL_ROW_UNKNOWN;
}

static bool extra_is(const struct tl_bank_table *t, const struct tl_bank_row *row,
                     enum tl_bank_extra extra, const char *words)
{
    return tl_bank_among(tl_bank_cell_words(t, tl_bank_cell(row, t->extra[extra])), words);
}

static void worsen(enum tl_bank_standing *standing, enum tl_bank_standing to)
{
    *standing = to > *standing ? to : *standing;
}

enum tl_bank_standing tl_bank_row_status(const struct tl_bank_table *t,
                                         const struct tl_bank_row *row)
{
    enum tl_bank_standing standing = TL_ROW_BOOKED;

    for (size_t c = 0; c < t->columns; c++)
        if (tl_bank_is_status(t, c))
            worsen(&standing, status_of(t, row, c));
    if (tl_bank_cell(row, t->extra[TL_BANK_DISPUTE])[0] != '\0' &&
        !extra_is(t, row, TL_BANK_DISPUTE, "won|warning closed|none"))
        worsen(&standing,
               extra_is(t, row, TL_BANK_DISPUTE, "lost") ? TL_ROW_GONE : TL_ROW_CONTESTED);
    if (extra_is(t, row, TL_BANK_CAPTURED, "false|no") || extra_is(t, row, TL_BANK_IMPACT, "memo"))
        worsen(&standing, TL_ROW_PENDING);
    return standing;
}

/* ---- a processor's types ---- */

#define INTERNAL_TYPES                                                                             \
    "hold|release|reserve|reserved|conversion|fee|fees|topup|top up|bank deposit|card deposit|"    \
    "payout failure|payout reversal|payout cancel|einbehaltung|freigabe|wahrungsumrechnung|"       \
    "bankgutschrift|gebuhr|suspension|retenue|retencion|valutaomrekening|bankstorting"
#define TRANSFER_TYPES                                                                             \
    "withdrawal|payout|transfer|cash out|abbuchung|auszahlung|virement|retrait|retirada|opname"
#define BACK_TYPES "refund|reversal|chargeback|dispute|adjustment|payout|withdrawal|ruckzahlung"
/* PayPal's monthly statement has these as descriptions, where others have free text. */
#define DESCRIBED_TYPES                                                                            \
    "general withdrawal|user initiated withdrawal|general currency conversion|bank deposit to pp|" \
    "general card deposit|reversal of general account hold|account hold for|hold on balance|hold " \
    "on available|cancellation of hold|payment hold|payment release|fee reversal|allgemeine "      \
    "abbuchung|von nutzer eingeleitete abbuchung|allgemeine wahrungsumrechnung|bankgutschrift "    \
    "auf|ruckbuchung allgemeiner einbehaltung|einbehaltung fur"

static const char *type_words(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const size_t column =
        t->extra[TL_BANK_EVENT] != TL_NO_COLUMN ? t->extra[TL_BANK_EVENT] : t->of[TL_BANK_TYPE];
    const char *words;

    if (column != TL_NO_COLUMN)
        return tl_bank_cell_words(t, tl_bank_cell(row, column));
    words = tl_bank_cell_words(t, tl_bank_cell_of(t, row, TL_BANK_TEXT));
    return tl_bank_opens(words, DESCRIBED_TYPES) > 0 ? words : "";
}

static void type_read(const struct tl_bank_table *t, struct tl_bank_entry *entry)
{
    const char *words = type_words(t, entry->row);

    if (tl_bank_says(words, INTERNAL_TYPES) != NULL)
        entry->standing = TL_ROW_INTERNAL;
    else if (entry->amount_minor < 0 && tl_bank_says(words, TRANSFER_TYPES) != NULL)
        worsen(&entry->standing,
               entry->standing == TL_ROW_GONE ? TL_ROW_INTERNAL : TL_ROW_TRANSFER);
    else if (entry->amount_minor > 0 && tl_bank_says(words, BACK_TYPES) != NULL)
        entry->doubt = "its type says that it is no new payment";
}

/* ---- the rows ---- */

static const char *status_text(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const char *cell = "";

    for (size_t c = 0; c < t->columns; c++)
        if (tl_bank_is_status(t, c) && status_of(t, row, c) != TL_ROW_BOOKED)
            cell = tl_bank_cell(row, c);
    return tl_bank_quoted(t->r, tl_bytes_str(cell));
}

static const char *doubt_of(struct tl_bank_table *t, const struct tl_bank_entry *entry)
{
    static const char *const doubts[TL_ROW_FAILED + 1] = {
        [TL_ROW_CONTESTED] = "the file says that it is disputed or partly refunded",
        [TL_ROW_GONE] = "the file says that it was refunded or reversed",
        [TL_ROW_INTERNAL] = "it moves your own money within the account"};

    if (entry->standing == TL_ROW_UNKNOWN)
        return tl_texts_print(&t->r->texts,
                              TL_BANK_UNKNOWN_STATUS "\"%s\" may not mean that the money came",
                              status_text(t, entry->row));
    return doubts[entry->standing] != NULL ? doubts[entry->standing] : entry->doubt;
}

static void standing_settle(struct tl_bank_table *t, struct tl_bank_entry *entry)
{
    const int64_t gross = entry->amount_minor + entry->fee_minor;
    const char *side = tl_bank_cell_of(t, entry->row, TL_BANK_SIDE);

    entry->refunded_minor = gross > 0 ? tl_bank_extra_amount(t, entry, TL_BANK_REFUNDED) : 0;
    if (entry->refunded_minor > 0)
        worsen(&entry->standing, entry->refunded_minor < gross ? TL_ROW_CONTESTED : TL_ROW_GONE);
    if (t->r->file->of_processor)
        type_read(t, entry);
    if (strcmp(tl_bank_cell_words(t, side), "neutral") == 0)
        entry->standing = TL_ROW_INTERNAL;
    /* The member's own spending must not fill the inbox. */
    if (entry->amount_minor > 0)
        entry->doubt = doubt_of(t, entry);
    else if (entry->standing <= TL_ROW_GONE &&
             tl_bank_says(tl_bank_cell_words(t, tl_bank_cell_of(t, entry->row, TL_BANK_STATUS)),
                          WARNING_WORDS) != NULL)
        entry->doubt = "its status says that it may not be booked";
}

void tl_bank_marks_heed(struct tl_bank_table *t, const struct tl_bank_row *row,
                        struct tl_bank_line *line)
{
    const size_t column = line->amount_minor > 0 && line->kind == TL_LINE_MONEY &&
                                  line->standing == TL_ROW_BOOKED && line->doubt[0] == '\0'
                              ? tl_bank_marked_status(t, row, TL_MARKS_PAYMENT)
                              : TL_NO_MARK;

    if (column == TL_NO_MARK)
        return;
    line->standing = TL_ROW_UNKNOWN;
    line->doubt = tl_texts_print(
        &t->r->texts, TL_BANK_UNKNOWN_STATUS "\"%s: %s\" may not mean that the money came",
        t->marks.column[column].name, tl_bank_quoted(t->r, tl_bytes_str(row->cell[column])));
}

void tl_bank_standings_settle(struct tl_bank_table *t)
{
    const struct tl_bank_row *first = NULL;
    size_t failed = 0;

    for (size_t i = 0; i < t->entries && t->r->status == TL_OK; i++) {
        struct tl_bank_entry *entry = &t->entry[i];

        if (!entry->pending)
            standing_settle(t, entry);
        if (entry->standing == TL_ROW_FAILED && entry->amount_minor > 0 && failed++ == 0)
            first = entry->row;
    }
    if (first != NULL)
        tl_inform(t->r->request->listener, NULL,
                  "receipts of '%s' whose status says that no money came: %zu; the first is \"%s\" "
                  "on line %zu",
                  t->r->request->path, failed, status_text(t, first), first->line);
}
