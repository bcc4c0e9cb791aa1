/* entry_options.h -- readers of the options that describe an entry (tl/post.h). */
#ifndef TL_CALL_ENTRY_OPTIONS_H
#define TL_CALL_ENTRY_OPTIONS_H

#include "opt.h"

#include "tl/post.h"

/* Reads --date, and --at or --time.  Reports its own errors. */
TL_MUST_USE enum tl_status tl_opt_when(const struct tl_args *args, struct tl_when *when);

/* Every NAME=VALUE of one option.  Free it with tl_pairs_free, also after a failure. */
struct tl_pairs {
    struct tl_named_value item[TL_ARGS_MAX];
    char *name[TL_ARGS_MAX];
    size_t count;
};
TL_MUST_USE enum tl_status tl_opt_pairs(const struct tl_args *args, const char *option,
                                        struct tl_pairs *pairs, struct tl_why *why);
void tl_pairs_free(struct tl_pairs *pairs);

/* The caller frees *document. */
TL_MUST_USE enum tl_status tl_json_file_read(const char *path, struct tl_json **document,
                                             struct tl_why *why);

#endif
