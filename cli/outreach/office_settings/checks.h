/* checks.h -- turns what a person typed into a change (changes.h).
 *
 * Each fills in `subject`, `values` and `what`, which stays empty if nothing differs. */
#ifndef TL_SETTINGS_CHECKS_H
#define TL_SETTINGS_CHECKS_H

#include "changes.h"

struct tl_settings_check {
    struct tl_workspace *ws;
    struct tl_records *records;
    const struct tl_json *typed; /* every key of the setting, trimmed, with \n alone */
    struct tl_setting_change *change;
};

/* form_check.c.  The subject is set, and a form's `typed` is not cleaned yet. */
TL_MUST_USE enum tl_status tl_form_change_check(const struct tl_settings_check *c,
                                                struct tl_why *why);
TL_MUST_USE enum tl_status tl_task_check(const struct tl_settings_check *c, struct tl_why *why);
TL_MUST_USE enum tl_status tl_joining_check(const struct tl_settings_check *c, struct tl_why *why);
/* MAIL, MODE, TEST_EMAIL, and what live sending needs of the form `sender`. */
TL_MUST_USE enum tl_status tl_sending_check(const struct tl_settings_check *c, struct tl_why *why);
TL_MUST_USE enum tl_status tl_template_check(const struct tl_settings_check *c, struct tl_why *why);
TL_MUST_USE enum tl_status tl_schedule_check(const struct tl_settings_check *c, struct tl_why *why);
TL_MUST_USE enum tl_status tl_rules_check(const struct tl_settings_check *c, struct tl_why *why);

/* typed.c.  tl_typed_values gives the caller `typed`.  TL_ERR_USAGE: a value is too long or has
 * control characters. */
TL_MUST_USE enum tl_status tl_typed_values(enum tl_setting setting, const struct tl_json *values,
                                           struct tl_json **out, struct tl_why *why);
/* The same of one value, which may have `several` lines. */
TL_MUST_USE enum tl_status tl_typed_text(struct tl_json *into, const char *key, const char *text,
                                         bool several, struct tl_why *why);
/* Gives the caller *tree if the records had no failure, and else frees it. */
TL_MUST_USE enum tl_status tl_settings_result(const struct tl_records *records,
                                              struct tl_json *tree, struct tl_json **out,
                                              struct tl_why *why);
bool tl_routine_runs(struct tl_records *records);

/* The caller's object of the member's templates, with the changes that wait. */
struct tl_json *tl_own_templates(struct tl_records *records);

#endif
