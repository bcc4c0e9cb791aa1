/* A t interval that stays honest for small and lopsided arms. */
#include "private.h"

#include <math.h>

#define WHOLE_BP 10000
#define Z_95     1.959964 /* two-sided */
#define Z_POWER  0.841621 /* 80% */

void tl_arm_sums_add(struct tl_arm_sums *sums, double figure)
{
    sums->count += 1;
    sums->sum += figure;
    sums->squares += figure * figure;
}

static int64_t bp_of(double share)
{
    return llround(fmax(-1, fmin(1, share)) * WHOLE_BP);
}

int64_t tl_arm_mean_bp(const struct tl_arm_sums *sums)
{
    return sums->count > 0 ? bp_of(sums->sum / sums->count) : 0;
}

static double variance_of(struct tl_arm_sums s)
{
    return fmax(0, s.squares - s.sum * s.sum / s.count) / (s.count - 1);
}

/* The squared error of an arm's mean.  A few customers who all paid would show no spread, so one
 * who paid and one who did not are added, as Agresti and Caffo do for proportions. */
static double mean_variance_of(struct tl_arm_sums s)
{
    const double count = s.count;

    tl_arm_sums_add(&s, 0);
    tl_arm_sums_add(&s, 1);
    return variance_of(s) / count;
}

/* Student's quantile by its series (Abramowitz and Stegun, 26.7.5). */
static double t_95(double degrees)
{
    const double z = Z_95;
    const double zz = z * z;
    const double g1 = z * (zz + 1) / 4;
    const double g2 = z * ((5 * zz + 16) * zz + 3) / 96;
    const double g3 = z * (((3 * zz + 19) * zz + 17) * zz - 15) / 384;

    return z + (g1 + (g2 + g3 / degrees) / degrees) / degrees;
}

/* Welch's error is right when the arms differ.  The error of reshuffling all customers is right
 * when they do not, whatever the sizes.  The larger of the two counts. */
struct tl_gain tl_arms_compare(const struct tl_arm_sums *usual, const struct tl_arm_sums *trial)
{
    const struct tl_arm_sums all = {usual->count + trial->count, usual->sum + trial->sum,
                                    usual->squares + trial->squares};
    double gain;
    double a;
    double b;
    double degrees;
    double reach;

    if (usual->count < 2 || trial->count < 2)
        return (struct tl_gain){0, -WHOLE_BP, WHOLE_BP};
    gain = trial->sum / trial->count - usual->sum / usual->count;
    a = mean_variance_of(*usual);
    b = mean_variance_of(*trial);
    degrees = (a + b) * (a + b) / (a * a / (usual->count - 1) + b * b / (trial->count - 1));
    reach =
        t_95(degrees) * sqrt(fmax(a + b, variance_of(all) * (1 / usual->count + 1 / trial->count)));
    return (struct tl_gain){bp_of(gain), bp_of(gain - reach), bp_of(gain + reach)};
}

enum tl_trial_verdict tl_gain_verdict(const struct tl_gain *gain)
{
    return gain->low_bp > 0    ? TL_TRIAL_SWITCH
           : gain->high_bp < 0 ? TL_TRIAL_KEEP
                               : TL_TRIAL_UNCLEAR;
}

/* Near zero it has decimals, so that the interval shows on which side it is. */
static const char *points(char out[16], int64_t bp)
{
    const int decimals = bp == 0 || llabs(bp) >= 95 ? 0 : llabs(bp) >= 10 ? 1 : 2;

    TL_FORMAT_INTO(out, 16, "%.*f", decimals, (double)bp / 100);
    return out;
}

void tl_gain_sentence(char *out, size_t cap, const struct tl_gain *gain)
{
    static const char *const verdicts[] = {"Cannot tell", "Switch", "Keep"};
    char text[3][16];

    (void)points(text[0], llabs(gain->gain_bp));
    tl_shorten(out, cap, "%s: %s point%s %s was paid (95%% interval %s to %s)",
               verdicts[tl_gain_verdict(gain)], text[0],
               text[0][0] == '1' && text[0][1] == '\0' ? "" : "s",
               gain->gain_bp < 0 ? "less" : "more", points(text[1], gain->low_bp),
               points(text[2], gain->high_bp));
}

/* A figure from 0 to 1 has a standard deviation of at most one half. */
int64_t tl_detectable_bp(int64_t usual, int64_t trial)
{
    const double a = 1 / fmax(2, (double)usual);
    const double b = 1 / fmax(2, (double)trial);
    const double degrees = (a + b) * (a + b) / (a * a / (1 / a - 1) + b * b / (1 / b - 1));

    return bp_of((t_95(degrees) + Z_POWER) * sqrt(a + b) / 2);
}
