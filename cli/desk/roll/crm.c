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
    struct tl_json *jobs;      /* the roll's rows, by their parents' ids */
};

static void file_under(struct tl_json *index, const char *key, const struct tl_json *row)
{
    if (key[0] == '\0')
        return;
    if (tl_json_get(index, key) == NULL)
        tl_json_set(index, key, tl_json_array());
    tl_json_add((struct tl_json *)tl_json_get(index, key), tl_json_keep(row));
}

static struct tl_customer_id id_of(const char *text)
{
    struct tl_customer_id id;

    TL_FORMAT(id.text, "%.32s", text);
    return id;
}

static void file_all(const struct crm_follower *f, const struct tl_json *customers)
{
    TL_EACH_ITEM (account, f->round->accounts)
        file_under(f->accounts, tl_json_get_str(account, "customer"), account);
    TL_EACH_ITEM (row, customers) {
        const struct tl_customer_id id = id_of(tl_json_get_str(row, "id"));
        const struct tl_customer_care care = tl_customer_care(f->records, &id);

        file_under(f->customers, tl_json_get_str(row, "customer"), row);
        file_under(f->jobs, care.parent.text, row);
    }
}

static void note(struct tl_crm_accounts *some, const char *id)
{
    if (some->count++ == 0)
        TL_FORMAT(some->first, "%.60s", id);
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

/* At first sight nothing tells which side is newer, so the CRM only fills a gap. */
static bool may_replace(const struct crm_follower *f, const char *customer, const char *what,
                        enum sighting sighting)
{
    const uint32_t part = strcmp(what, "email") == 0 ? TL_DETAIL_EMAIL : TL_DETAIL_PHONE;
    const struct tl_customer_id id = id_of(customer);
    struct tl_customer_record record;
    bool may;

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
    return status;
}

/* Such as "n/a".  The record checks an email address itself. */
static bool is_filler(const char *what, const char *value)
{
    char number[TL_PHONE_TEXT];

    return strcmp(what, "phone") == 0 && !tl_phone_dialable(number, value);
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
        status = is_filler(what, value) ? TL_ERR_USAGE : change(f, customer, what, value, why);
    if (status != TL_ERR_USAGE)
        return status == TL_OK ? remember(f, id, what, value, why) : status;
    note(&f->round->invalid, id);
    *why = (struct tl_why){0};
    return TL_OK;
}

/* ---- figures ---- */

/* Of a customer and its jobs. */
struct crm_figures {
    int64_t currency; /* 0: nothing was ever owed */
    int64_t net_minor;
    int64_t past_due_minor;
    bool mixed; /* it owes in several currencies */
    bool consumer;
    char promise_on[TL_DATE_TEXT];
};

static void add_row(const struct crm_follower *f, struct crm_figures *sum,
                    const struct tl_json *row)
{
    const int64_t currency = tl_json_get_int(row, "currency");
    const bool owes =
        tl_json_get_int(row, "net_minor") != 0 || tl_json_get_int(row, "past_due_minor") != 0;
    const bool owed = sum->net_minor != 0 || sum->past_due_minor != 0;

    sum->mixed = sum->mixed || (owes && owed && currency != sum->currency);
    sum->currency = owes || sum->currency == 0 ? currency : sum->currency;
    sum->net_minor += tl_json_get_int(row, "net_minor");
    sum->past_due_minor += tl_json_get_int(row, "past_due_minor");
    TL_FEW_ROWS (
        found, f->book->db,
        "SELECT count(CASE WHEN c.debt_class = 'consumer' THEN 1 END) AS consumer,"
        " coalesce(min(CASE WHEN c.ended = 0 THEN c.promise_on END), '') AS promise FROM name n"
        " JOIN case_now c ON c.case_id = n.case_id WHERE n.customer = ? AND c.party <> 0",
        TL_VALUES(tl_json_get_str(row, "customer"))) {
        char day[TL_DATE_TEXT];

        sum->consumer = sum->consumer || tl_row_int(found, "consumer") > 0;
        TL_ROW_COPY(day, found, "promise");
        if (day[0] != '\0' && (sum->promise_on[0] == '\0' || strcmp(day, sum->promise_on) < 0))
            TL_COPY(sum->promise_on, day);
    }
}

static struct tl_json *fields_of(const struct crm_follower *f, const char *id, const char *customer,
                                 const struct crm_figures *sum)
{
    const struct tl_currency *currency =
        tl_currency_numbered(sum->currency != 0 ? (uint32_t)sum->currency : TL_USD);

    TL_TEXT(link, "%s/customers/%.32s", f->round->pages, customer);
    return TL_OBJECT(
        TL_STR("id", id), TL_STR("currency", sum->currency != 0 ? currency->code : ""),
        TL_STR("balance", TL_MONEY(sum->net_minor, currency->number, TL_MONEY_PLAIN)),
        TL_STR("past_due", TL_MONEY(sum->past_due_minor, currency->number, TL_MONEY_PLAIN)),
        TL_STR("promise", sum->promise_on), TL_STR("link", link));
}

/* It takes the fields.  One account that the CRM refuses must not keep the others waiting. */
static enum tl_status write_fields(const struct crm_follower *f, struct tl_json *fields,
                                   struct tl_why *why)
{
    const char *id = tl_json_get_str(fields, "id");
    char *text = tl_json_dump_sorted(fields);
    enum tl_status status = TL_OK;

    f->round->more = f->round->written == f->round->writes_max;
    if (!f->round->more && compare(f, id, "figures", text) != SAME) {
        status = f->round->write(f->round->host, fields, why);
        f->round->written += status == TL_OK;
        if (status == TL_ERR_REFUSED)
            note(&f->round->rejected, id);
        if (status == TL_OK)
            status = remember(f, id, "figures", text, why);
    }
    tl_mem_free(text);
    tl_json_free(fields);
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_REFUSED ? TL_OK : status;
}

/* Figures that are no longer kept up would mislead. */
static enum tl_status clear_figures(const struct crm_follower *f, const char *id,
                                    struct tl_why *why)
{
    if (compare(f, id, "figures", "") == FIRST_TIME)
        return TL_OK;
    return write_fields(f,
                        TL_OBJECT(TL_STR("id", id), TL_STR("currency", ""), TL_STR("balance", ""),
                                  TL_STR("past_due", ""), TL_STR("promise", ""),
                                  TL_STR("link", "")),
                        why);
}

/* ---- one account ---- */

static enum tl_status follow_account(const struct crm_follower *f, const struct tl_json *account,
                                     struct tl_why *why)
{
    const char *id = tl_json_get_str(account, "id");
    const char *number = tl_json_get_str(account, "customer");
    const struct tl_json *rows = tl_json_get(f->customers, number);
    const char *customer = tl_json_get_str(tl_json_at(rows, 0), "id");
    bool ambiguous = tl_json_count(tl_json_get(f->accounts, number)) > 1;
    struct crm_figures sum = {.currency = 0};
    enum tl_status status;

    TL_EACH_ITEM (row, rows) {
        ambiguous = ambiguous || !tl_json_has_str(row, "id", customer);
        add_row(f, &sum, row);
    }
    TL_EACH_ITEM (job, tl_json_get(f->jobs, customer))
        add_row(f, &sum, job);
    status = tl_db_status(f->book->db, why);
    if (status != TL_OK)
        return status;
    if (rows == NULL || ambiguous || sum.mixed) {
        note(rows == NULL ? &f->round->unknown : &f->round->ambiguous, id);
        return clear_figures(f, id, why);
    }
    if (sum.consumer && !f->round->consumers)
        return clear_figures(f, id, why);
    status = take_contact(f, account, customer, "email", why);
    if (status == TL_OK)
        status = take_contact(f, account, customer, "phone", why);
    return status == TL_OK ? write_fields(f, fields_of(f, id, customer, &sum), why) : status;
}

enum tl_status tl_crm_follow(struct tl_workspace *ws, struct tl_crm_round *round,
                             struct tl_why *why)
{
    struct crm_follower f = {.ws = ws,
                             .round = round,
                             .customers = tl_json_object(),
                             .accounts = tl_json_object(),
                             .jobs = tl_json_object()};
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
        file_all(&f, tl_json_get(tl_sink_tree_value(sink), "customers"));
    for (size_t i = 0; i < tl_json_count(round->accounts) && status == TL_OK && !round->more; i++)
        status = follow_account(&f, tl_json_at(round->accounts, i), why);
    tl_json_free(f.customers);
    tl_json_free(f.accounts);
    tl_json_free(f.jobs);
    tl_json_free(roll);
    tl_sink_free(sink);
    return status;
}
