/* mail_driver SETTINGS: runs the email code on requests from standard input, one JSON object a
 * line, and answers each with a line.  "do" is write, send, check or read. */
#include "base/mem.h"
#include "mail/mailbox.h"

#include <stdlib.h>
#include <string.h>

static const char *text_of(const struct tl_json *request, const char *key)
{
    return tl_json_chars(tl_json_get(request, key));
}

static void set_text(struct tl_json *object, const char *key, const char *text)
{
    if (text != NULL)
        tl_json_set_str(object, key, text);
}

static void send_message(struct tl_smtp *smtp, const char *to, struct tl_bytes message,
                         struct tl_json *answer)
{
    static const char *const kinds[] = {"unclear", "taken",   "later",
                                        "down",    "refused", "opted out"};
    struct tl_handoff handoff;

    tl_smtp_send(smtp, to, message, &handoff);
    set_text(answer, "kind", kinds[handoff.kind]);
    set_text(answer, "detail", handoff.detail);
    set_text(answer, "tracking", handoff.tracking);
}

/* Without `smtp` the answer holds the message. */
static enum tl_status write_message(const struct tl_email_settings *settings, struct tl_smtp *smtp,
                                    const struct tl_json *request, struct tl_json *answer,
                                    struct tl_why *why)
{
    const char *path = text_of(request, "file");
    struct tl_file_bytes content = {0};
    enum tl_status status = path != NULL ? tl_file_read(path, 1u << 26, &content, why) : TL_OK;
    const struct tl_email_file file = {text_of(request, "file_name"), text_of(request, "file_type"),
                                       tl_bytes(content.text, content.len)};
    const struct tl_email email = {.id = text_of(request, "id"),
                                   .to = text_of(request, "to"),
                                   .to_name = text_of(request, "to_name"),
                                   .subject = text_of(request, "subject"),
                                   .text = text_of(request, "text"),
                                   .html = text_of(request, "html"),
                                   .language = text_of(request, "language"),
                                   .to_staff = tl_json_get(request, "to_staff") != NULL,
                                   .files = &file,
                                   .file_count = path != NULL ? 1u : 0u};
    char *message = NULL;
    size_t len = 0;

    if (status == TL_OK)
        status = tl_email_write(settings, &email, &message, &len, why);
    if (status == TL_OK && smtp != NULL)
        send_message(smtp, email.to, tl_bytes(message, len), answer);
    else
        set_text(answer, "message", message);
    tl_mem_free(message);
    tl_file_bytes_free(&content);
    return status;
}

/* It fails on the subject "full disk" while the request says "failing". */
struct collector {
    struct tl_json *events;
    bool failing;
};

static enum tl_status collect(void *host, const struct tl_inbound *inbound, struct tl_why *why)
{
    static const char *const kinds[] = {"reply",
                                        "automatic",
                                        "opt-out",
                                        "bounce",
                                        "failed",
                                        "delivered",
                                        [TL_INBOUND_REFUSED] = "refused"};
    static const char *const sources[] = {NULL, "person", "staff", "bulk", "program", "automatic"};
    struct collector *collector = host;
    struct tl_json *event;

    if (collector->failing && inbound->subject != NULL &&
        strcmp(inbound->subject, "full disk") == 0)
        return tl_why_set(why, TL_ERR_IO, "the disk is full");
    event = tl_json_object();
    set_text(event, "kind", kinds[inbound->kind]);
    set_text(event, "key", inbound->key);
    set_text(event, "id", inbound->id);
    set_text(event, "address", inbound->address);
    set_text(event, "subject", inbound->subject);
    set_text(event, "text", inbound->text);
    set_text(event, "notes", inbound->notes);
    set_text(event, "source", sources[inbound->source]);
    set_text(event, "detail", inbound->detail);
    tl_json_set(event, "only_if_ours", tl_json_bool(inbound->only_if_ours));
    tl_json_set_int(event, "time", inbound->time_s);
    tl_json_add(collector->events, event);
    return TL_OK;
}

static enum tl_status is_ours(void *host, const struct tl_inbound *inbound, bool *out,
                              struct tl_why *why)
{
    (void)host;
    (void)why;
    *out = inbound->id != NULL;
    return TL_OK;
}

static struct tl_json *positions; /* by place, until the driver ends */

static enum tl_status load(void *host, const char *place, struct tl_mail_position *out,
                           struct tl_why *why)
{
    const struct tl_json *numbers = tl_json_get(positions, place);

    (void)host;
    (void)why;
    out->count = tl_json_count(numbers);
    out->cap = out->count + 1u;
    out->number = tl_mem_new(out->cap, sizeof *out->number);
    for (size_t i = 0; i < out->count; i++)
        (void)tl_json_number(tl_json_at(numbers, i), (int64_t *)&out->number[i]);
    return TL_OK;
}

static enum tl_status store(void *host, const char *place, const struct tl_mail_position *position,
                            struct tl_why *why)
{
    struct tl_json *numbers = tl_json_array();

    (void)host;
    (void)why;
    for (size_t i = 0; i < position->count; i++)
        tl_json_add(numbers, tl_json_int((int64_t)position->number[i]));
    tl_json_set(positions, place, numbers);
    return TL_OK;
}

/* The request may have the times "connected" and "first", and ask for the "folders". */
static enum tl_status read_mailbox(const struct tl_email_settings *settings,
                                   const struct tl_json *request, struct tl_json *answer,
                                   struct tl_why *why)
{
    struct collector collector = {tl_json_array(), tl_json_get(request, "failing") != NULL};
    const struct tl_mailbox_keeper keeper = {
        .taker = {collect, &collector},
        .start = {tl_json_get_int_or(request, "connected", 1000000),
                  tl_json_get_int_or(request, "first", 1000000)},
        .is_ours = is_ours,
        .load = load,
        .store = store};
    struct tl_mailbox_folders folders;
    const enum tl_status status = tl_mailbox_read(settings, &keeper, &folders, why);

    tl_json_set(answer, "events", collector.events);
    if (tl_json_get(request, "folders") != NULL)
        set_text(answer, "folders", folders.text);
    return status;
}

static void serve(const struct tl_email_settings *settings, struct tl_smtp *smtp,
                  const struct tl_json *request)
{
    const char *action = text_of(request, "do");
    struct tl_json *answer = tl_json_object();
    struct tl_why why;
    enum tl_status status;

    if (strcmp(action, "check") == 0)
        status = tl_smtp_check(smtp, &why);
    else if (strcmp(action, "read") == 0)
        status = read_mailbox(settings, request, answer, &why);
    else
        status = write_message(settings, strcmp(action, "send") == 0 ? smtp : NULL, request, answer,
                               &why);
    if (status != TL_OK)
        set_text(answer, "error", why.text);
    tl_json_print_line(answer, stdout);
    (void)fflush(stdout);
    tl_json_free(answer);
}

int main(int argc, char **argv)
{
    struct tl_fields fields;
    struct tl_email_settings settings;
    struct tl_smtp *smtp = NULL;
    struct tl_why why = {.text = "usage: mail_driver SETTINGS"};
    char *line = NULL;
    size_t cap = 0;

    if (argc != 2 || tl_fields_open(&fields, argv[1], &why) != TL_OK) {
        (void)fprintf(stderr, "%s\n", why.text);
        return 1;
    }
    tl_email_settings_read(&settings, &fields);
    if (fields.status != TL_OK || tl_smtp_new(&smtp, &settings, &fields.why) != TL_OK) {
        (void)fprintf(stderr, "%s\n", fields.why.text);
        tl_fields_close(&fields);
        return 1;
    }
    positions = tl_json_object();
    while (getline(&line, &cap, stdin) > 0) {
        struct tl_json *request = tl_json_parse(tl_bytes_str(line), why.text, sizeof why.text);

        serve(&settings, smtp, request);
        tl_json_free(request);
    }
    free(line);
    tl_json_free(positions);
    tl_smtp_free(smtp);
    tl_fields_close(&fields);
    return 0;
}
