/* Writes one message for its channel, and checks it. */
#include "compose.h"

#include "phrases.h"
#include "private.h"

#include "base/mem.h"

/* One template, filled in. */
struct part {
    struct tl_occasion o;
    struct tl_json *view;
    struct tl_finished finished;
    struct tl_markup markup;
    char *text;
    char *own_text;
};

static void part_free(struct part *p)
{
    tl_json_free(p->view);
    tl_markup_free(&p->markup);
    tl_mem_free(p->text);
    tl_mem_free(p->own_text);
}

static const char *sender_name(const struct part *p)
{
    return tl_fact_text(tl_json_get(p->view, "sender"), "name");
}

static struct tl_json *add_choice(struct tl_json *choices, const char *text, const char *flag)
{
    struct tl_json *choice = TL_OBJECT(TL_STR("text", text));

    tl_json_set_flag(choice, flag, flag != NULL);
    tl_json_add(choices, choice);
    return choice;
}

/* 12 CFR 1006.34(c)(4) and (d)(3)(iii)(B). */
static struct tl_json *response_form(const struct part *p)
{
    const struct tl_phrases *phrases = &tl_phrases[p->o.language];
    struct tl_json *form = tl_json_object();
    struct tl_json *choices = tl_json_array();

    for (size_t i = 0; i < TL_PROMPTS; i++)
        (void)add_choice(choices, phrases->prompts[i], i > 0 && i < 4 ? "indent" : NULL);
    tl_json_set(
        add_choice(choices, phrases->enclosed, "blank"), "after",
        tl_phrase(phrases->payable, sender_name(p), tl_json_get_chars(p->view, "reference")));
    TL_SET(form, TL_STR("type", "tear_off"), TL_STR("heading", phrases->respond),
           TL_STR("hint", phrases->check), TL_TREE("choices", choices),
           TL_STR("reply_label", phrases->mail_to),
           TL_TREE("reply", tl_postal_sender(p->o.sender, true)),
           TL_TREE("from", tl_postal_recipient(p->o.facts)));
    return form;
}

static enum tl_status check_part(const struct part *p, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (tl_forms[p->o.form].discreet)
        status = tl_required_discretion(&p->finished, p->text, why);
    if (status != TL_OK || p->o.form == TL_FORM_COLLECTOR_SUBJECT)
        return status;
    return p->o.form == TL_FORM_VALIDATION ? tl_required_form(&p->finished, p->markup.blocks, why)
                                           : tl_required_words(&p->finished, p->text, why);
}

static enum tl_status render(struct tl_markup *out, const struct part *p,
                             const struct tl_loaded *loaded, struct tl_why *why)
{
    const bool qr = p->o.medium == TL_BY_LETTER && tl_occasion_has_link(&p->o);
    struct tl_json *form = p->o.form == TL_FORM_VALIDATION ? response_form(p) : NULL;
    const enum tl_status status =
        tl_markup_render(out,
                         &(struct tl_markup_request){.template = loaded->template,
                                                     .file = loaded->file,
                                                     .view = p->view,
                                                     .form = form,
                                                     .buttons = p->o.medium == TL_BY_EMAIL,
                                                     .qr = qr ? p->o.portal.link : NULL},
                         why);

    tl_json_free(form);
    return status;
}

static enum tl_status render_form(struct part *p, const struct tl_wording *w, struct tl_why *why)
{
    struct tl_loaded loaded = w->form[p->o.language][p->o.form];
    struct tl_template *variant;
    enum tl_status status = tl_variant_open(&variant, w, &p->o, why);

    if (variant != NULL)
        loaded.template = variant;
    if (status == TL_OK)
        status = render(&p->markup, p, &loaded, why);
    tl_template_close(variant);
    return status;
}

/* A member's templates may be older than its portal. */
static enum tl_status add_online(struct part *p, const struct tl_wording *w, struct tl_why *why)
{
    const struct tl_loaded *loaded = &w->online[p->o.language];
    const bool letter = p->o.medium == TL_BY_LETTER;
    struct tl_markup online;
    enum tl_status status;

    if (!tl_occasion_has_link(&p->o) || tl_online_is_in(p->markup.blocks, &p->o.portal, letter))
        return TL_OK;
    status = render(&online, p, loaded, why);
    if (status == TL_OK && !tl_online_is_in(online.blocks, &p->o.portal, letter))
        status = tl_why_set(why, TL_ERR_ENCODING,
                            "\"%s\" leaves out the way to the portal; it must have %s",
                            loaded->file, letter ? "@qr, {{portal}} and {{code}}" : "{{link}}");
    if (status == TL_OK)
        tl_online_insert(&p->markup, online.blocks);
    tl_markup_free(&online);
    return status;
}

static void add_own_words(struct part *p)
{
    const char *words = tl_fact_text(p->o.facts, "own_text");

    if ((p->o.medium != TL_BY_EMAIL && p->o.medium != TL_BY_LETTER) ||
        tl_forms[p->o.form].step == NULL)
        return;
    p->own_text = tl_own_words_of(&p->markup, p->view);
    if (words != NULL)
        tl_own_words_put(&p->markup, p->view, words, p->o.form != TL_FORM_OWN);
}

/* Fills a part that has its occasion.  Free it also after a failure. */
static enum tl_status write_part(struct part *p, const struct tl_wording *w, struct tl_why *why)
{
    const struct tl_loaded *loaded = &w->form[p->o.language][p->o.form];
    enum tl_status status = tl_view_make(&p->view, &p->o, why);

    if (status != TL_OK)
        return status;
    p->finished = (struct tl_finished){&p->o, p->view, loaded->file};
    status = render_form(p, w, why);
    if (status == TL_OK)
        status = add_online(p, w, why);
    if (status != TL_OK)
        return status;
    add_own_words(p);
    status = tl_figures_check_threat(&p->markup, &p->finished, why);
    if (status != TL_OK)
        return status;
    tl_figures_add_to_step(&p->markup, &p->finished);
    if (!tl_forms[p->o.form].discreet && p->o.medium != TL_BY_ATTACHMENT)
        status = tl_state_blocks_add(&p->markup, &p->o, why);
    p->text = tl_blocks_plain(p->markup.blocks);
    return status == TL_OK ? check_part(p, why) : status;
}

static char *take(char **text)
{
    char *taken = *text;

    *text = NULL;
    return taken;
}

/* ---- pages ---- */

static void set_head(struct tl_json *page, const struct part *p)
{
    TL_SET(page, TL_STR("language", tl_language_codes[p->o.language]),
           TL_TREE("contact", tl_json_keep(p->markup.contact)),
           TL_TREE("references", tl_json_keep(p->markup.references)));
}

static struct tl_json *page_of(const struct part *p)
{
    const bool window = p->o.medium == TL_BY_LETTER;
    struct tl_json *page = tl_json_object();

    set_head(page, p);
    tl_json_set_given(page, "title", p->markup.subject);
    tl_json_set_bool(page, "window", window);
    /* No list of words can tell whether a name suggests collection: 12 CFR 1006.22(f)(2). */
    tl_json_set(page, "sender", tl_postal_sender(p->o.sender, !(window && p->o.collector)));
    tl_json_set(page, "recipient", tl_postal_recipient(p->o.facts));
    if (tl_occasion_has_link(&p->o)) {
        tl_json_set_str(page, "link", p->o.portal.link);
        tl_json_set_str(page, "code", p->o.portal.code);
    }
    tl_json_set(page, "blocks", tl_json_keep(p->markup.blocks));
    return page;
}

/* 12 CFR 1006.34(e)(1)(i): a translated validation notice goes with the English one. */
static enum tl_status add_english(struct part *p, const struct tl_wording *w, struct tl_why *why)
{
    struct part english = {.o = p->o};
    enum tl_status status;

    english.o.language = TL_ENGLISH;
    status = write_part(&english, w, why);
    if (status == TL_OK) {
        struct tl_json *sheet = TL_OBJECT(TL_STR("type", "break"));

        set_head(sheet, &english);
        tl_json_add(p->markup.blocks, sheet);
        TL_EACH_ITEM (block, english.markup.blocks)
            tl_json_add(p->markup.blocks, tl_json_keep(block));
        tl_mem_free(p->text);
        p->text = tl_blocks_plain(p->markup.blocks);
    }
    part_free(&english);
    return status;
}

static enum tl_status finish_letter(struct tl_composed *out, struct part *p,
                                    const struct tl_wording *w, struct tl_why *why)
{
    const bool translated = p->o.form == TL_FORM_VALIDATION && p->o.language != TL_ENGLISH;
    const enum tl_status status = translated ? add_english(p, w, why) : TL_OK;

    if (status == TL_OK)
        out->page = page_of(p);
    return status;
}

/* ---- emails ---- */

/* A collector's subject has a template of its own, which gets no facts of the debt. */
static enum tl_status set_subject(struct tl_composed *out, struct part *p,
                                  const struct tl_wording *w, struct tl_why *why)
{
    struct part neutral = {.o = p->o};
    const char *file = p->finished.file;
    enum tl_status status = TL_OK;

    if (p->o.collector) {
        neutral.o.form = TL_FORM_COLLECTOR_SUBJECT;
        status = write_part(&neutral, w, why);
        file = neutral.finished.file;
    }
    out->subject = take(p->o.collector ? &neutral.text : &p->markup.subject);
    part_free(&neutral);
    if (status == TL_OK && (out->subject == NULL || tl_one_line(out->subject)[0] == '\0'))
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" gives the email no subject%s", file,
                          p->o.collector ? "" : "; add a line that begins with @subject");
    return status;
}

/* In an answer, a collector's usual subject takes the place of one that reveals the debt. */
static enum tl_status set_own_subject(struct tl_composed *out, const struct part *p,
                                      struct tl_why *why)
{
    const char *own = tl_fact_text(p->o.facts, "own_subject");
    struct tl_why cause = {0};

    if (own == NULL)
        return TL_OK;
    if (p->o.collector && tl_required_discretion(&p->finished, own, &cause) != TL_OK)
        return tl_json_get(p->o.facts, "thread") != NULL
                   ? TL_OK
                   : tl_why_field(why, TL_ERR_USAGE, "subject",
                                  "a collector's subject must not reveal a debt, because other "
                                  "people may see it");
    tl_mem_free(out->subject);
    out->subject = tl_one_line(tl_mem_copy(own, strlen(own)));
    return TL_OK;
}

static enum tl_status set_html(struct tl_composed *out, const struct part *p,
                               const struct tl_wording *w, struct tl_why *why)
{
    const struct tl_html_email email = {out->language,    out->subject,
                                        sender_name(p),   tl_occasion_stop_url(&p->o),
                                        p->markup.blocks, w->sender->brand};
    enum tl_status status = tl_html_render(w->html.template, &email, &out->html, why);
    char *words;

    if (status != TL_OK)
        return TL_ERR_ENCODING;
    words = tl_html_words(out->html);
    status = tl_required_words(&(struct tl_finished){&p->o, p->view, w->html.file}, words, why);
    tl_mem_free(words);
    if (status == TL_OK && tl_occasion_has_link(&p->o) &&
        strstr(out->html, p->o.portal.link) == NULL)
        return tl_why_field(why, TL_ERR_ENCODING, TL_FAULT_OMITS,
                            "\"%s\" leaves out the link to the portal; a button must print {{url}}",
                            w->html.file);
    return status;
}

static enum tl_status finish_email(struct tl_composed *out, struct part *p,
                                   const struct tl_wording *w, struct tl_why *why)
{
    const char *stop_url = tl_occasion_stop_url(&p->o);
    struct part statement = {.o = p->o};
    enum tl_status status = set_subject(out, p, w, why);

    statement.o.form = TL_FORM_STATEMENT;
    statement.o.medium = TL_BY_ATTACHMENT;
    if (stop_url != NULL)
        out->stop_url = tl_mem_copy(stop_url, strlen(stop_url));
    if (p->o.form == TL_FORM_OWN || p->o.form == TL_FORM_THANKS || tl_forms[p->o.form].alone)
        statement.o.facts = tl_json_get(p->o.facts, "statement");
    if (status == TL_OK)
        status = set_own_subject(out, p, why);
    if (status == TL_OK)
        status = set_html(out, p, w, why);
    if (statement.o.facts == NULL)
        return status;
    if (status == TL_OK)
        status = write_part(&statement, w, why);
    if (status == TL_OK)
        out->page = page_of(&statement);
    part_free(&statement);
    return status;
}

/* A machine may take any call, and one more word would make it a communication about the debt.  So
 * no template has a say. */
static void limit_call(struct part *p)
{
    const struct tl_json *sender = tl_json_get(p->view, "sender");

    tl_mem_free(p->text);
    p->text = tl_voicemail(p->o.language, sender_name(p), tl_json_get_str(sender, "contact"),
                           tl_json_get_str(sender, "phone_spoken"));
}

static enum tl_status compose_step(const struct tl_wording *wording, const struct tl_json *facts,
                                   const struct tl_opt_out_ways *ways, struct tl_composed *out,
                                   struct tl_why *why)
{
    struct part p = {.o = {.facts = facts, .sender = wording->sender}};
    enum tl_status status = tl_occasion_read(&p.o, why);

    *out = (struct tl_composed){.language = tl_language_codes[p.o.language]};
    if (ways != NULL)
        p.o.ways = *ways;
    tl_portal_ways_make(&p.o.portal, wording->sender->portal, p.o.ways.secret);
    if (status == TL_OK)
        status = tl_occasion_check_sender(&p.o, why);
    if (status == TL_OK)
        status = write_part(&p, wording, why);
    if (status == TL_OK && p.o.medium == TL_BY_VOICE && p.o.collector)
        limit_call(&p);
    if (status == TL_OK && p.o.medium == TL_BY_LETTER)
        status = finish_letter(out, &p, wording, why);
    else if (status == TL_OK && p.o.medium == TL_BY_EMAIL)
        status = finish_email(out, &p, wording, why);
    else if (status == TL_OK)
        (void)tl_one_line(p.text);
    out->text = take(&p.text);
    out->own_text = take(&p.own_text);
    part_free(&p);
    if (status != TL_OK)
        tl_composed_free(out);
    return status;
}

enum tl_status tl_compose(const struct tl_wording *wording, const struct tl_json *facts,
                          const struct tl_opt_out_ways *ways, struct tl_composed *out,
                          struct tl_why *why)
{
    struct tl_answer_occasion answer = {.sender = wording->sender, .facts = facts};

    if (tl_fact_text(facts, "form") == NULL)
        return compose_step(wording, facts, ways, out, why);
    if (ways != NULL)
        answer.ways = *ways;
    return tl_answer_compose(wording->answers, &answer, out, why);
}
