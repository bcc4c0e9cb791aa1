/* Makes the keys of a debt's recipient and payer. */
#include "recipient.h"

#include "tl/hash.h"

#include "records/customers.h"

struct tl_alias tl_debt_recipient(struct tl_records *records, const struct tl_id *case_id,
                                  uint32_t owner, const struct tl_work_person *person)
{
    char billed[2u * TL_HASH_BYTES + 1u];
    char key[sizeof billed + 80u];
    struct tl_customer_record record;
    const char *first;

    tl_customer_record_of_case(records, case_id, &record);
    first = tl_json_get_str(record.about, TL_CUSTOMER_FIRST_ID);
    tl_hex(billed, tl_bytes(person->billed.b, TL_HASH_BYTES));
    TL_FORMAT(key, "%u %.32s %s", (unsigned)owner, first[0] != '\0' ? first : record.id.text,
              billed);
    tl_customer_record_free(&record);
    return tl_alias_of(records, "recipient", key);
}

struct tl_hash tl_debt_payer(uint32_t owner, bool business, const struct tl_work_person *person)
{
    struct tl_hasher hasher;
    struct tl_hash payer;

    tl_hasher_domain(&hasher, "payer");
    tl_hasher_u64(&hasher, owner);
    tl_hasher_put(&hasher, tl_bytes(person->client.b, TL_HASH_BYTES));
    if (business)
        tl_hasher_put(&hasher, tl_bytes(person->family.b, TL_HASH_BYTES));
    tl_hasher_done(&hasher, &payer);
    return payer;
}
