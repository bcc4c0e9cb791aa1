/* schedule.h -- a collection schedule: the few figures in which a clerk's policy differs from a
 * shipped one.  Private. */
#ifndef TL_POLICY_SCHEDULE_H
#define TL_POLICY_SCHEDULE_H

#include "compile.h"

#define SCHEDULE_REMINDERS_MAX 8u
#define SCHEDULE_NONE          0 /* as a day: the schedule has no such step */
#define SCHEDULE_FEES_MAX      12u
#define SCHEDULE_FEE_DAYS      30
#define SCHEDULE_FEE_BP_MAX    500 /* more is surely a yearly rate */
#define SCHEDULE_GRACE_MAX     365

/* Days count from the due date, except where a name says otherwise. */
struct schedule {
    char name[TL_POLICY_NAME_MAX + 1];
    char title[129];
    uint32_t version;
    bool consumer;
    bool pledges; /* the debts are promised gifts: reminders have their own words, and nothing
                     follows */
    int32_t before_due_days;
    int32_t reminder[SCHEDULE_REMINDERS_MAX];
    uint32_t reminders;
    int32_t call;
    int32_t demand;
    int32_t deadline_days;
    int32_t follow_up_days; /* between calls after the demand; without one, between reminders */
    int64_t minimum_minor;
    int32_t handoff;
    int64_t handoff_minor;
    struct tl_policy_agency agency[TL_POLICY_AGENCIES_MAX];
    uint8_t agencies;
    uint32_t commission_bp;
    int32_t charge_off;
    int32_t fee_day;   /* of the first late fee: the day after the grace */
    int64_t fee_minor; /* charged once; or */
    uint32_t fee_bp;   /* of the unpaid principal, every 30 days */
    /* By a debt's risk band: two more reminders for a high one, and fewer for a low one. */
    int32_t risky_before_due_days;
    int32_t risky_reminder;
    bool spares_reliable;
    /* The campaign.  Where a figure is 0, the shipped policy's holds. */
    bool no_campaign;
    int32_t campaign_days; /* after the charge-off */
    int64_t campaign_minor;
    uint32_t campaign_bp;
    bool campaign_payers; /* only debts on which something was paid */
};

/* What the schedule's steps by risk lack, in words without a key's name; NULL: nothing. */
const char *tl_schedule_risk_fault(const struct schedule *s, const char **key);

/* The key of a step that a schedule of pledges must not have; NULL: it has none. */
const char *tl_schedule_pledge_fault(const struct schedule *s);
#define SCHEDULE_PLEDGE_FAULT "a pledge gets only reminders after its day; leave this step out"
/* The rule whose name marks a policy of pledges. */
#define SCHEDULE_PLEDGE_RULE "remind-of-pledge"

/* read_schedule.c: reads c->doc, and checks that the steps are in order. */
void tl_schedule_read(struct compile *c, struct schedule *s);
/* schedule_rules.c: `policy` is the shipped one for the schedule's kind of debt. */
void tl_schedule_apply(struct tl_policy *policy, const struct schedule *s);

#endif
