/* answer_ref.h -- how the reference of the sender's answer to a reply begins.  Such a contact is no
 * reminder, so it completes no step. */
#ifndef TL_BOOK_ANSWER_REF_H
#define TL_BOOK_ANSWER_REF_H

#define TL_ANSWER_REF "auto-answer-"

#endif
