/* Tries a batch at the node in parts of whole cases, and withholds the rows that are denied. */
#include "rows_trial.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/for_guest.h"

#include "tl/api_trial.h"
#include "tl/basics.h"

/* A part has about as many new entries as an envelope.  A case with more is a part by itself. */
#define PART_ENTRIES 1024u
#define NO_ITEM      UINT32_MAX
#define DAY_BYTES    128u

/* What is known of an item, or of the case that it begins, from the last answer. */
enum { ITEM_REFUSED = 1, CASE_OUTDATED = 2 };

struct row_finding {
    uint32_t item;
    struct tl_entry_fault fault;
};

struct rows_judge {
    struct tl_rows_trial *trial;
    struct tl_batch *batch;
    uint8_t *line;
    uint32_t *order;   /* the items by debtor, case and place in the batch */
    uint32_t *case_at; /* for each item: where its case begins in `order` */
    uint8_t *mark;     /* for each item */
    size_t from;       /* the part at hand, in `order` */
    size_t to;
    uint32_t *part;                  /* its items, in the batch's order */
    uint32_t asked[TL_API_PAGE_MAX]; /* the item at each position of the question, or NO_ITEM */
    bool cut;                        /* the question had no room for all */
    uint8_t *question;
    size_t question_cap;
    struct row_finding *found; /* in the last answer */
    size_t found_count;
    size_t found_cap;
    struct tl_why *why;
};

static bool is_of_case(const struct tl_batch *batch, const uint32_t *order, size_t at, size_t first)
{
    return at < batch->count && memcmp(batch->item[order[at]].case_id.b,
                                       batch->item[order[first]].case_id.b, TL_ID_BYTES) == 0;
}

bool tl_rows_withhold_entry(struct tl_batch *batch, const uint32_t *order, size_t at,
                            const uint8_t *line)
{
    struct tl_batch_item *withheld = &batch->item[order[at]];

    withheld->known = TL_BATCH_WITHHELD;
    for (size_t next = at + 1u; batch->repeated > 0 && is_of_case(batch, order, next, at); next++) {
        struct tl_batch_item *item = &batch->item[order[next]];

        if (item->known == TL_BATCH_IN_FILE && (line[item->line] & TL_LINE_REFUSED) == 0 &&
            memcmp(item->ref, withheld->ref, sizeof item->ref) == 0) {
            item->known = TL_BATCH_NEW;
            batch->repeated--;
            return true;
        }
    }
    return false;
}

/* ---- the parts ---- */

struct case_span {
    uint64_t debtor; /* the start of the subject in its agreement, or 0 */
    uint32_t from;
    uint32_t to;
};

TL_ORDER(by_debtor, struct case_span, TL_ASC(debtor), TL_ASC(from));

/* A fact such as a bankruptcy reaches the debtor's other cases, so these stand side by side. */
static void order_make(struct rows_judge *j)
{
    const struct tl_batch *batch = j->batch;
    uint32_t *by_case = tl_batch_by_case(batch);
    struct case_span *span = tl_mem_new(batch->count, sizeof *span);
    struct tl_entry entry;
    union tl_body body;
    size_t cases = 0;
    uint32_t placed = 0;

    for (uint32_t at = 0; at < batch->count; at++) {
        if (at == 0 || !is_of_case(batch, by_case, at, at - 1u))
            span[cases++].from = at;
        span[cases - 1u].to = at + 1u;
        if (batch->item[by_case[at]].type == TL_ENTRY_AGREEMENT &&
            tl_entry_decode(&entry, &body, NULL, tl_batch_entry(batch, by_case[at])) == TL_OK &&
            body.agreement.subject.len >= sizeof(uint64_t))
            span[cases - 1u].debtor = tl_get_u64be(body.agreement.subject.ptr);
    }
    TL_SORT(span, cases, by_debtor);
    for (size_t i = 0; i < cases; i++) {
        const uint32_t first = placed;

        for (uint32_t at = span[i].from; at < span[i].to; at++) {
            j->order[placed++] = by_case[at];
            j->case_at[by_case[at]] = first;
        }
    }
    tl_mem_free(span);
    tl_mem_free(by_case);
}

/* Takes whole cases from j->from on, until they have `entries` new ones.  Gives how many of them
 * have any. */
static size_t part_take(struct rows_judge *j, size_t entries)
{
    uint32_t last = NO_ITEM;
    size_t cases = 0;
    size_t count = 0;

    for (j->to = j->from; j->to < j->batch->count; j->to++) {
        const uint32_t item = j->order[j->to];

        if (count >= entries && j->case_at[item] == j->to)
            break;
        j->part[j->to - j->from] = item;
        if (j->batch->item[item].known != TL_BATCH_NEW)
            continue;
        cases += j->case_at[item] != last;
        last = j->case_at[item];
        count++;
    }
    TL_SORT(j->part, j->to - j->from, tl_u32_order);
    return cases;
}

/* ---- the question ---- */

static enum tl_status question_add(struct rows_judge *j, struct tl_list *entries,
                                   struct tl_buf *buf, uint32_t item)
{
    const uint32_t guest = tl_client_guest(j->trial->client);
    struct tl_bytes entry = tl_batch_entry(j->batch, item);
    struct tl_buf named = {0};
    enum tl_status status = TL_OK;

    if (guest != 0) {
        named =
            tl_buf(tl_mem_new(entry.len + TL_FOR_GUEST_BYTES, 1), entry.len + TL_FOR_GUEST_BYTES);
        status = tl_entry_for_guest(&named, entry, guest, j->why);
        entry = tl_buf_bytes(&named);
    }
    j->asked[entries->count] = item;
    tl_list_add(entries, buf, &tl_entry_bytes_record, &(struct tl_entry_bytes){entry});
    tl_mem_free(named.ptr);
    return status;
}

/* Lists the part's new entries, each after the days that the sender would have closed by then. */
static enum tl_status question_make(struct rows_judge *j, struct tl_list *entries)
{
    const uint32_t *end = j->part + (j->to - j->from);
    int32_t closed_on = j->trial->closed_on;
    enum tl_status status = TL_OK;
    size_t bytes = 0;
    struct tl_buf buf;

    for (const uint32_t *item = j->part; item < end; item++) {
        j->mark[*item] = 0;
        if (j->batch->item[*item].known == TL_BATCH_NEW)
            bytes += j->batch->item[*item].len + 2u * DAY_BYTES;
    }
    j->question = tl_mem_grow(j->question, &j->question_cap, bytes + 1u, 1);
    buf = tl_buf(j->question, bytes);
    j->cut = false;
    for (const uint32_t *item = j->part; item < end && status == TL_OK; item++) {
        const int32_t day = tl_earlier(j->batch->item[*item].date - 1, j->trial->last_close);
        uint8_t memory[DAY_BYTES];
        struct tl_buf close = tl_buf(memory, sizeof memory);

        if (j->batch->item[*item].known != TL_BATCH_NEW)
            continue;
        j->cut = entries->count + 2u > TL_API_PAGE_MAX;
        if (j->cut)
            break;
        if (day > closed_on &&
            tl_entry_encode(&close,
                            &(struct tl_entry){.type = TL_ENTRY_DAY_CLOSE, .value_date = day},
                            &(struct tl_body_day){day})) {
            closed_on = day;
            j->asked[entries->count] = NO_ITEM;
            tl_list_add(entries, &buf, &tl_entry_bytes_record,
                        &(struct tl_entry_bytes){tl_buf_bytes(&close)});
        }
        status = question_add(j, entries, &buf, *item);
    }
    return status;
}

/* ---- the answer ---- */

/* Withholds the row of a refused item.  True: that changes what the other entries meet, because one
 * of the row's entries took effect in the trial, or another row now has to send one. */
static bool row_withhold(struct rows_judge *j, uint32_t refused)
{
    struct tl_batch *batch = j->batch;
    const uint32_t line = batch->item[refused].line;
    const size_t first = j->case_at[refused];
    bool matters = false;

    j->line[line] |= TL_LINE_REFUSED;
    for (size_t at = first; is_of_case(batch, j->order, at, first); at++) {
        const uint32_t item = j->order[at];

        if (batch->item[item].line != line || batch->item[item].known != TL_BATCH_NEW)
            continue;
        batch->withheld += item != refused;
        matters = tl_rows_withhold_entry(batch, j->order, at, j->line) ||
                  (j->mark[item] & ITEM_REFUSED) == 0 || matters;
    }
    return matters;
}

/* The references of a case do not show a payment id that is known under another reference.  One
 * that only the file has twice is left to the real run, which compares it with the first. */
static enum tl_status duplicate_judge(struct rows_judge *j, uint32_t index, bool *refuses)
{
    struct tl_batch_item *item = &j->batch->item[index];
    struct tl_repeat repeat = {.entry = tl_batch_entry(j->batch, index)};
    const enum tl_status status =
        tl_repeats_judge(j->trial->client, &repeat, 1, TL_REPEAT_OF_FILE, j->why);

    *refuses = status == TL_OK && repeat.verdict == TL_REPEAT_DIFFERS;
    if (status == TL_ERR_DENIED) { /* the case is not the member's any more */
        *j->why = (struct tl_why){0};
        return TL_OK;
    }
    if (*refuses)
        tl_batch_changed(j->batch, item->line, item->type, TL_BATCH_ON_LEDGER, repeat.what)
            ->case_id = item->case_id;
    if (*refuses || (status == TL_OK && repeat.verdict == TL_REPEAT_SAME)) {
        item->known = TL_BATCH_ON_LEDGER;
        j->batch->known++;
    }
    return status;
}

/* Reads the answer's findings into j->found, and marks the entries that had no effect. */
static enum tl_status findings_read(struct rows_judge *j, const struct tl_series_reply *reply)
{
    struct tl_list findings = reply->findings;
    struct tl_series_finding one;

    j->found_count = 0;
    while (tl_list_next(&findings, &tl_series_finding_record, &one)) {
        const uint32_t index = one.position < reply->tried ? j->asked[one.position] : NO_ITEM;
        struct tl_body_violation body; /* reads the shorter findings too */
        struct tl_decision decision;
        struct row_finding *found;

        if (index == NO_ITEM)
            continue;
        if (tl_record_decode(&tl_decision_record, &decision, one.decision) != TL_OK ||
            tl_record_decode(&tl_body_violation_record, &body, decision.body) != TL_OK)
            return tl_undecodable("TRIAL", j->why);
        found = TL_APPENDED(j->found, j->found_count, j->found_cap);
        *found = (struct row_finding){index,
                                      {.case_id = j->batch->item[index].case_id,
                                       .line = j->batch->item[index].line,
                                       .type = decision.type,
                                       .about = body.about}};
        tl_bytes_copy(found->fault.rule, sizeof found->fault.rule, decision.rule);
        tl_bytes_copy(found->fault.why, sizeof found->fault.why, body.why);
        j->mark[index] |= decision.type != TL_DECISION_VIOLATION ? ITEM_REFUSED : 0;
    }
    return TL_OK;
}

/* Withholds the refused rows in their order.  Once that has changed a case, the answer is outdated
 * for its later entries, and *again asks for a new one.  Only the last answer's violations count.
 */
static enum tl_status findings_take(struct rows_judge *j, bool *again)
{
    struct tl_faults *faults = &j->trial->faults;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < j->found_count && status == TL_OK; i++) {
        const struct row_finding *found = &j->found[i];
        uint8_t *of_case = &j->mark[j->order[j->case_at[found->item]]];
        bool refuses = found->fault.type == TL_DECISION_DENIED;

        if (j->batch->item[found->item].known != TL_BATCH_NEW || (*of_case & CASE_OUTDATED) != 0)
            continue;
        if (refuses)
            TL_APPEND(faults->item, faults->count, faults->cap, found->fault);
        else if (found->fault.type == TL_DECISION_DUPLICATE && j->batch->mapped > 0)
            status = duplicate_judge(j, found->item, &refuses);
        if (refuses && row_withhold(j, found->item)) {
            *of_case |= CASE_OUTDATED;
            *again = true;
        }
    }
    for (size_t i = 0; i < j->found_count && j->trial->with_violations && !*again; i++)
        if (j->found[i].fault.type == TL_DECISION_VIOLATION)
            TL_APPEND(faults->item, faults->count, faults->cap, j->found[i].fault);
    return status;
}

/* The node would refuse the whole envelope with that entry, and leave the file half done. */
static enum tl_status stop_explain(struct rows_judge *j, const struct tl_series_reply *reply)
{
    const enum tl_status status = (enum tl_status)reply->status;
    const uint32_t item = j->asked[reply->tried];
    const char *type =
        tl_type_find(item != NO_ITEM ? j->batch->item[item].type : TL_ENTRY_DAY_CLOSE)->name;

    j->trial->unadmitted = status == TL_ERR_DENIED || status == TL_ERR_REFUSED;
    if (status == TL_ERR_DENIED)
        return tl_why_set(j->why, status,
                          "the key's rights or its member's role do not allow %s entries", type);
    if (status == TL_ERR_REFUSED)
        return tl_why_set(j->why, status, "the ledger's rules do not allow %s entries", type);
    return tl_why_set(j->why, status, "the node cannot try the entries: %s",
                      tl_status_text(status));
}

/* Asks about the part, and reads the findings.  *whole: the node has tried all of its entries. */
static enum tl_status part_ask(struct rows_judge *j, bool *whole)
{
    struct tl_series_query query = {0};
    struct tl_series_reply reply = {0};
    enum tl_status status = question_make(j, &query.entries);

    if (status == TL_OK && query.entries.count > 0)
        status = tl_client_call(j->trial->client,
                                &(struct tl_exchange){TL_METHOD_TRIAL, &tl_series_query_record,
                                                      &query, &tl_series_reply_record, &reply},
                                j->why);
    if (status != TL_OK)
        return status;
    if (reply.tried + (reply.status != TL_OK) > query.entries.count)
        return tl_undecodable("TRIAL", j->why);
    if (reply.status != TL_OK && reply.status != TL_ERR_LIMIT && reply.status != TL_ERR_NO_MEMORY)
        return stop_explain(j, &reply);
    *whole = reply.status == TL_OK && !j->cut;
    return findings_read(j, &reply);
}

/* Tries the part until no withheld row has had an effect on it.  *too_large: the node could not
 * finish it, and it has several `cases`, so it can be divided. */
static enum tl_status part_try(struct rows_judge *j, size_t cases, bool *too_large)
{
    enum tl_status status = TL_OK;

    for (bool again = true; again && status == TL_OK;) {
        bool whole = true;

        status = part_ask(j, &whole);
        *too_large = !whole && cases > 1;
        if (status != TL_OK || *too_large)
            return status;
        if (!whole)
            j->trial->untried = "an account has more entries than the node tries at once";
        again = false;
        status = findings_take(j, &again);
    }
    return status;
}

static enum tl_status parts_try(struct rows_judge *j)
{
    size_t entries = PART_ENTRIES;
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(j->trial->client), "trying entries",
                      j->batch->count);
    while (j->from < j->batch->count && status == TL_OK) {
        bool too_large = false;

        status = part_try(j, part_take(j, entries), &too_large);
        /* With 1, a part has one case with new entries, which is never too large. */
        if (too_large)
            entries = (entries + 1u) / 2u;
        else if (entries < PART_ENTRIES)
            entries += entries / 8u + 1u;
        j->from = too_large || status != TL_OK ? j->from : j->to;
        tl_progress_step(&progress, j->from);
    }
    tl_progress_end(&progress);
    return status;
}

enum tl_status tl_rows_try(struct tl_rows_trial *trial, struct tl_batch *batch, uint8_t *line,
                           struct tl_why *why)
{
    struct rows_judge *j;
    enum tl_status status;
    bool any = false;

    for (const struct tl_batch_item *item = batch->item; item < batch->item + batch->count;
         item++) {
        any = any || item->known == TL_BATCH_NEW;
        /* The node tries no such entry, and the others may depend on it, as on a license. */
        if (item->known == TL_BATCH_NEW && !tl_type_find(item->type)->about_case) {
            trial->untried = "some entries are not about a debt";
            return TL_OK;
        }
    }
    if (!any)
        return TL_OK;
    j = tl_mem_new(1, sizeof *j);
    *j = (struct rows_judge){.trial = trial,
                             .batch = batch,
                             .line = line,
                             .order = tl_mem_new(batch->count, sizeof *j->order),
                             .case_at = tl_mem_new(batch->count, sizeof *j->case_at),
                             .mark = tl_mem_new(batch->count, 1),
                             .part = tl_mem_new(batch->count, sizeof *j->part),
                             .why = why};
    order_make(j);
    status = parts_try(j);
    tl_mem_free(j->order);
    tl_mem_free(j->case_at);
    tl_mem_free(j->mark);
    tl_mem_free(j->part);
    tl_mem_free(j->question);
    tl_mem_free(j->found);
    tl_mem_free(j);
    return status;
}
