/* Reads an entry in JSON into a request. */
#include "request.h"

#include "base/among.h"

static enum tl_status read_date(struct tl_when *when, const char *text, struct tl_why *why)
{
    when->date.given = true;
    if (tl_date_parse(tl_bytes_str(text), &when->date.days))
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE, "\"date\" must be a date like 2012-05-30, not \"%s\"",
                      text);
}

static enum tl_status read_at(struct tl_when *when, const char *text, struct tl_why *why)
{
    struct tl_moment moment;

    if (tl_moment_read(tl_bytes_str(text), &moment) != TL_OK)
        return tl_why_set(why, TL_ERR_USAGE,
                          "\"at\" must be a time like 2026-09-01T10:00-05:00, not \"%s\"", text);
    tl_when_set_moment(when, &moment);
    return TL_OK;
}

static enum tl_status read_text(struct tl_post_request *request, const char *key, const char *text,
                                struct tl_why *why)
{
    if (strcmp(key, "date") == 0)
        return read_date(&request->when, text, why);
    if (strcmp(key, "at") == 0)
        return read_at(&request->when, text, why);
    if (strcmp(key, "type") == 0)
        request->type = text;
    else if (strcmp(key, "case") == 0)
        request->case_name.name = text;
    else
        request->ref = text;
    return TL_OK;
}

/* False does not undo what the caller has set. */
static enum tl_status read_flag(bool *flag, const struct tl_json *value, struct tl_why *why)
{
    bool truth;

    if (!tl_json_truth(value, &truth))
        return tl_why_set(why, TL_ERR_USAGE, "\"not_personal\" must be true or false");
    *flag = *flag || truth;
    return TL_OK;
}

static bool is_known(const char *key)
{
    static const char *const keys[] = {"type", "case", "date", "at", "ref", "body", "not_personal"};

    return TL_IS_AMONG(key, keys);
}

static enum tl_status read_key(struct tl_post_request *request, const char *key,
                               const struct tl_json *value, struct tl_why *why)
{
    const char *text = tl_json_chars(value);

    if (!is_known(key))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "unknown key \"%s\": an entry has type, case, date, at, ref, body and not_personal",
            TL_BRIEF(60, key));
    if (tl_json_is_null(value))
        return TL_OK;
    if (strcmp(key, "not_personal") == 0)
        return read_flag(&request->not_personal, value, why);
    if (strcmp(key, "body") != 0)
        return text != NULL ? read_text(request, key, text, why)
                            : tl_why_set(why, TL_ERR_USAGE, "\"%s\" must be text, in quotes", key);
    request->body = value;
    return TL_OK;
}

enum tl_status tl_post_request_read(struct tl_post_request *request, const struct tl_json *document,
                                    struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (!tl_json_is_object(document))
        return tl_why_set(why, TL_ERR_USAGE, "an entry must be a JSON object");
    TL_EACH_MEMBER (member, document)
        if (status == TL_OK)
            status = read_key(request, member.key, member.value, why);
    return status;
}
