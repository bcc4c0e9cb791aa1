/* answer.h -- the words of the assistant's answers (tl/assistant.h), as plain text.
 *
 * The facts are an object.  A key without a value is absent.
 *
 *   form       answer, answer_safety, answer_stop, answer_waits, answer_link, answer_talk or
 *              answer_unknown
 *   channel    email, text or page
 *   in         the language: en or es; default: the sender's
 *   consumer, collector, third_party    as in tl/messages.h
 *   disclosed  the page has the collector's statement in that language already
 *   subject    in place of the template's
 *   received_on, answer_by, day (of a promise), amount_minor and currency (likewise), pause_days
 *   promised_on   the day of a promise that is on the ledger
 *   pay_url    the member's link for paying, if it needs no reference
 *   debts      only the page prints them: number, creditor, currency, owed_minor, covered_minor,
 *              owed_on, offers
 *
 * and a flag for each part of the answer, as templates/en/answer.txt has them.  answer_talk has the
 * names of its group in names.def instead, with _minor after an amount.  One thread. */
#ifndef TL_WORDING_ANSWER_H
#define TL_WORDING_ANSWER_H

#include "compose.h"
#include "files.h"
#include "phrases.h"

/* The shape (tl/template.h) for one of the forms, which the caller frees.  names.def describes
 * it. */
struct tl_json *tl_answer_shape(const char *name);

/* The sentence that says that an answer is automated. */
const char *tl_answer_automated(enum tl_language language);

/* The loaded templates.  It borrows nothing. */
struct tl_answer_forms;
/* It fails as tl_wording_open does, and tries a user's templates with samples. */
TL_MUST_USE enum tl_status tl_answer_forms_open(struct tl_answer_forms **out,
                                                struct tl_wording_files *files,
                                                const struct tl_sender *sender, struct tl_why *why);
/* Accepts NULL. */
void tl_answer_forms_close(struct tl_answer_forms *forms);

struct tl_answer_occasion {
    const struct tl_sender *sender;
    const struct tl_json *facts;
    struct tl_opt_out_ways ways;
};
/* TL_ERR_ENCODING: the template leaves out what the answer must say, or says what it must not. */
TL_MUST_USE enum tl_status tl_answer_compose(const struct tl_answer_forms *forms,
                                             const struct tl_answer_occasion *occasion,
                                             struct tl_composed *out, struct tl_why *why);
/* The same for one answer, with `texts` (optional) as in tl_wording_open_texts. */
TL_MUST_USE enum tl_status tl_answer_compose_alone(const struct tl_json *texts,
                                                   const struct tl_sender *sender,
                                                   const struct tl_json *facts,
                                                   struct tl_composed *out, struct tl_why *why);

#endif
