/* contacts.h -- the people at a customer who get its emails.
 *
 * The main contact is in the vault's fields contact_name, email and phone.  The others are in one
 * more field, as JSON.  Pure; wipe a list when done. */
#ifndef TL_PEOPLE_CONTACTS_H
#define TL_PEOPLE_CONTACTS_H

#include "tl/customer_records.h"

#define TL_FIELD_CONTACT_NAME "contact_name"
#define TL_FIELD_CONTACTS     "email_contacts" /* the search index takes it for addresses */
#define TL_FIELD_PARENT_NAME  "parent_name"

struct tl_contact_person {
    char name[100];
    char email[200];
    char phone[80];
    enum tl_contact_role role;
    bool listed; /* a file brought it, and may take it away */
};
struct tl_contact_list {
    struct tl_contact_person at[TL_CUSTOMER_CONTACTS_MAX];
    size_t count;
    bool cut; /* there was no room for some */
};

const char *tl_contact_role_word(enum tl_contact_role role);
bool tl_contact_role_find(const char *word, enum tl_contact_role *role);

bool tl_contact_is_empty(const struct tl_contact_person *contact);
/* The place of the contact with this email address, in any letter case; or `count`. */
size_t tl_contacts_find(const struct tl_contact_list *list, const char *email);
/* These three add to the list, but no address twice. */
void tl_contacts_add(struct tl_contact_list *list, const struct tl_contact_person *contact);
/* A cell such as "Pat Lee <pat@example.com>; lou@example.com".  The first gets the role "to", the
 * others "copy".  Words that belong to no address stay with the next one, which is invalid then:
 * "pat lee@example.com" must not reach lee@example.com. */
void tl_contacts_add_cell(struct tl_contact_list *list, const char *cell);
void tl_contacts_add_field(struct tl_contact_list *list, struct tl_bytes field);
/* The field for the contacts from `first` on, or "" (tl_mem_free). */
char *tl_contacts_field(const struct tl_contact_list *list, size_t first);

#endif
