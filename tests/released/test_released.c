/* What released versions executed is executed again, to the last bit: the state root, the log
 * root and every leaf after every block.
 *
 *   test_released FILE [RULES]
 *
 * tests/tools/record_release.sh makes the file.  RULES are the newest of the release that it
 * records: the file must then show every type of entry those rules have, and every shipped policy.
 */
#include "released.h"

#include "tl/check.h"
#include "tl/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include <cmocka.h>

static const char *file_name;
static uint32_t release_rules; /* 0: the file need not show everything */

/* The titles of the policies that every release shipped. */
static const char *const shipped[] = {
    "Road traffic fines, conservative hand-over",
    "Road traffic fines, strict hand-over",
    "UK and EU debts, a skeleton nobody reviewed",
    "US commercial debts",
    "US consumer debts, treated by score and response",
    "US consumer debts, collected by agencies",
    "US consumer debts, creditor first",
};
#define SHIPPED (sizeof shipped / sizeof shipped[0])

static struct {
    uint64_t ledgers, blocks, leaves;
    bool type[UINT16_MAX + 1];
    bool policy[SHIPPED];
} seen;

/* Where the replay is, for what a failure says. */
static struct {
    char ledger[65];
    uint64_t height;
    const struct released_block *block;
    uint32_t leaf; /* within the block */
} now;

/* ---- what is covered ---- */

static void see_policy(struct tl_bytes published)
{
    static struct tl_policy policy;

    if (tl_policy_decode(&policy, published) != TL_OK)
        return;
    for (size_t i = 0; i < SHIPPED; i++)
        seen.policy[i] = seen.policy[i] || strcmp(policy.title, shipped[i]) == 0;
}

static void see(const struct tl_leaf *leaf)
{
    struct tl_decision decision;
    struct tl_entry entry;
    union tl_body body;

    if (leaf->kind == TL_LEAF_DECISION) {
        assert_int_equal(tl_decision_decode(&decision, &body, NULL, leaf->bytes), TL_OK);
        seen.type[decision.type] = true;
        return;
    }
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, leaf->bytes), TL_OK);
    seen.type[entry.type] = true;
    if (entry.type == TL_ENTRY_POLICY_PUBLISH)
        see_policy(body.policy.policy);
}

/* ---- the replay ---- */

static enum tl_status same_leaf(void *host, uint64_t index, struct tl_bytes bytes)
{
    const struct tl_bytes *leaves = &now.block->leaves;
    struct tl_leaf leaf;
    struct tl_hash hash;

    (void)host;
    assert_int_equal(tl_record_decode(&tl_leaf_record, &leaf, bytes), TL_OK);
    see(&leaf);
    tl_merkle_leaf(&hash, bytes);
    if (RELEASED_LEAF * (now.leaf + 1) > leaves->len ||
        memcmp(hash.b, leaves->ptr + RELEASED_LEAF * now.leaf, RELEASED_LEAF) != 0)
        fail_msg("\"%s\", block %llu: leaf %llu (%s) was otherwise", now.ledger,
                 (unsigned long long)now.height, (unsigned long long)index,
                 leaf.kind == TL_LEAF_DECISION ? "a decision" : "an entry");
    now.leaf++;
    seen.leaves++;
    return TL_OK;
}

static void same_block(struct replayed *ledger, struct tl_bytes record)
{
    const struct tl_leaf_sink sink = {.leaf = same_leaf};
    struct released_block block;
    struct tl_applied applied;
    enum tl_status status;

    assert_int_equal(tl_record_decode(&released_block_record, &block, record), TL_OK);
    now.block = &block;
    now.height = ledger->height + 1;
    now.leaf = 0;
    status = replayed_block(ledger, &block, &sink, &applied);
    if (status != TL_OK)
        fail_msg("\"%s\", block %llu: %s", now.ledger, (unsigned long long)now.height,
                 tl_status_text(status));
    if (RELEASED_LEAF * now.leaf != block.leaves.len)
        fail_msg("\"%s\", block %llu: it had more leaves", now.ledger,
                 (unsigned long long)now.height);
    if (!tl_hash_eq(&applied.log_root, &block.log_root))
        fail_msg("\"%s\", block %llu: the log root was another", now.ledger,
                 (unsigned long long)now.height);
    if (!tl_hash_eq(&applied.state_root, &block.state_root))
        fail_msg("\"%s\", block %llu: the state root was another", now.ledger,
                 (unsigned long long)now.height);
    seen.blocks++;
}

static bool next_frame(gzFile file, char *kind, struct tl_bytes *record)
{
    static uint8_t bytes[RELEASED_FRAME_MAX];
    uint8_t head[5];
    int got = gzread(file, head, sizeof head);

    if (got == 0)
        return false;
    assert_int_equal(got, sizeof head);
    *kind = (char)head[0];
    *record = tl_bytes(bytes, tl_get_u32be(head + 1));
    assert_true(record->len <= sizeof bytes);
    assert_int_equal(gzread(file, bytes, (unsigned)record->len), record->len);
    return true;
}

static void begin(struct replayed *ledger, struct tl_bytes record)
{
    struct released_ledger head;

    assert_int_equal(tl_record_decode(&released_ledger_record, &head, record), TL_OK);
    (void)snprintf(now.ledger, sizeof now.ledger, "%.*s", (int)head.name.len,
                   (const char *)head.name.ptr);
    replayed_free(ledger);
    replayed_begin(ledger, &head);
    seen.ledgers++;
}

static void released_ledgers_replay(void **state)
{
    gzFile file = gzopen(file_name, "rb");
    struct replayed ledger = {.memory = NULL};
    struct tl_bytes record;
    char kind;

    (void)state;
    if (file == NULL)
        fail_msg("cannot read \"%s\"", file_name);
    while (next_frame(file, &kind, &record)) {
        if (kind == 'L')
            begin(&ledger, record);
        else
            same_block(&ledger, record);
    }
    replayed_free(&ledger);
    (void)gzclose(file);
    print_message("%llu ledgers, %llu blocks, %llu leaves\n", (unsigned long long)seen.ledgers,
                  (unsigned long long)seen.blocks, (unsigned long long)seen.leaves);
    assert_true(seen.blocks > 0);
}

/* ---- and goes on ---- */

struct shapes {
    uint64_t newest, older;
    uint64_t kept; /* of the newest form, with what a field had that an older one left out */
};

/* A case is in the form of the rules of the last block that wrote it, and a field that is not
 * there reads as its row says.  `newer` is in the tables of test_newer_fields alone. */
static bool count_case(void *context, struct tl_bytes key, struct tl_bytes value)
{
    const struct tl_field *newer = tl_record_field(&tl_case_record, tl_bytes_str("newer"));
    struct tl_reader reader = tl_reader(value);
    struct shapes *shapes = context;
    bool older = tl_read_array(&reader, UINT16_MAX) != tl_case_record.count;
    struct tl_case c;
    uint32_t number;

    (void)key;
    assert_int_equal(tl_case_decode(&c, value), TL_OK);
    assert_null(tl_case_fault(&c));
    shapes->newest += !older;
    shapes->older += older;
    if (newer != NULL) {
        memcpy(&number, (const uint8_t *)&c + newer->offset, sizeof number);
        assert_true(number == 7 || !older);
        shapes->kept += number == 7 && !older;
    }
    return true;
}

static void count_cases(struct replayed *ledger, struct shapes *shapes)
{
    static const uint8_t from = TL_STATE_CASE;
    static const uint8_t to = TL_STATE_CASE + 1;

    if (ledger->memory != NULL)
        assert_int_equal(
            tl_store_scan(ledger->store, tl_bytes(&from, 1), tl_bytes(&to, 1), count_case, shapes),
            TL_OK);
}

/* No file records the roots of rules that are not released yet, so tests/tools/check_same_root.sh
 * compares this line between compilers. */
static void print_roots(struct tl_hasher *roots)
{
    struct tl_hash all;

    tl_hasher_done(roots, &all);
    print_message("roots by the newest rules: %016llx\n", (unsigned long long)tl_get_u64be(all.b));
}

/* Every ledger turns to the newest rules after some blocks: what older rules left in its state
 * is read, and what they took the newest take. */
static void they_go_on_by_newer_rules(void **state)
{
    gzFile file = gzopen(file_name, "rb");
    struct replayed ledger = {.memory = NULL};
    struct released_block block;
    struct tl_applied applied;
    struct shapes shapes = {0};
    struct tl_hasher roots;
    struct tl_bytes record;
    char kind;

    (void)state;
    tl_hasher_init(&roots);
    while (next_frame(file, &kind, &record)) {
        if (kind == 'L') {
            count_cases(&ledger, &shapes);
            begin(&ledger, record);
            continue;
        }
        if (ledger.height == 8)
            replayed_turn(&ledger, TL_RULES_NEWEST);
        assert_int_equal(tl_record_decode(&released_block_record, &block, record), TL_OK);
        if (replayed_block(&ledger, &block, NULL, &applied) != TL_OK)
            fail_msg("\"%s\", block %llu is not valid by rules %u", now.ledger,
                     (unsigned long long)ledger.height + 1, TL_RULES_NEWEST);
        tl_hasher_put(&roots, tl_bytes(applied.state_root.b, TL_HASH_BYTES));
        tl_hasher_put(&roots, tl_bytes(applied.log_root.b, TL_HASH_BYTES));
    }
    print_roots(&roots);
    count_cases(&ledger, &shapes);
    replayed_free(&ledger);
    (void)gzclose(file);
    print_message("cases in the newest form %llu, in an older one %llu\n",
                  (unsigned long long)shapes.newest, (unsigned long long)shapes.older);
    assert_true(shapes.newest > 0);
    if (tl_record_field(&tl_case_record, tl_bytes_str("newer")) != NULL)
        assert_true(shapes.older > 0 && shapes.kept > 0);
}

/* Whether an entry or decision came after the release.  A type of rules 15 gets a row here. */
static bool is_newer(uint16_t type)
{
    static const struct {
        uint16_t type;
        uint32_t since;
    } added[] = {{TL_ENTRY_LAW_PUBLISH, 14},
                 {TL_ENTRY_LAW_PROPOSE, 14},
                 {TL_ENTRY_LAW_APPROVE, 14},
                 {TL_DECISION_LAW_ADOPTED, 14},
                 {TL_ENTRY_PREFERENCES_END, 14},
                 {TL_ENTRY_ZONES_FOUND, 14},
                 {TL_ENTRY_TAKEN_OVER, 14},
                 {TL_ENTRY_REMITTANCE_RECEIVED, 15},
                 {TL_ENTRY_DOCUMENT_ATTACHED, 15},
                 {TL_ENTRY_DOCUMENT_WITHDRAWN, 15},
                 {TL_DECISION_DOCUMENT_INHERITED, 15},
                 {TL_ENTRY_ACDV_OPENED, 18},
                 {TL_ENTRY_ACDV_DOCUMENT, 18},
                 {TL_ENTRY_ACDV_ANSWER, 18},
                 {TL_DECISION_ACDV_STATUS, 18},
                 {TL_ENTRY_ACDV_TOLD, 18},
                 {TL_ENTRY_TRADELINE_CERTIFIED, 18},
                 {TL_ENTRY_METRO2_SENT, 18},
                 {TL_ENTRY_METRO2_RECEIVED, 18},
                 {TL_ENTRY_DEBT_SALE_WITHDRAW, 18},
                 {TL_ENTRY_DEBT_SALE_DECLINE, 18},
                 {TL_DECISION_TITLE_PASSED, 18},
                 {TL_DECISION_BALANCE_BOUGHT, 18},
                 {TL_ENTRY_LISTED, 15},
                 {TL_ENTRY_ENGAGEMENT, 16},
                 {TL_ENTRY_GUEST, 16},
                 {TL_ENTRY_RISK_BAND, 16},
                 {TL_ENTRY_EXPERIMENT, 16},
                 {TL_ENTRY_EXPERIMENT_END, 16},
                 {TL_DECISION_REVIEW_DUE, 16},
                 {TL_ENTRY_OVERRULE, 16},
                 {TL_ENTRY_REVIEWED, 16},
                 {TL_ENTRY_DUE_DATE, 15},
                 {TL_ENTRY_CREDIT_MOVED, 15},
                 {TL_ENTRY_RETURN_CODE, 15},
                 {TL_ENTRY_DEBIT_NOTICE, 15},
                 {TL_ENTRY_PERSON_MATCH, 15},
                 {TL_ENTRY_LOCATION_CALL, 15},
                 {TL_ENTRY_MOVED, 15},
                 {TL_ENTRY_QUIET_DAYS, 15},
                 {TL_ENTRY_HOURS_CONSENT, 15},
                 {TL_ENTRY_WRONG_NUMBER, 15},
                 {TL_ENTRY_PROTECTION_ENDED, 15},
                 {TL_ENTRY_REPORT_ANSWERED, 16},
                 {TL_ENTRY_PAYMENT_STARTED, 16},
                 {TL_ENTRY_CONFIRMED, 17},
                 {TL_ENTRY_DEBT_FACTS, 17},
                 {TL_ENTRY_MANDATE, 17},
                 {TL_ENTRY_FORWARDED, 17},
                 {TL_ENTRY_COST_ADVANCED, 17},
                 {TL_ENTRY_PLAN_CUSTOM, 17},
                 {TL_ENTRY_UNDO, 15},
                 {TL_DECISION_BALANCE_ADJUSTED, 15},
                 {TL_ENTRY_SETTLEMENT_CHOSEN, 15},
                 {TL_ENTRY_PLAN_CHOSEN, 15},
                 {TL_ENTRY_PLAN_CHANGE, 15},
                 {TL_ENTRY_PLAN_MOVE, 15},
                 {TL_ENTRY_PLAN_END, 15},
                 {TL_DECISION_PLAN_EXTENDED, 15},
                 {TL_ENTRY_POLICY_MOVE, 15}};

    for (size_t i = 0; i < sizeof added / sizeof added[0]; i++) {
        if (added[i].type == type)
            return added[i].since > release_rules;
    }
    return false;
}

static void they_show_everything(void **state)
{
    const struct tl_type_info *type;
    uint32_t missing = 0;

    (void)state;
    if (release_rules == 0)
        skip();
    for (uint32_t i = 0; (type = tl_type_at(i)) != NULL; i++) {
        if (seen.type[type->code] || is_newer(type->code))
            continue;
        print_message("no ledger shows %u (%s)\n", (unsigned)type->code, type->name);
        missing++;
    }
    for (size_t i = 0; i < SHIPPED; i++) {
        if (!seen.policy[i])
            print_message("no ledger has the policy \"%s\"\n", shipped[i]);
        missing += !seen.policy[i];
    }
    assert_int_equal(missing, 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(released_ledgers_replay),
        cmocka_unit_test(they_show_everything),
        cmocka_unit_test(they_go_on_by_newer_rules),
    };

    if (argc < 2) {
        print_error("usage: test_released FILE [RULES]\n");
        return 2;
    }
    file_name = argv[1];
    release_rules = argc > 2 ? (uint32_t)strtoul(argv[2], NULL, 10) : 0;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
