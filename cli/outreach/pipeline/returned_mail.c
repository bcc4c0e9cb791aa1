/* Compares an address with those that mail came back from.  See private.h. */
#include "private.h"

#include "base/mem.h"

/* A newer answer replaces an older one.  A large customer comes up too often to lose it often. */
#define ANSWERS_MAX 65536u

struct answer {
    struct tl_hash about; /* a customer number and an address */
    bool returned;
};

struct tl_returned_mail {
    struct tl_outgoing *o;
    size_t count;
    struct answer answer[];
};

void tl_outgoing_address(struct tl_hash *out, const struct tl_work_person *person, enum tl_way way)
{
    if (tl_ways[way].awaited && !tl_way_is_spoken(way))
        tl_hash_plain(out, tl_bytes_str(tl_way_address(way, person)));
    else
        tl_work_person_address(out, person, way == TL_WAY_EMAIL);
}

struct tl_returned_mail *tl_returned_mail_new(struct tl_outgoing *o)
{
    const size_t count = o->due.count < ANSWERS_MAX ? o->due.count + 1u : ANSWERS_MAX;
    struct tl_returned_mail *mail = tl_mem_new(1, sizeof *mail + count * sizeof(struct answer));

    mail->o = o;
    mail->count = count;
    return mail;
}

static enum tl_status look(struct tl_outgoing *o, const char *customer,
                           const struct tl_hash *address, bool *returned, struct tl_why *why)
{
    struct tl_due_list back = {0};
    enum tl_status status = TL_OK;

    tl_due_returned(&back, o->book, o->request.way, customer);
    for (size_t k = 0; k < back.count && !*returned && status == TL_OK; k++) {
        struct tl_work_person person;
        struct tl_hash its;

        *returned = tl_given_came_back(&o->given, &back.item[k], address);
        if (*returned || !back.item[k].came_back ||
            tl_given_knows_returns(&o->given, &back.item[k], o->request.way))
            continue;
        status = tl_outgoing_read_if_any(o, &back.item[k].case_id, &person, why);
        tl_outgoing_address(&its, &person, o->request.way);
        *returned = tl_hash_eq(&its, address);
        tl_wipe(&person, sizeof person);
    }
    tl_due_free(&back);
    return status;
}

static enum tl_status of_customer(struct tl_returned_mail *mail, const char *customer,
                                  const struct tl_hash *address, bool *returned, struct tl_why *why)
{
    struct answer fresh = {.returned = false};
    struct answer *kept;
    struct tl_hasher hasher;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(address->b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes_str(customer));
    tl_hasher_done(&hasher, &fresh.about);
    kept = &mail->answer[tl_get_u32be(fresh.about.b) % mail->count];
    if (!tl_hash_eq(&kept->about, &fresh.about)) {
        const enum tl_status status = look(mail->o, customer, address, &fresh.returned, why);

        if (status != TL_OK)
            return status;
        *kept = fresh;
    }
    *returned = kept->returned;
    return TL_OK;
}

enum tl_status tl_returned_mail_find(struct tl_returned_mail *mail, const struct tl_due *due,
                                     const struct tl_work_person *to, bool *returned,
                                     struct tl_why *why)
{
    struct tl_outgoing *o = mail->o;
    struct tl_hash address;
    enum tl_status status = TL_OK;

    tl_outgoing_address(&address, to, o->request.way);
    *returned = tl_given_came_back(&o->given, due, &address);
    if (!*returned && due->customer != NULL)
        status = of_customer(mail, due->customer, &address, returned, why);
    return status == TL_OK ? tl_db_status(o->book->db, why) : status;
}
