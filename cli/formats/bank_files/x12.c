/* X12 820, the remittance advice of EDI: as a file, or in the addenda of an ACH credit. */
#include "reading.h"

#include "base/mem.h"

#define ISA_ELEMENTS 16u
#define RMR_ELEMENTS 6u
/* The text is UTF-8 by now, so a separator above ASCII has several bytes. */
#define SEPARATOR_BYTES 4u

struct x12 {
    struct tl_bank_reading *r;
    struct tl_bytes rest;
    struct tl_bytes segment;
    char mark[SEPARATOR_BYTES + 1u]; /* between elements */
    char end[SEPARATOR_BYTES + 1u];  /* of a segment */
};

/* Takes one character off `rest`. */
static void separator_take(char out[SEPARATOR_BYTES + 1u], struct tl_bytes *rest)
{
    size_t len = rest->len > 0;

    while (len > 0 && len < rest->len && len < SEPARATOR_BYTES && rest->ptr[0] >= 0xc0 &&
           (rest->ptr[len] & 0xc0) == 0x80)
        len++;
    for (size_t i = 0; i < len; i++)
        out[i] = (char)rest->ptr[i];
    out[len] = '\0';
    *rest = tl_bank_from(*rest, len);
}

bool tl_x12_is(struct tl_bytes head)
{
    struct tl_bytes rest = tl_bank_from(tl_bank_trim(head), 3);
    char mark[SEPARATOR_BYTES + 1u];

    separator_take(mark, &rest);
    return tl_bank_begins(tl_bank_trim(head), "ISA") &&
           tl_bank_digits(tl_bank_part(rest, 0, 2)) == 2 && !tl_is_digit((uint8_t)mark[0]);
}

/* ---- segments ---- */

/* The header may have lost its padding, so its separators are found by counting elements. */
static bool header_read(struct x12 *x)
{
    char component[SEPARATOR_BYTES + 1u];

    if (!tl_x12_is(x->rest))
        return false;
    x->rest = tl_bank_from(tl_bank_trim(x->rest), 3);
    separator_take(x->mark, &x->rest);
    for (size_t i = 1; i < ISA_ELEMENTS; i++)
        x->rest = tl_bank_from(x->rest, tl_bank_find(x->rest, x->mark) + strlen(x->mark));
    separator_take(component, &x->rest);
    separator_take(x->end, &x->rest);
    return x->mark[0] != '\0' && x->end[0] != '\0';
}

static bool segment_next(struct x12 *x)
{
    size_t len;

    x->rest = tl_bank_trim(x->rest);
    len = tl_bank_find(x->rest, x->end);
    x->segment = tl_bank_trim(tl_bank_part(x->rest, 0, len));
    x->rest = tl_bank_from(x->rest, len + strlen(x->end));
    return x->segment.len > 0 || x->rest.len > 0;
}

static struct tl_bytes element(const struct x12 *x, size_t place)
{
    struct tl_bytes rest = x->segment;

    while (place-- > 0)
        rest = tl_bank_from(rest, tl_bank_find(rest, x->mark) + strlen(x->mark));
    return tl_bank_trim(tl_bank_part(rest, 0, tl_bank_find(rest, x->mark)));
}

static bool has(const struct x12 *x, size_t place, const char *code)
{
    return tl_bytes_eq(element(x, place), tl_bytes_str(code));
}

static void detail_read(const struct x12 *x, struct tl_bank_line *advice)
{
    if (has(x, 0, "TRN"))
        advice->our_ref = tl_bank_text(x->r, element(x, 2));
    else if (has(x, 0, "N1") && has(x, 1, "PR") && element(x, 2).len > 0)
        advice->payer = tl_bank_text(x->r, element(x, 2));
    else if (has(x, 0, "REF") && has(x, 1, "CK"))
        advice->check = tl_bank_text(x->r, element(x, 2));
    else if (has(x, 0, "RMR") || has(x, 0, "ADX"))
        for (size_t i = 0; i <= RMR_ELEMENTS; i++)
            tl_stated_glue(x->r, element(x, i), i < RMR_ELEMENTS ? "*" : "\\");
}

void tl_x12_addenda(struct tl_bank_reading *r, struct tl_bytes text, struct tl_bank_line *advice)
{
    struct x12 x = {.r = r, .rest = text};

    if (!header_read(&x)) {
        tl_bank_join(r, advice->text);
        tl_bank_join(r, tl_bank_text(r, text));
        advice->text = tl_bank_joined(r);
        return;
    }
    while (segment_next(&x)) {
        /* An entry without money carries the advice of a payment that is made another way. */
        if (advice->amount_minor == 0 && has(&x, 0, "BPR") && element(&x, 2).len > 0)
            advice->amount_minor = tl_bank_amount(r, element(&x, 2), '.', advice->currency);
        detail_read(&x, advice);
    }
}

/* ---- a file ---- */

static void count_check(const struct x12 *x, int64_t found, const char *what)
{
    const bool agrees = tl_bank_number(element(x, 1)) == found;

    tl_bank_checked(&x->r->file->controls, agrees);
    if (!agrees)
        tl_bank_refuse(x->r,
                       "it states %s %s, but has %lld; it was changed or damaged, so get it again",
                       tl_bank_quoted(x->r, element(x, 1)), what, (long long)found);
}

/* From behind ST through SE. */
static void set_read(struct x12 *x, int32_t sent_on)
{
    struct tl_bank_reading *r = x->r;
    struct tl_bank_line advice = tl_bank_line_blank(r);
    struct tl_bytes amount = TL_BYTES_NONE;
    int64_t segments = 2;

    if (!has(x, 1, "820"))
        tl_bank_refuse(r, "it has an EDI document of type %s, and only 820 is remittance advice",
                       tl_bank_quoted(r, element(x, 1)));
    advice.currency = r->request->currency != 0 ? r->request->currency : TL_USD;
    advice.booked_on = sent_on;
    for (; segment_next(x) && !has(x, 0, "SE"); segments++) {
        const int32_t day = tl_bank_day(element(x, 16));

        if (has(x, 0, "BPR")) {
            amount = element(x, 2);
            advice.booked_on = day != TL_DATE_NONE ? day : sent_on;
        }
        if (has(x, 0, "CUR"))
            advice.currency = tl_bank_currency(r, element(x, 2));
        detail_read(x, &advice);
    }
    if (!has(x, 0, "SE"))
        return;
    count_check(x, segments, "segments");
    advice.amount_minor = tl_bank_amount(r, amount, '.', advice.currency);
    tl_bank_advice_add(r, advice);
}

static void interchange_read(struct x12 *x)
{
    int32_t sent_on = TL_DATE_NONE;
    int64_t sets = 0;
    int64_t groups = 0;

    while (x->r->status == TL_OK && segment_next(x) && !has(x, 0, "IEA")) {
        if (has(x, 0, "GS")) {
            sent_on = tl_bank_day(element(x, 4));
            sets = 0;
            groups++;
        } else if (has(x, 0, "ST")) {
            set_read(x, sent_on);
            sets++;
        } else if (has(x, 0, "GE")) {
            count_check(x, sets, "payments");
        } else if (!has(x, 0, "TA1")) { /* which only acknowledges an earlier interchange */
            tl_bank_refuse(x->r, "the segment \"%s\" belongs to no payment",
                           tl_bank_quoted(x->r, element(x, 0)));
        }
    }
    if (!has(x, 0, "IEA"))
        tl_bank_refuse(x->r,
                       "the file ends without its IEA segment, so it is cut off; get it again");
    count_check(x, groups, "groups");
}

/* Unless line ends part the segments, they fall anywhere, as in a file of 80 columns. */
static struct tl_bytes unwrapped(struct tl_draft *into, struct tl_bytes text)
{
    while (text.len > 0) {
        const struct tl_bytes line = tl_bank_next_line(&text);

        tl_draft_put(into, line.ptr, line.len);
    }
    return tl_draft_bytes(into);
}

void tl_x12_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct x12 x = {.r = r, .rest = text};
    struct tl_draft whole = {.len = 0};
    const bool by_lines = header_read(&x) && (x.end[0] == '\n' || x.end[0] == '\r');

    (void)tl_bank_statement_open(r);
    x.rest = by_lines ? text : unwrapped(&whole, text);
    while (r->status == TL_OK && tl_bank_trim(x.rest).len > 0) {
        if (header_read(&x))
            interchange_read(&x);
        else
            tl_bank_refuse(r, "an ISA segment is missing or cut off; get the file again");
    }
    tl_mem_free(whole.text);
}
