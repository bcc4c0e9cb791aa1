/* Plays the days after a take-over and counts what the policy does on each. */
#include "private.h"

#include "tl/basics.h"

#include "base/mem.h"
#include "base/tell.h"
#include "replay/shadow.h"
#include "workspace/inside.h"

#define DAYS   7
#define DAY_MS UINT64_C(86400000)

/* ---- the days after ---- */

/* Whoever may close days would close these. */
static bool calendar_key(const struct tl_genesis *genesis, struct tl_pubkey *key)
{
    struct tl_list members = genesis->members;
    struct tl_member member;
    struct tl_member_key one;

    while (tl_list_next(&members, &tl_member_record, &member)) {
        struct tl_list keys = member.keys;

        while (tl_list_next(&keys, &tl_member_key_record, &one)) {
            if ((one.rights & TL_RIGHT_CALENDAR) == 0)
                continue;
            *key = one.key;
            return true;
        }
    }
    return false;
}

static void day_add(struct tl_shadow_history *history, const struct tl_pubkey *key, int32_t date)
{
    uint8_t memory[128];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    const struct tl_body_day day = {date};
    const struct tl_entry entry = {.type = TL_ENTRY_DAY_CLOSE, .value_date = date};

    /* At noon UTC of the next day, it is over at every offset. */
    if (tl_entry_encode(&buf, &entry, &day))
        tl_shadow_add(history, key, (uint64_t)(date + 1) * DAY_MS + DAY_MS / 2, entry.type,
                      tl_buf_bytes(&buf));
}

/* What came before is over, the list is entered, and seven days pass. */
static void days_add(struct tl_shadow_history *history, const struct tl_batch *batch,
                     const struct tl_pubkey *author, const struct tl_pubkey *calendar,
                     int32_t from_on)
{
    if (history->closed_on < from_on - 1)
        day_add(history, calendar, from_on - 1);
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].known == TL_BATCH_NEW)
            tl_shadow_add(history, author, (uint64_t)from_on * DAY_MS, batch->item[i].type,
                          tl_batch_entry(batch, i));
    for (int32_t day = 0; day < DAYS; day++)
        day_add(history, calendar, from_on + day);
}

/* ---- what happens on them ---- */

struct count {
    int32_t date;
    char what[48];
    char rule[TL_RULE_ID_MAX + 1];
    int64_t cases;
};

struct counts {
    struct count *item;
    size_t count;
    size_t cap;
};

/* What a rule of the policy did that somebody notices; false: nothing of the kind. */
static bool what_of(const struct tl_decision *decision, const union tl_body *body, char out[48])
{
    const char *word = NULL;

    if (decision->type == TL_DECISION_ACTION_DUE)
        word = tl_name_of(&tl_action_kind_names, body->action.kind);
    else if (decision->type == TL_DECISION_FEE_ASSESSED)
        word = "late charge";
    else if (decision->type == TL_DECISION_PLACEMENT_OFFERED)
        word = "offer to an agency";
    else if (decision->type == TL_DECISION_CHARGED_OFF)
        word = "charge-off";
    else if (decision->type == TL_DECISION_FURNISH_ELIGIBLE)
        word = "report to a bureau";
    if (word == NULL || (decision->rule.len > 7 && memcmp(decision->rule.ptr, "engine.", 7) == 0))
        return false;
    TL_FORMAT_INTO(out, 48, "%s", word);
    return true;
}

static void count_add(struct counts *counts, const struct count *one)
{
    for (size_t i = 0; i < counts->count; i++) {
        struct count *at = &counts->item[i];

        if (at->date != one->date || strcmp(at->rule, one->rule) != 0 ||
            strcmp(at->what, one->what) != 0)
            continue;
        at->cases++;
        return;
    }
    TL_APPEND(counts->item, counts->count, counts->cap, *one);
}

static struct tl_id *ids_of(const struct tl_batch *batch, size_t *count)
{
    struct tl_id *ids = tl_mem_new(batch->count + 1u, sizeof *ids);

    *count = 0;
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].type == TL_ENTRY_TAKEN_OVER)
            ids[(*count)++] = batch->item[i].case_id;
    TL_SORT(ids, *count, tl_id_order);
    return ids;
}

TL_ORDER(by_date, struct count, TL_ASC(date), TL_ASC(rule));

static struct tl_json *rows_of(struct counts *counts)
{
    struct tl_json *rows = tl_json_array();

    TL_SORT(counts->item, counts->count, by_date);
    for (size_t i = 0; i < counts->count; i++)
        tl_json_add(rows, TL_OBJECT(TL_STR("date", TL_DATE(counts->item[i].date)),
                                    TL_STR("what", counts->item[i].what),
                                    TL_STR("rule", counts->item[i].rule),
                                    TL_INT("cases", counts->item[i].cases)));
    return rows;
}

static struct tl_json *counted(const struct tl_shadow_run *run, const struct tl_batch *batch,
                               int32_t from_on)
{
    struct counts counts = {0};
    struct tl_json *rows;
    size_t cases;
    struct tl_id *ids = ids_of(batch, &cases);

    for (size_t i = 0; i < run->decisions; i++) {
        struct tl_decision decision;
        union tl_body body;
        struct count one = {.cases = 1};

        if (TL_FIND(ids, cases, tl_id_order, &run->decision[i].case_id) == NULL ||
            tl_decision_decode(&decision, &body, NULL,
                               tl_bytes(run->bytes + run->decision[i].at, run->decision[i].len)) !=
                TL_OK ||
            decision.date < from_on || !what_of(&decision, &body, one.what))
            continue;
        one.date = decision.date;
        TL_FORMAT(one.rule, "%.*s", (int)decision.rule.len, (const char *)decision.rule.ptr);
        count_add(&counts, &one);
    }
    rows = rows_of(&counts);
    tl_mem_free(ids);
    tl_mem_free(counts.item);
    return rows;
}

/* ---- all together ---- */

static struct tl_json *play(struct tl_shadow_history *history, const struct tl_batch *batch,
                            const struct tl_workspace *ws, int32_t from_on)
{
    const struct tl_listener *listener = tl_workspace_listener(ws);
    const struct tl_shadow_plan plan = {.name = TL_BYTES_NONE};
    struct tl_shadow_run run;
    struct tl_pubkey calendar;
    struct tl_json *rows;
    struct tl_why why = {0};

    if (history->genesis.genesis.time_source != TL_TIME_CALENDAR ||
        !calendar_key(&history->genesis.genesis, &calendar)) {
        tl_inform(listener, NULL,
                  "the policy's next steps are not shown: this ledger closes days by the clock");
        return NULL;
    }
    days_add(history, batch, &ws->key.pub, &calendar, from_on);
    if (tl_shadow_play(&run, history, &plan, &why) != TL_OK) {
        tl_warn(listener, NULL, "cannot predict the policy's next steps: %s", why.text);
        return NULL;
    }
    rows = counted(&run, batch, from_on);
    tl_shadow_run_free(&run);
    return rows;
}

enum tl_status tl_ahead(struct tl_json **rows, struct tl_workspace *ws,
                        const struct tl_batch *batch, int32_t from_on, struct tl_why *why)
{
    struct tl_shadow_history history;
    struct tl_past_source past;
    struct tl_client *client;
    enum tl_status status;

    *rows = NULL;
    if (ws->config.genesis == NULL) {
        tl_inform(tl_workspace_listener(ws), "genesis",
                  "name a ledger to see what the policy does next");
        return TL_OK;
    }
    status = tl_workspace_client(ws, &client, why);
    if (status == TL_OK)
        status = tl_workspace_past(ws, &(struct tl_ledger_source){0}, &past, why);
    if (status == TL_OK)
        status = tl_shadow_gather(&history, &past, why);
    if (status == TL_ERR_DENIED) { /* a member's everyday key, which may import */
        *why = (struct tl_why){0};
        tl_inform(tl_workspace_listener(ws), NULL,
                  "the policy's next steps are not shown: that needs a key with the audit right");
        return TL_OK;
    }
    if (status != TL_OK)
        return status;
    *rows = play(&history, batch, ws, from_on);
    tl_shadow_history_free(&history);
    return TL_OK;
}

void tl_ahead_note(const struct tl_json *rows, const struct tl_listener *listener)
{
    if (tl_json_count(rows) == 0)
        tl_inform(listener, NULL, "the policy does nothing with these debts in the next %d days",
                  DAYS);
    TL_EACH_ITEM (row, rows) {
        int64_t cases = 0;

        (void)tl_json_number(tl_json_get(row, "cases"), &cases);
        tl_inform(listener, NULL, "next, on %s: %s, %" PRId64 " debt%s (%s)",
                  tl_json_get_chars(row, "date"), tl_json_get_chars(row, "what"), cases,
                  cases == 1 ? "" : "s", tl_json_get_chars(row, "rule"));
    }
}
