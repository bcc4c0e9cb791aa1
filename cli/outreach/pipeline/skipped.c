/* Counts the steps that an export skips, and tells the user. */
#include "outgoing.h"

#include "base/tell.h"

void tl_outgoing_skip(struct tl_outgoing *o, size_t step, const char *reason)
{
    struct tl_json *row = NULL;
    struct tl_json *numbers;

    o->step[step].out = true;
    o->step[step].code = (struct tl_reason){.is = TL_DELAY_OTHER};
    TL_EACH_ITEM (other, o->skipped)
        if (strcmp(tl_json_get_chars(other, "reason"), reason) == 0)
            row = tl_json_keep(other);
    if (row == NULL) {
        row = TL_OBJECT(TL_STR("reason", reason), TL_TREE("numbers", tl_json_array()));
        tl_json_add(o->skipped, tl_json_keep(row));
    }
    o->step[step].reason = tl_json_get_chars(row, "reason");
    numbers = tl_json_keep(tl_json_get(row, "numbers"));
    tl_json_add(numbers, tl_json_str(tl_outgoing_due(o, step)->number));
    tl_json_free(numbers);
    tl_json_free(row);
}

void tl_outgoing_leave(struct tl_outgoing *o, size_t step)
{
    o->step[step].out = o->step[step].beyond = true;
    o->beyond++;
}

void tl_outgoing_defer(struct tl_outgoing *o, size_t step, const char *reason, int64_t retry_s)
{
    tl_outgoing_skip(o, step, reason);
    o->step[step].waits = true;
    o->step[step].retry_s = retry_s;
}

void tl_outgoing_delay(struct tl_outgoing *o, size_t step, struct tl_delay wait)
{
    if (wait.lasting)
        tl_outgoing_skip(o, step, wait.reason);
    else
        tl_outgoing_defer(o, step, wait.reason, wait.retry_s);
    o->step[step].code = wait.code;
}

bool tl_outgoing_is_free(const struct tl_outgoing *o, const struct tl_given_status *status)
{
    return status->state < TL_GIVEN_EXPORTED ||
           (o->request.again && status->state != TL_GIVEN_RACED);
}

bool tl_outgoing_take(struct tl_outgoing *o, size_t step, const struct tl_given_status *status)
{
    if (tl_outgoing_is_free(o, status))
        return true;
    o->found[status->state]++;
    TL_TEXT(reason, "already exported for %s, no result yet", tl_ways[status->way].stored);
    o->step[step].taken = true;
    tl_outgoing_skip(o, step,
                     status->state == TL_GIVEN_RACED     ? "another export took it just now"
                     : status->state == TL_GIVEN_CLAIMED ? "claimed by an unfinished export"
                     : status->state == TL_GIVEN_LOST ? "sent, but the ledger has no record of it"
                                                      : reason);
    return false;
}

static void warn(const struct tl_outgoing *o, enum tl_given_state state, const char *field,
                 const char *what)
{
    if (o->found[state] > 0)
        tl_warn(o->listener, field, "%zu %s %s", o->found[state],
                o->found[state] == 1 ? "item was" : "items were", what);
}

/* With as many account numbers as fit on one more line. */
static void tell_skipped(const struct tl_outgoing *o, const struct tl_json *row)
{
    const struct tl_json *numbers = tl_json_get(row, "numbers");
    size_t count = tl_json_count(numbers);
    size_t shown = 0;
    char named[72] = "";

    for (; shown < count; shown++) {
        const char *number = tl_json_chars(tl_json_at(numbers, shown));
        size_t len = strlen(named);

        if (len + strlen(number) + 2u >= sizeof named)
            break;
        tl_shorten_more(named, sizeof named, "%s%s", len > 0 ? ", " : "", number);
    }
    tl_inform(o->listener, NULL, "left out: %zu, %s", count, tl_json_get_chars(row, "reason"));
    if (shown > 0)
        tl_inform(o->listener, NULL, "  %s%s", named, shown < count ? ", ..." : "");
}

void tl_outgoing_tell(const struct tl_outgoing *o, size_t rows)
{
    tl_inform(o->listener, NULL, "%s: %zu, for %zu items that are due",
              o->request.way == TL_WAY_EMAIL ? "emails" : tl_ways[o->request.way].stored, rows,
              o->due.count);
    if (o->beyond > 0)
        tl_inform(o->listener, NULL, "%zu items are beyond the limit", o->beyond);
    TL_EACH_ITEM (item, o->skipped)
        tell_skipped(o, item);
    if (o->held > 0)
        tl_warn(o->listener, "held", "items that wait until a hold ends: %zu", o->held);
    if (o->unreachable > 0)
        tl_inform(o->listener, "waive",
                  "these stay on the work list until you add the data or waive the step");
    if (o->found[TL_GIVEN_EXPORTED] > 0)
        tl_inform(o->listener, "again",
                  "exported items stay off the list until they have a result");
    if (o->renamed > 0)
        tl_inform(o->listener, NULL,
                  "%zu rows were on an earlier list today and have a new reference", o->renamed);
    if (o->doubtful > 0)
        tl_warn(o->listener, NULL,
                "%zu of these items fell due before the records were restored, and may have been "
                "exported after the backup: check the list against your vendor's files",
                o->doubtful);
    warn(o, TL_GIVEN_MINE, NULL, "in your earlier export today: do not send both lists");
    warn(o, TL_GIVEN_FAILED, NULL, "in an export that failed: discard any partial file from it");
    warn(o, TL_GIVEN_CLAIMED, "again",
         "skipped: the export that claimed them is still running or was interrupted, so they may "
         "never have been sent");
    warn(o, TL_GIVEN_LOST, NULL,
         "skipped as sent, but the ledger has lost the result: record the result file again");
}
