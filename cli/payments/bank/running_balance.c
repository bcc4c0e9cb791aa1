/* Tells by the running balance whether two equal entries of one day are one payment (ADR 158).
 *
 * Another balance alone proves nothing, because banks reorder a day's entries between downloads.
 * What counts is whether the known entry can lie outside the part of the day that the file has. */
#include "running_balance.h"

#include "base/mem.h"

/* How many entries on either side are compared. */
#define NEIGHBORS 1000u

struct tl_statement_span {
    int32_t first_on; /* of its entries */
    int32_t last_on;
    bool continues; /* it begins within a day, at the balance where all earlier files end */
    bool seen;      /* the register has had a statement with its days and balances */
};

static bool continues(struct tl_db *db, const struct tl_bank_statement *s, int32_t first_on)
{
    return s->has_opening &&
           tl_db_number(
               db,
               "SELECT 1 FROM bank_period p WHERE account = ? AND currency = ? AND to_on = ?"
               " AND balanced <> 0 AND closing_minor = ? AND NOT EXISTS (SELECT 1 FROM"
               " bank_period q WHERE q.account = p.account AND q.currency = p.currency AND"
               " q.to_on >= p.to_on AND (q.to_on > p.to_on OR (q.from_on = ? AND"
               " q.balanced <> 0 AND q.opening_minor = p.closing_minor))) LIMIT 1",
               TL_VALUES(s->account, s->currency, first_on, s->opening_minor, s->from_on), 0) != 0;
}

static bool is_seen(struct tl_db *db, const struct tl_bank_statement *s)
{
    return tl_db_number(
               db,
               "SELECT 1 FROM bank_period WHERE account = ? AND currency = ? AND from_on = ?"
               " AND to_on = ? AND balanced <> 0 AND opening_minor = ? AND closing_minor = ?",
               TL_VALUES(s->account, s->currency, s->from_on, s->to_on, s->opening_minor,
                         s->closing_minor),
               0) != 0;
}

void tl_running_balance_init(struct tl_running_balance *balances, struct tl_db *db,
                             const struct tl_bank_file *file)
{
    size_t statement = SIZE_MAX;

    *balances = (struct tl_running_balance){
        file, tl_mem_new(file->statements + 1u, sizeof *balances->span)};
    for (const struct tl_bank_line *line = file->line; line < file->line + file->lines; line++) {
        struct tl_statement_span *span = &balances->span[line->statement];

        if (!line->has_balance)
            continue;
        if (line->statement != statement) {
            statement = line->statement;
            span->first_on = line->booked_on;
            span->seen = is_seen(db, &file->statement[statement]);
            span->continues = continues(db, &file->statement[statement], line->booked_on);
        }
        span->last_on = line->booked_on;
    }
}

static int64_t before(const struct tl_bank_line *line)
{
    return line->balance_minor - line->amount_minor;
}

/* An entry of the file has the place in the day that the known one had. */
static bool overlaps(const struct tl_bank_file *file, const struct tl_bank_line *line,
                     const struct tl_bank_line *known)
{
    const size_t at = (size_t)(line - file->line);

    for (size_t i = at > NEIGHBORS ? at - NEIGHBORS : 0; i < file->lines && i <= at + NEIGHBORS;
         i++) {
        const struct tl_bank_line *other = &file->line[i];

        if (other->has_balance && other->statement == line->statement &&
            other->booked_on == line->booked_on &&
            (other->balance_minor == known->balance_minor || before(other) == before(known)))
            return true;
    }
    return false;
}

enum tl_by_balance tl_running_balance_compare(const struct tl_running_balance *balances,
                                              const struct tl_bank_line *line,
                                              const struct tl_bank_line *known)
{
    const struct tl_bank_statement *s = &balances->file->statement[line->statement];
    const struct tl_statement_span *span = &balances->span[line->statement];
    const bool first = line->booked_on == span->first_on;
    const bool last = line->booked_on == span->last_on;
    const bool one_reference =
        line->bank_ref[0] != '\0' && strcmp(line->bank_ref, known->bank_ref) == 0;
    bool adjoins;

    if (!line->has_balance)
        return TL_BALANCE_SILENT;
    if (!known->has_balance) /* the entry's first file stated none */
        return first && span->continues && !one_reference ? TL_BALANCE_UNSURE : TL_BALANCE_SILENT;
    if (line->balance_minor == known->balance_minor)
        return TL_BALANCE_EQUAL;
    if (!first && !last)
        return TL_BALANCE_SILENT;
    adjoins = (first && (span->continues || known->balance_minor == s->opening_minor)) ||
              (last && s->has_closing && before(known) == s->closing_minor);
    if (one_reference || overlaps(balances->file, line, known))
        return adjoins ? TL_BALANCE_UNSURE : TL_BALANCE_SILENT;
    if (adjoins)
        return TL_BALANCE_OTHER;
    /* An old download may come again after the bank has reordered its last day. */
    return span->seen ? TL_BALANCE_SILENT : TL_BALANCE_UNSURE;
}

void tl_running_balance_free(struct tl_running_balance *balances)
{
    tl_mem_free(balances->span);
}
