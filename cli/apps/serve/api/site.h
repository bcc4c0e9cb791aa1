/* site.h -- the API as a site of the HTTP server. */
#ifndef TL_SERVE_SITE_H
#define TL_SERVE_SITE_H

#include "request/request.h"

/* `host` is the struct tl_api. */
void tl_api_serve(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer);
/* For tl_http_site: the route takes a file, and the token may use the route. */
bool tl_api_admits_upload(struct tl_api *api, const struct tl_http_ask *ask);

#endif
