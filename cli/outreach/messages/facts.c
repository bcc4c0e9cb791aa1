/* Gathers what a message says (tl/messages.h) from a row of an export. */

#include "thanks.h"

#include "autopay/account.h"
#include "autopay/failures.h"
#include "autopay/originator.h"
#include "base/mem.h"
#include "client/names.h"
#include "people/written_name.h"
#include "pipeline/jobs.h"
#include "pipeline/state_words.h"
#include "pipeline/supposed.h"
#include "records/mirror.h"
#include "vault/invoice_fields.h"

#include "tl/file.h"

#define LEVELS 3
/* After that, a payment that came back, or the end of a dispute, is old news. */
#define NEWS_DAYS 60

/* A consumer's second address may be somebody else's, so the carrier gets both and refuses them. */
bool tl_message_address(char out[TL_ADDRESS_TEXT], const struct tl_work_person *person,
                        const struct tl_due *due, enum tl_way way)
{
    struct tl_bytes to =
        tl_bytes_str(tl_ways[way].address != TL_AT_STREET ? tl_way_address(way, person) : "");

    if (tl_ways[way].address == TL_AT_PHONE)
        return tl_phone_dialable(out, person->phone);
    if (tl_ways[way].address == TL_AT_EMAIL &&
        (due->business || strchr(person->email, '@') == strrchr(person->email, '@')))
        to = tl_email_first(person->email);
    TL_FORMAT_INTO(out, TL_ADDRESS_TEXT, "%.*s", (int)to.len,
                   to.len > 0 ? (const char *)to.ptr : "");
    return true;
}

void tl_message_sender(struct tl_outgoing *o, const char *name)
{
    tl_json_set_filled(o->wording, "name", name);
}

/* Any of the person's debts can state it. */
static const char *language_in(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const char *language = NULL;

    for (size_t i = 0; i < row->count && language == NULL; i++)
        language = tl_work_person_language(&tl_outgoing_to(o, row->place[i].step)->person);
    return language;
}

static const char *notice_of(const struct tl_due *due)
{
    return due->debit        ? "debit_notice"
           : due->validation ? "validation"
           : due->suit       ? "legal_notice"
           : due->negative   ? "negative_notice"
           : due->correction ? "correction"
                             : "notice";
}

static const char *step_of(const struct tl_told_debt *first)
{
    const struct tl_due *due = &first->due;

    if (due->writing != TL_WRITING_NONE)
        return tl_writing_step(due->writing);
    if (due->kind == TL_DUE_NOTICE)
        return notice_of(due);
    if (due->news != TL_PLAN_NO_NEWS)
        return due->news == TL_PAYMENT_FAILED ? "payment_failed" : "plan_notice";
    if (due->kind == TL_DUE_CAMPAIGN)
        return "call";
    /* It was not sent in time, or it asks for the customer's other debts. */
    if (due->kind == TL_DUE_PREDUE_REMINDER && (due->late || first->coming))
        return "reminder";
    return tl_name_of(&tl_action_kind_names, due->kind);
}

/* What reached the person since the debt was late and with its present holder. */
static int64_t earlier(struct tl_outgoing *o, const struct tl_due *due, const char *kind)
{
    const int32_t late_on = due->placed_on > due->due_on ? due->placed_on : due->due_on;
    const int32_t since = late_on != TL_DATE_NONE ? late_on : due->opened_on;

    return tl_supposed_times(o->book, &due->case_id, strcmp(kind, "demand") == 0, since) +
           tl_db_number(
               o->book->db,
               "SELECT count(DISTINCT t.date) FROM answer t WHERE t.case_id = ? AND t.kind = ?"
               " AND coalesce(t.ref, '') NOT LIKE '" TL_SKIP_REF
               "%' AND t.date > ? AND NOT EXISTS (SELECT 1 FROM returned b WHERE b.case_id = "
               "t.case_id"
               " AND b.way = t.way AND b.leaf > t.leaf AND (b.ref IS NULL OR b.ref = t.ref))",
               TL_VALUES(TL_ID_TEXT(&due->case_id), kind, TL_DATE(since)), 0);
}

/* The ledger's count is the first debtor's. */
static int64_t joint_level(struct tl_outgoing *o, const struct tl_due *due)
{
    const struct tl_alias customer = tl_outgoing_customer(o, due);
    int64_t reminders = 0;

    TL_EACH_JOURNAL (past, o->records, o->book)
        reminders += tl_db_number(
            past->db,
            "SELECT count(*) FROM message WHERE customer = ? AND step = 'reminder' AND" TL_COUNTS,
            TL_VALUES(customer.text), 0);
    return reminders < LEVELS ? reminders + 1 : LEVELS;
}

static int64_t last_level(struct tl_outgoing *o, const struct tl_due *due)
{
    return tl_journals_most(
        o->records, o->book,
        "SELECT max(m.level) FROM message m JOIN message_case c ON c.message = m.id"
        " WHERE c.case_id = ? AND m.day > ? AND m.debtor = 0 AND" TL_COUNTS,
        TL_VALUES(TL_ID_TEXT(&due->case_id), due->due_on));
}

/* Toward `wanted`, as far as the debt's own steps have come. */
static int64_t level_raised(const struct tl_due *due, int64_t level, int64_t wanted)
{
    return tl_greater(level, tl_lesser(due->reminder_number, wanted));
}

/* Whoever has paid an invoice is not pressed for its late fee. */
static bool sets_tone(const struct tl_told_debt *told)
{
    return !told->coming && !told->only_fees;
}

/* Every debt that it asks for counts, so a new invoice does not soften the tone about an old one.
 * A step before the due date repeats the last tone: the late debts' own steps raise it. */
static int64_t level_of(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_due *first = &o->due.item[row->place[0].step];
    const int64_t raise = first->kind != TL_DUE_PREDUE_REMINDER || first->late;
    int64_t level = 1;

    if (first->gentle)
        return level;
    if (first->debtor != 0)
        return joint_level(o, first);
    for (size_t i = 0; i < row->tolds && level < LEVELS; i++) {
        const struct tl_due *due = &row->told[i].due;
        const int64_t reminders = sets_tone(&row->told[i]) ? earlier(o, due, "reminder") : -1;

        if (reminders < 0)
            continue;
        if (reminders > 0 && earlier(o, due, "demand") > 0)
            return LEVELS;
        level = level_raised(due, level, reminders + raise);
        if (!raise)
            level = level_raised(due, level, last_level(o, due));
    }
    return level < LEVELS ? level : LEVELS;
}

/* Each invoice has its own second reminder, but the customer reads them in one mailbox. */
static void set_level(struct tl_json *facts, struct tl_outgoing *o,
                      const struct tl_outgoing_row *row)
{
    const int64_t level = level_of(o, row);
    bool repeated = false;
    bool pledge = true;

    for (size_t i = 0; i < row->tolds; i++)
        pledge = pledge && row->told[i].due.pledge;
    tl_json_set_flag(facts, "pledge", pledge);
    for (size_t i = 0; i < row->tolds && !repeated; i++)
        repeated = tl_journals_most(
                       o->records, o->book,
                       "SELECT 1 FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND"
                       " m.id = c.message AND m.step = 'reminder' AND m.level = ? AND m.debtor = ?"
                       " AND" TL_COUNTS " LIMIT 1",
                       TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id), level,
                                 row->told[0].due.debtor)) != 0;
    tl_json_set_int(facts, "level", level);
    tl_json_set_flag(facts, "repeated", repeated);
}

/* A reminder of fees alone would thank for the same payment again. */
static void set_thanked(struct tl_json *facts, struct tl_outgoing *o,
                        const struct tl_outgoing_row *row)
{
    bool thanked = false;

    for (size_t i = 0; i < row->tolds && !thanked; i++)
        thanked =
            row->told[i].only_fees &&
            tl_journals_most(
                o->records, o->book,
                "SELECT 1 FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND"
                " m.id = c.message AND m.step = '" TL_STEP_THANKS "' AND" TL_COUNTS " LIMIT 1",
                TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id))) != 0;
    tl_json_set_flag(facts, "thanked", thanked);
}

/* Staff, or a returned payment, may have added a fee of another kind. */
static bool has_other_charges(struct tl_outgoing *o, const struct tl_due *due)
{
    return tl_db_number(o->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND void = 0 AND type IN ('CHARGE',"
                        " 'PAYMENT_REVERSAL', 'RETURN_CODE') LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&due->case_id)), 0) != 0;
}

/* An installment, or what a dispute leaves, need not have the fees in it. */
static void set_fees(struct tl_outgoing *o, struct tl_json *debt, const struct tl_told_debt *told)
{
    const struct tl_due *due = &told->due;

    if (told->thanked)
        tl_json_set_flag(debt, "only_fees", told->only_fees && due->sums.owed_minor > 0);
    if (due->fee_minor <= 0 || due->fee_minor > due->asked_minor || due->disputed || !due->late ||
        due->agreed || tl_outgoing_is_alone(due))
        return;
    TL_SET(debt, TL_INT("fee_minor", due->fee_minor),
           TL_BOOL("late_fee", due->late_fee && !has_other_charges(o, due)),
           TL_BOOL("only_fees", told->only_fees && told->covered_minor == 0));
}

static void set_next_fee(struct tl_json *debt, const struct tl_due *due)
{
    if (due->waiting_fee_minor > 0 && !tl_outgoing_is_alone(due))
        tl_json_set_int(debt, "waiting_fee_minor", due->waiting_fee_minor);
    if (due->next_fee_minor <= 0 || tl_outgoing_is_alone(due))
        return;
    tl_json_set_int(debt, "next_fee_minor", due->next_fee_minor);
    tl_json_set_day(debt, "next_fee_on", due->next_fee_on);
}

static void set_creditor(struct tl_outgoing *o, struct tl_json *debt, const struct tl_due *due)
{
    struct tl_party_name owner;

    tl_json_set(debt, "creditor", tl_outgoing_creditor(o, due));
    /* Only in a preview by a member without a name, or in a call, which does not say it. */
    if (tl_json_get(debt, "creditor") == NULL &&
        tl_party_name(tl_names(o->client), due->owner, &owner))
        tl_json_set_str(debt, "creditor", owner.id);
}

static struct tl_json *debt_of(struct tl_outgoing *o, const struct tl_told_debt *told,
                               const char *greeted)
{
    const struct tl_due *due = &told->due;
    struct tl_json *debt = TL_OBJECT(TL_FILLED("number", due->number));

    set_creditor(o, debt, due);
    TL_SET(debt, TL_TREE("job", tl_job_name(o->records, due, greeted)),
           TL_FILLED("po_number", tl_json_get_chars(told->fields, "po_number")),
           TL_FILLED("description", tl_json_get_chars(told->fields, "description")));
    if (due->business && o->request.way == TL_WAY_EMAIL &&
        tl_invoice_may_have_pdf(o->book, &due->case_id))
        tl_json_set(debt, "pdf_case", tl_json_hex(tl_bytes(due->case_id.b, TL_ID_BYTES)));
    tl_json_set_int(debt, "currency", due->currency);
    tl_json_set_day(debt, "due_on", due->due_on);
    /* The ledger counts through the last closed day, and the message is dated a day later. */
    TL_SET(debt, TL_INT("days_past_due", due->late ? due->days_past_due + 1 : 0),
           TL_INT("asked_minor", due->asked_minor), TL_INT("owed_minor", due->sums.owed_minor),
           TL_BOOL("coming", told->coming));
    if (told->covered_minor > 0)
        tl_json_set_int(debt, "covered_minor", told->covered_minor);
    if (due->disputed_minor > 0 && !tl_outgoing_is_alone(due))
        tl_json_set_int(debt, "disputed_minor", due->disputed_minor);
    set_fees(o, debt, told);
    set_next_fee(debt, due);
    tl_json_set_nonzero(debt, "growth", due->growth);
    tl_json_set_flag(debt, "time_barred", due->barred);
    return debt;
}

static struct tl_json *debts_of(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                                const char *greeted)
{
    struct tl_json *debts = tl_json_array();

    for (int coming = 0; coming < 2; coming++)
        for (size_t i = 0; i < row->tolds; i++)
            if (row->told[i].coming == (coming != 0))
                tl_json_add(debts, debt_of(o, &row->told[i], greeted));
    return debts;
}

/* The first of `debts`. */
static const struct tl_due *first_asked(const struct tl_outgoing_row *row)
{
    size_t i = 0;

    while (row->told[i].coming && i + 1u < row->tolds)
        i++;
    return &row->told[i].due;
}

static void set_letter(struct tl_json *facts, const struct tl_outgoing_row *row,
                       const struct tl_work_person *person)
{
    const struct tl_due *due = first_asked(row);

    TL_SET(facts, TL_FILLED("street", person->street), TL_FILLED("street2", person->street2),
           TL_FILLED("city", person->city), TL_FILLED("state", person->state),
           TL_FILLED("postcode", person->postcode), TL_FILLED("country", person->country),
           TL_FILLED("pay_by", tl_json_get_chars(row->json, "pay_by")),
           TL_FILLED("dispute_by", tl_json_get_chars(row->json, "dispute_by")));
    if (due->validation && (person->original_creditor[0] != '\0' || !due->bought))
        tl_json_set_filled(facts, "original_creditor",
                           person->original_creditor[0] != '\0'
                               ? person->original_creditor
                               : tl_json_get_chars(facts, "creditor"));
    if (due->kind == TL_DUE_SETTLEMENT_OFFER)
        tl_json_set_int(facts, "offer_minor", due->offer_minor);
    tl_json_set_flag(facts, "campaign", due->campaign);
    if (due->itemized.state != TL_ITEMIZATION_KNOWN)
        return;
    TL_SET(facts, TL_DAY("itemized_on", due->itemized.on),
           TL_INT("itemized_minor", due->itemized.sums.itemised_minor),
           TL_INT("interest_minor", due->itemized.sums.interest_minor),
           TL_INT("fees_minor", due->itemized.sums.fees_minor),
           TL_INT("paid_minor", due->itemized.sums.paid_minor),
           TL_INT("credits_minor", due->itemized.sums.credits_minor));
}

/* If the vault gives no mandate, the wording refuses the notice. */
static void set_mandate(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_originator originator;
    struct tl_debit_account account;
    struct tl_why ignored = {0};
    struct tl_case *debt;

    if ((!due->debit && due->writing != TL_WRITING_DEBITS) ||
        due->currency != tl_scheme_currency(TL_SCHEME_SEPA))
        return;
    tl_originator_load(&originator, o->records->db, TL_SCHEME_SEPA);
    if (!originator.set)
        return;
    tl_json_set_filled(facts, "creditor_id", originator.creditor_id);
    debt = tl_mem_new(1, sizeof *debt);
    debt->id = due->case_id;
    debt->currency = tl_scheme_currency(TL_SCHEME_SEPA);
    if (tl_debit_account_read(&account, o->client, debt, &ignored) == TL_OK)
        tl_json_set_filled(facts, "mandate", account.mandate);
    tl_wipe(&account, sizeof account);
    tl_mem_free(debt);
}

static void set_plan(struct tl_json *facts, const struct tl_due *due)
{
    static const char *const words[] = {NULL, "coming", "missed", "declined", "ended", NULL};

    tl_json_set_filled(facts, "plan", words[due->news]);
    tl_json_set_filled(facts, "failure", tl_failure_flag((enum tl_failure)due->failure));
    if (due->other_debts > 0)
        tl_json_set_int(facts, "other_debts", due->other_debts);
    if (due->automatic_minor > 0)
        tl_json_set_int(facts, "automatic_minor", due->automatic_minor);
    if (due->unseen_on != 0)
        TL_SET(facts, TL_DAY("unseen_on", due->unseen_on),
               TL_INT("unseen_minor", due->unseen_minor));
    if (due->takings > 1)
        tl_json_set_int(facts, "takings", due->takings);
}

struct returned {
    int64_t leaf;
    int32_t paid_on;
    bool check;
    int64_t minor; /* on the message's debts, of all payments of that day */
};

/* leaf, paid_day, method, amount_minor */
static void take_returned(struct returned *newest, const struct tl_db_row *row)
{
    const int32_t paid_on = (int32_t)tl_row_int(row, "paid_day");

    if (tl_row_int(row, "leaf") > newest->leaf)
        *newest = (struct returned){tl_row_int(row, "leaf"), paid_on,
                                    tl_bytes_eq(row->cell[2].bytes, tl_bytes_str("check")),
                                    paid_on == newest->paid_on ? newest->minor : 0};
    if (paid_on == newest->paid_on)
        newest->minor -= tl_row_int(row, "amount_minor");
}

/* Only a message that asks for the debt recalls its judgment. */
static void set_judgment(struct tl_json *facts, const struct tl_outgoing_row *row)
{
    const struct tl_due *first = &row->told[0].due;
    int32_t judged_on = TL_DATE_NONE;
    bool partly = false;

    if (first->leaf == 0 || first->writing != TL_WRITING_NONE || first->news != TL_PLAN_NO_NEWS)
        return;
    for (size_t i = 0; i < row->tolds; i++) {
        const int32_t on = row->told[i].due.judged_on;

        partly = partly || (i > 0 && on != first->judged_on);
        judged_on = on > judged_on ? on : judged_on;
    }
    if (judged_on <= 0)
        return;
    tl_json_set_day(facts, "judged_on", judged_on);
    tl_json_set_bool(facts, "partly_judged", partly);
}

#define REMINDED_AFTER(COLUMN)                                                                     \
    "SELECT 1 FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND m.id = c.message "  \
    "AND m." COLUMN " > ? AND m.step IN ('reminder', 'demand') AND" TL_COUNTS " LIMIT 1"

/* Messages that are only planned count too. */
static bool was_reminded_after(struct tl_outgoing *o, const struct tl_id *case_id, int64_t day)
{
    return tl_journals_most(o->records, o->book, REMINDED_AFTER("day"),
                            TL_VALUES(TL_ID_TEXT(case_id), day)) != 0;
}

/* The moment is known to the minute.  A planned message has no time, and comes after all that is
 * recorded. */
static bool was_reminded_since(struct tl_outgoing *o, const struct tl_id *case_id,
                               struct tl_bytes recorded)
{
    struct tl_moment moment;

    if (tl_moment_read(recorded, &moment) != TL_OK)
        return false;
    TL_EACH_JOURNAL (past, o->records, o->book)
        if (tl_db_number(
                past->db, past == o->records ? REMINDED_AFTER("time_s") : REMINDED_AFTER("day"),
                TL_VALUES(TL_ID_TEXT(case_id), past == o->records ? moment.time_s + 60 : 0),
                0) != 0)
            return true;
    return false;
}

/* The customer may believe that the debt is paid, until a later payment shows otherwise or a
 * reminder has said so.  A return can be dated back, so the minute of its recording counts. */
static void set_returned(struct tl_json *facts, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row)
{
    struct returned newest = {.paid_on = TL_DATE_NONE};

    for (size_t i = 0; i < row->tolds && !tl_outgoing_is_alone(&row->told[0].due); i++)
        TL_FEW_ROWS (
            found, o->book->db,
            "SELECT r.leaf, r.paid_day, coalesce(r.method, ''), r.amount_minor, l.recorded FROM "
            "payment r JOIN leaf l ON l.leaf = r.leaf WHERE r.case_id = ? AND"
            " r.amount_minor < 0 AND EXISTS (SELECT 1 FROM posting b WHERE b.leaf = r.leaf AND "
            "b.kind = 'returned_payment' AND b.day >= ?) AND NOT EXISTS (SELECT 1 FROM payment n "
            "WHERE"
            " n.case_id = r.case_id AND n.leaf > r.leaf AND n.amount_minor > 0)",
            TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id), o->day - NEWS_DAYS)) {
            if (!was_reminded_since(o, &row->told[i].due.case_id, tl_row_bytes(found, "recorded")))
                take_returned(&newest, found);
        }
    tl_json_set_day(facts, "returned", newest.paid_on);
    tl_json_set_nonzero(facts, "returned_minor", newest.minor);
    tl_json_set_flag(facts, "returned_check", newest.check);
}

/* The customer may not have heard of the decision.  A collector's answer has its own letter. */
static void set_dispute(struct tl_json *facts, struct tl_outgoing *o,
                        const struct tl_outgoing_row *row)
{
    int32_t closed_on = TL_DATE_NONE;

    for (size_t i = 0; i < row->tolds && !tl_outgoing_is_alone(&row->told[0].due); i++) {
        const struct tl_due *due = &row->told[i].due;
        const int64_t on =
            due->collector || due->disputed
                ? 0
                : tl_db_number(o->book->db,
                               "SELECT max(opened_day + days) FROM dispute WHERE case_id = ? AND"
                               " bureau = 0",
                               TL_VALUES(TL_ID_TEXT(&due->case_id)), 0);

        if (on > closed_on && on >= o->day - NEWS_DAYS && !was_reminded_after(o, &due->case_id, on))
            closed_on = (int32_t)on;
    }
    tl_json_set_day(facts, "dispute_closed_on", closed_on);
}

static bool is_named(const struct tl_outgoing_row *row, const struct tl_cell *case_id)
{
    for (size_t i = 0; i < row->tolds; i++)
        if (tl_cell_is(case_id, TL_ID_TEXT(&row->told[i].due.case_id)))
            return true;
    return false;
}

/* An invoice that is paused, promised or on a plan is not named, so the total could pass for the
 * balance.  A consumer must not hear of such a debt at all. */
static void set_left_out(struct tl_json *facts, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row)
{
    const struct tl_due *first = &row->told[0].due;
    bool left = false;

    if (!first->business || first->collector ||
        (tl_outgoing_is_alone(first) && !row->told[0].thanked))
        return;
    TL_FEW_ROWS (other, o->book->db,
                 "SELECT c.case_id FROM name n CROSS JOIN case_now f CROSS JOIN name o CROSS JOIN"
                 " case_now c WHERE n.case_id = ? AND f.case_id = n.case_id AND o.customer ="
                 " n.customer AND c.case_id = o.case_id AND c.owner = f.owner AND c.ended = 0 AND"
                 " c.owed_minor > 0 AND c.due_day < ?",
                 TL_VALUES(TL_ID_TEXT(&first->case_id), o->day))
        left = left || !is_named(row, tl_row_cell(other, "case_id"));
    tl_json_set_flag(facts, "leaves_out", left);
}

/* A message about several jobs is to the business, and has no job's name or number. */
static void set_addressee(struct tl_json *facts, const struct tl_outgoing *o,
                          const struct tl_outgoing_row *row)
{
    const struct tl_work_person *first = &tl_outgoing_to(o, row->place[0].step)->person;
    struct tl_json *name = row->of_jobs ? tl_json_keep(row->parent) : tl_json_str(first->name);

    if (name == NULL)
        name = tl_jobs_parent_name(o->records, &o->due.item[row->place[0].step].case_id, first);
    tl_json_set_filled(
        facts, "name",
        tl_name_written(tl_json_chars(name), !o->due.item[row->place[0].step].business).text);
    tl_json_free(name);
    if (!row->of_jobs || tl_hash_eq(&first->called, &first->family))
        tl_json_set_filled(facts, "customer", o->due.item[row->place[0].step].customer);
}

/* The books' own page takes one invoice, and its address is too long for paper or a text. */
static void set_invoice_link(struct tl_json *facts, const struct tl_outgoing *o,
                             const struct tl_due *due)
{
    char *link = NULL;

    if (o->request.way == TL_WAY_EMAIL && !due->collector && o->records != NULL &&
        tl_json_count(tl_json_get(facts, "debts")) == 1 &&
        tl_json_get_int(facts, "credit_minor") == 0)
        link = tl_mirror_link(o->records, &due->case_id);
    tl_json_set_filled(facts, "invoice_link", link);
    tl_mem_free(link);
}

struct tl_json *tl_message_facts(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_due *due = &o->due.item[row->place[0].step];
    const struct tl_work_person *person = &tl_outgoing_to(o, row->place[0].step)->person;
    const char *step = step_of(&row->told[0]);
    struct tl_json *facts = TL_OBJECT(
        TL_FILLED("channel",
                  tl_ways[o->request.way == TL_WAY_SOCIAL ? TL_WAY_TEXTS : o->request.way].word),
        TL_FILLED("step", step));
    struct tl_json *debts;

    if (strcmp(step, "reminder") == 0)
        set_level(facts, o, row);
    tl_json_set_filled(facts, "language", language_in(o, row));
    TL_SET(facts, TL_DAY("date", o->day), TL_BOOL("consumer", due->consumer),
           TL_BOOL("third_party", due->collector),
           TL_BOOL("collector", due->collector && due->consumer));
    set_addressee(facts, o, row);
    if (due->business)
        tl_json_set_filled(facts, "contact", tl_name_written(person->contact, true).text);
    debts =
        debts_of(o, row, tl_json_get_str(facts, person->contact[0] != '\0' ? "contact" : "name"));
    if (!row->told[0].coming) /* else they are not those of the debt that it asks for */
        tl_json_set_filled(facts, "joint_debtors", person->joint);
    TL_SET(facts, TL_FILLED("creditor", tl_json_get_chars(tl_json_at(debts, 0), "creditor")),
           TL_INT("currency", due->currency),
           TL_FILLED("payment_reference", tl_json_get_chars(row->json, "payment_reference")),
           TL_TREE("debts", debts), TL_INT("credit_minor", row->credit_minor),
           TL_TREE("total_minor", tl_json_keep(tl_json_get(row->json, "together_minor"))),
           TL_FILLED("time_barred_disclosure",
                     tl_json_get_chars(row->json, "time_barred_disclosure")));
    if (o->request.way == TL_WAY_LETTERS)
        set_letter(facts, row, person);
    set_invoice_link(facts, o, due);
    set_mandate(facts, o, due);
    tl_json_set_flag(facts, "reported", due->reported);
    set_plan(facts, due);
    set_returned(facts, o, row);
    set_dispute(facts, o, row);
    set_left_out(facts, o, row);
    set_judgment(facts, row);
    set_thanked(facts, o, row);
    tl_json_set_filled(facts, "paid_on", tl_json_get_chars(row->json, "paid_on"));
    if (due->writing != TL_WRITING_NONE)
        tl_json_set_filled(facts, "original_creditor", person->original_creditor);
    tl_agreed_facts(facts, o, due);
    tl_outgoing_state_facts(o, facts, &(struct tl_state_message){due, person, row});
    return facts;
}
