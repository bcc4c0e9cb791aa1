/* The rows in which a policy's faults are told. */
#include "faults.h"

#include "base/mem.h"

#include <stdarg.h>

const struct tl_column tl_policy_fault_columns[] = {
    TL_COLUMN("kind", "kind", WORD), TL_COLUMN("subject", "subject", TEXT),
    TL_COLUMN("certain", "certain", FLAG), TL_COLUMN("says", "what is wrong", TEXT), TL_COLUMN_END};

void tl_fault_add(struct tl_fault_search *search, enum tl_fault_kind kind, bool certain,
                  const char *subject, const char *format, ...)
{
    static const char *const kinds[] = {[TL_FAULT_RULE] = "rule_never_fires",
                                        [TL_FAULT_STAGE] = "stage_never_left",
                                        [TL_FAULT_LAW] = "act_always_denied",
                                        [TL_FAULT_AGENCY] = "agency_not_member",
                                        [TL_FAULT_DUTY] = "duty_without_rule"};
    va_list arguments;

    va_start(arguments, format);
    TL_SCOPED const char *says = tl_text_print_list(format, arguments);
    va_end(arguments);
    tl_json_add(search->rows, TL_OBJECT(TL_STR("kind", kinds[kind]), TL_STR("subject", subject),
                                        TL_BOOL("certain", certain), TL_STR("says", says)));
}
