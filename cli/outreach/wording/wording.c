/* Loads the templates, and tries a user's with sample facts. */
#include "private.h"

#include "reply_text.h"
#include "samples.h"

#include "base/mem.h"

static enum tl_status load_all(struct tl_wording *w, struct tl_wording_files *files,
                               struct tl_why *why)
{
    enum tl_status status =
        tl_shelf_load(&w->html, (struct tl_shelf){files, NULL}, "email", tl_html_shape(), why);

    for (size_t language = 0; language < TL_LANGUAGES; language++)
        for (size_t form = 0; form < TL_FORMS && status == TL_OK; form++)
            status = tl_shelf_load(
                &w->form[language][form], (struct tl_shelf){files, tl_language_codes[language]},
                tl_forms[form].file, tl_view_shape(tl_forms[form].discreet), why);
    for (size_t language = 0; language < TL_LANGUAGES && status == TL_OK; language++)
        status = tl_shelf_load(&w->online[language],
                               (struct tl_shelf){files, tl_language_codes[language]}, "online",
                               tl_view_shape(false), why);
    if (status == TL_OK)
        status = tl_answer_forms_open(&w->answers, files, w->sender, why);
    if (status == TL_OK)
        status = tl_reply_texts_check(files, why);
    return status == TL_OK ? tl_wording_files_all_used(files, why) : status;
}

static enum tl_status try_sample(const struct tl_wording *w, const struct tl_sample *sample,
                                 struct tl_why *why)
{
    struct tl_json *facts = tl_sample_facts(sample);
    struct tl_wording stand_in = *w;
    struct tl_sender sender = tl_sample_sender;
    struct tl_composed composed;
    enum tl_status status = tl_compose(w, facts, NULL, &composed, why);

    /* This sender cannot send such a message yet, but its template must be right all the same. */
    if (status == TL_ERR_USAGE) {
        sender.portal = w->sender->portal;
        stand_in.sender = &sender;
        if (why != NULL)
            *why = (struct tl_why){0};
        status = tl_compose(&stand_in, facts, NULL, &composed, why);
    }
    if (status == TL_OK)
        tl_composed_free(&composed);
    tl_json_free(facts);
    return status;
}

static enum tl_status try_samples(const struct tl_wording *w, struct tl_why *why)
{
    static const char *const parties[2][2] = {
        {"a creditor to a business", "an agency to a business"},
        {"a creditor to a consumer", "a collector"}};
    struct tl_sample s;

    for (size_t at = 0; tl_sample_at(&at, &s);) {
        const enum tl_status status = try_sample(w, &s, why);

        if (status != TL_OK)
            return tl_why_wrap(why, status, "in a sample %s from %s",
                               s.medium == TL_BY_VOICE ? "call" : tl_medium_names[s.medium],
                               parties[s.consumer][s.third_party]);
    }
    return TL_OK;
}

static enum tl_status check_sender(const struct tl_sender *sender, struct tl_why *why)
{
    struct tl_json *name = tl_typed_line(sender->name);
    const bool named = name != NULL;

    tl_json_free(name);
    if (!named)
        return tl_why_field(why, TL_ERR_USAGE, "name", "the sender has no name");
    if (sender->pay_url != NULL && strncmp(sender->pay_url, "https://", 8) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "pay_url",
                            "the sender's payment link must begin with https://");
    return TL_OK;
}

static enum tl_status open_from(struct tl_wording **out, const char *folder,
                                const struct tl_json *texts, const struct tl_sender *sender,
                                bool tries, struct tl_why *why)
{
    struct tl_wording *w = tl_mem_new(1, sizeof *w);
    struct tl_wording_files files = {0};
    enum tl_status status = check_sender(sender, why);

    w->sender = sender;
    if (status == TL_OK && folder != NULL)
        status = tl_wording_files_read(&files, folder, why);
    if (status == TL_OK && texts != NULL)
        status = tl_wording_files_take(&files, texts, why);
    if (status == TL_OK)
        status = load_all(w, &files, why);
    if (status == TL_OK && tries && files.count > 0) /* the tests try the shipped ones */
        status = try_samples(w, why);
    w->files = files;
    if (status == TL_OK)
        *out = w;
    else
        tl_wording_close(w);
    return status;
}

enum tl_status tl_wording_open(struct tl_wording **out, const char *folder,
                               const struct tl_sender *sender, struct tl_why *why)
{
    return open_from(out, folder, NULL, sender, true, why);
}

enum tl_status tl_wording_open_texts(struct tl_wording **out, const struct tl_json *texts,
                                     const struct tl_sender *sender, struct tl_why *why)
{
    return open_from(out, NULL, texts, sender, true, why);
}

enum tl_status tl_wording_open_copy(struct tl_wording **out, const struct tl_json *texts,
                                    const struct tl_sender *sender, struct tl_why *why)
{
    return open_from(out, NULL, texts, sender, false, why);
}

void tl_wording_close(struct tl_wording *wording)
{
    if (wording == NULL)
        return;
    for (size_t language = 0; language < TL_LANGUAGES; language++)
        for (size_t form = 0; form < TL_FORMS; form++)
            tl_shelf_unload(&wording->form[language][form]);
    for (size_t language = 0; language < TL_LANGUAGES; language++)
        tl_shelf_unload(&wording->online[language]);
    tl_shelf_unload(&wording->html);
    tl_answer_forms_close(wording->answers);
    tl_wording_files_free(&wording->files);
    tl_mem_free(wording);
}
