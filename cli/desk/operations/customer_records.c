/* Describes the records of customers: their details, contacts, groups and jobs. */
#include "input.h"

#include "base/mem.h"

#include "tl/customer_records.h"

#define WRITES(NAME, RUN, PARAMS, SHAPE)                                                           \
    .name = (NAME), .run = (RUN), .params = (PARAMS), .shape = (SHAPE), .writes = true
#define MAY_CHANGE (TL_MAY_READ | TL_MAY_SUBMIT | TL_MAY_VAULT)
#define REACHES    "Open, later and reopened invoices get the change."

#define TEXT_PARAM(NAME, ABOUT) TL_PARAM(NAME, ABOUT, TEXT, .may_be_empty = true)
#define SOURCE_PARAM            TL_PARAM("source", "the accounting system, if you have several", TEXT)
#define WHO_PARAMS                                                                                 \
    TL_PARAM("customer", "the customer's number or id, or one of its invoice numbers", TEXT,       \
             .required = true, .max = TL_NAME_MAX),                                                \
        SOURCE_PARAM
#define CARE_PARAMS                                                                                \
    TEXT_PARAM("group", "such as Restaurants"),                                                    \
        TEXT_PARAM("staff", "the login of the person in charge")
#define DETAIL_PARAMS                                                                              \
    TEXT_PARAM("contact_name", "the main contact, for the greeting"),                              \
        TL_PARAM("email", "the main contact's; further addresses become contacts", TEXT,           \
                 .may_be_empty = true, .max = 2000),                                               \
        TEXT_PARAM("phone", "the main contact's"), TEXT_PARAM("street", "of the mailing address"), \
        TEXT_PARAM("street2", "the apartment or suite"), TEXT_PARAM("city", "the city"),           \
        TEXT_PARAM("state", "such as NY"), TEXT_PARAM("zip", "the ZIP or postal code"),            \
        TEXT_PARAM("country", "of an address abroad"),                                             \
        TEXT_PARAM("language", "of its messages: en or es"), CARE_PARAMS,                          \
        TEXT_PARAM("parent", "the customer whose job this is")

static struct tl_customer_ref ref_of(const struct tl_arguments *in)
{
    return (struct tl_customer_ref){tl_in_text(in, "customer"), tl_in_text(in, "source")};
}

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_customer_ref ref = ref_of(in);

    return tl_customer_record_show(ws, &ref, tl_in_text(in, TL_PURPOSE), sink, why);
}

const struct tl_operation tl_op_customer_record = {
    TL_LOOKUP("get_customer_record", show, TL_PARAMS(WHO_PARAMS, TL_PURPOSE_PARAM(false)),
              &tl_customer_record_shape),
    .summary = "Get a customer's details, contacts and jobs",
    .about = "With a `purpose` the result has the name, address and contacts, which needs the "
             "right `vault`."};

static enum tl_status change_or_add(struct tl_workspace *ws, const struct tl_arguments *in,
                                    struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_customer_change change = {.customer = ref_of(in),
                                              .add = in->operation == &tl_op_customer_add,
                                              .details = in->args,
                                              .group = tl_in_text(in, "group"),
                                              .staff = tl_in_text(in, "staff"),
                                              .parent = tl_in_text(in, "parent")};

    return tl_customer_change(ws, &change, sink, why);
}

static const struct tl_param add_params[] = {
    TL_PARAM("name", "the customer's name", TEXT, .required = true),
    TL_PARAM("customer", "the customer number; default: the name", TEXT), SOURCE_PARAM,
    DETAIL_PARAMS, TL_PARAM_END};

const struct tl_operation tl_op_customer_add = {
    WRITES("add_customer", change_or_add, add_params, &tl_customer_record_shape),
    .needs = MAY_CHANGE, .summary = "Add a customer that has no invoice yet"};

static const struct tl_param change_params[] = {
    WHO_PARAMS, TEXT_PARAM("name", "the customer's name"), DETAIL_PARAMS, TL_PARAM_END};

const struct tl_operation tl_op_customer_change = {
    WRITES("update_customer", change_or_add, change_params, &tl_customer_record_shape),
    .needs = MAY_CHANGE, .summary = "Change a customer's details, group or person in charge",
    .about = "What you leave out stays, and an empty text removes it. " REACHES};

static const char *switch_at(size_t index)
{
    return index == 0 ? "off" : "on";
}

static const struct tl_param credit_params[] = {
    WHO_PARAMS,
    TL_PARAM("limit_minor", "the most that the customer and its jobs should owe", AMOUNT, .min = 1,
             .max = TL_AMOUNT_MAX, .field = "amount"),
    TL_PARAM("currency", "of the limit; default: that of the customer's invoices", TEXT),
    TL_PARAM("no_limit", "remove the limit", FLAG),
    TL_PARAM("hold", "whether the customer is on credit hold", WORD, .word_at = switch_at,
             .max = 1),
    TL_PARAM_END};

static enum tl_status credit(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_credit_terms terms = {.customer = ref_of(in),
                                          .limit = tl_in_amount_named(in, "limit_minor"),
                                          .currency = tl_in_text(in, "currency"),
                                          .no_limit = tl_in_flag(in, "no_limit"),
                                          .sets_hold = tl_in_text(in, "hold") != NULL,
                                          .hold = tl_json_has_str(in->args, "hold", "on")};

    return tl_customer_credit(ws, &terms, sink, why);
}

const struct tl_operation tl_op_customer_credit = {
    WRITES("set_credit_limit", credit, credit_params, &tl_customer_record_shape),
    .needs = MAY_CHANGE, .summary = "Set a customer's credit limit or credit hold",
    .about = "What you leave out stays. Neither stops reminders or refuses an invoice."};

static const char *role_at(size_t index)
{
    static const char *const roles[] = {"to", "copy", "escalation"};

    return roles[index];
}

static const struct tl_param contact_params[] = {
    WHO_PARAMS,
    TL_PARAM("contact", "its number in the customer's record; default: add one", NUMBER, .min = 1,
             .max = TL_CUSTOMER_CONTACTS_MAX),
    TEXT_PARAM("name", "for the greeting"),
    TEXT_PARAM("email", "one address"),
    TEXT_PARAM("phone", "a phone number"),
    TL_PARAM("role", "what the contact gets; default: copy, or to for the first", WORD,
             .word_at = role_at, .max = TL_WRITE_ESCALATION),
    TL_PARAM("remove", "remove that contact", FLAG),
    TL_PARAM_END};

static enum tl_status contact(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_contact_change change = {.customer = ref_of(in),
                                             .contact = (uint32_t)tl_in_number(in, "contact"),
                                             .remove = tl_in_flag(in, "remove"),
                                             .name = tl_in_text(in, "name"),
                                             .email = tl_in_text(in, "email"),
                                             .phone = tl_in_text(in, "phone"),
                                             .role = tl_in_text(in, "role")};

    return tl_customer_contact(ws, &change, sink, why);
}

const struct tl_operation tl_op_customer_contact = {
    WRITES("set_customer_contact", contact, contact_params, &tl_customer_record_shape),
    .needs = MAY_CHANGE, .summary = "Add, change or remove a customer's contact",
    .about = "A contact for escalation gets emails from the last reminder on. " REACHES};

static const struct tl_param one_customer = TL_PARAM("customer", "", TEXT, .max = TL_NAME_MAX);
static const struct tl_param assign_params[] = {
    TL_PARAM("customers", "their numbers or ids, or one invoice number of each", LIST,
             .element = &one_customer, .max = 1000, .required = true, .field = "customer"),
    CARE_PARAMS, TL_PARAM_END};

static enum tl_status assign(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *given = tl_in(in, "customers");
    const char **customers = tl_mem_new(tl_json_count(given) + 1u, sizeof(const char *));
    const struct tl_customers_assignment request = {
        customers, tl_json_count(given), tl_in_text(in, "group"), tl_in_text(in, "staff")};
    enum tl_status status;

    for (size_t i = 0; i < request.count; i++)
        customers[i] = tl_json_chars(tl_json_at(given, i));
    status = tl_customers_assign(ws, &request, sink, why);
    tl_mem_free((void *)customers);
    return status;
}

const struct tl_operation tl_op_customers_assign = {
    WRITES("assign_customers", assign, assign_params, &tl_customers_changed_shape),
    .needs = MAY_CHANGE, .summary = "Set the group or the person in charge of many customers",
    .about = "An empty text removes it. Jobs follow their parent, unless they have their own."};

static const struct tl_param remove_params[] = {WHO_PARAMS, TL_PARAM_END};

static enum tl_status remove_record(struct tl_workspace *ws, const struct tl_arguments *in,
                                    struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_customer_ref ref = ref_of(in);

    return tl_customer_remove(ws, &ref, sink, why);
}

const struct tl_operation tl_op_customer_remove = {
    WRITES("remove_customer", remove_record, remove_params, &tl_customers_changed_shape),
    .needs = MAY_CHANGE, .summary = "Erase a customer that has no invoices",
    .about = "A file of customers does not bring it back, but a new invoice does."};
