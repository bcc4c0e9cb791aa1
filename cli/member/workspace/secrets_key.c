/* Gets the key of the connections' secrets from the node. */
#include "inside.h"

#include "records/connections.h"

enum tl_status tl_workspace_records_unlocked(struct tl_workspace *ws, struct tl_records **records,
                                             struct tl_why *why)
{
    struct tl_blob question = {tl_bytes_str(TL_RECORDS_SECRETS_KEY)};
    struct tl_blob answer;
    const struct tl_exchange exchange = {TL_METHOD_RECORDS, &tl_blob_record, &question,
                                         &tl_blob_record, &answer};
    enum tl_status status = tl_workspace_records(ws, records, why);

    if (status != TL_OK || ws->records.has_secrets_key)
        return status;
    status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_client_call(ws->client, &exchange, why);
    if (status == TL_OK &&
        (answer.bytes.len != sizeof ws->records.secrets_key.b + 1u || answer.bytes.ptr[0] != 0))
        status = tl_undecodable("RECORDS", why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the key of the connections' secrets");
    (void)memcpy(ws->records.secrets_key.b, answer.bytes.ptr + 1, answer.bytes.len - 1u);
    ws->records.has_secrets_key = true;
    return tl_connection_secrets_lock(&ws->records, why);
}
