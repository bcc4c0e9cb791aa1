/* Composes a message, and makes its page printable. */
#include "office.h"

#include "paper/respelling.h"

static enum tl_status compose(const struct tl_office *office, const struct tl_outbound *message,
                              struct tl_composed *out, struct tl_why *why)
{
    const struct tl_email_settings *email = &office->settings.email;
    const char *blank =
        email->unsubscribe_url != NULL ? strstr(email->unsubscribe_url, "{id}") : NULL;
    struct tl_opt_out_ways ways = {.address =
                                       email->reply_to != NULL ? email->reply_to : email->from,
                                   .secret = message->secret};
    TL_EMPTY_TEXT(url);

    if (blank != NULL) {
        tl_text_set(&url, "%.*s%s%s", (int)(blank - email->unsubscribe_url), email->unsubscribe_url,
                    message->id, blank + strlen("{id}"));
        ways.url = url;
    }
    return tl_compose(office->wording, message->facts, &ways, out, why);
}

enum tl_status tl_office_compose(struct tl_office *office, const struct tl_outbound *message,
                                 struct tl_why *why)
{
    tl_composed_free(&office->composed);
    office->composed = (struct tl_composed){.language = NULL};
    office->note[0] = '\0';
    return compose(office, message, &office->composed, why);
}

/* ---- what cannot be printed ---- */

void tl_office_note(struct tl_office *office, const char *note)
{
    const size_t len = strlen(office->note);

    if (strstr(office->note, note) == NULL)
        tl_shorten_more(office->note, sizeof office->note, "%s%s", len > 0 ? "; " : "", note);
}

enum tl_status tl_office_make_printable(struct tl_office *office, const struct tl_outbound *message,
                                        struct tl_why *why)
{
    struct tl_outbound respelled = *message;
    struct tl_composed words = {.language = NULL};
    struct tl_json *facts;
    enum tl_status status = tl_pdf_maker_check(office->maker, office->composed.page, why);

    respelled.facts = facts =
        status == TL_ERR_ENCODING ? tl_facts_respell(office->maker, message->facts) : NULL;
    if (facts == NULL)
        return status;
    status = compose(office, &respelled, &words, why);
    if (status == TL_OK)
        status = tl_pdf_maker_check(office->maker, words.page, why);
    if (status == TL_OK) {
        tl_json_free(office->composed.page);
        office->composed.page = tl_json_keep(words.page);
        tl_office_note(office, "characters that no installed font has were replaced in the PDF");
    }
    tl_composed_free(&words);
    tl_json_free(facts);
    return status;
}

enum tl_status tl_office_print(struct tl_office *office, const struct tl_outbound *message,
                               struct tl_bytes *out, struct tl_why *why)
{
    struct tl_why first = {0};
    enum tl_status status;

    if (tl_pdf_make(office->maker, office->composed.page, out, &first) == TL_OK)
        return TL_OK;
    status = tl_office_make_printable(office, message, why);
    return status == TL_OK ? tl_pdf_make(office->maker, office->composed.page, out, why) : status;
}
