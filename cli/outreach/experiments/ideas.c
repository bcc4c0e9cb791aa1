/* The shipped list of experiments, and the next one that this member can try. */
#include "private.h"

#include "base/mem.h"

/* The cheap and harmless ones come first.  None is a subject, which a collector cannot vary. */
static const struct tl_experiment_request ideas[] = {
    {TL_VARIES_HOUR, .value = "17"},
    {TL_VARIES_CHANNEL, .value = "text"},
    {TL_VARIES_WORDING, .value = "",
     .sentence = "If you have a question about this, please tell us. We are glad to help."},
    {TL_VARIES_TIMING, .value = "1, 8, 15"},
    {TL_VARIES_HOUR, .value = "12"},
    {TL_VARIES_CHANNEL, .value = "email"},
    {TL_VARIES_CALLS, .value = "none"},
    {TL_VARIES_CALLS, .value = "20"}};
#define IDEAS TL_COUNT(ideas)

/* False: an experiment is open, or its result still waits for the routine. */
static bool tried_find(struct tl_records *records, bool tried[IDEAS])
{
    struct tl_experiment_row *row;
    bool open = false;

    for (int64_t id = INT32_MAX; (row = tl_experiment_before(records, id)) != NULL;) {
        open = open || row->state <= TL_EXPERIMENT_RUNNING || row->change[0] != '\0';
        for (size_t i = 0; i < IDEAS; i++)
            tried[i] =
                tried[i] ||
                (row->varies == ideas[i].varies &&
                 (strcmp(row->asked, ideas[i].value) == 0 || row->varies == TL_VARIES_CALLS));
        id = row->id;
        tl_mem_free(row);
    }
    return !open;
}

/* One that this member cannot try is passed over. */
static enum tl_status idea_try(struct tl_workspace *ws, struct tl_casebook *book,
                               const struct tl_experiment_request *idea, struct tl_json **out,
                               struct tl_why *why)
{
    struct tl_experiment_row *row = tl_mem_new(1, sizeof *row);
    char what[TL_EXPERIMENT_WHAT_TEXT];
    struct tl_why cause = {0};
    const enum tl_status status = tl_trial_draft(ws, idea, row, &cause);

    if (status == TL_OK && tl_population_may_do(book, row)) {
        *out = tl_json_object();
        tl_json_set_str(*out, "what", tl_experiment_what(what, row));
        tl_json_set_str(*out, "varies", tl_experiment_varies(row));
        tl_json_set_str(*out, idea->sentence != NULL ? "sentence" : "value",
                        idea->sentence != NULL ? idea->sentence : idea->value);
    }
    tl_mem_free(row);
    if (status == TL_OK || status == TL_ERR_USAGE || status == TL_ERR_REFUSED ||
        status == TL_ERR_NOT_FOUND)
        return TL_OK;
    return tl_why_set(why, status, "%s", cause.text);
}

enum tl_status tl_idea_next(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    static const struct tl_experiment_row anybody = {.varies = TL_VARIES_HOUR};
    bool tried[IDEAS] = {false};
    struct tl_casebook *book;
    enum tl_status status;

    *out = NULL;
    if (!tried_find(&ws->records, tried))
        return tl_db_status(ws->records.db, why);
    status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    if (!tl_population_may_do(book, &anybody))
        return tl_casebook_status(book, why);
    for (size_t i = 0; i < IDEAS && status == TL_OK && *out == NULL; i++)
        if (!tried[i])
            status = idea_try(ws, book, &ideas[i], out, why);
    return status == TL_OK ? tl_casebook_status(book, why) : status;
}
