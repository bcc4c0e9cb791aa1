/* Writes an email with its files.  A file that fails is replaced or left out, and noted. */
#include "office.h"

#include "paper/page.h"

#include "base/mem.h"
#include "base/short_number.h"
#include "messages/envelope.h"
#include "vault/invoice_fields.h"

#include <strings.h>

#define INVOICES_BYTES_MAX (10u << 20)
#define LISTED_DEBTS_MAX   20u /* wording/compose.h */
#define LINE_TEXT          1024u

struct attacher {
    struct tl_email_file file[TL_EMAIL_INVOICES_MAX + 1u];
    size_t count;
    struct tl_file_bytes invoice[TL_EMAIL_INVOICES_MAX];
    char name[TL_EMAIL_INVOICES_MAX][TL_PDF_NAME_TEXT];
    size_t invoices;
    size_t bytes;
    size_t own;  /* the first files are staff's own, and are freed with this */
    char *plain; /* the statement, if it is text */
};

static bool add_invoice(struct attacher *a, struct tl_office *office, const char *number)
{
    struct tl_file_bytes *invoice = &a->invoice[a->invoices];
    char *name = a->name[a->invoices];
    char path[TL_PATH_MAX];

    if (!tl_envelope_folder_name(name, office->ws, number) ||
        !tl_path_join(path, sizeof path, office->settings.invoices, name) ||
        tl_file_read(path, INVOICES_BYTES_MAX - a->bytes, invoice, NULL) != TL_OK)
        return false;
    a->invoices++;
    a->bytes += invoice->len;
    a->file[a->count++] =
        (struct tl_email_file){name, "application/pdf", tl_bytes(invoice->text, invoice->len)};
    return true;
}

/* The PDF that is kept with the invoice.  A reminder goes out without one that cannot be read. */
static bool add_stored(struct attacher *a, struct tl_office *office, const struct tl_json *debt)
{
    struct tl_file_bytes *invoice = &a->invoice[a->invoices];
    struct tl_invoice_pdf pdf;
    struct tl_why ignored = {0};
    struct tl_id id;
    FILE *to;
    bool read;

    if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "pdf_case")) ||
        tl_invoice_pdf_find(office->ws, &id, &pdf, &ignored) != TL_OK || pdf.number == 0 ||
        pdf.bytes > INVOICES_BYTES_MAX - a->bytes)
        return false;
    to = tl_mem_stream(&invoice->text, &invoice->len);
    read = tl_invoice_pdf_write(office->ws, &id, pdf.number, "email", to, &ignored) == TL_OK;
    if (fclose(to) != 0 || !read) {
        tl_file_bytes_free(invoice);
        tl_office_note(office, "an invoice's PDF could not be read, and was left out");
        return false;
    }
    tl_envelope_pdf_name(a->name[a->invoices], tl_json_get_str(debt, "number"));
    a->bytes += invoice->len;
    a->file[a->count++] = (struct tl_email_file){a->name[a->invoices++], "application/pdf",
                                                 tl_bytes(invoice->text, invoice->len)};
    return true;
}

/* Of NUMBER.pdf. */
static void shorten_name(char name[TL_PDF_NAME_TEXT])
{
    char room[TL_SHORT_NUMBER_TEXT];
    char number[TL_PDF_NAME_TEXT];

    TL_FORMAT(number, "%.*s", (int)(strlen(name) - strlen(".pdf")), name);
    tl_envelope_pdf_name(name, tl_short_number(room, number));
}

/* False: an invoice is left out. */
static bool add_invoices(struct attacher *a, struct tl_office *office, const struct tl_json *facts)
{
    const struct tl_json *debts = tl_json_get(facts, "debts");
    const bool asks = tl_envelope_takes_pdfs(facts);
    const bool from_folder =
        office->settings.email.attach == TL_ATTACH_INVOICES && office->settings.invoices != NULL;

    for (size_t i = 0; i < tl_json_count(debts) && a->invoices < TL_EMAIL_INVOICES_MAX; i++)
        if (!(asks && add_stored(a, office, tl_json_at(debts, i))) && from_folder &&
            i < TL_EMAIL_INVOICES_MAX)
            (void)add_invoice(a, office, tl_json_get_chars(tl_json_at(debts, i), "number"));
    for (size_t i = 0; i < a->invoices && tl_json_get_bool(facts, "consumer"); i++)
        shorten_name(a->name[i]);
    return a->invoices == tl_json_count(debts);
}

static const char *type_of(const char *name)
{
    static const char *const types[][2] = {{".pdf", "application/pdf"}, {".png", "image/png"},
                                           {".jpg", "image/jpeg"},      {".jpeg", "image/jpeg"},
                                           {".txt", "text/plain"},      {".csv", "text/csv"}};
    const char *ending = strrchr(name, '.');

    for (size_t i = 0; i < TL_COUNT(types) && ending != NULL; i++)
        if (strcasecmp(ending, types[i][0]) == 0)
            return types[i][1];
    return "application/octet-stream";
}

/* An email of staff's own has only what they chose.  A verification is nothing without its
 * documents (12 CFR 1006.38(d)(2)). */
static enum tl_status attach_own(struct tl_office *office, const struct tl_json *facts,
                                 struct attacher *a, struct tl_why *why)
{
    const struct tl_json *names = tl_json_get(facts, "files");

    for (size_t i = 0; i < tl_json_count(names) && i < TL_EMAIL_INVOICES_MAX; i++) {
        struct tl_email_file *file = &a->file[a->count];
        struct tl_why cause = {0};
        const enum tl_status status =
            tl_message_file(office->ws, tl_json_get_str(facts, "draft"), i, &file->bytes, &cause);

        file->name = tl_json_chars(tl_json_at(names, i));
        file->type = type_of(file->name);
        if (status == TL_OK)
            a->own = ++a->count;
        else if (tl_json_has_str(facts, "step", "verification"))
            return tl_why_set(why, status, "%s", cause.text);
        else
            tl_office_note(office, "a file could not be read, and was left out");
    }
    return TL_OK;
}

/* Plain text needs no font and no room on a page, and has every word.  The tester of a letter must
 * see what would be printed, or why it would not. */
static enum tl_status attach_page(struct tl_office *office, const struct tl_outbound *message,
                                  struct attacher *a, struct tl_why *why)
{
    const bool spanish = strcmp(office->composed.language, "es") == 0;
    struct tl_email_file *file = &a->file[a->count++];
    struct tl_why cause = {0};

    *file = (struct tl_email_file){.name = spanish ? "estado-de-cuenta.pdf" : "statement.pdf",
                                   .type = "application/pdf"};
    if (message->way == TL_WAY_LETTERS) {
        file->name = "letter.pdf";
        return tl_office_print(office, message, &file->bytes, why);
    }
    if (tl_office_print(office, message, &file->bytes, &cause) == TL_OK)
        return TL_OK;
    a->plain = tl_page_text(office->composed.page);
    *file = (struct tl_email_file){spanish ? "estado-de-cuenta.txt" : "statement.txt", "text/plain",
                                   tl_bytes_str(a->plain)};
    tl_office_note(office, "the statement is plain text, because its PDF failed");
    tl_office_note(office, cause.text);
    return TL_OK;
}

/* The statement stands in for invoices that are missing, and has debts that the email has no room
 * to list. */
static enum tl_status attach(struct tl_office *office, const struct tl_outbound *message,
                             struct attacher *a, struct tl_why *why)
{
    const struct tl_send_settings *settings = &office->settings;
    const struct tl_json *debts = tl_json_get(message->facts, "debts");
    const size_t count = tl_json_count(debts);
    const bool letter = message->way == TL_WAY_LETTERS;
    const bool own = tl_json_get(message->facts, "draft") != NULL;
    bool statement =
        letter || own || settings->email.attach == TL_ATTACH_STATEMENT || count > LISTED_DEBTS_MAX;

    if (own) {
        const enum tl_status status = attach_own(office, message->facts, a, why);

        if (status != TL_OK)
            return status;
    }
    if (!letter && !own && settings->email.attach != TL_ATTACH_NOTHING &&
        !add_invoices(a, office, message->facts))
        statement = true;
    if (!statement || office->composed.page == NULL ||
        tl_json_has_str(message->facts, "step", "pay_link"))
        return TL_OK;
    return attach_page(office, message, a, why);
}

static const char *fact(const struct tl_outbound *message, const char *key)
{
    return tl_json_get_chars(message->facts, key);
}

enum tl_status tl_office_write_email(struct tl_office *office, const struct tl_outbound *message,
                                     const char *to, struct tl_why *why)
{
    const struct tl_composed *words = &office->composed;
    const bool redirected = to != message->to;
    const bool automated = tl_json_get_bool(message->facts, "automated");
    struct attacher a = {.count = 0};
    char subject[LINE_TEXT];
    struct tl_email email = {.id = message->id,
                             .to = to,
                             .to_name = redirected ? NULL : fact(message, "name"),
                             .subject = redirected ? subject : words->subject,
                             .text = words->text,
                             .html = words->html,
                             .logo = office->brand.logo.png,
                             .language = words->language,
                             .stop_url = words->stop_url,
                             .answers = automated || (fact(message, "form") != NULL &&
                                                      fact(message, "received_on") != NULL),
                             .thread = fact(message, "thread"),
                             .references = fact(message, "references"),
                             .by_person = fact(message, "draft") != NULL && !automated,
                             .to_staff = redirected,
                             .files = a.file};
    enum tl_status status =
        tl_ways[message->way].awaited ? TL_OK : attach(office, message, &a, why);

    TL_SHORTEN(subject, "[test: %s to %s] %s", fact(message, "channel"),
               message->to != NULL ? message->to : fact(message, "name"),
               words->subject != NULL ? words->subject : fact(message, "step"));
    email.file_count = a.count;
    tl_mem_free(office->email);
    office->email = NULL;
    if (status == TL_OK)
        status = tl_email_write(&office->settings.email, &email, &office->email, &office->email_len,
                                why);
    for (size_t i = 0; i < a.invoices; i++)
        tl_file_bytes_free(&a.invoice[i]);
    tl_mem_free(a.plain);
    for (size_t i = 0; i < a.own; i++)
        tl_mem_free((void *)a.file[i].bytes.ptr);
    return status;
}

bool tl_office_document(void *host, const char *invoice, struct tl_bytes *out)
{
    struct tl_office *office = host;
    struct attacher a = {.count = 0};
    struct tl_file_bytes *file = &a.invoice[0];
    const bool found =
        invoice != NULL
            ? office->settings.invoices != NULL && add_invoice(&a, office, invoice)
            : office->settings.w9 != NULL &&
                  tl_file_read(office->settings.w9, INVOICES_BYTES_MAX, file, NULL) == TL_OK;
    const bool usable = found && file->len > 0;

    if (usable)
        *out = tl_bytes(tl_mem_copy(file->text, file->len), file->len);
    if (found)
        tl_file_bytes_free(file);
    return usable;
}
