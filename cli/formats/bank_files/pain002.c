/* pain.002 (ISO 20022): the bank's answer to a file of ours.  It rejects the file, a batch or
 * single debits.  A rejection that has others inside is doubtful, because it may mean only those.
 */
#include "private.h"

#define REASON "StsRsnInf/Rsn/Cd|StsRsnInf/Rsn/Prtry|StsRsnInf/StsRsn/Cd"

struct level {
    struct tl_bank_line line; /* its rejection as a whole */
    const char *status;
    size_t lines_before;
};

struct report {
    struct tl_bank_reading *r;
    bool in_batch;
    int32_t created_on;
    struct level file;
    struct level batch;
};

static void level_open(struct report *p, struct level *level)
{
    *level = (struct level){
        .line = tl_bank_line_blank(p->r), .status = "", .lines_before = p->r->file->lines};
    level->line.kind = TL_LINE_REJECTED;
    level->line.booked_on = p->created_on;
    level->line.batch_ref = p->file.line.batch_ref != NULL ? p->file.line.batch_ref : "";
}

/* The file's reason holds for a batch that gives none, such as that it is a duplicate. */
static void batch_open(struct report *p)
{
    level_open(p, &p->batch);
    if (strcmp(p->file.status, "RJCT") == 0)
        p->batch.line.code = p->file.line.code;
}

static void level_close(struct report *p, struct level *level)
{
    const bool named_none = p->r->file->lines == level->lines_before;

    p->r->at = level->line.line;
    if (!named_none)
        level->line.doubt =
            "the bank rejects a whole file or batch, but names only a part; ask it about the rest";
    if (strcmp(level->status, "RJCT") == 0)
        tl_bank_line_add(p->r, level->line);
    if (strcmp(level->status, "PART") == 0 && named_none)
        tl_bank_hold(p->r, "the bank accepted only a part, and does not say which");
}

static bool on_open(void *context, const char *name)
{
    struct report *p = context;

    if (strcmp(name, "OrgnlPmtInfAndSts") != 0 || p->in_batch)
        return p->in_batch || tl_bank_among(name, "GrpHdr|OrgnlGrpInfAndSts|TxInfAndSts");
    if (p->file.status == NULL)
        tl_bank_refuse(p->r, "the report does not name the file that it answers");
    else
        batch_open(p);
    p->in_batch = true;
    return false;
}

static const char *reason_text(struct tl_bank_reading *r, const struct tl_element *reason)
{
    tl_element_join(r, reason, "AddtlInf");
    return tl_bank_joined(r);
}

static void file_read(struct report *p, const struct tl_element *group)
{
    struct tl_bank_reading *r = p->r;

    if (p->file.status != NULL) {
        level_close(p, &p->file);
        tl_bank_statement_close(r);
    }
    tl_bank_statement_open(r)->to_on = p->created_on;
    level_open(p, &p->file);
    p->file.status = tl_element_keep(r, group, "GrpSts");
    p->file.line.batch_ref = tl_element_keep(r, group, "OrgnlMsgId");
    p->file.line.code = tl_element_keep(r, group, REASON);
    p->file.line.text = reason_text(r, tl_element_at(group, "StsRsnInf"));
    if (tl_bank_begins(tl_bytes_str(tl_element_text(group, "OrgnlMsgNmId")), "pain.008"))
        p->file.line.method = TL_PAY_DIRECT_DEBIT;
}

static void payment_read(struct report *p, const struct tl_element *payment)
{
    struct tl_bank_reading *r = p->r;
    const struct level *above = p->in_batch ? &p->batch : &p->file;
    const struct tl_element *original = tl_element_at(payment, "OrgnlTxRef");
    const struct tl_element *amount = tl_element_at(original, "Amt/InstdAmt");
    const char *status = tl_element_text(payment, "TxSts");
    struct tl_bank_line line = above->line;

    if (status[0] == '\0')
        status = above->status[0] != '\0' ? above->status : p->file.status;
    if (strcmp(status, "RJCT") != 0)
        return;
    line.line = payment->line;
    line.method = p->file.line.method;
    line.our_ref = tl_element_keep(r, payment, "OrgnlEndToEndId|OrgnlInstrId");
    if (line.our_ref[0] == '\0' || strcmp(line.our_ref, "NOTPROVIDED") == 0)
        line.doubt = "the bank rejects a payment without naming it";
    if (tl_element_at(payment, "StsRsnInf") != NULL) {
        line.code = tl_element_keep(r, payment, REASON);
        line.text = reason_text(r, tl_element_at(payment, "StsRsnInf"));
    }
    line.value_on = tl_element_day(original, "ReqdColltnDt");
    line.payer = tl_element_keep(r, original, "Dbtr/Nm|Dbtr/Pty/Nm");
    line.payer_account = tl_element_keep(r, original, "DbtrAcct/Id/IBAN");
    if (amount != NULL) {
        line.currency = tl_bank_currency(r, tl_bytes_str(amount->currency));
        line.original_minor =
            tl_bank_abs(tl_bank_amount(r, tl_bytes_str(amount->text), '.', line.currency));
    }
    tl_bank_line_add(r, line);
}

static void on_whole(void *context, const struct tl_element *element)
{
    struct report *p = context;
    struct tl_bank_reading *r = p->r;

    if (strcmp(element->name, "GrpHdr") == 0) {
        p->created_on = tl_element_day(element, "CreDtTm");
    } else if (strcmp(element->name, "OrgnlGrpInfAndSts") == 0 && !p->in_batch) {
        file_read(p, element);
    } else if (p->file.status == NULL) {
        tl_bank_refuse(r, "the report does not name the file that it answers");
    } else if (strcmp(element->name, "TxInfAndSts") == 0) {
        payment_read(p, element);
    } else if (strcmp(element->name, "OrgnlPmtInfId") == 0) {
        p->batch.line.batch_ref = tl_bank_text(r, tl_bytes_str(element->text));
    } else if (strcmp(element->name, "PmtInfSts") == 0) {
        p->batch.status = tl_bank_text(r, tl_bytes_str(element->text));
    } else if (strcmp(element->name, "StsRsnInf") == 0) {
        p->batch.line.code = tl_element_keep(r, element, "Rsn/Cd|Rsn/Prtry");
        p->batch.line.text = reason_text(r, element);
    }
}

static void on_close(void *context, const char *name)
{
    struct report *p = context;

    if (p->in_batch && strcmp(name, "OrgnlPmtInfAndSts") == 0) {
        p->in_batch = false;
        p->batch.line.method = p->file.line.method;
        level_close(p, &p->batch);
    }
}

void tl_pain002_read(struct tl_bank_reading *r, struct tl_text *text)
{
    struct report p = {.r = r, .created_on = TL_DATE_NONE};

    tl_elements_read(r, text, &(struct tl_element_sink){on_open, on_whole, on_close, &p});
    if (r->status == TL_OK && p.file.status != NULL) {
        level_close(&p, &p.file);
        tl_bank_statement_close(r);
    }
}
