/* Puts the debts of a person together, asks for leave, and writes the rows. */
#include "outgoing.h"

#include "base/mem.h"
#include "given.h"
#include "leave.h"
#include "person.h"
#include "same_person.h"
#include "work_words.h"

#include "call/say.h"
#include "tl/check.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COLUMN(key) TL_COLUMN(key, key, TEXT)
static const struct tl_column letters[] = {
    COLUMN("reference"), COLUMN("kind"),     COLUMN("number"),      COLUMN("customer"),
    COLUMN("name"),      COLUMN("street"),   COLUMN("postcode"),    COLUMN("city"),
    COLUMN("state"),     COLUMN("country"),  COLUMN("currency"),    COLUMN("owed"),
    COLUMN("due_on"),    COLUMN("pay_by"),   COLUMN("itemised_on"), COLUMN("itemised"),
    COLUMN("interest"),  COLUMN("fees"),     COLUMN("paid"),        COLUMN("credits"),
    COLUMN("others"),    COLUMN("together"), TL_COLUMN_END};
static const struct tl_column calls[] = {
    COLUMN("reference"), COLUMN("kind"),     COLUMN("number"),        COLUMN("customer"),
    COLUMN("name"),      COLUMN("phone"),    COLUMN("time_zone"),     COLUMN("call_from"),
    COLUMN("call_to"),   COLUMN("currency"), COLUMN("owed"),          COLUMN("due_on"),
    COLUMN("others"),    COLUMN("together"), COLUMN("days_past_due"), TL_COLUMN_END};
static const struct tl_column mails[] = {COLUMN("reference"), COLUMN("kind"),     COLUMN("number"),
                                         COLUMN("customer"),  COLUMN("name"),     COLUMN("email"),
                                         COLUMN("currency"),  COLUMN("owed"),     COLUMN("due_on"),
                                         COLUMN("others"),    COLUMN("together"), TL_COLUMN_END};
static const struct tl_column *const columns_of[TL_WAYS] = {letters, calls, mails};
static const struct tl_column plain[] = {
    TL_COLUMN("reference", "reference", TEXT),   TL_COLUMN("kind", "what", TEXT),
    TL_COLUMN("shown_number", "case", TEXT),     TL_COLUMN("shown_name", "name", TEXT),
    TL_COLUMN("shown_owed", "together", NUMBER), TL_COLUMN_END};

const struct tl_column *tl_outgoing_columns(enum tl_way way)
{
    return columns_of[way];
}

/* A step with its person. */
struct one {
    struct tl_work_person person;
    struct tl_leave_answer leave;
    bool out;            /* not to be reached now */
    struct tl_hash said; /* by the row, kept with its first step */
};

struct tl_outgoing_list {
    struct tl_outgoing request;
    const struct tl_outgoing *wanted;
    struct tl_own_book *own;
    struct tl_given given;
    struct tl_due_list due;
    struct one *one;
    size_t *first; /* of each step, the first one of the same person */
    int32_t day;
    char today[11];
    struct tl_json *rows;
    struct tl_json *left_out;
    size_t beyond; /* steps that the limit leaves for another time */
    size_t anew;   /* rows that had another reference on this day */
};

/* ---- who is left out ---- */

static void leave_out(struct tl_outgoing_list *o, size_t i, const char *reason)
{
    struct tl_json *row = NULL;
    struct tl_json *numbers;

    o->one[i].out = true;
    for (size_t n = 0; n < tl_json_count(o->left_out); n++) {
        const struct tl_json *other = tl_json_at(o->left_out, n);

        if (strcmp(tl_json_chars(tl_json_get(other, "reason")), reason) == 0)
            row = tl_json_keep(other);
    }
    if (row == NULL) {
        row = tl_json_object();
        tl_json_set_str(row, "reason", reason);
        tl_json_set(row, "numbers", tl_json_array());
        tl_json_add(o->left_out, tl_json_keep(row));
    }
    numbers = tl_json_keep(tl_json_get(row, "numbers"));
    tl_json_add(numbers, tl_json_str(o->due.item[i].number));
    tl_json_free(numbers);
    tl_json_free(row);
}

static void say_left_out(const struct tl_outgoing_list *o)
{
    for (size_t n = 0; n < tl_json_count(o->left_out); n++) {
        const struct tl_json *row = tl_json_at(o->left_out, n);

        tl_note("left out: %zu, %s", tl_json_count(tl_json_get(row, "numbers")),
                tl_json_chars(tl_json_get(row, "reason")));
    }
}

/* ---- people ---- */

static const char *missing(enum tl_way way, const struct tl_work_person *person)
{
    if (person->cut)
        return "a name, address or number in the vault is too long for a list";
    if (way == TL_WAY_CALLS)
        return person->phone[0] == '\0' ? "no telephone number in the vault" : NULL;
    if (way == TL_WAY_MAIL)
        return person->email[0] == '\0' ? "no e-mail address in the vault" : NULL;
    if (person->name[0] == '\0')
        return "no name in the vault";
    return person->street[0] == '\0' ? "no address in the vault" : NULL;
}

static const char *const purposes[TL_WAYS] = {"letter", "call", "mail"};

static const char came_back[] = "the last one came back: correct the address (tally vault put)";

/* Whatever else was put into the vault since is no correction. */
static bool is_old_address(struct tl_outgoing_list *o, size_t i)
{
    struct tl_hash address;

    if (o->wanted->again || o->wanted->way == TL_WAY_CALLS)
        return false;
    tl_work_person_address(&address, &o->one[i].person, o->wanted->way == TL_WAY_MAIL);
    return tl_given_came_back(&o->given, &o->due.item[i], &address);
}

static enum tl_status read_one(struct tl_outgoing_list *o, size_t i, struct tl_why *why)
{
    struct one *one = &o->one[i];
    const char *lacks;
    char reason[TL_WHY_MAX + 16u];
    enum tl_status status;

    if (!o->wanted->again && tl_given_before(&o->given, &o->due.item[i], o->wanted->way, reason)) {
        leave_out(o, i, reason);
        return TL_OK;
    }
    if (!o->wanted->again && o->wanted->way != TL_WAY_CALLS && o->due.item[i].came_back) {
        leave_out(o, i, came_back);
        return TL_OK;
    }
    status = tl_leave_ask(&one->leave, o->own->connection.client, &o->due.item[i], o->wanted->way,
                          o->day, why);
    if (status != TL_OK)
        return status;
    if (!one->leave.allowed) {
        leave_out(o, i, one->leave.reason);
        return TL_OK;
    }
    status = tl_work_person_read(&one->person, o->own->connection.client, &o->due.item[i].case_id,
                                 purposes[o->wanted->way], why);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED) {
        (void)snprintf(reason, sizeof reason, "the vault: %s", why->text);
        leave_out(o, i, reason);
        return TL_OK;
    }
    lacks = status == TL_OK ? missing(o->wanted->way, &one->person) : NULL;
    if (lacks != NULL)
        leave_out(o, i, lacks);
    else if (status == TL_OK && is_old_address(o, i))
        leave_out(o, i, came_back);
    return status;
}

/* ---- one person's debts ---- */

/* What the law wants said of one debt stands alone: others would overshadow it. */
static bool is_alone(const struct tl_due *due)
{
    return due->kind == TL_DUE_NOTICE;
}

static void add_mark(struct tl_mark_of *marks, size_t *count, const struct tl_hash *mark, size_t i)
{
    static const struct tl_hash none = {{0}};

    if (!tl_hash_eq(mark, &none))
        marks[(*count)++] = (struct tl_mark_of){*mark, i};
}

/* One number may stand for whoever buys once: known names have to agree, too. */
static void mark_customer(struct tl_hash *out, const char *number, const struct tl_hash *called)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "customer");
    tl_hasher_put(&hasher, tl_bytes(called->b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes_str(number));
    tl_hasher_done(&hasher, out);
}

/* Who has a customer's number in common or, once the vault was read, something that it knows. */
static void find_persons(struct tl_outgoing_list *o, bool read)
{
    struct tl_mark_of *marks = tl_mem_new(o->due.count * (TL_PERSON_KEYS + 1u) + 1u, sizeof *marks);
    size_t count = 0;

    for (size_t i = 0; i < o->due.count; i++) {
        const char *number = o->due.item[i].customer;
        struct tl_hash customer;

        if (o->one[i].out || is_alone(&o->due.item[i]))
            continue;
        if (number != NULL) {
            mark_customer(&customer, number, &o->one[i].person.called);
            add_mark(marks, &count, &customer, i);
        }
        for (uint32_t k = 0; read && k < TL_PERSON_KEYS; k++)
            add_mark(marks, &count, &o->one[i].person.key[k], i);
    }
    tl_same_person(o->first, o->due.count, marks, count);
    tl_mem_free(marks);
}

/* Nobody's data are read for a letter that is not made: beyond the limit only those of a customer
 * who gets one already. */
static enum tl_status read_persons(struct tl_outgoing_list *o, struct tl_why *why)
{
    bool *served = tl_mem_new(o->due.count + 1u, sizeof *served);
    enum tl_status status = TL_OK;
    struct tl_progress progress;
    int64_t count = 0;

    find_persons(o, false);
    tl_progress_start(&progress, &tl_say_listener, "asking whether and where", o->due.count);
    for (size_t i = 0; i < o->due.count && status == TL_OK; i++) {
        bool *customer = &served[o->first[i]];

        if (!*customer && count >= o->wanted->limit) {
            o->one[i].out = true;
            o->beyond++;
            continue;
        }
        status = read_one(o, i, why);
        tl_progress_step(&progress, i);
        count += !o->one[i].out && !*customer;
        *customer = *customer || !o->one[i].out;
    }
    tl_progress_end(&progress);
    tl_mem_free(served);
    return status;
}

/* A demand goes before a reminder, whatever is older. */
static uint32_t rank(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND ? 0 : due->kind == TL_DUE_PREDUE_REMINDER ? 2 : 1;
}

struct place {
    size_t group;
    uint32_t rank;
    size_t step;
};

static int by_group(const void *a, const void *b)
{
    const struct place *x = a;
    const struct place *y = b;

    if (x->group != y->group)
        return x->group < y->group ? -1 : 1;
    if (x->rank != y->rank)
        return x->rank < y->rank ? -1 : 1;
    return x->step < y->step ? -1 : x->step > y->step;
}

/* ---- a row ---- */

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
    char money[TL_WORK_MONEY];

    if (due->currency == beside->currency)
        beside->together_minor += due->sums.owed_minor;
    tl_work_money(money, due->sums.owed_minor, due->currency);
    if (len + strlen(due->number) + strlen(money) + 32u > sizeof beside->text)
        beside->more++;
    else
        (void)snprintf(beside->text + len, sizeof beside->text - len, "%s%s %s",
                       len > 0 ? "; " : "", due->number, money);
}

static bool in_letter(const struct tl_outgoing_list *o, const struct place *place, size_t count,
                      const struct tl_id *case_id)
{
    for (size_t i = 0; i < count; i++)
        if (memcmp(o->due.item[place[i].step].case_id.b, case_id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* May a debt be named to a person: it is his, and he may be told of it by that way; calls keep to
 * its hours. */
static enum tl_status may_name(struct tl_outgoing_list *o, const struct tl_due *due, struct one *to,
                               bool *may, struct tl_why *why)
{
    struct tl_client *client = o->own->connection.client;
    struct tl_work_person person;
    struct tl_leave_answer leave;
    enum tl_status status = tl_leave_ask(&leave, client, due, o->wanted->way, o->day, why);

    *may = false;
    if (status != TL_OK || !leave.allowed)
        return status;
    status = tl_work_person_read(&person, client, &due->case_id, purposes[o->wanted->way], why);
    *may = status == TL_OK && tl_hash_eq(&person.called, &to->person.called) &&
           tl_leave_join(&to->leave, &leave);
    tl_wipe(&person, sizeof person);
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED ? TL_OK : status;
}

/* The customer's number of a step, unless an earlier one of the person has the same. */
static const char *new_customer(const struct tl_outgoing_list *o, const struct place *place,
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
static enum tl_status name_others(struct tl_outgoing_list *o, struct beside *beside,
                                  const struct place *place, size_t count, struct tl_why *why)
{
    struct tl_due_list others = {NULL, 0, 0};
    enum tl_status status;

    for (size_t i = 0; i < count; i++) {
        const char *customer = new_customer(o, place, i);

        if (customer != NULL)
            tl_due_beside(&others, &o->own->book, customer);
    }
    status = tl_db_status(o->own->book.db, why);
    for (size_t i = 0; i < others.count && status == TL_OK; i++) {
        bool may = false;

        if (in_letter(o, place, count, &others.item[i].case_id))
            continue;
        status = may_name(o, &others.item[i], &o->one[place[0].step], &may, why);
        if (may)
            name_beside(beside, &others.item[i]);
    }
    tl_due_free(&others);
    return status;
}

static void set_money(struct tl_json *row, const char *key, int64_t minor, int64_t currency)
{
    char text[TL_WORK_MONEY];

    tl_work_amount(text, minor, currency);
    tl_json_set_str(row, key, text);
}

static void set_day(struct tl_json *row, const char *key, int32_t day)
{
    char text[11];

    tl_date_text(text, day);
    tl_json_set_str(row, key, day == TL_DATE_NONE ? "" : text);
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
                     const struct tl_leave_answer *leave)
{
    char text[8];

    (void)snprintf(text, sizeof text, "%02u:%02u", (uint32_t)minute / 60u % 24u,
                   (uint32_t)minute % 60u);
    tl_json_set_str(row, key, leave->zone[0] != '\0' ? text : "");
}

/* Only what that way needs of a person. */
static void set_person(struct tl_json *row, const struct tl_work_person *p,
                       const struct tl_leave_answer *leave, enum tl_way way)
{
    char phone[sizeof p->phone];

    tl_json_set_str(row, "name", p->name);
    if (way == TL_WAY_MAIL)
        tl_json_set_str(row, "email", p->email);
    if (way == TL_WAY_CALLS) {
        tl_work_phone(phone, p->phone);
        tl_json_set_str(row, "phone", phone);
        tl_json_set_str(row, "time_zone", leave->zone);
        set_hour(row, "call_from", leave->from_min, leave);
        set_hour(row, "call_to", leave->to_min, leave);
    }
    if (way != TL_WAY_LETTERS)
        return;
    tl_json_set_str(row, "street", p->street);
    tl_json_set_str(row, "postcode", p->postcode);
    tl_json_set_str(row, "city", p->city);
    tl_json_set_str(row, "state", p->state);
    tl_json_set_str(row, "country", p->country);
}

static void set_shown(struct tl_json *row, const struct tl_due *due, const struct one *one,
                      int64_t together_minor)
{
    char text[4u * 24u + 4u];
    char money[TL_WORK_MONEY];

    (void)tl_work_cut(text, sizeof text, due->number, 18);
    tl_json_set_str(row, "shown_number", text);
    (void)tl_work_cut(text, sizeof text, one->person.name, 20);
    tl_json_set_str(row, "shown_name", text);
    tl_work_money(money, together_minor, due->currency);
    tl_json_set_str(row, "shown_owed", money);
}

static int32_t pay_by(const struct tl_outgoing_list *o)
{
    return o->day + (int32_t)o->wanted->deadline_days;
}

static bool has_deadline(const struct tl_due *due)
{
    return due->kind == TL_DUE_DEMAND || due->suit;
}

/* Unlike every one that any of its steps had: their entries are told apart by its number. */
static void make_reference(struct tl_outgoing_list *o, const struct place *place, size_t count,
                           char out[TL_GIVEN_REFERENCE])
{
    const struct tl_due *first = &o->due.item[place[0].step];
    const struct tl_civil date = tl_date_to_civil(o->day);
    const char *mail = o->wanted->way == TL_WAY_MAIL ? "-m" : "";
    uint32_t times = 0;
    int len;

    for (size_t i = 0; i < count; i++) {
        uint32_t of_step = tl_given_times(&o->given, &o->due.item[place[i].step], o->wanted->way);

        times = of_step > times ? of_step : times;
    }
    len = snprintf(out, TL_GIVEN_REFERENCE, "%" PRIu64 "-%04d%02d%02d%s", first->leaf,
                   (int)date.year, (int)date.month, (int)date.day, mail);
    o->anew += times > 0;
    if (times > 0)
        (void)snprintf(out + len, TL_GIVEN_REFERENCE - (size_t)len, "%s%u",
                       mail[0] != '\0' ? "" : "-", (unsigned)times + 1u);
}

/* All that the row says, and what will be recorded of the steps beside the first. */
static void hash_row(struct tl_outgoing_list *o, const struct place *place, size_t count,
                     const struct tl_json *row)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "row");
    for (const struct tl_column *c = columns_of[o->wanted->way]; c->key != NULL; c++) {
        const char *text = tl_json_chars(tl_json_get(row, c->key));

        if (text != NULL)
            tl_hasher_put(&hasher, tl_bytes(text, strlen(text) + 1u));
    }
    for (size_t i = 0; i < count; i++) {
        tl_hasher_u64(&hasher, o->due.item[place[i].step].leaf);
        tl_hasher_u64(&hasher, (uint64_t)o->due.item[place[i].step].sums.owed_minor);
    }
    tl_hasher_done(&hasher, &o->one[place[0].step].said);
}

/* All steps of one person, the one that is served first. */
static enum tl_status add_row(struct tl_outgoing_list *o, const struct place *place, size_t count,
                              struct tl_why *why)
{
    const struct tl_due *first = &o->due.item[place[0].step];
    const struct one *one = &o->one[place[0].step];
    struct beside beside = {.text = "", .currency = first->currency};
    struct tl_json *row;
    enum tl_status status = TL_OK;

    beside.together_minor = first->sums.owed_minor;
    for (size_t i = 1; i < count; i++) /* two steps of one debt are one debt */
        if (!in_letter(o, place, i, &o->due.item[place[i].step].case_id))
            name_beside(&beside, &o->due.item[place[i].step]);
    if (!is_alone(first))
        status = name_others(o, &beside, place, count, why);
    if (status != TL_OK)
        return status;
    if (beside.more > 0)
        (void)snprintf(beside.text + strlen(beside.text), 32, "; and %zu more", beside.more);
    row = tl_json_object();
    tl_json_set_str(row, "reference", ""); /* follows from all the rest */
    set_debt(row, first);
    set_person(row, &one->person, &one->leave, o->wanted->way);
    if (o->wanted->way == TL_WAY_LETTERS) {
        set_day(row, "pay_by", has_deadline(first) ? pay_by(o) : TL_DATE_NONE);
        set_sums(row, first);
    }
    tl_json_set_str(row, "others", beside.text);
    set_money(row, "together", beside.together_minor, first->currency);
    hash_row(o, place, count, row);
    if (o->wanted->preview)
        set_shown(row, first, one, beside.together_minor);
    tl_json_add(o->rows, row);
    return TL_OK;
}

/* ---- all of it ---- */

static size_t person_end(const struct place *place, size_t from, size_t count)
{
    size_t to = from + 1;

    while (to < count && place[to].group == place[from].group)
        to++;
    return to;
}

static void keep_steps(struct tl_outgoing_list *o, const struct place *place, size_t count,
                       const char *reference)
{
    const struct one *first = &o->one[place[0].step];
    struct tl_hash address;

    tl_work_person_address(&address, &first->person, o->wanted->way == TL_WAY_MAIL);
    for (size_t i = 0; i < count; i++) {
        struct tl_due due = o->due.item[place[i].step];

        if (first->leave.zone[0] != '\0') { /* the clock by which a result says its time */
            due.places = 1;
            due.place[0] = first->leave.place;
        }
        tl_given_put(&o->given, &due, o->wanted->way, reference, pay_by(o));
        tl_given_mark(&o->given, &due, reference, &first->said, &address);
    }
}

/* At the end, in one go: whoever else wants the file does not wait for the node.  But before
 * anything is printed: a reference in half a list must keep its meaning, too. */
static enum tl_status set_references(struct tl_outgoing_list *o, const struct place *place,
                                     size_t count, struct tl_why *why)
{
    tl_given_begin(&o->given);
    for (size_t i = 0, n = 0; i < count; n++) {
        size_t to = person_end(place, i, count);
        size_t first = place[i].step;
        struct tl_json *row = tl_json_keep(tl_json_at(o->rows, n));
        char reference[TL_GIVEN_REFERENCE];

        if (!tl_given_same(&o->given, &o->due.item[first], &o->one[first].said, reference)) {
            make_reference(o, place + i, to - i, reference);
            if (!o->wanted->preview)
                keep_steps(o, place + i, to - i, reference);
        }
        tl_json_set_str(row, "reference", reference);
        tl_json_free(row);
        i = to;
    }
    return tl_given_end(&o->given, why);
}

enum tl_status tl_outgoing_confirm(struct tl_outgoing_list *o, struct tl_why *why)
{
    TL_CHECK(!o->wanted->preview);
    if (o->anew > 0)
        tl_note("%zu were on an earlier list of this day, and have a new reference", o->anew);
    tl_given_begin(&o->given);
    for (size_t n = 0; n < tl_json_count(o->rows); n++)
        tl_given_written(&o->given,
                         tl_json_chars(tl_json_get(tl_json_at(o->rows, n), "reference")));
    return tl_given_end(&o->given, why);
}

/* One call is about all debts of a person, in hours that suit each: what none suits waits. */
static size_t join_hours(struct tl_outgoing_list *o, struct place *place, size_t count)
{
    size_t kept = 0;
    size_t first = 0; /* of the person */

    for (size_t i = 0; i < count; i++) {
        if (kept == 0 || place[i].group != place[first].group)
            first = kept;
        else if (!tl_leave_join(&o->one[place[first].step].leave, &o->one[place[i].step].leave)) {
            leave_out(o, place[i].step, "no hour suits it and another debt of the same person");
            continue;
        }
        place[kept++] = place[i];
    }
    return kept;
}

static enum tl_status add_rows(struct tl_outgoing_list *o, struct tl_why *why)
{
    struct place *place = tl_mem_new(o->due.count + 1u, sizeof *place);
    enum tl_status status = TL_OK;
    size_t count = 0;
    size_t done = 0;

    for (size_t i = 0; i < o->due.count; i++)
        if (!o->one[i].out)
            place[count++] = (struct place){o->first[i], rank(&o->due.item[i]), i};
    if (count > 1)
        qsort(place, count, sizeof *place, by_group);
    count = join_hours(o, place, count);
    /* Who had a customer's number in common may be several people after all. */
    while (done < count && status == TL_OK && (int64_t)tl_json_count(o->rows) < o->wanted->limit) {
        size_t to = person_end(place, done, count);

        status = add_row(o, place + done, to - done, why);
        done = to;
    }
    o->beyond += count - done;
    if (status == TL_OK)
        status = set_references(o, place, done, why);
    tl_mem_free(place);
    return status;
}

static enum tl_status gather(struct tl_outgoing_list *o, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    tl_due_load(&o->due, &o->own->book, o->wanted->way, o->wanted->kinds);
    status = tl_db_status(o->own->book.db, why);
    o->one = tl_mem_new(o->due.count + 1u, sizeof *o->one);
    o->first = tl_mem_new(o->due.count + 1u, sizeof *o->first);
    if (status == TL_OK)
        status = read_persons(o, why);
    if (status != TL_OK)
        return status;
    find_persons(o, true);
    return add_rows(o, why);
}

void tl_outgoing_print(const struct tl_outgoing_list *o, const struct tl_out *out)
{
    struct tl_json *answer;

    if (out->format == TL_OUT_JSON) {
        answer = tl_json_object();
        tl_json_set(answer, tl_way_names[o->wanted->way], tl_json_keep(o->rows));
        tl_json_set(answer, "left_out", tl_json_keep(o->left_out));
        tl_json_print(answer, stdout);
        tl_json_free(answer);
        return;
    }
    tl_note("%s: %zu, for %zu steps that are due", tl_way_names[o->wanted->way],
            tl_json_count(o->rows), o->due.count);
    if (o->beyond > 0)
        tl_note("%zu steps are beyond --limit", o->beyond);
    say_left_out(o);
    if (out->format == TL_OUT_CSV || tl_json_count(o->rows) > 0)
        tl_out_rows(out, out->format == TL_OUT_CSV ? columns_of[o->wanted->way] : plain, o->rows);
    if (out->format == TL_OUT_TABLE && tl_json_count(o->rows) > 0)
        tl_note("nothing is given out yet: --csv has every field, and notes what went out");
}

enum tl_status tl_outgoing_prepare(struct tl_outgoing_list **out, const struct tl_outgoing *wanted,
                                   struct tl_own_book *own, struct tl_why *why)
{
    struct tl_outgoing_list *o = tl_mem_new(1, sizeof *o);
    enum tl_status status;

    *o = (struct tl_outgoing_list){.request = *wanted,
                                   .wanted = &o->request,
                                   .own = own,
                                   .day = own->book.closed_on + 1,
                                   .rows = tl_json_array(),
                                   .left_out = tl_json_array()};
    tl_date_text(o->today, o->day);
    o->given.today = o->today;
    status = tl_given_open(&o->given, &own->connection.genesis.chain_id, why);
    if (status == TL_OK)
        status = gather(o, why);
    if (status != TL_OK)
        tl_outgoing_free(o);
    *out = status == TL_OK ? o : NULL;
    return status;
}

void tl_outgoing_free(struct tl_outgoing_list *o)
{
    if (o == NULL)
        return;
    tl_given_close(&o->given);
    if (o->one != NULL)
        tl_wipe(o->one, o->due.count * sizeof *o->one);
    tl_mem_free(o->one);
    tl_mem_free(o->first);
    tl_due_free(&o->due);
    tl_json_free(o->rows);
    tl_json_free(o->left_out);
    tl_mem_free(o);
}
