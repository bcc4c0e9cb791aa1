/* old.h -- what commands that still have `run` use in place of a workspace.  It goes with the last.
 */
#ifndef TL_CALL_OLD_H
#define TL_CALL_OLD_H

#include "opt.h"
#include "out.h"
#include "replay/past.h"

/* Use tl_workspace_case. */
TL_MUST_USE enum tl_status tl_own_case(struct tl_id *id, const char *word,
                                       const struct tl_args *args, struct tl_why *why);
/* Use tl_workspace_past and tl_past_walk. */
TL_MUST_USE enum tl_status tl_past_walk_args(const struct tl_args *args,
                                             const struct tl_past_visitor *visitor);
/* Use tl_workspace_past and tl_shadow_gather.  The history has no listener. */
struct tl_shadow_history;
TL_MUST_USE enum tl_status tl_shadow_gather_args(struct tl_shadow_history *history,
                                                 const struct tl_args *args);
/* Use tl_workspace_genesis, or tl_genesis_file_read. */
TL_MUST_USE enum tl_status tl_genesis_file_load(struct tl_genesis_file *file, const char *path);

/* Use a sink. */
#define TL_OUT_COLUMNS_MAX 24u
struct tl_out_stream {
    const struct tl_out *out;
    struct tl_shape shape;
    struct tl_sink *sink;
    size_t rows;
    bool failed;
};
TL_MUST_USE bool tl_out_begin(struct tl_out_stream *stream, const struct tl_out *out,
                              const struct tl_column *columns);
void tl_out_row(struct tl_out_stream *stream, const struct tl_json *row);
TL_MUST_USE bool tl_out_end(struct tl_out_stream *stream);

#endif
