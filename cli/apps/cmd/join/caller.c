#include "private.h"

#include "base/mem.h"
#include "http/http_client.h"

#define CALL_MS 10000u

static enum tl_status answer_check(const struct tl_join_code *code, const struct tl_json *answer,
                                   struct tl_why *why)
{
    struct tl_hash chain_id;

    if (tl_json_get(answer, "refused") != NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "the inviter refuses: %s",
                          tl_json_get_str(answer, "refused"));
    if (!tl_unhex(chain_id.b, sizeof chain_id.b, tl_json_get_str(answer, "chain_id")) ||
        memcmp(chain_id.b, code->pin, sizeof code->pin) != 0)
        return tl_why_set(why, TL_ERR_WRONG_CHAIN,
                          "the invitation names another ledger than the one at %s; copy it again",
                          code->contact);
    return TL_OK;
}

static enum tl_status exchange(const struct tl_join_code *code, struct tl_bytes sealed,
                               struct tl_http_response *response, struct tl_why *why)
{
    static const char *const headers[] = {"Content-Type: application/octet-stream", NULL};
    char url[TL_ADDRESS_MAX + 32u];
    enum tl_status status;

    TL_FORMAT(url, "http://%s" TL_JOIN_PATH, code->contact);
    status = tl_http_send(
        &(struct tl_http_request){
            .url = url, .body = sealed, .headers = headers, .timeout_ms = CALL_MS},
        response, why);
    if (status == TL_ERR_IO || status == TL_ERR_USAGE)
        return status;
    if (status != TL_OK)
        return tl_why_wrap(why, TL_ERR_UNREACHABLE, "cannot reach the inviter at %s",
                           code->contact);
    if (response->code == 404)
        return tl_why_set(why, TL_ERR_DENIED,
                          "the invitation is wrong, used, withdrawn or expired; ask for a new one");
    return TL_OK;
}

enum tl_status tl_inviter_ask(const struct tl_join_code *code, struct tl_json *request,
                              struct tl_json **answer, struct tl_why *why)
{
    const struct tl_bytes sealed = tl_join_seal(code->secret, TL_BYTES_NONE, request);
    struct tl_http_response response = {
        .body = tl_buf(tl_mem_new(TL_JOIN_ANSWER_MAX, 1), TL_JOIN_ANSWER_MAX)};
    struct tl_json *opened = NULL;
    enum tl_status status = exchange(code, sealed, &response, why);

    if (status == TL_OK)
        opened = tl_join_open(code->secret, sealed, tl_buf_bytes(&response.body));
    if (status == TL_OK && opened == NULL)
        status = tl_why_set(why, TL_ERR_UNREACHABLE, "%s answers, but not as the inviter (HTTP %u)",
                            code->contact, (unsigned)response.code);
    if (status == TL_OK)
        status = answer_check(code, opened, why);
    if (status == TL_OK)
        *answer = tl_json_keep(opened);
    tl_json_free(opened);
    tl_json_free(request);
    tl_mem_free(response.body.ptr);
    tl_mem_free((void *)sealed.ptr);
    return status;
}
