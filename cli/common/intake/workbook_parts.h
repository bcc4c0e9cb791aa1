/* workbook_parts.h -- what a workbook's parts say besides the cells; private to book*.c. */
#ifndef TL_INTAKE_WORKBOOK_PARTS_H
#define TL_INTAKE_WORKBOOK_PARTS_H

#include "workbook.h"
#include "zip_file.h"

struct tl_book_sheet {
    char *name;
    char *id;   /* of the relation that names its part */
    char *part; /* or NULL */
    bool hidden;
};

struct tl_book {
    uint8_t *data;
    size_t data_len;
    struct tl_zip *zip;
    struct tl_book_sheet *sheet;
    size_t sheets;
    size_t sheets_cap;
    bool since_1904;
    bool uncomputed;    /* its writer left the formulas for Excel to compute */
    char *strings_part; /* or NULL */
    char *styles_part;  /* or NULL */
    /* Formats that show a date: by their number, and by a cell's style. */
    uint32_t *date_format;
    size_t date_formats;
    size_t date_formats_cap;
    bool *is_date;
    size_t styles;
    size_t styles_cap;
    /* Texts that cells share, one behind the other. */
    char *text;
    size_t text_len;
    size_t text_cap;
    size_t *text_end;
    size_t texts;
    size_t texts_cap;
};

TL_MUST_USE enum tl_status tl_book_parts(struct tl_book *book, struct tl_why *why);
TL_MUST_USE enum tl_status tl_book_texts(struct tl_book *book, struct tl_why *why);

/* tl_book_format_is_date reads a format like yyyy-mm-dd or "0.00 [Red]". */
bool tl_book_format_is_date(const char *code);

/* tl_workbook_number writes a cell's number; `date`: it counts days. */
#define TL_BOOK_NUMBER_MAX 64u
void tl_workbook_number(char out[TL_BOOK_NUMBER_MAX], const char *value, bool date, bool since_1904,
                        const struct tl_book_style *style);

#endif
