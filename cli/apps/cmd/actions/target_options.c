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

const char *tl_arg_value(const struct tl_target_reader *r, const char *option)
{
    return tl_opt_value(&r->call->args, option);
}

bool tl_arg_switch(const struct tl_target_reader *r, const char *option)
{
    return tl_opt_given(&r->call->args, option);
}

struct tl_day tl_arg_day(struct tl_target_reader *r, const char *text)
{
    struct tl_day day = {.given = text != NULL};

    if (r->status == TL_OK && text != NULL && !tl_date_parse(tl_bytes_str(text), &day.days)) {
        r->status = TL_ERR_USAGE;
        (void)tl_fail(r->status, NULL, "'%s' is not a date like 2026-03-31", text);
    }
    return day;
}

uint8_t tl_arg_choice(struct tl_target_reader *r, const char *text, const struct tl_names *names)
{
    char hint[400] = "use one of:";
    uint8_t value = 0;

    if (r->status != TL_OK || text == NULL || tl_name_find(names, tl_bytes_str(text), &value))
        return value;
    for (size_t i = 0; i < names->count; i++)
        if (names->at[i] != NULL)
            TL_FORMAT_INTO(hint + strlen(hint), sizeof hint - strlen(hint), " %s", names->at[i]);
    r->status = TL_ERR_USAGE;
    (void)tl_fail(r->status, hint, "'%s' is not a valid choice", text);
    return 0;
}

struct tl_target tl_arg_target(struct tl_target_reader *r, struct tl_bounds words, const char *what)
{
    struct tl_target target = {.ref = tl_arg_value(r, "ref"),
                               .currency = tl_arg_value(r, "currency")};

    r->status = tl_cmd_words(r->call, (size_t)words.least, (size_t)words.most, what);
    if (r->status == TL_OK && r->call->args.words > 0)
        target.name = r->call->args.word[0];
    if (tl_arg_switch(r, "customer"))
        target.kind = TL_TARGET_CUSTOMER;
    else if (tl_arg_switch(r, "invoice"))
        target.kind = TL_TARGET_INVOICE;
    target.not_personal = target.ref != NULL && tl_arg_switch(r, "not-personal");
    target.on = tl_arg_day(r, tl_arg_value(r, "date"));
    return target;
}

struct tl_amount tl_arg_amount(const struct tl_target_reader *r, size_t word)
{
    return (struct tl_amount){.text = word < r->call->args.words ? r->call->args.word[word] : NULL};
}

bool tl_arg_done(struct tl_target_reader *r)
{
    if (r->status == TL_OK)
        r->status = tl_opt_all_read(&r->call->args);
    return r->status == TL_OK;
}
