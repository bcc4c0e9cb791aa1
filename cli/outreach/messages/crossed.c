/* Finds past messages that named two owners' debts, or went to another owner's email address. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "workspace/inside.h"

struct owner {
    char id[TL_MEMBER_ID_MAX + 1u]; /* "": not known */
};

struct search {
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *found; /* ids */
    struct owner first;    /* of the message in hand */
    bool mixed;
};

static struct owner owner_of(const struct search *s, const struct tl_cell *id)
{
    struct owner owner = {""};

    TL_FIRST_ROW (row, s->book->db, "SELECT owner FROM case_now WHERE case_id = ?", id, 1)
        TL_ROW_COPY(owner.id, row, "owner");
    return owner;
}

static bool is_other(const struct search *s, struct owner owner)
{
    return owner.id[0] != '\0' && s->first.id[0] != '\0' && strcmp(owner.id, s->first.id) != 0;
}

/* The search index has only present addresses, so the debt's data must be what it was then. */
static bool has_same_data(const struct search *s, const struct tl_cell *id, int32_t since_on)
{
    return tl_db_number(s->records->db, "SELECT 1 FROM search_case WHERE case_id = ?", id, 1, 0) !=
               0 &&
           tl_db_number(s->book->db,
                        "SELECT CASE WHEN count(*) > 1 AND max(date) >= ? THEN 0 ELSE 1 END FROM"
                        " leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND void = 0",
                        TL_VALUES(TL_DATE(since_on), *id), 0) != 0;
}

static bool is_only_others(const struct search *s, const char *address)
{
    struct tl_writers_debts debts = {NULL, 0, 0};
    bool others = true;

    tl_debts_of_address(s->records, address, &debts);
    for (size_t i = 0; i < debts.count && others; i++)
        others =
            is_other(s, owner_of(s, (struct tl_cell[]){tl_cell_text(TL_ID_TEXT(&debts.item[i]))}));
    tl_mem_free(debts.item);
    return others && debts.count > 0;
}

static void take_message(struct search *s, const struct tl_db_row *row)
{
    char id[TL_MESSAGE_ID_TEXT];

    TL_ROW_COPY(id, row, "id");
    s->first = owner_of(s, tl_row_cell(row, "case_id"));
    s->mixed = false;
    TL_FEW_ROWS (found, s->records->db, "SELECT case_id FROM message_case WHERE message = ?",
                 row->cell, 1) {
        s->mixed = is_other(s, owner_of(s, tl_row_cell(found, "case_id")));
        if (s->mixed)
            break;
    }
    if (!s->mixed && tl_row_int(row, "way") == TL_WAY_EMAIL) {
        struct tl_json *words = tl_sealed_open(s->records, id, tl_row_cell(row, "sealed"));

        s->mixed = words != NULL && is_only_others(s, tl_json_get_str(words, "address")) &&
                   has_same_data(s, tl_row_cell(row, "case_id"), (int32_t)tl_row_int(row, "day"));
        tl_json_free(words);
    }
    if (s->mixed)
        tl_json_add(s->found, tl_json_str(id));
}

static enum tl_status look(struct search *s, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_workspace_book(ws, &s->book, why);

    if (status != TL_OK)
        return status;
    if (tl_db_number(s->book->db, "SELECT count(DISTINCT owner) FROM case_now", NULL, 0, 0) < 2)
        return tl_casebook_status(s->book, why);
    status = tl_addresses_catch_up(ws, s->records, why);
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, s->records->db,
                 "SELECT id, case_id, way, day, sealed FROM message WHERE state NOT IN ('" TL_TESTED
                 "', '" TL_UNSENT "')",
                 NULL, 0)
        take_message(s, row);
    return tl_databases_status(s->book, s->records->db, why);
}

static enum tl_status keep(const struct search *s, struct tl_why *why)
{
    tl_db_begin(s->records->db);
    TL_EACH_ITEM (item, s->found)
        tl_db_put(s->records->db, "INSERT INTO message_crossed VALUES (?) ON CONFLICT DO NOTHING",
                  TL_VALUES(tl_json_chars(item)));
    tl_sender_set(s->records, TL_CROSSED_COUNT, (int64_t)tl_json_count(s->found), "");
    tl_sender_set(s->records, TL_CROSSED_ON, tl_today(), "");
    return tl_records_commit(s->records->db, why);
}

enum tl_status tl_crossed_find(struct tl_workspace *ws, struct tl_records *records,
                               struct tl_why *why)
{
    struct search s = {.records = records};
    enum tl_status status = TL_OK;

    if (tl_sender_number(records, TL_CROSSED_ON) != 0)
        return TL_OK;
    s.found = tl_json_array();
    if (tl_db_any(records->db, "message"))
        status = look(&s, ws, why);
    if (status == TL_OK)
        status = keep(&s, why);
    tl_json_free(s.found);
    return status;
}
