/* Takes the changes in their order, and answers each. */

#include "private.h"

#include "mail/domain_check.h"
#include "mail/login.h"
#include "mail/server.h"

#include "base/mem.h"
#include "base/today.h"
#include "dry_run/rules.h"
#include "office_settings/forms.h"
#include "office_settings/menu.h"
#include "office_settings/own_clock.h"
#include "office_settings/placements.h"
#include "office_settings/schedule.h"
#include "policy/policy_send.h"
#include "setup/routine.h"
#include "wording/compose.h"
#include "workspace/inside.h"

#define ANSWER_WITHIN_S 600
#define FREE_PORTS_FROM 49152u

struct run_change {
    const struct tl_changes_host *host;
    const struct tl_round *round;
    enum tl_status loaded;
    struct tl_why broken;
    char outcome[TL_ROUTINE_TEXT];
};

/* ---- the copy ---- */

static struct tl_json *sender_copy(const struct tl_round *round)
{
    struct tl_sender sender = round->settings->sender;
    struct tl_json *letterhead = tl_sender_complete(&sender, round->records);
    const char *const texts[][2] = {{"name", sender.name},   {"address", sender.address},
                                    {"phone", sender.phone}, {"email", sender.email},
                                    {"hours", sender.hours}, {"contact", sender.contact},
                                    {"pay", sender.pay},     {"pay_url", sender.pay_url}};
    struct tl_json *copy = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        tl_json_set_given(copy, texts[i][0], texts[i][1]);
    tl_json_set_given(copy, "language", sender.language);
    tl_json_set_given(copy, "portal", sender.portal);
    tl_json_free(letterhead);
    return copy;
}

static struct tl_json *days_copy(uint8_t weekdays)
{
    static const char *const names[] = {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
    char days[TL_ROUTINE_TEXT] = "";

    for (unsigned day = 0; day < 7; day++)
        if ((weekdays >> day & 1u) != 0)
            tl_run_append(days, "%s%s", days[0] != '\0' ? ", " : "", names[day]);
    return tl_json_str(weekdays == 0x1f ? "Monday to Friday" : days);
}

static void servers_copy(struct tl_json *copy, const struct tl_email_settings *email)
{
    const char *user = email->smtp_access.user;
    const char *mailbox_user = email->mailbox_access.user;

    tl_json_set_given(copy, "smtp", email->smtp);
    tl_json_set_given(copy, "user", user);
    tl_json_set_given(copy, "mailbox", email->mailbox);
    if (mailbox_user != NULL && (user == NULL || strcmp(user, mailbox_user) != 0))
        tl_json_set_given(copy, "mailbox_user", mailbox_user);
    tl_json_set_bool(copy, "has_password", user != NULL);
}

static void login_copy(struct tl_json *copy, const struct tl_email_settings *email)
{
    const struct tl_oauth_app *app = &email->smtp_access.oauth;
    char *link = tl_oauth_link(app);

    tl_json_set_given(copy, "login", email->login);
    tl_json_set_given(copy, "account", email->from);
    tl_json_set_given(copy, "client_id", app->client_id);
    tl_json_set_given(copy, "tenant", email->tenant);
    tl_json_set_given(copy, "link", link);
    tl_json_set_bool(copy, "signed_in", tl_oauth_is_signed_in(app));
    tl_json_set_int(copy, "sign_in_ends_s", tl_oauth_ends_s(app));
    tl_mem_free(link);
}

static struct tl_json *sending_copy(const struct tl_round *round)
{
    const struct tl_send_settings *settings = round->settings;
    const struct tl_email_settings *email = &settings->email;
    const struct tl_send_rules *rules = &settings->rules;
    struct tl_json *copy = TL_OBJECT(TL_TREE("sender", sender_copy(round)),
                                     TL_TREE("rules", tl_send_rules_copy(rules)),
                                     TL_INT("per_day", email->limits.per_day),
                                     TL_INT("statement_day", round->plan->statement_day));
    char hours[48];

    tl_json_set_given(copy, "from", email->from);
    tl_json_set_given(copy, "reply_to", email->reply_to);
    if (email->attach != TL_ATTACH_STATEMENT)
        tl_json_set_str(copy, "attach",
                        email->attach == TL_ATTACH_NOTHING ? "nothing" : "invoices");
    if (email->login != NULL)
        login_copy(copy, email);
    else
        servers_copy(copy, email);
    tl_json_set_given(copy, "mode",
                      !settings->live                  ? "list"
                      : settings->test_address != NULL ? "test"
                                                       : "live");
    tl_json_set_given(copy, "test_address", settings->test_address);
    tl_json_set_given(copy, "time_zone", tl_send_settings_zone(settings, round->records).name);
    tl_own_clock_note(copy);
    tl_json_set(copy, "lacks", tl_send_settings_lacks(settings, round->records));
    TL_SET(copy, TL_BOOL("letters", rules->letters),
           TL_BOOL("no_enclosures",
                   settings->letters.format != TL_LETTERS_PDF || !settings->letters.confirm),
           TL_BOOL("texts", tl_provider_has(settings->provider, TL_WAY_TEXTS)),
           TL_BOOL("voice", rules->voice));
    TL_FORMAT(hours, "%02u:%02u-%02u:%02u", rules->from_min / 60u, rules->from_min % 60u,
              rules->to_min / 60u, rules->to_min % 60u);
    tl_json_set_given(copy, "hours", hours);
    tl_json_set(copy, "days", days_copy(rules->weekdays));
    return copy;
}

/* While the settings have an error, the last sound copy stays, with the error. */
static void copies_keep(const struct run_change *c)
{
    const struct tl_round *round = c->round;
    const bool sound = c->loaded == TL_OK;
    const bool there = tl_file_exists(round->config);
    struct tl_json *copy = sound   ? sending_copy(round)
                           : there ? tl_settings_copy(round->records, TL_COPY_SENDING)
                                   : NULL;
    struct tl_json *texts = NULL;
    struct tl_why fault = c->broken;
    char problem[TL_ROUTINE_TEXT] = "";

    copy = copy != NULL ? copy : tl_json_object();
    if (sound && round->settings->templates == NULL)
        texts = tl_json_object();
    else if (there &&
             (!sound || tl_wording_texts(round->settings->templates, &texts, &fault) != TL_OK))
        tl_run_append(problem, "%s", fault.text);
    tl_json_set_filled(copy, "problem", problem);
    tl_settings_copy_keep(round->records, TL_COPY_SENDING, copy);
    if (texts != NULL)
        tl_settings_copy_keep(round->records, TL_COPY_TEMPLATES, texts);
    if (sound)
        tl_form_copies_keep(c->host);
    tl_json_free(texts);
    tl_json_free(copy);
}

static void reload(struct run_change *c)
{
    c->broken = (struct tl_why){0};
    c->loaded = c->host->load(c->host->host, &c->broken);
    copies_keep(c);
}

/* ---- what changes no file ---- */

static void finding_add(void *host, const char *finding)
{
    tl_run_append(((struct run_change *)host)->outcome, " Warning: %s.", finding);
}

static enum tl_status test_send(struct run_change *c, const char *to, struct tl_why *why)
{
    const struct tl_email words = {
        .to = to,
        .subject = "Test email from Tallystick",
        .text = "This is the test that you asked for under Settings.\n\n"
                "Your mail server accepts messages from Tallystick. No customer got this one.\n"};
    struct tl_handoff handoff = {.kind = TL_HANDOFF_DOWN};
    struct tl_smtp *smtp = NULL;
    enum tl_status status;

    if (c->round->settings->email.from == NULL || !tl_email_is_address(to))
        return tl_why_set(why, TL_ERR_USAGE, "a test email needs a mail server and an address");
    status = tl_smtp_new(&smtp, &c->round->settings->email, why);
    if (status != TL_OK)
        return status;
    tl_staff_email(c->round, smtp, &words, &handoff);
    tl_smtp_free(smtp);
    if (handoff.kind != TL_HANDOFF_TAKEN)
        return tl_why_set(why, TL_ERR_IO, "the test email was not accepted: %s%s%s", handoff.detail,
                          handoff.blame.remedy != NULL ? "; " : "",
                          handoff.blame.remedy != NULL ? handoff.blame.remedy : "");
    if (c->round->settings->email.mailbox != NULL)
        status = tl_mailbox_check(&c->round->settings->email, why);
    tl_run_append(c->outcome, "The mail server accepted it%s. Look in your inbox, and in spam.",
                  c->round->settings->email.mailbox != NULL ? ", and the incoming server works"
                                                            : "");
    tl_domain_check(&c->round->settings->email, &(struct tl_finding_taker){finding_add, c});
    return tl_why_wrap(why, status, "the test email left, but the incoming server failed");
}

/* The browser is on another machine, where this port most likely has no server that could lead it
 * away from the address that the person must copy. */
static enum tl_status sign_in_begin(const struct run_change *c, struct tl_why *why)
{
    uint16_t chance;
    enum tl_status status;

    tl_random(&chance, sizeof chance);
    status =
        tl_email_login_begin(&c->round->settings->email, (uint16_t)(FREE_PORTS_FROM | chance), why);
    copies_keep(c);
    return status;
}

static enum tl_status sign_in_finish(const struct run_change *c, const char *address,
                                     struct tl_why *why)
{
    const struct tl_email_settings *email = &c->round->settings->email;
    enum tl_status status;

    if (email->login == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the mail server was changed meanwhile; start again");
    status = tl_oauth_finish(&email->smtp_access.oauth, address, why);
    copies_keep(c);
    return status;
}

static enum tl_status child_failed(const struct tl_run_result *result, struct tl_why *why)
{
    const char *error = tl_result_error(result, "text");
    char cause[200];

    tl_result_cause(cause, sizeof cause, result);
    return tl_why_set(why, TL_ERR_IO, "%s", error != NULL ? error : cause);
}

static void count_say(struct run_change *c, const struct tl_json *counts)
{
    const int64_t waiting = tl_json_get_int(counts, "waiting");
    size_t said = 0;

    for (size_t i = 0; i < TL_SENT_KINDS; i++) {
        const int64_t count = tl_json_get_int(counts, tl_sent_kinds[i].key);

        if (count > 0)
            tl_run_append(c->outcome, "%s%" PRId64 " %s%s",
                          said++ > 0 ? ", " : "Due today: ", count, tl_sent_kinds[i].noun,
                          tl_run_plural(count));
    }
    tl_run_append(c->outcome, said > 0 ? "." : "No message is due today.");
    if (waiting > 0)
        tl_run_append(c->outcome, " %" PRId64 " due step%s would wait, or stay with your staff.",
                      waiting, tl_run_plural(waiting));
    if (tl_json_get_str(counts, "held")[0] != '\0')
        tl_run_append(c->outcome, " Everything would be held for now: %s.",
                      tl_json_get_str(counts, "held"));
}

static enum tl_status count(struct run_change *c, struct tl_why *why)
{
    struct tl_run_words words = tl_run_words_of("send --dry-run");
    struct tl_run_result *result;
    enum tl_status status = TL_OK;

    tl_run_option(&words, "config", c->round->config);
    result = tl_round_call(c->round, &words, TL_RUN_NO_ROWS);
    if (tl_result_is_whole(result))
        count_say(c, result->child.result);
    else
        status = child_failed(result, why);
    tl_result_free(result);
    return status;
}

/* ---- the schedule ---- */

struct moves {
    int64_t moved;
    int64_t denied;
    char reason[TL_WHY_MAX];
};

static void move_see(void *host, const char *list, const struct tl_json *row)
{
    struct moves *m = host;

    if (strcmp(list, "versions") == 0)
        m->moved += tl_json_get_int(row, "moved");
    if (strcmp(list, "denials") == 0) {
        m->denied += tl_json_get_int(row, "cases");
        TL_SHORTEN(m->reason, "%s", tl_json_get_str(row, "reason"));
    }
}

static enum tl_status cases_move(struct run_change *c, const char *policy, struct tl_why *why)
{
    struct tl_run_words words = tl_run_words_of("policy move --yes");
    const char *whose = strchr(policy, ':') != NULL ? "of its customers " : "";
    struct moves m = {.moved = 0};
    struct tl_run_result *result;
    enum tl_status status = TL_OK;

    if (policy[0] == '-')
        return tl_why_set(why, TL_ERR_USAGE, "the schedule's name begins with a hyphen");
    tl_run_word(&words, "%s", policy);
    result = tl_round_call(c->round, &words, (struct tl_rows_visitor){move_see, &m});
    if (!tl_result_is_whole(result) && m.denied == 0) {
        status = child_failed(result, why);
        status = tl_result_may_pass(result) ? TL_ERR_UNREACHABLE : status;
    }
    tl_result_free(result);
    if (m.moved == 0)
        tl_run_append(c->outcome, "New debts %snow follow it.", whose);
    else
        tl_run_append(c->outcome, "New debts %sand %" PRId64 " open debt%s now follow it.", whose,
                      m.moved, tl_run_plural(m.moved));
    if (m.denied > 0)
        tl_run_append(c->outcome, " The old schedule stays for %" PRId64 ": %s.", m.denied,
                      m.reason);
    return status;
}

static enum tl_status schedule_change(struct run_change *c, const struct tl_setting_change *change,
                                      struct tl_why *why)
{
    struct tl_workspace *ws = c->host->ws;
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_submitted_counts counts;
    bool published = false;
    enum tl_status status = change->setting == TL_SETTING_FORM
                                ? tl_menu_next(ws, change->values, policy, &published, why)
                                : tl_schedule_next(ws, change->values, policy, &published, why);

    if (status == TL_OK && !published)
        status = tl_why_wrap(why, tl_policy_send(ws->client, policy, &counts, why),
                             "the ledger did not accept the schedule");
    if (status == TL_OK && policy->version > 1) /* no debt follows a first version yet */
        status = tl_why_wrap(why, cases_move(c, policy->name, why),
                             "new debts follow the new schedule, but open debts were not moved");
    tl_mem_free(policy);
    return status;
}

/* ---- the rules ---- */

static void policy_see(void *host, const char *list, const struct tl_json *row)
{
    char *said = host;
    const char *name = tl_json_get_str(row, "policy");
    const int64_t moved = tl_json_get_int(row, "moved");

    (void)list;
    if (strcmp(tl_json_get_str(row, "state"), "current") != 0) {
        tl_run_append(said, " You kept your own version of %s.", name);
        return;
    }
    tl_run_append(said, " New debts follow the shipped %s.", name);
    if (moved > 0)
        tl_run_append(said, " %" PRId64 " open debt%s moved to it.", moved, tl_run_plural(moved));
    if (tl_json_get_int(row, "denied") > 0)
        tl_run_append(said, " %" PRId64 " could not move; your operator can see why.",
                      tl_json_get_int(row, "denied"));
}

static void adoption_say(struct run_change *c, const struct tl_json *done, const char *policies)
{
    tl_run_append(c->outcome, "The ledger has rules %" PRId64 ".%s", tl_json_get_int(done, "rules"),
                  policies);
    if (tl_json_get(done, "backup") != NULL)
        tl_run_append(c->outcome,
                      " The backup from before is '%s'. Erasures do not reach it, so have your "
                      "operator delete it once all is well.",
                      tl_json_get_str(done, "backup"));
}

/* TL_ERR_UNREACHABLE: it was interrupted, and the next round goes on with it. */
static enum tl_status rules_adopt(struct run_change *c, const struct tl_json *values,
                                  struct tl_why *why)
{
    const char *uptake = tl_json_get_str(values, "shipped_policy");
    struct tl_run_words words = tl_run_words_of("rules adopt --yes");
    char policies[TL_ROUTINE_TEXT] = "";
    struct tl_run_result *result;
    enum tl_status status = TL_OK;

    tl_run_option(&words, "shipped-policy", uptake);
    if (tl_json_get_str(values, "replace_edits")[0] != '\0' && strcmp(uptake, "none") != 0)
        tl_run_word(&words, "--replace-edits");
    /* The command has defaults of its own, and makes the key if there is none yet. */
    if (c->round->plan->backup.key != c->round->plan->backup.usual_key)
        tl_run_option(&words, "backup-key", c->round->plan->backup.key);
    if (c->round->plan->backup.folder != c->round->plan->backup.usual_folder)
        tl_run_option(&words, "backup-folder", c->round->plan->backup.folder);
    result = tl_round_call(c->round, &words, (struct tl_rows_visitor){policy_see, policies});
    if (tl_result_is_whole(result))
        adoption_say(c, result->child.result, policies);
    else
        status = child_failed(result, why);
    if (result->child.end == TL_CHILD_INTERRUPTED)
        status = TL_ERR_UNREACHABLE;
    tl_result_free(result);
    return status;
}

/* ---- one change ---- */

static bool is_kept(const struct tl_setting_change *change, enum tl_setting_store store)
{
    return tl_change_form(change) != NULL && tl_change_form(change)->store == store;
}

static bool is_schedule(const struct tl_setting_change *change)
{
    return change->setting == TL_SETTING_SCHEDULE || is_kept(change, TL_KEPT_IN_POLICY);
}

static bool is_placing(const struct tl_setting_change *change)
{
    return change->setting == TL_SETTING_TASK && strcmp(change->subject, TL_PLACING_TASK) == 0;
}

static bool is_in_files(const struct tl_setting_change *change)
{
    const enum tl_setting setting = change->setting;

    if (setting == TL_SETTING_FORM)
        return !is_schedule(change) && !is_kept(change, TL_KEPT_FOR_DEBITS);
    return setting == TL_SETTING_MAIL || setting == TL_SETTING_LOGIN ||
           setting == TL_SETTING_MODE || setting == TL_SETTING_TEMPLATE;
}

static enum tl_status settings_begin(struct run_change *c, struct tl_why *why)
{
    enum tl_status status;
    TL_TEXT(dir, "%.*s", (int)(strrchr(c->round->config, '/') - c->round->config),
            c->round->config);

    status = tl_routine_setup_plain(dir, why);
    reload(c);
    return status;
}

/* What changes no file of settings, and needs sound ones. */
static enum tl_status act(struct run_change *c, const struct tl_setting_change *change,
                          struct tl_why *why)
{
    const struct tl_routine_task task = {c->host, change, c->outcome};

    if (is_schedule(change))
        return schedule_change(c, change, why);
    if (change->setting == TL_SETTING_FORM)
        return tl_originator_change(&task, why);
    if (change->setting == TL_SETTING_TASK)
        return tl_task_do(&task, why);
    if (change->setting == TL_SETTING_JOINING)
        return tl_joining_change(&task, why);
    if (change->setting == TL_SETTING_RULES)
        return rules_adopt(c, change->values, why);
    if (change->setting == TL_SETTING_SIGN_IN)
        return sign_in_finish(c, tl_json_get_str(change->values, "ended_on"), why);
    return change->setting == TL_SETTING_COUNT
               ? count(c, why)
               : test_send(c, tl_json_get_str(change->values, "to"), why);
}

static enum tl_status carry_out(struct run_change *c, const struct tl_setting_change *change,
                                struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (change->values == NULL || change->setting > TL_SETTING_JOINING)
        return tl_why_set(why, TL_ERR_CORRUPT, "the request cannot be read; make the change again");
    /* A guest's share is agreed, so placing is no surprise however late it comes. */
    if (tl_now_s() - change->at_s > TL_SETTING_WAIT_S && !is_placing(change))
        return tl_why_set(why, TL_ERR_REFUSED,
                          "it waited for more than a day; make the change again");
    if (!tl_file_exists(c->round->config))
        status = settings_begin(c, why);
    if (status == TL_OK && is_in_files(change)) {
        status = tl_settings_rewrite(c->round, change, why);
        reload(c);
        if (status == TL_OK && c->loaded == TL_OK && change->setting == TL_SETTING_LOGIN)
            status = sign_in_begin(c, why);
        return status;
    }
    if (status != TL_OK)
        return status;
    if (c->loaded != TL_OK)
        return tl_why_set(why, TL_ERR_USAGE, "the settings have an error: %s", c->broken.text);
    return act(c, change, why);
}

/* A schedule waits for a node that is down.  The changes after it go on: one may turn sending off.
 */
static void take(void *host, const struct tl_setting_change *change)
{
    struct run_change *c = host;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_stop_asked())
        return;
    tl_round_pulse(c->round, ANSWER_WITHIN_S);
    c->outcome[0] = '\0';
    status = tl_change_admit(c->host->ws, change, &why);
    if (status == TL_ERR_UNREACHABLE) {
        tl_warning("a change of the settings waits: %s", why.text);
        return;
    }
    if (status == TL_OK)
        status = carry_out(c, change, &why);
    if ((is_schedule(change) || is_placing(change) || change->setting == TL_SETTING_RULES) &&
        (status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT || status == TL_ERR_FULL)) {
        tl_warning("a change of the %s waits: %s",
                   change->setting == TL_SETTING_RULES ? "rules" : "schedule", why.text);
        return;
    }
    if (status != TL_OK) {
        c->outcome[0] = '\0';
        tl_run_append(c->outcome, "%s", why.text);
    }
    tl_change_end(c->round->records, change->reference, status == TL_OK, c->outcome);
    if (change->setting != TL_SETTING_TEST_EMAIL && change->setting != TL_SETTING_COUNT)
        tl_note("settings: a change by the staff %s", status == TL_OK ? "is in force" : "failed");
}

enum tl_status tl_job_changes(const struct tl_changes_host *host, struct tl_why *why)
{
    struct run_change c = {.host = host, .round = host->round};

    reload(&c);
    tl_changes_waiting(c.round->records, take, &c);
    tl_handout_expire(host);
    *why = c.broken;
    return c.loaded;
}
