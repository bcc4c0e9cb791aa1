#include "state_table.h"

#include "office_settings/changes.h"
#include "records/states.h"
#include "records/wording.h"
#include "reporting/casebook.h"

#include "tl/check.h"
#include "tl/yaml.h"

struct tl_json *tl_state_rows_shipped(void)
{
    const struct tl_shipped_file *file = &tl_shipped_state_wording[0];
    struct tl_json *rows = tl_json_object();
    struct tl_why why = {0};
    struct tl_yaml doc;
    const enum tl_status status = tl_yaml_parse(&doc, file->name, tl_bytes_str(file->text), &why);

    TL_CHECK(status == TL_OK);
    for (const struct tl_yaml_node *n = tl_yaml_get(doc.root, "rows")->first; n != NULL;
         n = n->next) {
        struct tl_json *row = tl_json_object();
        TL_EMPTY_TEXT(key);

        for (const struct tl_yaml_node *field = n->first; field != NULL; field = field->next) {
            tl_text_set(&key, "%.*s", (int)field->key.len, (const char *)field->key.ptr);
            tl_json_set(row, key, tl_json_text(field->text));
        }
        tl_json_set(rows, tl_json_get_str(row, "id"), row);
    }
    tl_yaml_free(&doc);
    return rows;
}

struct tl_json *tl_state_rows_read(struct tl_records *records)
{
    struct tl_json *rows = tl_state_rows_shipped();
    struct tl_json *own = tl_state_items(records, TL_STATE_ROWS, "");

    tl_json_merge(rows, own);
    tl_json_free(own);
    return rows;
}

struct tl_json *tl_states_of_rows(const struct tl_json *rows)
{
    struct tl_json *states = tl_json_object();
    struct tl_json *by_area = tl_json_object();

    TL_EACH_MEMBER (member, rows) {
        const char *area = tl_json_get_str(member.value, "area");
        struct tl_json *list = tl_json_keep(tl_json_get(by_area, area));

        list = list != NULL ? list : tl_json_array();
        tl_json_add(list, tl_json_keep(member.value));
        tl_json_set(by_area, area, list);
    }
    tl_json_set(states, "rows", by_area);
    return states;
}

static struct tl_json *licenses_of(struct tl_records *records, struct tl_casebook *book,
                                   const char *member)
{
    struct tl_json *licenses = tl_state_items(records, TL_STATE_LICENSES, "");
    struct tl_json *terms = tl_json_object(); /* by area; a later entry replaces an earlier one */

    TL_EACH_ROW (row, book->db,
                 "SELECT body FROM leaf WHERE case_id IS NULL AND type = 'LICENCE' AND void = 0"
                 " ORDER BY leaf",
                 NULL, 0) {
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));

        if (tl_json_has_str(body, "member", member))
            tl_json_set(terms, tl_json_get_str(body, "area"), tl_json_keep(body));
        tl_json_free(body);
    }
    TL_EACH_MEMBER (each, terms) {
        struct tl_json *license = tl_json_keep(tl_json_get(licenses, each.key));

        license = license != NULL ? license : tl_json_object();
        tl_json_set_str(license, "from_on", tl_json_get_str(each.value, "from_on"));
        tl_json_set_str(license, "until_on", tl_json_get_str(each.value, "until_on"));
        tl_json_set(licenses, each.key, license);
    }
    tl_json_free(terms);
    return licenses;
}

static struct tl_json *sender_of(struct tl_records *records)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_SENDING);
    struct tl_json *sent = tl_wording_read(records);
    struct tl_json *sender = tl_json_object();

    tl_json_merge(sender, tl_json_get(copy, "sender"));
    tl_json_merge(sender, sent);
    tl_json_free(sent);
    tl_json_free(copy);
    return sender;
}

struct tl_json *tl_states_read(struct tl_records *records, struct tl_casebook *book,
                               const char *member)
{
    struct tl_json *rows = tl_state_rows_read(records);
    struct tl_json *states = tl_states_of_rows(rows);

    tl_json_set(states, "licenses", licenses_of(records, book, member));
    tl_json_set(states, "sender", sender_of(records));
    tl_json_free(rows);
    return states;
}
