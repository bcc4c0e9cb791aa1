/* YAML that people wrote, through text.h. */
#include "yaml_file.h"

#include "base/mem.h"
#include "text.h"

enum tl_status tl_yaml_file(struct tl_yaml *doc, const char *path, struct tl_why *why)
{
    char *text;
    size_t len;
    enum tl_status status = tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, why);

    *doc = (struct tl_yaml){NULL, NULL, NULL};
    if (status != TL_OK)
        return status;
    status = tl_yaml_parse(doc, path, tl_bytes(text, len), why);
    tl_mem_free(text);
    return status;
}
