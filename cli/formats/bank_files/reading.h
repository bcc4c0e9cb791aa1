/* reading.h -- what the readers of banks' files share.  Private to this folder.
 *
 * The first refusal is kept and later ones are ignored, so a reader may go on to the end of a
 * record before it looks at `status`.  Texts live as long as the file. */
#ifndef TL_BANK_FILES_READING_H
#define TL_BANK_FILES_READING_H

#include "statement.h"

#include "base/ascii.h"
#include "base/currency.h"
#include "base/date_read.h"
#include "base/draft.h"
#include "intake/text.h"
#include "lists/texts.h"
#include "mapping/headings.h"

#include "tl/input_limits.h"

struct tl_bank_reading {
    struct tl_bank_file *file;
    const struct tl_bank_file_request *request;
    struct tl_why *why;
    enum tl_status status;
    size_t at; /* the line of the file that messages name */
    struct tl_texts *texts;
    size_t statement_cap;
    size_t line_cap;
    size_t failed_cap;
    size_t advice_cap;
    size_t total_cap;
    size_t entries;
    int64_t sum_minor; /* of the last statement's entries in its own currency */
    struct tl_draft joined;
    struct tl_draft folded;
    struct tl_draft stated;
    char heading[TL_HEADING_TEXT]; /* that tl_bank_column_words gave last */
};

/* ---- reading.c: the outcome ---- */

void tl_bank_refuse(struct tl_bank_reading *r, const char *format, ...) TL_PRINTF(2, 3);
/* The request must fill `field`. */
void tl_bank_ask(struct tl_bank_reading *r, const char *field, const char *question);
void tl_bank_limit(struct tl_bank_reading *r, size_t count, size_t max, const char *what);
/* False: a field, or an entry's joined text, of that many bytes is too long, and was refused. */
bool tl_bank_text_fits(struct tl_bank_reading *r, size_t len);
void tl_bank_hold(struct tl_bank_reading *r, const char *format, ...) TL_PRINTF(2, 3);
/* Notes one check; a difference stays. */
void tl_bank_checked(enum tl_bank_check *check, bool agrees);
/* Holds the file if it states another balance than its entries lead to. */
void tl_bank_balance_check(struct tl_bank_reading *r, int64_t stated, int64_t computed);

/* Statements follow one another; lines go to the last one. */
struct tl_bank_statement *tl_bank_statement_open(struct tl_bank_reading *r);
struct tl_bank_statement *tl_bank_statement_last(const struct tl_bank_reading *r);
/* Checks opening + entries = closing, where it has both. */
void tl_bank_statement_close(struct tl_bank_reading *r);
struct tl_bank_line tl_bank_line_blank(const struct tl_bank_reading *r);
/* Sets entry_minor of a whole entry if it is 0, and drops references like NONREF. */
void tl_bank_line_add(struct tl_bank_reading *r, struct tl_bank_line line);
/* Keeps a receipt that failed, because an earlier file may have had it as money. */
void tl_bank_failed_add(struct tl_bank_reading *r, struct tl_bank_line line);
void tl_bank_advice_keep(struct tl_bank_reading *r, struct tl_bank_line advice);
void tl_bank_not_booked(struct tl_bank_reading *r, uint32_t currency);

/* With sums kept below TL_BANK_SUM_MAX, no arithmetic on a file's amounts overflows. */
#define TL_BANK_AMOUNT_MAX INT64_C(1000000000000000)
#define TL_BANK_SUM_MAX    INT64_C(1000000000000000000)
void tl_bank_sum(struct tl_bank_reading *r, int64_t *sum, int64_t amount);

static inline int64_t tl_bank_abs(int64_t amount)
{
    return amount < 0 ? -amount : amount;
}

/* ---- scan.c ---- */

/* Part of a text; what lies past its end is left out. */
struct tl_bytes tl_bank_part(struct tl_bytes text, size_t from, size_t len);
struct tl_bytes tl_bank_from(struct tl_bytes text, size_t from);
struct tl_bytes tl_bank_trim(struct tl_bytes text);
bool tl_bank_begins(struct tl_bytes text, const char *with);
/* Where `word` begins, or text.len. */
size_t tl_bank_find(struct tl_bytes text, const char *word);
/* Takes the next line off `rest`, without its end. */
struct tl_bytes tl_bank_next_line(struct tl_bytes *rest);
size_t tl_bank_digits(struct tl_bytes text); /* how many it begins with */
size_t tl_bank_characters(struct tl_bytes text);
/* One to 18 digits and nothing else; otherwise -1. */
int64_t tl_bank_number(struct tl_bytes text);
/* `list` has values parted by "|". */
bool tl_bank_among(const char *value, const char *list);

/* YYMMDD or YYYYMMDD; TL_DATE_NONE if it is no day. */
int32_t tl_bank_day(struct tl_bytes digits);

/* ---- values.c ---- */

/* Builds a text: tl_bank_join puts a blank before its piece, tl_bank_glue does not.
 * tl_bank_joined ends it: valid UTF-8 on one line, with single blanks. */
void tl_bank_join(struct tl_bank_reading *r, const char *piece);
void tl_bank_glue(struct tl_bank_reading *r, struct tl_bytes piece);
const char *tl_bank_joined(struct tl_bank_reading *r);
/* The same for one piece.  It leaves a text that is being built alone. */
const char *tl_bank_text(struct tl_bank_reading *r, struct tl_bytes text);
const char *tl_bank_quoted(struct tl_bank_reading *r, struct tl_bytes text);  /* its beginning */
const char *tl_bank_account(struct tl_bank_reading *r, struct tl_bytes text); /* without blanks */
bool tl_bank_is_iban(const char *text);                                       /* by its shape */

/* These two refuse what they cannot read, and then give 0. */
uint32_t tl_bank_currency(struct tl_bank_reading *r, struct tl_bytes code);
int64_t tl_bank_amount(struct tl_bank_reading *r, struct tl_bytes text, char point,
                       uint32_t currency);
/* The request's currency, for a file that states none. */
uint32_t tl_bank_currency_asked(struct tl_bank_reading *r);

/* ---- stated.c ---- */

/* Appends one element, and the mark that ends it. */
void tl_stated_glue(struct tl_bank_reading *r, struct tl_bytes element, const char *mark);
void tl_stated_put(struct tl_bank_reading *r, struct tl_stated line, uint32_t currency);
/* Ends the text of the lines so far. */
const char *tl_stated_end(struct tl_bank_reading *r);
/* tl_bank_advice_keep, with those lines. */
void tl_bank_advice_add(struct tl_bank_reading *r, struct tl_bank_line advice);

/* ---- phrases.c ---- */

/* Lowercase words without accents, one blank between them.  Valid until the next call. */
const char *tl_bank_fold(struct tl_draft *into, struct tl_bytes text);
/* The length of the first of `phrases` (parted by "|") that the folded text begins with, or 0. */
size_t tl_bank_opens(const char *folded, const char *phrases);
/* Where the folded text has one of them as whole words, or NULL. */
const char *tl_bank_says(const char *folded, const char *phrases);

/* ---- meaning.c ---- */

/* Fills in what the line's text and the bank's word for its `type` tell, and its fields did not:
 * that it is a return, the code, the payer and the method. */
void tl_bank_meaning(struct tl_bank_reading *r, struct tl_bank_line *line, const char *type);

/* ---- the formats ---- */

bool tl_mt940_is(struct tl_bytes head);
void tl_mt940_read(struct tl_bank_reading *r, struct tl_bytes text);
/* Reads field 86, with its line ends.  Gives the bank's word for the type. */
const char *tl_mt940_details(struct tl_bank_reading *r, struct tl_bank_line *line,
                             struct tl_bytes field);
/* An amount that a text mentions; 0 if it is none. */
int64_t tl_mt940_stated(struct tl_bytes text, uint32_t currency);
bool tl_bai2_is(struct tl_bytes head);
void tl_bai2_read(struct tl_bank_reading *r, struct tl_bytes text);
bool tl_ofx_is(struct tl_bytes head);
void tl_ofx_read(struct tl_bank_reading *r, struct tl_bytes text);
bool tl_nacha_is(struct tl_bytes head);
void tl_nacha_read(struct tl_bank_reading *r, struct tl_bytes text);
bool tl_x12_is(struct tl_bytes head);
void tl_x12_read(struct tl_bank_reading *r, struct tl_bytes text);
/* Gives an ACH credit the payer, reference and lines of the 820 in its addenda. */
void tl_x12_addenda(struct tl_bank_reading *r, struct tl_bytes text, struct tl_bank_line *advice);
bool tl_lockbox_is(struct tl_bytes head);
void tl_lockbox_read(struct tl_bank_reading *r, struct tl_bytes text);
void tl_camt_read(struct tl_bank_reading *r, struct tl_text *text);
void tl_pain002_read(struct tl_bank_reading *r, struct tl_text *text);
void tl_bank_table_read(struct tl_bank_reading *r, const char *path);

/* How banks begin the text of an entry that they will book later, with other words. */
#define TL_BANK_HOLD_WORDS "ach hold|memo credit|memo debit|memo post|memo posted"

#endif
