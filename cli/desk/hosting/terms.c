/* Reads, compares and shows a guest's terms. */
#include "private.h"

/* 22.5 and 22.5% are 2,250 basis points. */
static bool read_percent(const char *text, uint16_t *basis_points)
{
    const size_t whole = strspn(text, "0123456789");
    const char *rest = text + whole + (text[whole] == '.');
    const size_t decimals = text[whole] == '.' ? strspn(rest, "0123456789") : 0;
    uint32_t value = 0;

    if (whole == 0 || whole > 3 || decimals > 2 ||
        (rest[decimals] != '\0' && strcmp(rest + decimals, "%") != 0))
        return false;
    for (size_t i = 0; i < whole; i++)
        value = value * 10u + (uint32_t)(text[i] - '0');
    for (size_t i = 0; i < 2; i++)
        value = value * 10u + (i < decimals ? (uint32_t)(rest[i] - '0') : 0);
    *basis_points = (uint16_t)value;
    return value <= 10000;
}

enum tl_status tl_hosted_percent_read(const struct tl_arguments *in, const char *name,
                                      uint16_t *basis_points, struct tl_why *why)
{
    const char *text = tl_in_text(in, name);

    return text == NULL || read_percent(text, basis_points)
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, name,
                              "write it as a percent from 0 to 100, such as 22.5");
}

enum tl_status tl_hosted_terms_read(const struct tl_arguments *in, uint32_t guest,
                                    struct tl_guest_row_terms *terms, struct tl_why *why)
{
    const enum tl_status status =
        tl_hosted_percent_read(in, "commission", &terms->commission_bp, why);

    if (status != TL_OK)
        return status;
    if (tl_is_client(guest) && tl_in_number(in, "share") != 0)
        return tl_why_field(why, TL_ERR_USAGE, "share",
                            "a client places accounts with you, so it has no share of placements");
    if (tl_in(in, "settle_percent") != NULL)
        terms->settle_percent = (uint8_t)tl_in_number(in, "settle_percent");
    if (tl_in(in, "share") != NULL)
        terms->share = (uint16_t)tl_in_number(in, "share");
    if (tl_in(in, "remit") != NULL)
        terms->mode = tl_in_word(in, "remit");
    if (tl_in(in, "tail_days") != NULL)
        terms->tail_days = (uint16_t)tl_in_number(in, "tail_days");
    return TL_OK;
}

bool tl_hosted_terms_equal(const struct tl_guest_row_terms *a, const struct tl_guest_row_terms *b)
{
    return a->commission_bp == b->commission_bp && a->mode == b->mode &&
           a->tail_days == b->tail_days && a->share == b->share &&
           a->settle_percent == b->settle_percent;
}

void tl_hosted_terms_json(struct tl_json *to, uint32_t guest,
                          const struct tl_guest_row_terms *terms)
{
    tl_json_set_int(to, "commission_bp", terms->commission_bp);
    tl_json_set_int(to, "settle_percent", terms->settle_percent);
    if (!tl_is_client(guest))
        tl_json_set_int(to, "share", terms->share);
    if (terms->mode < tl_remit_mode_names.count)
        tl_json_set_str(to, "remit", tl_remit_mode_names.at[terms->mode]);
    tl_json_set_int(to, "tail_days", terms->tail_days);
}

/* Small enough for any reader of JSON. */
int64_t tl_hosted_offer_new(void)
{
    uint32_t random;

    tl_random(&random, sizeof random);
    return (int64_t)random + 1;
}
