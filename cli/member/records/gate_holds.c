/* Stores the holds of single debts, when each of the member's holds began, and the overrides. */
#include "gate_holds.h"

#include "labels.h"

#include "base/today.h"

#include "tl/entry.h"

enum {
    ASK = TL_GATE_ASK,
    TAKE = TL_GATE_TAKE,
    ESCALATE = TL_GATE_ESCALATE,
    WRITE = TL_GATE_WRITE,
    NOTIFY = TL_GATE_NOTIFY,
    SEND = TL_GATE_SEND,
    CONFIRM = TL_GATE_CONFIRM,
    CLOSE = TL_GATE_CLOSE,
    ALL = ASK | TAKE | ESCALATE | TL_GATE_AGREE | WRITE | NOTIFY | CONFIRM,
    OWN = 0,
    NONE = 0
};
enum { FIXED = 1, QUIET = 2, ASKS = 4 };

const struct tl_cause_row tl_causes[TL_CAUSES] = {
#define CAUSE(NAME, code, scope, acts, flags, ...)                                                 \
    {code,                                                                                         \
     TL_SCOPE_##scope,                                                                             \
     acts,                                                                                         \
     ((flags)&FIXED) != 0,                                                                         \
     ((flags)&QUIET) != 0,                                                                         \
     ((flags)&ASKS) != 0,                                                                          \
     __VA_ARGS__},

#include "gate.def"
#undef CAUSE
};

enum tl_cause tl_cause_coded(struct tl_bytes code)
{
    size_t cause = 0;

    while (cause < TL_CAUSES && !tl_bytes_eq(code, tl_bytes_str(tl_causes[cause].code)))
        cause++;
    return (enum tl_cause)cause;
}

struct tl_cell tl_hold_debt_cell(char hex[TL_ID_TEXT_BYTES], const struct tl_id *debt)
{
    return debt != NULL ? tl_cell_case(hex, debt) : tl_cell_text("");
}

/* A path or a vendor's message may have any bytes, and the records take only UTF-8. */
static struct tl_cell words_cell(char out[TL_HOLD_TEXT], const char *text)
{
    size_t len = 0;

    for (; text != NULL && text[len] != '\0' && len + 1u < TL_HOLD_TEXT; len++)
        out[len] = (unsigned char)text[len] < 0x80u ? text[len] : '?';
    out[len] = '\0';
    return tl_cell_text(out);
}

void tl_stored_hold_put(struct tl_records *records, const struct tl_stored_hold *hold)
{
    char hex[TL_ID_TEXT_BYTES];
    char words[TL_HOLD_TEXT];

    tl_db_put(records->db,
              "INSERT INTO gate_hold VALUES (?, ?, ?, ?, ?) ON CONFLICT (cause, case_id, subject)"
              " DO UPDATE SET words = excluded.words, since_s = CASE WHEN gate_hold.since_s > "
              "excluded.since_s THEN"
              " excluded.since_s ELSE gate_hold.since_s END WHERE gate_hold.words <> "
              "excluded.words OR gate_hold.since_s > excluded.since_s",
              TL_VALUES(tl_causes[hold->cause].code, tl_hold_debt_cell(hex, hold->debt),
                        hold->subject != NULL ? hold->subject : "", words_cell(words, hold->text),
                        tl_now_s()));
}

void tl_stored_hold_end(struct tl_records *records, enum tl_cause cause, const struct tl_id *debt,
                        const char *subject)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell cells[] = {tl_cell_text(tl_causes[cause].code),
                                    tl_hold_debt_cell(hex, debt), tl_cell_text(subject)};

    if (subject == NULL)
        tl_db_put(records->db, "DELETE FROM gate_hold WHERE cause = ? AND case_id = ?", cells, 2);
    else
        tl_db_put(records->db,
                  "DELETE FROM gate_hold WHERE cause = ? AND case_id = ? AND subject = ?", cells,
                  3);
}

void tl_stored_holds_end(struct tl_records *records, enum tl_cause cause, const char *subject)
{
    tl_db_put(records->db, "DELETE FROM gate_hold WHERE cause = ? AND subject = ?",
              TL_VALUES(tl_causes[cause].code, subject));
}

struct opened_hold {
    struct tl_stored_hold hold;
    struct tl_id debt;
    char subject[TL_HOLD_TEXT];
    char words[TL_HOLD_TEXT];
};

static bool hold_read(void *record, void *host, const struct tl_db_row *row)
{
    struct opened_hold *o = record;

    (void)host;
    TL_ROW_COPY(o->subject, row, "subject");
    TL_SHORTEN(o->words, "%s", tl_cell_chars(tl_row_cell(row, "words")));
    o->hold = (struct tl_stored_hold){
        tl_cause_coded(tl_row_bytes(row, "cause")),
        tl_cell_to_case(&o->debt, tl_row_cell(row, "case_id")) ? &o->debt : NULL, o->subject,
        o->words, tl_row_int(row, "since_s")};
    return o->hold.cause != TL_CAUSES;
}

const struct tl_row_reader tl_hold_reader = {sizeof(struct opened_hold), hold_read, NULL};

void tl_hold_override_add(struct tl_records *records, const struct tl_hold_override *leave)
{
    char hex[TL_ID_TEXT_BYTES];

    tl_db_put(records->db,
              "INSERT INTO gate_override VALUES ((SELECT coalesce(max(number), 0) + 1 FROM"
              " gate_override), ?, ?, ?, ?, ?)",
              TL_VALUES(tl_causes[leave->cause].code, tl_hold_debt_cell(hex, leave->debt),
                        leave->until_on, leave->by, tl_now_s()));
}

int32_t tl_hold_override_until(struct tl_records *records, enum tl_cause cause,
                               const struct tl_id *debt)
{
    char hex[TL_ID_TEXT_BYTES];

    return (int32_t)tl_db_number(records->db,
                                 "SELECT until_on FROM gate_override WHERE cause = ? AND case_id IN"
                                 " (?, '') ORDER BY number DESC LIMIT 1",
                                 TL_VALUES(tl_causes[cause].code, tl_hold_debt_cell(hex, debt)),
                                 TL_DATE_NONE);
}
