/* Adds a request's entries to the debts that it reaches. */
#include "request.h"

/* The first attempt may have seen another state, so a repeat is not compared with it. */
void tl_request_add(struct tl_request_run *r, size_t debt, uint16_t type, const char *part,
                    const void *body)
{
    struct tl_act_step step = {.debt = debt, .type = type};

    TL_FORMAT(step.ref, "%s%s%s", r->name, part != NULL ? "-" : "", part != NULL ? part : "");
    tl_act_add(&r->a, step, tl_act_has_ref(&r->a, debt, type, step.ref) ? NULL : body);
}

void tl_request_add_all(struct tl_request_run *r, uint16_t type, const char *part, const void *body)
{
    tl_request_add(r, r->own, type, part, body);
    for (size_t i = 0; i < r->a.debts; i++)
        if (i != r->own && tl_request_reaches(r, i))
            tl_request_add(r, i, type, part, body);
}

void tl_request_add_record(struct tl_request_run *r)
{
    tl_request_add(r, r->own, TL_ENTRY_RECORD, NULL,
                   &(struct tl_body_record){
                       .act = tl_bytes_str("debtor_request"),
                       .note = tl_bytes_str(tl_name_of(&tl_request_kind_names, r->request->kind))});
}
