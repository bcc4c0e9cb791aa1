/* page.h -- one request for a page, as its handler sees it (docs/internals/pages.md).
 *
 * Before a handler runs, the server has checked the host, the origin of a POST, the session and the
 * route's abilities, and has read the form.  The handler answers with tl_page_show, tl_page_go,
 * tl_page_file or a refusal; a later answer replaces an earlier one.  A page belongs to its
 * connection's thread, and what it lends lasts until the handler returns. */
#ifndef TL_SERVE_PAGE_H
#define TL_SERVE_PAGE_H

#include "http/http.h"

#include "tl/result.h"
#include "tl/sessions.h"

#define TL_PAGE_ROWS 50u /* of a list */

#define TL_PAGE_MANY_FILES_MAX 200u

struct tl_page;
struct tl_uploads;
enum {
    TL_PAGE_OPEN = 1,    /* it needs no session, and has no menu */
    TL_PAGE_UPLOAD = 2,  /* its form can have files, up to 64 MiB in all */
    TL_PAGE_NO_BOOK = 4, /* it works while the reporting database is being built */
    /* For an open page that another server posts to, and whose path or body has its own proof. */
    TL_PAGE_ANY_ORIGIN = 8,
    TL_PAGE_RAW = 16,        /* the body is not a form: read page->ask->body */
    TL_PAGE_MANY_FILES = 32, /* with TL_PAGE_UPLOAD: it takes more than four */
    /* It reads every debt, so on a large ledger it runs as a job (jobs.h).  Not with files. */
    TL_PAGE_LONG = 64,
    TL_PAGE_SIGN_IN = 128 /* it checks a secret, so a status from 400 to 499 costs an attempt */
};
struct tl_page_route {
    const char *method; /* GET or POST; NULL ends a list */
    const char *path;   /* with {name} for a value; the first route that fits is taken */
    void (*handle)(struct tl_page *page);
    unsigned needs; /* all of these TL_CAN_ bits */
    unsigned flags;
};

struct tl_page {
    const struct tl_http_ask *ask;
    struct tl_staff_member me; /* zero on an open page */
    unsigned can;              /* TL_CAN_ bits */
    /* It signs with the person's seat; on an open page, with the server's key.  Its warnings appear
     * on the page, or on the one that follows a POST. */
    struct tl_workspace *ws;
    const struct tl_workspace_config *server; /* of the server's key; it lasts until the end */
    const struct tl_workspace_config *seat;   /* of `ws`, for another thread; likewise */
    struct tl_uploads *uploads;               /* of all staff (tl/uploads.h) */
    struct tl_json *data;                     /* for the template */
    struct tl_visit *visit;
};

/* ---- what was asked ---- */

/* A value of the path, the form or the query, in that order, without blanks around it and with
 * plain line ends.  NULL: it is missing or empty. */
const char *tl_page_value(struct tl_page *page, const char *name);
/* The same exactly as it was typed, as for a password.  "": it is missing. */
const char *tl_page_exact(struct tl_page *page, const char *name);
/* An array of all texts of that name, as of check boxes; or NULL. */
const struct tl_json *tl_page_values(struct tl_page *page, const char *name);
/* A whole number from 0; `otherwise` if the value is missing or is not one. */
int64_t tl_page_number(struct tl_page *page, const char *name, int64_t otherwise);

struct tl_upload {
    const char *name; /* without a folder; users' text, so never a path */
    struct tl_bytes bytes;
};
/* False: no file was chosen. */
bool tl_page_upload(struct tl_page *page, const char *field, struct tl_upload *out);
/* The same for a field with several files, counted from 0. */
bool tl_page_upload_at(struct tl_page *page, const char *field, size_t index,
                       struct tl_upload *out);

/* A reference for the ledger, the same for each repeat of this POST and for no other.  The server
 * also answers a repeat that follows soon as it answered the first, without the handler. */
const char *tl_page_ref(const struct tl_page *page);

/* tl_page_saw notes that the answer shows personal data of a case, named by its 32 hex digits, or
 * with NULL of no particular case.  The answer leaves only after the log is on disk, and only to a
 * person who has TL_CAN_PERSONAL. */
void tl_page_saw(struct tl_page *page, const char *case_id);

/* The member is a business alone on its ledger, which reads other words, and nothing of
 * members or agencies.  Templates have it as page.alone. */
bool tl_page_is_alone(struct tl_page *page);
/* False for such a business if none of its debts is a consumer's. */
bool tl_page_shows_consumer_law(struct tl_page *page);

/* ---- answers ---- */

/* Lends a tl_sink_tree, for the result of an operation that the page shows. */
struct tl_sink *tl_page_sink(struct tl_page *page);

/* tl_page_show renders templates/NAME.html with page->data, inside the layout.  Each list
 * in the data that has items also sets has_LIST.  Keep personal data out of the title, because
 * browsers store it. */
void tl_page_show(struct tl_page *page, const char *name, const char *title);
/* The same with `html`, unescaped, in place of the template's <!--html-->.  It must be a constant
 * of the program, and never hold anything from a request or a database. */
void tl_page_show_html(struct tl_page *page, const char *name, const char *title, const char *html);
/* These put a sentence at the top of the page that is shown next.  An error also sets the status
 * 422, and page.invalid.FIELD for the template if `field` is not NULL. */
void tl_page_error(struct tl_page *page, const char *field, const char *format, ...)
    TL_PRINTF(3, 4);
void tl_page_error_of(struct tl_page *page, enum tl_status status, const struct tl_why *why);
void tl_page_warn(struct tl_page *page, const char *format, ...) TL_PRINTF(2, 3);
void tl_page_notice(struct tl_page *page, const char *format, ...) TL_PRINTF(2, 3);
/* A link or a token that goes with the notice, and is shown only that once. */
void tl_page_secret(struct tl_page *page, const char *text);
/* tl_page_go redirects to a path of this server, and takes the notice and warnings along.  Put
 * users' text into it only through tl_page_link. */
void tl_page_go(struct tl_page *page, const char *format, ...) TL_PRINTF(2, 3);
/* tl_page_leave redirects to an http or https address of another site.  Browsers follow it only if
 * the page with the form called tl_page_allow_form with that site's origin before it was shown. */
void tl_page_leave(struct tl_page *page, const char *url);
void tl_page_allow_form(struct tl_page *page, const char *origin);
/* tl_page_link gives the caller a path with a query.  `pairs` has names and values in turn, and
 * ends with a NULL name; a pair with a NULL value is left out. */
struct tl_json *tl_page_link(const char *path, const char *const *pairs);
#define TL_LINK(PATH, ...) tl_page_link((PATH), (const char *const[]){__VA_ARGS__, NULL})

/* tl_page_link_keeping gives the caller a link with one pair, which may be NULL, and with the
 * request's values of the names in `keeps`, which has blanks between them. */
struct tl_json *tl_page_link_keeping(struct tl_page *page, const char *path, const char *keeps,
                                     const char *name, const char *value);
/* tl_page_done ends a form.  After a success it gives the notice and goes to the path.  False: the
 * page has the error instead, so show the form again. */
bool tl_page_done(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                  const char *notice, const char *format, ...) TL_PRINTF(5, 6);

/* True if the person has all of these TL_CAN_ bits.  Otherwise it answers with a refusal. */
bool tl_page_allows(struct tl_page *page, unsigned needs);
/* A page that has only the sentence.  Both return false, for a step that says whether to go on.
 * tl_page_fail never repeats the cause of TL_ERR_NOT_FOUND, so that it tells nothing of a case. */
bool tl_page_refuse(struct tl_page *page, unsigned code, const char *format, ...) TL_PRINTF(3, 4);
bool tl_page_fail(struct tl_page *page, enum tl_status status, const struct tl_why *why);
/* True for TL_OK, and otherwise tl_page_fail. */
static inline bool tl_page_is_ok(struct tl_page *page, enum tl_status status,
                                 const struct tl_why *why)
{
    if (status != TL_OK)
        (void)tl_page_fail(page, status, why);
    return status == TL_OK;
}

/* tl_page_file answers with a download, and lends the stream to write it to.  `type` is static. */
FILE *tl_page_file(struct tl_page *page, const char *type, const char *name);
/* After a download: the next page shows the notice and warnings. */
void tl_page_tell_later(struct tl_page *page);
/* Like tl_page_file, for a result as CSV; it lends the sink.  Amounts are in minor units, unless
 * the address has amounts=decimal, or amounts=plain, which also gives plain headings and names. */
struct tl_sink *tl_page_csv(struct tl_page *page, const char *name);
/* Like tl_page_file, for HTML with its own styles that we did not write with the page templates,
 * such as a statement.  The browser shows it, also in a frame, but in a sandbox without an origin.
 */
FILE *tl_page_document(struct tl_page *page);

/* These set and remove the session's cookie; the secret is NULL without one. */
void tl_page_sign_in(struct tl_page *page, const char *secret);
void tl_page_sign_out(struct tl_page *page);
const char *tl_page_session(const struct tl_page *page);
/* The person must have codes of an authenticator app, and gets only their setup until then. */
bool tl_page_requires_codes(const struct tl_page *page);
/* Where to go after signing in: the value "next" if that is a path of this server, or "/". */
const char *tl_page_next(struct tl_page *page);

/* ---- lists with numbered pages ---- */

/* The number of rows before the page that is asked for. */
uint64_t tl_page_offset(struct tl_page *page);
/* Lends those of all rows that are on that page. */
const struct tl_json *tl_page_slice(struct tl_page *page, const struct tl_json *all);
/* tl_page_pager sets `pager` for parts/pager.html, unless the list has one page. */
struct tl_page_list {
    const char *path;
    const char *keeps; /* the filters that the links keep, with blanks between them; optional */
    int64_t total;     /* of rows, if that is known */
    bool more;         /* otherwise, whether another page follows */
};
void tl_page_pager(struct tl_page *page, const struct tl_page_list *list);

/* ---- a large ledger (ADR 137) ---- */

/* It has so many debts that no page waits while all of them are read. */
bool tl_page_is_large(const struct tl_page *page);
/* TL_PAGE_LONG for a GET that only sometimes needs it.  True: a job has the request, and runs the
 * handler again, where this is false.  So return at once. */
bool tl_page_defer(struct tl_page *page);

struct tl_figures_kind {
    const char *name; /* unique */
    /* It may run on another thread, with the server's key.  The result is shared by all staff and
     * is stored in the reporting database, so it must not hold personal data other than account
     * numbers. */
    enum tl_status (*count)(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why);
};
/* tl_page_figures lends what `count` gives for these arguments, which it takes and which may be
 * NULL.  A quick count is always new.  A slow one is kept, also over a restart, and renewed in the
 * background, and the page says how old it is.  NULL: it failed or is still being counted, and the
 * page says so. */
const struct tl_json *tl_page_figures(struct tl_page *page, const struct tl_figures_kind *kind,
                                      struct tl_json *take_args);
/* The same for a large result, which pages share without a copy: do not change it. */
const struct tl_json *tl_page_figures_shared(struct tl_page *page,
                                             const struct tl_figures_kind *kind);
bool tl_status_is_outage(enum tl_status status);
bool tl_page_is_post(const struct tl_page *page);

#endif
