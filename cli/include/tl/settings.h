/* tl/settings.h -- settings that staff change without a shell (docs/staff/settings.md, ADR 64).
 *
 * The caller cannot reach the settings file or a key that publishes policies.  So it asks for a
 * change in the member's records, and the daily routine checks it again and carries it out.  The
 * routine also leaves a copy of the settings there, without passwords.
 * tl/workspace.h has the rules for errors, ownership and threads.  Trees are the caller's to free.
 * Only the schedule and the rules need the node. */
#ifndef TL_SETTINGS_H
#define TL_SETTINGS_H

#include "tl/json.h"
#include "tl/workspace.h"

/* A change that has waited this long is dropped, so that none comes as a surprise. */
#define TL_SETTING_WAIT_S (24 * 60 * 60)

/* The numbers are stored.  Each has these values, as texts that a person typed.  An absent one
 * counts as empty. */
enum tl_setting {
    TL_SETTING_FORM, /* a declared one (office_settings/forms.h), which the subject names */
    /* from, smtp, user, password, mailbox, mailbox_user, mailbox_password.  A server is HOST,
     * HOST:PORT or a URL.  An empty password stays as it is, unless its server or user changes. */
    TL_SETTING_MAIL,
    TL_SETTING_MODE,       /* mode: list, test or live; test_address */
    TL_SETTING_TEMPLATE,   /* language, template, text; or `reset` in the place of text */
    TL_SETTING_SCHEDULE,   /* as tl_schedule_preview takes them */
    TL_SETTING_TEST_EMAIL, /* to.  It changes nothing */
    TL_SETTING_COUNT,      /* none.  It counts what would go out today if sending were live */
    /* login: microsoft or google; account, client_id, tenant, client_password (the secret).  It
     * takes the place of MAIL, as MAIL does of it, and begins a sign-in. */
    TL_SETTING_LOGIN,
    TL_SETTING_SIGN_IN, /* ended_on: the address that the browser ended on */
    /* A member alone backs up and adopts the newest rules.  shipped_policy: none, new or all;
     * replace_edits: not empty for yes. */
    TL_SETTING_RULES,
    TL_SETTING_TASK, /* value.  The subject names the task (office_settings/forms.h) */
    /* step: invite, approve or withdraw, and member.  An approval has the fingerprint; an
     * invitation roles, commission, share, address, port and secret (ADR 126). */
    TL_SETTING_JOINING
};
/* The names of a setting's values, NULL-ended and static. */
const char *const *tl_setting_keys(enum tl_setting setting);

struct tl_setting_request {
    enum tl_setting setting;
    const char *subject; /* of FORM and TASK */
    const struct tl_json *values;
    const char *reference; /* random; a second request with it gets the first one's answer */
    int64_t staff;         /* who asks */
    const char *name;
    uint32_t wait_ms; /* for the routine's answer, if it is running */
};
/* tl_setting_ask checks the values, and stores those that differ from what tl_settings_show gives.
 * *change is as below, or NULL if nothing differs.  TL_ERR_USAGE: why->field names a wrong value.
 * TL_ERR_REFUSED: the routine answered in time that it failed. */
TL_MUST_USE enum tl_status tl_setting_ask(struct tl_workspace *ws,
                                          const struct tl_setting_request *request,
                                          struct tl_json **change, struct tl_why *why);

/* A change has `by`, `at_s` and `what`, one of the flags `waiting`, `done` and `failed`, and
 * perhaps a sentence as `outcome`.  tl_settings_changes gives the last 50, newest first. */
TL_MUST_USE enum tl_status tl_settings_changes(struct tl_workspace *ws, struct tl_json **out,
                                               struct tl_why *why);
/* tl_setting_last gives the last change, or NULL.  `subject` is a policy's name, a template as
 * en/demand.txt, or NULL for any. */
TL_MUST_USE enum tl_status tl_setting_last(struct tl_workspace *ws, enum tl_setting setting,
                                           const char *subject, struct tl_json **out,
                                           struct tl_why *why);

/* ---- sending ---- */

/* tl_settings_show gives name, address, phone and pay, and the values of MAIL, LOGIN and MODE, as
 * they are in force and without passwords, and under `asked` as they will be after the changes that
 * wait.  It adds: runs, known       the routine is running; it has ever read the settings problem
 * why it cannot use the settings, if so has_password, signed_in, letters, texts, voice    flags
 *   link              of a sign-in that has begun
 *   hours, days       when messages go out: 09:00-19:00, and the days in words */
TL_MUST_USE enum tl_status tl_settings_show(struct tl_workspace *ws, struct tl_json **out,
                                            struct tl_why *why);

/* The names of the debit files that the routine has written and still keeps, oldest first. */
TL_MUST_USE enum tl_status tl_debit_files_waiting(struct tl_workspace *ws, struct tl_json **out,
                                                  struct tl_why *why);

/* ---- templates ---- */

/* Groups, each with `title` and `templates`: {template, title, channels, own_en, own_es}. */
TL_MUST_USE enum tl_status tl_templates_list(struct tl_workspace *ws, struct tl_json **out,
                                             struct tl_why *why);
struct tl_template_draft {
    const char *language; /* en or es */
    const char *name;     /* such as demand */
    const char *text;     /* NULL: the one in use */
};
/* tl_template_preview tries the draft as the sender would, and gives {title, channels, file, text,
 * own} with either `fault` or `previews`: {title, first, subject, text} for made-up debts.
 * TL_ERR_NOT_FOUND: there is no such template. */
TL_MUST_USE enum tl_status tl_template_preview(struct tl_workspace *ws,
                                               const struct tl_template_draft *draft,
                                               struct tl_json **out, struct tl_why *why);

/* ---- the schedule ---- */

/* The newest version of each policy on the ledger: {policy, version, title}. */
TL_MUST_USE enum tl_status tl_schedules_list(struct tl_workspace *ws, struct tl_json **out,
                                             struct tl_why *why);
/* tl_schedule_show gives {policy, version, title, course}, and either `values` and `agencies`
 * ({id, chosen}), or in `fixed` the reason why it cannot be changed here.  The course has a row for
 * each timed step: {what, when, source}, and `on` for a sample invoice that is due on `due_on`. */
TL_MUST_USE enum tl_status tl_schedule_show(struct tl_workspace *ws, const char *policy,
                                            struct tl_json **out, struct tl_why *why);
/* tl_schedule_preview checks values with the keys of a schedule file (docs/reference/policy.md),
 * `policy`, the `version` that they replace, and handoff_minimum, agencies (with commas) and
 * commission (empty: the present terms), fee_kind (flat, monthly or empty), fee, fee_grace,
 * campaign (none, paid_before or empty), campaign_after, campaign_minimum and campaign_offer.  With
 * new_name, they make a further schedule beside that policy (tl/schedules.h).  It gives {course,
 * due_on, same, open, under_minimum, weeks, effect}.
 *
 * The effect has a row for each step, counted by due dates alone over the open debts that the
 * member owns and holds: {what, was, now, earlier, later, added, dropped, at_once, count_was,
 * count_now}.  The counts are of debts that reach the step within `weeks`, where steps keep their
 * spacing after one that is late.  `at_once` reach it on the day of the move, and are part of
 * count_now.  It reads every open debt. */
TL_MUST_USE enum tl_status tl_schedule_preview(struct tl_workspace *ws,
                                               const struct tl_json *values, struct tl_json **out,
                                               struct tl_why *why);

#endif
