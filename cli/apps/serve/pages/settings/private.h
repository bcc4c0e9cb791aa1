/* private.h -- what only the files of apps/serve/pages/settings share. */
#ifndef TL_SERVE_PAGES_SETTINGS_PRIVATE_H
#define TL_SERVE_PAGES_SETTINGS_PRIVATE_H

#include "office_settings/forms.h"
#include "web/operations.h"
#include "web/stops.h"
#include "web/words.h"

#include "tl/connection_list.h"
#include "tl/settings.h"

/* shared.c: what the pages under /settings have in common, and their handlers. */

/* tl_settings_frame sets `routine`, and lends what tl_settings_show gives.
 * NULL: it failed, and the page says so. */
const struct tl_json *tl_settings_frame(struct tl_page *page);
/* The caller's copy of a change (tl/settings.h) for settings/parts/change.  Accepts NULL. */
struct tl_json *tl_change_words(const struct tl_json *change);
/* Sets `key` to the last change, if there is one.  False: it failed, and the page says so. */
bool tl_last_change_set(struct tl_page *page, const char *key, enum tl_setting setting,
                        const char *subject);
/* The caller's object of a setting's values, as the form has them. */
struct tl_json *tl_form_values(struct tl_page *page, enum tl_setting setting);
/* Asks for a change with those values, and takes them.  *change is the caller's, or NULL if nothing
 * differs.  False: the page has the error, and must show its form again. */
bool tl_change_ask(struct tl_page *page, enum tl_setting setting, struct tl_json *take_values,
                   struct tl_json **change);
/* The same, and says what happened.  `done` is the sentence for a change that is in force. */
bool tl_change_tell(struct tl_page *page, enum tl_setting setting, struct tl_json *take_values,
                    const char *done);
/* The same of a declared form or a task. */
bool tl_change_tell_of(struct tl_page *page, enum tl_setting setting, const char *subject,
                       struct tl_json *take_values, const char *done);
bool tl_task_tell(struct tl_page *page, const char *task, const char *value, const char *done);

/* tl_declared_forms_set sets `forms` to those of the page /settings/NAME, for settings/parts/form.
 * False: it failed, and the page says so. */
bool tl_declared_forms_set(struct tl_page *page, const char *name);
/* The caller's text of what the form had for that field. */
struct tl_json *tl_declared_typed(struct tl_page *page, const struct tl_setting_field *field);
void tl_declared_show(struct tl_page *page, const char *name);
void tl_declared_page(struct tl_page *page);
void tl_declared_post(struct tl_page *page);
void tl_test_post(struct tl_page *page);

void tl_backups_page(struct tl_page *page);
void tl_backup_key_post(struct tl_page *page);
void tl_backup_start_post(struct tl_page *page);
void tl_backup_now_post(struct tl_page *page);

void tl_doctor_page(struct tl_page *page);
void tl_doctor_post(struct tl_page *page);

void tl_debit_files_page(struct tl_page *page);
void tl_debit_file_sent_post(struct tl_page *page);

void tl_sending_page(struct tl_page *page);
void tl_mail_post(struct tl_page *page);
void tl_mail_login_post(struct tl_page *page);
void tl_mail_sign_in_post(struct tl_page *page);
void tl_test_email_post(struct tl_page *page);
void tl_mode_post(struct tl_page *page);

void tl_schedule_page(struct tl_page *page);
void tl_schedule_post(struct tl_page *page);
/* Shows a preview (tl/settings.h).  Its form posts the values that `keys` names to `action`. */
void tl_effect_show(struct tl_page *page, const struct tl_json *effect, const char *action,
                    const char *const *keys);
void tl_followers_page(struct tl_page *page);
void tl_assign_page(struct tl_page *page);
void tl_assign_post(struct tl_page *page);
void tl_days_off_page(struct tl_page *page);
void tl_days_off_post(struct tl_page *page);

void tl_brand_page(struct tl_page *page);
void tl_brand_post(struct tl_page *page);
void tl_brand_sample_page(struct tl_page *page);

void tl_templates_page(struct tl_page *page);
void tl_template_page(struct tl_page *page);
void tl_template_post(struct tl_page *page);
/* What both editors share.  `take_item` is what tl_template_preview gives.  tl_template_save is
 * like tl_change_tell, and then leads back to the editor. */
void tl_template_show(struct tl_page *page, const char *name, struct tl_json *take_item,
                      bool unsaved);
bool tl_template_save(struct tl_page *page, struct tl_json *take_values);
void tl_wording_page(struct tl_page *page);
void tl_wording_post(struct tl_page *page);

void tl_state_rules_page(struct tl_page *page);
void tl_state_rules_post(struct tl_page *page);
void tl_states_page(struct tl_page *page);
void tl_state_page(struct tl_page *page);
void tl_license_post(struct tl_page *page);
void tl_state_row_page(struct tl_page *page);
void tl_state_row_post(struct tl_page *page);
void tl_state_review_page(struct tl_page *page);
void tl_state_approve_post(struct tl_page *page);
/* Sets `wording` to the rows of the page's state.  False: it failed, and the page says so. */
bool tl_state_rows_set(struct tl_page *page);
/* An operation keeps what it is not given, so this gives it the texts that the form has empty. */
struct tl_form_field;
void tl_emptied_set(struct tl_page *page, const struct tl_form_field *fields, struct tl_json *args);

void tl_rules_page(struct tl_page *page);
void tl_rules_post(struct tl_page *page);

void tl_joining_page(struct tl_page *page);
void tl_joining_post(struct tl_page *page);

void tl_members_page(struct tl_page *page);
void tl_members_post(struct tl_page *page);

/* connected: the pages under /settings/connections.  The value "name" names a connection. */

#define TL_CONNECTIONS_PATH "/settings/connections"

/* connection_row.c.  Lends the row of tl_connect_list with the page's name, or gives NULL. */
const struct tl_json *tl_connection_row(struct tl_page *page);
/* The same for a step that would wait for a running poll.  NULL: the page is answered. */
const struct tl_json *tl_connection_idle(struct tl_page *page);
/* Redirects to one of these pages, such as "show". */
void tl_connection_go(struct tl_page *page, const char *path, const char *name);

/* connections.c */
void tl_connections_page(struct tl_page *page);
void tl_connection_page(struct tl_page *page);
void tl_connection_read_post(struct tl_page *page);
void tl_connection_remove_post(struct tl_page *page);

/* connect.c.  The first gives the caller an array of {vendor, system, about}. */
struct tl_json *tl_connect_offers(bool banks);
void tl_connect_page(struct tl_page *page);
void tl_connect_post(struct tl_page *page);

/* connect_finish.c.  The first tells of a success, and leads to the connection. */
void tl_connect_done(struct tl_page *page, const char *name, const char *system);
void tl_connect_finish_page(struct tl_page *page);
void tl_connect_finish_post(struct tl_page *page);
void tl_connect_return_page(struct tl_page *page);
void tl_connect_return_post(struct tl_page *page);

/* connection_writing.c */
void tl_connection_accounts_page(struct tl_page *page);
void tl_connection_accounts_post(struct tl_page *page);
void tl_connection_answer_post(struct tl_page *page);

/* experiments.c: the handlers of the pages about experiments. */

#define TL_EXPERIMENTS_PATH "/settings/experiments"

void tl_experiments_page(struct tl_page *page);
void tl_experiment_stop_post(struct tl_page *page);
void tl_experiment_adopt_post(struct tl_page *page);
void tl_experiment_arms_page(struct tl_page *page);

void tl_experiment_new_page(struct tl_page *page);
void tl_experiment_new_post(struct tl_page *page);

#endif
