/* Recognizes a bank's file by its content and hands it to the reader of its format. */
#include "reading.h"

#include "base/mem.h"
#include "base/spool.h"

const char *tl_bank_format_name(enum tl_bank_format format)
{
    static const char *const names[] = {
        [TL_BANK_CAMT052] = "camt.052", [TL_BANK_CAMT053] = "camt.053",
        [TL_BANK_CAMT054] = "camt.054", [TL_BANK_MT940] = "MT940",
        [TL_BANK_BAI2] = "BAI2",        [TL_BANK_OFX] = "OFX",
        [TL_BANK_NACHA] = "NACHA",      [TL_BANK_PAIN002] = "pain.002",
        [TL_BANK_X12] = "X12 820",      [TL_BANK_LOCKBOX] = "lockbox",
        [TL_BANK_ADVICE] = "advice",    [TL_BANK_PAYOUT] = "payout report",
        [TL_BANK_TABLE] = "table"};

    return names[format];
}

static enum tl_bank_format format_of(struct tl_bytes head)
{
    static const struct {
        const char *element;
        enum tl_bank_format format;
    } messages[] = {{"BkToCstmrAcctRpt", TL_BANK_CAMT052},
                    {"BkToCstmrStmt", TL_BANK_CAMT053},
                    {"BkToCstmrDbtCdtNtfctn", TL_BANK_CAMT054},
                    {"CstmrPmtStsRpt", TL_BANK_PAIN002},
                    {"OrgnlGrpInfAndSts", TL_BANK_PAIN002}};
    const bool is_markup = tl_bank_begins(tl_bank_trim(head), "<");

    for (size_t i = 0; is_markup && i < TL_COUNT(messages); i++)
        if (tl_bank_find(head, messages[i].element) < head.len)
            return messages[i].format;
    if (tl_x12_is(head))
        return TL_BANK_X12;
    if (tl_ofx_is(head))
        return TL_BANK_OFX;
    if (tl_bai2_is(head))
        return TL_BANK_BAI2;
    if (tl_nacha_is(head))
        return TL_BANK_NACHA;
    if (tl_lockbox_is(head))
        return TL_BANK_LOCKBOX;
    return !is_markup && tl_mt940_is(head) ? TL_BANK_MT940 : TL_BANK_TABLE;
}

static void read_whole(struct tl_bank_reading *r, struct tl_text *text,
                       void (*read)(struct tl_bank_reading *r, struct tl_bytes text))
{
    char *data;
    size_t len;

    r->status = tl_text_rest(text, TL_BANK_BYTES_MAX, &data, &len);
    if (r->status == TL_OK)
        read(r, tl_bytes(data, len));
    tl_mem_free(data);
}

static void read_as_format(struct tl_bank_reading *r, struct tl_text *text, const char *path)
{
    switch (r->file->format) {
    case TL_BANK_CAMT052:
    case TL_BANK_CAMT053:
    case TL_BANK_CAMT054:
        tl_camt_read(r, text);
        break;
    case TL_BANK_PAIN002:
        tl_pain002_read(r, text);
        break;
    case TL_BANK_MT940:
        read_whole(r, text, tl_mt940_read);
        break;
    case TL_BANK_BAI2:
        read_whole(r, text, tl_bai2_read);
        break;
    case TL_BANK_OFX:
        read_whole(r, text, tl_ofx_read);
        break;
    case TL_BANK_NACHA:
        read_whole(r, text, tl_nacha_read);
        break;
    case TL_BANK_X12:
        read_whole(r, text, tl_x12_read);
        break;
    case TL_BANK_LOCKBOX:
        read_whole(r, text, tl_lockbox_read);
        break;
    case TL_BANK_ADVICE:
    case TL_BANK_PAYOUT:
    case TL_BANK_TABLE:
        tl_bank_table_read(r, path);
        break;
    }
}

static void read_path(struct tl_bank_reading *r, const char *path)
{
    struct tl_text *text;

    r->status = tl_text_open(&text, path, r->request->encoding, r->request->usual_encoding, r->why);
    if (r->status != TL_OK)
        return;
    tl_text_warn(text, r->request->listener);
    r->file->format = format_of(tl_text_peek(text));
    r->file->layout = tl_digest_of(tl_bank_format_name(r->file->format), "").high;
    if (!tl_text_is_archive(text) && tl_bank_trim(tl_text_peek(text)).len == 0)
        tl_bank_refuse(r, "it is empty; get the file again");
    else
        read_as_format(r, text, path);
    tl_text_close(text);
    r->at = 0;
    if (r->file->statements == 0)
        tl_bank_refuse(r, "it is in %s format, but has no statement",
                       tl_bank_format_name(r->file->format));
}

enum tl_status tl_bank_file_read(struct tl_bank_file *file,
                                 const struct tl_bank_file_request *request, struct tl_why *why)
{
    struct tl_bank_reading *r = tl_mem_new(1, sizeof *r);
    struct tl_spool spool;
    struct tl_why unread = {0};

    *file = (struct tl_bank_file){.own = r};
    *r = (struct tl_bank_reading){
        .file = file, .request = request, .why = why != NULL ? why : &unread};
    r->status = tl_spool_open(&spool, request->path, request->temp_dir, why);
    if (r->status != TL_OK)
        return r->status;
    read_path(r, spool.path);
    tl_spool_close(&spool);
    return r->status;
}

void tl_bank_file_free(struct tl_bank_file *file)
{
    if (file->own != NULL) {
        tl_texts_free(file->own->texts);
        tl_mem_free(file->own->joined.text);
        tl_mem_free(file->own->folded.text);
        tl_mem_free(file->own->stated.text);
    }
    tl_mem_free(file->own);
    tl_mem_free(file->statement);
    tl_mem_free(file->line);
    tl_mem_free(file->failed);
    tl_mem_free(file->advice);
    tl_mem_free(file->total);
    *file = (struct tl_bank_file){0};
}
