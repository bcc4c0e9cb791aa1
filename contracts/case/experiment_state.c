/* The records of experiments, and the draw of an arm. */
#include "tl/experiment.h"

#include "tl/hash.h"

TL_DEFINE_RECORD(tl_enrollment, TL_ENROLLMENT_FIELDS)
TL_DEFINE_RECORD(tl_experiment_state, TL_EXPERIMENT_STATE_FIELDS)
TL_DEFINE_RECORD(tl_experiment_states, TL_EXPERIMENT_STATES_FIELDS)

struct tl_state_key tl_key_experiments(void)
{
    return (struct tl_state_key){{TL_STATE_EXPERIMENTS}, 1};
}

uint32_t tl_experiment_arm(const struct tl_hash *block, const struct tl_hash *subject,
                           const uint16_t share_bp[], uint32_t arms)
{
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint32_t arm = 0;
    uint64_t draw;

    tl_hasher_domain(&hasher, "tallystick/experiment/v1");
    tl_hasher_put(&hasher, tl_bytes(block->b, sizeof block->b));
    tl_hasher_put(&hasher, tl_bytes(subject->b, sizeof subject->b));
    tl_hasher_done(&hasher, &hash);
    draw = tl_get_u64be(hash.b) % 10000u;
    while (arm + 1u < arms && draw >= share_bp[arm])
        draw -= share_bp[arm++];
    return arm;
}

void tl_experiment_population(struct tl_hash *out, const struct tl_hash *subjects, size_t count)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/population/v1");
    for (size_t i = 0; i < count; i++)
        tl_hasher_put(&hasher, tl_bytes(subjects[i].b, sizeof subjects[i].b));
    tl_hasher_done(&hasher, out);
}

bool tl_case_subject(const struct tl_case *c, struct tl_hash *out)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;
    struct tl_debtor debtor;
    struct tl_tie tie;

    if (!tl_list_next(&facets, &tl_facet_record, &facet) ||
        !tl_list_next(&facet.debtors, &tl_debtor_record, &debtor) ||
        !tl_list_next(&debtor.ties, &tl_tie_record, &tie))
        return false;
    *out = tie.key;
    return true;
}

uint32_t tl_case_arm(const struct tl_case *c, enum tl_varies varies, int32_t on)
{
    struct tl_list list = c->enrollment;
    struct tl_enrollment one;

    return tl_list_next(&list, &tl_enrollment_record, &one) && one.varies == (uint8_t)varies &&
                   on >= one.from_on && on <= one.until_on
               ? one.arm
               : 0u;
}
