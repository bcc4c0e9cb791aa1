/* Keeps what the rows say of each person, and gives it back by case. */
#include "people_texts.h"

#include "base/mem.h"
#include "records/address_marks.h"

#include "tl/check.h"
#include "tl/file.h"

#define RUN_BYTES 16384u

/* It follows a name and its value, because texts are read from the last to the first. */
struct lengths {
    uint16_t name;
    uint16_t repeats; /* 1 or 0 */
    uint32_t value;
};

static bool is_same(const struct tl_id *a, const struct tl_id *b)
{
    return memcmp(a->b, b->b, TL_ID_BYTES) == 0;
}

static void close_run(struct tl_people *people)
{
    if (people->open.len == 0)
        return;
    people->run[people->count - 1u].place =
        tl_stash_put(&people->stash, tl_buf_bytes(&people->open));
    tl_wipe(people->open.ptr, people->open.len);
    people->open.len = 0;
}

static void open_run(struct tl_people *people, const struct tl_id *case_id, size_t need)
{
    close_run(people);
    if (need > people->open.cap) {
        tl_mem_free(people->open.ptr);
        people->open = tl_buf(tl_mem_new(need + RUN_BYTES, 1), need + RUN_BYTES);
    }
    TL_APPEND(people->run, people->count, people->cap,
              (struct tl_people_run){.case_id = *case_id, .line = people->line});
}

static void add(struct tl_people *people, const struct tl_id *case_id,
                const struct tl_vault_text *text, bool repeats)
{
    const struct lengths lengths = {(uint16_t)text->name.len, repeats, (uint32_t)text->value.len};
    const size_t need = text->name.len + text->value.len + sizeof lengths;

    TL_CHECK(text->name.len <= UINT16_MAX);
    if (people->open.len == 0 || people->open.cap - people->open.len < need ||
        people->run[people->count - 1u].line != people->line ||
        !is_same(&people->run[people->count - 1u].case_id, case_id))
        open_run(people, case_id, need);
    tl_buf_put(&people->open, text->name.ptr, text->name.len);
    if (text->value.len > 0)
        tl_buf_put(&people->open, text->value.ptr, text->value.len);
    tl_buf_put(&people->open, &lengths, sizeof lengths);
}

void tl_people_add(struct tl_people *people, const struct tl_id *case_id,
                   const struct tl_vault_text *text)
{
    add(people, case_id, text, false);
}

void tl_people_repeat(struct tl_people *people, const struct tl_id *case_id,
                      const struct tl_vault_text *text)
{
    add(people, case_id, text, true);
}

void tl_people_renew(struct tl_people *people, const struct tl_id *case_id)
{
    add(people, case_id, &(struct tl_vault_text){tl_bytes_str(""), tl_bytes_str("")}, false);
}

void tl_people_copy(struct tl_people *people, const struct tl_id *case_id, bool corrected)
{
    const char *value = corrected ? TL_PEOPLE_CORRECTED : TL_PEOPLE_COPY;

    add(people, case_id, &(struct tl_vault_text){tl_bytes_str(""), tl_bytes_str(value)}, false);
}

void tl_people_consent(struct tl_people *people, const struct tl_id *case_id, struct tl_bytes entry)
{
    char text[8];

    if (!tl_file_consent_text(text, entry))
        return;
    people->has_consents = true;
    add(people, case_id, &(struct tl_vault_text){tl_bytes_str(""), tl_bytes_str(text)}, false);
}

void tl_people_free(struct tl_people *people)
{
    tl_mem_free_wiped(people->open.ptr, people->open.len);
    tl_mem_free(people->run);
    tl_stash_free(&people->stash);
    *people = (struct tl_people){.stash = people->stash};
}

/* ---- by case ---- */

TL_ORDER(by_case, struct tl_people_run, TL_ASC(case_id), TL_DESC(place));

void tl_people_order(struct tl_people *people)
{
    close_run(people);
    TL_SORT(people->run, people->count, by_case);
}

size_t tl_people_case_end(const struct tl_people *people, size_t from)
{
    size_t to = from;

    while (to < people->count && is_same(&people->run[to].case_id, &people->run[from].case_id))
        to++;
    return to;
}

static bool run_show(struct tl_people *people, size_t run, bool repeats_too, tl_people_take *take,
                     void *host)
{
    struct tl_bytes left;

    if (!tl_stash_get(&people->stash, people->run[run].place, &left))
        return false;
    while (left.len > 0) {
        struct lengths lengths;

        (void)memcpy(&lengths, left.ptr + left.len - sizeof lengths, sizeof lengths);
        left.len -= sizeof lengths + lengths.name + lengths.value;
        if (lengths.repeats != 0 && !repeats_too)
            continue;
        take(host,
             &(struct tl_vault_text){tl_bytes(left.ptr + left.len, lengths.name),
                                     tl_bytes(left.ptr + left.len + lengths.name, lengths.value)});
    }
    return true;
}

enum tl_status tl_people_each(struct tl_people *people, size_t from, bool repeats_too,
                              tl_people_take *take, void *host, struct tl_why *why)
{
    const size_t to = tl_people_case_end(people, from);

    for (size_t i = from; i < to; i++)
        if (!people->run[i].withheld && !run_show(people, i, repeats_too, take, host))
            return tl_stash_status(&people->stash, why);
    return TL_OK;
}

enum tl_status tl_people_of_run(struct tl_people *people, size_t run, tl_people_take *take,
                                void *host, struct tl_why *why)
{
    return run_show(people, run, true, take, host) ? TL_OK : tl_stash_status(&people->stash, why);
}
