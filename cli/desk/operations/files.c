/* Carries a file as an operation's argument. */
#include "input.h"

#include "base/mem.h"

#include "tl/base64.h"

enum tl_status tl_in_file(const struct tl_arguments *in, const char *name, struct tl_bytes *out,
                          struct tl_why *why)
{
    const char *given = tl_in_text(in, name);
    const struct tl_bytes text = tl_bytes_str(given != NULL ? given : "");
    uint8_t *content;
    size_t len = 0;

    *out = (struct tl_bytes){};
    if (given != NULL && text.len == 0)
        return tl_why_field(why, TL_ERR_USAGE, name, "the file is empty");
    content = tl_mem_new(text.len + 1u, 1);
    if (given != NULL && !tl_base64_read(content, text.len, text, &len)) {
        tl_mem_free(content);
        return tl_why_field(why, TL_ERR_USAGE, name,
                            "the file must be in base64, without line breaks");
    }
    *out = (struct tl_bytes){.ptr = content, .len = len};
    return TL_OK;
}
