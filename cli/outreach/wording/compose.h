/* compose.h -- turns the facts of a message (tl/messages.h) into its words, by templates.
 *
 * Facts with a `form` are those of an answer (answer.h).
 * One thread.  Failures name the template's file and line, and hold no personal data. */
#ifndef TL_WORDING_COMPOSE_H
#define TL_WORDING_COMPOSE_H

#include "sender.h"

#include "tl/json.h"
#include "tl/why.h"

struct tl_wording;

/* tl_wording_open loads the shipped templates, and those of `folder` (optional) in their place.
 * TL_ERR_ENCODING: one has an error, or lacks a required disclosure or the way to opt out.  It
 * borrows `sender`. */
TL_MUST_USE enum tl_status tl_wording_open(struct tl_wording **out, const char *folder,
                                           const struct tl_sender *sender, struct tl_why *why);
/* tl_wording_texts reads a folder's templates into the caller's object, by names such as
 * en/demand.txt.  tl_wording_open_texts takes such an object (optional) in the folder's place. */
TL_MUST_USE enum tl_status tl_wording_texts(const char *folder, struct tl_json **out,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_wording_open_texts(struct tl_wording **out,
                                                 const struct tl_json *texts,
                                                 const struct tl_sender *sender,
                                                 struct tl_why *why);
/* tl_wording_open_copy does not first try the templates with every sample, which takes longer than
 * most previews.  It is for the copy of the templates that the sender uses and tries. */
TL_MUST_USE enum tl_status tl_wording_open_copy(struct tl_wording **out,
                                                const struct tl_json *texts,
                                                const struct tl_sender *sender, struct tl_why *why);
void tl_wording_close(struct tl_wording *wording);
/* tl_wording_export writes the shipped templates into `folder` for editing, and creates it.  A file
 * that is there stays as it is, and counts in *kept. */
TL_MUST_USE enum tl_status tl_wording_export(const char *folder, size_t *written, size_t *kept,
                                             struct tl_why *why);

/* How the recipient reaches the portal, and opts out of email besides replying STOP. */
struct tl_opt_out_ways {
    const char *address; /* a reply address; optional */
    const char *url;     /* default: the portal's page for it */
    const char *secret;  /* of the message (tl/debtor.h); default: one that opens nothing */
};

struct tl_composed {
    const char *language; /* that it is written in */
    char *subject;        /* of an email; one line */
    /* An email's plain text, a text message, what a call says, or a letter's body for previews. */
    char *text;
    char *html;     /* of an email */
    char *stop_url; /* of an email; optional */
    char *own_text; /* of an email or letter: what the fact own_text would replace */
    /* Of a letter, and of the statement that is attached to an email: see
     * cli/delivery/paper/page.h. An email lists at most 20 debts, and refers to the statement for
     * the rest. */
    struct tl_json *page;
};
/* TL_ERR_NOT_FOUND: no template serves that step on that channel.  TL_ERR_USAGE: the sender lacks
 * something that this message must state, such as an address for disputes (why->field is the
 * member of tl_sender), or the facts are incomplete or do not add up.  TL_ERR_ENCODING: for these
 * facts, the template leaves out a required disclosure.  `ways` may be NULL. */
TL_MUST_USE enum tl_status tl_compose(const struct tl_wording *wording, const struct tl_json *facts,
                                      const struct tl_opt_out_ways *ways, struct tl_composed *out,
                                      struct tl_why *why);
void tl_composed_free(struct tl_composed *composed);

#endif
