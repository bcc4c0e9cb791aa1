/* Whatever the cells of a vendor's row hold, each finding is recorded or asked about, and in full.
 */
#include "fuzz.h"

#include "scrub/private.h"
#include "tl/check.h"

#include <string.h>

static const char *const columns[] = {"deceased",   "date_of_death", "match",       "bankrupt",
                                      "chapter",    "date_filed",    "disposition", "move_code",
                                      "new_street", "new_city",      "new_state",   "new_zip",
                                      "reassigned", "phone",         "date"};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_json *row = tl_json_object();
    struct tl_scrub_finding f;

    for (size_t i = 0, at = 0; i < sizeof columns / sizeof columns[0] && at < size; i++) {
        const uint8_t *end = memchr(data + at, ',', size - at);
        const size_t len = end != NULL ? (size_t)(end - data) - at : size - at;

        tl_json_set(row, columns[i], tl_json_text(tl_bytes(data + at, len)));
        at += len + 1u;
    }
    for (int kind = 0; kind < TL_SCRUB_KINDS; kind++) {
        if (!tl_scrub_finding_read(&f, row, (enum tl_scrub_kind)kind, 20000))
            continue;
        TL_CHECK(f.says[0] != '\0' && (f.acts || f.question != NULL));
        TL_CHECK(!f.acts || kind != TL_FOUND_MOVE || (f.state != NULL && strlen(f.zip) >= 5));
        TL_CHECK(!f.acts || kind != TL_FOUND_REASSIGNED || strlen(f.phone) == 10);
    }
    tl_json_free(row);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {
        "",     "",         "Y",         "N",  "A",    "02",         "15",      "13",
        "High", "20240520", "5/20/2024", "TX", "2108", "75201-1234", "no_data", "1-512-555-0101"};
    struct tl_buf buf = tl_buf(out, cap);

    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
        tl_buf_put(&buf, ",", 1);
    }
    return buf.len;
}
