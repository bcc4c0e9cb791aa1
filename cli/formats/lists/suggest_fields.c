/* Finds the columns that a suggested mapping takes to the vault, beside names and addresses. */
#include "suggest_write.h"

struct tl_stated_columns tl_suggest_itemization(const struct tl_suggest *suggest)
{
    return tl_stated_columns_among(suggest->cells.columns, suggest->cells.heading);
}

/* A validation notice waits for an itemization, unless the file shows the first amount. */
static void add_itemization(struct tl_suggest *s, struct tl_suggest_told *told)
{
    static const char *const names[] = {TL_STATED_FIELD_NAMES};
    const struct tl_stated_columns stated = tl_suggest_itemization(s);

    if (!stated.any || s->of_businesses || s->order == TL_ORDER_DMY)
        return;
    if (s->of[TL_LIST_ISSUED_ON] >= 0 && s->of[TL_LIST_DUE_ON] >= 0 &&
        tl_stated_columns_have(&stated, (size_t)s->of[TL_LIST_ISSUED_ON]))
        s->of[TL_LIST_ISSUED_ON] = s->of[TL_LIST_DUE_ON];
    for (size_t part = 0; part < TL_STATED_PARTS; part++) {
        const char *word = part == TL_STATED_TYPE ? stated.type : NULL;
        const size_t column = stated.of[word != NULL ? TL_STATED_DATE : part];

        if (column < s->cells.columns)
            told->field[told->fields++] = (struct tl_suggest_field){names[part], column, word};
    }
}

static bool has_column(const struct tl_suggest_told *told, size_t column)
{
    for (size_t i = 0; i < told->fields; i++)
        if (told->field[i].column == column)
            return true;
    return false;
}

/* The reader of facts finds a date in the itemization too, but compares only a field's cells. */
static void add_fact(const struct tl_suggest *s, struct tl_suggest_told *told,
                     const struct tl_intake_columns *facts, enum tl_intake_field field)
{
    const bool itemized = has_column(told, facts->of[field]);
    const size_t before = told->fields;

    for (size_t c = facts->of[field]; c < s->cells.columns; c++)
        if (tl_intake_column_field(facts, c) == field)
            told->field[told->fields++] =
                (struct tl_suggest_field){tl_intake_field_name(field), c, NULL};
    if (itemized && told->fields == before + 1u)
        told->fields = before;
}

static void add_facts(struct tl_suggest *s, struct tl_suggest_told *told)
{
    const struct tl_intake_columns facts = tl_suggest_facts(s);
    const struct tl_cells_column *issued = tl_suggest_column(s, TL_LIST_ISSUED_ON);

    /* A fact may be missing, but a row without its date is rejected. */
    if (issued != NULL && issued->values.filled < s->cells.count && s->of[TL_LIST_DUE_ON] >= 0 &&
        tl_intake_column_field(&facts, (size_t)s->of[TL_LIST_ISSUED_ON]) < TL_INTAKE_FIELDS)
        s->of[TL_LIST_ISSUED_ON] = s->of[TL_LIST_DUE_ON];
    for (enum tl_intake_field field = 0; field < TL_INTAKE_FIELDS; field++)
        add_fact(s, told, &facts, field);
}

static void add_street(const struct tl_suggest *s, struct tl_suggest_told *told)
{
    for (size_t i = 0; i < s->cells.columns && s->of[TL_LIST_STREET] >= 0; i++) {
        const struct tl_bytes heading = tl_bytes_str(s->cells.heading[i]);

        if (tl_suggest_unused(s, i) &&
            (tl_role_by_name(TL_LIST_STREET_2, heading) >= 60 ||
             (tl_name_has_word(heading, "apt|apartment|suite") &&
              tl_name_only_words(heading, "apt|apartment|suite|unit|no|number")))) {
            told->field[told->fields++] = (struct tl_suggest_field){"street2", i, NULL};
            return;
        }
    }
}

void tl_suggest_fields(struct tl_suggest *suggest, struct tl_suggest_told *told)
{
    told->fields = 0;
    if (suggest->bank)
        return;
    add_itemization(suggest, told);
    add_facts(suggest, told);
    add_street(suggest, told);
}
