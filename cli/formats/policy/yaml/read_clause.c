/* Guards: one comparison of sums. */
#include "compile.h"

#include "tl/entry.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

/* A clause while it is read.  Terms and constants are gathered on the side they
 * stand on; a term with a minus changes sides. */
struct parse {
    const struct compile *c;
    const struct tl_yaml_node *node;
    const char *at;
    struct tl_clause *clause;
    bool right;
    int64_t constant; /* of the right side less the left */
    bool about_dates;
    bool odd_date; /* it was read as numbers, which is right only for amounts and counts */
};

static enum tl_status bad(const struct parse *p, const char *what)
{
    return tl_yaml_fail(p->c->doc, p->node, TL_ERR_ENCODING, p->c->why,
                        "guard \"%.80s\": %s; write it like \"paid < principal_charged + 500\"",
                        (const char *)p->node->text.ptr, what);
}

static enum tl_status bad_share(const struct parse *p, const char *what)
{
    return tl_yaml_fail(p->c->doc, p->node, TL_ERR_ENCODING, p->c->why,
                        "guard \"%.80s\": %s; write it like \"deal_amount >= 75%% of balance\"",
                        (const char *)p->node->text.ptr, what);
}

static void skip_blanks(struct parse *p)
{
    p->at += strspn(p->at, " ");
}

static bool is_word(char c)
{
    return (c >= 'a' && c <= 'z') || c == '_';
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static enum tl_status add_constant(struct parse *p, int64_t value, bool minus)
{
    /* Standing on the left it counts against the right, and a minus turns it. */
    const bool subtract = p->right ? minus : !minus;
    const bool over = subtract ? ckd_sub(&p->constant, p->constant, value)
                               : ckd_add(&p->constant, p->constant, value);

    return over ? bad(p, "the numbers are too large") : TL_OK;
}

/* 2027-7-1, 07-01-2027, 2027-07 or 20270701, but not 30-1. */
static bool resembles_date(const char *at)
{
    const size_t first = strspn(at, "0123456789");
    const size_t second = at[first] == '-' ? strspn(at + first + 1, "0123456789") : 0;

    if (second == 0)
        return first == 8;
    return first == 4 || second == 4 || at[first + 1 + second] == '-';
}

static enum tl_status read_number(struct parse *p, bool minus)
{
    enum { DATE_CHARACTERS = 10 };
    const size_t len = strspn(p->at, "0123456789_-");
    int64_t value = 0;
    int32_t days;

    if (len == DATE_CHARACTERS && p->at[4] == '-') {
        if (!tl_date_parse(tl_bytes(p->at, len), &days))
            return bad(p, "this date does not exist");
        p->at += len;
        return add_constant(p, days, minus);
    }
    p->odd_date = p->odd_date || resembles_date(p->at);
    for (; is_digit(*p->at) || *p->at == '_'; p->at++) {
        if (*p->at != '_' && (ckd_mul(&value, value, 10) || ckd_add(&value, value, *p->at - '0')))
            return bad(p, "the numbers are too large");
    }
    return add_constant(p, value, minus);
}

static enum tl_status read_feature(struct parse *p, bool minus, uint16_t share_bp)
{
    struct tl_clause *clause = p->clause;
    const bool right = p->right != minus;
    uint8_t *count = right ? &clause->right_count : &clause->left_count;
    uint8_t *terms = right ? clause->right : clause->left;
    struct tl_bytes word = tl_bytes(p->at, 0);
    uint8_t feature;

    while (is_word(p->at[word.len]))
        word.len++;
    if (!tl_name_find(&tl_feature_names, word, &feature) || feature == TL_FEATURE_NONE)
        return tl_yaml_fail(
            p->c->doc, p->node, TL_ERR_ENCODING, p->c->why,
            "guard \"%.80s\": there is no feature \"%.*s\"; docs/reference/policy.md lists "
            "them",
            (const char *)p->node->text.ptr, (int)word.len, p->at);
    if (*count == TL_TERMS_MAX)
        return bad(p, "too many terms");
    if (share_bp != 0 && tl_feature_kind((enum tl_feature)feature) == TL_FEATURE_IS_DATE)
        return bad_share(p, "a date has no percentage");
    if (tl_feature_kind((enum tl_feature)feature) == TL_FEATURE_IS_DATE)
        p->about_dates = true;
    clause->share_bp[right][*count] = share_bp;
    terms[(*count)++] = feature;
    p->at += word.len;
    return TL_OK;
}

static bool is_share(const char *at)
{
    return is_digit(*at) && at[strspn(at, "0123456789. ")] == '%';
}

/* "62.5% of balance" */
static enum tl_status read_share(struct parse *p, bool minus)
{
    int64_t bp;

    if (!tl_compile_hundredths(&p->at, &bp) || bp == 0 || bp > TL_SHARE_BP_MAX)
        return bad_share(p, "a percentage is from 0.01 to 600, with at most two decimals");
    skip_blanks(p);
    if (*p->at++ != '%')
        return bad_share(p, "the percentage is not a number");
    skip_blanks(p);
    if (strncmp(p->at, "of ", 3) != 0)
        return bad_share(p, "say what the percentage is of");
    p->at += 3;
    skip_blanks(p);
    if (!is_word(*p->at))
        return bad_share(p, "a percentage is of one feature");
    return read_feature(p, minus, bp == 10000 ? 0 : (uint16_t)bp);
}

/* term (+ term | - term)*, up to a comparison or the end. */
static enum tl_status read_sum(struct parse *p)
{
    for (;;) {
        bool minus = false;
        enum tl_status status;
        skip_blanks(p);
        if (*p->at == '-' || *p->at == '+')
            minus = *p->at++ == '-';
        skip_blanks(p);
        if (is_share(p->at))
            status = read_share(p, minus);
        else if (is_digit(*p->at))
            status = read_number(p, minus);
        else if (is_word(*p->at))
            status = read_feature(p, minus, 0);
        else
            return bad(p, "a feature or a number is missing");
        if (status != TL_OK)
            return status;
        skip_blanks(p);
        if (*p->at != '-' && *p->at != '+')
            return TL_OK;
    }
}

static enum tl_status read_op(struct parse *p)
{
    struct tl_bytes word = tl_bytes(p->at, strspn(p->at, "<>=!"));

    if (!tl_name_find(&tl_op_names, word, &p->clause->op))
        return bad(p, "one of < <= = != >= > is missing");
    p->at += word.len;
    p->right = true;
    return TL_OK;
}

void tl_compile_clause(struct compile *c, const struct tl_yaml_node *node, struct tl_clause *clause)
{
    const struct tl_bytes text = tl_compile_bytes(c, node, TL_WHY_MAX);
    struct parse p = {.c = c, .node = node, .at = (const char *)text.ptr, .clause = clause};

    *clause = (struct tl_clause){.op = TL_OP_EQ};
    if (c->status == TL_OK)
        c->status = read_sum(&p);
    if (c->status == TL_OK)
        c->status = read_op(&p);
    if (c->status == TL_OK)
        c->status = read_sum(&p);
    if (c->status == TL_OK && *p.at != '\0')
        c->status = bad(&p, "unexpected text after the comparison");
    if (p.about_dates && p.odd_date)
        tl_compile_fail(
            c, node, TL_ERR_ENCODING,
            "guard \"%.80s\": write a date like 2012-05-30, and a minus with spaces around it",
            (const char *)text.ptr);
    clause->constant = p.constant;
}
