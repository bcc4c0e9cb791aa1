/* The tables about debtors: who they are, how to reach them, and what they did. */
#include "private.h"

const struct tl_records_part tl_debtor_parts[] = {
    /* customer_record: `sealed` is NULL once it is erased; `called` is a keyed hash of the name.
     * customer_debt: struct tl_customer_copy; `behind` is 1 while its revision is below the
     * record's. customer_filed: how far customer/catch_up.c has come. */
    {"customer_records",
     STEPS("CREATE TABLE customer_record (id TEXT PRIMARY KEY, parent TEXT NOT NULL, group_name "
           "TEXT NOT"
           " NULL, staff INTEGER NOT NULL, revision INTEGER NOT NULL, sealed BLOB, called TEXT NOT "
           "NULL);"
           "CREATE INDEX customer_names ON customer_record (called);"
           "CREATE INDEX customer_jobs ON customer_record (parent) WHERE parent <> '';"
           "CREATE INDEX customer_groups ON customer_record (group_name) WHERE group_name <> '';"
           "CREATE TABLE customer_debt (case_id TEXT PRIMARY KEY, customer TEXT NOT NULL, state "
           "INTEGER"
           " NOT NULL, revision INTEGER NOT NULL, seen INTEGER NOT NULL, held BLOB NOT NULL,"
           " behind INTEGER NOT NULL);"
           "CREATE INDEX customer_debts ON customer_debt (customer);"
           "CREATE INDEX customer_unread ON customer_debt (customer) WHERE state = 1;"
           "CREATE INDEX customer_behind ON customer_debt (customer) WHERE behind = 1;"
           "CREATE TABLE customer_filed (id INTEGER PRIMARY KEY, place INTEGER NOT NULL);",
           /* customer_lone has every customer without debts, and can have others. */
           "CREATE INDEX customer_staff ON customer_record (staff) WHERE staff <> 0;"
           "CREATE INDEX customer_changed ON customer_record (revision) WHERE revision > 0;"
           "CREATE TABLE customer_lone (id TEXT PRIMARY KEY);"
           "INSERT INTO customer_lone SELECT id FROM customer_record r WHERE NOT EXISTS (SELECT 1 "
           "FROM"
           " customer_debt d WHERE d.customer = r.id);"),
     TABLES({"customer_record", .eraser = TL_ERASE_CUSTOMER,
             .told = TL_TOLD("customer record", "id", "0",
                             "customer_record WHERE # = 0 AND id IN (SELECT customer FROM "
                             "customer_debt WHERE case_id = ?)")},
            {"customer_debt", .with = "customer_record"}, NO_DEBTOR("customer_filed"),
            FIGURES("customer_lone"))},
    /* A link has a row for each case of the customer it leads to.  Their labels have the number. */
    {"customers",
     STEPS("CREATE TABLE customer_link (mark BLOB NOT NULL, case_id TEXT NOT NULL, to_mark BLOB "
           "NOT NULL,"
           " PRIMARY KEY (mark, case_id));"
           "CREATE TABLE customer_hold (mark BLOB PRIMARY KEY, holds INTEGER NOT NULL);"),
     TABLES({"customer_link",
             .kept = "it has keyed hashes of customer numbers, which other debts share"},
            {"customer_hold",
             .kept = "it has keyed hashes of customer numbers, which other debts share"})},
    {"schedules",
     STEPS("CREATE TABLE schedule_follower (kind INTEGER NOT NULL, who TEXT NOT NULL, schedule "
           "TEXT NOT"
           " NULL, PRIMARY KEY (kind, who));"),
     TABLES({"schedule_follower", .with = "customer_record"})},
    /* past_name: a customer without a record, with the hash of its name (customer_record.called).
     * past_erased: that hash of erased customers.  past_load: one row. */
    {"past_invoices",
     STEPS("CREATE TABLE past_invoice (customer TEXT NOT NULL, issued_on INTEGER NOT NULL, "
           "amount_minor"
           " INTEGER NOT NULL, nth INTEGER NOT NULL, due_on INTEGER NOT NULL, closed_on INTEGER "
           "NOT NULL,"
           " ended INTEGER NOT NULL, currency INTEGER NOT NULL, place INTEGER NOT NULL, PRIMARY KEY"
           " (customer, issued_on, amount_minor, nth));"
           "CREATE TABLE past_name (customer TEXT PRIMARY KEY, called TEXT NOT NULL);"
           "CREATE INDEX past_name_called ON past_name (called);"
           "CREATE TABLE past_erased (called TEXT PRIMARY KEY);"
           "CREATE TABLE past_load (id INTEGER PRIMARY KEY, revision INTEGER NOT NULL);"),
     TABLES({"past_invoice", .with = "customer_record"}, {"past_name", .with = "customer_record"},
            {"past_erased", .kept = "its keyed hashes keep erased customers out of later loads"},
            NO_DEBTOR("past_load"))},
    {"people",
     STEPS(/* Debtors with equal evidence share a record, if that evidence is enough to tell a
              person. */
           "CREATE TABLE person_record (id INTEGER PRIMARY KEY, person TEXT NOT NULL,"
           " evidence BLOB NOT NULL);"
           "CREATE INDEX person_record_person ON person_record (person);"
           /* guarded: a debt of the person is protected, so that those who are alike must be asked
            * about.
            */
           "CREATE TABLE person_mark (mark INTEGER NOT NULL, record INTEGER NOT NULL,"
           " guarded INTEGER NOT NULL, PRIMARY KEY (mark, record));"
           "CREATE INDEX person_mark_record ON person_mark (record);"
           "CREATE INDEX person_mark_guarded ON person_mark (mark) WHERE guarded = 1;"
           /* apart_leaf: the last separation by staff, or move, that the index has followed. */
           "CREATE TABLE person_debtor (case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
           " record INTEGER NOT NULL, state INTEGER NOT NULL, apart_leaf INTEGER NOT NULL,"
           " PRIMARY KEY (case_id, debtor));"
           "CREATE INDEX person_debtor_record ON person_debtor (record);"
           "CREATE TABLE person_answer (person TEXT NOT NULL, about TEXT NOT NULL, yes INTEGER NOT "
           "NULL,"
           " PRIMARY KEY (person, about));"
           "CREATE INDEX person_answer_about ON person_answer (about);"
           /* Debts whose debtors are yet to be read, and those whose ties are yet to be checked. */
           "CREATE TABLE person_unread (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL,"
           " tries INTEGER NOT NULL, due_s INTEGER NOT NULL);"
           "CREATE TABLE person_unsettled (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL);"),
     TABLES({"person_debtor", .eraser = TL_ERASE_PERSON},
            {"person_record", .with = "person_debtor"}, {"person_mark", .with = "person_debtor"},
            {"person_answer", .with = "person_debtor"}, DELETED("person_unread"),
            FIGURES("person_unsettled"))},
    /* search_case: `version` is the vault's; `waiting` is 1 until the terms are of that version. */
    {"search",
     STEPS("CREATE TABLE search_case (case_id TEXT PRIMARY KEY, put_leaf INTEGER NOT NULL,"
           " version INTEGER NOT NULL, waiting INTEGER NOT NULL, tries INTEGER NOT NULL,"
           " due_ms INTEGER NOT NULL);"
           "CREATE INDEX search_waiting ON search_case (due_ms) WHERE waiting = 1;"
           "CREATE TABLE search_term (case_id TEXT NOT NULL, term TEXT NOT NULL,"
           " PRIMARY KEY (case_id, term));"
           "CREATE INDEX search_term_cases ON search_term (term, case_id);"),
     TABLES(DELETED("search_case"), DELETED("search_term"))},
    /* address: `status_ms` is 0 until staff give a status.  address_consent: `kind` is an enum
     * tl_use.
     */
    {"addresses",
     STEPS("CREATE TABLE address (case_id TEXT NOT NULL, debtor INTEGER NOT NULL, address TEXT NOT "
           "NULL,"
           " customer TEXT NOT NULL, added_ms INTEGER NOT NULL, status INTEGER NOT NULL,"
           " status_ms INTEGER NOT NULL, sealed BLOB NOT NULL, PRIMARY KEY (case_id, debtor, "
           "address));"
           "CREATE INDEX address_alias ON address (address);"
           "CREATE TABLE address_consent (case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
           " address TEXT NOT NULL, kind INTEGER NOT NULL, entry TEXT NOT NULL,"
           " ended_leaf INTEGER NOT NULL, sealed BLOB, PRIMARY KEY (case_id, debtor, address, "
           "kind));",
           "CREATE INDEX address_customer ON address (customer);"),
     TABLES({"address", DELETE_FROM("address"),
             .told = TL_TOLD("address", "address", "added_ms / 1000",
                             "address WHERE case_id = ? AND debtor = #")},
            {"address_consent", DELETE_FROM("address_consent"),
             .told = TL_TOLD("consent", "address", "0",
                             "address_consent WHERE case_id = ? AND debtor = #")})},
    {"debtors",
     STEPS(/* `id` is the alias of a secret. */
           "CREATE TABLE debtor_link (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, debtor INTEGER "
           "NOT NULL,"
           " message TEXT NOT NULL, way INTEGER NOT NULL, question INTEGER NOT NULL,"
           " ends_s INTEGER NOT NULL, language TEXT NOT NULL);"
           "CREATE INDEX debtor_link_case ON debtor_link (case_id);"
           "CREATE TABLE debtor_try (case_id TEXT NOT NULL, debtor INTEGER NOT NULL, way INTEGER "
           "NOT NULL,"
           " tries INTEGER NOT NULL, paused_until_s INTEGER NOT NULL, PRIMARY KEY (case_id, "
           "debtor, way));"
           /* Aliases of what the vault said at the last sign-in (debtor/known.c). */
           "CREATE TABLE debtor_known (case_id TEXT NOT NULL, debtor INTEGER NOT NULL, name TEXT "
           "NOT NULL,"
           " born TEXT NOT NULL, postcode TEXT NOT NULL, PRIMARY KEY (case_id, debtor));"
           "CREATE TABLE debtor_session (id TEXT PRIMARY KEY, case_id TEXT NOT NULL,"
           " made_s INTEGER NOT NULL, seen_s INTEGER NOT NULL, sealed BLOB NOT NULL);"
           "CREATE INDEX debtor_session_made ON debtor_session (made_s);"
           "CREATE TABLE debtor_deed (id TEXT PRIMARY KEY, kind TEXT NOT NULL, case_id TEXT NOT "
           "NULL,"
           " debtor INTEGER NOT NULL, message TEXT NOT NULL, time_s INTEGER NOT NULL,"
           " amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, entries TEXT NOT NULL,"
           " sealed BLOB);"
           "CREATE INDEX debtor_deed_case ON debtor_deed (case_id, time_s);"
           "CREATE INDEX debtor_deed_message ON debtor_deed (message);",
           "ALTER TABLE debtor_link ADD COLUMN recipient TEXT NOT NULL DEFAULT '';"
           "ALTER TABLE debtor_link ADD COLUMN address TEXT NOT NULL DEFAULT '';"),
     TABLES({"debtor_link", .kept = "its keyed hashes let an old link still stop messages"},
            FIGURES("debtor_try"), DELETED("debtor_known"),
            {"debtor_session", DELETE_FROM("debtor_session"),
             .untold = "a visit's state lasts half an hour"},
            {"debtor_deed", .erase = "UPDATE debtor_deed SET sealed = NULL WHERE case_id = ?",
             .told = TL_TOLD("act on the portal", "id", "time_s",
                             "debtor_deed WHERE case_id = ? AND debtor = #")})},
    /* actions/dispute_answers.h.  `id` is the case and the reference of the entry that ended it. */
    {"dispute_answers",
     STEPS("CREATE TABLE dispute_answer (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, day INTEGER"
           " NOT NULL, sends INTEGER NOT NULL, sealed BLOB);"
           "CREATE INDEX dispute_answer_case ON dispute_answer (case_id);"
           "CREATE INDEX dispute_answer_day ON dispute_answer (day);"),
     TABLES({"dispute_answer", DELETE_FROM("dispute_answer"),
             .told = TL_TOLD("answer to a dispute", "id", "day * 86400",
                             "dispute_answer WHERE case_id = ? AND # >= 0")})},
    /* `content` is a keyed hash; `result` is an enum tl_request_result; `leaves` has 8 bytes for
     * each.
     */
    {"requests",
     STEPS("CREATE TABLE request (name TEXT PRIMARY KEY, case_id TEXT NOT NULL, kind INTEGER NOT "
           "NULL,"
           " time_s INTEGER NOT NULL, content TEXT NOT NULL, sealed BLOB, result INTEGER NOT NULL,"
           " answer_by INTEGER NOT NULL, until_on INTEGER NOT NULL, must_stop INTEGER NOT NULL,"
           " files INTEGER NOT NULL, documents INTEGER NOT NULL, leaves BLOB,"
           " claimed_until_s INTEGER NOT NULL);"
           "CREATE INDEX request_case ON request (case_id, time_s);"
           "CREATE INDEX request_waiting ON request (time_s) WHERE result = 0;"),
     TABLES({"request", .eraser = TL_ERASE_REQUESTS,
             .untold = "it has words only until they become a reply and a document"})},
    {"gate",
     STEPS("CREATE TABLE gate_hold (cause TEXT NOT NULL, case_id TEXT NOT NULL, subject TEXT NOT "
           "NULL,"
           " words TEXT NOT NULL, since_s INTEGER NOT NULL, PRIMARY KEY (cause, case_id, subject));"
           "CREATE INDEX gate_hold_case ON gate_hold (case_id);"
           "CREATE TABLE gate_override (number INTEGER PRIMARY KEY, cause TEXT NOT NULL, case_id "
           "TEXT NOT"
           " NULL, until_on INTEGER NOT NULL, author TEXT NOT NULL, at_s INTEGER NOT NULL);"),
     TABLES(FIGURES("gate_hold"), FIGURES("gate_override"))},
    {"debt_facts",
     STEPS(/* unread: 0, or the number of the next try to read the vault.  stamp counts the changes.
            */
           "CREATE TABLE debt_fact (case_id TEXT PRIMARY KEY, stated BLOB, minor INTEGER NOT NULL,"
           " unread INTEGER NOT NULL, stamp INTEGER NOT NULL);"
           "CREATE INDEX debt_fact_unread ON debt_fact (case_id) WHERE unread > 0;"
           "CREATE TABLE debt_gap (case_id TEXT NOT NULL, fact TEXT NOT NULL, client TEXT NOT NULL,"
           " stops INTEGER NOT NULL, currency INTEGER NOT NULL, owed_minor INTEGER NOT NULL,"
           " deadline_on TEXT NOT NULL, PRIMARY KEY (case_id, fact));"
           "CREATE INDEX debt_gap_stops ON debt_gap (client, fact) WHERE stops > 0;"
           "CREATE TABLE fact_answer (client TEXT PRIMARY KEY, kind INTEGER NOT NULL,"
           " due_is_first INTEGER NOT NULL, balance_date INTEGER NOT NULL);"
           "CREATE TABLE fact_day (one INTEGER PRIMARY KEY, judged_on INTEGER NOT NULL);",
           "ALTER TABLE fact_day ADD COLUMN rules INTEGER NOT NULL DEFAULT 0;"),
     TABLES({"debt_fact", .eraser = TL_ERASE_FACTS}, DELETED("debt_gap"), NO_DEBTOR("fact_answer"),
            NO_DEBTOR("fact_day"))},
    /* Following the vaults again copies the people of the debts that are already with the agency.
     */
    {"kept_files",
     STEPS(
         "CREATE TABLE kept_item (case_id TEXT NOT NULL, kind INTEGER NOT NULL, mark TEXT NOT NULL,"
         " version INTEGER NOT NULL, sealed BLOB NOT NULL, content BLOB,"
         " PRIMARY KEY (case_id, kind, mark));"
         "CREATE TABLE kept_term (term TEXT NOT NULL, case_id TEXT NOT NULL,"
         " PRIMARY KEY (term, case_id));"
         "CREATE INDEX kept_term_case ON kept_term (case_id);"
         "CREATE TABLE kept_review (case_id TEXT PRIMARY KEY, after_leaf INTEGER NOT NULL,"
         " due_day INTEGER NOT NULL, erasure INTEGER NOT NULL, confirmed INTEGER NOT NULL);"
         "CREATE INDEX kept_review_due ON kept_review (erasure, due_day);"
         "DELETE FROM followed WHERE what = 'vaults';"),
     TABLES({"kept_item", DELETE_FROM("kept_item"),
             .told = TL_TOLD("closed file", "'kept/' || case_id || '/' || kind || '/' || mark", "0",
                             "kept_item WHERE case_id = ?")},
            DELETED("kept_term"), FIGURES("kept_review"))},
    /* An answer is a row of its own, because a copy of the records keeps rows that are there. */
    {"complaints",
     STEPS("CREATE TABLE complaint (case_id TEXT NOT NULL, ref TEXT NOT NULL, source TEXT NOT NULL,"
           " received_day INTEGER NOT NULL, deadline_day INTEGER NOT NULL, PRIMARY KEY (case_id, "
           "ref));"
           "CREATE TABLE complaint_answer (case_id TEXT NOT NULL, ref TEXT NOT NULL, answered_day "
           "INTEGER"
           " NOT NULL, PRIMARY KEY (case_id, ref));"),
     TABLES(FIGURES("complaint"), FIGURES("complaint_answer"))},
    {"callbacks",
     STEPS("CREATE TABLE callback (case_id TEXT PRIMARY KEY, customer TEXT NOT NULL, staff INTEGER "
           "NOT"
           " NULL, at_s INTEGER NOT NULL, set_s INTEGER NOT NULL, offset_min INTEGER NOT NULL,"
           " asked INTEGER NOT NULL);"
           "CREATE INDEX callback_of ON callback (customer);"),
     TABLES(DELETED("callback"))},
    /* call_claim: `until_s` is 0 once it is released; until `skip_s` its collector is served
     * others. call_passed: calls that a long search found not to be possible, so that the next one
     * gets on. */
    {"calls",
     STEPS("CREATE TABLE call_claim (person TEXT NOT NULL, collector TEXT NOT NULL, case_id TEXT "
           "NOT NULL,"
           " ref TEXT NOT NULL, until_s INTEGER NOT NULL, skip_s INTEGER NOT NULL,"
           " PRIMARY KEY (person, collector));"
           "CREATE INDEX call_claim_of ON call_claim (collector, until_s);"
           "CREATE TABLE call_passed (case_id TEXT PRIMARY KEY, cause INTEGER NOT NULL,"
           " until_s INTEGER NOT NULL);"),
     TABLES({"call_claim", .kept = "it has a keyed hash, and lapses within a day"},
            FIGURES("call_passed"))},
    {"data_terms", STEPS("CREATE TABLE no_training (case_id TEXT PRIMARY KEY);"),
     TABLES(FIGURES("no_training"))},
    /* `facts` and `approved` are bits of tl_blocker.  An approval is for the facts that it showed.
     */
    {"unknown tradelines",
     STEPS("CREATE TABLE unknown_tradeline (case_id TEXT PRIMARY KEY, facts INTEGER NOT NULL, "
           "since_day"
           " INTEGER NOT NULL, approved INTEGER NOT NULL);"),
     TABLES(FIGURES("unknown_tradeline"))},
    /* Metro 2 files that the member has sent or received (records/tradeline_store.h). */
    {"tradelines",
     STEPS("CREATE TABLE tradeline_file (file TEXT PRIMARY KEY, furnisher TEXT NOT NULL,"
           " cycle INTEGER NOT NULL, number INTEGER NOT NULL, own INTEGER NOT NULL,"
           " correction INTEGER NOT NULL, bureaus INTEGER NOT NULL, pending INTEGER NOT NULL,"
           " refused INTEGER NOT NULL, made_s INTEGER NOT NULL, header BLOB);"
           "CREATE TABLE tradeline_record (file TEXT NOT NULL, place INTEGER NOT NULL,"
           " case_id TEXT NOT NULL, hash BLOB NOT NULL, leaf INTEGER NOT NULL, sealed BLOB,"
           " PRIMARY KEY (file, place));"
           "CREATE INDEX tradeline_record_case ON tradeline_record (case_id);"
           "CREATE TABLE tradeline_term (term TEXT NOT NULL, case_id TEXT NOT NULL,"
           " furnisher TEXT NOT NULL, PRIMARY KEY (term, case_id, furnisher));"
           "CREATE INDEX tradeline_term_case ON tradeline_term (case_id);"
           "CREATE TABLE tradeline_seed (cycle INTEGER PRIMARY KEY, seed TEXT NOT NULL);"),
     TABLES(NO_DEBTOR("tradeline_file"),
            {"tradeline_record",
             .erase = "UPDATE tradeline_record SET sealed = NULL WHERE case_id = ?",
             .told = TL_TOLD("credit report", "'tradeline/' || case_id", "0",
                             "tradeline_record WHERE case_id = ? AND sealed IS NOT NULL")},
            DELETED("tradeline_term"), NO_DEBTOR("tradeline_seed"))},
    /* `refresh` is the number of the refresh that wrote the row.  prediction_refresh has one row:
     * the last number assigned, and the day of the last refresh that ended. */
    {"predictions",
     STEPS(
         "CREATE TABLE prediction (case_id TEXT PRIMARY KEY, customer TEXT NOT NULL, made_on "
         "INTEGER NOT"
         " NULL, model BLOB NOT NULL, currency INTEGER NOT NULL, owed_minor INTEGER NOT NULL, risk"
         " INTEGER NOT NULL, unpaid INTEGER NOT NULL, expected_on INTEGER NOT NULL, earliest_on "
         "INTEGER"
         " NOT NULL, latest_on INTEGER NOT NULL, reason1 TEXT NOT NULL, reason2 TEXT NOT NULL, "
         "reason3"
         " TEXT NOT NULL, refresh INTEGER NOT NULL);"
         "CREATE INDEX prediction_of_customer ON prediction (customer, case_id);"
         "CREATE INDEX prediction_by_refresh ON prediction (refresh);"
         "CREATE TABLE pay_habit (customer TEXT PRIMARY KEY, case_id TEXT NOT NULL, open INTEGER "
         "NOT"
         " NULL, paid INTEGER NOT NULL, on_time INTEGER NOT NULL, estimated INTEGER NOT NULL, usual"
         " INTEGER NOT NULL, earliest INTEGER NOT NULL, last_paid_on INTEGER NOT NULL, worse_on "
         "INTEGER,"
         " earlier INTEGER NOT NULL, recent INTEGER NOT NULL, risk INTEGER NOT NULL, latest "
         "INTEGER NOT"
         " NULL, counted INTEGER NOT NULL, refresh INTEGER NOT NULL);"
         "CREATE INDEX pay_habit_worse ON pay_habit (worse_on, customer) WHERE worse_on IS NOT "
         "NULL;"
         "CREATE INDEX pay_habit_by_refresh ON pay_habit (refresh);"
         "CREATE TABLE prediction_refresh (id INTEGER PRIMARY KEY, refresh INTEGER NOT NULL, day"
         " INTEGER);"),
     TABLES(DELETED("prediction"), FIGURES("pay_habit"), NO_DEBTOR("prediction_refresh"))},
    /* cash_forecast has a row for each week from 0, and the total as week 13. */
    {"forecasts",
     STEPS(
         "CREATE TABLE learned_model (hash BLOB PRIMARY KEY, place INTEGER NOT NULL, trained_on "
         "INTEGER"
         " NOT NULL, past_revision INTEGER NOT NULL, model TEXT NOT NULL);"
         "CREATE INDEX learned_model_place ON learned_model (place);"
         "CREATE TABLE cash_forecast (made_on INTEGER NOT NULL, currency INTEGER NOT NULL, week "
         "INTEGER"
         " NOT NULL, scaled INTEGER NOT NULL, debts INTEGER NOT NULL, open_minor INTEGER NOT NULL,"
         " expected_minor INTEGER NOT NULL, low_minor INTEGER NOT NULL, high_minor INTEGER NOT "
         "NULL,"
         " received_minor INTEGER, leaf INTEGER NOT NULL, PRIMARY KEY (made_on, currency, week));"
         "CREATE TABLE forecast_inputs (id INTEGER PRIMARY KEY, day INTEGER NOT NULL, at_s INTEGER "
         "NOT"
         " NULL, labels INTEGER NOT NULL, past_revision INTEGER NOT NULL, debts INTEGER NOT NULL, "
         "past"
         " INTEGER NOT NULL, estimated INTEGER NOT NULL, excluded_debts INTEGER NOT NULL);"),
     TABLES(NO_DEBTOR("learned_model"), NO_DEBTOR("cash_forecast"), NO_DEBTOR("forecast_inputs"))},
    {"experiments",
     STEPS("CREATE TABLE experiment (id INTEGER PRIMARY KEY, state INTEGER NOT NULL, body TEXT NOT "
           "NULL);"
           "CREATE TABLE experiment_debt (experiment INTEGER NOT NULL, case_id TEXT NOT NULL, "
           "customer"
           " TEXT NOT NULL, subject TEXT NOT NULL, arm INTEGER NOT NULL, currency INTEGER NOT NULL,"
           " owed_minor INTEGER NOT NULL, PRIMARY KEY (experiment, case_id));"
           "CREATE INDEX experiment_debt_customer ON experiment_debt (experiment, customer);"
           "CREATE INDEX experiment_debt_subject ON experiment_debt (experiment, subject);"),
     TABLES(NO_DEBTOR("experiment"), FIGURES("experiment_debt"))},
    {.name = NULL}};
