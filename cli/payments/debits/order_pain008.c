/* Writes debits as a SEPA file, ISO 20022 pain.008.001.08.  No text needs escaping: see
 * tl_scheme_text. */
#include "private.h"

#include "base/money_text.h"

#define NO_BIC "<Othr><Id>NOTPROVIDED</Id></Othr>"

static const char *euros(char out[TL_MONEY_TEXT], int64_t minor)
{
    return tl_money_text(out, minor, tl_scheme_currency(TL_SCHEME_SEPA), TL_MONEY_PLAIN);
}

static void put_header(struct tl_buf *out, const struct tl_order *order)
{
    char money[TL_MONEY_TEXT];
    int64_t sum = 0;

    for (size_t i = 0; i < order->count; i++)
        sum += order->item[i].debit.amount_minor;
    tl_order_print(out,
                   "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                   "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.008.001.08\">\n"
                   "<CstmrDrctDbtInitn>\n"
                   " <GrpHdr>\n"
                   "  <MsgId>%s</MsgId>\n"
                   "  <CreDtTm>%sT%02u:%02u:00</CreDtTm>\n"
                   "  <NbOfTxs>%zu</NbOfTxs>\n"
                   "  <CtrlSum>%s</CtrlSum>\n"
                   "  <InitgPty><Nm>%s</Nm></InitgPty>\n"
                   " </GrpHdr>\n",
                   order->id, TL_DATE(order->made_on), order->minute / 60u, order->minute % 60u,
                   order->count, euros(money, sum), order->originator.name);
}

static void put_creditor(struct tl_buf *out, const struct tl_originator *o)
{
    char bank[2u * TL_ORIGINATOR_TEXT] = NO_BIC;

    if (o->bic[0] != '\0')
        TL_FORMAT(bank, "<BICFI>%s</BICFI>", o->bic);
    tl_order_print(out,
                   "  <Cdtr><Nm>%s</Nm></Cdtr>\n"
                   "  <CdtrAcct><Id><IBAN>%s</IBAN></Id></CdtrAcct>\n"
                   "  <CdtrAgt><FinInstnId>%s</FinInstnId></CdtrAgt>\n"
                   "  <ChrgBr>SLEV</ChrgBr>\n"
                   "  <CdtrSchmeId><Id><PrvtId><Othr><Id>%s</Id>"
                   "<SchmeNm><Prtry>SEPA</Prtry></SchmeNm></Othr></PrvtId></Id></CdtrSchmeId>\n",
                   o->name, o->iban, bank, o->creditor_id);
}

static void put_debit(struct tl_buf *out, const struct tl_originator *o,
                      const struct tl_order_item *item)
{
    char money[TL_MONEY_TEXT];

    tl_order_print(out,
                   "  <DrctDbtTxInf>\n"
                   "   <PmtId><EndToEndId>%s</EndToEndId></PmtId>\n"
                   "   <InstdAmt Ccy=\"EUR\">%s</InstdAmt>\n"
                   "   <DrctDbtTx><MndtRltdInf><MndtId>%s</MndtId><DtOfSgntr>%s</DtOfSgntr>"
                   "</MndtRltdInf></DrctDbtTx>\n"
                   "   <DbtrAgt><FinInstnId>" NO_BIC "</FinInstnId></DbtrAgt>\n"
                   "   <Dbtr><Nm>%s</Nm></Dbtr>\n"
                   "   <DbtrAcct><Id><IBAN>%s</IBAN></Id></DbtrAcct>\n"
                   "   <RmtInf><Ustrd>%s %s %s</Ustrd></RmtInf>\n"
                   "  </DrctDbtTxInf>\n",
                   item->debit.id, euros(money, item->debit.amount_minor), item->account.mandate,
                   item->account.signed_on, item->account.holder, item->account.number,
                   o->description, TL_DATE((int32_t)item->debit.due_on), item->debit.id);
}

/* Since November 2016 the first debit under a mandate may be RCUR like the others. */
static size_t put_batch(struct tl_buf *out, const struct tl_order *order, size_t from)
{
    const struct tl_debit *first = &order->item[from].debit;
    char money[TL_MONEY_TEXT];
    int64_t sum;
    const size_t to = tl_order_batch(order, from, &sum);

    tl_order_print(out,
                   " <PmtInf>\n"
                   "  <PmtInfId>%s</PmtInfId>\n"
                   "  <PmtMtd>DD</PmtMtd>\n"
                   "  <NbOfTxs>%zu</NbOfTxs>\n"
                   "  <CtrlSum>%s</CtrlSum>\n"
                   "  <PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl><LclInstrm><Cd>%s</Cd></LclInstrm>"
                   "<SeqTp>RCUR</SeqTp></PmtTpInf>\n"
                   "  <ReqdColltnDt>%s</ReqdColltnDt>\n",
                   first->batch, to - from, euros(money, sum), first->type,
                   TL_DATE((int32_t)first->settle_on));
    put_creditor(out, &order->originator);
    for (size_t i = from; i < to; i++)
        put_debit(out, &order->originator, &order->item[i]);
    tl_order_print(out, " </PmtInf>\n");
    return to;
}

void tl_order_pain008(struct tl_buf *out, const struct tl_order *order)
{
    put_header(out, order);
    for (size_t at = 0; at < order->count;)
        at = put_batch(out, order, at);
    tl_order_print(out, "</CstmrDrctDbtInitn>\n</Document>\n");
}
