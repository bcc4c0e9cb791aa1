/* Gives a debtor on the phone a new code for the portal. */
#include "case.h"

#include "tl/debtor.h"

static const char *question_words(const char *question)
{
    return strcmp(question, "birth_date") == 0    ? "date of birth"
           : strcmp(question, "postal_code") == 0 ? "ZIP or postal code"
                                                  : "account number";
}

enum tl_status tl_case_give_code(const struct tl_open_case *c, struct tl_why *why)
{
    const struct tl_debtor_invite_request request = {
        .case_name.name = c->id,
        .debtor = (uint32_t)(tl_page_number(c->page, "debtor", 0) & UINT8_MAX),
        .revoke = tl_page_value(c->page, "revoke") != NULL};
    struct tl_sink *sink = tl_page_sink(c->page);
    const enum tl_status status = tl_debtor_invite(c->page->ws, &request, sink, why);

    if (status == TL_OK) {
        const struct tl_json *row = tl_sink_tree_value(sink);
        struct tl_json *until = tl_say_date(tl_json_get(row, "until_on"));

        tl_page_saw(c->page, c->id);
        tl_page_notice(c->page,
                       "Give the customer this code, which is shown only once.  It works until %s, "
                       "together with their %s",
                       tl_json_chars(until), question_words(tl_json_get_str(row, "question")));
        tl_page_secret(c->page, tl_json_get_str(row, "code"));
        tl_json_free(until);
    }
    return status;
}
