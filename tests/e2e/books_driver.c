/* Calls one function of a connector, without a node.  It reads a JSON object from standard input,
 * and prints {ok, why, result, requests, warning}.  See books/driver.py. */
#include "connectors/connector.h"

#include "tl/listener.h"

#include <stdio.h>
#include <string.h>

static enum tl_status page_take(void *host, const struct tl_json *records, struct tl_why *why)
{
    (void)why;
    for (size_t i = 0; i < tl_json_count(records); i++)
        tl_json_add(host, tl_json_keep(tl_json_at(records, i)));
    return TL_OK;
}

static enum tl_status read_all(struct tl_books_session *session, const struct tl_json *in,
                               struct tl_json *out, struct tl_why *why)
{
    struct tl_json *records = tl_json_array();
    struct tl_books_reading reading = {.cursor_s = tl_json_get_int(in, "cursor_s"),
                                       .money_from = (int32_t)tl_json_get_int(in, "day"),
                                       .take = page_take,
                                       .host = records};
    const enum tl_status status = tl_books_read(session, &reading, why);

    tl_json_set(out, "result", records);
    tl_json_set(out, "was_full", tl_json_bool(reading.was_full));
    tl_json_set_int(out, "cursor_s", reading.next_cursor_s);
    return status;
}

static enum tl_status document_get(struct tl_books_session *session, const char *id,
                                   struct tl_json *out, struct tl_why *why)
{
    struct tl_books_document document = {.link = ""};
    const enum tl_status status = session->connector->document(session, id, &document, why);

    tl_json_set(out, "pdf", tl_json_hex(tl_bytes(document.pdf.bytes, document.pdf.len)));
    tl_json_set_str(out, "link", document.link);
    tl_books_answer_free(&document.pdf);
    return status;
}

static enum tl_status call(struct tl_books_session *session, const struct tl_json *in,
                           struct tl_json *out, struct tl_why *why)
{
    const struct tl_connector *connector = session->connector;
    const char *name = tl_json_get_str(in, "call");
    const char *id = tl_json_get_str(in, "id");
    const struct tl_books_payment payment = {
        tl_json_get_str(in, "mark"),         tl_json_get_str(in, "customer"),
        tl_json_get_str(in, "invoice"),      tl_json_get_str(in, "account"),
        (int32_t)tl_json_get_int(in, "day"), (uint32_t)tl_json_get_int_or(in, "currency", 840),
        tl_json_get_int(in, "amount")};
    enum tl_books_refusal refusal = TL_BOOKS_ACCEPTED;
    struct tl_json *result = NULL;
    enum tl_status status = TL_ERR_USAGE;

    if (strcmp(name, "read") == 0)
        return read_all(session, in, out, why);
    if (strcmp(name, "document") == 0)
        return document_get(session, id, out, why);
    if (strcmp(name, "reminders") == 0) {
        bool on = false;

        status = connector->reminders(session, &on, why);
        tl_json_set_bool(out, "result", on);
        return status;
    }
    if (strcmp(name, "companies") == 0)
        status = connector->companies(session, result = tl_json_array(), why);
    else if (strcmp(name, "company") == 0)
        status = connector->company(session, result = tl_json_object(), why);
    else if (strcmp(name, "get") == 0)
        status = tl_books_get(session, (enum tl_books_kind)tl_json_get_int(in, "kind"), id, &result,
                              why);
    else if (strcmp(name, "find") == 0)
        status = tl_books_find(session, &payment, &result, why);
    else if (strcmp(name, "pay") == 0)
        status = connector->pay(session, &payment, &refusal, why);
    else if (strcmp(name, "reverse") == 0)
        status = connector->reverse(session, id, payment.paid_on, &refusal, why);
    tl_json_set(out, "result", result != NULL ? result : tl_json_int(refusal));
    return status;
}

static void message_take(void *out, const struct tl_message *message)
{
    tl_json_set_str(out, "warning", message->text);
}

int main(void)
{
    static char text[1u << 16];
    struct tl_why why = {0};
    struct tl_json *in = tl_json_parse(tl_bytes(text, fread(text, 1, sizeof text, stdin)), why.text,
                                       sizeof why.text);
    struct tl_json *out = tl_json_object();
    const struct tl_listener listener = {.message = message_take, .host = out};
    struct tl_books_session session = {.listener = &listener,
                                       .connector =
                                           tl_connector_named(tl_json_get_str(in, "vendor")),
                                       .address = tl_json_get_str(in, "address"),
                                       .company_id = tl_json_get_str(in, "company"),
                                       .user = tl_json_get_str(in, "user"),
                                       .secret = tl_json_get_str(in, "secret")};
    const enum tl_status status =
        session.connector != NULL ? call(&session, in, out, &why) : TL_ERR_USAGE;

    tl_json_set(out, "ok", tl_json_bool(status == TL_OK));
    tl_json_set_str(out, "why", why.text);
    tl_json_set_int(out, "requests", (int64_t)session.requests);
    tl_json_print(out, stdout);
    tl_books_session_fini(&session);
    tl_json_free(out);
    tl_json_free(in);
    return 0;
}
