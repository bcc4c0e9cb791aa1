/* Lists the names of customers and parties, and finds the one that a typed name means. */
#include "picker.h"

#include "words.h"

#include "base/among.h"
#include "base/words.h"
#include "reporting/table.h"
#include "workspace/parties.h"

#include "tl/case_names.h"
#include "tl/customer_roll.h"
#include "tl/member_names.h"

#define NAMES_MAX 500u /* in one list */

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    (void)args;
    return tl_roll_count(ws, out, why);
}

const struct tl_json *tl_page_roll(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {.name = "customers", .count = count};

    return tl_page_figures_shared(page, &kind);
}

static bool is_same(const char *one, const char *other)
{
    struct tl_bytes a = tl_bytes_str(one);
    struct tl_bytes b = tl_bytes_str(other);

    while (a.len > 0 && b.len > 0)
        if (tl_word_lower(tl_word_next(&a)) != tl_word_lower(tl_word_next(&b)))
            return false;
    return a.len == b.len;
}

/* ---- customers ---- */

/* A customer whose debts the server has yet to read has no record, and so its name is in a vault.
 */
static void add_missing_names(struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *nameless = tl_json_array();

    TL_EACH_ITEM (row, rows)
        if (tl_json_get(row, "name") == NULL && tl_json_get(row, "case") != NULL)
            tl_json_add(nameless, tl_json_keep(row));
    if (tl_json_count(nameless) > 0 &&
        tl_case_names_add(page->ws, nameless, "case-list", &(struct tl_why){0}) != TL_OK)
        tl_page_warn(page, "some names are missing, because the node does not answer");
    tl_json_free(nameless);
}

/* Lends the rows of those whose record has all words of `text`, or without it, of those who owe
 * the most.  A picker is only an aid, so a failure gives none. */
static const struct tl_json *customers(struct tl_page *page, const char *text)
{
    struct tl_roll_request request = {
        .text = text, .order = TL_ROLL_BY_BALANCE, .count = text == NULL ? NAMES_MAX : 0};
    struct tl_sink *sink = tl_page_sink(page);

    if (page->ws->guest != 0 || (page->can & TL_CAN_PERSONAL) == 0)
        return NULL;
    request.roll = tl_page_roll(page);
    if (request.roll == NULL ||
        tl_roll_list(page->ws, &request, sink, &(struct tl_why){0}) != TL_OK)
        return NULL;
    tl_page_saw(page, NULL);
    add_missing_names(page, tl_json_get(tl_sink_tree_value(sink), "customers"));
    return tl_json_get(tl_sink_tree_value(sink), "customers");
}

/* What an operation calls the customer.  Two creditors may use one number. */
static struct tl_json *number_of(const struct tl_json *row)
{
    const char *number = tl_json_get_str(row, "customer");

    return tl_json_get(row, "creditor") != NULL
               ? tl_say("%s:%s", tl_json_get_str(row, "creditor"), number)
               : tl_json_str(number);
}

static struct tl_json *full_name(struct tl_page *page, struct tl_json *parties,
                                 const struct tl_json *row)
{
    const char *creditor = tl_member_called(page->ws, parties, tl_json_get_chars(row, "creditor"));

    return tl_say("%s (%s%s%s)", tl_json_get_str(row, "name"), tl_json_get_str(row, "customer"),
                  creditor != NULL ? " of " : "", creditor != NULL ? creditor : "");
}

static bool has_namesake(const struct tl_json *rows, const struct tl_json *row)
{
    TL_EACH_ITEM (other, rows)
        if (is_same(tl_json_get_str(other, "name"), tl_json_get_str(row, "name")) &&
            !tl_json_has_str(other, "id", tl_json_get_str(row, "id")))
            return true;
    return false;
}

static void add_once(struct tl_json *texts, struct tl_json *take)
{
    if (!tl_json_holds(texts, tl_json_chars(take)))
        tl_json_add(texts, tl_json_keep(take));
    tl_json_free(take);
}

static void add_customers(struct tl_page *page, struct tl_json *parties, struct tl_json *names)
{
    const struct tl_json *rows = tl_page_is_large(page) ? NULL : customers(page, NULL);

    TL_EACH_ITEM (row, rows)
        if (tl_json_get(row, "name") != NULL && tl_json_get(row, "customer") != NULL)
            add_once(names, has_namesake(rows, row) ? full_name(page, parties, row)
                                                    : tl_json_keep(tl_json_get(row, "name")));
}

/* The caller gets the rows that may fit: those whose record has the name, without what full_name
 * has added to it, and those that the picker lists. */
static struct tl_json *candidates(struct tl_page *page, const char *typed)
{
    const char *added = strstr(typed, " (");
    TL_TEXT(name, "%.*s", (int)(added != NULL ? (size_t)(added - typed) : strlen(typed)), typed);
    const struct tl_json *lists[] = {customers(page, name),
                                     tl_page_is_large(page) ? NULL : customers(page, NULL)};
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(lists); i++)
        TL_EACH_ITEM (row, lists[i])
            tl_json_add(rows, tl_json_keep(row));
    return rows;
}

static enum tl_status read_customer(struct tl_page *page, struct tl_json *parties,
                                    const char *typed, struct tl_json **out, struct tl_why *why)
{
    struct tl_json *numbers = tl_json_array();
    struct tl_json *full = tl_json_array();
    struct tl_json *rows = candidates(page, typed);
    enum tl_status status = TL_OK;
    bool named = false;

    TL_EACH_ITEM (row, rows) {
        struct tl_json *name = full_name(page, parties, row);
        const bool numbered = tl_json_has_str(row, "customer", typed);
        const bool fits =
            is_same(typed, tl_json_get_str(row, "name")) || is_same(typed, tl_json_chars(name));

        if (tl_json_get(row, "customer") != NULL && (fits || numbered)) {
            named = named || !numbered;
            add_once(numbers, number_of(row));
            add_once(full, tl_json_keep(name));
        }
        tl_json_free(name);
    }
    if (named && tl_json_count(numbers) > 1)
        status =
            tl_why_set(why, TL_ERR_USAGE,
                       "“%s” fits %zu customers.  Enter one with its number, such as “%s” or “%s”",
                       TL_BRIEF(60, typed), tl_json_count(numbers),
                       TL_BRIEF(80, tl_json_chars(tl_json_at(full, 0))),
                       TL_BRIEF(80, tl_json_chars(tl_json_at(full, tl_json_count(full) - 1u))));
    else if (named)
        *out = tl_json_keep(tl_json_at(numbers, 0));
    tl_json_free(rows);
    tl_json_free(numbers);
    tl_json_free(full);
    return status;
}

/* On a large ledger a number must not cost a look at every record. */
static bool is_plainly_a_number(struct tl_page *page, const char *typed)
{
    struct tl_casebook *book;

    return tl_page_is_large(page) &&
           tl_workspace_book(page->ws, &book, &(struct tl_why){0}) == TL_OK &&
           tl_db_number(book->db, "SELECT 1 FROM name WHERE customer = ? LIMIT 1", TL_VALUES(typed),
                        0) != 0;
}

/* ---- parties ---- */

static void add_parties(struct tl_page *page, const struct tl_json *parties, struct tl_json *names)
{
    struct tl_sink *sink = tl_page_sink(page);

    if (tl_member_name(page->ws, &(struct tl_member_name_request){.member = NULL}, sink,
                       &(struct tl_why){0}) != TL_OK)
        return;
    TL_EACH_ITEM (row, tl_sink_tree_value(sink)) {
        const char *id = tl_json_get_str(row, "member");

        if (strcmp(id, page->ws->key.member) != 0)
            tl_json_add(names, tl_json_keep(tl_json_get(parties, id) != NULL
                                                ? tl_json_get(parties, id)
                                                : tl_json_get(row, "member")));
    }
    TL_GUESTS (guest, &page->ws->records)
        if ((guest->state == TL_GUEST_ACTIVE || guest->state == TL_GUEST_LEAVING) &&
            tl_json_count(names) < NAMES_MAX)
            tl_json_add(names, tl_json_str(guest->name));
}

static struct tl_json *read_party(struct tl_page *page, const struct tl_json *parties,
                                  const char *typed)
{
    struct tl_guest_row guest;
    struct tl_party_name name;

    TL_EACH_MEMBER (party, parties)
        if (is_same(typed, tl_json_chars(party.value)))
            return tl_json_str(party.key);
    if (page->ws->records.db == NULL || !tl_guest_row_named(&page->ws->records, typed, &guest))
        return NULL;
    tl_guest_name(guest.number, &name);
    return tl_json_str(name.id);
}

/* ---- both ---- */

struct tl_json *tl_picker_names(struct tl_page *page, enum tl_pick pick)
{
    struct tl_json *names = tl_json_array();
    struct tl_json *parties;

    if (page->ws->guest != 0)
        return names;
    parties = tl_member_names(page->ws);
    if (pick == TL_PICK_PARTY)
        add_parties(page, parties, names);
    else
        add_customers(page, parties, names);
    tl_json_free(parties);
    return names;
}

void tl_picker_offer(struct tl_page *page, enum tl_pick pick)
{
    struct tl_json *all = tl_json_get(page->data, "pickers") != NULL
                              ? tl_json_keep(tl_json_get(page->data, "pickers"))
                              : tl_json_array();

    tl_json_add(all, TL_OBJECT(TL_STR("list", pick == TL_PICK_PARTY ? "parties" : "customers"),
                               TL_TREE("names", tl_picker_names(page, pick))));
    tl_json_set(page->data, "pickers", all);
}

enum tl_status tl_picker_read(struct tl_page *page, enum tl_pick pick, const char *typed,
                              struct tl_json **out, struct tl_why *why)
{
    struct tl_json *parties = page->ws->guest == 0 ? tl_member_names(page->ws) : NULL;
    enum tl_status status = TL_OK;

    *out = NULL;
    if (parties != NULL && pick == TL_PICK_PARTY)
        *out = read_party(page, parties, typed);
    else if (parties != NULL && !is_plainly_a_number(page, typed))
        status = read_customer(page, parties, typed, out, why);
    if (status == TL_OK && *out == NULL)
        *out = tl_json_str(typed);
    tl_json_free(parties);
    return status;
}
