/* The templates that staff can edit, and their previews. */
#include "checks.h"
#include "sender_copy.h"

#include "wording/files.h"
#include "wording/samples.h"
#include "workspace/inside.h"

enum group { WRITTEN, LETTERS, SHORT, PARTS };
/* Which made-up debt shows a part. */
enum needs { ANY, CONSUMER, COLLECTOR };

static const struct listed {
    const char *name;
    const char *title;
    enum group group;
    enum tl_form form; /* that its preview shows */
    enum needs needs;
} listed[] = {
    {"predue_reminder", "Reminder before the due date", WRITTEN, TL_FORM_PREDUE, ANY},
    {"reminder_1", "First reminder", WRITTEN, TL_FORM_REMINDER_1, ANY},
    {"reminder_2", "Second reminder", WRITTEN, TL_FORM_REMINDER_2, ANY},
    {"reminder_3", "Later reminders", WRITTEN, TL_FORM_REMINDER_3, ANY},
    {"pledge_reminder", "Reminder of a pledge", WRITTEN, TL_FORM_PLEDGE, ANY},
    {"demand", "Demand", WRITTEN, TL_FORM_DEMAND, ANY},
    {"settlement_offer", "Settlement offer", LETTERS, TL_FORM_OFFER, ANY},
    {"validation", "Validation notice", LETTERS, TL_FORM_VALIDATION, COLLECTOR},
    {"legal_notice", "Notice of legal action", LETTERS, TL_FORM_LEGAL, ANY},
    {"negative_notice", "Credit report notice", LETTERS, TL_FORM_NEGATIVE, CONSUMER},
    {"correction", "Correction of an amount", LETTERS, TL_FORM_CORRECTION, ANY},
    {"notice", "Other notices", LETTERS, TL_FORM_NOTICE, ANY},
    {"debit_notice", "Notice of a debit", LETTERS, TL_FORM_DEBIT, ANY},
    {"plan_notice", "Notice about a plan", WRITTEN, TL_FORM_PLAN, ANY},
    {"text_plan_notice", "Text about a plan", SHORT, TL_FORM_TEXT_PLAN, ANY},
    {"payment_failed", "Notice of a failed payment", WRITTEN, TL_FORM_FAILED, ANY},
    {"agreement", "Confirmation of an agreement", WRITTEN, TL_FORM_AGREEMENT, CONSUMER},
    {"authorization", "Copy of an authorization", WRITTEN, TL_FORM_AUTHORIZATION, CONSUMER},
    {"paid_in_full", "Confirmation of a payoff", WRITTEN, TL_FORM_PAID, CONSUMER},
    {"charge_notice", "Notice of a card charge", WRITTEN, TL_FORM_CHARGE, COLLECTOR},
    {"dispute_answer", "Answer to a dispute", WRITTEN, TL_FORM_DISPUTE, ANY},
    {"thanks", "Thanks for a payment", WRITTEN, TL_FORM_THANKS, ANY},
    {"pay_link", "Pay link", WRITTEN, TL_FORM_PAY_LINK, ANY},
    {"text_pay_link", "Pay link by text", SHORT, TL_FORM_TEXT_PAY_LINK, ANY},
    {"verification", "Verification of a debt", LETTERS, TL_FORM_VERIFICATION, ANY},
    {"validation_copy", "Copy of a validation notice", LETTERS, TL_FORM_VALIDATION_COPY, COLLECTOR},
    {"own_statement", "Email with a statement", WRITTEN, TL_FORM_OWN_STATEMENT, ANY},
    {"text_payment_failed", "Text about a failed payment", SHORT, TL_FORM_TEXT_FAILED, ANY},
    {"text_predue_reminder", "Text before the due date", SHORT, TL_FORM_TEXT_PREDUE, ANY},
    {"text_pledge_reminder", "Text about a pledge", SHORT, TL_FORM_TEXT_PLEDGE, ANY},
    {"text_reminder", "Reminder by text", SHORT, TL_FORM_TEXT_REMINDER, ANY},
    {"push", "Push notification", SHORT, TL_FORM_PUSH, ANY},
    {"call_business", "Recorded call to a business", SHORT, TL_FORM_CALL_BUSINESS, ANY},
    {"call_consumer", "Recorded call to a consumer", SHORT, TL_FORM_CALL_CONSUMER, COLLECTOR},
    {"own_message", "End of your own emails", PARTS, TL_FORM_OWN, ANY},
    {"opening", "Greeting", PARTS, TL_FORM_REMINDER_1, ANY},
    {"debts", "List of debts", PARTS, TL_FORM_REMINDER_1, ANY},
    {"how_to_pay", "How to pay", PARTS, TL_FORM_REMINDER_1, ANY},
    {"online", "Link to the portal", PARTS, TL_FORM_REMINDER_1, ANY},
    {"contact", "How to reach you", PARTS, TL_FORM_REMINDER_1, ANY},
    {"closing", "Closing and opt-out", PARTS, TL_FORM_REMINDER_1, ANY},
    {"failure", "Why a payment failed", PARTS, TL_FORM_FAILED, ANY},
    {"itemization", "Itemized amount", PARTS, TL_FORM_NOTICE, ANY},
    {"text_ending", "End of a text", PARTS, TL_FORM_TEXT_REMINDER, ANY},
    {"collector_subject", "Subject of a collector's email", PARTS, TL_FORM_REMINDER_1, COLLECTOR}};
#define LISTED TL_COUNT(listed)

#define FILE_TEXT 80u
static const char *file_of(char out[FILE_TEXT], const char *language, const struct listed *item)
{
    TL_FORMAT_INTO(out, FILE_TEXT, "%s/%s.txt", language, item->name);
    return out;
}

/* A demand has the wording for an email too, but the sender only mails it. */
static unsigned media_of(const struct listed *item)
{
    return item->form == TL_FORM_DEMAND ? 1u << TL_BY_LETTER : tl_forms[item->form].media;
}

static const char *channels_of(const struct listed *item)
{
    const unsigned media = media_of(item);

    if (item->group == PARTS)
        return "";
    if ((media >> TL_BY_EMAIL & 1u) != 0)
        return (media >> TL_BY_LETTER & 1u) != 0 ? "Email and letter" : "Email";
    return (media >> TL_BY_LETTER & 1u) != 0 ? "Letter"
           : (media >> TL_BY_TEXT & 1u) != 0 ? "Text"
           : (media >> TL_BY_PUSH & 1u) != 0 ? "Push"
                                             : "Call";
}

/* ---- the member's own ---- */

static void waiting_take(void *texts, const struct tl_setting_change *change)
{
    const struct tl_json *text = tl_json_get(change->values, "text");

    if (change->setting == TL_SETTING_TEMPLATE && change->values != NULL)
        tl_json_set(texts, change->subject, text != NULL ? tl_json_keep(text) : tl_json_null());
}

/* With the changes that wait.  Without the file `but`, if one is named. */
static struct tl_json *own_texts(struct tl_records *records, const char *but)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_TEMPLATES);
    struct tl_json *texts = tl_json_object();

    copy = copy != NULL ? copy : tl_json_object();
    tl_changes_waiting(records, waiting_take, copy);
    if (but != NULL)
        tl_json_set(copy, but, tl_json_null());
    TL_EACH_MEMBER (member, copy)
        if (!tl_json_is_null(member.value))
            tl_json_set(texts, member.key, tl_json_keep(member.value));
    tl_json_free(copy);
    return texts;
}

struct tl_json *tl_own_templates(struct tl_records *records)
{
    return own_texts(records, NULL);
}

/* An exported file that nobody edited is not the member's own wording. */
static bool is_own(const struct tl_json *texts, const char *file)
{
    const char *text = tl_json_get_chars(texts, file);

    return text != NULL && strcmp(text, tl_wording_shipped(file)) != 0;
}

static struct tl_json *row_of(const struct listed *item)
{
    return TL_OBJECT(TL_STR("template", item->name), TL_STR("title", item->title),
                     TL_STR("channels", channels_of(item)),
                     TL_BOOL("consumer_law", item->needs == COLLECTOR));
}

static struct tl_json *group_of(const struct tl_json *texts, enum group group)
{
    static const char *const titles[] = {"Reminders and demands", "Other letters",
                                         "Texts and calls", "Shared parts"};
    struct tl_json *out = tl_json_object();
    struct tl_json *rows = tl_json_array();
    char file[FILE_TEXT];

    for (const struct listed *item = listed; item < listed + LISTED; item++) {
        struct tl_json *row = item->group == group ? row_of(item) : NULL;

        if (row == NULL)
            continue;
        tl_json_set_bool(row, "own_en", is_own(texts, file_of(file, "en", item)));
        tl_json_set_bool(row, "own_es", is_own(texts, file_of(file, "es", item)));
        tl_json_add(rows, row);
    }
    tl_json_set_str(out, "title", titles[group]);
    tl_json_set(out, "templates", rows);
    return out;
}

enum tl_status tl_templates_list(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *groups;
    struct tl_json *texts;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    texts = own_texts(records, NULL);
    groups = tl_json_array();
    for (unsigned group = WRITTEN; group <= PARTS; group++)
        tl_json_add(groups, group_of(texts, (enum group)group));
    tl_json_free(texts);
    return tl_settings_result(records, groups, out, why);
}

/* ---- trying a draft ---- */

struct trial {
    const struct listed *item;
    enum tl_language language;
    char file[FILE_TEXT];
    struct tl_json *copy; /* lends the sender's texts */
    struct tl_sender sender;
    struct tl_json *texts;
};

static enum tl_status trial_find(struct trial *t, const char *language, const char *name,
                                 struct tl_why *why)
{
    *t = (struct trial){.item = listed,
                        .language = strcmp(language, "es") == 0 ? TL_SPANISH : TL_ENGLISH};
    while (t->item < listed + LISTED && strcmp(t->item->name, name) != 0)
        t->item++;
    if (t->item == listed + LISTED || strcmp(language, tl_language_codes[t->language]) != 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "template", "there is no such template");
    (void)file_of(t->file, language, t->item);
    return TL_OK;
}

static void trial_sender(struct trial *t, struct tl_records *records)
{
    t->copy = tl_settings_copy(records, TL_COPY_SENDING);
    t->sender = tl_sender_of_copy(t->copy);
    if (t->sender.name == NULL)
        t->sender = tl_sample_sender;
}

static void trial_free(struct trial *t)
{
    tl_json_free(t->copy);
    tl_json_free(t->texts);
}

static enum tl_status sample_add(struct tl_json *previews, const struct tl_wording *wording,
                                 const struct tl_sample *sample, struct tl_why *why)
{
    static const char *const titles[] = {[TL_BY_LETTER] = "As a letter",
                                         [TL_BY_EMAIL] = "As an email",
                                         [TL_BY_TEXT] = "As a text",
                                         [TL_BY_VOICE] = "As a call",
                                         [TL_BY_PUSH] = "As a push notification"};
    struct tl_json *facts = tl_sample_facts(sample);
    struct tl_composed composed;
    const enum tl_status status = tl_compose(wording, facts, NULL, &composed, why);
    struct tl_json *row = status == TL_OK ? tl_json_object() : NULL;

    tl_json_free(facts);
    if (status != TL_OK)
        return status;
    tl_json_set_str(row, "title", titles[sample->medium]);
    tl_json_set_bool(row, "first", tl_json_count(previews) == 0);
    tl_json_set_given(row, "subject", composed.subject);
    tl_json_set_str(row, "text", composed.text);
    tl_json_add(previews, row);
    tl_composed_free(&composed);
    return TL_OK;
}

static enum tl_status samples_add(struct tl_json *previews, const struct trial *t,
                                  const struct tl_wording *wording, struct tl_why *why)
{
    static const enum tl_medium media[] = {TL_BY_EMAIL, TL_BY_LETTER, TL_BY_TEXT, TL_BY_VOICE,
                                           TL_BY_PUSH};
    const struct tl_form_kind *kind = &tl_forms[t->item->form];
    struct tl_sample sample = {.form = t->item->form,
                               .language = t->language,
                               .level = kind->level != 0 ? kind->level : 1,
                               .consumer = t->item->needs != ANY,
                               .third_party = t->item->needs == COLLECTOR,
                               .full = true};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < TL_COUNT(media) && status == TL_OK; i++) {
        sample.medium = media[i];
        if ((media_of(t->item) >> media[i] & 1u) != 0)
            status = sample_add(previews, wording, &sample, why);
    }
    return status;
}

/* `previews` is optional. */
static enum tl_status trial_run(const struct trial *t, const struct tl_sender *sender,
                                struct tl_json *previews, struct tl_why *why)
{
    struct tl_wording *wording = NULL;
    enum tl_status status = tl_wording_open_texts(&wording, t->texts, sender, why);

    if (status == TL_OK && previews != NULL)
        status = samples_add(previews, t, wording, why);
    tl_wording_close(wording);
    return status;
}

/* A sender that lacks what this message states sees it with a made-up one. */
static void previews_set(struct tl_json *row, const struct trial *t)
{
    struct tl_json *previews = tl_json_array();
    struct tl_why fault = {0};
    enum tl_status status = trial_run(t, &t->sender, previews, &fault);

    if (status == TL_ERR_USAGE) {
        tl_json_free(previews);
        previews = tl_json_array();
        status = trial_run(t, &tl_sample_sender, previews, &fault);
    }
    if (status == TL_OK)
        tl_json_set(row, "previews", tl_json_keep(previews));
    else
        tl_json_set_str(row, "fault", fault.text);
    if (status != TL_OK && fault.field != NULL)
        tl_json_set_str(row, "fault_kind", fault.field);
    tl_json_free(previews);
}

static enum tl_status draft_put(struct trial *t, const char *text, struct tl_why *why)
{
    struct tl_json *values = TL_OBJECT(TL_STR("text", text));
    struct tl_json *typed = NULL;
    enum tl_status status;

    status = tl_typed_values(TL_SETTING_TEMPLATE, values, &typed, why);
    tl_json_set(t->texts, t->file, tl_json_keep(tl_json_get(typed, "text")));
    tl_json_free(typed);
    tl_json_free(values);
    return status;
}

/* What the editor of plain text needs.  Regulation F has the words of the two prescribed ones. */
static void editing_set(struct tl_json *row, const struct listed *item)
{
    struct tl_json *titles = tl_json_object();

    for (const struct listed *part = listed; part < listed + LISTED; part++)
        tl_json_set_str(titles, part->name, part->title);
    TL_SET(row, TL_TREE("titles", titles),
           TL_BOOL("discreet",
                   tl_forms[item->form].discreet || strcmp(item->name, "collector_subject") == 0),
           TL_BOOL("prescribed",
                   item->form == TL_FORM_VALIDATION || item->form == TL_FORM_CALL_CONSUMER));
}

enum tl_status tl_template_preview(struct tl_workspace *ws, const struct tl_template_draft *draft,
                                   struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records = NULL;
    struct tl_why fault = {0};
    struct tl_json *row;
    struct trial t;
    const char *in_use;
    enum tl_status status = trial_find(&t, draft->language, draft->name, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    trial_sender(&t, records);
    t.texts = own_texts(records, NULL);
    in_use = tl_json_get_chars(t.texts, t.file);
    row = row_of(t.item);
    editing_set(row, t.item);
    tl_json_set_str(row, "file", t.file);
    tl_json_set_bool(row, "own", is_own(t.texts, t.file));
    tl_json_set_str(row, "text",
                    draft->text != NULL ? draft->text
                    : in_use != NULL    ? in_use
                                        : tl_wording_shipped(t.file));
    if (draft->text != NULL && draft_put(&t, draft->text, &fault) != TL_OK)
        tl_json_set_str(row, "fault", fault.text);
    else
        previews_set(row, &t);
    trial_free(&t);
    return tl_settings_result(records, row, out, why);
}

/* The shipped text is never stored, so that it follows new releases. */
enum tl_status tl_template_check(const struct tl_settings_check *c, struct tl_why *why)
{
    const char *text = tl_json_get_str(c->typed, "text");
    struct trial t;
    const char *in_use;
    bool reset;
    enum tl_status status = trial_find(&t, tl_json_get_str(c->typed, "language"),
                                       tl_json_get_str(c->typed, "template"), why);

    if (status != TL_OK)
        return status;
    reset = tl_json_get_str(c->typed, "reset")[0] != '\0' ||
            strcmp(text, tl_wording_shipped(t.file)) == 0;
    t.texts = own_texts(c->records, NULL);
    in_use = tl_json_get_chars(t.texts, t.file);
    if (reset ? in_use != NULL : in_use == NULL || strcmp(in_use, text) != 0)
        tl_shorten(c->change->what, TL_CHANGE_TEXT, "%s: %s, in %s",
                   reset ? "Restored the standard wording" : "Edited the wording", t.item->title,
                   t.language == TL_SPANISH ? "Spanish" : "English");
    TL_FORMAT_INTO(c->change->subject, TL_CHANGE_TEXT, "%s", t.file);
    tl_json_free(t.texts);
    t.texts = own_texts(c->records, t.file);
    trial_sender(&t, c->records);
    if (!reset) {
        tl_json_set_str(t.texts, t.file, text);
        tl_json_set_str(c->change->values, "text", text);
    }
    status = trial_run(&t, &t.sender, NULL, why);
    trial_free(&t);
    if (status != TL_OK && why != NULL)
        why->field = "text";
    return status == TL_OK ? TL_OK : TL_ERR_USAGE;
}
