/* Makes stand-ins for names, and finds the customer of one. */
#include "private.h"

#include "base/mem.h"
#include "base/words.h"
#include "records/customer_keys.h"
#include "records/links.h"
#include "workspace/inside.h"
#include "workspace/parties.h"

#define PREFIX     "unnamed-"
#define MARK_BYTES 8u
#define TEXT_BYTES (sizeof PREFIX + 2u * MARK_BYTES)

enum tl_status tl_stand_ins_open(struct tl_stand_ins *out, struct tl_workspace *ws, bool current,
                                 struct tl_why *why)
{
    const enum tl_status status =
        (current ? tl_workspace_book : tl_workspace_book_as_is)(ws, &out->book, why);

    out->ws = ws;
    return status == TL_OK ? tl_workspace_records(ws, &out->records, why) : status;
}

static const char *stand_in(char out[TEXT_BYTES], const struct tl_stand_ins *all, const char *key)
{
    struct tl_hash mark;

    tl_records_derive(&mark, tl_bytes(all->records->key.b, sizeof all->records->key.b), "stand-in",
                      tl_bytes_str(key));
    (void)memcpy(out, PREFIX, sizeof PREFIX);
    tl_hex(out + strlen(PREFIX), tl_bytes(mark.b, MARK_BYTES));
    return out;
}

static bool is_name(const struct tl_stand_ins *all, const char *key, const char *case_id)
{
    return tl_customer_key_is_name(all->records, all->book->db, key, case_id);
}

static bool has(const struct tl_stand_ins *all, const char *sql, const char *text)
{
    return tl_db_number(all->book->db, sql, TL_VALUES(text), 0) == 1;
}

static bool is_customer(const struct tl_stand_ins *all, const char *text)
{
    return has(all, "SELECT 1 FROM name WHERE customer = ? LIMIT 1", text);
}

/* A debt without a customer goes by its own number. */
static bool is_case(const struct tl_stand_ins *all, const char *text)
{
    return has(all, "SELECT 1 FROM name WHERE number = ? LIMIT 1", text) ||
           has(all, "SELECT 1 FROM case_now WHERE case_id = ?", text);
}

struct tl_json *tl_stand_in_for(const struct tl_stand_ins *all, const char *key,
                                const char *case_id)
{
    char text[TEXT_BYTES];

    if (key[0] == '\0' || !is_name(all, key, case_id))
        return tl_json_str(key);
    /* Reports call their last row so. */
    if (!is_customer(all, key) && (strcmp(key, "Total") == 0 || is_case(all, key)))
        return tl_json_str(key);
    return tl_json_str(stand_in(text, all, key));
}

/* ---- requests ---- */

struct search {
    const struct tl_stand_ins *all;
    const char *text;
    char *found;
    size_t matches;
};

static void match(struct search *s, const struct tl_db_row *row)
{
    const char *key = (const char *)tl_row_bytes(row, "customer").ptr;
    char text[TEXT_BYTES];
    const bool same = strncmp(s->text, PREFIX, strlen(PREFIX)) == 0
                          ? strcmp(stand_in(text, s->all, key), s->text) == 0
                          : tl_text_same(key, s->text) && !is_name(s->all, key, NULL);

    if (same && s->matches++ == 0)
        s->found = tl_mem_copy(key, strlen(key));
}

static bool is_linked(const struct tl_stand_ins *all, const char *text)
{
    char *linked = tl_link_of(all->records, tl_bytes_str(text), NULL);
    const bool found = linked != NULL;

    tl_mem_free(linked);
    return found;
}

/* Only what the token may know is passed on, because an operation would also accept a name that is
 * spelled a little differently.  NULL: there is none. */
static char *customer_of(const struct tl_stand_ins *all, const char *text)
{
    struct search s = {all, text, NULL, 0};

    if (((is_customer(all, text) || is_linked(all, text)) && !is_name(all, text, NULL)) ||
        is_case(all, text))
        return tl_mem_copy(text, strlen(text));
    TL_EACH_ROW (row, all->book->db,
                 "SELECT DISTINCT customer FROM name WHERE customer IS NOT NULL", NULL, 0)
        match(&s, row);
    if (s.matches == 1)
        return s.found;
    tl_mem_free(s.found);
    return NULL;
}

/* "bank:C-204" names the creditor too. */
static char *creditors_customer_of(const struct tl_stand_ins *all, const char *text)
{
    struct tl_named_party creditor;
    const char *rest = tl_creditors_number(all->ws, text, &creditor);
    TL_SCOPED char *key = rest != NULL ? customer_of(all, rest) : NULL;

    return key != NULL ? tl_text_print("%.*s%s", (int)(rest - text), text, key) : NULL;
}

enum tl_status tl_stand_in_read(const struct tl_stand_ins *all, const char *text, char **out,
                                struct tl_why *why)
{
    enum tl_status status;

    *out = creditors_customer_of(all, text);
    if (*out == NULL)
        *out = customer_of(all, text);
    if (*out != NULL)
        return TL_OK;
    status = tl_databases_status(all->book, all->records->db, why);
    return status != TL_OK ? status
                           : tl_why_field(why, TL_ERR_NOT_FOUND, "customer",
                                          "no customer has the number '%s'; to find one by "
                                          "name, a token needs the right vault",
                                          TL_BRIEF(100, text));
}
