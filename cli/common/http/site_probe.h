/* site_probe.h -- fetches one page, and tells which step failed: the name, the connection or the
 * certificate.  An adapter to libcurl, with the rules of http_client.h.  Any number may call. */
#ifndef TL_SITE_PROBE_H
#define TL_SITE_PROBE_H

#include "tl/why.h"

#include <stdint.h>

enum tl_probe_end {
    TL_PROBE_ANSWERED,
    TL_PROBE_NOT_TRIED, /* libcurl is missing, or the request is not valid */
    TL_PROBE_NO_NAME,
    TL_PROBE_NO_CONNECTION, /* also: no answer in time, or one that is not HTTP */
    TL_PROBE_NO_TLS,     /* the handshake failed, as it does where a server lacks a certificate */
    TL_PROBE_NOT_TRUSTED /* the certificate has expired, or is of another name or authority */
};

struct tl_site_question {
    const char *url;
    const char *ca_file; /* the only authorities to trust; NULL: the system's */
    const char *mark;    /* a text to look for in the first 256 KiB */
    uint32_t timeout_ms;
};

/* Nothing of the page is passed on, because the address may be anybody's. */
struct tl_site_answer {
    enum tl_probe_end end;
    char cause[TL_WHY_MAX]; /* unless it answered */
    uint16_t code;
    bool has_mark;
    bool has_hsts;
    int64_t valid_from_s; /* of the certificate, as Unix time; 0: not known */
    int64_t valid_until_s;
};
void tl_site_probe(const struct tl_site_question *question, struct tl_site_answer *answer);

#endif
