/* column_values.h -- what the values of a column are: days, amounts, numbers of invoices, names.
 *
 * Every value of a list is looked at once and counted; nothing of it is kept but a few
 * examples' hashes.  What a column's name promises is believed only of values that fit. */
#ifndef TL_COLUMN_VALUES_H
#define TL_COLUMN_VALUES_H

#include "base/date_read.h"
#include "column_role.h"

/* The dates among them. */
struct tl_day_shapes {
    size_t count;
    struct tl_date_readings usual; /* one that is written like most of them */
    size_t lead;                   /* by which its format is ahead of the others */
    bool short_number;             /* one has 1/3 instead of 01/03 */
    bool day_first;                /* one can only have the day first, or has it by custom */
    bool month_first;              /* one can only have the month first */
};

#define TL_VALUES_KEPT 64u

struct tl_column_values {
    size_t filled;
    struct tl_day_shapes day;
    size_t errors;      /* such as #N/A, which are not among those filled */
    size_t day_numbers; /* that a spreadsheet may mean as days */
    size_t numbers;
    size_t decimals; /* of them, with a decimal point or comma */
    size_t by_point; /* that are numbers only with a decimal point */
    size_t by_comma; /* ... only with a comma */
    size_t either;   /* that would be two different amounts */
    size_t negative;
    uint64_t above_zero[2]; /* their sum with four decimals, modulo 2^64: by point, by comma */
    size_t tokens;          /* without a blank between */
    size_t codes;           /* tokens with a digit, as numbers of invoices are */
    size_t letters;         /* that have a word in them */
    size_t currencies;      /* EUR */
    size_t emails;
    size_t ibans;
    size_t phones;
    size_t pairs;                  /* of capitals, as IL */
    char sign[8];                  /* the currency's, where amounts have one: "€" */
    char code[4];                  /* the first currency */
    uint64_t kept[TL_VALUES_KEPT]; /* the first values' hashes */
    size_t kinds;                  /* different ones among them */
    size_t looked;                 /* values that were held against them */
};

void tl_values_add(struct tl_column_values *values, struct tl_bytes text);

/* tl_values_fit says whether a column of `rows` rows can be what its name says. */
bool tl_values_fit(const struct tl_column_values *values, enum tl_list_role role, size_t rows);
/* tl_values_may_be_name_part: unlike a whole name, it may be empty, an initial, or always the same.
 */
bool tl_values_may_be_name_part(const struct tl_column_values *values);
/* tl_value_plain: a day or a number, which no column is called. */
bool tl_value_plain(struct tl_bytes text);

/* The role of a date that the heading names, where the column has a spreadsheet's day numbers; or
 * TL_LIST_ALL_ROLES. */
enum tl_list_role tl_values_numbered_days(const struct tl_column_values *values,
                                          const char *heading);

#endif
