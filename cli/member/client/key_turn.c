/* Locks the key file, and waits until nothing of the key is under way. */
#include "key_turn.h"

#include "requests.h"

#include "tl/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

/* How long a program may keep the turn with nothing under way. */
#define IDLE_MS 5000u

enum tl_status tl_key_sequence(struct tl_client *client, struct tl_sequence_reply *reply,
                               struct tl_why *why)
{
    struct tl_sequence_query query = {.key = tl_client_config(client)->key->pub};

    return tl_ask_sequence(client, &query, reply, why);
}

/* Where the file cannot be locked at all, the node's queue decides alone. */
static bool lock(const struct tl_key_turn *turn)
{
    return turn->fd < 0 || flock(turn->fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

static enum tl_status wait_for_turn(const struct tl_key_turn *turn, struct tl_client *client,
                                    uint64_t *recorded, struct tl_why *why)
{
    uint64_t moved_ms = tl_clock_mono_ms();

    for (*recorded = 0;; tl_clock_sleep_ms(50)) {
        bool ours = lock(turn);
        struct tl_sequence_reply reply;
        enum tl_status status = tl_key_sequence(client, &reply, why);
        uint64_t still_ms;

        if (status != TL_OK)
            return status;
        if (reply.recorded != *recorded)
            moved_ms = tl_clock_mono_ms();
        *recorded = reply.recorded;
        still_ms = tl_clock_mono_ms() - moved_ms;
        if (reply.pending <= reply.recorded && ours)
            return TL_OK;
        if (reply.pending <= reply.recorded && still_ms > IDLE_MS)
            return tl_why_set(why, TL_ERR_SEQUENCE,
                              TL_KEY_IN_USE " and holds its sequence; try again when it has "
                                            "ended, or give each program its own key");
        if (reply.pending > reply.recorded && still_ms > tl_client_config(client)->timeout_ms)
            return tl_why_set(why, TL_ERR_NO_QUORUM,
                              "batches sent earlier are not final yet; check that a quorum of "
                              "members is running");
    }
}

enum tl_status tl_key_turn_take(struct tl_key_turn *turn, struct tl_client *client,
                                uint64_t *recorded, struct tl_why *why)
{
    const char *path = tl_client_config(client)->key_path;
    enum tl_status status;

    /* O_NONBLOCK: the key may have come through a named pipe. */
    turn->fd = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    status = wait_for_turn(turn, client, recorded, why);
    if (status != TL_OK)
        tl_key_turn_end(turn);
    return status;
}

void tl_key_turn_end(struct tl_key_turn *turn)
{
    if (turn->fd >= 0)
        (void)close(turn->fd);
    turn->fd = -1;
}
