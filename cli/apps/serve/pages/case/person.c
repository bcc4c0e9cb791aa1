/* Saves a person's contact details, and a document. */
#include "case.h"

#include "base/among.h"
#include "base/email_address.h"
#include "client/person_zones.h"

#include "tl/addresses.h"
#include "tl/attachments.h"
#include "tl/consumer.h"
#include "tl/customer_records.h"

static const char *const names[] = {"name",    "phone", "email", "street",
                                    "street2", "city",  "state", "zip"};
#define NAMES   TL_COUNT(names)
#define ADDRESS 3u /* the place of its first part */

static const char *typed(struct tl_page *page, const char *name)
{
    const char *value = tl_page_value(page, name);

    return value != NULL ? value : "";
}

/* An address goes whole, since another case of the customer may have had another. */
static size_t changes_of(const struct tl_open_case *c, struct tl_named_value out[NAMES])
{
    const struct tl_json *person = tl_json_get(c->standing, "person");
    bool changed[NAMES];
    bool moved = false;
    size_t count = 0;

    for (size_t i = 0; i < NAMES; i++) {
        changed[i] = strcmp(typed(c->page, names[i]), tl_json_get_str(person, names[i])) != 0;
        moved = moved || (changed[i] && i >= ADDRESS);
    }
    for (size_t i = 0; i < NAMES; i++)
        if (i >= ADDRESS ? moved : changed[i])
            out[count++] = (struct tl_named_value){names[i], typed(c->page, names[i])};
    return count;
}

static bool has_moved(const struct tl_open_case *c)
{
    return strcmp(typed(c->page, "moved"), "true") == 0;
}

static enum tl_status put(const struct tl_open_case *c,
                          const struct tl_personal_put_request *request, struct tl_why *why)
{
    return tl_customer_person_put(c->page->ws, request, TL_UNSEEN, why);
}

static enum tl_status move(const struct tl_open_case *c, bool whole, struct tl_why *why)
{
    struct tl_json *customer = tl_case_customer_target(c);
    const struct tl_consumer_move_request request = {
        .who.target = {.name = whole ? tl_json_chars(customer) : c->id,
                       .kind = whole ? TL_TARGET_CUSTOMER : TL_TARGET_INVOICE,
                       .ref = tl_page_ref(c->page),
                       .not_personal = true},
        .state = typed(c->page, "state")};
    const enum tl_status status = tl_consumer_move(c->page->ws, &request, TL_UNSEEN, why);

    tl_json_free(customer);
    return status;
}

static enum tl_status check_email(const struct tl_named_value *changes, size_t count,
                                  struct tl_why *why)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(changes[i].name, "email") == 0 && changes[i].value[0] != '\0' &&
            !tl_email_is_address(changes[i].value))
            return tl_why_field(why, TL_ERR_USAGE, "email",
                                "enter one email address, such as name@example.com");
    return TL_OK;
}

/* Through the list of numbers, which keeps the wrong one marked and lets calls go on. */
static enum tl_status replace_wrong_number(const struct tl_open_case *c, struct tl_why *why)
{
    const char *phone = typed(c->page, "phone");
    const struct tl_address_request request = {
        .who.target = {.name = c->id, .kind = TL_TARGET_INVOICE}, .address = phone, .main = true};
    enum tl_status status;

    if (phone[0] == '\0' || tl_json_has_str(tl_json_get(c->standing, "person"), "phone", phone) ||
        tl_json_find(tl_json_get(c->standing, "flags"), "kind", "wrong_number") == NULL)
        return TL_OK;
    status = tl_address_record(c->page->ws, &request, TL_UNSEEN, why);
    if (status == TL_ERR_USAGE)
        why->field = "phone";
    return status;
}

/* The move comes last, because it takes its time zones from the stored address and phone number. */
enum tl_status tl_case_save_person(const struct tl_open_case *c, struct tl_why *why)
{
    const bool whole = strcmp(typed(c->page, "moves"), "customer") == 0;
    const bool moved = has_moved(c);
    struct tl_named_value changes[NAMES];
    const struct tl_personal_put_request request = {.case_name.name = c->id,
                                                    .fields = changes,
                                                    .field_count = changes_of(c, changes),
                                                    .add = true,
                                                    .first = true,
                                                    .moved = moved};
    enum tl_status status = check_email(changes, request.field_count, why);

    if (moved && tl_state_code(tl_bytes_str(typed(c->page, "state"))) == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "state", "a move needs a US state, like NY");
    if (request.field_count == 0 && !moved)
        return tl_why_set(why, TL_ERR_USAGE, "you have not changed anything");
    if (status == TL_OK)
        status = replace_wrong_number(c, why);
    if (status == TL_OK && request.field_count > 0)
        status = put(c, &request, why);
    return status == TL_OK && moved ? move(c, whole, why) : status;
}

enum tl_status tl_case_save_document(const struct tl_open_case *c, struct tl_why *why)
{
    struct tl_sink *sink = tl_page_sink(c->page);
    struct tl_upload upload;
    enum tl_status status = TL_ERR_USAGE;

    if (tl_page_upload(c->page, "file", &upload))
        status = tl_attach(c->page->ws,
                           &(struct tl_attach_request){.case_name.name = c->id,
                                                       .kind = tl_page_value(c->page, "kind"),
                                                       .files = &upload.name,
                                                       .file_count = 1,
                                                       .contents = &upload.bytes},
                           sink, why);
    if (status == TL_OK &&
        strcmp(tl_json_get_str(tl_json_at(tl_sink_tree_value(sink), 0), "outcome"), "attached") !=
            0)
        tl_page_warn(c->page, "the case already had this document");
    if ((status == TL_ERR_USAGE || status == TL_ERR_LIMIT) && why->field == NULL)
        why->field = "file";
    return status;
}
