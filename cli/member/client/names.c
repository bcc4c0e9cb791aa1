/* Follows the epochs that a file, a receipt or a node gives, for the names of all members. */
#include "names.h"

#include "base/mem.h"
#include "epoch_walk.h"
#include "requests.h"

struct tl_genesis tl_names_proven(struct tl_list finals, const struct tl_genesis_file *genesis)
{
    struct tl_epoch epoch;
    struct tl_epoch_link link;
    struct tl_final final;
    const char *rule = "";

    tl_epoch_first(&epoch, &genesis->genesis);
    if (!tl_list_next(&finals, &tl_final_record, &final))
        return epoch.genesis;
    while (tl_list_next(&final.epochs, &tl_epoch_link_record, &link)) {
        if (tl_epoch_step(&epoch, &link, &genesis->chain_id, &rule) != TL_OK)
            break;
    }
    return epoch.genesis;
}

struct tl_genesis tl_names_of_case(struct tl_bytes receipt, const struct tl_genesis_file *genesis)
{
    struct tl_case_receipt of_case;
    struct tl_state_receipt of_state;

    if (tl_record_decode(&tl_case_receipt_record, &of_case, receipt) != TL_OK ||
        tl_record_decode(&tl_state_receipt_record, &of_state, of_case.state) != TL_OK)
        return genesis->genesis;
    return tl_names_proven(of_state.final, genesis);
}

enum tl_status tl_epochs_ask(struct tl_client *client, struct tl_bytes *file, struct tl_why *why)
{
    struct tl_blob blob;
    enum tl_status status = tl_ask_epochs(client, &blob, why);

    *file = status == TL_OK ? blob.bytes : TL_BYTES_NONE;
    return status;
}

/* Epochs are only added, so a file that is no longer than the last has no news. */
static void learn(struct tl_client_names *names, struct tl_bytes file,
                  const struct tl_genesis_file *genesis)
{
    struct tl_epoch epoch;
    struct tl_why why = {0};
    char *copy;

    if (file.len <= names->bytes)
        return;
    copy = tl_mem_copy((const char *)file.ptr, file.len);
    if (tl_epoch_walk(&epoch, tl_bytes(copy, file.len), genesis, &why) != TL_OK) {
        tl_mem_free(copy);
        return;
    }
    TL_APPEND(names->file, names->files, names->cap, copy);
    names->bytes = file.len;
    names->epoch = epoch;
}

enum tl_status tl_names_renew(struct tl_client *client, struct tl_why *why)
{
    const struct tl_genesis_file *genesis = tl_client_config(client)->genesis;
    struct tl_client_names *names = tl_client_names(client);
    struct tl_blob blob;
    const struct tl_exchange exchange = {TL_METHOD_EPOCHS, NULL, NULL, &tl_blob_record, &blob};
    struct tl_why cause = {0};
    enum tl_status status = tl_client_call_aside(client, &exchange, &cause);

    if (names->files == 0)
        tl_epoch_first(&names->epoch, &genesis->genesis);
    names->current = true;
    if (status == TL_OK)
        learn(names, blob.bytes, genesis);
    if (status != TL_ERR_UNREACHABLE && status != TL_ERR_TIMEOUT)
        return TL_OK;
    return tl_why_set(why, status, "%s", cause.text);
}

void tl_names_expire(struct tl_client *client)
{
    tl_client_names(client)->current = false;
}

const struct tl_epoch *tl_names_epoch(struct tl_client *client)
{
    struct tl_client_names *names = tl_client_names(client);
    struct tl_why why = {0};

    if (!names->current)
        (void)!tl_names_renew(client, &why); /* the names that are known stay */
    return &names->epoch;
}

const struct tl_genesis *tl_names(struct tl_client *client)
{
    return &tl_names_epoch(client)->genesis;
}
