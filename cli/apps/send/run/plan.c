/* Reads the routine's settings. */
#include "plan.h"

#include "run_keys.def"

#include "drop_folder/drop_folder.h"
#include "mail/email.h"

static const struct tl_field_range hours = {0, 23};

static const struct tl_yaml_node *child(const struct tl_fields *fields,
                                        const struct tl_yaml_node *map, const char *key)
{
    return fields->status == TL_OK && map != NULL ? tl_yaml_get(map, key) : NULL;
}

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

static void backup_read(struct tl_run_plan *plan, struct tl_fields *fields,
                        const struct tl_yaml_node *run)
{
    static const char *const keys[] = TL_FIELD_KEYS(TL_RUN_BACKUP_KEYS);
    const struct tl_yaml_node *map = tl_fields_map(fields, run, "backup", keys);

    tl_fields_need(fields, map, "key");
    tl_fields_need(fields, map, "folder");
    tl_fields_path(fields, map, "key", &plan->backup.key);
    tl_fields_path(fields, map, "folder", &plan->backup.folder);
    tl_fields_number(fields, map, "keep", (struct tl_field_range){1, 1000}, &plan->backup.keep);
    tl_fields_number(fields, map, "hour", hours, &plan->backup.hour);
}

static void numbers_read(struct tl_run_plan *plan, struct tl_fields *fields,
                         const struct tl_yaml_node *run)
{
    tl_fields_number(fields, run, "every_seconds", (struct tl_field_range){1, 3600},
                     &plan->every_s);
    tl_fields_number(fields, run, "settle_seconds", (struct tl_field_range){0, 600},
                     &plan->settle_s);
    tl_fields_number(fields, run, "limit_minutes", (struct tl_field_range){1, 1440},
                     &plan->limit_minutes);
    tl_fields_number(fields, run, "keep_days", (struct tl_field_range){0, 36500}, &plan->keep_days);
    tl_fields_number(fields, run, "summary_hour", hours, &plan->summary_hour);
    tl_fields_number(fields, run, "debit_hour", hours, &plan->debit_hour);
}

void tl_run_plan_read(struct tl_run_plan *plan, struct tl_fields *fields)
{
    static const char *const keys[] = TL_FIELD_KEYS(TL_RUN_KEYS);
    static const char *const matches[] = {"auto", "always", "never", NULL};
    const struct tl_yaml_node *run = tl_fields_map(fields, fields->doc.root, "run", keys);

    *plan = (struct tl_run_plan){.in = tl_inbox_top(fields),
                                 .out = "out",
                                 .every_s = 300,
                                 .settle_s = 30,
                                 .limit_minutes = 240,
                                 .keep_days = 90,
                                 .close_days = true,
                                 .summary_hour = 9,
                                 .debit_hour = 8,
                                 .backup = {.keep = 7, .hour = 2}};
    tl_fields_path(fields, run, "out", &plan->out);
    tl_fields_path(fields, run, "person_key", &plan->person_key);
    tl_fields_flag(fields, run, "close_days", &plan->close_days);
    tl_fields_flag(fields, run, "debits", &plan->debits);
    tl_fields_word(fields, run, "match", matches, &plan->match);
    numbers_read(plan, fields, run);
    imports_read(plan, fields, child(fields, run, "imports"));
    staff_read(plan, fields, child(fields, run, "staff"));
    tl_run_metro2_read(&plan->metro2, fields, run);
    backup_read(plan, fields, run);
}
