/* Asks for each of a customer's debts since when its balance is known. */
#include "private.h"

#include "base/mem.h"
#include "cases/itemization.h"
#include "client/vault_read.h"
#include "people/person.h"

/* The debts that the vault must speak for. */
struct gap_query {
    struct tl_casebook *book;
    struct tl_gaps *gaps;
    struct tl_id *id;
    size_t *place; /* among the gaps */
    size_t count;
};

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct gap_query *a = host;
    struct tl_gap *gap = &a->gaps->gap[a->place[index]];
    struct tl_work_person person = {0};
    struct tl_personal data;

    if (answer->status == TL_OK &&
        tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK)
        tl_work_person_take(&person, &data);
    else if (answer->status != TL_ERR_NOT_FOUND)
        return;
    if (!tl_itemization_is_stated(&person.itemization))
        gap->known = tl_known_balance(a->book, &gap->item->c, false);
}

static bool has_days(const struct tl_gap *gap)
{
    return gap->known.from_on > gap->item->c.opened_on;
}

TL_ORDER(by_end, struct tl_gap, TL_ASC(known.from_on), TL_COMPARE_PLACES(a->item, b->item));

enum tl_status tl_gaps_read(struct tl_gaps *out, struct tl_casebook *book,
                            const struct tl_customer *customer, const char *purpose,
                            struct tl_why *why)
{
    struct gap_query a = {.book = book, .gaps = out};
    enum tl_status status = TL_OK;

    *out = (struct tl_gaps){.gap = tl_mem_new(customer->count + 1u, sizeof *out->gap)};
    a.id = tl_mem_new(customer->count + 1u, sizeof *a.id);
    a.place = tl_mem_new(customer->count + 1u, sizeof *a.place);
    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_case *c = &customer->item[i].c;
        struct tl_gap *gap = &out->gap[i];

        *gap = (struct tl_gap){&customer->item[i], tl_known_balance(book, c, false), 0};
        if (!gap->known.assumed)
            continue;
        gap->known = tl_known_balance(book, c, true);
        if (has_days(gap)) {
            a.id[a.count] = c->id;
            a.place[a.count++] = i;
        }
    }
    if (purpose != NULL && a.count > 0)
        status = tl_vault_read_each(
            book->client, &(struct tl_vault_reading){a.id, a.count, purpose, take_answer, &a}, why);
    for (size_t i = 0; i < customer->count; i++)
        if (has_days(&out->gap[i]))
            out->gap[out->count++] = out->gap[i];
    TL_SORT(out->gap, out->count, by_end);
    tl_mem_free(a.id);
    tl_mem_free(a.place);
    return status;
}

int32_t tl_gaps_known_from(const struct tl_gaps *gaps, int32_t day)
{
    /* The end of one gap may be in another, which began later and ends later. */
    for (size_t i = 0; i < gaps->count; i++)
        if (gaps->gap[i].item->c.opened_on <= day && day < gaps->gap[i].known.from_on)
            day = gaps->gap[i].known.from_on;
    return day;
}

struct tl_gap *tl_gaps_find(const struct tl_gaps *gaps, struct tl_bytes case_id)
{
    for (size_t i = 0; i < gaps->count; i++)
        if (tl_bytes_eq(tl_bytes_str(gaps->gap[i].item->case_id), case_id))
            return &gaps->gap[i];
    return NULL;
}
