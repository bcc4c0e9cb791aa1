/* Compares a CRM's accounts with the customers, takes changed contacts, and writes changed figures.
 */
#include "tl/crm.h"

#include "base/currency.h"
#include "base/date_read.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "customer/details.h"
#include "records/messages.h"
#include "workspace/follow.h"
#include "workspace/inside.h"

#include "tl/customer_records.h"
#include "tl/customer_roll.h"

struct crm_follower {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_crm_round *round;
    struct tl_json *customers; /* the roll's rows, by customer number */
    struct tl_json *accounts;  /* the CRM's, likewise */
};

static struct tl_json *by_number(const struct tl_json *rows)
{
    struct tl_json *index = tl_json_object();

    TL_EACH_ITEM (row, rows) {
        const char *number = tl_json_get_str(row, "customer");

        if (tl_json_get(index, number) == NULL)
            tl_json_set(index, number, tl_json_array());
        tl_json_add((struct tl_json *)tl_json_get(index, number), tl_json_keep(row));
    }
    return index;
}

/* ---- what was last read or written ---- */

enum sighting { FIRST_TIME, SAME, CHANGED };

static enum sighting compare(const struct crm_follower *f, const char *id, const char *what,
                             const char *value)
{
    const struct tl_alias now = tl_alias_of(f->records, "crm value", value);
    const struct tl_alias key = tl_alias_of(f->records, "crm account", id);

    return (enum sighting)tl_db_number(
        f->records->db,
        "SELECT CASE WHEN seen = ? THEN 1 ELSE 2 END FROM crm_account WHERE id = ? AND what = ?",
        TL_VALUES(now.text, key.text, what), FIRST_TIME);
}

static enum tl_status remember(const struct crm_follower *f, const char *id, const char *what,
                               const char *value, struct tl_why *why)
{
    const struct tl_alias now = tl_alias_of(f->records, "crm value", value);
    const struct tl_alias key = tl_alias_of(f->records, "crm account", id);

    tl_db_begin(f->records->db);
    tl_db_put(f->records->db,
              "INSERT INTO crm_account VALUES (?, ?, ?) ON CONFLICT (id, what) DO UPDATE SET seen ="
              " excluded.seen",
              TL_VALUES(key.text, what, now.text));
    return tl_records_commit(f->records->db, why);
}

/* ---- contacts ---- */

static bool others_disagree(const struct crm_follower *f, const struct tl_json *account,
                            const char *what)
{
    TL_EACH_ITEM (other, tl_json_get(f->accounts, tl_json_get_str(account, "customer")))
        if (tl_json_get_str(other, what)[0] != '\0' &&
            !tl_json_has_str(other, what, tl_json_get_str(account, what)))
            return true;
    return false;
}

/* At first sight nothing tells which side is newer, so the CRM only fills a gap. */
static bool may_replace(const struct crm_follower *f, const char *customer, const char *what,
                        enum sighting sighting)
{
    const uint32_t part = strcmp(what, "email") == 0 ? TL_DETAIL_EMAIL : TL_DETAIL_PHONE;
    struct tl_customer_record record;
    struct tl_customer_id id;
    bool may;

    TL_FORMAT(id.text, "%.32s", customer);
    tl_customer_record_get(f->records, &id, &record);
    may = record.stored && !record.erased && tl_details_mark(record.details, part)[0] == '\0' &&
          (sighting == CHANGED || tl_json_get_str(record.details, what)[0] == '\0');
    tl_customer_record_free(&record);
    return may;
}

static enum tl_status change(const struct crm_follower *f, const char *customer, const char *what,
                             const char *value, struct tl_why *why)
{
    struct tl_json *details = TL_OBJECT(TL_STR(what, value));
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_customer_change(
        f->ws, &(struct tl_customer_change){.customer.text = customer, .details = details}, sink,
        why);

    tl_sink_free(sink);
    tl_json_free(details);
    f->round->taken += status == TL_OK;
    return status;
}

static enum tl_status take_contact(const struct crm_follower *f, const struct tl_json *account,
                                   const char *customer, const char *what, struct tl_why *why)
{
    const char *id = tl_json_get_str(account, "id");
    const char *value = tl_json_get_str(account, what);
    const enum sighting sighting = compare(f, id, what, value);
    enum tl_status status = TL_OK;

    if (sighting == SAME)
        return TL_OK;
    if (value[0] != '\0' && may_replace(f, customer, what, sighting))
        status = others_disagree(f, account, what) ? TL_ERR_USAGE
                                                   : change(f, customer, what, value, why);
    if (status != TL_ERR_USAGE)
        return status == TL_OK ? remember(f, id, what, value, why) : status;
    f->round->refused++;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* ---- figures ---- */

struct customer_facts {
    bool consumer;
    char promise_on[TL_DATE_TEXT];
};

static struct customer_facts facts_of(const struct crm_follower *f, const char *number)
{
    struct customer_facts facts = {.consumer = false};

    TL_FEW_ROWS (
        row, f->book->db,
        "SELECT count(CASE WHEN c.debt_class = 'consumer' THEN 1 END) AS consumer,"
        " coalesce(min(CASE WHEN c.ended = 0 THEN c.promise_on END), '') AS promise FROM name n"
        " JOIN case_now c ON c.case_id = n.case_id WHERE n.customer = ? AND c.party <> 0",
        TL_VALUES(number)) {
        facts.consumer = tl_row_int(row, "consumer") > 0;
        TL_ROW_COPY(facts.promise_on, row, "promise");
    }
    return facts;
}

static enum tl_status write_figures(const struct crm_follower *f, const char *id,
                                    const struct tl_json *row, const char *promise_on,
                                    struct tl_why *why)
{
    const int64_t number = tl_json_get_int(row, "currency");
    const struct tl_currency *currency =
        tl_currency_numbered(number != 0 ? (uint32_t)number : TL_USD);
    char link[400];
    struct tl_json *fields;
    enum tl_status status = TL_OK;
    char *text;

    TL_FORMAT(link, "%.300s/customers/%.32s", f->round->pages, tl_json_get_str(row, "id"));
    fields = TL_OBJECT(TL_STR("id", id), TL_STR("currency", number != 0 ? currency->code : ""),
                       TL_STR("balance", TL_MONEY(tl_json_get_int(row, "net_minor"),
                                                  currency->number, TL_MONEY_PLAIN)),
                       TL_STR("past_due", TL_MONEY(tl_json_get_int(row, "past_due_minor"),
                                                   currency->number, TL_MONEY_PLAIN)),
                       TL_STR("promise", promise_on), TL_STR("link", link));
    text = tl_json_dump_sorted(fields);
    if (compare(f, id, "figures", text) != SAME) {
        f->round->more = f->round->written == f->round->writes_max;
        status = f->round->more ? TL_ERR_NOT_FOUND : f->round->write(f->round->host, fields, why);
        f->round->written += status == TL_OK;
        if (status == TL_OK)
            status = remember(f, id, "figures", text, why);
    }
    tl_mem_free(text);
    tl_json_free(fields);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

/* ---- one account ---- */

/* NULL: no one row says what the customer owes. */
static const struct tl_json *row_of(const struct tl_json *rows)
{
    const struct tl_json *found = tl_json_at(rows, 0);

    TL_EACH_ITEM (row, rows) {
        const bool owes = tl_json_get_int(row, "net_minor") != 0;

        if (!tl_json_has_str(row, "id", tl_json_get_str(found, "id")) ||
            (row != found && owes && tl_json_get_int(found, "net_minor") != 0))
            return NULL;
        found = owes ? row : found;
    }
    return found;
}

static enum tl_status follow_account(const struct crm_follower *f, const struct tl_json *account,
                                     struct tl_why *why)
{
    const char *number = tl_json_get_str(account, "customer");
    const struct tl_json *rows = tl_json_get(f->customers, number);
    const struct tl_json *row = row_of(rows);
    const struct customer_facts facts = facts_of(f, number);
    enum tl_status status = tl_db_status(f->book->db, why);

    if (status != TL_OK || (facts.consumer && !f->round->consumers))
        return status;
    if (row == NULL) {
        *(rows == NULL ? &f->round->unknown : &f->round->ambiguous) += 1;
        return TL_OK;
    }
    status = take_contact(f, account, tl_json_get_str(row, "id"), "email", why);
    if (status == TL_OK)
        status = take_contact(f, account, tl_json_get_str(row, "id"), "phone", why);
    return status == TL_OK
               ? write_figures(f, tl_json_get_str(account, "id"), row, facts.promise_on, why)
               : status;
}

enum tl_status tl_crm_follow(struct tl_workspace *ws, struct tl_crm_round *round,
                             struct tl_why *why)
{
    struct crm_follower f = {.ws = ws, .round = round, .accounts = by_number(round->accounts)};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_json *roll = NULL;
    enum tl_status status = tl_workspace_records(ws, &f.records, why);

    for (bool more = true; status == TL_OK && more;)
        status = tl_customers_catch_up(ws, SIZE_MAX, &more, why);
    if (status == TL_OK)
        status = tl_roll_count(ws, &roll, why);
    if (status == TL_OK)
        status = tl_roll_list(ws, &(struct tl_roll_request){.roll = roll}, sink, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &f.book, why);
    if (status == TL_OK)
        f.customers = by_number(tl_json_get(tl_sink_tree_value(sink), "customers"));
    for (size_t i = 0; i < tl_json_count(round->accounts) && status == TL_OK && !round->more; i++)
        status = follow_account(&f, tl_json_at(round->accounts, i), why);
    tl_json_free(f.customers);
    tl_json_free(f.accounts);
    tl_json_free(roll);
    tl_sink_free(sink);
    return status;
}
