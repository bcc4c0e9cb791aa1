/* The table of currencies, found by code, number or sign. */
#include "currency.h"

#include "ascii.h"
#include "words.h"

#include "tl/basics.h"

/* ISO 4217 with its minor units.  Metals and accounting units have none and are left out. */
static const struct tl_currency currencies[] = {
    {"AED", 784, 2},
    {"AFN", 971, 2},
    {"ALL", 8, 2},
    {"AMD", 51, 2},
    {"AOA", 973, 2},
    {"ARS", 32, 2},
    {"AUD", 36, 2},
    {"AWG", 533, 2},
    {"AZN", 944, 2},
    {"BAM", 977, 2},
    {"BBD", 52, 2},
    {"BDT", 50, 2},
    {"BGN", 975, 2},
    {"BHD", 48, 3},
    {"BIF", 108, 0},
    {"BMD", 60, 2},
    {"BND", 96, 2},
    {"BOB", 68, 2},
    {"BOV", 984, 2},
    {"BRL", 986, 2},
    {"BSD", 44, 2},
    {"BTN", 64, 2},
    {"BWP", 72, 2},
    {"BYN", 933, 2},
    {"BZD", 84, 2},
    {"CAD", 124, 2},
    {"CDF", 976, 2},
    {"CHE", 947, 2},
    {"CHF", 756, 2},
    {"CHW", 948, 2},
    {"CLF", 990, 4},
    {"CLP", 152, 0},
    {"CNY", 156, 2},
    {"COP", 170, 2},
    {"COU", 970, 2},
    {"CRC", 188, 2},
    {"CUP", 192, 2},
    {"CVE", 132, 2},
    {"CZK", 203, 2},
    {"DJF", 262, 0},
    {"DKK", 208, 2},
    {"DOP", 214, 2},
    {"DZD", 12, 2},
    {"EGP", 818, 2},
    {"ERN", 232, 2},
    {"ETB", 230, 2},
    {"EUR", 978, 2},
    {"FJD", 242, 2},
    {"FKP", 238, 2},
    {"GBP", 826, 2},
    {"GEL", 981, 2},
    {"GHS", 936, 2},
    {"GIP", 292, 2},
    {"GMD", 270, 2},
    {"GNF", 324, 0},
    {"GTQ", 320, 2},
    {"GYD", 328, 2},
    {"HKD", 344, 2},
    {"HNL", 340, 2},
    {"HTG", 332, 2},
    {"HUF", 348, 2},
    {"IDR", 360, 2},
    {"ILS", 376, 2},
    {"INR", 356, 2},
    {"IQD", 368, 3},
    {"IRR", 364, 2},
    {"ISK", 352, 0},
    {"JMD", 388, 2},
    {"JOD", 400, 3},
    {"JPY", 392, 0},
    {"KES", 404, 2},
    {"KGS", 417, 2},
    {"KHR", 116, 2},
    {"KMF", 174, 0},
    {"KPW", 408, 2},
    {"KRW", 410, 0},
    {"KWD", 414, 3},
    {"KYD", 136, 2},
    {"KZT", 398, 2},
    {"LAK", 418, 2},
    {"LBP", 422, 2},
    {"LKR", 144, 2},
    {"LRD", 430, 2},
    {"LSL", 426, 2},
    {"LYD", 434, 3},
    {"MAD", 504, 2},
    {"MDL", 498, 2},
    {"MGA", 969, 2},
    {"MKD", 807, 2},
    {"MMK", 104, 2},
    {"MNT", 496, 2},
    {"MOP", 446, 2},
    {"MRU", 929, 2},
    {"MUR", 480, 2},
    {"MVR", 462, 2},
    {"MWK", 454, 2},
    {"MXN", 484, 2},
    {"MXV", 979, 2},
    {"MYR", 458, 2},
    {"MZN", 943, 2},
    {"NAD", 516, 2},
    {"NGN", 566, 2},
    {"NIO", 558, 2},
    {"NOK", 578, 2},
    {"NPR", 524, 2},
    {"NZD", 554, 2},
    {"OMR", 512, 3},
    {"PAB", 590, 2},
    {"PEN", 604, 2},
    {"PGK", 598, 2},
    {"PHP", 608, 2},
    {"PKR", 586, 2},
    {"PLN", 985, 2},
    {"PYG", 600, 0},
    {"QAR", 634, 2},
    {"RON", 946, 2},
    {"RSD", 941, 2},
    {"RUB", 643, 2},
    {"RWF", 646, 0},
    {"SAR", 682, 2},
    {"SBD", 90, 2},
    {"SCR", 690, 2},
    {"SDG", 938, 2},
    {"SEK", 752, 2},
    {"SGD", 702, 2},
    {"SHP", 654, 2},
    {"SLE", 925, 2},
    {"SOS", 706, 2},
    {"SRD", 968, 2},
    {"SSP", 728, 2},
    {"STN", 930, 2},
    {"SVC", 222, 2},
    {"SYP", 760, 2},
    {"SZL", 748, 2},
    {"THB", 764, 2},
    {"TJS", 972, 2},
    {"TMT", 934, 2},
    {"TND", 788, 3},
    {"TOP", 776, 2},
    {"TRY", 949, 2},
    {"TTD", 780, 2},
    {"TWD", 901, 2},
    {"TZS", 834, 2},
    {"UAH", 980, 2},
    {"UGX", 800, 0},
    {"USD", 840, 2},
    {"USN", 997, 2},
    {"UYI", 940, 0},
    {"UYU", 858, 2},
    {"UYW", 927, 4},
    {"UZS", 860, 2},
    {"VED", 926, 2},
    {"VES", 928, 2},
    {"VND", 704, 0},
    {"VUV", 548, 0},
    {"WST", 882, 2},
    {"XAD", 396, 2},
    {"XAF", 950, 0},
    {"XCD", 951, 2},
    {"XCG", 532, 2},
    {"XOF", 952, 0},
    {"XPF", 953, 0},
    {"YER", 886, 2},
    {"ZAR", 710, 2},
    {"ZMW", 967, 2},
    {"ZWG", 924, 2},
    /* Withdrawn, but an old debt can be in one.  ANG has the number of XCG, which replaced it. */
    {"ADP", 20, 0},
    {"AFA", 4, 2},
    {"ANG", 532, 2},
    {"ATS", 40, 2},
    {"AZM", 31, 2},
    {"BEF", 56, 0},
    {"BGL", 100, 2},
    {"BYB", 112, 0},
    {"BYR", 974, 0},
    {"CSD", 891, 2},
    {"CUC", 931, 2},
    {"CYP", 196, 2},
    {"DEM", 276, 2},
    {"EEK", 233, 2},
    {"ESP", 724, 0},
    {"FIM", 246, 2},
    {"FRF", 250, 2},
    {"GHC", 288, 2},
    {"GRD", 300, 0},
    {"GWP", 624, 2},
    {"HRK", 191, 2},
    {"IEP", 372, 2},
    {"ITL", 380, 0},
    {"LTL", 440, 2},
    {"LUF", 442, 0},
    {"LVL", 428, 2},
    {"MGF", 450, 0},
    {"MRO", 478, 2},
    {"MTL", 470, 2},
    {"MZM", 508, 2},
    {"NLG", 528, 2},
    {"PTE", 620, 0},
    {"ROL", 642, 0},
    {"RUR", 810, 2},
    {"SDD", 736, 2},
    {"SIT", 705, 2},
    {"SKK", 703, 2},
    {"SLL", 694, 2},
    {"SRG", 740, 2},
    {"STD", 678, 2},
    {"TMM", 795, 2},
    {"TPE", 626, 0},
    {"TRL", 792, 0},
    {"USS", 998, 2},
    {"VEB", 862, 2},
    {"VEF", 937, 2},
    {"ZMK", 894, 2},
    {"ZWD", 716, 2},
    {"ZWL", 932, 2},
    {"ZWN", 942, 2},
    {"ZWR", 935, 2}};

const struct tl_currency *tl_currency_coded(struct tl_bytes code)
{
    if (code.len != 3 || code.ptr[0] < 'A') /* every amount is tried for a code */
        return NULL;
    for (size_t i = 0; i < TL_COUNT(currencies); i++)
        if (memcmp(code.ptr, currencies[i].code, 3) == 0)
            return &currencies[i];
    return NULL;
}

static const struct tl_currency *by_code(struct tl_bytes text)
{
    uint8_t code[3];
    int64_t number = 0;
    size_t digits = 0;

    if (text.len != sizeof code)
        return NULL;
    for (size_t i = 0; i < sizeof code; i++) {
        uint8_t c = text.ptr[i];

        code[i] = c >= 'a' && c <= 'z' ? (uint8_t)(c - 'a' + 'A') : c;
        digits += tl_is_digit(c);
        number = number * 10 + (c - '0');
    }
    return digits == sizeof code ? tl_currency_numbered(number)
                                 : tl_currency_coded(tl_bytes(code, sizeof code));
}

const struct tl_currency *tl_currency_find(struct tl_bytes text)
{
    static const struct {
        const char *sign;
        const char *code;
    } signs[] = {{"€", "EUR"}, {"£", "GBP"}, {"₹", "INR"},
                 {"₺", "TRY"}, {"₴", "UAH"}, {"₪", "ILS"}};

    for (size_t i = 0; i < TL_COUNT(signs); i++)
        if (tl_bytes_eq(text, tl_bytes_str(signs[i].sign)))
            return by_code(tl_bytes_str(signs[i].code));
    return by_code(text);
}

const struct tl_currency *tl_currency_numbered(int64_t number)
{
    for (size_t i = 0; i < TL_COUNT(currencies); i++)
        if (currencies[i].number == number)
            return &currencies[i];
    return NULL;
}

static size_t capitals(struct tl_bytes text)
{
    size_t len = 0;

    while (len < text.len && text.ptr[len] >= 'A' && text.ptr[len] <= 'Z')
        len++;
    return len;
}

/* Codes that a title or heading more likely has as words. */
static bool is_word(const uint8_t *code)
{
    for (const char *word = "ALLTOPCUPSTDSIT"; *word != 0; word += 3)
        if (memcmp(code, word, 3) == 0)
            return true;
    return false;
}

const struct tl_currency *tl_currency_in(struct tl_bytes text)
{
    const struct tl_currency *currency = NULL;

    while (text.len > 0 && currency == NULL) {
        const uint8_t *at = text.ptr;
        size_t len = capitals(text);

        if (len > 0 || at[0] < 0x80) {
            currency = len == 3 && !is_word(at) ? tl_currency_coded(tl_bytes(at, 3)) : NULL;
            len += len == 0;
            text = tl_bytes(at + len, text.len - len);
        } else if (tl_word_letter(tl_word_next(&text)) == TL_LETTER_MONEY) {
            currency = tl_currency_find(tl_bytes(at, (size_t)(text.ptr - at)));
        }
    }
    return currency;
}

const struct tl_currency *tl_currency_beside(struct tl_bytes amount, bool *or_yuan)
{
    const struct tl_currency *named = tl_currency_in(amount);

    *or_yuan = false;
    for (size_t i = 0; named == NULL && i + 1u < amount.len; i++)
        *or_yuan = *or_yuan || (amount.ptr[i] == 0xc2 && amount.ptr[i + 1u] == 0xa5);
    return *or_yuan ? tl_currency_coded(tl_bytes_str("JPY")) : named;
}
