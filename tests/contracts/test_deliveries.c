/* Files on their way to the bureaus, and reports that name their bureaus.  A plain model of who
 * still waits for each file is the oracle for random entries. */
#include "rig.h"

#include "gen.h"

#include "tl/delivery.h"
#include "tl/documents.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define BIT(member) (UINT32_C(1) << (member))
enum { DAY = 10001, FILES = 6 };

static struct tl_id file_id(uint32_t sender, uint32_t number)
{
    struct tl_id id = {TL_FILE_ID_PREFIX};

    id.b[TL_FILE_ID_SENDER] = (uint8_t)sender;
    id.b[TL_ID_BYTES - 1u] = (uint8_t)number;
    return id;
}

/* Whether the entry took effect. */
static bool takes(struct rig *rig, uint32_t member, enum tl_type type, uint32_t case_no,
                  const void *body)
{
    const uint32_t before = rig->decisions;

    rig_send(rig, member, type, case_no, DAY, NULL, body);
    assert_int_equal(rig->last, TL_OK);
    for (uint32_t i = before; i < rig->decisions; i++)
        if (rig->decision[i].type == TL_DECISION_DENIED)
            return false;
    return true;
}

static bool sends(struct rig *rig, uint32_t member, struct tl_id id, uint32_t bureaus,
                  uint32_t parts)
{
    struct tl_body_metro2_sent body = {.file = id, .cycle = 199705, .bureaus = bureaus};
    uint8_t room[256];
    struct tl_buf list = tl_buf(room, sizeof room);

    for (uint32_t i = 0; i < parts; i++)
        tl_list_add(&body.parts, &list, &tl_body_document_record,
                    &(struct tl_body_document){.bytes = 500, .document = {{(uint8_t)i}}});
    return takes(rig, member, TL_ENTRY_METRO2_SENT, 0, &body);
}

/* The bureaus for which the vaults still keep the file. */
static uint32_t kept_for(struct rig *rig, struct tl_id id)
{
    struct tl_documents all;
    struct tl_document part;
    uint32_t readers = 0;

    if (tl_documents_load(&all, rig->state, &id) != TL_OK)
        return 0;
    while (tl_list_next(&all.documents, &tl_document_record, &part))
        readers |= part.withdrawn ? 0 : part.readers;
    return readers;
}

static void play(struct gen *gen)
{
    struct {
        bool sent;
        uint32_t waiting;
    } model[2][FILES] = {};
    struct rig rig;
    uint32_t second;

    rig_open(&rig, 0, 1);
    second = rig_member(&rig, "bureau-b", TL_ROLE_BUREAU);
    for (int step = 0; step < 80; step++) {
        const uint32_t sender = gen_below(gen, 2) == 0 ? CITY : NORTH;
        const uint32_t number = (uint32_t)gen_below(gen, FILES);
        const uint32_t bureau = gen_below(gen, 2) == 0 ? BUREAU : second;
        const uint32_t choices[] = {BIT(bureau), BIT(BUREAU) | BIT(second),
                                    BIT(BUREAU) | BIT(second), BIT(bureau) | BIT(SOUTH), 0};
        const uint64_t choice = gen_below(gen, 5);
        const uint32_t author = gen_below(gen, 6) == 0 ? SOUTH : sender;
        const uint32_t parts = (uint32_t)gen_below(gen, 4);
        const struct tl_id id = file_id(sender, number);
        auto file = &model[sender][number];

        if (gen_below(gen, 2) == 0) {
            const bool valid = !file->sent && author == sender && choice < 3 && parts > 0;

            assert_int_equal(sends(&rig, author, id, choices[choice], parts), valid);
            file->sent |= valid;
            file->waiting = valid ? choices[choice] : file->waiting;
        } else {
            assert_int_equal(takes(&rig, bureau, TL_ENTRY_METRO2_RECEIVED, 0,
                                   &(struct tl_body_metro2_received){id}),
                             (file->waiting & BIT(bureau)) != 0);
            file->waiting &= ~BIT(bureau);
        }
        assert_int_equal(kept_for(&rig, id), file->waiting);
    }
    rig_close(&rig);
}

static void a_file_is_kept_until_its_last_bureau_has_it(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct gen gen = gen_seed(seed);

        play(&gen);
    }
}

static void a_file_and_a_case_never_share_an_id(void **state)
{
    const struct tl_body_agreement agreement = {.debt_class = TL_DEBT_PUBLIC,
                                                .currency = 978,
                                                .jurisdiction = tl_bytes_str("IT"),
                                                .policy = tl_bytes_str("fines"),
                                                .opened_on = DAY,
                                                .due_on = DAY,
                                                .principal_minor = 500};
    const struct tl_id id = file_id(CITY, 1);
    struct tl_case c;
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    assert_true(takes(&rig, CITY, TL_ENTRY_AGREEMENT, 1, &agreement));
    assert_false(sends(&rig, CITY, rig_id(1), BIT(BUREAU), 1));
    rig_put(&rig, CITY,
            &(struct tl_entry){.type = TL_ENTRY_AGREEMENT, .case_id = id, .value_date = DAY},
            &agreement);
    assert_int_equal(tl_case_load(&c, rig.state, &id), TL_ERR_NOT_FOUND);
    rig_close(&rig);
}

static void only_a_bureau_that_is_named_gets_the_person(void **state)
{
    struct tl_body_furnished report = {
        .cycle = 199705, .account_status = 71, .bureaus = BIT(NORTH)};
    const struct tl_id id = rig_id(1);
    struct tl_vault vault;
    struct rig rig;
    uint32_t second;

    (void)state;
    rig_open(&rig, 0, 1);
    second = rig_member(&rig, "bureau-b", TL_ROLE_BUREAU);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, DAY - 1, 5000);
    assert_false(takes(&rig, CITY, TL_ENTRY_FURNISHED, 1, &report));
    report.bureaus = BIT(second);
    assert_true(takes(&rig, CITY, TL_ENTRY_FURNISHED, 1, &report));
    assert_true(takes(&rig, CITY, TL_ENTRY_VAULT_PUT, 1, &(struct tl_body_vault){.version = 1}));
    assert_int_equal(tl_vault_load(&vault, rig.state, &id), TL_OK);
    assert_int_equal(vault.reached, BIT(CITY) | BIT(second));
    rig_close(&rig);
}

/* A report has one encoding, and rules 17 know only the shorter one. */
static void a_report_without_bureaus_keeps_its_old_bytes(void **state)
{
    const struct tl_entry head = {
        .type = TL_ENTRY_FURNISH_DELETE, .case_id = rig_id(1), .value_date = DAY};
    uint8_t room[2][128];
    struct tl_buf plain = tl_buf(room[0], sizeof room[0]);
    struct tl_buf named = tl_buf(room[1], sizeof room[1]);
    struct tl_entry read;
    struct rig rig;
    bool denied;

    (void)state;
    assert_true(tl_entry_encode(&plain, &head, &(struct tl_body_furnish_delete){}));
    assert_true(
        tl_entry_encode(&named, &head, &(struct tl_body_furnish_delete){.bureaus = BIT(BUREAU)}));
    assert_memory_equal(plain.ptr + plain.len - 2, "\x91\x00", 2);
    assert_memory_equal(named.ptr + named.len - 3, "\x92\x00\x08", 3);
    rig_open(&rig, 0, 1);
    rig_rules(&rig, 17);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, DAY - 1, 5000);
    assert_int_equal(rig_try(&rig, CITY, tl_buf_bytes(&plain), &denied), TL_OK);
    assert_int_equal(rig_try(&rig, CITY, tl_buf_bytes(&named), &denied), TL_ERR_REFUSED);
    rig_close(&rig);
    named.ptr[named.len - 1] = 0;
    assert_int_equal(tl_entry_decode(&read, NULL, NULL, tl_buf_bytes(&named)), TL_ERR_ENCODING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_file_is_kept_until_its_last_bureau_has_it),
        cmocka_unit_test(a_file_and_a_case_never_share_an_id),
        cmocka_unit_test(only_a_bureau_that_is_named_gets_the_person),
        cmocka_unit_test(a_report_without_bureaus_keeps_its_old_bytes)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
