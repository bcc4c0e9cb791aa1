/* number_file.h -- reads a file that has one account number on each line. */
#ifndef TL_SALES_NUMBER_FILE_H
#define TL_SALES_NUMBER_FILE_H

#include "tl/codec.h"

#define TL_NUMBER_FILE_LINE_MAX 256u

/* Set `rest` to the whole file, and leave the other fields zero. */
struct tl_number_file {
    struct tl_bytes rest;
    size_t line; /* the one that was read last, from 1 */
    bool bad;    /* that line is too long, or is not plain UTF-8 text */
    char number[TL_NUMBER_FILE_LINE_MAX + 1u];
};

/* Reads the next number, and skips empty lines.  False: the file has ended, or a line is bad. */
bool tl_number_file_next(struct tl_number_file *file);

#endif
