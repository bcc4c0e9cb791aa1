/* Reads QuickBooks Online's customers, and finds who is billed for a sub-customer. */
#include "private.h"

#define NAME_TEXT 2600u /* five levels, or five lines, of 500 */

bool tl_quickbooks_is_retired(const struct tl_json *customer)
{
    bool active = true;

    return tl_json_has_str(customer, "status", "Deleted") ||
           (tl_json_truth(tl_json_get(customer, "Active"), &active) && !active);
}

/* `keys` ends with NULL. */
static const char *joined(char out[NAME_TEXT], const struct tl_json *row, const char *const *keys,
                          const char *between)
{
    out[0] = '\0';
    for (; *keys != NULL; keys++) {
        const char *text = tl_json_get_str(row, *keys);

        if (text[0] != '\0')
            tl_shorten_more(out, NAME_TEXT, "%s%s", out[0] != '\0' ? between : "", text);
    }
    return out;
}

static const char *name_of(char out[NAME_TEXT], const struct tl_json *row)
{
    static const char added[] = " (deleted)";
    const char *key =
        tl_json_get(row, "FullyQualifiedName") != NULL ? "FullyQualifiedName" : "DisplayName";
    char *at;

    (void)joined(out, row, (const char *const[]){key, NULL}, "");
    while (tl_quickbooks_is_retired(row) && (at = strstr(out, added)) != NULL)
        memmove(at, at + strlen(added), strlen(at + strlen(added)) + 1u);
    return out;
}

static void family_note(const struct tl_quickbooks_reader *r, const char *id,
                        const struct tl_json *row)
{
    tl_json_set_str(tl_quickbooks_memory(r->session, "parents"), id,
                    tl_quickbooks_ref(row, "ParentRef"));
    if (tl_json_get_bool(row, "BillWithParent"))
        tl_json_set_int(tl_quickbooks_memory(r->session, "billed with parent"), id, 1);
}

enum tl_status tl_quickbooks_customer_give(const struct tl_quickbooks_reader *r,
                                           const struct tl_json *row)
{
    static const char *const lines[] = {"Line1", "Line2", "Line3", "Line4", "Line5", NULL};
    static const char *const names[] = {"GivenName", "FamilyName", NULL};
    const struct tl_json *address = tl_json_get(row, "BillAddr");
    const char *phone = tl_json_get(row, "PrimaryPhone") != NULL ? "PrimaryPhone" : "Mobile";
    struct tl_books_record record =
        tl_books_record_of(TL_BOOKS_CUSTOMER, tl_json_get_str(row, "Id"));
    char text[3][NAME_TEXT];

    record.state = tl_quickbooks_is_retired(row) ? TL_BOOKS_VOID : TL_BOOKS_POSTED;
    record.name = name_of(text[0], row);
    record.contact = joined(text[1], row, names, " ");
    record.street = joined(text[2], address, lines, "\n");
    record.city = tl_json_get_str(address, "City");
    record.region = tl_json_get_str(address, "CountrySubDivisionCode");
    record.postcode = tl_json_get_str(address, "PostalCode");
    record.country = tl_json_get_str(address, "Country");
    record.email = tl_json_get_str(tl_json_get(row, "PrimaryEmailAddr"), "Address");
    record.phone = tl_json_get_str(tl_json_get(row, phone), "FreeFormNumber");
    record.parent_id = tl_quickbooks_ref(row, "ParentRef");
    if (tl_json_get_bool(row, "BillWithParent"))
        record.billed_with = record.parent_id;
    family_note(r, record.id, row);
    return tl_books_found(r->session, &record, r->why);
}

enum tl_status tl_quickbooks_parent_find(const struct tl_quickbooks_reader *r, const char *id,
                                         const char **out)
{
    struct tl_json *parents = tl_quickbooks_memory(r->session, "parents");
    struct tl_json *row = NULL;
    enum tl_status status = TL_OK;

    if (tl_json_get(parents, id) == NULL) {
        status = tl_quickbooks_one(r->session, "Customer", id, &row, r->why);
        family_note(r, id, row);
    }
    *out = tl_json_get_str(parents, id);
    tl_json_free(row);
    return status;
}

enum tl_status tl_quickbooks_billed_find(const struct tl_quickbooks_reader *r, const char *id,
                                         const char **out)
{
    enum tl_status status = TL_OK;

    *out = id;
    for (unsigned level = 0; status == TL_OK && level < TL_QUICKBOOKS_LEVELS; level++) {
        const char *parent;

        status = tl_quickbooks_parent_find(r, *out, &parent);
        if (parent[0] == '\0' ||
            tl_json_get(tl_quickbooks_memory(r->session, "billed with parent"), *out) == NULL)
            break;
        *out = parent;
    }
    return status;
}
