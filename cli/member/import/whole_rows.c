/* Finds the rows of a mapped file that cannot apply, and takes all of each out of the batch. */
#include "private.h"

#include "base/mem.h"
#include "client/requests.h"
#include "client/vault_read.h"
#include "records/on_ledger.h"
#include "row_match.h"

#include "tl/case.h"
#include "tl/file.h"

/* What is known of a line, as bits. */
enum {
    LINE_REFUSED = TL_LINE_REFUSED,
    LINE_STRANGER = 2, /* it names another person than its debt has */
    LINE_VOUCHED = 4,  /* it names the same person, and no customer number says otherwise */
    LINE_NAMED = 8,
    LINE_REPORTED = 16,
    LINE_STORED = 32 /* the vault has all that the file says of its case */
};

/* A case with personal data in the file. */
struct screened_case {
    size_t run;       /* its first */
    size_t agreement; /* its item, or SIZE_MAX */
};

struct row_screen {
    struct tl_batch *batch;
    struct tl_client *client;
    uint32_t *by_case;
    uint8_t *line;
    struct screened_case *known; /* those that the ledger may have */
    struct tl_id *id;            /* beside them */
    size_t count;
    struct tl_id *doubted; /* the cases that have a stranger's row */
    size_t doubts;
    size_t doubt_cap;
    struct tl_why *why;
    enum tl_status status;
};

/* The result has a byte for each line, and is the caller's. */
static uint8_t *lines_new(const struct tl_batch *batch)
{
    uint32_t last = 0;

    for (size_t i = 0; i < batch->count; i++)
        last = batch->item[i].line > last ? batch->item[i].line : last;
    for (size_t i = 0; i < batch->people.count; i++)
        last = batch->people.run[i].line > last ? batch->people.run[i].line : last;
    return tl_mem_new((size_t)last + 1u, 1);
}

/* ---- who the rows name ---- */

static void debtor_text_take(void *host, const struct tl_vault_text *text)
{
    tl_row_debtor_take(host, text->name, text->value);
}

static void debtor_of_run(struct row_screen *s, size_t run, struct tl_row_debtor *out)
{
    tl_wipe(out, sizeof *out);
    if (s->status == TL_OK)
        s->status = tl_people_of_run(&s->batch->people, run, debtor_text_take, out, s->why);
}

/* It asks the node only for a row that has no agreement, and whose name differs. */
static bool is_consumers(const struct row_screen *s, const struct screened_case *c)
{
    const struct tl_case_query query = {.case_id = s->batch->people.run[c->run].case_id};
    struct tl_case_reply reply;
    struct tl_entry entry;
    union tl_body body;
    struct tl_case found;

    if (c->agreement != SIZE_MAX &&
        tl_entry_decode(&entry, &body, NULL, tl_batch_entry(s->batch, c->agreement)) == TL_OK)
        return body.agreement.debt_class == TL_DEBT_CONSUMER;
    return s->client == NULL ||
           tl_ask_case(s->client, &query, &reply, &(struct tl_why){0}) != TL_OK ||
           tl_case_decode(&found, reply.value) != TL_OK || found.debt_class == TL_DEBT_CONSUMER;
}

/* Compares each row of the case with its debtor.  That is whom the vault has, or else whom the
 * row with the agreement names, or else the first row that names somebody. */
static void case_judge(struct row_screen *s, const struct screened_case *c,
                       struct tl_row_debtor *known)
{
    const struct tl_people *people = &s->batch->people;
    const size_t end = tl_people_case_end(people, c->run);
    struct tl_row_debtor row;

    for (size_t run = c->run; run < end && c->agreement != SIZE_MAX; run++)
        if (!tl_row_debtor_is_named(known) &&
            people->run[run].line == s->batch->item[c->agreement].line)
            debtor_of_run(s, run, known);
    for (size_t run = end; run-- > c->run;) { /* the newest is first */
        uint8_t *line = &s->line[people->run[run].line];
        struct tl_row_signs signs;

        debtor_of_run(s, run, &row);
        *line |= tl_row_debtor_is_named(&row) ? LINE_NAMED : 0;
        if (!tl_row_debtor_is_named(known) && known->customer[0] == '\0' && !(*line & LINE_REFUSED))
            *known = row;
        signs = tl_row_signs_of(known, &row);
        signs.consumer = signs.name >= TL_SIGN_PARTLY && is_consumers(s, c);
        if (tl_row_judge(&signs) != TL_ROW_SAME_DEBT)
            *line |= LINE_STRANGER;
    }
    tl_wipe(&row, sizeof row);
}

/* Without customer numbers, an agreement's subject is made of the name, and changes with it. */
static void renames_find(struct row_screen *s, const struct screened_case *c,
                         const struct tl_row_debtor *known)
{
    const struct tl_people *people = &s->batch->people;
    const size_t end = tl_people_case_end(people, c->run);
    struct tl_row_debtor row;

    for (size_t run = c->run; run < end && known->customer[0] == '\0'; run++) {
        if ((s->line[people->run[run].line] & LINE_REFUSED) == 0)
            continue;
        debtor_of_run(s, run, &row);
        if (tl_row_debtor_is_named(&row) && row.customer[0] == '\0')
            s->line[people->run[run].line] |= LINE_VOUCHED;
        tl_wipe(&row, sizeof row);
    }
}

struct stored_search {
    struct tl_list fields;
    bool all;
};

static void stored_find(void *host, const struct tl_vault_text *text)
{
    struct stored_search *search = host;
    struct tl_list fields = search->fields;
    struct tl_personal_field field;
    bool found = false;

    while (search->all && !found && tl_list_next(&fields, &tl_personal_field_record, &field))
        found = tl_bytes_eq(field.name, text->name) &&
                (text->value.ptr == NULL || tl_bytes_eq(field.value, text->value));
    search->all = found;
}

/* A daily file repeats most people.  Those need no second look when the others are stored. */
static void repeats_find(struct row_screen *s, const struct screened_case *c, struct tl_list fields)
{
    struct tl_people *people = &s->batch->people;
    const size_t end = tl_people_case_end(people, c->run);
    struct stored_search search = {fields, true};

    stored_find(&search, &(struct tl_vault_text){.name = tl_bytes_str(TL_LABEL_NUMBER)});
    stored_find(&search, &(struct tl_vault_text){.name = tl_bytes_str(TL_LABEL_CREDITOR)});
    for (size_t run = c->run; run < end && search.all && s->status == TL_OK; run++)
        s->status = tl_people_of_run(people, run, stored_find, &search, s->why);
    for (size_t run = c->run; run < end && search.all; run++)
        s->line[people->run[run].line] |= LINE_STORED;
}

static void vault_take(void *host, size_t index, const struct tl_answer *answer)
{
    struct row_screen *s = host;
    struct tl_row_debtor known = {.name = ""};
    struct tl_personal data;

    if (answer->status == TL_OK &&
        tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK) {
        tl_row_debtor_take_all(&known, data.fields);
        repeats_find(s, &s->known[index], data.fields);
    }
    if (tl_row_debtor_is_named(&known))
        renames_find(s, &s->known[index], &known);
    case_judge(s, &s->known[index], &known);
    tl_wipe(&known, sizeof known);
}

/* Whether the vault may have a debtor for the case.  It moves *at past the case's items. */
static bool case_read(const struct row_screen *s, struct screened_case *c, size_t *at)
{
    const struct tl_batch *batch = s->batch;
    const struct tl_people_run *run = &batch->people.run[c->run];
    const struct tl_batch_item *opening;

    for (; *at < batch->count; ++*at) {
        const struct tl_batch_item *item = &batch->item[s->by_case[*at]];
        const int order = tl_id_order(&item->case_id, &run->case_id);

        if (order > 0)
            break;
        if (order == 0 && item->type == TL_ENTRY_AGREEMENT && c->agreement == SIZE_MAX)
            c->agreement = s->by_case[*at];
    }
    opening = c->agreement != SIZE_MAX ? &batch->item[c->agreement] : NULL;
    /* Only tl_people_renew has added a text without a line so far. */
    return s->client != NULL && run->line != 0 &&
           (opening == NULL || opening->known != TL_BATCH_NEW || opening->reopens ||
            !batch->compared);
}

static void strangers_find(struct row_screen *s)
{
    struct tl_people *people = &s->batch->people;
    size_t at = 0;

    tl_people_order(people);
    s->known = tl_mem_new(people->count + 1u, sizeof *s->known);
    s->id = tl_mem_new(people->count + 1u, sizeof *s->id);
    for (size_t run = 0, end; run < people->count; run = end) {
        struct screened_case c = {run, SIZE_MAX};

        end = tl_people_case_end(people, run);
        if (case_read(s, &c, &at)) {
            s->id[s->count] = people->run[run].case_id;
            s->known[s->count++] = c;
        } else if (end > run + 1u) {
            struct tl_row_debtor known = {.name = ""};

            case_judge(s, &c, &known);
            tl_wipe(&known, sizeof known);
        }
    }
    if (s->status == TL_OK && s->count > 0) {
        const enum tl_status status = tl_vault_read_each(
            s->client, &(struct tl_vault_reading){s->id, s->count, "import", vault_take, s},
            s->why);

        s->status = s->status == TL_OK ? status : s->status;
    }
}

/* ---- which rows are refused ---- */

static void changes_mark(struct row_screen *s)
{
    for (size_t i = 0; i < s->batch->changes; i++)
        if (!s->batch->change[i].unsure)
            s->line[s->batch->change[i].line] |= LINE_REFUSED;
}

/* Drops the differences that are only a new name, and says of the others whose row they are.  An
 * erasure takes the salt of a case's subject with it, so that subject cannot be compared. */
static void changes_settle(struct row_screen *s)
{
    struct tl_batch *batch = s->batch;
    size_t kept = 0;

    for (size_t i = 0; i < batch->changes; i++) {
        struct tl_batch_change change = batch->change[i];
        uint8_t *line = &s->line[change.line];
        const bool same = (*line & (LINE_VOUCHED | LINE_STRANGER)) == LINE_VOUCHED;

        *line &= (uint8_t)~LINE_REFUSED;
        if (change.only_subject && (same || (batch->records != NULL &&
                                             tl_label_is_erased(batch->records, &change.case_id))))
            continue;
        change.other_debtor = (change.other_debtor && !same) || (*line & LINE_STRANGER) != 0;
        *line |= change.other_debtor ? LINE_STRANGER | LINE_REPORTED : LINE_REPORTED;
        batch->change[kept++] = change;
    }
    batch->changes = kept;
    changes_mark(s);
}

static void row_refuse(struct row_screen *s, const struct tl_batch_item *item, const char *what)
{
    uint8_t *line = &s->line[item->line];

    if ((*line & LINE_REPORTED) == 0) {
        struct tl_batch_change *change =
            tl_batch_changed(s->batch, item->line, item->type, TL_BATCH_WITHHELD, what);

        change->case_id = item->case_id;
        change->other_debtor = true;
    }
    *line |= LINE_REFUSED | LINE_REPORTED;
}

/* Where a file has two people under one number, a row that names nobody may be either's. */
static void strangers_refuse(struct row_screen *s)
{
    const struct tl_batch *batch = s->batch;
    const struct tl_batch_item *end = batch->item + batch->count;

    for (const struct tl_batch_item *item = batch->item; item < end; item++)
        if ((s->line[item->line] & LINE_STRANGER) != 0) {
            row_refuse(s, item, "the account has another debtor");
            TL_APPEND(s->doubted, s->doubts, s->doubt_cap, item->case_id);
        }
    TL_SORT(s->doubted, s->doubts, tl_id_order);
    for (const struct tl_batch_item *item = batch->item; item < end && s->doubts > 0; item++)
        if (item->known == TL_BATCH_NEW && item->type == TL_ENTRY_AGREEMENT)
            s->line[item->line] |= LINE_NAMED;
    for (const struct tl_batch_item *item = batch->item; item < end && s->doubts > 0; item++)
        if (item->known == TL_BATCH_NEW && (s->line[item->line] & LINE_NAMED) == 0 &&
            TL_FIND(s->doubted, s->doubts, tl_id_order, &item->case_id) != NULL)
            row_refuse(s, item,
                       "the file has two debtors for the account, and this row names none");
}

/* ---- taking them out ---- */

static void entries_withhold(const struct row_screen *s)
{
    struct tl_batch *batch = s->batch;

    s->line[0] = 0;
    for (size_t at = 0; at < batch->count; at++) {
        const struct tl_batch_item *item = &batch->item[s->by_case[at]];

        if (item->known != TL_BATCH_NEW || (s->line[item->line] & LINE_REFUSED) == 0)
            continue;
        (void)tl_rows_withhold_entry(batch, s->by_case, at, s->line);
        batch->withheld++;
    }
}

/* Texts without a line go with the last row of their case. */
static void people_withhold(struct tl_people *people, const uint8_t *line)
{
    for (size_t from = 0, end; from < people->count; from = end) {
        bool any = false;

        end = tl_people_case_end(people, from);
        for (struct tl_people_run *run = people->run + from; run < people->run + end; run++) {
            run->withheld = run->withheld || (line[run->line] & LINE_REFUSED) != 0;
            any = any || (run->line != 0 && !run->withheld);
        }
        for (size_t i = from; i < end && !any; i++)
            people->run[i].withheld = true;
    }
}

static void data_withhold(const struct row_screen *s)
{
    struct tl_batch *batch = s->batch;
    size_t kept = 0;

    for (size_t i = 0; i < batch->names.count; i++) {
        struct tl_batch_name *name = &batch->names.item[i];

        name->withheld = (s->line[name->line] & LINE_REFUSED) != 0;
        name->personal = name->personal && (s->line[name->line] & LINE_STORED) == 0;
    }
    people_withhold(&batch->people, s->line);
    for (size_t i = 0; i < batch->people.count; i++) {
        const struct tl_people_run run = batch->people.run[i];

        if (!run.withheld && (s->line[run.line] & LINE_STORED) == 0)
            batch->people.run[kept++] = run;
    }
    batch->people.count = kept;
}

enum tl_status tl_whole_rows_screen(struct tl_batch *batch, struct tl_client *client,
                                    struct tl_rows_trial *trial, struct tl_why *why)
{
    struct row_screen s = {.batch = batch, .client = client, .why = why};

    if (batch->mapped == 0 || (trial == NULL && batch->changes == 0 && batch->people.count == 0))
        return TL_OK;
    s.by_case = tl_batch_by_case(batch);
    s.line = lines_new(batch);
    changes_mark(&s);
    strangers_find(&s);
    if (s.status == TL_OK) {
        changes_settle(&s);
        strangers_refuse(&s);
        entries_withhold(&s);
    }
    if (s.status == TL_OK && trial != NULL)
        s.status = tl_rows_try(trial, batch, s.line, why);
    if (s.status == TL_OK)
        data_withhold(&s);
    tl_mem_free(s.by_case);
    tl_mem_free(s.line);
    tl_mem_free(s.known);
    tl_mem_free(s.id);
    tl_mem_free(s.doubted);
    return s.status;
}

void tl_whole_rows_deny(struct tl_batch *batch, struct tl_client *client,
                        const struct tl_faults *faults)
{
    uint8_t *line;

    if (batch->mapped == 0 || faults->count == 0)
        return;
    /* Each line first counts its entries that were sent and not denied. */
    line = lines_new(batch);
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].known == TL_BATCH_NEW)
            line[batch->item[i].line] += 2;
    for (const struct tl_entry_fault *f = faults->item; f < faults->item + faults->count; f++)
        if (f->line != 0 && f->type != TL_DECISION_VIOLATION && line[f->line] >= 2)
            line[f->line] = line[f->line] == 2 ? LINE_REFUSED : (uint8_t)(line[f->line] - 2);
    for (size_t i = 0; i < batch->names.count; i++) {
        struct tl_batch_name *name = &batch->names.item[i];

        /* Another program may have opened the case meanwhile, which then needs its label. */
        name->denied = line[name->line] == LINE_REFUSED &&
                       (!name->opens || tl_on_ledger_lacks(client, &name->case_id));
    }
    people_withhold(&batch->people, line);
    tl_mem_free(line);
}
