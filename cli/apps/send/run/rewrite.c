/* Edits send.yaml, the password files and the templates as a change asks. */
#define _DEFAULT_SOURCE /* realpath */

#include "rewriting.h"

#include "base/mem.h"
#include "fields/edit.h"
#include "intake/text.h"
#include "setup/settings_text.h"
#include "wording/compose.h"
#include "wording/files.h"
#include "wording/samples.h"

#include <stdlib.h>
#include <string.h>

#define MAILBOX_PASSWORD_FILE "mailbox.password"
#define TEMPLATES_FOLDER      "wording"

enum { SMTP, MAILBOX, CLIENT }; /* the slots of their passwords */

static void refuse(struct tl_settings_rewrite *w, const char *text)
{
    if (w->status == TL_OK)
        w->status = tl_why_set(w->why, TL_ERR_USAGE, "%s", text);
}

/* NULL: the change leaves it. */
static const char *asked(const struct tl_settings_rewrite *w, const char *key)
{
    return tl_json_get_chars(w->change->values, key);
}

/* As the file has it, or "". */
static const char *written(const struct tl_settings_rewrite *w, const char *section,
                           const char *key)
{
    const struct tl_yaml_node *root = w->old.doc.root;
    const struct tl_yaml_node *map = section != NULL ? tl_yaml_get(root, section) : root;
    const struct tl_yaml_node *node =
        map != NULL && map->kind == TL_YAML_MAP ? tl_yaml_get(map, key) : NULL;

    return node != NULL && node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
}

/* An empty value removes the key; NULL leaves it. */
static void put(struct tl_settings_rewrite *w, const char *section, const char *key,
                const char *value)
{
    if (w->status == TL_OK && value != NULL && strcmp(value, written(w, section, key)) != 0)
        w->status =
            tl_fields_edit(&w->text,
                           &(struct tl_fields_edit){section, key, value[0] != '\0' ? value : NULL,
                                                    strcmp(key, "live") == 0},
                           w->why);
}

/* ---- the mail server ---- */

static const char *email_now(const struct tl_settings_rewrite *w, const char *key)
{
    return asked(w, key) != NULL ? asked(w, key) : written(w, "email", key);
}

static bool email_differs(const struct tl_settings_rewrite *w, const char *key)
{
    return strcmp(email_now(w, key), written(w, "email", key)) != 0;
}

static struct tl_rewritten_file secret_of(const char *name, const char *text)
{
    return (struct tl_rewritten_file){name, text, TL_FILE_SECRET};
}

static bool is_folder(const char *url)
{
    return strncmp(url, "maildir:", 8) == 0;
}

/* A saved password goes only to the server and user for which it was typed.  Otherwise whoever can
 * ask for a change could have it sent to a server of their own. */
static void smtp_edit(struct tl_settings_rewrite *w)
{
    const char *user = email_now(w, "user");

    put(w, "email", "from", asked(w, "from"));
    put(w, "email", "smtp", asked(w, "smtp"));
    put(w, "email", "user", user);
    if (user[0] == '\0') {
        put(w, "email", "password_file", "");
    } else if (asked(w, "password") != NULL) {
        w->file[SMTP] = secret_of(TL_SMTP_PASSWORD_FILE, asked(w, "password"));
        put(w, "email", "password_file", TL_SMTP_PASSWORD_FILE);
    } else if (email_differs(w, "smtp") || email_differs(w, "user")) {
        refuse(w, "enter the password: a saved one is never used for another server or user name");
    }
}

/* Without a user of its own, the mailbox has that of the mail server. */
static const char *mailbox_user(const struct tl_settings_rewrite *w)
{
    const bool shared =
        asked(w, "mailbox_user") == NULL &&
        strcmp(written(w, "email", "mailbox_user"), written(w, "email", "user")) == 0;

    return shared || email_now(w, "mailbox_user")[0] == '\0' ? email_now(w, "user")
                                                             : email_now(w, "mailbox_user");
}

static void mailbox_edit(struct tl_settings_rewrite *w)
{
    const char *mailbox = email_now(w, "mailbox");
    const char *file = written(w, "email", "mailbox_password_file");
    const char *user = mailbox[0] != '\0' ? mailbox_user(w) : "";
    const bool moves =
        email_differs(w, "mailbox") || strcmp(user, written(w, "email", "mailbox_user")) != 0;
    const bool same_login = w->file[SMTP].name != NULL && strcmp(user, email_now(w, "user")) == 0;

    if (is_folder(mailbox))
        return;
    put(w, "email", "mailbox", mailbox);
    put(w, "email", "mailbox_user", user);
    if (mailbox[0] == '\0') {
        put(w, "email", "mailbox_password_file", "");
    } else if (asked(w, "mailbox_password") != NULL) {
        w->file[MAILBOX] = secret_of(MAILBOX_PASSWORD_FILE, asked(w, "mailbox_password"));
        put(w, "email", "mailbox_password_file", MAILBOX_PASSWORD_FILE);
    } else if (same_login && (moves || strcmp(file, written(w, "email", "password_file")) == 0)) {
        put(w, "email", "mailbox_password_file", TL_SMTP_PASSWORD_FILE);
    } else if (moves || (w->file[SMTP].name != NULL && strcmp(file, TL_SMTP_PASSWORD_FILE) == 0)) {
        refuse(w, "enter the mailbox's password: a saved one is never used for another mailbox");
    }
}

/* Removes all that names a server or logs in to one, so that neither a password nor a token meets a
 * server that it was not meant for.  What follows sees the file as it is then. */
static void servers_forget(struct tl_settings_rewrite *w)
{
    static const char *const keys[] = {"login",
                                       "client_id",
                                       "client_secret_file",
                                       "tenant",
                                       "authorize_url",
                                       "token_url",
                                       "scope",
                                       "smtp",
                                       "user",
                                       "password_file",
                                       "ca_file",
                                       "tls",
                                       "mailbox_user",
                                       "mailbox_password_file",
                                       "mailbox_ca_file",
                                       "mailbox_tls"};

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        put(w, "email", keys[i], "");
    if (w->change->setting == TL_SETTING_LOGIN || !is_folder(written(w, "email", "mailbox")))
        put(w, "email", "mailbox", "");
    if (w->status != TL_OK)
        return;
    tl_fields_close(&w->old);
    w->status = tl_fields_parse(&w->old, tl_bytes_str(w->text), w->folder, w->why);
}

/* With the same provider, what an operator has overridden stays. */
static void login_edit(struct tl_settings_rewrite *w)
{
    const char *secret = asked(w, "client_password");

    if (email_differs(w, "login"))
        servers_forget(w);
    if (w->status != TL_OK)
        return;
    put(w, "email", "from", asked(w, "account"));
    put(w, "email", "login", asked(w, "login"));
    put(w, "email", "client_id", asked(w, "client_id"));
    put(w, "email", "tenant", asked(w, "tenant"));
    if (secret != NULL && secret[0] != '\0') {
        w->file[CLIENT] = secret_of(TL_CLIENT_SECRET_FILE, secret);
        put(w, "email", "client_secret_file", TL_CLIENT_SECRET_FILE);
    } else if (email_differs(w, "client_id")) {
        put(w, "email", "client_secret_file", "");
    }
}

static void mail_edit(struct tl_settings_rewrite *w)
{
    const char *login = written(w, "email", "login");

    if (login[0] != '\0' && strcmp(login, "password") != 0)
        servers_forget(w);
    if (w->status != TL_OK)
        return;
    if ((email_differs(w, "smtp") && is_folder(email_now(w, "smtp"))) ||
        (email_differs(w, "mailbox") && is_folder(email_now(w, "mailbox"))))
        refuse(w, "only your operator can name a folder in the place of a server");
    smtp_edit(w);
    mailbox_edit(w);
}

static void edit(struct tl_settings_rewrite *w)
{
    const enum tl_setting setting = w->change->setting;
    const char *mode = tl_json_get_str(w->change->values, "mode");
    const char *to = tl_json_get_str(w->change->values, "test_address");
    const bool test = strcmp(mode, "test") == 0 && to[0] != '\0';

    if (setting == TL_SETTING_FORM)
        tl_form_edit(w);
    if (setting == TL_SETTING_MAIL)
        mail_edit(w);
    if (setting == TL_SETTING_LOGIN)
        login_edit(w);
    if (setting == TL_SETTING_MODE) {
        put(w, NULL, "live", test || strcmp(mode, "live") == 0 ? "true" : "false");
        if (test || strcmp(mode, "live") == 0)
            put(w, NULL, "test_address", test ? to : "");
        put(w, NULL, "time_zone", asked(w, "time_zone"));
    }
    if (setting == TL_SETTING_TEMPLATE && asked(w, "text") != NULL &&
        written(w, NULL, "templates")[0] == '\0')
        put(w, NULL, "templates", TEMPLATES_FOLDER);
}

/* ---- the checks of the sender ---- */

static void live_check(struct tl_settings_rewrite *w, const struct tl_send_settings *settings,
                       const struct tl_sender *sender)
{
    if (!settings->live || (w->change->setting != TL_SETTING_MODE && asked(w, "address") == NULL &&
                            asked(w, "letters") == NULL && asked(w, "provider") == NULL))
        return;
    if (sender->name == NULL || sender->address == NULL)
        refuse(w, "messages need your business's name and postal address");
    if (settings->rules.reminder_count == 0 && !settings->rules.voice)
        refuse(w, "messages need a mail server; set it up first");
    if (w->change->setting == TL_SETTING_MODE && settings->test_address == NULL &&
        !tl_own_zone_find(settings->time_zone, sender->address).known)
        refuse(w, "messages need your time zone; enter it like America/Chicago");
}

static void wording_check(struct tl_settings_rewrite *w, const char *folder,
                          const struct tl_sender *sender)
{
    const char *file = w->change->subject;
    struct tl_wording *wording = NULL;
    struct tl_json *texts = NULL;

    if (w->status == TL_OK && folder != NULL && tl_file_exists(folder))
        w->status = tl_wording_texts(folder, &texts, w->why);
    texts = texts != NULL ? texts : tl_json_object();
    if (w->change->setting == TL_SETTING_TEMPLATE)
        tl_json_set_str(texts, file,
                        asked(w, "text") != NULL ? asked(w, "text") : tl_wording_shipped(file));
    if (w->status == TL_OK)
        w->status = tl_wording_open_texts(
            &wording, texts, sender->name != NULL ? sender : &tl_sample_sender, w->why);
    tl_wording_close(wording);
    tl_json_free(texts);
}

static void check(struct tl_settings_rewrite *w, struct tl_send_settings *settings)
{
    struct tl_run_plan *plan = tl_mem_new(1, sizeof *plan);
    struct tl_json *letterhead;
    struct tl_sender sender;

    w->status = tl_send_settings_read(settings, w->why);
    if (w->status == TL_OK)
        tl_run_plan_read(plan, &settings->fields);
    if (w->status == TL_OK && settings->fields.status != TL_OK)
        refuse(w, settings->fields.why.text);
    if (w->status != TL_OK)
        tl_form_blame(w, &settings->fields.doc);
    sender = settings->sender;
    letterhead = tl_sender_complete(&sender, w->round->records);
    live_check(w, settings, &sender);
    if (w->status == TL_OK && (settings->live || w->change->setting != TL_SETTING_MODE))
        wording_check(w, settings->templates, &sender);
    tl_mem_free(plan);
    tl_json_free(letterhead);
}

/* ---- writing ---- */

static bool path_make(struct tl_settings_rewrite *w, char out[TL_PATH_MAX], const char *folder,
                      const char *name)
{
    if (w->status == TL_OK && !tl_path_join(out, TL_PATH_MAX, folder, name))
        refuse(w, "the path of the settings is too long");
    return w->status == TL_OK;
}

static void template_write(struct tl_settings_rewrite *w, const char *folder)
{
    const char *text = asked(w, "text");
    char path[TL_PATH_MAX];
    char *slash;

    if (folder == NULL || !path_make(w, path, folder, w->change->subject))
        return;
    if (text == NULL) {
        w->status = tl_file_exists(path) ? tl_file_remove(path, w->why) : TL_OK;
        return;
    }
    slash = strrchr(path, '/');
    *slash = '\0';
    w->status = tl_dir_make(path, TL_FILE_PUBLIC, w->why);
    *slash = '/';
    if (w->status == TL_OK)
        w->status = tl_file_write(path, tl_bytes_str(text), TL_FILE_PUBLIC, w->why);
}

/* A link stays a link. */
static void settings_write(struct tl_settings_rewrite *w)
{
    char *real = realpath(w->round->config, NULL);

    if (w->status == TL_OK)
        w->status = tl_file_write(real != NULL ? real : w->round->config, tl_bytes_str(w->text),
                                  TL_FILE_SECRET, w->why);
    free(real);
}

/* Passwords come first, so that a new server never meets an old one, and go back after a failure.
 * After a crash, the change is made again before anything is sent. */
static void files_write(struct tl_settings_rewrite *w, bool edited)
{
    struct tl_file_bytes before[TL_REWRITE_FILES] = {{NULL, 0}};
    char path[TL_REWRITE_FILES][TL_PATH_MAX];

    for (size_t i = 0; i < TL_REWRITE_FILES; i++) {
        if (w->file[i].name == NULL || !path_make(w, path[i], w->folder, w->file[i].name))
            continue;
        if (tl_file_exists(path[i]))
            w->status = tl_file_read(path[i], TL_YAML_BYTES_MAX, &before[i], w->why);
        if (w->status == TL_OK)
            w->status =
                tl_file_write(path[i], tl_bytes_str(w->file[i].text), w->file[i].privacy, w->why);
    }
    if (edited)
        settings_write(w);
    for (size_t i = 0; i < TL_REWRITE_FILES; i++) {
        if (w->status != TL_OK && before[i].text != NULL &&
            tl_file_write(path[i], tl_bytes(before[i].text, before[i].len), w->file[i].privacy,
                          NULL) != TL_OK)
            tl_warning("cannot put the earlier text back into '%s'", path[i]);
        tl_file_bytes_free(&before[i]);
    }
}

static void rewrite(struct tl_settings_rewrite *w, const char *was)
{
    struct tl_send_settings settings = {.live = false};

    edit(w);
    if (w->status == TL_OK)
        w->status = tl_fields_parse(&settings.fields, tl_bytes_str(w->text), w->folder, w->why);
    if (w->status == TL_OK)
        check(w, &settings);
    if (w->status == TL_OK && w->change->setting == TL_SETTING_TEMPLATE)
        template_write(w, settings.templates);
    if (w->status == TL_OK)
        files_write(w, strcmp(was, w->text) != 0);
    tl_send_settings_close(&settings);
}

enum tl_status tl_settings_rewrite(const struct tl_round *round,
                                   const struct tl_setting_change *change, struct tl_why *why)
{
    struct tl_settings_rewrite w = {.round = round, .change = change, .why = why};
    char *was = NULL;
    size_t len = 0;

    if (change->setting == TL_SETTING_TEMPLATE &&
        (tl_wording_shipped(change->subject) == NULL || strchr(change->subject, '/') == NULL))
        return tl_why_set(why, TL_ERR_USAGE, "there is no such template");
    TL_FORMAT(w.folder, "%.*s", (int)(strrchr(round->config, '/') - round->config), round->config);
    w.status = tl_text_file(round->config, TL_YAML_BYTES_MAX, &was, &len, why);
    if (w.status != TL_OK)
        return w.status;
    w.text = tl_mem_copy(was, len);
    w.status = tl_fields_parse(&w.old, tl_bytes(was, len), w.folder, why);
    if (w.status == TL_OK)
        rewrite(&w, was);
    tl_fields_close(&w.old);
    tl_mem_free(w.portal);
    tl_mem_free(w.text);
    tl_mem_free(was);
    return w.status;
}
