/* Makes a form's fields from an operation's parameters, and runs the operation with what was typed.
 */
#include "fields.h"
#include "picker.h"
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "keys/run.h"

#include "tl/check.h"

/* ---- fields ---- */

static enum tl_input_look look_of(const struct tl_form_field *field, const struct tl_param *param)
{
    switch (param->kind) {
    case TL_PARAM_AMOUNT:
        return TL_INPUT_AMOUNT;
    case TL_PARAM_DAY:
        return TL_INPUT_DAY;
    case TL_PARAM_NUMBER:
        return TL_INPUT_SHORT;
    case TL_PARAM_LINES:
        return TL_INPUT_LINES;
    case TL_PARAM_FLAG:
        return field->choices != NULL ? TL_INPUT_RADIO : TL_INPUT_TICK;
    case TL_PARAM_WORD:
        return field->choices != NULL ? TL_INPUT_RADIO : TL_INPUT_SELECT;
    case TL_PARAM_TEXT:
    case TL_PARAM_MOMENT:
    case TL_PARAM_LIST:
    case TL_PARAM_OBJECT:
    case TL_PARAM_MAP:
        break;
    }
    return TL_INPUT_TEXT;
}

static void add(struct tl_form_fields *room, struct tl_form_field field,
                const struct tl_param *param)
{
    TL_CHECK(room->count < TL_FORM_FIELDS_MAX);
    /* A field of the page's own, such as the scope, says how it looks. */
    TL_CHECK(param != NULL || field.look != TL_INPUT_AUTO);
    field.parameter = param;
    if (param != NULL) {
        field.required = field.required || param->required;
        field.look = field.look != TL_INPUT_AUTO ? field.look : look_of(&field, param);
        for (const char *const *at = field.choices; at != NULL && *at != NULL; at += 2)
            TL_CHECK(param->kind != TL_PARAM_WORD || **at == '\0' ||
                     tl_param_find(param, *at, &(uint8_t){0}));
    }
    room->at[room->count++] = field;
    room->at[room->count] = (struct tl_form_field){.name = NULL};
}

static const char *put(char *out, size_t cap, struct tl_json *take)
{
    tl_shorten(out, cap, "%s", tl_json_chars(take));
    tl_json_free(take);
    return out;
}

static void add_unworded(struct tl_form_fields *room, const struct tl_param *param)
{
    struct tl_form_field field = {.name = param->name, .rare = !param->required};

    TL_CHECK(room->count < TL_FORM_FIELDS_MAX);
    field.label = put(room->label[room->count], sizeof room->label[0],
                      tl_say_label(param->kind == TL_PARAM_AMOUNT ? "amount" : param->name));
    field.note = put(room->note[room->count], sizeof room->note[0], tl_say_sentence(param->about));
    add(room, field, param);
}

static const struct tl_form_field *field_of(const struct tl_form_field *fields, const char *param)
{
    for (; param != NULL && fields->name != NULL; fields++)
        if (fields->parameter != NULL && strcmp(fields->parameter->name, param) == 0)
            return fields;
    return NULL;
}

const struct tl_form_field *tl_form_fields(struct tl_form_fields *room,
                                           const struct tl_operation *operation,
                                           const struct tl_form_field *wording, const char *without)
{
    static const struct tl_form_field sure = {"sure", "I have checked it: record it",
                                              .look = TL_INPUT_TICK, .asked_by = " sure "};

    room->count = 0;
    room->at[0] = (struct tl_form_field){.name = NULL};
    for (const struct tl_form_field *f = wording; f != NULL && f->name != NULL; f++)
        add(room, *f, tl_param_named(operation->params, f->param != NULL ? f->param : f->name));
    for (const struct tl_param *param = operation->params; param->name != NULL; param++)
        if (field_of(room->at, param->name) == NULL && !tl_param_is_among(param, without) &&
            !tl_param_is_among(param, "ref not_personal again"))
            add_unworded(room, param);
    add(room, sure, NULL);
    return room->at;
}

/* ---- running ---- */

/* An operation's text is one line. */
static enum tl_status read_field(const struct tl_param *param, const char *value,
                                 struct tl_json *args, struct tl_why *why)
{
    char *text = tl_mem_copy(value, strlen(value));
    struct tl_json *read = NULL;
    enum tl_status status;

    for (char *at = text; param->kind == TL_PARAM_TEXT && *at != '\0'; at++)
        if (*at == '\n' || *at == '\t')
            *at = ' ';
    status = tl_param_from_typed(param, text, &read, why);
    tl_json_set(args, param->name, read);
    tl_mem_free(text);
    return status;
}

static enum tl_status read_name(struct tl_page *page, const struct tl_form_field *field,
                                struct tl_json *args, struct tl_why *why)
{
    struct tl_json *meant = NULL;
    enum tl_status status =
        tl_picker_read(page, field->look == TL_INPUT_PARTY ? TL_PICK_PARTY : TL_PICK_CUSTOMER,
                       tl_page_value(page, field->name), &meant, why);

    if (status == TL_OK)
        status = read_field(field->parameter, tl_json_chars(meant), args, why);
    else
        why->field = field->parameter->name;
    tl_json_free(meant);
    return status;
}

static enum tl_status read_fields(struct tl_page *page, const struct tl_form_field *fields,
                                  struct tl_json *args, struct tl_why *why)
{
    enum tl_status status = tl_form_check(page, fields, why);

    for (const struct tl_form_field *f = fields; status == TL_OK && f->name != NULL; f++) {
        const char *typed = tl_page_value(page, f->name);
        struct tl_upload file;

        if (f->parameter == NULL)
            continue;
        if (f->parameter->is_file && tl_page_upload(page, f->name, &file))
            tl_json_set(args, f->parameter->name, tl_json_base64(file.bytes));
        else if (typed != NULL && (f->look == TL_INPUT_CUSTOMER || f->look == TL_INPUT_PARTY))
            status = read_name(page, f, args, why);
        else if (typed != NULL)
            status = read_field(f->parameter, typed, args, why);
    }
    return status;
}

static enum tl_status check(const struct tl_form_field *fields, const struct tl_arguments *in,
                            struct tl_why *why)
{
    const enum tl_status status = tl_operation_check(in, why);
    const struct tl_form_field *field = status != TL_OK ? field_of(fields, why->field) : NULL;
    TL_EMPTY_TEXT(label);

    if (field != NULL) {
        tl_text_set(&label, "“%s”", field->label);
        tl_operation_relabel(why, label);
    }
    return status;
}

enum tl_status tl_form_run(struct tl_page *page, const struct tl_form_field *fields,
                           const struct tl_operation *operation, struct tl_json *args,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_arguments in = {
        .operation = operation,
        .args = args,
        .ref = tl_page_ref(page),
        .typed = true,
        .candidates = tl_json_array(),
        .follow_ups = page->seat != NULL && tl_page_is_large(page) ? tl_json_array() : NULL,
        .doubts = tl_page_value(page, "sure") != NULL ? TL_DOUBTS_CONFIRMED : TL_DOUBTS_ASK};
    enum tl_status status = read_fields(page, fields, args, why);

    if (status == TL_OK)
        status = check(fields, &in, why);
    if (status == TL_OK)
        status = tl_serve_run(page->ws, &in, sink, NULL, why);
    tl_json_set(page->data, TL_FORM_CANDIDATES, in.candidates);
    TL_EACH_ITEM (follow_up, in.follow_ups)
        tl_chores_add(
            page->visit->web->chores,
            (struct tl_errand){tl_operation_follow_up, page->seat, tl_json_keep(follow_up)});
    tl_json_free(in.follow_ups);
    if (status == TL_ERR_PARTIAL && why->text[0] == '\0')
        return TL_OK;
    if (status == TL_ERR_REFUSED && why->text[0] == '\0')
        (void)tl_why_set(why, status, "this had no effect, for the reason below");
    if (field_of(fields, why->field) != NULL)
        why->field = field_of(fields, why->field)->name;
    return status;
}
