/* Builds an entry from a request's text or JSON. */
#include "request.h"

#include "checked.h"
#include "write.h"

#include "base/draft.h"
#include "base/mem.h"
#include "client/rules_needed.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/basics.h"

#define OFFSET_MIN_MAX (15 * 60)

enum tl_status tl_when_moment(const struct tl_when *when, struct tl_moment *moment,
                              struct tl_why *why)
{
    int64_t local_s;

    *moment = (struct tl_moment){.time_s = when->time_s, .date = TL_DATE_NONE};
    if (when->date.given && (when->date.days < TL_DATE_MIN || when->date.days > TL_DATE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "date", "the date is out of range");
    if (!when->has_offset && when->offset_min == 0)
        return TL_OK;
    if (!when->has_offset || when->time_s <= 0 || when->time_s / TL_DAY_S > TL_DATE_MAX ||
        when->offset_min > OFFSET_MIN_MAX || when->offset_min < -OFFSET_MIN_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "when",
                            "the time or its offset from UTC is missing or out of range");
    local_s = when->time_s + (int64_t)when->offset_min * 60;
    moment->offset_min = when->offset_min;
    moment->date = (int32_t)((local_s + TL_DAY_S) / TL_DAY_S - 1);
    return TL_OK;
}

void tl_when_set_moment(struct tl_when *when, const struct tl_moment *moment)
{
    when->time_s = moment->time_s;
    when->has_offset = moment->date != TL_DATE_NONE;
    when->offset_min = moment->offset_min;
}

/* ---- the body ---- */

static enum tl_status set_field(struct tl_entry_text *text, const char *name, const char *value,
                                struct tl_why *why)
{
    const struct tl_record *record = text->type->body;
    enum tl_status status = tl_entry_text_set(text, tl_bytes_str(name), tl_bytes_str(value), why);

    if (status == TL_OK)
        return TL_OK;
    why->field = "fields";
    for (size_t i = 0; tl_record_field(record, tl_bytes_str(name)) == NULL && i < record->count;
         i++) {
        tl_shorten_more(why->text, sizeof why->text, "%s%s", i == 0 ? "; its fields: " : ", ",
                        record->fields[i].name);
    }
    return status;
}

enum tl_status tl_post_set_fields(struct tl_entry_text *text, const struct tl_named_value *fields,
                                  size_t count, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < count; i++)
        status = fields[i].name != NULL && fields[i].value != NULL
                     ? set_field(text, fields[i].name, fields[i].value, why)
                     : tl_why_field(why, TL_ERR_USAGE, "fields", "a field has no name or no value");
    return status;
}

struct request_builder {
    struct tl_entry_text text;
    struct tl_json *made; /* texts made of numbers and lists, which the entry borrows */
    struct tl_why *why;
    enum tl_status status;
    struct tl_case_level level;
    uint8_t bytes[TL_ENTRY_BYTES_MAX];
};

static const char *keep(struct request_builder *b, const char *text)
{
    struct tl_json *kept = tl_json_str(text);

    tl_json_add(b->made, kept);
    return tl_json_chars(kept);
}

#define NUMBER_TEXT 24u

/* NULL: not text, a whole number or a boolean. */
static const char *scalar_text(char room[NUMBER_TEXT], const struct tl_json *value)
{
    int64_t whole;
    bool truth;

    if (tl_json_truth(value, &truth))
        return truth ? "true" : "false";
    if (!tl_json_number(value, &whole))
        return tl_json_chars(value);
    TL_FORMAT_INTO(room, NUMBER_TEXT, "%" PRId64, whole);
    return room;
}

/* NULL: an element lacks a field, has an unknown one, or has a separator in a value. */
static const char *list_text(struct request_builder *b, const struct tl_record *element,
                             const struct tl_json *list)
{
    struct tl_draft text = {0};
    bool whole = true;
    const char *kept;

    for (size_t i = 0; whole && i < tl_json_count(list); i++) {
        size_t members = 0;

        if (tl_json_is_object(tl_json_at(list, i)))
            TL_EACH_MEMBER (member, tl_json_at(list, i))
                ++members;
        whole = members == element->count;
        if (i > 0)
            tl_draft_print(&text, ";");
        for (size_t k = 0; whole && k < element->count; k++) {
            char room[NUMBER_TEXT];
            const char *value =
                scalar_text(room, tl_json_get(tl_json_at(list, i), element->fields[k].name));

            whole = value != NULL && strpbrk(value, ",;") == NULL;
            if (whole)
                tl_draft_print(&text, "%s%s", k > 0 ? "," : "", value);
        }
    }
    kept = whole ? keep(b, text.len > 0 ? text.text : "") : NULL;
    tl_mem_free(text.text);
    return kept;
}

static enum tl_status set_body(struct request_builder *b, const struct tl_post_request *request)
{
    if (request->body == NULL)
        return tl_post_set_fields(&b->text, request->fields, request->field_count, b->why);
    if (request->field_count > 0)
        return tl_why_field(b->why, TL_ERR_USAGE, "fields", "give fields or a body, not both");
    if (!tl_json_is_object(request->body))
        return tl_why_field(b->why, TL_ERR_USAGE, "body", "\"body\" must be a JSON object");
    TL_EACH_MEMBER (member, request->body) {
        const struct tl_field *field =
            tl_record_field(b->text.type->body, tl_bytes_str(member.key));
        char room[NUMBER_TEXT];
        const char *text = scalar_text(room, member.value);

        if (b->status != TL_OK || (field != NULL && tl_json_is_null(member.value)))
            continue;
        if (text == room)
            text = keep(b, room);
        if (tl_json_is_array(member.value) && field != NULL && field->kind == TL_FIELD_LIST)
            text = list_text(b, field->aux, member.value);
        b->status = text != NULL
                        ? set_field(&b->text, member.key, text, b->why)
                        : tl_why_field(b->why, TL_ERR_USAGE, "body",
                                       "field \"%s\" must be text, a whole number, or a list "
                                       "whose elements have exactly their fields",
                                       member.key);
    }
    return b->status;
}

/* ---- the head ---- */

static enum tl_status set_case(struct tl_workspace *ws, struct request_builder *b,
                               const struct tl_case_name *name, struct tl_why *why)
{
    struct tl_entry_text *text = &b->text;

    if (name->name != NULL)
        return tl_workspace_case_of_many(ws, name, &b->level, &text->entry.case_id, why);
    if (text->type->about_case)
        return tl_why_field(why, TL_ERR_USAGE, "case_name", "%s is about a case, and none is named",
                            text->type->name);
    if (name->map != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "a mapping has no effect: %s is not about a case",
                          text->type->name);
    return TL_OK;
}

static enum tl_status set_when(struct tl_entry *entry, const struct tl_when *when,
                               struct tl_why *why)
{
    struct tl_moment moment;
    enum tl_status status = tl_when_moment(when, &moment, why);

    if (status != TL_OK)
        return status;
    if (!when->date.given && moment.date == TL_DATE_NONE)
        return tl_why_field(why, TL_ERR_USAGE, "date", "an entry needs a date like 2012-05-30");
    entry->value_date = when->date.given ? when->date.days : TL_DATE_NONE;
    return tl_moment_set(entry, &moment, why);
}

static enum tl_status build(struct tl_workspace *ws, struct request_builder *b,
                            const struct tl_post_request *request, struct tl_why *why)
{
    enum tl_status status =
        tl_entry_text_init(&b->text, request->type != NULL ? request->type : "", why);

    if (status != TL_OK) {
        why->field = "type";
        return status;
    }
    if (request->ref != NULL)
        b->text.entry.ext_ref = tl_bytes_str(request->ref);
    status = set_case(ws, b, &request->case_name, why);
    if (status == TL_OK)
        status = set_when(&b->text.entry, &request->when, why);
    return status == TL_OK ? set_body(b, request) : status;
}

/* ---- a batch ---- */

static enum tl_status encode(struct tl_workspace *ws, struct request_builder *b,
                             struct tl_write *write)
{
    struct tl_buf bytes = tl_buf(b->bytes, sizeof b->bytes);
    enum tl_status status;

    b->made = tl_json_array();
    b->why = &write->why;
    b->status = TL_OK;
    status = build(ws, b, write->request, b->why);
    if (status == TL_OK)
        status = tl_post_encode_offline(
            &(struct tl_typed_entry){.entry = b->text.entry,
                                     .body = &b->text.body,
                                     .given = b->text.given,
                                     .not_personal = write->request->not_personal},
            &bytes, b->why);
    tl_json_free(b->made);
    write->memory = tl_mem_copy((const char *)b->bytes, bytes.len);
    write->entry = tl_bytes(write->memory, bytes.len);
    return tl_why_wrap(b->why, status, "cannot make the entry");
}

/* Bringing the records up to date has connected already, and has had the members' names renewed. */
static void check_online(struct tl_workspace *ws, struct tl_write *const *writes, size_t count,
                         bool connected)
{
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count; i++) {
        struct tl_write *write = writes[i];

        if (write->status != TL_OK)
            continue;
        if (!connected)
            status = tl_workspace_connect(ws, &why);
        connected = true;
        write->why = why;
        write->status = status != TL_OK
                            ? status
                            : tl_why_wrap(&write->why,
                                          tl_rules_admit(ws->client, write->entry,
                                                         TL_ENTRY_OF_OFFICE, &write->why),
                                          "cannot submit the entry");
    }
}

void tl_writes_encode(struct tl_workspace *ws, struct tl_write *const *writes, size_t count)
{
    struct request_builder *b = tl_mem_new(1, sizeof *b);

    for (size_t i = 0; i < count; i++)
        if (writes[i]->request != NULL)
            writes[i]->status = encode(ws, b, writes[i]);
    check_online(ws, writes, count, b->level.tried && ws->client != NULL);
    tl_mem_free(b);
}
