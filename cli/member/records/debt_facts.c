/* Keeps the copies of debts' stated facts, and the clients' answers. */
#include "debt_facts.h"

#include "gate_holds.h"
#include "labels.h"

void tl_fact_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    tl_db_put(records->db, "DELETE FROM debt_fact WHERE case_id = ?", &cell, 1);
    tl_stored_hold_end(records, TL_CAUSE_MINOR, id, NULL);
    tl_stored_hold_end(records, TL_CAUSE_STATUS_UNKNOWN, id, NULL);
}

/* ---- the copies ---- */

/* The copy is these numbers, of four bytes each.  New ones go to the end. */
/* clang-format off */
#define NUMBERS(EACH)                                                                              \
    EACH(enum tl_debt_kind, stated.kind) EACH(int32_t, stated.missed_on)                           \
    EACH(int32_t, stated.incurred_on) EACH(int32_t, stated.paid_on)                                \
    EACH(int32_t, stated.charged_off_on) EACH(int32_t, stated.statement_on)                        \
    EACH(int32_t, stated.itemized_on) EACH(uint8_t, stated.itemized_by)                            \
    EACH(int32_t, stated.adult_on) EACH(enum tl_stated_answer, stated.due_is_first)                \
    EACH(bool, stated.unreadable) EACH(bool, stated.has_creditor) EACH(bool, stated.identified)    \
    EACH(bool, stated.age_checked) EACH(uint32_t, stated.doubt)                                    \
    EACH(uint32_t, stated.doubt_checked) EACH(bool, unitemized) EACH(uint32_t, answered)      \
    EACH(bool, stated.resold) EACH(bool, stated.vague) EACH(enum tl_debt_kind, stated.provider)    \
    EACH(enum tl_debt_kind, stated.answered_kind) EACH(int32_t, stated.answered_missed_on)
/* clang-format on */
#define COPY_BYTES (23u * 4u)

struct tl_copied_facts tl_copied_facts_of(struct tl_records *records, const struct tl_id *id)
{
    struct tl_copied_facts copy = {.stated = tl_stated_facts_none()};

    TL_FIRST_ROW (row, records->db,
                  "SELECT stated FROM debt_fact WHERE case_id = ? AND stated IS NOT NULL",
                  TL_VALUES(TL_ID_TEXT(id))) {
        uint8_t bytes[COPY_BYTES] = {0};
        const uint8_t *at = bytes;

        if (row->cell[0].bytes.len == 0)
            break;
        (void)memcpy(bytes, row->cell[0].bytes.ptr,
                     row->cell[0].bytes.len < COPY_BYTES ? row->cell[0].bytes.len : COPY_BYTES);
#define TAKE(type, member) copy.member = (type)tl_get_u32be(at), at += 4;
        NUMBERS(TAKE)
#undef TAKE
    }
    return copy;
}

void tl_copied_facts_keep(struct tl_records *records, const struct tl_id *id,
                          const struct tl_copied_facts *copy)
{
    uint8_t bytes[COPY_BYTES];
    uint8_t *at = bytes;

#define PUT(type, member) tl_put_u32be(at, (uint32_t)copy->member), at += 4;
    NUMBERS(PUT)
#undef PUT
    tl_db_put(records->db, "UPDATE debt_fact SET stated = ?, minor = ? WHERE case_id = ?",
              (const struct tl_cell[]){tl_cell_blob(tl_bytes(bytes, sizeof bytes)),
                                       tl_cell_int(copy->stated.adult_on == INT32_MAX),
                                       tl_cell_text(TL_ID_TEXT(id))},
              3);
}

/* ---- the answers ---- */

struct tl_fact_answers tl_fact_answers_of(struct tl_records *records, const char *client)
{
    struct tl_fact_answers answers = {.has_balance_date = false};

    if (records->db != NULL)
        TL_FIRST_ROW (row, records->db,
                      "SELECT kind, due_is_first, balance_date FROM fact_answer WHERE client = ?",
                      TL_VALUES(client != NULL ? client : ""))
            answers = (struct tl_fact_answers){
                (enum tl_debt_kind)tl_row_int(row, "kind"),
                (enum tl_stated_answer)tl_row_int(row, "due_is_first"),
                tl_row_int(row, "balance_date") >= 0, (uint8_t)tl_row_int(row, "balance_date")};
    return answers;
}

void tl_fact_answers_keep(struct tl_records *records, const char *client,
                          const struct tl_fact_answers *given)
{
    const struct tl_fact_answers old = tl_fact_answers_of(records, client);
    const struct tl_fact_answers *balance = given->has_balance_date ? given : &old;

    tl_db_put(
        records->db,
        "INSERT INTO fact_answer VALUES (?, ?, ?, ?) ON CONFLICT (client) DO UPDATE SET kind ="
        " excluded.kind, due_is_first = excluded.due_is_first, balance_date ="
        " excluded.balance_date",
        TL_VALUES(client, given->kind != TL_DEBT_KIND_UNKNOWN ? given->kind : old.kind,
                  given->due_is_first != TL_STATED_NEITHER ? given->due_is_first : old.due_is_first,
                  balance->has_balance_date ? balance->balance_date : -1));
}
