/* Takes the PDFs of many invoices at once. */
#include "money.h"

#include "base/mem.h"
#include "pages/areas.h"

#include "tl/invoice_details.h"

static void result_set(struct tl_page *page, const struct tl_json *rows)
{
    int64_t left = 0;

    TL_EACH_ITEM (row, rows) {
        const bool out = tl_json_has_str(row, "outcome", "left out");
        struct tl_json *item = tl_money_add(page->data, out ? "left" : "matched");

        left += out;
        tl_json_share(item, row, "file case customer");
        tl_json_set(item, "number", tl_page_account(tl_json_get_str(row, "number")));
        tl_json_set_bool(item, "known", tl_json_has_str(row, "outcome", "unchanged"));
        if (out)
            tl_json_set(item, "reason", tl_say_sentence(tl_json_get_str(row, "reason")));
    }
    if (left > 0)
        tl_json_set(page->data, "left_count", tl_say_count(left, "file was", "files were"));
    left = (int64_t)tl_json_count(rows) - left;
    if (left > 0)
        tl_json_set(page->data, "matched_count",
                    tl_say_count(left, "PDF is with its invoice", "PDFs are with their invoices"));
    tl_page_saw(page, NULL);
}

void tl_money_pdfs(struct tl_page *page)
{
    tl_json_set_int(page->data, "most", TL_PAGE_MANY_FILES_MAX);
    tl_page_show(page, "money/pdfs", "PDFs of invoices");
}

/* The answer names every file, which no notice has room for.  A repeat stores nothing. */
void tl_money_pdfs_upload(struct tl_page *page)
{
    struct tl_named_pdf *files = tl_mem_new(TL_PAGE_MANY_FILES_MAX, sizeof *files);
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_upload upload;
    struct tl_why why = {0};
    size_t count = 0;
    enum tl_status status;

    for (; tl_page_upload_at(page, "pdfs", count, &upload); count++)
        files[count] = (struct tl_named_pdf){upload.name, upload.bytes};
    status = tl_invoice_pdfs_put(page->ws, files, count, sink, &why);
    if (status == TL_OK)
        result_set(page, tl_sink_tree_value(sink));
    else
        tl_page_error_of(page, status, &why);
    tl_money_pdfs(page);
    tl_mem_free(files);
}
