/* Notes what debtors did, and finds the entries that prove it. */
#include "activity.h"
#include "links.h"

#include "base/mem.h"
#include "base/today.h"
#include "db/db_json.h"
#include "records/labels.h"
#include "records/moves.h"
#include "workspace/inside.h"

/* ---- noting ---- */

static void add_reference(struct tl_json *entries, const char *case_id, const char *ref)
{
    tl_json_add(entries, TL_OBJECT(TL_STR("case", case_id), TL_STR("ref", ref)));
}

/* It does not go into an entry's own result, because the decisions there have numbers too.
 * NOLINTNEXTLINE(misc-no-recursion): as deep as a result */
static void gather(void *entries, const char *key, const struct tl_json *value)
{
    const char *case_id = tl_json_get_chars(value, "case");
    const char *ref = tl_json_get_chars(value, "ref");
    int64_t leaf;

    (void)key;
    if (tl_json_number(tl_json_get(value, "original"), &leaf) ||
        tl_json_number(tl_json_get(value, "leaf"), &leaf)) {
        tl_json_add(entries, tl_json_int(leaf));
    } else if (case_id != NULL && ref != NULL) {
        add_reference(entries, case_id, ref);
    } else {
        TL_EACH_MEMBER (member, value)
            gather(entries, member.key, member.value);
        TL_EACH_ITEM (item, value)
            gather(entries, NULL, item);
    }
}

void tl_deed_put(struct tl_records *records, const struct tl_deed *deed, char id[TL_DEED_ID_TEXT])
{
    const struct tl_alias kind = tl_alias_of(records, "kind of deed", deed->kind);
    const struct tl_alias alias = tl_alias_of(records, kind.text, deed->ref);
    TL_SEALED(sealed, records, alias.text, deed->facts);
    struct tl_json *entries = tl_json_array();
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell of_case = tl_cell_case(hex, &deed->case_id);
    char *listed;

    add_reference(entries, hex, deed->ref);
    gather(entries, NULL, deed->result);
    listed = tl_json_dump(entries);
    tl_db_put(
        records->db,
        "INSERT INTO debtor_deed VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        TL_VALUES(alias.text, deed->kind, of_case, deed->debtor,
                  deed->message != NULL ? deed->message : "", tl_now_s(), deed->amount_minor,
                  deed->currency, listed, sealed));
    (void)memcpy(id, alias.text, TL_DEED_ID_TEXT);
    tl_mem_free(listed);
    tl_json_free(entries);
}

enum tl_status tl_debtor_did(struct tl_workspace *ws, const struct tl_deed *deed,
                             char id[TL_DEED_ID_TEXT], struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_deed_put(records, deed, id);
    return tl_records_commit(records->db, why);
}

/* ---- listing ---- */

struct found {
    struct tl_json *deed;
    int64_t time_s;
};

struct activity_lister {
    struct tl_records *records;
    struct found *at;
    size_t count;
    size_t cap;
    struct tl_json *entries; /* of the last */
};

enum { ID, KIND, CASE, TIME, AMOUNT, CURRENCY, ENTRIES, SEALED };

static void take_deed(struct activity_lister *l, const struct tl_db_row *row)
{
    struct tl_json *deed;
    struct tl_id of;
    char id[TL_DEED_ID_TEXT];

    TL_ROW_COPY(id, row, "id");
    if (tl_cell_to_case(&of, &row->cell[CASE]) && tl_moved_since(l->records, id, &of))
        return;
    deed = tl_db_json(&(struct tl_db_row){ENTRIES, row->name, row->cell});
    tl_json_set(deed, "facts", tl_sealed_open(l->records, id, tl_row_cell(row, "sealed")));
    tl_json_free(l->entries);
    l->entries = tl_json_try(tl_row_bytes(row, "entries"));
    TL_APPEND(l->at, l->count, l->cap, (struct found){deed, tl_row_int(row, "time_s")});
}

TL_ORDER(newest_first, struct found, TL_DESC(time_s),
         strcmp(tl_json_get_chars(a->deed, "id"), tl_json_get_chars(b->deed, "id")));

static void add_once(struct tl_json *numbers, int64_t number)
{
    int64_t earlier;

    TL_EACH_ITEM (item, numbers)
        if (tl_json_number(item, &earlier) && earlier == number)
            return;
    tl_json_add(numbers, tl_json_int(number));
}

static enum tl_status add_records(struct tl_workspace *ws, const struct tl_json *entries,
                                  struct tl_json *deed, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_json *numbers;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    numbers = tl_json_array();
    TL_EACH_ITEM (entry, entries) {
        int64_t leaf;

        if (tl_json_number(entry, &leaf))
            add_once(numbers, leaf);
        else /* a repeat has the same reference */
            TL_FEW_ROWS (
                row, book->db,
                "SELECT min(leaf) FROM leaf WHERE case_id = ? AND ref = ? AND kind = 'entry'"
                " GROUP BY type ORDER BY 1",
                TL_VALUES(tl_json_get_chars(entry, "case"), tl_json_get_chars(entry, "ref")))
                add_once(numbers, row->cell[0].number);
    }
    tl_json_set(deed, "records", numbers);
    return tl_casebook_status(book, why);
}

enum tl_status tl_debtor_deeds(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                               const char *id, struct tl_json **out, struct tl_why *why)
{
    struct activity_lister l = {.at = NULL};
    enum tl_status status = tl_workspace_records(ws, &l.records, why);

    *out = tl_json_array();
    for (uint32_t i = 0; i < who->debts && status == TL_OK; i++)
        TL_FEW_ROWS (
            row, l.records->db,
            "SELECT id, kind, case_id AS \"case\", time_s, amount_minor, currency, entries,"
            " sealed FROM debtor_deed WHERE case_id = ? AND debtor = ? AND kind <>"
            " '" TL_DEED_SIGN_IN "' AND id = coalesce(CAST(? AS TEXT), id)",
            TL_VALUES(TL_ID_TEXT(&who->debt[i]), who->debtor, id))
            take_deed(&l, row);
    if (status == TL_OK)
        status = tl_db_status(l.records->db, why);
    if (status == TL_OK && id != NULL && l.count > 0)
        status = add_records(ws, l.entries, l.at[0].deed, why);
    TL_SORT(l.at, l.count, newest_first);
    for (size_t i = 0; i < l.count; i++)
        tl_json_add(*out, l.at[i].deed);
    tl_json_free(l.entries);
    tl_mem_free(l.at);
    return status;
}
