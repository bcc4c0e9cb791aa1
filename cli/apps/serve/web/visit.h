/* visit.h -- the parts of the site and of one request that handlers do not see. */
#ifndef TL_SERVE_VISIT_H
#define TL_SERVE_VISIT_H

#include "chores.h"
#include "figures.h"
#include "jobs.h"
#include "outcomes.h"
#include "site.h"
#include "templates.h"

#include "health/probe.h"
#include "http/target.h"

#define TL_PAGE_FILES_MAX 4u

/* A refusal in the site's own words. */
struct tl_excuse {
    const char *title;
    const char *cause;
};

/* What differs between sites: who may come in, and what surrounds a page. */
struct tl_web_gate {
    const char *cookie; /* the start of its name */
    const char *same_site;
    /* Such as "/guest"; optional.  Routes, handlers and templates leave it out: the site takes it
     * off requests, and puts it before every redirect, link and form.  So no page leads out.  Its
     * visitors are not told the causes of the machine's failures. */
    const char *root;
    const struct tl_page_looks *looks;
    /* `close` is optional, and is called also after `open` has failed. */
    enum tl_status (*open)(struct tl_web *web, struct tl_why *why);
    void (*close)(struct tl_web *web);
    /* Finds who asks, before the form is read.  The route may be NULL.  False: it has answered. */
    bool (*admit)(struct tl_page *page);
    bool (*admits_upload)(struct tl_page *page);
    /* Lends the page a workspace, and calls the route's handler, or refuses. */
    void (*run)(struct tl_page *page);
    void (*layout)(struct tl_page *page, struct tl_json *layout);
    /* For people who must not see our own causes.  Optional. */
    struct tl_excuse (*excuse)(struct tl_page *page, unsigned code);
    /* Frees visit->guest.  Optional. */
    void (*forget)(struct tl_visit *visit);
};

struct tl_web {
    struct tl_web_config config;
    char member[TL_MEMBER_ID_MAX + 1];
    char cookie[32]; /* its name */
    struct tl_page_templates *templates;
    /* Strangers' requests have workspaces of their own, so that they cannot hold up the staff. */
    struct tl_keys *lobby;
    struct tl_keys *sessions;
    struct tl_outcomes *outcomes;
    struct tl_chores *chores;
    struct tl_jobs *jobs;
    struct tl_attempts *attempts;
    bool borrows; /* the templates, the workspaces, the chores and the attempts */
    /* Only of the staff's site. */
    struct tl_figures *figures;
    struct tl_uploads *uploads;
    struct tl_probe *health;
    _Atomic unsigned uses;        /* TL_USES_ bits, for pages that have no workspace to ask */
    _Atomic unsigned bureau_role; /* an enum tl_bureau_role, as of the last page */
};

struct tl_visit_file {
    char *field;
    char *name;
    char *bytes;
    size_t len;
    size_t cap;
};

struct tl_visit {
    struct tl_web *web;
    struct tl_http_answer *answer;
    struct tl_http_target target;
    const struct tl_page_route *route;
    char session[TL_SESSION_TEXT];
    bool signed_in;
    bool codes_required; /* of all staff, by an admin */
    bool secure;       /* the browser uses HTTPS, though this request has no Origin that says so */
    unsigned language; /* of the templates, from 0 */
    const struct tl_json *node; /* its state, once it was asked for; in `lent` */
    void *guest;                /* the gate's */
    int64_t began_s;
    const struct tl_listener *job; /* hears the progress; NULL: a connection waits for the answer */
    bool waits;                    /* the page only shows a job's progress */
    bool adopted;                  /* the answer is a job's */

    /* For each name, an array of its texts. */
    struct tl_json *path;
    struct tl_json *form;
    struct tl_json *lent;    /* an array of what the handler has borrowed */
    struct tl_sink **result; /* of tl_page_sink */
    size_t results;
    size_t result_cap;
    struct tl_visit_file file[TL_PAGE_MANY_FILES_MAX];
    size_t files;
    struct tl_hash form_hash;
    char ref[24];

    /* "notice", "warnings", "error", "invalid", "as_of" and "counting", for the layout. */
    struct tl_json *says;
    struct tl_json *warnings;
    int64_t as_of_s;           /* of the oldest kept figures on the page */
    uint64_t figures_until_ms; /* it waits for them no longer; 0: it has not waited yet */
    unsigned code;             /* of the page that is shown; 0: 200 */
    char *location;
    char set_cookie[2][256]; /* the session's, and one of the gate */
    char form_origin[200];

    FILE *stream; /* of a download */
    char *stream_bytes;
    size_t stream_len;
    struct tl_sink *sink;

    bool downloads;
    bool personal;
    struct tl_id *seen;
    size_t seen_count;
    size_t seen_cap;
};

/* site.c */
void tl_visit_begin(struct tl_page *page, struct tl_visit *visit, struct tl_web *web,
                    const struct tl_http_ask *ask);
void tl_visit_end(struct tl_page *page);

/* route.c.  `values` gets those of the path, unless it is NULL. */
bool tl_route_fits(const char *pattern, const struct tl_json *path, struct tl_json *values);
/* The route that this path has for a method, or NULL. */
const struct tl_page_route *tl_visit_route(const struct tl_visit *visit, const char *method);
/* The request's path and query, without the root. */
const char *tl_visit_target(const struct tl_page *page);

/* form.c.  False: it has answered. */
bool tl_visit_read_form(struct tl_page *page);
void tl_visit_free_form(struct tl_visit *visit);
/* Takes a value, and lends it until the request ends. */
const struct tl_json *tl_visit_lend(struct tl_visit *visit, struct tl_json *take);

/* session.c */
/* Copies the value of the cookie with that name, or leaves `out` as it is. */
void tl_visit_cookie(const struct tl_page *page, const char *name, char *out, size_t cap);
bool tl_visit_is_same_origin(const struct tl_http_ask *ask);

/* layout.c: gives the caller the value "page" of every template. */
struct tl_json *tl_visit_layout(struct tl_page *page, const char *title);

/* staff_gate.c: steps that the guests' gate takes too. */
bool tl_visit_ask_to_sign_in(struct tl_page *page);
bool tl_visit_has_role(struct tl_page *page);
bool tl_visit_has_book(struct tl_page *page);
/* Calls the route's handler as the page's person.  Then it logs a download and what tl_page_saw
 * noted, or replaces the answer with a refusal. */
void tl_visit_handle(struct tl_page *page);

/* staff_layout.c */
struct tl_json *tl_visit_abilities(unsigned can);
void tl_staff_layout(struct tl_page *page, struct tl_json *layout);
void tl_web_look_at_health(struct tl_workspace *ws, FILE *to);

/* answer.c.  tl_visit_refuse is tl_page_refuse for a cause that the gate may put in other words.
 * tl_visit_finish adds what every answer has. */
bool tl_visit_refuse(struct tl_page *page, unsigned code, const char *cause);
void tl_visit_redirect(struct tl_page *page, const char *location);
void tl_visit_refuse_attempt(struct tl_page *page, uint32_t wait_s);
void tl_visit_finish(struct tl_page *page);
/* Takes a finished answer in place of the page's own. */
void tl_visit_adopt(struct tl_page *page, struct tl_http_answer *take);
/* After tl_page_show: the browser goes on to that path at once. */
void tl_visit_refresh(struct tl_page *page, const char *path);
/* Answers with a style sheet, and lends the stream to write it to.  Browsers keep a lasting one. */
FILE *tl_visit_style(struct tl_page *page, bool lasting);

#endif
