/* Requests and answers in a validation period: 12 CFR 1006.38. */
#include "act.h"

#include "base/tell.h"

#include "tl/agency.h"

enum tl_status tl_creditor_request(struct tl_workspace *ws, const struct tl_target *target,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;

    tl_act_begin(&a, ws, target, TL_TARGET_INVOICE, why);
    if (a.status == TL_OK && a.debts > 0 && a.debt[0].c.validation_until_on == TL_DATE_NONE)
        tl_warn(tl_workspace_listener(ws), NULL,
                "no validation notice is on record, so the validation period has not begun and the "
                "request stops nothing; name the original creditor in the notice");
    tl_act_name(&a, "creditor", 0);
    tl_act_add(&a, (struct tl_act_step){.type = TL_ENTRY_CREDITOR_REQUEST, .what = "request"},
               &(struct tl_body_person){.debtor = 0});
    return tl_act_end(&a, sink);
}

/* The entry that opened a dispute: the case's record has only a hash of its name. */
struct action_opener {
    bool request; /* for the original creditor */
    char name[TL_ACT_REF];
};

static uint64_t hash_of(const char *name)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/dispute/v1", tl_bytes_str(name));
    return tl_get_u64be(hash.b);
}

/* By hash and not by leaf: a verification that came back opens its dispute under a new one. */
static struct action_opener opening_of(struct tl_action_session *a, size_t debt, uint64_t hash)
{
    struct action_opener opening = {.request = hash == hash_of("original creditor")};

    if (!opening.request)
        TL_EACH_ROW (row, a->book->db, "SELECT name FROM dispute WHERE case_id = ?",
                     TL_VALUES(TL_ID_TEXT(&a->debt[debt].c.id))) {
            const struct tl_bytes name = tl_row_bytes(row, "name");

            TL_FORMAT(opening.name, "%.*s", (int)name.len,
                      name.len > 0 ? (const char *)name.ptr : "");
            if (hash_of(opening.name) == hash)
                break;
        }
    return opening;
}

/* Each answer of one operation needs a reference of its own. */
static void answer(struct tl_action_session *a, size_t debt, uint64_t hash, uint32_t earlier)
{
    const struct action_opener opening = opening_of(a, debt, hash);
    struct tl_act_step step = {
        .debt = debt,
        .type = opening.request ? TL_ENTRY_CREDITOR_RESPONSE : TL_ENTRY_VERIFICATION_SENT,
        .what = opening.request ? "original creditor named" : "verification"};

    if (earlier > 0)
        TL_FORMAT(step.ref, "%.50s-%u", a->ref, (unsigned)earlier + 1u);
    if (opening.request)
        tl_act_add(a, step, &(struct tl_body_answer){TL_BYTES_NONE});
    else
        tl_act_add(a, step, &(struct tl_body_dispute_ref){tl_bytes_str(opening.name)});
}

enum tl_status tl_dispute_verify(struct tl_workspace *ws, const struct tl_target *target,
                                 const char *dispute, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;

    tl_act_begin(&a, ws, target, TL_TARGET_EITHER, why);
    tl_act_name(&a, "verify", 0);
    for (size_t debt = 0; debt < a.debts; debt++) {
        struct tl_list open = a.debt[debt].c.disputes;
        struct tl_open_dispute one;
        uint32_t count = 0;

        while (tl_list_next(&open, &tl_open_dispute_record, &one))
            if (one.regime == TL_REGIME_FDCPA && (dispute == NULL || one.name == hash_of(dispute)))
                answer(&a, debt, one.name, count++);
        if (count == 0 && tl_act_has_ref(&a, debt, TL_ENTRY_VERIFICATION_SENT, a.ref))
            tl_act_add(&a,
                       (struct tl_act_step){.debt = debt,
                                            .type = TL_ENTRY_VERIFICATION_SENT,
                                            .what = "verification"},
                       NULL);
    }
    tl_act_check_once(&a, TL_ENTRY_VERIFICATION_SENT);
    if (a.status == TL_OK && a.steps == 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, "verify", "'%s' has no such open FDCPA dispute",
                    TL_BRIEF(100, tl_act_target_name(&a)));
    return tl_act_end(&a, sink);
}
