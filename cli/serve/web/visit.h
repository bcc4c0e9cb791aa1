/* visit.h -- the parts of the site and of one request that handlers do not see. */
#ifndef TL_SERVE_VISIT_H
#define TL_SERVE_VISIT_H

#include "chores.h"
#include "figures.h"
#include "outcomes.h"
#include "site.h"
#include "templates.h"

#include "health/probe.h"
#include "http/target.h"

#define TL_PAGE_FILES_MAX 4u

struct tl_web {
    struct tl_web_config config;
    char member[TL_MEMBER_ID_MAX + 1];
    char cookie[32]; /* its name */
    struct tl_page_templates *templates;
    /* Strangers' requests have workspaces of their own, so that they cannot hold up the staff. */
    struct tl_keys *lobby;
    struct tl_keys *sessions;
    struct tl_outcomes *outcomes;
    struct tl_figures *figures;
    struct tl_chores *chores;
    struct tl_uploads *uploads;
    struct tl_probe *health;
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

    /* For each name, an array of its texts. */
    struct tl_json *path;
    struct tl_json *form;
    struct tl_json *lent; /* an array of what the handler has borrowed */
    struct tl_visit_file file[TL_PAGE_FILES_MAX];
    size_t files;
    struct tl_hash form_hash;
    char ref[24];

    /* "notice", "warnings", "error", "invalid", "as_of" and "counting", for the layout. */
    struct tl_json *says;
    struct tl_json *warnings;
    int64_t as_of_s; /* of the oldest kept figures on the page */
    unsigned code;   /* of the page that is shown; 0: 200 */
    char *location;
    char set_cookie[200];

    FILE *stream; /* of a download */
    char *stream_bytes;
    size_t stream_len;
    struct tl_sink *sink;

    bool personal;
    struct tl_id *seen;
    size_t seen_count;
    size_t seen_cap;
};

/* site.c */
void tl_visit_begin(struct tl_page *page, struct tl_visit *visit, struct tl_web *web,
                    const struct tl_http_ask *ask);
void tl_visit_end(struct tl_page *page);

/* form.c.  False: it has answered. */
bool tl_visit_read_form(struct tl_page *page);
void tl_visit_free_form(struct tl_visit *visit);
/* Takes a value, and lends it until the request ends. */
const struct tl_json *tl_visit_lend(struct tl_visit *visit, struct tl_json *take);

/* session.c */
void tl_visit_read_cookie(struct tl_page *page);
/* TL_ERR_NOT_FOUND: nobody is signed in. */
TL_MUST_USE enum tl_status tl_visit_find_person(struct tl_page *page, struct tl_why *why);
bool tl_visit_is_same_origin(const struct tl_http_ask *ask);
/* Logs what tl_page_saw noted, or replaces the answer with a refusal. */
void tl_visit_log_reads(struct tl_page *page);

/* layout.c: gives the caller the value "page" of every template. */
struct tl_json *tl_visit_layout(struct tl_page *page, const char *title);
void tl_web_look_at_health(struct tl_workspace *ws, FILE *to);

/* answer.c: adds what every answer has. */
void tl_visit_finish(struct tl_page *page);

#endif
