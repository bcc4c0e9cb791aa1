/* Gathers the labels that a file gives its cases, and stores each once. */
#include "batch_names.h"

#include "base/mem.h"
#include "base/tell.h"
#include "db/db_load.h"
#include "records/on_ledger.h"
#include "workspace/map.h"

#include "tl/clock.h"
#include "tl/file.h"
#include "tl/party.h"

static struct tl_bytes text_of(const struct tl_map_result *row, const char *name)
{
    for (uint32_t i = 0; i < row->texts; i++)
        if (tl_bytes_eq(row->text_of[i].name, tl_bytes_str(name)))
            return row->text_of[i].value;
    return TL_BYTES_NONE;
}

static uint32_t put(struct tl_batch_names *names, struct tl_bytes text)
{
    names->bytes = tl_mem_grow(names->bytes, &names->room, names->used + text.len, 1);
    if (text.len > 0)
        (void)memcpy(names->bytes + names->used, text.ptr, text.len);
    names->used += text.len;
    return (uint32_t)text.len;
}

void tl_batch_names_add(struct tl_batch_names *names, const struct tl_map_result *row, size_t line)
{
    const struct tl_batch_name *last = names->count > 0 ? &names->item[names->count - 1u] : NULL;
    struct tl_batch_name name = {.case_id = row->case_id,
                                 .line = (uint32_t)line,
                                 .opens = tl_map_agreement(row) != NULL,
                                 .personal = row->texts > 0,
                                 .at = names->used};

    /* Most files have the rows of a case together. */
    if (last != NULL && !name.personal && !name.opens &&
        memcmp(last->case_id.b, row->case_id.b, TL_ID_BYTES) == 0)
        return;
    name.number_len = put(names, row->number);
    name.customer_len = put(names, text_of(row, TL_LABEL_CUSTOMER));
    name.creditor_len = put(names, text_of(row, TL_LABEL_CREDITOR));
    TL_APPEND(names->item, names->count, names->cap, name);
    names->sorted = false;
}

struct tl_bytes tl_batch_names_number(const struct tl_batch_names *names, const struct tl_id *id)
{
    for (size_t i = 0; i < names->count; i++)
        if (memcmp(names->item[i].case_id.b, id->b, TL_ID_BYTES) == 0)
            return tl_bytes(names->bytes + names->item[i].at, names->item[i].number_len);
    return TL_BYTES_NONE;
}

void tl_batch_names_free(struct tl_batch_names *names)
{
    if (names->bytes != NULL)
        tl_wipe(names->bytes, names->used);
    tl_mem_free(names->item);
    tl_mem_free(names->bytes);
    *names = (struct tl_batch_names){0};
}

/* ---- each case once ---- */

TL_ORDER(by_case, struct tl_batch_name, TL_ASC(case_id), TL_ASC(line));

struct one {
    struct tl_label label;
    bool opens;
    bool personal;
    bool accepted; /* one of its rows is not withheld */
    bool opened;   /* and the contract has not denied the one that opens it */
};

/* Gives the case at *at, with the last word of its rows, and moves *at past it.  Begin with 0. */
static bool next(struct tl_batch_names *names, size_t *at, struct one *one)
{
    if (*at == names->count)
        return false;
    if (!names->sorted)
        TL_SORT(names->item, names->count, by_case);
    names->sorted = true;
    *one = (struct one){.label.case_id = names->item[*at].case_id};
    for (; *at < names->count &&
           memcmp(names->item[*at].case_id.b, one->label.case_id.b, TL_ID_BYTES) == 0;
         ++*at) {
        const struct tl_batch_name *item = &names->item[*at];
        const uint8_t *customer = names->bytes + item->at + item->number_len;

        one->label.number = tl_bytes(names->bytes + item->at, item->number_len);
        if (item->withheld)
            continue;
        one->accepted = true;
        one->opened = one->opened || (item->opens && !item->denied);
        one->opens = one->opens || item->opens;
        if (item->customer_len > 0)
            one->label.customer = tl_bytes(customer, item->customer_len);
        if (item->creditor_len > 0)
            one->label.creditor = tl_bytes(customer + item->customer_len, item->creditor_len);
        one->personal = one->personal || (item->personal && !item->denied);
    }
    return true;
}

static const struct tl_label *by_map(const struct tl_map *map, struct tl_label *label)
{
    uint32_t guest;

    label->source = map->source;
    label->learned = tl_guest_find(map->source, &guest); /* as if a member had placed it */
    if (map->own_salt)
        label->salt = tl_bytes(map->salt, map->salt_len);
    return label;
}

enum tl_status tl_batch_names_keep(struct tl_batch_names *names, struct tl_records *records,
                                   const struct tl_map *map, struct tl_why *why)
{
    struct tl_label_writer labeling;
    struct one one;

    tl_labels_begin(&labeling, records);
    for (size_t at = 0; next(names, &at, &one);)
        tl_label_keep(&labeling, by_map(map, &one.label));
    names->fresh = labeling.changed;
    /* Their cases may have been placed long ago. */
    if (labeling.changed > 0)
        tl_db_script(records->db, "DELETE FROM followed");
    return tl_records_commit(records->db, why);
}

enum tl_status tl_batch_names_of_cases(struct tl_batch_names *names, struct tl_client *client,
                                       uint64_t *dropped, struct tl_why *why)
{
    struct tl_id *ids = tl_mem_new(names->count + 1u, sizeof *ids);
    bool *is_case = tl_mem_new(names->count + 1u, sizeof *is_case);
    size_t count = 0;
    size_t kept = 0;
    size_t from = 0;
    struct one one;
    enum tl_status status;

    for (size_t at = 0; next(names, &at, &one);)
        ids[count++] = one.label.case_id;
    status = tl_on_ledger_imported(client, ids, count, is_case, why);
    *dropped = 0;
    for (size_t i = 0; i < count && status == TL_OK; i++) {
        const bool wanted = is_case[i] || tl_on_ledger_has(client, &ids[i]);

        *dropped += wanted ? 0u : 1u;
        for (;
             from < names->count && memcmp(names->item[from].case_id.b, ids[i].b, TL_ID_BYTES) == 0;
             from++)
            if (wanted)
                names->item[kept++] = names->item[from];
    }
    if (status == TL_OK)
        names->count = kept;
    tl_mem_free(is_case);
    tl_mem_free(ids);
    return status;
}

/* ---- around an import ---- */

struct batch_name_claim {
    const struct tl_batch_claim *claim;
    struct tl_label_writer labeling;
    int64_t time_ms;
    struct one one;
    bool alone; /* no label has changed since the file's numbers were looked up */
    bool taken; /* another import has the number under another id */
    bool known;
};

static void add_person(struct tl_people *people, const struct one *one)
{
    const struct tl_label *label = &one->label;

    tl_people_add(people, &label->case_id,
                  &(struct tl_vault_text){tl_bytes_str(TL_LABEL_NUMBER), label->number});
    if (label->creditor.len > 0)
        tl_people_add(people, &label->case_id,
                      &(struct tl_vault_text){tl_bytes_str(TL_LABEL_CREDITOR), label->creditor});
}

static bool claim_over(void *host, const struct tl_label *known)
{
    struct batch_name_claim *c = host;
    struct one one = c->one;

    c->known = known != NULL;
    one.label.claim = one.opens ? c->time_ms : 0;
    if (one.opens && one.label.creditor.len == 0)
        one.label.creditor = known != NULL && known->creditor.len > 0
                                 ? known->creditor
                                 : tl_bytes_str(c->claim->member);
    tl_label_keep_over(&c->labeling, by_map(c->claim->map, &one.label), known);
    if (one.personal && one.label.number.len <= TL_VAULT_VALUE_MAX)
        add_person(c->claim->people, &one);
    return false;
}

/* False: the case has no label yet. */
static bool claim_known(struct batch_name_claim *c)
{
    struct tl_records *records = c->claim->records;

    c->taken = c->known = false;
    /* Cases come in the order of their ids, and numbers lie all over their index. */
    if (c->one.opens && !c->alone)
        TL_LABELS_NUMBERED (label, records, c->one.label.number) {
            if (memcmp(label->case_id.b, c->one.label.case_id.b, TL_ID_BYTES) == 0)
                c->known = true;
            else if (label->place > c->claim->map->labels_seen &&
                     tl_map_shares_numbers(c->claim->map, label))
                c->taken = true;
        }
    if (c->taken && !c->known)
        tl_db_fail(records->db, TL_ERR_CONFLICT,
                   "another import has just opened some of these account numbers; nothing was "
                   "sent, so run this one again");
    TL_LABEL_OF (known, records, &c->one.label.case_id)
        (void)claim_over(c, known);
    return c->known;
}

/* New labels come last: with no reads between them, the database stores some while the next are
 * encrypted. */
enum tl_status tl_batch_names_claim(struct tl_batch_names *names,
                                    const struct tl_batch_claim *claim, struct tl_why *why)
{
    struct batch_name_claim c = {.claim = claim};
    bool *known = tl_mem_new(names->count + 1u, sizeof *known);
    struct tl_progress progress;
    struct tl_db_load load;
    uint64_t fresh = 0;

    tl_progress_start(&progress, claim->listener, "noting account numbers", names->count);
    tl_labels_begin(&c.labeling, claim->records);
    c.alone = tl_labels_last(claim->records) == claim->map->labels_seen;
    c.time_ms = names->claim = (int64_t)tl_clock_wall_ms();
    for (size_t at = 0; next(names, &at, &c.one);) {
        known[at] = !c.one.accepted || claim_known(&c);
        fresh += !known[at];
        tl_progress_step(&progress, at / 2u);
    }
    load = tl_db_load_begin(claim->records->db, "label", fresh);
    for (size_t at = 0; next(names, &at, &c.one);) {
        if (!known[at])
            (void)claim_over(&c, NULL);
        tl_progress_step(&progress, (names->count + at) / 2u);
    }
    tl_db_load_end(&load);
    tl_progress_end(&progress);
    tl_mem_free(known);
    names->fresh = c.labeling.changed;
    return tl_records_commit(claim->records->db, why);
}

enum tl_status tl_batch_names_release(struct tl_batch_names *names, struct tl_records *records,
                                      bool in_vault, struct tl_why *why)
{
    const struct tl_cell claim = tl_cell_int(names->claim);
    struct one one;

    tl_db_begin(records->db);
    for (size_t at = 0; next(names, &at, &one);) {
        /* Only a new label has the claim.  The reporting databases then drop their copies too. */
        if (one.opens && !one.opened && names->claim != 0 &&
            tl_db_run(records->db, "DELETE FROM label WHERE case_id = ? AND claim = ?",
                      TL_VALUES(TL_ID_TEXT(&one.label.case_id), claim)) > 0)
            tl_db_script(records->db, "UPDATE book SET erased = 0");
        if (in_vault && one.personal) /* with the claim, so that the row is written once */
            tl_db_put(records->db,
                      "UPDATE label SET shared = 1, claim = CASE WHEN claim = ? THEN 0 ELSE claim"
                      " END WHERE case_id = ? AND (shared = 0 OR claim > 0)",
                      TL_VALUES(claim, TL_ID_TEXT(&one.label.case_id)));
    }
    tl_db_put(records->db, "UPDATE label SET claim = 0 WHERE claim > 0 AND claim = ?", &claim, 1);
    return tl_records_commit(records->db, why);
}
