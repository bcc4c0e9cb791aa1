/* Says when the ledger's day ends, and what in the contract needs a person. */
#include "private.h"

#include "tl/aside.h"
#include "tl/days.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "client/catalog.h"
#include "rehearsal/faults.h"
#include "workspace/inside.h"

static void problem_add(struct tl_json *problems, const char *text, const char *command)
{
    tl_json_add(problems, TL_OBJECT(TL_STR("text", text), TL_STR("command", command)));
}

static void day_end_add(struct tl_json *row, struct tl_json *problems, int64_t day, int64_t end_s)
{
    const int32_t offset_min = tl_local_offset_min(end_s);
    char when[TL_MOMENT_TEXT];

    tl_moment_text(when, end_s, offset_min);
    tl_json_set_str(row, "next_day_over", when);
    if (end_s + (int64_t)offset_min * 60 < (day + 1) * 86400)
        problem_add(problems,
                    "the ledger's days end before midnight here, so another member can close a "
                    "day while promises due on it can still be kept; agree on a later end",
                    "tally members propose --utc-offset=OFFSET");
}

/* Warns of a day that is still open an hour after its end, because nothing falls due until it is
 * closed.  A member alone has no such counters: its days end at its own midnight. */
static void open_days_add(const struct tl_json *row, struct tl_json *problems)
{
    const struct tl_json *counters = tl_json_get(row, "counters");
    const int32_t closed_on = tl_json_get_day(row, "business_date");
    const int64_t then_s = tl_now_s() - 3600;
    int64_t over_on = (then_s + (int64_t)tl_local_offset_min(then_s) * 60) / 86400 - 1;
    int64_t end_s;
    char text[320];

    if (tl_json_number(tl_json_get(counters, TL_COUNTER_NEXT_DAY_OVER), &end_s))
        over_on = tl_json_get_int(counters, TL_COUNTER_DAY_OVER) - (end_s - 86400 > then_s);
    if (closed_on == TL_DATE_NONE || closed_on >= over_on)
        return;
    TL_FORMAT(text,
              "days are not closing: they are closed only through %s, so no later reminder, fee, "
              "placement or report falls due; %s",
              TL_DATE(closed_on),
              tl_json_get_int(counters, TL_COUNTER_NODES_CLOSE) != 0
                  ? "the nodes close them once a quorum is running and its clocks are right"
                  : "once any history is loaded, close them or start the daily routine");
    problem_add(problems, text,
                tl_json_get_int(counters, TL_COUNTER_NODES_CLOSE) != 0
                    ? "tally members"
                    : "tally day close --catch-up");
}

/* A step that the policy's own rows forbid leaves no denial on the ledger, so nothing else would
 * count it.  A key that cannot read the policies hears nothing of them. */
static void policies_add(struct tl_json *problems, struct tl_workspace *ws)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_catalog catalog;
    const enum tl_status status =
        tl_catalog_read(&catalog, ws->client, ws->key.member, &(struct tl_why){0});

    for (size_t i = 0; status == TL_OK && i < catalog.count; i++) {
        const struct tl_catalog_version *v = &catalog.at[i];
        struct tl_json *denials;

        if (v->source == TL_POLICY_MISSING || v->source == TL_POLICY_TO_COPY)
            continue;
        tl_catalog_decode(v, policy);
        denials = tl_policy_denials(policy);
        if (tl_json_get_bool(tl_json_at(denials, 0), "certain")) {
            TL_TEXT(text, "the policy '%s' cannot work: %s", v->name,
                    tl_json_get_str(tl_json_at(denials, 0), "says"));

            problem_add(problems, text, "tally report held");
        }
        tl_json_free(denials);
    }
    tl_catalog_free(&catalog);
    tl_mem_free(policy);
}

void tl_contract_status(struct tl_json *row, struct tl_workspace *ws)
{
    const struct tl_json *counters = tl_json_get(row, "counters");
    const int64_t aside = tl_json_get_int(counters, TL_COUNTER_ASIDE);
    struct tl_json *problems = tl_json_array();
    char text[256];
    int64_t end_s;

    if (tl_json_number(tl_json_get(counters, TL_COUNTER_NEXT_DAY_OVER), &end_s))
        day_end_add(row, problems, tl_json_get_int(counters, TL_COUNTER_DAY_OVER) + 1, end_s);
    open_days_add(row, problems);
    if (aside > 0) {
        TL_FORMAT(text,
                  "debts set aside: %" PRId64 "; their timers kept falling due, so they are "
                  "not collected (see: tally work next); correct the policy, and bring them "
                  "back",
                  aside);
        problem_add(problems, text, "tally policy move");
    }
    policies_add(problems, ws);
    if (tl_json_count(problems) > 0)
        tl_json_set(row, "contract_problems", problems);
    else
        tl_json_free(problems);
}
