/* private.h -- what only the files of outreach/wording share. */
#ifndef TL_OUTREACH_WORDING_PRIVATE_H
#define TL_OUTREACH_WORDING_PRIVATE_H

#include "answer.h"
#include "base/draft.h"
#include "files.h"
#include "markup.h"
#include "occasion.h"
#include "required.h"
#include "sender.h"

#include "tl/json.h"
#include "tl/template.h"

/* plain.c: blocks (markup.h) as plain text. */

/* Paragraphs are not wrapped, because a phone would wrap them again.  tl_mem_free the text. */
char *tl_blocks_plain(const struct tl_json *blocks);
bool tl_block_is(const struct tl_json *block, const char *type);

/* postal.c: postal addresses as lines.  Each function gives a new array of strings. */

/* tl_typed_line gives a user's text as one line without invisible characters; NULL if the text is
 * NULL or nothing is left. */
struct tl_json *tl_typed_line(const char *text);
struct tl_json *tl_postal_sender(const struct tl_sender *sender, bool named);
struct tl_json *tl_postal_recipient(const struct tl_json *facts);

/* spans.c: text within a line of markup: values, bold type and line breaks. */

/* tl_spans_write appends a piece of a rendering to the tl_draft `host`.  It disguises a value's
 * characters that could be markup, and the functions below restore them. */
void tl_spans_write(void *host, struct tl_bytes piece, bool is_data);
/* tl_spans_read gives a new TEXT (cli/delivery/paper/page.h); NULL if bold type does not end. */
struct tl_json *tl_spans_read(struct tl_bytes marked);
/* tl_spans_plain appends the words of a TEXT. */
void tl_spans_plain(struct tl_draft *to, const struct tl_json *text);

/* agreed.c: what a confirmation says of a plan, a settlement or an authorization. */

/* Adds those names to a view.  TL_ERR_USAGE: the facts lack the terms, or have a wrong date. */
TL_MUST_USE enum tl_status tl_agreed_view(struct tl_json *view, const struct tl_occasion *o,
                                          struct tl_why *why);
/* Adds terms to the facts of a sample. */
void tl_agreed_sample(struct tl_json *facts, enum tl_form form, bool full);

/* figures.c: what the law asks of a message's figures, whatever its template says. */

/* The caller gets the account or customer number as a message shows it, or NULL for NULL. */
struct tl_json *tl_figures_number(const char *number, bool consumer);
/* tl_figures_add_growth says so after the first balance in the markup, if one of the `debts` of the
 * facts grows.  `amounts` ends with NULL. */
void tl_figures_add_growth(struct tl_markup *markup, const struct tl_json *facts,
                           enum tl_language language, const char *const *amounts);
/* The same for a step's message.  One that states only a payment stays as it is. */
void tl_figures_add_to_step(struct tl_markup *markup, const struct tl_finished *message);
/* TL_ERR_ENCODING: the markup speaks of a lawsuit, and a consumer's debt in it is time-barred. */
TL_MUST_USE enum tl_status tl_figures_check_threat(const struct tl_markup *markup,
                                                   const struct tl_finished *message,
                                                   struct tl_why *why);

/* html.c: blocks (markup.h) as the data of the template email.html. */

struct tl_brand;

struct tl_html_email {
    const char *language;
    const char *subject;
    const char *sender;
    const char *link; /* becomes a link wherever it stands; optional */
    const struct tl_json *blocks;
    const struct tl_brand *brand; /* optional */
};

/* The results are the caller's to free. */
struct tl_json *tl_html_shape(void);
/* The member's color takes the place of the standard ones wherever the template has them. */
TL_MUST_USE enum tl_status tl_html_render(const struct tl_template *template,
                                          const struct tl_html_email *email, char **out,
                                          struct tl_why *why);
/* tl_html_words gives the body's text without tags and comments.  It does not read styles. */
char *tl_html_words(const char *html);

/* names.c: the names that templates can use, as names.def declares them.  Any thread. */

/* A template sees the groups of its kind together.  The others are members or items of a name. */
#define TL_NAMES_NONE            0u
#define TL_NAMES_EVERY_MESSAGE   0x001u
#define TL_NAMES_MESSAGE         0x002u /* all but discreet ones */
#define TL_NAMES_DEBT            0x004u
#define TL_NAMES_PAYMENT         0x8000u
#define TL_NAMES_SENDER          0x008u
#define TL_NAMES_EVERY_ANSWER    0x010u
#define TL_NAMES_LINKED_ANSWER   0x020u /* all but answer_safety, _stop and _unknown */
#define TL_NAMES_ANSWER          0x040u /* the template `answer` alone */
#define TL_NAMES_ANSWER_DEBT     0x080u
#define TL_NAMES_OFFER           0x100u
#define TL_NAMES_BUSINESS_ANSWER 0x100000u
#define TL_NAMES_INVOICES        0x200000u
#define TL_NAMES_DRAFT           0x400000u
#define TL_NAMES_TALK            0x10000u /* the template `answer_talk` alone */
#define TL_NAMES_TALK_DEBT       0x20000u
#define TL_NAMES_TALK_PAYMENT    0x40000u

enum tl_name_kind {
    TL_NAME_TEXT, /* or a number */
    TL_NAME_FLAG,
    TL_NAME_TEXTS, /* a list of texts */
    TL_NAME_OBJECT,
    TL_NAME_LIST /* of objects */
};

/* The shape (tl/template.h) that has the names of all these groups.  The caller frees it. */
struct tl_json *tl_names_shape(unsigned groups);

/* ---- own_words.c ----
 * Puts staff's words into a rendered message (markup.h).
 *
 * They replace its first paragraphs, up to the first table, heading or note.  A paragraph with a
 * required statement, a deadline or a link stays.  So amounts and disclosures are always those of
 * the minute in which the message is written. */

/* The caller's text of what staff's words would replace, with an empty line between paragraphs. */
char *tl_own_words_of(const struct tl_markup *markup, const struct tl_json *view);
/* Without `replace`, the words come before all others.  They are never markup. */
void tl_own_words_put(struct tl_markup *markup, const struct tl_json *view, const char *words,
                      bool replace);

/* ---- state_blocks.c ----
 * Puts the states' words (wording/state_choice.h) into a finished message, so
 * that no template can omit them. */

/* It reads the facts, sender, medium and language of `o`.  TL_ERR_USAGE: the message lacks what a
 * state requires. */
TL_MUST_USE enum tl_status tl_state_blocks_add(struct tl_markup *markup,
                                               const struct tl_occasion *o, struct tl_why *why);

/* sums.c: the amounts of a message: its lists of debts and their totals, as names of a view. */

/* An email's body lists no more, because mail programs cut off long ones before the opt-out. */
#define TL_EMAIL_DEBTS_MAX   20u
#define TL_MESSAGE_DEBTS_MAX 10000u

/* TL_ERR_USAGE: an amount is missing, or they do not add up. */
TL_MUST_USE enum tl_status tl_sums_view(struct tl_json *view, const struct tl_occasion *o,
                                        struct tl_why *why);

/* wording.c: the loaded templates. */

struct tl_loaded {
    struct tl_template *template;
    char *file;
};
/* Where a template's partials are: in the folder of its language, with its ending. */
struct tl_shelf {
    struct tl_wording_files *files;
    const char *language; /* NULL for HTML */
};
/* files.c.  The first is a `find` of struct tl_template_config, whose host is a shelf.  The second
 * loads a shipped template, or the user's in its place.  Unload it also after a failure. */
bool tl_shelf_find(void *shelf, const char *name, struct tl_template_source *out);
TL_MUST_USE enum tl_status tl_shelf_load(struct tl_loaded *out, struct tl_shelf shelf,
                                         const char *name, struct tl_json *take_shape,
                                         struct tl_why *why);
void tl_shelf_unload(struct tl_loaded *loaded);

struct tl_wording {
    const struct tl_sender *sender;
    struct tl_loaded form[TL_LANGUAGES][TL_FORMS];
    struct tl_loaded online[TL_LANGUAGES];
    struct tl_loaded html;
    struct tl_answer_forms *answers;
    struct tl_wording_files files; /* the user's, for variant.h */
};

/* variant.c: the template that an experiment puts in the place of a loaded one.  One thread. */

/* *out is the caller's (tl_template_close), or NULL unless the fact `trial` names this message's
 * template.  Failures are those of tl_template_open. */
TL_MUST_USE enum tl_status tl_variant_open(struct tl_template **out, const struct tl_wording *w,
                                           const struct tl_occasion *o, struct tl_why *why);

/* ---- view.c ----
 * The names that a template can use, and their values for one message.
 *
 * names.def declares them.  Both results are the caller's to free. */

/* The shape of a view (tl/template.h).  A discreet one has nothing about the person or the debt. */
struct tl_json *tl_view_shape(bool discreet);
/* TL_ERR_USAGE: the facts are incomplete, or do not add up. */
TL_MUST_USE enum tl_status tl_view_make(struct tl_json **out, const struct tl_occasion *o,
                                        struct tl_why *why);
/* Two of its values.  The second is NULL for a letter. */
struct tl_json *tl_view_sender(const struct tl_sender *sender);
struct tl_json *tl_view_opt_out(const struct tl_occasion *o);

#endif
