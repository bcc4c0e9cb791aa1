/* Writes what one letter, call or email says. */

#include "cases/growth.h"
#include "contacts.h"
#include "disclosures.h"
#include "jobs.h"
#include "own_state.h"
#include "private.h"
#include "result/currency_codes.h"
#include "step_holds.h"
#include "work_words.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/pay_reference.h"
#include "base/short_number.h"
#include "people/written_name.h"
#include "records/labels.h"
#include "workspace/position.h"

struct named {
    char text[2048];
    size_t more; /* for which there is no room in the text */
};

/* What stands in a letter beside the debt it is about. */
struct beside {
    const struct tl_due *first;
    const struct tl_work_person *person; /* of that debt */
    const struct tl_json *wording;
    struct tl_outgoing_row *told; /* the row, if it keeps every debt that it names */
    struct named barred;          /* of all debts in the row */
    const char *disclosure;       /* for them; NULL: none */
    unsigned growth;              /* of all debts in the row */
    bool asks_coming;             /* nothing late is left to ask for */
    struct named others;
    struct named coming;     /* mentioned, and not asked for */
    int64_t asked_minor;     /* of the first debt and the others in its currency */
    int64_t covered_minor;   /* of that */
    struct tl_id paid_first; /* the first of those, which the payment reference names */
    struct tl_row_credit credit;
    struct tl_positions *positions;
};

static const char *shown_number(char room[TL_SHORT_NUMBER_TEXT], const struct tl_due *due)
{
    return due->consumer ? tl_short_number(room, due->number) : due->number;
}

static void name_debt(struct named *named, const struct tl_due *due, int64_t minor)
{
    char room[TL_SHORT_NUMBER_TEXT];
    const char *number = shown_number(room, due);
    size_t len = strlen(named->text);
    char money[TL_MONEY_TEXT];

    (void)tl_money_text(money, minor, due->currency, TL_MONEY_PLAIN);
    if (len + strlen(number) + strlen(money) + 40u > sizeof named->text)
        named->more++;
    else
        TL_FORMAT_INTO(named->text + len, sizeof named->text - len, "%s%s %s %s",
                       len > 0 ? "; " : "", number, money, TL_CURRENCY(due->currency));
}

static void set_named(struct tl_json *row, const char *key, struct named *named)
{
    if (named->more > 0)
        TL_FORMAT_INTO(named->text + strlen(named->text), 32, "; and %zu more", named->more);
    tl_json_set_str(row, key, named->text);
}

static bool is_coming(const struct tl_due *due)
{
    return due->leaf != 0 && due->kind == TL_DUE_PREDUE_REMINDER && !due->late;
}

static bool is_only_fees(struct tl_positions *positions, const struct tl_due *due)
{
    return due->late_fee && tl_position_of(positions, &due->case_id).only_fees;
}

/* A demand only mentions the invoices that have not come to their own. */
static bool is_spared(const struct beside *beside, const struct tl_due *due)
{
    return beside->told != NULL && beside->first->kind == TL_DUE_DEMAND && due != beside->first &&
           due->business && !due->agency &&
           (is_only_fees(beside->positions, due) ||
            !(due->demanded || (due->leaf != 0 && due->kind == TL_DUE_DEMAND)));
}

static bool is_asked(const struct beside *beside, const struct tl_due *due)
{
    return beside->asks_coming || !(is_coming(due) || is_spared(beside, due));
}

/* A notice states the whole debt, and a plan's own message its installment. */
static int64_t covered_of(const struct beside *beside, const struct tl_due *due)
{
    int64_t covered;

    if (due->customer == NULL || tl_outgoing_is_alone(beside->first) || !is_asked(beside, due))
        return 0;
    covered = tl_position_of(beside->positions, &due->case_id).covered_minor;
    return covered < due->asked_minor ? covered : due->asked_minor;
}

static void note_barred(struct beside *beside, const struct tl_due *due)
{
    if (!due->barred)
        return;
    name_debt(&beside->barred, due, due->asked_minor);
    if (due->consumer)
        beside->disclosure = tl_disclosure_of(beside->wording, due);
}

/* What a consumer's debt was for may be private, and a collector's message may reach others. */
static struct tl_json *fields_of(const struct tl_due *due, const struct tl_work_person *person)
{
    if ((person->po_number[0] | person->description[0]) == 0 || (due->collector && !due->business))
        return NULL;
    return TL_OBJECT(TL_STR("po_number", person->po_number),
                     TL_STR("description", person->description));
}

static void keep_told(const struct beside *beside, const struct tl_due *due,
                      const struct tl_work_person *person)
{
    struct tl_outgoing_row *row = beside->told;
    struct tl_told_debt *told;

    if (row == NULL)
        return;
    told = TL_APPENDED(row->told, row->tolds, row->tolds_cap);
    *told = (struct tl_told_debt){.due = *due,
                                  .coming = !is_asked(beside, due),
                                  .only_fees = is_only_fees(beside->positions, due),
                                  .covered_minor = covered_of(beside, due),
                                  .fields = fields_of(due, person)};
    if (due->next_fee_minor > 0 || due->waiting_fee_minor > 0)
        tl_due_cover_fees(&told->due, beside->positions->book,
                          tl_position_of(beside->positions, &due->case_id).covered_minor);
    told->due.number = tl_mem_copy(due->number, strlen(due->number));
    told->due.customer = NULL;
    if (row->parent == NULL && due->business && tl_hash_eq(&person->called, &person->family))
        row->parent = tl_json_str(person->name);
    row->of_jobs = row->of_jobs || (!tl_hash_eq(&person->called, &beside->person->called) &&
                                    tl_hash_eq(&person->family, &beside->person->family));
}

void tl_outgoing_row_untell(struct tl_outgoing_row *row)
{
    for (; row->tolds > 0; row->tolds--) {
        tl_mem_free(row->told[row->tolds - 1u].due.number);
        tl_json_free(row->told[row->tolds - 1u].fields);
    }
    tl_json_free(row->parent);
    row->parent = NULL;
    row->of_jobs = false;
}

static void ask_for(struct beside *beside, const struct tl_due *due)
{
    const int64_t covered = covered_of(beside, due);

    tl_row_credit_add(&beside->credit, due, covered);
    if (due->currency != beside->first->currency)
        return;
    if (beside->asked_minor == 0)
        beside->paid_first = due->case_id;
    beside->asked_minor += due->asked_minor;
    beside->covered_minor += covered;
}

/* An export has a column for the credit in one currency, so it names debts in others net of it. */
static void name_beside(struct beside *beside, const struct tl_due *due,
                        const struct tl_work_person *person)
{
    const bool asked = is_asked(beside, due);
    const int64_t unstated = due->currency != beside->first->currency ? covered_of(beside, due) : 0;

    keep_told(beside, due, person);
    note_barred(beside, due);
    beside->growth |= due->growth;
    name_debt(asked ? &beside->others : &beside->coming, due, due->asked_minor - unstated);
    if (asked)
        ask_for(beside, due);
}

static bool in_letter(const struct tl_row_index *index, const struct tl_id *case_id)
{
    return tl_row_first_of_case(index, case_id) != SIZE_MAX;
}

/* `permit` lets a creditor past these, because 12 CFR 1006.6 binds only debt collectors. */
static bool is_left_alone(const struct tl_due *due)
{
    return (due->holds & (1u << TL_HOLD_CEASE | 1u << TL_HOLD_ATTORNEY)) != 0;
}

/* A reached debt, and the step whose addressee may be told of it. */
struct row_namer {
    size_t place;
    size_t step;
};

/* Another debt can have other hours, as with a joint debtor in another time zone.  The message then
 * waits for them, so that it has the debts that the Outbox showed. */
static enum tl_status await_hours(struct tl_outgoing *o, size_t step, const struct tl_due *other,
                                  struct tl_why *why)
{
    struct tl_permission day;
    enum tl_status status;
    int64_t from_s;

    if (!o->automatic || !tl_outgoing_when(o).timed || other->places == 0)
        return TL_OK;
    status = tl_permission_ask(&day, o->client, other, o->request.way, o->day, why);
    if (status != TL_OK || !day.allowed)
        return status;
    from_s = (int64_t)o->day * TL_DAY_S + (int64_t)(day.from_min - day.offset_min) * 60;
    if (from_s > o->now_s)
        tl_outgoing_defer(o, step, "this hour is not permitted", from_s);
    return TL_OK;
}

/* Names a debt to a person if it may be: it is his, and he may be told of it by that way; calls
 * keep to its hours. */
static enum tl_status try_name(struct tl_outgoing *o, const struct tl_reached *reached,
                               struct row_namer naming, struct beside *beside, bool *may,
                               struct tl_why *why)
{
    const size_t place = naming.place;
    const size_t step = naming.step;
    const struct tl_permission *permission = &reached->debt[place].permission;
    const struct tl_addressee *to = tl_outgoing_to(o, step);
    struct tl_permission joined = to->permission;
    struct tl_work_person person;
    enum tl_status status;

    *may = false;
    if (!permission->allowed)
        return await_hours(o, step, reached->debt[place].due, why);
    status = tl_reached_person(reached, o, place, &person, why);
    if (status == TL_OK)
        status = tl_outgoing_choose_contact(o, reached->debt[place].due, &person, why);
    *may = status == TL_OK && tl_outgoing_may_share(o, step, reached->debt[place].due, &person) &&
           tl_is_addressee(o, reached->debt[place].due, &person, &to->person) &&
           tl_permission_join(&joined, permission) &&
           tl_outgoing_state_allows(o, reached->debt[place].due, &person, &joined);
    if (*may && permission->zone[0] != '\0')
        tl_outgoing_edit_to(o, step)->permission = joined;
    if (*may && to->person.language[0] == '\0' && person.language[0] != '\0')
        (void)memcpy(tl_outgoing_edit_to(o, step)->person.language, person.language,
                     sizeof person.language);
    if (*may)
        name_beside(beside, reached->debt[place].due, &person);
    tl_wipe(&person, sizeof person);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* A customer number is one creditor's.  A collector's call names another debt only if the contract
 * counts the conversation for it: 12 CFR 1006.14(b)(2)(i)(B). */
static bool belongs(const struct tl_outgoing *o, const struct tl_row_index *index,
                    const struct tl_due *other)
{
    const bool counted = tl_way_is_spoken(o->request.way) && other->agency && !other->business;
    size_t count;
    const struct tl_row_step *same = tl_row_of_customer(index, other, &count);

    for (size_t i = 0; i < count; i++) {
        const struct tl_due *due = same[i].due;

        if (due->owner == other->owner && (!counted || tl_ties_meet(&due->ties, &other->ties)))
            return true;
    }
    return false;
}

/* Where the law counts contacts, each debt that a row names gets the result. */
static void keep_named(const struct tl_outgoing *o, struct tl_outgoing_row *row,
                       const struct tl_due *due)
{
    struct tl_due *kept;

    if (!(due->collector && due->consumer) &&
        (due->cap.contacts == 0 || o->request.way == TL_WAY_LETTERS))
        return;
    kept = TL_APPENDED(row->named, row->names, row->names_cap);
    *kept = *due;
    kept->number = kept->customer = NULL;
    kept->leaf = due->opened_leaf;
    kept->kind = TL_DUE_REMINDER;
}

/* It is named beside a reminder, but must not turn a note before the due date into one. */
static bool is_too_small(struct tl_outgoing *o, struct tl_positions *positions,
                         const struct tl_due *first, const struct tl_due *other)
{
    if (!o->automatic || !is_coming(first))
        return false;
    return is_only_fees(positions, other) ||
           tl_db_number(o->book->db,
                        "SELECT 1 FROM next_step WHERE case_id = ? AND waits_for = 'below_minimum'",
                        TL_VALUES(TL_ID_TEXT(&other->case_id)), 0) != 0;
}

/* Most customers have no debt beside those in the row, and this finds out without reading any. */
static size_t count_more(struct tl_outgoing *o, const struct tl_row_index *index,
                         const char *customer)
{
    size_t found = 0;

    TL_FEW_ROWS (one, o->book->db, "SELECT case_id FROM name WHERE customer = ?",
                 TL_VALUES(customer)) {
        struct tl_id id;

        found += !tl_cell_to_case(&id, tl_row_cell(one, "case_id")) || !in_letter(index, &id);
    }
    return found;
}

static void load_others(struct tl_outgoing *o, struct tl_outgoing_row *row,
                        const struct tl_row_index *index, const char *customer)
{
    if (count_more(o, index, customer) > 0)
        tl_due_beside(&row->others, o->book, customer,
                      &tl_outgoing_due(o, row->place[0].step)->case_id);
}

static void load_jobs(struct tl_outgoing *o, struct tl_outgoing_row *row,
                      const struct tl_row_index *index)
{
    struct tl_json *all = o->automatic ? tl_jobs_customers(o->records, o->book,
                                                           tl_outgoing_due(o, row->place[0].step))
                                       : NULL;

    TL_EACH_ITEM (item, all) {
        const char *customer = tl_json_chars(item);
        size_t steps; /* the lookup does not change the number */

        (void)tl_row_of_customer(index, &(struct tl_due){.customer = (char *)customer}, &steps);
        if (steps == 0)
            load_others(o, row, index, customer);
    }
    tl_json_free(all);
}

/* Loads the row's `others`: the person's debts for which nothing is due today, under each of their
 * customer numbers.  Those that the row could name join `reached`. */
static void find_others(struct tl_outgoing *o, struct tl_outgoing_row *row,
                        struct tl_reached *reached)
{
    const struct tl_outgoing_place *place = row->place;
    const struct tl_due *first = tl_outgoing_due(o, place[0].step);
    struct tl_row_index index = tl_row_index(o, row);
    struct tl_positions positions = {.records = o->records, .book = o->book};
    size_t own; /* those after it are other jobs' */

    row->others = (struct tl_due_list){.outlook = o->due.outlook};
    row->reached = reached->count;
    for (size_t i = 0; i < row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(o, place[i].step);
        const char *customer = tl_row_new_customer(&index, due);

        if (customer != NULL)
            load_others(o, row, &index, customer);
    }
    own = row->others.count;
    load_jobs(o, row, &index);
    for (size_t i = 0; i < row->others.count; i++) {
        const struct tl_due *other = &row->others.item[i];
        const bool theirs =
            i < own ? belongs(o, &index, other) : tl_jobs_one_creditor(first, other);

        if (other->asked_minor != 0 && !is_left_alone(other) && other->undecided == NULL &&
            !tl_outgoing_lacks_words(o, other) && !tl_outgoing_lacks_creditor(o, other) &&
            !in_letter(&index, &other->case_id) &&
            !tl_hold_gaps_has(&o->gaps, other->customer, &other->case_id) &&
            !tl_outgoing_guards(o, place[0].step, other) && theirs &&
            !is_too_small(o, &positions, first, other) &&
            !tl_outgoing_is_held(o, other, &(struct tl_gate_verdict){0}))
            (void)tl_reached_add(reached, other);
    }
    row->reached_end = reached->count;
    tl_positions_free(&positions);
    tl_row_index_free(&index);
}

/* A row that a state's limit may still skip asks for itself, so that nobody is read in vain. */
enum tl_status tl_outgoing_ask_ahead(struct tl_outgoing *o, struct tl_reached *others, size_t from,
                                     size_t *to, struct tl_why *why)
{
    enum tl_status status;

    for (*to = from; *to < o->rows && *to - from < TL_ASKS_PAGE && others->count < TL_ASKS_PAGE;
         ++*to) {
        struct tl_outgoing_row *row = &o->row[*to];

        if (tl_outgoing_is_alone(tl_outgoing_due(o, row->place[0].step)) ||
            tl_outgoing_has_limit(o, row))
            continue;
        row->asked_ahead = others;
        find_others(o, row, others);
    }
    status = tl_db_status(o->book->db, why);
    return status == TL_OK ? tl_reached_start(others, o, why) : status;
}

/* Names those of them that the person may be told of. */
static enum tl_status name_others(struct tl_outgoing *o, struct beside *beside,
                                  struct tl_outgoing_row *row, struct tl_why *why)
{
    struct tl_reached own = {.count = 0};
    const struct tl_reached *reached = row->asked_ahead != NULL ? row->asked_ahead : &own;
    enum tl_status status = TL_OK;

    if (beside->asks_coming && row->reached == row->reached_end) /* the same steps had none */
        return TL_OK;
    if (row->asked_ahead == NULL) {
        find_others(o, row, &own);
        status = tl_db_status(o->book->db, why);
        if (status == TL_OK)
            status = tl_reached_start(&own, o, why);
        if (status == TL_OK)
            status = tl_reached_wait(&own, o, why);
    }
    for (size_t i = row->reached; i < row->reached_end && status == TL_OK; i++) {
        bool may = false;

        if (tl_outgoing_words_fit(o, beside->first, beside->disclosure, reached->debt[i].due))
            status =
                try_name(o, reached, (struct row_namer){i, row->place[0].step}, beside, &may, why);
        if (may)
            keep_named(o, row, reached->debt[i].due);
    }
    row->asked_ahead = NULL; /* the next time it has other steps */
    tl_reached_clear(&own);
    tl_due_free(&row->others);
    return status;
}

static void set_money(struct tl_json *row, const char *key, int64_t minor, int64_t currency)
{
    tl_json_set_str(row, key, TL_MONEY(minor, currency, TL_MONEY_PLAIN));
}

static void set_day(struct tl_json *row, const char *key, int32_t day)
{
    tl_json_set_str(row, key, day == TL_DATE_NONE ? "" : TL_DATE(day));
}

/* Staff see a list before it goes out, so it keeps the member's id where there is no name. */
static void set_creditor(struct tl_outgoing *o, struct tl_json *row, const struct tl_due *due)
{
    struct tl_json *name = tl_outgoing_creditor(o, due);

    if (name != NULL) {
        tl_json_set(row, "creditor", name);
        return;
    }
    o->nameless += due->owner != due->holder;
    TL_LABEL_OF (label, o->records, &due->case_id)
        if (label->creditor.len > 0)
            tl_json_set(row, "creditor", tl_json_text(label->creditor));
}

static void set_debt(struct tl_json *row, const struct tl_due *due, const struct tl_id *paid_first)
{
    char reference[TL_PAY_REFERENCE_TEXT];

    TL_SET(row,
           TL_STR("kind", due->debit      ? "debit_notice"
                          : due->negative ? "negative_notice"
                                          : tl_name_of(&tl_action_kind_names, due->kind)),
           TL_STR("number", due->number),
           TL_STR("short_number", shown_number((char[TL_SHORT_NUMBER_TEXT]){0}, due)),
           TL_STR("customer", due->customer != NULL ? due->customer : ""),
           TL_STR("payment_reference", tl_pay_reference(reference, paid_first)),
           TL_STR("currency", TL_CURRENCY(due->currency)));
    set_money(row, "owed", due->sums.owed_minor, due->currency);
    set_day(row, "due_on", due->due_on);
    tl_json_set_int(row, "days_past_due", due->days_past_due);
}

static void set_sums(struct tl_json *row, const struct tl_due *due)
{
    const bool known = due->itemized.state == TL_ITEMIZATION_KNOWN;
    const struct tl_sums *sums = known ? &due->itemized.sums : &due->sums;

    set_day(row, "itemised_on", known ? due->itemized.on : TL_DATE_NONE);
    set_money(row, "itemised", sums->itemised_minor, due->currency);
    set_money(row, "interest", sums->interest_minor, due->currency);
    set_money(row, "fees", sums->fees_minor, due->currency);
    set_money(row, "paid", sums->paid_minor, due->currency);
    set_money(row, "credits", sums->credits_minor, due->currency);
}

static void set_hour(struct tl_json *row, const char *key, int32_t minute,
                     const struct tl_permission *permission)
{
    char text[8];

    TL_FORMAT(text, "%02u:%02u", (uint32_t)minute / 60u % 24u, (uint32_t)minute % 60u);
    tl_json_set_str(row, key, permission->zone[0] != '\0' ? text : "");
}

/* Only what that way needs of a person. */
static void set_person(struct tl_json *row, const struct tl_work_person *p,
                       const struct tl_permission *permission, enum tl_way way)
{
    char phone[sizeof p->phone];

    if (way == TL_WAY_EMAIL) {
        tl_json_set_str(row, "email", p->email);
        tl_json_set_str(row, "time_zone", permission->zone);
        set_hour(row, "send_from", permission->from_min, permission);
        set_hour(row, "send_to", permission->to_min, permission);
    }
    if (way == TL_WAY_CALLS) {
        tl_work_phone(phone, p->phone);
        tl_json_set_str(row, "phone", phone);
        tl_json_set_str(row, "time_zone", permission->zone);
        set_hour(row, "call_from", permission->from_min, permission);
        set_hour(row, "call_to", permission->to_min, permission);
    }
    if (way != TL_WAY_LETTERS)
        return;
    TL_SET(row, TL_STR("street", p->street), TL_STR("postcode", p->postcode),
           TL_STR("city", p->city), TL_STR("state", p->state), TL_STR("country", p->country));
}

static bool has_deadline(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND || due->kind == TL_DUE_SETTLEMENT_OFFER || due->suit ||
           due->debit;
}

/* One letter has one deadline: the longest that a policy of its demands gives. */
static int32_t pay_by_of(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_due *first = tl_outgoing_due(o, row->place[0].step);
    uint32_t days = o->request.deadline_days;

    for (size_t i = 0; i < row->count && o->request.deadline_days == 0; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        if (due->kind == TL_DUE_SETTLEMENT_OFFER ||
            (due->kind == TL_DUE_DEMAND && tl_letter_days(due) > days))
            days = tl_letter_days(due);
    }
    return tl_letter_pay_by(first, o->day, days != 0 ? days : tl_letter_days(first));
}

/* All that the row says, and what will be recorded of the steps beside the first. */
static void hash_row(struct tl_outgoing *o, const struct tl_outgoing_place *place, size_t count,
                     const struct tl_json *row, struct tl_hash *said)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "row");
    for (const struct tl_column *c =
             tl_export_shapes[tl_ways[o->request.way].like].section[0].columns;
         c->key != NULL; c++) {
        const char *text = tl_json_get_chars(row, c->key);

        /* It follows from `number`, and references are older than it. */
        if (text != NULL && strcmp(c->key, "short_number") != 0)
            tl_hasher_put(&hasher, tl_bytes(text, strlen(text) + 1u));
    }
    for (size_t i = 0; i < count; i++) {
        tl_hasher_put(&hasher, tl_bytes(tl_outgoing_due(o, place[i].step)->case_id.b, TL_ID_BYTES));
        tl_hasher_put(&hasher, tl_bytes(tl_outgoing_due(o, place[i].step)->step.b, TL_HASH_BYTES));
        tl_hasher_u64(&hasher, (uint64_t)tl_outgoing_due(o, place[i].step)->asked_minor);
    }
    tl_hasher_done(&hasher, said);
}

static enum tl_status gather_beside(struct tl_outgoing *o, struct tl_outgoing_row *row,
                                    struct beside *beside, struct tl_why *why)
{
    struct tl_row_index index = tl_row_index(o, row);
    enum tl_status status = TL_OK;

    row->names = 0;
    tl_outgoing_row_untell(row);
    beside->wording = o->wording;
    beside->person = &tl_outgoing_to(o, row->place[0].step)->person;
    beside->told = o->automatic ? row : NULL;
    keep_told(beside, beside->first, beside->person);
    note_barred(beside, beside->first);
    beside->growth = beside->first->growth;
    if (is_asked(beside, beside->first))
        ask_for(beside, beside->first);
    else
        name_debt(&beside->coming, beside->first, beside->first->asked_minor);
    for (size_t i = 1; i < row->count; i++) /* two steps of one debt are one debt */
        if (tl_row_first_of_case(&index, &tl_outgoing_due(o, row->place[i].step)->case_id) == i)
            name_beside(beside, tl_outgoing_due(o, row->place[i].step),
                        &tl_outgoing_to(o, row->place[i].step)->person);
    if (!tl_outgoing_is_alone(beside->first))
        status = name_others(o, beside, row, why);
    else if (beside->first->debit && beside->first->other_debts > 0)
        status = tl_outgoing_name_debit_parts(o, row, why);
    if (status == TL_OK && beside->positions->payer != NULL)
        status = tl_db_status(o->book->db, why);
    tl_row_index_free(&index);
    return status;
}

/* The row goes on with the steps of other creditors and currencies, if it has any. */
static bool skip_covered(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                         const struct beside *beside)
{
    bool skipped = false;

    for (size_t i = 0; i < row->count; i++) {
        if (!tl_row_credit_covers(&beside->credit, tl_outgoing_due(o, row->place[i].step)))
            continue;
        tl_outgoing_skip(o, row->place[i].step, TL_CREDIT_COVERS);
        skipped = true;
    }
    return skipped;
}

/* Unlike a protection, a limit also counts a business by its name and address, at any client. */
static void note_reader(const struct tl_outgoing *o, struct tl_told_debt *told,
                        const struct tl_due *due, const struct tl_work_person *person)
{
    const struct tl_debt_of debt = {
        .customer = due->debtor == 0 ? due->customer : NULL, .owner = due->owner, .consumer = true};

    told->evidence =
        tl_evidence_of(person, &debt, tl_bytes_str(tl_alias_of(o->records, "limits", "").text));
    told->billed = due->business && (person->billed_email || person->billed_postal);
}

static void set_row(struct tl_outgoing *o, struct tl_outgoing_row *out, struct beside *beside)
{
    const struct tl_due *first = beside->first;
    const struct tl_addressee *one = tl_outgoing_to(o, out->place[0].step);
    const int64_t together = beside->asked_minor - beside->covered_minor;
    struct tl_json *row = tl_json_object();

    out->pay_by = first->debit ? first->debit_on : pay_by_of(o, out);
    tl_json_set_str(row, "reference", ""); /* follows from all the rest */
    set_debt(row, first, &beside->paid_first);
    set_creditor(o, row, first);
    tl_json_set_str(row, "name", tl_name_ordered(one->person.name, !first->business).text);
    set_person(row, &one->person, &one->permission, tl_ways[o->request.way].like);
    if (o->request.way == TL_WAY_LETTERS) {
        set_day(row, "pay_by", has_deadline(first) ? out->pay_by : TL_DATE_NONE);
        set_sums(row, first);
    }
    set_named(row, "others", &beside->others);
    set_money(row, "together", together, first->currency);
    set_money(row, "asked", is_asked(beside, first) ? first->asked_minor : 0, first->currency);
    set_money(row, "customer_credit", beside->covered_minor, first->currency);
    set_named(row, "not_yet_due", &beside->coming);
    if (beside->barred.text[0] != '\0')
        set_named(row, "time_barred", &beside->barred);
    if (beside->growth != 0)
        tl_json_set_str(row, "growth_disclosure", tl_growth_words(beside->growth, false));
    tl_outgoing_statements(o, row, &out->place[0], beside->disclosure);
    hash_row(o, out->place, out->count, row, &out->said);
    tl_json_set_int(row, "together_minor", together);
    if (out->tolds > 0)
        note_reader(o, &out->told[0], first, &one->person);
    out->credit_minor = beside->covered_minor;
    out->json = row;
}

/* Keeps the steps that are not skipped, in their order, and the hours that suit them all. */
static void drop_skipped(struct tl_outgoing *o, struct tl_outgoing_row *row)
{
    const struct tl_permission hours = tl_outgoing_to(o, row->place[0].step)->permission;
    size_t kept = 0;

    for (size_t i = 0; i < row->count; i++)
        if (!o->step[row->place[i].step].out)
            row->place[kept++] = row->place[i];
    row->count = kept;
    if (kept > 0)
        (void)tl_permission_join(&tl_outgoing_edit_to(o, row->place[0].step)->permission, &hours);
}

enum tl_status tl_outgoing_fill(struct tl_outgoing *o, struct tl_outgoing_row *out,
                                struct tl_why *why)
{
    if (tl_outgoing_defer_other_words(o, out))
        drop_skipped(o, out);
    if (out->count > 0 && tl_outgoing_itemize(o, out))
        drop_skipped(o, out);
    while (out->count > 0) {
        const struct tl_due *first = tl_outgoing_due(o, out->place[0].step);
        struct tl_positions positions = {.records = o->records, .book = o->book};
        struct beside beside = {.first = first, .positions = &positions};
        enum tl_status status = gather_beside(o, out, &beside, why);
        bool skipped;

        if (status == TL_OK && is_coming(first) && beside.asked_minor <= beside.covered_minor) {
            tl_mem_free(beside.credit.part);
            beside = (struct beside){.first = first, .asks_coming = true, .positions = &positions};
            status = gather_beside(o, out, &beside, why);
        }
        tl_positions_free(&positions);
        skipped =
            status == TL_OK && (o->step[out->place[0].step].out || skip_covered(o, out, &beside));
        tl_mem_free(beside.credit.part);
        if (status == TL_OK && !skipped)
            tl_outgoing_check_minimum(o, out, beside.asked_minor - beside.covered_minor, &skipped);
        if (status == TL_OK && !skipped)
            status = tl_outgoing_check_offer(o, out, pay_by_of(o, out), &skipped, why);
        if (status != TL_OK)
            return status;
        if (!skipped) {
            set_row(o, out, &beside);
            break;
        }
        drop_skipped(o, out);
    }
    return TL_OK;
}
