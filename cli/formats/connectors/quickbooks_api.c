/* Makes requests to QuickBooks Online, reads its faults, and pages through its queries. */
#include "private.h"

#include "exact_json.h"

#include <ctype.h>

#define ID_MAX    30u
#define TIME_MAX  35u
#define PAGES_MAX 10000u

struct tl_json *tl_quickbooks_branch(struct tl_json *parent, const char *key)
{
    if (tl_json_get(parent, key) == NULL)
        tl_json_set(parent, key, tl_json_object());
    return (struct tl_json *)tl_json_get(parent, key);
}

struct tl_json *tl_quickbooks_memory(struct tl_books_session *session, const char *key)
{
    return tl_quickbooks_branch(tl_quickbooks_branch(tl_books_notes(session), "read"), key);
}

const char *tl_quickbooks_ref(const struct tl_json *row, const char *key)
{
    return tl_json_get_str(tl_json_get(row, key), "value");
}

int32_t tl_quickbooks_day(const struct tl_json *row, const char *key)
{
    const char *text = tl_json_get_str(row, key);
    int32_t day;

    return strlen(text) >= 10 && tl_date_parse(tl_bytes(text, 10), &day) ? day : TL_DATE_NONE;
}

bool tl_quickbooks_is_id(const char *text)
{
    return text[0] != '\0' && strlen(text) <= ID_MAX && text[strspn(text, "0123456789")] == '\0';
}

static bool names_po_number(const char *name)
{
    char letters[32] = " ";
    size_t len = 1;

    for (; *name != '\0' && len < sizeof letters - 2u; name++)
        if (isalnum((unsigned char)*name))
            letters[len++] = (char)tolower((unsigned char)*name);
    letters[len] = ' ';
    return strstr(" po pono ponumber customerpo purchaseorder purchaseordernumber ", letters) !=
           NULL;
}

const char *tl_quickbooks_po_number(const struct tl_json *row)
{
    const struct tl_json *fields = tl_json_get(row, "CustomField");

    TL_EACH_ITEM (field, fields)
        if (names_po_number(tl_json_get_str(field, "Name")))
            return tl_json_get_str(field, "StringValue");
    return tl_json_get_str(row, "PONumber");
}

/* ---- faults ---- */

static long code_of(const struct tl_json *fault)
{
    return strtol(tl_json_get_str(tl_json_at(tl_json_get(fault, "Error"), 0), "code"), NULL, 10);
}

enum tl_status tl_quickbooks_fault(const struct tl_books_session *session,
                                   const struct tl_json *holder, struct tl_why *why)
{
    const struct tl_json *fault = tl_json_get(holder, "Fault");
    const char *title = session->connector->title;
    const long code = code_of(fault);

    if (tl_json_is_null(fault))
        return TL_OK;
    if (code == 100 || code == 110 || code == 120 || code == 3200)
        return tl_why_set(why, TL_ERR_REFUSED, "%s no longer accepts the sign-in (error %ld)",
                          title, code);
    if (code == 5020 || code == 6190)
        return tl_why_set(why, TL_ERR_DENIED,
                          "%s denies access (error %ld); check the subscription, and sign in as "
                          "an administrator",
                          title, code);
    if (code == 140 || code == 150 || code == 600 || code == 5010 ||
        tl_json_has_str(fault, "type", "SystemFault"))
        return tl_why_set(why, TL_ERR_UNREACHABLE, "%s is not available (error %ld)", title, code);
    return tl_why_set(why, TL_ERR_ENCODING, "%s refused a request (error %ld)", title, code);
}

static enum tl_books_refusal refusal_of(long code)
{
    if (code == 6200 || code == 6210)
        return TL_BOOKS_LOCKED_PERIOD;
    if (code == 6450 || code == 6480 || code == 6540)
        return TL_BOOKS_RECONCILED;
    return code == 6430 ? TL_BOOKS_WRONG_ACCOUNT : TL_BOOKS_OTHER_REFUSAL;
}

static enum tl_status answer_take(struct tl_books_session *session,
                                  const struct tl_quickbooks_call *call,
                                  const struct tl_books_answer *answer, struct tl_json **out,
                                  struct tl_why *why)
{
    const struct tl_json *fault = tl_json_get(answer->json, "Fault");
    const struct tl_json *member = tl_json_get(answer->json, call->member);
    const enum tl_status status = tl_quickbooks_fault(session, answer->json, why);

    if (status == TL_ERR_ENCODING && call->refusal != NULL &&
        tl_json_has_str(fault, "type", "ValidationFault")) {
        *call->refusal = refusal_of(code_of(fault));
        return TL_OK;
    }
    if (status != TL_OK)
        return status;
    if (answer->code != 200 || !(tl_json_is_object(member) || tl_json_is_array(member)))
        return tl_books_unexpected(session, answer, NULL, why);
    *out = tl_json_keep(member);
    return tl_quickbooks_fault(session, member, why);
}

enum tl_status tl_quickbooks_call(struct tl_books_session *session,
                                  const struct tl_quickbooks_call *call, struct tl_json **out,
                                  struct tl_why *why)
{
    const struct tl_query_pair query[] = {
        {"minorversion", "75"}, call->query[0], call->query[1], call->query[2], {NULL, NULL}};
    const char *what = call->entity != NULL ? call->entity : call->path;
    struct tl_books_answer answer;
    enum tl_status status;

    *out = NULL;
    TL_TEXT(path, "/v3/company/%s/%s", session->company_id, call->path);
    status = tl_books_call(session,
                           &(struct tl_books_call){.path = path,
                                                   .what = what,
                                                   .query = query,
                                                   .json = call->body,
                                                   .numbers = "TotalAmt Amount ExchangeRate",
                                                   .writes = call->body != NULL},
                           &answer, why);
    if (status == TL_OK)
        status = answer_take(session, call, &answer, out, why);
    if (status == TL_ERR_DENIED && answer.code != 403)
        status =
            tl_why_wrap(why, status, "cannot %s %s", call->body != NULL ? "write" : "read", what);
    tl_books_answer_free(&answer);
    return status;
}

/* ---- queries ---- */

static enum tl_status rows_select(struct tl_books_session *session, const char *entity,
                                  const char *clauses, struct tl_json **rows, struct tl_why *why)
{
    struct tl_json *response;
    enum tl_status status;
    TL_TEXT(text, "SELECT * FROM %s%s", entity, clauses);

    status = tl_quickbooks_call(session,
                                &(struct tl_quickbooks_call){.path = "query",
                                                             .entity = entity,
                                                             .query = {{"query", text}},
                                                             .member = "QueryResponse"},
                                &response, why);
    *rows = tl_json_keep(tl_json_get(response, entity));
    if (status == TL_OK &&
        (!tl_json_is_object(response) || (*rows != NULL && !tl_json_is_array(*rows))))
        status = tl_why_set(why, TL_ERR_ENCODING, "%s sent something other than a list",
                            session->connector->title);
    tl_json_free(response);
    return status;
}

static const char *created_at(const struct tl_json *rows, size_t index)
{
    return tl_json_get_str(tl_json_get(tl_json_at(rows, index), "MetaData"), "CreateTime");
}

/* Rows of one second have no promised order.  If more than a page of them comes in two orders, one
 * comes twice for each that is missed. */
static bool ties_repeat(struct tl_books_session *session, struct tl_quickbooks_query query,
                        size_t skip, const struct tl_json *rows)
{
    struct tl_json *ties = tl_quickbooks_branch(tl_books_notes(session), "ties");
    const size_t count = tl_json_count(rows);
    bool repeats = false;
    TL_TEXT(key, "%s %s", query.entity, query.where);

    if (skip == 0 && tl_json_get(ties, key) != NULL)
        tl_json_set(ties, key, tl_json_object());
    for (size_t i = 0; skip + count >= TL_QUICKBOOKS_MOST && i < count; i++) {
        struct tl_json *seen = tl_quickbooks_branch(ties, key);
        const char *id = tl_json_get_str(tl_json_at(rows, i), "Id");

        repeats = repeats || tl_json_get(seen, id) != NULL;
        tl_json_set_int(seen, id, 1);
    }
    return repeats;
}

/* Intuit has withdrawn sorting by Id, and numbered pages shift when an invoice is paid.  So a
 * position is "SKIP TIME": the next page begins at the last row's time of creation, and only rows
 * of one and the same second are skipped by their number. */
enum tl_status tl_quickbooks_page(struct tl_books_session *session,
                                  struct tl_quickbooks_query query, struct tl_books_page *page,
                                  struct tl_json **rows, struct tl_why *why)
{
    char *rest;
    const size_t skip = strtoul(page->position, &rest, 10);
    const char *from = rest + (rest[0] == ' ');
    const bool filters = query.where[0] != '\0';
    TL_EMPTY_TEXT(after);
    enum tl_status status;
    const char *last;
    size_t count;

    if (from[0] != '\0')
        tl_text_set(&after, " %s MetaData.CreateTime >= '%s'", filters ? "AND" : "WHERE", from);
    TL_TEXT(clauses, "%s%s%s ORDERBY MetaData.CreateTime STARTPOSITION %zu MAXRESULTS %u",
            filters ? " WHERE " : "", query.where, after, skip + 1u, TL_QUICKBOOKS_MOST);
    status = rows_select(session, query.entity, clauses, rows, why);
    count = tl_json_count(*rows);
    page->next[0] = '\0';
    if (status != TL_OK || count == 0)
        return status;
    last = created_at(*rows, count - 1u);
    if (last[0] == '\0' || strlen(last) > TIME_MAX || last[strspn(last, "0123456789+-:.TZ")] != 0)
        return tl_why_set(why, TL_ERR_ENCODING, "%s sent a record without its time of creation",
                          session->connector->title);
    if (ties_repeat(session, query, skip, *rows))
        return tl_why_set(why, TL_ERR_UNREACHABLE, "%s changed the order of a list between pages",
                          session->connector->title);
    if (strcmp(created_at(*rows, 0), last) != 0)
        count = 0;
    if (!TL_FITS(page->next, "%zu %s", count + (strcmp(from, last) == 0 ? skip : 0), last))
        return tl_why_set(why, TL_ERR_ENCODING, "%s sent a time that is too long",
                          session->connector->title);
    return TL_OK;
}

enum tl_status tl_quickbooks_all(struct tl_books_session *session, struct tl_quickbooks_query query,
                                 struct tl_json **rows, struct tl_why *why)
{
    char position[TL_BOOKS_POSITION_MAX] = "";
    struct tl_books_page page = {.position = position};
    struct tl_json *seen = tl_json_object();
    enum tl_status status;
    unsigned pages = 0;

    *rows = tl_json_array();
    do {
        struct tl_json *some;

        status = tl_quickbooks_page(session, query, &page, &some, why);
        TL_EACH_ITEM (item, some) {
            const char *id = tl_json_get_str(item, "Id");

            if (tl_json_get(seen, id) == NULL)
                tl_json_add(*rows, tl_json_keep(item));
            tl_json_set_int(seen, id, 1);
        }
        tl_json_free(some);
        if (status == TL_OK && page.next[0] != '\0' &&
            (++pages == PAGES_MAX || strcmp(position, page.next) == 0))
            status = tl_why_set(why, TL_ERR_ENCODING, "the pages of %s do not end",
                                session->connector->title);
        memcpy(position, page.next, sizeof position);
    } while (status == TL_OK && position[0] != '\0');
    tl_json_free(seen);
    return status;
}

/* By a query, because a direct read has one error for "deleted" and "refers to something inactive".
 */
enum tl_status tl_quickbooks_one(struct tl_books_session *session, const char *entity,
                                 const char *id, struct tl_json **row, struct tl_why *why)
{
    const bool is_name = strcmp(entity, "Customer") == 0 || strcmp(entity, "Account") == 0;
    struct tl_json *rows;
    enum tl_status status;

    *row = NULL;
    if (!tl_quickbooks_is_id(id))
        return tl_why_set(why, TL_ERR_ENCODING, "an id in %s must be a number",
                          session->connector->title);
    TL_TEXT(clauses, " WHERE Id = '%s'%s", id, is_name ? " AND " TL_QUICKBOOKS_ALSO_INACTIVE : "");
    status = rows_select(session, entity, clauses, &rows, why);
    *row = tl_json_keep(tl_json_at(rows, 0));
    if (status == TL_OK && *row != NULL && !tl_json_has_str(*row, "Id", id))
        status = tl_why_set(why, TL_ERR_ENCODING, "%s sent another record than '%s'",
                            session->connector->title, id);
    tl_json_free(rows);
    return status;
}

enum tl_status tl_quickbooks_listed(struct tl_books_session *session, const char *entity,
                                    const char *id, const struct tl_json **row, struct tl_why *why)
{
    struct tl_json *notes = tl_books_notes(session);
    enum tl_status status = TL_OK;

    if (tl_json_get(notes, entity) == NULL) {
        struct tl_json *rows;

        status = tl_quickbooks_all(
            session, (struct tl_quickbooks_query){entity, TL_QUICKBOOKS_ALSO_INACTIVE}, &rows, why);
        if (status == TL_OK)
            tl_json_set(notes, entity, tl_json_object());
        for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
            tl_json_set(tl_quickbooks_branch(notes, entity),
                        tl_json_get_str(tl_json_at(rows, i), "Id"),
                        tl_json_keep(tl_json_at(rows, i)));
        tl_json_free(rows);
    }
    *row = tl_json_get(tl_json_get(notes, entity), id);
    return status;
}

/* ---- the company ---- */

enum tl_status tl_quickbooks_preferences(struct tl_books_session *session,
                                         struct tl_quickbooks_preferences *out, struct tl_why *why)
{
    struct tl_json *rows;
    enum tl_status status = rows_select(session, "Preferences", "", &rows, why);
    const struct tl_json *row = tl_json_at(rows, 0);

    out->currency =
        tl_exact_currency(tl_quickbooks_ref(tl_json_get(row, "CurrencyPrefs"), "HomeCurrency"));
    out->closed_until = tl_quickbooks_day(tl_json_get(row, "AccountingInfoPrefs"), "BookCloseDate");
    if (status == TL_OK && out->currency == 0)
        status = tl_why_set(why, TL_ERR_ENCODING, "%s names no known home currency",
                            session->connector->title);
    tl_json_set_int(tl_books_notes(session), "currency", out->currency);
    tl_json_free(rows);
    return status;
}

enum tl_status tl_quickbooks_currency(struct tl_books_session *session, const struct tl_json *row,
                                      uint32_t *out, struct tl_why *why)
{
    const char *code = tl_quickbooks_ref(row, "CurrencyRef");
    struct tl_quickbooks_preferences preferences;
    enum tl_status status = TL_OK;

    if (code[0] == '\0' && tl_json_get_int(session->notes, "currency") == 0)
        status = tl_quickbooks_preferences(session, &preferences, why);
    *out = code[0] != '\0' ? tl_exact_currency(code)
                           : (uint32_t)tl_json_get_int(session->notes, "currency");
    return status;
}
