/* Reads a request's target by RFC 3986, and its query as HTML forms write one. */
#include "target.h"

#include "base/mem.h"

/* NULL: it is not valid. */
static struct tl_json *decode(const char *text, size_t len, bool plus_is_space)
{
    char *plain = tl_mem_new(len + 1u, 1);
    struct tl_json *value = NULL;
    size_t out = 0;
    bool sound = true;

    for (size_t i = 0; sound && i < len; i++) {
        uint8_t byte = text[i] == '+' && plus_is_space ? ' ' : (uint8_t)text[i];

        if (text[i] == '%') {
            sound = len - i > 2u &&
                    tl_unhex(&byte, 1, (char[]){text[i + 1u], text[i + 2u], '\0'}) && byte != 0;
            i += 2u;
        }
        plain[out++] = (char)byte;
    }
    if (sound)
        value = tl_json_str(plain);
    if (sound && strcmp(tl_json_chars(value), plain) != 0) { /* it was not UTF-8 */
        tl_json_free(value);
        value = NULL;
    }
    tl_mem_free(plain);
    return value;
}

static enum tl_status undecodable(struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_ENCODING,
                      "cannot read the URL: it must be UTF-8, with %%XX for special characters");
}

static void add_value(struct tl_json *query, const char *name, const struct tl_json *value)
{
    const struct tl_json *earlier = tl_json_get(query, name);
    struct tl_json *values = earlier != NULL ? tl_json_keep(earlier) : tl_json_array();

    tl_json_add(values, tl_json_keep(value));
    tl_json_set(query, name, values);
}

static enum tl_status read_pair(struct tl_json *query, const char *pair, size_t len,
                                struct tl_why *why)
{
    const size_t name_len = strcspn(pair, "=&");
    const size_t value_at = name_len < len ? name_len + 1u : len;
    struct tl_json *name = decode(pair, name_len, true);
    struct tl_json *value = decode(pair + value_at, len - value_at, true);
    enum tl_status status = TL_OK;

    if (name == NULL || value == NULL)
        status = undecodable(why);
    else
        add_value(query, tl_json_chars(name), value);
    tl_json_free(name);
    tl_json_free(value);
    return status;
}

enum tl_status tl_http_query_read(struct tl_json *query, const char *text, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    while (status == TL_OK && *text != '\0') {
        const size_t len = strcspn(text, "&");

        if (len > 0)
            status = read_pair(query, text, len, why);
        text += len + (text[len] == '&');
    }
    return status;
}

enum tl_status tl_http_target_read(struct tl_http_target *out, const char *text, struct tl_why *why)
{
    *out = (struct tl_http_target){tl_json_array(), tl_json_object()};
    if (text[0] != '/')
        return tl_why_set(why, TL_ERR_ENCODING, "the request's path must begin with a slash");
    while (*text == '/') {
        const size_t len = strcspn(++text, "/?");
        struct tl_json *segment = decode(text, len, false);

        if (segment == NULL)
            return undecodable(why);
        tl_json_add(out->path, segment);
        text += len;
    }
    return *text == '\0' ? TL_OK : tl_http_query_read(out->query, text + 1, why);
}

void tl_http_target_free(struct tl_http_target *target)
{
    tl_json_free(target->path);
    tl_json_free(target->query);
}
