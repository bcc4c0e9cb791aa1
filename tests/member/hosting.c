/* Adds guests to the test's member. */
#include "hosting.h"

#include "records/guests.h"
#include "workspace/inside.h"

#include "tl/commission.h"

#include <stdio.h>

uint32_t guest_add(struct guest_plan plan)
{
    struct tl_guest_row row = {
        .number = tl_guest_number(plan.serial, plan.kind, 0),
        .state = TL_GUEST_ACTIVE,
        .terms = {plan.commission_bp, TL_REMIT_NET, .share = plan.share, .settle_percent = 80},
        .invited_s = 1,
        .accepted_s = 1};
    struct tl_records *records;
    struct tl_why why = {0};

    tally("submit GUEST --date %s --set guest=%u --set active=true --set commission_bp=%u --set "
          "mode=net --set share=%u --set settle_percent=80",
          today(), row.number, plan.commission_bp, plan.share);
    (void)snprintf(row.name, sizeof row.name, "%s", plan.name);
    expect(tl_workspace_records(member_workspace(), &records, &why) == TL_OK, "%s", why.text);
    tl_db_begin(records->db);
    tl_guest_row_put(records, &row);
    expect(tl_records_commit(records->db, &why) == TL_OK, "%s", why.text);
    return row.number;
}

const char *id_of(uint32_t guest)
{
    struct tl_party_name name;

    tl_guest_name(guest, &name);
    return format("%s", name.id);
}

void act_for(uint32_t guest)
{
    tl_workspace_act_for(member_workspace(), guest);
}
