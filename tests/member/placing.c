/* Runs commands at both members. */
#include "placing.h"

#include "clock_hold.h"

#include "tl/clock.h"

#define KEY " --key agency/keys/author-main.key"

static void catch_up(int64_t height, const char *key)
{
    clock_hold();
    for (int tries = 0; number(tally_exits(ANY_EXIT, "status%s", key), "height") < height;
         tries++) {
        expect(tries < 3000, "a node stays behind");
        tl_clock_sleep_ms(10);
    }
    clock_release();
}

const struct tl_json *agency_exits(int code, const char *pattern, ...)
{
    int64_t height = number(tally_exits(ANY_EXIT, "status"), "height");
    const char *printed;
    const char *line;
    va_list args;

    va_start(args, pattern);
    line = format_list(pattern, args);
    va_end(args);
    member_ask_agency(true);
    catch_up(height, KEY);
    printed = tally_prints(code, "%s --json" KEY, line);
    height = strcmp(line, "work") != 0 ? number(tally_exits(ANY_EXIT, "status" KEY), "height") : 0;
    member_ask_agency(false);
    if (height > 0)
        catch_up(height, "");
    return printed[0] != '\0' ? parse(printed) : NULL;
}

static const char *with_one_agency(const char *policy)
{
    const char *other = strstr(policy, "\n  agency-b:");

    policy = other != NULL
                 ? format("%.*s%s", (int)(other - policy), policy, strchr(other + 1, '\n'))
                 : replace(policy, ", agency-b: 1", "");
    return replace(policy, "agency-a:", "agency:");
}

void placing_start(const char *policy_file)
{
    placing_start_under(read_file(policy_file));
}

void placing_start_under(const char *policy)
{
    member_start((struct member_plan){
        .policy = with_one_agency(policy), .roles = "creditor,servicer", .with_agency = true});
    agency("submit PLACEMENT_STANDING --date %s --set accepts=true", today());
}

const char *open_debt(int n, const char *policy, const char *place, const char *due_on)
{
    const char *id = format("%032d", n);

    tally("submit AGREEMENT --case %s --date %s --set policy=%s --set jurisdiction=%s"
          " --set debt_class=%s --set currency=USD --set principal_minor=200000 --set opened_on=%s"
          " --set due_on=%s",
          id, today(), policy, place,
          strstr(policy, "commercial") != NULL ? "commercial" : "consumer", today(), due_on);
    return id;
}

void close_through(const char *day)
{
    go(days_after(day, 1), 14);
    tally("day close --until %s", day);
}

void adopt_tables(const char *state)
{
    agency("law approve %s", text(tally("law adopt %s --accept-unreviewed", state), "change"));
}
