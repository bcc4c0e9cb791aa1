/* Metro 2 files on their way to the bureaus, and the bureaus that a report names (tl/delivery.h).
 */
#include "deliveries.h"

#include "tl/check.h"
#include "tl/delivery.h"
#include "tl/documents.h"

TL_DEFINE_RECORD(tl_metro2_item, TL_METRO2_ITEM_FIELDS)

static const char not_a_bureau[] = "it names a member that is no bureau";

uint32_t tl_report_bureaus(const struct run *r, uint32_t named)
{
    return named != 0 ? named : r->bureaus;
}

const char *tl_delivery_fault(const struct run *r, const struct tl_entry *e, const union tl_body *b)
{
    if (e->type == TL_ENTRY_AGREEMENT && tl_id_is_file(&e->case_id) &&
        tl_rules_have_type(r->rules, TL_ENTRY_METRO2_SENT))
        return "this id is reserved for a credit reporting file";
    return (tl_bureaus_named(e->type, b) & ~r->bureaus) != 0 ? not_a_bureau : NULL;
}

/* A file's parts while they are changed: the list borrows `room`. */
struct parts {
    struct tl_documents d;
    struct tl_buf buf;
    uint8_t room[TL_DOCUMENTS_BYTES];
};

/* Stores the parts, and makes the nodes look at them. */
static void store(struct run *r, const struct tl_id *file, const struct parts *parts)
{
    const struct tl_state_key key = tl_key_documents(file);
    const struct tl_state_key event = tl_key_vault_event(r->entry_leaf);
    uint8_t room[TL_DOCUMENTS_BYTES + 64u];
    struct tl_buf out = tl_buf_by(r->rules, room, sizeof room);

    tl_record_write(&tl_documents_record, &parts->d, &out);
    TL_CHECK(!out.full && !parts->buf.full);
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&event),
                                      tl_bytes(file->b, sizeof file->b)));
}

static bool is_stored(struct run *r, struct tl_state_key key)
{
    struct tl_bytes value;
    const enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK;
}

static const char *sent_fault(struct run *r, const struct tl_body_metro2_sent *b)
{
    struct tl_list list = b->parts;
    struct tl_body_document part;

    if (!tl_id_is_file(&b->file) || tl_file_sender(&b->file) != r->author.member)
        return "the id is not that of one of this member's files";
    if (is_stored(r, tl_key_documents(&b->file)) || is_stored(r, tl_key_case(&b->file)))
        return "the file's id is in use";
    if (b->bureaus == 0 || (b->bureaus & ~r->bureaus) != 0)
        return not_a_bureau;
    while (tl_list_next(&list, &tl_body_document_record, &part))
        if (part.bytes == 0)
            return "the file is empty";
    return b->parts.count == 0 ? "the file is empty" : NULL;
}

void tl_apply_metro2_sent(struct run *r, const struct tl_body_metro2_sent *b)
{
    const char *fault = sent_fault(r, b);
    struct tl_list list = b->parts;
    struct tl_body_document part;
    struct parts parts = {};

    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_METRO2_SENT, fault);
        return;
    }
    parts.buf = tl_buf_by(r->rules, parts.room, sizeof parts.room);
    while (tl_list_next(&list, &tl_body_document_record, &part))
        tl_list_add(&parts.d.documents, &parts.buf, &tl_document_record,
                    &(struct tl_document){.commitment = part.document,
                                          .bytes = part.bytes,
                                          .leaf = r->entry_leaf,
                                          .attached_on = r->clock.closed_on + 1,
                                          .attached_by = r->author.member,
                                          .readers = b->bureaus});
    store(r, &b->file, &parts);
}

void tl_apply_metro2_received(struct run *r, const struct tl_body_metro2_received *b)
{
    const uint32_t own = tl_member_bit(r->author.member);
    struct tl_documents stored = {};
    struct tl_document part;
    struct parts parts = {};
    bool waited = false;
    const enum tl_status status =
        tl_id_is_file(&b->file) ? tl_documents_load(&stored, r->state, &b->file) : TL_ERR_NOT_FOUND;

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    parts.buf = tl_buf_by(r->rules, parts.room, sizeof parts.room);
    while (status == TL_OK && tl_list_next(&stored.documents, &tl_document_record, &part)) {
        waited = waited || (!part.withdrawn && (part.readers & own) != 0);
        part.withdrawn = part.readers == own;
        part.readers &= part.withdrawn ? own : ~own;
        tl_list_add(&parts.d.documents, &parts.buf, &tl_document_record, &part);
    }
    if (waited)
        store(r, &b->file, &parts);
    else
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_METRO2_RECEIVED,
                   "no such file waits for this bureau");
}
