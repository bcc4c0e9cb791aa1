/* Chooses the customers who get a monthly statement, and writes it. */
#include "roll.h"

#include "office_settings/schedule_form.h"
#include "records/customers.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include "tl/outbox.h"
#include "tl/policy.h"

#include <ctype.h>

static bool reminds(const struct tl_policy *policy)
{
    for (uint32_t i = 0; policy != NULL && i < policy->rule_count; i++)
        if (policy->rule[i].kind == TL_DUE_REMINDER)
            return !tl_schedule_is_for_pledges(policy);
    return false;
}

static bool gets_one(struct tl_casebook *book, const struct tl_roll_line *line)
{
    if (line->net_minor <= 0 || (line->flags & TL_ROLL_NO_EMAIL) != 0)
        return false;
    TL_CASE_OF (c, book, TL_ID_TEXT(&line->case_id))
        return c->debt_class != TL_DEBT_CONSUMER && reminds(tl_book_policy_fetch(book, &c->policy));
    return false;
}

#define KEY_TEXT 400

/* One statement lists all jobs of a customer that have one address.  Its oldest debt may change
 * within a month, so the key has the record's id. */
static void key_of(char key[KEY_TEXT], struct tl_workspace *ws, const struct tl_roll_line *line,
                   const char *month)
{
    struct tl_customer_record record;
    struct tl_customer_id id;

    TL_COPY(id.text, TL_ID_TEXT(&line->id));
    tl_customer_record_get(&ws->records, &id, &record);
    TL_FORMAT_INTO(key, KEY_TEXT, "statement %s %s %s", month,
                   record.care.parent.text[0] != '\0' ? record.care.parent.text : id.text,
                   tl_json_get_str(record.details, "email"));
    tl_customer_record_free(&record);
    for (char *at = key; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
}

static enum tl_status write_one(struct tl_workspace *ws, const struct tl_roll_line *line,
                                const char *key, struct tl_statement_run *run, struct tl_why *why)
{
    char case_id[TL_ID_TEXT_BYTES];
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why cause = {0};
    enum tl_status status;

    TL_COPY(case_id, TL_ID_TEXT(&line->case_id));
    status = tl_outbox_write(ws,
                             &(struct tl_own_message){.target = {.name = case_id},
                                                      .standard = "statement",
                                                      .patient = true,
                                                      .from_on = run->from_on,
                                                      .key = key},
                             sink, &cause);
    tl_sink_free(sink);
    run->written += status == TL_OK;
    if (status == TL_ERR_REFUSED && run->refused++ == 0)
        run->refusal = cause;
    return status == TL_OK || status == TL_ERR_REFUSED ? TL_OK
                                                       : tl_why_set(why, status, "%s", cause.text);
}

/* A statement asks for the whole balance, which a hold or an agreement puts off. */
static struct tl_json *keys_to_skip(struct tl_workspace *ws, const struct tl_json *roll,
                                    const char *month)
{
    struct tl_json *keys = tl_json_object();
    char key[KEY_TEXT];

    for (size_t i = 0; i < tl_roll_lines(roll); i++) {
        const struct tl_roll_line line = tl_roll_line_at(tl_json_get_str(roll, "lines"), i);

        if ((line.flags & (TL_ROLL_HELD | TL_ROLL_AGREED)) == 0 || line.net_minor <= 0)
            continue;
        key_of(key, ws, &line, month);
        tl_json_set_bool(keys, key, true);
    }
    return keys;
}

enum tl_status tl_statements_write(struct tl_workspace *ws, struct tl_statement_run *run,
                                   struct tl_why *why)
{
    struct tl_json *roll;
    enum tl_status status = tl_roll_count(ws, &roll, why);
    struct tl_json *done = keys_to_skip(ws, roll, run->month);
    struct tl_json *wanted = tl_json_array();
    char key[KEY_TEXT];

    for (size_t i = 0; i < tl_roll_lines(roll) && status == TL_OK; i++) {
        const struct tl_roll_line line = tl_roll_line_at(tl_json_get_str(roll, "lines"), i);

        if (!gets_one(&ws->book, &line))
            continue;
        key_of(key, ws, &line, run->month);
        if (tl_json_get(done, key) != NULL)
            continue;
        status = run->stops() ? tl_why_set(why, TL_ERR_STALE, "the program was asked to stop")
                              : write_one(ws, &line, key, run, why);
        tl_json_set_bool(done, key, true);
        tl_json_add(wanted, tl_json_str(key));
    }
    if (status == TL_OK)
        status = tl_outbox_drop_ahead(ws, run->from_on != 0 ? wanted : NULL, why);
    tl_json_free(roll);
    tl_json_free(done);
    tl_json_free(wanted);
    return status;
}
