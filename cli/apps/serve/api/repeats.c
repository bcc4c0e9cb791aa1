/* Gives a write with an Idempotency-Key its effect once, and the same answer each time (ADR 56).
 *
 * If the server dies between the claim and the reply, the repeat runs again, with the first day and
 * the same reference.  The ledger then drops what it has already. */
#include "private.h"

#include "base/mem.h"

#define KEY_BYTES_MAX 255u

/* The draft standard puts quotes around the key, and most clients do not. */
static bool read_key(const char *header, char key[KEY_BYTES_MAX + 1u])
{
    size_t len = strlen(header);

    while (len > 0 && (header[len - 1u] == ' ' || header[len - 1u] == '\t'))
        len--;
    if (len >= 2 && header[0] == '"' && header[len - 1u] == '"') {
        header++;
        len -= 2u;
    }
    for (size_t i = 0; i < len; i++)
        if (header[i] < ' ' || header[i] > '~')
            return false;
    return len >= 1 && tl_fits(key, KEY_BYTES_MAX + 1u, "%.*s", (int)len, header);
}

static void hash_content(struct tl_hash *out, const struct tl_api_request *r)
{
    char *text =
        tl_json_dump_sorted((r->route->flags & TL_ROUTE_OWN_BODY) != 0 ? r->body : r->args);
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/request/v1");
    tl_hasher_put(&hasher, tl_bytes_str(r->route->operation->name));
    tl_hasher_put(&hasher, tl_bytes_str(text));
    tl_hasher_done(&hasher, out);
    tl_mem_free(text);
}

static void replay(struct tl_api_request *r, struct tl_request_note *note)
{
    tl_api_send(r, (unsigned)note->code,
                note->code >= 400 ? "application/problem+json" : "application/json", note->reply,
                note->reply_len);
    note->reply = NULL;
    tl_api_header(r, "Idempotent-Replayed", "true");
}

static void run_and_keep(struct tl_api_request *r, const struct tl_request_note *claim,
                         void (*perform)(struct tl_api_request *r))
{
    struct tl_request_note note = *claim;

    r->in.today = (struct tl_day){true, claim->day};
    r->in.ref = claim->ref;
    perform(r);
    r->in.ref = NULL;
    note.what = TL_NOTE_REPLY;
    note.purpose = tl_api_purpose(r);
    note.code = r->answer->code;
    note.reply = r->answer->body;
    note.reply_len = r->answer->len;
    /* The write is final either way, and without this note a repeat is as after a crash. */
    if (r->settled && tl_desk_note(r->api->desk, &note, &(struct tl_why){0}) != TL_OK)
        r->settled = false;
}

void tl_api_once(struct tl_api_request *r, void (*perform)(struct tl_api_request *r))
{
    const char *header = r->ask->header(r->ask, "Idempotency-Key");
    char key[KEY_BYTES_MAX + 1u];
    struct tl_customer_turn turn;
    struct tl_request_note note = {.what = TL_NOTE_CLAIM, .token = r->token.name, .key = key};
    struct tl_why why = {0};
    enum tl_status status;

    if (header == NULL || !r->route->operation->writes) {
        perform(r);
        return;
    }
    if (!read_key(header, key)) {
        tl_api_refuse(r, TL_PROBLEM_INVALID, "an Idempotency-Key has 1 to %u ASCII characters",
                      KEY_BYTES_MAX);
        return;
    }
    status = tl_desk_turn(r->api->desk, &note, &turn, &why);
    if (status == TL_ERR_CONFLICT) {
        tl_api_refuse(r, TL_PROBLEM_UNDER_WAY,
                      "a request with this Idempotency-Key has no answer yet; send it again soon");
        return;
    }
    hash_content(&note.content, r);
    if (status == TL_OK)
        status = tl_desk_note(r->api->desk, &note, &why);
    if (status != TL_OK && (r->route->flags & TL_ROUTE_GUEST) != 0) /* the cause may name a file */
        tl_api_refuse(r, TL_PROBLEM_UNAVAILABLE, "the server cannot note the request now");
    else if (status != TL_OK)
        tl_api_fail(r, status, &why);
    else if (note.claimed == TL_CLAIM_DIFFERS)
        tl_api_refuse(r, TL_PROBLEM_KEY_REUSED,
                      "this Idempotency-Key came with other content before; use a new key");
    else if (note.claimed == TL_CLAIM_ANSWERED)
        replay(r, &note);
    else
        run_and_keep(r, &note, perform);
    tl_mem_free(note.reply);
    tl_turn_end(&turn);
}
