/* The table of currencies, found by code, number or sign. */
#include "currency.h"

#include "words.h"

#include <stdio.h>

static const struct tl_currency currencies[] = {
    {"AED", 784, 2, false}, {"ARS", 32, 2, false},  {"AUD", 36, 2, true},   {"BGN", 975, 2, true},
    {"BHD", 48, 3, false},  {"BRL", 986, 2, true},  {"CAD", 124, 2, true},  {"CHF", 756, 2, true},
    {"CLP", 152, 0, false}, {"CNY", 156, 2, false}, {"COP", 170, 2, false}, {"CZK", 203, 2, true},
    {"DKK", 208, 2, true},  {"EGP", 818, 2, false}, {"EUR", 978, 2, true},  {"GBP", 826, 2, true},
    {"HKD", 344, 2, false}, {"HUF", 348, 2, true},  {"IDR", 360, 2, false}, {"ILS", 376, 2, false},
    {"INR", 356, 2, true},  {"ISK", 352, 0, false}, {"JPY", 392, 0, true},  {"KES", 404, 2, false},
    {"KRW", 410, 0, false}, {"KWD", 414, 3, false}, {"MAD", 504, 2, false}, {"MXN", 484, 2, true},
    {"MYR", 458, 2, false}, {"NGN", 566, 2, false}, {"NOK", 578, 2, true},  {"NZD", 554, 2, true},
    {"PEN", 604, 2, false}, {"PHP", 608, 2, false}, {"PKR", 586, 2, false}, {"PLN", 985, 2, true},
    {"RON", 946, 2, true},  {"RSD", 941, 2, false}, {"RUB", 643, 2, false}, {"SAR", 682, 2, false},
    {"SEK", 752, 2, true},  {"SGD", 702, 2, false}, {"THB", 764, 2, false}, {"TND", 788, 3, false},
    {"TRY", 949, 2, false}, {"TWD", 901, 2, false}, {"UAH", 980, 2, false}, {"USD", 840, 2, true},
    {"UYU", 858, 2, false}, {"VND", 704, 0, false}, {"ZAR", 710, 2, false}};

static const struct tl_currency *by_code(struct tl_bytes text)
{
    for (size_t i = 0; i < sizeof currencies / sizeof currencies[0]; i++) {
        char number[12];

        (void)snprintf(number, sizeof number, "%03u", currencies[i].number);
        if (tl_word_same(text, tl_bytes_str(currencies[i].code)) ||
            tl_bytes_eq(text, tl_bytes_str(number)))
            return &currencies[i];
    }
    return NULL;
}

const struct tl_currency *tl_currency_find(struct tl_bytes text)
{
    static const struct {
        const char *sign;
        const char *code;
    } signs[] = {{"€", "EUR"}, {"£", "GBP"}, {"₹", "INR"},
                 {"₺", "TRY"}, {"₴", "UAH"}, {"₪", "ILS"}};

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (tl_bytes_eq(text, tl_bytes_str(signs[i].sign)))
            return by_code(tl_bytes_str(signs[i].code));
    return by_code(text);
}

const struct tl_currency *tl_currency_numbered(int64_t number)
{
    for (size_t i = 0; i < sizeof currencies / sizeof currencies[0]; i++)
        if (currencies[i].number == number)
            return &currencies[i];
    return NULL;
}
