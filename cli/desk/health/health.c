/* Gathers the checks and metrics of a member. */
#include "parts.h"

#include "base/mem.h"
#include "client/names.h"
#include "workspace/outgoing_guard.h"

const char *tl_trouble_kind(enum tl_trouble cause)
{
    static const char *const kinds[TL_TROUBLE_COUNT] = {[TL_TROUBLE_NONE] = "up",
                                                        [TL_TROUBLE_DOWN] = "down",
                                                        [TL_TROUBLE_NO_ANSWER] = "slow",
                                                        [TL_TROUBLE_NO_QUORUM] = "no_quorum",
                                                        [TL_TROUBLE_TOO_FEW_VOTERS] = "no_quorum",
                                                        [TL_TROUBLE_DIVERGED] = "stopped",
                                                        [TL_TROUBLE_ALARM] = "stopped",
                                                        [TL_TROUBLE_CATCHING_UP] = "behind",
                                                        [TL_TROUBLE_REJOINING] = "behind",
                                                        [TL_TROUBLE_REPAIRING] = "behind"};

    return cause < TL_TROUBLE_COUNT && kinds[cause] != NULL ? kinds[cause] : "blocked";
}

/* NULL if they cannot be read. */
static struct tl_records *records_of(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why ignored = {0};

    if (tl_workspace_records_examine(ws, &ignored) != TL_OK ||
        tl_workspace_records(ws, &records, &ignored) != TL_OK)
        return NULL;
    return records;
}

struct tl_health tl_health_check(struct tl_workspace *ws)
{
    const struct tl_node_health node = tl_node_health(ws);
    struct tl_health health = {.cause = node.cause, .node_up = node.up};
    struct tl_list members = node.status.members;
    struct tl_peer peer;

    for (; node.up && tl_list_next(&members, &tl_peer_record, &peer); health.members++)
        health.members_up += peer.up;
    health.records_up = records_of(ws) != NULL;
    return health;
}

/* A query that fails counts 0, so nothing is written unless all of them succeed. */
static void write_records(struct tl_workspace *ws, FILE *to)
{
    struct tl_records *records = records_of(ws);
    char *text = NULL;
    size_t len = 0;
    FILE *draft = open_memstream(&text, &len);
    bool up;

    if (draft != NULL && records != NULL)
        tl_records_metrics(records, draft);
    if (draft == NULL || fclose(draft) != 0)
        tl_mem_out();
    up = records != NULL && tl_db_status(records->db, NULL) == TL_OK;
    tl_metric(to, "tally_records_up", "1 if the member's records can be read.", up);
    if (up)
        (void)fwrite(text, 1, len, to);
    free(text);
}

/* Only reads: other operations bring the database up to date. */
static void write_book(struct tl_workspace *ws, const struct tl_node_health *node, FILE *to)
{
    struct tl_why ignored = {0};
    struct tl_db *db = NULL;
    int64_t next = -1;
    enum tl_status status = tl_workspace_identity(ws, &ignored);

    if (status == TL_OK && ws->config.book == NULL && ws->book_path[0] == '\0')
        status = tl_workspace_book_path(ws, node->up ? tl_names(ws->client) : &ws->genesis.genesis,
                                        &ignored);
    if (status == TL_OK)
        status =
            tl_db_open(&db, ws->config.book != NULL ? ws->config.book : ws->book_path, &ignored);
    if (status == TL_OK && tl_db_has(db, "progress"))
        next = tl_db_number(db, "SELECT next FROM progress", NULL, 0, -1);
    if (status == TL_OK)
        status = tl_db_status(db, &ignored);
    tl_db_close(db);
    tl_metric(to, "tally_reporting_db_up", "1 if the reporting database can be read.",
              status == TL_OK);
    if (status == TL_OK && next >= 0 && node->up)
        tl_metric(to, "tally_reporting_db_behind_records",
                  "Records that the next query must read first.",
                  node->status.log_size > (uint64_t)next
                      ? (double)(node->status.log_size - (uint64_t)next)
                      : 0);
}

void tl_health_metrics(struct tl_workspace *ws, FILE *to)
{
    const struct tl_node_health node = tl_node_health(ws);

    tl_node_metrics(&node, to);
    write_records(ws, to);
    write_book(ws, &node, to);
}
