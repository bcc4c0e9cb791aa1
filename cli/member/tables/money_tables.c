/* The tables about money: bank files, debits, cards, invoice lists and the books. */
#include "private.h"

#define ENTRIES_OF_CASE                                                                            \
    "SELECT entry FROM bank_share WHERE case_id = ? AND (choice = 0 OR named <> 0)"

const struct tl_records_part tl_money_parts[] = {
    /* Days count from 1970.  `sealed` is encrypted with the records' key.
     *
     * bank_share: choice 0 is where the entry went, 1 to 3 are its candidates; `listed_on` is the
     * day of a list that has shown the money, or 0.  bank_name: the name that the vault had after
     * record `leaf`.  bank_pause: all rows have one stamp, which changes with them. */
    {"bank",
     STEPS(
         "CREATE TABLE bank_entry (id TEXT PRIMARY KEY, account TEXT NOT NULL, format TEXT NOT "
         "NULL,"
         " booked_on INTEGER NOT NULL, currency INTEGER NOT NULL, amount_minor INTEGER NOT NULL,"
         " entry_minor INTEGER NOT NULL, detail INTEGER NOT NULL, original_minor INTEGER NOT NULL,"
         " kind INTEGER NOT NULL, method INTEGER NOT NULL, place INTEGER NOT NULL, state TEXT NOT "
         "NULL,"
         " reason TEXT NOT NULL, attempt INTEGER NOT NULL, manual INTEGER NOT NULL, other TEXT NOT "
         "NULL,"
         " decided_by TEXT NOT NULL, sealed BLOB);"
         "CREATE INDEX bank_entry_day ON bank_entry (booked_on);"
         "CREATE INDEX bank_entry_state ON bank_entry (state);"
         "CREATE TABLE bank_share (entry TEXT NOT NULL, choice INTEGER NOT NULL, place INTEGER NOT "
         "NULL,"
         " case_id TEXT NOT NULL, amount_minor INTEGER NOT NULL, payment TEXT NOT NULL,"
         " reason TEXT NOT NULL, named INTEGER NOT NULL, other TEXT NOT NULL,"
         " PRIMARY KEY (entry, choice, place));"
         "CREATE INDEX bank_share_case ON bank_share (case_id);"
         "CREATE TABLE bank_name (case_id TEXT PRIMARY KEY, leaf INTEGER NOT NULL,"
         " sealed BLOB NOT NULL);"
         "CREATE TABLE bank_payer (case_id TEXT NOT NULL, entry TEXT NOT NULL, sealed BLOB NOT "
         "NULL,"
         " PRIMARY KEY (case_id, entry));"
         "CREATE TABLE bank_rule (words TEXT PRIMARY KEY, made_on INTEGER NOT NULL);"
         "CREATE TABLE bank_period (account TEXT NOT NULL, currency INTEGER NOT NULL,"
         " from_on INTEGER NOT NULL, to_on INTEGER NOT NULL, balanced INTEGER NOT NULL,"
         " opening_minor INTEGER NOT NULL, closing_minor INTEGER NOT NULL,"
         " PRIMARY KEY (account, currency, from_on, to_on, opening_minor, closing_minor));"
         "CREATE TABLE bank_accepted (file_hash BLOB PRIMARY KEY, held TEXT NOT NULL,"
         " accepted_by TEXT NOT NULL, accepted_s INTEGER NOT NULL);"
         "CREATE TABLE bank_pause (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL);",
         "DROP INDEX bank_entry_state;"
         "CREATE INDEX bank_entry_state ON bank_entry (state, booked_on, id);",
         "ALTER TABLE bank_share ADD COLUMN listed_on INTEGER NOT NULL DEFAULT 0;",

         "ALTER TABLE bank_entry ADD COLUMN fee_minor INTEGER NOT NULL DEFAULT 0;"
         "ALTER TABLE bank_share ADD COLUMN fee_minor INTEGER NOT NULL DEFAULT 0;"
         "ALTER TABLE bank_share ADD COLUMN share_currency INTEGER NOT NULL DEFAULT 0;"),
     TABLES(/* Amounts, days and identities stay, or the entries would be posted again.  The return
             * of a receipt that never posted has no shares of its own. */
            {"bank_entry",
             .erase = "UPDATE bank_entry SET sealed = NULL WHERE id IN (" ENTRIES_OF_CASE
                      " UNION SELECT other FROM bank_entry WHERE id IN (" ENTRIES_OF_CASE "))",
             .told = TL_TOLD("bank statement line", "id", "booked_on * 86400",
                             "bank_entry WHERE # = 0 AND id IN (" ENTRIES_OF_CASE ")")},
            FIGURES("bank_share"),
            {"bank_name", DELETE_FROM("bank_name"),
             .untold = "it is a copy of the name and address in the vault"},
            {"bank_payer", DELETE_FROM("bank_payer"),
             .untold = "it is a copy of a part of bank_entry"},
            NO_DEBTOR("bank_rule"), NO_DEBTOR("bank_period"), NO_DEBTOR("bank_accepted"),
            FIGURES("bank_pause"))},
    /* The running balance after an entry. */
    {"bank_balance", STEPS("ALTER TABLE bank_entry ADD COLUMN balance_minor INTEGER;"), NULL},
    /* bank/stored_keys.h */
    {"bank_key",
     STEPS("CREATE TABLE bank_key (code INTEGER NOT NULL, tag INTEGER NOT NULL, case_id TEXT NOT "
           "NULL,"
           " PRIMARY KEY (code, tag, case_id)) WITHOUT ROWID;"
           "CREATE INDEX bank_key_case ON bank_key (case_id);"),
     TABLES(DELETED("bank_key"))},
    /* Money out that is no entry of the register, in case a receipt of its amount turns up. */
    {"bank_spent",
     STEPS("CREATE TABLE bank_spent (booked_on INTEGER NOT NULL, currency INTEGER NOT NULL,"
           " amount_minor INTEGER NOT NULL, id TEXT NOT NULL, account TEXT NOT NULL, format TEXT "
           "NOT NULL,"
           " PRIMARY KEY (booked_on, currency, amount_minor));"),
     TABLES(FIGURES("bank_spent"))},
    /* The identities of rows that a file has shown as failed, in case an older file says otherwise.
     */
    {"bank_failed", STEPS("CREATE TABLE bank_failed (id TEXT PRIMARY KEY);"),
     TABLES(FIGURES("bank_failed"))},
    /* What a receipt's payer took off an invoice for a credit memo, and below zero off the memo. */
    {"bank_netted",
     STEPS("CREATE TABLE bank_netted (case_id TEXT NOT NULL, entry TEXT NOT NULL,"
           " amount_minor INTEGER NOT NULL, PRIMARY KEY (case_id, entry));"),
     TABLES(FIGURES("bank_netted"))},
    /* bank_advice: what one payment is for.  `entry` has its money, or is "".  A part of a deposit
     * has that one's name, and once it is linked, its entry as `parent`.  `asked` is the entry that
     * it contradicts.  bank_layout: how a person has said that files are read. */
    {"bank_advice",
     STEPS("CREATE TABLE bank_advice (id TEXT PRIMARY KEY, day INTEGER NOT NULL, currency INTEGER "
           "NOT NULL,"
           " amount_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL, method INTEGER NOT NULL,"
           " deposit TEXT NOT NULL, batch INTEGER NOT NULL, place INTEGER NOT NULL, mailed INTEGER "
           "NOT NULL,"
           " entry TEXT NOT NULL, parent TEXT NOT NULL, asked TEXT NOT NULL, sealed BLOB);"
           "CREATE INDEX bank_advice_day ON bank_advice (day);"
           "CREATE INDEX bank_advice_entry ON bank_advice (entry);"
           "CREATE TABLE bank_advice_case (advice TEXT NOT NULL, case_id TEXT NOT NULL,"
           " PRIMARY KEY (advice, case_id));"
           "CREATE INDEX bank_advice_of_case ON bank_advice_case (case_id);"
           "CREATE TABLE bank_layout (name TEXT PRIMARY KEY, words TEXT NOT NULL);"),
     TABLES({"bank_advice",
             .erase = "UPDATE bank_advice SET sealed = NULL WHERE id IN (SELECT advice FROM"
                      " bank_advice_case WHERE case_id = ?) OR entry IN (" ENTRIES_OF_CASE ")",
             .untold =
                 "a payer's advice can name other people's debts, and the history has the payment"},
            FIGURES("bank_advice_case"), NO_DEBTOR("bank_layout"))},
    /* Finds the statement before another. */
    {"bank_period_end",
     STEPS("CREATE INDEX bank_period_end ON bank_period (account, currency, to_on, from_on);"),
     NULL},
    {"sightings",
     STEPS("CREATE TABLE sighting (route TEXT NOT NULL, id TEXT NOT NULL, kind TEXT NOT NULL,"
           " case_id TEXT NOT NULL, payment TEXT NOT NULL, day INTEGER NOT NULL,"
           " currency INTEGER NOT NULL, gross_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL,"
           " reference TEXT NOT NULL, deposit TEXT NOT NULL, named INTEGER NOT NULL,"
           " linked INTEGER NOT NULL, received_minor INTEGER NOT NULL, received_currency INTEGER "
           "NOT NULL,"
           " PRIMARY KEY (route, id, kind, case_id, payment));"
           "CREATE INDEX sighting_case ON sighting (case_id, payment);"
           "CREATE INDEX sighting_day ON sighting (day);"),
     TABLES({"sighting", .erase = "UPDATE sighting SET reference = '' WHERE case_id = ?"})},
    /* A copy runs the parts in the order of their names, so this one follows both that it reads. */
    {"sightings_bank",
     STEPS("INSERT INTO sighting SELECT 'bank', e.id, CASE WHEN e.amount_minor < 0 THEN 'reversal' "
           "ELSE"
           " 'payment' END, s.case_id, s.payment, e.booked_on, e.currency, s.amount_minor, 0, '', "
           "'', 1,"
           " CASE WHEN e.state = 'recorded' THEN 1 ELSE 0 END, 0, 0 FROM bank_entry e JOIN "
           "bank_share s"
           " ON s.entry = e.id WHERE s.choice = 0 AND e.state IN ('posting', 'posted', 'recorded')"
           " ON CONFLICT DO NOTHING;"),
     NULL},
    {"payouts",
     STEPS(
         "CREATE TABLE payout (id TEXT PRIMARY KEY, processor TEXT NOT NULL, words TEXT NOT NULL,"
         " amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, arrives_on INTEGER NOT NULL);"
         "CREATE INDEX payout_amount ON payout (amount_minor);"),
     TABLES(NO_DEBTOR("payout"))},
    {"paid_before",
     STEPS("CREATE TABLE paid_before (case_id TEXT PRIMARY KEY,"
           " day INTEGER NOT NULL, paid_minor INTEGER NOT NULL);"),
     TABLES(FIGURES("paid_before"))},
    {"closed_months",
     STEPS("CREATE TABLE closed_month (last_day INTEGER PRIMARY KEY);"
           "CREATE TABLE closed_line (place INTEGER PRIMARY KEY, day INTEGER NOT NULL, dated "
           "INTEGER NOT"
           " NULL, leaf INTEGER NOT NULL, case_id TEXT NOT NULL, posting TEXT NOT NULL, is_offset "
           "INTEGER"
           " NOT NULL, kind INTEGER NOT NULL, change INTEGER NOT NULL, currency INTEGER NOT NULL,"
           " amount_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL, method TEXT NOT NULL, "
           "member TEXT"
           " NOT NULL, reference TEXT NOT NULL, deposit TEXT NOT NULL, routes TEXT NOT NULL);"
           "CREATE INDEX closed_line_by_day ON closed_line (day);"
           "CREATE INDEX closed_line_of_case ON closed_line (case_id) WHERE reference <> '';"
           "CREATE TABLE closed_interest (day INTEGER NOT NULL, case_id TEXT NOT NULL, currency "
           "INTEGER"
           " NOT NULL, amount_minor INTEGER NOT NULL, PRIMARY KEY (day, case_id));",
           "CREATE TABLE closed_unexplained (day INTEGER NOT NULL, month TEXT NOT NULL, member "
           "TEXT NOT"
           " NULL, currency INTEGER NOT NULL, decrease_minor INTEGER NOT NULL, increase_minor "
           "INTEGER NOT"
           " NULL, PRIMARY KEY (day, member, currency));",
           "CREATE TABLE closed_terms (case_id TEXT NOT NULL, since_day INTEGER NOT NULL, until_day"
           " INTEGER NOT NULL, due_day INTEGER NOT NULL, sealed BLOB, PRIMARY KEY (case_id, "
           "since_day));"
           "CREATE INDEX closed_terms_by_day ON closed_terms (until_day);"),
     TABLES(
         NO_DEBTOR("closed_month"),
         {"closed_line",
          .erase = "UPDATE closed_line SET reference = '' WHERE case_id = ? AND reference <> ''"},
         FIGURES("closed_interest"), FIGURES("closed_unexplained"),
         {"closed_terms", .erase = "UPDATE closed_terms SET sealed = NULL WHERE case_id = ?",
          .untold = "it is a copy of the customer number, for a closed month"})},
    /* debit: a row for each debt that a debit pays; those of one debit have one id.
     * debit_file.digest: of its bytes, so that a second copy is the same or is not written.
     * debit_doubt: an entry of the bank register may be the return of that debit. */
    {"debits",
     STEPS("CREATE TABLE debit_originator (scheme TEXT PRIMARY KEY, settings TEXT NOT NULL);"
           "CREATE TABLE debit_file (name TEXT PRIMARY KEY, kind INTEGER NOT NULL,"
           " made_on INTEGER NOT NULL, minute INTEGER NOT NULL, nth INTEGER NOT NULL,"
           " settings TEXT NOT NULL, path TEXT NOT NULL, digest BLOB NOT NULL, written INTEGER NOT "
           "NULL);"
           "CREATE TABLE debit (case_id TEXT NOT NULL, id TEXT PRIMARY KEY, file TEXT NOT NULL,"
           " batch TEXT NOT NULL, type TEXT NOT NULL, code TEXT NOT NULL, credit TEXT NOT NULL,"
           " charged TEXT NOT NULL, scheme INTEGER NOT NULL, authority INTEGER NOT NULL,"
           " due_on INTEGER NOT NULL, retry INTEGER NOT NULL, amount_minor INTEGER NOT NULL,"
           " settle_on INTEGER NOT NULL, notice_on INTEGER NOT NULL, serial INTEGER NOT NULL,"
           " state INTEGER NOT NULL, returned_on INTEGER NOT NULL, posted INTEGER NOT NULL,"
           " version INTEGER NOT NULL, synced INTEGER NOT NULL, former INTEGER NOT NULL);"
           "CREATE TABLE debit_doubt (entry TEXT NOT NULL, debit TEXT NOT NULL,"
           " PRIMARY KEY (debit, entry));"
           "CREATE INDEX debit_doubt_entry ON debit_doubt (entry);"
           "CREATE INDEX debit_of_case ON debit (case_id);"
           "CREATE INDEX debit_of_file ON debit (file);"
           "CREATE INDEX debit_of_day ON debit (settle_on);"
           "CREATE INDEX debit_of_amount ON debit (amount_minor, settle_on);"
           "CREATE INDEX debit_serial ON debit (serial);",
           "CREATE TABLE debit_new (case_id TEXT NOT NULL, id TEXT NOT NULL, file TEXT NOT NULL,"
           " batch TEXT NOT NULL, type TEXT NOT NULL, code TEXT NOT NULL, credit TEXT NOT NULL,"
           " charged TEXT NOT NULL, scheme INTEGER NOT NULL, authority INTEGER NOT NULL,"
           " due_on INTEGER NOT NULL, retry INTEGER NOT NULL, amount_minor INTEGER NOT NULL,"
           " settle_on INTEGER NOT NULL, notice_on INTEGER NOT NULL, serial INTEGER NOT NULL,"
           " state INTEGER NOT NULL, returned_on INTEGER NOT NULL, posted INTEGER NOT NULL,"
           " version INTEGER NOT NULL, synced INTEGER NOT NULL, former INTEGER NOT NULL,"
           " whole_minor INTEGER NOT NULL, PRIMARY KEY (id, case_id));"
           "INSERT INTO debit_new SELECT d.*, d.amount_minor FROM debit d;"
           "DROP TABLE debit;"
           "ALTER TABLE debit_new RENAME TO debit;"
           "CREATE INDEX debit_of_case ON debit (case_id);"
           "CREATE INDEX debit_of_file ON debit (file);"
           "CREATE INDEX debit_of_day ON debit (settle_on);"
           "CREATE INDEX debit_of_amount ON debit (whole_minor, settle_on);"
           "CREATE INDEX debit_serial ON debit (serial);"),
     TABLES(NO_DEBTOR("debit_originator"), NO_DEBTOR("debit_file"), FIGURES("debit"),
            FIGURES("debit_doubt"))},
    /* In card_checkout, the columns from `state` to `closed_minor` repeat what facts and entries
     * add up to, for lists.  card_mandate, card_stop, card_basis: private.h.  card_failure repeats
     * why a payment failed, for autopay/failures.h; `back_minor` is 0 unless it was paid first.
     * card_page: open_pages.c. */
    {"cards",
     STEPS(
         "CREATE TABLE card_checkout (id TEXT PRIMARY KEY, message TEXT NOT NULL, debtor INTEGER "
         "NOT"
         " NULL, automatic INTEGER NOT NULL, live INTEGER NOT NULL, currency INTEGER NOT NULL, "
         "made_s"
         " INTEGER NOT NULL, answered INTEGER NOT NULL DEFAULT 0, due"
         " INTEGER NOT NULL DEFAULT 0, done INTEGER NOT NULL DEFAULT 0, busy_s INTEGER NOT NULL "
         "DEFAULT"
         " 0, again_s INTEGER NOT NULL DEFAULT 0, state INTEGER NOT NULL DEFAULT 0, paid_s INTEGER "
         "NOT"
         " NULL DEFAULT 0, paid_minor INTEGER NOT NULL DEFAULT 0, refunded_minor INTEGER NOT NULL"
         " DEFAULT 0, charged_back_minor INTEGER NOT NULL DEFAULT 0, posted_minor INTEGER NOT NULL"
         " DEFAULT 0, closed_minor INTEGER NOT NULL DEFAULT 0, aside_minor INTEGER NOT NULL "
         "DEFAULT 0, "
         "aside_after_minor INTEGER NOT NULL DEFAULT 0, note TEXT NOT NULL DEFAULT '', alarm TEXT"
         " NOT NULL DEFAULT '', closed TEXT NOT NULL DEFAULT '', deed TEXT NOT NULL DEFAULT '');"
         "CREATE INDEX card_checkout_due ON card_checkout (made_s) WHERE due <> done OR again_s > "
         "0;"
         "CREATE TABLE card_share (checkout TEXT NOT NULL, place INTEGER NOT NULL, case_id TEXT NOT"
         " NULL, amount_minor INTEGER NOT NULL, PRIMARY KEY (checkout, place));"
         "CREATE INDEX card_share_case ON card_share (case_id);"
         "CREATE TABLE card_fact (kind INTEGER NOT NULL, object TEXT NOT NULL, ours TEXT NOT NULL,"
         " payment TEXT NOT NULL, amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, at_s "
         "INTEGER"
         " NOT NULL, live INTEGER NOT NULL, PRIMARY KEY (kind, object));"
         "CREATE INDEX card_fact_ours ON card_fact (ours);"
         "CREATE INDEX card_fact_payment ON card_fact (payment);"
         "CREATE TABLE card_entry (checkout TEXT NOT NULL, number INTEGER NOT NULL, place INTEGER "
         "NOT"
         " NULL, type INTEGER NOT NULL, undoes INTEGER NOT NULL, amount_minor INTEGER NOT NULL, "
         "at_s"
         " INTEGER NOT NULL, cause INTEGER NOT NULL, outcome INTEGER NOT NULL, leaf INTEGER NOT "
         "NULL,"
         " PRIMARY KEY (checkout, number));"
         "CREATE TABLE card_refund (id TEXT PRIMARY KEY, checkout TEXT NOT NULL, amount_minor "
         "INTEGER"
         " NOT NULL, asked_s INTEGER NOT NULL, tried_s INTEGER NOT NULL, done INTEGER NOT NULL);"
         "CREATE INDEX card_refund_checkout ON card_refund (checkout);"
         "CREATE TABLE card_poll (processor TEXT PRIMARY KEY, at_s INTEGER NOT NULL);"
         "CREATE TABLE card_mandate (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, message TEXT NOT "
         "NULL,"
         " debtor INTEGER NOT NULL, live INTEGER NOT NULL, most_minor INTEGER NOT NULL, currency "
         "INTEGER"
         " NOT NULL, first_on INTEGER NOT NULL, broken INTEGER NOT NULL, words TEXT NOT NULL, "
         "made_s"
         " INTEGER NOT NULL, state INTEGER NOT NULL DEFAULT 0, again_s INTEGER NOT NULL DEFAULT 0, "
         "deed"
         " TEXT NOT NULL DEFAULT '');"
         "CREATE INDEX card_mandate_case ON card_mandate (case_id);"
         "CREATE TABLE card_stop (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, made_s INTEGER NOT "
         "NULL,"
         " was_on INTEGER NOT NULL, done INTEGER NOT NULL);",
         "CREATE TABLE card_basis (id TEXT PRIMARY KEY, mandate TEXT NOT NULL, terms_leaf INTEGER "
         "NOT"
         " NULL);",
         "ALTER TABLE card_fact ADD COLUMN failure INTEGER NOT NULL DEFAULT 0;"
         "CREATE TABLE card_failure (checkout TEXT PRIMARY KEY, reason INTEGER NOT NULL, at_s "
         "INTEGER"
         " NOT NULL, back_minor INTEGER NOT NULL);"
         "CREATE INDEX card_failure_time ON card_failure (at_s);"
         "INSERT INTO card_failure SELECT c.id, CASE WHEN c.automatic = 1 THEN 1 ELSE 4 END, "
         "max(f.at_s),"
         " 0 FROM card_checkout c JOIN card_fact f ON f.ours = c.id AND f.kind = 4 WHERE c.state = "
         "3"
         " GROUP BY c.id, c.automatic;",
         "CREATE TABLE card_page (checkout TEXT PRIMARY KEY, session TEXT NOT NULL, left_minor "
         "INTEGER"
         " NOT NULL, ending INTEGER NOT NULL);"
         "CREATE INDEX card_checkout_unpaid ON card_checkout (state, made_s) WHERE state < 2;",
         "ALTER TABLE card_stop ADD COLUMN whole INTEGER NOT NULL DEFAULT 0;",
         "CREATE TABLE card_mandate_new (id TEXT NOT NULL, case_id TEXT NOT NULL, message TEXT NOT"
         " NULL, debtor INTEGER NOT NULL, live INTEGER NOT NULL, most_minor INTEGER NOT NULL,"
         " currency INTEGER NOT NULL, first_on INTEGER NOT NULL, broken INTEGER NOT NULL, words"
         " TEXT NOT NULL, made_s INTEGER NOT NULL, state INTEGER NOT NULL DEFAULT 0, again_s"
         " INTEGER NOT NULL DEFAULT 0, deed TEXT NOT NULL DEFAULT '', place INTEGER NOT NULL"
         " DEFAULT 0, PRIMARY KEY (id, case_id));"
         "INSERT INTO card_mandate_new SELECT m.*, 0 FROM card_mandate m;"
         "DROP TABLE card_mandate;"
         "ALTER TABLE card_mandate_new RENAME TO card_mandate;"
         "CREATE INDEX card_mandate_case ON card_mandate (case_id);"),
     TABLES(FIGURES("card_checkout"), FIGURES("card_share"), FIGURES("card_fact"),
            FIGURES("card_entry"), FIGURES("card_refund"), NO_DEBTOR("card_poll"),
            FIGURES("card_mandate"), FIGURES("card_stop"), FIGURES("card_basis"),
            FIGURES("card_failure"), FIGURES("card_page"))},
    /* A row is written before its entry, without an amount, and gets that afterward.  If rows are
     * lost, the ledger gives their payments up on their last day. */
    {"started",
     STEPS(
         "CREATE TABLE started_payment (kind INTEGER NOT NULL, case_id TEXT NOT NULL, name TEXT NOT"
         " NULL, amount_minor INTEGER NOT NULL, PRIMARY KEY (kind, case_id, name));"),
     TABLES(FIGURES("started_payment"))},
    {"fee review",
     STEPS("CREATE TABLE fee_review (leaf INTEGER NOT NULL); INSERT INTO fee_review (leaf) VALUES "
           "(0);"),
     TABLES(NO_DEBTOR("fee_review"))},
    /* list_case: each case that a list has named, with struct tl_stored_person.
     * list_single: each case that a single invoice opened, with the hashes of its customer then. */
    {"lists",
     STEPS(
         "CREATE TABLE list_source (source TEXT PRIMARY KEY, policy TEXT NOT NULL, debt_class TEXT"
         " NOT NULL, jurisdiction TEXT NOT NULL, currency INTEGER NOT NULL, lag_days INTEGER NOT "
         "NULL,"
         " with_credits INTEGER NOT NULL);"
         "CREATE TABLE list_layout (source TEXT NOT NULL, fingerprint TEXT NOT NULL, layout TEXT"
         " NOT NULL, PRIMARY KEY (source, fingerprint));"
         "CREATE TABLE list_case (case_id TEXT PRIMARY KEY, name_hash INTEGER NOT NULL, "
         "address_hash"
         " INTEGER NOT NULL, address_run INTEGER NOT NULL);",
         "CREATE TABLE list_single (case_id TEXT PRIMARY KEY, day INTEGER NOT NULL, name_hash "
         "INTEGER"
         " NOT NULL, address_hash INTEGER NOT NULL);"),
     TABLES(NO_DEBTOR("list_source"), NO_DEBTOR("list_layout"),
            {"list_case",
             .erase = "UPDATE list_case SET name_hash = 0, address_hash = 0 WHERE case_id = ?"},
            {"list_single",
             .erase = "UPDATE list_single SET name_hash = 0, address_hash = 0 WHERE case_id = ?"})},
    {"list_fields",
     STEPS(("CREATE TABLE list_fields (case_id TEXT PRIMARY KEY,"
            " po_hash INTEGER NOT NULL, description_hash INTEGER NOT NULL);"),
           "ALTER TABLE list_fields ADD COLUMN itemization_hash INTEGER NOT NULL DEFAULT 0;",
           "ALTER TABLE list_fields ADD COLUMN identity_hash INTEGER NOT NULL DEFAULT 0;",
           "ALTER TABLE list_fields ADD COLUMN facts_hash INTEGER NOT NULL DEFAULT 0;"),
     TABLES(DELETED("list_fields"))},
    {"list_billed",
     STEPS("CREATE TABLE list_billed (case_id TEXT PRIMARY KEY, email_hash INTEGER NOT NULL,"
           " postal_hash INTEGER NOT NULL, own INTEGER NOT NULL, shared INTEGER NOT NULL,"
           " held INTEGER NOT NULL);"),
     TABLES(DELETED("list_billed"))},
    {"list_agencies",
     STEPS(("CREATE TABLE list_agency (case_id TEXT PRIMARY KEY, commission_minor INTEGER NOT NULL,"
            " held_minor INTEGER NOT NULL);"),
           "DROP TABLE list_agency;"),
     NULL},
    /* workspace/payer_books.h describes these. */
    {"list_rows",
     STEPS("CREATE TABLE list_row (case_id TEXT NOT NULL, run INTEGER NOT NULL, leaf INTEGER NOT "
           "NULL,"
           " list_on INTEGER NOT NULL, open_minor INTEGER NOT NULL, explained INTEGER NOT NULL,"
           " memo INTEGER NOT NULL, live INTEGER NOT NULL, settled_on INTEGER NOT NULL,"
           " restores INTEGER NOT NULL,"
           " PRIMARY KEY (case_id, run, leaf));"
           "CREATE TABLE list_answer (case_id TEXT NOT NULL, day INTEGER NOT NULL,"
           " amount_minor INTEGER NOT NULL, answer INTEGER NOT NULL, list_on INTEGER NOT NULL,"
           " PRIMARY KEY (case_id, day, amount_minor, answer));"
           "CREATE TABLE list_habit (source TEXT NOT NULL, kind INTEGER NOT NULL,"
           " habit INTEGER NOT NULL, PRIMARY KEY (source, kind));"
           "CREATE TABLE list_question (case_id TEXT NOT NULL, kind INTEGER NOT NULL,"
           " source TEXT NOT NULL, amount_minor INTEGER NOT NULL, day INTEGER NOT NULL,"
           " books_minor INTEGER NOT NULL, list_on INTEGER NOT NULL, since_on INTEGER NOT NULL,"
           " PRIMARY KEY (case_id, kind));"),
     TABLES(FIGURES("list_row"), FIGURES("list_answer"), NO_DEBTOR("list_habit"),
            FIGURES("list_question"))},
    {"connections",
     STEPS("CREATE TABLE connection_slot (name TEXT NOT NULL, slot TEXT NOT NULL, sealed BLOB NOT "
           "NULL,"
           " PRIMARY KEY (name, slot));"),
     TABLES(NO_DEBTOR("connection_slot"))},
    {"mirror",
     STEPS(
         "CREATE TABLE books_mirror (name TEXT NOT NULL, kind INTEGER NOT NULL, id TEXT NOT NULL,"
         " customer TEXT NOT NULL, case_id TEXT NOT NULL, mark INTEGER NOT NULL,"
         " currency INTEGER NOT NULL, open_minor INTEGER NOT NULL, listed_on INTEGER NOT NULL,"
         " digest INTEGER NOT NULL, seen INTEGER NOT NULL, dirty INTEGER NOT NULL,"
         " erased INTEGER NOT NULL, document_s INTEGER NOT NULL, sealed BLOB NOT NULL,"
         " PRIMARY KEY (name, kind, id));"
         "CREATE INDEX books_mirror_customer ON books_mirror (name, customer);"
         "CREATE INDEX books_mirror_case ON books_mirror (case_id, name);"
         "CREATE INDEX books_mirror_mark ON books_mirror (name, mark);"
         "CREATE INDEX books_mirror_dirty ON books_mirror (name, dirty);"
         "CREATE INDEX books_mirror_document ON books_mirror (name, document_s);"
         "CREATE INDEX books_mirror_open ON books_mirror (name, currency, open_minor, case_id);"
         "CREATE TABLE books_share (name TEXT NOT NULL, kind INTEGER NOT NULL, id TEXT NOT NULL,"
         " invoice TEXT NOT NULL, minor INTEGER NOT NULL, PRIMARY KEY (name, kind, id, invoice));"
         "CREATE INDEX books_share_invoice ON books_share (name, invoice, kind, id, minor);"
         "CREATE TABLE books_difference (name TEXT NOT NULL, case_id TEXT NOT NULL,"
         " currency INTEGER NOT NULL, books_minor INTEGER NOT NULL, ours_minor INTEGER NOT NULL,"
         " reason TEXT NOT NULL, PRIMARY KEY (name, case_id));",
         /* books_outbox.h */
         "CREATE TABLE books_outbox (name TEXT NOT NULL, stem TEXT NOT NULL, case_id TEXT NOT NULL,"
         " payment TEXT NOT NULL, account TEXT NOT NULL, day INTEGER NOT NULL,"
         " currency INTEGER NOT NULL, want INTEGER NOT NULL, most INTEGER NOT NULL,"
         " written INTEGER NOT NULL, turn INTEGER NOT NULL, sending INTEGER NOT NULL,"
         " accepted INTEGER NOT NULL, tried_s INTEGER NOT NULL, pending INTEGER NOT NULL,"
         " cause INTEGER NOT NULL, sure INTEGER NOT NULL, again INTEGER NOT NULL,"
         " late INTEGER NOT NULL, agreed INTEGER NOT NULL, PRIMARY KEY (name, stem));"
         "CREATE INDEX books_outbox_case ON books_outbox (case_id, name);"
         "CREATE INDEX books_outbox_pending ON books_outbox (name, pending, want);"
         "CREATE TABLE books_marked (name TEXT NOT NULL, id TEXT NOT NULL, stem TEXT NOT NULL,"
         " turn INTEGER NOT NULL, PRIMARY KEY (name, id));"
         "CREATE INDEX books_marked_stem ON books_marked (name, stem, id, turn);",
         /* on_way.h */
         "CREATE TABLE books_on_way (name TEXT NOT NULL, kind INTEGER NOT NULL, id TEXT NOT NULL,"
         " minor INTEGER NOT NULL, PRIMARY KEY (name, kind, id));"),
     TABLES({"books_mirror", .eraser = TL_ERASE_BOOKS,
             .untold = "it is a copy of your accounting system, whose own export has it"},
            FIGURES("books_share"), FIGURES("books_difference"), FIGURES("books_outbox"),
            FIGURES("books_marked"), FIGURES("books_on_way"))},
    {.name = NULL}};
