/* comparison.h -- compares two arms by one figure from 0 to 1 for each customer.  Pure. */
#ifndef TL_EXPERIMENTS_COMPARISON_H
#define TL_EXPERIMENTS_COMPARISON_H

#include <stddef.h>
#include <stdint.h>

/* Start with zeros. */
struct tl_arm_sums {
    double count;
    double sum;
    double squares;
};
void tl_arm_sums_add(struct tl_arm_sums *sums, double figure);
/* 0 without customers. */
int64_t tl_arm_mean_bp(const struct tl_arm_sums *sums);

/* The trial's mean less the usual one, with a 95% interval.  With fewer than two customers in an
 * arm, that interval is everything. */
struct tl_gain {
    int64_t gain_bp;
    int64_t low_bp;
    int64_t high_bp;
};
struct tl_gain tl_arms_compare(const struct tl_arm_sums *usual, const struct tl_arm_sums *trial);

enum tl_trial_verdict { TL_TRIAL_UNCLEAR, TL_TRIAL_SWITCH, TL_TRIAL_KEEP };
enum tl_trial_verdict tl_gain_verdict(const struct tl_gain *gain);
/* Switch: 6 points more was paid (95% interval 2 to 10) */
void tl_gain_sentence(char *out, size_t cap, const struct tl_gain *gain);

/* The smallest difference that arms of these sizes show four times in five, however the figures
 * are spread.  At most 10,000. */
int64_t tl_detectable_bp(int64_t usual, int64_t trial);

#endif
