/* Keeps the redirects of recent forms, and the sentences that wait for a session's next page. */
#include "outcomes.h"

#include "base/mem.h"
#include "threads/monitor.h"

#include "tl/clock.h"

#include <string.h>

#define FORM_LIFE_MS     (10u * 60u * 1000u)
#define SENTENCE_LIFE_MS (60u * 1000u)

struct outcome {
    struct tl_hash key; /* of a form or a session */
    char *text;         /* NULL: the form is at work */
    uint64_t ends_ms;
};

struct tl_outcomes {
    struct tl_monitor monitor;
    struct outcome *at;
    size_t count;
    size_t cap;
};

struct tl_outcomes *tl_outcomes_new(void)
{
    struct tl_outcomes *outcomes = tl_mem_new(1, sizeof *outcomes);

    tl_monitor_init(&outcomes->monitor);
    return outcomes;
}

static void drop(struct tl_outcomes *outcomes, struct outcome *one)
{
    tl_mem_free(one->text);
    *one = outcomes->at[--outcomes->count];
}

void tl_outcomes_free(struct tl_outcomes *outcomes)
{
    while (outcomes->count > 0)
        drop(outcomes, &outcomes->at[outcomes->count - 1u]);
    tl_monitor_fini(&outcomes->monitor);
    tl_mem_free(outcomes->at);
    tl_mem_free(outcomes);
}

/* It also drops what is too old. */
static struct outcome *find(struct tl_outcomes *outcomes, const struct tl_hash *key)
{
    const uint64_t now_ms = tl_clock_mono_ms();

    for (size_t i = outcomes->count; i > 0; i--)
        if (outcomes->at[i - 1u].ends_ms <= now_ms)
            drop(outcomes, &outcomes->at[i - 1u]);
    for (size_t i = 0; i < outcomes->count; i++)
        if (tl_hash_eq(&outcomes->at[i].key, key))
            return &outcomes->at[i];
    return NULL;
}

static void put(struct tl_outcomes *outcomes, struct outcome take)
{
    struct outcome *earlier = find(outcomes, &take.key);

    if (earlier != NULL)
        drop(outcomes, earlier);
    outcomes->at = tl_mem_grow(outcomes->at, &outcomes->cap, outcomes->count + 1u, sizeof take);
    outcomes->at[outcomes->count++] = take;
}

/* ---- forms ---- */

bool tl_outcomes_begin(struct tl_outcomes *outcomes, const struct tl_hash *form, char **location)
{
    const struct outcome *earlier;

    tl_monitor_enter(&outcomes->monitor);
    while ((earlier = find(outcomes, form)) != NULL && earlier->text == NULL)
        (void)tl_monitor_wait(&outcomes->monitor, TL_MONITOR_FOREVER);
    *location = earlier != NULL ? tl_mem_copy(earlier->text, strlen(earlier->text)) : NULL;
    if (*location == NULL)
        put(outcomes, (struct outcome){.key = *form, .ends_ms = UINT64_MAX});
    tl_monitor_leave(&outcomes->monitor);
    return *location == NULL;
}

void tl_outcomes_end(struct tl_outcomes *outcomes, const struct tl_hash *form, const char *location)
{
    tl_monitor_enter(&outcomes->monitor);
    if (location != NULL)
        put(outcomes, (struct outcome){*form, tl_mem_copy(location, strlen(location)),
                                       tl_clock_mono_ms() + FORM_LIFE_MS});
    else
        drop(outcomes, find(outcomes, form));
    tl_monitor_wake(&outcomes->monitor);
    tl_monitor_leave(&outcomes->monitor);
}

/* ---- sentences ---- */

static struct tl_hash key_of(const char *session)
{
    struct tl_hash key;

    tl_hash_domain(&key, "tallystick/sentences/v1", tl_bytes_str(session));
    return key;
}

void tl_outcomes_leave(struct tl_outcomes *outcomes, const char *session,
                       const struct tl_json *says)
{
    if (session[0] == '\0')
        return;
    tl_monitor_enter(&outcomes->monitor);
    put(outcomes, (struct outcome){key_of(session), tl_json_dump(says),
                                   tl_clock_mono_ms() + SENTENCE_LIFE_MS});
    tl_monitor_leave(&outcomes->monitor);
}

struct tl_json *tl_outcomes_take(struct tl_outcomes *outcomes, const char *session)
{
    const struct tl_hash key = key_of(session);
    struct tl_json *says = NULL;
    struct outcome *left;
    char cause[120];

    tl_monitor_enter(&outcomes->monitor);
    left = find(outcomes, &key);
    if (left != NULL) {
        says = tl_json_parse(tl_bytes_str(left->text), cause, sizeof cause);
        drop(outcomes, left);
    }
    tl_monitor_leave(&outcomes->monitor);
    return says;
}
