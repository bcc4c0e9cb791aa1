/* Notes in a link whom it is for. */
#include "addressee.h"

#include "people/recipient.h"
#include "pipeline/ways.h"

/* A case keeps its owner, and a customer is one creditor's, so the owner adds nothing here. */
struct tl_alias tl_link_recipient(struct tl_records *records, const struct tl_id *id,
                                  const struct tl_work_person *person)
{
    return tl_debt_recipient(records, id, 0, person);
}

/* Only letters and digits count: "12 Elm St." is 12 ELM ST. */
struct tl_alias tl_street_alias(const struct tl_records *records, const char *street)
{
    struct tl_work_person place = {.name = ""};
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_hash hash;

    TL_COPY(place.street, street);
    tl_work_person_address(&hash, &place, false);
    tl_wipe(place.street, sizeof place.street);
    tl_hex(hex, tl_bytes(hash.b, TL_HASH_BYTES));
    return tl_alias_of(records, "street", street[0] != '\0' ? hex : "");
}

struct tl_alias tl_way_alias(const struct tl_records *records, enum tl_way way,
                             const struct tl_work_person *person)
{
    return tl_ways[way].address == TL_AT_STREET
               ? tl_street_alias(records, person->street)
               : tl_address_alias(records, tl_way_address(way, person));
}

void tl_link_address(struct tl_debtor_link *link, struct tl_records *records,
                     const struct tl_work_person *person, const struct tl_alias *to)
{
    struct tl_alias address = {""};

    if (link->way == TL_WAY_LETTERS && link->message[0] != '\0')
        address = tl_street_alias(records, person->street);
    else if (to != NULL)
        address = *to;
    (void)memcpy(link->recipient, tl_link_recipient(records, &link->case_id, person).text,
                 sizeof link->recipient);
    (void)memcpy(link->address, address.text, sizeof link->address);
}
