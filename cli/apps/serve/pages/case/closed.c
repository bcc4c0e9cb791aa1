/* The pages of an agency's closed files. */
#include "case.h"

#include "web/operations.h"
#include "workspace/inside.h"

#include "tl/closed_files.h"
#include "tl/proofs.h"

#define PURPOSE "closed-file"

static struct tl_json *head_of(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *head =
        TL_OBJECT(TL_TREE("number", tl_case_number(row)),
                  TL_TREE("link", tl_say("/files/%s", tl_json_get_str(row, "case"))));

    tl_json_share_given(head, row, "name");
    tl_json_share_given(head, row, "held");
    tl_json_share_given(head, row, "erasure_waits");
    TL_SET(head, TL_STR("creditor", tl_page_member(page, tl_json_get_str(row, "creditor"))),
           TL_TREE("closed", tl_say_date(tl_json_get(row, "closed_on"))),
           TL_TREE("acted", tl_say_date(tl_json_get(row, "acted_on"))),
           TL_TREE("until", tl_say_date(tl_json_get(row, "kept_until"))), TL_BOOL("cites", true));
    if (tl_json_get(row, "name") != NULL)
        tl_page_saw(page, tl_json_get_str(row, "case"));
    return head;
}

/* ---- lists ---- */

static struct tl_json *page_link(const char *text, size_t skip)
{
    char number[24];

    TL_FORMAT(number, "%zu", skip);
    return TL_LINK("/files", "q", text, "skip", number);
}

bool tl_closed_files_add(struct tl_page *page, const char *text, size_t skip)
{
    const struct tl_closed_files_request request = {
        .text = text, .purpose = tl_case_purpose(page, PURPOSE), .offset = skip};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_closed_files(page->ws, &request, sink, &why);
    const struct tl_json *rows = tl_json_get(tl_sink_tree_value(sink), "files");

    if (tl_json_count(rows) > 0) {
        struct tl_json *closed = tl_json_object();
        struct tl_json *files = tl_json_array();

        TL_EACH_ITEM (row, rows)
            tl_json_add(files, head_of(page, row));
        tl_json_set(closed, "files", files);
        if (tl_json_get_bool(tl_sink_tree_value(sink), "more"))
            tl_json_set(closed, "next", page_link(text, skip + TL_CLOSED_FILES_A_PAGE));
        tl_json_set(page->data, "closed_files", closed);
    }
    return tl_page_is_ok(page, status, &why);
}

static void list(struct tl_page *page)
{
    if (tl_closed_files_add(page, tl_page_value(page, "q"),
                            (size_t)tl_page_number(page, "skip", 0)))
        tl_page_show(page, "case/files", "Closed files");
}

/* ---- one file ---- */

static void word_placement(struct tl_json *item, const struct tl_json *row, const char *id)
{
    (void)id;
    TL_SET(item, TL_TREE("from", tl_say_date(tl_json_get(row, "placed_on"))),
           TL_TREE("to", tl_say_date(tl_json_get(row, "ended_on"))),
           TL_TREE("amount",
                   tl_say_amount(tl_json_get(row, "placed_minor"), tl_json_get(row, "currency"))));
}

static void word_field(struct tl_json *item, const struct tl_json *row, const char *id)
{
    static const char *const secret[] = {"ssn",  "social", "tax",   "iban",
                                         "bank", "card",   "debit", "autopay"};
    const char *value = tl_json_get_str(row, "value");
    const size_t len = strlen(value);

    (void)id;
    tl_json_set(item, "field", tl_say_label(tl_json_get_str(row, "field")));
    tl_json_share_given(item, row, "value");
    for (size_t i = 0; i < TL_COUNT(secret); i++)
        if (strstr(tl_json_get_str(row, "field"), secret[i]) != NULL && len > 4u)
            tl_json_set(item, "value",
                        strspn(value + len - 4u, "0123456789") == 4u
                            ? tl_say("…%s", value + len - 4u)
                            : tl_json_str("In the download"));
    tl_json_share_given(item, row, "earlier");
}

static void word_document(struct tl_json *item, const struct tl_json *row, const char *id)
{
    TL_SET(item, TL_STR("file", tl_json_get_str(row, "name")),
           TL_TREE("day", tl_say_date(tl_json_get(row, "attached_on"))),
           TL_TREE("download", tl_say("/files/%s/export?document=%" PRId64, id,
                                      tl_json_get_int(row, "document"))));
}

static void word_complaint(struct tl_json *item, const struct tl_json *row, const char *id)
{
    TL_SET(item,
           TL_TREE("from", tl_json_has_str(row, "from", "cfpb")
                               ? tl_json_str("CFPB")
                               : tl_say_label(tl_json_get_str(row, "from"))),
           TL_TREE("received", tl_say_date(tl_json_get(row, "received_on"))),
           TL_TREE("deadline", tl_say_date(tl_json_get(row, "deadline_on"))),
           TL_TREE("answered", tl_say_date(tl_json_get(row, "answered_on"))),
           TL_TREE("answer", TL_LINK("/forms/complaint-answer", "case", id, "complaint",
                                     tl_json_get_str(row, "ref"))));
}

static void word_payment(struct tl_json *item, const struct tl_json *row, const char *id)
{
    TL_SET(item, TL_TREE("day", tl_say_date(tl_json_get(row, "paid_on"))),
           TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
           TL_TREE("reverse", TL_LINK("/forms/reversal", "case", id, "payment",
                                      tl_json_get_str(row, "payment"), "paid_on",
                                      tl_json_get_str(row, "paid_on"))));
}

/* The personal data of a client's debt has the client's id for the creditor's name. */
static void name_creditor(struct tl_page *page, const struct tl_json *file)
{
    TL_EACH_ITEM (field, tl_json_get(file, "person")) {
        struct tl_json *row = tl_json_keep(field);

        if (strncmp(tl_json_get_str(row, "field"), "creditor", strlen("creditor")) == 0)
            tl_json_set(row, "value",
                        tl_json_str(tl_page_member(page, tl_json_get_str(row, "value"))));
        tl_json_free(row);
    }
}

/* The template gets KEY.rows, unless the section is empty. */
static void add_section(struct tl_page *page, const struct tl_json *file, const char *key,
                        void (*word)(struct tl_json *, const struct tl_json *, const char *))
{
    const struct tl_json *rows = tl_json_get(file, key);
    struct tl_json *section;
    struct tl_json *items;

    if (tl_json_count(rows) == 0)
        return;
    section = tl_json_object();
    items = tl_json_array();
    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = tl_json_object();

        word(item, row, tl_json_get_str(file, "case"));
        tl_json_add(items, item);
    }
    tl_json_set(section, "rows", items);
    tl_json_set(page->data, key, section);
}

static void add_history(struct tl_page *page, const struct tl_json *file)
{
    const struct tl_json *events = tl_json_get(file, "events");
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (event, events) {
        struct tl_json *item = tl_case_event(page, event);

        /* The node gives a former holder only the proofs of its own entries. */
        if (!tl_json_has_str(event, "member", page->ws->key.member) ||
            tl_json_has_str(event, "kind", "decision"))
            tl_json_set_bool(item, "record", false);
        else if (tl_json_get(item, "proof") != NULL)
            tl_json_set(item, "proof",
                        tl_say("/files/%s/proof/%" PRId64, tl_json_get_str(file, "case"),
                               tl_json_get_int(event, "leaf")));
        tl_json_add(items, item);
    }
    TL_SET(page->data, TL_TREE("events", items), TL_BOOL("proofs", true));
}

/* Lends the file.  NULL: it has answered. */
static const struct tl_json *open_file(struct tl_page *page, const char *purpose)
{
    const char *id = tl_page_value(page, "id");
    const struct tl_json *file;

    if (!tl_case_is_id(id)) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
        return NULL;
    }
    file = tl_page_ask(page, &tl_op_closed_file,
                       TL_OBJECT(TL_STR("case", id), TL_FILLED(TL_PURPOSE, purpose)));
    if (file != NULL && purpose != NULL)
        tl_page_saw(page, id);
    return file;
}

void tl_closed_file_page(struct tl_page *page)
{
    const struct tl_json *file = open_file(page, tl_case_purpose(page, PURPOSE));

    if (file != NULL) {
        tl_json_set(page->data, "head", head_of(page, file));
        tl_json_share_given(page->data, file, "case");
        add_section(page, file, "placements", word_placement);
        add_section(page, file, "payments", word_payment);
        name_creditor(page, file);
        add_section(page, file, "person", word_field);
        add_section(page, file, "documents", word_document);
        add_section(page, file, "complaints", word_complaint);
        add_history(page, file);
        tl_page_show(page, "case/file", "Closed file");
    }
}

static void give_export(struct tl_page *page)
{
    const int64_t number = tl_page_number(page, "document", 0);
    const struct tl_json *file = open_file(page, PURPOSE);
    const struct tl_json *document =
        tl_json_at(tl_json_get(file, "documents"), (size_t)number - 1u);
    char name[32];

    if (file == NULL)
        return;
    TL_FORMAT(name, "file-%.12s.txt", tl_json_get_str(file, "case"));
    (void)tl_page_download(
        page, &tl_op_closed_file_export,
        TL_OBJECT(TL_SHARED("case", file), TL_STR(TL_PURPOSE, PURPOSE),
                  TL_TREE("document", number > 0
                                          ? tl_json_int(number < UINT16_MAX ? number : UINT16_MAX)
                                          : NULL)),
        document != NULL ? tl_json_get_str(document, "name") : name);
}

static void give_proof(struct tl_page *page)
{
    if (open_file(page, NULL) != NULL)
        tl_page_receipt(page);
}

const struct tl_page_route tl_closed_file_routes[] = {
    {"GET", "/files", list, TL_CAN_VIEW, 0},
    {"GET", "/files/{id}", tl_closed_file_page, TL_CAN_VIEW, 0},
    {"GET", "/files/{id}/export", give_export, TL_CAN_PERSONAL, 0},
    {"GET", "/files/{id}/proof/{record}", give_proof, TL_CAN_VIEW, 0},
    {.method = NULL}};
