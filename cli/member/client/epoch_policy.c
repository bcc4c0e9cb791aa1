/* Looks for the epoch whose members cosigned a checkpoint, and makes the tlog-policy of it. */
#include "epoch_policy.h"

#include "base/mem.h"
#include "names.h"

#include "tl/check.h"

struct search {
    struct tl_epoch_policy *found;
    struct tl_tlog_policy policy;
    struct tl_buf text;
    struct tl_bytes note;
    enum tl_status status;
};

/* Later epochs come later, so the last that fits stays. */
static void try_epoch(void *host, const struct tl_epoch *epoch, uint64_t from_height)
{
    struct search *s = host;
    struct tl_tlog_verdict verdict;
    const char *reason;
    uint32_t line;
    enum tl_status status;

    (void)from_height;
    if (s->status != TL_OK && s->status != TL_ERR_CERTIFICATE)
        return;
    s->text.len = 0;
    tl_tlog_policy_write(&s->text, &epoch->genesis, tl_epoch_silent(epoch));
    status = tl_tlog_policy_parse(&s->policy, tl_buf_bytes(&s->text), &line, &reason);
    TL_CHECK(status == TL_OK); /* it is ours */
    status = tl_tlog_policy_check(&s->policy, s->note, &verdict);
    if (status == TL_ERR_CERTIFICATE)
        return;
    s->status = status;
    if (status != TL_OK)
        return;
    s->found->epoch = epoch->number;
    s->found->checkpoint = verdict.checkpoint;
    s->found->text.len = 0;
    tl_buf_put(&s->found->text, s->text.ptr, s->text.len);
}

enum tl_status tl_epoch_policy_find(struct tl_epoch_policy *found,
                                    const struct tl_genesis_file *genesis, struct tl_bytes epochs,
                                    struct tl_bytes note, struct tl_why *why)
{
    struct search *s = tl_mem_new(1, sizeof *s);
    const struct tl_epochs_visit visit = {try_epoch, s};
    struct tl_epoch last;
    enum tl_status status;

    *found = (struct tl_epoch_policy){
        .text = tl_buf(tl_mem_new(TL_TLOG_POLICY_MAX, 1), TL_TLOG_POLICY_MAX)};
    s->found = found;
    s->text = tl_buf(tl_mem_new(TL_TLOG_POLICY_MAX, 1), TL_TLOG_POLICY_MAX);
    s->note = note;
    s->status = TL_ERR_CERTIFICATE;
    status = tl_epochs_walk(&last, epochs, genesis, &visit, why);
    if (status == TL_OK && s->status != TL_OK)
        status = tl_why_set(why, s->status, "%s",
                            s->status == TL_ERR_CERTIFICATE
                                ? "the checkpoint is not cosigned by a quorum of this ledger"
                                : tl_status_text(s->status));
    tl_mem_free(s->text.ptr);
    tl_mem_free(s);
    if (status != TL_OK)
        tl_epoch_policy_free(found);
    return status;
}

void tl_epoch_policy_free(struct tl_epoch_policy *policy)
{
    tl_mem_free(policy->text.ptr);
    *policy = (struct tl_epoch_policy){0};
}
