/* Gives each customer of the books one key for good, and follows merges.
 *
 * Holds, links and the customer's record go by that key, so it outlasts a new name or number. */
#include "private.h"

#include "base/mem.h"
#include "records/customers.h"
#include "records/labels.h"
#include "records/links.h"

#define NAME_MAX_BYTES 200u
#define DEPTH_MAX      8u

const char *tl_poll_name(struct tl_poll *p, size_t party)
{
    const char *name = tl_poll_text(p, p->parties.rows.at[party].record.name, NAME_MAX_BYTES);
    const char *root;
    size_t top = party;

    for (unsigned i = 0; i < DEPTH_MAX; i++) {
        const size_t parent = tl_poll_survivor(p, p->parties.rows.at[top].record.parent_id);

        if (parent == TL_POLL_NONE)
            break;
        top = parent;
    }
    root = tl_poll_text(p, p->parties.rows.at[top].record.name, NAME_MAX_BYTES / 2u);
    if (top == party || name[0] == '\0' || root[0] == '\0' ||
        (strncmp(name, root, strlen(root)) == 0 && name[strlen(root)] == ':'))
        return name;
    return tl_poll_text(p, tl_texts_print(&p->texts, "%s:%s", root, name), NAME_MAX_BYTES);
}

static bool is_free(const struct tl_poll *p, const char *key)
{
    return key[0] != '\0' && tl_json_get(p->keys, key) == NULL &&
           tl_db_number(
               p->mirror.records->db, "SELECT 1 FROM books_mirror WHERE name = ? AND mark = ?",
               TL_VALUES(p->mirror.name, tl_mirror_key_mark(p->mirror.records, key)), 0) == 0;
}

enum standing { NONE, STORED, ERASED };

static enum standing record_of(const struct tl_poll *p, const char *key)
{
    const struct tl_customer_id id =
        tl_customer_id(p->mirror.records, tl_json_get_str(p->reading, "source"), key);
    struct tl_customer_record record;
    enum standing standing;

    tl_customer_record_get(p->mirror.records, &id, &record);
    standing = record.stored ? STORED : NONE;
    if (record.erased)
        standing = ERASED;
    tl_customer_record_free(&record);
    return standing;
}

void tl_poll_erasures_follow(struct tl_poll *p)
{
    for (size_t i = 0; i < p->parties.rows.count; i++) {
        const struct tl_mirror_row *row = &p->parties.rows.at[i];
        const char *key = tl_json_get_str(row->notes, "key");

        if (key[0] != '\0' && record_of(p, key) == ERASED)
            tl_mirror_erase_customer(&p->mirror, row->record.id);
    }
}

/* Earlier lists may have known it by its name. */
static const char *key_choose(struct tl_poll *p, size_t party)
{
    const char *name = tl_poll_name(p, party);
    const struct tl_books_record *record = &p->parties.rows.at[party].record;
    const char *number = tl_poll_text(p, record->number, NAME_MAX_BYTES);
    const bool by_name = number[0] == '\0' || (is_free(p, name) && record_of(p, name) != NONE &&
                                               record_of(p, number) == NONE);
    const char *key = by_name ? name : number;

    if (is_free(p, key))
        return key;
    return tl_texts_print(&p->texts, "%s%s(%s)", key, key[0] != '\0' ? " " : "", record->id);
}

const char *tl_poll_key(struct tl_poll *p, size_t party, const char *wanted)
{
    const char *key;

    if (party == TL_POLL_NONE || p->parties.rows.at[party].erased)
        return "";
    key = tl_json_get_str(p->parties.rows.at[party].notes, "key");
    if (key[0] != '\0')
        return key;
    key = wanted != NULL && is_free(p, wanted) ? wanted : key_choose(p, party);
    tl_json_set_int(p->keys, key, 1);
    tl_json_set_str(p->parties.rows.at[party].notes, "key", key);
    p->parties.extra[party].noted = true;
    return tl_json_get_str(p->parties.rows.at[party].notes, "key");
}

/* The number that a customer's debts are filed under; tl_mem_free it. */
static char *filed_under(struct tl_records *records, const char *key)
{
    char *linked = tl_link_of(records, tl_bytes_str(key), NULL);

    return linked != NULL ? linked : tl_mem_copy(key, strlen(key));
}

enum tl_status tl_poll_holds_carry(struct tl_poll *p, const char *from, size_t party,
                                   struct tl_why *why)
{
    struct tl_records *records = p->mirror.records;
    const char *key = tl_poll_key(p, party, NULL);
    char *old;
    char *new;
    enum tl_status status;

    if (from[0] == '\0' || key[0] == '\0' || strcmp(from, key) == 0)
        return TL_OK;
    old = filed_under(records, from);
    new = filed_under(records, key);
    status = tl_customer_holds_add(records, new, tl_customer_holds(records, old), why);
    tl_mem_free(old);
    tl_mem_free(new);
    return status;
}

struct ids {
    struct tl_json *taken;
    struct tl_id *at;
    size_t count;
    size_t cap;
};

static void id_take(struct ids *ids, const struct tl_db_row *row)
{
    char hex[TL_POLL_HEX];

    TL_ROW_COPY(hex, row, "case_id");
    if (tl_json_get(ids->taken, hex) != NULL)
        return;
    tl_json_set_int(ids->taken, hex, 1);
    ids->at = tl_mem_grow(ids->at, &ids->cap, ids->count + 1u, sizeof *ids->at);
    ids->count += tl_cell_to_case(&ids->at[ids->count], tl_row_cell(row, "case_id"));
}

/* The open debts get the survivor's key.  The link brings the closed ones along, on which a
 * protection may stand. */
static enum tl_status link_set(struct tl_poll *p, const char *from, size_t party, size_t into,
                               struct tl_why *why)
{
    struct tl_records *records = p->mirror.records;
    const char *key = tl_poll_key(p, into, NULL);
    char *old = filed_under(records, from);
    char *new = filed_under(records, key);
    struct ids cases = {.taken = tl_json_object()};
    enum tl_status status = TL_OK;

    TL_EACH_ROW (
        row, records->db,
        "SELECT case_id FROM books_mirror WHERE name = ? AND customer IN (?, ?) AND case_id"
        " <> ''",
        TL_VALUES(p->mirror.name, p->parties.rows.at[party].record.id,
                  p->parties.rows.at[into].record.id))
        id_take(&cases, row);
    TL_EACH_ROW (row, p->book->db, "SELECT case_id FROM name WHERE customer = ?", TL_VALUES(from))
        id_take(&cases, row);
    if (key[0] != '\0' && strcmp(old, from) == 0 && strcmp(old, new) != 0)
        status = tl_link_set(
            records, &(struct tl_link_change){tl_bytes_str(from), NULL, key, cases.at, cases.count},
            why);
    tl_json_free(cases.taken);
    tl_mem_free(cases.at);
    tl_mem_free(old);
    tl_mem_free(new);
    return status;
}

enum tl_status tl_poll_merges_follow(struct tl_poll *p, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < p->parties.rows.count && status == TL_OK; i++) {
        const char *key = tl_json_get_str(p->parties.rows.at[i].notes, "key");
        const bool due = p->parties.rows.at[i].dirty && key[0] != '\0';
        const size_t into = due ? tl_poll_survivor(p, p->parties.rows.at[i].record.id) : i;

        if (into == i)
            continue;
        status = tl_poll_holds_carry(p, key, into, why);
        if (status == TL_OK)
            status = link_set(p, key, i, into, why);
    }
    return status;
}
