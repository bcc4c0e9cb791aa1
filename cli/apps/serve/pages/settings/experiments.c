/* The list of experiments, with their verdicts and buttons. */
#include "private.h"

#include "tl/experiments.h"

static enum tl_status outlook_count(struct tl_workspace *ws, const struct tl_json *args,
                                    struct tl_json **out, struct tl_why *why)
{
    (void)args;
    return tl_experiment_outlook(ws, out, why);
}
static const struct tl_figures_kind outlook = {"experiment outlook", outlook_count};

static struct tl_json *arm_words(const struct tl_json *row, const char *arm, const char *title)
{
    static const char *const counts[] = {"customers", "reminded",   "called",
                                         "demands",   "complaints", "opt_outs"};
    struct tl_json *words = TL_OBJECT(TL_STR("arm", title));
    TL_EMPTY_TEXT(key);

    for (size_t i = 0; i < TL_COUNT(counts); i++) {
        tl_text_set(&key, "%s_%s", arm, counts[i]);
        tl_json_set(words, counts[i], tl_say_number(tl_json_get_int(row, key)));
    }
    tl_text_set(&key, "%s_paid_bp", arm);
    if (tl_json_get(row, key) != NULL)
        tl_json_set(words, "paid", tl_say_rate(tl_json_get_int(row, key)));
    return words;
}

static struct tl_json *experiment_words(const struct tl_json *row)
{
    static const char *const days[] = {"started_on", "ends_on", "verdict_on"};
    const char *state = tl_json_get_str(row, "state");
    struct tl_json *words = tl_json_object();
    struct tl_json *arms = tl_json_array();

    tl_json_share(words, row, "experiment what outcome leaf text");
    for (size_t i = 0; i < TL_COUNT(days); i++)
        tl_json_set(words, days[i], tl_say_date(tl_json_get(row, days[i])));
    TL_SET(words, TL_TREE("state", tl_say_label(state)),
           TL_BOOL("open", tl_json_get(row, "outcome") == NULL),
           TL_BOOL("can_adopt",
                   strcmp(state, "decided") == 0 && tl_json_has_str(row, "verdict", "switch")));
    tl_json_add(arms, arm_words(row, "trial", "Trial"));
    tl_json_add(arms, arm_words(row, "usual", "As usual"));
    tl_json_set(words, "arms", arms);
    return words;
}

static void list_set(struct tl_page *page, const struct tl_json *all)
{
    const struct tl_json *rows = tl_json_get(all, "experiments");
    const struct tl_json *idea = tl_json_get(all, "suggestion");
    const bool open =
        tl_json_count(rows) > 0 && tl_json_get(tl_json_at(rows, 0), "outcome") == NULL;
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (row, rows)
        tl_json_add(list, experiment_words(row));
    tl_json_set(page->data, "trials", list);
    tl_json_set_bool(page->data, "may_start", !open);
    if (!open)
        tl_json_set(page->data, "outlook",
                    tl_json_keep(tl_json_get(tl_page_figures(page, &outlook, NULL), "outlook")));
    if (tl_json_get(idea, "what") != NULL) {
        tl_json_set_str(page->data, "idea", tl_json_get_str(idea, "what"));
        tl_json_set(page->data, "idea_link",
                    TL_LINK(TL_EXPERIMENTS_PATH "/new", "varies", tl_json_get_str(idea, "varies"),
                            "value", tl_json_get_chars(idea, "value"), "sentence",
                            tl_json_get_chars(idea, "sentence")));
    }
}

void tl_experiments_page(struct tl_page *page)
{
    const struct tl_json *all =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_experiments, NULL) : NULL;

    if (all == NULL)
        return;
    list_set(page, all);
    tl_page_show(page, "settings/experiments", "Experiments");
}

static void answer(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                   const char *done)
{
    if (!tl_page_done(page, status, why, done, TL_EXPERIMENTS_PATH))
        tl_experiments_page(page);
}

void tl_experiment_stop_post(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status =
        tl_experiment_stop(page->ws, tl_page_number(page, "experiment", 0), TL_UNSEEN, &why);

    answer(page, status, &why, "The experiment is stopped, and everybody is treated as usual.");
}

void tl_experiment_adopt_post(struct tl_page *page)
{
    const struct tl_adoption_request request = {tl_page_number(page, "experiment", 0), page->me.id,
                                                page->me.name};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_experiment_adopt(page->ws, &request, sink, &why);

    answer(page, status, &why,
           tl_json_has_str(tl_sink_tree_value(sink), "state", "adopted")
               ? "Adopted. All customers get this from now on."
               : "Saved. The daily routine has yet to make the change.");
}

void tl_experiment_arms_page(struct tl_page *page)
{
    (void)tl_page_download(page, &tl_op_experiment_arms,
                           tl_page_args(page, &tl_op_experiment_arms, "experiment"), "arms.csv");
}
