/* batch.h -- the file that holds one run's letters: a PDF to print, or a CSV for a letter vendor.
 *
 * A batch grows as NAME.pdf.part or NAME.csv.part and gets its name only when it is whole and on
 * disk, so nobody prints half of one.  Only its owner can read it.  docs/guides/printing.md
 * describes both formats.  One thread. */
#ifndef TL_SEND_BATCH_H
#define TL_SEND_BATCH_H

#include "pdf.h"

#include "fields/fields.h"

enum tl_letter_format { TL_LETTERS_PDF, TL_LETTERS_CSV };

struct tl_letter_settings {
    const char *folder; /* NULL without the section */
    enum tl_letter_format format;
    struct tl_pdf_style style;
    bool confirm; /* a letter counts as mailed only when a person says so */
    bool links;   /* letters lead to the portal */
};
/* Reads the section `letters`.  A failure stays in `fields`, which also lends the folder. */
void tl_letter_settings_read(struct tl_letter_settings *out, struct tl_fields *fields);

struct tl_letter_batch;
/* tl_letter_batch_begin makes the folder if need be, and the empty part, durably.  `name` has no
 * extension and no slash.  TL_ERR_CONFLICT: a batch of that name is there, finished or not. */
TL_MUST_USE enum tl_status tl_letter_batch_begin(struct tl_letter_batch **out,
                                                 const struct tl_letter_settings *settings,
                                                 const char *name, struct tl_why *why);
/* It writes nothing, and fails as tl_pdf_check does. */
TL_MUST_USE enum tl_status tl_letter_batch_check(struct tl_letter_batch *batch,
                                                 const struct tl_json *page, struct tl_why *why);
/* `facts` are those of tl/messages.h.  After TL_ERR_IO the batch can no longer be finished.  Any
 * other failure concerns only this letter, and leaves nothing of it in the batch. */
TL_MUST_USE enum tl_status tl_letter_batch_add(struct tl_letter_batch *batch, const char *id,
                                               const struct tl_json *facts,
                                               const struct tl_json *page, struct tl_why *why);
/* tl_letter_batch_end gives the file its name, durably, and frees the batch.  A batch without
 * letters leaves no file.  After a failure the batch is freed too, and tl_letter_batch_find says
 * what is on disk. */
TL_MUST_USE enum tl_status tl_letter_batch_end(struct tl_letter_batch *batch, struct tl_why *why);
/* tl_letter_batch_cancel removes the part and frees the batch.  It accepts NULL. */
void tl_letter_batch_cancel(struct tl_letter_batch *batch);

enum tl_letter_batch_state {
    TL_LETTER_BATCH_GONE,       /* never begun, or someone took the file away */
    TL_LETTER_BATCH_UNFINISHED, /* only the part is there: none of its letters left */
    TL_LETTER_BATCH_FINISHED
};
/* Both look for either format, because the settings may have changed since the batch began. */
enum tl_letter_batch_state tl_letter_batch_find(const struct tl_letter_settings *settings,
                                                const char *name);
/* tl_letter_batch_discard removes the part, if there is one, and never a finished file. */
TL_MUST_USE enum tl_status tl_letter_batch_discard(const struct tl_letter_settings *settings,
                                                   const char *name, struct tl_why *why);

#endif
