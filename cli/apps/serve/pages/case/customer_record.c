/* Reads the record that a path names, and words it for the customer's page. */
#include "case.h"

#include "tl/customer_records.h"

enum tl_status tl_customer_record_open(struct tl_page *page, struct tl_sink *sink,
                                       struct tl_why *why)
{
    const char *purpose = tl_case_purpose(page, "case-page");
    const char *id = tl_page_value(page, "id");
    enum tl_status status = TL_ERR_NOT_FOUND;

    if (tl_case_is_id(id))
        status = tl_customer_record_show(page->ws, &(struct tl_customer_ref){.text = id}, purpose,
                                         sink, why);
    if (status == TL_OK && purpose != NULL)
        tl_page_saw(page, tl_json_get_chars(tl_sink_tree_value(sink), "case"));
    return status;
}

struct tl_json *tl_customer_title(const struct tl_json *record)
{
    const char *name = tl_json_get_chars(record, "name");

    if (name == NULL)
        name = tl_json_get_chars(record, "customer");
    return tl_json_str(name != NULL ? name : "Customer");
}

static void add_tag(struct tl_json *tags, struct tl_json *text, const char *tone)
{
    tl_json_add(tags, TL_OBJECT(TL_TREE("text", text), TL_STR("tone", tone)));
}

/* `path` is NULL for a person who may not change it. */
static struct tl_json *contact_of(const struct tl_json *row, const char *path)
{
    static const char *const keys[] = {"name", "email", "phone"};
    struct tl_json *item = tl_json_object();
    struct tl_json *lines = tl_json_array();
    struct tl_json *tags = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(keys); i++) {
        const char *text = tl_json_get_chars(row, keys[i]);

        if (text != NULL && tl_json_get(item, "title") == NULL)
            tl_json_set_str(item, "title", text);
        else if (text != NULL)
            tl_json_add(lines, tl_json_str(text));
    }
    add_tag(tags, tl_say_label(tl_json_get_str(row, "role")),
            tl_json_has_str(row, "role", "to") ? "info" : "plain");
    if (tl_json_get(row, "stopped") != NULL)
        add_tag(tags, tl_say_label(tl_json_get_str(row, "stopped")), "bad");
    tl_json_set(item, "lines", lines);
    tl_json_set(item, "tags", tags);
    if (path != NULL)
        tl_json_set(item, "link",
                    tl_say("%s/contact?contact=%" PRId64, path, tl_json_get_int(row, "contact")));
    return item;
}

static struct tl_json *address_of(const struct tl_json *record)
{
    const char *city = tl_json_get_str(record, "city");
    const char *state = tl_json_get_str(record, "state");
    const char *zip = tl_json_get_str(record, "zip");
    struct tl_json *locality =
        tl_say("%s%s%s%s%s", city, city[0] != '\0' && state[0] != '\0' ? ", " : "", state,
               (city[0] | state[0]) != 0 && zip[0] != '\0' ? " " : "", zip);
    const char *const parts[] = {tl_json_get_str(record, "street"),
                                 tl_json_get_str(record, "street2"), tl_json_chars(locality),
                                 tl_json_get_str(record, "country")};
    struct tl_json *lines = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (parts[i][0] != '\0')
            tl_json_add(lines, tl_json_str(parts[i]));
    tl_json_free(locality);
    return lines;
}

static struct tl_json *link_to(const char *id, struct tl_json *title)
{
    return TL_OBJECT(TL_TREE("title", title), TL_TREE("link", tl_say("/customers/%s", id)));
}

/* A customer's number may be its name, so only those who may see personal data get it from here. */
static void add_facts(struct tl_json *view, const struct tl_json *record, bool personal)
{
    const char *language = tl_json_get_str(record, "language");

    tl_json_set(view, "address", address_of(record));
    tl_json_set_bool(view, "has_address", tl_json_count(tl_json_get(view, "address")) > 0);
    /* False, because a missing name would be looked up in the rest of the page's data. */
    tl_json_set(view, "number",
                !personal || tl_json_has_str(record, "customer", tl_json_get_str(record, "name"))
                    ? tl_json_bool(false)
                    : tl_json_str(tl_json_get_str(record, "customer")));
    if (tl_json_get(record, "parent_id") != NULL)
        tl_json_set(view, "parent",
                    link_to(tl_json_get_str(record, "parent_id"),
                            tl_json_str(personal && tl_json_get(record, "parent") != NULL
                                            ? tl_json_get_str(record, "parent")
                                            : "Another customer")));
    tl_json_set_str(view, "language",
                    strcmp(language, "en") == 0   ? "English"
                    : strcmp(language, "es") == 0 ? "Spanish"
                                                  : language);
    tl_json_share_given(view, record, "group");
    tl_json_share_given(view, record, "staff_name");
    tl_json_share_given(view, record, "source");
}

static void add_jobs(struct tl_json *data, const struct tl_json *rows, bool personal)
{
    struct tl_json *jobs = tl_json_array();

    for (size_t i = 0; i < tl_json_count(rows); i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct tl_json *job =
            link_to(tl_json_get_str(row, "id"),
                    personal ? tl_customer_title(row) : tl_say("Job %zu", i + 1u));

        tl_json_set(job, "balance",
                    tl_say_amount(tl_json_get(row, "net_minor"), tl_json_get(row, "currency")));
        tl_json_add(jobs, job);
    }
    tl_json_set(data, "jobs", jobs);
}

void tl_customer_record_add(struct tl_page *page, const struct tl_json *record)
{
    const struct tl_json *rows = tl_json_get(record, "contacts");
    const bool personal = (page->can & TL_CAN_PERSONAL) != 0;
    const bool changes = (TL_CAN_CHANGE_CUSTOMERS & ~page->can) == 0;
    struct tl_json *contacts = tl_json_array();
    struct tl_json *view = tl_json_object();
    TL_TEXT(path, "/customers/%s", tl_json_get_str(record, "id"));

    TL_EACH_ITEM (row, rows)
        tl_json_add(contacts, contact_of(row, changes ? path : NULL));
    tl_json_set_bool(view, "has_contacts", tl_json_count(contacts) > 0);
    tl_json_set(view, "contacts", contacts);
    if (changes) {
        tl_json_set(view, "add_contact", tl_say("%s/contact", path));
        tl_json_set(view, "change", tl_say("%s/details", path));
    }
    if (changes && tl_json_get(record, "case") == NULL &&
        tl_json_count(tl_json_get(record, "jobs")) == 0)
        tl_json_set(page->data, "remove", tl_say("%s/remove", path));
    add_facts(view, record, personal);
    add_jobs(page->data, tl_json_get(record, "jobs"), personal);
    tl_json_share_given(view, record, "schedule");
    tl_json_share_given(view, record, "credit_hold");
    tl_json_set(
        view, "limit",
        tl_say_amount(tl_json_get(record, "credit_limit_minor"), tl_json_get(record, "currency")));
    if (personal && (page->can & TL_CAN_BOOKKEEP) != 0)
        tl_json_set(view, "change_limit", tl_say("%s/credit", path));
    if (tl_json_has_str(record, "schedule_of", "group") ||
        tl_json_has_str(record, "schedule_of", "parent"))
        tl_json_set(view, "schedule_of", tl_json_keep(tl_json_get(record, "schedule_of")));
    if ((page->can & TL_CAN_MANAGE) != 0)
        tl_json_set(
            view, "change_schedule",
            TL_LINK("/settings/schedule/assign", "customer", tl_json_get_str(record, "id")));
    tl_json_share(view, record, "id");
    tl_json_set(page->data, "record", view);
}
