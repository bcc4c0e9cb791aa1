/* One dispute: the bureau opens it, adds to it and passes the answer on, and the furnisher answers.
 */
#include "private.h"

#include "base/currency.h"
#include "base/decimal.h"

#include "tl/bureau_disputes.h"

#define CORRECTION "new_" /* before the name of a field that can be corrected */

#define WORDS(LABEL)                                                                               \
    {                                                                                              \
        "words", LABEL, .note = "Everything that bears on the dispute. The furnisher reads it."    \
    }
#define LETTER                                                                                     \
    {                                                                                              \
        "file", "Letter or other document", "Such as a scan of the consumer’s letter.",            \
            .look = TL_INPUT_FILE                                                                  \
    }

/* ---- the bureau ---- */

static const struct tl_form_field *opening_fields(struct tl_form_fields *room)
{
    static const struct tl_form_field wording[] = {
        {"reason", "What does the consumer say?", .choices = tl_credit_reasons, .required = true},
        WORDS("The consumer’s own words"),
        LETTER,
        {"date", "Received on",
         .note = "The time to answer begins then. Leave it empty for today."},
        {"code", "Dispute code", "Three digits, if your systems use them.", .look = TL_INPUT_SHORT,
         .rare = true},
        {"control", "Your control number", "Without one, the dispute gets a new number.",
         .look = TL_INPUT_SHORT, .rare = true},
        {.name = NULL}};

    return tl_form_fields(room, &tl_op_bureau_dispute_open, wording, "tradeline furnisher name");
}

static const struct tl_form_field *adding_fields(struct tl_form_fields *room)
{
    static const struct tl_form_field wording[] = {
        WORDS("What the consumer adds"), LETTER, {.name = NULL}};

    return tl_form_fields(room, &tl_op_bureau_dispute_add, wording, "dispute name date code");
}

/* Runs a form that may have a document.  NULL: it failed, and *invalid names the field. */
static const struct tl_json *save(struct tl_page *page, const struct tl_form_field *fields,
                                  const struct tl_operation *operation, struct tl_json *take_args,
                                  const char **invalid)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_upload file;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_param_named(operation->params, "file") != NULL && tl_page_upload(page, "file", &file))
        tl_json_set_str(take_args, "name", file.name);
    status = tl_form_run(page, fields, operation, take_args, sink, &why);
    tl_json_free(take_args);
    if (status == TL_OK)
        return tl_sink_tree_value(sink);
    tl_page_error_of(page, status, &why);
    *invalid = why.field;
    return NULL;
}

void tl_credit_dispute_form(struct tl_page *page)
{
    const char *name = tl_page_exact(page, "tradeline");
    struct tl_credit_side side;
    struct tl_form_fields room;
    struct tl_form form = {.fields = opening_fields(&room)};
    const struct tl_json *opened = NULL;
    const struct tl_json *line;

    if (!tl_credit_side_open(&side, page))
        return;
    if (tl_page_is_post(page))
        opened = save(page, form.fields, &tl_op_bureau_dispute_open,
                      TL_OBJECT(TL_STR("tradeline", name)), &form.invalid);
    if (opened != NULL) {
        tl_page_notice(page, "the dispute is open, and the furnisher has it");
        tl_page_go(page, "/bureau/disputes/%" PRId64, tl_json_get_int(opened, "dispute"));
        return;
    }
    line = tl_credit_tradeline(page, name, true);
    if (line == NULL)
        return;
    TL_SET(page->data, TL_TREE("line", tl_credit_row(&side, line)),
           TL_TREE("form", tl_form_tree(page, &form)));
    tl_page_show(page, "bureau/dispute-form", "Open a dispute");
}

static struct tl_json *dispute_args(struct tl_page *page)
{
    return TL_OBJECT(TL_INT("dispute", tl_page_number(page, "dispute", -1)));
}

/* ---- the furnisher ---- */

static const struct tl_form_field *answer_fields(struct tl_form_fields *room)
{
    static const char *const outcomes[] = {"verified",
                                           "Verified: it is right as reported",
                                           "modified",
                                           "Modified: it needs the corrections below",
                                           "delete",
                                           "Delete it: it is wrong, or we cannot verify it",
                                           "delete_fraud",
                                           "Delete it as fraud, and stop collecting the debt",
                                           NULL};
    static const struct tl_form_field wording[] = {
        {"outcome", "What did your investigation find?", .choices = outcomes},
        {"reduction", "If it is modified: lower the balance by",
         "This changes what is owed on the ledger, too.", .look = TL_INPUT_AMOUNT},
        {.name = NULL}};

    return tl_form_fields(room, &tl_op_bureau_dispute_answer, wording,
                          "dispute corrections corrected_minor date");
}

/* Every field from the kind of credit on.  Those before it identify the record. */
static struct tl_json *all_fields(const char *chosen)
{
    struct tl_json *choices = tl_json_array();

    for (uint32_t f = TL_METRO2_BASE_PORTFOLIO_TYPE; f < tl_metro2_end(TL_METRO2_N1); f++) {
        const struct tl_metro2_place *place = tl_metro2_place((enum tl_metro2_field)f);
        const bool base = place->kind == TL_METRO2_BASE;
        TL_TEXT(key, "%s%s%s", base ? "" : tl_name_of(&tl_metro2_kind_names, place->kind),
                base ? "" : ".", place->name);
        struct tl_json *label = tl_credit_field_label(key);

        if (label != NULL)
            tl_json_add(choices, TL_OBJECT(TL_STR("choice", key), TL_TREE("text", label),
                                           TL_BOOL("chosen", strcmp(key, chosen) == 0)));
    }
    return choices;
}

/* An input for each field that is often wrong, with what is reported in it now. */
static void correctable_set(struct tl_page *page, const struct tl_json *line)
{
    struct tl_json *inputs = tl_json_array();

    for (const struct tl_correctable_field *field = tl_correctable_fields; field->key != NULL;
         field++) {
        const struct tl_json *now =
            tl_json_find(tl_json_get(line, "fields"), "field", tl_credit_bare_field(field->key));
        TL_TEXT(name, CORRECTION "%s", field->key);

        tl_json_add(inputs,
                    TL_OBJECT(TL_STR("input", name), TL_STR("label", field->label),
                              TL_STR("typed", tl_page_exact(page, name)),
                              TL_STR("type", tl_credit_field_is_day(field->key) ? "date" : "text"),
                              TL_TREE("now", tl_credit_value_words(
                                                 field->key, tl_json_get_str(now, "value")))));
    }
    TL_SET(page->data, TL_TREE("correctable", inputs), TL_BOOL("correcting", tl_page_is_post(page)),
           TL_BOOL("known", tl_json_count(tl_json_get(line, "fields")) > 0),
           TL_TREE("others", all_fields(tl_page_exact(page, "other_field"))));
}

/* Gives the template the side's form for an open dispute.  `line` may be NULL. */
static void forms_set(const struct tl_credit_side *side, const struct tl_json *line,
                      const char *invalid)
{
    struct tl_page *page = side->page;
    struct tl_form_fields room;

    if ((page->can & (side->bureau ? TL_CAN_PROTECT : TL_CAN_DECIDE)) == 0)
        return;
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){.fields = side->bureau ? adding_fields(&room)
                                                                            : answer_fields(&room),
                                                     .invalid = invalid}));
    if (!side->bureau)
        correctable_set(page, line);
}

/* Adds the reduction and the corrections to the arguments.  An error names the form's field. */
static enum tl_status corrections_read(struct tl_page *page, struct tl_json *args,
                                       struct tl_why *why)
{
    const char *reduction = tl_page_value(page, "reduction");
    const char *other = tl_page_value(page, "other_field");
    const char *value = tl_page_value(page, "other_value");
    struct tl_json *corrections;
    int64_t minor = 0;

    if (reduction != NULL && tl_amount_typed(reduction, TL_USD, &minor, NULL) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "reduction", "enter an amount, such as 25.00");
    if (other == NULL && value != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "choose the field that gets the new value");
    tl_json_set_nonzero(args, "corrected_minor", minor);
    corrections = tl_json_object();
    for (const struct tl_correctable_field *field = tl_correctable_fields; field->key != NULL;
         field++) {
        TL_TEXT(name, CORRECTION "%s", field->key);

        tl_json_set_given(corrections, field->key, tl_page_value(page, name));
    }
    if (other != NULL && tl_json_get(corrections, other) != NULL) {
        tl_json_free(corrections);
        return tl_why_set(why, TL_ERR_USAGE, "one field has two corrections; remove one of them");
    }
    if (other != NULL)
        tl_json_set_str(corrections, other, value != NULL ? value : "");
    if (tl_json_pair_first(corrections).key != NULL)
        tl_json_set(args, "corrections", tl_json_keep(corrections));
    tl_json_free(corrections);
    return TL_OK;
}

/* ---- the dispute's page, and its buttons ---- */

/* Lends the dispute that the path names, and logs the read. */
static const struct tl_json *dispute_open(const struct tl_credit_side *side)
{
    struct tl_page *page = side->page;
    const int64_t number = tl_page_number(page, "dispute", -1);
    const struct tl_json *dispute =
        number >= 0
            ? tl_page_ask(page, &tl_op_bureau_dispute,
                          TL_OBJECT(TL_INT("dispute", number), TL_STR(TL_PURPOSE, "dispute-page")))
            : NULL;

    if (number < 0 || (dispute != NULL && !tl_credit_side_has(side, dispute))) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
        return NULL;
    }
    if (dispute != NULL)
        tl_page_saw(page, tl_json_get_chars(dispute, "case"));
    return dispute;
}

static struct tl_json *corrections_of(const struct tl_json *dispute)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(dispute, "corrections")) {
        const char *field = tl_json_get_str(row, "field");
        struct tl_json *label = tl_credit_field_label(field);

        tl_json_add(rows, TL_OBJECT(TL_TREE("label", label != NULL ? label : tl_json_str(field)),
                                    TL_TREE("value", tl_credit_typed_words(
                                                         field, tl_json_get_str(row, "value")))));
    }
    return rows;
}

static struct tl_json *documents_of(const struct tl_json *dispute)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(dispute, "documents")) {
        struct tl_json *one = TL_OBJECT(TL_INT("document", tl_json_get_int(row, "document")));

        tl_json_set_filled(one, "name", tl_json_get_str(row, "name"));
        tl_json_add(rows, one);
    }
    return rows;
}

/* `invalid` is the field of its form that an error names, or NULL. */
static void show(const struct tl_credit_side *side, const char *invalid)
{
    struct tl_page *page = side->page;
    const struct tl_json *dispute = dispute_open(side);
    const struct tl_json *line;

    if (dispute == NULL)
        return;
    /* The dispute outlasts the record, which an erasure removes. */
    line = tl_credit_tradeline(page, tl_json_get_str(dispute, "tradeline"), false);
    if (line != NULL)
        tl_json_set(page->data, "line", tl_credit_row(side, line));
    TL_SET(page->data, TL_TREE("one", tl_credit_dispute_row(side, dispute)),
           TL_TREE("corrected", corrections_of(dispute)), TL_TREE("files", documents_of(dispute)),
           TL_INT("here", tl_json_get_int(dispute, "dispute")));
    TL_SET(page->data, TL_BOOL("awaited", tl_json_has_str(dispute, "vault", "awaited")),
           TL_BOOL("unavailable", tl_json_has_str(dispute, "vault", "unavailable")));
    if (tl_json_get(dispute, "outcome") == NULL)
        forms_set(side, line, invalid);
    tl_page_show(page, "bureau/dispute", "Dispute");
}

void tl_credit_dispute_page(struct tl_page *page)
{
    struct tl_credit_side side;

    if (tl_credit_side_open(&side, page))
        show(&side, NULL);
}

void tl_credit_dispute_document(struct tl_page *page)
{
    const int64_t number = tl_page_number(page, "document", -1);
    struct tl_credit_side side;
    const struct tl_json *dispute;

    if (!tl_credit_side_open(&side, page) || (dispute = dispute_open(&side)) == NULL)
        return;
    TL_EACH_ITEM (row, tl_json_get(dispute, "documents"))
        if (tl_json_get_int(row, "document") == number) {
            (void)tl_page_download(
                page, &tl_op_bureau_dispute_document,
                TL_OBJECT(TL_INT("dispute", tl_json_get_int(dispute, "dispute")),
                          TL_INT("document", number), TL_STR(TL_PURPOSE, "download")),
                tl_json_get_str(row, "name")[0] != '\0' ? tl_json_get_str(row, "name")
                                                        : "document");
            return;
        }
    (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
}

void tl_credit_dispute_add(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_form_fields room;
    const char *invalid = NULL;

    if (!tl_credit_side_open(&side, page))
        return;
    if (save(page, adding_fields(&room), &tl_op_bureau_dispute_add, dispute_args(page), &invalid) ==
        NULL) {
        show(&side, invalid);
        return;
    }
    tl_page_notice(page, "it is added, and the furnisher has it");
    tl_credit_go(&side, "disputes", tl_page_exact(page, "dispute"));
}

void tl_credit_dispute_told(struct tl_page *page)
{
    struct tl_credit_side side;

    if (!tl_credit_side_open(&side, page))
        return;
    if (tl_page_change(page, &tl_op_bureau_dispute_told, dispute_args(page)) == NULL) {
        show(&side, NULL);
        return;
    }
    tl_page_notice(page, "the ledger now shows that you passed the result on");
    tl_page_go(page, "/");
}

void tl_credit_dispute_answer(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_form_fields room;
    struct tl_json *args;
    struct tl_why why = {0};
    enum tl_status status;

    if (!tl_credit_side_open(&side, page))
        return;
    args = dispute_args(page);
    status = corrections_read(page, args, &why);
    if (status != TL_OK) {
        tl_json_free(args);
        tl_page_error_of(page, status, &why);
    } else if (save(page, answer_fields(&room), &tl_op_bureau_dispute_answer, args, &why.field) !=
               NULL) {
        tl_page_notice(page, "the bureau has your answer");
        tl_credit_go(&side, "disputes", tl_page_exact(page, "dispute"));
        return;
    }
    show(&side, why.field);
}
