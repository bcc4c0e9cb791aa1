/* A leader ends a block before it overflows or is invalid, and the others get the same block. */
#include "case_world.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define STORE_BYTES ((size_t)16 << 20)
#define ENVELOPES   16u
#define CASES_EACH  10u

static struct case_world leader;
static struct case_world replica;

static struct tl_list backlog(struct case_world *w, struct tl_buf *body)
{
    for (uint32_t i = 0; i < ENVELOPES * CASES_EACH; i++) {
        case_world_open(w, i);
        if ((i + 1u) % CASES_EACH == 0)
            (void)case_world_seal(w, CW_CREDITOR, body);
    }
    return (struct tl_list){tl_buf_bytes(body), ENVELOPES};
}

/* The replica executes the block as it was sealed, and holds it to both roots. */
static uint32_t taken(struct tl_proposal *proposal, size_t room_kib)
{
    struct tl_block_parts parts;
    struct tl_built built;
    struct tl_bytes block;
    const char *why;

    proposal->room_bytes = room_kib << 10;
    assert_int_equal(tl_chain_build(leader.chain, proposal, &built), TL_OK);
    assert_int_equal(built.refused, TL_OK);
    assert_int_equal(tl_chain_seal(leader.chain, &built.hash, &(struct tl_sig){{0}}, &block),
                     TL_OK);
    assert_int_equal(tl_block_decode(&parts, block), TL_OK);
    assert_int_equal(parts.block.envelopes.count, built.taken);
    assert_int_equal(tl_chain_check(replica.chain, block, &why), TL_OK);
    tl_chain_drop(replica.chain, &built.hash);
    tl_chain_drop(leader.chain, &built.hash);
    return built.taken;
}

static int open_both(void **state)
{
    static uint8_t bytes[1u << 17];
    static struct tl_proposal proposal;
    struct tl_buf body = tl_buf(bytes, sizeof bytes);

    case_world_init(&leader, 10, STORE_BYTES);
    case_world_replica(&replica, &leader, STORE_BYTES);
    for (uint64_t height = 1; height <= tl_chain_tip(leader.chain)->height; height++)
        case_world_feed(&replica, &leader, height);
    proposal = (struct tl_proposal){.parent_hash = tl_chain_tip(leader.chain)->hash,
                                    .view = tl_chain_tip_view(leader.chain) + 1u,
                                    .justification = tl_bytes_str("\x92\x90\x90"),
                                    .envelopes = backlog(&leader, &body),
                                    .one_may_fill = true};
    *state = &proposal;
    return 0;
}

static int close_both(void **state)
{
    (void)state;
    case_world_fini(&replica);
    case_world_fini(&leader);
    return 0;
}

/* Halving a block that overflowed would give only 1, 2, 4, 8 and 16 envelopes. */
static void more_room_takes_one_more_envelope(void **state)
{
    uint32_t last = 0;

    for (size_t kib = 32; last < ENVELOPES; kib += 32) {
        const uint32_t now = taken(*state, kib);

        assert_in_range(now, last > 0 ? last : 1u, last + 1u);
        last = now;
    }
}

/* In one of these rooms its writes fit and its bytes do not.  Alone, it may have the whole slot. */
static void the_first_envelope_is_never_refused(void **state)
{
    for (size_t kib = 32; kib < 160; kib += 4)
        assert_true(taken(*state, kib) >= 1);
}

/* A node that knows an envelope's signature leaves this check to the contract (PROTOCOL, S). */
static void entries_that_were_not_signed_are_not_executed(void **state)
{
    static uint8_t bytes[2][1u << 16];
    struct tl_proposal proposal = *(struct tl_proposal *)*state;
    struct tl_buf one = tl_buf(bytes[0], sizeof bytes[0]);
    struct tl_buf body = tl_buf(bytes[1], sizeof bytes[1]);
    struct tl_envelope envelope[2];
    struct tl_envelope_bytes item;
    struct tl_built built;

    for (size_t i = 0; i < 2; i++) {
        assert_true(tl_list_next(&proposal.envelopes, &tl_envelope_bytes_record, &item));
        assert_int_equal(tl_envelope_decode(&envelope[i], item.bytes), TL_OK);
    }
    envelope[0].entries = envelope[1].entries;
    tl_record_write(&tl_envelope_record, &envelope[0], &one);
    proposal.envelopes = (struct tl_list){TL_BYTES_NONE, 0};
    proposal.room_bytes = 0;
    tl_list_add(&proposal.envelopes, &body, &tl_envelope_bytes_record,
                &(struct tl_envelope_bytes){tl_buf_bytes(&one)});
    assert_int_equal(tl_chain_build(leader.chain, &proposal, &built), TL_OK);
    assert_int_equal(built.refused, TL_ERR_PROOF);
    assert_int_equal(built.taken, 0);
    tl_chain_drop(leader.chain, &built.hash);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(more_room_takes_one_more_envelope),
        cmocka_unit_test(the_first_envelope_is_never_refused),
        cmocka_unit_test(entries_that_were_not_signed_are_not_executed),
    };

    return cmocka_run_group_tests(tests, open_both, close_both);
}
