/* Asks a node for its checkpoint until the signed one is as new as its log was when asked. */
#include "checkpoint_ask.h"

#include "requests.h"

#include "tl/clock.h"
#include "tl/note.h"

#define TRIES 50u /* of 100 ms */

enum tl_status tl_log_size(struct tl_client *client, uint64_t *size, struct tl_why *why)
{
    struct tl_node_status node;
    enum tl_status status = tl_ask_status(client, &node, why);

    *size = status == TL_OK ? node.log_size : 0;
    return status;
}

static bool parse(struct tl_checkpoint *checkpoint, struct tl_bytes bytes)
{
    struct tl_note note;

    return tl_note_parse(&note, bytes) == TL_OK &&
           tl_checkpoint_parse(checkpoint, note.text) == TL_OK;
}

static uint64_t size_of(struct tl_bytes bytes)
{
    struct tl_checkpoint checkpoint;

    return parse(&checkpoint, bytes) ? checkpoint.size : 0;
}

struct tl_json *tl_checkpoint_row(struct tl_bytes note)
{
    struct tl_json *row = TL_OBJECT(TL_BYTES("note", note));
    struct tl_checkpoint checkpoint;

    if (parse(&checkpoint, note))
        TL_SET(row, TL_BYTES("origin", checkpoint.origin), TL_INT("size", (int64_t)checkpoint.size),
               TL_TREE("root", tl_json_hex(tl_bytes(checkpoint.root.b, TL_HASH_BYTES))));
    return row;
}

enum tl_status tl_checkpoint_ask(struct tl_client *client, uint64_t size, struct tl_bytes *note,
                                 struct tl_why *why)
{
    struct tl_blob blob;

    for (uint32_t i = 0; i < TRIES; i++) {
        enum tl_status status = tl_ask_checkpoint(client, &blob, why);

        if (status != TL_OK)
            return status;
        *note = blob.bytes;
        if (size_of(blob.bytes) >= size)
            return TL_OK;
        tl_clock_sleep_ms(100);
    }
    return tl_why_set(why, TL_ERR_TIMEOUT,
                      "the node has no signed checkpoint of the final records");
}
