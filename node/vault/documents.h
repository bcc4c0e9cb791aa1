/* documents.h -- a node's documents: what clients ask, and how members get them (ADR 54).
 *
 *   document_case.c    a case's documents by the final state
 *   documents.c        keeps, destroys or asks for them accordingly
 *   document_asks.c    DOCUMENT_PUT, DOCUMENT_GET, DOCUMENTS
 *   document_fetch.c   gets what this member lacks from the others, piece by piece
 *   document_serve.c   answers the others
 *
 * The rules of vault.h apply: the loop decides, and the vault's thread does the work.
 *
 * A member asks for one piece at a time, so a vote waits behind one piece at most.  Nothing about a
 * transfer is stored: after a restart the node walks the state and asks again for what it lacks.
 *
 * An agency whose custody ends keeps the documents that it attached, unreadable to its clients,
 * until the owner says that it has them.  An erasure does not wait for that. */
#ifndef TL_NODE_DOCUMENTS_H
#define TL_NODE_DOCUMENTS_H

#include "vault.h"

#include "tl/document_store.h"
#include "tl/documents.h"

/* The offset that asks only whether a member has a document. */
#define TL_DOCUMENT_PROBE     UINT32_MAX
#define TL_DOCUMENT_WANTS_MAX 1024u
/* The least time between two walks. */
#define TL_DOCUMENT_PAUSE_MS 2000u
/* Whole files in memory for clients: uploads, and jobs that store or read one. */
#define TL_DOCUMENT_UPLOADS_MAX 4u
#define TL_DOCUMENT_FILES_MAX   4u

/* The documents of a case or of a Metro 2 file (tl/delivery.h), as the final state has them. `list`
 * borrows `room`: do not copy it. */
struct tl_case_documents {
    struct tl_id case_id;
    struct tl_id sold_case;
    struct tl_list list; /* of tl_document */
    enum tl_vault_stage stage;
    uint32_t holders; /* one bit each; no removed member */
    uint32_t present; /* the members that are not removed */
    uint32_t owner;
    uint32_t holder;
    bool reported; /* it is a file, or a debt that was furnished */
    bool had;      /* this member may have them, or once could */
    uint8_t room[TL_DOCUMENTS_BYTES];
};

/* A job of the vault's thread.  Each kind embeds it first, and owns only base.input and base.out.
 */
struct tl_document_job {
    struct tl_vault_job base;
    void (*done)(struct tl_node *node, struct tl_document_job *job, enum tl_status status);
    bool follow; /* set by `done`: base.case_id must be checked against the state again */
};

struct tl_document_want {
    struct tl_id case_id;
    struct tl_hash commitment;
    bool probe; /* this member has it, and waits for the owner to have it too */
    uint32_t rounds;
    uint64_t due_ms;
};

struct tl_document_transfer {
    bool active;
    bool storing; /* the vault's thread has the box */
    uint32_t want;
    uint32_t source;
    uint32_t tried; /* members, in this round */
    uint32_t repeats;
    uint64_t due_ms;
    uint8_t *box; /* owned */
    uint32_t size;
    uint32_t have;
};

struct tl_document_upload {
    uint8_t *content; /* owned; NULL: free */
    struct tl_pubkey key;
    struct tl_id case_id;
    uint64_t number;
    uint32_t size;
    uint32_t have;
    uint64_t until_ms;
};

struct tl_node_documents {
    struct tl_document_want want[TL_DOCUMENT_WANTS_MAX];
    uint32_t wants;
    struct tl_document_transfer transfer;
    uint64_t silent_until_ms[TL_MEMBERS_MAX];
    uint32_t serving; /* members whose piece the vault's thread is reading */
    struct tl_document_upload upload[TL_DOCUMENT_UPLOADS_MAX];
    uint32_t files;
    /* The walk over the state. */
    bool walking;
    struct tl_id after; /* the last case that was looked at */
    uint64_t walk_ms;   /* when the next one begins */
    uint64_t pause_ms;  /* before the next one, while something is missing */
    uint32_t missed;    /* documents that no member gave since the last one began */
};

static inline bool tl_documents_held_by(const struct tl_case_documents *d, uint32_t member)
{
    return (d->holders >> member & 1u) != 0;
}

/* The members that may have one of the documents.  The author of one that names its readers keeps
 * it for as long as any of them is a member. */
static inline uint32_t tl_document_holders(const struct tl_case_documents *d,
                                           const struct tl_document *document)
{
    const uint32_t readers = document->readers & d->present;

    if (document->withdrawn || d->stage != TL_VAULT_OPEN)
        return 0;
    if (document->readers == 0)
        return d->holders;
    return readers == 0 ? 0 : readers | (tl_host_bit(document->attached_by) & d->present);
}

static inline bool tl_document_is_for(const struct tl_case_documents *d,
                                      const struct tl_document *document, uint32_t member)
{
    return (tl_document_holders(d, document) >> member & 1u) != 0;
}

/* The member attached it to this case, and so had it first. */
static inline bool tl_document_is_from(const struct tl_document *document, uint32_t member)
{
    return !document->inherited && tl_host_of(document->attached_by) == member;
}

static inline struct tl_document_place tl_document_place_of(const struct tl_id *case_id,
                                                            const struct tl_document *document)
{
    return (struct tl_document_place){*case_id, document->commitment, document->bytes};
}

/* document_case.c */
/* TL_ERR_NOT_FOUND: there is no such case. */
TL_MUST_USE enum tl_status tl_case_documents_load(struct tl_node *node, const struct tl_id *id,
                                                  struct tl_case_documents *out);
/* A zeroed job of `size` bytes; NULL: no memory. */
void *tl_document_job_new(struct tl_node *node, size_t size,
                          enum tl_status (*run)(struct tl_job *job),
                          void (*done)(struct tl_node *node, struct tl_document_job *job,
                                       enum tl_status status));
/* Something was left undone: the next walk begins soon. */
void tl_documents_walk_soon(struct tl_node_documents *d);

/* documents.c */
/* tl_documents_follow destroys and fetches as the state says.  False: no room for the job. */
bool tl_documents_follow(struct tl_node *node, const struct tl_id *id, bool expiring);
/* Only while the node is level with a quorum. */
void tl_documents_tick(struct tl_node *node, uint64_t now_ms);
void tl_documents_free(struct tl_node_documents *d);

/* document_asks.c */
bool tl_document_method(enum tl_method method);
void tl_documents_request(struct tl_node *node, const struct tl_request *request,
                          const struct tl_author *author, uint64_t conversation);
/* Wipes and frees the uploads that were given up before `now_ms`. */
void tl_documents_uploads_expire(struct tl_node_documents *d, uint64_t now_ms);

/* document_fetch.c */
void tl_documents_want(struct tl_node_documents *d, const struct tl_document_want *want);
void tl_documents_fetch(struct tl_node *node, uint64_t now_ms);
void tl_documents_piece(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_documents_peer_up(struct tl_node *node, uint32_t member);

/* document_serve.c */
void tl_documents_asked(struct tl_node *node, uint32_t from, struct tl_bytes body);

#endif
