/* Builds pieces of the OpenAPI document. */
#include "describe.h"

#include "base/mem.h"

#include "tl/check.h"

struct tl_json *tl_doc_literal(const char *text)
{
    char *json = tl_mem_copy(text, strlen(text));
    struct tl_json *value;

    for (char *at = strchr(json, '\''); at != NULL; at = strchr(at, '\''))
        *at = '"';
    value = tl_json_try(tl_bytes_str(json));
    tl_mem_free(json);
    TL_CHECK(value != NULL);
    return value;
}

void tl_doc_put(struct tl_json *object, const char *path, struct tl_json *take)
{
    struct tl_json *at = tl_json_keep(object);

    for (size_t len; path[len = strcspn(path, " ")] != '\0'; path += len + 1u) {
        char *key = tl_mem_copy(path, len);
        struct tl_json *inner;

        if (tl_json_get(at, key) == NULL)
            tl_json_set(at, key, tl_json_object());
        inner = tl_json_keep(tl_json_get(at, key));
        tl_json_free(at);
        tl_mem_free(key);
        at = inner;
    }
    tl_json_set(at, path, take);
    tl_json_free(at);
}

struct tl_json *tl_doc_schema(struct tl_json *document, const char *name, struct tl_json *take)
{
    struct tl_json *reference = tl_json_object();
    TL_EMPTY_TEXT(text);

    tl_text_set(&text, "components schemas %s", name);
    tl_doc_put(document, text, take);
    tl_text_set(&text, "#/components/schemas/%s", name);
    tl_json_set_str(reference, "$ref", text);
    return reference;
}

struct tl_json *tl_doc_content(const char *description, const char *media, struct tl_json *take)
{
    struct tl_json *object = tl_json_object();

    /* Without the type's parameters, such as its charset. */
    TL_TEXT(path, "content %.*s schema", (int)strcspn(media, "; "), media);
    tl_json_set_str(object, "description", description);
    tl_doc_put(object, path, take);
    return object;
}
