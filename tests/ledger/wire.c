/* The list of wire.def as a table. */
#include "wire.h"

#include "tl/api.h"
#include "tl/api_batch.h"
#include "tl/api_documents.h"
#include "tl/api_recoveries.h"
#include "tl/api_shared_documents.h"
#include "tl/api_trial.h"
#include "tl/block.h"
#include "tl/books.h"
#include "tl/case.h"
#include "tl/case_receipt.h"
#include "tl/chain.h"
#include "tl/contract.h"
#include "tl/delivery.h"
#include "tl/documents.h"
#include "tl/engagement.h"
#include "tl/entry.h"
#include "tl/envelope.h"
#include "tl/epoch.h"
#include "tl/experiment.h"
#include "tl/export.h"
#include "tl/genesis.h"
#include "tl/guest.h"
#include "tl/inclusion.h"
#include "tl/law_table.h"
#include "tl/mandate.h"
#include "tl/net.h"
#include "tl/person.h"
#include "tl/policy_choice.h"
#include "tl/position.h"
#include "tl/receipt.h"
#include "tl/records_place.h"
#include "tl/replay.h"
#include "tl/snapshot.h"
#include "tl/statement_line.h"
#include "tl/tiers.h"
#include "tl/timeline.h"
#include "tl/trail.h"
#include "tl/vault.h"
#include "tl/vault_parts.h"
#include "tl/vault_store.h"
#include "tl/vote.h"

/* Policies are written by records private to contracts/policy/policy_wire.c. */
extern const struct tl_record tl_wire_policy_record;
extern const struct tl_record tl_wire_share_record;
extern const struct tl_record tl_wire_tier_record;
extern const struct tl_record tl_wire_menu_record;
extern const struct tl_record tl_wire_agency_record;
extern const struct tl_record tl_wire_mask_record;
extern const struct tl_record tl_wire_commission_record;
extern const struct tl_record tl_wire_step_record;
extern const struct tl_record tl_wire_tariff_record;
extern const struct tl_record tl_wire_row_record;
extern const struct tl_record tl_wire_rule_record;
extern const struct tl_record tl_wire_clause_record;
extern const struct tl_record tl_wire_law_record;
extern const struct tl_record tl_wire_number_record;
extern const struct tl_record tl_wire_holiday_record;

/* So are tables of law, by contracts/policy/law_table.c. */
extern const struct tl_record tl_table_wire_record;
extern const struct tl_record tl_table_row_wire_record;
extern const struct tl_record tl_table_number_record;

/* And scorecards by contracts/policy/scorecard.c. */
extern const struct tl_record tl_wire_scorecard_record;
extern const struct tl_record tl_wire_score_feature_record;
extern const struct tl_record tl_wire_score_bin_record;
extern const struct tl_record tl_wire_score_band_record;

/* What an owner can undo, and who changed what: contracts/entries/review.c,
 * lifecycle/known_since.c. */
extern const struct tl_record tl_review_record;
extern const struct tl_record tl_claim_record;
extern const struct tl_record tl_refunds_record;
extern const struct tl_record tl_known_change_record;
extern const struct tl_record tl_known_changes_record;

/* So are messages between members, by node/net/wire.c. */
extern const struct tl_record tl_ask_block_record;
extern const struct tl_record tl_ask_blocks_record;
extern const struct tl_record tl_ask_view_record;
extern const struct tl_record tl_final_block_record;
extern const struct tl_record tl_blocks_record;
extern const struct tl_record tl_cosigned_record;
extern const struct tl_record tl_offer_record;
extern const struct tl_record tl_ask_chunks_record;
extern const struct tl_record tl_chunk_record;
extern const struct tl_record tl_chunks_record;
extern const struct tl_record tl_doubt_record;
extern const struct tl_record tl_ask_tree_record;
extern const struct tl_record tl_tree_record;
extern const struct tl_record tl_vault_delivery_record;
extern const struct tl_record tl_vault_ack_record;
extern const struct tl_record tl_ask_vault_record;
extern const struct tl_record tl_ask_document_record;
extern const struct tl_record tl_document_piece_record;
extern const struct tl_record tl_ask_status_record;
extern const struct tl_record tl_status_answer_record;
extern const struct tl_record tl_standing_word_record;
extern const struct tl_record tl_announcement_record;
extern const struct tl_record tl_address_page_record;
extern const struct tl_record tl_address_book_record;

const struct wire_row wire_rows[] = {
#define WIRE_PART(title) {title, NULL},
#define WIRE(type)       {NULL, &type##_record},
#include "wire.def"
#undef WIRE
#undef WIRE_PART
};
const size_t wire_row_count = sizeof wire_rows / sizeof wire_rows[0];
