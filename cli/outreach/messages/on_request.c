/* Checks a message that the debtor asked for, and records a verification. */
#include "on_request.h"

#include "actions/act.h"
#include "reporting/substantiation.h"
#include "reporting/table.h"

#include "tl/agency.h"

static const char *lacks_channel(const struct tl_send_rules *rules, enum tl_way way)
{
    bool texts = false;

    for (uint32_t i = 0; i < rules->reminder_count; i++)
        texts = texts || rules->reminders[i] == TL_WAY_TEXTS;
    if (way == TL_WAY_TEXTS && !texts)
        return "your sending settings do not use texts";
    return way == TL_WAY_LETTERS && !rules->letters ? "letters are not set up" : NULL;
}

/* Why a pay link would lead to a page that takes no payment; or NULL. */
static const char *dead_end(const struct tl_send_rules *rules, const struct tl_due *due)
{
    if (due->sums.owed_minor <= 0)
        return "nothing is owed";
    if (rules->links && (due->barred || (due->holds >> TL_HOLD_TIMEBARRED & 1u) != 0))
        return "the portal takes no payment on a time-barred debt; send the balance by letter, "
               "which says how to pay";
    return NULL;
}

struct open_disputes {
    uint32_t answered; /* by a verification */
    uint32_t others;
    bool creditor_asked;
};

static struct open_disputes disputes_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct open_disputes open = {.answered = 0};

    TL_CASE_OF (c, book, TL_ID_TEXT(case_id)) {
        struct tl_list disputes = c->disputes;
        struct tl_open_dispute one;

        while (tl_list_next(&disputes, &tl_open_dispute_record, &one)) {
            open.creditor_asked = open.creditor_asked || tl_dispute_asks_for_creditor(&one);
            open.answered += one.regime == TL_REGIME_FDCPA;
            open.others += one.regime != TL_REGIME_FDCPA;
        }
    }
    return open;
}

/* As a notice, the row names no other debt, states the whole balance, and waits for no reply. */
const char *tl_on_request_add(struct tl_outgoing *o, const struct tl_send_rules *rules,
                              const struct tl_stored_draft *draft)
{
    const bool verifies = tl_json_has_str(draft->body, "standard", TL_STEP_VERIFICATION);
    const struct open_disputes open = disputes_of(o->book, &draft->case_id);
    struct tl_due *due = tl_due_add_debtor(&o->due, o->book, &draft->case_id,
                                           (uint8_t)tl_json_get_int(draft->body, "debtor"));

    if (due == NULL)
        return "your member no longer has the debt";
    if (due->debtor != tl_json_get_int(draft->body, "debtor"))
        return "the debt has no such debtor, or that person may not be contacted";
    due->kind = TL_DUE_NOTICE;
    due->step_on = (int32_t)(draft->changed_s / 86400);
    due->asked_minor = due->sums.owed_minor;
    due->verifies = verifies && open.answered > 0 && open.others == 0;
    if (due->untold)
        return "the validation notice must go out first";
    if (!verifies && (due->holds >> TL_HOLD_DISPUTE_VALIDATION & 1u) != 0)
        return "the debt is disputed, so its verification must go out first";
    if (!verifies && due->disputed)
        return open.others == 0 ? "the debt is disputed, so its verification must go out first"
                                : "the debt is disputed; answer the dispute and end it first";
    if (verifies && open.creditor_asked)
        return "the customer has asked for the original creditor's name and address, which this "
               "letter lacks; write your own, and record the verification";
    if (tl_json_has_str(draft->body, "standard", TL_STEP_PAY_LINK) && dead_end(rules, due) != NULL)
        return dead_end(rules, due);
    return lacks_channel(rules, o->request.way);
}

enum tl_status tl_verification_record(struct tl_workspace *ws, const struct tl_journal_row *letter,
                                      struct tl_why *why)
{
    struct tl_casebook *book;
    struct open_disputes open;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    open = disputes_of(book, &letter->case_id);
    if (open.answered == 0 || open.creditor_asked)
        return tl_db_status(book->db, why);
    TL_TEXT(ref, "verify-%s", letter->id);
    status = tl_dispute_verify(ws,
                               &(struct tl_target){.name = TL_ID_TEXT(&letter->case_id),
                                                   .kind = TL_TARGET_INVOICE,
                                                   .on = {.given = true, .days = letter->ended_on},
                                                   .ref = ref,
                                                   .not_personal = true},
                               NULL, TL_UNSEEN, why);
    /* After a refusal, the dispute stays on the work list.  Other results must not wait for it. */
    if (status != TL_ERR_REFUSED && status != TL_ERR_PARTIAL && status != TL_ERR_NOT_FOUND &&
        status != TL_ERR_USAGE && status != TL_ERR_DENIED && status != TL_ERR_CONFLICT)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}
