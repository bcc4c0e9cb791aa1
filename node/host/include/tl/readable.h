/* tl/readable.h -- answers the questions of api.h that a ledger alone can answer.
 *
 * A node answers its clients with these functions, and `tally` answers itself with them from a
 * verified export, so both give the same bytes.  The caller has already decided that the author may
 * ask; lists leave out what the author may not see.  One thread. */
#ifndef TL_READABLE_H
#define TL_READABLE_H

#include "tl/api.h"
#include "tl/notes.h"

#define TL_READABLE_SCRATCH_BYTES (32u << 20)

typedef void tl_pair_visit(void *host, struct tl_bytes key, struct tl_bytes value);

struct tl_readable {
    struct tl_chain *chain;
    const struct tl_genesis *genesis;
    const struct tl_genesis *members; /* of the epoch in force; only a bureau's questions need it */
    const struct tl_hash *chain_id;
    struct tl_bytes genesis_file;
    uint64_t epoch; /* the number of the one in force, */
    uint32_t rules; /* and its version of the rules */
    /* Two rooms of scratch_bytes each, which any answer overwrites. */
    uint8_t *scratch;
    uint8_t *scratch2;
    size_t scratch_bytes;

    /* What only a running node adds.  Each may be NULL. */
    void *host;
    /* Whether a leaf is in an author's feed: TL_ERR_DENIED.  NULL: every leaf is. */
    enum tl_status (*feeds)(void *host, const struct tl_author *author, uint64_t index,
                            const struct tl_leaf_note *note);
    /* Gives the status for a leaf without notes.  `next` is the first later leaf that has some. */
    enum tl_status (*lacks_notes)(void *host, uint64_t leaf, uint64_t next);
    /* Visits the evidence that is not on the ledger yet. */
    void (*waiting_evidence)(void *host, tl_pair_visit *visit, void *visit_host);
};

struct tl_asking {
    const struct tl_request *request; /* only its method and body are read */
    const struct tl_author *author;
};

/* tl_readable_answer writes the reply's body.  FEED is answered at once, also with an empty page.
 * TL_ERR_USAGE: the method needs a node. */
TL_MUST_USE enum tl_status tl_readable_answer(const struct tl_readable *ledger,
                                              const struct tl_asking *asking, struct tl_buf *out);
/* tl_readable_feed fills a page of FEED, whose lists borrow scratch2.  It ignores wait_ms. */
TL_MUST_USE enum tl_status tl_readable_feed(const struct tl_readable *ledger,
                                            const struct tl_author *author,
                                            const struct tl_feed_query *query,
                                            struct tl_feed_page *page);

/* ---- who is a party to a case (node/api/access.h has the rules) ---- */

struct tl_case;
/* tl_access_party: lists leave out what this is false for. */
bool tl_access_party(const struct tl_author *author, const struct tl_case *c);
/* tl_access_case says whether a key may see a case: TL_ERR_DENIED. */
enum tl_status tl_access_case(struct tl_chain *chain, const struct tl_author *author,
                              const struct tl_id *id);
/* tl_access_erasure: the same for the record of its personal data. */
enum tl_status tl_access_erasure(struct tl_chain *chain, const struct tl_author *author,
                                 const struct tl_id *id);
/* tl_leaf_case reads which case a leaf's bytes are about; zero: none. */
enum tl_status tl_leaf_case(struct tl_bytes leaf, struct tl_id *id);

#endif
