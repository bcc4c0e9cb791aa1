/* How people, addresses, debts and checks are written.  There are few names, so that they meet. */
#include "world.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_DEBT  1000
#define FIRST_CHECK 20000

const char *const state_words[] = {"TX", "OH", "CA", "NY", "MA", "MD", "CT", "WI", NULL};
const char *const product_titles[] = {"Goods", "Credit card", "Medical", "Rent", "Pledge"};
const char *const client_names[2][CLIENTS] = {{"Birch Supply", "Cedar Freight", "Dune Paper"},
                                              {"Lakeside Dental", "Prairie Bank", "Elm Court"}};

static const struct {
    const char *city;
    const char *zip;
} towns[STATES] = {{"Austin", "78701"},   {"Columbus", "43215"},  {"Fresno", "93721"},
                   {"Albany", "12207"},   {"Worcester", "01608"}, {"Laurel", "20707"},
                   {"Hartford", "06103"}, {"Madison", "53703"}};
static const int area_codes[STATES] = {512, 614, 559, 518, 508, 301, 860, 608};

static const char *const first_names[FIRST_NAMES] = {
    "Maria", "James", "Linda", "Robert", "Ana",  "David", "Susan", "Kevin", "Nora",  "Omar",
    "Grace", "Peter", "Ellen", "Victor", "Rosa", "Henry", "Joyce", "Caleb", "Irene", "Samuel"};
static const char *const last_names[] = {
    "Garcia", "Smith", "Nguyen", "Johnson", "Patel",  "Brown", "Lopez",  "Miller", "Davis", "Kim",
    "Wilson", "Moore", "Taylor", "Clark",   "Walker", "Young", "Wright", "Torres", "Hill",  "Reed"};
static const char *const trades[] = {"Tools",   "Cafe",     "Printing", "Auto",     "Bakery",
                                     "Roofing", "Labs",     "Nursery",  "Electric", "Plumbing",
                                     "Foundry", "Books",    "Marine",   "Textiles", "Glass",
                                     "Farms",   "Catering", "Lumber",   "Signs",    "Movers"};

const char *first_name(int person)
{
    return first_names[world->person[person].name % FIRST_NAMES];
}

const char *last_name(int person)
{
    return last_names[world->person[person].name / FIRST_NAMES];
}

const char *name_of(int person)
{
    /* Two parents can have jobs of one name. */
    if (world->person[person].parent != 0)
        return short_text("%s Court", last_name(person));
    if (world->setup.consumers)
        return short_text("%s %s", first_name(person), last_name(person));
    return short_text("%s %s LLC", last_name(person),
                      trades[world->person[person].name % COUNT_OF(trades)]);
}

const char *name_in_books(int person)
{
    const int parent = world->person[person].parent;

    return parent != 0 ? short_text("%s:%s", name_of(parent), name_of(person)) : name_of(person);
}

/* Nobody comes of age within a tape. */
const char *birth_date(int person)
{
    return date_text(-366 * world->person[person].age - world->person[person].born_with % 100);
}

const char *ssn_of(int person)
{
    return short_text("412-55-%04d", 1000 + person);
}

/* People keep their first number when they move. */
const char *phone_of(int person)
{
    return short_text("%d555%04d", area_codes[world->person[person].first_state], 1000 + person);
}

int person_with_phone(const char *phone)
{
    const size_t len = strlen(phone);
    const long person = len >= 4 ? strtol(phone + len - 4, NULL, 10) - 1000 : 0;

    return person > 0 && person <= PEOPLE_MAX ? (int)person : 0;
}

const char *email_text(int mailbox)
{
    if (mailbox == NO_MAILBOX)
        return "";
    return mailbox == FILLER_MAILBOX ? "none@none.example"
                                     : short_text("box%d@mail%d.example", mailbox, mailbox);
}

int mailbox_named(const char *email)
{
    if (strcmp(email, email_text(FILLER_MAILBOX)) == 0)
        return FILLER_MAILBOX;
    return strncmp(email, "box", 3) == 0 ? (int)strtol(email + 3, NULL, 10) : NO_MAILBOX;
}

const char *street_text(int home)
{
    return short_text("%d Elm Street", home);
}

const char *city_of(int state)
{
    return towns[state].city;
}

const char *zip_of(int state)
{
    return towns[state].zip;
}

const char *customer_number(int person)
{
    return short_text("C-%d", person);
}

int person_with_number(const char *customer)
{
    return strncmp(customer, "C-", 2) == 0 ? (int)strtol(customer + 2, NULL, 10) : 0;
}

const char *account_of(int person)
{
    return short_text("7700%03d", person);
}

const char *debt_number(int debt)
{
    return short_text("INV-%d",
                      FIRST_DEBT +
                          (world->debt[debt].number_of != 0 ? world->debt[debt].number_of : debt));
}

int debt_named(const char *text)
{
    const long debt = strncmp(text, "INV-", 4) == 0 ? strtol(text + 4, NULL, 10) - FIRST_DEBT : 0;

    if (debt <= 0 || debt > world->debts || world->debt[debt].person == 0)
        return 0;
    return world->debt[debt].renumbered != 0 ? world->debt[debt].renumbered : (int)debt;
}

int own_debt_named(int person, const char *text)
{
    const int debt = debt_named(text);
    const int earlier = world->debt[debt].number_of;

    return earlier != 0 && head_of(world->debt[earlier].person) == head_of(person) ? earlier : debt;
}

const char *money_text(int minor)
{
    return short_text("%s%d.%02d", minor < 0 ? "-" : "", abs(minor) / 100, abs(minor) % 100);
}

int check_number(const struct transaction *transaction)
{
    return FIRST_CHECK + (int)(transaction - world->transaction);
}

struct transaction *transaction_named(const char *text)
{
    while (*text != '\0') {
        char *end = NULL;
        const long index = isdigit((unsigned char)*text) ? strtol(text, &end, 10) - FIRST_CHECK : 0;

        if (index > 0 && index <= world->transactions)
            return &world->transaction[index];
        text = end != NULL ? end : text + 1;
    }
    return NULL;
}
