/* Goes through the decisions that sent entries caused, and lists what was denied or flagged.
 */
#include "faults.h"

#include "base/mem.h"
#include "base/tell.h"
#include "decisions.h"
#include "outcome.h"
#include "repeats.h"
#include "requests.h"

struct search {
    struct tl_faults *faults;
    const struct tl_submitted_span *span; /* by leaf */
    size_t spans;
    bool undecodable; /* a record that may have been a denial */
};

TL_ORDER(by_leaf, struct tl_entry_fault, TL_ASC(leaf));

/* Envelopes of one key are final in order, so their leaves ascend. */
static bool is_ours(const struct search *search, uint64_t leaf)
{
    size_t from = 0;
    size_t to = search->spans;

    while (from < to) {
        size_t middle = from + (to - from) / 2u;
        const struct tl_submitted_span *span = &search->span[middle];

        if (leaf >= span->first_leaf && leaf - span->first_leaf < span->leaves)
            return true;
        if (leaf < span->first_leaf)
            to = middle;
        else
            from = middle + 1u;
    }
    return false;
}

static void see(struct search *search, const struct tl_decision *decision)
{
    struct tl_faults *faults = search->faults;
    struct tl_list inputs = decision->inputs;
    struct tl_entry_fault fault = {.type = decision->type, .case_id = decision->case_id};
    struct tl_body_violation finding; /* reads the shorter findings too */
    struct tl_input cause;

    if ((decision->type != TL_DECISION_DENIED && decision->type != TL_DECISION_VIOLATION &&
         decision->type != TL_DECISION_DUPLICATE) ||
        !tl_list_next(&inputs, &tl_input_record, &cause) || !is_ours(search, cause.leaf))
        return;
    if (tl_record_decode(&tl_body_violation_record, &finding, decision->body) != TL_OK) {
        search->undecodable = true;
        return;
    }
    if (finding.about == 0) /* what a day's end found, about no entry */
        return;
    fault.leaf = cause.leaf;
    fault.about = finding.about;
    tl_bytes_copy(fault.rule, sizeof fault.rule, decision->rule);
    tl_bytes_copy(fault.why, sizeof fault.why, finding.why);
    TL_APPEND(faults->item, faults->count, faults->cap, fault);
}

static bool visit(void *context, uint64_t height, const struct tl_decision *decision)
{
    (void)height;
    see(context, decision);
    return true;
}

static void see_leaf(struct search *search, struct tl_bytes bytes)
{
    struct tl_decision decision;
    struct tl_leaf leaf;

    if (tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK ||
        (leaf.kind == TL_LEAF_DECISION &&
         tl_record_decode(&tl_decision_record, &decision, leaf.bytes) != TL_OK))
        search->undecodable = true;
    else if (leaf.kind == TL_LEAF_DECISION)
        see(search, &decision);
}

/* Skips the blocks that have none of our envelopes. */
static enum tl_status by_blocks(struct search *search, struct tl_client *client, struct tl_why *why)
{
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(client), "reading decisions", search->spans);
    for (size_t i = 0; i < search->spans && status == TL_OK;) {
        struct tl_heights heights = {search->span[i].height, search->span[i].height};

        for (; i < search->spans && search->span[i].height <= heights.to + 1u; i++)
            heights.to = search->span[i].height;
        status = tl_decisions_between(client, &heights, visit, search, why);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    return status;
}

/* A page has what others wrote of the member's cases, too. */
static enum tl_status by_feed(struct search *search, struct tl_client *client, struct tl_why *why)
{
    uint64_t next = 0;

    for (size_t i = 0; i < search->spans; i++) {
        uint64_t end = search->span[i].first_leaf + search->span[i].leaves;

        if (next < search->span[i].first_leaf)
            next = search->span[i].first_leaf;
        while (next < end) {
            struct tl_feed_query query = {.from = next};
            struct tl_feed_page page;
            enum tl_status status = tl_ask_feed(client, &query, &page, why);
            struct tl_feed_leaf leaf;

            if (status != TL_OK)
                return status;
            while (tl_list_next(&page.leaves, &tl_feed_leaf_record, &leaf))
                see_leaf(search, leaf.leaf);
            next = page.next;
        }
    }
    return TL_OK;
}

static enum tl_status judge_repeat(struct tl_client *client, struct tl_entry_fault *fault,
                                   bool *same, struct tl_why *why)
{
    struct tl_repeat repeat = {.verdict = TL_REPEAT_NOT_FOUND};
    struct tl_leaf leaf;
    uint8_t *entry;
    enum tl_status status = tl_outcome_leaf(client, fault->leaf, &leaf, why);

    if (status != TL_OK)
        return status;
    entry = tl_mem_new(leaf.bytes.len + 1u, 1); /* the next question overwrites the leaf */
    memcpy(entry, leaf.bytes.ptr, leaf.bytes.len);
    repeat.entry = tl_bytes(entry, leaf.bytes.len);
    status = tl_repeats_judge(client, &repeat, 1, TL_REPEAT_OF_FILE, why);
    tl_mem_free(entry);
    *same = repeat.verdict == TL_REPEAT_SAME;
    tl_bytes_copy(fault->why, sizeof fault->why, tl_bytes_str(repeat.what));
    return status;
}

static enum tl_status drop_true_repeats(struct tl_faults *faults, struct tl_client *client,
                                        struct tl_why *why)
{
    enum tl_status status = TL_OK;
    size_t kept = 0;

    for (size_t i = 0; i < faults->count; i++) {
        bool same = false;

        if (status == TL_OK && faults->item[i].type == TL_DECISION_DUPLICATE)
            status = judge_repeat(client, &faults->item[i], &same, why);
        if (status == TL_ERR_DENIED) { /* the case is not the member's any more */
            why->text[0] = '\0';
            status = TL_OK;
        }
        if (same)
            faults->repeats++;
        else
            faults->item[kept++] = faults->item[i];
    }
    faults->count = kept;
    return status;
}

/* Of an entry's findings the first; a denial is always the first. */
static void keep_one_each(struct tl_faults *faults)
{
    size_t kept = 0;

    TL_SORT(faults->item, faults->count, by_leaf);
    for (size_t i = 0; i < faults->count; i++)
        if (kept == 0 || faults->item[kept - 1u].leaf != faults->item[i].leaf)
            faults->item[kept++] = faults->item[i];
    faults->count = kept;
}

enum tl_status tl_faults_find(struct tl_faults *faults, const struct tl_submitter *submitter,
                              struct tl_why *why)
{
    struct tl_client *client = tl_submitter_client(submitter);
    struct search search = {.faults = faults};
    enum tl_status status;

    *faults = (struct tl_faults){0};
    search.span = tl_submitter_spans(submitter, &search.spans);
    faults->complete = search.spans == 0;
    if (search.spans == 0)
        return TL_OK;
    status = by_blocks(&search, client, why);
    faults->complete = status == TL_OK;
    if (status == TL_ERR_DENIED) {
        why->text[0] = '\0';
        status = by_feed(&search, client, why);
    }
    if (status == TL_ERR_DENIED) { /* who may only write is not told */
        why->text[0] = '\0';
        status = TL_OK;
    }
    if (status == TL_OK && search.undecodable)
        status = tl_undecodable(NULL, why);
    if (status == TL_OK)
        status = drop_true_repeats(faults, client, why);
    keep_one_each(faults);
    return status;
}

uint64_t tl_faults_of(const struct tl_faults *faults, uint16_t type)
{
    uint64_t count = 0;

    for (size_t i = 0; i < faults->count; i++)
        count += faults->item[i].type == type;
    return count;
}

bool tl_faults_alike(const struct tl_entry_fault *a, const struct tl_entry_fault *b)
{
    return a->type == b->type && a->about == b->about && strcmp(a->why, b->why) == 0 &&
           strcmp(a->rule, b->rule) == 0;
}

const char *tl_faults_prose(const struct tl_entry_fault *fault)
{
    return fault->type == TL_DECISION_DENIED ? "denied" : "flagged as a violation";
}

void tl_faults_free(struct tl_faults *faults)
{
    tl_mem_free(faults->item);
    *faults = (struct tl_faults){0};
}

static void say_duplicate(const struct tl_entry_fault *fault, const char *about,
                          const struct tl_listener *listener)
{
    tl_warn(listener, NULL, "case %s: %s is not recorded, its reference or payment id is known: %s",
            TL_ID_TEXT(&fault->case_id), about, fault->why);
}

static void say_each_reason(const struct tl_faults *faults, const struct tl_listener *listener)
{
    for (size_t i = 0; i < faults->count; i++) {
        const struct tl_entry_fault *fault = &faults->item[i];
        const struct tl_type_info *info = tl_type_find(fault->about);
        uint64_t alike = 1;
        size_t before = 0;

        if (fault->type == TL_DECISION_DUPLICATE) {
            say_duplicate(fault, info != NULL ? info->name : "?", listener);
            continue;
        }
        while (before < i && !tl_faults_alike(&faults->item[before], fault))
            before++;
        if (before < i)
            continue;
        for (size_t k = i + 1u; k < faults->count; k++)
            alike += tl_faults_alike(&faults->item[k], fault);
        tl_warn(listener, NULL, "%" PRIu64 " %s %s: %s", alike, info != NULL ? info->name : "?",
                tl_faults_prose(fault), fault->why);
    }
}

enum tl_status tl_submitter_verdict(const struct tl_submitter *submitter, struct tl_why *why)
{
    const struct tl_listener *listener = tl_client_listener(tl_submitter_client(submitter));
    uint64_t deferred = tl_submitter_counts(submitter)->deferred;
    struct tl_faults faults;
    enum tl_status status = tl_faults_find(&faults, submitter, why);

    if (status == TL_OK) {
        say_each_reason(&faults, listener);
        if (deferred > 0)
            tl_warn(listener, NULL,
                    "%" PRIu64 " deferred: they had no effect and must be sent again", deferred);
        if (faults.count > 0 || deferred > 0)
            status = TL_ERR_PARTIAL;
    }
    tl_faults_free(&faults);
    return status;
}
