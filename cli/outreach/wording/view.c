#include "private.h"

#include "autopay/failures.h"
#include "phrases.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/url.h"
#include "result/emit.h"

struct tl_json *tl_view_shape(bool discreet)
{
    return tl_names_shape(TL_NAMES_EVERY_MESSAGE | (discreet ? 0u : TL_NAMES_MESSAGE));
}

/* ---- the sender ---- */

/* Speech synthesis may read 555-0100 as a quantity, so it gets single digits and pauses. */
static struct tl_json *spoken(const char *phone)
{
    const bool grouped = strpbrk(phone, " -.()") != NULL;
    struct tl_draft said = {0};
    struct tl_json *line;

    for (const char *at = phone; *at != '\0'; at++) {
        const size_t left = strlen(at + 1);

        if (!tl_is_one_of((uint8_t)*at, "+-.()"))
            tl_draft_put(&said, at, 1);
        if (!tl_is_digit((uint8_t)*at) || left == 0)
            continue;
        if (grouped ? !tl_is_digit((uint8_t)at[1]) : left == 4 || left == 7 || left == 10)
            tl_draft_add(&said, ",");
        tl_draft_add(&said, " ");
    }
    line = tl_typed_line(said.text);
    tl_mem_free(said.text);
    return line;
}

/* A text whose line breaks stay. */
static struct tl_json *typed_lines(const char *text)
{
    const struct tl_bytes lines =
        tl_trimmed(tl_bytes_str(text != NULL ? text : ""), TL_WHITESPACE, TL_WHITESPACE);

    return lines.len > 0 ? tl_json_text(lines) : NULL;
}

struct tl_json *tl_view_sender(const struct tl_sender *sender)
{
    struct tl_json *view = tl_json_object();
    struct tl_json *lines = tl_postal_sender(sender, false);
    struct tl_draft address = {0};

    for (size_t i = 0; i < tl_json_count(lines); i++) {
        tl_draft_add(&address, i > 0 ? ", " : "");
        tl_draft_add(&address, tl_json_chars(tl_json_at(lines, i)));
    }
    TL_SET(view, TL_TREE("name", tl_typed_line(sender->name)),
           TL_TREE("address", tl_typed_line(address.text)),
           TL_TREE("phone", tl_typed_line(sender->phone)),
           TL_TREE("phone_spoken", spoken(sender->phone != NULL ? sender->phone : "")),
           TL_TREE("email", tl_typed_line(sender->email)),
           TL_TREE("hours", tl_typed_line(sender->hours)),
           TL_TREE("contact", tl_typed_line(sender->contact)),
           TL_TREE("pay", typed_lines(sender->pay)));
    tl_mem_free(address.text);
    tl_json_free(lines);
    return view;
}

static void add_encoded(struct tl_draft *url, const char *text)
{
    for (; *text != '\0'; text++)
        if (*text != ' ') /* a reference's electronic form has no spaces: ISO 11649 */
            tl_url_add_value(url, (const char[]){*text, '\0'});
}

struct tl_json *tl_pay_url(const char *form, const char *reference)
{
    static const char blank[] = "{reference}";
    struct tl_draft url = {0};
    struct tl_json *line;

    for (const char *at = strstr(form, blank); at != NULL; at = strstr(form, blank)) {
        tl_draft_put(&url, form, (size_t)(at - form));
        add_encoded(&url, reference);
        form = at + strlen(blank);
    }
    tl_draft_add(&url, form);
    line = tl_typed_line(url.text);
    tl_mem_free(url.text);
    return line;
}

/* ---- the message ---- */

struct tl_json *tl_view_opt_out(const struct tl_occasion *o)
{
    const struct tl_phrases *p = &tl_phrases[o->language];

    if (o->medium == TL_BY_TEXT || o->medium == TL_BY_VOICE)
        return tl_json_str(o->medium == TL_BY_TEXT ? p->stop_text : p->stop_call);
    if (o->medium == TL_BY_PUSH)
        return tl_json_str(p->stop_push);
    if (o->medium != TL_BY_EMAIL)
        return NULL;
    if (tl_occasion_stop_url(o) != NULL)
        return tl_phrase(p->stop_email_url, tl_occasion_stop_url(o), "");
    if (o->ways.address != NULL)
        return tl_phrase(p->stop_email_address, o->ways.address, "");
    return tl_json_str(p->stop_email);
}

static void set_statements(struct tl_json *view, const struct tl_occasion *o)
{
    const struct tl_phrases *p = &tl_phrases[o->language];
    struct tl_json *rights = tl_json_array();

    if (o->collector)
        tl_json_set(view, "collector_statement",
                    tl_phrase(o->form == TL_FORM_PAID   ? p->collector_paid
                              : o->medium == TL_BY_TEXT ? p->collector_short
                                                        : p->collector,
                              tl_fact_text(tl_json_get(view, "sender"), "name"),
                              tl_fact_text(view, "creditor")));
    if (o->medium != TL_BY_VOICE)
        tl_json_set(view, "time_barred_disclosure",
                    typed_lines(tl_fact_text(o->facts, "time_barred_disclosure")));
    for (size_t i = 0; i < TL_RIGHTS && o->form == TL_FORM_VALIDATION; i++)
        tl_json_add(rights, tl_phrase(p->rights[i], tl_fact_text(view, "dispute_by"), ""));
    tl_json_set(view, "rights", rights);
}

static void set_flags(struct tl_json *view, const struct tl_occasion *o)
{
    TL_SET(view, TL_BOOL("email", o->medium == TL_BY_EMAIL),
           TL_BOOL("letter", o->medium == TL_BY_LETTER), TL_BOOL("consumer", o->consumer),
           TL_BOOL("business", !o->consumer), TL_BOOL("third_party", o->third_party),
           TL_BOOL("collector", o->collector), TL_BOOL("first", o->level == 1),
           TL_BOOL("second", o->level == 2), TL_BOOL("later", o->level == 3));
}

static bool tells(const struct tl_occasion *o, const char *news)
{
    const char *plan = tl_fact_text(o->facts, "plan");

    return plan != NULL && strcmp(plan, news) == 0;
}

static void set_plan(struct tl_json *view, const struct tl_occasion *o)
{
    int64_t automatic = 0;
    int64_t total = 0;

    for (enum tl_failure failure = TL_FAILURE_DECLINED; failure <= TL_FAILURE_NETWORK; failure++)
        tl_json_set_bool(view, tl_failure_flag(failure),
                         tl_json_has_str(o->facts, "failure", tl_failure_flag(failure)));
    (void)tl_json_number(tl_json_get(o->facts, "automatic_minor"), &automatic);
    (void)tl_json_number(tl_json_get(o->facts, "total_minor"), &total);
    TL_SET(view, TL_BOOL("plan_coming", tells(o, "coming")),
           TL_BOOL("plan_missed", tells(o, "missed") || tells(o, "declined")),
           TL_BOOL("declined", tells(o, "declined")), TL_BOOL("plan_ended", tells(o, "ended")),
           TL_BOOL("shared_plan", tl_json_get(o->facts, "other_debts") != NULL),
           TL_BOOL("taken_apart", tl_json_get(o->facts, "takings") != NULL),
           TL_BOOL("partly_automatic", automatic > 0 && automatic < total));
}

static void set_texts(struct tl_json *view, const struct tl_occasion *o)
{
    static const char *const keys[] = {"name", "joint_debtors", "original_creditor", "creditor_id",
                                       "mandate"};
    struct tl_json *reference = tl_typed_line(tl_fact_text(o->facts, "payment_reference"));

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        tl_json_set(view, keys[i], tl_typed_line(tl_fact_text(o->facts, keys[i])));
    tl_json_set(view, "customer",
                tl_figures_number(tl_fact_text(o->facts, "customer"), o->consumer));
    if (tl_json_get(view, "name") == NULL)
        tl_json_set_str(view, "name", "");
    tl_json_set(view, "greeted", tl_json_keep(tl_json_get(view, "name")));
    tl_json_set(view, "greeted", tl_typed_line(tl_fact_text(o->facts, "contact")));
    tl_json_set_bool(view, "returned_check", tl_json_get_bool(o->facts, "returned_check"));
    if (reference == NULL)
        reference = tl_json_keep(tl_json_get(view, "number"));
    if (o->sender->pay_url != NULL)
        tl_json_set(view, "pay_url", tl_pay_url(o->sender->pay_url, tl_json_chars(reference)));
    else if (!tl_occasion_has_link(o))
        tl_json_set(view, "pay_url", tl_typed_line(tl_fact_text(o->facts, "invoice_link")));
    tl_json_set(view, "reference", reference);
    if (!tl_occasion_has_link(o))
        return;
    TL_SET(view, TL_STR("link", o->portal.link), TL_STR("portal", o->portal.address),
           TL_STR("code", o->portal.code));
}

static void set_enclosed(struct tl_json *view, const struct tl_occasion *o)
{
    const struct tl_json *files = tl_json_get(o->facts, "files");
    const char *copy = tl_json_get_str(o->facts, "copy");
    struct tl_json *names = tl_json_array();
    struct tl_json *paragraphs = tl_json_array();

    TL_EACH_ITEM (file, files)
        tl_json_add(names, tl_json_keep(file));
    for (copy += strspn(copy, "\n"); *copy != '\0'; copy += strspn(copy, "\n")) {
        const char *end = strstr(copy, "\n\n");
        const size_t len = end != NULL ? (size_t)(end - copy) : strlen(copy);

        tl_json_add(paragraphs, tl_json_text(tl_trimmed(tl_bytes(copy, len), "", "\n")));
        copy += len;
    }
    tl_json_set(view, "enclosures", names);
    tl_json_set(view, "copy", paragraphs);
}

static enum tl_status set_dates(struct tl_json *view, const struct tl_occasion *o,
                                struct tl_why *why)
{
    static const char *const keys[] = {"date",     "pay_by",    "dispute_by", "itemized_on",
                                       "paid_on",  "copy_on",   "returned",   "agreed_on",
                                       "first_on", "judged_on", "unseen_on",  "dispute_closed_on"};

    for (size_t i = 0; i < TL_COUNT(keys); i++) {
        const char *date = tl_fact_text(o->facts, keys[i]);
        char words[TL_DATE_WORDS];

        if (date == NULL)
            continue;
        if (!tl_date_words(words, date, o->language, false))
            return tl_why_set(why, TL_ERR_USAGE, "the message's \"%s\" is not a date", keys[i]);
        tl_json_set_str(view, keys[i], words);
    }
    return TL_OK;
}

/* The name of a fact that this message cannot do without and lacks, or NULL. */
static const char *lacking(const struct tl_json *view, const struct tl_occasion *o)
{
    const struct tl_form_kind *kind = &tl_forms[o->form];
    const bool validation = o->form == TL_FORM_VALIDATION;
    const char *const needed[] = {"date",
                                  kind->amount,
                                  kind->deadline ? "pay_by" : NULL,
                                  validation ? "dispute_by" : NULL,
                                  validation ? "name" : NULL,
                                  tl_fact_text(view, "creditor_id") != NULL ? "mandate" : NULL};

    for (size_t i = 0; i < TL_COUNT(needed); i++)
        if (needed[i] != NULL && tl_fact_text(view, needed[i]) == NULL)
            return needed[i];
    return validation && tl_fact_text(o->facts, "street") == NULL ? "street" : NULL;
}

static enum tl_status set_debts(struct tl_json *view, const struct tl_occasion *o,
                                struct tl_why *why)
{
    const enum tl_status status = tl_sums_view(view, o, why);

    if (status != TL_OK)
        return status;
    set_texts(view, o);
    set_plan(view, o);
    tl_json_set_bool(view, "reported", tl_json_get_bool(o->facts, "reported"));
    set_enclosed(view, o);
    TL_SET(view, TL_BOOL("repeated", tl_json_get_bool(o->facts, "repeated")),
           TL_BOOL("silent", tl_json_get_bool(o->facts, "silent")),
           TL_BOOL("part_paid", tl_json_get_bool(o->facts, "part_paid")),
           TL_BOOL("talked", tl_json_get_bool(o->facts, "talked")),
           TL_BOOL("campaign", tl_json_get_bool(o->facts, "campaign")),
           TL_BOOL("partly_judged", tl_json_get_bool(o->facts, "partly_judged")),
           TL_BOOL("leaves_out", tl_json_get_bool(o->facts, "leaves_out")),
           TL_BOOL("thanked", tl_json_get_bool(o->facts, "thanked")));
    if (lacking(view, o) != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the message's facts lack \"%s\"", lacking(view, o));
    set_statements(view, o);
    return tl_agreed_view(view, o, why);
}

enum tl_status tl_view_make(struct tl_json **out, const struct tl_occasion *o, struct tl_why *why)
{
    struct tl_json *view = tl_json_object();
    enum tl_status status = set_dates(view, o, why);

    tl_json_set(view, "sender", tl_view_sender(o->sender));
    tl_json_set(view, "opt_out", tl_view_opt_out(o));
    set_flags(view, o);
    if (status == TL_OK && !tl_forms[o->form].discreet)
        status = set_debts(view, o, why);
    return tl_give_if_ok(status, view, out);
}
