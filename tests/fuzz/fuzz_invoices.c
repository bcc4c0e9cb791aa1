/* A file of past invoices is refused with a reason, or each of its rows gets a sound prediction. */
#include "fuzz.h"

#include "base/mem.h"
#include "learn/invoice_file.h"
#include "learn/trial.h"
#include "tl/check.h"

#include <string.h>
#include <unistd.h>

static void use(const struct tl_invoice_file *file)
{
    struct tl_learn_history *history = tl_invoice_file_history(file);
    struct tl_trial_result *result = tl_mem_new(file->rows, sizeof *result);

    tl_trial_run(history, 0, result);
    for (size_t i = 0; i < file->rows; i++) {
        TL_CHECK(file->row[i].issued <= result[i].earliest &&
                 result[i].earliest <= result[i].expected);
        TL_CHECK(result[i].expected <= result[i].latest && result[i].risk >= 0 &&
                 result[i].risk <= 1);
    }
    tl_mem_free(result);
    tl_learn_history_free(history);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_invoice_file file;
    struct tl_why why = {0};
    char path[64];
    int fd;

    if (size == 0 || size > 4096 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    fd = fuzz_file(tl_bytes(data, size), path);
    if (tl_invoice_file_read(path, NULL, 2, NULL, &file, &why) == TL_OK) {
        use(&file);
        tl_invoice_file_fini(&file);
    } else {
        TL_CHECK(why.text[0] != '\0');
    }
    (void)close(fd);
    return 0;
}

static void put(struct tl_buf *buf, const char *text)
{
    tl_buf_put(buf, text, strlen(text));
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const dates[] = {"2024-01-02,",       "2/13/2024,",  "5-Mar-24,",
                                        "2024-04-30 10:00,", "9999-12-31,", "1970-01-01,"};
    static const char *const amounts[] = {"5\n", "-12.50\n", "\"$1,500.00\"\n",
                                          "0.30000000000000004\n"};
    struct tl_buf buf = tl_buf(out, cap);

    put(&buf, "customer,issued,due,paid,amount\n");
    for (uint64_t rows = 1 + gen_below(gen, 6); rows > 0; rows--) {
        put(&buf, gen_below(gen, 2) == 0 ? "K1," : "K2,");
        put(&buf, dates[gen_below(gen, 6)]);
        put(&buf, dates[gen_below(gen, 6)]);
        put(&buf, gen_below(gen, 3) == 0 ? "," : dates[gen_below(gen, 6)]);
        put(&buf, amounts[gen_below(gen, 4)]);
    }
    return buf.len;
}
