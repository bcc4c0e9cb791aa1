/* business_date.c -- asks the node for its status and takes the date from it. */
#include "business_date.h"

#include "requests.h"

#include "tl/entry.h"

enum tl_status tl_business_work(struct tl_client *client, int32_t *closed_on, bool *left,
                                struct tl_why *why)
{
    struct tl_node_status status;
    struct tl_counter counter;
    enum tl_status result = tl_ask_status(client, &status, why);

    *closed_on = result == TL_OK ? status.business_date : TL_DATE_NONE;
    *left = false;
    while (result == TL_OK && tl_list_next(&status.counters, &tl_counter_record, &counter)) {
        if (tl_bytes_eq(counter.name, tl_bytes_str(TL_COUNTER_WORK)))
            *left = counter.value != 0;
    }
    return result;
}

enum tl_status tl_business_date(struct tl_client *client, int32_t *closed_on, struct tl_why *why)
{
    bool left;

    return tl_business_work(client, closed_on, &left, why);
}
