/* A processor's secrets: those that it holds, or else their files. */
#include "processor.h"

#include "base/mem.h"
#include "base/path.h"
#include "fields/fields.h"

void tl_processor_hold(struct tl_processor *processor, const char *name, const char *secret)
{
    TL_PATH(path, processor->folder, name);

    tl_json_set_str(processor->held, path, secret);
}

enum tl_status tl_processor_secret(const struct tl_processor *p, const char *path,
                                   struct tl_file_bytes *out, struct tl_why *why)
{
    const char *held = tl_json_get_chars(p->held, path);

    if (held == NULL)
        return tl_secret_read(path, out, why);
    *out = (struct tl_file_bytes){tl_mem_copy(held, strlen(held)), strlen(held)};
    return TL_OK;
}
