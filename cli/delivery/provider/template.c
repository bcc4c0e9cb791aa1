/* Makes a request's URL and body from its templates. */
#include "private.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/url.h"

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

static void put_plain(struct tl_draft *out, struct tl_bytes value)
{
    tl_draft_put(out, value.ptr, value.len);
}

static void put_percent(struct tl_draft *out, struct tl_bytes value)
{
    char *text = tl_mem_copy((const char *)value.ptr, value.len);

    tl_url_add_value(out, text);
    tl_mem_free_secret(text);
}

/* XML cannot hold most control characters, even escaped. */
static void put_xml(struct tl_draft *out, struct tl_bytes value)
{
    for (size_t i = 0; i < value.len; i++) {
        char escape[8];

        if (tl_is_one_of(value.ptr[i], "<>&\"'"))
            tl_draft_put(out, escape,
                         (size_t)snprintf(escape, sizeof escape, "&#%d;", value.ptr[i]));
        else if (value.ptr[i] < ' ' && value.ptr[i] != '\n')
            tl_draft_put(out, " ", 1);
        else
            tl_draft_put(out, &value.ptr[i], 1);
    }
}

/* Inside a JSON string.  WhatsApp refuses a template's variable that has a line break, a tab or
 * five spaces in a row, so each run of those becomes one space. */
static void put_json(struct tl_draft *out, struct tl_bytes value)
{
    for (size_t i = 0; i < value.len; i++) {
        tl_draft_put(out, "\\", tl_is_one_of(value.ptr[i], "\"\\") ? 1 : 0);
        if (value.ptr[i] > ' ')
            tl_draft_put(out, &value.ptr[i], 1);
        else if (i == 0 || value.ptr[i - 1u] > ' ')
            tl_draft_put(out, " ", 1);
    }
}

static const char *fail(struct tl_request_values *filling, const char *name)
{
    if (!filling->failed && name == NULL)
        (void)tl_why_set(&filling->why, TL_ERR_ENCODING,
                         "a { must begin a field such as {to}; write {{ for the brace itself");
    else if (!filling->failed)
        (void)tl_why_set(&filling->why, TL_ERR_ENCODING,
                         "this request has no value for {%s}; give it in the section 'provider' "
                         "(your own names go under 'values'), or leave the channel out with 'use'",
                         name);
    filling->failed = true;
    return "";
}

static const char *value_of(struct tl_request_values *filling, const char *start, size_t len)
{
    char *name = tl_mem_copy(start, len);
    const char *value = tl_json_get_chars(filling->more, name);

    if (value == NULL)
        value = tl_json_get_chars(filling->values, name);
    if (value == NULL)
        value = fail(filling, name);
    if (filling->used != NULL)
        tl_json_set_int(filling->used, name, 1);
    tl_mem_free(name);
    return value;
}

static char *fill(struct tl_request_values *filling, const char *at,
                  void (*escape)(struct tl_draft *, struct tl_bytes))
{
    struct tl_draft out = {0};

    tl_draft_put(&out, "", 0);
    while (*at != '\0') {
        const size_t len = *at == '{' ? strspn(at + 1, LETTERS "_") : 0;

        if (len > 0 && at[len + 1u] == '}') {
            escape(&out, tl_bytes_str(value_of(filling, at + 1, len)));
            at += len + 2u;
        } else if (*at == '{' && at[1] != '{') {
            at = fail(filling, NULL);
        } else {
            tl_draft_put(&out, at, 1);
            at += *at == '{' ? 2 : 1;
        }
    }
    return out.text;
}

static char *fill_value(struct tl_request_values *filling, const struct tl_yaml_node *node)
{
    const char *text = node->text.len > 0 ? (const char *)node->text.ptr : "";

    if (strncmp(text, "{{\"", 3) == 0)
        return fill(filling, text, put_json);
    return fill(filling, text, text[strspn(text, TL_WHITESPACE)] == '<' ? put_xml : put_plain);
}

static char *form_of(struct tl_request_values *filling, const struct tl_yaml_node *form)
{
    struct tl_draft out = {0};

    tl_draft_put(&out, "", 0);
    for (const struct tl_yaml_node *at = form->first; at != NULL; at = at->next) {
        char *value = fill_value(filling, at);

        put_percent(&out, at->key);
        tl_draft_put(&out, "=", 1);
        tl_url_add_value(&out, value);
        tl_draft_put(&out, "&", at->next != NULL ? 1 : 0);
        tl_mem_free(value);
    }
    return out.text;
}

/* Only the description's own unquoted words become numbers or booleans, never a field's text. */
static struct tl_json *scalar_of(struct tl_request_values *filling, const struct tl_yaml_node *node)
{
    char *text = fill_value(filling, node);
    const bool bare = !node->quoted && tl_bytes_eq(node->text, tl_bytes_str(text));
    const size_t digits = strspn(text, "0123456789");
    struct tl_json *value;

    if (filling->nulls && text[0] == '\0')
        value = tl_json_null();
    else if (bare && (strcmp(text, "true") == 0 || strcmp(text, "false") == 0))
        value = tl_json_bool(text[0] == 't');
    else if (bare && digits > 0 && digits <= 18 && text[digits] == '\0' &&
             (text[0] != '0' || digits == 1))
        value = tl_json_int(strtoll(text, NULL, 10));
    else
        value = tl_json_str(text);
    tl_mem_free(text);
    return value;
}

/* The YAML reader bounds the depth.  NOLINTNEXTLINE(misc-no-recursion) */
static struct tl_json *json_of(struct tl_request_values *filling, const struct tl_yaml_node *node)
{
    struct tl_json *out;

    if (node->kind == TL_YAML_SCALAR)
        return scalar_of(filling, node);
    out = node->kind == TL_YAML_MAP ? tl_json_object() : tl_json_array();
    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        if (node->kind == TL_YAML_MAP) {
            char *key = tl_mem_copy((const char *)at->key.ptr, at->key.len);

            tl_json_set(out, key, json_of(filling, at));
            tl_mem_free(key);
        } else {
            tl_json_add(out, json_of(filling, at));
        }
    }
    return out;
}

bool tl_template_fill(struct tl_request_values *filling, const struct tl_provider_request *request,
                      struct tl_filled *out)
{
    *out = (struct tl_filled){.url = fill(filling, request->url, put_percent)};
    if (request->form != NULL) {
        out->body = form_of(filling, request->form);
        out->content_type = "Content-Type: application/x-www-form-urlencoded";
    } else if (request->json != NULL) {
        struct tl_json *body = json_of(filling, request->json);

        out->body = tl_json_dump(body);
        out->content_type = "Content-Type: application/json";
        tl_json_free(body);
    }
    return !filling->failed;
}

void tl_template_free(struct tl_filled *filled)
{
    tl_mem_free(filled->url);
    tl_mem_free(filled->body);
}
