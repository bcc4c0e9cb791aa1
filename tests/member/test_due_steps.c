/* Under every shipped policy, each step that falls due is on its holder's work list, from which the
 * sender and the exports take their messages, or else is listed as blocked. */
#include "placing.h"

#include <stdlib.h>

/* TALLY_CASES, if set, replaces the number of days on which something happens. */
#define DAYS_FOLLOWED 700
#define BUSY_DAYS     3

struct course {
    const char *id;
    int64_t seen;      /* the last record that was checked */
    const char *kinds; /* of the steps so far */
};

static bool is_the_agencys(const struct tl_json *due)
{
    const char *leaf = text(due, "leaf");

    if (count(where(tally("work"), "leaf", leaf)) == 1)
        return false;
    expect(count(where(agency("work"), "leaf", leaf)) == 1, "%s is on no list", text(due, ""));
    return true;
}

static void validation_notice(const char *id)
{
    agency("submit VALIDATION_NOTICE --case %s --date %s --set itemised_by=transaction"
           " --set itemised_on=" FIRST_DAY " --set itemised_minor=200000 --set now_minor=200000"
           " --set channel=letter --set marks=disclosed",
           id, today());
}

static void do_steps(struct course *c, const char *policy)
{
    EACH (due, where(tally("case history %s", c->id), "type", "ACTION_DUE")) {
        const char *kind = text(due, "body.kind");
        bool placed;

        if (number(due, "leaf") <= c->seen)
            continue;
        c->seen = number(due, "leaf");
        placed = is_the_agencys(due);
        if (strstr(c->kinds, format(" %s ", kind)) == NULL)
            append(c->kinds, "%s ", kind);
        if (strcmp(kind, "notice") == 0 && placed && strstr(policy, "consumer") != NULL)
            validation_notice(c->id);
        else if (placed && strcmp(kind, "call") == 0)
            continue; /* the next would follow within days */
        else if (placed)
            agency("submit RECORD --case %s --date %s --set act=%s", c->id, today(), kind);
        else
            tally("submit RECORD --case %s --date %s --set act=%s", c->id, today(), kind);
    }
}

/* NULL: nothing more will happen in time. */
static const char *next_day(void)
{
    const struct tl_json *timers = tally("report timers --within %d", DAYS_FOLLOWED);
    const char *day = count(timers) > 0 ? text(timers, "0.due_on") : NULL;

    if (day == NULL || strcmp(day, days_after(FIRST_DAY, DAYS_FOLLOWED)) > 0)
        return NULL;
    return strcmp(day, today()) > 0 ? day : today();
}

static const char *name_of(const char *policy)
{
    const char *name = strstr(policy, "\npolicy: ") + strlen("\npolicy: ");

    return format("%.*s", (int)strcspn(name, " \n"), name);
}

static void follow(void **state)
{
    const char *path = *state;
    const char *policy = read_file(path);
    const char *name = name_of(policy);
    const bool us = strncmp(name, "us-", 3) == 0;
    struct course c = {.kinds = " "};
    const char *cases = getenv("TALLY_CASES");
    const long days = cases != NULL ? strtol(cases, NULL, 10) : BUSY_DAYS;
    const char *day;

    if (strstr(policy, "action_due") == NULL && strstr(policy, "offer_settlement") == NULL)
        return;
    placing_start(path);
    if (us)
        adopt_tables("OH");
    c.id = open_debt(1, name, us ? "US-OH" : "GB", days_after(today(), 10));
    for (long i = 0; i < days && (day = next_day()) != NULL; i++) {
        close_through(day);
        do_steps(&c, name);
    }
    print_message("%s:%s until %s\n", name, c.kinds, today());
    if (us && cases != NULL)
        has(c.kinds, " reminder ", " call ", " settlement_offer ");
    else if (cases != NULL)
        expect(c.kinds[1] != '\0' || count(tally("work blocked")) > 0, "no step was listed");
}

/* The busy days of follow() end long before a campaign, so this debt is imported as an old loss. */
static void follow_a_loss(void **state)
{
    const char *policy = read_file(*state);
    const char *name = name_of(policy);
    const char *id = format("%032d", 1);

    if (strstr(policy, "action_due: campaign") == NULL)
        return;
    placing_start(*state);
    adopt_tables("OH");
    tally("submit AGREEMENT --case %s --date %s --set policy=%s --set jurisdiction=US-OH"
          " --set debt_class=%s --set currency=USD --set principal_minor=200000"
          " --set opened_on=2068-11-01 --set due_on=2068-12-01",
          id, today(), name, strstr(name, "commercial") != NULL ? "commercial" : "consumer");
    tally("submit TAKEN_OVER --case %s --date %s --set owed_minor=200000 --set stage=internal"
          " --set charged_off_on=%s",
          id, today(), days_after(today(), -400));
    close_through(days_after(today(), 20)); /* it waits two weeks for a call */
    has(list(where(tally("case history %s", id), "type", "ACTION_DUE"), "body.kind"), "campaign");
    has(list(tally("work"), "kind rule"), "settlement_offer engine.campaign");
}

static void an_untried_call_outlasts_letters_and_a_charge_off(void **state)
{
    const char *id;

    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/us-consumer-third-party.yaml");
    adopt_tables("OH");
    id = open_debt(1, "us-consumer-third-party", "US-OH", today());
    close_through(days_after(today(), 10));
    tally("submit RECORD --case %s --date %s --set act=reminder", id, today());
    close_through(days_after(today(), 60));
    validation_notice(id);
    close_through(days_after(FIRST_DAY, 182));
    same(text(tally("case show %s", id), "stage"), "charged_off");
    same(sorted(agency("work"), "kind"), "call; reminder");
    agency("submit RECORD --case %s --date %s --set act=reminder", id, today());
    same(list(agency("work"), "kind"), "call");
    agency("submit RECORD --case %s --date %s --set act=call", id, today());
    none(agency("work"));
}

static void a_recall_takes_the_agencys_notice_off_every_list(void **state)
{
    const char *policy = read_file(TL_TEST_EXAMPLES "/policies/us-consumer-third-party.yaml");
    const char *id;

    (void)state;
    /* The contract withdraws a task by itself, so this notice is one that nothing waits for. */
    policy =
        replace(policy, "do: {action_due: notice}", "wait: false\n    do: {action_due: notice}");
    placing_start_under(policy);
    adopt_tables("OH");
    id = open_debt(1, "us-consumer-third-party", "US-OH", today());
    close_through(days_after(today(), 10));
    tally("submit RECORD --case %s --date %s --set act=reminder", id, today());
    close_through(days_after(today(), 60));
    same(list(where(agency("work"), "kind", "notice"), "rule"), "third.notice");
    tally("submit PLACEMENT_RECALL --case %s --date %s", id, today());
    none(where(tally("work"), "kind", "notice"));
    none(agency("work"));
    close_through(today());
    none(where(tally("work"), "kind", "notice"));
}

int main(void)
{
    const struct CMUnitTest fixed[] = {
        MEMBER_TEST(an_untried_call_outlasts_letters_and_a_charge_off),
        MEMBER_TEST(a_recall_takes_the_agencys_notice_off_every_list)};
    int failed = cmocka_run_group_tests(fixed, NULL, NULL);
    struct tl_json *paths = tl_json_keep(files(TL_TEST_EXAMPLES "/policies/*.yaml"));

    for (size_t i = 0; i < tl_json_count(paths); i++) {
        const char *path = tl_json_chars(tl_json_at(paths, i));
        const struct CMUnitTest one[] = {
            {path, follow, NULL, member_teardown, (void *)path},
            {path, follow_a_loss, NULL, member_teardown, (void *)path}};

        failed += cmocka_run_group_tests(one, NULL, NULL);
    }
    failed += tl_json_count(paths) == 0;
    tl_json_free(paths);
    return failed;
}
