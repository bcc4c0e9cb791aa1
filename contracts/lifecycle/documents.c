/* Documents of a case: attached, withdrawn, and passed on to a buyer's case. */
#include "tl/documents.h"

#include "deliveries.h"

#include "tl/check.h"

#include <string.h>

/* A list that outlives the next read of the state: it borrows `room`. */
struct held {
    struct tl_documents d;
    struct tl_buf buf;
    uint8_t room[TL_DOCUMENTS_BYTES];
};

static void clear(const struct run *r, struct held *held, struct tl_id sold_case)
{
    held->d = (struct tl_documents){.sold_case = sold_case};
    held->buf = tl_buf_by(r->rules, held->room, sizeof held->room);
}

static void add(struct held *held, const struct tl_document *document)
{
    tl_list_add(&held->d.documents, &held->buf, &tl_document_record, document);
    TL_CHECK(!held->buf.full);
}

/* With `mark`, that document is withdrawn in the copy. */
static void load(struct run *r, const struct tl_id *id, const struct tl_hash *mark,
                 struct held *held)
{
    struct tl_documents stored;
    struct tl_document one;
    const enum tl_status status = tl_documents_load(&stored, r->state, id);

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    clear(r, held, stored.sold_case);
    while (status == TL_OK && tl_list_next(&stored.documents, &tl_document_record, &one)) {
        one.withdrawn = one.withdrawn || (mark != NULL && tl_hash_eq(&one.commitment, mark));
        add(held, &one);
    }
}

static void store(struct run *r, struct work *w, const struct held *held)
{
    const struct tl_state_key key = tl_key_documents(&w->c.id);
    uint8_t room[TL_DOCUMENTS_BYTES + 64u]; /* more than tl_run_put has */
    struct tl_buf out = tl_buf_by(r->rules, room, sizeof room);

    tl_record_write(&tl_documents_record, &held->d, &out);
    TL_CHECK(!out.full);
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
    tl_vault_share(r, w);
}

static bool is_erased(struct run *r, const struct tl_id *id)
{
    struct tl_vault vault;
    const enum tl_status status = tl_vault_load(&vault, r->state, id);

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK && vault.stage != TL_VAULT_OPEN;
}

static const char *attach_fault(struct run *r, const struct work *w, const struct held *held,
                                const struct tl_body_document *b)
{
    struct tl_document same;

    if (is_erased(r, &w->c.id))
        return "the case's personal data is erased, or its erasure is ordered";
    if (b->bytes == 0)
        return "the document is empty";
    if (tl_documents_find(held->d.documents, &b->document, &same))
        return "the case already has this document";
    return held->d.documents.count == TL_DOCUMENTS_MAX ? "a case has at most 128 documents" : NULL;
}

const char *tl_documents_share(struct run *r, struct work *w, const struct tl_body_document *b,
                               uint32_t readers)
{
    struct held held;
    const char *fault;

    load(r, &w->c.id, NULL, &held);
    fault = attach_fault(r, w, &held, b);
    if (fault != NULL)
        return fault;
    add(&held, &(struct tl_document){.commitment = b->document,
                                     .kind = b->kind,
                                     .bytes = b->bytes,
                                     .leaf = r->entry_leaf,
                                     .attached_on = r->clock.closed_on + 1,
                                     .attached_by = r->author.member,
                                     .readers = readers});
    store(r, w, &held);
    if (readers != 0)
        tl_vault_reach(r, w, readers | tl_host_bit(r->author.member));
    return NULL;
}

static void attach(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_document *b)
{
    const char *fault = tl_documents_share(r, w, b, 0);

    if (fault != NULL)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
}

static const char *withdraw_fault(const struct run *r, const struct work *w,
                                  const struct held *held, const struct tl_hash *commitment)
{
    struct tl_document one;

    if (!tl_documents_find(held->d.documents, commitment, &one) || one.withdrawn ||
        one.readers != 0)
        return "the case has no such document, or it is already withdrawn";
    if (r->author.member != w->c.owner && r->author.member != one.attached_by)
        return "only the owner can withdraw a document that another member attached";
    if (tl_policy_blocked(w->policy, &w->c, TL_CLASS_ERASE))
        return "a legal hold keeps the records";
    return w->c.stage == TL_STAGE_SOLD ? "the debt is sold, and its documents with it" : NULL;
}

static void withdraw(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_document_ref *b)
{
    struct held held;
    const char *fault;

    load(r, &w->c.id, NULL, &held);
    fault = withdraw_fault(r, w, &held, &b->document);
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    load(r, &w->c.id, &b->document, &held);
    store(r, w, &held);
}

bool tl_document_entry(uint16_t type)
{
    return type == TL_ENTRY_DOCUMENT_ATTACHED || type == TL_ENTRY_DOCUMENT_WITHDRAWN;
}

void tl_apply_document(struct run *r, struct work *w, const struct tl_entry *e,
                       const union tl_body *b)
{
    if (e->type == TL_ENTRY_DOCUMENT_ATTACHED)
        attach(r, w, e, &b->document);
    else
        withdraw(r, w, e, &b->document_ref);
}

/* False: the debt was never sold. */
static bool sold_case_of(struct run *r, const struct work *w, struct tl_id *id)
{
    const struct tl_state_key key = tl_key_debt(&w->c.debt_id);
    struct tl_bytes value;
    struct tl_debt debt = {0};
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_OK && tl_record_decode(&tl_debt_record, &debt, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    *id = debt.case_id;
    return status == TL_OK;
}

void tl_documents_inherit(struct run *r, struct work *w)
{
    struct held sellers;
    struct held own;
    struct tl_document one;
    struct tl_id from;

    if (!tl_rules_have_type(r->rules, TL_ENTRY_DOCUMENT_ATTACHED) || !sold_case_of(r, w, &from) ||
        is_erased(r, &from))
        return;
    load(r, &from, NULL, &sellers);
    clear(r, &own, from);
    while (tl_list_next(&sellers.d.documents, &tl_document_record, &one)) {
        struct why why = tl_why_entry(r, r->clock.closed_on + 1, "engine.documents",
                                      "documents pass to the buyer with the debt");
        const struct tl_body_document body = {one.kind, one.bytes, one.commitment};

        if (one.withdrawn || one.readers != 0)
            continue;
        one.leaf = tl_decide(r, w, TL_DECISION_DOCUMENT_INHERITED, &why, &body);
        one.inherited = true;
        add(&own, &one);
    }
    if (own.d.documents.count != 0)
        store(r, w, &own);
}

void tl_documents_custody(struct run *r, const struct work *w)
{
    struct tl_documents stored;
    enum tl_status status = TL_ERR_NOT_FOUND;

    if (tl_rules_have_type(r->rules, TL_ENTRY_DOCUMENT_ATTACHED))
        status = tl_documents_load(&stored, r->state, &w->c.id);
    if (status == TL_OK)
        tl_vault_notify(r, w);
    else if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
}
