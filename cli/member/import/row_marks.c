/* Finds what the columns that a mapping leaves out say about each row. */
#include "row_marks.h"

#include "base/fnv.h"
#include "base/words.h"
#include "mapping/column_role.h"

#include "tl/basics.h"
#include "tl/hash.h"

/* ---- the columns ---- */

static void value_note(struct tl_marks *marks, const struct tl_map_value *value, bool is_amount)
{
    for (uint32_t i = 0; i < value->parts; i++) {
        const struct tl_map_part *part = &value->part[i];

        if (part->name.ptr == NULL)
            continue;
        marks->column[part->column].own_status = true;
        marks->column[part->column].is_amount |= is_amount;
    }
}

static void entry_note(struct tl_marks *marks, const struct tl_map_entry *entry)
{
    for (uint32_t i = 0; i < entry->whens; i++)
        marks->column[entry->when[i].column].own_status = true;
    value_note(marks, &entry->date, false);
    for (const struct tl_map_field *f = entry->field; f < entry->field + entry->fields; f++) {
        if (f->vault[0] == '\0') /* free text decides nothing */
            value_note(marks, &f->value, f->field->kind == TL_FIELD_I64);
        if (strcmp(f->field->name, "currency") == 0 && f->value.parts == 1 &&
            f->value.part[0].name.ptr != NULL)
            marks->column[f->value.part[0].column].foreign = false;
    }
}

static bool is_ignored(const struct tl_map *map, const char *name)
{
    const struct tl_yaml_node *list = tl_yaml_get(map->doc.root, "ignore");

    for (const struct tl_yaml_node *at = list != NULL ? list->first : NULL; at != NULL;
         at = at->next)
        if (tl_word_same(at->text, tl_bytes_str(name)))
            return true;
    return false;
}

void tl_row_marks_bind(struct tl_row_marks *check, const struct tl_map *map,
                       const struct tl_csv_row *header)
{
    struct tl_marks *marks = &check->marks;
    struct tl_bytes named[TL_CSV_FIELDS_MAX];
    struct tl_csv_row names = {.field = named};

    for (const struct tl_yaml_node *at = header == NULL ? map->columns->first : NULL;
         at != NULL && names.count < TL_COUNT(named); at = at->next)
        named[names.count++] = at->text;
    tl_marks_init(marks, header != NULL ? header : &names, map->column_count);
    value_note(marks, &map->event, false);
    value_note(marks, &map->date, false);
    /* A consumer debt's facts are read from the vault's fields. */
    for (const struct tl_map_vault *field = map->vault; field < map->vault + map->vaults; field++)
        if (tl_intake_field_named(field->name) < TL_INTAKE_FIELDS)
            value_note(marks, &field->value, false);
    for (const struct tl_map_event *e = map->events; e < map->events + map->event_count; e++)
        for (uint32_t i = 0; i < e->entries; i++)
            entry_note(marks, &e->entry[i]);
    check->balance = TL_NO_MARK;
    for (size_t c = 0; c < marks->count; c++) {
        struct tl_mark_column *column = &marks->column[c];

        if (is_ignored(map, column->name))
            column->own_status = column->own_currency = true;
        else if (tl_role_by_name(TL_LIST_BALANCE, tl_bytes_str(column->name)) == 100)
            check->balance = c;
    }
}

/* ---- the rows ---- */

static const struct tl_map_made *payment_of(const struct tl_map_result *result)
{
    for (const struct tl_map_made *made = result->made; made < result->made + result->count; made++)
        if (made->type->code == TL_ENTRY_PAYMENT || made->type->code == TL_ENTRY_PAYMENT_SHARE)
            return made;
    return NULL;
}

/* The mapping makes of it the very entry of an earlier row, which had another balance. */
static bool is_false_repeat(struct tl_row_marks *check, const struct tl_csv_row *row,
                            const struct tl_map_made *payment)
{
    struct tl_hasher hasher;
    struct tl_hash hash;
    size_t balance;
    size_t *first;

    if (check->balance >= row->count || row->field[check->balance].len == 0)
        return false;
    balance = (size_t)tl_fnv(TL_FNV_START, row->field[check->balance]) | 1u;
    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, payment->bytes);
    tl_hasher_done(&hasher, &hash);
    first = tl_index_at(&check->balances,
                        (struct tl_digest){tl_get_u64be(hash.b), tl_get_u64be(hash.b + 8) | 1u});
    *first = *first != 0 ? *first : balance;
    return *first != balance;
}

enum tl_status tl_row_marks_check(struct tl_row_marks *check, const struct tl_csv_row *row,
                                  struct tl_map_result *result)
{
    const struct tl_map_made *payment = payment_of(result);
    const bool opens = tl_map_agreement(result) != NULL;
    const size_t column =
        opens || payment != NULL
            ? tl_marks_status(&check->marks, row, opens ? TL_MARKS_DEBT : TL_MARKS_PAYMENT)
            : TL_NO_MARK;

    if (column != TL_NO_MARK)
        return tl_why_set(&result->why, TL_ERR_REFUSED,
                          "column \"%s\" says \"%.*s\", so %s; " TL_IGNORE_ADVICE,
                          check->marks.column[column].name, (int)row->field[column].len,
                          (const char *)row->field[column].ptr,
                          opens ? "the debt may not be owed" : "the money may not have come");
    if (payment != NULL && is_false_repeat(check, row, payment))
        return tl_why_set(
            &result->why, TL_ERR_REFUSED,
            "it has the reference of an earlier row, but column \"%s\" shows a second "
            "payment; record it by hand, or load the file as a bank file",
            check->marks.column[check->balance].name);
    return TL_OK;
}

void tl_row_marks_free(struct tl_row_marks *check)
{
    tl_marks_free(&check->marks);
    tl_index_free(&check->balances);
}
