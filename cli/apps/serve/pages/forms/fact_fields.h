/* fact_fields.h -- the wording of the questions about consumer debts, for staff and clients. */
#ifndef TL_SERVE_FACT_FIELDS_H
#define TL_SERVE_FACT_FIELDS_H

#include "web/fields.h"

/* clang-format off */
#define TL_FILE_QUESTION_FIELDS                                                                    \
    {"kind", "What kind of debts are they?", .look = TL_INPUT_SELECT,                              \
     TL_CHOICES("", "No new answer", "medical", "Medical or dental", "hospital", "Hospital",       \
                "card", "Credit cards", "loan", "Loans", "rent", "Rent", "utility", "Utilities",   \
                "other", "Other")},                                                                \
    {"due_is_first", "Is the due date the first one that was missed?", .look = TL_INPUT_SELECT,    \
     TL_CHOICES("", "No new answer", "yes", "Yes", "no", "No, or not always")},                    \
    {"balance_date", "Since which date has each balance not changed?", .look = TL_INPUT_SELECT,          \
     TL_CHOICES("", "No new answer", "service", "The date of service, or of the invoice",          \
                "statement", "The last statement", "payment", "The last payment",                  \
                "charge_off", "The charge-off")}

#define TL_FACTS_ANSWER_FIELDS                                                                     \
    TL_FILE_QUESTION_FIELDS,                                                                       \
    {"time_barred", .label = "Treat those that may be too old for a lawsuit as time-barred"},      \
    {"checked", "Have you checked something?", .look = TL_INPUT_SELECT,                            \
     TL_CHOICES("", "No", "status", "Each status or note, and I have recorded what is true",       \
                "age", "Each debt of a former minor is valid")},                                   \
    {"original_creditor", "Original creditor", .rare = true},                                      \
    {"case", "Only this account", .look = TL_INPUT_SHORT, .rare = true},                           \
    {"first_delinquency", "Its first delinquency", .rare = true},                                  \
    {"incurred_on", "Its date of service, or when it was incurred", .rare = true}
/* clang-format on */

#define TL_FACTS_FORM_ABOUT                                                                        \
    "An answer reaches the debts that lack that fact, and the first three are remembered. If the " \
    "debts differ, upload their file again with a column for the fact."

/* Warns of each question that the answers in `result` have left open, and says why. */
void tl_page_warn_of_gaps(struct tl_page *page, const struct tl_json *result);

#endif
