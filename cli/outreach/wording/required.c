
#include "phrases.h"
#include "private.h"

#include "base/among.h"
#include "base/mem.h"

struct required_check {
    const struct tl_json *view;
    const char *words;
    const char *tag; /* of the first thing that is missing */
};

static const char *const itemization[] = {"itemized_on", "itemized", "interest",
                                          "fees",        "paid",     "credits"};

const char *tl_required_what(const char *tag)
{
    static const char *const whats[][2] = {
        {"url", "the link to the portal"},
        {"opt_out", "the way to opt out"},
        {"collector_statement", "the debt collector statement"},
        {"time_barred_disclosure", "the disclosure for a time-barred debt"},
        {"creditor_id", "the SEPA creditor id"},
        {"mandate", "the SEPA mandate reference"},
        {"pay_by", "the date of payment"},
        {"sender.name", "the sender's name"},
        {"sender.phone_spoken", "the sender's phone number"},
        {"sender.contact", "a person to ask for"},
        {"#payments", "an agreed payment"},
        {"#authorization", "the words of the authorization"},
        {"#copy", "the copy of the notice"},
        {"#rights", "the consumer's validation rights"},
        {"number", "the account number"},
        {"original_creditor", "the creditor on the itemization date"}};
    const struct tl_bytes name = tl_bytes(tag, strcspn(tag, "}"));

    for (size_t i = 0; i < TL_COUNT(whats); i++)
        if (tl_bytes_eq(name, tl_bytes_str(whats[i][0])))
            return whats[i][1];
    if (TL_IS_AMONG(name, itemization))
        return "a part of the itemization";
    return "the amount"; /* each form has its own name for it */
}

/* The value as a template prints it, on one line. */
static char *printed(const char *value)
{
    struct tl_draft marked = {0};
    struct tl_draft words = {0};
    struct tl_json *spans;

    tl_spans_write(&marked, tl_bytes_str(value), true);
    spans = tl_spans_read(tl_bytes(marked.text, marked.len));
    tl_spans_plain(&words, spans);
    tl_json_free(spans);
    tl_mem_free(marked.text);
    return tl_one_line(words.text);
}

static void need_value(struct required_check *c, const char *value, const char *tag)
{
    char *wanted;

    if (value == NULL || c->tag != NULL || strstr(c->words, value) != NULL)
        return;
    wanted = printed(value);
    if (strstr(c->words, wanted) == NULL)
        c->tag = tag;
    tl_mem_free(wanted);
}

static void need(struct required_check *c, const char *name)
{
    need_value(c, tl_fact_text(c->view, name), name);
}

static void need_amount(struct required_check *c, const struct tl_occasion *o)
{
    const char *name = tl_forms[o->form].amount;
    const char *lines = tl_fact_text(c->view, "total_lines");

    if (name == NULL || (o->collector && o->medium == TL_BY_TEXT))
        return;
    if (strcmp(name, "total") != 0) {
        need(c, name);
        return;
    }
    while (lines != NULL && *lines != '\0') { /* one for each currency */
        const size_t len = strcspn(lines, "\n");
        char *line = tl_mem_copy(lines, len);

        need_value(c, line, "total");
        tl_mem_free(line);
        lines += len + (lines[len] == '\n');
    }
}

/* 12 CFR 1006.34(c)(2) and (3).  The form has both names and addresses. */
static void need_validation(struct required_check *c)
{
    const struct tl_json *rights = tl_json_get(c->view, "rights");

    need(c, "number");
    need(c, "original_creditor");
    for (size_t i = 0; i < TL_COUNT(itemization); i++)
        need(c, itemization[i]);
    TL_EACH_ITEM (right, rights)
        need_value(c, tl_json_chars(right), "#rights}} {{.}} {{/rights");
}

/* The copy of 12 CFR 1005.10(b), and the terms of 23 NYCRR 1.5. */
static void need_terms(struct required_check *c)
{
    const struct tl_json *payments = tl_json_get(c->view, "payments");
    const struct tl_json *words = tl_json_get(c->view, "authorization");

    TL_EACH_ITEM (payment, payments) {
        static const char tag[] = "#payments}} {{due_on}} {{amount}} {{/payments";

        need_value(c, tl_fact_text(payment, "due_on"), tag);
        need_value(c, tl_fact_text(payment, "amount"), tag);
    }
    TL_EACH_ITEM (word, words)
        need_value(c, tl_json_chars(word), "#authorization}} {{.}} {{/authorization");
}

/* 47 CFR 64.1200(b) and 12 CFR 1006.2(j)(1). */
static void need_caller(struct required_check *c, const struct tl_occasion *o)
{
    const struct tl_json *sender = tl_json_get(c->view, "sender");

    need_value(c, tl_fact_text(sender, "phone_spoken"), "sender.phone_spoken");
    if (o->collector)
        need_value(c, tl_fact_text(sender, "contact"), "sender.contact");
}

enum tl_status tl_required_words(const struct tl_finished *message, const char *words,
                                 struct tl_why *why)
{
    const struct tl_occasion *o = message->o;
    char *line = tl_one_line(tl_mem_copy(words, strlen(words)));
    struct required_check c = {.view = message->view, .words = line};

    need(&c, "opt_out");
    need(&c, "collector_statement");
    need(&c, "time_barred_disclosure");
    need(&c, "creditor_id");
    need(&c, "mandate");
    need_amount(&c, o);
    need_terms(&c);
    if (tl_forms[o->form].deadline)
        need(&c, "pay_by");
    if (o->medium == TL_BY_TEXT || o->medium == TL_BY_VOICE)
        need_value(&c, tl_fact_text(tl_json_get(c.view, "sender"), "name"), "sender.name");
    if (o->medium == TL_BY_VOICE)
        need_caller(&c, o);
    if (o->form == TL_FORM_VALIDATION_COPY)
        need_value(&c, tl_json_chars(tl_json_at(tl_json_get(c.view, "copy"), 0)),
                   "#copy}} {{.}} {{/copy");
    if (o->form == TL_FORM_VALIDATION)
        need_validation(&c);
    tl_mem_free(line);
    if (c.tag == NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_ENCODING, TL_FAULT_OMITS,
                        "\"%s\" leaves out %s; it or a part that it includes must print {{%s}}",
                        message->file, tl_required_what(c.tag), c.tag);
}

enum tl_status tl_required_form(const struct tl_finished *message, const struct tl_json *blocks,
                                struct tl_why *why)
{
    struct tl_json *front = tl_json_array();
    enum tl_status status;
    size_t at = 0;
    char *words;

    while (at < tl_json_count(blocks) && !tl_block_is(tl_json_at(blocks, at), "tear_off"))
        tl_json_add(front, tl_json_keep(tl_json_at(blocks, at++)));
    words = tl_blocks_plain(front);
    status = tl_required_words(message, words, why);
    tl_mem_free(words);
    tl_json_free(front);
    if (status != TL_OK || at < tl_json_count(blocks))
        return status;
    return tl_why_set(why, TL_ERR_ENCODING,
                      "\"%s\" leaves out the consumer's response form; add the line @form",
                      message->file);
}

static void blank_out(char *words, const char *name)
{
    for (char *at = name != NULL ? strstr(words, name) : NULL; at != NULL;
         at = strstr(at + 1, name))
        (void)memset(at, ' ', strlen(name));
}

enum tl_status tl_required_discretion(const struct tl_finished *message, const char *words,
                                      struct tl_why *why)
{
    const struct tl_json *sender = tl_json_get(message->view, "sender");
    const char *name = tl_fact_text(sender, "name");
    char *rest = tl_mem_copy(words, strlen(words));
    const char *word;

    /* Owens and Payne are only names. */
    if (!message->o->collector || !tl_name_reveals_collector(name))
        blank_out(rest, name);
    blank_out(rest, tl_fact_text(sender, "contact"));
    word = tl_word_of_debt(rest);
    tl_mem_free(rest);
    if (word == NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_ENCODING, TL_FAULT_REVEALS,
                        "\"%s\" reveals a debt with \"%s\", and other people may see or hear it",
                        message->file, word);
}
