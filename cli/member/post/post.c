/* Posts one entry, as a batch of one. */
#include "checked.h"
#include "write.h"

#include "base/mem.h"
#include "workspace/inside.h"

enum tl_status tl_post(struct tl_workspace *ws, const struct tl_post_request *request,
                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_write write = {.request = request, .promises = request->promises};

    tl_writes_send(ws, &write, 1);
    return tl_write_end(&write, tl_workspace_listener(ws), sink, why);
}

enum tl_status tl_post_typed(struct tl_workspace *ws, const struct tl_typed_entry *typed,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_write write = {.promises = typed->promises,
                             .memory = tl_mem_new(TL_ENTRY_BYTES_MAX, 1)};
    struct tl_buf bytes = tl_buf((uint8_t *)write.memory, TL_ENTRY_BYTES_MAX);

    write.status = tl_why_wrap(&write.why, tl_post_encode_offline(typed, &bytes, &write.why),
                               "cannot make the entry");
    write.entry = tl_buf_bytes(&bytes);
    if (write.status == TL_OK)
        tl_writes_send(ws, &write, 1);
    return tl_write_end(&write, tl_workspace_listener(ws), sink, why);
}
