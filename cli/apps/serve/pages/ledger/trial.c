/* Shows what a policy does with a sample debt, before somebody publishes or approves it. */
#include "trial.h"

#include "ledger.h"

static struct tl_json *step_words(const struct tl_json *row)
{
    const char *why = tl_json_get_chars(row, "why");

    return TL_OBJECT(TL_SHARED("says", row), TL_SHARED("held", row), TL_SHARED("rule", row),
                     TL_TREE("why", why != NULL ? tl_say_sentence(why) : NULL),
                     TL_TREE("date", tl_explorer_date(row, "date")),
                     TL_TREE("day", tl_say("%" PRId64, tl_json_get_int(row, "day"))));
}

void tl_page_trial_set(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *idle = tl_json_get(result, "idle_rules");
    struct tl_json *steps = tl_json_array();
    struct tl_json *faults = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(result, "steps"))
        if (!tl_json_has_str(row, "by", "office"))
            tl_json_add(steps, step_words(row));
    TL_EACH_ITEM (row, tl_json_get(result, "faults"))
        tl_json_add(faults,
                    TL_OBJECT(TL_SHARED("certain", row),
                              TL_TREE("says", tl_say_sentence(tl_json_get_str(row, "says")))));
    tl_json_set(page->data, "trial",
                TL_OBJECT(TL_SHARED("debt", result), TL_SHARED("outcome", result),
                          TL_SHARED("assumptions", result), TL_TREE("steps", steps),
                          TL_TREE("faults", faults), TL_TREE("idle", tl_json_keep(idle)),
                          TL_BOOL("has_idle", tl_json_count(idle) > 0)));
}

void tl_explore_trial(struct tl_page *page)
{
    const struct tl_json *result = tl_explorer_ask(
        page, &tl_op_policy_try, TL_OBJECT(TL_STR("policy", tl_page_exact(page, "policy"))));

    if (result == NULL)
        return;
    TL_SET(page->data, TL_STR("name", tl_json_get_str(result, "policy")),
           TL_SHARED("version", result));
    tl_page_trial_set(page, result);
    tl_explorer_show(page, "ledger/trial", "Trial of a policy");
}
