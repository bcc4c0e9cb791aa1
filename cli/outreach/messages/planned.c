/* Takes steps that are not due, and messages of staff's own, through the stages of an export. */
#include "drafts.h"

#include "on_request.h"
#include "thanks.h"

#include "base/mem.h"
#include "pipeline/contacts.h"
#include "pipeline/jobs.h"
#include "pipeline/own_state.h"
#include "pipeline/state_words.h"
#include "reporting/receivables.h"
#include "reporting/table.h"

/* ---- steps that are not due ---- */

static bool has_installments(struct tl_casebook *book, const struct tl_id *case_id)
{
    bool has = true;

    TL_STORED_CASE_OF (c, book, TL_ID_TEXT(case_id))
        has = c->instalments > 0;
    return has;
}

/* Adds a step as if it were due.  False: only the ledger knows what it would ask for. */
static bool add_as_if(struct tl_outgoing *o, const struct tl_step_name *step)
{
    const size_t at = o->due.count;
    struct tl_due *due;

    tl_due_as_if(&o->due, o->book, &step->case_id, step->kind);
    if (o->due.count == at)
        return false;
    due = &o->due.item[at];
    due->step_on = step->on;
    if (due->agreed || due->due_on == TL_DATE_NONE ||
        (!due->late && has_installments(o->book, &due->case_id))) {
        due->asked_minor = 0;
        return false;
    }
    if (due->due_on >= o->day && due->kind == TL_DUE_REMINDER)
        due->kind = TL_DUE_PREDUE_REMINDER;
    if (!due->late && !due->disputed)
        due->asked_minor = due->sums.owed_minor;
    return true;
}

/* A statement has every open item, also one that a plan or settlement keeps from reminders. */
static void add_open_item(struct tl_outgoing *o, const struct tl_id *case_id)
{
    const size_t at = o->due.count;

    if (!add_as_if(o, &(struct tl_step_name){*case_id, TL_DUE_REMINDER, o->day}) &&
        o->due.count > at && o->due.item[at].agreed && !o->due.item[at].disputed)
        o->due.item[at].asked_minor = o->due.item[at].sums.owed_minor;
    if (o->due.count > at) /* an early reminder's debt would stay out of the total */
        o->due.item[at].kind = TL_DUE_REMINDER;
}

/* ---- a draft's own row ---- */

static void refuse(struct tl_own_row *own, const char *reason)
{
    if (own->reason[0] == '\0')
        TL_SHORTEN(own->reason, "%s", reason);
}

static enum tl_status open_way(struct tl_outgoing *o, const struct tl_pass *p, enum tl_way way,
                               int64_t now_s, struct tl_why *why)
{
    enum tl_status status;

    *o = (struct tl_outgoing){.request.way = way, .automatic = true, .now_s = now_s};
    status = tl_outgoing_open(o, p->ws, why);
    if (status == TL_OK)
        tl_message_sender(o, p->rules->name);
    return status;
}

/* The row that goes to the recipient of this debt, which need not be open; or NULL. */
static enum tl_status find_row_of(struct tl_outgoing *o, const struct tl_due *about,
                                  struct tl_outgoing_row **out, struct tl_why *why)
{
    struct tl_work_person like;
    enum tl_status status = tl_outgoing_person(o, about, &like, why);

    *out = NULL;
    if (status == TL_OK)
        status = tl_outgoing_choose_contact(o, about, &like, why);
    for (size_t i = 0; i < o->rows && status == TL_OK && *out == NULL; i++) {
        const size_t step = o->row[i].place[0].step;

        if (o->row[i].json != NULL && tl_outgoing_may_share(o, step, about, &like) &&
            tl_is_addressee(o, about, &like, &tl_outgoing_to(o, step)->person))
            *out = &o->row[i];
    }
    tl_wipe(&like, sizeof like);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

static bool counts_contacts(const struct tl_due *due)
{
    return (due->collector && due->consumer) || due->cap.contacts > 0;
}

/* The message itself obeys the stop list, and may go while a reply waits. */
static enum tl_status make_statement(struct tl_own_row *own, const struct tl_pass *p,
                                     struct tl_why *why)
{
    const struct tl_due *about = &own->o.due.item[0];
    struct tl_due_list open = {.outlook = NULL};
    struct tl_outgoing_row *row = NULL;
    struct tl_outgoing o;
    enum tl_status status = open_way(&o, p, TL_WAY_EMAIL, 0, why);

    o.request.again = true;
    o.obeys_stops = false;
    if (status == TL_OK)
        tl_jobs_debts(&open, &o, &about->case_id);
    for (size_t i = 0; i < open.count; i++)
        add_open_item(&o, &open.item[i].case_id);
    tl_due_free(&open);
    tl_outgoing_begin(&o);
    if (status == TL_OK)
        status = tl_outgoing_make(&o, why);
    if (status == TL_OK)
        status = find_row_of(&o, about, &row, why);
    if (counts_contacts(about))
        refuse(own, "the law counts the contacts about each of this person's debts, so it cannot "
                    "have a statement");
    else if (row == NULL)
        refuse(own, "a statement would have no open item");
    else
        own->statement = tl_message_facts(&o, row);
    tl_outgoing_free(&o);
    return status;
}

/* Whoever wrote for a business gets the answer.  A consumer's debt must not reach anybody else. */
static void address_answer(struct tl_own_row *own, const char *writer)
{
    struct tl_work_person *person = &tl_outgoing_edit_to(&own->o, 0)->person;
    const struct tl_alias theirs = tl_address_alias(own->o.records, writer);

    if (own->o.due.item[0].business)
        (void)TL_FITS(person->email, "%s", writer);
    else if (strcmp(theirs.text, tl_address_alias(own->o.records, person->email).text) != 0)
        refuse(own, "the reply did not come from the consumer's address on file");
}

static enum tl_status read_addressee(struct tl_own_row *own, const char *writer, bool *found,
                                     struct tl_why *why)
{
    struct tl_outgoing *o = &own->o;
    const struct tl_due *due = &o->due.item[0];
    struct tl_addressee *to = tl_outgoing_edit_to(o, 0);
    enum tl_status status = tl_outgoing_permission(o, due, &to->permission, why);

    if (status == TL_OK && !to->permission.allowed)
        refuse(own, to->permission.reason);
    if (status == TL_OK)
        status = tl_outgoing_person(o, due, &to->person, why);
    *found = status == TL_OK;
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED) {
        *why = (struct tl_why){0};
        refuse(own, "the vault does not have the customer");
        return TL_OK;
    }
    if (status == TL_OK && writer != NULL)
        address_answer(own, writer);
    else if (status == TL_OK)
        status = tl_outgoing_choose_contact(o, due, &to->person, why);
    if (status == TL_OK && (to->person.email[0] == '\0' || to->person.cut))
        refuse(own, "no email address in the vault");
    return status;
}

/* A row that is forbidden is made all the same, so that staff can read it. */
static enum tl_status fill_own(struct tl_own_row *own, struct tl_why *why)
{
    struct tl_outgoing *o = &own->o;
    const struct tl_due *due = &o->due.item[0];
    struct tl_permission of_state = {.allowed = true};
    struct tl_state_lack lacks;
    enum tl_status status;

    if (!tl_outgoing_state_allows(o, due, &tl_outgoing_to(o, 0)->person, &of_state))
        refuse(own, of_state.reason);
    if (tl_outgoing_lacks_state(o, due, &tl_outgoing_to(o, 0)->person, &lacks))
        refuse(own, lacks.text);
    if (tl_hold_gaps_has(&o->gaps, due->customer, &due->case_id))
        refuse(own, "it lacks its customer's protection; the next import sets that");
    if (due->undecided != NULL)
        refuse(own, due->undecided);
    if (tl_outgoing_lacks_words(o, due))
        refuse(own, "the debt is time-barred, and its state requires a disclosure");
    o->read = true;
    status = tl_outgoing_index_mailboxes(o, why);
    if (status == TL_OK)
        status = tl_outgoing_guard(o, why);
    if (o->step[0].out || !tl_outgoing_may_reach(o, 0))
        refuse(own, o->step[0].reason);
    o->step[0].out = false;
    tl_outgoing_group(o);
    if (status == TL_OK && !tl_outgoing_within_limit(o, &o->row[0]))
        refuse(own, o->step[0].reason);
    o->step[0].out = false;
    if (status == TL_OK)
        status = tl_outgoing_fill(o, &o->row[0], why);
    own->row = status == TL_OK && o->row[0].json != NULL ? &o->row[0] : NULL;
    return status;
}

/* As a notice, the row names no other debt, and waits for no reply. */
static enum tl_status make_own(struct tl_own_row *own, const struct tl_pass *p,
                               const struct tl_stored_draft *draft, const struct tl_id *about,
                               struct tl_why *why)
{
    struct tl_outgoing *o = &own->o;
    struct tl_due *due =
        tl_due_add_debtor(&o->due, o->book, about, (uint8_t)tl_json_get_int(draft->body, "debtor"));
    enum tl_status status;
    bool found = false;

    tl_outgoing_begin(o);
    if (due == NULL) {
        refuse(own, "your member no longer has the debt");
        return tl_db_status(o->book->db, why);
    }
    due->kind = TL_DUE_NOTICE;
    due->step_on = (int32_t)(draft->changed_s / 86400);
    due->marks = tl_answer_marks(draft->reply[0] != '\0' ? TL_STEP_OWN_ANSWER : TL_STEP_OWN);
    status = read_addressee(own, tl_json_get_chars(draft->body, "to"), &found, why);
    if (status == TL_OK && found)
        status = fill_own(own, why);
    if (status == TL_OK && own->row != NULL && tl_json_get_bool(draft->body, "statement"))
        status = make_statement(own, p, why);
    return status;
}

static enum tl_status make_thanks(struct tl_own_row *own, const struct tl_pass *p,
                                  const struct tl_stored_draft *draft, struct tl_why *why)
{
    struct tl_thanked paid = tl_thanks_read(&own->o, draft);
    enum tl_status status = tl_db_status(own->o.book->db, why);
    bool may = true;

    if (status == TL_OK && paid.count > 0)
        status = make_own(own, p, draft, &paid.part[0].case_id, why);
    if (status == TL_OK && own->row != NULL)
        status = tl_thanks_fill(&own->o, own->row, &paid, &may, why);
    if (!may)
        refuse(own, "the payment is for a debt that this email may not name");
    tl_mem_free(paid.part);
    return status;
}

static void take_first_row(struct tl_own_row *own)
{
    struct tl_outgoing *o = &own->o;

    for (size_t i = 0; i < o->rows && own->row == NULL; i++)
        if (o->row[i].json != NULL)
            own->row = &o->row[i];
    for (size_t i = 0; i < o->due.count && own->row == NULL; i++)
        refuse(own, o->step[i].reason != NULL ? o->step[i].reason : "");
}

static bool was_reminded_today(struct tl_outgoing *o, const struct tl_due *due)
{
    return tl_db_number(
               o->records->db,
               "SELECT 1 FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND"
               " m.id = c.message AND m.day = ? AND m.step IN ('reminder', 'demand') AND" TL_COUNTS
               " LIMIT 1",
               TL_VALUES(TL_ID_TEXT(&due->case_id), o->day), 0) != 0;
}

static bool is_held(struct tl_casebook *book, const struct tl_id *case_id)
{
    TL_CASE_OF (c, book, TL_ID_TEXT(case_id))
        return tl_receivable_holds(c) != 0;
    return false;
}

/* A monthly statement asks for the whole balance, which a hold or an agreement puts off. */
static void check_monthly(struct tl_own_row *own, const struct tl_due_list *open)
{
    bool put_off = false;
    size_t pledges = 0;

    for (const struct tl_due *due = open->item; due != NULL && due < open->item + open->count;
         due++) {
        put_off =
            put_off || due->agreed || (due->holds != 0 && is_held(own->o.book, &due->case_id));
        pledges += due->pledge;
    }
    own->outdated = put_off || pledges == open->count;
    if (put_off)
        refuse(own, "the customer is on hold, or has agreed on other terms");
    else if (pledges > 0 && own->outdated)
        refuse(own, "only pledges are left");
}

/* A reminder or a statement, as if a step were due for each of the debts that it lists. */
static enum tl_status make_standard(struct tl_own_row *own, const struct tl_stored_draft *draft,
                                    struct tl_why *why)
{
    const bool statement = tl_json_has_str(draft->body, "standard", "statement");
    struct tl_outgoing *o = &own->o;
    struct tl_due_list open = {.outlook = o->due.outlook};
    enum tl_status status;

    tl_jobs_debts(&open, o, &draft->case_id);
    for (size_t i = 0; i < open.count; i++) {
        const struct tl_due *due = &open.item[i];

        if (counts_contacts(due))
            refuse(own, "the law counts the contacts about each of this person's debts, so only "
                        "their schedule can send this");
        if (!statement && was_reminded_today(o, due))
            refuse(own, "the customer has had a reminder today");
        if (statement)
            add_open_item(o, &due->case_id);
        else if (due->late)
            (void)add_as_if(o, &(struct tl_step_name){due->case_id, TL_DUE_REMINDER, o->day});
    }
    if (statement && draft->now_on == 0)
        check_monthly(own, &open);
    tl_due_free(&open);
    if (o->due.count == 0)
        refuse(own, statement ? "a statement would have no open item" : "nothing is past due");
    tl_outgoing_begin(o);
    o->request.again = statement; /* it may follow a reminder closely */
    status = tl_outgoing_make(o, why);
    o->request.again = false;
    if (status == TL_OK && o->rows > 1 && tl_due_add_case(&open, o->book, &draft->case_id) != NULL)
        status = find_row_of(o, &open.item[0], &own->row, why);
    tl_due_free(&open);
    if (status == TL_OK)
        take_first_row(own);
    if (own->row != NULL && !tl_outgoing_may_reach(o, own->row->place[0].step))
        refuse(own, o->step[own->row->place[0].step].reason);
    return status;
}

static enum tl_status make_early(struct tl_own_row *own, const struct tl_stored_draft *draft,
                                 struct tl_why *why)
{
    struct tl_outgoing *o = &own->o;
    struct tl_step_name *step;
    const size_t steps = tl_drafts_steps(o->records, draft->id, &step);
    enum tl_status status;

    for (size_t i = 0; i < steps; i++)
        if (add_as_if(o, &step[i]) && step[i].kind == TL_DUE_REMINDER && step[i].on >= o->day)
            o->due.item[o->due.count - 1u].reminder_number++;
    tl_mem_free(step);
    tl_outgoing_begin(o);
    status = tl_outgoing_make(o, why);
    if (status == TL_OK)
        take_first_row(own);
    return status;
}

static enum tl_status make_on_request(struct tl_own_row *own, const struct tl_pass *p,
                                      const struct tl_stored_draft *draft, struct tl_why *why)
{
    struct tl_outgoing *o = &own->o;
    const char *obstacle = tl_on_request_add(o, p->rules, draft);
    enum tl_status status;

    tl_outgoing_begin(o);
    if (obstacle != NULL) {
        refuse(own, obstacle);
        return tl_db_status(o->book->db, why);
    }
    o->request.again = true; /* it may follow another message closely */
    status = tl_outgoing_make(o, why);
    o->request.again = false;
    if (status == TL_OK)
        take_first_row(own);
    return status;
}

static enum tl_status make(struct tl_own_row *own, const struct tl_pass *p,
                           const struct tl_stored_draft *draft, struct tl_why *why)
{
    if (draft->kind != TL_DRAFT_OWN)
        return make_early(own, draft, why);
    if (tl_draft_is_on_request(draft))
        return make_on_request(own, p, draft, why);
    if (tl_draft_is_written(draft))
        return make_own(own, p, draft, &draft->case_id, why);
    return tl_draft_is_thanks(draft) ? make_thanks(own, p, draft, why)
                                     : make_standard(own, draft, why);
}

enum tl_status tl_own_row_make(struct tl_own_row *out, const struct tl_pass *p,
                               const struct tl_stored_draft *draft, int64_t now_s,
                               struct tl_why *why)
{
    enum tl_status status;

    *out = (struct tl_own_row){.row = NULL};
    status = open_way(&out->o, p, tl_draft_way(draft), now_s, why);
    if (status == TL_OK)
        status = make(out, p, draft, why);
    if (out->row == NULL)
        refuse(out, "nothing is left to write about");
    return status;
}

void tl_own_row_free(struct tl_own_row *own)
{
    tl_outgoing_free(&own->o);
    tl_json_free(own->statement);
}
