/* Customers' addresses, from the list's own columns or from a file of customers. */
#include "reader.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "intake/column.h"

#define SEVERAL SIZE_MAX

static const char *cell(const struct tl_cells *cells, size_t row, enum tl_list_role role)
{
    const char *text = tl_role_cell(cells, row, role);

    return tl_cell_error(tl_bytes_str(text)) == NULL ? text : ""; /* a lookup that found nothing */
}

static void fill(const char **field, const char *text)
{
    *field = (*field)[0] != '\0' ? *field : text;
}

/* These columns have no role, because only their headings can tell them. */
static const char *const languages[] = {"language", "preferred language", "idioma", NULL};
static const char *const contacts[] = {
    "contact",   "contact name", "contact person", "primary contact",
    "attention", "attn",         "full name",      NULL};
static const char *const groups[] = {"group", "customer group", "customer type", NULL};

static const char *const first_names[] = {"firstname", "first name", NULL};
static const char *const last_names[] = {"lastname", "last name", NULL};

static size_t column_headed(const struct tl_cells *cells, const char *const *headings)
{
    for (size_t c = 0; c < cells->columns; c++)
        for (size_t i = 0; headings[i] != NULL; i++)
            if ((cells->column[c].name[0] | 0x20) == headings[i][0] &&
                tl_word_same(tl_bytes_str(cells->column[c].name), tl_bytes_str(headings[i])))
                return c;
    return TL_NO_COLUMN;
}

static const char *cell_headed(const struct tl_cells *cells, size_t row,
                               const char *const *headings)
{
    return tl_cell(&cells->rows[row], column_headed(cells, headings));
}

size_t tl_addresses_language_column(const struct tl_cells *cells)
{
    return column_headed(cells, languages);
}

static const char *phone_of(const struct tl_cells *cells, size_t row)
{
    const struct tl_bytes phone = tl_phone_in(cell(cells, row, TL_LIST_PHONE));

    return phone.len > 0 ? tl_texts_copy(cells->texts, (const char *)phone.ptr, phone.len) : "";
}

/* "Contact" may also be the heading of the customer's own name, or of its phone or email. */
static bool is_contact(const struct tl_cells *cells, size_t row, const char *text)
{
    return text[0] != '\0' && strpbrk(text, "@0123456789#:") == NULL &&
           strcmp(text, cell(cells, row, TL_LIST_CUSTOMER_NAME)) != 0;
}

size_t tl_addresses_contact_column(const struct tl_cells *cells)
{
    const size_t column = column_headed(cells, contacts);

    return column != TL_NO_COLUMN && cells->of[TL_LIST_EMAIL] != TL_NO_COLUMN &&
                   tl_columns_unused(cells, column)
               ? column
               : TL_NO_COLUMN;
}

/* The contact belongs to the mailbox. */
static void take_email(const struct tl_cells *cells, size_t row, struct tl_open_customer *customer)
{
    const char *contact;

    if (customer->email[0] != '\0')
        return;
    customer->email = cell(cells, row, TL_LIST_EMAIL);
    if (customer->email[0] == '\0' || customer->contact[0] != '\0')
        return;
    contact = tl_cell(&cells->rows[row], tl_addresses_contact_column(cells));
    if (is_contact(cells, row, contact) && strcmp(contact, customer->name) != 0)
        customer->contact = contact;
}

void tl_addresses_take(const struct tl_cells *cells, size_t row, struct tl_open_customer *customer)
{
    const char *street = cell(cells, row, TL_LIST_STREET);
    const char *more = cell(cells, row, TL_LIST_STREET_2);

    fill(&customer->name, cell(cells, row, TL_LIST_CUSTOMER_NAME));
    take_email(cells, row, customer);
    if (customer->phone[0] == '\0')
        customer->phone = phone_of(cells, row);
    if (customer->language[0] == '\0')
        customer->language = cell_headed(cells, row, languages);
    if (customer->street[0] != '\0' || (street[0] == '\0' && more[0] == '\0' &&
                                        (customer->city[0] != '\0' || customer->state[0] != '\0')))
        return;
    customer->street = street[0] == '\0' ? more
                       : more[0] == '\0' ? street
                                         : tl_texts_print(cells->texts, "%s, %s", street, more);
    customer->city = cell(cells, row, TL_LIST_CITY);
    customer->state = cell(cells, row, TL_LIST_STATE);
    customer->postcode = cell(cells, row, TL_LIST_POSTCODE);
    customer->country = cell(cells, row, TL_LIST_COUNTRY);
}

/* ---- the people at a business ---- */

enum { PERSON_EMAIL, PERSON_INCLUDED, PERSON_FIRST, PERSON_LAST, PERSON_COLUMNS };

/* Xero has "Person1Email" and so on.  False: the file has no such person, or does not say whether
 * that person gets emails. */
static bool person_columns(size_t out[PERSON_COLUMNS], const struct tl_cells *cells, size_t person)
{
    static const char *const parts[] = {"email", "includeinemail", "firstname", "lastname"};
    TL_EMPTY_TEXT(heading);

    for (size_t i = 0; i < PERSON_COLUMNS; i++) {
        tl_text_set(&heading, "person%zu%s", person, parts[i]);
        out[i] = column_headed(cells, (const char *const[]){heading, NULL});
        if (i <= PERSON_INCLUDED && out[i] == TL_NO_COLUMN)
            return false;
    }
    return true;
}

/* "" if a greeting could not use it. */
static const char *person_name(const struct tl_cells *cells, const char *first, const char *last)
{
    if (first[0] == '\0' || strpbrk(first, "@<>;#") != NULL || strpbrk(last, "@<>;#") != NULL)
        return "";
    return last[0] != '\0' ? tl_texts_print(cells->texts, "%s %s", first, last) : first;
}

/* They join the cell of the email address, where several addresses become contacts. */
static void add_persons(const struct tl_cells *cells, size_t row, struct tl_open_customer *customer)
{
    const struct tl_cells_row *from = &cells->rows[row];
    size_t of[PERSON_COLUMNS];

    for (size_t person = 1; person_columns(of, cells, person); person++) {
        const char *email = tl_cell(from, of[PERSON_EMAIL]);

        if (strchr(email, '@') != NULL &&
            tl_says(tl_cell(from, of[PERSON_INCLUDED]), "yes|y|true|1"))
            customer->email = tl_texts_print(
                cells->texts, "%s%s%s <%s>", customer->email,
                customer->email[0] != '\0' ? "; " : "",
                person_name(cells, tl_cell(from, of[PERSON_FIRST]), tl_cell(from, of[PERSON_LAST])),
                email);
    }
}

/* A first and last name beside the customer's whole name are its contact's. */
static const char *contact_of(const struct tl_cells *cells, size_t row)
{
    const char *contact = cell_headed(cells, row, contacts);

    if (contact[0] != '\0' || tl_cell(&cells->rows[row], cells->name.whole)[0] == '\0')
        return contact;
    return person_name(cells, cell_headed(cells, row, first_names),
                       cell_headed(cells, row, last_names));
}

/* ---- the file of customers ---- */

static void take_from_file(const struct tl_cells *cells, size_t row, bool business,
                           struct tl_open_customer *customer)
{
    const char *contact = contact_of(cells, row);
    const char *group = cell_headed(cells, row, groups);
    const char *email = cell(cells, row, TL_LIST_EMAIL);

    if (is_contact(cells, row, contact) &&
        (customer->email[0] == '\0' || strcmp(customer->email, email) == 0))
        customer->contact = contact;
    if (tl_cell_error(tl_bytes_str(group)) == NULL)
        customer->group = group;
    tl_addresses_take(cells, row, customer);
    if (business) /* a consumer's debt must not reach anybody else */
        add_persons(cells, row, customer);
}

static bool same_contact(const struct tl_cells *cells, size_t a, size_t b)
{
    for (size_t role = TL_LIST_EMAIL; role <= TL_LIST_STATE; role++)
        if (strcmp(cell(cells, a, (enum tl_list_role)role),
                   cell(cells, b, (enum tl_list_role)role)) != 0)
            return false;
    return true;
}

static void index_add(struct tl_text_index *index, const struct tl_cells *cells, size_t row,
                      enum tl_list_role role)
{
    size_t *at;

    if (cell(cells, row, role)[0] == '\0')
        return;
    at = tl_index_at(index, tl_digest_of(cell(cells, row, role), tl_role_key(role)));
    if (*at == 0)
        *at = row + 1u;
    else if (*at != SEVERAL && !same_contact(cells, *at - 1u, row))
        *at = SEVERAL;
}

/* The row plus 1, 0 or SEVERAL.  Where both files have numbers, a name proves nothing. */
static size_t row_of(const struct tl_text_index *index, const struct tl_cells *cells,
                     const struct tl_open_customer *customer)
{
    const char *by_name = tl_role_key(TL_LIST_CUSTOMER_NAME);
    const char *job = strchr(customer->name, ':');
    size_t at;

    if (customer->number[0] != '\0' && cells->of[TL_LIST_CUSTOMER_NUMBER] != TL_NO_COLUMN)
        return tl_index_get(index,
                            tl_digest_of(customer->number, tl_role_key(TL_LIST_CUSTOMER_NUMBER)));
    at = tl_index_get(index, tl_digest_of(customer->name, by_name));
    if (at > 0 || job == NULL)
        return at;
    return tl_index_get(index, tl_digest_of(tl_texts_copy(cells->texts, customer->name,
                                                          (size_t)(job - customer->name)),
                                            by_name));
}

static struct tl_digest key_of(const struct tl_open_customer *customer)
{
    return tl_digest_of(customer->number, customer->number[0] != '\0' ? "" : customer->name);
}

/* A customer who owes nothing today needs the address with the next invoice. */
static void add_unlisted(struct tl_open_list *list, const struct tl_cells *cells,
                         const struct tl_text_index *index, bool business)
{
    struct tl_text_index known = {0};
    bool numbered = list->customer_count == 0;
    size_t cap = 0;

    for (size_t i = 0; i < list->customer_count; i++) {
        numbered = numbered || list->customers[i].number[0] != '\0';
        *tl_index_at(&known, key_of(&list->customers[i])) = 1;
        *tl_index_at(&known, tl_digest_of("", list->customers[i].name)) = 1;
    }
    for (size_t i = 0; i < cells->count; i++) {
        const char *number = numbered ? cell(cells, i, TL_LIST_CUSTOMER_NUMBER) : "";
        struct tl_open_customer one = {number, cell(cells, i, TL_LIST_CUSTOMER_NAME),
                                       "",     "",
                                       "",     "",
                                       "",     "",
                                       "",     "",
                                       "",     "",
                                       NULL,   false};
        size_t *seen = tl_index_at(&known, key_of(&one));

        if (*seen != 0 || (number[0] | one.name[0]) == 0 || row_of(index, cells, &one) == SEVERAL)
            continue;
        *seen = 1;
        take_from_file(cells, i, business, &one);
        /* A total or a footer has no address. */
        if ((one.street[0] | one.email[0] | one.phone[0]) == 0)
            continue;
        TL_APPEND(list->unlisted, list->unlisted_count, cap, one);
    }
    tl_index_free(&known);
}

static bool has_billed_email(const struct tl_cells *cells)
{
    return cells->of[TL_LIST_EMAIL] != TL_NO_COLUMN &&
           tl_name_is_billed_email(cells->column[cells->of[TL_LIST_EMAIL]].name);
}

static void join(struct tl_open_reader *r, const struct tl_cells *cells)
{
    const struct tl_identity_columns identity = tl_identities_find(cells, r->request->of_consumers);
    struct tl_text_index index = {0};
    size_t missing = 0;
    size_t doubtful = 0;
    const char *first[2] = {"", ""};

    for (size_t i = 0; i < cells->count; i++) {
        index_add(&index, cells, i, TL_LIST_CUSTOMER_NUMBER);
        index_add(&index, cells, i, TL_LIST_CUSTOMER_NAME);
    }
    for (size_t i = 0; i < r->list->customer_count; i++) {
        size_t at = row_of(&index, cells, &r->list->customers[i]);
        const struct tl_open_customer *customer = &r->list->customers[i];

        if (at == 0 ? missing++ == 0 : at == SEVERAL && doubtful++ == 0)
            first[at != 0] = customer->name[0] != '\0' ? customer->name : customer->number;
        if (at == 0 || at == SEVERAL)
            continue;
        if (has_billed_email(&r->cells) && cell(cells, at - 1u, TL_LIST_EMAIL)[0] != '\0')
            r->list->customers[i].email = r->list->customers[i].contact =
                ""; /* that column is each invoice's */
        take_from_file(cells, at - 1u, !r->request->of_consumers, &r->list->customers[i]);
        r->list->customers[i].identity = tl_identities_cells(cells, &identity, at - 1u);
    }
    add_unlisted(r->list, cells, &index, !r->request->of_consumers);
    tl_index_free(&index);
    if (missing > 0)
        tl_warn(r->request->listener, "customers_path",
                "the file of customers lacks %zu of the list's %zu customers, such as '%s'",
                missing, r->list->customer_count, first[0]);
    if (doubtful > 0)
        tl_warn(r->request->listener, "customers_path",
                "the file of customers has different addresses for %zu of the list's customers; "
                "none of those addresses is used; the first is '%s'",
                doubtful, first[1]);
}

static enum tl_status columns_check(const struct tl_cells *cells, struct tl_why *why)
{
    const size_t *of = cells->of;

    if (of[TL_LIST_CUSTOMER_NAME] == TL_NO_COLUMN && of[TL_LIST_CUSTOMER_NUMBER] == TL_NO_COLUMN)
        return tl_why_set(why, TL_ERR_ENCODING, "it has no column \"Customer\" or \"Customer No\"");
    if (of[TL_LIST_STREET] == TL_NO_COLUMN && of[TL_LIST_EMAIL] == TL_NO_COLUMN &&
        of[TL_LIST_PHONE] == TL_NO_COLUMN)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "it has no column \"Street\", \"Email\" or \"Phone\"");
    return TL_OK;
}

/* The columns of balances and dates get roles too, but nothing reads them here. */
static const char *unused_of(const struct tl_cells *cells, bool business)
{
    const size_t *of = cells->of;
    const size_t read[] = {of[TL_LIST_CUSTOMER_NUMBER],
                           of[TL_LIST_CUSTOMER_NAME],
                           of[TL_LIST_EMAIL],
                           of[TL_LIST_PHONE],
                           of[TL_LIST_STREET],
                           of[TL_LIST_STREET_2],
                           of[TL_LIST_CITY],
                           of[TL_LIST_STATE],
                           of[TL_LIST_POSTCODE],
                           of[TL_LIST_COUNTRY],
                           column_headed(cells, languages),
                           column_headed(cells, contacts),
                           column_headed(cells, first_names),
                           column_headed(cells, last_names),
                           column_headed(cells, groups)};
    bool *used = tl_texts_room(cells->texts, (cells->columns + 1u) * sizeof *used);
    const struct tl_identity_columns identity = tl_identities_find(cells, !business);
    size_t person[PERSON_COLUMNS];

    for (size_t c = 0; c < cells->columns; c++)
        used[c] = tl_name_columns_have(&cells->name, c) || tl_identity_columns_have(&identity, c);
    for (size_t i = 0; i < TL_COUNT(read); i++)
        if (read[i] != TL_NO_COLUMN)
            used[read[i]] = true;
    for (size_t n = 1; business && person_columns(person, cells, n); n++)
        for (size_t i = 0; i < PERSON_COLUMNS; i++)
            if (person[i] != TL_NO_COLUMN)
                used[person[i]] = true;
    return tl_columns_left(cells, used);
}

enum tl_status tl_addresses_read(struct tl_open_reader *r)
{
    struct tl_cells cells = {.texts = &r->list->texts};
    bool fixed[TL_LIST_ALL_ROLES] = {[TL_LIST_REFERENCE] = true, [TL_LIST_STATUS] = true};
    enum tl_status status;

    if (r->request->customers_path == NULL)
        return TL_OK;
    status = tl_cells_read(&cells, r->request->customers_path,
                           (struct tl_table_wants){.encoding = r->request->encoding,
                                                   .usual_encoding = r->request->usual_encoding,
                                                   .listener = r->request->listener},
                           r->why);
    if (status == TL_OK) {
        tl_columns_assign(&cells, fixed);
        status = cells.name.unclear == TL_NAME_NO_COLUMN
                     ? columns_check(&cells, r->why)
                     : tl_name_refuse_unclear(cells.column[cells.name.unclear].name, r->why);
    }
    if (status == TL_OK) {
        join(r, &cells);
        r->list->unused_of_customers = unused_of(&cells, !r->request->of_consumers);
    }
    tl_cells_free(&cells);
    return tl_why_wrap(r->why, status, "the file of customers \"%s\"", r->request->customers_path);
}
