/* Asks a node whether ids are those of cases. */
#include "on_ledger.h"

#include "client/any_case.h"
#include "client/requests.h"

#include <string.h>

#define CASES_PER_QUESTION 512u

static enum tl_status ask_case(struct tl_client *client, const struct tl_id *id)
{
    const struct tl_case_query query = {.case_id = *id};
    struct tl_case_reply reply;
    struct tl_why why = {0};

    return tl_ask_case(client, &query, &reply, &why);
}

bool tl_on_ledger_lacks(struct tl_client *client, const struct tl_id *id)
{
    return ask_case(client, id) == TL_ERR_NOT_FOUND;
}

bool tl_on_ledger_has(struct tl_client *client, const struct tl_id *id)
{
    return ask_case(client, id) == TL_OK;
}

static enum tl_status ask_refs(struct tl_client *client, const struct tl_id *ids, size_t count,
                               struct tl_refs_reply *reply, struct tl_why *why)
{
    uint8_t memory[CASES_PER_QUESTION * (TL_ID_BYTES + 4u)];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_refs_query query = {0};
    enum tl_status status;

    for (size_t i = 0; i < count && i < CASES_PER_QUESTION; i++)
        tl_list_add(&query.cases, &buf, &tl_case_id_record, &(struct tl_case_id){ids[i]});
    query.cases.raw = tl_buf_bytes(&buf);
    status = tl_ask_refs(client, &query, reply, why);
    if (status == TL_OK && reply->cases.count == 0)
        return tl_why_set(why, TL_ERR_ENCODING, "the node answered about no case");
    return status;
}

/* What was imported has references, and those can be asked for many cases at once. */
enum tl_status tl_on_ledger_imported(struct tl_client *client, const struct tl_id *ids,
                                     size_t count, bool *imported, struct tl_why *why)
{
    for (size_t at = 0; at < count;) {
        struct tl_refs_reply reply;
        struct tl_case_refs refs;
        enum tl_status status = ask_refs(client, ids + at, count - at, &reply, why);

        if (status != TL_OK)
            return status;
        while (at < count && tl_list_next(&reply.cases, &tl_case_refs_record, &refs))
            imported[at++] = refs.refs.len > 0;
    }
    return TL_OK;
}

/* The last id before all that begin so; all zeros, where a scan starts, if there is none. */
static struct tl_id id_before(struct tl_bytes begin)
{
    struct tl_id id = {{0}};

    (void)memcpy(id.b, begin.ptr, begin.len);
    if (tl_id_is_zero(&id))
        return id;
    for (size_t i = TL_ID_BYTES; i-- > 0;)
        if (id.b[i]-- != 0)
            break;
    return id;
}

enum tl_status tl_on_ledger_begun(struct tl_client *client, struct tl_bytes begin,
                                  struct tl_id id[2], size_t *count, struct tl_why *why)
{
    struct tl_scan_query query;
    struct tl_case_page page;
    struct tl_case_item item;
    size_t found = 0;

    tl_scan_any(&query);
    query.after = id_before(begin);
    query.limit = 2;
    do {
        enum tl_status status = tl_ask_scan(client, &query, &page, why);

        if (status != TL_OK)
            return status;
        while (found < 2 && tl_list_next(&page.cases, &tl_case_item_record, &item))
            if (memcmp(item.case_id.b, begin.ptr, begin.len) == 0)
                id[found++] = item.case_id;
        query.after = page.next;
    } while (found < 2 && page.more && memcmp(page.next.b, begin.ptr, begin.len) == 0);
    *count = found;
    return TL_OK;
}
