/* Reads and shows a mandate's powers, and keeps those of an invitation until it is accepted. */
#include "private.h"

#include "base/currency.h"
#include "cases/itemization.h"
#include "records/states.h"

#define INVITED "invited_powers" /* an item for each guest, under its id */

static const char *const answer_words[] = {"no", "yes"};
const struct tl_names tl_power_answers = {answer_words, 2};

struct tl_mandate_terms tl_powers_at_first(uint8_t settle_percent)
{
    return (struct tl_mandate_terms){.active = true,
                                     .settle_percent = settle_percent != 0 ? settle_percent : 100,
                                     .corrects = true,
                                     .refunds = true,
                                     .sues = true,
                                     .clearing_days = 10};
}

struct tl_mandate_terms tl_powers_without_mandate(uint8_t settle_percent)
{
    return (struct tl_mandate_terms){.active = true,
                                     .settle_percent = settle_percent != 0 ? settle_percent : 100,
                                     .reports = true};
}

/* ---- arguments ---- */

bool tl_powers_are_given(const struct tl_arguments *in)
{
    static const struct tl_param params[] = {TL_POWER_PARAMS};

    for (size_t i = 0; i < TL_COUNT(params); i++)
        if (tl_in(in, params[i].name) != NULL)
            return true;
    return false;
}

static void flag_read(const struct tl_arguments *in, const char *name, bool *flag)
{
    if (tl_in(in, name) != NULL)
        *flag = tl_in_word(in, name) != 0;
}

enum tl_status tl_powers_read(const struct tl_arguments *in, struct tl_mandate_terms *terms,
                              struct tl_why *why)
{
    const char *limit = tl_in_text(in, "cost_limit");
    enum tl_status status =
        tl_hosted_percent_read(in, "legal_commission", &terms->legal_commission_bp, why);

    if (status == TL_OK)
        status = tl_hosted_percent_read(in, "attorney_fee", &terms->attorney_fee_bp, why);
    if (status == TL_OK && terms->legal_commission_bp + terms->attorney_fee_bp > 10000)
        status = tl_why_field(why, TL_ERR_USAGE, "attorney_fee",
                              "the commission in a suit and the attorney's fee exceed 100 percent");
    if (status == TL_OK && limit != NULL &&
        (!tl_stated_amount(limit, TL_USD, &terms->cost_limit_minor) || terms->cost_limit_minor < 0))
        status = tl_why_field(why, TL_ERR_USAGE, "cost_limit", "give an amount like 500.00");
    if (tl_in(in, "settle_percent") != NULL)
        terms->settle_percent = (uint8_t)tl_in_number(in, "settle_percent");
    if (tl_in(in, "clearing_days") != NULL)
        terms->clearing_days = (uint8_t)tl_in_number(in, "clearing_days");
    flag_read(in, "corrects", &terms->corrects);
    flag_read(in, "refunds", &terms->refunds);
    flag_read(in, "reports", &terms->reports);
    flag_read(in, "sues", &terms->sues);
    return status;
}

/* ---- JSON and entries ---- */

#define SET_U8(name)            tl_json_set_int(to, #name, terms->name);
#define SET_U16(name)           SET_U8(name)
#define SET_I64(name)           SET_U8(name)
#define SET_BOOL(name)          tl_json_set(to, #name, tl_json_bool(terms->name));
#define SET(T, kind, name, ...) SET_##kind(name)

void tl_powers_json(struct tl_json *to, const struct tl_mandate_terms *terms)
{
    TL_MANDATE_TERM_FIELDS(SET, 0)
}

struct tl_body_mandate tl_powers_of_json(const struct tl_json *body)
{
    return (struct tl_body_mandate){
        .collects = tl_json_get_bool(body, "collects"),
        .active = tl_json_get_bool(body, "active"),
        .settle_percent = (uint8_t)tl_json_get_int(body, "settle_percent"),
        .corrects = tl_json_get_bool(body, "corrects"),
        .refunds = tl_json_get_bool(body, "refunds"),
        .reports = tl_json_get_bool(body, "reports"),
        .sues = tl_json_get_bool(body, "sues"),
        .legal_commission_bp = (uint16_t)tl_json_get_int(body, "legal_commission_bp"),
        .attorney_fee_bp = (uint16_t)tl_json_get_int(body, "attorney_fee_bp"),
        .cost_limit_minor = tl_json_get_int(body, "cost_limit_minor"),
        .clearing_days = (uint8_t)tl_json_get_int(body, "clearing_days")};
}

/* ---- an invitation's ---- */

static enum tl_status invited_put(struct tl_workspace *ws, uint32_t guest,
                                  const struct tl_json *powers, struct tl_why *why)
{
    struct tl_party_name name;

    tl_guest_name(guest, &name);
    return tl_state_item_put(&ws->records, &(struct tl_state_item){INVITED, name.id, powers}, why);
}

struct tl_json *tl_invited_powers(struct tl_workspace *ws, uint32_t guest)
{
    struct tl_party_name name;
    struct tl_json *items;
    struct tl_json *powers;

    tl_guest_name(guest, &name);
    items = tl_state_items(&ws->records, INVITED, name.id);
    powers = tl_json_keep(tl_json_get(items, name.id));
    tl_json_free(items);
    return powers;
}

enum tl_status tl_invited_powers_keep(struct tl_workspace *ws, const struct tl_arguments *in,
                                      uint32_t guest, struct tl_why *why)
{
    struct tl_mandate_terms terms = tl_powers_at_first(0);
    struct tl_json *powers;
    enum tl_status status = tl_powers_read(in, &terms, why);

    if (status != TL_OK || !tl_powers_are_given(in))
        return status;
    powers = tl_json_object();
    tl_powers_json(powers, &terms);
    status = invited_put(ws, guest, powers, why);
    tl_json_free(powers);
    return status;
}

void tl_invited_powers_json(struct tl_json *to, struct tl_workspace *ws,
                            const struct tl_guest_row *row)
{
    const struct tl_mandate_terms without = tl_powers_without_mandate(0);
    struct tl_json *powers = tl_invited_powers(ws, row->number);

    tl_powers_json(to, &without);
    TL_EACH_MEMBER (member, powers)
        tl_json_share(to, powers, member.key);
    tl_json_set_int(to, "settle_percent", row->offered.settle_percent);
    tl_json_free(powers);
}
