/* Finds likely typos, and mailboxes that strangers share. */
#include "doubts.h"

#include "base/ascii.h"
#include "base/fillers.h"
#include "base/words.h"
#include "people/joint.h"
#include "people/same_person.h"
#include "records/addresses.h"
#include "records/labels.h"
#include "search/terms.h"
#include "workspace/inside.h"

#include "tl/file.h"

/* Two can be a couple with two names and two homes. */
#define STRANGERS 3u
/* Each is a logged read. */
#define SHARERS_MAX 24u

struct sharer {
    struct tl_id case_id;
    struct tl_alias customer;
    struct tl_identity_evidence evidence;
    char name[sizeof((struct tl_work_person *)0)->name];
    size_t household;
};

struct sharers {
    const struct tl_doubter *doubter;
    struct sharer at[SHARERS_MAX];
    size_t count;
    struct tl_id found;
};

/* ---- who has the mailbox ---- */

/* owner, customer */
static void take_consumer(struct sharers *s, const struct tl_db_row *row)
{
    struct sharer one = {.case_id = s->found};
    TL_TEXT(key, "%.*s %.*s", (int)tl_row_bytes(row, "owner").len,
            (const char *)tl_row_bytes(row, "owner").ptr, (int)row->cell[1].bytes.len,
            (const char *)row->cell[1].bytes.ptr);

    one.customer = tl_alias_of(s->doubter->records, "sharer", key);
    for (size_t i = 0; i < s->count; i++)
        if (strcmp(s->at[i].customer.text, one.customer.text) == 0)
            return;
    s->at[s->count++] = one;
}

/* One debt of each customer. */
static void find_sharers(struct sharers *s, const char *email)
{
    struct tl_records *records = s->doubter->records;
    struct tl_search_terms terms;
    char term[TL_TERM_TEXT];

    tl_terms_of_query(&terms, email);
    if (terms.count > 0) {
        tl_term_hash(term, records, &terms.term[0]);
        TL_EACH_ROW (row, records->db,
                     "SELECT case_id FROM search_term WHERE term = ? ORDER BY case_id LIMIT 1000",
                     TL_VALUES(term)) {
            if (tl_cell_to_case(&s->found, tl_row_cell(row, "case_id")))
                TL_FIRST_ROW (found, s->doubter->book->db,
                              "SELECT c.owner, coalesce(n.customer, c.case_id) FROM case_now c "
                              "LEFT JOIN name n ON"
                              " n.case_id = c.case_id WHERE c.case_id = ? AND c.party <> 0 AND "
                              "c.undone = 0 AND"
                              " c.debt_class = 'consumer'",
                              tl_row_cell(row, "case_id"), 1)
                    take_consumer(s, found);
            if (s->count >= SHARERS_MAX)
                break;
        }
    }
    tl_wipe(terms.term, terms.count * sizeof terms.term[0]);
}

/* The index also has the addresses of joint debtors, and may be behind.  False: the node failed. */
static bool read_sharers(struct sharers *s, const struct tl_alias *mailbox)
{
    const struct tl_doubter *d = s->doubter;
    struct tl_work_person person;
    size_t kept = 0;
    bool whole = true;

    for (size_t i = 0; i < s->count && whole; i++) {
        const struct tl_vault_query query = {s->at[i].case_id, tl_bytes_str("shared-mailbox")};
        const enum tl_status status =
            tl_work_debtor_read(&person, d->ws->client, &query, 0, &(struct tl_why){0});

        whole = status == TL_OK || status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED;
        if (status != TL_OK ||
            strcmp(tl_address_alias(d->records, person.email).text, mailbox->text) != 0)
            continue;
        s->at[kept].evidence =
            tl_evidence_of(&person, &(struct tl_debt_of){.consumer = true}, TL_BYTES_NONE);
        (void)memcpy(s->at[kept++].name, person.name, sizeof person.name);
    }
    s->count = kept;
    tl_wipe(&person, sizeof person);
    return whole;
}

/* ---- who belongs together ---- */

static bool is_suffix(struct tl_bytes word)
{
    static const char *const suffixes[] = {"jr", "sr", "ii", "iii", "iv"};

    for (size_t i = 0; i < TL_COUNT(suffixes); i++)
        if (tl_word_same(tl_trimmed(word, "", "."), tl_bytes_str(suffixes[i])))
            return true;
    return false;
}

/* The last word before any comma, past a suffix. */
static struct tl_bytes surname_of(const char *name)
{
    struct tl_bytes rest = tl_bytes(name, strcspn(name, ","));
    struct tl_bytes word;

    do {
        const size_t end = (rest = tl_trimmed(rest, "", " ")).len;

        while (rest.len > 0 && rest.ptr[rest.len - 1u] != ' ')
            rest.len--;
        word = tl_bytes(rest.ptr + rest.len, end - rest.len);
    } while (is_suffix(word));
    return word;
}

/* The half of a double name before or behind its hyphen; else all of it. */
static struct tl_bytes half_of(struct tl_bytes surname, bool second)
{
    const uint8_t *hyphen = memchr(surname.ptr, '-', surname.len);
    const size_t len = hyphen != NULL ? (size_t)(hyphen - surname.ptr) : surname.len;

    return second && hyphen != NULL ? tl_bytes(hyphen + 1, surname.len - len - 1u)
                                    : tl_bytes(surname.ptr, len);
}

static bool are_related(const struct sharer *a, const struct sharer *b)
{
    for (unsigned i = 0; i < 4; i++) {
        const struct tl_bytes half = half_of(surname_of(a->name), (i & 1u) != 0);

        if (half.len > 0 && tl_word_same(half, half_of(surname_of(b->name), (i & 2u) != 0)))
            return true;
    }
    return tl_trait_agrees(&a->evidence, &b->evidence, TL_TRAIT_PLACE) ||
           tl_trait_agrees(&a->evidence, &b->evidence, TL_TRAIT_NUMBER);
}

static size_t households_of(struct sharers *s)
{
    size_t count = s->count;

    for (size_t i = 0; i < s->count; i++) {
        s->at[i].household = i;
        for (size_t k = 0; k < i; k++) {
            const size_t joined = s->at[k].household;

            if (joined == i || !are_related(&s->at[i], &s->at[k]))
                continue;
            for (size_t n = 0; n < i; n++)
                s->at[n].household = s->at[n].household == joined ? i : s->at[n].household;
            count--;
        }
    }
    return count;
}

static bool is_shared(const struct tl_doubter *d, const char *email, const struct tl_alias *mailbox)
{
    struct sharers s = {.doubter = d};
    bool shared;

    if (tl_json_get(d->shared, mailbox->text) != NULL)
        return tl_json_get_bool(d->shared, mailbox->text);
    find_sharers(&s, email);
    if (s.count < STRANGERS)
        return false;
    shared = !read_sharers(&s, mailbox) || households_of(&s) >= STRANGERS;
    if (d->shared != NULL)
        tl_json_set_bool(d->shared, mailbox->text, shared);
    tl_wipe(&s, sizeof s);
    return shared;
}

enum tl_reason_code tl_email_doubt(const struct tl_doubter *doubter, const struct tl_due *due,
                                   const char *email)
{
    struct tl_address_key key = {.case_id = due->case_id, .debtor = due->debtor};
    enum tl_reason_code doubt = TL_DELAY_OTHER;

    if (strchr(email, '@') == NULL)
        return doubt;
    key.address = tl_address_alias(doubter->records, email);
    if (tl_email_is_doubtful(tl_email_first(email)))
        doubt = TL_DELAY_EMAIL_TYPO;
    else if (due->consumer && is_shared(doubter, email, &key.address))
        doubt = TL_DELAY_EMAIL_SHARED;
    else
        return doubt;
    key.customer = tl_address_owner(doubter->records, due->owner, due->debtor, due->customer);
    return tl_address_is_checked(doubter->records, &key) ? TL_DELAY_OTHER : doubt;
}
