/* Consumers with several debts, under the shipped third-party policy. */
#include "people.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

void people_open(struct people *p, uint32_t per_block)
{
    const struct tl_body_standing standing = {.accepts = true, .from_on = SHIPPED_START};
    const struct tl_body_licence license = {tl_bytes_str("buyer"), tl_bytes_str("US-XX"), 0,
                                            TL_DATE_NONE};

    shipped_open_by(&p->rig, per_block, p->rules != 0 ? p->rules : TL_RULES_NEWEST);
    p->today = SHIPPED_START;
    rig_send(&p->rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, p->today, NULL, &standing);
    rig_send(&p->rig, BUYER, TL_ENTRY_LICENCE, 0, p->today, NULL, &license);
    rig_publish(&p->rig, &p->policy);
}

void people_morning(struct people *p, int32_t day)
{
    p->today = day;
    rig_day(&p->rig, day - 1);
}

struct tl_hash people_key(uint32_t person)
{
    struct tl_hash key = {{1}};

    tl_put_u32be(key.b + 1, person);
    return key;
}

void people_debt(struct people *p, uint32_t owner, uint32_t case_no, uint32_t person,
                 int32_t opened_on)
{
    static const uint8_t utc[2] = {0, 0};
    const struct tl_hash subject = people_key(person);
    struct tl_body_agreement debt = shipped_debt(&p->policy, p->today - 5, 90000);

    debt.opened_on = opened_on;
    if (debt.due_on < opened_on)
        debt.due_on = opened_on;
    if (person != 0)
        debt.subject = tl_bytes(subject.b, sizeof subject.b);
    people_send(p, owner, TL_ENTRY_AGREEMENT, case_no, &debt);
    people_send(p, owner, TL_ENTRY_ZONES_FOUND, case_no,
                &(struct tl_body_zones_found){.zones = tl_bytes(utc, sizeof utc)});
}

void people_send(struct people *p, uint32_t member, enum tl_type type, uint32_t case_no,
                 const void *body)
{
    rig_send(&p->rig, member, type, case_no, p->today, NULL, body);
}

void people_send_at(struct people *p, uint32_t member, struct tl_entry head, int32_t minute,
                    const void *body)
{
    head.value_date = p->today;
    head.event_time_s = (int64_t)p->today * 86400 + (int64_t)minute * 60;
    rig_put(&p->rig, member, &head, body);
}

struct tl_judgment people_ask(struct people *p, uint32_t member, uint32_t case_no, int32_t minute,
                              struct tl_body_act plan)
{
    const struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                                   .case_id = rig_id(case_no),
                                   .value_date = p->today,
                                   .event_time_s =
                                       (int64_t)p->today * 86400 + (int64_t)minute * 60};
    const struct tl_permit_plan asked = {.entry = &entry, .plan = &plan, .member = member};
    struct tl_judgment judgment;
    struct tl_act act;

    rig_flush(&p->rig);
    assert_int_equal(tl_contract_permit(p->rig.contract, p->rig.state, &asked, &act, &judgment),
                     TL_OK);
    return judgment;
}

bool people_broke(const struct tl_judgment *judgment, enum tl_law rule)
{
    for (uint32_t i = 0; i < judgment->count; i++) {
        if (judgment->broken[i].rule == rule)
            return true;
    }
    return false;
}
