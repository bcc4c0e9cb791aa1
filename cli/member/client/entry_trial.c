/* Tries an entry at the node, and finds the denial among its decisions. */
#include "entry_trial.h"

#include "findings.h"

#include "tl/api_trial.h"

#include <stdio.h>

#define ENTRY_BYTES 2048u

/* Empty unless the decision leaves its entry without effect. */
static struct tl_bytes voiding_reason(const struct tl_decision *decision)
{
    struct tl_body_violation violation;
    struct tl_body_finding finding;

    if (decision->type == TL_DECISION_VIOLATION &&
        tl_record_decode(&tl_body_violation_record, &violation, decision->body) == TL_OK &&
        tl_finding_voids(violation.why))
        return violation.why;
    if ((decision->type == TL_DECISION_DENIED || decision->type == TL_DECISION_ALERT) &&
        tl_record_decode(&tl_body_finding_record, &finding, decision->body) == TL_OK &&
        (decision->type == TL_DECISION_DENIED || tl_finding_voids(finding.why)))
        return finding.why;
    return TL_BYTES_NONE;
}

static enum tl_status find_denial(struct tl_list decisions, char denial[TL_FAULT_WHY_BYTES],
                                  struct tl_why *why)
{
    struct tl_decision decision;
    struct tl_blob one;

    while (denial[0] == '\0' && tl_list_next(&decisions, &tl_blob_record, &one)) {
        struct tl_bytes reason;

        if (tl_record_decode(&tl_decision_record, &decision, one.bytes) != TL_OK)
            return tl_undecodable("TRIAL", why);
        reason = voiding_reason(&decision);
        if (reason.len > 0)
            tl_shorten(denial, TL_FAULT_WHY_BYTES, "%.*s", (int)reason.len,
                       (const char *)reason.ptr);
    }
    return TL_OK;
}

enum tl_status tl_entry_try(struct tl_client *client, struct tl_entry entry,
                            const union tl_body *body, char denial[TL_FAULT_WHY_BYTES],
                            struct tl_why *why)
{
    uint8_t memory[ENTRY_BYTES];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    struct tl_trial_reply reply;
    struct tl_why cause = {0};
    enum tl_status status = TL_ERR_RANGE;
    union tl_body decoded;

    denial[0] = '\0';
    entry.guest = tl_client_guest(client);
    /* The node's word for a malformed entry is also its word for a method that it lacks. */
    if (tl_entry_encode(&bytes, &entry, body) &&
        tl_entry_decode(&entry, &decoded, NULL, tl_buf_bytes(&bytes)) == TL_OK)
        status = tl_client_call_aside(
            client,
            &(struct tl_exchange){TL_METHOD_TRIAL, &tl_permit_query_record,
                                  &(struct tl_permit_query){tl_buf_bytes(&bytes)},
                                  &tl_trial_reply_record, &reply},
            &cause);
    if (status == TL_OK)
        return find_denial(reply.decisions, denial, why);
    if (status == TL_ERR_DENIED || status == TL_ERR_REFUSED || status == TL_ERR_NOT_FOUND ||
        status == TL_ERR_RANGE)
        TL_FORMAT_INTO(denial, TL_FAULT_WHY_BYTES, "the node does not admit the entry: %s",
                       tl_status_text(status));
    else
        return tl_why_set(why, status, "cannot try the entry: %s", cause.text);
    return TL_OK;
}
