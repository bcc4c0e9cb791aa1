/* Known-wrong variants of the office, which prove that the judge can fail.  Each is one rule broken
 * by a function that the linker puts in front of the right one.  A promise needs one unless
 * known_breaches.txt has a line for it. */
#include "actors.h"

#include "connections/private.h"
#include "messages/pass.h"
#include "replace.h"
#include "tasks/tasks.h"

/* FLAW(name, word, the promise that it breaks) */
#define FLAWS(FLAW)                                                                                \
    FLAW(NO_FLAW, "none", 0)                                                                       \
    FLAW(NO_WRITE_BACK, "no-write-back", 12)                                                       \
    FLAW(ANY_HOUR, "any-hour", 16)                                                                 \
    FLAW(NO_STEPS, "no-steps", 17)                                                                 \
    FLAW(NO_TASKS, "no-tasks", 17)                                                                 \
    FLAW(FRAUD_UNHELD, "fraud-unheld", 2)                                                          \
    FLAW(DELETION_FORGOTTEN, "deletion-forgotten", 13)

#define NAME(name, word, promise)    name,
#define WORD(name, word, promise)    word,
#define PROMISE(name, word, promise) promise,
enum flaw { FLAWS(NAME) };
const char *const flaw_words[] = {FLAWS(WORD) NULL};
const int flaw_promises[] = {FLAWS(PROMISE)};

static bool has_flaw(enum flaw flaw)
{
    return world->setup.flaw == (int)flaw;
}

/* Card payments and debits never reach the books. */
REPLACE(enum tl_status, tl_written_send, (struct tl_connection * connection, struct tl_why *why))
{
    return has_flaw(NO_WRITE_BACK) ? TL_OK : __real_tl_written_send(connection, why);
}

/* The sender forgets the owner's hours and days. */
REPLACE(struct tl_delay, tl_timing_hours,
        (const struct tl_pass *p, const struct tl_due *due, enum tl_way way, int64_t now_s))
{
    return has_flaw(ANY_HOUR) ? (struct tl_delay){0} : __real_tl_timing_hours(p, due, way, now_s);
}

/* The sender takes no step, and gives no reason. */
REPLACE(enum tl_status, tl_pages_send, (struct tl_pass * p, struct tl_why *why))
{
    return has_flaw(NO_STEPS) ? TL_OK : __real_tl_pages_send(p, why);
}

/* Today leaves out money, disputes and decisions. */
REPLACE(void, tl_tasks_of_ledger, (struct tl_tasks * t, const struct tl_json *roll))
{
    if (!has_flaw(NO_TASKS))
        __real_tl_tasks_of_ledger(t, roll);
}

/* A finding of fraud only deletes the item, or an answer that deletes it counts as a verification.
 */
REPLACE(bool, tl_entry_encode,
        (struct tl_buf * out, const struct tl_entry *entry, const void *body))
{
    struct tl_body_acdv_result answer;

    if (entry->type != TL_ENTRY_ACDV_ANSWER)
        return __real_tl_entry_encode(out, entry, body);
    answer = *(const struct tl_body_acdv_result *)body;
    if (has_flaw(FRAUD_UNHELD) && answer.outcome == TL_ACDV_DELETE_FRAUD)
        answer.outcome = TL_ACDV_DELETE;
    if (has_flaw(DELETION_FORGOTTEN) && answer.outcome == TL_ACDV_DELETE)
        answer.outcome = TL_ACDV_VERIFIED;
    return __real_tl_entry_encode(out, entry, &answer);
}
