/* Gives the first member a client for each file, and imports the file as it (hosting_agency.py).
 *
 * Usage: guests_load NODE GENESIS KEY MAPPING FILE... */
#include "base/today.h"
#include "records/guests.h"
#include "workspace/inside.h"

#include "tl/commission.h"
#include "tl/import.h"
#include "tl/post.h"

#include <stdio.h>

enum { NODE = 1, GENESIS, KEY, MAPPING, FILES };

static enum tl_status add_to_ledger(struct tl_workspace *ws, uint32_t guest, struct tl_why *why)
{
    char number[16];
    const struct tl_named_value fields[] = {{"guest", number},
                                            {"active", "true"},
                                            {"commission_bp", "2500"},
                                            {"mode", "net"},
                                            {"settle_percent", "80"}};
    const struct tl_post_request request = {.type = "GUEST",
                                            .when.date = {true, tl_today()},
                                            .fields = fields,
                                            .field_count = sizeof fields / sizeof fields[0]};
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status;

    (void)snprintf(number, sizeof number, "%u", guest);
    status = tl_post(ws, &request, sink, why);
    tl_sink_free(sink);
    return status;
}

static enum tl_status add_to_records(struct tl_workspace *ws, uint32_t guest, struct tl_why *why)
{
    struct tl_guest_row row = {.number = guest,
                               .state = TL_GUEST_ACTIVE,
                               .terms = {2500, TL_REMIT_NET, .settle_percent = 80},
                               .invited_s = 1,
                               .accepted_s = 1};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    (void)snprintf(row.name, sizeof row.name, "Clinic %04u", guest / TL_GUEST_FIRST);
    tl_db_begin(records->db);
    tl_guest_row_put(records, &row);
    return tl_records_commit(records->db, why);
}

static enum tl_status import_as(struct tl_workspace *ws, uint32_t guest,
                                const struct tl_import_request *request, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status;

    tl_workspace_act_for(ws, guest);
    status = tl_import(ws, request, sink, why);
    tl_workspace_act_for(ws, 0);
    tl_sink_free(sink);
    return status;
}

int main(int argc, char **argv)
{
    struct tl_workspace *ws;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (argc <= FILES)
        return 2;
    ws = tl_workspace_new(&(struct tl_workspace_config){
        .node = argv[NODE], .genesis = argv[GENESIS], .key = argv[KEY]});
    for (int i = FILES; status == TL_OK && i < argc; i++) {
        const uint32_t guest = tl_guest_number((uint32_t)(i - FILES + 1), TL_GUEST_CREDITOR, 0);
        const struct tl_import_request request = {.file = argv[i], .map = argv[MAPPING]};

        status = add_to_ledger(ws, guest, &why);
        if (status == TL_OK)
            status = add_to_records(ws, guest, &why);
        if (status == TL_OK)
            status = import_as(ws, guest, &request, &why);
    }
    tl_workspace_free(ws);
    if (status != TL_OK)
        (void)fprintf(stderr, "%s: %s\n", tl_status_name(status), why.text);
    return status != TL_OK;
}
