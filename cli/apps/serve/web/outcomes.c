/* Keeps the redirects of recent forms, and the sentences that wait for a session's next page. */
#include "outcomes.h"

#include "base/mem.h"
#include "threads/monitor.h"
#include "workspace/item_store.h"

#include "tl/clock.h"

#define FORM_LIFE_MS     (10u * 60u * 1000u)
#define SENTENCE_LIFE_MS (60u * 1000u)

struct outcome {
    struct tl_hash key; /* of a form or a session */
    char *text;         /* NULL: the form is at work */
    uint64_t ends_ms;
    struct tl_customer_turn turn; /* of a form at work */
};

struct tl_outcomes {
    struct tl_monitor monitor;
    struct tl_item_store *store;
    uint32_t wait_ms;
    struct outcome *at;
    size_t count;
    size_t cap;
};

struct tl_outcomes *tl_outcomes_new(const struct tl_workspace_config *config)
{
    struct tl_outcomes *outcomes = tl_mem_new(1, sizeof *outcomes);

    tl_monitor_init(&outcomes->monitor);
    if (config != NULL) {
        outcomes->store = tl_item_store_new(config);
        outcomes->wait_ms = 2u * config->timeout_ms;
    }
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
    tl_item_store_free(outcomes->store);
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
    TL_APPEND(outcomes->at, outcomes->count, outcomes->cap, take);
}

/* ---- other servers ---- */

#define KEY_TEXT (2u * TL_HASH_BYTES + 1u)

static struct tl_item_name name_of(char hex[KEY_TEXT], const struct tl_hash *key)
{
    tl_hex(hex, tl_bytes(key->b, TL_HASH_BYTES));
    return (struct tl_item_name){"outcome", hex};
}

/* False: there are none, or it failed. */
static bool share(const struct tl_outcomes *outcomes, const struct tl_hash *key, const char *text,
                  uint32_t life_ms)
{
    struct tl_records *records;
    struct tl_json *tree;
    char hex[KEY_TEXT];

    if (!tl_item_store_is_shared(outcomes->store) ||
        tl_item_store_begin(outcomes->store, &records, NULL) != TL_OK)
        return false;
    tree = TL_OBJECT(TL_STR("text", text));
    tl_item_put(records, name_of(hex, key), tree, life_ms / 1000u);
    tl_json_free(tree);
    return tl_item_store_end(outcomes->store, NULL) == TL_OK;
}

/* The caller's text, or NULL. */
static char *fetch(const struct tl_outcomes *outcomes, const struct tl_hash *key, bool once)
{
    struct tl_records *records;
    struct tl_json *tree;
    char hex[KEY_TEXT];
    char *text = NULL;

    if (!tl_item_store_is_shared(outcomes->store) ||
        tl_item_store_begin(outcomes->store, &records, NULL) != TL_OK)
        return NULL;
    tree = tl_item_get(records, name_of(hex, key));
    if (tree != NULL && once)
        tl_item_drop(records, name_of(hex, key));
    if (tl_item_store_end(outcomes->store, NULL) == TL_OK && tree != NULL)
        text = tl_mem_copy(tl_json_get_str(tree, "text"), strlen(tl_json_get_str(tree, "text")));
    tl_json_free(tree);
    return text;
}

/* ---- forms ---- */

static void finish(struct tl_outcomes *outcomes, const struct tl_hash *form, const char *location)
{
    struct tl_customer_turn turn;

    tl_monitor_enter(&outcomes->monitor);
    turn = find(outcomes, form)->turn;
    if (location != NULL)
        put(outcomes, (struct outcome){.key = *form,
                                       .text = tl_mem_copy(location, strlen(location)),
                                       .ends_ms = tl_clock_mono_ms() + FORM_LIFE_MS});
    else
        drop(outcomes, find(outcomes, form));
    tl_monitor_wake(&outcomes->monitor);
    tl_monitor_leave(&outcomes->monitor);
    tl_turn_end(&turn);
}

/* Waits while another server has the form at work, and answers as tl_outcomes_begin. */
static bool ask_others(struct tl_outcomes *outcomes, const struct tl_hash *form, char **location)
{
    struct tl_customer_turn turn;
    char hex[KEY_TEXT];
    enum tl_status status;

    if (!tl_item_store_is_shared(outcomes->store))
        return true;
    status = tl_item_store_turn(outcomes->store, &turn,
                                (struct tl_turn_name){"form", name_of(hex, form).which},
                                outcomes->wait_ms, &(struct tl_why){0});
    if (status == TL_ERR_CONFLICT)
        finish(outcomes, form, NULL);
    if (status != TL_OK)
        return status != TL_ERR_CONFLICT;
    tl_monitor_enter(&outcomes->monitor);
    find(outcomes, form)->turn = turn;
    tl_monitor_leave(&outcomes->monitor);
    *location = fetch(outcomes, form, false);
    if (*location != NULL)
        finish(outcomes, form, *location);
    return *location == NULL;
}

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
    return *location == NULL && ask_others(outcomes, form, location);
}

void tl_outcomes_end(struct tl_outcomes *outcomes, const struct tl_hash *form, const char *location)
{
    if (location != NULL)
        (void)share(outcomes, form, location, FORM_LIFE_MS);
    finish(outcomes, form, location);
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
    const struct tl_hash key = key_of(session);
    char *text = tl_json_dump(says);

    if (session[0] == '\0' || share(outcomes, &key, text, SENTENCE_LIFE_MS)) {
        tl_mem_free(text);
        return;
    }
    tl_monitor_enter(&outcomes->monitor);
    put(outcomes, (struct outcome){
                      .key = key, .text = text, .ends_ms = tl_clock_mono_ms() + SENTENCE_LIFE_MS});
    tl_monitor_leave(&outcomes->monitor);
}

struct tl_json *tl_outcomes_take(struct tl_outcomes *outcomes, const char *session)
{
    const struct tl_hash key = key_of(session);
    struct tl_json *says = NULL;
    struct outcome *left;
    char *text = NULL;

    tl_monitor_enter(&outcomes->monitor);
    left = find(outcomes, &key);
    if (left != NULL) {
        text = left->text;
        left->text = NULL;
        drop(outcomes, left);
    }
    tl_monitor_leave(&outcomes->monitor);
    if (text == NULL && session[0] != '\0')
        text = fetch(outcomes, &key, true);
    if (text != NULL)
        says = tl_json_try(tl_bytes_str(text));
    tl_mem_free(text);
    return says;
}
