/* One account of a guest, with its progress in plain words. */
#include "private.h"

#include "actions/correction.h"
#include "result/emit.h"
#include "timeline/line.h"

enum { ACCOUNT, DEBTOR, PROGRESS, PAYMENTS, REQUESTS, SECTIONS };

static const struct tl_column account_columns[] = {
    TL_GUEST_ACCOUNT_COLUMNS, TL_GUEST_STANDING_COLUMNS,
    TL_COLUMN("obstacle", "why it cannot be placed", TEXT),
    TL_COLUMN("may_correct", "you may lower the balance", FLAG, .in = TL_IN_JSON), TL_COLUMN_END};
static const struct tl_column debtor_columns[] = {
    TL_COLUMN("field", "field", WORD), TL_COLUMN("value", "value", TEXT, .personal = true),
    TL_COLUMN_END};
static const struct tl_column progress_columns[] = {
    TL_COLUMN("date", "date", DATE), TL_COLUMN("text", "what happened", TEXT), TL_COLUMN_END};
static const struct tl_column payment_columns[] = {
    TL_COLUMN("date", "date", DATE, .rank = 1),
    TL_COLUMN("paid_on", "paid", DATE, .in = TL_IN_DATA),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("paid_to", "paid to", WORD, .rank = 2),
    TL_COLUMN("to_agency", "paid to the agency", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("method", "method", WORD),
    TL_COLUMN("payment", "reference", TEXT),
    TL_COLUMN_END};

static const struct tl_shape shape = {
    "guest.account",
    "Account",
    {[ACCOUNT] = {.columns = account_columns},
     [DEBTOR] = {.key = "debtor", .title = "Debtor", .list = true, .columns = debtor_columns},
     [PROGRESS] =
         {.key = "progress", .title = "Progress", .list = true, .columns = progress_columns},
     [PAYMENTS] = {.key = "payments",
                   .title = "Payments",
                   .list = true,
                   .empty = "nothing was paid yet",
                   .columns = payment_columns},
     [REQUESTS] = {.key = "requests",
                   .title = "Requests",
                   .list = true,
                   .columns = tl_guest_request_columns}}};

/* ---- progress ---- */

struct account_notice {
    uint16_t currency;
    struct tl_json *rows;
    bool client;
};

/* The host's sentences for these name a party. */
static const char *own_sentence(const char *type, bool client)
{
    if (strcmp(type, "PLACEMENT_ACCEPTED") == 0)
        return "Placed for collection with a balance of {balance_minor}";
    if (strcmp(type, "PLACEMENT_RECALLED") == 0)
        return "The placement ended[ with a balance of {balance_minor}]";
    if (strcmp(type, "OVERRULE") == 0)
        return client ? "You undid an entry of the agency"
                      : "The creditor undid one of your entries";
    return strcmp(type, "PAYMENT_SHARE") == 0 ? "Payment received" : NULL;
}

static bool tell(void *host, const struct tl_guest_record *record)
{
    const struct account_notice *t = host;
    const struct tl_sentence *sentence = tl_sentence_of(record->type, record->body);
    const char *own = own_sentence(record->type, t->client);
    const struct tl_json *values = record->figures ? record->body : NULL;
    struct tl_line line = {.currency = t->currency};
    struct tl_json *row;

    if (sentence == NULL || sentence->topic == TL_TOPIC_BOOKKEEPING ||
        strcmp(record->type, "PLACEMENT_OFFER") == 0)
        return true;
    tl_line_fill(&line, own != NULL ? own : sentence->title, record->body);
    if (own == NULL && values != NULL && sentence->detail != NULL) {
        struct tl_line detail = {.currency = t->currency};

        tl_line_fill(&detail, sentence->detail, values);
        tl_line_add(&line, detail.text[0] != '\0' ? ". " : "");
        tl_line_add(&line, detail.text + strspn(detail.text, " "));
    }
    row = TL_OBJECT(TL_STR("date", record->date));
    tl_line_set(&line, row, "text");
    tl_json_add(t->rows, row);
    return true;
}

static struct tl_json *progress_of(const struct tl_guest_view *v,
                                   const struct tl_guest_account *account)
{
    struct account_notice t = {account->currency, tl_json_array(), v->client};
    struct tl_json *newest_first = tl_json_array();

    tl_guest_records_each(v, account->id, &(struct tl_guest_record_visitor){tell, &t});
    for (size_t i = tl_json_count(t.rows); i-- > 0;)
        tl_json_add(newest_first, tl_json_keep(tl_json_at(t.rows, i)));
    tl_json_free(t.rows);
    return newest_first;
}

/* ---- the debtor ---- */

static enum tl_status debtor_read(const struct tl_guest_view *v,
                                  const struct tl_guest_account *account, struct tl_json *fields)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *person = tl_json_object();
    enum tl_status status;

    tl_json_share(person, account->row, "case held");
    tl_json_add(rows, person);
    status = tl_guest_debtors_add(v, rows, TL_GUEST_DEBTOR_FIELDS, "");
    TL_EACH_MEMBER (member, person) {
        if (!tl_guest_is_among(member.key, TL_GUEST_DEBTOR_FIELDS))
            continue;
        tl_json_add(fields, TL_OBJECT(TL_STR("field", member.key),
                                      TL_TREE("value", tl_json_keep(member.value))));
    }
    tl_json_share(account->row, person, "name");
    tl_json_free(rows);
    return status;
}

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[SECTIONS] = {[DEBTOR] = tl_json_array()};
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK)
        status = debtor_read(&v, &account, take[DEBTOR]);
    if (status == TL_OK)
        status = tl_guest_requests_of(&v, account.id, true, &take[REQUESTS]);
    if (status == TL_OK) {
        tl_guest_standing_add(&v, &account);
        tl_json_set(account.row, "obstacle", tl_guest_offer_obstacle(&v, account.row));
        tl_json_set_bool(account.row, "may_correct",
                         account.held && (v.client || tl_may_correct(ws, &account.c)));
        take[ACCOUNT] = tl_json_keep(account.row);
        take[PROGRESS] = progress_of(&v, &account);
        take[PAYMENTS] = tl_guest_payments_of(&v, &account);
        status = tl_casebook_status(v.book, why);
    }
    tl_guest_account_free(&account);
    if (status == TL_OK)
        return tl_emit(sink, &shape, take, why);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(take[i]);
    return status;
}

const struct tl_operation tl_op_guest_account = {
    TL_LOOKUP("guest_get_account", show, TL_PARAMS(TL_GUEST_CASE_PARAM), &shape),
    .summary = "Get one of your accounts, with its progress"};
