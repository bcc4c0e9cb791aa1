/* Makes a late fee wait while no reminder can announce it.
 *
 * The hold keeps the debt's deadlines unconfirmed, so the contract waits as it does for the books.
 * Each debt's vault is read once when its fee comes near, and again only if the debt changes. */
#include "late_fee.h"

#include "base/mem.h"
#include "cases/growth.h"
#include "client/vault_read.h"
#include "gate/deadlines.h"
#include "gate/own_holds.h"
#include "people/joint.h"
#include "records/messages.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include <string.h>

/* A fee is near from so many days before its day, which leaves time to find an address. */
#define NEAR_DAYS 14

int32_t tl_late_fee_timer(const struct tl_policy *policy, uint32_t index, const struct tl_case *c)
{
    const struct tl_rule *rule = &policy->rule[index];

    if (rule->action != TL_ACTION_ASSESS_FEE || strstr(rule->id, ".late-fee-") == NULL ||
        c->due_on == TL_DATE_NONE || c->due_on + rule->days < c->came_on)
        return TL_DATE_NONE;
    return tl_rule_due(policy, index, c);
}

/* The debt has a fee that is near or waits, and nothing in writing has told of it. */
static bool needs_announcing(struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy_fetch(book, &c->policy);

    if (policy == NULL || tl_case_ended(c) || c->reminded_on != TL_DATE_NONE ||
        c->demanded_on != TL_DATE_NONE)
        return false;
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (tl_late_fee_timer(policy, i, c) != TL_DATE_NONE &&
            c->due_on + rule->days <= book->closed_on + NEAR_DAYS &&
            tl_guard_will_hold(rule, c, c->due_on + rule->days))
            return tl_db_number(book->db,
                                "SELECT 1 FROM contact WHERE case_id = ? AND kind = 'attempt' AND"
                                " channel IN ('email', 'sms', 'letter')",
                                TL_VALUES(TL_ID_TEXT(&c->id)), 0) == 0;
    }
    return false;
}

struct search {
    struct tl_id *debt;
    size_t count;
    size_t cap;
    struct tl_json *held; /* the texts of the holds, by debt */
    bool refused;         /* this key may not read the vault, so another must look */
};

static void hold(struct search *s, const struct tl_id *debt)
{
    tl_json_set_str(s->held, TL_ID_TEXT(debt), tl_causes[TL_CAUSE_FEE_UNANNOUNCED].sentence);
}

static void take_person(void *host, size_t index, const struct tl_answer *answer)
{
    struct search *s = host;
    struct tl_work_person person = {0};
    struct tl_personal data;

    if (answer->status == TL_OK &&
        tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK) {
        tl_work_debtor_take(&person, &data, 0);
    } else if (answer->status != TL_ERR_NOT_FOUND) {
        s->refused = true;
        return;
    }
    if (person.street[0] == '\0' && person.email[0] == '\0')
        hold(s, &s->debt[index]);
    tl_wipe(&person, sizeof person);
}

static enum tl_status review(struct tl_workspace *ws, bool live, struct tl_why *why)
{
    struct tl_records *records = &ws->records;
    struct tl_casebook *book = &ws->book;
    const int64_t seen_height = tl_sender_number(records, "fees_seen_height");
    const int64_t seen_on = tl_sender_number(records, "fees_seen_on");
    const int32_t near_on = book->closed_on + NEAR_DAYS;
    const struct tl_debt_holds holds = tl_debt_holds_of(records, TL_CAUSE_FEE_UNANNOUNCED);
    struct search s = {.held = tl_json_object()};
    enum tl_status status;

    /* A hold outlasts the missing address, so that the reminder comes before the fee. */
    for (size_t i = 0; i < holds.count; i++)
        TL_CASE_OF (c, book, TL_ID_TEXT(&holds.item[i].debt))
            if (needs_announcing(book, c))
                hold(&s, &c->id);
    tl_mem_free(holds.item);

    if (live && (seen_on != near_on || seen_height != (int64_t)book->height))
        TL_EACH_ROW (row, book->db,
                     "SELECT c.case_id, c.record FROM books_wait w CROSS JOIN case_now c WHERE"
                     " c.case_id = w.case_id AND w.next_on <= ? AND (w.next_on > ? OR c.height > ?)"
                     " AND c.party <> 0 AND c.holder = (SELECT member FROM progress)",
                     TL_VALUES(near_on, seen_on, seen_height)) {
            struct tl_case c;

            if (!tl_book_case_read(book, row, "record", &c))
                break;
            if (tl_json_get(s.held, TL_ID_TEXT(&c.id)) == NULL && needs_announcing(book, &c))
                TL_APPEND(s.debt, s.count, s.cap, c.id);
        }
    status = tl_databases_status(book, records->db, why);
    if (status == TL_OK && s.count > 0)
        status = tl_vault_read_each(
            ws->client,
            &(struct tl_vault_reading){s.debt, s.count, "late-fee-notice", take_person, &s}, why);
    if (status == TL_OK)
        status = tl_own_holds_set(records, TL_CAUSE_FEE_UNANNOUNCED, s.held, why);
    if (status == TL_OK && s.count > 0 && !s.refused) {
        tl_sender_set(records, "fees_seen_height", (int64_t)book->height, "");
        tl_sender_set(records, "fees_seen_on", near_on, "");
        status = tl_db_status(records->db, why);
    }
    tl_json_free(s.held);
    tl_mem_free(s.debt);
    return status;
}

enum tl_status tl_unannounced_fees_hold(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};
    enum tl_status status = tl_workspace_connect(ws, why);
    char mode[16];

    if (status != TL_OK || !tl_deadlines_are_followed(ws))
        return status;
    status = tl_workspace_book_if_any(ws, &book, &absent, why);
    tl_sender_text(&ws->records, "pass", mode, sizeof mode);
    if (status == TL_OK && book != NULL)
        status = review(ws, strcmp(mode, "live") == 0, why);
    return tl_why_wrap(why, status, "cannot check that reminders can announce the late fees");
}
