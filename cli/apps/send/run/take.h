/* take.h -- gives one dropped file to its command, and says what came of it. */
#ifndef TL_RUN_TAKE_H
#define TL_RUN_TAKE_H

#include "drop_folder/drop_folder.h"
#include "round.h"

enum tl_taken_as {
    TL_TAKEN_WHOLE,
    TL_TAKEN_PARTLY, /* it is recorded, but for rows that a person must look at */
    TL_TAKEN_FAILED,
    TL_TAKEN_LATER /* the cause is not in the file */
};

struct tl_taken {
    enum tl_taken_as as;
    char text[TL_ROUTINE_TEXT]; /* without personal data */
    char *note;                 /* the command's own words, or NULL; free it with tl_mem_free */
};

/* tl_take reads claimed files.  `customers` is NULL, or goes with a list. */
void tl_take(struct tl_taken *taken, const struct tl_round *round, const struct tl_inbox_file *file,
             const struct tl_inbox_file *customers);
/* tl_take_list_day is the day of a list in that tree; 0: it cannot be told. */
int32_t tl_take_list_day(const struct tl_round *round, const char *tree,
                         const struct tl_inbox_file *file);
/* tl_take_typed writes the command with which a person loads the file from that tree. */
void tl_take_typed(char out[TL_ROUTINE_TEXT], const struct tl_round *round, const char *tree,
                   const struct tl_inbox_file *file);
/* tl_take_import finds the mapping of a file in import/: its place in the plan, or -1. */
int tl_take_import(const struct tl_run_plan *plan, const struct tl_inbox_file *file);

#endif
