/* Making a row's entries. */

#include "base/address.h"
#include "base/date_read.h"
#include "base/moment.h"
#include "base/words.h"
#include "base/zone_names.h"
#include "column_role.h"
#include "opening_mark.h"
#include "private.h"

/* Dates a mapping does not set are "none", not 1970. */
static void body_init(void *body, const struct tl_record *record)
{
    (void)memset(body, 0, record->size);
    for (size_t i = 0; i < record->count; i++)
        if (record->fields[i].kind == TL_FIELD_I32)
            *(int32_t *)(void *)((uint8_t *)body + record->fields[i].offset) = TL_DATE_NONE;
}

static enum tl_status too_late(struct work *w, const struct tl_map_value *value, int32_t date)
{
    char reason[96];

    TL_FORMAT(reason, "after %s, the last date that this import accepts", TL_DATE(w->map->latest));
    return tl_map_refuse(w, value, TL_ERR_RANGE, reason, tl_bytes_str(TL_DATE(date)));
}

/* When it happened, to the minute; an empty text says nothing. */
static enum tl_status time_of(struct work *w, struct tl_entry *entry)
{
    const struct tl_map *map = w->map;
    struct tl_bytes text = TL_BYTES_NONE;
    struct tl_bytes zone = TL_BYTES_NONE;
    struct tl_clock_time time;
    struct tl_moment moment;
    int16_t place = 0;
    enum tl_status status = tl_map_text(w, &map->time, &text);

    if (status != TL_OK || text.len == 0)
        return status;
    status = tl_time_read(text, map->time.date, &time);
    if (status != TL_OK)
        return tl_map_refuse(w, &map->time, status, "not a time of this format", text);
    if (!time.has_offset)
        status = tl_map_text(w, &map->zone, &zone);
    if (status == TL_OK && !time.has_offset && !tl_zone_read(zone, &place))
        status = tl_map_refuse(w, &map->zone, TL_ERR_ENCODING,
                               "not a time zone like America/Chicago or -05:00", zone);
    if (status == TL_OK && !tl_moment_local(&moment, entry->value_date, &time, place))
        status = tl_map_refuse(w, &map->time, TL_ERR_RANGE,
                               "the clocks skip this hour when daylight saving time begins", text);
    if (status == TL_OK) {
        entry->event_time_s = moment.time_s;
        entry->tz_offset_min = moment.offset_min;
    }
    return status;
}

/* ---- debts that are taken over ---- */

static const struct tl_map_value *value_of(const struct tl_map_entry *plan, const char *field)
{
    for (uint32_t i = 0; i < plan->fields; i++)
        if (strcmp(plan->field[i].field->name, field) == 0)
            return &plan->field[i].value;
    return NULL;
}

static bool is_mapped(const struct tl_map_entry *plan, const char *field)
{
    return value_of(plan, field) != NULL;
}

/* A list has what was charged and what is open of it, or what was paid: the third follows. */
static enum tl_status past_amounts(struct work *w, const struct tl_map_entry *plan,
                                   struct tl_body_taken_over *past)
{
    const char *amount = is_mapped(plan, "owed_minor") ? "owed_minor" : "paid_minor";

    if (!is_mapped(plan, "owed_minor"))
        past->owed_minor = w->principal_minor - past->paid_minor;
    else if (!is_mapped(plan, "paid_minor"))
        past->paid_minor = w->principal_minor - past->owed_minor;
    if (past->owed_minor == 0) { /* who had it, and what was written off, is over */
        past->agency = TL_BYTES_NONE;
        past->charged_off_on = TL_DATE_NONE;
    }
    if (past->owed_minor >= 0 && past->paid_minor >= 0 &&
        past->owed_minor + past->paid_minor == w->principal_minor)
        return TL_OK;
    return tl_map_refuse(w, value_of(plan, amount), TL_ERR_RANGE,
                         "the paid and open amounts do not add up to the amount charged",
                         tl_bytes_str(amount));
}

/* The contract would deny the past, and go on as if there were none: better the row is kept. */
static enum tl_status past_days(struct work *w, const struct tl_map_entry *plan,
                                const struct tl_body_taken_over *past)
{
    for (uint32_t i = 0; i < plan->fields; i++) {
        const struct tl_field *field = plan->field[i].field;
        int32_t day = TL_DATE_NONE;

        if (field->kind == TL_FIELD_I32)
            (void)memcpy(&day, (const uint8_t *)past + field->offset, sizeof day);
        if (day == TL_DATE_NONE || strcmp(field->name, "demand_until_on") == 0 ||
            (day >= w->opened_on && day <= w->map->take_over_on))
            continue;
        return tl_map_refuse(w, &plan->field[i].value, TL_ERR_RANGE,
                             "a date before the agreement or after the take-over date",
                             tl_bytes_str(field->name));
    }
    return TL_OK;
}

/* They are said on the day they are taken over; the row's day is that of the agreement. */
static enum tl_status take_over(struct work *w, const struct tl_map_entry *plan,
                                struct tl_entry *entry, union tl_body *body)
{
    enum tl_status status;

    if (entry->type == TL_ENTRY_AGREEMENT) {
        w->principal_minor = body->agreement.principal_minor;
        if (body->agreement.opened_on == TL_DATE_NONE)
            body->agreement.opened_on = entry->value_date;
        w->opened_on = body->agreement.opened_on;
    }
    entry->value_date = w->map->take_over_on;
    if (entry->type != TL_ENTRY_TAKEN_OVER)
        return TL_OK;
    if (body->taken_over.commenced_on == TL_DATE_NONE)
        body->taken_over.commenced_on = w->opening.commenced_on;
    if (w->result->columns != NULL) { /* how amounts and days are written is not known yet */
        body->taken_over.owed_minor = body->taken_over.paid_minor = 0;
        return TL_OK;
    }
    status = past_amounts(w, plan, &body->taken_over);
    return status == TL_OK ? past_days(w, plan, &body->taken_over) : status;
}

static enum tl_status ref_of(struct work *w, const struct tl_map_value *value, struct tl_bytes *ref)
{
    struct tl_map_result *result = w->result;
    struct tl_bytes clear = TL_BYTES_NONE;
    struct tl_bytes hidden;
    struct tl_bytes other;
    enum tl_status status = tl_map_text(w, value, &clear);

    if (status != TL_OK)
        return status;
    hidden = w->constant ? clear : tl_number_hide(clear, result->number, &result->text);
    *ref = w->map->hide_number ? hidden : clear;
    other = w->map->hide_number ? clear : hidden;
    if (value->hashed && clear.len > 0) {
        other = *ref;
        *ref = tl_map_hashed(&result->text, w->salt, clear);
    } else if (w->map->case_find.len > 0 && tl_bytes_eq(other, *ref)) {
        other = tl_map_hashed(&result->text, w->salt, clear); /* as a newer mapping has it */
    }
    result->other_ref[result->count] =
        other.len <= TL_EXT_REF_MAX && !tl_bytes_eq(other, *ref) ? other : TL_BYTES_NONE;
    if (ref->len == 0 || ref->len > TL_EXT_REF_MAX)
        return tl_map_refuse(w, value, TL_ERR_RANGE, "reference is empty or too long", *ref);
    return value->hashed ? TL_OK : tl_map_lint(w, value, *ref);
}

static enum tl_status add_city(struct work *w, struct tl_body_agreement *debt)
{
    enum tl_status status = TL_OK;

    if (!w->map->cities || !tl_bytes_eq(debt->jurisdiction, tl_bytes_str("US-NY")))
        return TL_OK;
    for (uint32_t i = 0; i < w->map->vaults && status == TL_OK; i++) {
        const struct tl_map_vault *field = &w->map->vault[i];
        struct tl_bytes code = TL_BYTES_NONE;

        if (!tl_bytes_eq(field->name, tl_bytes_str("zip")) &&
            !tl_bytes_eq(field->name, tl_bytes_str("postcode")))
            continue;
        status = tl_map_text(w, &field->value, &code);
        if (status == TL_OK && code.len > 0 && tl_address_code(code).new_york_city)
            debt->jurisdiction = tl_bytes_str("US-NY-NY");
    }
    return status;
}

static bool takes_over(const struct work *w)
{
    return w->map->takes_over || w->opening.commenced_on != TL_DATE_NONE;
}

/* A value that cannot be read refuses the row when the vault's fields are kept. */
static void apply_facts(struct work *w, const struct tl_entry *entry,
                        struct tl_body_agreement *debt)
{
    const struct tl_map *map = w->map;
    const int32_t stated_on = debt->opened_on;
    struct tl_stated_facts row = tl_stated_facts_none();

    if (w->result->columns != NULL || !tl_intake_applies(debt->debt_class, debt->jurisdiction))
        return;
    for (const struct tl_map_vault *field = map->vault; field < map->vault + map->vaults; field++) {
        struct tl_bytes text = TL_BYTES_NONE;

        if (tl_intake_field_named(field->name) <= TL_INTAKE_LAST_PAID &&
            tl_map_text(w, &field->value, &text) == TL_OK)
            tl_stated_facts_take(&row, field->name, text, map->take_over_on);
    }
    if (stated_on == TL_DATE_NONE)
        debt->opened_on = entry->value_date;
    w->opening =
        tl_intake_open(debt, &row, map->usual_kind,
                       map->takes_over || w->may_take_over ? map->take_over_on : TL_DATE_NONE);
    if (!w->opening.moved)
        debt->opened_on = stated_on;
}

static enum tl_map_by_facts by_facts(const struct work *w, uint16_t type)
{
    if (type == TL_ENTRY_TAKEN_OVER && !w->map->takes_over)
        return TL_MAP_ADDED;
    return w->opening.amended && (type == TL_ENTRY_AGREEMENT || type == TL_ENTRY_TAKEN_OVER)
               ? TL_MAP_AMENDED
               : TL_MAP_AS_MAPPED;
}

static enum tl_status entry_make(struct work *w, const struct tl_map_entry *plan)
{
    union tl_body body;
    struct tl_map_result *result = w->result;
    struct tl_map_made *made = &result->made[result->count];
    struct tl_entry entry = {.type = plan->type->code};
    size_t start;
    enum tl_status status;

    body_init(&body, plan->type->body);
    w->odd_amount = NULL;
    if (plan->type->about_case)
        entry.case_id = w->case_id;
    status = tl_map_day(w, &plan->date, &entry.value_date);
    if (status == TL_OK && entry.value_date > w->map->latest)
        status = too_late(w, &plan->date, entry.value_date);
    if (status == TL_OK)
        status = time_of(w, &entry);
    if (status == TL_OK)
        status = ref_of(w, &plan->ref, &entry.ext_ref);
    for (uint32_t i = 0; i < plan->fields && status == TL_OK; i++)
        status = tl_map_set_field(w, &plan->field[i], (uint8_t *)&body);
    if (status == TL_OK && entry.type == TL_ENTRY_AGREEMENT)
        status = add_city(w, &body.agreement);
    if (status == TL_OK && entry.type == TL_ENTRY_AGREEMENT)
        apply_facts(w, &entry, &body.agreement);
    if (status == TL_OK && takes_over(w))
        status = take_over(w, plan, &entry, &body);
    if (status != TL_OK)
        return status;
    start = result->text.len;
    if (!tl_entry_encode(&result->text, &entry, &body))
        return tl_map_refuse(w, NULL, TL_ERR_LIMIT, "entry is too long", TL_BYTES_NONE);
    *made = (struct tl_map_made){plan->type,
                                 entry.case_id,
                                 entry.value_date,
                                 entry.ext_ref,
                                 tl_bytes(result->text.ptr + start, result->text.len - start),
                                 by_facts(w, entry.type)};
    /* What the ledger would refuse is refused here, with the row's number. */
    if (tl_entry_decode(&entry, &body, NULL, made->bytes) != TL_OK)
        return tl_map_refuse(w, w->odd_amount, TL_ERR_RANGE,
                             w->odd_amount != NULL ? "the amount is below zero or too large for"
                                                   : "an amount, date or text is out of range for",
                             tl_bytes_str(plan->type->name));
    if (entry.type == TL_ENTRY_AGREEMENT && tl_map_agreement(result) == NULL)
        result->agreement = body.agreement;
    result->count++;
    return TL_OK;
}

static const struct tl_map_event *event_find(const struct tl_map *map, struct tl_bytes name)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        if (tl_bytes_eq(map->events[i].name, name))
            return &map->events[i];
    for (uint32_t i = 0; i < map->event_count; i++)
        if (tl_word_same(map->events[i].name, name))
            return &map->events[i];
    return NULL;
}

/* A mapping that says nothing of a debt's past: all of it is owed, and no step was taken. */
static enum tl_status past_make(struct work *w, const struct tl_map_event *event,
                                const struct tl_map_entry *agreement)
{
    struct tl_map_entry plan = *agreement;

    for (uint32_t i = 0; i < event->entries; i++)
        if (event->entry[i].type->code == TL_ENTRY_TAKEN_OVER)
            return TL_OK;
    if (w->result->count == TL_MAP_MADE_MAX)
        return tl_map_refuse(w, NULL, TL_ERR_LIMIT, "the row makes too many entries",
                             TL_BYTES_NONE);
    plan.type = tl_type_find(TL_ENTRY_TAKEN_OVER);
    plan.fields = 0;
    return entry_make(w, &plan);
}

static struct tl_bytes heading_of(const struct tl_map_value *value)
{
    return value != NULL && value->parts > 0 ? value->part[0].name : TL_BYTES_NONE;
}

/* The file says what was paid, or has the balance in a column of its own. */
static bool has_second_amount(const struct tl_map_event *event, struct tl_bytes first)
{
    for (uint32_t i = 0; i < event->entries; i++) {
        const struct tl_map_entry *past = &event->entry[i];

        if (past->type->code == TL_ENTRY_TAKEN_OVER)
            return heading_of(value_of(past, "paid_minor")).len > 0 ||
                   (is_mapped(past, "owed_minor") &&
                    !tl_bytes_eq(heading_of(value_of(past, "owed_minor")), first));
    }
    return false;
}

/* "Amount" alone may be either.  In a file of events, though, payments have rows of their own. */
static bool may_be_balance(const struct tl_map *map, const struct tl_map_event *event,
                           const struct tl_map_entry *agreement)
{
    const struct tl_bytes name = heading_of(value_of(agreement, "principal_minor"));

    if (name.len == 0 || tl_name_has_word(name, "original|orig|opening|initial|starting"))
        return false;
    return tl_name_has_word(name, "balance|bal|open|outstanding|remaining|owed|owing|due|unpaid") ||
           (heading_of(&map->event).len == 0 && !has_second_amount(event, name));
}

/* A mapping without vault fields may be used with a key that cannot store any. */
static void mark_opening(struct work *w)
{
    struct tl_map_result *result = w->result;

    if (w->map->vaults == 0 || result->texts + w->map->vaults >= TL_MAP_TEXTS_MAX)
        return;
    for (uint32_t i = 0; i < w->map->vaults; i++)
        if (tl_bytes_eq(w->map->vault[i].name, tl_bytes_str(TL_FIELD_OPENING)))
            return;
    result->text_of[result->texts++] =
        (struct tl_vault_text){tl_bytes_str(TL_FIELD_OPENING), tl_bytes_str(TL_OPENING_UNKNOWN)};
}

static enum tl_status event_make(struct work *w, const struct tl_map_event *event)
{
    enum tl_status status = TL_OK;

    /* In a history, entries with earlier dates would follow the take-over. */
    w->may_take_over = w->map->event_count == 1 && event->entries == 1 && !w->map->close_days;
    for (uint32_t i = 0; i < event->entries && status == TL_OK; i++) {
        bool wanted = true;

        for (uint32_t c = 0; c < event->entry[i].whens && wanted && status == TL_OK; c++) {
            status = tl_map_when_holds(w, &event->entry[i].when[c], &wanted);
            w->result->unmet = wanted ? w->result->unmet : &event->entry[i].when[c];
        }
        if (wanted && status == TL_OK)
            status = entry_make(w, &event->entry[i]);
        if (!wanted || status != TL_OK || event->entry[i].type->code != TL_ENTRY_AGREEMENT)
            continue;
        if (w->opening.moved || may_be_balance(w->map, event, &event->entry[i]))
            mark_opening(w);
        if (takes_over(w))
            status = past_make(w, event, &event->entry[i]);
    }
    return status;
}

static enum tl_status refuse_case(struct work *w, uint32_t numbers, struct tl_bytes text)
{
    return tl_map_refuse(w, &w->map->case_from, TL_ERR_ENCODING,
                         numbers > 1 ? "there are several cases in" : "there is no case in", text);
}

enum tl_status tl_map_row(const struct tl_map *map, const struct tl_csv_row *row,
                          struct tl_map_result *result)
{
    struct work w = {
        .map = map, .row = row, .result = result, .opening.commenced_on = TL_DATE_NONE};
    const struct tl_map_event *event;
    struct tl_bytes text = TL_BYTES_NONE;
    uint32_t numbers = 1;
    struct tl_bytes whole;
    struct tl_map_case found;
    bool no_case;
    enum tl_status status;

    result->count = 0;
    result->texts = 0;
    result->skipped = false;
    result->damaged = false;
    result->unmet = NULL;
    result->currency = NULL;
    result->decimals = 0;
    result->column = "";
    result->text.len = 0;
    result->text.full = false;
    if (row->count > map->column_count ||
        row->count < (map->header ? map->columns_used : map->column_count))
        return tl_why_set(&result->why, TL_ERR_ENCODING, "row has %zu fields instead of %zu",
                          row->count, map->column_count);
    status = tl_map_text(&w, &map->case_from, &text);
    whole = text;
    if (status == TL_OK && map->case_find.len > 0)
        numbers = tl_case_find(text, map->case_find, &result->text, &text);
    no_case = text.len == 0 || numbers != 1;
    if (status != TL_OK)
        return status;
    found = tl_map_case_of(map, text, !no_case && result->columns == NULL);
    w.case_id = found.id;
    w.salt = found.salt;
    result->case_id = w.case_id;
    result->number = found.creditor_len > 0
                         ? tl_bytes(text.ptr + found.creditor_len, text.len - found.creditor_len)
                         : text;
    status = tl_map_text(&w, &map->event, &text);
    if (status != TL_OK)
        return status;
    event = event_find(map, text);
    if (event == NULL)
        return tl_map_refuse(&w, &map->event, TL_ERR_ENCODING, "the mapping has no event for",
                             text);
    result->skipped = event->skip;
    result->event = event->name;
    status = event_make(&w, event);
    /* A row that makes nothing needs none. */
    if (status == TL_OK && no_case && result->count > 0)
        status = refuse_case(&w, numbers, whole);
    if (status == TL_OK && found.refusal != NULL && result->count > 0)
        status = tl_map_refuse(&w, &map->case_from, TL_ERR_ENCODING, found.refusal, result->number);
    for (uint32_t i = 0; i < map->vaults && status == TL_OK && result->count > 0; i++)
        status = tl_map_keep_text(&w, &map->vault[i].value, map->vault[i].name);
    if (status != TL_OK)
        result->count = 0;
    else if (result->count == 0)
        result->skipped = true;
    return status;
}

const struct tl_body_agreement *tl_map_agreement(const struct tl_map_result *result)
{
    for (uint32_t i = 0; i < result->count; i++)
        if (result->made[i].type->code == TL_ENTRY_AGREEMENT)
            return &result->agreement;
    return NULL;
}
