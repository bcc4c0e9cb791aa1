/* reasons.h -- why a due step does not go out: a code for programs, beside a sentence for people.
 * reasons.def has the codes.  Any thread may call these. */
#ifndef TL_WORK_REASONS_H
#define TL_WORK_REASONS_H

#include "tl/law.h"

#define TL_BY_TIME "nothing to do: it goes on by itself once the rule allows it"

#define TL_CHECK_ADDRESS                                                                           \
    "on each case, choose Add or mark a number or email: enter the right address, or say whose "   \
    "this one is"

enum tl_reason_code {
#define REASON(NAME, ...) TL_DELAY_##NAME,
#include "reasons.def"
#undef REASON
    TL_DELAY_CODES
};

struct tl_reason_row {
    const char *code;
    const char *sentence;
    const char *remedy;
    const char *page;
};
extern const struct tl_reason_row tl_reasons[TL_DELAY_CODES];

/* Zero is TL_DELAY_OTHER. */
struct tl_reason {
    enum tl_reason_code is;
    char about[28]; /* a rule's id, an area, or the code of the gate's cause; or "" */
};
struct tl_reason tl_reason_about(enum tl_reason_code is, struct tl_bytes about);
/* Of a rule that is broken, or lacks its row.  `has_state`: the debt's place names one. */
struct tl_reason tl_reason_of_rule(struct tl_bytes id, enum tl_broken why, bool has_state);
/* The rule that it is about, or NULL. */
const struct tl_law_rule *tl_reason_rule(const struct tl_reason *reason);
bool tl_reason_is_of(const struct tl_reason *reason, enum tl_law law);
/* Its sentence without the rule's id in front. */
const char *tl_reason_words(const struct tl_reason *reason, const char *sentence);

/* As it is stored, such as "holiday", "law:RF-12" or "cap". */
#define TL_REASON_CODE 48u
const char *tl_reason_write(char out[TL_REASON_CODE], const struct tl_reason *reason);
/* Takes the first of *codes, which have spaces between them.  None, or an unknown one, is
 * TL_DELAY_OTHER. */
struct tl_reason tl_reason_read(const char **codes);

struct tl_delay {
    const char *reason; /* NULL: the step may go, or was sent */
    struct tl_reason code;
    int64_t retry_s; /* 0: not today */
    bool lasting;    /* so the next channel may try */
};
/* With the table's sentence, so without a reason for TL_DELAY_OTHER. */
struct tl_delay tl_delay_for(enum tl_reason_code is, int64_t retry_s, bool lasting);
/* Until the next pass.  It borrows the verdict's text. */
struct tl_gate_verdict;
struct tl_delay tl_delay_held(const struct tl_gate_verdict *verdict);
#define TL_NEXT_PASS 1 /* as `retry_s`: however soon that pass begins */

#endif
