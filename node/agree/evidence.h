/* evidence.h -- members that contradicted themselves, on their way to the ledger (PROTOCOL A.9).
 *
 * What the core finds is kept in the store, once for a member and view (evidence.c), and put on
 * record by an entry of the node's own key (accuse.c; own_entries.h).
 * It is not listed, logged, counted or submitted before it is on disk.
 * The contract holds both signatures to the key the member had in that epoch, so
 * neither a node that lies nor a ledger that is copied can accuse anybody falsely. */
#ifndef TL_NODE_EVIDENCE_H
#define TL_NODE_EVIDENCE_H

#include "tl/codec.h"

struct tl_node;

#define TL_EVIDENCE_HELD_MAX  64u /* pairs waiting here */
#define TL_EVIDENCE_BYTES     2560u
#define TL_EVIDENCE_KEY_BYTES (1u + 8u + 8u + 1u)

struct accused {
    uint64_t epoch;
    uint64_t view;
    uint8_t member;
    uint64_t turn_ms; /* when it is ours to put it on record; 0: not worked out yet */
    uint64_t ticket;  /* of the group of writes that has it; 0: it is on disk */
    uint32_t found;   /* contradictions to report once it is */
    size_t len;
    uint8_t body[TL_EVIDENCE_BYTES]; /* tl_body_evidence */
};

struct tl_accusing {
    uint32_t count;
    uint64_t looked_ms;
    bool without_key; /* said once */
    struct accused held[TL_EVIDENCE_HELD_MAX];
};

/* Under which a pair is kept in the store. */
struct tl_bytes tl_evidence_key(uint8_t key[TL_EVIDENCE_KEY_BYTES], uint64_t epoch, uint64_t view,
                                uint8_t member);
/* Whether any contradiction of the member in that view is on record. */
bool tl_evidence_is_recorded(struct tl_node *node, const struct accused *a);

#endif
