/* The routes under /settings, and its overview. */
#include "private.h"

#include "pages/areas.h"
#include "workspace/bureau_work.h"

static void overview(struct tl_page *page)
{
    const struct tl_json *shown = tl_settings_frame(page);
    struct tl_json *changes = NULL;
    struct tl_json *rows;
    struct tl_why why = {0};
    enum tl_status status;

    if (shown == NULL)
        return;
    rows = tl_json_array();
    status = tl_settings_changes(page->ws, &changes, &why);
    TL_EACH_ITEM (change, changes)
        tl_json_add(rows, tl_change_words(change));
    tl_json_set(page->data, "changes", rows);
    tl_json_set_bool(page->data, "consumer_law", tl_page_shows_consumer_law(page));
    tl_json_set_bool(page->data, "any", tl_json_count(changes) > 0);
    tl_json_set_bool(page->data, tl_json_get_str(shown, "mode"), true);
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, tl_member_is_bureau(page->ws) ? "settings/bureau" : "settings/overview",
                     "Settings");
    tl_json_free(changes);
}

#define TEMPLATE "/settings/templates/{language}/{template}"

const struct tl_page_route tl_settings_routes[] = {
    {"GET", "/settings", overview, TL_CAN_MANAGE, 0},
    {"GET", "/settings/sending", tl_sending_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/limits", tl_declared_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/channels", tl_declared_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/alerts", tl_declared_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/portal", tl_declared_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/plans", tl_declared_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/cards", tl_declared_page, TL_CAN_ADMIN, 0},
    {"GET", "/settings/debits", tl_declared_page, TL_CAN_ADMIN, 0},
    {"GET", "/settings/bureaus", tl_declared_page, TL_CAN_ADMIN, 0},
    {"GET", "/settings/backups", tl_backups_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/save/{setting}", tl_declared_post, TL_CAN_MANAGE, 0},
    {"POST", "/settings/test/{setting}", tl_test_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/backups/key", tl_backup_key_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/backups/start", tl_backup_start_post, TL_CAN_ADMIN, TL_PAGE_UPLOAD},
    {"POST", "/settings/backups/now", tl_backup_now_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/doctor", tl_doctor_page, TL_CAN_ADMIN, TL_PAGE_NO_BOOK},
    {"POST", "/settings/doctor", tl_doctor_post, TL_CAN_ADMIN, TL_PAGE_NO_BOOK},
    {"GET", "/money/debit-files", tl_debit_files_page, TL_CAN_BOOKKEEP | TL_CAN_PERSONAL, 0},
    {"POST", "/money/debit-files/sent", tl_debit_file_sent_post, TL_CAN_BOOKKEEP | TL_CAN_PERSONAL,
     0},
    {"POST", "/settings/sending/mail", tl_mail_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/sending/login", tl_mail_login_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/sending/sign-in", tl_mail_sign_in_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/sending/test", tl_test_email_post, TL_CAN_MANAGE, 0},
    {"POST", "/settings/sending/mode", tl_mode_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/schedule", tl_schedule_page, TL_CAN_MANAGE, 0},
    {"POST", "/settings/schedule", tl_schedule_post, TL_CAN_MANAGE, TL_PAGE_LONG},
    {"GET", "/settings/schedule/customers", tl_followers_page, TL_CAN_MANAGE | TL_CAN_PERSONAL, 0},
    {"GET", "/settings/schedule/assign", tl_assign_page, TL_CAN_MANAGE | TL_CAN_PERSONAL, 0},
    {"POST", "/settings/schedule/assign", tl_assign_post, TL_CAN_MANAGE | TL_CAN_PERSONAL,
     TL_PAGE_LONG},
    {"GET", "/settings/days-off", tl_days_off_page, TL_CAN_MANAGE, 0},
    {"POST", "/settings/days-off", tl_days_off_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/experiments", tl_experiments_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/experiments/new", tl_experiment_new_page, TL_CAN_MANAGE, 0},
    {"POST", "/settings/experiments/new", tl_experiment_new_post, TL_CAN_MANAGE, TL_PAGE_LONG},
    {"POST", "/settings/experiments/stop", tl_experiment_stop_post, TL_CAN_MANAGE, TL_PAGE_LONG},
    {"POST", "/settings/experiments/adopt", tl_experiment_adopt_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/experiments/arms.csv", tl_experiment_arms_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/brand", tl_brand_page, TL_CAN_MANAGE, 0},
    {"POST", "/settings/brand", tl_brand_post, TL_CAN_MANAGE, TL_PAGE_UPLOAD},
    {"GET", "/settings/brand/sample", tl_brand_sample_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/templates", tl_templates_page, TL_CAN_MANAGE, 0},
    {"GET", TEMPLATE, tl_template_page, TL_CAN_MANAGE, 0},
    {"POST", TEMPLATE, tl_template_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/state-rules", tl_state_rules_page, TL_CAN_DECIDE, 0},
    {"POST", "/settings/state-rules", tl_state_rules_post, TL_CAN_DECIDE, 0},
    {"GET", "/settings/states", tl_states_page, TL_CAN_DECIDE, 0},
    {"GET", "/settings/states/{area}", tl_state_page, TL_CAN_DECIDE, 0},
    {"POST", "/settings/states/{area}", tl_license_post, TL_CAN_DECIDE, 0},
    {"GET", "/settings/states/{area}/row", tl_state_row_page, TL_CAN_DECIDE, 0},
    {"POST", "/settings/states/{area}/row", tl_state_row_post, TL_CAN_DECIDE, 0},
    {"GET", "/settings/states/{area}/messages", tl_state_review_page, TL_CAN_DECIDE, 0},
    {"POST", "/settings/states/{area}/messages", tl_state_approve_post, TL_CAN_DECIDE, 0},
    {"GET", "/settings/connections", tl_connections_page, TL_CAN_MANAGE, 0},
    {"GET", "/settings/connections/show", tl_connection_page, TL_CAN_MANAGE | TL_CAN_PERSONAL, 0},
    {"POST", "/settings/connections/read", tl_connection_read_post, TL_CAN_MANAGE, 0},
    {"POST", "/settings/connections/answer", tl_connection_answer_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/connections/add", tl_connect_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/connections/add", tl_connect_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/connections/finish", tl_connect_finish_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/connections/finish", tl_connect_finish_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/connections/return", tl_connect_return_page, 0, TL_PAGE_OPEN},
    {"POST", "/settings/connections/return", tl_connect_return_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/connections/accounts", tl_connection_accounts_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/connections/accounts", tl_connection_accounts_post, TL_CAN_ADMIN, 0},
    {"POST", "/settings/connections/remove", tl_connection_remove_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/members", tl_members_page, TL_CAN_MANAGE, 0},
    {"POST", "/settings/members", tl_members_post, TL_CAN_MANAGE, 0},
    {"GET", "/settings/joining", tl_joining_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/joining", tl_joining_post, TL_CAN_ADMIN, 0},
    {"GET", "/settings/rules", tl_rules_page, TL_CAN_ADMIN, 0},
    {"POST", "/settings/rules", tl_rules_post, TL_CAN_ADMIN, 0},
    {.method = NULL}};
