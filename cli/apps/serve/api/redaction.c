/* Checks the requests and answers of a token without the right `vault`. */
#include "private.h"

#include "base/mem.h"
#include "keys/run.h"

#include "tl/entry.h"

#define CUSTOMER "customer"
/* A message quotes at least so much of a name. */
#define QUOTED_BYTES 40u

static bool must_redact(const struct tl_api_request *r)
{
    return (r->route->flags & TL_ROUTE_OPEN) == 0 && (r->token.rights & TL_MAY_VAULT) == 0;
}

/* ---- raw entries ---- */

enum tl_status tl_redact_entry(const struct tl_api_request *r, const char *type, struct tl_why *why)
{
    static const char *const personal[] = {"VAULT_PUT",          "ERASURE_REQUEST",
                                           "ERASURE_ATTESTED",   "DOCUMENT_ATTACHED",
                                           "DOCUMENT_WITHDRAWN", "PERSON_MATCH"};
    const struct tl_type_info *info = type != NULL ? tl_type_named(tl_bytes_str(type)) : NULL;

    for (size_t i = 0; info != NULL && i < TL_COUNT(personal); i++)
        if (must_redact(r) && strcmp(info->name, personal[i]) == 0)
            return tl_why_field(why, TL_ERR_DENIED, "type",
                                "%s changes personal data, and the token lacks the right: vault",
                                info->name);
    return TL_OK;
}

/* ---- operations ---- */

/* Messages quote the customer that the operation was given; the client must read what it sent. */
static void reword(char out[TL_WHY_MAX], const char *text, const char *key, const char *sent)
{
    const size_t quoted = strlen(key) < QUOTED_BYTES ? strlen(key) : QUOTED_BYTES;
    size_t len = 0;

    while (*text != '\0' && len + 1u < TL_WHY_MAX) {
        size_t same = 0;

        while (key[same] != '\0' && key[same] == text[same])
            same++;
        if (same == 0 || same < quoted) {
            out[len++] = *text++;
            continue;
        }
        for (const char *at = sent; *at != '\0' && len + 1u < TL_WHY_MAX; at++)
            out[len++] = *at;
        text += same;
    }
    out[len] = '\0';
}

static void reword_all(struct tl_api_request *r, const struct tl_json *warnings, const char *key,
                       const char *sent, struct tl_why *why)
{
    char text[TL_WHY_MAX];

    /* Both begin with the creditor, if one was named, and a message may leave that out. */
    if (strchr(sent, ':') != NULL && strncmp(key, sent, strcspn(sent, ":") + 1u) == 0) {
        key = strchr(key, ':') + 1;
        sent = strchr(sent, ':') + 1;
    }
    TL_EACH_ITEM (warning, warnings) {
        reword(text, tl_json_chars(warning), key, sent);
        tl_json_add(r->warnings, tl_json_str(text));
    }
    reword(text, why->text, key, sent);
    (void)memcpy(why->text, text, strlen(text) + 1u);
}

static enum tl_status run_for(struct tl_api_request *r, struct tl_lease *lease, const char *key,
                              struct tl_sink *sink, FILE *file, struct tl_why *why)
{
    struct tl_json *args = tl_json_object();
    struct tl_json *warnings = lease->warnings = tl_json_array();
    struct tl_arguments in = r->in;
    enum tl_status status;

    tl_json_merge(args, r->args);
    tl_json_set_str(args, CUSTOMER, key);
    in.args = args;
    status = tl_operation_run(lease->ws, &in, sink, file, why);
    reword_all(r, warnings, key, tl_json_get_str(r->args, CUSTOMER), why);
    lease->warnings = NULL;
    tl_json_free(warnings);
    tl_json_free(args);
    return status;
}

enum tl_status tl_redact_run(struct tl_api_request *r, struct tl_lease *lease, struct tl_sink *sink,
                             FILE *file, struct tl_why *why)
{
    const char *sent = tl_json_get_chars(r->args, CUSTOMER);
    struct tl_stand_ins stand_ins;
    char *key = NULL;
    enum tl_status status;

    if (sent == NULL || !must_redact(r))
        return tl_serve_run(lease->ws, &r->in, sink, file, why);
    lease->warnings = NULL; /* the operation gives them again */
    status = tl_stand_ins_open(&stand_ins, lease->ws, true, why);
    if (status == TL_OK)
        status = tl_stand_in_read(&stand_ins, sent, &key, why);
    if (status == TL_OK)
        status = run_for(r, lease, key, sink, file, why);
    tl_mem_free(key);
    return status;
}

/* ---- answers ---- */

struct redaction {
    struct tl_api_request *r;
    struct tl_json *personal; /* an object with the keys of the columns to leave out */
    struct tl_json *shown;    /* by customer key */
    bool asked;               /* for the lease, which waits until a customer is met */
    struct tl_lease *lease;
    struct tl_stand_ins stand_ins;
    bool has_stand_ins;
};

/* Account numbers are marked too, but `read` has them: they are how a program names a debt. */
static void note_columns(struct tl_json *personal, const struct tl_shape *shape)
{
    for (const struct tl_section *s = shape->section; s->columns != NULL; s++)
        for (const struct tl_column *column = s->columns; column->key != NULL; column++)
            if (column->personal && strcmp(column->key, "number") != 0)
                tl_json_set_bool(personal, column->key, true);
}

static struct tl_json *personal_columns(const struct tl_operation *operation)
{
    struct tl_json *personal = tl_json_object();

    if (operation->shape != NULL)
        note_columns(personal, operation->shape);
    for (size_t i = 0; operation->shapes != NULL && operation->shapes(i) != NULL; i++)
        note_columns(personal, operation->shapes(i));
    return personal;
}

/* Borrowed.  NULL: the databases cannot say what the key is. */
static const struct tl_json *customer_shown(struct redaction *v, const char *key,
                                            const char *case_id)
{
    struct tl_why why = {0};

    if (!v->asked) {
        v->asked = true;
        if (tl_pool_take(v->r->pool, NULL, &v->lease, &why) == TL_OK)
            v->has_stand_ins = tl_stand_ins_open(&v->stand_ins, v->lease->ws, false, &why) == TL_OK;
    }
    if (v->has_stand_ins && tl_json_get(v->shown, key) == NULL)
        tl_json_set(v->shown, key, tl_stand_in_for(&v->stand_ins, key, case_id));
    return tl_json_get(v->shown, key);
}

static struct tl_json *redacted(struct redaction *v, const struct tl_json *value);

/* NOLINTNEXTLINE(misc-no-recursion): the parser bounds the depth */
static struct tl_json *redacted(struct redaction *v, const struct tl_json *value)
{
    const struct tl_json *from = value;
    struct tl_json *to = NULL;

    if (tl_json_is_object(value)) {
        to = tl_json_object();
        /* NOLINTNEXTLINE(misc-no-recursion): the parser bounds the depth */
        TL_EACH_MEMBER (member, value) {
            const bool customer = strcmp(member.key, CUSTOMER) == 0;

            if (customer && tl_json_chars(member.value) != NULL) {
                member.value =
                    customer_shown(v, tl_json_chars(member.value), tl_json_get_chars(from, "case"));
                if (member.value != NULL)
                    tl_json_set(to, member.key, tl_json_keep(member.value));
            } else if (customer || tl_json_is_null(member.value) ||
                       tl_json_get(v->personal, member.key) == NULL) {
                tl_json_set(to, member.key, redacted(v, member.value));
            }
        }
        return to;
    }
    if (!tl_json_is_array(value))
        return tl_json_is_null(value) ? tl_json_null() : tl_json_keep(value);
    to = tl_json_array();
    TL_EACH_ITEM (item, value)
        tl_json_add(to, redacted(v, item));
    return to;
}

/* The status and the headers stay. */
static void replace_body(struct tl_http_answer *answer, struct tl_json *take)
{
    tl_mem_free(answer->body);
    answer->body = tl_json_dump(take);
    answer->len = strlen(answer->body) + 1u;
    answer->body[answer->len - 1u] = '\n';
    tl_json_free(take);
}

void tl_redact_answer(struct tl_api_request *r)
{
    struct redaction v = {.r = r};
    struct tl_json *body;

    /* Files, such as receipts, hold only what the ledger has. */
    if (!must_redact(r) || r->answer->len == 0 || r->route->operation->media != NULL)
        return;
    body = tl_json_try(tl_bytes(r->answer->body, r->answer->len));
    if (body == NULL) {
        tl_api_refuse(r, TL_PROBLEM_FAULT, "cannot check the answer for personal data");
        return;
    }
    v.personal = personal_columns(r->route->operation);
    v.shown = tl_json_object();
    replace_body(r->answer, redacted(&v, body));
    if (v.lease != NULL)
        tl_pool_give_back(v.lease);
    tl_json_free(v.shown);
    tl_json_free(v.personal);
    tl_json_free(body);
}
