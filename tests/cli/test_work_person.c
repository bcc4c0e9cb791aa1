/* Who is one person: what many people have in common makes nobody the same. */
#include "people/same_person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

/* A person of up to eight fields: name, value, name, value. */
static struct tl_work_person person_of(const char *const words[16])
{
    uint8_t bytes[2048];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_personal data = {.version = 1};
    struct tl_work_person person;

    for (size_t i = 0; i < 16 && words[i] != NULL; i += 2) {
        const struct tl_personal_field field = {
            tl_bytes_str(words[i]), tl_bytes_str(words[i + 1]), {{0}}};

        tl_list_add(&data.fields, &buf, &tl_personal_field_record, &field);
    }
    tl_work_person_take(&person, &data);
    return person;
}

/* Two debts, with these customer numbers and owners. */
static enum tl_likeness grade(const char *const a[16], const char *const b[16],
                              struct tl_debt_of of_a, struct tl_debt_of of_b)
{
    const struct tl_work_person x = person_of(a);
    const struct tl_work_person y = person_of(b);
    const struct tl_identity_evidence both[] = {tl_evidence_of(&x, &of_a, TL_BYTES_NONE),
                                                tl_evidence_of(&y, &of_b, TL_BYTES_NONE)};

    return tl_person_grade(&both[0], &both[1]);
}

static bool joined(const char *const a[16], const char *const b[16], struct tl_debt_of of_a,
                   struct tl_debt_of of_b)
{
    return grade(a, b, of_a, of_b) == TL_PERSON_SAME;
}

/* At least a maybe. */
static bool alike(const char *const a[16], const char *const b[16])
{
    const struct tl_debt_of debt = {.consumer = true};

    return grade(a, b, debt, debt) != TL_PERSON_DIFFERENT;
}

static bool same_consumer(const char *const a[16], const char *const b[16])
{
    return joined(a, b, (struct tl_debt_of){.consumer = true},
                  (struct tl_debt_of){.consumer = true});
}

#define P(...) ((const char *const[16]){__VA_ARGS__})

static void one_however_it_is_written(void **state)
{
    (void)state;
    assert_true(alike(P("name", "Ann Able", "street", "12 Elm St.", "zip", "78701"),
                      P("name", "ABLE, ANN", "street", "12 ELM ST", "zip", "78701")));
    assert_true(alike(P("name", "Ann Able", "ssn", "123-45-6780"),
                      P("name", "Ann Burns", "ssn", "123456780")));
    assert_true(alike(P("name", "Ann Able", "phone", "512-555-0101"),
                      P("name", "Ann Able", "phone", "(512) 555 0101")));
}

static void nothing_said_is_nothing_in_common(void **state)
{
    static const char *const numbers[] = {"-", "n/a", "unknown", "000-00-0000", "***-**-1234"};

    (void)state;
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        assert_false(alike(P("name", "Ann Able", "ssn", numbers[i]),
                           P("name", "Bo Burns", "ssn", numbers[i])));
        assert_false(alike(P("name", "Bo Burns", "phone", numbers[i], "email", numbers[i]),
                           P("name", "Bo Burns", "phone", numbers[i], "email", numbers[i])));
    }
    assert_false(alike(P("name", "Bo Burns", "street", "Main Street", "city", "Reno"),
                       P("name", "Bo Burns", "street", "Main Street", "city", "Reno")));
    assert_false(alike(P("name", "Bo Burns", "street", "1 Main Street", "city", "Reno"),
                       P("name", "Bo Burns", "street", "1 Main Street", "city", "Austin")));
    assert_false(alike(P("name", "-", "street", "1 Main Street", "zip", "78701"),
                       P("name", "-", "street", "1 Main Street", "zip", "78701")));
}

#define HOME "street", "12 Elm St", "zip", "74103", "phone", "918-555-0101"

static void a_namesake_or_housemate_is_somebody_else(void **state)
{
    const struct tl_debt_of c1 = {.customer = "C1", .consumer = true};
    const struct tl_debt_of other_creditor = {.customer = "C1", .owner = 1, .consumer = true};

    (void)state;
    assert_false(same_consumer(P("name", "John Doe", HOME), P("name", "John Doe", HOME)));
    assert_false(same_consumer(P("name", "John Doe", HOME, "born", "1950-01-01"),
                               P("name", "John Doe", HOME, "born", "1985-01-01")));
    assert_false(same_consumer(P("name", "John Doe", HOME, "ssn", "666-11-1111"),
                               P("name", "Mary Doe", HOME, "ssn", "666-11-1111")));
    assert_false(joined(P("name", "Amy Long", HOME), P("name", "May Long", HOME), c1, c1));
    assert_false(joined(P("name", "John Doe", "ssn", "666-11-1111"),
                        P("name", "John Doe", "ssn", "666-22-2222"), c1, c1));
    assert_false(joined(P("name", "John Doe"), P("name", "John Doe"), c1, other_creditor));
    assert_true(joined(P("name", "John O'Doe"), P("name", "ODOE, JOHN"), c1, c1));
    assert_true(same_consumer(P("name", "John Doe", HOME, "born", "1950-01-02"),
                              P("name", "Doe, John", HOME, "dob", "1/2/1950")));
    assert_true(same_consumer(P("name", "Able, Ann M.", "ssn", "666-11-1111"),
                              P("name", "Ann Burns, Jr.", "ssn", "666111111")));
}

/* Half an address is a wrong one. */
static void what_has_no_room_is_told(void **state)
{
    char street[201];

    (void)state;
    (void)memset(street, 'x', sizeof street);
    (void)memcpy(street, "12 Elm ", 7);
    street[199] = '\0';
    assert_false(person_of(P("name", "Ann Able", "street", street)).cut);
    street[199] = 'x';
    street[200] = '\0';
    assert_true(person_of(P("name", "Ann Able", "street", street)).cut);
    assert_true(person_of(P("first_name", street, "surname", "Able")).cut);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_however_it_is_written),
        cmocka_unit_test(nothing_said_is_nothing_in_common),
        cmocka_unit_test(a_namesake_or_housemate_is_somebody_else),
        cmocka_unit_test(what_has_no_room_is_told),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
