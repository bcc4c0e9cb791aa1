/* The tables about messages, replies and drafts. */
#include "private.h"

#define MESSAGE_OF_CASE " IN (SELECT message FROM message_case WHERE case_id = ?)"
/* A reply to a message goes with any debt that the message named. */
#define ASK_OF_CASE                                                                                \
    " IN (SELECT id FROM ask WHERE case_id = ? UNION SELECT id FROM inbound WHERE "                \
    "message" MESSAGE_OF_CASE ")"

/* What was sent to one debtor of the case, and what that debtor wrote. */
#define MESSAGE_OF_DEBTOR " IN (SELECT id FROM message WHERE debtor = # AND id" MESSAGE_OF_CASE ")"
#define ASK_OF_DEBTOR                                                                              \
    " IN (SELECT id FROM ask WHERE case_id = ? AND debtor = # UNION SELECT id FROM inbound WHERE"  \
    " message" MESSAGE_OF_DEBTOR ")"

const struct tl_records_part tl_message_parts[] = {
    /* `customer` is the former one's id in customer_debt, or ''. */
    {"moves",
     STEPS("CREATE TABLE moved_item (case_id TEXT NOT NULL, item TEXT NOT NULL, customer TEXT NOT "
           "NULL,"
           " PRIMARY KEY (case_id, item));"),
     TABLES({"moved_item", .eraser = TL_ERASE_MOVES})},
    /* message: `state` is one of messages/journal.h; `day` is the business day; `offset_min` is
     * that of the person's clock; `recorded` is the state that the ledger has. inbound: `handled_s`
     * is NULL while it waits for a person; `recorded` is 0 until the ledger has it. stopped:
     * `cause` is an enum tl_stop. message_wait: why the last pass did not send a due step; `code`
     * has those of pipeline/reasons.def, one for each part of `reason`. */
    {"messages",
     STEPS(
         "CREATE TABLE message (id TEXT PRIMARY KEY, reference TEXT NOT NULL, way INTEGER NOT NULL,"
         " step TEXT NOT NULL, case_id TEXT NOT NULL, debtor INTEGER NOT NULL, address TEXT NOT "
         "NULL,"
         " customer TEXT NOT NULL, person TEXT NOT NULL, day INTEGER NOT NULL, time_s INTEGER NOT "
         "NULL,"
         " offset_min INTEGER NOT NULL, state TEXT NOT NULL, recorded TEXT NOT NULL,"
         " outcome INTEGER NOT NULL, ended_on INTEGER NOT NULL, tracking TEXT NOT NULL,"
         " awaited INTEGER NOT NULL, detail TEXT NOT NULL, commitment BLOB NOT NULL, sealed BLOB,"
         " level INTEGER NOT NULL);"
         "CREATE INDEX message_day ON message (day);"
         "CREATE INDEX message_customer ON message (customer, day);"
         "CREATE INDEX message_person ON message (person, day);"
         "CREATE INDEX message_address ON message (address, time_s);"
         "CREATE INDEX message_tracking ON message (tracking) WHERE tracking <> '';"
         "CREATE INDEX message_open ON message (state, way) WHERE state <> recorded;"
         "CREATE INDEX message_awaited ON message (id) WHERE awaited <> 0;"
         "CREATE TABLE message_case (case_id TEXT NOT NULL, message TEXT NOT NULL,"
         " PRIMARY KEY (case_id, message));"
         "CREATE INDEX message_case_of ON message_case (message);"
         "CREATE TABLE inbound (id TEXT PRIMARY KEY, kind INTEGER NOT NULL, way INTEGER NOT NULL,"
         " message TEXT NOT NULL, address TEXT NOT NULL, customer TEXT NOT NULL,"
         " time_s INTEGER NOT NULL, handled_s INTEGER, recorded INTEGER NOT NULL, sealed BLOB);"
         "CREATE INDEX inbound_message ON inbound (message);"
         "CREATE INDEX inbound_address ON inbound (address, time_s);"
         "CREATE INDEX inbound_customer ON inbound (customer, time_s);"
         "CREATE INDEX inbound_time ON inbound (time_s);"
         "CREATE INDEX inbound_open ON inbound (time_s) WHERE handled_s IS NULL;"
         "CREATE INDEX inbound_unrecorded ON inbound (id) WHERE recorded = 0;"
         "CREATE TABLE stopped (address TEXT NOT NULL, way INTEGER NOT NULL, cause INTEGER NOT "
         "NULL,"
         " since_s INTEGER NOT NULL, PRIMARY KEY (address, way));"
         "CREATE TABLE message_wait (case_id TEXT NOT NULL, kind INTEGER NOT NULL, day INTEGER NOT "
         "NULL,"
         " retry_s INTEGER NOT NULL, stamp INTEGER NOT NULL, lasting INTEGER NOT NULL,"
         " reason TEXT NOT NULL, PRIMARY KEY (case_id, kind));"
         "CREATE TABLE sender (name TEXT PRIMARY KEY, number INTEGER NOT NULL, words TEXT NOT "
         "NULL);",
         /* How each debt stood when a letter was written, and the letter's place in its batch. */
         "CREATE TABLE letter_debt (message TEXT NOT NULL, case_id TEXT NOT NULL, place INTEGER "
         "NOT "
         "NULL,"
         " owed_minor INTEGER NOT NULL, paid_minor INTEGER NOT NULL, marks INTEGER NOT NULL,"
         " PRIMARY KEY (message, case_id));",
         "CREATE INDEX message_newest ON message (day, time_s, id); DROP INDEX message_day;"
         "CREATE TABLE letter_file (batch TEXT PRIMARY KEY, sealed BLOB NOT NULL);",
         "ALTER TABLE message_wait ADD COLUMN code TEXT NOT NULL DEFAULT '';",
         /* Keyed hashes of whom the last days' messages reached (messages/by_person.c). */
         "CREATE TABLE message_mark (mark TEXT NOT NULL, message TEXT NOT NULL, day INTEGER NOT "
         "NULL,"
         " case_id TEXT NOT NULL, evidence TEXT NOT NULL, billed INTEGER NOT NULL,"
         " owner INTEGER NOT NULL, PRIMARY KEY (mark, message));"
         "CREATE INDEX message_mark_day ON message_mark (day);"
         "CREATE INDEX message_mark_case ON message_mark (case_id);"),
     TABLES({"message",
             .erase = "UPDATE message SET sealed = NULL, person = '' WHERE id" MESSAGE_OF_CASE,
             .told = TL_TOLD("message to the person", "id", "time_s",
                             "message WHERE id" MESSAGE_OF_DEBTOR)},
            FIGURES("message_case"),
            {"inbound",
             .erase = "UPDATE inbound SET sealed = NULL WHERE message" MESSAGE_OF_CASE
                      " OR id" ASK_OF_CASE,
             .told = TL_TOLD("message from the person", "id", "time_s",
                             "inbound WHERE id" ASK_OF_DEBTOR)},
            {"stopped", .kept = "an opt-out outlasts the debt, and the address is a keyed hash"},
            FIGURES("message_wait"), NO_DEBTOR("sender"), FIGURES("letter_debt"),
            {"letter_file",
             .erase = "DELETE FROM letter_file WHERE batch IN (SELECT tracking FROM "
                      "message WHERE id" MESSAGE_OF_CASE ")",
             .untold = "a batch has other people's letters, and `message` has the words"},
            DELETED("message_mark"))},
    /* ask: `id` is that of the table inbound; `case_id` is '' if the writer is not known.
     * ask_answer: `to_send` is 1 until the sender has dealt with it; `message` is then the
     * journal's id, or '' if nothing went out. */
    {"asks",
     STEPS("CREATE TABLE ask (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
           " due_on INTEGER NOT NULL, unread INTEGER NOT NULL, sealed BLOB);"
           "CREATE INDEX ask_case ON ask (case_id);"
           "CREATE TABLE ask_answer (id TEXT PRIMARY KEY, ask TEXT NOT NULL, time_ms INTEGER NOT "
           "NULL,"
           " to_send INTEGER NOT NULL, message TEXT NOT NULL, sealed BLOB);"
           "CREATE INDEX ask_answer_of ON ask_answer (ask, time_ms);"
           "CREATE INDEX ask_answer_to_send ON ask_answer (time_ms) WHERE to_send <> 0;"),
     TABLES(
         {"ask", .erase = "UPDATE ask SET sealed = NULL, unread = 0 WHERE id" ASK_OF_CASE,
          .told = TL_TOLD("notes on a message", "'ask ' || id", "0", "ask WHERE id" ASK_OF_DEBTOR)},
         {"ask_answer",
          .erase = "UPDATE ask_answer SET sealed = NULL, to_send = 0 WHERE ask" ASK_OF_CASE,
          .told = TL_TOLD("answer to the person", "id", "time_ms / 1000",
                          "ask_answer WHERE ask" ASK_OF_DEBTOR)})},
    {"message_files",
     STEPS("CREATE TABLE message_file (owner TEXT NOT NULL, place INTEGER NOT NULL, sealed BLOB "
           "NOT NULL,"
           " PRIMARY KEY (owner, place));"),
     TABLES({"message_file", .erase = "DELETE FROM message_file WHERE owner" ASK_OF_CASE,
             .untold = "its reply names each attachment, which staff download there"})},
    /* draft: see struct tl_stored_draft; the sender leaves it alone until `retry_s`.
     * draft_case: `step` is '' for a debt that is only named; `done` is 1 once the ledger has its
     * skip.
     */
    {"drafts",
     STEPS(
         "CREATE TABLE draft (id TEXT PRIMARY KEY, kind INTEGER NOT NULL, case_id TEXT NOT NULL,"
         " reply TEXT NOT NULL, version INTEGER NOT NULL, changed_s INTEGER NOT NULL,"
         " now_on INTEGER NOT NULL, message TEXT NOT NULL, waits TEXT NOT NULL,"
         " retry_s INTEGER NOT NULL, author BLOB NOT NULL, sealed BLOB NOT NULL);"
         "CREATE INDEX draft_reply ON draft (reply);"
         "CREATE INDEX draft_message ON draft (message);"
         "CREATE TABLE draft_case (case_id TEXT NOT NULL, step TEXT NOT NULL, draft TEXT NOT NULL,"
         " kind INTEGER NOT NULL, step_on INTEGER NOT NULL, done INTEGER NOT NULL,"
         " PRIMARY KEY (case_id, step, draft));"
         "CREATE INDEX draft_case_of ON draft_case (draft);",
         /* The code of `waits` (pipeline/reasons.def). */
         "ALTER TABLE draft ADD COLUMN code TEXT NOT NULL DEFAULT '';"),
     TABLES({"draft", .eraser = TL_ERASE_DRAFTS,
             .told = TL_TOLD("draft", "id", "changed_s", "draft WHERE # = 0 AND case_id = ?")},
            {"draft_case", .with = "draft"})},
    /* channel_hold: see struct tl_channel_hold.
     * message_failure: a message that failed for a cause that is or may be ours.  `ours`: it does
     * not count against the recipient.  `trial`: its number among the trials of a hold, or 0.
     * `spent`: a hold has ended since it was sent, so it is no reason for another. */
    {"channel_holds",
     STEPS("CREATE TABLE channel_hold (way INTEGER PRIMARY KEY, since_s INTEGER NOT NULL,"
           " mended_s INTEGER NOT NULL, trial_s INTEGER NOT NULL, trials INTEGER NOT NULL,"
           " waiting INTEGER NOT NULL, stamp INTEGER NOT NULL, late INTEGER NOT NULL,"
           " trial TEXT NOT NULL, cause TEXT NOT NULL, remedy TEXT NOT NULL);"
           "CREATE TABLE message_failure (message TEXT PRIMARY KEY, way INTEGER NOT NULL,"
           " address TEXT NOT NULL, day INTEGER NOT NULL, ours INTEGER NOT NULL, late INTEGER NOT "
           "NULL,"
           " trial INTEGER NOT NULL, spent INTEGER NOT NULL, cause TEXT NOT NULL, remedy TEXT NOT "
           "NULL);"
           "CREATE INDEX message_failure_address ON message_failure (address, way);"),
     TABLES(NO_DEBTOR("channel_hold"), {"message_failure", .kept = "the address is a keyed hash"})},
    /* Days count from 1970; `made_day` is by the machine's clock.
     *
     * given_claim has a row for each row of `given`, except those of release 0.2.0.  `claimed` and
     * `changed` are ticks: when the row was last claimed, and last written.  `held`: its export has
     * not ended.  `taker`: whose export last finished with it. */
    {"exports",
     STEPS(
         "CREATE TABLE IF NOT EXISTS given (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
         " way TEXT NOT NULL, given_on TEXT NOT NULL, place INTEGER, entry BLOB NOT NULL, result "
         "TEXT,"
         " PRIMARY KEY (reference, leaf));"
         "CREATE INDEX IF NOT EXISTS given_leaf ON given (leaf);"
         "CREATE TABLE IF NOT EXISTS given_mark (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
         " case_id BLOB NOT NULL, said INTEGER NOT NULL, address INTEGER NOT NULL,"
         " made_day INTEGER NOT NULL, written INTEGER NOT NULL, PRIMARY KEY (reference, leaf));"
         "CREATE INDEX IF NOT EXISTS given_mark_case ON given_mark (case_id);"
         "CREATE TABLE IF NOT EXISTS given_sent (reference TEXT PRIMARY KEY, day INTEGER NOT NULL);"
         "CREATE TABLE given_claim (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
         " step INTEGER NOT NULL, claimed INTEGER NOT NULL, changed INTEGER NOT NULL,"
         " held INTEGER NOT NULL, taker INTEGER NOT NULL, PRIMARY KEY (reference, leaf));"
         "CREATE INDEX given_claim_changed ON given_claim (changed);"),
     TABLES(FIGURES("given"), {"given_mark", .eraser = TL_ERASE_EXPORTS}, FIGURES("given_sent"),
            FIGURES("given_claim"))},
    /* `place` is an alias, and `numbers` has NUMBER_BYTES for each, the highest first. */
    {"mailbox",
     STEPS("CREATE TABLE mail_position (place TEXT PRIMARY KEY, numbers BLOB NOT NULL);"),
     TABLES(NO_DEBTOR("mail_position"))},
    /* `result` is 0 if only an opt-out about the message is newer than the backup. */
    {"reposts", STEPS("CREATE TABLE repost (message TEXT PRIMARY KEY, result INTEGER NOT NULL)"),
     TABLES(FIGURES("repost"))},
    {.name = NULL}};
