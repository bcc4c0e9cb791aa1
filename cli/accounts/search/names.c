/* Adds people's names to rows about cases. */
#include "base/mem.h"
#include "client/vault_read.h"
#include "people/person.h"
#include "workspace/inside.h"

#include "tl/case_names.h"
#include "tl/file.h"

static void take_name(void *host, size_t index, const struct tl_answer *answer)
{
    struct tl_json **row = host;
    struct tl_work_person person;
    struct tl_personal data;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK)
        return;
    tl_work_person_take(&person, &data);
    tl_json_set_filled(row[index], "name", person.name);
    tl_wipe(&person, sizeof person);
}

enum tl_status tl_case_names_add(struct tl_workspace *ws, struct tl_json *rows, const char *purpose,
                                 struct tl_why *why)
{
    struct tl_id *id = tl_mem_new(tl_json_count(rows) + 1u, sizeof *id);
    struct tl_json **row = tl_mem_new(tl_json_count(rows) + 1u, sizeof(struct tl_json *));
    struct tl_client *client;
    size_t count = 0;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    TL_EACH_ITEM (item, rows) {
        const char *hex = tl_json_get_chars(item, "case");

        if (hex != NULL && tl_unhex(id[count].b, TL_ID_BYTES, hex))
            row[count++] = tl_json_keep(item);
    }
    if (status == TL_OK)
        status = tl_vault_read_each(
            client, &(struct tl_vault_reading){id, count, purpose, take_name, (void *)row}, why);
    for (size_t i = 0; i < count; i++)
        tl_json_free(row[i]);
    tl_mem_free((void *)row);
    tl_mem_free(id);
    return status;
}
