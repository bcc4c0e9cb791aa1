/* Makes, stores and reads the codes of reasons. */
#include "reasons.h"

#include "gate/gate.h"

const struct tl_reason_row tl_reasons[TL_DELAY_CODES] = {
#define REASON(NAME, ...) {__VA_ARGS__},
#include "reasons.def"
#undef REASON
};

struct tl_reason tl_reason_about(enum tl_reason_code is, struct tl_bytes about)
{
    struct tl_reason reason = {.is = is};

    if (about.len > 0 && about.len < sizeof reason.about)
        (void)memcpy(reason.about, about.ptr, about.len);
    return reason;
}

struct tl_reason tl_reason_of_rule(struct tl_bytes id, enum tl_broken why, bool has_state)
{
    struct tl_reason reason = tl_reason_about(TL_DELAY_LAW, id);
    const struct tl_law_rule *rule = tl_reason_rule(&reason);

    if (why == TL_BROKEN)
        reason.is = tl_reason_is_of(&reason, TL_LAW_US_11) ? TL_DELAY_NO_LICENSE : TL_DELAY_LAW;
    else if (rule == NULL || (rule->modes & TL_LAW_STATE) == 0)
        reason.is = TL_DELAY_NO_ROW;
    else if (why == TL_BROKEN_UNREVIEWED)
        reason.is = TL_DELAY_NO_REVIEW;
    else
        reason.is = has_state ? TL_DELAY_NO_TABLE : TL_DELAY_NO_STATE;
    return reason;
}

const struct tl_law_rule *tl_reason_rule(const struct tl_reason *reason)
{
    uint8_t law;

    return reason->is != TL_DELAY_STATE_LACKS && tl_law_find(tl_bytes_str(reason->about), &law)
               ? tl_law_rule((enum tl_law)law)
               : NULL;
}

bool tl_reason_is_of(const struct tl_reason *reason, enum tl_law law)
{
    return tl_reason_rule(reason) == tl_law_rule(law);
}

const char *tl_reason_words(const struct tl_reason *reason, const char *sentence)
{
    const size_t len = strlen(reason->about);

    return len > 0 && strncmp(sentence, reason->about, len) == 0 &&
                   strncmp(sentence + len, ": ", 2) == 0
               ? sentence + len + 2
               : sentence;
}

const char *tl_reason_write(char out[TL_REASON_CODE], const struct tl_reason *reason)
{
    const bool held = reason->is == TL_DELAY_HELD;

    TL_FORMAT_INTO(out, TL_REASON_CODE, "%s%s%s", held ? "" : tl_reasons[reason->is].code,
                   held || reason->about[0] == '\0' ? "" : ":", reason->about);
    return out;
}

struct tl_reason tl_reason_read(const char **codes)
{
    const char *at = *codes;
    const struct tl_bytes name = tl_bytes(at, strcspn(at, ": "));
    const char *about = at + name.len + (at[name.len] == ':');
    const size_t len = strcspn(about, " ");

    *codes = about + len + (about[len] == ' ');
    for (enum tl_reason_code is = 0; is < TL_DELAY_CODES; is++)
        if (tl_bytes_eq(name, tl_bytes_str(tl_reasons[is].code)))
            return tl_reason_about(is, tl_bytes(about, len));
    return tl_cause_coded(name) != TL_CAUSES ? tl_reason_about(TL_DELAY_HELD, name)
                                             : (struct tl_reason){.is = TL_DELAY_OTHER};
}

struct tl_delay tl_delay_for(enum tl_reason_code is, int64_t retry_s, bool lasting)
{
    return (struct tl_delay){tl_reasons[is].sentence, {.is = is}, retry_s, lasting};
}

struct tl_delay tl_delay_held(const struct tl_gate_verdict *verdict)
{
    return (struct tl_delay){
        .reason = verdict->text,
        .code = tl_reason_about(TL_DELAY_HELD, tl_bytes_str(tl_causes[verdict->first].code)),
        .retry_s = TL_NEXT_PASS};
}
