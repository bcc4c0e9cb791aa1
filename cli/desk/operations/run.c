/* Runs an operation, and reads the rules out of its result. */
#include "input.h"

#include "base/card_numbers.h"
#include "client/key_turn.h"
#include "debits/notes.h"
#include "post/waiting.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/law.h"

unsigned tl_operation_needs(const struct tl_operation *operation, const struct tl_json *args)
{
    return operation->needs | (tl_json_is_null(tl_json_get(args, TL_PURPOSE)) ? 0u : TL_MAY_VAULT);
}

/* Several parameters can stand for one field; the one that was given is meant. */
static const char *param_of(const struct tl_arguments *in, const char *field)
{
    const char *found = NULL;

    for (const struct tl_param *p = in->operation->params; field != NULL && p->name != NULL; p++)
        if ((strcmp(p->name, field) == 0 || (p->field != NULL && strcmp(p->field, field) == 0)) &&
            (found == NULL || tl_in(in, p->name) != NULL))
            found = p->name;
    return found;
}

/* The number of a debt may be that of its card, and other ids can look like one. */
static enum tl_status refuse_card_numbers(const struct tl_arguments *in, struct tl_why *why)
{
    static const char ids[] = "case customer number invoice parent account payment ref same_as "
                              "po_number recording id message reply";

    for (const struct tl_param *p = in->operation->params; p->name != NULL; p++)
        if (p->kind == TL_PARAM_TEXT && !p->is_file && !tl_param_is_among(p, ids) &&
            tl_in_text(in, p->name) != NULL && tl_card_number_is_in(tl_in_text(in, p->name)))
            return tl_why_field(why, TL_ERR_USAGE, p->name, TL_NO_CARD_NUMBERS);
    return TL_OK;
}

enum tl_status tl_operation_run(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, FILE *file, struct tl_why *why)
{
    const struct tl_operation *operation = in->operation;
    struct tl_sequence_reply reply;
    enum tl_status status = in->typed && operation->writes ? refuse_card_numbers(in, why) : TL_OK;

    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_key_sequence(ws->client, &reply, why);
    if (status == TL_OK)
        status = operation->media != NULL ? operation->run_file(ws, in, file, why)
                                          : tl_operation_call(ws, in, sink, why);
    /* On a command line an unknown number may only lack its mapping.  Here there is none. */
    if (status == TL_ERR_USAGE && why->field != NULL && strcmp(why->field, "map") == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "case", "no case has this account number");
    if (why->field == NULL ||
        (strcmp(why->field, "sure") != 0 && strcmp(why->field, TL_FIELD_STORED) != 0))
        why->field = param_of(in, why->field);
    if (operation->writes && (status == TL_OK || why->text[0] == '\0')) {
        tl_workspace_settle(ws);
        tl_overtaken_follow_writes(ws);
    }
    return status;
}

/* ---- rules ---- */

static void add_rule(struct tl_json *rules, const char *id, const char *found)
{
    struct tl_json *row;
    uint8_t rule;

    for (size_t i = 0; id != NULL && i < tl_json_count(rules); i++)
        if (strcmp(tl_json_get_chars(tl_json_at(rules, i), "rule"), id) == 0)
            return;
    if (id == NULL || id[0] == '\0')
        return;
    row = TL_OBJECT(TL_STR("rule", id));
    if (tl_law_find(tl_bytes_str(id), &rule)) {
        tl_json_set_str(row, "citation", tl_law_rule((enum tl_law)rule)->citation);
        tl_json_set_str(row, "says", tl_law_rule((enum tl_law)rule)->says);
    }
    tl_json_set_filled(row, "found", found);
    tl_json_add(rules, row);
}

static void add_rules(struct tl_json *rules, const struct tl_json *rows, const char *found)
{
    TL_EACH_ITEM (row, rows)
        add_rule(rules, tl_json_get_chars(row, "rule"), tl_json_get_chars(row, found));
}

struct tl_json *tl_result_rules(const struct tl_json *result)
{
    const struct tl_json *decisions = tl_json_get(result, "decisions");
    struct tl_json *rules = tl_json_array();

    add_rules(rules, tl_json_get(result, "findings"), "found");
    add_rules(rules, tl_json_get(result, "entries"), "reason");
    add_rules(rules, tl_json_get(result, "faults"), "why");
    TL_EACH_ITEM (decision, decisions) {
        const char *type = tl_json_get_chars(decision, "type");

        if (type != NULL && (strcmp(type, "DENIED") == 0 || strcmp(type, "VIOLATION") == 0))
            add_rule(rules, tl_json_get_chars(decision, "rule"),
                     tl_json_get_chars(tl_json_get(decision, "body"), "why"));
    }
    return rules;
}

enum tl_status tl_operation_call(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_operation *operation = in->operation;

    if (operation->run_alone != NULL)
        return operation->run_alone(ws, sink, why);
    if (operation->run_on_text != NULL)
        return operation->run_on_text(ws, tl_in_text(in, operation->params[0].name), sink, why);
    if (operation->run_on_target != NULL) {
        const struct tl_target target = tl_in_target(in);

        return operation->run_on_target(ws, &target, sink, why);
    }
    TL_CHECK(operation->run != NULL); /* TL_RUN got a function of none of the four types */
    return operation->run(ws, in, sink, why);
}
