/* wire.h -- bodies of the messages between members that are not records of the
 * ledger already.  Numbers: net.h.  A body that does not decode is a fault of
 * its sender. */
#ifndef TL_NODE_WIRE_H
#define TL_NODE_WIRE_H

#include "tl/snapshot.h"

/* Final blocks in one answer, and their bytes: some room is left for the frame. */
#define TL_BLOCKS_PER_PAGE 64u
#define TL_PAGE_BYTES_MAX  (4u << 20)

#define TL_ASK_VIEW_FIELDS(FIELD, T)                                                               \
    FIELD(T, ENUM, kind, TL_VOTE_FINALIZE, &tl_vote_kind_names)                                    \
    FIELD(T, U64, view, UINT64_MAX, NULL)                                                          \
    FIELD(T, U64, epoch, UINT64_MAX, NULL)
#define TL_ASK_BLOCK_FIELDS(FIELD, T)                                                              \
    FIELD(T, HASH, hash, 0, NULL)                                                                  \
    FIELD(T, U64, view, UINT64_MAX, NULL)
#define TL_ASK_BLOCKS_FIELDS(FIELD, T) FIELD(T, U64, height, UINT64_MAX, NULL)
/* A final block, and its FINALIZE certificate where it has one of its own: its
 * own, or that of the REPROPOSE whose tl_seal is given. */
#define TL_FINAL_BLOCK_FIELDS(FIELD, T)                                                            \
    FIELD(T, BIN, block, TL_FRAME_BYTES_MAX, NULL)                                                 \
    FIELD(T, BIN, cert, TL_CERT_BYTES_MAX, NULL)                                                   \
    FIELD(T, BIN, seal, 1200, NULL)
/* From the height on that was asked for, which says what it is the answer to. */
#define TL_BLOCKS_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, U64, tip, UINT64_MAX, NULL)                                                           \
    FIELD(T, LIST, blocks, TL_BLOCKS_PER_PAGE, &tl_final_block_record)
/* A member's two signatures of the checkpoint of a final block. */
#define TL_COSIGNED_FIELDS(FIELD, T)                                                               \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, U64, size, UINT64_MAX, NULL)                                                          \
    FIELD(T, HASH, root, 0, NULL)                                                                  \
    FIELD(T, BIN, lines, 2048, NULL) /* signature lines of a note */
/* A snapshot a member can give (snapshot.h): that of this block. */
#define TL_OFFER_FIELDS(FIELD, T)                                                                  \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, HASH, block, 0, NULL)
#define TL_ASK_CHUNKS_FIELDS(FIELD, T)                                                             \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, U32, first, TL_SNAPSHOT_CHUNKS_MAX, NULL)                                             \
    FIELD(T, U32, count, TL_SNAPSHOT_CHUNKS_MAX, NULL)
#define TL_CHUNK_FIELDS(FIELD, T)                                                                  \
    FIELD(T, LIST, pairs, TL_SNAPSHOT_PAIRS_MAX, &tl_state_pair_record)
/* The first of what was asked for, as many as fit; none: it is not here any more.
 * `packed` (packing.h) has `size` bytes when whole: so many tl_chunk in a row. */
#define TL_CHUNKS_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, U32, first, TL_SNAPSHOT_CHUNKS_MAX, NULL)                                             \
    FIELD(T, U32, count, TL_SNAPSHOT_CHUNKS_MAX, NULL)                                             \
    FIELD(T, U32, size, TL_FRAME_BYTES_MAX, NULL)                                                  \
    FIELD(T, BIN, packed, TL_FRAME_BYTES_MAX, NULL)
/* A member without a journal asks; each other answers with its highest certificate,
 * empty when there is none, and signs with its consensus key over
 * "tallystick/status/v1\0" ‖ chain id ‖ nonce ‖ epoch ‖ member ‖ cert. */
#define TL_ASK_STATUS_FIELDS(FIELD, T) FIELD(T, HASH, nonce, 0, NULL)
#define TL_STATUS_ANSWER_FIELDS(FIELD, T)                                                          \
    FIELD(T, HASH, nonce, 0, NULL)                                                                 \
    FIELD(T, U64, epoch, UINT64_MAX, NULL)                                                         \
    FIELD(T, BIN, cert, TL_CERT_BYTES_MAX, NULL)                                                   \
    FIELD(T, SIG, sig, 0, NULL)

/* A member's execution refutes a block: whoever holds the state after it, keep it for
 * a while. */
#define TL_DOUBT_FIELDS(FIELD, T) FIELD(T, HASH, block, 0, NULL)
/* A node of the tree of that state (statemap.h); the answer has the nodes some levels
 * below it (statediff.h), or, of a bucket, its pairs. */
#define TL_ASK_TREE_FIELDS(FIELD, T)                                                               \
    FIELD(T, HASH, block, 0, NULL)                                                                 \
    FIELD(T, U8, depth, TL_STATE_BITS_MAX, NULL)                                                   \
    FIELD(T, U32, index, UINT32_MAX, NULL)
#define TL_TREE_BYTES_MAX (1u << 20)
#define TL_TREE_FIELDS(FIELD, T)                                                                   \
    FIELD(T, HASH, block, 0, NULL)                                                                 \
    FIELD(T, U8, depth, TL_STATE_BITS_MAX, NULL)                                                   \
    FIELD(T, U32, index, UINT32_MAX, NULL)                                                         \
    FIELD(T, BOOL, held, 0, NULL) /* else that state is not here any more, or not yet */           \
    FIELD(T, BIN, bytes, TL_TREE_BYTES_MAX, NULL)

/* A person's data on its way to a member that is entitled to it, and that it
 * arrived.  `parcel`: tl_vault_parcel (vault_store.h). */
#define TL_VAULT_DELIVERY_FIELDS(FIELD, T)                                                         \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, HASH, commitment, 0, NULL)                                                            \
    FIELD(T, BIN, parcel, TL_FRAME_BYTES_MAX, NULL)
#define TL_VAULT_ACK_FIELDS(FIELD, T)                                                              \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, HASH, commitment, 0, NULL)

/* What a member is entitled to and lacks: it is delivered to it again. */
#define TL_ASK_VAULT_MAX              128u
#define TL_ASK_VAULT_FIELDS(FIELD, T) FIELD(T, LIST, wanted, TL_ASK_VAULT_MAX, &tl_vault_ack_record)

/* A piece of a document as it is stored (document_store.h), from byte `offset` on.  Not `held`: the
 * member lacks it, or may not give it.  `sealed` is its data key, sealed to who asked.  At the
 * offset UINT32_MAX the answer has neither, and only says whether the member has the document. */
#define TL_DOCUMENT_PIECE_BYTES (128u << 10)
#define TL_ASK_DOCUMENT_FIELDS(FIELD, T)                                                           \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, HASH, commitment, 0, NULL)                                                            \
    FIELD(T, U32, offset, UINT32_MAX, NULL)
#define TL_DOCUMENT_PIECE_FIELDS(FIELD, T)                                                         \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, HASH, commitment, 0, NULL)                                                            \
    FIELD(T, U32, offset, UINT32_MAX, NULL)                                                        \
    FIELD(T, BOOL, held, 0, NULL)                                                                  \
    FIELD(T, BIN, sealed, 80, NULL)                                                                \
    FIELD(T, BIN, bytes, TL_DOCUMENT_PIECE_BYTES, NULL)

/* Where a member is reached.  Its consensus key signs the hash of "tallystick/address/v1\0" ‖ chain
 * id ‖ this record with a signature of zeros. */
#define TL_ANNOUNCEMENT_BYTES (TL_ADDRESS_MAX + 96u)
#define TL_ANNOUNCEMENT_FIELDS(FIELD, T)                                                           \
    FIELD(T, U8, member, TL_MEMBERS_MAX - 1u, NULL)                                                \
    FIELD(T, U64, number, UINT64_MAX, NULL)                                                        \
    FIELD(T, STR, address, TL_ADDRESS_MAX, NULL)                                                   \
    FIELD(T, SIG, sig, 0, NULL)
/* The file of addresses.h has a page for each member, in the order of their places. */
#define TL_ADDRESS_PAGE_FIELDS(FIELD, T)                                                           \
    FIELD(T, STR, named, TL_ADDRESS_MAX, NULL)                                                     \
    FIELD(T, STR, in_use, TL_ADDRESS_MAX, NULL)                                                    \
    FIELD(T, BIN, announcement, TL_ANNOUNCEMENT_BYTES, NULL)
#define TL_ADDRESS_BOOK_FIELDS(FIELD, T)                                                           \
    FIELD(T, LIST, pages, TL_MEMBERS_MAX, &tl_address_page_record)

/* Whether the sender can vote (standing.h).  Later programs may lengthen it. */
#define TL_STANDING_WORD_FIELDS(FIELD, T)                                                          \
    FIELD(T, U8, state, UINT8_MAX, NULL) /* enum tl_member_state */                                \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, HASH, state_root, 0, NULL)                                                            \
    FIELD(T, U32, reaches, UINT32_MAX, NULL) /* a bit for each member it is connected with */

TL_DECLARE_RECORD(tl_standing_word, TL_STANDING_WORD_FIELDS)
TL_DECLARE_RECORD(tl_announcement, TL_ANNOUNCEMENT_FIELDS)
TL_DECLARE_RECORD(tl_address_page, TL_ADDRESS_PAGE_FIELDS)
TL_DECLARE_RECORD(tl_address_book, TL_ADDRESS_BOOK_FIELDS)
TL_DECLARE_RECORD(tl_ask_document, TL_ASK_DOCUMENT_FIELDS)
TL_DECLARE_RECORD(tl_document_piece, TL_DOCUMENT_PIECE_FIELDS)
TL_DECLARE_RECORD(tl_doubt, TL_DOUBT_FIELDS)
TL_DECLARE_RECORD(tl_ask_tree, TL_ASK_TREE_FIELDS)
TL_DECLARE_RECORD(tl_tree, TL_TREE_FIELDS)
TL_DECLARE_RECORD(tl_vault_delivery, TL_VAULT_DELIVERY_FIELDS)
TL_DECLARE_RECORD(tl_vault_ack, TL_VAULT_ACK_FIELDS)
TL_DECLARE_RECORD(tl_ask_vault, TL_ASK_VAULT_FIELDS)
TL_DECLARE_RECORD(tl_ask_view, TL_ASK_VIEW_FIELDS)
TL_DECLARE_RECORD(tl_ask_block, TL_ASK_BLOCK_FIELDS)
TL_DECLARE_RECORD(tl_ask_blocks, TL_ASK_BLOCKS_FIELDS)
TL_DECLARE_RECORD(tl_final_block, TL_FINAL_BLOCK_FIELDS)
TL_DECLARE_RECORD(tl_blocks, TL_BLOCKS_FIELDS)
TL_DECLARE_RECORD(tl_cosigned, TL_COSIGNED_FIELDS)
TL_DECLARE_RECORD(tl_offer, TL_OFFER_FIELDS)
TL_DECLARE_RECORD(tl_ask_chunks, TL_ASK_CHUNKS_FIELDS)
TL_DECLARE_RECORD(tl_chunk, TL_CHUNK_FIELDS)
TL_DECLARE_RECORD(tl_chunks, TL_CHUNKS_FIELDS)
TL_DECLARE_RECORD(tl_ask_status, TL_ASK_STATUS_FIELDS)
TL_DECLARE_RECORD(tl_status_answer, TL_STATUS_ANSWER_FIELDS)

#endif
