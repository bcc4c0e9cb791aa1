#include "private.h"

#include "audit/http_server.h"
#include "base/mem.h"
#include "base/today.h"
#include "client/nng_start.h"

#define CLAIM_HEX 64u

enum tl_status tl_handed_file_read(struct tl_member *member, void **memory, const char *text,
                                   struct tl_why *why)
{
    char *copy = tl_mem_copy(text, strlen(text));
    struct tl_arena arena;
    enum tl_status status;

    *memory = tl_mem_new(TL_MEMBERFILE_BYTES_MAX, 1);
    tl_arena_init(&arena, *memory, TL_MEMBERFILE_BYTES_MAX);
    status = tl_memberfile_parse(member, "member.txt", copy, &arena, why);
    tl_mem_free(copy);
    return status;
}

/* The newcomer's address reaches pages and terminals, so it must be a plain one. */
static enum tl_status member_check(const struct tl_member *member, const struct tl_json *admission,
                                   struct tl_json *changes, struct tl_why *why)
{
    uint16_t roles = 0;

    tl_json_set(changes, "address", tl_json_text(member->address));
    if (!tl_bytes_eq(member->id, tl_bytes_str(tl_json_get_str(admission, "member"))) ||
        !tl_words_parse(&tl_role_words, tl_json_get_str(admission, "roles"), &roles) ||
        roles != member->roles)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the keys were made for another name or other roles");
    if (!tl_join_address_ok(tl_json_get_str(changes, "address")))
        return tl_why_set(why, TL_ERR_REFUSED, "the address must be a host and a port");
    return TL_OK;
}

/* Until it is approved, the same machine may correct its file.  That changes the fingerprint. */
static enum tl_status file_take(const struct tl_reception *r, const struct tl_json *admission,
                                const struct tl_json *request, struct tl_why *why)
{
    struct tl_json *changes = tl_json_object();
    char fingerprint[TL_FINGERPRINT_TEXT];
    struct tl_member member;
    void *memory;
    enum tl_status status =
        tl_handed_file_read(&member, &memory, tl_json_get_str(request, "file"), why);

    if (status == TL_OK && tl_json_has_str(admission, "state", TL_ADMISSION_APPROVED))
        status =
            tl_why_set(why, TL_ERR_REFUSED, "it was approved with the address %s, so use that one",
                       tl_json_get_str(admission, "address"));
    if (status == TL_OK)
        status = member_check(&member, admission, changes, why);
    if (status == TL_OK) {
        tl_join_fingerprint(fingerprint, &member, &r->genesis->chain_id);
        TL_SET(changes, TL_STR("fingerprint", fingerprint), TL_STR("state", TL_ADMISSION_ARRIVED),
               TL_STR("claim", tl_json_get_str(request, "claim")),
               TL_STR("file", tl_json_get_str(request, "file")));
        status = tl_admission_update(r->all, admission, tl_json_keep(changes), why);
    }
    tl_json_free(changes);
    tl_mem_free(memory);
    return status;
}

static enum tl_status request_take(const struct tl_reception *r, const struct tl_json *admission,
                                   const struct tl_json *request, struct tl_why *why)
{
    const char *file = tl_json_get_chars(request, "file");
    struct tl_json *changes;

    if (file != NULL && !tl_json_has_str(admission, "file", file))
        return file_take(r, admission, request, why);
    if (!tl_json_get_bool(request, "ready") || tl_json_get_str(admission, "plan")[0] == '\0' ||
        tl_json_get_int(admission, "ready_s") == tl_now_s())
        return TL_OK;
    changes = TL_OBJECT(TL_INT("ready_s", tl_now_s()));
    return tl_admission_update(r->all, admission, changes, why);
}

static struct tl_json *answer_of(const struct tl_reception *r, const struct tl_json *admission,
                                 const struct tl_json *request)
{
    const struct tl_file_bytes *genesis = &r->genesis->bytes;
    struct tl_json *answer = tl_json_object();

    tl_json_share(answer, admission, "roles commission share expires_s state");
    TL_SET(answer, TL_STR("inviter", r->inviter), TL_BYTES("ledger", r->genesis->genesis.name),
           TL_TREE("chain_id", tl_json_hex(tl_bytes(r->genesis->chain_id.b, TL_HASH_BYTES))));
    if (tl_json_get_str(admission, "plan")[0] != '\0' && !tl_json_get_bool(request, "ready")) {
        tl_json_set_str(answer, "plan", tl_json_get_str(admission, "plan"));
        tl_json_set(answer, "genesis", tl_json_hex(tl_bytes(genesis->text, genesis->len)));
    }
    return answer;
}

static bool claim_fits(const struct tl_json *admission, const struct tl_json *request)
{
    const char *bound = tl_json_get_str(admission, "claim");
    const char *claim = tl_json_get_str(request, "claim");
    unsigned differs = 0;

    if (strlen(claim) != CLAIM_HEX)
        return bound[0] == '\0' && tl_json_get(request, "file") == NULL;
    for (size_t i = 0; bound[i] != '\0' && i < CLAIM_HEX; i++)
        differs |= (unsigned)(bound[i] ^ claim[i]); /* in constant time */
    return differs == 0;
}

/* False: the request is not for this invitation. */
static bool admission_answer(const struct tl_reception *r, const struct tl_json *admission,
                             struct tl_bytes body, struct tl_audit_answer *out)
{
    uint8_t secret[TL_JOIN_SECRET_BYTES];
    struct tl_json *request = NULL;
    struct tl_json *answer = NULL;
    struct tl_why why = {0};
    enum tl_status status = TL_ERR_NOT_FOUND;

    if (tl_admission_is_open(admission) &&
        tl_unhex(secret, sizeof secret, tl_json_get_str(admission, "secret")))
        request = tl_join_open(secret, TL_BYTES_NONE, body);
    if (request == NULL)
        return false;
    if (claim_fits(admission, request))
        status = request_take(r, admission, request, &why);
    if (status == TL_OK) {
        answer = answer_of(r, admission, request);
    } else if (status == TL_ERR_REFUSED || status == TL_ERR_ENCODING) {
        answer = TL_OBJECT(TL_STR("refused", why.text));
    } else if (status != TL_ERR_NOT_FOUND) {
        out->code = 503;
    }
    if (answer != NULL) {
        const struct tl_bytes sealed = tl_join_seal(secret, body, answer);

        tl_buf_put(&out->body, sealed.ptr, sealed.len);
        out->code = 200;
        tl_mem_free((void *)sealed.ptr);
    }
    tl_json_free(answer);
    tl_json_free(request);
    return true;
}

static void on_post(void *host, struct tl_bytes body, struct tl_audit_answer *out)
{
    const struct tl_reception *r = host;
    struct tl_json *admissions = NULL;
    struct tl_why ignored = {0};

    out->type = "application/octet-stream";
    out->code = tl_admissions_read(r->all, &admissions, &ignored) == TL_OK ? 404 : 503;
    TL_EACH_ITEM (admission, admissions)
        if (admission_answer(r, admission, body, out))
            break;
    if (out->code != 200) /* nng sends no answer without a body */
        tl_buf_put(&out->body, "\n", 1);
    tl_json_free(admissions);
}

void tl_reception_stop(struct tl_reception *reception)
{
    tl_http_stop(reception->server);
    reception->server = NULL;
}

enum tl_status tl_reception_listen(struct tl_reception *reception, const char *address,
                                   struct tl_why *why)
{
    char url[sizeof reception->url];

    TL_FORMAT(url, "http://%s", address);
    if (reception->server != NULL && strcmp(url, reception->url) == 0)
        return TL_OK;
    tl_reception_stop(reception);
    if (address[0] == '\0')
        return TL_OK;
    memcpy(reception->url, url, sizeof url);
    tl_nng_start();
    return tl_http_serve(&reception->server,
                         &(struct tl_http_service){reception->url, TL_JOIN_PATH,
                                                   TL_JOIN_REQUEST_MAX, TL_JOIN_ANSWER_MAX, on_post,
                                                   reception},
                         why);
}
