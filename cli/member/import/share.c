/* Puts the labels of cases into the vault once another member becomes a party to them.
 *
 * An import puts them there with the personal data.  Cases that have none, and those imported by a
 * key without the vault right, cost nothing until they are offered.
 * The member's own name goes with them, and again whenever it changes. */
#include "batch_people.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/any_case.h"
#include "client/names.h"
#include "client/requests.h"
#include "records/labels.h"
#include "workspace/creditor.h"
#include "workspace/follow.h"
#include "workspace/place.h"

#include "tl/case.h"

struct share {
    struct tl_workspace *ws;
    const char *name; /* the member's; or NULL */
    char what[64];    /* for tl_followed: a new name starts again from the first case */
    uint32_t self;
    struct tl_case c;
    struct tl_people people;
    struct tl_id *id;
    size_t count;
    size_t cap;
};

static void add_text(struct share *s, const struct tl_id *id, const char *name,
                     struct tl_bytes value)
{
    if (value.len > 0)
        tl_people_add(&s->people, id, &(struct tl_vault_text){tl_bytes_str(name), value});
}

static bool lacks_name(const struct share *s, const struct tl_label *label)
{
    return s->name != NULL && !tl_case_ended(&s->c) &&
           (label->creditor.len == 0 ||
            tl_bytes_eq(label->creditor, tl_bytes_str(s->ws->key.member))) &&
           tl_db_number(s->ws->records.db,
                        "SELECT 1 FROM shared_name WHERE case_id = ? AND name = ?",
                        TL_VALUES(TL_ID_TEXT(&label->case_id), s->name), 0) == 0;
}

static enum tl_status send_page(struct share *s, struct tl_list cases, struct tl_why *why)
{
    struct tl_db *db = s->ws->records.db;
    struct tl_case_item item;
    uint64_t put;
    enum tl_status status;

    s->count = 0;
    while (tl_list_next(&cases, &tl_case_item_record, &item))
        if (item.value.len > 0 && tl_case_decode(&s->c, item.value) == TL_OK &&
            s->c.owner == s->self && tl_case_parties(&s->c, 0) != 1u << s->self)
            TL_LABEL_OF (label, &s->ws->records, &item.case_id) {
                if (label->erased || (label->shared && !lacks_name(s, label)))
                    break;
                if (s->name != NULL)
                    add_text(s, &label->case_id, TL_FIELD_OWNER_NAME, tl_bytes_str(s->name));
                add_text(s, &label->case_id, TL_LABEL_NUMBER, label->number);
                add_text(s, &label->case_id, TL_LABEL_CUSTOMER, label->customer);
                add_text(s, &label->case_id, TL_LABEL_CREDITOR,
                         label->creditor.len > 0 ? label->creditor
                                                 : tl_bytes_str(s->ws->key.member));
                TL_APPEND(s->id, s->count, s->cap, label->case_id);
            }
    status = tl_people_send(&s->people, s->ws->client, &put, why);
    tl_people_free(&s->people);
    if (status != TL_OK || s->count == 0)
        return status;
    tl_db_begin(db);
    for (size_t i = 0; i < s->count; i++) {
        const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(&s->id[i]));

        tl_db_put(db, "UPDATE label SET shared = 1 WHERE case_id = ?", &cell, 1);
        if (s->name != NULL)
            tl_db_put(db,
                      "INSERT INTO shared_name VALUES (?, ?) ON CONFLICT (case_id) DO UPDATE SET "
                      "name = excluded.name",
                      TL_VALUES(cell, s->name));
    }
    return tl_records_commit(db, why);
}

static enum tl_status share_all(struct share *s, struct tl_why *why)
{
    struct tl_scan_query query;
    struct tl_case_page page = {.more = true};
    enum tl_status status = TL_OK;

    tl_scan_any(&query);
    while (status == TL_OK && page.more) {
        status = tl_ask_scan(s->ws->client, &query, &page, why);
        if (status == TL_OK)
            status = send_page(s, page.cases, why);
        query.after = page.next;
    }
    return status;
}

static enum tl_status share_changed(struct share *s, const struct tl_followed *followed,
                                    struct tl_why *why)
{
    struct tl_feed_query query = {.from = followed->from};
    struct tl_feed_page page = {0};
    enum tl_status status = TL_OK;

    while (status == TL_OK && query.from < followed->now.log_size) {
        status = tl_ask_feed(s->ws->client, &query, &page, why);
        if (status == TL_OK)
            status = send_page(s, page.cases, why);
        query.from = page.next;
    }
    return status;
}

/* Leaves cost more than cases, of which there are fewer. */
#define FEED_LEAVES_MAX 100000u

static enum tl_status share(struct share *s, struct tl_why *why)
{
    struct tl_workspace *ws = s->ws;
    struct tl_followed followed;
    enum tl_status status;

    if (s->name == NULL &&
        tl_db_number(ws->records.db, "SELECT 1 FROM label WHERE shared = 0 LIMIT 1", NULL, 0, 0) ==
            0)
        return tl_db_status(ws->records.db, why);
    status = tl_client_place(ws->client, &s->self, why);
    if (status == TL_OK)
        status = tl_followed_read(ws, s->what, &followed, why);
    if (status != TL_OK || followed.behind)
        return status;
    status = followed.from == 0 || followed.now.log_size - followed.from > FEED_LEAVES_MAX
                 ? share_all(s, why)
                 : share_changed(s, &followed, why);
    if (followed.from == 0)
        (void)tl_db_run(ws->records.db, "DELETE FROM followed WHERE what LIKE 'sharing%'", NULL, 0);
    return status == TL_OK ? tl_followed_write(ws, s->what, &followed, why) : status;
}

static enum tl_status share_named(struct tl_workspace *ws, struct tl_why *why)
{
    struct share *s = tl_mem_new(1, sizeof *s);
    struct tl_json *name = tl_own_name(ws);
    enum tl_status status;
    struct tl_hash hash;

    *s = (struct share){.ws = ws, .name = tl_json_chars(name), .what = "sharing"};
    if (s->name != NULL) {
        tl_hash_plain(&hash, tl_bytes_str(s->name));
        tl_hex(s->what + strlen(s->what), tl_bytes(hash.b, TL_ID_BYTES));
    }
    status = share(s, why);
    tl_json_free(name);
    tl_mem_free(s->id);
    tl_mem_free(s);
    return status;
}

static bool can_share(struct tl_workspace *ws)
{
    return tl_names(ws->client)->members.count > 1 &&
           strcmp(tl_client_member(ws->client), ws->key.member) == 0 &&
           tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT);
}

static void settle(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (ws->client == NULL)
        return;
    /* A user who cannot reach the records has no numbers to share. */
    if ((ws->labeled || tl_client_has_written(ws->client)) && can_share(ws) &&
        tl_workspace_location(ws, (char[TL_PATH_MAX]){0}, &(struct tl_why){0}) == TL_OK) {
        status = tl_workspace_records(ws, &records, &why);
        if (status == TL_OK)
            status = share_named(ws, &why);
    }
    ws->labeled = false;
    if (status != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "account numbers in the member's records are not up to date, and a later command "
                "will update them: %s",
                why.text);
}

void tl_workspace_settle(struct tl_workspace *ws)
{
    const uint32_t guest = ws->guest;

    tl_workspace_act_for(ws, 0);
    settle(ws);
    tl_workspace_act_for(ws, guest);
}
