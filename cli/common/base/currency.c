/* The table of currencies, found by code, number or sign. */
#include "currency.h"

#include "ascii.h"
#include "words.h"

#include "tl/basics.h"

/* ISO 4217 with its minor units.  Metals and accounting units have none and are left out. */
static const struct tl_currency currencies[] = {
    {"AED", 784, 2, false},
    {"AFN", 971, 2, false},
    {"ALL", 8, 2, false},
    {"AMD", 51, 2, false},
    {"AOA", 973, 2, false},
    {"ARS", 32, 2, false},
    {"AUD", 36, 2, true},
    {"AWG", 533, 2, false},
    {"AZN", 944, 2, false},
    {"BAM", 977, 2, false},
    {"BBD", 52, 2, false},
    {"BDT", 50, 2, false},
    {"BGN", 975, 2, true},
    {"BHD", 48, 3, false},
    {"BIF", 108, 0, false},
    {"BMD", 60, 2, false},
    {"BND", 96, 2, false},
    {"BOB", 68, 2, false},
    {"BOV", 984, 2, false},
    {"BRL", 986, 2, true},
    {"BSD", 44, 2, false},
    {"BTN", 64, 2, false},
    {"BWP", 72, 2, false},
    {"BYN", 933, 2, false},
    {"BZD", 84, 2, false},
    {"CAD", 124, 2, true},
    {"CDF", 976, 2, false},
    {"CHE", 947, 2, false},
    {"CHF", 756, 2, true},
    {"CHW", 948, 2, false},
    {"CLF", 990, 4, false},
    {"CLP", 152, 0, false},
    {"CNY", 156, 2, false},
    {"COP", 170, 2, false},
    {"COU", 970, 2, false},
    {"CRC", 188, 2, false},
    {"CUP", 192, 2, false},
    {"CVE", 132, 2, false},
    {"CZK", 203, 2, true},
    {"DJF", 262, 0, false},
    {"DKK", 208, 2, true},
    {"DOP", 214, 2, false},
    {"DZD", 12, 2, false},
    {"EGP", 818, 2, false},
    {"ERN", 232, 2, false},
    {"ETB", 230, 2, false},
    {"EUR", 978, 2, true},
    {"FJD", 242, 2, false},
    {"FKP", 238, 2, false},
    {"GBP", 826, 2, true},
    {"GEL", 981, 2, false},
    {"GHS", 936, 2, false},
    {"GIP", 292, 2, false},
    {"GMD", 270, 2, false},
    {"GNF", 324, 0, false},
    {"GTQ", 320, 2, false},
    {"GYD", 328, 2, false},
    {"HKD", 344, 2, false},
    {"HNL", 340, 2, false},
    {"HTG", 332, 2, false},
    {"HUF", 348, 2, true},
    {"IDR", 360, 2, false},
    {"ILS", 376, 2, false},
    {"INR", 356, 2, true},
    {"IQD", 368, 3, false},
    {"IRR", 364, 2, false},
    {"ISK", 352, 0, false},
    {"JMD", 388, 2, false},
    {"JOD", 400, 3, false},
    {"JPY", 392, 0, true},
    {"KES", 404, 2, false},
    {"KGS", 417, 2, false},
    {"KHR", 116, 2, false},
    {"KMF", 174, 0, false},
    {"KPW", 408, 2, false},
    {"KRW", 410, 0, false},
    {"KWD", 414, 3, false},
    {"KYD", 136, 2, false},
    {"KZT", 398, 2, false},
    {"LAK", 418, 2, false},
    {"LBP", 422, 2, false},
    {"LKR", 144, 2, false},
    {"LRD", 430, 2, false},
    {"LSL", 426, 2, false},
    {"LYD", 434, 3, false},
    {"MAD", 504, 2, false},
    {"MDL", 498, 2, false},
    {"MGA", 969, 2, false},
    {"MKD", 807, 2, false},
    {"MMK", 104, 2, false},
    {"MNT", 496, 2, false},
    {"MOP", 446, 2, false},
    {"MRU", 929, 2, false},
    {"MUR", 480, 2, false},
    {"MVR", 462, 2, false},
    {"MWK", 454, 2, false},
    {"MXN", 484, 2, true},
    {"MXV", 979, 2, false},
    {"MYR", 458, 2, false},
    {"MZN", 943, 2, false},
    {"NAD", 516, 2, false},
    {"NGN", 566, 2, false},
    {"NIO", 558, 2, false},
    {"NOK", 578, 2, true},
    {"NPR", 524, 2, false},
    {"NZD", 554, 2, true},
    {"OMR", 512, 3, false},
    {"PAB", 590, 2, false},
    {"PEN", 604, 2, false},
    {"PGK", 598, 2, false},
    {"PHP", 608, 2, false},
    {"PKR", 586, 2, false},
    {"PLN", 985, 2, true},
    {"PYG", 600, 0, false},
    {"QAR", 634, 2, false},
    {"RON", 946, 2, true},
    {"RSD", 941, 2, false},
    {"RUB", 643, 2, false},
    {"RWF", 646, 0, false},
    {"SAR", 682, 2, false},
    {"SBD", 90, 2, false},
    {"SCR", 690, 2, false},
    {"SDG", 938, 2, false},
    {"SEK", 752, 2, true},
    {"SGD", 702, 2, false},
    {"SHP", 654, 2, false},
    {"SLE", 925, 2, false},
    {"SOS", 706, 2, false},
    {"SRD", 968, 2, false},
    {"SSP", 728, 2, false},
    {"STN", 930, 2, false},
    {"SVC", 222, 2, false},
    {"SYP", 760, 2, false},
    {"SZL", 748, 2, false},
    {"THB", 764, 2, false},
    {"TJS", 972, 2, false},
    {"TMT", 934, 2, false},
    {"TND", 788, 3, false},
    {"TOP", 776, 2, false},
    {"TRY", 949, 2, false},
    {"TTD", 780, 2, false},
    {"TWD", 901, 2, false},
    {"TZS", 834, 2, false},
    {"UAH", 980, 2, false},
    {"UGX", 800, 0, false},
    {"USD", 840, 2, true},
    {"USN", 997, 2, false},
    {"UYI", 940, 0, false},
    {"UYU", 858, 2, false},
    {"UYW", 927, 4, false},
    {"UZS", 860, 2, false},
    {"VED", 926, 2, false},
    {"VES", 928, 2, false},
    {"VND", 704, 0, false},
    {"VUV", 548, 0, false},
    {"WST", 882, 2, false},
    {"XAD", 396, 2, false},
    {"XAF", 950, 0, false},
    {"XCD", 951, 2, false},
    {"XCG", 532, 2, false},
    {"XOF", 952, 0, false},
    {"XPF", 953, 0, false},
    {"YER", 886, 2, false},
    {"ZAR", 710, 2, false},
    {"ZMW", 967, 2, false},
    {"ZWG", 924, 2, false},
    /* Withdrawn, but an old debt can be in one.  ANG has the number of XCG, which replaced it. */
    {"ADP", 20, 0, false},
    {"AFA", 4, 2, false},
    {"ANG", 532, 2, false},
    {"ATS", 40, 2, false},
    {"AZM", 31, 2, false},
    {"BEF", 56, 0, false},
    {"BGL", 100, 2, false},
    {"BYB", 112, 0, false},
    {"BYR", 974, 0, false},
    {"CSD", 891, 2, false},
    {"CUC", 931, 2, false},
    {"CYP", 196, 2, false},
    {"DEM", 276, 2, false},
    {"EEK", 233, 2, false},
    {"ESP", 724, 0, false},
    {"FIM", 246, 2, false},
    {"FRF", 250, 2, false},
    {"GHC", 288, 2, false},
    {"GRD", 300, 0, false},
    {"GWP", 624, 2, false},
    {"HRK", 191, 2, false},
    {"IEP", 372, 2, false},
    {"ITL", 380, 0, false},
    {"LTL", 440, 2, false},
    {"LUF", 442, 0, false},
    {"LVL", 428, 2, false},
    {"MGF", 450, 0, false},
    {"MRO", 478, 2, false},
    {"MTL", 470, 2, false},
    {"MZM", 508, 2, false},
    {"NLG", 528, 2, false},
    {"PTE", 620, 0, false},
    {"ROL", 642, 0, false},
    {"RUR", 810, 2, false},
    {"SDD", 736, 2, false},
    {"SIT", 705, 2, false},
    {"SKK", 703, 2, false},
    {"SLL", 694, 2, false},
    {"SRG", 740, 2, false},
    {"STD", 678, 2, false},
    {"TMM", 795, 2, false},
    {"TPE", 626, 0, false},
    {"TRL", 792, 0, false},
    {"USS", 998, 2, false},
    {"VEB", 862, 2, false},
    {"VEF", 937, 2, false},
    {"ZMK", 894, 2, false},
    {"ZWD", 716, 2, false},
    {"ZWL", 932, 2, false},
    {"ZWN", 942, 2, false},
    {"ZWR", 935, 2, false}};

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
