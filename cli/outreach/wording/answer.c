/* Loads the templates of answers, fills them in, and checks what they say. */

#include "online.h"
#include "phrases.h"
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"

#include "tl/check.h"

enum form { ANSWER, SAFETY, STOP, WAITS, NEW_LINK, TALK, UNKNOWN, FORMS };
static const char *const form_names[FORMS] = {"answer",        "answer_safety", "answer_stop",
                                              "answer_waits",  "answer_link",   "answer_talk",
                                              "answer_unknown"};
static const char *const channels[] = {"email", "text", "page"};
#define CHANNELS TL_COUNT(channels)
/* Flags that the view takes from the facts as they are. */
static const char *const parts[] = {
    "consumer",          "collector", "third_party",  "who",
    "balance",           "pay",       "plan",         "promise",
    "says_paid",         "confirm",   "payment_sent", "arranged",
    "update_contact",    "language",  "help",         "disputed",
    "creditor_asked",    "held",      "stopped",      "autopay_stopped",
    "autopay_in_flight", "hardship",  "contact_limit"};
#define PARTS TL_COUNT(parts)
static const char *const periods[] = {"settles", "weekly", "biweekly", "monthly"};
static const char *const automated[TL_LANGUAGES] = {"This is an automated answer.",
                                                    "Esta es una respuesta automática."};

struct tl_answer_forms {
    struct tl_loaded form[TL_LANGUAGES][FORMS];
};

const char *tl_answer_automated(enum tl_language language)
{
    return automated[language];
}

/* FORMS if there is none.  Accepts NULL. */
static enum form form_named(const char *name)
{
    enum form form = ANSWER;

    while (form < FORMS && (name == NULL || strcmp(name, form_names[form]) != 0))
        form++;
    return form;
}

/* ---- the view ---- */

struct answer_filler {
    const struct tl_answer_occasion *o;
    enum form form;
    enum tl_language language;
    struct tl_portal_ways portal;
    struct tl_json *view;
};

static bool is_by(const struct answer_filler *f, const char *channel)
{
    const char *own = tl_fact_text(f->o->facts, "channel");

    return own != NULL && strcmp(own, channel) == 0;
}

static struct tl_json *day_of(const struct answer_filler *f, const struct tl_json *from,
                              const char *key)
{
    const char *date = tl_fact_text(from, key);
    char words[TL_DATE_WORDS];

    return date != NULL && tl_date_words(words, date, f->language, false) ? tl_json_str(words)
                                                                          : NULL;
}

static struct tl_json *money_of(const struct tl_json *from, const char *key,
                                const struct tl_json *priced)
{
    char text[TL_MONEY_TEXT + 1u] = "$";
    int64_t currency = 0;
    int64_t minor;

    (void)tl_json_number(tl_json_get(priced, "currency"), &currency);
    if (!tl_json_number(tl_json_get(from, key), &minor))
        return NULL;
    (void)tl_money_text(text + 1, minor, currency,
                        currency == 840 ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    return tl_json_str(text + (currency != 840));
}

static struct tl_json *offer_view(const struct answer_filler *f, const struct tl_json *offer,
                                  const struct tl_json *debt)
{
    struct tl_json *view = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(periods); i++)
        tl_json_set_bool(view, periods[i], tl_json_get_bool(offer, periods[i]));
    TL_SET(view, TL_SHARED("parts", offer), TL_TREE("part", money_of(offer, "part_minor", debt)),
           TL_TREE("last", money_of(offer, "last_minor", debt)),
           TL_TREE("total", money_of(offer, "total_minor", debt)),
           TL_TREE("first_on", day_of(f, offer, "first_on")));
    return view;
}

static struct tl_json *debt_view(const struct answer_filler *f, const struct tl_json *debt)
{
    const struct tl_json *offers = tl_json_get(debt, "offers");
    struct tl_json *view =
        TL_OBJECT(TL_TREE("number", tl_figures_number(tl_fact_text(debt, "number"),
                                                      tl_json_get_bool(debt, "consumer"))),
                  TL_TREE("creditor", tl_typed_line(tl_fact_text(debt, "creditor"))),
                  TL_TREE("owed", money_of(debt, "owed_minor", debt)),
                  TL_TREE("covered", money_of(debt, "covered_minor", debt)),
                  TL_TREE("owed_on", day_of(f, debt, "owed_on")));
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (offer, offers)
        tl_json_add(list, offer_view(f, offer, debt));
    tl_json_set_bool(view, "has_offers", tl_json_count(offers) > 0);
    tl_json_set(view, "offers", list);
    return view;
}

/* Whoever holds the mailbox has not given the second fact, so only the page gets the debts. */
static void set_parts(const struct answer_filler *f)
{
    const struct tl_json *facts = f->o->facts;
    const struct tl_json *debts = is_by(f, "page") ? tl_json_get(facts, "debts") : NULL;
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < PARTS; i++)
        tl_json_set_bool(f->view, parts[i], tl_json_get_bool(facts, parts[i]));
    TL_EACH_ITEM (debt, debts)
        tl_json_add(list, debt_view(f, debt));
    TL_SET(f->view, TL_TREE("debts", list), TL_TREE("received_on", day_of(f, facts, "received_on")),
           TL_TREE("answer_by", day_of(f, facts, "answer_by")),
           TL_TREE("promise_day", day_of(f, facts, "day")),
           TL_TREE("promised_on", day_of(f, facts, "promised_on")),
           TL_TREE("promise_amount", money_of(facts, "amount_minor", facts)),
           TL_TREE("pay_url", tl_typed_line(tl_fact_text(facts, "pay_url"))),
           TL_SHARED("pause_days", facts));
}

/* ---- a conversation ---- */

static const char *const talk_parts[] = {
    "consumer",    "third_party", "ask_account", "ask_amount", "ask_period",  "ask_day",
    "ask_purpose", "ask_change",  "offer",       "read_back",  "agree",       "sign_in",
    "propose",     "drop",        "withdraw",    "stands",     "changed",     "replaces",
    "ended",       "plan",        "promise",     "settles",    "weekly",      "biweekly",
    "monthly",     "autopay",     "hardship",    "pay",        "balance",     "purpose",
    "history",     "cost",        "writing",     "miss",       "semimonthly", "down_payment",
    "lowest",      "several"};
#define TALK_PARTS TL_COUNT(talk_parts)

static struct tl_json *talk_debt_view(const struct answer_filler *f, const struct tl_json *debt)
{
    const struct tl_json *payments = tl_json_get(debt, "payments");
    struct tl_json *view =
        TL_OBJECT(TL_TREE("number", tl_figures_number(tl_fact_text(debt, "number"), true)),
                  TL_TREE("creditor", tl_typed_line(tl_fact_text(debt, "creditor"))),
                  TL_TREE("description", tl_typed_line(tl_fact_text(debt, "description"))),
                  TL_TREE("due_on", day_of(f, debt, "due_on")));
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (payment, payments) {
        struct tl_json *line = TL_OBJECT(TL_TREE("day", day_of(f, payment, "day")));

        tl_json_set(line, "amount", money_of(payment, "amount_minor", debt));
        tl_json_set_bool(line, "returned", tl_json_get_bool(payment, "returned"));
        tl_json_add(list, line);
    }
    tl_json_set_bool(view, "has_payments", tl_json_count(list) > 0);
    tl_json_set(view, "payments", list);
    return view;
}

static void set_talk(const struct answer_filler *f)
{
    const struct tl_json *facts = f->o->facts;
    const struct tl_json *debts = is_by(f, "page") ? tl_json_get(facts, "debts") : NULL;
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < TALK_PARTS; i++)
        tl_json_set_bool(f->view, talk_parts[i], tl_json_get_bool(facts, talk_parts[i]));
    TL_EACH_ITEM (debt, debts)
        tl_json_add(list, talk_debt_view(f, debt));
    TL_SET(f->view, TL_TREE("debts", list),
           TL_TREE("amount", money_of(facts, "amount_minor", facts)),
           TL_TREE("last", money_of(facts, "last_minor", facts)),
           TL_TREE("owed", money_of(facts, "owed_minor", facts)),
           TL_TREE("covered", money_of(facts, "covered_minor", facts)),
           TL_TREE("settle", money_of(facts, "settle_minor", facts)),
           TL_TREE("least", money_of(facts, "least_minor", facts)), TL_SHARED("parts", facts),
           TL_TREE("day", day_of(f, facts, "day")),
           TL_TREE("down", money_of(facts, "down_minor", facts)),
           TL_TREE("then", day_of(f, facts, "then")), TL_SHARED("early_day", facts),
           TL_SHARED("late_day", facts), TL_TREE("until", day_of(f, facts, "until")),
           TL_TREE("answer_by", day_of(f, facts, "answer_by")),
           TL_TREE("pay_url", tl_typed_line(tl_fact_text(facts, "pay_url"))));
}

static void set_statements(const struct answer_filler *f)
{
    const struct tl_occasion o = {.ways = f->o->ways,
                                  .portal = f->portal,
                                  .language = f->language,
                                  .medium = is_by(f, "text") ? TL_BY_TEXT : TL_BY_EMAIL};

    if (tl_json_get_bool(f->o->facts, "collector") && !tl_json_get_bool(f->o->facts, "disclosed"))
        tl_json_set(f->view, "collector_statement",
                    tl_phrase(tl_phrases[f->language].collector_short,
                              tl_fact_text(tl_json_get(f->view, "sender"), "name"), ""));
    if (is_by(f, "page"))
        return;
    tl_json_set(f->view, "opt_out", tl_view_opt_out(&o));
    tl_json_set_filled(f->view, "link", f->portal.link);
}

static bool is_bare(enum form form)
{
    return form == SAFETY || form == STOP || form == UNKNOWN;
}

static void fill(struct answer_filler *f)
{
    f->view = TL_OBJECT(TL_TREE("sender", tl_view_sender(f->o->sender)));
    /* The page says it above each answer. */
    tl_json_set_str(f->view, "automated", is_by(f, "page") ? "" : automated[f->language]);
    for (size_t i = 0; i < CHANNELS; i++)
        tl_json_set_bool(f->view, channels[i], is_by(f, channels[i]));
    if (!is_bare(f->form))
        set_statements(f);
    if (f->form == ANSWER)
        set_parts(f);
    if (f->form == TALK)
        set_talk(f);
}

/* ---- what it must say ---- */

static const char *lacking(const struct answer_filler *f, const char *line)
{
    static const char *const needed[] = {
        "automated",      "collector_statement", "opt_out", "link", "answer_by",
        "promise_amount", "promise_day",         "amount",  "day"};
    char day[16];

    for (size_t i = 0; i < TL_COUNT(needed); i++) {
        const char *value = tl_fact_text(f->view, needed[i]);

        if (value != NULL && strstr(line, value) == NULL)
            return needed[i];
    }
    /* A template that knows only simple plans would read other terms back than are recorded. */
    if (tl_json_get_bool(f->view, "down_payment") && tl_fact_text(f->view, "down") != NULL &&
        strstr(line, tl_fact_text(f->view, "down")) == NULL)
        return "down";
    TL_FORMAT(day, " %d", (int)tl_json_get_int(f->view, "late_day"));
    return tl_json_get_bool(f->view, "semimonthly") && strstr(line, day) == NULL ? "late_day"
                                                                                 : NULL;
}

/* The sender's name may have any word in it. */
static const char *forbidden(const struct answer_filler *f, char *line)
{
    const char *name = tl_fact_text(tl_json_get(f->view, "sender"), "name");

    for (char *at = name != NULL ? strstr(line, name) : NULL; at != NULL; at = strstr(at + 1, name))
        (void)memset(at, ' ', strlen(name));
    return strstr(line, "STOP") != NULL ? "STOP" : tl_word_of_debt(line);
}

static enum tl_status check(const struct answer_filler *f, const struct tl_composed *words,
                            const char *file, struct tl_why *why)
{
    struct tl_draft all = {0};
    const char *name;
    const char *word;
    bool helps;

    tl_draft_add(&all, words->text);
    name = lacking(f, tl_one_line(all.text));
    helps =
        f->form != SAFETY || (strstr(all.text, "988") != NULL && strstr(all.text, "911") != NULL);
    all.len = is_bare(f->form) ? strlen(all.text) : 0;
    tl_draft_add(&all, " ");
    if (words->subject != NULL &&
        (is_bare(f->form) || tl_json_get_bool(f->o->facts, "collector")) &&
        tl_fact_text(f->o->facts, "subject") == NULL)
        tl_draft_add(&all, words->subject);
    word = forbidden(f, all.text);
    tl_mem_free(all.text);
    if (name != NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" must print {{%s}}", file, name);
    if (!helps)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" must give the numbers 988 and 911", file);
    if (word != NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" must not say \"%s\"%s", file, word,
                          is_bare(f->form) ? "" : " in its subject");
    if (is_by(f, "email") && (words->subject == NULL || words->subject[0] == '\0'))
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" needs a line that begins with @subject",
                          file);
    return TL_OK;
}

static void take_words(struct tl_composed *out, const struct answer_filler *f,
                       const struct tl_markup *markup)
{
    const char *subject = tl_fact_text(f->o->facts, "subject");
    const char *stop_url = f->o->ways.url != NULL ? f->o->ways.url : f->portal.stop;

    out->text = tl_blocks_plain(markup->blocks);
    if (is_by(f, "text"))
        (void)tl_one_line(out->text);
    if (!is_by(f, "email"))
        return;
    out->subject = tl_text_copy(subject != NULL ? subject : markup->subject);
    out->stop_url = stop_url[0] != '\0' && !is_bare(f->form) ? tl_text_copy(stop_url) : NULL;
}

enum tl_status tl_answer_compose(const struct tl_answer_forms *forms,
                                 const struct tl_answer_occasion *occasion, struct tl_composed *out,
                                 struct tl_why *why)
{
    const char *language = tl_fact_text(occasion->facts, "in");
    struct answer_filler f = {.o = occasion,
                              .form = form_named(tl_fact_text(occasion->facts, "form"))};
    const struct tl_loaded *loaded;
    struct tl_markup markup;
    enum tl_status status;

    language = language != NULL ? language : occasion->sender->language;
    f.language = language != NULL && strcmp(language, "es") == 0 ? TL_SPANISH : TL_ENGLISH;
    *out = (struct tl_composed){.language = tl_language_codes[f.language]};
    if (f.form == FORMS)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "no template serves that answer");
    loaded = &forms->form[f.language][f.form];
    tl_portal_ways_make(&f.portal, occasion->sender->portal, occasion->ways.secret);
    fill(&f);
    status =
        tl_markup_render(&markup,
                         &(struct tl_markup_request){
                             .template = loaded->template, .file = loaded->file, .view = f.view},
                         why);
    if (status == TL_OK && !is_bare(f.form))
        status = tl_state_blocks_add(
            &markup,
            &(struct tl_occasion){.facts = occasion->facts,
                                  .sender = occasion->sender,
                                  .language = f.language,
                                  .medium = is_by(&f, "text") ? TL_BY_TEXT : TL_BY_EMAIL},
            why);
    if (status == TL_OK) {
        tl_figures_add_growth(
            &markup, occasion->facts, f.language,
            (const char *const[]){
                tl_fact_text(f.form == TALK ? f.view : tl_json_at(tl_json_get(f.view, "debts"), 0),
                             "owed"),
                NULL});
        take_words(out, &f, &markup);
        status = check(&f, out, loaded->file, why);
    }
    tl_markup_free(&markup);
    tl_json_free(f.view);
    if (status != TL_OK)
        tl_composed_free(out);
    return status;
}

/* ---- loading ---- */

/* A sample that has everything, so that its view is also the shape. */
static struct tl_json *sample(enum form form, size_t language, const char *channel, bool full)
{
    static const char text[] =
        "{\"received_on\": \"2026-03-02\", \"answer_by\": \"2026-03-03\", \"day\": \"2026-03-06\","
        " \"promised_on\": \"2026-03-06\", \"pay_url\": \"https://example.com/checkout\","
        " \"amount_minor\": 4000, \"currency\": 840, \"pause_days\": 30, \"debts\": [{\"number\":"
        " \"10417\", \"creditor\": \"Maple Supply Co.\", \"currency\": 840, \"owed_minor\": 128450,"
        " \"covered_minor\": 1000, \"owed_on\": \"2026-03-02\","
        " \"offers\": [{\"monthly\": true, \"parts\": 3,"
        " \"part_minor\": 42817, \"last_minor\": 42816, \"total_minor\": 128450, \"first_on\":"
        " \"2026-03-16\"}], \"description\": \"Shelving\", \"due_on\": \"2026-01-30\","
        " \"payments\": [{\"day\": \"2026-02-02\", \"amount_minor\": 2500}]}], \"parts\": 33,"
        " \"down_minor\": 9000, \"then\": \"2026-04-06\", \"early_day\": 1, \"late_day\": 15,"
        " \"last_minor\": 450, \"owed_minor\": 128450, \"covered_minor\": 1000,"
        " \"least_minor\": 2500, \"settle_minor\": 96000, \"until\": \"2026-04-01\"}";
    struct tl_json *facts = full ? tl_json_try(tl_bytes_str(text)) : tl_json_object();

    TL_CHECK(facts != NULL);
    TL_SET(facts, TL_STR("form", form_names[form]), TL_STR("in", tl_language_codes[language]),
           TL_STR("channel", channel));
    for (size_t i = 0; i < PARTS; i++)
        tl_json_set_bool(facts, parts[i], full || strcmp(parts[i], "collector") == 0);
    /* The read-back alone, so that the sample shows whether it has the terms. */
    for (size_t i = 0; form == TALK && i < TALK_PARTS; i++)
        tl_json_set_bool(facts, talk_parts[i],
                         full && strstr(" read_back plan monthly ", talk_parts[i]) != NULL);
    return facts;
}

static const struct tl_sender any_sender = {.name = "Northfield Services",
                                            .address = "PO Box 120",
                                            .phone = "(937) 555-0142",
                                            .email = "accounts@example.com",
                                            .hours = "Mon-Fri",
                                            .contact = "Robin Ellis",
                                            .pay = "By check",
                                            .portal = "https://pay.example.com"};

struct tl_json *tl_answer_shape(const char *name)
{
    const enum form form = form_named(name);
    struct tl_json *facts = sample(form, TL_ENGLISH, "page", true);
    struct answer_filler f = {
        .o = &(struct tl_answer_occasion){.sender = &any_sender, .facts = facts}, .form = form};

    fill(&f);
    if (!is_bare(form)) {
        tl_json_set_str(f.view, "link", "");
        tl_json_set_str(f.view, "opt_out", "");
    }
    tl_json_free(facts);
    return f.view;
}

static enum tl_status try_form(const struct tl_answer_forms *forms, struct tl_sender sender,
                               enum form form, size_t language, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    sender.portal = any_sender.portal;
    for (size_t i = 0; i < 2u * (form == WAITS      ? 1u
                                 : form == NEW_LINK ? 2u
                                                    : CHANNELS) &&
                       status == TL_OK;
         i++) {
        struct tl_json *facts = sample(form, language, channels[i / 2u], i % 2u == 0);
        struct tl_composed words;

        status = tl_answer_compose(
            forms, &(struct tl_answer_occasion){.sender = &sender, .facts = facts}, &words, why);
        status = tl_why_wrap(why, status, "in a sample answer by %s", channels[i / 2u]);
        tl_composed_free(&words);
        tl_json_free(facts);
    }
    return status;
}

enum tl_status tl_answer_forms_open(struct tl_answer_forms **out, struct tl_wording_files *files,
                                    const struct tl_sender *sender, struct tl_why *why)
{
    struct tl_answer_forms *forms = tl_mem_new(1, sizeof *forms);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < (size_t)TL_LANGUAGES * FORMS && status == TL_OK; i++) {
        const enum form form = (enum form)(i % FORMS);

        status = tl_shelf_load(&forms->form[i / FORMS][form],
                               (struct tl_shelf){files, tl_language_codes[i / FORMS]},
                               form_names[form], tl_answer_shape(form_names[form]), why);
        if (status == TL_OK && files->count > 0)
            status = try_form(forms, *sender, form, i / FORMS, why);
    }
    if (status == TL_OK)
        *out = forms;
    else
        tl_answer_forms_close(forms);
    return status;
}

void tl_answer_forms_close(struct tl_answer_forms *forms)
{
    for (size_t i = 0; forms != NULL && i < (size_t)TL_LANGUAGES * FORMS; i++)
        tl_shelf_unload(&forms->form[i / FORMS][i % FORMS]);
    tl_mem_free(forms);
}

enum tl_status tl_answer_compose_alone(const struct tl_json *texts, const struct tl_sender *sender,
                                       const struct tl_json *facts, struct tl_composed *out,
                                       struct tl_why *why)
{
    struct tl_wording_files files = {0};
    struct tl_answer_forms *forms = NULL;
    enum tl_status status = texts != NULL ? tl_wording_files_take(&files, texts, why) : TL_OK;

    if (status == TL_OK)
        status = tl_answer_forms_open(&forms, &files, sender, why);
    if (status == TL_OK)
        status = tl_answer_compose(
            forms, &(struct tl_answer_occasion){.sender = sender, .facts = facts}, out, why);
    tl_answer_forms_close(forms);
    tl_wording_files_free(&files);
    return status;
}
