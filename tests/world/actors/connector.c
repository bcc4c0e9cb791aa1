/* Shows the bookkeeper's books to the office as an accounting system, and takes its write-backs. */
#include "actors.h"

#include "base/today.h"
#include "connectors/connector.h"
#include "http/outside_dates.h"
#include "records/connections.h"
#include "replace.h"
#include "workspace/inside.h"

#include <stdlib.h>

#define USD      840u
#define SLACK_S  7200 /* a moment has no minutes */
#define CLEARING "10"

static int32_t date_of(int day)
{
    return tl_today() - actors->clock_days + day - this_day();
}

/* Its answer has the true date. */
static void count_request(struct tl_books_session *session)
{
    session->requests++;
    tl_outside_date_heard(BOOKS_URL, true_time_s());
}

static const char *id_text(int number)
{
    return format("%d", number);
}

static int id_number(const char *id)
{
    return (int)strtol(id, NULL, 10);
}

static enum tl_status give_customer(struct tl_books_session *session, int person,
                                    struct tl_why *why)
{
    const struct contact to = world->person[person].booked;
    struct tl_books_record r = tl_books_record_of(TL_BOOKS_CUSTOMER, id_text(person));

    r.number = customer_number(person);
    r.name = name_in_books(person);
    r.billed_with = payer_of(person) != person ? id_text(payer_of(person)) : "";
    r.email = email_text(to.mailbox);
    r.phone = phone_of(person);
    r.street = street_text(to.home);
    r.city = city_of(to.state);
    r.region = state_words[to.state];
    r.postcode = zip_of(to.state);
    return tl_books_found(session, &r, why);
}

static enum tl_status give_invoice(struct tl_books_session *session, int debt, struct tl_why *why)
{
    const struct debt *d = &world->debt[debt];
    struct tl_books_record r = tl_books_record_of(TL_BOOKS_INVOICE, id_text(debt));

    r.state = d->booked.voided        ? TL_BOOKS_VOID
              : d->booked.written_off ? TL_BOOKS_WRITTEN_OFF
                                      : TL_BOOKS_POSTED;
    r.number = debt_number(debt);
    r.customer_id = id_text(d->booked.person);
    r.email = email_text(d->billed_mailbox);
    r.currency = USD;
    r.dated_on = d->booked.unreadable ? TL_DATE_NONE : date_of(d->issued_day);
    r.due_on = date_of(d->booked.due_day);
    r.total_minor = d->minor;
    r.open_minor = d->booked.written_off ? d->booked.written_off_minor : d->booked.open_minor;
    return tl_books_found(session, &r, why);
}

static enum tl_books_kind kind_of(const struct transaction *t)
{
    return t->kind == CREDIT_MEMO ? TL_BOOKS_CREDIT : TL_BOOKS_PAYMENT;
}

static enum tl_status give_money(struct tl_books_session *session, const struct transaction *t,
                                 struct tl_why *why)
{
    struct tl_books_record r =
        tl_books_record_of(kind_of(t), id_text((int)(t - world->transaction)));
    struct tl_json *shares = kept(tl_json_array());

    if (t->applied_minor > 0)
        tl_books_share_add(shares, (struct tl_books_share){id_text(t->debt), t->applied_minor});
    r.state = t->return_booked != 0 ? TL_BOOKS_DELETED : TL_BOOKS_POSTED;
    r.number = id_text(check_number(t));
    r.customer_id = id_text(t->person);
    r.currency = USD;
    r.dated_on = date_of(t->day);
    r.total_minor = t->return_booked != 0
                        ? t->minor
                        : t->applied_minor + t->unapplied_minor + t->refunded_minor;
    r.open_minor = t->unapplied_minor;
    r.shares = shares;
    r.mark = t->mark;
    r.account_id = t->mark[0] != '\0' ? CLEARING : "20";
    return tl_books_found(session, &r, why);
}

/* A page of changes has what changed, and a full one what is open or recent. */
static bool is_listed(const struct tl_books_page *page, int changed, bool current)
{
    const int64_t changed_s = true_time_s() - (int64_t)(world->now - changed) * 3600;

    return changed != 0 && (page->since_s != 0 ? changed_s + SLACK_S >= page->since_s : current);
}

static enum tl_status list_money(struct tl_books_session *session, const struct tl_books_page *page,
                                 struct tl_why *why)
{
    enum tl_status status = TL_OK;

    EACH_TRANSACTION (t)
        if (status == TL_OK && t->kind != REFUND && kind_of(t) == page->listing &&
            is_listed(page, t->changed,
                      t->return_booked == 0 &&
                          (t->unapplied_minor > 0 || date_of(t->day) >= page->money_from)))
            status = give_money(session, t, why);
    return status;
}

static enum tl_status read_page(struct tl_books_session *session, struct tl_books_page *page,
                                struct tl_why *why)
{
    enum tl_status status = TL_OK;

    count_request(session);
    EACH_PERSON (p)
        if (status == TL_OK && page->listing == TL_BOOKS_CUSTOMER &&
            is_listed(page, world->person[p].changed, true))
            status = give_customer(session, p, why);
    EACH_DEBT (d)
        if (status == TL_OK && page->listing == TL_BOOKS_INVOICE &&
            is_listed(page, world->debt[d].booked.changed, world->debt[d].booked.open_minor > 0))
            status = give_invoice(session, d, why);
    return status == TL_OK ? list_money(session, page, why) : status;
}

static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    count_request(session);
    if (kind == TL_BOOKS_CUSTOMER)
        return give_customer(session, id_number(id), why);
    return kind == TL_BOOKS_INVOICE ? give_invoice(session, id_number(id), why)
                                    : give_money(session, &world->transaction[id_number(id)], why);
}

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    (void)session;
    (void)why;
    tl_json_set_int(out, "currency", USD);
    tl_json_set(out, "accounts", tl_json_keep(table(CLEARING " Clearing; 20 Checking", "id name")));
    return TL_OK;
}

/* ---- write-backs; like Tryton, these books have no key against repeats ---- */

static enum tl_status find_marked(struct tl_books_session *session,
                                  const struct tl_books_payment *payment, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    EACH_TRANSACTION (t)
        if (status == TL_OK && t->return_booked == 0 && strcmp(t->mark, payment->mark) == 0)
            status = give_money(session, t, why);
    return status;
}

static enum tl_status answer(struct tl_why *why)
{
    const bool lost = actors->lose_next_answer;

    crash_point();
    actors->lose_next_answer = false;
    return lost ? tl_why_set(why, TL_ERR_UNREACHABLE, "the books do not answer") : TL_OK;
}

static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    const int debt = id_number(payment->invoice_id);
    struct transaction *t;

    count_request(session);
    *refusal = payment->amount_minor > world->debt[debt].booked.open_minor ? TL_BOOKS_MORE_THAN_OWED
                                                                           : TL_BOOKS_ACCEPTED;
    if (*refusal != TL_BOOKS_ACCEPTED)
        return TL_OK;
    t = judge_write_back(debt, (int)payment->amount_minor);
    if (t == NULL) {
        *refusal = TL_BOOKS_OTHER_REFUSAL;
        return TL_OK;
    }
    (void)snprintf(t->mark, sizeof t->mark, "%s", payment->mark);
    book_payment(t, (int)payment->amount_minor);
    return answer(why);
}

static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct transaction *t = &world->transaction[id_number(id)];

    (void)day;
    count_request(session);
    *refusal = TL_BOOKS_ACCEPTED;
    judge_write_back_reversal(t);
    book_return(t);
    return answer(why);
}

static enum tl_status no_document(struct tl_books_session *session, const char *invoice_id,
                                  struct tl_books_document *out, struct tl_why *why)
{
    (void)session;
    (void)invoice_id;
    (void)out;
    (void)why;
    return TL_OK;
}

static const struct tl_connector connector = {.name = "world",
                                              .title = "World Books",
                                              .sign_in = TL_BOOKS_KEY,
                                              .poll_minutes = 15,
                                              .full_listings = TL_BOOKS_KINDS,
                                              .change_listings = TL_BOOKS_KINDS,
                                              .page = read_page,
                                              .get = get,
                                              .company = company,
                                              .find = find_marked,
                                              .pay = pay,
                                              .reverse = reverse,
                                              .document = no_document};

REPLACE(const struct tl_connector *, tl_connector_named, (const char *name))
{
    return strcmp(name, connector.name) == 0 ? &connector : __real_tl_connector_named(name);
}

/* `tally connect` knows only the real vendors, so this stores what its sign-in would. */
void connector_connect(void)
{
    struct tl_json *settings = kept(tl_json_object());
    struct tl_records *records;
    struct tl_why why = {0};

    tl_json_set_str(settings, "vendor", connector.name);
    tl_json_set_str(settings, "company_id", "1");
    tl_json_set_int(settings, "connected_on", tl_today());
    tl_json_set_int(settings, "signed_in_s", tl_now_s());
    expect(tl_workspace_records(member_workspace(), &records, &why) == TL_OK &&
               tl_connection_slot_write(records, "books", "settings", settings, &why) == TL_OK,
           "%s", why.text);
    tally("connect write books --account Clearing");
}
