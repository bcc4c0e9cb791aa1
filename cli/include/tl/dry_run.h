/* tl/dry_run.h -- what a member would send, for a program that cannot read its settings.
 *
 * It works from the routine's copy of the settings (tl/settings.h), and sends and records nothing.
 * tl/workspace.h has the rules for errors, ownership and threads.  Trees are the caller's. */
#ifndef TL_DRY_RUN_H
#define TL_DRY_RUN_H

#include "tl/json.h"
#include "tl/workspace.h"

/* tl_first_steps gives tl_settings_show's object, with what else sending needs:
 *   has_sender    the name and the postal address are in force
 *   has_debts     some debt is open
 *   connected     the books are
 *   has_channel   a reminder has a way to go
 *   paused        a person has stopped sending
 * and, once the routine has read the settings:
 *   weekdays      bits, from Monday, of the days on which messages go; sends_today, a flag
 *   from_min, to_min   of those days
 *   list_days     after which a list is too old to send on; 0: never
 *   bank_days     the same for bank files, once one is loaded */
TL_MUST_USE enum tl_status tl_first_steps(struct tl_workspace *ws, struct tl_json **out,
                                          struct tl_why *why);

#define TL_REHEARSAL_ROWS    1000u
#define TL_REHEARSAL_REASONS 20u
/* tl_dry_run makes the day's messages as the sender would, whatever the day of the week and the
 * hour, and so reads every step that is due.  It has no personal data but account numbers:
 *   messages   the first TL_REHEARSAL_ROWS: {case, number, channel, step, debts, total_minor,
 * currency} skipped    the steps that would not go out, by reason: {reason, steps, case (the
 * first)} emails, texts, calls, letters, steps_skipped   counts of all held       why nothing would
 * go out for now, if so TL_ERR_REFUSED: the routine has not read the settings yet, or they name no
 * sender. */
TL_MUST_USE enum tl_status tl_dry_run(struct tl_workspace *ws, struct tl_json **out,
                                      struct tl_why *why);

/* tl_dry_run_sample gives only `messages`, for TL_SAMPLE_CUSTOMERS customers, in a time that does
 * not grow with the ledger.  tl_dry_run_is_long says whether a person should see that first. */
#define TL_SAMPLE_CUSTOMERS 50u
TL_MUST_USE enum tl_status tl_dry_run_sample(struct tl_workspace *ws, struct tl_json **out,
                                             struct tl_why *why);
bool tl_dry_run_is_long(struct tl_workspace *ws);

/* As a row of `messages` has them. */
struct tl_dry_run_request {
    const char *case_id;
    const char *channel;
    const char *step;
};
/* tl_dry_run_message gives {name, to, subject, text}; a letter has `address` for the middle two.
 */
TL_MUST_USE enum tl_status tl_dry_run_message(struct tl_workspace *ws,
                                              const struct tl_dry_run_request *request,
                                              struct tl_json **out, struct tl_why *why);

#endif
