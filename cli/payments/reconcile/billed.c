/* Takes the addresses to which an invoice was billed to its vault, if they are not the customer's.
 *
 * That is judged once, when an address is new.  Books copy the customer's address into each
 * invoice, and such a copy must not keep the invoice from following the customer later. */
#include "plan.h"

#include "customer/details.h"
#include "import/people_texts.h"
#include "records/billed_to.h"

#define PARTS 2u /* TL_BILLED_EMAIL and TL_BILLED_POSTAL, by their bits */

static const uint32_t details[PARTS] = {TL_DETAIL_EMAIL, TL_DETAIL_POSTAL};

struct billing {
    int64_t hash[PARTS]; /* keyed, of what a row last said; 0: nothing */
    int64_t own;         /* the parts that were not the customer's then, */
    int64_t shared;      /* that came from the customer's own columns, */
    int64_t held;        /* and that the vault was given */
};

static struct billing billing_stored(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    struct billing was = {.own = 0};

    if (debt->exists)
        TL_FIRST_ROW (
            row, r->records->db,
            "SELECT email_hash, postal_hash, own, shared, held FROM list_billed WHERE case_id = ?",
            TL_VALUES(TL_ID_TEXT(&debt->id))) {
            was = (struct billing){{tl_row_int(row, "email_hash"), tl_row_int(row, "postal_hash")},
                                   tl_row_int(row, "own"),
                                   tl_row_int(row, "shared"),
                                   tl_row_int(row, "held")};
        }
    return was;
}

static int64_t hash_of(const struct tl_reconcile *r, const struct tl_open_customer *party, size_t i)
{
    if (party == NULL || (tl_billed_parts(party) >> i & 1u) == 0)
        return 0;
    return i == 0 ? tl_person_hash(r->records, &party->email, 1)
                  : tl_person_hash(r->records,
                                   (const char *[]){party->street, party->city, party->state,
                                                    party->postcode, party->country},
                                   5);
}

/* The parts in which staff have corrected the customer. */
static int64_t corrected(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    struct tl_customer_draft d;
    int64_t parts = 0;

    tl_draft_open(&d, r->records, &tl_list_customer_of(r, debt)->id);
    for (size_t i = 0; i < PARTS; i++)
        if ((d.by_hand >> details[i] & 1u) != 0 &&
            tl_details_mark(d.record.details, details[i])[0] == '\0')
            parts |= 1 << i;
    tl_draft_fini(&d);
    return parts;
}

static bool has_moved(const struct tl_list_debt *debt)
{
    return debt->stored.name == TL_NAME_FORMER;
}

static void set_bit(int64_t *bits, int64_t bit, bool on)
{
    *bits = on ? *bits | bit : *bits & ~bit;
}

/* A blank in a list says nothing.  In the books it means the customer. */
static void follow_part(const struct tl_reconcile *r, const struct tl_list_debt *debt, size_t i,
                        struct billing *b)
{
    const struct tl_open_item *item = debt->item;
    const struct tl_open_customer *customer = &r->list.customers[item->customer];
    const int64_t hash = hash_of(r, item->billed, i);
    const int64_t bit = 1 << i;

    if (hash != 0 && hash != b->hash[i]) {
        b->hash[i] = hash;
        set_bit(&b->own, bit,
                ((item->shared | tl_billed_differs(item->billed, customer)) & bit) != 0);
        set_bit(&b->shared, bit, (item->shared & bit) != 0);
    } else if (hash != 0 && has_moved(debt) && r->live != NULL) {
        b->own &= ~bit; /* it was left over from the former customer */
    } else if (hash == 0 &&
               (r->live != NULL || has_moved(debt) ||
                ((b->shared & item->shared & bit) != 0 && hash_of(r, customer, i) != b->hash[i]))) {
        b->hash[i] = 0;
        b->own &= ~bit;
        b->shared &= ~bit;
    }
}

/* Returns the parts that the vault must get anew, or lose. */
static int64_t follow(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                      const struct billing *was, struct billing *now)
{
    const int64_t stated = debt->item->billed != NULL ? tl_billed_parts(debt->item->billed) : 0;
    int64_t due;

    *now = *was;
    for (size_t i = 0; i < PARTS; i++)
        follow_part(r, debt, i, now);
    now->held = now->own != 0 ? now->own & (stated | was->held) & ~corrected(r, debt) : 0;
    due = now->held ^ was->held;
    for (size_t i = 0; i < PARTS; i++)
        if (now->hash[i] != was->hash[i] || debt->lost || has_moved(debt))
            due |= now->held & stated & 1 << i;
    return due;
}

static bool applies(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return r->has_billed && debt->item != NULL && debt->item->kind == TL_OPEN_INVOICE;
}

void tl_list_billed_begin(struct tl_reconcile *r)
{
    bool any = r->has_records && tl_db_any(r->records->db, "list_billed");

    for (size_t i = 0; i < r->list.item_count && r->has_records && !any; i++)
        any = r->list.items[i].billed != NULL;
    r->has_billed = any;
}

bool tl_list_billed_is_due(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    struct billing was;
    struct billing now;

    if (!applies(r, debt))
        return false;
    was = billing_stored(r, debt);
    return follow(r, debt, &was, &now) != 0 || (was.own != 0 && now.own == 0);
}

static struct tl_json *details_of(const struct tl_reconcile *r,
                                  const struct tl_open_customer *party, int64_t held)
{
    struct tl_json *texts = tl_json_object();

    if (party == NULL)
        return texts;
    if ((held & TL_BILLED_EMAIL) != 0)
        tl_json_set_str(texts, "email", party->email);
    if (r->debt_class != TL_DEBT_CONSUMER)
        (void)tl_details_split_email(texts);
    if ((held & TL_BILLED_POSTAL) != 0)
        TL_SET(texts, TL_STR("street", party->street), TL_STR("city", party->city),
               TL_STR("state", party->state), TL_STR("zip", party->postcode),
               TL_STR("country", party->country));
    return texts;
}

static void add_text(struct tl_people *people, const struct tl_list_debt *debt, const char *field,
                     const char *text)
{
    tl_people_add(people, &debt->id,
                  &(struct tl_vault_text){tl_bytes_str(field), tl_bytes_str(text)});
}

void tl_list_billed_add(const struct tl_reconcile *r, struct tl_people *people,
                        const struct tl_list_debt *debt)
{
    struct billing was;
    struct billing now;
    struct tl_json *texts;
    int64_t due;

    if (!applies(r, debt))
        return;
    was = billing_stored(r, debt);
    due = follow(r, debt, &was, &now);
    texts = details_of(r, debt->item->billed, now.held & due);
    for (const struct tl_billed_field *f = tl_billed_fields; f->name != NULL; f++) {
        const char *text = tl_json_get_str(texts, f->name + strlen(TL_BILLED_PREFIX));

        if ((due & f->part) != 0 && (text[0] != '\0' || (was.held & f->part) != 0))
            add_text(people, debt, f->name, text);
    }
    if ((now.held & due) != 0 && (now.held & ~due & TL_BILLED_EMAIL) == 0)
        add_text(people, debt, TL_FIELD_BILLED_TO,
                 tl_json_get_str(texts, (now.held & TL_BILLED_EMAIL) != 0 ? "email" : "street"));
    else if (was.own != 0 && now.own == 0)
        add_text(people, debt, TL_FIELD_BILLED_TO, "");
    tl_json_free(texts);
}

void tl_list_billed_note(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    struct billing was;
    struct billing now;

    if (!applies(r, debt))
        return;
    was = billing_stored(r, debt);
    if ((follow(r, debt, &was, &now) != 0 && !debt->fields_sent) ||
        memcmp(&was, &now, sizeof now) == 0)
        return;
    tl_db_put(
        r->records->db,
        "INSERT INTO list_billed VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
        " email_hash = excluded.email_hash, postal_hash = excluded.postal_hash,"
        " own = excluded.own, shared = excluded.shared, held = excluded.held",
        TL_VALUES(TL_ID_TEXT(&debt->id), now.hash[0], now.hash[1], now.own, now.shared, now.held));
}
