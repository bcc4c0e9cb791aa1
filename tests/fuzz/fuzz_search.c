/* Any text is a query, and finds a person who has it as name, phone number and email address.  The
 * hash of each of its terms begins the hash of one of the person's, or the index would miss it. */
#include "fuzz.h"

#include "search/terms.h"
#include "tl/check.h"

#include <string.h>

#define TEXT_MAX 30u /* its terms fit, also with every word split at an apostrophe */

static bool is_indexed(const struct tl_search_term *typed, const struct tl_search_terms *person)
{
    static const struct tl_records records;
    char hash[2][TL_TERM_TEXT];

    tl_term_hash(hash[0], &records, typed);
    for (size_t i = 0; i < person->count; i++) {
        tl_term_hash(hash[1], &records, &person->term[i]);
        if (strncmp(hash[0], hash[1], strlen(hash[0])) == 0)
            return true;
    }
    return false;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const names[] = {"email", "phone", "name"};
    static struct tl_search_terms query;
    static struct tl_search_terms person;
    char text[TEXT_MAX + 1u] = "";
    uint8_t room[512];
    struct tl_buf buf = tl_buf(room, sizeof room);
    struct tl_personal stored = {.version = 1};

    if (size > 0)
        memcpy(text, data, size < TEXT_MAX ? size : TEXT_MAX);
    tl_terms_of_query(&query, text);
    if (query.count == 0 || !tl_utf8_ok(tl_bytes_str(text)))
        return 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        tl_list_add(&stored.fields, &buf, &tl_personal_field_record,
                    &(struct tl_personal_field){.name = tl_bytes_str(names[i]),
                                                .value = tl_bytes_str(text)});
    tl_terms_of_person(&person, &stored);
    TL_CHECK(tl_terms_match(&query, &person));
    for (size_t i = 0; i < query.count; i++)
        TL_CHECK(is_indexed(&query.term[i], &person));
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {"O'Brien",     "Muñoz", "Straße", "李",  "김",
                                        "a@b.example", "+1",    "(512)",  "555", "0100",
                                        "x12",         ",",     " ",      "/"};
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t left = 1 + gen_below(gen, 6); left > 0; left--) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
    }
    return buf.len;
}
