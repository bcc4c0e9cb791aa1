/* Entries by strangers change nothing.
 *
 *   test_strangers [HISTORIES [SEED]]
 *
 * Each random history of a case is played twice: alone, and with strangers' entries of every type
 * between its own.  Two things must hold.
 *
 * - Exactly: a stranger's block has two leaves, its entry and the denial, and writes no key of the
 *   state but the stranger's own sequence number and count of bytes.
 * - At the end, both states have the same keys and values, but for leaf numbers, which the added
 *   leaves shift.  So fields named "...leaf" and the case's history hash are left out, as are the
 *   index by leaf, the timelines, and the authors' counts. */
#include "script.h"
#include "valid_entries.h"

#include "tl/authority.h"
#include "tl/engagement.h"
#include "tl/hash.h"
#include "tl/statement_line.h"
#include "tl/trail.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { BATCH = 200, OPS_PER_CASE = 12, TYPES_MAX = 256 };

static uint64_t histories = BATCH;
static uint64_t first_seed = 1;
static struct spelled *valid; /* of each type about a case */
static uint32_t types;

struct play {
    struct rig rig;
    uint64_t seed;
    uint32_t rival;  /* it has every role but a bureau's, and another member has engaged it */
    uint32_t bureau; /* nothing is furnished */
    bool busy;
    uint64_t added;
    struct tl_entry last; /* of the history, with its body */
    uint8_t last_body[512];
};

/* ---- what strangers send ---- */

static void see_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    struct play *p = host;

    (void)body;
    if (p->busy || tl_id_is_zero(&entry->case_id))
        return;
    assert_true(entry->body.len <= sizeof p->last_body);
    p->last = *entry;
    p->last.ext_ref = TL_BYTES_NONE;
    p->last.body =
        tl_bytes(memcpy(p->last_body, entry->body.ptr, entry->body.len), entry->body.len);
}

static void see_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    const struct play *p = host;

    if (!p->busy)
        return;
    assert_int_equal(decision->type, TL_DECISION_DENIED);
    assert_int_equal(decision->inputs.count, 1);
    assert_true(tl_bytes_eq(body->finding.why, tl_bytes_str(TL_NO_PARTY_SAYS)));
}

static bool keep_own_count(void *host, struct tl_bytes key, struct tl_bytes value)
{
    if (key.ptr[0] != TL_STATE_AUTHOR && key.ptr[0] != TL_STATE_DAY)
        fail_msg("a stranger wrote a key that begins with '%c'", key.ptr[0]);
    assert_int_equal(tl_overlay_put(host, key, value), TL_OK);
    return true;
}

static void intrude(struct play *p, uint32_t member, const struct tl_entry *head, const void *body)
{
    static uint64_t room[1 << 16];
    struct tl_overlay *state = p->rig.state;
    const uint64_t leaves = p->rig.leaves;
    struct tl_arena arena;

    tl_arena_init(&arena, room, sizeof room);
    p->rig.state = tl_overlay_new(&arena, state, NULL);
    rig_put(&p->rig, member, head, body);
    assert_int_equal(p->rig.leaves, leaves + 2);
    tl_overlay_each(p->rig.state, keep_own_count, state);
    p->rig.state = state;
    p->added++;
}

/* A block makes every bureau a party, since only a bureau can end it. */
static bool is_blocked(struct play *p, const struct tl_id *id)
{
    struct tl_case c;

    assert_int_equal(tl_case_load(&c, p->rig.state, id), TL_OK);
    return (c.fact_holds & (1u << TL_HOLD_IDTHEFT_BLOCK | 1u << TL_HOLD_TRAFFICKING_BLOCK)) != 0;
}

/* Any valid entry, often backdated, on the case that was just written to; or a copy of that entry.
 */
static void after_block(void *host)
{
    struct play *p = host;
    const struct spelled *any = &valid[script_roll(&p->seed, types)];
    const bool copies = script_roll(&p->seed, 4) == 0;
    struct tl_entry head = p->last;
    union tl_body body = any->body;
    struct tl_clock clock;
    bool of_bureau;

    if (p->busy || head.type == 0 || script_roll(&p->seed, 2) == 0)
        return;
    assert_int_equal(tl_clock_load(&clock, p->rig.state, &p->rig.genesis), TL_OK);
    if (clock.work_left) /* any entry carries a slice of the day's work along */
        return;
    if (copies)
        assert_int_equal(tl_record_decode(tl_type_find(head.type)->body, &body, head.body), TL_OK);
    head.type = copies ? head.type : any->head.type;
    head.value_date -= (int32_t)(script_roll(&p->seed, 2) * script_roll(&p->seed, 90));
    head.ext_ref = tl_bytes_str(script_roll(&p->seed, 2) == 0 ? "agreement" : "");
    of_bureau = tl_type_find(head.type)->roles == TL_ROLE_BUREAU;
    if (of_bureau && is_blocked(p, &head.case_id))
        return;
    p->busy = true;
    intrude(p, of_bureau ? p->bureau : p->rival, &head, &body);
    p->busy = false;
}

/* ---- what is compared ---- */

static bool is_shifted(const struct tl_field *field)
{
    const size_t len = strlen(field->name);

    return (field->kind == TL_FIELD_U64 && len >= 4 &&
            strcmp(field->name + len - 4, "leaf") == 0) ||
           (field->kind == TL_FIELD_HASH && strcmp(field->name, "history") == 0);
}

static void mix_record(struct tl_hasher *hasher, const struct tl_record *record, uint8_t *value)
{
    static uint8_t bytes[TL_CASE_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];
        struct tl_list *list = (struct tl_list *)(void *)(value + field->offset);
        uint64_t element[256];

        if (is_shifted(field))
            memset(value + field->offset, 0, field->kind == TL_FIELD_U64 ? 8 : TL_HASH_BYTES);
        if (field->kind != TL_FIELD_LIST)
            continue;
        assert_true(((const struct tl_record *)field->aux)->size <= sizeof element);
        tl_hasher_u64(hasher, list->count);
        while (tl_list_next(list, field->aux, element))
            mix_record(hasher, field->aux, (uint8_t *)element);
        *list = (struct tl_list){TL_BYTES_NONE, 0};
    }
    tl_record_write(record, value, &out);
    assert_false(out.full);
    tl_hasher_put(hasher, tl_buf_bytes(&out));
}

/* NULL: the value has no leaf number, and counts byte for byte. */
static const struct tl_record *record_of(uint8_t prefix)
{
    switch (prefix) {
    case TL_STATE_CASE:
        return &tl_case_record;
    case TL_STATE_PAYMENT:
        return &tl_paid_record;
    case TL_STATE_DEBT:
        return &tl_debt_record;
    case TL_STATE_CLOCK:
        return &tl_clock_record;
    case TL_STATE_TRAIL:
        return &tl_trail_record;
    case TL_STATE_LINE:
        return &tl_statement_line_record;
    }
    return NULL;
}

static bool mix(void *host, struct tl_bytes key, struct tl_bytes value)
{
    static const uint8_t left_out[] = {TL_STATE_AUTHOR,  TL_STATE_DAY,    TL_STATE_TIMELINE,
                                       TL_STATE_HISTORY, TL_STATE_REVIEW, TL_STATE_KNOWN};
    const struct tl_record *record = record_of(key.ptr[0]);
    uint64_t decoded[512];

    if (memchr(left_out, key.ptr[0], sizeof left_out) != NULL)
        return true;
    tl_hasher_put(host, key);
    if (record == NULL) {
        tl_hasher_put(host, value);
        return true;
    }
    assert_true(record->size <= sizeof decoded);
    assert_int_equal(tl_record_decode(record, decoded, value), TL_OK);
    mix_record(host, record, (uint8_t *)decoded);
    return true;
}

static struct tl_hash play(const struct script *script, bool intruded, uint64_t *added)
{
    static const uint8_t lowest = 0;
    struct play p = {.seed = script->seed * UINT64_C(0x2545f4914f6cdd1d) | 1};
    struct tl_hasher hasher;
    struct tl_hash hash;

    rig_open(&p.rig, 0, 1);
    p.rival = rig_member(&p.rig, "rival", TL_ROLE_ALL & ~TL_ROLE_BUREAU);
    p.bureau = rig_member(&p.rig, "bureau-b", TL_ROLE_BUREAU);
    rig_send(&p.rig, BUYER, TL_ENTRY_ENGAGEMENT, 0, SCRIPT_START, NULL,
             &(struct tl_body_engagement){tl_bytes_str("rival"), true});
    if (intruded)
        p.rig.watch = (struct rig_watch){see_entry, see_decision, after_block, &p};
    script_play(script, &p.rig, false, 0);
    tl_hasher_init(&hasher);
    assert_int_equal(
        tl_overlay_scan(p.rig.state, tl_bytes(&lowest, 1), TL_BYTES_NONE, mix, &hasher), TL_OK);
    tl_hasher_done(&hasher, &hash);
    rig_close(&p.rig);
    *added += p.added;
    return hash;
}

static void strangers_leave_every_case_and_balance_as_they_were(void **state)
{
    static const enum script_kind kinds[] = {SCRIPT_STEPS, SCRIPT_LISTS, SCRIPT_LAW, SCRIPT_MONEY};
    const struct tl_type_info *type;
    uint64_t added = 0;

    (void)state;
    valid = calloc(TYPES_MAX, sizeof *valid);
    assert_non_null(valid);
    for (size_t i = 0; (type = tl_type_at(i)) != NULL && types < TYPES_MAX; i++) {
        if (type->about_case && !type->derived)
            valid_spell(&valid[types++], valid_entry(type)->entry, 0);
    }
    for (uint64_t seed = first_seed; (seed - first_seed) * BATCH < histories; seed++) {
        struct script script;
        struct tl_hash alone;
        struct tl_hash intruded;

        print_message("           seed %llu\r", (unsigned long long)seed);
        script_init(&script, kinds[seed % 4], seed, BATCH, BATCH * OPS_PER_CASE);
        alone = play(&script, false, &added);
        intruded = play(&script, true, &added);
        script_fini(&script);
        assert_memory_equal(alone.b, intruded.b, TL_HASH_BYTES);
    }
    free(valid);
    print_message("%llu entries by strangers\n", (unsigned long long)added);
    assert_true(added > 4 * histories);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(strangers_leave_every_case_and_balance_as_they_were)};

    if (argc > 1)
        histories = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    (void)printf("strangers: %llu histories, seeds from %llu\n", (unsigned long long)histories,
                 (unsigned long long)first_seed);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
