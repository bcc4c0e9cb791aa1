/* Suggests customers that may be one person. */
#include "act.h"

#include "base/ascii.h"
#include "base/fnv.h"
#include "base/mem.h"
#include "base/near.h"
#include "client/asks.h"
#include "people/person.h"
#include "reporting/table.h"
#include "result/emit.h"

#include "tl/file.h"

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .rank = 1),
    TL_COLUMN("name", "name", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("other", "other", TEXT, .personal = true, .rank = 1),
    TL_COLUMN("other_name", "name", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("alike", "alike in", TEXT, .rank = 1),
    TL_COLUMN_END};
static const struct tl_shape tl_customer_similar_shape = {
    "customer.similar",
    "Similar customers",
    {{.list = true, .empty = "No two customers look alike.", .columns = columns}}};

enum { NAME, ADDRESS, EMAIL, NUMBER, TRAITS };

struct someone {
    char *customer;
    char *name;
    char *words;                  /* as the name is compared */
    struct tl_hash trait[TRAITS]; /* zero: not known */
    size_t trait_at;              /* that the list is sorted by */
};

struct search {
    struct tl_action_session *a;
    struct someone *one;
    size_t count;
    size_t cap;
};

#define NEAR_LETTERS 8u

static const struct tl_hash none;

/* Without letter case, punctuation, and the words that say what kind of company it is. */
static char *plain_words(const char *text)
{
    static const char skipped[] = " the and inc incorporated llc ltd limited co company corp"
                                  " corporation llp lp plc pc ";
    char *out = tl_mem_new(strlen(text) + 2u, 1);
    char word[208] = " ";
    size_t len = 1;
    size_t used = 0;

    for (bool more = true; more; more = *text++ != '\0') {
        const unsigned char c =
            (unsigned char)(*text >= 'A' && *text <= 'Z' ? *text | 0x20 : *text);

        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80)
            word[len++] = (char)c;
        if (len == 1 || (c != ' ' && c != ',' && c != '\0'))
            continue;
        (void)memcpy(word + len, " ", 2);
        if (strstr(skipped, word) == NULL) {
            (void)memcpy(out + used, word + 1, len);
            used += len;
        }
        len = 1;
    }
    tl_wipe(word, sizeof word);
    return out;
}

static void hash_words(struct tl_hash *out, const char *words)
{
    struct tl_hasher hasher;

    tl_hasher_init(&hasher);
    for (const char *at = words; *at != '\0'; at += strcspn(at, " ") + 1u)
        tl_hasher_put(&hasher, tl_bytes(at, strcspn(at, " ")));
    if (words[0] != '\0')
        tl_hasher_done(&hasher, out);
}

/* Not tl_work_person_address, whose hashes are stored.  One ZIP code can have several towns' names.
 */
static void hash_place(struct tl_hash *out, const struct tl_work_person *person)
{
    uint8_t room[sizeof person->street + sizeof person->street2 + sizeof person->city + 200u];
    struct tl_buf key = tl_buf(room, sizeof room);
    const bool zip = strspn(person->postcode, "0123456789") >= 5;
    const char *town = person->postcode[0] != '\0' ? person->postcode : person->city;

    tl_street_key(&key, tl_bytes_str(person->street));
    tl_street_key(&key, tl_bytes_str(person->street2));
    tl_street_key(&key, zip ? tl_bytes(town, 5) : tl_bytes_str(town));
    tl_hash_domain(out, "place", tl_buf_bytes(&key));
    tl_wipe(room, sizeof room);
}

static void describe(struct someone *one, const struct tl_personal *data)
{
    struct tl_work_person person = {.identity.born_on = TL_DATE_NONE};

    tl_work_person_take(&person, data);
    one->name = tl_mem_copy(person.name, strlen(person.name));
    one->words = plain_words(person.name);
    hash_words(&one->trait[NAME], one->words);
    if (strpbrk(person.street, "0123456789") != NULL)
        hash_place(&one->trait[ADDRESS], &person);
    if (strchr(person.email, '@') != NULL)
        tl_work_person_address(&one->trait[EMAIL], &person, true);
    one->trait[NUMBER] = person.identity.number;
    tl_wipe(&person, sizeof person);
}

/* Reads the people of the last customers, one for each question.  A customer of whom the vault has
 * nothing is dropped. */
static void read_page(struct search *s, struct tl_asks *asks)
{
    const size_t first = s->count - asks->count;
    struct tl_why cause = {0};
    enum tl_status status = tl_asks_send(asks, s->a->ws->client, &cause);

    s->count = first;
    for (size_t i = 0; i < asks->count; i++) {
        struct someone one = s->one[first + i];
        struct tl_personal data;

        if (status == TL_OK || status == TL_ERR_NOT_FOUND)
            status = tl_asks_take(asks, i, &tl_personal_record, &data, &cause);
        if (status == TL_OK) {
            describe(&one, &data);
            s->one[s->count++] = one;
        } else {
            tl_mem_free(one.customer);
        }
    }
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_act_fail(s->a, status, NULL, "cannot read a customer's name: %s", cause.text);
    tl_asks_clear(asks);
}

static bool take(struct search *s, struct tl_asks *asks, const struct tl_db_row *row)
{
    const struct tl_bytes known_as = tl_row_bytes(row, "known_as");
    struct tl_vault_query query = {.purpose = tl_bytes_str("customer-similar")};

    if (!tl_unhex(query.case_id.b, TL_ID_BYTES, (const char *)tl_row_bytes(row, "one").ptr)) {
        tl_book_damaged(s->a->book, "case", tl_row_bytes(row, "one"));
        return false;
    }
    *TL_APPENDED(s->one, s->count, s->cap) =
        (struct someone){.customer = tl_mem_copy((const char *)known_as.ptr, known_as.len)};
    if (tl_asks_add(asks, &tl_vault_query_record, &query) + 1u == TL_ASKS_PAGE)
        read_page(s, asks);
    return s->a->status == TL_OK;
}

TL_ORDER(by_trait, struct someone, TL_COMPARE(a->trait[a->trait_at], b->trait[b->trait_at]),
         TL_ASC(customer));

static bool alike(const struct someone *a, const struct someone *b, size_t trait)
{
    return !tl_hash_eq(&a->trait[trait], &none) && tl_hash_eq(&a->trait[trait], &b->trait[trait]);
}

/* "Store 12" is not "Store 13", nor "Tower A" "Tower B", and short names differ by chance. */
static bool names_are_near(const struct someone *a, const struct someone *b)
{
    const char *x = a->words;
    const char *y = b->words;
    size_t at = 0;

    if (strlen(x) < NEAR_LETTERS || strlen(y) < NEAR_LETTERS || alike(a, b, NAME) ||
        tl_edit_between(tl_bytes_str(x), tl_bytes_str(y)) == TL_EDITS)
        return false;
    while (x[at] == y[at])
        at++;
    if (tl_is_digit((uint8_t)x[at]) || tl_is_digit((uint8_t)y[at]))
        return false;
    while (at > 0 && x[at - 1u] != ' ')
        at--;
    return strcspn(x + at, " ") > 2 && strcspn(y + at, " ") > 2;
}

/* A pair is listed under the first trait that it shares, and a near name comes last. */
static void suggest(struct tl_json *rows, const struct someone *a, const struct someone *b)
{
    static const char *const words[TRAITS] = {"name", "address", "email", "tax number"};
    char text[64] = "";

    if (!alike(a, b, NUMBER) && !tl_hash_eq(&a->trait[NUMBER], &none) &&
        !tl_hash_eq(&b->trait[NUMBER], &none))
        return;
    if (names_are_near(a, b))
        TL_COPY(text, "similar name");
    for (size_t t = 0; t < TRAITS; t++) {
        if (alike(a, b, t) && t < a->trait_at)
            return;
        if (alike(a, b, t))
            tl_shorten_more(text, sizeof text, "%s%s", text[0] != '\0' ? ", " : "", words[t]);
    }
    tl_json_add(rows, TL_OBJECT(TL_STR("customer", a->customer), TL_STR("name", a->name),
                                TL_STR("other", b->customer), TL_STR("other_name", b->name),
                                TL_STR("alike", text)));
}

/* A name without one of its letters, or whole.  Names within one edit have such a form in common.
 */
struct variant {
    uint64_t hash;
    size_t one;
};

TL_ORDER(by_variant, struct variant, TL_ASC(hash), TL_ASC(one));

/* Of the first of each name, in a list that is sorted by name. */
static struct variant *variants_of(const struct search *s, size_t *count)
{
    struct variant *all = NULL;
    size_t cap = 0;

    for (size_t i = 0; i < s->count; i++) {
        const char *words = s->one[i].words;
        const size_t len = strlen(words);

        if (len < NEAR_LETTERS || (i > 0 && alike(&s->one[i - 1u], &s->one[i], NAME)))
            continue;
        all = tl_mem_grow(all, &cap, *count + len, sizeof *all);
        /* Without the blank that ends it, a name counts as whole. */
        for (size_t k = 0; k < len; k++)
            if (!tl_is_digit((uint8_t)words[k]))
                all[(*count)++] = (struct variant){
                    tl_fnv(tl_fnv(TL_FNV_START, tl_bytes(words, k)),
                           tl_bytes(words + k + 1, k + 2u < len ? len - k - 2u : 0)),
                    i};
    }
    return all;
}

static void sort_by(const struct search *s, size_t trait)
{
    for (size_t i = 0; i < s->count; i++)
        s->one[i].trait_at = trait;
    TL_SORT(s->one, s->count, by_trait);
}

static void suggest_near(struct tl_json *rows, const struct search *s)
{
    struct tl_json *seen = tl_json_object();
    struct variant *all;
    size_t count = 0;
    char pair[48];

    sort_by(s, NAME);
    all = variants_of(s, &count);
    TL_SORT(all, count, by_variant);
    for (size_t i = 0; i < count; i++)
        for (size_t k = i + 1u; k < count && all[k].hash == all[i].hash; k++) {
            struct someone *a = &s->one[all[i].one];

            TL_FORMAT(pair, "%zu %zu", all[i].one, all[k].one);
            if (!names_are_near(a, &s->one[all[k].one]) || tl_json_get(seen, pair) != NULL)
                continue;
            tl_json_set_bool(seen, pair, true);
            a->trait_at = TRAITS;
            suggest(rows, a, &s->one[all[k].one]);
        }
    tl_mem_free(all);
    tl_json_free(seen);
}

static struct tl_json *pairs(const struct search *s)
{
    struct tl_json *rows = tl_json_array();

    for (size_t t = 0; t < TRAITS && s->count > 1; t++) {
        sort_by(s, t);
        for (size_t first = 0, i = 1; i < s->count; i++) {
            if (alike(&s->one[first], &s->one[i], t))
                suggest(rows, &s->one[first], &s->one[i]);
            else
                first = i;
        }
    }
    if (s->count > 1)
        suggest_near(rows, s);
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
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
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
        TL_EACH_ROW (row, a.book->db, CUSTOMERS, &member, 1)
            if (!take(&s, &asks, row))
                break;
    if (asks.count > 0)
        read_page(&s, &asks);
    if (a.status == TL_OK)
        a.status = tl_casebook_status(a.book, why);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_customer_similar_shape, (struct tl_json *[]){pairs(&s)}, why);
    for (size_t i = 0; i < s.count; i++) {
        tl_mem_free_secret(s.one[i].name);
        tl_mem_free_secret(s.one[i].words);
        tl_mem_free(s.one[i].customer);
    }
    tl_mem_free(s.one);
    return tl_act_free(&a);
}
