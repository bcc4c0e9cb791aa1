/* Stores the questions about people as holds, whose subjects say the rest. */
#include "questions.h"

#include "base/mem.h"
#include "records/gate_holds.h"

/* The kind, the two debtors' numbers, the facts and the other debt. */
#define HEAD_BYTES    7u
#define SUBJECT_BYTES (HEAD_BYTES + TL_ID_BYTES)
#define SUBJECT_TEXT  (2u * SUBJECT_BYTES + 1u)

static enum tl_cause cause_of(enum tl_question_kind kind)
{
    return kind == TL_ASKS_SAME ? TL_CAUSE_PERSON_IN_DOUBT : TL_CAUSE_PERSON_QUESTION;
}

static const char *subject_of(char out[SUBJECT_TEXT], const struct tl_identity_question *q)
{
    uint8_t bytes[SUBJECT_BYTES] = {(uint8_t)q->kind, q->who.number, q->other.number};

    tl_put_u32be(bytes + 3, q->facts);
    (void)memcpy(bytes + HEAD_BYTES, q->other.debt.b, TL_ID_BYTES);
    tl_hex(out, tl_bytes(bytes, sizeof bytes));
    return out;
}

static void take_hold(struct tl_questions *all, const struct tl_stored_hold *hold)
{
    uint8_t bytes[SUBJECT_BYTES];
    struct tl_identity_question q;

    if (hold->debt == NULL || !tl_unhex(bytes, sizeof bytes, hold->subject) ||
        bytes[0] >= TL_QUESTION_KINDS || hold->cause != cause_of((enum tl_question_kind)bytes[0]))
        return;
    q = (struct tl_identity_question){.kind = (enum tl_question_kind)bytes[0],
                                      .who = {*hold->debt, bytes[1] % TL_DEBTORS_MAX},
                                      .other.number = bytes[2] % TL_DEBTORS_MAX,
                                      .facts = tl_get_u32be(bytes + 3)};
    (void)memcpy(q.other.debt.b, bytes + HEAD_BYTES, TL_ID_BYTES);
    TL_APPEND(all->item, all->count, all->cap, q);
}

struct tl_questions tl_questions_of(struct tl_records *records, const struct tl_id *debt)
{
    struct tl_questions all = {NULL, 0, 0};

    if (debt != NULL) {
        TL_HOLDS_OF_DEBT (hold, records, debt)
            take_hold(&all, hold);
    } else {
        TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_PERSON_IN_DOUBT)
            take_hold(&all, hold);
        TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_PERSON_QUESTION)
            take_hold(&all, hold);
    }
    return all;
}

bool tl_question_find(struct tl_records *records, struct tl_debtor_id who,
                      enum tl_question_kind kind, struct tl_identity_question *out)
{
    const struct tl_questions all = tl_questions_of(records, &who.debt);
    bool found = false;

    for (size_t i = 0; i < all.count && !found; i++) {
        *out = all.item[i];
        found = out->kind == kind && out->who.number == who.number;
    }
    tl_mem_free(all.item);
    return found;
}

bool tl_question_is_open(struct tl_records *records, const struct tl_id *debt)
{
    const struct tl_questions all = tl_questions_of(records, debt);

    tl_mem_free(all.item);
    return all.count > 0;
}

bool tl_question_pauses(struct tl_records *records, const struct tl_id *debt)
{
    struct tl_questions all = {NULL, 0, 0};
    bool pauses = false;

    all = tl_questions_of(records, debt);
    for (size_t i = 0; i < all.count; i++)
        pauses = pauses || all.item[i].kind == TL_ASKS_SAME;
    tl_mem_free(all.item);
    return pauses;
}

/* The new one comes first, so that the debt is never without its hold. */
void tl_question_put(struct tl_records *records, const struct tl_identity_question *question)
{
    static const char *const texts[TL_QUESTION_KINDS] = {
        [TL_ASKS_WHOSE] = "the debt was taken for another person's, and has protections that may "
                          "not be its own",
        [TL_ASKS_COVERS] = "the consumer has an attorney or a cease request on another debt, which "
                           "may cover this one too"};
    const enum tl_cause cause = cause_of(question->kind);
    char subject[SUBJECT_TEXT] = "";
    char before[SUBJECT_TEXT] = "";
    struct tl_identity_question old;

    if (tl_question_find(records, question->who, question->kind, &old))
        (void)subject_of(before, &old);
    if (question->facts != 0 && strcmp(subject_of(subject, question), before) != 0)
        tl_stored_hold_put(records, &(struct tl_stored_hold){.cause = cause,
                                                             .debt = &question->who.debt,
                                                             .subject = subject,
                                                             .text = texts[question->kind]});
    if (before[0] != '\0' && strcmp(subject, before) != 0)
        tl_stored_hold_end(records, cause, &question->who.debt, before);
}
