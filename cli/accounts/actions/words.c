/* The words for the choices of the everyday operations, in every front end. */
#include "tl/consumer.h"

static const char *const reversals[] = {"error", "bounced", "chargeback", "unauthorized"};
const struct tl_names tl_reversal_words = {.at = reversals, .count = 4};

static const char *const periods[] = {"month", "week", "two-weeks"};
const struct tl_names tl_plan_every_words = {.at = periods, .count = 3};

static const char *const dispute_ends[] = {"rejected", "withdrawn", "upheld"};
const struct tl_names tl_dispute_end_words = {.at = dispute_ends, .count = 3};

static const char *const undo_reasons[] = {"error", "ended", "disproved"};
const struct tl_names tl_consumer_undo_words = {.at = undo_reasons, .count = 3};
