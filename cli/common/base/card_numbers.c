/* Finds card numbers in a text, and masks them. */
#include "card_numbers.h"

#include "tl/basics.h"

#include "ascii.h"

#include <strings.h>

#define DIGITS       "0123456789"
#define DIGITS_LEAST 13u
#define DIGITS_MOST  19u
#define NAME_REACH   40 /* bytes between "SSN" and its number */
#define SHOWN        4u
#define GROUP_LEAST  3u /* shorter groups are dates and amounts */

static bool passes_luhn(char *const *digit, size_t count)
{
    unsigned sum = 0;

    for (size_t i = 0; i < count; i++) {
        const unsigned value = (unsigned)(*digit[count - 1u - i] - '0') << (i % 2u);

        sum += value > 9u ? value - 9u : value;
    }
    return sum % 10u == 0;
}

/* The number may end with any group, because an expiry date or a code often follows it. */
static void mask_from(char *at)
{
    char *digit[DIGITS_MOST];
    size_t count = 0;
    size_t found = 0;

    for (size_t len = strspn(at, DIGITS); len >= GROUP_LEAST && count + len <= DIGITS_MOST;
         len = strspn(at, DIGITS)) {
        for (size_t i = 0; i < len; i++)
            digit[count++] = at++;
        if (count >= DIGITS_LEAST && passes_luhn(digit, count))
            found = count;
        for (int gap = 0; gap < 3 && *at != '\0' && strchr(" -.", *at) != NULL; gap++)
            at++;
    }
    for (size_t i = 0; i + SHOWN < found; i++)
        *digit[i] = '*';
}

static void mask_code(char *at)
{
    static const char *const names[] = {"cvv2", "cvv", "cvc", "security code", "de seguridad"};

    for (size_t i = 0; i < TL_COUNT(names); i++) {
        char *code = at;
        size_t len;

        if (strncasecmp(at, names[i], strlen(names[i])) != 0)
            continue;
        code += strlen(names[i]);
        code += strspn(code, " :#=-eis"); /* "is", "es" */
        len = strspn(code, DIGITS);
        if (len == 3 || len == 4)
            (void)memset(code, '*', len);
        return;
    }
}

static bool is_named_ssn(const char *text, const char *at)
{
    static const char *const names[] = {"ssn", "ss#", "social", "itin"};

    for (const char *from = at - text > NAME_REACH ? at - NAME_REACH : text; from < at; from++)
        for (size_t i = 0; i < TL_COUNT(names); i++)
            if (strncasecmp(from, names[i], strlen(names[i])) == 0)
                return true;
    return false;
}

/* Nine digits alone are more often an account number, or a ZIP code with its extension. */
static void mask_ssn(const char *text, char *at)
{
    const size_t len = strspn(at, DIGITS);

    if (len == 9 && is_named_ssn(text, at))
        (void)memset(at, '*', 5);
    if (len == 3 && at[3] != '\0' && strchr(" -.", at[3]) != NULL && strspn(at + 4, DIGITS) == 2 &&
        at[6] == at[3] && strspn(at + 7, DIGITS) == 4) {
        (void)memset(at, '*', 3);
        (void)memset(at + 4, '*', 2);
    }
}

void tl_card_numbers_mask(char *text)
{
    for (char *at = text; *at != '\0'; at++)
        if (tl_is_digit((uint8_t)*at) && (at == text || !tl_is_digit((uint8_t)at[-1])))
            mask_ssn(text, at);
    for (char *at = text; *at != '\0'; at++)
        if (*at >= '2' && *at <= '6' && (at == text || !tl_is_digit((uint8_t)at[-1])))
            mask_from(at);
        else
            mask_code(at);
}

static bool begins_card_number(const char *at)
{
    const size_t wanted = at[0] == '3' && (at[1] == '4' || at[1] == '7') ? 15u : 16u;
    char copy[DIGITS_MOST];
    char *digit[DIGITS_MOST];
    size_t count = 0;

    for (size_t len = strspn(at, DIGITS); len > GROUP_LEAST && count + len <= wanted;
         len = strspn(at, DIGITS)) {
        for (size_t i = 0; i < len; i++, count++) {
            copy[count] = *at++;
            digit[count] = &copy[count];
        }
        at += strspn(at, " -.");
    }
    return count == wanted && passes_luhn(digit, count);
}

bool tl_card_number_is_in(const char *text)
{
    for (const char *at = text; *at != '\0'; at++)
        if (*at >= '2' && *at <= '6' && (at == text || !tl_is_digit((uint8_t)at[-1])) &&
            begins_card_number(at))
            return true;
    return false;
}
