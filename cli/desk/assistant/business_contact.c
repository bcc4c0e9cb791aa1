/* Adds the address that a business names to its contacts, once the writer or staff confirm it. */
#include "private.h"

#include "base/email_address.h"

#include "tl/basics.h"
#include "tl/customer_records.h"

#include <strings.h>

static struct tl_customer_ref customer_of(const struct tl_reply_analysis *h,
                                          char hex[TL_ID_TEXT_BYTES])
{
    tl_hex(hex, tl_bytes(h->reply.ask.case_id.b, TL_ID_BYTES));
    return (struct tl_customer_ref){.text = hex};
}

enum tl_status tl_business_contacts_read(struct tl_reply_analysis *h, struct tl_json **out,
                                         struct tl_why *why)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_customer_ref customer = customer_of(h, hex);
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status;

    tl_db_reset(h->records->db);
    status = tl_customer_record_show(h->ws, &customer, "email", sink, why);
    tl_json_free(*out);
    *out = status == TL_OK ? tl_json_keep(tl_json_get(tl_sink_tree_value(sink), "contacts")) : NULL;
    tl_sink_free(sink);
    if (!tl_business_is_refused(status))
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

static const struct tl_json *contact_with(const struct tl_json *contacts, const char *address)
{
    for (size_t i = 0; i < tl_json_count(contacts) && address[0] != '\0'; i++)
        if (strcasecmp(tl_json_get_str(tl_json_at(contacts, i), "email"), address) == 0)
            return tl_json_at(contacts, i);
    return NULL;
}

/* Whoever gets our reminders is one too, even if only the debt's own details have the address. */
bool tl_business_is_contact(const struct tl_business_email *b, const char *address)
{
    return contact_with(b->contacts, address) != NULL ||
           (b->h->known && strcasecmp(address, b->writer) == 0 &&
            strcmp(b->h->origin.step, TL_STEP_OWN_ANSWER) != 0);
}

bool tl_business_is_colleague(const struct tl_business_email *b, const char *address)
{
    TL_EACH_ITEM (contact, b->contacts)
        if (tl_email_same_organization(address, tl_json_get_str(contact, "email")))
            return true;
    return false;
}

/* *contacts becomes the new list. */
static enum tl_status change(struct tl_reply_analysis *h, struct tl_contact_change request,
                             struct tl_json **contacts, struct tl_why *why)
{
    char hex[TL_ID_TEXT_BYTES];
    enum tl_status status;

    request.customer = customer_of(h, hex);
    status = tl_customer_contact(h->ws, &request, TL_UNSEEN, why);
    return status == TL_OK ? tl_business_contacts_read(h, contacts, why) : status;
}

/* The former main contact stays for escalation, so that nothing is lost if the request was wrong.
 */
static enum tl_status add(struct tl_reply_analysis *h, const char *address, bool replaces,
                          struct tl_json **contacts, struct tl_why *why)
{
    const struct tl_json *known = contact_with(*contacts, address);
    enum tl_status status = TL_OK;

    if (known == NULL || (replaces && !tl_json_has_str(known, "role", "to")))
        status = change(
            h,
            (struct tl_contact_change){.contact = (uint32_t)tl_json_get_int(known, "contact"),
                                       .email = address,
                                       .role = replaces ? "to" : NULL},
            contacts, why);
    if (status == TL_OK && replaces &&
        tl_json_get_int(contact_with(*contacts, address), "contact") > 1)
        status = change(h, (struct tl_contact_change){.contact = 1, .role = "escalation"}, contacts,
                        why);
    if (status == TL_OK)
        tl_tell_staff(h,
                      replaces ? "The assistant made %s the customer's main contact."
                               : "The assistant added %s to the customer's contacts.",
                      address);
    return status;
}

enum tl_status tl_business_accept_contact(struct tl_reply_analysis *h, struct tl_why *why)
{
    const struct tl_json *asked = tl_json_get(h->reply.ask.notes, TL_NOTE_CONTACT);
    struct tl_json *contacts = NULL;
    enum tl_status status = tl_business_contacts_read(h, &contacts, why);

    if (status == TL_OK)
        status = add(h, tl_json_get_str(asked, "address"), tl_json_get_bool(asked, "replaces"),
                     &contacts, why);
    if (status == TL_OK)
        tl_json_set(h->reply.ask.notes, TL_NOTE_CONTACT, tl_json_null());
    tl_json_free(contacts);
    return status;
}

static const char *doubt_of(const struct tl_business_email *b)
{
    const struct tl_alias alias = tl_address_alias(b->h->records, b->said.address);

    if (!b->verified)
        return "your email server does not vouch for the sender";
    if (!tl_business_is_colleague(b, b->said.address))
        return "it is not in the customer's own domain";
    return tl_address_stopped(b->h->records, &alias, TL_WAY_EMAIL) != TL_STOP_NONE
               ? "it has opted out or bounced"
               : NULL;
}

void tl_business_contact(struct tl_business_email *b)
{
    struct tl_reply_analysis *h = b->h;
    const char *address = b->said.address;
    const struct tl_json *known = contact_with(b->contacts, address);
    const bool is_new =
        known == NULL || (b->said.address_replaces && tl_json_get_int(known, "contact") != 1);

    if (!tl_email_is_address(address)) {
        h->for_person |= address[0] != '\0';
        return;
    }
    tl_json_set_str(b->view, is_new && !h->confirmed ? "wants_address" : "new_address", address);
    tl_json_set_bool(b->view, "replaces", b->said.address_replaces);
    if (!is_new || !(b->said.plain || b->verified || h->known))
        return;
    tl_json_set(
        h->reply.ask.notes, TL_NOTE_CONTACT,
        TL_OBJECT(TL_STR("address", address), TL_BOOL("replaces", b->said.address_replaces)));
    if (doubt_of(b) != NULL)
        TL_LEAVE_TO_STAFF(h, "The new address needs your approval, because %s.", doubt_of(b));
}
