/* Puts a request for permission to the same judge as messages and work lists. */
#include "address_limits.h"

#include "own_state.h"
#include "state_table.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/joint.h"
#include "wording/state_areas.h"
#include "workspace/inside.h"

static void judge_contact(struct tl_workspace *ws, const struct tl_limit_question *asked,
                          const struct tl_work_person *person, struct tl_limit_answer *out)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due =
        tl_due_add_debtor(&list, asked->book, &asked->c->id, asked->plan.debtor);
    /* Only a joint debtor's state asks for a license. */
    struct tl_json *states = asked->plan.debtor != 0
                                 ? tl_states_read(&ws->records, asked->book, tl_workspace_self(ws))
                                 : NULL;
    const struct tl_state_question question = {.book = asked->book,
                                               .outlook = asked->outlook,
                                               .states = states,
                                               .due = due,
                                               .person = person,
                                               .when = {.timed = true, .time_s = asked->time_s},
                                               .asked = asked};
    struct tl_permission permission = {.allowed = true};

    if (due != NULL && !tl_own_state_allows(&question, &permission)) {
        uint8_t law;

        /* Only the limit on calls and texts has a code that names no rule. */
        out->rule = tl_law_find(tl_bytes_str(permission.code.about), &law) ? (enum tl_law)law
                                                                           : TL_LAW_RF_01;
    }
    tl_json_free(states);
    tl_due_free(&list);
}

enum tl_status tl_address_limit_find(struct tl_workspace *ws,
                                     const struct tl_limit_question *question,
                                     const struct tl_work_person *person,
                                     struct tl_limit_answer *out, struct tl_why *why)
{
    struct tl_limit_question asked = *question;
    struct tl_case there = *question->c;
    struct tl_records *records = &ws->records;
    char area[TL_AREA_TEXT];
    char name[TL_AREA_NAME_TEXT];
    enum tl_status status = TL_OK;
    TL_TEXT(own, "%.*s", (int)there.jurisdiction.len, (const char *)there.jurisdiction.ptr);

    tl_area_of_address(
        area, &(struct tl_postal_place){person->state, person->postcode, person->country, own});
    if (area[0] == '\0' || strcmp(area, own) == 0)
        return TL_OK;
    there.jurisdiction = tl_bytes_str(area);
    if (asked.plan.act == TL_ACT_FURNISH) {
        asked.c = &there;
        if (tl_state_limit_broken(&asked).rule == TL_LAW_FC_17)
            out->rule = TL_LAW_FC_17;
    } else if (asked.plan.debtor != 0 || tl_state_limits_contacts(asked.outlook, &there)) {
        if (asked.book == NULL)
            status = tl_workspace_databases(ws, &records, &asked.book, why);
        if (status != TL_OK)
            return status;
        asked.records = records->db;
        judge_contact(ws, &asked, person, out);
        status = tl_databases_status(asked.book, records->db, why);
    }
    if (out->rule != TL_LAW_COUNT)
        TL_SHORTEN(out->found, "the address is in %s, whose rules forbid this",
                   tl_area_name(name, area));
    return status;
}

static enum tl_status read_and_judge(struct tl_workspace *ws,
                                     const struct tl_limit_question *question,
                                     struct tl_limit_answer *out, struct tl_why *why)
{
    const struct tl_vault_query query = {question->c->id, tl_bytes_str("permit")};
    struct tl_work_person person;
    struct tl_why cause = {0};
    enum tl_status status;

    if (question->plan.act != TL_ACT_CONTACT && question->plan.act != TL_ACT_FURNISH)
        return TL_OK;
    status = tl_work_debtor_read(&person, ws->client, &query, question->plan.debtor, &cause);
    if (status == TL_ERR_DENIED)
        tl_warn(tl_workspace_listener(ws), NULL,
                "this key may not read the address, so the limits of its place are not checked");
    if (status == TL_ERR_DENIED || status == TL_ERR_NOT_FOUND)
        return TL_OK;
    if (status != TL_OK)
        return tl_why_set(why, status, "%s", cause.text);
    status = tl_address_limit_find(ws, question, &person, out, why);
    tl_wipe(&person, sizeof person);
    return status;
}

enum tl_status tl_permit_check_at_address(struct tl_workspace *ws,
                                          const struct tl_permit_request *request,
                                          struct tl_sink *sink, struct tl_why *why)
{
    return tl_permit_check_with(ws, request, (struct tl_limit_judge){read_and_judge}, sink, why);
}
