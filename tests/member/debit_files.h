/* debit_files.h -- the bank's side of debits: it reads our files and writes its answers.
 *
 * The readers share no code with the product, and check every control sum.  A debit is a row with
 * id, minor, account, name, kind, description and day (MM-DD); of ACH also code, routing and trace;
 * of SEPA also batch and mandate. */
#ifndef TL_TEST_DEBIT_FILES_H
#define TL_TEST_DEBIT_FILES_H

#include "member.h"

#define ROUTING "123456780"

/* Adds the debits of a NACHA or pain.008 file to an array. */
void read_debit_file(const char *path, struct tl_json *debits);

struct answer {
    const struct tl_json *debit;
    const char *code;
    const char *corrected; /* the data of a notice of change; NULL for a return */
    bool without_id;
};
/* Today's NACHA file: returns(ANSWER(debit, "R01"), ...). */
const char *returns_of(const struct answer *answers);
#define returns(...) returns_of((const struct answer[]){__VA_ARGS__, {.debit = NULL}})
#define ANSWER(DEBIT, ...)                                                                         \
    {                                                                                              \
        .debit = (DEBIT), .code = __VA_ARGS__                                                      \
    }
/* Today's pain.002, which rejects one debit, or with NULL the whole file. */
const char *rejection(const char *file, const char *code, const struct tl_json *debit);
/* A day's download, for rows of "CENTS TEXT". */
const char *statement(const char *day, const char *rows);

#endif
