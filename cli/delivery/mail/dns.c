/* Asks a resolver for TXT records. */
#define _DEFAULT_SOURCE /* resolv.h */

#include "private.h"

#include "base/mem.h"

#include <arpa/inet.h>
#include <resolv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WAIT_S 2

static bool read_address(const char *text, struct sockaddr_in *out)
{
    const size_t len = strcspn(text, ":");
    const char *digits = text[len] == ':' ? text + len + 1 : "53";
    const unsigned long port = strtoul(digits, NULL, 10);
    char host[INET_ADDRSTRLEN];

    if (len >= sizeof host || digits[strspn(digits, "0123456789")] != '\0' || port == 0 ||
        port > UINT16_MAX)
        return false;
    TL_FORMAT(host, "%.*s", (int)len, text);
    *out = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    return inet_pton(AF_INET, host, &out->sin_addr) == 1;
}

bool tl_dns_is_resolver(const char *text)
{
    struct sockaddr_in address;

    return read_address(text, &address);
}

/* A record is several strings, each behind its length, which are read as one. */
static bool add_record(struct tl_json *texts, const uint8_t *data, size_t size)
{
    char *text = tl_mem_new(size + 1u, 1);
    size_t len = 0;
    size_t at = 0;

    while (at < size && data[at] < size - at) {
        const size_t end = at + 1u + data[at];

        for (at++; at < end; at++)
            text[len++] = (char)(data[at] == '\t'                     ? ' '
                                 : data[at] >= ' ' && data[at] <= '~' ? data[at]
                                                                      : '?');
    }
    tl_json_add(texts, tl_json_str(text));
    tl_mem_free(text);
    return at == size;
}

struct tl_json *tl_dns_answer_texts(struct tl_bytes answer)
{
    struct tl_json *texts = tl_json_array();
    ns_msg message;
    bool sound = answer.len > 0 && answer.len <= NS_MAXMSG &&
                 ns_initparse(answer.ptr, (int)answer.len, &message) == 0 &&
                 (ns_msg_getflag(message, ns_f_rcode) == ns_r_noerror ||
                  ns_msg_getflag(message, ns_f_rcode) == ns_r_nxdomain);

    for (int i = 0; sound && i < ns_msg_count(message, ns_s_an); i++) {
        ns_rr record;

        sound = ns_parserr(&message, ns_s_an, i, &record) == 0 &&
                (ns_rr_type(record) != ns_t_txt ||
                 add_record(texts, ns_rr_rdata(record), ns_rr_rdlen(record)));
    }
    if (sound)
        return texts;
    tl_json_free(texts);
    return NULL;
}

static struct tl_json *ask(struct __res_state *state, const char *name)
{
    uint8_t question[NS_PACKETSZ];
    uint8_t *answer = tl_mem_new(NS_MAXMSG, 1);
    int len = res_nmkquery(state, ns_o_query, name, ns_c_in, ns_t_txt, NULL, 0, NULL, question,
                           sizeof question);
    struct tl_json *texts;

    if (len > 0)
        len = res_nsend(state, question, len, answer, NS_MAXMSG);
    texts = len > 0 ? tl_dns_answer_texts(tl_bytes(answer, (size_t)len)) : NULL;
    tl_mem_free(answer);
    return texts;
}

struct tl_json *tl_dns_texts(const char *resolver, const char *name)
{
    struct __res_state state = {.retry = 0};
    struct sockaddr_in address;
    struct tl_json *texts;
    int servers;

    if ((resolver != NULL && !read_address(resolver, &address)) || res_ninit(&state) != 0)
        return NULL;
    servers = state.nscount;
    state.retrans = WAIT_S;
    state.retry = 2;
    if (resolver != NULL) {
        state.nsaddr_list[0] = address;
        state.nscount = 1;
    }
    texts = ask(&state, name);
    state.nscount = servers; /* res_nclose frees the addresses of so many */
    res_nclose(&state);
    return texts;
}
