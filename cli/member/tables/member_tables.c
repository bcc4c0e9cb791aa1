/* The tables about the member itself: its records, staff, settings and imports. */
#include "private.h"

const struct tl_records_part tl_member_parts[] = {
    /* label, wanted: labels.h.  followed: workspace/follow.h.  book: books.h. */
    {"core",
     STEPS("CREATE TABLE about (id TEXT PRIMARY KEY, ledger BLOB NOT NULL, member TEXT NOT NULL,"
           " key_check BLOB NOT NULL, own_key BLOB);"
           "CREATE TABLE label (case_id TEXT PRIMARY KEY, mark BLOB, sealed BLOB, source TEXT NOT "
           "NULL,"
           " learned INTEGER NOT NULL, shared INTEGER NOT NULL, version INTEGER NOT NULL,"
           " claim INTEGER NOT NULL, place INTEGER NOT NULL);"
           "CREATE INDEX label_mark ON label (mark);"
           "CREATE INDEX label_place ON label (place);"
           "CREATE INDEX label_unshared ON label (shared) WHERE shared = 0;"
           "CREATE INDEX label_claim ON label (claim) WHERE claim > 0;"
           "CREATE INDEX label_erased ON label (place) WHERE sealed IS NULL;"
           "CREATE TABLE wanted (case_id TEXT PRIMARY KEY, owner TEXT NOT NULL, tries INTEGER NOT "
           "NULL,"
           " due_ms INTEGER NOT NULL);"
           "CREATE TABLE followed (what TEXT PRIMARY KEY, next INTEGER NOT NULL,"
           " block_height INTEGER NOT NULL, block_hash BLOB NOT NULL);"
           "CREATE TABLE book (location TEXT NOT NULL, host TEXT NOT NULL, erased INTEGER NOT NULL,"
           " PRIMARY KEY (location, host));",
           /* This step changes nothing.  It makes programs that do not know migrations.c refuse the
            * records, which they would misread. */
           "UPDATE about SET id = id"),
     TABLES(NO_DEBTOR("about"),
            {"label", .kept = "tl_label_erase empties it last, because other erasers read it",
             .untold = "each row of the export has the account number"},
            DELETED("wanted"), NO_DEBTOR("followed"), NO_DEBTOR("book"))},
    {"lineage",
     STEPS("CREATE TABLE lineage (id TEXT PRIMARY KEY, writes INTEGER NOT NULL, anchor INTEGER NOT "
           "NULL);"
           "CREATE TABLE lineage_anchor (id TEXT PRIMARY KEY, anchor INTEGER NOT NULL);"),
     TABLES(NO_DEBTOR("lineage"), NO_DEBTOR("lineage_anchor"))},
    {"restores", STEPS("CREATE TABLE given_restore (time_s INTEGER PRIMARY KEY)"),
     TABLES(NO_DEBTOR("given_restore"))},
    /* `time_s` is that of a row of given_restore. */
    {"restore_steps",
     STEPS("CREATE TABLE restore_point (time_s INTEGER PRIMARY KEY, reached_s INTEGER NOT NULL,"
           " log_size INTEGER NOT NULL);"
           "CREATE TABLE restore_step (restore INTEGER NOT NULL, step TEXT NOT NULL, at_s INTEGER "
           "NOT NULL,"
           " signer TEXT NOT NULL, PRIMARY KEY (restore, step));"),
     TABLES(NO_DEBTOR("restore_point"), NO_DEBTOR("restore_step"))},
    {"machines",
     STEPS(
         "CREATE TABLE folder_hold (folder TEXT PRIMARY KEY, at_s INTEGER NOT NULL, words TEXT NOT "
         "NULL);"
         "CREATE TABLE home_routine (id INTEGER PRIMARY KEY, at_s INTEGER NOT NULL,"
         " settings BLOB NOT NULL);"),
     TABLES(NO_DEBTOR("folder_hold"), NO_DEBTOR("home_routine"))},
    /* `used_s` is the server's time at the last request that had a purpose of its own. */
    {"outside clock",
     STEPS("CREATE TABLE outside_date (machine TEXT NOT NULL, server TEXT NOT NULL, their_s "
           "INTEGER NOT"
           " NULL, our_s INTEGER NOT NULL, used_s INTEGER NOT NULL, asked_s INTEGER NOT NULL,"
           " PRIMARY KEY (machine, server));"),
     TABLES(NO_DEBTOR("outside_date"))},
    {"routine",
     STEPS("CREATE TABLE routine_job (job TEXT PRIMARY KEY, at_s INTEGER NOT NULL,"
           " period INTEGER NOT NULL, state INTEGER NOT NULL, words TEXT NOT NULL, command TEXT "
           "NOT NULL);"
           "CREATE TABLE routine_event (name TEXT PRIMARY KEY, number INTEGER NOT NULL, job TEXT "
           "NOT NULL,"
           " at_s INTEGER NOT NULL, topic INTEGER NOT NULL, words TEXT NOT NULL, command TEXT NOT "
           "NULL);"),
     TABLES(NO_DEBTOR("routine_job"), NO_DEBTOR("routine_event"))},
    /* The last piece is short, if need be empty. */
    {"items",
     STEPS("CREATE TABLE item (name TEXT NOT NULL, piece INTEGER NOT NULL, ends_s INTEGER NOT NULL,"
           " sealed BLOB NOT NULL, PRIMARY KEY (name, piece));"
           "CREATE INDEX item_ends ON item (ends_s);"),
     TABLES({"item", .erase = "DELETE FROM item",
             .untold = "an upload lasts hours, and has other people's rows"})},
    {"label_salts",
     STEPS("CREATE TABLE label_salts (id INTEGER PRIMARY KEY, place"
           " INTEGER NOT NULL, sealed BLOB NOT NULL);"),
     TABLES(NO_DEBTOR("label_salts"))},
    {"runs",
     STEPS(
         "CREATE TABLE run (number INTEGER PRIMARY KEY, kind TEXT NOT NULL, source TEXT NOT NULL,"
         " file TEXT NOT NULL, file_hash BLOB NOT NULL, list_on INTEGER, began_s INTEGER NOT NULL,"
         " state TEXT NOT NULL);"
         "CREATE TABLE run_entry (hash BLOB PRIMARY KEY, run INTEGER NOT NULL, case_id TEXT NOT "
         "NULL,"
         " type INTEGER NOT NULL);"
         "CREATE INDEX run_entry_of ON run_entry (run, case_id);"),
     TABLES(NO_DEBTOR("run"), FIGURES("run_entry"))},
    {"entry notes",
     STEPS("CREATE TABLE entry_note (entry BLOB PRIMARY KEY, block_height INTEGER NOT NULL,"
           " block_hash BLOB NOT NULL);"),
     TABLES(FIGURES("entry_note"))},
    /* The member's name that each case's vault was last given. */
    {"shared_name",
     STEPS("CREATE TABLE shared_name (case_id TEXT PRIMARY KEY, name TEXT NOT NULL);"),
     TABLES({"shared_name", .kept = "the name is the member's own"})},
    /* `mark` tells which batch stored a row first. */
    {"waiting_entries",
     STEPS(
         "CREATE TABLE waiting_entry (id TEXT PRIMARY KEY, mark INTEGER NOT NULL, stored_ms "
         "INTEGER NOT"
         " NULL, place INTEGER NOT NULL, guest INTEGER NOT NULL, from_leaf INTEGER NOT NULL, busy_s"
         " INTEGER NOT NULL, for_person INTEGER NOT NULL, sealed BLOB NOT NULL);"),
     TABLES({"waiting_entry",
             .kept = "a row lasts only until the ledger takes or refuses its entry",
             .untold = "the history has it once the ledger does"})},
    {"webhooks",
     STEPS("CREATE TABLE webhook (name TEXT PRIMARY KEY, version INTEGER NOT NULL, place TEXT NOT "
           "NULL,"
           " anchor TEXT NOT NULL, busy INTEGER NOT NULL, stopped INTEGER NOT NULL,"
           " failures INTEGER NOT NULL, due_ms INTEGER NOT NULL, failing_s INTEGER NOT NULL,"
           " waiting_s INTEGER NOT NULL, delivered INTEGER NOT NULL, delivered_s INTEGER NOT NULL,"
           " problem TEXT NOT NULL, seen_s INTEGER NOT NULL, restores INTEGER NOT NULL);"),
     TABLES(NO_DEBTOR("webhook"))},
    {"settings",
     STEPS("CREATE TABLE setting_change (reference TEXT PRIMARY KEY, number INTEGER NOT NULL,"
           " setting INTEGER NOT NULL, subject TEXT NOT NULL, what TEXT NOT NULL, staff INTEGER "
           "NOT NULL,"
           " name TEXT NOT NULL, at_s INTEGER NOT NULL, state INTEGER NOT NULL, outcome TEXT NOT "
           "NULL,"
           " sealed BLOB);"
           "CREATE INDEX setting_change_order ON setting_change (number);"
           "CREATE TABLE setting_copy (name TEXT PRIMARY KEY, body TEXT NOT NULL);",
           "ALTER TABLE setting_change ADD COLUMN signer BLOB;"
           "ALTER TABLE setting_change ADD COLUMN signature BLOB;"),
     TABLES(NO_DEBTOR("setting_change"), NO_DEBTOR("setting_copy"))},
    {"member_name",
     STEPS("CREATE TABLE member_name (member TEXT PRIMARY KEY, name TEXT NOT NULL);"),
     TABLES(NO_DEBTOR("member_name"))},
    /* One row for the logo, and one for the color, whose `mark` is the color. */
    {"brand",
     STEPS(
         "CREATE TABLE brand (name TEXT PRIMARY KEY, mark INTEGER NOT NULL, width INTEGER NOT NULL,"
         " height INTEGER NOT NULL, png BLOB);"),
     TABLES(NO_DEBTOR("brand"))},
    {"wording", STEPS("CREATE TABLE wording (name TEXT PRIMARY KEY, words TEXT NOT NULL);"),
     TABLES(NO_DEBTOR("wording"))},
    {"states",
     STEPS("CREATE TABLE state_item (kind TEXT NOT NULL, name TEXT NOT"
           " NULL, body TEXT NOT NULL, PRIMARY KEY (kind, name));"),
     TABLES(NO_DEBTOR("state_item"))},
    {"days_off", STEPS("CREATE TABLE day_off (day INTEGER PRIMARY KEY);"),
     TABLES(NO_DEBTOR("day_off"))},
    /* staff_read has a row for each case of a view; `place` counts them from 0. */
    {"staff",
     STEPS(
         "CREATE TABLE staff (id INTEGER PRIMARY KEY, login TEXT NOT NULL, name TEXT NOT NULL,"
         " role INTEGER NOT NULL, seat TEXT NOT NULL, public_key BLOB NOT NULL, password TEXT NOT "
         "NULL,"
         " totp BLOB, totp_step INTEGER NOT NULL, link BLOB NOT NULL, link_ends_s INTEGER NOT NULL,"
         " restored_s INTEGER NOT NULL, removed_s INTEGER NOT NULL, made_s INTEGER NOT NULL,"
         " signed_in_s INTEGER NOT NULL, proof BLOB NOT NULL);"
         "CREATE TABLE staff_seat (public_key BLOB PRIMARY KEY, staff INTEGER NOT NULL);"
         "CREATE TABLE staff_session (hash BLOB PRIMARY KEY, staff INTEGER NOT NULL,"
         " made_s INTEGER NOT NULL, seen_s INTEGER NOT NULL, proof BLOB NOT NULL);"
         "CREATE TABLE staff_try (login BLOB PRIMARY KEY, failures INTEGER NOT NULL,"
         " last_s INTEGER NOT NULL);"
         "CREATE INDEX staff_try_time ON staff_try (last_s);"
         "CREATE TABLE staff_read (id BLOB NOT NULL, place INTEGER NOT NULL, time_ms INTEGER NOT "
         "NULL,"
         " staff INTEGER NOT NULL, page TEXT NOT NULL, case_id TEXT, cases INTEGER NOT NULL,"
         " PRIMARY KEY (id, place));"
         "CREATE INDEX staff_read_time ON staff_read (time_ms) WHERE place = 0;"
         "CREATE INDEX staff_read_staff ON staff_read (staff, time_ms) WHERE place = 0;"
         "CREATE INDEX staff_read_case ON staff_read (case_id, time_ms);"),
     TABLES(NO_DEBTOR("staff"), NO_DEBTOR("staff_seat"), NO_DEBTOR("staff_session"),
            NO_DEBTOR("staff_try"), FIGURES("staff_read"))},
    /* tl/collectors.h.  `team` is a JSON array of staff ids.  collector_account has the person in
     * charge that was last written, and who has the customer when nobody is away. */
    {"collectors",
     STEPS("CREATE TABLE collector_rule (place INTEGER NOT NULL, team TEXT NOT NULL, currency"
           " INTEGER NOT NULL, least_minor INTEGER NOT NULL, least_days INTEGER NOT NULL,"
           " least_risk INTEGER NOT NULL, client TEXT NOT NULL, language TEXT NOT NULL);"
           "CREATE TABLE collector_absence (staff INTEGER PRIMARY KEY, from_on INTEGER NOT NULL,"
           " until_on INTEGER NOT NULL);"
           "CREATE TABLE collector_account (customer TEXT PRIMARY KEY, staff INTEGER NOT NULL,"
           " home INTEGER NOT NULL, by_hand INTEGER NOT NULL);"),
     TABLES(NO_DEBTOR("collector_rule"), NO_DEBTOR("collector_absence"),
            FIGURES("collector_account"))},
    /* tl/crm.h.  Each value is a keyed hash of what was last read or written. */
    {"crm",
     STEPS("CREATE TABLE crm_account (id TEXT NOT NULL, what TEXT NOT NULL, seen TEXT NOT NULL,"
           " PRIMARY KEY (id, what));"),
     TABLES({"crm_account", .kept = "it has only keyed hashes, and names no debt"})},
    {"security_log",
     STEPS("CREATE TABLE security_event (id TEXT PRIMARY KEY, time_ms INTEGER NOT NULL,"
           " actor TEXT NOT NULL, address TEXT NOT NULL, act TEXT NOT NULL, subject TEXT NOT NULL);"
           "CREATE INDEX security_event_time ON security_event (time_ms, id);"),
     TABLES(NO_DEBTOR("security_event"))},
    /* The operations and tags, with commas between them, to which a token is limited. */
    {"token_scopes", STEPS("CREATE TABLE token_scope (hash BLOB PRIMARY KEY, words TEXT NOT NULL)"),
     TABLES(NO_DEBTOR("token_scope"))},
    {"guest_staff",
     STEPS(
         "CREATE TABLE guest_staff (id INTEGER PRIMARY KEY, login TEXT NOT NULL, name TEXT NOT "
         "NULL,"
         " role INTEGER NOT NULL, seat TEXT NOT NULL, public_key BLOB NOT NULL, password TEXT NOT "
         "NULL,"
         " totp BLOB, totp_step INTEGER NOT NULL, link BLOB NOT NULL, link_ends_s INTEGER NOT NULL,"
         " restored_s INTEGER NOT NULL, removed_s INTEGER NOT NULL, made_s INTEGER NOT NULL,"
         " signed_in_s INTEGER NOT NULL, proof BLOB NOT NULL);"
         "CREATE INDEX guest_staff_seat ON guest_staff (seat, login);"
         "CREATE INDEX guest_staff_link ON guest_staff (link);"
         "CREATE TABLE guest_staff_session (hash BLOB PRIMARY KEY, staff INTEGER NOT NULL,"
         " made_s INTEGER NOT NULL, seen_s INTEGER NOT NULL, proof BLOB NOT NULL);"),
     TABLES(NO_DEBTOR("guest_staff"), NO_DEBTOR("guest_staff_session"))},
    /* token.restored_s: the last restore when it was made.  token_request: journal.h. */
    {"tokens",
     STEPS("CREATE TABLE token (hash BLOB PRIMARY KEY, name TEXT NOT NULL, rights INTEGER NOT NULL,"
           " ends_s INTEGER NOT NULL, public_key BLOB NOT NULL, key_path TEXT NOT NULL,"
           " proof BLOB NOT NULL, revoked_s INTEGER NOT NULL, restored_s INTEGER NOT NULL,"
           " made_s INTEGER NOT NULL, key_name TEXT NOT NULL);"
           "CREATE TABLE token_request (id BLOB PRIMARY KEY, content BLOB NOT NULL,"
           " time_s INTEGER NOT NULL, day INTEGER NOT NULL, code INTEGER NOT NULL, sealed BLOB,"
           " personal INTEGER NOT NULL);"
           "CREATE INDEX token_request_personal ON token_request (personal) WHERE personal = 1;"
           "CREATE INDEX token_request_time ON token_request (time_s);"
           "CREATE TABLE token_read (id BLOB PRIMARY KEY, time_ms INTEGER NOT NULL, name TEXT NOT "
           "NULL,"
           " operation TEXT NOT NULL, purpose TEXT NOT NULL, case_id TEXT, code INTEGER NOT NULL);"
           "CREATE INDEX token_read_time ON token_read (time_ms);",
           "CREATE INDEX token_read_case ON token_read (case_id, time_ms);"
           "CREATE INDEX token_read_name ON token_read (name, time_ms);"),
     TABLES(NO_DEBTOR("token"), /* Nobody can tell whom a stored reply names, so all of them go. */
            {"token_request",
             .erase = "UPDATE token_request SET sealed = NULL, personal = 0 WHERE personal = 1",
             .untold = "it is a copy of an answer of the API, kept for a repeat"},
            FIGURES("token_read"))},
    /* `folded` is the name as it is compared. */
    {"guests",
     STEPS("CREATE TABLE guest (number INTEGER PRIMARY KEY, name TEXT NOT NULL, contact TEXT NOT "
           "NULL,"
           " state INTEGER NOT NULL, commission_bp INTEGER NOT NULL, mode INTEGER NOT NULL,"
           " tail_days INTEGER NOT NULL, share INTEGER NOT NULL, settle_percent INTEGER NOT NULL,"
           " offered_commission_bp INTEGER NOT NULL, offered_mode INTEGER NOT NULL,"
           " offered_tail_days INTEGER NOT NULL, offered_share INTEGER NOT NULL,"
           " offered_settle_percent INTEGER NOT NULL, offer INTEGER NOT NULL, invited_s INTEGER "
           "NOT NULL,"
           " accepted_s INTEGER NOT NULL, ends_s INTEGER NOT NULL, folded TEXT NOT NULL);"
           "CREATE INDEX guest_folded ON guest (folded);"
           "CREATE INDEX guest_state ON guest (state, accepted_s);",
           "CREATE TABLE guest_policy (number INTEGER PRIMARY KEY, policy TEXT NOT NULL);"),
     TABLES(NO_DEBTOR("guest"), NO_DEBTOR("guest_policy"))},
    /* An answer is a row of its own, because a copy of the records keeps rows that are there. */
    {"guest_requests",
     STEPS(
         "CREATE TABLE guest_request (id TEXT PRIMARY KEY, guest INTEGER NOT NULL, case_id TEXT NOT"
         " NULL, placement INTEGER NOT NULL, kind TEXT NOT NULL, amount_minor INTEGER NOT NULL, "
         "until_on"
         " TEXT NOT NULL, venue TEXT NOT NULL, asked_on TEXT NOT NULL, place INTEGER NOT NULL);"
         "CREATE INDEX guest_request_of_guest ON guest_request (guest, place);"
         "CREATE TABLE guest_answer (id TEXT PRIMARY KEY, approved INTEGER NOT NULL, answered_on "
         "TEXT"
         " NOT NULL);"
         "CREATE TABLE guest_answer_seen (id TEXT PRIMARY KEY);"
         "CREATE TABLE guest_checkpoint (guest INTEGER NOT NULL, size INTEGER NOT NULL,"
         " PRIMARY KEY (guest, size));",
         "ALTER TABLE guest_request ADD COLUMN firm TEXT NOT NULL DEFAULT '';"),
     TABLES(FIGURES("guest_request"), FIGURES("guest_answer"), FIGURES("guest_answer_seen"),
            NO_DEBTOR("guest_checkpoint"))},
    {.name = NULL}};
