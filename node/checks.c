/* Mail on its way through the threads that check signatures, and what they found: told to whom
 * it concerns, or held against the sender.  What is short is checked here and now. */
#include "node.h"

#include "tl/logline.h"

/* Mail that may be checked here and now, and how much of it between two looks at the mailbox. */
#define SHORT_BYTES  4096u
#define SHORT_CHECKS 8u

/* ---- what the pool found ---- */

static bool is_fault(struct tl_node *node, const struct tl_verify_job *check, enum tl_status status)
{
    if (status == TL_OK)
        return false;
    if (tl_status_fault(status) == TL_FAULT_PEER) {
        node->count.signatures_refused++;
        tl_net_fault(node->net, check->mail->from, 25, tl_status_text(status));
        tl_log(TL_LOG_ODD, "frame-refused", tl_log_uint("from", check->mail->from),
               tl_log_uint("message", check->mail->number),
               tl_log_str("reason", tl_status_text(status)));
    }
    return true;
}

/* What was checked under the keys of an epoch that is over says nothing now;
 * envelopes and requests are of no epoch. */
static bool is_outdated(const struct tl_node *node, const struct tl_verify_job *check)
{
    return check->epoch != node->voters.epoch && check->kind != TL_VERIFY_REQUEST &&
           check->kind != TL_VERIFY_ENVELOPE;
}

void tl_checked(struct tl_node *node, struct tl_verify_job *check, enum tl_status status)
{
    struct tl_bft_event event = {.from = check->mail->from};

    if (is_outdated(node, check)) {
        tl_verify_free(check);
        return;
    }
    switch (check->kind) {
    case TL_VERIFY_REQUEST:
        tl_request_checked(node, check, status);
        return;
    case TL_VERIFY_ENVELOPE:
        tl_submit_gossip(node, check, status);
        break;
    case TL_VERIFY_PAGE:
        tl_catchup_page(node, check, status);
        break;
    case TL_VERIFY_VOTE:
        event.kind = TL_BFT_VOTE;
        event.vote = &check->vote;
        if (!is_fault(node, check, status))
            tl_agree(node, &event);
        break;
    case TL_VERIFY_CERT:
        event.kind = TL_BFT_CERT;
        event.cert = &check->cert;
        if (!is_fault(node, check, status))
            tl_agree(node, &event);
        break;
    case TL_VERIFY_BLOCK:
        if (status == TL_ERR_EARLY)
            tl_catchup_start(node, check->mail->from);
        if (!is_fault(node, check, status))
            tl_agree_block(node, check);
        break;
    }
    tl_verify_free(check);
}

/* ---- to the pool ---- */

/* Handing a short piece of mail to another thread and back costs more than its signature.  And
 * votes that are checked in turn stop at the quorum, where the pool would check them all. */
static bool is_worth_no_thread(const struct tl_verify_job *check)
{
    return check->kind != TL_VERIFY_PAGE && check->mail->len <= SHORT_BYTES &&
           check->node->checked_here < SHORT_CHECKS;
}

/* Clients are bounded by their conversations, pages by there being one at a time. */
static bool take_share(struct tl_verify_job *check)
{
    struct tl_node *node = check->node;
    size_t bytes = sizeof *check + check->mail->len;

    if (check->kind == TL_VERIFY_REQUEST || check->kind == TL_VERIFY_PAGE)
        return true;
    if (!tl_shares_take(&node->check_shares, check->mail->from, bytes)) {
        node->count.frames_refused++;
        return false;
    }
    check->charged = bytes;
    return true;
}

void tl_verify_give(struct tl_node *node, enum tl_verify_kind kind, struct tl_mail *mail)
{
    struct tl_verify_job *check = tl_verify_new(node, kind, mail);
    enum tl_status st;

    if (check == NULL) {
        tl_node_fail(node, TL_ERR_NO_MEMORY, "checking signatures");
        tl_mail_free(mail);
        return;
    }
    st = tl_verify_prepare(check);
    if (st == TL_OK && is_worth_no_thread(check)) {
        node->checked_here++;
        tl_checked(node, check, check->job.run(&check->job));
        return;
    }
    if (st == TL_OK && take_share(check) && tl_workers_give(node->pool, &check->job))
        return;
    if (kind == TL_VERIFY_PAGE)
        node->catchup.checking = false; /* the next member is asked */
    if (tl_status_fault(st) == TL_FAULT_PEER) {
        node->count.frames_refused++;
        tl_net_fault(node->net, mail->from, 25, tl_status_text(st));
    }
    /* Others are in a later epoch: its keys come with the blocks before it. */
    if (st == TL_ERR_EARLY)
        tl_catchup_start(node, mail->from);
    tl_verify_free(check);
}
