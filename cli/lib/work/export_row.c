/* Writes what one letter, call or email says. */
#include "outgoing.h"

#include "work_words.h"

#include "base/money_text.h"
#include "records/labels.h"

#include <string.h>

/* What stands in a letter beside the debt it is about. */
struct beside {
    char text[2048];
    int64_t together_minor;
    int64_t currency;
    size_t more; /* for which there is no room in the text */
};

static void name_beside(struct beside *beside, const struct tl_due *due)
{
    size_t len = strlen(beside->text);
    char money[TL_MONEY_TEXT];
    char code[12];

    if (due->currency == beside->currency)
        beside->together_minor += due->sums.owed_minor;
    tl_work_currency(code, due->currency);
    (void)tl_money_text(money, due->sums.owed_minor, due->currency, TL_MONEY_PLAIN);
    if (len + strlen(due->number) + strlen(money) + 40u > sizeof beside->text)
        beside->more++;
    else
        (void)snprintf(beside->text + len, sizeof beside->text - len, "%s%s %s %s",
                       len > 0 ? "; " : "", due->number, money, code);
}

static bool in_letter(const struct tl_outgoing *o, const struct tl_outgoing_place *place,
                      size_t count, const struct tl_id *case_id)
{
    for (size_t i = 0; i < count; i++)
        if (memcmp(o->due.item[place[i].step].case_id.b, case_id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* May a debt be named to a person: it is his, and he may be told of it by that way; calls keep to
 * its hours. */
static enum tl_status may_name(struct tl_outgoing *o, const struct tl_due *due,
                               struct tl_outgoing_step *to, bool *may, struct tl_why *why)
{
    struct tl_client *client = o->client;
    struct tl_work_person person;
    struct tl_permission permission;
    enum tl_status status =
        tl_permission_ask(&permission, client, due, o->request.way, o->day, why);

    *may = false;
    if (status != TL_OK || !permission.allowed)
        return status;
    status = tl_work_person_read(&person, client, &due->case_id,
                                 tl_outgoing_purpose(o->request.way), why);
    *may = status == TL_OK && tl_hash_eq(&person.called, &to->person.called) &&
           tl_permission_join(&to->permission, &permission);
    tl_wipe(&person, sizeof person);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

/* The customer's number of a step, unless an earlier one of the person has the same. */
static const char *new_customer(const struct tl_outgoing *o, const struct tl_outgoing_place *place,
                                size_t at)
{
    const char *customer = o->due.item[place[at].step].customer;

    for (size_t i = 0; i < at && customer != NULL; i++) {
        const char *earlier = o->due.item[place[i].step].customer;

        if (earlier != NULL && strcmp(earlier, customer) == 0)
            return NULL;
    }
    return customer;
}

/* His debts for which nothing is due today, under each number he has, as far as he may be told of
 * them. */
static enum tl_status name_others(struct tl_outgoing *o, struct beside *beside,
                                  const struct tl_outgoing_place *place, size_t count,
                                  struct tl_why *why)
{
    struct tl_due_list others = {NULL, 0, 0};
    enum tl_status status;

    for (size_t i = 0; i < count; i++) {
        const char *customer = new_customer(o, place, i);

        if (customer != NULL)
            tl_due_beside(&others, o->book, customer);
    }
    status = tl_db_status(o->book->db, why);
    for (size_t i = 0; i < others.count && status == TL_OK; i++) {
        bool may = false;

        if (in_letter(o, place, count, &others.item[i].case_id))
            continue;
        status = may_name(o, &others.item[i], &o->step[place[0].step], &may, why);
        if (may)
            name_beside(beside, &others.item[i]);
    }
    tl_due_free(&others);
    return status;
}

static void set_money(struct tl_json *row, const char *key, int64_t minor, int64_t currency)
{
    char text[TL_MONEY_TEXT];

    tl_json_set_str(row, key, tl_money_text(text, minor, currency, TL_MONEY_PLAIN));
}

static void set_day(struct tl_json *row, const char *key, int32_t day)
{
    char text[11];

    tl_date_text(text, day);
    tl_json_set_str(row, key, day == TL_DATE_NONE ? "" : text);
}

static bool set_creditor(void *host, const struct tl_label *label)
{
    if (label->creditor.len > 0)
        tl_json_set(host, "creditor", tl_json_text(label->creditor));
    return false;
}

static void set_debt(struct tl_json *row, const struct tl_due *due)
{
    char currency[12];

    tl_work_currency(currency, due->currency);
    tl_json_set_str(row, "kind", tl_name_of(&tl_action_kind_names, due->kind));
    tl_json_set_str(row, "number", due->number);
    tl_json_set_str(row, "customer", due->customer != NULL ? due->customer : "");
    tl_json_set_str(row, "currency", currency);
    set_money(row, "owed", due->sums.owed_minor, due->currency);
    set_day(row, "due_on", due->due_on);
    tl_json_set_int(row, "days_past_due", due->days_past_due);
}

static void set_sums(struct tl_json *row, const struct tl_due *due)
{
    set_day(row, "itemised_on", due->opened_on);
    set_money(row, "itemised", due->sums.itemised_minor, due->currency);
    set_money(row, "interest", due->sums.interest_minor, due->currency);
    set_money(row, "fees", due->sums.fees_minor, due->currency);
    set_money(row, "paid", due->sums.paid_minor, due->currency);
    set_money(row, "credits", due->sums.credits_minor, due->currency);
}

static void set_hour(struct tl_json *row, const char *key, int32_t minute,
                     const struct tl_permission *permission)
{
    char text[8];

    (void)snprintf(text, sizeof text, "%02u:%02u", (uint32_t)minute / 60u % 24u,
                   (uint32_t)minute % 60u);
    tl_json_set_str(row, key, permission->zone[0] != '\0' ? text : "");
}

/* Only what that way needs of a person. */
static void set_person(struct tl_json *row, const struct tl_work_person *p,
                       const struct tl_permission *permission, enum tl_way way)
{
    char phone[sizeof p->phone];

    tl_json_set_str(row, "name", p->name);
    if (way == TL_WAY_EMAIL)
        tl_json_set_str(row, "email", p->email);
    if (way == TL_WAY_CALLS) {
        tl_work_phone(phone, p->phone);
        tl_json_set_str(row, "phone", phone);
        tl_json_set_str(row, "time_zone", permission->zone);
        set_hour(row, "call_from", permission->from_min, permission);
        set_hour(row, "call_to", permission->to_min, permission);
    }
    if (way != TL_WAY_LETTERS)
        return;
    tl_json_set_str(row, "street", p->street);
    tl_json_set_str(row, "postcode", p->postcode);
    tl_json_set_str(row, "city", p->city);
    tl_json_set_str(row, "state", p->state);
    tl_json_set_str(row, "country", p->country);
}

static bool has_deadline(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND || due->suit;
}

/* All that the row says, and what will be recorded of the steps beside the first. */
static void hash_row(struct tl_outgoing *o, const struct tl_outgoing_place *place, size_t count,
                     const struct tl_json *row, struct tl_hash *said)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "row");
    for (const struct tl_column *c = tl_export_shapes[o->request.way].section[0].columns;
         c->key != NULL; c++) {
        const char *text = tl_json_chars(tl_json_get(row, c->key));

        if (text != NULL)
            tl_hasher_put(&hasher, tl_bytes(text, strlen(text) + 1u));
    }
    for (size_t i = 0; i < count; i++) {
        tl_hasher_put(&hasher, tl_bytes(o->due.item[place[i].step].case_id.b, TL_ID_BYTES));
        tl_hasher_put(&hasher, tl_bytes(o->due.item[place[i].step].step.b, TL_HASH_BYTES));
        tl_hasher_u64(&hasher, (uint64_t)o->due.item[place[i].step].sums.owed_minor);
    }
    tl_hasher_done(&hasher, said);
}

enum tl_status tl_outgoing_fill(struct tl_outgoing *o, struct tl_outgoing_row *out,
                                struct tl_why *why)
{
    const struct tl_outgoing_place *place = out->place;
    size_t count = out->count;
    const struct tl_due *first = &o->due.item[place[0].step];
    const struct tl_outgoing_step *one = &o->step[place[0].step];
    struct beside beside = {.text = "", .currency = first->currency};
    struct tl_json *row;
    enum tl_status status = TL_OK;

    beside.together_minor = first->sums.owed_minor;
    for (size_t i = 1; i < count; i++) /* two steps of one debt are one debt */
        if (!in_letter(o, place, i, &o->due.item[place[i].step].case_id))
            name_beside(&beside, &o->due.item[place[i].step]);
    if (!tl_outgoing_is_alone(first))
        status = name_others(o, &beside, place, count, why);
    if (status != TL_OK)
        return status;
    if (beside.more > 0)
        (void)snprintf(beside.text + strlen(beside.text), 32, "; and %zu more", beside.more);
    row = tl_json_object();
    tl_json_set_str(row, "reference", ""); /* follows from all the rest */
    set_debt(row, first);
    tl_label_of(o->records, &first->case_id, &(struct tl_label_visitor){set_creditor, row});
    set_person(row, &one->person, &one->permission, o->request.way);
    if (o->request.way == TL_WAY_LETTERS) {
        set_day(row, "pay_by", has_deadline(first) ? o->pay_by : TL_DATE_NONE);
        set_sums(row, first);
    }
    tl_json_set_str(row, "others", beside.text);
    set_money(row, "together", beside.together_minor, first->currency);
    hash_row(o, place, count, row, &out->said);
    tl_json_set_int(row, "together_minor", beside.together_minor);
    out->json = row;
    return TL_OK;
}
