/* The one rule of identity: how two records are graded, and how many are grouped. */
#include "people/same_person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* "name=Ann Able|born=1980-01-02".  `customer`, `client` and `business` are the debt's. */
static struct tl_identity_evidence evidence(const char *text)
{
    uint8_t bytes[2048];
    char copy[400];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_personal data = {.version = 1};
    struct tl_debt_of debt = {.consumer = true};
    struct tl_work_person person;

    (void)snprintf(copy, sizeof copy, "%s", text);
    for (char *name = strtok(copy, "|"); name != NULL; name = strtok(NULL, "|")) {
        char *value = strchr(name, '=') + 1;

        value[-1] = '\0';
        debt.customer = strcmp(name, "customer") == 0 ? value : debt.customer;
        debt.owner = strcmp(name, "client") == 0 ? (uint32_t)value[0] : debt.owner;
        debt.consumer = debt.consumer && strcmp(name, "business") != 0;
        tl_list_add(&data.fields, &buf, &tl_personal_field_record,
                    &(struct tl_personal_field){tl_bytes_str(name), tl_bytes_str(value), {{0}}});
    }
    tl_work_person_take(&person, &data);
    return tl_evidence_of(&person, &debt, tl_bytes_str("key"));
}

#define ANN        "name=Ann Able"
#define SSN        "|ssn=412-55-1234"
#define OTHER_SSN  "|ssn=412-55-1235"
#define BORN       "|born=1980-01-02"
#define OTHER_BORN "|born=2004-05-06"
#define HOME       "|street=12 North Main Street|zip=78701"
#define ACME       "business=|name=Acme Tools"

static const struct {
    enum tl_likeness grade;
    const char *one;
    const char *other;
} pairs[] = {
    {TL_PERSON_SAME, ANN SSN, "name=ABLE, ANN|ssn=412551234"},
    {TL_PERSON_SAME, ANN SSN, "name=Ann Baker" SSN},
    {TL_PERSON_SAME, ANN SSN BORN, "name=Nancy Able" SSN "|dob=1/2/1980"},
    {TL_PERSON_SAME, ANN BORN HOME, "name=Ms. Ann B. Able" BORN "|street=12 N Main St|zip=78701-1"},
    {TL_PERSON_SAME, "name=José Peña" BORN "|phone=(512) 555-0188",
     "name=PENA JOSE" BORN "|phone=+1 512 555 0188"},
    {TL_PERSON_SAME, ANN BORN "|email=Ann@Example.org", ANN BORN "|email=ann@example.org"},
    {TL_PERSON_SAME, ANN "|customer=C1", ANN "|customer=C1"},
    {TL_PERSON_SAME, "name=Al Able Jr." SSN, "name=Al Able" SSN},
    {TL_PERSON_MAYBE, ANN BORN, ANN BORN},
    {TL_PERSON_MAYBE, ANN HOME, ANN HOME},
    {TL_PERSON_MAYBE, ANN SSN, "name=Bob Able" SSN},
    {TL_PERSON_MAYBE, ANN SSN BORN, ANN SSN OTHER_BORN},
    {TL_PERSON_MAYBE, ANN SSN BORN HOME, ANN OTHER_SSN BORN HOME},
    {TL_PERSON_MAYBE, ANN BORN "|customer=C1", ANN OTHER_BORN "|customer=C1"},
    {TL_PERSON_MAYBE, "name=Al Able, Jr." SSN, "name=Able, Al Sr" SSN},
    {TL_PERSON_MAYBE, "name=Al Able Jr.|customer=C1", "name=Al Able|customer=C1"},
    {TL_PERSON_DIFFERENT, ANN, ANN},
    {TL_PERSON_DIFFERENT, ANN "|customer=Ann Able", ANN "|customer=Ann Able"},
    {TL_PERSON_DIFFERENT, ANN "|customer=C1|client=a", ANN "|customer=C1|client=b"},
    {TL_PERSON_DIFFERENT, ANN "|customer=CASH", "name=Bob Baker|customer=CASH"},
    {TL_PERSON_DIFFERENT, ANN SSN BORN HOME, ANN OTHER_SSN OTHER_BORN HOME},
    {TL_PERSON_DIFFERENT, "name=Al Able Jr" BORN HOME, "name=Al Able Sr" OTHER_BORN HOME},
    {TL_PERSON_DIFFERENT, ANN BORN HOME, "name=Amy Able" BORN HOME},
    {TL_PERSON_DIFFERENT, "name=Ana Luz Diaz" BORN HOME, "name=Ana Lia Diaz" BORN HOME},
    {TL_PERSON_DIFFERENT, ANN "|ssn=000-00-0000|phone=0000000",
     ANN "|ssn=000-00-0000|phone=0000000"},
    {TL_PERSON_DIFFERENT, ANN HOME, ANN "|street=12 Oak Street|zip=78701"},
    {TL_PERSON_SAME, ACME "|customer=C1", ACME "|customer=C1"},
    {TL_PERSON_SAME, ACME, "business=|name=ACME TOOLS|customer=C1"},
    {TL_PERSON_SAME, ACME HOME "|customer=C1", ACME HOME "|customer=C2"},
    {TL_PERSON_DIFFERENT, ACME "|customer=C1", ACME "|customer=C2"},
    {TL_PERSON_DIFFERENT, ACME SSN HOME "|client=a", ACME SSN HOME "|client=b"},
    {TL_PERSON_DIFFERENT, ACME "|parent_name=East", ACME "|parent_name=West"},
    {TL_PERSON_DIFFERENT, ACME SSN, ACME OTHER_SSN}};

static void two_records_get_their_grade(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        const struct tl_identity_evidence both[] = {evidence(pairs[i].one),
                                                    evidence(pairs[i].other)};
        size_t same[2];
        size_t alike[2];

        tl_people_group(same, both, 2, TL_PERSON_SAME);
        tl_people_group(alike, both, 2, TL_PERSON_MAYBE);
        if (tl_person_grade(&both[0], &both[1]) != pairs[i].grade ||
            tl_person_grade(&both[1], &both[0]) != pairs[i].grade ||
            (same[1] == 0) != (pairs[i].grade == TL_PERSON_SAME) ||
            (alike[1] == 0) != (pairs[i].grade != TL_PERSON_DIFFERENT))
            fail_msg("%s and %s", pairs[i].one, pairs[i].other);
    }
}

static void records_are_joined_over_a_third(void **state)
{
    const struct tl_identity_evidence all[] = {evidence("name=Bob Baker"), evidence(ANN SSN),
                                               evidence(ANN BORN HOME),
                                               evidence(ANN SSN BORN HOME)};
    size_t first[4];

    (void)state;
    tl_people_group(first, all, 4, TL_PERSON_SAME);
    assert_memory_equal(first, ((size_t[]){0, 1, 1, 1}), sizeof first);
}

static void a_third_never_joins_two_that_conflict(void **state)
{
    const struct tl_identity_evidence all[] = {evidence(ANN SSN BORN HOME), evidence(ANN BORN HOME),
                                               evidence(ANN OTHER_SSN BORN HOME)};
    size_t first[3];

    (void)state;
    tl_people_group(first, all, 3, TL_PERSON_SAME);
    assert_memory_equal(first, ((size_t[]){0, 1, 2}), sizeof first);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_records_get_their_grade),
        cmocka_unit_test(records_are_joined_over_a_third),
        cmocka_unit_test(a_third_never_joins_two_that_conflict),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
