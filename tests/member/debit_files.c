/* Reads debit files as a bank would, and writes its answers. */
#include "debit_files.h"

#include <stdlib.h>

#define RECORD_BYTES 94u
#define LINE_BYTES   (RECORD_BYTES + 2u)
#define HASH_MODULUS INT64_C(10000000000)

static int64_t integer(const char *digits)
{
    expect(digits[0] != '\0' && digits[strspn(digits, "0123456789")] == '\0',
           "'%s' is not a number", digits);
    return strtoll(digits, NULL, 10);
}

/* ---- NACHA ---- */

/* The bytes from `from` up to `to`, counted from 0, without the spaces after them. */
static const char *cut(const char *record, int from, int to)
{
    while (to > from && record[to - 1] == ' ')
        to--;
    return format("%.*s", to - from, record + from);
}

struct sums {
    int64_t entries;
    int64_t hash;
    int64_t debits;
    int64_t credits;
};

static void add_entry(struct sums *sums, const char *record)
{
    sums->entries++;
    sums->hash = (sums->hash + integer(cut(record, 3, 11))) % HASH_MODULUS;
    sums->debits += record[2] == '7' ? integer(cut(record, 29, 39)) : 0;
    sums->credits += record[2] == '2' ? integer(cut(record, 29, 39)) : 0;
}

static const char *controls(const struct sums *sums, int count_digits)
{
    return format("%0*" PRId64 "%010" PRId64 "%012" PRId64 "%012" PRId64, count_digits,
                  sums->entries, sums->hash, sums->debits, sums->credits);
}

static struct tl_json *ach_debit(const char *head, const char *record)
{
    struct tl_json *debit = tl_json_object();

    tl_json_set_str(debit, "code", cut(record, 1, 3));
    tl_json_set_str(debit, "routing", cut(record, 3, 12));
    tl_json_set_str(debit, "account", cut(record, 12, 29));
    tl_json_set_int(debit, "minor", integer(cut(record, 29, 39)));
    tl_json_set_str(debit, "id", cut(record, 39, 54));
    tl_json_set_str(debit, "name", cut(record, 54, 76));
    tl_json_set_str(debit, "trace", cut(record, 79, 94));
    tl_json_set_str(debit, "kind", cut(head, 50, 53));
    tl_json_set_str(debit, "description", cut(head, 53, 63));
    tl_json_set_str(debit, "day", format("%.2s-%.2s", head + 71, head + 73));
    return debit;
}

/* Checks the blocks and their padding, and gives the file's control record. */
static const char *file_control(const char *data)
{
    const size_t records = strlen(data) / LINE_BYTES;
    const char *control = strstr(data, "\r\n9");

    expect(strlen(data) % (10u * LINE_BYTES) == 0 && control != NULL, "not blocks of 10 x 94");
    for (const char *byte = data; *byte != '\0'; byte++)
        assert_in_range((unsigned char)*byte, 1, 127);
    for (size_t i = 0; i < records; i++)
        assert_ptr_equal(strstr(data + i * LINE_BYTES, "\r\n"),
                         data + i * LINE_BYTES + RECORD_BYTES);
    control += 2;
    expect(strlen(control) <= 10u * LINE_BYTES &&
               strspn(control + LINE_BYTES, "9\r\n") == strlen(control + LINE_BYTES),
           "wrong padding");
    return control;
}

static void read_nacha(const char *data, struct tl_json *debits)
{
    const char *control = file_control(data);
    const char *head = data;
    const char *trace = "";
    struct sums file = {0};
    struct sums batch = {0};
    int batches = 0;

    for (const char *record = data + LINE_BYTES; record < control; record += LINE_BYTES) {
        if (record[0] == '5') {
            head = record;
            batch = (struct sums){0};
            batches++;
        } else if (record[0] == '6') {
            add_entry(&file, record);
            add_entry(&batch, record);
            expect(strcmp(trace, cut(record, 79, 94)) < 0, "the trace numbers do not rise");
            trace = cut(record, 79, 94);
            if (record[2] == '7')
                tl_json_add(debits, ach_debit(head, record));
        } else if (record[0] == '8') {
            same(format("%.54s %.15s", record, record + 79),
                 format("8%.3s%s%.10s %.15s", head + 1, controls(&batch, 6), head + 40, head + 79));
        }
    }
    same(cut(control, 1, 55),
         format("%06d%06zu%s", batches, strlen(data) / LINE_BYTES / 10u, controls(&file, 8)));
}

/* ---- pain.008 ---- */

/* What the first element of each name in a path such as "Dbtr Nm" holds. */
static const char *element(const char *xml, const char *path)
{
    while (*path != '\0') {
        const int len = (int)strcspn(path, " ");
        const char *plain = strstr(xml, format("<%.*s>", len, path));
        const char *start = plain != NULL ? plain : strstr(xml, format("<%.*s ", len, path));
        const char *end = strstr(xml, format("</%.*s>", len, path));

        expect(start != NULL && end > start, "there is no %s in %s", path, xml);
        start = strchr(start, '>') + 1;
        xml = format("%.*s", (int)(end - start), start);
        path += len + (path[len] == ' ');
    }
    return xml;
}

static int64_t cents(const char *decimal)
{
    expect(strcspn(decimal, ".") + 3u == strlen(decimal), "'%s' has not two decimals", decimal);
    return integer(replace(decimal, ".", ""));
}

static struct tl_json *sepa_debit(const char *batch, const char *one)
{
    struct tl_json *debit = tl_json_object();

    tl_json_set_str(debit, "batch", element(batch, "PmtInfId"));
    tl_json_set_str(debit, "account", element(one, "DbtrAcct Id IBAN"));
    tl_json_set_int(debit, "minor", cents(element(one, "InstdAmt")));
    tl_json_set_str(debit, "id", element(one, "PmtId EndToEndId"));
    tl_json_set_str(debit, "name", element(one, "Dbtr Nm"));
    tl_json_set_str(debit, "mandate", element(one, "DrctDbtTx MndtRltdInf MndtId"));
    tl_json_set_str(debit, "kind", element(batch, "PmtTpInf LclInstrm Cd"));
    tl_json_set_str(debit, "description", element(one, "RmtInf Ustrd"));
    tl_json_set_str(debit, "day", element(batch, "ReqdColltnDt") + 5);
    return debit;
}

static void check_control_sum(const char *xml, const struct tl_json *debits, struct tl_json *into)
{
    same_number(integer(element(xml, "NbOfTxs")), count(debits));
    same_number(cents(element(xml, "CtrlSum")), sum(debits, "minor"));
    EACH (debit, debits)
        tl_json_add(into, tl_json_keep(debit));
}

static void read_pain(const char *xml, struct tl_json *debits)
{
    struct tl_json *of_file = kept(tl_json_array());

    for (const char *rest = xml; (rest = strstr(rest, "<PmtInf>")) != NULL; rest++) {
        const char *batch = element(rest, "PmtInf");
        struct tl_json *of_batch = kept(tl_json_array());

        for (const char *one = batch; (one = strstr(one, "<DrctDbtTxInf>")) != NULL; one++)
            tl_json_add(of_batch, sepa_debit(batch, element(one, "DrctDbtTxInf")));
        check_control_sum(batch, of_batch, of_file);
    }
    check_control_sum(element(xml, "GrpHdr"), of_file, debits);
}

void read_debit_file(const char *path, struct tl_json *debits)
{
    if (strstr(path, ".ach") != NULL)
        read_nacha(read_file(path), debits);
    else
        read_pain(read_file(path), debits);
}

/* ---- answers ---- */

static const char *record(const char *start)
{
    return format("%-94s\n", start);
}

const char *returns_of(const struct answer *answers)
{
    const char *day = format("%.2s%.2s%.2s", today() + 2, today() + 5, today() + 8);
    const char *entries = "";
    const char *file;
    struct sums sums = {0};

    for (const struct answer *a = answers; a->debit != NULL; a++) {
        const int64_t minor = a->corrected != NULL ? 0 : number(a->debit, "minor");
        const char *trace = format("09100001%s%03d", day + 2, (int)(a - answers));
        const char *entry =
            format("626" ROUTING "%-17s%010" PRId64 "%-15s%-22s  1%s\n", text(a->debit, "account"),
                   minor, a->without_id ? "" : text(a->debit, "id"), text(a->debit, "name"), trace);

        append(entries, "%s79%c%s%-15s%6s%.8s%-44s%s\n", entry, a->corrected != NULL ? '8' : '9',
               a->code, text(a->debit, "trace"), "", text(a->debit, "routing"),
               a->corrected != NULL ? a->corrected : "", trace);
        sums.entries += 2;
        sums.hash += integer(cut(entry, 3, 11));
        sums.debits += minor;
    }
    file = format(
        "%s%s%s%s%s", record(format("101 " ROUTING " 091000019%s0600A094101", day)),
        record(format("5200%-36s1234567890PPD%-16s%s   1091000010000001", "Acme Supply", "PAYMENT",
                      day)),
        entries, record(format("8200%s1234567890%25s091000010000001", controls(&sums, 6), "")),
        record(format("9000001%06" PRId64 "%s", (sums.entries + 13) / 10, controls(&sums, 8))));
    for (int64_t records = sums.entries + 4; records % 10 != 0; records++)
        for (size_t i = 0; i <= RECORD_BYTES; i++)
            append(file, "%c", i < RECORD_BYTES ? '9' : '\n');
    return file;
}

const char *rejection(const char *file, const char *code, const struct tl_json *debit)
{
    const char *reason = format("<StsRsnInf><Rsn><Cd>%s</Cd></Rsn></StsRsnInf>", code);
    const char *status =
        debit == NULL
            ? format("<GrpSts>RJCT</GrpSts>%s</OrgnlGrpInfAndSts>", reason)
            : format("</OrgnlGrpInfAndSts><OrgnlPmtInfAndSts><OrgnlPmtInfId>%s</OrgnlPmtInfId>"
                     "<TxInfAndSts><OrgnlEndToEndId>%s</OrgnlEndToEndId><TxSts>RJCT</TxSts>%s"
                     "</TxInfAndSts></OrgnlPmtInfAndSts>",
                     text(debit, "batch"), text(debit, "id"), reason);

    return format(
        "<?xml version=\"1.0\"?><Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.002.001.10\">"
        "<CstmrPmtStsRpt><GrpHdr><MsgId>S%s</MsgId><CreDtTm>%sT15:00:00</CreDtTm></GrpHdr>"
        "<OrgnlGrpInfAndSts><OrgnlMsgId>%s</OrgnlMsgId><OrgnlMsgNmId>pain.008.001.08</"
        "OrgnlMsgNmId>%s"
        "</CstmrPmtStsRpt></Document>",
        code, today(), file, status);
}

const char *statement(const char *day, const char *rows)
{
    const char *csv = "Date,Description,Amount,Currency\n";

    EACH (row, table(rows, "minor text")) {
        const int64_t minor = number(row, "minor");

        append(csv, "%s,%s,%s%d.%02d,USD\n", day, text(row, "text"), minor < 0 ? "-" : "",
               (int)(imaxabs(minor) / 100), (int)(imaxabs(minor) % 100));
    }
    return csv;
}
