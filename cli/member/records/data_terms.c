/* Marks the cases that may not train a model. */
#include "data_terms.h"

#include "connections.h"

#include "connectors/connector.h"

void tl_data_terms_forbid(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db, "INSERT INTO no_training VALUES (?) ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(id)));
}

/* A poll marks its cases last, so the mirror has those of a poll that was interrupted. */
struct tl_case_ids tl_data_terms_cases(struct tl_records *records)
{
    struct tl_json *names = tl_connection_names(records, "settings");
    struct tl_case_ids ids = {0};

    tl_case_ids_select(&ids, records->db, "SELECT case_id FROM no_training", NULL, 0);
    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        struct tl_json *settings = tl_connection_slot_read(records, name, "settings");
        const struct tl_connector *connector =
            tl_connector_named(tl_json_get_str(settings, "vendor"));

        if (connector != NULL && connector->forbids_training)
            tl_case_ids_select(&ids, records->db,
                               "SELECT case_id FROM books_mirror WHERE name = ? AND case_id <> ''",
                               TL_VALUES(name));
        tl_json_free(settings);
    }
    tl_json_free(names);
    return ids;
}
