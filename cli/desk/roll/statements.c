/* Chooses the customers who get a monthly statement, and writes it. */
#include "roll.h"

#include "book/policies.h"
#include "book/table.h"
#include "workspace/inside.h"

#include "tl/outbox.h"
#include "tl/policy.h"

static bool reminds(const struct tl_policy *policy)
{
    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++)
        if (policy->rule[i].kind == TL_DUE_REMINDER)
            return true;
    return false;
}

static bool gets_one(struct tl_casebook *book, const struct tl_roll_line *line)
{
    if (line->net_minor <= 0 || (line->flags & (TL_ROLL_HELD | TL_ROLL_NO_EMAIL)) != 0)
        return false;
    TL_CASE_OF (c, book, TL_ID_TEXT(&line->case_id))
        return c->debt_class != TL_DEBT_CONSUMER && reminds(tl_book_policy_fetch(book, &c->policy));
    return false;
}

/* The customer's oldest debt may change within a month, so the key has the record's id. */
static enum tl_status write_one(struct tl_workspace *ws, const struct tl_roll_line *line,
                                struct tl_statement_run *run, struct tl_why *why)
{
    char case_id[TL_ID_TEXT_BYTES];
    char key[64];
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why cause = {0};
    enum tl_status status;

    TL_COPY(case_id, TL_ID_TEXT(&line->case_id));
    TL_FORMAT(key, "statement %s %s", run->month, TL_ID_TEXT(&line->id));
    status = tl_outbox_write(
        ws,
        &(struct tl_own_message){
            .target = {.name = case_id}, .standard = "statement", .patient = true, .key = key},
        sink, &cause);
    tl_sink_free(sink);
    run->written += status == TL_OK;
    if (status == TL_ERR_REFUSED && run->refused++ == 0)
        run->refusal = cause;
    return status == TL_OK || status == TL_ERR_REFUSED ? TL_OK
                                                       : tl_why_set(why, status, "%s", cause.text);
}

enum tl_status tl_statements_write(struct tl_workspace *ws, struct tl_statement_run *run,
                                   struct tl_why *why)
{
    struct tl_json *seen = tl_json_object(); /* a customer has a line for each currency */
    struct tl_json *roll;
    enum tl_status status = tl_roll_count(ws, &roll, why);

    for (size_t i = 0; i < tl_roll_lines(roll) && status == TL_OK; i++) {
        const struct tl_roll_line line = tl_roll_line_at(tl_json_get_str(roll, "lines"), i);

        if (run->stops()) {
            status = tl_why_set(why, TL_ERR_STALE, "the program was asked to stop");
        } else if (tl_json_get(seen, TL_ID_TEXT(&line.id)) == NULL && gets_one(&ws->book, &line)) {
            tl_json_set_bool(seen, TL_ID_TEXT(&line.id), true);
            status = write_one(ws, &line, run, why);
        }
    }
    tl_json_free(roll);
    tl_json_free(seen);
    return status;
}
