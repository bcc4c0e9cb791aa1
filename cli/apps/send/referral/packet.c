/* Writes the pages of a referral packet. */
#include "private.h"

#include "base/money_text.h"
#include "base/today.h"
#include "paper/pdf.h"
#include "wording/phrases.h"

#include <stdarg.h>

#define BLANK        "______________________________"
#define DOSSIER_FILE "dossier.html"

struct packet_writer {
    const struct tl_case_file *file;
    const struct tl_json *statement;
    const char *number;
    const char *creditor;
    const char *debtor;
    struct tl_json *blocks;
};

/* ---- blocks ---- */

static struct tl_json *text_of(const char *format, ...) TL_PRINTF(1, 2);
static struct tl_json *text_of(const char *format, ...)
{
    va_list rest;

    va_start(rest, format);
    TL_SCOPED char *text = tl_text_print_list(format, rest);
    va_end(rest);
    return tl_json_str(text);
}

static struct tl_json *add_block(struct packet_writer *w, const char *type)
{
    struct tl_json *block = TL_OBJECT(TL_STR("type", type));

    tl_json_add(w->blocks, block);
    return block;
}

static void add_text(struct packet_writer *w, const char *type, struct tl_json *text)
{
    tl_json_set(add_block(w, type), "text", text);
}

static void begin_part(struct packet_writer *w, const char *title)
{
    if (tl_json_count(w->blocks) > 0)
        (void)add_block(w, "break");
    add_text(w, "heading", tl_json_str(title));
}

static struct tl_json *words_of(const char *const *words, size_t count)
{
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < count; i++)
        tl_json_add(list, tl_json_str(words[i]));
    return list;
}
#define CELLS(...)                                                                                 \
    words_of((const char *const[]){__VA_ARGS__},                                                   \
             sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *))

/* It takes all three; `header` may be NULL. */
static struct tl_json *add_table(struct packet_writer *w, struct tl_json *header,
                                 struct tl_json *align, struct tl_json *rows)
{
    struct tl_json *table = add_block(w, "table");

    if (header != NULL)
        tl_json_set(table, "header", header);
    tl_json_set(table, "align", align);
    tl_json_set(table, "rows", rows);
    return table;
}

static const char *day_of(char out[TL_DATE_WORDS], const struct tl_json *row, const char *key)
{
    return tl_date_words(out, tl_json_get_str(row, key), TL_ENGLISH, false) ? out : "";
}

static const char *money_of(char out[TL_MONEY_TEXT], const struct packet_writer *w, int64_t minor)
{
    return tl_money_text(out, minor, tl_json_get_int(w->statement, "currency"), TL_MONEY_FULL);
}

static int64_t owed(const struct packet_writer *w)
{
    return tl_json_get_int(w->file->suit, "owed_minor");
}

/* ---- the cover ---- */

static void add_fact(struct tl_json *rows, const char *label, const char *value)
{
    if (value[0] != '\0')
        tl_json_add(rows, CELLS(label, value));
}

static void add_facts(struct packet_writer *w)
{
    static const char *const fields[][2] = {
        {"street", "Street"}, {"street2", ""},    {"city", "City"},  {"state", "State"},
        {"zip", "ZIP code"},  {"phone", "Phone"}, {"email", "Email"}};
    static const char *const days[][2] = {{"last_day_on", "Last day to sue"},
                                          {"military_checked_on", "Military status checked"},
                                          {"notice_until_on", "The legal notice ran until"}};
    const struct tl_json *record = tl_json_get(w->file->dossier.model, "record");
    struct tl_json *rows = tl_json_array();
    char money[TL_MONEY_TEXT];
    char day[TL_DATE_WORDS];

    add_fact(rows, "Creditor", w->creditor);
    add_fact(rows, "Debtor", w->debtor);
    for (size_t i = 0; i < TL_COUNT(fields); i++)
        add_fact(rows, fields[i][1], tl_json_get_str(w->file->person, fields[i][0]));
    add_fact(rows, "Kind of debt",
             tl_json_get_bool(w->file->suit, "consumer") ? "Consumer" : "Not a consumer's");
    add_fact(rows, "Opened", day_of(day, record, "opened_on"));
    add_fact(rows, "First due", day_of(day, record, "due_on"));
    add_fact(rows, "Balance", money_of(money, w, owed(w)));
    add_fact(rows, "To be sued in", tl_json_get_str(w->file->suit, "venue"));
    for (size_t i = 0; i < TL_COUNT(days); i++)
        add_fact(rows, days[i][1], day_of(day, w->file->suit, days[i][0]));
    (void)add_table(w, NULL, CELLS("left", "left"), rows);
}

static struct tl_json *exhibit_line(const struct tl_exhibit *exhibit)
{
    const char *name = tl_json_get_str(exhibit->row, "name");
    const int64_t number = tl_json_get_int(exhibit->row, "document");

    return exhibit->pages > 0
               ? text_of("Document %" PRId64 ", %s: %zu page%s at the end", number, name,
                         exhibit->pages, exhibit->pages == 1 ? "" : "s")
               : text_of("Document %" PRId64 ", %s: a file attached to this PDF", number, name);
}

static void add_cover(struct packet_writer *w)
{
    struct tl_json *items = CELLS("Statement of account", "Draft affidavit", "Notices and messages",
                                  "History and proof");

    begin_part(w, "Referral for suit");
    add_facts(w);
    add_text(w, "heading", tl_json_str("Contents"));
    for (size_t i = 0; i < w->file->exhibits; i++)
        tl_json_add(items, exhibit_line(&w->file->exhibit[i]));
    tl_json_set(add_block(w, "list"), "items", items);
    if (w->file->exhibits == 0)
        add_text(w, "note",
                 tl_json_str("The case has no contract, invoice or other document. Ask the "
                             "creditor for them before you file."));
}

/* ---- the statement ---- */

static void add_posting(const struct packet_writer *w, struct tl_json *rows, const char *day,
                        const char *what, const int64_t minor[2])
{
    char money[2][TL_MONEY_TEXT];

    tl_json_add(rows,
                CELLS(day, what, money_of(money[0], w, minor[0]), money_of(money[1], w, minor[1])));
}

static void add_statement(struct packet_writer *w)
{
    const struct tl_json *postings = tl_json_get(w->statement, "postings");
    const int64_t booked = tl_json_get_int(w->statement, "owed_minor");
    const int64_t other = tl_json_get_int(w->statement, "not_itemised_minor");
    struct tl_json *rows = tl_json_array();
    char money[TL_MONEY_TEXT];

    begin_part(w, "Statement of account");
    TL_EACH_ITEM (row, postings)
        add_posting(w, rows, tl_json_get_str(row, "date"), tl_json_get_str(row, "what"),
                    (const int64_t[]){tl_json_get_int(row, "amount_minor"),
                                      tl_json_get_int(row, "balance_minor")});
    if (other != 0)
        add_posting(w, rows, "", "Not itemized", (const int64_t[]){other, booked});
    if (owed(w) != booked)
        add_posting(w, rows, "", "Interest since the last posting",
                    (const int64_t[]){owed(w) - booked, owed(w)});
    tl_json_set(add_table(w, CELLS("Date", "Posting", "Amount", "Balance"),
                          CELLS("left", "left", "right", "right"), rows),
                "total", CELLS("", "Owed", "", money_of(money, w, owed(w))));
}

/* ---- the affidavit ---- */

static void add_affidavit(struct packet_writer *w, const char *today)
{
    char money[TL_MONEY_TEXT];
    char day[TL_DATE_WORDS];

    begin_part(w, "Draft affidavit");
    add_text(w, "note",
             tl_json_str("This is a draft. An attorney must adapt it to the court's rules. Sign it "
                         "only if you have read the records and know that each sentence is true."));
    add_text(w, "paragraph", tl_json_str("I, " BLANK ", state under oath:"));
    add_text(w, "paragraph",
             text_of("1. I am the " BLANK " of %s, and I know how it makes and keeps its records.",
                     w->creditor));
    add_text(w, "paragraph",
             text_of("2. The records in this packet about account %s of %s were made at or near "
                     "the time of the events, by or from people with knowledge of them. Making and "
                     "keeping them is a regular practice of the business.",
                     w->number, w->debtor));
    add_text(w, "paragraph",
             text_of("3. They show that %s is owed on %s, after all payments and credits.",
                     money_of(money, w, owed(w)), today));
    if (tl_json_get(w->file->suit, "military_checked_on") != NULL)
        add_text(w, "paragraph",
                 text_of("4. The debtor's military status was checked on %s. The history in this "
                         "packet has the result. By it, the debtor  is  /  is not  /  cannot be "
                         "determined to be  in military service (strike out what does not apply).",
                         day_of(day, w->file->suit, "military_checked_on")));
    add_text(w, "paragraph", tl_json_str("\nSignature " BLANK "     Date ______________"));
    add_text(w, "paragraph",
             tl_json_str("\nSworn before me on ______________\n\nNotary public " BLANK));
}

/* ---- messages and history ---- */

/* A page takes no control characters, and its own words have no meaning there. */
static struct tl_json *printable(const char *text)
{
    char copy[16384];
    size_t len = 0;

    for (; *text != '\0' && len < sizeof copy - 4u; text++)
        if (*text == '\n' || (unsigned char)*text >= ' ')
            copy[len++] = *text;
    while (*text != '\0' && len > 0 && (unsigned char)copy[len - 1u] >= 0x80u)
        len--;
    TL_FORMAT_INTO(copy + len, sizeof copy - len, "%s", *text != '\0' ? "…" : "");
    return tl_json_str(copy);
}

static void add_messages(struct packet_writer *w)
{
    const struct tl_json *messages = w->file->messages;
    char day[TL_DATE_WORDS];

    begin_part(w, "Notices and messages");
    add_text(w, "paragraph",
             tl_json_str(tl_json_count(messages) > 0
                             ? "These are the words of the creditor's own letters and emails. The "
                               "history lists those of others."
                             : "The creditor's system wrote none. The history lists those of "
                               "others."));
    TL_EACH_ITEM (one, messages) {
        add_text(w, "note",
                 text_of("%s, by %s: %s", day_of(day, one, "day"), tl_json_get_str(one, "channel"),
                         tl_json_get_str(one, "state")));
        add_text(w, "small", printable(tl_json_get_str(one, "text")));
    }
}

static void add_history(struct packet_writer *w)
{
    const struct tl_json *model = w->file->dossier.model;
    const struct tl_json *leaves = tl_json_get(model, "leaves");
    struct tl_json *rows = tl_json_array();

    begin_part(w, "History and proof");
    add_text(
        w, "paragraph",
        tl_json_str(w->file->without_dossier
                        ? "The dossier has each of these records with its signed proof. It shows "
                          "an agency's commission, so ask the creditor for it."
                        : "The dossier, " DOSSIER_FILE ", is attached to this PDF. It has each of "
                          "these records with its signed proof, and can be verified offline."));
    add_text(w, "small",
             text_of("Case %s\nLedger %s", tl_json_get_str(model, "case"),
                     tl_json_get_str(tl_json_get(model, "proof"), "chain_id")));
    TL_EACH_ITEM (leaf, leaves) {
        const char *result = tl_json_has_str(leaf, "type", "SCRA_CHECK")
                                 ? tl_json_get_str(tl_json_get(leaf, "body"), "result")
                                 : "";
        char number[24];
        TL_TEXT(title, "%s%s%s", tl_json_get_str(leaf, "title"), result[0] != '\0' ? ": " : "",
                result);

        TL_FORMAT(number, "%" PRId64, tl_json_get_int(leaf, "leaf"));
        tl_json_add(rows, CELLS(tl_json_get_str(leaf, "date"), title, number));
    }
    (void)add_table(w, CELLS("Date", "Event", "Record"), CELLS("left", "left", "right"), rows);
}

/* ---- the whole ---- */

static struct tl_json *reference_of(const char *label, const char *value)
{
    return TL_OBJECT(TL_STR("label", label), TL_STR("value", value));
}

static struct tl_json *page_of(const struct tl_case_file *file, const char *number)
{
    struct packet_writer w = {.file = file,
                              .statement = tl_json_get(file->dossier.model, "statement"),
                              .number = number,
                              .creditor =
                                  file->creditor != NULL ? tl_json_chars(file->creditor) : BLANK,
                              .debtor = tl_json_get_str(file->person, "name"),
                              .blocks = tl_json_array()};
    struct tl_json *page = tl_json_object();
    struct tl_json *references = tl_json_array();
    char today[TL_DATE_WORDS] = "";

    (void)tl_date_words(today, TL_DATE(tl_today()), TL_ENGLISH, false);
    add_cover(&w);
    add_statement(&w);
    add_affidavit(&w, today);
    add_messages(&w);
    add_history(&w);
    tl_json_add(references, reference_of("Date", today));
    tl_json_add(references, reference_of("Account", number));
    TL_SET(page, TL_STR("language", "en"), TL_BOOL("window", false),
           TL_TREE("sender", CELLS(w.creditor)), TL_TREE("references", references));
    tl_json_set(page, "blocks", w.blocks);
    return page;
}

static enum tl_status add_exhibits(struct tl_binder *binder, const struct tl_case_file *file,
                                   struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < file->exhibits && status == TL_OK; i++) {
        const struct tl_exhibit *exhibit = &file->exhibit[i];
        const struct tl_bytes bytes = tl_bytes(exhibit->bytes, exhibit->len);
        TL_TEXT(name, "document-%03" PRId64 "-%s", tl_json_get_int(exhibit->row, "document"),
                tl_json_get_str(exhibit->row, "name"));

        if (exhibit->pages > 0)
            status = tl_binder_add(binder, bytes, why);
        else
            tl_binder_embed(binder, name, bytes);
    }
    return status;
}

enum tl_status tl_packet_make(struct tl_binder *binder, const struct tl_case_file *file,
                              const char *number, struct tl_why *why)
{
    struct tl_pdf_maker *maker = tl_pdf_maker_new(&(struct tl_pdf_style){.paper = TL_PAPER_LETTER});
    struct tl_json *page = page_of(file, number);
    struct tl_bytes ours;
    enum tl_status status = tl_pdf_make(maker, page, &ours, why);

    if (status == TL_OK)
        status = tl_binder_add(binder, ours, why);
    if (status == TL_OK)
        status = add_exhibits(binder, file, why);
    if (status == TL_OK && !file->without_dossier)
        tl_binder_embed(binder, DOSSIER_FILE, file->dossier.page);
    tl_json_free(page);
    tl_pdf_maker_free(maker);
    return status;
}
