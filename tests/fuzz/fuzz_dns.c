/* Any bytes can be read as a resolver's answer, and any record as SPF. */
#include "fuzz.h"

#include "mail/domain_check.h"
#include "mail/private.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_json *texts = tl_dns_answer_texts(tl_bytes(data, size));

    for (size_t i = 0; i < tl_json_count(texts); i++) {
        (void)tl_spf_flaw(tl_json_chars(tl_json_at(texts, i)));
        (void)tl_domain_is_reserved(tl_json_chars(tl_json_at(texts, i)));
    }
    tl_json_free(texts);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const records[] = {"v=spf1 ip4:192.0.2.0/24 ip6:2001:db8::/32 -all",
                                          "v=spf1 a mx include:mail.example ~all",
                                          "v=spf1 redirect=a.example"};
    const char *record = records[gen_below(gen, sizeof records / sizeof records[0])];
    const uint8_t len = (uint8_t)strlen(record);
    /* A header, and one TXT record of the root. */
    const uint8_t head[] = {0,
                            1,
                            0x81,
                            0x80,
                            0,
                            0,
                            0,
                            1,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            16,
                            0,
                            1,
                            0,
                            0,
                            0,
                            60,
                            0,
                            (uint8_t)(len + 1u),
                            len};
    struct tl_buf buf = tl_buf(out, cap);

    tl_buf_put(&buf, head, sizeof head);
    tl_buf_put(&buf, record, len);
    return buf.len;
}
