/* Chooses the forms that the page of a case or customer offers, and the few that get a button. */
#include "case.h"

#include "base/among.h"

/* The first state that holds decides.  Any case's page also has a field for a note. */
static const struct {
    const char *state; /* a flag of the case, or a word of state_is; NULL: any */
    const char *forms[8];
} buttons[] = {{"customer", {"payment", "email", "promise", "dispute", "release", "hold", "note"}},
               {"written off", {"write-off-undo", "payment"}},
               {"ended", {"reversal", "refund"}},
               {"elsewhere", {"recall", "payment"}},
               {"dispute", {"dispute-end", "payment", "credit", "email", "call", "report"}},
               {"deduction", {"deduction", "payment", "email", "call"}},
               {"hold", {"release", "payment", "report"}},
               {"plan", {"payment", "plan-move", "plan-change", "plan-end", "report"}},
               {"consumer", {"payment", "call", "promise", "plan", "dispute", "hold", "report"}},
               {NULL, {"payment", "email", "call", "promise", "plan", "dispute", "hold"}}};

const struct tl_case_form *tl_case_form_after(const struct tl_case_form *form)
{
    if (form == NULL)
        return tl_case_forms;
    if (form[1].path != NULL)
        return form + 1;
    return form->group == TL_FORMS_SUIT ? NULL : tl_suit_forms;
}

const char *tl_case_form_obstacle(const struct tl_case_form *form, const struct tl_json *standing,
                                  bool whole)
{
    return tl_operation_obstacle(form->operation, form->step != NULL ? form->step : form->path,
                                 standing, whole);
}

bool tl_case_form_takes_scope(const struct tl_case_form *form)
{
    const struct tl_form_field *field = form->fields;

    while (field != NULL && field->name != NULL && strcmp(field->name, "scope") != 0)
        field++;
    return field != NULL && field->name != NULL;
}

bool tl_case_form_tells_apart(const struct tl_case_form *form, const struct tl_json *standing)
{
    if (form->operation != NULL && form->operation->unit == TL_UNIT_CUSTOMER &&
        tl_json_get(standing, "customer") != NULL && !tl_json_get_bool(standing, "shared_number"))
        return true;
    return tl_json_get_int(standing, "cases") > 1;
}

static bool is_offered(const struct tl_open_case *c, const struct tl_case_form *form, bool whole)
{
    const struct tl_operation *op = form->operation;

    if (((form->can | TL_CAN_PERSONAL) & ~c->page->can) != 0)
        return false;
    if (!whole || op == &tl_op_erase || op == &tl_op_address_lift)
        return tl_case_form_obstacle(form, c->standing, false) == NULL;
    return (tl_case_form_takes_scope(form) || form->chooses || op == &tl_op_note ||
            op == &tl_op_call || op == &tl_op_credit_apply || form->run == tl_case_save_person) &&
           tl_case_form_obstacle(form, c->standing, true) == NULL;
}

static bool state_is(const char *state, const struct tl_json *s, bool customer)
{
    const struct tl_json *flags = tl_json_get(s, "flags");

    if (tl_json_find(flags, "kind", state) != NULL)
        return true;
    if (strcmp(state, "customer") == 0)
        return customer;
    if (strcmp(state, "written off") == 0)
        return tl_json_get_bool(s, "ended") && tl_json_get_int(s, "written_off_minor") > 0;
    return strcmp(state, "elsewhere") == 0 ? !tl_json_get_bool(s, "held")
                                           : tl_json_get_bool(s, state);
}

/* One held invoice does not hold its customer. */
static bool is_held(const struct tl_json *s, bool customer)
{
    return customer && tl_json_get(s, "customer") != NULL
               ? tl_json_count(tl_json_get(s, "customer_holds")) > 0
               : state_is("hold", s, false);
}

/* A business is seldom bankrupt, and a hold is released before the
 * next is set. */
static struct tl_json *buttons_of(const struct tl_json *offers, const struct tl_json *s,
                                  bool customer)
{
    struct tl_json *taken = tl_json_array();
    size_t row = 0;

    while (buttons[row].state != NULL && !state_is(buttons[row].state, s, customer))
        row++;
    for (const char *const *path = buttons[row].forms; *path != NULL; path++) {
        if (tl_json_get(offers, *path) == NULL ||
            (strcmp(*path, "report") == 0 && !tl_json_get_bool(s, "consumer")) ||
            (strcmp(*path, "hold") == 0 && is_held(s, customer)))
            continue;
        tl_json_add(taken, tl_json_keep(tl_json_get(offers, *path)));
    }
    return taken;
}

static void add_unless_shown(struct tl_json *items, const struct tl_json *offer,
                             const struct tl_json *shown)
{
    TL_EACH_ITEM (button, shown)
        if (button == offer)
            return;
    if (offer != NULL)
        tl_json_add(items, tl_json_keep(offer));
}

static struct tl_json *groups_of(const struct tl_json *offers, const struct tl_json *shown)
{
    static const struct {
        enum tl_form_group group;
        const char *heading;
    } order[] = {{TL_FORMS_PROTECT, "Protect"},
                 {TL_FORMS_MONEY, "Money"},
                 {TL_FORMS_COLLECT, "Collect"},
                 {TL_FORMS_CASE, "Case"},
                 {TL_FORMS_SUIT, "Suit"}};
    struct tl_json *groups = tl_json_array();

    for (size_t g = 0; g < TL_COUNT(order); g++) {
        struct tl_json *items = tl_json_array();

        if (order[g].group == TL_FORMS_COLLECT)
            add_unless_shown(items, tl_json_get(offers, "email"), shown);
        for (const struct tl_case_form *form = tl_case_forms; form != NULL;
             form = tl_case_form_after(form))
            if (form->group == order[g].group)
                add_unless_shown(items, tl_json_get(offers, form->path), shown);
        if (tl_json_count(items) > 0)
            tl_json_add(groups, TL_OBJECT(TL_STR("heading", order[g].heading),
                                          TL_TREE("forms", tl_json_keep(items))));
        tl_json_free(items);
    }
    return groups;
}

void tl_case_offer_forms(const struct tl_open_case *c, const char *scope)
{
    struct tl_json *offers = tl_json_object();
    struct tl_json *links = tl_json_object();
    TL_EMPTY_TEXT(path);

    for (const struct tl_case_form *form = tl_case_forms; form != NULL;
         form = tl_case_form_after(form)) {
        if (!is_offered(c, form, scope != NULL && tl_case_form_tells_apart(form, c->standing)))
            continue;
        tl_text_set(&path, "%s/%s", c->path, form->path);
        tl_json_set(links, form->path, TL_LINK(path, "from", scope != NULL ? scope : c->from));
        tl_json_set(offers, form->path,
                    TL_OBJECT(TL_STR("title", form->title),
                              TL_TREE("link", tl_json_keep(tl_json_get(links, form->path)))));
    }
    if ((c->page->can & TL_CAN_COLLECT) != 0 && tl_json_get_bool(c->standing, "emails") &&
        !state_is("erased", c->standing, false))
        tl_json_set(offers, "email",
                    TL_OBJECT(TL_STR("title", "Write an email"),
                              TL_TREE("link", tl_say("/outbox/write/%s", c->id))));
    if ((c->page->can & TL_CAN_ADMIN) != 0 && tl_json_get(offers, "erase") == NULL &&
        !tl_json_get_bool(c->standing, "erasable"))
        tl_json_set(c->page->data, "kept_until",
                    tl_say_date(tl_json_get(c->standing, "erasable_on")));
    if (scope == NULL && (c->page->can & TL_CAN_BOOKKEEP) != 0 &&
        tl_operation_obstacle(&tl_op_deduction_answer, "", c->standing, false) == NULL)
        tl_json_set(offers, "deduction",
                    TL_OBJECT(TL_STR("title", "Answer the deduction"),
                              TL_TREE("link", TL_LINK("/forms/deduction", "case",
                                                      tl_json_get_chars(c->standing, "number")))));
    tl_json_set(c->page->data, "actions", buttons_of(offers, c->standing, scope != NULL));
    TL_SET(c->page->data,
           TL_TREE("groups", groups_of(offers, tl_json_get(c->page->data, "actions"))),
           TL_TREE("to", links));
    tl_json_free(offers);
}
