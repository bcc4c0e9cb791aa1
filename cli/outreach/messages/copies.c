/* Sends the copies of an email, and tells whether any of them got through. */
#include "private.h"

#include "base/tell.h"
#include "people/written_name.h"
#include "pipeline/contacts.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include "tl/file.h"

#define LAST_LEVEL 3

/* ---- who gets one ---- */

/* From the last reminder of the debt's schedule on.  An old debt's first reminder is not that,
 * unless the schedule has no other. */
static bool is_at_last_reminder(struct tl_outgoing *o, const struct tl_due *due, int64_t level)
{
    int64_t reminders = 0;
    int64_t last_day = 0;

    TL_STORED_CASE_OF (c, o->book, TL_ID_TEXT(&due->case_id)) {
        const struct tl_policy *policy = tl_outlook_of(o->due.outlook, c).policy;

        for (size_t i = 0; policy != NULL && i < policy->rule_count; i++) {
            const struct tl_rule *rule = &policy->rule[i];

            if (!tl_rule_reminds_once(rule))
                continue;
            reminders++;
            last_day = rule->days > last_day ? rule->days : last_day;
        }
    }
    if (reminders == 0)
        return level >= LAST_LEVEL;
    return due->days_past_due >= last_day && (level > 1 || reminders == 1);
}

static bool is_escalated(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                         const struct tl_json *facts)
{
    const int64_t level = tl_json_get_int(facts, "level");
    bool escalated = tl_json_has_str(facts, "step", "demand");

    for (size_t i = 0; i < row->tolds && !escalated && tl_json_has_str(facts, "step", "reminder");
         i++)
        escalated = !row->told[i].coming && is_at_last_reminder(o, &row->told[i].due, level);
    return escalated;
}

/* A row can have the debts of several jobs.  Only who is a contact for each may read about all. */
static void keep_common(struct tl_contact_list *list, const struct tl_contact_list *other)
{
    size_t kept = 0;

    for (size_t i = 0; i < list->count; i++)
        if (tl_contacts_find(other, list->at[i].email) < other->count)
            list->at[kept++] = list->at[i];
    list->count = kept;
}

static bool is_new_customer(const struct tl_outgoing *o, const struct tl_outgoing_row *row,
                            size_t at)
{
    const char *customer = tl_outgoing_due(o, row->place[at].step)->customer;

    for (size_t i = 0; i < at && customer != NULL; i++) {
        const char *earlier = tl_outgoing_due(o, row->place[i].step)->customer;

        if (earlier != NULL && strcmp(earlier, customer) == 0)
            return false;
    }
    return true;
}

enum tl_status tl_copies_find(const struct tl_pass *p, struct tl_outgoing *o,
                              const struct tl_outgoing_row *row, const struct tl_json *facts,
                              struct tl_contact_list *out, struct tl_why *why)
{
    const size_t first = row->place[0].step;
    const bool escalated =
        tl_outgoing_to(o, first)->person.more_contacts && is_escalated(o, row, facts);
    struct tl_contact_list other;
    enum tl_status status = TL_OK;

    out->count = 0;
    if (p->own == NULL || p->own->reply[0] == '\0') /* an answer is for whoever asked */
        status = tl_outgoing_other_contacts(o, tl_outgoing_due(o, first),
                                            &tl_outgoing_to(o, first)->person, escalated, out, why);
    if (out->count == 0)
        return status;
    for (size_t i = 0; i < row->tolds; i++)
        if (!row->told[i].due.business)
            out->count = 0;
    for (size_t i = 1; i < row->count && out->count > 0 && status == TL_OK; i++) {
        const size_t step = row->place[i].step;

        if (!is_new_customer(o, row, i))
            continue;
        status = tl_outgoing_other_contacts(
            o, tl_outgoing_due(o, step), &tl_outgoing_to(o, step)->person, escalated, &other, why);
        keep_common(out, &other);
    }
    tl_wipe(&other, sizeof other);
    return status;
}

/* ---- sending ---- */

struct copy {
    struct tl_pass *p;
    struct tl_outgoing *o;
    const struct tl_outgoing_row *row;
    const struct tl_work_person *person;
    struct tl_journal_row message;
    struct tl_outbound outbound;
    struct tl_written written;
    char secret[TL_DEBTOR_SECRET_TEXT];
};

static void describe(struct copy *c, const char *to)
{
    struct tl_journal_row *m = &c->message;

    m->reference[0] = m->tracking[0] = m->detail[0] = '\0';
    TL_FORMAT(m->step, TL_STEP_COPY);
    m->address = tl_address_alias(c->p->records, to);
    m->person = tl_person_alias(c->p->records, c->person, to);
    tl_message_id_new(m, c->p);
    c->outbound.id = m->id;
    c->outbound.to = to;
    if (c->p->rules->links) {
        tl_debtor_secret_new(c->secret, c->p->records, &(struct tl_addressed){m->address, m->way});
        c->outbound.secret = c->secret;
    }
}

static void keep(struct copy *c, const char *state)
{
    struct tl_json *words = tl_words_sent(c->outbound.to, &c->written, c->outbound.secret);

    tl_message_keep(c->p->records, &c->message, state, words, c->row);
    tl_json_free(words);
    if (c->outbound.secret != NULL)
        tl_message_keep_link(c->p->records, &c->message, c->person, c->secret);
}

static enum tl_status hand_over(struct copy *c, struct tl_why *why)
{
    const struct tl_carrier *carrier = &c->p->request->carrier;
    struct tl_handoff result = {.kind = TL_HANDOFF_UNCLEAR};
    struct tl_journal_row *m = &c->message;
    struct tl_journal_row now;

    carrier->hand(carrier->host, &c->outbound, &result);
    TL_COPY(m->detail, result.detail);
    TL_COPY(m->tracking, result.tracking);
    c->p->unclear += result.kind == TL_HANDOFF_UNCLEAR;
    tl_given_begin(&c->o->given);
    if (tl_journal_find(c->p->records, TL_JOURNAL_SELECT "id = ?", m->id, &now) &&
        tl_journal_is(&now, TL_SENDING))
        tl_journal_move(&c->o->given, m,
                        result.kind == TL_HANDOFF_TAKEN     ? TL_SENT
                        : result.kind == TL_HANDOFF_UNCLEAR ? TL_UNCLEAR
                                                            : TL_UNSENT);
    if (result.kind == TL_HANDOFF_REFUSED)
        tl_journal_stop(c->p->records, &m->address, m->way, TL_STOP_DEAD);
    if (result.kind != TL_HANDOFF_TAKEN && result.kind != TL_HANDOFF_UNCLEAR)
        tl_warn(tl_workspace_listener(c->p->ws), NULL,
                "the copy of a message to a further contact did not go out: %s", result.detail);
    return tl_given_end(&c->o->given, why);
}

static enum tl_status send_one(struct copy *c, const char *to, struct tl_why *why)
{
    const struct tl_carrier *carrier = &c->p->request->carrier;
    struct tl_why cause = {0};
    struct tl_gate_verdict verdict;
    enum tl_status status;
    bool goes;

    describe(c, to);
    if (carrier->write(carrier->host, &c->outbound, &c->written, &cause) != TL_OK) {
        tl_warn(tl_workspace_listener(c->p->ws), NULL,
                "the copy of a message to a further contact did not go out: %s", cause.text);
        return TL_OK;
    }
    tl_given_begin(&c->o->given);
    /* Its original has left, so only a switch or the like stops it, and not the daily cap. */
    c->outbound.clearance =
        tl_gate_clear(&c->p->gate, TL_GATE_NOTIFY, &c->message.case_id, &verdict);
    goes = c->outbound.clearance != NULL &&
           (!tl_gate_check(&c->p->gate, TL_GATE_SEND, NULL, &verdict) ||
            verdict.causes == 1u << TL_CAUSE_CAP) &&
           tl_address_stopped(c->p->records, &c->message.address, TL_WAY_EMAIL) == TL_STOP_NONE;
    if (goes)
        keep(c, TL_SENDING);
    status = tl_given_end(&c->o->given, why);
    c->p->allowance.granted += goes;
    return status == TL_OK && goes ? hand_over(c, why) : status;
}

enum tl_status tl_copies_send(struct tl_pass *p, const struct tl_outgoing_row *row,
                              const struct tl_journal_row *original,
                              const struct tl_contact_list *to, struct tl_json *facts,
                              struct tl_why *why)
{
    struct tl_outgoing *o = p->own != NULL ? p->own_export : &p->outgoing[original->way];
    const struct tl_work_person *person = &tl_outgoing_to(o, row->place[0].step)->person;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < to->count && status == TL_OK; i++) {
        const struct tl_contact_person *contact = &to->at[i];
        const char *greeted = contact->role == TL_WRITE_COPY ? person->contact : contact->name;
        struct copy c = {
            .p = p,
            .o = o,
            .row = row,
            .person = person,
            .message = *original,
            .outbound = {.way = TL_WAY_EMAIL, .case_id = original->case_id, .facts = facts}};

        tl_json_set(facts, "contact",
                    greeted[0] != '\0' ? tl_json_str(tl_name_written(greeted, true).text)
                                       : tl_json_null());
        status = send_one(&c, contact->email, why);
        tl_wipe(c.secret, sizeof c.secret);
    }
    return status;
}

/* ---- what came back ---- */

#define SAME_EMAIL " customer = ? AND day = ? AND time_s = ? AND case_id = ? AND id <> ?"

static void each_of_same(struct tl_records *records, const struct tl_journal_row *m,
                         const char *sql, struct tl_json *found)
{
    const struct tl_cell cells[] = {tl_cell_text(m->customer.text), tl_cell_int(m->day),
                                    tl_cell_int(m->time_s), tl_cell_text(TL_ID_TEXT(&m->case_id)),
                                    tl_cell_text(m->id)};

    if (m->way == TL_WAY_EMAIL && found != NULL) {
        TL_FEW_ROWS (row, records->db, sql, cells, 5)
            tl_json_add(found, tl_json_text(row->cell[0].bytes));
    } else if (m->way == TL_WAY_EMAIL)
        tl_db_put(records->db, sql, cells, 5);
}

/* The caller gets the addresses at which the same email arrived. */
static struct tl_json *others_of(struct tl_records *records, const struct tl_journal_row *m)
{
    struct tl_json *found = tl_json_array();

    each_of_same(records, m,
                 strcmp(m->step, TL_STEP_COPY) == 0
                     ? "SELECT address FROM message WHERE state = '" TL_SENT "' AND" SAME_EMAIL
                     : "SELECT address FROM message WHERE state = '" TL_SENT
                       "' AND step = '" TL_STEP_COPY "' AND" SAME_EMAIL,
                 found);
    return found;
}

bool tl_copies_arrived(struct tl_records *records, const struct tl_journal_row *message)
{
    struct tl_json *found = others_of(records, message);
    const bool any = tl_json_count(found) > 0;

    tl_json_free(found);
    return any;
}

bool tl_copies_reach_others(struct tl_records *records, const struct tl_journal_row *message,
                            const struct tl_alias *except)
{
    struct tl_json *found = others_of(records, message);
    bool any = false;

    for (size_t i = 0; i < tl_json_count(found) && !any; i++) {
        struct tl_alias alias;

        TL_COPY(alias.text, tl_json_chars(tl_json_at(found, i)));
        any = strcmp(alias.text, except->text) != 0 &&
              tl_address_stopped(records, &alias, TL_WAY_EMAIL) == TL_STOP_NONE;
    }
    tl_json_free(found);
    return any;
}

void tl_copies_came_back(struct tl_records *records, const struct tl_journal_row *copy)
{
    if (strcmp(copy->step, TL_STEP_COPY) == 0)
        each_of_same(records, copy,
                     "UPDATE message SET recorded = '" TL_SENT "' WHERE step <> '" TL_STEP_COPY
                     "' AND recorded = state AND state IN ('" TL_BOUNCED "', '" TL_UNDELIVERED
                     "') AND" SAME_EMAIL,
                     NULL);
}
