/* Sends one entry dated on the first open day, and reports a denial as an error. */
#include "submit_today.h"

#include "base/mem.h"
#include "business_date.h"
#include "outcome.h"

enum tl_status tl_submit_entry(struct tl_client *client, const struct tl_entry *entry,
                               const void *body, struct tl_submitted_counts *done,
                               struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_ENTRY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_ENTRY_BYTES_MAX);
    enum tl_status status =
        tl_entry_encode(&bytes, entry, body)
            ? tl_submit_one(client, tl_buf_bytes(&bytes), done, why)
            : tl_why_set(why, TL_ERR_LIMIT, "the content is too long for one entry");

    tl_mem_free(memory);
    return status == TL_OK ? tl_outcome_denied(client, done, why) : status;
}

enum tl_status tl_submit_today(struct tl_client *client, enum tl_type type,
                               const struct tl_id *case_id, const void *body, struct tl_why *why)
{
    struct tl_entry entry = {.type = (uint16_t)type};
    struct tl_submitted_counts done;
    int32_t closed_on;
    enum tl_status status = tl_business_date(client, &closed_on, why);

    if (status != TL_OK)
        return status;
    entry.value_date = closed_on + 1;
    if (case_id != NULL)
        entry.case_id = *case_id;
    return tl_submit_entry(client, &entry, body, &done, why);
}
