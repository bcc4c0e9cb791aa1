/* A bank's file may be any bytes.  One that is refused has a reason.  In one that is read, the
 * details add up to their entries, the entries to the totals, and all texts are clean. */
#include "fuzz.h"

#include "bank_files/statement.h"
#include "bank_samples.h"
#include "feeds/private.h"

#include "tl/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void line_check(const struct tl_bank_file *file, const struct tl_bank_line *line)
{
    const char *const texts[] = {line->bank_ref,  line->our_ref, line->batch_ref,     line->trace,
                                 line->reference, line->payer,   line->payer_account, line->check,
                                 line->text,      line->code,    line->corrected,     line->doubt};

    TL_CHECK(line->statement < file->statements && line->original_minor >= 0);
    TL_CHECK(line->booked_on != TL_DATE_NONE);
    TL_CHECK(line->currency != 0 || line->kind == TL_LINE_REJECTED);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        TL_CHECK(tl_utf8_ok(tl_bytes_str(texts[i])));
}

static void total_check(const struct tl_bank_file *file, const struct tl_bank_total *total)
{
    struct tl_bank_total found = {0};
    int64_t net = 0;

    for (const struct tl_bank_line *line = file->line;
         file->lines > 0 && line < file->line + file->lines; line++) {
        if (line->currency != total->currency || line->kind == TL_LINE_REJECTED)
            continue;
        net += line->amount_minor;
        if (line->detail > 1)
            continue;
        found.booked++;
        *(line->entry_minor > 0 ? &found.credits_minor : &found.debits_minor) +=
            llabs(line->detail == 0 ? line->amount_minor : line->entry_minor);
    }
    TL_CHECK(found.booked == total->booked && found.credits_minor == total->credits_minor);
    TL_CHECK(found.debits_minor == total->debits_minor &&
             net == total->credits_minor - total->debits_minor);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char path[64];
    const struct tl_bank_file_request request = {.path = path, .currency = 840, .date_order = 'm'};
    struct tl_bank_file file;
    struct tl_why why = {0};
    int fd;

    TL_CHECK(tl_table_end_of(tl_bytes(data, size)) != TL_END_CUT || data[size - 1u] != '\n');
    if (size == 0 || size > 8192 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    fd = fuzz_file(tl_bytes(data, size), path);
    if (tl_bank_file_read(&file, &request, &why) == TL_OK) {
        TL_CHECK(file.statements > 0);
        TL_CHECK(file.held[0] != '\0' ||
                 (file.balances != TL_CHECK_DIFFERS && file.controls != TL_CHECK_DIFFERS));
        for (size_t i = 0; i < file.lines; i++)
            line_check(&file, &file.line[i]);
        for (size_t i = 0; i < file.totals; i++)
            total_check(&file, &file.total[i]);
    } else {
        TL_CHECK(why.text[0] != '\0');
    }
    tl_bank_file_free(&file);
    (void)close(fd);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const samples[] = {
        sample_camt,
        sample_pain002,
        sample_mt940,
        sample_mt942,
        sample_bai2,
        sample_ofx,
        sample_nacha,
        sample_table,
        "Datum;Text;Betrag;S/H;Saldo\n02.03.2026;a;1,50;H;3,00\n02.03.2026;b;1,00;S;2,00\n;c\n",
        "03/13/2026,a,5.00,,9.00\n03/14/2026,b,,1.00,10.00\n"};

    return (size_t)snprintf((char *)out, cap, "%s",
                            samples[gen_below(gen, sizeof samples / sizeof samples[0])]);
}
