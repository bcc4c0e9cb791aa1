/* A state's rows of wording, and the form that adds or corrects one. */
#include "private.h"

#include "records/states.h"
#include "web/fields.h"
#include "workspace/inside.h"

#include "tl/states.h"

static const char *const occasions[] = {"first",
                                        "In the first notice",
                                        "every",
                                        "In every message",
                                        "confirmation",
                                        "In the confirmation of an agreement",
                                        "first confirmation",
                                        "In the first notice, and in confirmations",
                                        "first moved",
                                        "In the first notice, and after a move",
                                        "overdue",
                                        "About a debt over 30 days past due",
                                        "charged_off",
                                        "In the first notice about a charged-off debt",
                                        "barred obsolete",
                                        "About any time-barred debt",
                                        "barred",
                                        "About a time-barred debt that may be reported",
                                        "obsolete",
                                        "About a debt too old to report",
                                        NULL};
static const char *const bound[] = {"collectors", "Collectors",
                                    "agencies",   "Collectors of unsold debts",
                                    "buyers",     "Collectors of bought debts",
                                    "creditors",  "Creditors only",
                                    "everybody",  "Creditors too",
                                    NULL};
static const char *const products[] = {"any",      "Any debt",       "medical", "Medical debts",
                                       "hospital", "Hospital debts", NULL};

static const struct tl_form_field row_fields[] = {
    {"id", "Name", .look = TL_INPUT_SHORT, .note = "Such as ut-credit."},
    {"text", "Words", .look = TL_INPUT_LINES,
     .note =
         "Blanks: {collector} {creditor} {license} {office} {office_phone} {address} {phone} "
         "{hours} {contact} {email} {employee} {account} {balance} {original_creditor} {consumer}"},
    {"text_es", "In Spanish", .look = TL_INPUT_LINES,
     .note = "If you change only the English, the Spanish is dropped."},
    {"source", .label = "The law that requires them"},
    {"when", "When", .look = TL_INPUT_SELECT, .choices = occasions, .preset = "first"},
    {"binds", "Who is bound", .look = TL_INPUT_SELECT, .choices = bound, .preset = "collectors"},
    {"off", "In use", .look = TL_INPUT_RADIO,
     TL_CHOICES("no", "Yes", "yes", "No, it does not apply to us"), .preset = "no"},
    {"channels", "Channels", .rare = true,
     .note = "Any of: letter email text portal call. Default: letter email."},
    {"product", "Debts", .look = TL_INPUT_SELECT, .choices = products, .preset = "any",
     .rare = true},
    {"place", "Place in a letter", .look = TL_INPUT_SELECT,
     TL_CHOICES("anywhere", "At the end", "front", "On the first page"), .preset = "anywhere",
     .rare = true},
    {"points", "Least type size, in points", .look = TL_INPUT_SHORT, .rare = true},
    {"bold", "Type", .look = TL_INPUT_SELECT, TL_CHOICES("no", "Plain", "yes", "Bold"),
     .preset = "no", .rare = true},
    {.name = NULL}};
#define ROW_FIELDS(ROOM) tl_form_fields(ROOM, &tl_op_state_row_set, row_fields, "state standard")

static const char *label_of(const char *const *choices, const char *value)
{
    while (*choices != NULL && strcmp(*choices, value) != 0)
        choices += 2;
    return *choices != NULL ? choices[1] : value;
}

static struct tl_json *row_words(const struct tl_json *row)
{
    static const char *const bases[] = {"statute", "The law’s text", "summary", "A summary",
                                        "own",     "Your own",       NULL};
    static const char *const same[] = {"id", "text", "source", "note", "points"};
    const char *product = tl_json_get_str(row, "product");
    struct tl_json *words = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(same); i++)
        if (tl_json_get_str(row, same[i])[0] != '\0')
            tl_json_set_str(words, same[i], tl_json_get_str(row, same[i]));
    TL_SET(words, TL_STR("when", label_of(occasions, tl_json_get_str(row, "when"))),
           TL_STR("binds", label_of(bound, tl_json_get_str(row, "binds"))),
           TL_STR("basis", label_of(bases, tl_json_get_str(row, "basis"))));
    if (product[0] != '\0' && strcmp(product, "any") != 0)
        tl_json_set_str(words, "product", label_of(products, product));
    if (tl_json_get_chars(row, "read") != NULL)
        tl_json_set(words, "read", tl_say_date(tl_json_get(row, "read")));
    tl_json_set_bool(words, "off", tl_json_has_str(row, "off", "yes"));
    tl_json_set_bool(words, "bold", tl_json_has_str(row, "bold", "yes"));
    return words;
}

/* The caller's array.  NULL: it failed, and the page says so. */
static struct tl_json *rows_of(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        tl_state_rows_show(page->ws, tl_page_exact(page, "area"), sink, &why);
    struct tl_json *rows = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;

    if (status != TL_OK)
        (void)tl_page_fail(page, status == TL_ERR_USAGE ? TL_ERR_NOT_FOUND : status, &why);
    return rows;
}

bool tl_state_rows_set(struct tl_page *page)
{
    struct tl_json *rows = rows_of(page);
    struct tl_json *shown;

    if (rows == NULL)
        return false;
    shown = tl_json_array();
    TL_EACH_ITEM (row, rows)
        tl_json_add(shown, row_words(row));
    tl_json_set(page->data, "wording", shown);
    tl_json_free(rows);
    return true;
}

void tl_emptied_set(struct tl_page *page, const struct tl_form_field *fields, struct tl_json *args)
{
    for (; fields->name != NULL; fields++)
        if (fields->parameter != NULL && fields->parameter->may_be_empty &&
            tl_page_value(page, fields->name) == NULL)
            tl_json_set_str(args, fields->name, "");
}

/* The member has added or corrected the row. */
static bool is_changed(struct tl_page *page, const char *id)
{
    struct tl_json *own = tl_state_items(&page->ws->records, TL_STATE_ROWS, id);
    const bool changed = tl_json_get(own, id) != NULL;

    tl_json_free(own);
    return changed;
}

static void show(struct tl_page *page, const char *invalid)
{
    struct tl_json *rows = rows_of(page);
    const struct tl_json *row = NULL;
    struct tl_form_fields room;

    if (rows == NULL)
        return;
    TL_EACH_ITEM (item, rows)
        if (tl_json_has_str(item, "id", tl_page_exact(page, "id")))
            row = item;
    tl_json_set_str(page->data, "area", tl_page_exact(page, "area"));
    tl_json_set_bool(page->data, "known", row != NULL);
    if (row != NULL && is_changed(page, tl_json_get_str(row, "id")))
        tl_json_set_str(page->data, "changed", tl_json_get_str(row, "id"));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){ROW_FIELDS(&room), .presets = row,
                                                     .invalid = invalid}));
    tl_json_free(rows);
    tl_page_show(page, "settings/state-row", "State wording");
}

void tl_state_row_page(struct tl_page *page)
{
    show(page, NULL);
}

void tl_state_row_post(struct tl_page *page)
{
    struct tl_form_fields room;
    const struct tl_form_field *fields = ROW_FIELDS(&room);
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_json *args = TL_OBJECT(TL_STR("state", tl_page_exact(page, "area")),
                                     TL_BOOL("standard", tl_page_value(page, "standard") != NULL));

    tl_emptied_set(page, fields, args);
    status = tl_form_run(page, fields, &tl_op_state_row_set, args, TL_UNSEEN, &why);
    if (!tl_page_done(page, status, &why,
                      tl_json_get_bool(args, "standard") ? "Your changes are discarded."
                                                         : "The wording is saved.",
                      "/settings/states/%s", tl_page_exact(page, "area")))
        show(page, why.field);
    tl_json_free(args);
}
