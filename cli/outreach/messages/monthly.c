/* Chooses the day of the monthly statements and their customers, for the sender and the agenda. */
#include "monthly.h"

#include "base/mem.h"
#include "base/today.h"
#include "office_settings/changes.h"
#include "office_settings/schedule_form.h"
#include "people/contacts.h"
#include "records/customers.h"
#include "records/restores.h"
#include "records/routine.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "tables/stored_numbers.h"
#include "workspace/inside.h"

#include <ctype.h>

/* The `period` of this job is the first day of the last month that needs no more statements. */
#define JOB      "statements"
#define KEY_TEXT 400

/* ---- the day ---- */

static int32_t first_of_month(int32_t day)
{
    return day - (int32_t)tl_date_to_civil(day).day + 1;
}

/* The day in this month, or in the next once this one is done.  Statements that were just switched
 * on make up for no day that has passed. */
static int32_t day_by_setting(struct tl_records *records, int32_t today)
{
    struct tl_json *settings = tl_settings_copy(records, TL_COPY_SENDING);
    const int32_t wanted = tl_json_has_str(settings, "mode", "live")
                               ? (int32_t)tl_json_get_int(settings, "statement_day")
                               : 0;
    const int32_t first_on = first_of_month(today);
    struct tl_routine_job job;

    tl_json_free(settings);
    if (wanted == 0)
        return TL_DATE_NONE;
    tl_routine_job_read(records, JOB, &job);
    if (job.at_s == 0 ? today >= first_on + wanted : job.period == first_on)
        return first_of_month(first_on + 31) + wanted - 1;
    return first_on + wanted - 1;
}

/* A restore on or after their day may have lost the record of them. */
static bool may_have_gone_out(struct tl_records *records, int32_t day)
{
    const int64_t restored_s = tl_restores_point(records).time_s;

    return restored_s != 0 &&
           restored_s + tl_local_offset_min(restored_s) * 60 >= (int64_t)day * 86400;
}

int32_t tl_monthly_day(struct tl_records *records, int32_t today)
{
    const int32_t day = day_by_setting(records, today);

    return day != TL_DATE_NONE && may_have_gone_out(records, day) ? TL_DATE_NONE : day;
}

/* ---- the customers ---- */

/* A statement is recorded on the customer's oldest open debt, if possible an undisputed one. */
struct open_debt {
    bool disputed;
    int64_t due_on;
    struct tl_id id;
};
TL_ORDER(by_fitness, struct open_debt, TL_ASC(disputed), TL_ASC(due_on), TL_ASC(id));

struct open_debts {
    struct open_debt *item;
    size_t count;
    size_t cap;
};

#define OPEN_DEBTS                                                                                 \
    "SELECT c.case_id, c.disputes, c.due_day FROM case_now c CROSS JOIN progress p WHERE c.party"  \
    " <> 0 AND c.ended = 0 AND c.holder = p.member AND c.owed_minor > 0 AND c.debt_class <>"       \
    " 'consumer'"

static void take_debt(struct open_debts *all, const struct tl_db_row *row)
{
    struct open_debt debt = {.disputed = tl_row_int(row, "disputes") > 0,
                             .due_on = tl_row_int(row, "due_day")};

    if (tl_cell_to_case(&debt.id, tl_row_cell(row, "case_id")))
        TL_APPEND(all->item, all->count, all->cap, debt);
}

static struct open_debts open_debts_of(struct tl_casebook *book, const struct tl_json *cases)
{
    struct open_debts all = {.count = 0};

    if (cases == NULL)
        TL_EACH_ROW (row, book->db, OPEN_DEBTS, NULL, 0)
            take_debt(&all, row);
    TL_EACH_ITEM (id, cases)
        TL_FIRST_ROW (row, book->db, OPEN_DEBTS " AND c.case_id = ?", TL_VALUES(tl_json_chars(id)))
            take_debt(&all, row);
    TL_SORT(all.item, all.count, by_fitness);
    return all;
}

static bool has_reminders(struct tl_casebook *book, const struct tl_id *case_id)
{
    const struct tl_policy *policy = NULL;

    TL_CASE_OF (c, book, TL_ID_TEXT(case_id))
        policy = tl_book_policy_fetch(book, &c->policy);
    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++)
        if (policy->rule[i].kind == TL_DUE_REMINDER)
            return !tl_schedule_is_for_pledges(policy);
    return false;
}

/* One statement lists all jobs of a customer that have one address.  Its oldest debt may change
 * within a month, so the key has the record's id.  False: the customer has no email address. */
static bool key_of(char key[KEY_TEXT], struct tl_records *records, const struct tl_id *case_id,
                   int32_t day)
{
    struct tl_customer_record record;
    bool has_email;

    tl_customer_record_of_case(records, case_id, &record);
    has_email = !tl_json_has_str(record.details, "email", "") ||
                strchr(tl_json_get_str(record.details, TL_FIELD_CONTACTS), '@') != NULL;
    TL_FORMAT_INTO(key, KEY_TEXT, "statement %.7s %s %s", TL_DATE(day),
                   record.care.parent.text[0] != '\0' ? record.care.parent.text : record.id.text,
                   tl_json_get_str(record.details, "email"));
    tl_customer_record_free(&record);
    for (char *at = key; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
    return has_email;
}

/* A stored draft that is no longer ahead has gone to the sender, because staff sent it early. */
static void add_draft(struct tl_stored_drafts *drafts, struct tl_records *records, const char *key,
                      const struct tl_id *case_id, int32_t day)
{
    struct tl_stored_draft fresh = {.kind = TL_DRAFT_OWN, .changed_s = tl_now_s()};
    struct tl_stored_draft draft;

    tl_draft_name(&fresh, records, key);
    if (!tl_drafts_find(records, fresh.id, &draft)) {
        draft = fresh;
        draft.body = TL_OBJECT(TL_STR("standard", "statement"), TL_BOOL("statement", true),
                               TL_BOOL("monthly", true));
    } else if (!tl_draft_is_ahead(&draft)) {
        tl_json_free(draft.body);
        return;
    }
    draft.case_id = *case_id;
    tl_json_set_int(draft.body, "from_on", day);
    TL_APPEND(drafts->item, drafts->count, drafts->cap, draft);
}

TL_ORDER(by_id, struct tl_stored_draft, TL_ASC(id));

void tl_monthly_add(struct tl_stored_drafts *drafts, const struct tl_pass *p, int32_t day,
                    const struct tl_json *cases, size_t most)
{
    struct tl_casebook *book = &p->ws->book;
    const struct open_debts debts = open_debts_of(book, cases);
    const size_t first = drafts->count;
    struct tl_json *seen = tl_json_object();
    char key[KEY_TEXT];

    for (size_t i = 0; i < debts.count && drafts->count - first < most; i++) {
        const struct tl_id *id = &debts.item[i].id;

        if (!key_of(key, p->records, id, day) || tl_json_get(seen, key) != NULL ||
            !has_reminders(book, id))
            continue;
        tl_json_set_bool(seen, key, true);
        add_draft(drafts, p->records, key, id, day);
    }
    if (drafts->count > first) /* as the sender reads drafts of one moment */
        TL_SORT(drafts->item + first, drafts->count - first, by_id);
    tl_json_free(seen);
    tl_mem_free(debts.item);
}

/* ---- the sender's drafts ---- */

static void tell(struct tl_records *records, const char *topic, const char *text)
{
    TL_TEXT(key, "statements %s %.7s", topic, TL_DATE(tl_today()));

    tl_routine_event_add(
        records, &(struct tl_routine_event){key, JOB, tl_now_s(), TL_ROUTINE_WENT_OUT, text, NULL});
}

void tl_monthly_note_refusal(struct tl_records *records, const char *reason)
{
    TL_TEXT(text, "some monthly statements could not go out, the first because %s", reason);

    tell(records, "refused", text);
}

static void note_done(struct tl_records *records, int32_t first_on)
{
    tl_routine_job_write(records, JOB,
                         &(struct tl_routine_job){.at_s = tl_now_s(), .period = first_on});
}

/* Deletes the statements that staff have skipped, those of customers who get none after all, and
 * any of an earlier month that still waits. */
static void drop_others(struct tl_records *records, const struct tl_json *kept)
{
    struct tl_stored_drafts all = tl_drafts_read(
        records, TL_DRAFT_SELECT "d.kind = " SQL_DRAFT_OWN " AND" TL_DRAFT_PENDING, NULL, 0);

    for (const struct tl_stored_draft *d = all.item; d != NULL && d < all.item + all.count; d++)
        if (tl_draft_is_monthly(d) && tl_json_get(kept, d->id) == NULL &&
            (tl_draft_is_ahead(d) || d->changed_s / 86400 < first_of_month(tl_today())))
            (void)tl_drafts_drop(records, d);
    tl_drafts_free(&all);
}

/* It reads under the lock, so that no decision of staff is lost. */
static void store_month(struct tl_pass *p, int32_t day)
{
    struct tl_stored_drafts all = {.count = 0};
    struct tl_json *kept = tl_json_object();

    if (may_have_gone_out(p->records, day))
        tell(p->records, "lost",
             "no monthly statements this month: they may have gone out before the restore");
    else
        tl_monthly_add(&all, p, day, NULL, SIZE_MAX);
    for (struct tl_stored_draft *d = all.item; d != NULL && d < all.item + all.count; d++) {
        tl_json_set_int(d->body, "from_on", 0);
        if (!tl_json_get_bool(d->body, "skipped") && tl_drafts_keep(p->records, d, &p->ws->key.pub))
            tl_json_set_bool(kept, d->id, true);
    }
    drop_others(p->records, kept);
    note_done(p->records, first_of_month(day));
    tl_sender_set(p->records, TL_SENDER_CHANGES,
                  tl_sender_number(p->records, TL_SENDER_CHANGES) + 1, "");
    tl_json_free(kept);
    tl_drafts_free(&all);
}

enum tl_status tl_monthly_collect(struct tl_pass *p, struct tl_why *why)
{
    const int32_t day = day_by_setting(p->records, p->day);
    struct tl_gate_verdict verdict;
    struct tl_routine_job job;
    enum tl_status status;

    if (day == TL_DATE_NONE)
        return tl_db_status(p->records->db, why);
    tl_routine_job_read(p->records, JOB, &job);
    if (job.at_s == 0) /* from now on, a day that is missed is made up for */
        note_done(p->records, first_of_month(first_of_month(day) - 1));
    if (day > p->day || tl_gate_check(&p->gate, TL_GATE_SEND | TL_GATE_ASK, NULL, &verdict))
        return tl_db_status(p->records->db, why);
    tl_db_begin(p->records->db);
    if (day_by_setting(p->records, p->day) == day) /* another sender may have been quicker */
        store_month(p, day);
    status = tl_db_status(p->ws->book.db, why);
    if (status != TL_OK) {
        tl_db_reset(p->records->db);
        return status;
    }
    return tl_records_commit(p->records->db, why);
}
