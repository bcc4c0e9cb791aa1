/* Links two customers that are one person, and takes a link back. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/person.h"
#include "records/links.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"
#include "workspace/find_case.h"
#include "workspace/schedule_moves.h"

#include "tl/file.h"

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("other", "other", TEXT, .personal = true), TL_COLUMN("outcome", "result", WORD),
    TL_COLUMN_END};
const struct tl_shape tl_customer_link_shape = {
    "customer.link", "Linked customers", {{.columns = columns}}};

static void report(struct tl_action_session *a, const char *other, const char *outcome,
                   struct tl_sink *sink)
{
    struct tl_json *row;

    if (a->status != TL_OK)
        return;
    row = TL_OBJECT(TL_STR("customer", a->customer), TL_STR("other", other),
                    TL_STR("outcome", outcome));
    a->status = tl_emit(sink, &tl_customer_link_shape, &row, a->why);
}

/* Two social security or tax numbers are two people, whatever their names. */
static void check_one_person(struct tl_action_session *a)
{
    static const struct tl_hash none;
    struct tl_hash number = none;

    for (size_t i = 0; a->status == TL_OK && i < a->debts; i++) {
        struct tl_work_person person;
        struct tl_why cause = {0};
        const enum tl_status status =
            tl_work_person_read(&person, a->ws->client, &a->debt[i].c.id, "customer-link", &cause);

        if (status != TL_OK && status != TL_ERR_NOT_FOUND)
            tl_act_fail(a, status, NULL, "cannot check that they are one person: %s", cause.text);
        if (tl_hash_eq(&number, &none))
            number = person.identity.number;
        if (!tl_hash_eq(&person.identity.number, &none) &&
            !tl_hash_eq(&person.identity.number, &number))
            tl_act_fail(a, TL_ERR_REFUSED, NULL,
                        "they have different social security or tax numbers, so they were not "
                        "linked");
        tl_wipe(&person, sizeof person);
    }
}

static void check_owned(struct tl_action_session *a, const struct tl_action_session *of)
{
    for (size_t i = 0; i < of->debts; i++)
        if (of->debt[i].c.owner != a->self)
            tl_act_fail(a, TL_ERR_REFUSED, NULL, "only the creditor can link its customers");
}

static void link_set(struct tl_action_session *a, struct tl_link_change link)
{
    struct tl_id *cases = tl_mem_new(a->debts + 1u, sizeof *cases);

    for (size_t i = 0; i < a->debts; i++)
        cases[i] = a->debt[i].c.id;
    link.cases = cases;
    link.count = a->debts;
    if (a->status == TL_OK)
        a->status = tl_link_set(a->records, &link, a->why);
    tl_mem_free(cases);
}

static void join(struct tl_action_session *a, const struct tl_action_session *b,
                 struct tl_sink *sink)
{
    const uint32_t holds = b->whole ? tl_customer_holds(a->records, b->customer) : 0;
    char hex[TL_ACT_HEX];

    if (b->customer != NULL && strcmp(a->customer, b->customer) == 0) {
        report(a, b->target->name, "unchanged", sink);
        return;
    }
    check_owned(a, b);
    if (b->customer != NULL && (!b->whole || strcmp(b->customer, b->target->name) != 0))
        tl_act_fail(a, TL_ERR_CONFLICT, NULL, "'%s' already belongs to customer '%s'",
                    b->target->name, b->customer);
    if (b->whole)
        tl_act_load(a, "n.customer = ?", b->customer);
    else if (strcmp(tl_act_hex(hex, &b->debt[0]), b->debt[0].number) != 0)
        tl_act_load(a, "c.case_id = ?", hex);
    else
        tl_act_fail(a, TL_ERR_USAGE, NULL, "a case needs an account number to be linked");
    check_owned(a, a);
    check_one_person(a);
    if (a->status == TL_OK && holds != 0)
        a->status = tl_customer_holds_set(
            a->records, a->customer, holds | tl_customer_holds(a->records, a->customer), a->why);
    link_set(a, (struct tl_link_change){.customer = tl_bytes_str(b->whole ? b->customer : ""),
                                        .id = &b->debt[0].c.id,
                                        .to = a->customer});
    if (a->status == TL_OK)
        tl_customer_holds_extend(a->ws);
    if (a->status == TL_OK)
        tl_schedules_catch_up(a->ws);
    report(a, b->target->name, "linked", sink);
}

enum tl_status tl_customer_link(struct tl_workspace *ws, const char *customer, const char *other,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target first = {.name = customer};
    struct tl_target second = {.name = other};
    struct tl_action_session a;
    struct tl_action_session b;

    tl_act_begin(&b, ws, &second, TL_TARGET_EITHER, why);
    if (b.status == TL_ERR_USAGE && b.whole && why->field != NULL) { /* an invoice's number too */
        (void)tl_act_free(&b);
        *why = (struct tl_why){0};
        tl_act_begin(&b, ws, &second, TL_TARGET_CUSTOMER, why);
    }
    if (b.status != TL_OK)
        return tl_act_free(&b);
    tl_act_begin(&a, ws, &first, TL_TARGET_CUSTOMER, why);
    if (a.status == TL_OK)
        join(&a, &b, sink);
    (void)tl_act_free(&b);
    return tl_act_free(&a);
}

enum tl_status tl_customer_unlink(struct tl_workspace *ws, const char *other, struct tl_sink *sink,
                                  struct tl_why *why)
{
    const struct tl_target target = {.name = other};
    struct tl_link_change link = {.customer = tl_bytes_str(other != NULL ? other : "")};
    struct tl_why cause = {0};
    struct tl_action_session a;
    struct tl_id id;
    uint32_t holds;

    tl_act_open(&a, ws, &target, why);
    if (a.status == TL_OK)
        a.customer = tl_link_of(a.records, link.customer, NULL);
    if (a.status == TL_OK && a.customer == NULL &&
        tl_workspace_case(ws, &(struct tl_case_name){.name = other}, &id, &cause) == TL_OK) {
        link = (struct tl_link_change){.id = &id};
        a.customer = tl_link_of(a.records, link.customer, &id);
    }
    if (a.status == TL_OK)
        a.status = tl_db_status(a.records->db, why);
    if (a.customer == NULL)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, NULL, "'%s' is not linked to another customer",
                    TL_BRIEF(100, other != NULL ? other : ""));
    if (a.status != TL_OK)
        return tl_act_free(&a);
    tl_act_load(&a, "n.customer = ?", a.customer);
    holds = tl_customer_holds(a.records, a.customer);
    if (a.status == TL_OK && link.id == NULL)
        a.status = tl_customer_holds_set(a.records, other, holds, why);
    link_set(&a, link);
    if (a.status == TL_OK && (holds & ~TL_CARRIES_ANY) != 0)
        tl_warn(tl_workspace_listener(ws), NULL, "both stay on hold until each is released");
    report(&a, other, "unlinked", sink);
    return tl_act_free(&a);
}
