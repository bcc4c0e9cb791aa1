/* Keeps the list of the member's causes that apply. */
#include "raised.h"

#include "base/today.h"
#include "records/messages.h"

/* After so long without a pass, the member is taken to have given the sender up. */
#define LIVE_S (2 * 86400)

bool tl_gate_is_overridden(const struct tl_gate *gate, enum tl_cause cause,
                           const struct tl_id *debt)
{
    return !tl_causes[cause].fixed &&
           tl_hold_override_until(gate->records, cause, debt) >= tl_today();
}

/* A full list keeps its last place for all the rest, which then holds every debt. */
struct tl_gate_hold *tl_gate_raise(struct tl_gate *gate, enum tl_cause cause, const char *subject,
                                   const char *text)
{
    struct tl_gate_hold *end = gate->hold + gate->count;
    struct tl_gate_hold *same = NULL;

    for (struct tl_gate_hold *hold = gate->hold; hold < end; hold++) {
        if (hold->cause == cause &&
            (text != NULL ? strcmp(hold->text, text) : strcmp(hold->subject, subject)) == 0)
            return hold;
        same = hold->cause == cause ? hold : same;
    }
    if (same != NULL && gate->count >= TL_GATE_HOLDS_MAX - TL_CAUSES) {
        same->of_source = false;
        return same;
    }
    *end = (struct tl_gate_hold){.cause = cause,
                                 .acts = tl_causes[cause].acts,
                                 .page = tl_causes[cause].page,
                                 .remedy = tl_causes[cause].remedy,
                                 .overridden = tl_gate_is_overridden(gate, cause, NULL)};
    TL_COPY(end->subject, subject);
    TL_SHORTEN(end->text, "%s", text != NULL ? text : tl_causes[cause].sentence);
    gate->count++;
    return end;
}

void tl_gate_waive(struct tl_gate *gate, enum tl_cause cause)
{
    gate->waived |= UINT64_C(1) << cause;
    for (size_t i = 0; i < gate->count; i++)
        gate->hold[i].overridden = gate->hold[i].overridden || gate->hold[i].cause == cause;
}

static bool sender_is_live(struct tl_records *records)
{
    char mode[16];

    tl_sender_text(records, "pass", mode, sizeof mode);
    return strcmp(mode, "list") != 0 && tl_now_s() - tl_sender_number(records, "pass") < LIVE_S;
}

void tl_gate_raise_found(struct tl_gate *gate, enum tl_cause cause)
{
    TL_HOLDS_OF_CAUSE (stored, gate->records, cause)
        if (strcmp(stored->subject, TL_SUBJECT_FOUND) == 0 && sender_is_live(gate->records))
            (void)tl_gate_raise(gate, stored->cause, stored->subject, stored->text);
}
