/* private.h -- what only the files of apps/serve/web share. */
#ifndef TL_SERVE_WEB_PRIVATE_H
#define TL_SERVE_WEB_PRIVATE_H

#include "page.h"

#include "base/draft.h"
#include "http/client_address.h"

#include "tl/bytes.h"
#include "tl/json.h"
#include "tl/template.h"

/* ---- attempts.c ----
 * Limits how often one client may fail to sign in (ADR 138).  Thread safe.
 *
 * A client has TL_ATTEMPTS_BURST attempts, and regains one every TL_ATTEMPT_MS.  An attempt is
 * taken before it is checked, so that parallel ones gain nothing, and is given back if it did not
 * fail. Memory is fixed: a new client may push out the one that has used the fewest attempts. */

#define TL_ATTEMPTS_BURST 20u
#define TL_ATTEMPT_MS     30000u

struct tl_attempts;
struct tl_attempts *tl_attempts_new(void);
/* Accepts NULL. */
void tl_attempts_free(struct tl_attempts *all);

/* 0: go on.  Otherwise the seconds to wait.  An unknown client always goes on, because all clients
 * of a proxy would otherwise be shut out together.  `now_ms` is of tl_clock_mono_ms. */
uint32_t tl_attempt_take(struct tl_attempts *all, const struct tl_client_address *client,
                         uint64_t now_ms);
void tl_attempt_give_back(struct tl_attempts *all, const struct tl_client_address *client);

/* ---- figure_count.c ----
 * One count of a kind of figures: made now, or found in the book.  Any thread. */

/* On a large ledger, what costs more is neither waited for nor lost in a restart. */
#define TL_FIGURE_INSTANT_MS 3u

struct tl_figure_order {
    const struct tl_figures_kind *kind;
    char *args;  /* JSON */
    bool shares; /* pages get the same tree, and no copy */
    bool stores; /* in the book, unless it is instant */
};

struct tl_figure_count {
    struct tl_bytes packed; /* "figures" and "warnings"; empty after a failure */
    struct tl_json *shared; /* the figures, if pages share them; then `packed` lacks them */
    enum tl_status status;
    struct tl_why why;
    /* Of the processor, so that a busy machine does not make figures old.  With a database server,
     * which works in another process, it is `took_ms`. */
    uint64_t cost_ms;
    uint64_t took_ms;
    uint64_t ended_ms; /* 0: there is no count */
    int64_t began_s;   /* Unix time */
    uint64_t height;   /* of the ledger that it counted */
    int32_t day;
    bool found; /* in the book */
};

/* `warnings` is the array that the workspace's listener fills, or NULL. */
struct tl_figure_count tl_figure_count_now(struct tl_workspace *ws,
                                           const struct tl_figure_order *order,
                                           const struct tl_json *warnings);
/* Today's, of this server or another.  A failure leaves it without one. */
struct tl_figure_count tl_figure_count_find(struct tl_workspace *ws,
                                            const struct tl_figure_order *order);
void tl_figure_count_free(struct tl_figure_count *count);

/* markup.c: a page's template and data become its HTML.  Any thread may call. */

enum tl_page_reader {
    TL_AS_WRITTEN,   /* debtors, auditors and bureaus, whose pages are written in their words */
    TL_FOR_BUSINESS, /* alone on its ledger */
    TL_FOR_PARTNER   /* an agency, a creditor that works with one, or a guest */
};
/* Like tl_template_render.  The template's own text is in the reader's words
 * (vocabulary.c), and so is each value that has a tilde before it: ~{{title}}.  Other values never
 * change.  Every amount gets an element that keeps it on one line. */
TL_MUST_USE enum tl_status tl_page_render(const struct tl_template *template,
                                          const struct tl_json *data, enum tl_page_reader reader,
                                          char **out, struct tl_why *why);

/* ---- packed_json.c ----
 * A JSON tree as bytes that read back at the speed of copying.
 *
 * Parsing the text of a large ledger's figures would take longer than a page may. */

/* tl_mem_free(result.ptr).  A text ends at its first zero byte. */
struct tl_bytes tl_json_pack(const struct tl_json *tree);
/* The caller's.  NULL: the bytes are not from tl_json_pack. */
struct tl_json *tl_json_unpack(struct tl_bytes packed);

/* progress.c: how far long work has come, as pages show it. */

/* Its owner guards it. */
struct tl_page_progress {
    uint64_t began_ms;    /* tl_clock_mono_ms; 0: it waits for its turn */
    uint64_t expected_ms; /* 0: not known */
    uint64_t done;        /* of the present step, as the library tells it */
    uint64_t total;       /* 0: not known */
};

/* The caller's: {percent, for}, of which each can be missing. */
struct tl_json *tl_say_progress(const struct tl_page_progress *progress);

/* ---- vocabulary.c ----
 * The words that staff read in place of ours.
 * Any thread may call. */

enum tl_wording {
    TL_WORDING_OURS, /* every word is */
    /* A sentence that may hold users' text.  What is quoted stays, and so does what looks like a
     * name, an address or a file. */
    TL_WORDING_MIXED
};
/* Adds HTML text without tags to `to`. */
void tl_vocabulary_put(struct tl_draft *to, struct tl_bytes text, enum tl_page_reader reader,
                       enum tl_wording wording);

#endif
