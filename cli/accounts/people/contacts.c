/* Reads and writes lists of contacts. */
#include "contacts.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"

#define GAPS " \t\r\n,;"

static const char *const roles[] = {
    [TL_WRITE_TO] = "to", [TL_WRITE_COPY] = "copy", [TL_WRITE_ESCALATION] = "escalation"};

const char *tl_contact_role_word(enum tl_contact_role role)
{
    return roles[role];
}

bool tl_contact_role_find(const char *word, enum tl_contact_role *role)
{
    for (size_t i = 0; i < TL_COUNT(roles); i++) {
        if (strcmp(word, roles[i]) == 0) {
            *role = (enum tl_contact_role)i;
            return true;
        }
    }
    return false;
}

bool tl_contact_is_empty(const struct tl_contact_person *contact)
{
    return contact->name[0] == '\0' && contact->email[0] == '\0' && contact->phone[0] == '\0';
}

size_t tl_contacts_find(const struct tl_contact_list *list, const char *email)
{
    size_t i = email[0] != '\0' ? 0 : list->count;

    while (i < list->count && !tl_word_same(tl_bytes_str(list->at[i].email), tl_bytes_str(email)))
        i++;
    return i;
}

void tl_contacts_add(struct tl_contact_list *list, const struct tl_contact_person *contact)
{
    if (tl_contacts_find(list, contact->email) < list->count)
        return;
    if (list->count == TL_CUSTOMER_CONTACTS_MAX)
        list->cut = true;
    else
        list->at[list->count++] = *contact;
}

/* A text without room is left out, because a part of an address may be somebody else's. */
static bool take(char *out, size_t cap, struct tl_bytes text)
{
    if (text.len > 0 && text.len < cap)
        (void)memcpy(out, text.ptr, text.len);
    return text.len < cap;
}

static struct tl_bytes span(const char *from, const char *to, const char *trim)
{
    return tl_trimmed(tl_bytes(from, (size_t)(to - from)), trim, trim);
}

/* Takes the address around `at` with what stands before it, and returns where the next begins. */
static const char *take_address(struct tl_contact_list *list, const char *from, const char *at)
{
    struct tl_contact_person contact = {.role = list->count == 0 ? TL_WRITE_TO : TL_WRITE_COPY,
                                        .listed = true};
    const char *open = memchr(from, '<', (size_t)(at - from));
    const char *end = at + strcspn(at, open != NULL ? ">" : GAPS);

    if (open == NULL && strchr(end, '@') == NULL)
        end += strcspn(end, ";");
    if (open != NULL)
        (void)take(contact.name, sizeof contact.name, span(from, open, GAPS "/\"'"));
    if (take(contact.email, sizeof contact.email,
             span(open != NULL ? open + 1 : from, end, GAPS "/")))
        tl_contacts_add(list, &contact);
    else
        list->cut = true;
    return end + (*end == '>');
}

void tl_contacts_add_cell(struct tl_contact_list *list, const char *cell)
{
    for (const char *at = strchr(cell, '@'); at != NULL; at = strchr(cell, '@'))
        cell = take_address(list, cell, at);
}

void tl_contacts_add_field(struct tl_contact_list *list, struct tl_bytes field)
{
    struct tl_json *rows = field.len > 0 ? tl_json_try(field) : NULL;

    TL_EACH_ITEM (row, rows) {
        struct tl_contact_person c = {.listed = tl_json_get_bool(row, "listed")};

        if (take(c.name, sizeof c.name, tl_bytes_str(tl_json_get_str(row, "name"))) &&
            take(c.email, sizeof c.email, tl_bytes_str(tl_json_get_str(row, "email"))) &&
            take(c.phone, sizeof c.phone, tl_bytes_str(tl_json_get_str(row, "phone"))) &&
            tl_contact_role_find(tl_json_get_str(row, "role"), &c.role))
            tl_contacts_add(list, &c);
        else
            list->cut = true;
    }
    tl_json_free(rows);
}

char *tl_contacts_field(const struct tl_contact_list *list, size_t first)
{
    struct tl_json *rows;
    char *text;

    if (first >= list->count)
        return tl_mem_copy("", 0);
    rows = tl_json_array();
    for (size_t i = first; i < list->count; i++)
        tl_json_add(rows, TL_OBJECT(TL_FILLED("name", list->at[i].name),
                                    TL_FILLED("email", list->at[i].email),
                                    TL_FILLED("phone", list->at[i].phone),
                                    TL_FILLED("role", roles[list->at[i].role]),
                                    TL_FLAG("listed", list->at[i].listed)));
    text = tl_json_dump(rows);
    tl_json_free(rows);
    return text;
}
