/* The columns of exports.  Vendors merge them into letters, so amounts are formatted text. */
#include "tl/worklist.h"

#define DATA(key, title, kind) TL_COLUMN(key, title, kind, .in = TL_IN_DATA)
#define PERSONAL(key, title)   TL_COLUMN(key, title, TEXT, .in = TL_IN_DATA, .personal = true)

#define FIRST                                                                                      \
    TL_COLUMN("reference", "reference", TEXT, .rank = 2),                                          \
        TL_COLUMN("kind", "what", WORD, .rank = 4), TL_COLUMN("number", "case", TEXT, .rank = 1),  \
        DATA("customer", "customer", TEXT),                                                        \
        TL_COLUMN("name", "name", TEXT, .rank = 5, .personal = true)
#define DEBT                                                                                       \
    DATA("currency", "currency", CURRENCY), DATA("owed", "owed", TEXT),                            \
        DATA("due_on", "due on", DATE)
#define TOTAL                                                                                      \
    DATA("others", "other debts", TEXT), DATA("together", "total", TEXT),                          \
        TL_COLUMN("together_minor", "total", MONEY, .in = TL_IN_TABLE, .rank = 3)
#define ASKED                                                                                      \
    DATA("asked", "asked for this debt", TEXT), DATA("customer_credit", "credit deducted", TEXT),  \
        DATA("not_yet_due", "debts about to fall due", TEXT),                                      \
        DATA("payment_reference", "payment reference", TEXT)
#define LAW                                                                                        \
    DATA("creditor", "creditor", TEXT),                                                            \
        DATA("collector_statement", "debt collector statement", TEXT),                             \
        TL_COLUMN("time_barred", "time-barred", TEXT, .rank = 6, .sparse = true),                  \
        DATA("time_barred_disclosure", "time-barred debt disclosure", TEXT)
#define SHOWN                                                                                      \
    DATA("short_number", "account number to print", TEXT),                                         \
        DATA("growth_disclosure", "disclosure of interest or fees", TEXT)
#define LATE(formats) TL_COLUMN("days_past_due", "days past due", NUMBER, .in = (formats))

static const struct tl_column letters[] = {
    FIRST,
    PERSONAL("street", "street"),
    PERSONAL("postcode", "postal code"),
    PERSONAL("city", "city"),
    PERSONAL("state", "state"),
    PERSONAL("country", "country"),
    DEBT,
    DATA("pay_by", "pay by", DATE),
    DATA("itemised_on", "itemization date", DATE),
    DATA("itemised", "owed on that date", TEXT),
    DATA("interest", "interest", TEXT),
    DATA("fees", "fees", TEXT),
    DATA("paid", "paid", TEXT),
    DATA("credits", "credits", TEXT),
    TOTAL,
    LATE(TL_IN_JSON),
    ASKED,
    LAW,
    PERSONAL("street2", "second address line"),
    PERSONAL("joint_debtors", "other debtors"),
    DATA("collector", "your name", TEXT),
    DATA("collector_address", "your address", TEXT),
    DATA("original_creditor", "creditor on the itemization date", TEXT),
    DATA("dispute_by", "end of the validation period", DATE),
    DATA("rights", "consumer protections", TEXT),
    DATA("prompts", "consumer response prompts", TEXT),
    DATA("offer", "settlement offered", TEXT),
    SHOWN,
    DATA("state_disclosures", "state disclosures", TEXT),
    TL_COLUMN_END};
static const struct tl_column calls[] = {FIRST,
                                         PERSONAL("phone", "phone"),
                                         DATA("time_zone", "time zone", TEXT),
                                         DATA("call_from", "call from", TEXT),
                                         DATA("call_to", "call until", TEXT),
                                         DEBT,
                                         TOTAL,
                                         LATE(TL_IN_DATA),
                                         ASKED,
                                         LAW,
                                         SHOWN,
                                         TL_COLUMN_END};
static const struct tl_column emails[] = {FIRST,
                                          PERSONAL("email", "email"),
                                          DEBT,
                                          TOTAL,
                                          LATE(TL_IN_JSON),
                                          ASKED,
                                          LAW,
                                          DATA("time_zone", "time zone", TEXT),
                                          DATA("send_from", "send from", TEXT),
                                          DATA("send_to", "send until", TEXT),
                                          SHOWN,
                                          DATA("state_disclosures", "state disclosures", TEXT),
                                          TL_COLUMN_END};
static const struct tl_column skipped[] = {TL_COLUMN("reason", "reason", TEXT),
                                           TL_COLUMN("numbers", "cases", TREE), TL_COLUMN_END};

#define SKIPPED                                                                                    \
    {                                                                                              \
        .key = "left_out", .list = true, .in = TL_IN_JSON, .columns = skipped                      \
    }

const struct tl_shape tl_export_shapes[TL_WAYS] = {
    {"work.letters", "Letters", {{.key = "letters", .list = true, .columns = letters}, SKIPPED}},
    {"work.calls", "Calls", {{.key = "calls", .list = true, .columns = calls}, SKIPPED}},
    {"work.email", "Emails", {{.key = "email", .list = true, .columns = emails}, SKIPPED}}};
