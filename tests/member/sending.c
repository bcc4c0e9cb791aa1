/* Keeps a list of open items, runs passes of `tally send`, and reads the emails back. */
#include "sending.h"

#include "base/mem.h"
#include "records/routine.h"
#include "setup/alone.h"
#include "workspace/inside.h"

#include "tl/file.h"

#include <gmime/gmime.h>

#define ZONE         "America/Chicago"
#define DOMAIN       "@example.com"
#define INVOICES_MAX 1024u

static struct {
    struct invoice invoice[INVOICES_MAX];
    size_t invoices;
    struct tl_json *emails;
    const struct tl_json *result;
    unsigned received;
} office;

const char *shipped_policy(void)
{
    return shipped_policy_named("us-commercial");
}

const char *shipped_policy_named(const char *name)
{
    const char *shipped = read_file(format(TL_TEST_EXAMPLES "/policies/%s.yaml", name));
    size_t len = strlen(shipped);
    char *alone = tl_policy_alone(shipped, &len);
    const char *policy = format("%.*s", (int)len, alone);

    tl_mem_free(alone);
    return policy;
}

void sending_start(const char *policy)
{
    member_start((struct member_plan){.policy = policy != NULL ? policy : shipped_policy(),
                                      .roles = "creditor,servicer",
                                      .zone = ZONE});
    sending_setup();
}

void sending_setup(void)
{
    memset(&office, 0, sizeof office);
    office.emails = kept(tl_json_array());
    EACH (folder, table("tmp; new; cur", "name"))
        assert_int_equal(
            tl_dir_make(format(MEMBER "/replies/%s", text(folder, "name")), TL_FILE_SECRET, NULL),
            TL_OK);
    settings("", NULL);
    morning(0, 10);
}

void settings(const char *lines, const char *attach)
{
    write_file(SETTINGS,
               format("live: true\ntime_zone: " ZONE "\n"
                      "sender: {name: Acme Supply, address: \"12 Mill Road, Albany, NY 12207\",\n"
                      "         phone: (518) 555-0100, contact: Pat Lane}\n"
                      "email: {from: billing" DOMAIN ", smtp: \"maildir:sent\",\n"
                      "        mailbox: \"maildir:replies\"%s}\n%s\n",
                      attach != NULL ? format(", attach: %s", attach) : "", lines));
}

void morning(int day, int hour)
{
    go(days_after(FIRST_DAY, day), hour);
    tally("day close --catch-up");
}

/* ---- the list ---- */

void put_invoice(struct invoice invoice)
{
    size_t i = 0;

    while (i < office.invoices && office.invoice[i].n != invoice.n)
        i++;
    assert_true(i < INVOICES_MAX);
    office.invoice[i] = invoice;
    office.invoices += i == office.invoices;
}

void drop_invoice(int n)
{
    size_t left = 0;

    for (size_t i = 0; i < office.invoices; i++)
        if (office.invoice[i].n != n)
            office.invoice[left++] = office.invoice[i];
    same_number(left, office.invoices - 1u);
    office.invoices = left;
}

static const char *given_or(const char *value, const char *otherwise)
{
    return value != NULL ? value : otherwise;
}

static const char *line_of(const struct invoice *invoice)
{
    const int customer = invoice->customer != 0 ? invoice->customer : invoice->n;

    return format("INV-%d,K%d,%s,\"%s\",%s,%s,Austin,TX,78701,%s,%s,%s,%s\n", invoice->n, customer,
                  given_or(invoice->name, format("Zebulon Works %d", customer)),
                  given_or(invoice->email, format("ap%d" DOMAIN, customer)),
                  given_or(invoice->phone, format("512-555-%d", 1000 + customer)),
                  given_or(invoice->street, format("%d Elm Street", customer)),
                  given_or(invoice->issued, "2070-04-20"), given_or(invoice->due, "2070-05-25"),
                  given_or(invoice->amount, "100.00"), given_or(invoice->language, ""));
}

void load(void)
{
    const char *csv = "Invoice,Customer No,Customer,Email,Phone,Street,City,State,ZIP,Invoice "
                      "Date,Due Date,Balance,Language\n";

    for (size_t i = 0; i < office.invoices; i++)
        append(csv, "%s", line_of(&office.invoice[i]));
    tally("reconcile %s --yes --as-of %s", write_file("list.csv", csv), today());
}

/* ---- what leaves ---- */

static struct tl_json *attachment(GMimePart *part)
{
    struct tl_json *file = tl_json_object();
    GMimeStream *stream = g_mime_stream_mem_new();
    const GByteArray *bytes = g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream);

    (void)g_mime_data_wrapper_write_to_stream(g_mime_part_get_content(part), stream);
    tl_json_set_str(file, "name", g_mime_part_get_filename(part));
    tl_json_set(file, "hex", tl_json_hex(tl_bytes(bytes->data, bytes->len)));
    g_object_unref(stream);
    return file;
}

static void read_part(GMimeObject *parent, GMimeObject *part, void *email)
{
    (void)parent;
    if (GMIME_IS_PART(part) && g_mime_part_is_attachment((GMimePart *)part)) {
        tl_json_add(kept(tl_json_keep(at(email, "files"))), attachment((GMimePart *)part));
    } else if (g_mime_content_type_is_type(g_mime_object_get_content_type(part), "text", "plain")) {
        char *words = g_mime_text_part_get_text((GMimeTextPart *)part);

        tl_json_set_str(email, "text", words);
        g_free(words);
    }
}

static const char *header(GMimeMessage *message, const char *name)
{
    const char *value = g_mime_object_get_header((GMimeObject *)message, name);

    if (value == NULL)
        value = g_mime_object_get_header(g_mime_message_get_mime_part(message), name);
    expect(value != NULL, "an email has no %s", name);
    return value;
}

/* The sender has started GMime by now. */
static struct tl_json *read_email(const char *path)
{
    const char *raw = read_file(path);
    GMimeStream *stream = g_mime_stream_mem_new_with_buffer(raw, strlen(raw));
    GMimeParser *parser = g_mime_parser_new_with_stream(stream);
    GMimeMessage *message = g_mime_parser_construct_message(parser, NULL);
    struct tl_json *email = kept(tl_json_object());

    assert_non_null(message);
    tl_json_set_str(email, "to", replace(header(message, "Delivered-To"), DOMAIN, ""));
    tl_json_set_str(email, "id", header(message, "Message-ID"));
    tl_json_set_str(email, "subject", header(message, "Subject"));
    tl_json_set_str(email, "language", header(message, "Content-Language"));
    tl_json_set(email, "files", tl_json_array());
    g_mime_message_foreach(message, read_part, email);
    g_object_unref(message);
    g_object_unref(parser);
    g_object_unref(stream);
    return email;
}

const struct tl_json *pass(int code, const char *options)
{
    struct tl_json *emails = kept(tl_json_array());

    office.result = tally_exits(code, "send %s", options);
    EACH (path, files(MEMBER "/sent/new/*")) {
        const struct tl_json *email = read_email(text(path, ""));

        tl_json_add(emails, tl_json_keep(email));
        tl_json_add(office.emails, tl_json_keep(email));
        assert_int_equal(rename(text(path, ""), replace(text(path, ""), "/new/", "/cur/")), 0);
    }
    return emails;
}

const struct tl_json *pass_result(void)
{
    return office.result;
}

const struct tl_json *all_emails(void)
{
    return office.emails;
}

const char *why_unsent(int n)
{
    return text(last_of(where(tally("send waiting"), "number", format("INV-%d", n))), "reason");
}

/* ---- what comes back ---- */

void receive(const char *email)
{
    write_file(format(MEMBER "/replies/new/%06u.test", ++office.received), email);
}

void reply(const struct tl_json *email, const char *words, const char *from)
{
    const char *quoted = "";

    for (const char *line = text(email, "text"); *line != '\0';) {
        const size_t len = strcspn(line, "\n");

        append(quoted, "> %.*s\n", (int)len, line);
        line += len + (line[len] == '\n');
    }
    receive(format("From: %s\nTo: billing" DOMAIN "\nSubject: Re: %s\nIn-Reply-To: %s\n"
                   "MIME-Version: 1.0\nContent-Type: text/plain; charset=utf-8\n\n%s\n\n%s",
                   given_or(from, format("%s" DOMAIN, text(email, "to"))), text(email, "subject"),
                   text(email, "id"), words, quoted));
}

void report_notices_on(void)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_routine_job_write(records, TL_ROUTINE_REPORT_NOTICES,
                         &(struct tl_routine_job){.at_s = 1, .period = 1});
}
