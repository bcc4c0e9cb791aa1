/* The command `send preview`. */
#include "office.h"

#include "paper/page.h"

#include "base/mem.h"
#include "result/emit.h"

#include "tl/basics.h"

static const struct tl_column head[] = {TL_COLUMN("channel", "by", WORD),
                                        TL_COLUMN("step", "what", WORD),
                                        TL_COLUMN("language", "language", WORD),
                                        TL_COLUMN("to", "to", TEXT, .personal = true),
                                        TL_COLUMN("subject", "subject", TEXT, .personal = true),
                                        TL_COLUMN_END};
static const struct tl_column body[] = {
    TL_COLUMN("text", "text", PROSE, .personal = true),
    TL_COLUMN("html", "HTML", TEXT, .in = TL_IN_JSON, .personal = true), TL_COLUMN_END};
static const struct tl_shape shape = {
    "send.preview", "Preview", {{.columns = head}, {.columns = body}}};

static enum tl_status read_way(const struct tl_call *call, struct tl_preview_request *request,
                               struct tl_why *why)
{
    const char *step = request->step != NULL ? request->step : "reminder";
    const char *word = tl_opt_value(&call->args, "by");

    if (word == NULL)
        word = strstr(step, "reminder") != NULL || strcmp(step, "plan_notice") == 0 ||
                       strcmp(step, "payment_failed") == 0
                   ? "email"
               : strcmp(step, "call") == 0 ? "voice"
                                           : "letter";
    request->way = tl_way_named(word);
    if (request->way < TL_ALL_WAYS && tl_ways[request->way].section != NULL)
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE,
                      "unknown channel '%s': use email, text, voice, push or letter",
                      TL_BRIEF(40, word));
}

static enum tl_status write_file(struct tl_office *office, const struct tl_outbound *message,
                                 const char *path, struct tl_why *why)
{
    const struct tl_composed *words = &office->composed;
    struct tl_bytes bytes = TL_BYTES_NONE;
    char *html = NULL;
    enum tl_status status = TL_OK;

    if (tl_ends_with(path, ".pdf") && words->page != NULL) {
        status = tl_office_print(office, message, &bytes, why);
    } else if (tl_ends_with(path, ".html") && words->html != NULL) {
        html = tl_brand_embed(&office->brand, words->html);
        bytes = tl_bytes_str(html);
    } else if (tl_ends_with(path, ".eml") && words->html != NULL &&
               office->settings.email.from != NULL) {
        status = tl_office_write_email(office, message, message->to, why);
        bytes = tl_bytes(office->email, office->email_len);
    } else {
        status = tl_why_set(why, TL_ERR_USAGE,
                            "a letter can be saved as .pdf; an email as .html, as .pdf for its "
                            "statement, or as .eml once email is set up");
    }
    if (status == TL_OK)
        status = tl_file_write(path, bytes, TL_FILE_SECRET, why);
    if (status == TL_OK && office->note[0] != '\0')
        tl_warning("%s", office->note);
    tl_mem_free(html);
    return status;
}

static enum tl_status show(const struct tl_composed *words, const struct tl_outbound *message,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *sections[] = {tl_json_object(), tl_json_object()};
    char *letter = message->way == TL_WAY_LETTERS ? tl_page_text(words->page) : NULL;

    TL_SET(sections[0], TL_SHARED("channel", message->facts), TL_SHARED("step", message->facts),
           TL_STR("language", words->language));
    if (message->to != NULL)
        tl_json_set_str(sections[0], "to", message->to);
    if (words->subject != NULL)
        tl_json_set_str(sections[0], "subject", words->subject);
    tl_json_set_str(sections[1], "text", letter != NULL ? letter : words->text);
    if (words->html != NULL)
        tl_json_set_str(sections[1], "html", words->html);
    tl_mem_free(letter);
    return tl_emit(sink, &shape, sections, why);
}

static enum tl_status preview(struct tl_call *call, struct tl_office *office,
                              struct tl_preview_request *request, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_outbound message = {.id = "preview0000000000000", .way = request->way};
    struct tl_json *facts = NULL;
    char *to = NULL;
    enum tl_status status;

    request->name = office->settings.sender.name;
    status = tl_message_preview(call->ws, request, &to, &facts, why);
    message.to = to;
    message.facts = facts;
    if (status == TL_OK && request->way == TL_WAY_EMAIL && to[0] != '\0' &&
        !tl_email_is_address(to))
        tl_warning("this message would not go out: the vault does not have one valid address");
    if (status == TL_OK)
        status = tl_office_compose(office, &message, why);
    if (status == TL_OK && path != NULL)
        status = write_file(office, &message, path, why);
    if (status == TL_OK)
        status = show(&office->composed, &message, call->sink, why);
    tl_json_free(facts);
    tl_mem_free(to);
    return status;
}

enum tl_status tl_send_preview_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_preview_request request = {.step = tl_opt_value(&call->args, "step"),
                                         .language = tl_opt_value(&call->args, "language")};
    struct tl_office office;
    int64_t level = 0;
    enum tl_status status = TL_OK;

    if (tl_opt_given(&call->args, "level"))
        status = tl_opt_between(&call->args, "level", (struct tl_bounds){1, 3}, 0, &level);
    if (status == TL_OK)
        status = read_way(call, &request, why);
    if (status != TL_OK)
        return status;
    request.level = (uint32_t)level;
    request.case_name = (struct tl_case_name){.name = call->args.word[0]};
    status = tl_office_open(&office, call, false, why);
    if (status == TL_OK)
        status = preview(call, &office, &request, why);
    tl_office_close(&office);
    return status;
}
