/* Orders a batch's people by their cases' last entries, and sends them in parts. */
#include "private.h"

#include "base/mem.h"
#include "client/requests.h"

#include "tl/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#define TURN_PAUSE_MS 50u
#define TURN_WAIT_MS  60000u

#define NO_RUN UINT32_MAX

/* ---- the order ---- */

static int compare_case(const struct tl_batch *batch, uint32_t item, size_t run)
{
    return memcmp(batch->item[item].case_id.b, batch->people.run[run].case_id.b, TL_ID_BYTES);
}

/* Sets the first run of each case at its last item in `runs`, or behind the items if it has none.
 * Returns the length of `runs`. */
static size_t place_runs(const struct tl_batch *batch, const uint32_t *by_case, uint32_t *runs)
{
    const struct tl_people *people = &batch->people;
    size_t end = batch->count;
    size_t next = 0;

    for (size_t i = 0; i < batch->count; i++)
        runs[i] = NO_RUN;
    for (size_t run = 0; run < people->count; run = tl_people_case_end(people, run)) {
        while (next < batch->count && compare_case(batch, by_case[next], run) <= 0)
            next++;
        if (next > 0 && compare_case(batch, by_case[next - 1u], run) == 0)
            runs[by_case[next - 1u]] = (uint32_t)run;
        else
            runs[end++] = (uint32_t)run;
    }
    return end;
}

static bool only_states_a_debt(uint16_t type)
{
    return type == TL_ENTRY_AGREEMENT || type == TL_ENTRY_TAKEN_OVER || type == TL_ENTRY_CHARGE ||
           type == TL_ENTRY_SCHEDULE || type == TL_ENTRY_PAYMENT || type == TL_ENTRY_ADJUSTMENT ||
           type == TL_ENTRY_PLACEMENT_OFFER;
}

/* Any other entry, such as a death, may protect the person's other debts.  Without an address,
 * nothing can be sent about those before it is recorded. */
static size_t items_before_any(const struct tl_batch *batch)
{
    size_t items = batch->count;

    while (items > 0 && only_states_a_debt(batch->item[items - 1u].type))
        items--;
    return items;
}

/* A node that does not answer takes no entries either. */
static uint64_t next_leaf(struct tl_client *client)
{
    struct tl_node_status node;

    return tl_ask_status(client, &node, &(struct tl_why){0}) == TL_OK ? node.log_size : UINT64_MAX;
}

void tl_people_behind_init(struct tl_people_behind *behind, struct tl_batch *batch,
                           struct tl_client *client, const char *turns)
{
    uint32_t *by_case;
    size_t least;
    size_t end;

    *behind = (struct tl_people_behind){.parts = {.people = &batch->people, .client = client},
                                        .turns = turns};
    if (batch->people.count == 0)
        return;
    if (batch->people.has_consents)
        batch->people.first_leaf = next_leaf(client);
    tl_people_order(&batch->people);
    by_case = tl_batch_by_case(batch);
    behind->first = tl_mem_new(batch->count + batch->people.count, sizeof *behind->first);
    end = place_runs(batch, by_case, behind->first);
    tl_mem_free(by_case);
    behind->after = tl_mem_new(end, sizeof *behind->after);
    least = items_before_any(batch);
    for (size_t i = 0; i < end; i++) {
        if (behind->first[i] == NO_RUN)
            continue;
        behind->first[behind->count] = behind->first[i];
        behind->after[behind->count++] = (uint32_t)(i < least ? least : i + 1u);
    }
}

void tl_people_behind_fini(struct tl_people_behind *behind)
{
    tl_mem_free(behind->first);
    tl_mem_free(behind->after);
}

/* ---- sending ---- */

/* Two imports that store the same person at once get one of them denied.  That loses nothing, so
 * an import goes on without its turn if it has to.  Closing the descriptor ends the turn. */
static int take_turn(const char *folder)
{
    const int fd = folder != NULL ? open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;

    for (uint32_t waited = 0; fd >= 0 && waited < TURN_WAIT_MS; waited += TURN_PAUSE_MS) {
        if (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
            break;
        tl_clock_sleep_ms(TURN_PAUSE_MS);
    }
    return fd;
}

static enum tl_status send_until(struct tl_people_behind *behind, size_t end, struct tl_why *why)
{
    enum tl_status status;
    int turn;

    if (end == behind->done)
        return TL_OK;
    turn = take_turn(behind->turns);
    status =
        tl_people_send_part(&behind->parts, behind->first + behind->done, end - behind->done, why);
    if (turn >= 0)
        (void)close(turn);
    if (status == TL_OK)
        behind->done = end;
    return status;
}

bool tl_people_behind_is_due(const struct tl_people_behind *behind, size_t items)
{
    return !behind->stopped && behind->done < behind->count && behind->after[behind->done] <= items;
}

void tl_people_behind_send(struct tl_people_behind *behind, size_t items)
{
    struct tl_why ignored = {0};
    size_t end = behind->done;

    while (end < behind->count && behind->after[end] <= items)
        end++;
    behind->stopped = send_until(behind, end, &ignored) != TL_OK;
}

enum tl_status tl_people_behind_end(struct tl_people_behind *behind, struct tl_why *why)
{
    const enum tl_status status = send_until(behind, behind->count, why);

    return status == TL_OK ? tl_people_verdict(&behind->parts, why) : status;
}
