/* commands.c -- every command, by subject, in the order --help lists them. */
#include "commands.h"

/* clang-format off: one a line, so that a new one is one line. */
const struct tl_subject tl_subjects[] = {
    {"try it on this machine",
     {
         &tl_cmd_demo,
     }},
    {"set up and choose a node",
     {
         &tl_cmd_init,
         &tl_cmd_context_add,
         &tl_cmd_context_use,
         &tl_cmd_context_list,
         &tl_cmd_context_show,
         &tl_cmd_context_remove,
     }},
    {"members, keys and nodes",
     {
         &tl_cmd_keygen,
         &tl_cmd_genesis_create,
         &tl_cmd_genesis_show,
         &tl_cmd_key_grant,
         &tl_cmd_key_revoke,
         &tl_cmd_status,
         &tl_cmd_members,
         &tl_cmd_members_propose,
         &tl_cmd_members_approve,
         &tl_cmd_members_changes,
         &tl_cmd_members_history,
         &tl_cmd_members_verify,
         &tl_cmd_version,
     }},
    {"policies and compliance rules",
     {
         &tl_cmd_policy_check,
         &tl_cmd_policy_show,
         &tl_cmd_policy_publish,
         &tl_cmd_policy_diff,
         &tl_cmd_policy_propose,
         &tl_cmd_policy_approve,
         &tl_cmd_policy_changes,
         &tl_cmd_law_check,
         &tl_cmd_law_show,
         &tl_cmd_law_propose,
         &tl_cmd_law_approve,
         &tl_cmd_scorecard_check,
         &tl_cmd_scorecard_publish,
     }},
    {"record entries",
     {
         &tl_cmd_reconcile,
         &tl_cmd_reconcile_undo,
         &tl_cmd_import,
         &tl_cmd_import_list,
         &tl_cmd_import_undo,
         &tl_cmd_interchange,
         &tl_cmd_submit,
         &tl_cmd_payment_split,
         &tl_cmd_day_close,
     }},
    {"look up cases",
     {
         &tl_cmd_case_show,
         &tl_cmd_case_history,
         &tl_cmd_case_why,
         &tl_cmd_case_statement,
         &tl_cmd_case_dossier,
         &tl_cmd_case_list,
         &tl_cmd_query,
         &tl_cmd_inventory_show,
         &tl_cmd_inventory_state,
         &tl_cmd_permit,
         &tl_cmd_decisions,
         &tl_cmd_feed,
         &tl_cmd_totals,
     }},
    {"daily work",
     {
         &tl_cmd_work,
         &tl_cmd_work_done,
         &tl_cmd_work_approvals,
         &tl_cmd_book_names,
     }},
    {"portfolio reports",
     {
         &tl_cmd_report,
         &tl_cmd_book,
         &tl_cmd_book_check,
     }},
    {"personal data",
     {
         &tl_cmd_vault_put,
         &tl_cmd_vault_get,
         &tl_cmd_vault_log,
         &tl_cmd_vault_heal,
         &tl_cmd_erasure_request,
         &tl_cmd_erasure_attest,
         &tl_cmd_erasure_list,
         &tl_cmd_erasure_receipt,
     }},
    {"credit bureaus",
     {
         &tl_cmd_metro2_check,
         &tl_cmd_metro2_show,
         &tl_cmd_metro2_export,
         &tl_cmd_metro2_acdv,
         &tl_cmd_metro2_answers,
     }},
    {"receipts and proofs",
     {
         &tl_cmd_receipt_get,
         &tl_cmd_receipt_verify,
         &tl_cmd_promise_verify,
         &tl_cmd_promise_breach,
     }},
    {"audit and monitor a ledger",
     {
         &tl_cmd_audit,
         &tl_cmd_audit_replay,
         &tl_cmd_audit_blame,
         &tl_cmd_evidence_list,
         &tl_cmd_evidence_show,
         &tl_cmd_checkpoint,
         &tl_cmd_witness_serve,
         &tl_cmd_witness_ask,
     }},
    {"exports, backups and recovery",
     {
         &tl_cmd_export,
         &tl_cmd_tiles,
         &tl_cmd_backup_keygen,
         &tl_cmd_backup_make,
         &tl_cmd_backup_verify,
         &tl_cmd_backup,
         &tl_cmd_restore,
         &tl_cmd_rejoin,
         &tl_cmd_resume,
         &tl_cmd_clock_accept,
         &tl_cmd_prune,
     }},
};
/* clang-format on */
const size_t tl_subject_count = sizeof tl_subjects / sizeof tl_subjects[0];

const struct tl_cmd *tl_command_at(size_t index)
{
    for (size_t s = 0; s < tl_subject_count; s++)
        for (size_t i = 0; tl_subjects[s].command[i] != NULL; i++)
            if (index-- == 0)
                return tl_subjects[s].command[i];
    return NULL;
}
