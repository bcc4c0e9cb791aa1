/* Judges a message by its draft and by the need for approval. */
#include "drafts.h"

#include "asks.h"
#include "envelope.h"
#include "monthly.h"
#include "on_request.h"
#include "thanks.h"
#include "trial.h"

#include "base/draft.h"
#include "base/mem.h"
#include "pipeline/jobs.h"
#include "wording/seal.h"

#include "tl/outbox.h"

/* Staff's words may no longer be meant after so many days' delay.  A long weekend is none. */
#define DELAY_DAYS_MAX 3

bool tl_due_is_required(const struct tl_due *due)
{
    return due->kind == TL_DUE_NOTICE || due->news != TL_PLAN_NO_NEWS;
}

struct tl_step_name tl_step_of(const struct tl_due *due)
{
    return (struct tl_step_name){due->case_id, due->kind, due->step_on};
}

void tl_draft_name(struct tl_stored_draft *draft, const struct tl_records *records, const char *ref)
{
    char hex[2u * 16 + 1u];

    tl_random_hex(hex, 16);
    /* The letter keeps it apart from the first digits of a case's id. */
    TL_FORMAT(draft->id, "m%.19s", tl_alias_of(records, "draft", ref != NULL ? ref : hex).text);
}

/* The order of the debts does not count. */
static void mix(struct tl_hash *all, const struct tl_due *due)
{
    struct tl_hasher hasher;
    struct tl_hash one;

    tl_hasher_domain(&hasher, "draft");
    tl_hasher_put(&hasher, tl_bytes(due->case_id.b, TL_ID_BYTES));
    tl_hasher_u64(&hasher, (uint64_t)(due->sums.owed_minor - due->sums.interest_minor));
    tl_hasher_u64(&hasher, (uint64_t)due->sums.paid_minor);
    tl_hasher_u64(&hasher, due->disputed);
    tl_hasher_done(&hasher, &one);
    for (size_t i = 0; i < TL_HASH_BYTES; i++)
        all->b[i] ^= one.b[i];
}

static void describe(struct tl_row_draft *out, struct tl_outgoing *o,
                     const struct tl_outgoing_row *row, const char *to)
{
    const struct tl_due *first = &row->told[0].due;
    const bool own = out->draft.kind == TL_DRAFT_OWN;
    struct tl_due_list open = {.outlook = NULL};
    struct tl_hash debts = {{0}};
    char hex[2u * TL_HASH_BYTES + 1u];
    char all[sizeof hex + TL_ADDRESS_TEXT + 40u];

    if (own)
        tl_jobs_debts(&open, o, &first->case_id);
    for (size_t i = 0; i < (own ? open.count : row->tolds); i++)
        mix(&debts, own ? &open.item[i] : &row->told[i].due);
    tl_due_free(&open);
    tl_hex(hex, tl_bytes(debts.b, TL_HASH_BYTES));
    TL_FORMAT(all, "%s %d %d %lld %s", hex, (int)o->request.way,
              tl_queue_is_reminder(first->kind) ? -1 : first->kind, (long long)row->credit_minor,
              to);
    TL_FORMAT(out->about, "%.16s", tl_alias_of(o->records, "about", all).text);
    out->total_minor =
        tl_draft_is_written(&out->draft) ? 0 : tl_json_get_int(row->json, "together_minor");
    tl_wipe(all, sizeof all);
}

/* Steps of several drafts can come to share a message.  Staff's words are not lost then. */
static int weight_of(const struct tl_stored_draft *draft)
{
    return draft->id[0] == '\0'                       ? 0
           : draft->kind != TL_DRAFT_STEP             ? 3
           : tl_json_get(draft->body, "text") != NULL ? 2
                                                      : 1;
}

static void find_draft(struct tl_stored_draft *out, struct tl_outgoing *o,
                       const struct tl_outgoing_row *row)
{
    for (size_t i = 0; i < row->count; i++) {
        const struct tl_step_name step = tl_step_of(tl_outgoing_due(o, row->place[i].step));
        struct tl_stored_draft one;

        if (tl_drafts_of_step(o->records, &step, &one) && weight_of(&one) > weight_of(out)) {
            tl_json_free(out->body);
            *out = one;
        } else {
            tl_json_free(one.body);
        }
    }
}

static bool needs_approval(struct tl_records *records, const struct tl_due *first)
{
    const int64_t approval = tl_sender_number(records, TL_SENDER_APPROVAL);

    return approval == TL_APPROVE_ALL ||
           (approval == TL_APPROVE_DEMANDS && first->kind == TL_DUE_DEMAND);
}

static bool is_late(const struct tl_json *body, int32_t day)
{
    int32_t meant_on;

    return !tl_date_parse(tl_bytes_str(tl_json_get_str(body, "meant_on")), &meant_on) ||
           day > meant_on + DELAY_DAYS_MAX;
}

struct tl_json *tl_row_facts(const struct tl_pass *p, struct tl_outgoing *o,
                             const struct tl_outgoing_row *row)
{
    struct tl_json *facts = tl_message_facts(o, row);

    tl_json_set(facts, "statement", tl_json_keep(p->statement));
    tl_trial_dress(p, o->book, tl_outgoing_due(o, row->place[0].step), facts);
    return facts;
}

void tl_row_add_envelope(struct tl_json *facts, const struct tl_pass *p, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row, const struct tl_stored_draft *draft)
{
    struct tl_json *dressed;

    if (o->request.way != TL_WAY_EMAIL)
        return;
    dressed = tl_json_object();
    tl_json_merge(dressed, facts);
    tl_drafts_dress(draft, dressed);
    tl_json_set(facts, "envelope", tl_envelope_of(p, o, row, dressed));
    tl_json_free(dressed);
}

/* `about` has the address, and the amounts that the wording's seal replaces with stand-ins. */
void tl_row_draft_seal(struct tl_row_draft *judged, const struct tl_records *records,
                       const struct tl_wording *wording, const struct tl_json *facts)
{
    struct tl_json *dressed = tl_json_object();
    char all[2u * TL_HASH_BYTES + TL_ABOUT_TEXT];
    struct tl_hash words;

    tl_json_merge(dressed, facts);
    tl_drafts_dress(&judged->draft, dressed);
    judged->seal[0] = '\0';
    if (wording != NULL && tl_wording_seal(&words, wording, dressed)) {
        tl_hex(all, tl_bytes(words.b, TL_HASH_BYTES));
        (void)memcpy(all + (size_t)2 * TL_HASH_BYTES, judged->about, TL_ABOUT_TEXT);
        TL_FORMAT(judged->seal, "%.16s", tl_alias_of(records, "seal", all).text);
    }
    tl_json_free(dressed);
}

/* Finds the row's draft, and what the row is about.  False: staff have no say in it. */
static bool read_draft(struct tl_row_draft *out, const struct tl_stored_draft *own,
                       struct tl_outgoing *o, const struct tl_outgoing_row *row, const char *to)
{
    *out = (struct tl_row_draft){.verdict = TL_VERDICT_GOES};
    if (own == NULL && tl_due_is_required(&row->told[0].due))
        return false;
    if (own != NULL) {
        out->draft = *own;
        out->draft.body = tl_json_keep(own->body);
    } else {
        find_draft(&out->draft, o, row);
    }
    describe(out, o, row, to);
    out->needs_approval = needs_approval(o->records, &row->told[0].due);
    return true;
}

static enum tl_draft_verdict verdict_of(const struct tl_row_draft *judged, bool own, int32_t day)
{
    const struct tl_json *body = judged->draft.body;

    if (own ? tl_json_get_bool(body, "skipped") : judged->draft.kind != TL_DRAFT_STEP)
        return TL_VERDICT_SKIPPED;
    if ((tl_json_get(body, "text") != NULL || tl_json_get(body, "subject") != NULL) &&
        (!tl_json_has_str(body, "about", judged->about) ||
         tl_json_get_int(body, "total_minor") != judged->total_minor || is_late(body, day)))
        return TL_VERDICT_CHANGED;
    return !judged->approved && judged->needs_approval ? TL_VERDICT_UNAPPROVED : TL_VERDICT_GOES;
}

/* An approval may have been stored without a seal.  If it was given before the step fell due, the
 * preview had the tone of the reminder before, so it holds only for the first tone. */
static bool approval_holds(struct tl_row_draft *judged, const struct tl_pass *p,
                           struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_stored_draft *draft = &judged->draft;
    struct tl_json *facts;
    bool holds;

    if (!tl_json_get_bool(draft->body, "approved") ||
        !tl_json_has_str(draft->body, "about", judged->about))
        return false;
    if (tl_json_get_bool(draft->body, "automated")) /* the assistant's answers never wait */
        return true;
    facts = tl_row_facts(p, o, row);
    tl_row_add_envelope(facts, p, o, row, draft);
    tl_row_draft_seal(judged, o->records, p->request->carrier.wording, facts);
    if (tl_json_get(draft->body, "seal") != NULL)
        holds = judged->seal[0] != '\0' && tl_json_has_str(draft->body, "seal", judged->seal);
    else
        holds = draft->kind == TL_DRAFT_OWN || tl_json_get_int(facts, "level") <= 1 ||
                draft->changed_s / 86400 > row->told[0].due.step_on;
    tl_json_free(facts);
    return holds;
}

void tl_row_draft_read(struct tl_row_draft *out, const struct tl_pass *p, struct tl_outgoing *o,
                       const struct tl_outgoing_row *row, const char *to)
{
    if (!read_draft(out, p->own, o, row, to))
        return;
    out->approved = approval_holds(out, p, o, row);
    out->verdict = verdict_of(out, p->own != NULL, o->day);
}

/* The words are written by now, so the same draft has the same approval. */
bool tl_row_draft_stands(const struct tl_row_draft *judged, bool own, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row, const char *to)
{
    struct tl_stored_draft stored = {.id = ""};
    struct tl_row_draft now;

    if (own && !tl_drafts_find(o->records, judged->draft.id, &stored))
        return false;
    if (read_draft(&now, own ? &stored : NULL, o, row, to)) {
        now.approved = judged->approved && strcmp(now.about, judged->about) == 0;
        now.verdict = verdict_of(&now, own, o->day);
    }
    tl_json_free(stored.body);
    tl_json_free(now.draft.body);
    return now.verdict == judged->verdict && now.draft.version == judged->draft.version &&
           strcmp(now.draft.id, judged->draft.id) == 0;
}

struct tl_delay tl_verdict_delay(enum tl_draft_verdict verdict)
{
    static const enum tl_reason_code codes[] = {[TL_VERDICT_UNAPPROVED] = TL_DELAY_UNAPPROVED,
                                                [TL_VERDICT_CHANGED] = TL_DELAY_WORDS_OLD,
                                                [TL_VERDICT_SKIPPED] = TL_DELAY_SKIPPED};

    return tl_delay_for(codes[verdict], 0, false);
}

bool tl_draft_is_automatic(const struct tl_stored_draft *draft)
{
    return tl_draft_is_thanks(draft) || tl_draft_is_monthly(draft);
}

const char *tl_draft_step(const struct tl_stored_draft *draft)
{
    if (tl_draft_is_written(draft))
        return draft->reply[0] != '\0' ? TL_STEP_OWN_ANSWER : TL_STEP_OWN;
    if (tl_draft_is_on_request(draft))
        return tl_json_get_str(draft->body, "standard");
    if (tl_draft_is_thanks(draft))
        return TL_STEP_THANKS;
    return tl_json_has_str(draft->body, "standard", "statement") ? "own_statement" : NULL;
}

void tl_drafts_dress(const struct tl_stored_draft *draft, struct tl_json *facts)
{
    static const char *const keys[][2] = {{"text", "own_text"},   {"subject", "own_subject"},
                                          {"thread", "thread"},   {"references", "references"},
                                          {"files", "files"},     {"copy", "copy"},
                                          {"copy_on", "copy_on"}, {"automated", "automated"}};

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        tl_json_set(facts, keys[i][1], tl_json_keep(tl_json_get(draft->body, keys[i][0])));
    if (tl_draft_step(draft) == NULL)
        return;
    TL_SET(facts, TL_STR("step", tl_draft_step(draft)), TL_INT("level", 0),
           TL_STR("draft", draft->id));
}

static void note_file(struct tl_draft *text, const char *name)
{
    tl_draft_print(text, "\n[Attachment: %s]", name);
}

void tl_drafts_note_files(const struct tl_stored_draft *draft, struct tl_json *words)
{
    const struct tl_json *files = tl_json_get(draft->body, "files");
    struct tl_draft text = {0};

    if (draft->kind != TL_DRAFT_OWN)
        return;
    tl_draft_add(&text, tl_json_get_str(words, "text"));
    TL_EACH_ITEM (file, files)
        note_file(&text, tl_json_chars(file));
    if (tl_json_get_bool(draft->body, "statement"))
        note_file(&text, "the statement");
    tl_json_set_str(words, "text", text.text);
    tl_mem_free(text.text);
}

bool tl_step_is_hurried(const struct tl_pass *p, const struct tl_due *due)
{
    const struct tl_step_name step = tl_step_of(due);
    struct tl_stored_draft draft;

    if (p->own != NULL)
        return p->own->now_on == p->day;
    if (!p->has_hurried || due->leaf == 0 || !tl_drafts_of_step(p->records, &step, &draft))
        return false;
    tl_json_free(draft.body);
    return draft.now_on == p->day;
}

void tl_drafts_note_sent(struct tl_records *records, const struct tl_stored_draft *draft,
                         const char *message)
{
    if (draft->id[0] == '\0')
        return;
    tl_db_put(records->db, "UPDATE draft SET message = ?, waits = '', code = '' WHERE id = ?",
              TL_VALUES(message, draft->id));
    if (draft->reply[0] != '\0' && !tl_json_get_bool(draft->body, "asks"))
        tl_reply_close(records, draft->reply);
}
