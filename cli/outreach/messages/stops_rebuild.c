/* The ledger has opt-outs by debt.  The stop list extends them to other debts at that address. */
#include "stop_link.h"

#include "journal.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/joint.h"
#include "pipeline/ways.h"
#include "reporting/table.h"
#include "workspace/inside.h"

struct stops_rebuild {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_facets *facets;
    uint64_t stopped;
    enum tl_status status;
    struct tl_why *why;
};

static void stop_ways(struct stops_rebuild *r, const struct tl_work_person *person, uint32_t closed)
{
    struct tl_records *records = &r->ws->records;

    for (uint32_t way = 0; way < TL_ALL_WAYS; way++) {
        const struct tl_alias alias = tl_address_alias(records, tl_way_address(way, person));

        if ((tl_ways[way].stops >> way & 1u) == 0 || (closed >> tl_ways[way].channel & 1u) == 0 ||
            alias.text[0] == '\0' || tl_address_stopped(records, &alias, way) == TL_STOP_OPTED_OUT)
            continue;
        tl_journal_stop(records, &alias, (enum tl_way)way, TL_STOP_OPTED_OUT);
        r->stopped++;
    }
}

/* Without personal data there is no address to stop. */
static void stop_debtor(struct stops_rebuild *r, const struct tl_id *id, uint8_t debtor)
{
    const struct tl_vault_query query = {*id, tl_bytes_str("stop-list")};
    struct tl_work_person person;
    struct tl_why cause = {0};
    const enum tl_status status =
        tl_work_debtor_read(&person, r->ws->client, &query, debtor, &cause);

    if (status == TL_OK)
        stop_ways(r, &person, r->facets->debtor[debtor].d.closed);
    else if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        r->status = tl_why_set(r->why, status, "%s", cause.text);
    tl_wipe(&person, sizeof person);
}

enum tl_status tl_stops_rebuild(struct tl_workspace *ws, uint64_t *stopped, struct tl_why *why)
{
    struct stops_rebuild r = {.ws = ws, .why = why};
    struct tl_records *records;
    struct tl_given given;
    struct tl_why absent = {0};

    r.status = tl_workspace_book_if_any(ws, &r.book, &absent, why);
    if (r.status == TL_OK && r.book == NULL)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger's opt-outs protect only their own debts, because there is no reporting "
                "database: %s",
                absent.text);
    if (r.status == TL_OK)
        r.status = tl_messages_open(ws, &given, &records, why);
    if (r.status != TL_OK || r.book == NULL)
        return r.status;
    r.facets = tl_mem_new(1, sizeof *r.facets);
    tl_given_begin(&given);
    TL_EACH_ROW (row, r.book->db,
                 "SELECT case_id, record FROM case_now WHERE party = 1 AND record IS NOT NULL AND"
                 " case_id IN (SELECT case_id FROM leaf WHERE type = 'OPT_OUT')",
                 NULL, 0) {
        struct tl_case c;

        if (!tl_book_case_read(r.book, row, "record", &c))
            break;
        *r.facets = (struct tl_facets){0};
        tl_facets_read(r.facets, c.facets);
        for (uint8_t i = 0; i < TL_DEBTORS_MAX && r.status == TL_OK; i++)
            if (r.facets->debtor[i].d.closed != 0)
                stop_debtor(&r, &c.id, i);
        if (r.status != TL_OK)
            break;
    }
    tl_mem_free(r.facets);
    *stopped = r.stopped;
    if (r.status == TL_OK)
        r.status = tl_db_status(r.book->db, why);
    if (r.status == TL_OK)
        return tl_given_end(&given, why);
    tl_db_rollback(records->db);
    return r.status;
}
