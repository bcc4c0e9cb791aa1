/* An entry of a camt file and its details.  The entry is the money: it is split only if its
 * details add up to it. */
#include "private.h"

#include "tl/basics.h"

/* ---- amounts ---- */

static int64_t unsigned_amount(struct tl_bank_reading *r, const char *text, uint32_t currency)
{
    if (text[strspn(text, "+0123456789.")] != '\0')
        tl_bank_refuse(r, "\"%s\" is not an amount like 1234.50",
                       tl_bank_quoted(r, tl_bytes_str(text)));
    return tl_bank_amount(r, tl_bytes_str(text), '.', currency);
}

/* RvslInd never turns the sign. */
int64_t tl_camt_amount(struct tl_bank_reading *r, const struct tl_element *parent,
                       uint32_t *currency)
{
    const struct tl_element *amount = tl_element_at(parent, "Amt");
    const char *side = tl_element_text(parent, "CdtDbtInd");
    const bool out = strcmp(side, "DBIT") == 0;

    *currency = tl_bank_statement_last(r)->currency;
    if (amount == NULL || (!out && strcmp(side, "CRDT") != 0)) {
        tl_bank_refuse(r, "%s lacks its amount, or CRDT or DBIT", parent->name);
        return 0;
    }
    if (amount->currency[0] != '\0')
        *currency = tl_bank_currency(r, tl_bytes_str(amount->currency));
    /* Some banks write a minus as well as DBIT. */
    return (out ? -1 : 1) *
           unsigned_amount(r, amount->text + (out && amount->text[0] == '-'), *currency);
}

/* Without a sign; -1 if it is absent or in another currency. */
static int64_t amount_at(struct tl_bank_reading *r, const struct tl_element *parent,
                         const char *path, uint32_t currency)
{
    const struct tl_element *amount = tl_element_at(parent, path);

    if (amount == NULL || amount->text[0] == '\0' ||
        (amount->currency[0] != '\0' &&
         tl_currency_find(tl_bytes_str(amount->currency)) != tl_currency_numbered(currency)))
        return -1;
    return unsigned_amount(r, amount->text + (amount->text[0] == '-'), currency);
}

static int64_t detail_amount(struct tl_bank_reading *r, const struct tl_element *detail,
                             uint32_t currency)
{
    static const char *const paths[] = {"Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt",
                                        "AmtDtls/InstdAmt/Amt"};
    int64_t amount = -1;

    for (size_t i = 0; i < TL_COUNT(paths) && amount < 0; i++)
        amount = amount_at(r, detail, paths[i], currency);
    return amount;
}

static void charge_add(struct tl_bank_reading *r, const struct tl_element *record,
                       uint32_t currency, int64_t *sum)
{
    const int64_t amount = amount_at(r, record, "Amt", currency);

    if (amount > 0 && strcmp(tl_element_text(record, "ChrgInclInd"), "false") != 0)
        tl_bank_sum(r, sum, amount);
}

/* What the bank says it took out of this entry or detail.  Version 2 has no Rcrd. */
static int64_t charges_of(struct tl_bank_reading *r, const struct tl_element *parent,
                          uint32_t currency)
{
    int64_t sum = 0;

    for (const struct tl_element *all = NULL;
         (all = tl_element_next(parent, all, "Chrgs")) != NULL;) {
        charge_add(r, all, currency, &sum);
        for (const struct tl_element *one = NULL;
             (one = tl_element_next(all, one, "Rcrd")) != NULL;)
            charge_add(r, one, currency, &sum);
    }
    return sum;
}

struct borne {
    int64_t minor;
    bool deducted; /* a record says so, or says that the creditor bears it */
};

static void borne_add(struct tl_bank_reading *r, const struct tl_element *record, uint32_t currency,
                      struct borne *borne)
{
    const char *bearer = tl_element_text(record, "Br");

    if (strcmp(bearer, "DEBT") != 0)
        charge_add(r, record, currency, &borne->minor);
    borne->deducted = borne->deducted || strcmp(bearer, "CRED") == 0 ||
                      strcmp(tl_element_text(record, "ChrgInclInd"), "true") == 0;
}

/* The charges that are not the payer's. */
static struct borne borne_by_us(struct tl_bank_reading *r, const struct tl_element *parent,
                                uint32_t currency)
{
    struct borne borne = {0};

    for (const struct tl_element *all = NULL;
         (all = tl_element_next(parent, all, "Chrgs")) != NULL;) {
        const int64_t total = amount_at(r, all, "TtlChrgsAndTaxAmt", currency);

        borne_add(r, all, currency, &borne);
        for (const struct tl_element *one = NULL;
             (one = tl_element_next(all, one, "Rcrd")) != NULL;)
            borne_add(r, one, currency, &borne);
        if (total > 0 && tl_element_at(all, "Rcrd") == NULL && tl_element_at(all, "Amt") == NULL)
            tl_bank_sum(r, &borne.minor, total);
    }
    return borne;
}

/* A bank also lists charges that it books apart, so something must show that they came off.
 * `entry` is NULL for one of several details. */
static int64_t fee_of(struct tl_bank_reading *r, const struct tl_element *entry,
                      const struct tl_element *detail, const struct tl_bank_line *line)
{
    const int64_t stated = detail_amount(r, detail, line->currency);
    int64_t sent = amount_at(r, detail, "AmtDtls/InstdAmt/Amt", line->currency);
    struct borne borne = borne_by_us(r, detail, line->currency);

    if (borne.minor == 0)
        borne = borne_by_us(r, entry, line->currency);
    if (sent < 0)
        sent = amount_at(r, entry, "AmtDtls/InstdAmt/Amt", line->currency);
    if (line->amount_minor <= 0 || sent == line->amount_minor)
        return 0;
    return borne.deducted || stated < 0 || stated == line->amount_minor + borne.minor ||
                   sent >= line->amount_minor + borne.minor
               ? borne.minor
               : 0;
}

/* ---- what a detail says ---- */

static void code_read(const struct tl_element *parent, struct tl_bank_line *line)
{
    const char *family = tl_element_text(parent, "BkTxCd/Domn/Fmly/Cd");
    const char *kind = tl_element_text(parent, "BkTxCd/Domn/Fmly/SubFmlyCd");

    if (tl_bank_among(kind, "UPDD|UPCQ|UPCT|RRTN|PRDD|RCDD|RPCR|ARET|AREV|CQRV") ||
        tl_bank_among(tl_element_text(parent, "RvslInd"), "true|1"))
        line->kind = TL_LINE_RETURN;
    if (tl_bank_among(family, "RCDT|ICDT|RRCT|IRCT"))
        line->method = TL_PAY_TRANSFER;
    else if (tl_bank_among(family, "RDDT|IDDT"))
        line->method = TL_PAY_DIRECT_DEBIT;
    else if (tl_bank_among(family, "RCHQ|ICHQ|LBOX"))
        line->method = TL_PAY_CHECK;
    else if (tl_bank_among(family, "CCRD|MCRD"))
        line->method = TL_PAY_CARD;
    else if (strcmp(kind, "CDPT") == 0)
        line->method = TL_PAY_CASH;
}

/* A return keeps the roles of the payment, but some banks swap them. */
static void party_read(struct tl_bank_reading *r, const struct tl_element *parties,
                       struct tl_bank_line *line)
{
    static const char *const names[] = {"Cdtr/Nm|Cdtr/Pty/Nm|UltmtCdtr/Nm|UltmtCdtr/Pty/Nm",
                                        "Dbtr/Nm|Dbtr/Pty/Nm|UltmtDbtr/Nm|UltmtDbtr/Pty/Nm"};
    static const char *const accounts[] = {"CdtrAcct/Id/IBAN|CdtrAcct/Id/Othr/Id",
                                           "DbtrAcct/Id/IBAN|DbtrAcct/Id/Othr/Id"};
    const char *own = tl_bank_statement_last(r)->account;
    bool debtor = (line->amount_minor > 0) != (line->kind == TL_LINE_RETURN);

    if (own[0] != '\0' && strcmp(tl_element_text(parties, accounts[debtor]), own) == 0)
        debtor = !debtor;
    line->payer = tl_element_keep(r, parties, names[debtor]);
    line->payer_account =
        tl_bank_account(r, tl_bytes_str(tl_element_text(parties, accounts[debtor])));
}

static void references_join(struct tl_bank_reading *r, const struct tl_element *remittance)
{
    for (const struct tl_element *part = NULL;
         (part = tl_element_next(remittance, part, "Strd")) != NULL;) {
        tl_bank_join(r, tl_element_text(part, "CdtrRefInf/Ref|CdtrRefInf/CdtrRef"));
        for (const struct tl_element *paper = NULL;
             (paper = tl_element_next(part, paper, "RfrdDocInf")) != NULL;)
            tl_bank_join(r, tl_element_text(paper, "Nb"));
    }
}

/* False: it does not say which one document it pays, or how much. */
static bool stated_put(struct tl_bank_reading *r, const struct tl_element *part, uint32_t currency,
                       bool *deducts)
{
    const struct tl_element *paper = tl_element_at(part, "RfrdDocInf");
    const bool memo = strcmp(tl_element_text(paper, "Tp/CdOrPrtry/Cd"), "CREN") == 0;
    const int64_t due = amount_at(r, part, "RfrdDocAmt/DuePyblAmt", currency);
    struct tl_stated line = {
        .number = tl_bytes_str(tl_element_text(part, "RfrdDocInf/Nb|CdtrRefInf/Ref")),
        .paid_minor = amount_at(r, part, "RfrdDocAmt/RmtdAmt", currency)};

    if (memo && line.paid_minor < 0)
        line.paid_minor = amount_at(r, part, "RfrdDocAmt/CdtNoteAmt", currency);
    line.has_amount = line.paid_minor >= 0 && line.number.len > 0 &&
                      (paper == NULL || tl_element_next(part, paper, "RfrdDocInf") == NULL);
    line.deducted_minor = !memo && due > line.paid_minor ? due - line.paid_minor : 0;
    line.paid_minor *= memo ? -1 : 1;
    *deducts = line.deducted_minor > 0 || tl_element_at(part, "RfrdDocAmt/DscntApldAmt") != NULL;
    tl_stated_put(r, line, currency);
    return line.has_amount;
}

/* One amount without a deduction only repeats the entry's. */
static const char *stated_of(struct tl_bank_reading *r, const struct tl_element *remittance,
                             uint32_t currency)
{
    size_t parts = 0;
    bool whole = true;
    bool deducts = false;

    for (const struct tl_element *part = NULL;
         whole && (part = tl_element_next(remittance, part, "Strd")) != NULL; parts++)
        whole = stated_put(r, part, currency, &deducts);
    if (!whole || (parts < 2 && !deducts))
        r->stated.len = 0;
    return tl_stated_end(r);
}

static void text_join(struct tl_bank_reading *r, const struct tl_element *detail)
{
    const struct tl_element *remittance = tl_element_at(detail, "RmtInf");

    tl_element_join(r, remittance, "Ustrd");
    for (const struct tl_element *part = NULL;
         (part = tl_element_next(remittance, part, "Strd")) != NULL;)
        tl_element_join(r, part, "AddtlRmtInf");
    tl_bank_join(r, tl_element_text(detail, "RltdPties/UltmtDbtr/Nm|RltdPties/UltmtDbtr/Pty/Nm"));
    tl_element_join(r, tl_element_at(detail, "RtrInf"), "AddtlInf");
    tl_element_join(r, detail, "AddtlTxInf");
}

static void detail_read(struct tl_bank_reading *r, const struct tl_element *detail,
                        struct tl_bank_line *line)
{
    const struct tl_element *returned = tl_element_at(detail, "RtrInf");
    const char *batch = tl_element_keep(r, detail, "Refs/PmtInfId");
    const int64_t instructed = amount_at(r, detail, "AmtDtls/InstdAmt/Amt", line->currency);

    code_read(detail, line);
    if (returned != NULL && returned->size > 1)
        line->kind = TL_LINE_RETURN;
    if (instructed > 0 && instructed != tl_bank_abs(line->amount_minor))
        line->original_minor = instructed;
    line->code = tl_element_keep(r, returned, "Rsn/Cd|Rsn/Prtry|RtrRsn/Cd");
    line->our_ref = tl_element_keep(r, detail, "Refs/EndToEndId");
    line->batch_ref = batch[0] != '\0' ? batch : line->batch_ref;
    line->check = tl_element_keep(r, detail, "Refs/ChqNb");
    party_read(r, tl_element_at(detail, "RltdPties"), line);
    references_join(r, tl_element_at(detail, "RmtInf"));
    line->reference = tl_bank_joined(r);
    if (line->amount_minor > 0)
        line->stated = stated_of(r, tl_element_at(detail, "RmtInf"), line->currency);
}

/* ---- the entry ---- */

struct details {
    const struct tl_element *entry;
    const struct tl_element *group; /* NtryDtls */
    const struct tl_element *at;
};

static bool detail_next(struct details *d)
{
    d->at = tl_element_next(d->group, d->at, "TxDtls");
    while (d->at == NULL && (d->group = tl_element_next(d->entry, d->group, "NtryDtls")) != NULL)
        d->at = tl_element_next(d->group, NULL, "TxDtls");
    return d->at != NULL;
}

static int64_t signed_as(const struct tl_element *detail, int64_t entry_minor, int64_t amount)
{
    const char *side = tl_element_text(detail, "CdtDbtInd");

    return strcmp(side, "DBIT") == 0 || (side[0] == '\0' && entry_minor < 0) ? -amount : amount;
}

struct sums {
    size_t count;
    bool complete; /* each detail has an amount in the entry's currency */
    int64_t amounts_minor;
    int64_t charges_minor;
};

static struct sums sums_of(struct tl_bank_reading *r, const struct tl_element *entry,
                           const struct tl_bank_line *line)
{
    struct sums sums = {.complete = true};

    for (struct details d = {.entry = entry}; detail_next(&d); sums.count++) {
        const int64_t amount = detail_amount(r, d.at, line->currency);

        sums.complete = sums.complete && amount >= 0;
        tl_bank_sum(r, &sums.amounts_minor, signed_as(d.at, line->amount_minor, amount));
        tl_bank_sum(r, &sums.charges_minor, charges_of(r, d.at, line->currency));
    }
    return sums;
}

static void line_add(struct tl_bank_reading *r, struct tl_bank_line line, const char *type)
{
    line.text = tl_bank_joined(r);
    tl_bank_meaning(r, &line, type);
    tl_bank_line_add(r, line);
}

static const char *type_of(const struct tl_element *parent)
{
    return tl_element_text(parent, "BkTxCd/Prtry/Cd");
}

/* Only the entry's own text may say that its details are returns. */
static void take_meaning(struct tl_bank_reading *r, const struct tl_element *entry,
                         struct tl_bank_line *whole)
{
    struct tl_bank_line said = *whole;

    said.text = tl_element_keep(r, entry, "AddtlNtryInf");
    tl_bank_meaning(r, &said, "");
    whole->kind = said.kind;
    whole->doubt = said.doubt;
}

/* `net`: each detail's own charges come off it.  What is then left are the entry's charges. */
static void split(struct tl_bank_reading *r, const struct tl_element *entry,
                  struct tl_bank_line whole, bool net)
{
    const char *type = tl_bank_quoted(r, tl_bytes_str(type_of(entry)));
    const struct tl_element *group = NULL;
    int64_t left = whole.amount_minor;

    if (whole.amount_minor < 0)
        take_meaning(r, entry, &whole);
    whole.entry_minor = whole.amount_minor;
    for (struct details d = {.entry = entry}; detail_next(&d) && r->status == TL_OK;) {
        struct tl_bank_line line;

        if (d.group != group)
            whole.batch_ref = tl_element_keep(r, d.group, "Btch/PmtInfId|Btch/MsgId");
        group = d.group;
        whole.detail++;
        line = whole;
        line.line = d.at->line;
        line.original_minor = detail_amount(r, d.at, line.currency);
        line.amount_minor = signed_as(d.at, whole.amount_minor, line.original_minor) -
                            (net ? charges_of(r, d.at, line.currency) : 0);
        left -= line.amount_minor;
        line.fee_minor = fee_of(r, NULL, d.at, &line);
        detail_read(r, d.at, &line);
        text_join(r, d.at);
        line_add(r, line, type);
    }
    if (left == 0)
        return;
    whole.detail++;
    whole.kind = TL_LINE_MONEY;
    whole.amount_minor = left;
    whole.batch_ref = whole.doubt = "";
    whole.text = "bank charges";
    tl_bank_line_add(r, whole);
}

static void add_single(struct tl_bank_reading *r, const struct tl_element *entry,
                       struct tl_bank_line line, const struct sums *sums)
{
    const int64_t charges =
        sums->charges_minor > 0 ? sums->charges_minor : charges_of(r, entry, line.currency);
    const int64_t before = line.amount_minor + charges;
    const char *more = tl_element_text(entry, "AddtlNtryInf");
    struct details d = {.entry = entry};

    (void)detail_next(&d);
    if (charges > 0 && (before > 0) == (line.amount_minor > 0))
        line.original_minor = tl_bank_abs(before);
    line.fee_minor = fee_of(r, entry, d.at, &line);
    detail_read(r, d.at, &line);
    if (sums->count == 1 && sums->complete &&
        tl_bank_abs(sums->amounts_minor) != tl_bank_abs(line.amount_minor) &&
        sums->amounts_minor != before && sums->amounts_minor != tl_bank_line_gross(&line))
        line.doubt = "its detail has another amount than the entry";
    if (sums->count == 1 && !sums->complete && line.amount_minor > 0 &&
        tl_bank_number(tl_bytes_str(tl_element_text(entry, "NtryDtls/Btch/NbOfTxs"))) > 1)
        line.doubt = "it is a batch, but has the details of only one payment";
    if (line.bank_ref[0] == '\0')
        line.bank_ref = tl_element_keep(r, d.at, "Refs/AcctSvcrRef");
    text_join(r, d.at);
    if (strcmp(more, tl_element_text(d.at, "AddtlTxInf")) != 0)
        tl_bank_join(r, more);
    line_add(r, line, type_of(entry));
}

static void add_unsplit(struct tl_bank_reading *r, const struct tl_element *entry,
                        struct tl_bank_line line)
{
    line.doubt = "its details do not add up to the entry";
    tl_element_join(r, entry, "AddtlNtryInf");
    for (struct details d = {.entry = entry}; detail_next(&d);) {
        references_join(r, tl_element_at(d.at, "RmtInf"));
        text_join(r, d.at);
    }
    line_add(r, line, type_of(entry));
}

void tl_camt_entry(struct tl_bank_reading *r, const struct tl_element *entry,
                   struct tl_bank_line line)
{
    const struct sums sums = sums_of(r, entry, &line);
    const int64_t over = sums.amounts_minor - line.amount_minor;

    line.value_on = tl_element_day(entry, "ValDt/Dt|ValDt/DtTm");
    line.booked_on = tl_element_at(entry, "BookgDt") != NULL
                         ? tl_element_day(entry, "BookgDt/Dt|BookgDt/DtTm")
                         : line.value_on;
    line.bank_ref = tl_element_keep(r, entry, "AcctSvcrRef");
    line.batch_ref = tl_element_keep(r, entry, "NtryDtls/Btch/PmtInfId|NtryDtls/Btch/MsgId");
    code_read(entry, &line);
    if (r->status != TL_OK)
        return;
    if (sums.count <= 1)
        add_single(r, entry, line, &sums);
    else if (sums.complete && (over == 0 || over == sums.charges_minor ||
                               over == charges_of(r, entry, line.currency)))
        split(r, entry, line, over != 0 && over == sums.charges_minor);
    else
        add_unsplit(r, entry, line);
}
