/* Says how to lift what blocks a step, and on which page. */
#include "survey.h"

#include "pipeline/reasons.h"

#define OTHER_WAY "add another address or the consumer's consent to the case, or send a letter"

static const char *const by_rule[TL_LAW_COUNT] = {
    [TL_LAW_RF_01] = TL_BY_TIME,
    [TL_LAW_RF_02] = TL_BY_TIME,
    [TL_LAW_RF_05] = TL_BY_TIME,
    [TL_LAW_RF_27] = TL_BY_TIME,
    [TL_LAW_ST_01] = TL_BY_TIME,
    [TL_LAW_ST_02] = TL_BY_TIME,
    [TL_LAW_RF_06] = "add the consumer's address or phone number to the case, if it has none",
    [TL_LAW_RF_08] = "deal with the attorney",
    [TL_LAW_RF_10] = "only the consumer can lift it",
    [TL_LAW_RF_12] = OTHER_WAY,
    [TL_LAW_RF_14] = OTHER_WAY,
    [TL_LAW_PM_03] = OTHER_WAY,
    [TL_LAW_RF_19] = "do not sue, or threaten to",
    [TL_LAW_DF_02] = "close the debt, or return it to its owner",
    [TL_LAW_RF_24] = "send the validation notice",
    [TL_LAW_RF_28] = "send the verification, or end the dispute",
    [TL_LAW_US_03] = "resolve the billing error",
    [TL_LAW_US_04] = "record the consumer's consent, or have your staff call",
    [TL_LAW_US_06] = "record the dismissal, if the court orders one",
    [TL_LAW_HO_01] = "release the hold on the case, once its reason has ended"};

static const char *remedy_of(const struct tl_reason *code)
{
    uint8_t law;

    return tl_reasons[code->is].remedy == NULL && tl_law_find(tl_bytes_str(code->about), &law)
               ? by_rule[law]
               : tl_reasons[code->is].remedy;
}

void tl_cause_add_remedy(struct tl_json *cause, const struct tl_reason *code)
{
    const char *path = tl_reasons[code->is].page;

    tl_json_set_given(cause, "remedy", remedy_of(code));
    if (path == NULL)
        return;
    TL_TEXT(page, "%s%s", path, code->is == TL_DELAY_STATE_LACKS ? code->about : "");
    tl_json_set_str(cause, "page", page);
}

bool tl_reason_needs_person(const struct tl_reason *code)
{
    /* Others must act, or it has a row of its own. */
    static const enum tl_law passive[] = {TL_LAW_RF_08, TL_LAW_RF_10, TL_LAW_RF_19, TL_LAW_RF_24,
                                          TL_LAW_RF_28, TL_LAW_US_03, TL_LAW_US_06, TL_LAW_HO_01};
    const char *remedy = remedy_of(code);

    for (size_t i = 0; i < TL_COUNT(passive); i++)
        if (tl_reason_is_of(code, passive[i]))
            return false;
    if (remedy != NULL)
        return strcmp(remedy, TL_BY_TIME) != 0;
    return code->is == TL_DELAY_OTHER || code->is == TL_DELAY_FEES_ALONE ||
           code->is == TL_DELAY_GONE_OUT;
}
