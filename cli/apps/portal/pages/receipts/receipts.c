/* Lists and confirms what a debtor did, and gives out the receipts that prove it. */
#include "pages/portal_areas.h"

#include "base/moment.h"
#include "base/today.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/proofs.h"

#define FILE_TYPE "application/octet-stream"

static const struct tl_deed_kind *kind_of(const struct tl_json *deed,
                                          const struct tl_deed_kind *const *kinds)
{
    static const struct tl_deed_kind other = {"", {"Request", "Solicitud"}, NULL};

    for (; *kinds != NULL; kinds++)
        for (const struct tl_deed_kind *kind = *kinds; kind->kind != NULL; kind++)
            if (strcmp(kind->kind, tl_json_get_chars(deed, "kind")) == 0)
                return kind;
    return &other;
}

static const char *title_of(struct tl_page *page, const struct tl_deed_kind *kind)
{
    return kind->title[TL_IN(page, TL_PORTAL_ENGLISH, TL_PORTAL_SPANISH)];
}

static struct tl_json *deed_words(struct tl_page *page, const struct tl_json *deed,
                                  const struct tl_deed_kind *kind)
{
    struct tl_json *words = tl_json_object();
    int64_t time_s = 0;
    int64_t amount = 0;

    (void)tl_json_number(tl_json_get(deed, "time_s"), &time_s);
    tl_json_set(words, "id", tl_json_keep(tl_json_get(deed, "id")));
    tl_json_set_str(words, "title", title_of(page, kind));
    tl_json_set_bool(words, "is_payment", tl_json_has_str(deed, "kind", "payment"));
    tl_json_set(words, "date",
                tl_portal_day(page, tl_moment_of(time_s, tl_local_offset_min(time_s)).date));
    if (tl_json_number(tl_json_get(deed, "amount_minor"), &amount) && amount != 0)
        tl_json_set(
            words, "amount",
            tl_say_amount(tl_json_get(deed, "amount_minor"), tl_json_get(deed, "currency")));
    return words;
}

/* The caller frees *deeds.  False: it has answered. */
static bool find_deeds(struct tl_page *page, const char *id, struct tl_json **deeds)
{
    struct tl_why why = {0};
    enum tl_status status = tl_debtor_deeds(page->ws, tl_portal_visitor(page), id, deeds, &why);

    if (status == TL_OK && id != NULL && tl_json_count(*deeds) == 0)
        status = TL_ERR_NOT_FOUND;
    return tl_page_is_ok(page, status, &why);
}

void tl_show_receipts(struct tl_page *page, const struct tl_deed_kind *const *kinds)
{
    struct tl_json *deeds = NULL;

    if (find_deeds(page, NULL, &deeds)) {
        struct tl_json *rows = tl_json_array();

        TL_EACH_ITEM (deed, deeds)
            tl_json_add(rows, deed_words(page, deed, kind_of(deed, kinds)));
        tl_json_set_bool(page->data, "any", tl_json_count(rows) > 0);
        tl_json_set(page->data, "receipts", rows);
        tl_page_show(page, "receipts/list", TL_IN(page, "Your receipts", "Sus comprobantes"));
    }
    tl_json_free(deeds);
}

/* A deed has a signed file for each of its entries.  They are numbered only if there are several.
 */
static struct tl_json *file_words(const struct tl_json *records)
{
    struct tl_json *files = tl_json_array();

    TL_EACH_ITEM (record, records)
        tl_json_add(files, TL_OBJECT(TL_TREE("record", tl_json_keep(record)),
                                     TL_INT("part", tl_json_count(records) > 1
                                                        ? (int64_t)tl_json_count(files) + 1
                                                        : 0)));
    return files;
}

static void confirm(struct tl_page *page, const struct tl_json *deed,
                    const struct tl_deed_kind *kind)
{
    const struct tl_json *debts = tl_portal_debts(page);
    struct tl_json *receipt = deed_words(page, deed, kind);

    TL_SET(receipt, TL_TREE("records", file_words(tl_json_get(deed, "records"))),
           TL_BOOL("proven", tl_json_count(tl_json_get(deed, "records")) > 0),
           TL_TREE("number", tl_say("%.8s", tl_json_get_chars(deed, "id"))));
    tl_json_set(page->data, "receipt", receipt);
    TL_EACH_ITEM (debt, debts)
        if (strcmp(tl_json_get_chars(debt, "case"), tl_json_get_chars(deed, "case")) == 0)
            tl_json_set(page->data, "debt", tl_portal_debt_words(page, debt));
    if (kind->show != NULL)
        kind->show(page, deed);
    else
        tl_page_show(page, "receipts/plain", title_of(page, kind));
}

void tl_show_receipt(struct tl_page *page, const struct tl_deed_kind *const *kinds)
{
    struct tl_json *deeds = NULL;

    if (find_deeds(page, tl_page_exact(page, "id"), &deeds))
        confirm(page, tl_json_at(deeds, 0), kind_of(tl_json_at(deeds, 0), kinds));
    tl_json_free(deeds);
}

/* ---- files ---- */

static bool has_record(const struct tl_json *deed, int64_t record)
{
    const struct tl_json *records = tl_json_get(deed, "records");
    int64_t one;

    TL_EACH_ITEM (item, records)
        if (tl_json_number(item, &one) && one == record)
            return true;
    return false;
}

static void give_record(struct tl_page *page, int64_t record)
{
    struct tl_proven_receipt receipt = {.facts = NULL};
    struct tl_why why = {0};
    const enum tl_status status = tl_prove_record(page->ws, (uint64_t)record, &receipt, &why);
    char name[48];

    TL_FORMAT(name, "record-%" PRId64 ".receipt", record);
    if (tl_page_is_ok(page, status, &why))
        (void)fwrite(receipt.bytes.ptr, 1, receipt.bytes.len, tl_page_file(page, FILE_TYPE, name));
    tl_proven_receipt_free(&receipt);
}

static void give_receipt(struct tl_page *page)
{
    const int64_t record = tl_page_number(page, "record", -1);
    struct tl_json *deeds = NULL;

    if (find_deeds(page, tl_page_exact(page, "id"), &deeds)) {
        if (has_record(tl_json_at(deeds, 0), record))
            give_record(page, record);
        else
            (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    }
    tl_json_free(deeds);
}

static void give_genesis(struct tl_page *page)
{
    const struct tl_genesis_file *genesis;
    struct tl_why why = {0};
    const enum tl_status status = tl_workspace_genesis(page->ws, &genesis, &why);

    if (tl_page_is_ok(page, status, &why))
        (void)fwrite(genesis->bytes.text, 1, genesis->bytes.len,
                     tl_page_file(page, FILE_TYPE, "genesis.tally"));
}

static void show_checking(struct tl_page *page)
{
    tl_page_show(
        page, "receipts/checking",
        TL_IN(page, "How a saved receipt is checked", "Cómo se verifica un comprobante guardado"));
}

const struct tl_page_route tl_receipt_file_routes[] = {
    {"GET", "/checking", show_checking, 0, 0},
    {"GET", "/receipts/{id}/{record}", give_receipt, 0, 0},
    {"GET", "/genesis.tally", give_genesis, 0, 0},
    {.method = NULL}};
