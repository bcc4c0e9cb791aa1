# contracts: what follows from entries and time.  The law and the money.
tl_room(tl_contracts PURE
    SOURCES
            # exact arithmetic; knows no case
            money/allocate.c money/big.c money/commission.c money/daycount.c money/interest.c
            money/plan.c money/remittance.c money/settlement_amount.c money/sum128.c
            # a case as it is recorded
            case/aside.c case/guest_state.c case/case.c case/dealings.c case/facets.c case/index.c case/keys.c case/listing.c case/mandate_state.c case/parties.c case/person_state.c
            case/loss.c case/product.c case/trail.c case/tradeline.c case/vault_state.c case/words.c
            case/authority.c case/documents_state.c case/plan_parts.c case/policy_choice.c case/started.c case/statement_line.c
            case/experiment_state.c case/debt_facts.c
            # members' rules as data
            policy/deadlines.c policy/explain.c policy/law_rows.c policy/law_table.c policy/policy_check.c policy/policy_wire.c policy/rules.c
            policy/next_deadline.c policy/next_step.c policy/scorecard.c policy/steps.c policy/targeting.c policy/tiers.c policy/waiting.c
            # may this be done, and what is due
            law/case_rules.c law/contact_rules.c law/notice_rules.c law/delinquency.c law/furnish.c law/hours.c law/judge.c
            law/persons.c law/phone.c law/terms.c law/workdays.c law/figures.c law/return_codes.c law/zones.c
            law/mandate_rules.c law/menu.c law/outlook.c
            law/contact_caps.c law/house_rules.c law/procedure.c
            # one block at work: leaves, postings, the case at hand
            run/days.c run/decide.c run/double_entry.c run/enrollment.c run/kpi.c run/law_here.c run/notes.c run/guest_terms.c run/mandate_terms.c run/policy_of.c run/run.c run/versions.c run/work.c
            # one person across debts and members
            person/reports.c person/sources.c
            # what is owed
            balance/accrual.c balance/buckets.c balance/instalments.c balance/interest_book.c balance/paid.c balance/placed.c balance/recovery.c
            balance/credit.c balance/deal_parts.c balance/listed.c balance/losses.c balance/statements.c balance/streak.c
            # stages, holds, deals, custody, endings
            lifecycle/acts.c lifecycle/deals.c lifecycle/endings.c lifecycle/holds.c lifecycle/letters.c
            lifecycle/personal_data.c lifecycle/placement.c lifecycle/promises.c lifecycle/relief.c
            lifecycle/confirmation.c lifecycle/started_payments.c
            lifecycle/returned.c lifecycle/score.c lifecycle/stages.c lifecycle/tradelines.c
            lifecycle/trails.c lifecycle/choices.c lifecycle/lines.c lifecycle/offers.c lifecycle/shifts.c
            lifecycle/deliveries.c
            lifecycle/documents.c lifecycle/known_since.c lifecycle/protections.c
            # what each kind of entry does
            entries/acdv.c entries/agreement.c entries/blocks.c entries/debits.c entries/disputes.c entries/given.c entries/inherit.c
            entries/law_effects.c entries/forwarding.c entries/legal.c entries/payments.c entries/person.c entries/reach.c
            entries/bought.c entries/sale.c entries/spoken.c entries/taken_over.c entries/open_items.c entries/undo.c
            entries/person_effects.c entries/person_ties.c entries/report_answer.c
            entries/overrule.c entries/overrule_protection.c entries/review.c entries/void_note.c
            entries/refunds.c entries/debt_facts.c
            # epochs, keys, adopted policies, remittances
            members/authors.c members/portal_key.c members/daily.c members/governance.c members/guilt.c members/inventory.c
            members/engagements.c members/experiments.c members/guests.c members/law_tables.c members/mandates.c members/motions.c members/policies.c members/remittances.c
            # time, dispatch, the executor
            engine/apply.c engine/restatement.c engine/day.c engine/removed_holders.c engine/executor.c engine/late_facts.c engine/held.c
            engine/permit.c engine/policy_move.c engine/relay.c engine/tasks.c engine/timers.c engine/work_bound.c
            engine/sold_answers.c engine/trial.c engine/unconfirmed.c
            engine/late_review.c engine/correction.c engine/correction_deals.c engine/correction_stage.c
            engine/authorize.c engine/earnings.c engine/recalculation.c engine/rerun.c engine/timeline.c
            # evidence for outsiders
            proof/books_audit.c proof/case_receipt.c proof/inclusion.c
            # bureau files
            metro2/check.c metro2/check_base.c metro2/codes.c metro2/cycle.c metro2/debtors.c metro2/finding.c
            metro2/from_case.c metro2/layout.c metro2/packed.c metro2/read.c metro2/write.c
    HEADERS include/tl/case.h include/tl/policy.h include/tl/books.h include/tl/contract.h include/tl/vault.h
            include/tl/listing.h include/tl/timeline.h include/tl/interest.h include/tl/allocation.h include/tl/arrangement.h
            include/tl/commission.h include/tl/reg_f.h include/tl/return_codes.h include/tl/fcra.h
            include/tl/trail.h include/tl/scorecard.h include/tl/inclusion.h include/tl/case_receipt.h include/tl/facets.h include/tl/law.h include/tl/law_table.h include/tl/law_rules.def
            include/tl/case_features.h include/tl/days.h include/tl/deadlines.h include/tl/debt_facts.h include/tl/aside.h include/tl/menu.h include/tl/outlook.h include/tl/product.h include/tl/tradeline.h
            include/tl/authority.h include/tl/authority.def include/tl/engagement.h include/tl/guest.h
            include/tl/next_step.h include/tl/tiers.h include/tl/person.h include/tl/zones.def include/tl/zones.h
            include/tl/metro2.h include/tl/metro2_fields.def include/tl/metro2_rules.def
            include/tl/delivery.h
            include/tl/documents.h include/tl/policy_choice.h include/tl/statement_line.h include/tl/experiment.h include/tl/trial.h
    LINK tl_ledger)
# Its own files name each other's headers by folder: "run/run.h".
target_include_directories(tl_contracts PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
