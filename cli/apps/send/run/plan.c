/* Reads the routine's settings. */
#include "plan.h"

#include "drop_folder/drop_folder.h"
#include "mail/email.h"
#include "office_settings/values.h"

#include "tl/note.h"

static bool is_folder_name(struct tl_bytes name)
{
    return name.len >= 1 && name.len <= 64 &&
           strspn((const char *)name.ptr, "abcdefghijklmnopqrstuvwxyz0123456789-_") == name.len;
}

static void imports_read(struct tl_run_plan *plan, struct tl_fields *fields,
                         const struct tl_yaml_node *map)
{
    if (map == NULL)
        return;
    if (map->kind != TL_YAML_MAP || map->count > TL_RUN_IMPORTS_MAX) {
        tl_fields_fail(fields, map, "'imports' must have at most %u lines like NAME: mapping.yaml",
                       TL_RUN_IMPORTS_MAX);
        return;
    }
    for (const struct tl_yaml_node *node = map->first; node != NULL; node = node->next) {
        const char *name = (const char *)node->key.ptr;

        if (!is_folder_name(node->key))
            tl_fields_fail(fields, node,
                           "the name of an import has 1 to 64 lowercase letters, digits, - or _");
        plan->import[plan->imports].name = name;
        tl_fields_path(fields, map, name, &plan->import[plan->imports++].map);
    }
}

static void staff_add(struct tl_run_plan *plan, struct tl_fields *fields,
                      const struct tl_yaml_node *node)
{
    if (plan->staff_count == TL_RUN_STAFF_MAX)
        tl_fields_fail(fields, node, "'staff' can have at most %u addresses", TL_RUN_STAFF_MAX);
    else if (node->kind != TL_YAML_SCALAR || !tl_email_is_address((const char *)node->text.ptr))
        tl_fields_fail(fields, node,
                       "'staff' must be an email address, or a list like [a@example.com, "
                       "b@example.com]");
    else
        plan->staff[plan->staff_count++] = (const char *)node->text.ptr;
}

static void staff_read(struct tl_run_plan *plan, struct tl_fields *fields,
                       const struct tl_yaml_node *node)
{
    plan->staff_named = node != NULL;
    if (node != NULL && node->kind != TL_YAML_LIST)
        staff_add(plan, fields, node);
    else if (node != NULL)
        for (node = node->first; node != NULL; node = node->next)
            staff_add(plan, fields, node);
}

static void witnesses_read(struct tl_run_plan *plan, struct tl_fields *fields,
                           const struct tl_yaml_node *map)
{
    static const char form[] = "'witnesses' must have at most %u lines like URL: VERIFIER-KEY";
    struct tl_note_key key;

    if (map != NULL && (map->kind != TL_YAML_MAP || map->count > TL_RUN_WITNESSES_MAX)) {
        tl_fields_fail(fields, map, form, TL_RUN_WITNESSES_MAX);
        return;
    }
    for (const struct tl_yaml_node *node = map != NULL ? map->first : NULL; node != NULL;
         node = node->next) {
        const char *url = (const char *)node->key.ptr;

        if (node->kind != TL_YAML_SCALAR || tl_vkey_parse(&key, node->text) != TL_OK ||
            key.type != TL_NOTE_COSIGNATURE)
            tl_fields_fail(fields, node, form, TL_RUN_WITNESSES_MAX);
        else
            plan->witness[plan->witnesses++] =
                (struct tl_run_witness){url, (const char *)node->text.ptr};
    }
}

static void ship_read(struct tl_run_plan *plan, struct tl_fields *fields)
{
    const struct tl_yaml_node *map = tl_setting_section(fields, "run.backup.ship");

    tl_fields_path(fields, map, "folder", &plan->backup.ship_folder);
    tl_run_server_read(&plan->backup.ship_server, fields, "run.backup.ship.sftp");
    plan->backup.ship_every_s = tl_setting_number(fields, "run.backup.ship.every_seconds");
    if (map != NULL && (plan->backup.ship_folder != NULL) == (plan->backup.ship_server.url != NULL))
        tl_fields_fail(fields, map, "'ship' needs either 'folder' or 'sftp'");
}

static void backup_read(struct tl_run_plan *plan, struct tl_fields *fields)
{
    const struct tl_yaml_node *map = tl_setting_section(fields, "run.backup");

    plan->backup.on = tl_setting_flag(fields, "run.default_backup") || map != NULL;
    tl_fields_path(fields, map, "key", &plan->backup.key);
    tl_fields_path(fields, map, "folder", &plan->backup.folder);
    plan->backup.keep = tl_setting_number(fields, "run.backup.keep");
    plan->backup.hour = tl_setting_number(fields, "run.backup.hour");
    ship_read(plan, fields);
}

void tl_run_plan_read(struct tl_run_plan *plan, struct tl_fields *fields)
{
    static const char *const matches[] = {"auto", "always", "never", NULL};
    const struct tl_yaml_node *run = tl_setting_section(fields, "run");

    *plan = (struct tl_run_plan){.in = tl_inbox_top(fields),
                                 .out = "out",
                                 .every_s = tl_setting_number(fields, "run.every_seconds"),
                                 .settle_s = tl_setting_number(fields, "run.settle_seconds"),
                                 .limit_minutes = tl_setting_number(fields, "run.limit_minutes"),
                                 .keep_days = tl_setting_number(fields, "run.keep_days"),
                                 .summary_hour = tl_setting_number(fields, "run.summary_hour"),
                                 .summary_daily =
                                     strcmp(tl_setting_text(fields, "run.summary"), "daily") == 0,
                                 .statement_day = tl_setting_number(fields, "statements.day"),
                                 .debit_hour = tl_setting_number(fields, "run.debit_hour")};
    tl_fields_path(fields, run, "out", &plan->out);
    tl_fields_path(fields, run, "person_key", &plan->person_key);
    plan->close_days = tl_setting_flag(fields, "run.close_days");
    plan->debits = tl_setting_flag(fields, "run.debits");
    tl_fields_word(fields, run, "match", matches, &plan->match);
    imports_read(plan, fields, tl_fields_node(fields, run, "imports"));
    staff_read(plan, fields, tl_fields_node(fields, run, "staff"));
    witnesses_read(plan, fields, tl_fields_node(fields, run, "witnesses"));
    tl_run_metro2_read(&plan->metro2, fields);
    backup_read(plan, fields);
}
