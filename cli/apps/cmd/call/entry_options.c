/* Reads dates, fields and JSON files from a command's options. */
#include "entry_options.h"

#include "base/mem.h"
#include "post/request.h"

#include "tl/file.h"
#include "tl/input_limits.h"

enum tl_status tl_opt_when(const struct tl_args *args, struct tl_when *when)
{
    struct tl_moment moment;
    const enum tl_status status = tl_opt_moment(args, &moment);

    when->date = tl_opt_day(args, "date");
    if (status == TL_OK)
        tl_when_set_moment(when, &moment);
    return status;
}

enum tl_status tl_opt_pairs(const struct tl_args *args, const char *option, struct tl_pairs *pairs,
                            struct tl_why *why)
{
    const char *pair;

    for (pairs->count = 0; (pair = tl_opt_nth(args, option, pairs->count)) != NULL;
         pairs->count++) {
        const char *equals = strchr(pair, '=');

        if (equals == NULL)
            return tl_why_set(why, TL_ERR_USAGE, "--%s takes FIELD=VALUE, not \"%s\"", option,
                              pair);
        pairs->name[pairs->count] = tl_mem_copy(pair, (size_t)(equals - pair));
        pairs->item[pairs->count] = (struct tl_named_value){pairs->name[pairs->count], equals + 1};
    }
    return TL_OK;
}

void tl_pairs_free(struct tl_pairs *pairs)
{
    while (pairs->count > 0)
        tl_mem_free(pairs->name[--pairs->count]);
}

enum tl_status tl_json_file_read(const char *path, struct tl_json **document, struct tl_why *why)
{
    struct tl_file_bytes file;
    char reason[256] = "";
    enum tl_status status = tl_file_read(path, TL_JSON_BYTES_MAX, &file, why);

    *document = NULL;
    if (status != TL_OK)
        return status;
    *document = tl_json_parse(tl_bytes(file.text, file.len), reason, sizeof reason);
    tl_wipe(file.text, file.len); /* it may hold personal data */
    tl_file_bytes_free(&file);
    if (*document == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "\"%s\" is not valid JSON: %s", path, reason);
    return TL_OK;
}
