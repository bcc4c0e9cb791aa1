/* Answers what every step asks of a session. */
#include "private.h"

enum tl_status tl_bank_session_status(const struct tl_bank_session *b, struct tl_why *why)
{
    const enum tl_status status = tl_db_status(b->records->db, why);

    return status == TL_OK ? tl_casebook_status(b->book, why)
                           : tl_why_wrap(why, status, "cannot use the bank register");
}

struct tl_bank_debt *tl_bank_session_debt(const struct tl_bank_session *b,
                                          const struct tl_cell *case_id)
{
    struct tl_id id;
    const uint32_t place =
        tl_cell_to_case(&id, case_id) ? tl_bank_debt_find(&b->all.debts, &id) : TL_NO_DEBT;

    return place != TL_NO_DEBT && !b->all.debts.debt[place].former ? &b->all.debts.debt[place]
                                                                   : NULL;
}
