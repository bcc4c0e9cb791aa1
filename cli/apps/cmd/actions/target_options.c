/* Reads the arguments of the everyday commands that have no operation. */
#include "target_options.h"

#include "tl/entry.h"

const struct tl_hint tl_target_hints[] = {
    {"again", "if this is a second one, add --again, or give it a reference with --ref"},
    {"agency", "for their names, run: tally members"},
    {"complaint", "name one by its reference with --ref REF; see: tally work --kind complaint"},
    {"currency", "name one with --currency CODE"},
    {"dispute", "name one by its reference with --dispute REF; see: tally case history"},
    {"interest", "offer a plan with a fixed installment: tally submit PLAN_OFFER"},
    {"kind", "say which with --invoice or --customer"},
    {"linked", "if it is another payment, run the command again with --again"},
    {"listed", "add --in-list if the list showed it, or --not-in-list if it is another one"},
    {"name", "a customer goes by name if your lists have no customer numbers; see: tally customer "
             "list, or tally query"},
    {"not_personal", "if it is not personal data, add --not-personal"},
    {"on", "check --date"},
    {"paid_before", "if it does not, add --again"},
    {"payment", "choose one with --ref REF, an amount, or --paid-on DATE"},
    {"ref", "give each entry a reference of its own with --ref"},
    {"by_card", "if the portal no longer gets the processor's events, add --again"},
    {"returned", "if that is this return, do nothing; if a second one came back, add --again"},
    {"same_as", "add --same-as PAYMENT if it is, or --again if it is another one"},
    {"verify", "end any other dispute with: tally dispute resolve"},
    {NULL, NULL}};

enum tl_status tl_arg_choice(const char *text, const struct tl_names *names, uint8_t *value)
{
    char hint[400] = "use one of:";

    if (text == NULL || tl_name_find(names, tl_bytes_str(text), value))
        return TL_OK;
    for (size_t i = 0; i < names->count; i++)
        if (names->at[i] != NULL)
            TL_FORMAT_INTO(hint + strlen(hint), sizeof hint - strlen(hint), " %s", names->at[i]);
    (void)tl_fail(TL_ERR_USAGE, hint, "'%s' is not a valid choice", text);
    return TL_ERR_USAGE;
}

struct tl_target tl_arg_target(const struct tl_args *args)
{
    struct tl_target target = {.name = args->word[0],
                               .on = tl_opt_day(args, "date"),
                               .ref = tl_opt_value(args, "ref"),
                               .currency = tl_opt_value(args, "currency")};

    if (tl_opt_given(args, "customer"))
        target.kind = TL_TARGET_CUSTOMER;
    else if (tl_opt_given(args, "invoice"))
        target.kind = TL_TARGET_INVOICE;
    target.not_personal = target.ref != NULL && tl_opt_given(args, "not-personal");
    return target;
}
