/* Remittance advice may be any bytes: X12, NACHA addenda, a lockbox file and its layout, a payer's
 * table, a payout report, or camt's amounts.  What is read has clean texts and bounded amounts. */
#include "fuzz.h"

#include "advice_samples.h"
#include "bank_files/statement.h"

#include "tl/basics.h"
#include "tl/check.h"

#include <stdlib.h>
#include <unistd.h>

static void lines_check(struct tl_bytes rest, uint32_t currency)
{
    struct tl_stated line;

    for (size_t len = rest.len; tl_stated_next(&rest, currency, &line); len = rest.len)
        TL_CHECK(rest.len < len && llabs(line.paid_minor) <= INT64_C(1000000000000000));
}

static void advice_check(const struct tl_bank_line *advice)
{
    const char *const texts[] = {advice->payer, advice->our_ref, advice->batch_ref,
                                 advice->check, advice->text,    advice->stated};

    TL_CHECK(advice->currency != 0);
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        TL_CHECK(tl_utf8_ok(tl_bytes_str(texts[i])));
    lines_check(tl_bytes_str(advice->stated), advice->currency);
}

static void file_check(struct tl_bytes bytes, const char *layout)
{
    char path[64];
    const int fd = fuzz_file(bytes, path);
    const struct tl_bank_file_request request = {
        .path = path, .kind = TL_AS_ADVICE, .layout = layout, .currency = 840, .date_order = 'm'};
    struct tl_bank_file file;
    struct tl_why why = {0};
    const bool read = tl_bank_file_read(&file, &request, &why) == TL_OK;

    TL_CHECK(read || why.text[0] != '\0');
    TL_CHECK(!read || file.advices == 0 || file.controls != TL_CHECK_DIFFERS);
    for (size_t i = 0; read && i < file.advices; i++)
        advice_check(&file.advice[i]);
    for (size_t i = 0; read && i < file.lines; i++)
        lines_check(tl_bytes_str(file.line[i].stated), file.line[i].currency);
    tl_bank_file_free(&file);
    (void)close(fd);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char layout[256];

    if (size == 0 || size > 8192 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    lines_check(tl_bytes(data, size), 840);
    file_check(tl_bytes(data, size), sample_layout);
    TL_FORMAT(layout, "%.*s", (int)(size < sizeof layout ? size : sizeof layout - 1u),
              (const char *)data);
    file_check(tl_bytes_str(sample_lockbox), layout);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const samples[] = {sample_x12,         sample_ctx,    sample_advice,
                                          sample_lockbox,     sample_layout, sample_payout,
                                          sample_camt_amounts};

    return (size_t)snprintf((char *)out, cap, "%s", samples[gen_below(gen, TL_COUNT(samples))]);
}
