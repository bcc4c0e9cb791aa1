/* advice_samples.h -- remittance advice in each format, for test_remittances and its fuzzer.
 *
 * All are of May 2070, and for the invoices of that test. */
#ifndef TL_TEST_ADVICE_SAMPLES_H
#define TL_TEST_ADVICE_SAMPLES_H

/* clang-format off */
static const char sample_x12[] =
    "ISA*00* *00* *ZZ*ALDER *ZZ*US *700520*0900*U*00401*000000001*0*P*>~\n"
    "GS*RA*ALDER*US*20700520*0900*1*X*004010~\nST*820*0001~\n"
    "BPR*I*2049.75*C*ACH*CTX***********20700523~\nTRN*1*PAY-5521~\nN1*PR*ALDER CAFE LLC~\n"
    "RMR*IV*INV-1001**1200~\nRMR*IV*INV-1002**849.75*900~\nADX*-50.25*04~\nSE*8*0001~\n"
    "GE*1*1~\nIEA*1*000000001~\n";

static const char sample_ctx[] =
    "101 231380104 1210428827005230600A094101RECEIVING BANK         ORIGINATING BANK               \n"
    "5220ALDER CAFE LLC                      1234567890CTXPAYABLES        700523   1121042880000001\n"
    "6222313801047654321          0000204975PAY-5521       0002HARBOR SUPPLY       1121042880000001\n"
    "705ISA*00**00**ZZ*A*ZZ*U*700520*0900*U*00401*1*0*P*>\\ST*820*1\\RMR*IV*INV-1001**120000010000001\n"
    "705.00\\RMR*IV*INV-1002**849.75*900\\SE*4*1\\                                         00020000001\n"
    "822000000300231380100000000000000000002049751234567890                         121042880000001\n"
    "9000001000001000000030023138010000000000000000000204975                                       \n";

static const char sample_advice[] =
    "Remittance advice\nPayer:,Alder Cafe LLC\nPayment date:,2070-05-23\nPayment reference:,PAY-5521\n"
    "Invoice #,Invoice Date,Invoice Amount,Amount Paid\n"
    "1001,2070-02-01,\"1,200.00\",\"$1,200.00\"\n1002,2070-02-02,900.00,849.75\nTotal,,,\"2,049.75\"\n";

/* Two batches.  The last check is a stranger's. */
static const char sample_lockbox[] =
    "100HARBOR    00999999917005231800\n"
    "50000000022222700523HARBOR    0099999991\n"
    "6001001000020497505500270700123455550000000180052070ALDER CAFE LLC\n"
    "40010016019INV-1001  0000120000INV-1002  0000084975\n"
    "6001002000025000005500270700123455560000004471052070BIRCH TOOLS INC\n"
    "700100000222227005230020000454975\n"
    "6002001000000770005500270700123455570000000012052070NOBODY KNOWN\n"
    "700200000222227005230010000007700\n"
    "8000000002222270052300030000462675\n"
    "9000010\n";
static const char sample_layout[] =
    "# Two invoices in a record.\ninvoice = 12-21 32-41\ninvoice_amount = 22-31 42-51\n";

static const char sample_payout[] =
    "automatic_payout_id,automatic_payout_effective_at,balance_transaction_id,created,currency,gross,fee,net,"
    "reporting_category,description,customer_name\n"
    "po_1Abc,2070-05-23 00:00:00,txn_1,2070-05-20 10:00:00,usd,1200.00,35.10,1164.90,charge,Invoice INV-1001,Alder Cafe\n"
    "po_1Abc,2070-05-23 00:00:00,txn_2,2070-05-20 11:00:00,usd,260.00,7.84,252.16,charge,INV-1005,\n"
    "po_1Abc,2070-05-23 00:00:00,txn_3,2070-05-21 11:00:00,usd,-2.00,0.00,-2.00,fee,Billing,\n";

static const char sample_camt_amounts[] =
    "<Document><BkToCstmrStmt><Stmt><Acct><Ccy>USD</Ccy></Acct>\n"
    "<Ntry><Amt Ccy=\"USD\">2049.75</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2070-05-23</Dt></BookgDt>\n"
    "<NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Alder Cafe</Nm></Dbtr></RltdPties><RmtInf>\n"
    "<Strd><RfrdDocInf><Nb>INV-1001</Nb></RfrdDocInf><RfrdDocAmt><RmtdAmt Ccy=\"USD\">1200</RmtdAmt></RfrdDocAmt></Strd>\n"
    "<Strd><RfrdDocInf><Nb>INV-1002</Nb></RfrdDocInf><RfrdDocAmt><DuePyblAmt Ccy=\"USD\">900</DuePyblAmt>"
    "<RmtdAmt Ccy=\"USD\">849.75</RmtdAmt></RfrdDocAmt></Strd>\n"
    "</RmtInf></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>\n";
/* clang-format on */

#endif
