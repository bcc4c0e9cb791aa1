/* Suggests customers that may be one person. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/person.h"
#include "result/emit.h"

#include "tl/file.h"

#include <stdlib.h>
#include <string.h>

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .rank = 1),
    TL_COLUMN("name", "name", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("other", "other", TEXT, .personal = true, .rank = 1),
    TL_COLUMN("other_name", "name", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("alike", "alike in", TEXT, .rank = 1),
    TL_COLUMN_END};
const struct tl_shape tl_customer_similar_shape = {
    "customer.similar",
    "Similar customers",
    {{.list = true, .empty = "No two customers look alike.", .columns = columns}}};

enum { NAME, ADDRESS, EMAIL, NUMBER, TRAITS };

struct someone {
    char *customer;
    char *name;
    struct tl_hash trait[TRAITS]; /* zero: not known */
    size_t trait_at;              /* that the list is sorted by */
};

struct search {
    struct tl_action_session *a;
    struct someone *one;
    size_t count;
    size_t cap;
};

static const struct tl_hash none;

/* Without letter case, punctuation, and the words that say what kind of company it is. */
static void hash_words(struct tl_hash *out, const char *text)
{
    static const char skipped[] = " the and inc incorporated llc ltd limited co company corp"
                                  " corporation llp lp plc pc ";
    struct tl_hasher hasher;
    char word[208] = " ";
    size_t len = 1;
    bool any = false;

    tl_hasher_init(&hasher);
    for (bool more = true; more; more = *text++ != '\0') {
        const unsigned char c =
            (unsigned char)(*text >= 'A' && *text <= 'Z' ? *text | 0x20 : *text);

        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80)
            word[len++] = (char)c;
        if (len == 1 || (c != ' ' && c != ',' && c != '\0'))
            continue;
        (void)memcpy(word + len, " ", 2);
        if (strstr(skipped, word) == NULL) {
            tl_hasher_put(&hasher, tl_bytes(word + 1, len - 1u));
            any = true;
        }
        len = 1;
    }
    if (any)
        tl_hasher_done(&hasher, out);
    tl_wipe(word, sizeof word);
}

static bool take(void *host, const struct tl_db_row *row)
{
    struct search *s = host;
    struct tl_work_person person;
    struct someone one = {.trait_at = 0};
    struct tl_why cause = {0};
    struct tl_id id;
    enum tl_status status = TL_ERR_CORRUPT;

    if (tl_unhex(id.b, sizeof id.b, (const char *)row->cell[1].bytes.ptr))
        status = tl_work_person_read(&person, s->a->ws->client, &id, "customer-similar", &cause);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_act_fail(s->a, status, NULL, "cannot read a customer's name: %s", cause.text);
    if (status != TL_OK)
        return s->a->status == TL_OK;
    one.customer = tl_mem_copy((const char *)row->cell[0].bytes.ptr, row->cell[0].bytes.len);
    one.name = tl_mem_copy(person.name, strlen(person.name));
    hash_words(&one.trait[NAME], person.name);
    if (strpbrk(person.street, "0123456789") != NULL)
        tl_work_person_address(&one.trait[ADDRESS], &person, false);
    if (strchr(person.email, '@') != NULL)
        tl_work_person_address(&one.trait[EMAIL], &person, true);
    one.trait[NUMBER] = person.key[0];
    tl_wipe(&person, sizeof person);
    s->one = tl_mem_grow(s->one, &s->cap, s->count + 1u, sizeof *s->one);
    s->one[s->count++] = one;
    return true;
}

static int by_trait(const void *left, const void *right)
{
    const struct someone *a = left;
    const struct someone *b = right;
    const int order = memcmp(a->trait[a->trait_at].b, b->trait[b->trait_at].b, TL_HASH_BYTES);

    return order != 0 ? order : strcmp(a->customer, b->customer);
}

static bool alike(const struct someone *a, const struct someone *b, size_t trait)
{
    return !tl_hash_eq(&a->trait[trait], &none) && tl_hash_eq(&a->trait[trait], &b->trait[trait]);
}

/* A pair is listed under the first trait that it shares. */
static void suggest(struct tl_json *rows, const struct someone *a, const struct someone *b)
{
    static const char *const words[TRAITS] = {"name", "address", "email", "tax number"};
    struct tl_json *row;
    char text[64] = "";
    size_t len = 0;

    if (!alike(a, b, NUMBER) && !tl_hash_eq(&a->trait[NUMBER], &none) &&
        !tl_hash_eq(&b->trait[NUMBER], &none))
        return;
    for (size_t t = 0; t < TRAITS; t++) {
        if (alike(a, b, t) && t < a->trait_at)
            return;
        if (alike(a, b, t))
            len += (size_t)snprintf(text + len, sizeof text - len, "%s%s", len > 0 ? ", " : "",
                                    words[t]);
    }
    row = tl_json_object();
    tl_json_set_str(row, "customer", a->customer);
    tl_json_set_str(row, "name", a->name);
    tl_json_set_str(row, "other", b->customer);
    tl_json_set_str(row, "other_name", b->name);
    tl_json_set_str(row, "alike", text);
    tl_json_add(rows, row);
}

static struct tl_json *pairs(const struct search *s)
{
    struct tl_json *rows = tl_json_array();

    for (size_t t = 0; t < TRAITS && s->count > 1; t++) {
        for (size_t i = 0; i < s->count; i++)
            s->one[i].trait_at = t;
        qsort(s->one, s->count, sizeof *s->one, by_trait);
        for (size_t first = 0, i = 1; i < s->count; i++) {
            if (alike(&s->one[first], &s->one[i], t))
                suggest(rows, &s->one[first], &s->one[i]);
            else
                first = i;
        }
    }
    return rows;
}

#define CUSTOMERS                                                                                  \
    "SELECT coalesce(n.customer, max(n.number)) AS known_as, max(c.case_id) AS one FROM name n"    \
    " JOIN case_now c ON c.case_id = n.case_id WHERE c.party <> 0 AND c.ended = 0 AND c.owner = ?" \
    " GROUP BY n.customer, CASE WHEN n.customer IS NULL THEN c.case_id END"

enum tl_status tl_customer_similar(struct tl_workspace *ws, struct tl_sink *sink,
                                   struct tl_why *why)
{
    const struct tl_target nobody = {.name = NULL};
    struct tl_action_session a;
    struct search s = {.a = &a};
    struct tl_cell member;

    tl_act_open(&a, ws, &nobody, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    member = tl_cell_text(ws->key.member);
    if (tl_db_number(a.book->db, "SELECT count(*) FROM (" CUSTOMERS ") t", &member, 1, 0) >
        TL_SIMILAR_CUSTOMERS_MAX)
        tl_act_fail(&a, TL_ERR_LIMIT, NULL, "the search is limited to %u customers",
                    TL_SIMILAR_CUSTOMERS_MAX);
    else
        tl_db_each(a.book->db, CUSTOMERS, &member, 1, &(struct tl_db_visitor){take, &s});
    if (a.status == TL_OK)
        a.status = tl_casebook_status(a.book, why);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_customer_similar_shape, (struct tl_json *[]){pairs(&s)}, why);
    for (size_t i = 0; i < s.count; i++) {
        tl_wipe(s.one[i].name, strlen(s.one[i].name));
        tl_mem_free(s.one[i].name);
        tl_mem_free(s.one[i].customer);
    }
    tl_mem_free(s.one);
    return tl_act_free(&a);
}
