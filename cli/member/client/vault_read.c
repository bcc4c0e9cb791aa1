/* Asks the vault about several cases at once. */
#include "vault_read.h"

#include "asks.h"

enum tl_status tl_vault_read_each(struct tl_client *client, const struct tl_vault_reading *reading,
                                  struct tl_why *why)
{
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
    enum tl_status status = TL_OK;

    for (size_t from = 0; from < reading->count && status == TL_OK; from += TL_ASKS_PAGE) {
        for (size_t i = from; i < reading->count && asks.count < TL_ASKS_PAGE; i++)
            (void)tl_asks_add(
                &asks, &tl_vault_query_record,
                &(struct tl_vault_query){reading->id[i], tl_bytes_str(reading->purpose)});
        status = tl_asks_send(&asks, client, why);
        for (size_t i = 0; i < asks.answered; i++) {
            const struct tl_answer answer = tl_asks_answer(&asks, i);

            reading->take(reading->host, from + i, &answer);
        }
        tl_asks_clear(&asks);
    }
    return status;
}
