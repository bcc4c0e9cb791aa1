/* Walks through a history in order, fitting again as it grows. */
#include "trial.h"

#include "base/mem.h"
#include "numbers.h"
#include "private.h"

enum { REFIT_DAYS = 28 };

struct trial {
    const struct tl_learn_history *history;
    int32_t monday;
    int32_t cutoff;
    size_t payments; /* before the cutoff */
    struct tl_learn_fit fit;
    struct tl_situation situation;
};

/* A week adds little to a long history, so that is fitted less often. */
static void begin_week(struct trial *t, int32_t monday, bool first)
{
    size_t payments = tl_debt_list_before(&t->history->receipts, 0, monday);

    t->monday = monday;
    if (first || monday - t->cutoff >= REFIT_DAYS || payments > t->payments + t->payments / 5) {
        t->cutoff = monday;
        t->payments = payments;
        tl_learn_fit_make(t->history, monday, &t->fit);
    } else {
        tl_crowd_read(t->history, monday, &t->fit.crowd);
    }
}

void tl_trial_run(const struct tl_learn_history *history, int32_t from, struct tl_trial_result *out)
{
    const size_t first = tl_debt_list_before(&history->training, 0, from);
    struct trial *t = tl_mem_new(1, sizeof *t);

    t->history = history;
    for (size_t i = first; i < history->training.count; i++) {
        const struct tl_debt_item *item = &history->training.item[i];
        const struct tl_vantage at = {history, &history->debt[item->debt], item->day, true};
        struct tl_learn_outlook outlook;

        if (i == first || item->day >= t->monday + 7)
            begin_week(t, item->day - tl_weekday_of(item->day), i == first);
        tl_situation_read(&at, &t->fit.crowd, TL_WHOLE_CURVE, &t->situation);
        tl_situation_study(&t->situation);
        tl_curve_outlook(&t->fit, t->fit.fitted ? TL_BY_MODEL : TL_BY_MEDIAN, &t->situation,
                         &outlook);
        out[item->debt] = (struct tl_trial_result){outlook.expected, outlook.earliest,
                                                   outlook.latest, t->fit.fitted, outlook.risk};
    }
    tl_mem_free(t);
}
