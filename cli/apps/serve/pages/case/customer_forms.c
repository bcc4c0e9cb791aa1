/* The forms that add, change and remove a customer and its contacts. */
#include "case.h"

#include "tl/staff.h"

#include "web/words.h"

#define DETAIL_FIELDS                                                                              \
    {"street", .label = "Street"}, {"street2", "Apartment or suite", .look = TL_INPUT_SHORT},      \
        {"city", "City", .look = TL_INPUT_SHORT}, {"state", "State", .look = TL_INPUT_SHORT},      \
        {"zip", "ZIP code", .look = TL_INPUT_SHORT},                                               \
        {"country", "Country", .look = TL_INPUT_SHORT, .note = "Only for an address abroad."},     \
        {"language", "Language of messages", .look = TL_INPUT_SELECT},                             \
        {"group", "Group", .look = TL_INPUT_SHORT, .note = "Such as Restaurants."},                \
        {"staff", "Person in charge", .look = TL_INPUT_SELECT},                                    \
    {                                                                                              \
        "parent", "Job of", .look = TL_INPUT_SHORT,                                                \
                            .note = "The number or name of the customer that this job belongs to." \
    }

static const struct tl_form_field new_fields[] = {
    {"name", .label = "Customer's name"},
    {"customer", "Customer number", .look = TL_INPUT_SHORT,
     .note = "Leave it empty if your lists have only names."},
    {"contact_name", "Contact's name", .look = TL_INPUT_SHORT},
    {"email", "Email", .look = TL_INPUT_SHORT},
    {"phone", "Phone", .look = TL_INPUT_SHORT},
    DETAIL_FIELDS,
    {"source", "Accounting system", .look = TL_INPUT_SHORT, .rare = true,
     .note = "Only if you have several."},
    {.name = NULL}};

static const struct tl_form_field details_fields[] = {
    {"name", .label = "Customer's name"}, DETAIL_FIELDS, {.name = NULL}};

static const struct tl_form_field contact_fields[] = {
    {"name", "Name", .note = "Emails greet the contact by this name."},
    {"email", "Email", .look = TL_INPUT_SHORT},
    {"phone", "Phone", .look = TL_INPUT_SHORT},
    {"role", "Which emails does this contact get?", .required = true,
     TL_CHOICES("to", "To: every email", "copy", "Copy: a copy of every email", "escalation",
                "Escalation: only the last reminder, and emails after it")},
    {.name = NULL}};

static const struct tl_form_field no_fields[] = {{.name = NULL}};

struct form {
    const char *path; /* its last part */
    const char *title;
    const char *about;
    const char *button;
    const char *done;
    const struct tl_operation *operation;
    const struct tl_form_field *fields;
    const char *without;
};

/* One request for such a form. */
struct use {
    struct tl_page *page;
    const struct form *form;
    const struct tl_json *record;  /* tl_customer_record_shape; NULL for a new customer */
    const struct tl_json *presets; /* the record, or one of its contacts */
    struct tl_json *args;
    struct tl_form_fields room;
    const struct tl_form_field *fields;
};

static struct tl_json *staff_choices(struct tl_page *page)
{
    struct tl_json *choices = tl_json_array();
    struct tl_sink *sink = tl_page_sink(page);
    const struct tl_json *rows = tl_staff_list(page->ws, sink, &(struct tl_why){0}) == TL_OK
                                     ? tl_sink_tree_value(sink)
                                     : NULL;

    tl_say_choice(choices, "", "Nobody");
    TL_EACH_ITEM (row, rows) {
        const char *login =
            tl_json_get_str(row, tl_json_has_str(row, "login", "") ? "seat" : "login");

        if (!tl_json_has_str(row, "state", "removed"))
            tl_say_choice(choices, login,
                          tl_json_has_str(row, "name", "") ? login : tl_json_get_str(row, "name"));
    }
    return choices;
}

/* A file may have spelled the language in another way, which stays unless it is changed. */
static struct tl_json *language_choices(const char *now)
{
    struct tl_json *choices = tl_json_array();

    tl_say_choice(choices, "", "Not stated");
    tl_say_choice(choices, "en", "English");
    tl_say_choice(choices, "es", "Spanish");
    if (now[0] != '\0' && strcmp(now, "en") != 0 && strcmp(now, "es") != 0)
        tl_say_choice(choices, now, now);
    return choices;
}

static void show(struct use *u, const char *invalid)
{
    struct tl_json *data = u->page->data;
    struct tl_json *offered = tl_json_object();
    const char *id = tl_json_get_chars(u->record, "id");
    TL_TEXT(path, "/customers/%s%s%s", id != NULL ? id : "", id != NULL ? "/" : "", u->form->path);

    tl_json_set(offered, "staff", staff_choices(u->page));
    tl_json_set(offered, "language", language_choices(tl_json_get_str(u->record, "language")));
    TL_SET(data, TL_STR("title", u->form->title), TL_STR("about", u->form->about),
           TL_STR("button", u->form->button),
           TL_TREE("action", TL_LINK(path, "contact", tl_page_value(u->page, "contact"))),
           TL_TREE("back", id != NULL ? tl_say("/customers/%s", id) : tl_json_str("/cases")));
    if (id != NULL)
        tl_json_set(data, "customer", tl_customer_title(u->record));
    tl_json_set_bool(data, "removable", tl_json_get(u->args, "contact") != NULL);
    tl_json_set(data, "form",
                tl_form_tree(u->page, &(struct tl_form){u->fields, offered, u->presets, invalid}));
    tl_page_show(u->page, "case/customer-form", u->form->title);
    tl_json_free(offered);
}

/* A field that was emptied removes its detail.  The parent is named only if it was changed, because
 * its number alone may be that of another source too. */
static void add_emptied(struct use *u)
{
    struct tl_form_field *f = u->room.at;

    for (; u->record != NULL && f->name != NULL; f++) {
        const char *typed = tl_page_value(u->page, f->name);

        if (f->parameter == NULL || !f->parameter->may_be_empty)
            continue;
        if (strcmp(f->name, "parent") == 0 && typed != NULL &&
            tl_json_has_str(u->record, "parent", typed))
            f->parameter = NULL;
        else if (typed == NULL)
            tl_json_set_str(u->args, f->name, "");
    }
}

static void save(struct use *u)
{
    const bool removes = tl_page_value(u->page, "remove") != NULL;
    struct tl_sink *sink = tl_page_sink(u->page);
    struct tl_why why = {0};
    enum tl_status status;

    if (removes)
        tl_json_set_bool(u->args, "remove", true);
    else
        add_emptied(u);
    status = tl_form_run(u->page, removes ? no_fields : u->fields, u->form->operation, u->args,
                         sink, &why);
    if (status != TL_OK) {
        tl_page_error_of(u->page, status, &why);
        show(u, why.field);
    } else {
        const char *id = tl_json_get_chars(tl_sink_tree_value(sink), "id");

        tl_page_notice(u->page, "%s", removes ? "The contact is removed." : u->form->done);
        if (id != NULL)
            tl_page_go(u->page, "/customers/%s", id);
        else
            tl_page_go(u->page, "/cases");
    }
}

static void use(struct use *u)
{
    u->fields = tl_form_fields(&u->room, u->form->operation, u->form->fields, u->form->without);
    if (strcmp(u->page->ask->method, "POST") == 0)
        save(u);
    else
        show(u, NULL);
}

/* False: the request names a contact that the customer lacks. */
static bool choose_contact(struct use *u, struct tl_json *blank)
{
    const struct tl_json *contacts = tl_json_get(u->record, "contacts");
    const int64_t number = tl_page_number(u->page, "contact", 0);

    tl_json_set_str(blank, "role", tl_json_count(contacts) > 0 ? "copy" : "to");
    u->presets = blank;
    TL_EACH_ITEM (contact, contacts) {
        if (tl_json_get_int(contact, "contact") == number) {
            u->presets = contact;
            tl_json_set_int(u->args, "contact", number);
        }
    }
    return tl_page_value(u->page, "contact") == NULL || u->presets != blank;
}

static void use_on_record(struct tl_page *page, const struct form *form)
{
    struct use u = {.page = page, .form = form, .args = tl_json_object()};
    struct tl_json *blank = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status = tl_customer_record_open(page, sink, &why);

    if (status == TL_OK) {
        u.presets = u.record = tl_sink_tree_value(sink);
        tl_json_set_str(u.args, "customer", tl_json_get_str(u.record, "id"));
        if (form->operation == &tl_op_customer_contact && !choose_contact(&u, blank))
            status = TL_ERR_NOT_FOUND;
    }
    if (tl_page_is_ok(page, status, &why))
        use(&u);
    tl_json_free(blank);
    tl_json_free(u.args);
}

void tl_customer_add_page(struct tl_page *page)
{
    static const struct form form = {"new",
                                     "Add a customer",
                                     "The customer's first invoice gets these details.",
                                     "Add customer",
                                     "The customer is added.",
                                     &tl_op_customer_add,
                                     new_fields,
                                     NULL};
    struct use u = {.page = page, .form = &form, .args = tl_json_object()};

    use(&u);
    tl_json_free(u.args);
}

static const struct tl_form_field credit_fields[] = {
    {"limit_minor", "New credit limit", .note = "Leave it empty to keep the limit."},
    {"hold", "Credit hold", .look = TL_INPUT_SELECT,
     TL_CHOICES("", "No change", "on", "On: sell no more on credit", "off", "Off")},
    {"no_limit", "Remove the limit", .rare = true},
    {"currency", "Currency of the limit", .look = TL_INPUT_SHORT, .rare = true},
    {.name = NULL}};

void tl_customer_credit_page(struct tl_page *page)
{
    static const struct form form = {"credit",
                                     "Credit limit and hold",
                                     "Both only inform you and your other software. Reminders go "
                                     "on, and invoices are still taken.",
                                     "Save",
                                     "It is saved.",
                                     &tl_op_customer_credit,
                                     credit_fields,
                                     "customer source"};

    use_on_record(page, &form);
}

void tl_customer_details_page(struct tl_page *page)
{
    static const struct form form = {
        "details",
        "Change customer details",
        ("The change applies to open and future invoices. An uploaded file undoes it only if the "
         "file itself changes."),
        "Save details",
        "The details are saved.",
        &tl_op_customer_change,
        details_fields,
        "customer source contact_name email phone"};

    use_on_record(page, &form);
}

void tl_customer_contact_page(struct tl_page *page)
{
    const struct form form = {
        "contact",
        tl_page_value(page, "contact") != NULL ? "Change a contact" : "Add a contact",
        "Each contact gets an email of their own. Calls and texts go to the first contact.",
        "Save contact",
        "The contact is saved.",
        &tl_op_customer_contact,
        contact_fields,
        "customer source contact remove"};

    use_on_record(page, &form);
}

void tl_customer_remove_page(struct tl_page *page)
{
    static const struct form form = {"remove",
                                     "Remove this customer",
                                     ("This erases the customer's name, address and contacts. A "
                                      "file of customers will not bring "
                                      "them back, but a new invoice will."),
                                     "Remove customer",
                                     "The customer is removed.",
                                     &tl_op_customer_remove,
                                     no_fields,
                                     "customer source"};

    use_on_record(page, &form);
}
