-- The figures of a book, each defined once, under the name that people ask for.
-- docs/reference/reports.md says what they count.  SQLite and PostgreSQL both take this text: sums are cast,
-- as PostgreSQL's are longer than 64 bits, and division of whole numbers cuts towards zero.

-- The days that are counted, the first and the last: all, unless a report asks for others.
CREATE VIEW asked AS SELECT '0001-01-01' AS since, '9999-12-31' AS until;

CREATE VIEW ageing AS
SELECT currency,
       CASE WHEN days_past_due < 1 THEN 'current'
            WHEN days_past_due < 30 THEN '1-29'
            WHEN days_past_due < 60 THEN '30-59'
            WHEN days_past_due < 90 THEN '60-89'
            WHEN days_past_due < 120 THEN '90-119'
            WHEN days_past_due < 150 THEN '120-149'
            WHEN days_past_due < 180 THEN '150-179'
            ELSE '180+' END AS band,
       count(*) AS cases,
       CAST(sum(owed_minor) AS BIGINT) AS owed_minor,
       CAST(sum(principal_minor) AS BIGINT) AS principal_minor,
       CAST(sum(charged_off) AS BIGINT) AS charged_off,
       CAST(sum(charged_off * owed_minor) AS BIGINT) AS charged_off_minor
  FROM case_now
 WHERE party <> 0 AND ended = 0 AND owed_minor > 0
 GROUP BY currency, band
 ORDER BY currency, min(days_past_due);

-- What came in, by the month it was paid in and by who had the case.  Of an account that went back
-- to a hosted client, this view and the others count all that was recorded before it went back.
CREATE VIEW recoveries AS
SELECT substr(p.paid_on, 1, 7) AS month,
       coalesce(p.agency, c.owner) AS collected_by,
       c.currency,
       CAST(sum(CASE WHEN p.amount_minor < 0 THEN -1 ELSE 1 END) AS BIGINT) AS payments,
       CAST(sum(p.amount_minor) AS BIGINT) AS amount_minor
  FROM payment p JOIN case_now c ON c.case_id = p.case_id
 WHERE p.amount_minor <> 0
   AND (c.unplaced = 0 OR p.agency IS NOT NULL OR p.received_by <> c.owner
        OR p.leaf <= (SELECT max(h.ended_leaf) FROM placement h
                       WHERE h.case_id = c.case_id AND h.agency = (SELECT member FROM progress)))
 GROUP BY substr(p.paid_on, 1, 7), coalesce(p.agency, c.owner), c.currency
 ORDER BY month, collected_by, currency;

-- The same money by who received it.  Refunds and what the owner's lists left unexplained stand
-- beside it.  Credit memos are no decrease, nor is the list that brought an invoice.  Credit that
-- leaves a list was applied, as far as that customer's invoices fall on the same list.
-- A list brings an invoice in two entries that follow each other.  A block may end between them,
-- and the past that a case brings along has no heights.
-- When connected books move or reverse a payment, the earlier reading that had it no longer adds
-- up.  That counts on the day of the reversal, where the next reading cancels it.
CREATE VIEW collected AS
SELECT substr(m.date, 1, 7) AS month,
       coalesce(m.member, '(before you)') AS received_by,
       c.currency,
       CAST(sum(m.payments) AS BIGINT) AS payments,
       CAST(sum(m.collected) AS BIGINT) AS collected_minor,
       CAST(sum(m.reversed) AS BIGINT) AS reversed_minor,
       CAST(sum(m.refunded) AS BIGINT) AS refunded_minor,
       CAST(sum(CASE WHEN m.unexplained < 0 THEN -m.unexplained ELSE 0 END) AS BIGINT)
           AS unexplained_decrease_minor,
       CAST(sum(CASE WHEN m.unexplained > 0 THEN m.unexplained ELSE 0 END) AS BIGINT)
           AS unexplained_increase_minor
  FROM (SELECT case_id, paid_on AS date, received_by AS member,
               CASE WHEN amount_minor < 0 THEN -1 ELSE 1 END AS payments,
               amount_minor AS collected, 0 AS reversed, 0 AS refunded, 0 AS unexplained, agency,
               leaf
          FROM payment WHERE amount_minor <> 0
        UNION ALL
        SELECT p.case_id, p.paid_on, p.received_by, 0, 0, r.amount_minor, 0, 0, p.agency, p.leaf
          FROM posting r JOIN payment p ON p.leaf = r.leaf
         WHERE r.kind = 'returned_payment' AND p.amount_minor <> 0
        UNION ALL
        SELECT r.case_id, r.date, l.author, 0, 0, 0, r.amount_minor, 0, NULL, r.leaf
          FROM posting r JOIN leaf l ON l.leaf = r.leaf
         WHERE r.kind = 'refund' AND r.amount_minor <> 0
        UNION ALL
        SELECT min(u.case_id), u.date, u.owner, 0, 0, 0, 0,
               sum(CASE WHEN net > 0 THEN net ELSE net - brought END), NULL, NULL
          FROM (SELECT r.case_id, r.date, o.owner, o.currency, sum(r.amount_minor) AS net,
                       max(CASE WHEN o.charged_minor <> 0 THEN 1 ELSE 0 END) AS debt,
                       sum(CASE WHEN r.amount_minor < 0 AND EXISTS (
                                     SELECT 1 FROM leaf g JOIN leaf l ON l.leaf = r.leaf
                                      WHERE g.case_id = r.case_id AND g.type = 'AGREEMENT'
                                        AND g.void = 0
                                        AND (l.height = g.height
                                             OR (g.date = r.date AND l.rule = 'engine.listed'
                                                 AND (g.ref LIKE 'list/%' OR g.height IS NULL)
                                                 AND NOT EXISTS (
                                                     SELECT 1 FROM leaf x
                                                      WHERE x.leaf > g.leaf AND x.leaf < l.cause
                                                        AND x.author = g.author
                                                        AND x.ref LIKE 'list/%'))))
                                THEN r.amount_minor ELSE 0 END) AS brought
                  FROM (SELECT p.case_id, p.leaf, p.amount_minor, coalesce((
                                   SELECT max(v.date)
                                     FROM leaf d JOIN leaf e ON e.leaf = d.cause
                                     JOIN payment y ON y.case_id = d.case_id
                                     JOIN leaf a ON a.leaf = y.leaf JOIN leaf v ON v.leaf = a.cause
                                    WHERE d.leaf = p.leaf AND d.rule = 'engine.explained'
                                      AND e.ref LIKE 'books1-%' AND y.payment LIKE 'books1-%'
                                      AND y.amount_minor < 0 AND v.leaf <= e.leaf
                                      AND v.date >= p.date), p.date) AS date
                          FROM posting p WHERE p.kind = 'unexplained') r
                  JOIN case_now o ON o.case_id = r.case_id
                 WHERE o.party <> 0
                 GROUP BY r.case_id, r.date, o.owner, o.currency) u
          LEFT JOIN name n ON n.case_id = u.case_id
         WHERE (debt = 1 AND (net > 0 OR net < brought))
            OR (debt = 0 AND net > 0 AND substr(n.number, 1, 8) <> 'payment-')
         GROUP BY u.date, u.owner, u.currency, coalesce(nullif(n.customer, ''), u.case_id),
                  CASE WHEN net > 0 THEN debt ELSE 0 END
        HAVING max(CASE WHEN net > 0 THEN debt ELSE 0 END) = 1
            OR sum(CASE WHEN net > 0 THEN net ELSE net - brought END) < 0) m
  JOIN case_now c ON c.case_id = m.case_id
 CROSS JOIN asked a
 WHERE m.date BETWEEN a.since AND a.until
   AND (c.unplaced = 0 OR m.agency IS NOT NULL OR m.member <> c.owner
        OR m.leaf <= (SELECT max(h.ended_leaf) FROM placement h
                       WHERE h.case_id = c.case_id AND h.agency = (SELECT member FROM progress)))
 GROUP BY 1, 2, 3
 ORDER BY 1, 2, 3;

-- Of each time a case was with an agency: what was paid of it meanwhile, by days since.  An
-- overpayment is no recovery.
CREATE VIEW placement_recovery AS
SELECT l.leaf, l.case_id, l.agency, l.placed_on, c.currency, l.placed_minor,
       CASE WHEN l.ended_leaf IS NULL THEN 0 ELSE 1 END AS recalled,
       CASE WHEN sum(p.paid_minor) > 0 THEN 1 ELSE 0 END AS paying,
       sum(CASE WHEN p.paid_day - l.placed_day <= 30 THEN p.paid_minor ELSE 0 END) AS within_30_minor,
       sum(CASE WHEN p.paid_day - l.placed_day <= 60 THEN p.paid_minor ELSE 0 END) AS within_60_minor,
       sum(CASE WHEN p.paid_day - l.placed_day <= 90 THEN p.paid_minor ELSE 0 END) AS within_90_minor,
       sum(CASE WHEN p.paid_day - l.placed_day <= 180 THEN p.paid_minor ELSE 0 END) AS within_180_minor,
       coalesce(sum(p.paid_minor), 0) AS collected_minor
  FROM placement l
  JOIN case_now c ON c.case_id = l.case_id
  LEFT JOIN (SELECT placement, paid_day,
                    principal_minor + interest_minor + fee_minor + cost_minor + tax_minor AS paid_minor
               FROM payment) p ON p.placement = l.leaf
 GROUP BY l.leaf, l.case_id, l.agency, l.placed_on, c.currency, l.placed_minor, l.ended_leaf;

CREATE VIEW vintage AS
SELECT substr(placed_on, 1, 7) AS month, agency, currency,
       count(*) AS cases,
       CAST(sum(paying) AS BIGINT) AS paying,
       CAST(sum(recalled) AS BIGINT) AS recalled,
       CAST(sum(placed_minor) AS BIGINT) AS placed_minor,
       CAST(sum(within_30_minor) AS BIGINT) AS within_30_minor,
       CAST(sum(within_60_minor) AS BIGINT) AS within_60_minor,
       CAST(sum(within_90_minor) AS BIGINT) AS within_90_minor,
       CAST(sum(within_180_minor) AS BIGINT) AS within_180_minor,
       CAST(sum(collected_minor) AS BIGINT) AS collected_minor,
       CASE WHEN sum(placed_minor) = 0 THEN 0
            ELSE CAST(sum(collected_minor) AS BIGINT) * 10000 / CAST(sum(placed_minor) AS BIGINT)
       END AS recovery_bp
  FROM placement_recovery CROSS JOIN asked a
 WHERE placed_on BETWEEN a.since AND a.until
 GROUP BY substr(placed_on, 1, 7), agency, currency
 ORDER BY month, agency, currency;

-- Of each payment: how many days after the case's first charge was due, or after the new due date of
-- an invoice that got one.  A reversal counts where its payment did, which is no first payment then.
CREATE VIEW payment_time AS
SELECT p.leaf, p.case_id, p.date, c.debt_class, c.product, c.currency, p.amount_minor,
       p.paid_day - coalesce((SELECT m.due_day FROM due_date m
                               WHERE m.case_id = p.case_id AND m.due_day IS NOT NULL
                               ORDER BY m.leaf DESC LIMIT 1),
                             (SELECT min(d.due_day) FROM charge d
                               WHERE d.case_id = p.case_id AND d.amount_minor > 0)) AS days,
       CASE WHEN p.leaf = (SELECT f.leaf FROM payment f
                            WHERE f.case_id = p.case_id AND f.amount_minor > 0
                              AND f.paid_on BETWEEN a.since AND a.until
                              AND NOT EXISTS (SELECT 1 FROM payment r
                                               WHERE r.case_id = f.case_id AND r.entry = f.entry
                                                 AND r.amount_minor < 0)
                            ORDER BY f.paid_day, f.leaf LIMIT 1)
            THEN 1 ELSE 0 END AS first_payment
  FROM payment p JOIN case_now c ON c.case_id = p.case_id CROSS JOIN asked a
 WHERE p.amount_minor <> 0 AND p.paid_on BETWEEN a.since AND a.until
   AND (c.unplaced = 0 OR p.agency IS NOT NULL OR p.received_by <> c.owner
        OR p.leaf <= (SELECT max(h.ended_leaf) FROM placement h
                       WHERE h.case_id = c.case_id AND h.agency = (SELECT member FROM progress)));

-- Averages in whole days, cut down.
CREATE VIEW collection_time AS
SELECT debt_class, product, currency, payments, collected_minor,
       CASE WHEN collected_minor = 0 THEN 0
            WHEN amount_days % collected_minor <> 0 AND (amount_days < 0) <> (collected_minor < 0)
            THEN amount_days / collected_minor - 1
            ELSE amount_days / collected_minor END AS average_days,
       paying_cases,
       CASE WHEN paying_cases = 0 THEN 0
            WHEN first_days % paying_cases <> 0 AND first_days < 0 THEN first_days / paying_cases - 1
            ELSE first_days / paying_cases END AS first_payment_days
  FROM (SELECT debt_class, product, currency,
               CAST(sum(CASE WHEN amount_minor < 0 THEN -1 ELSE 1 END) AS BIGINT) AS payments,
               CAST(sum(amount_minor) AS BIGINT) AS collected_minor,
               CAST(sum(days * amount_minor) AS BIGINT) AS amount_days,
               CAST(sum(first_payment) AS BIGINT) AS paying_cases,
               CAST(sum(first_payment * days) AS BIGINT) AS first_days
          FROM payment_time
         WHERE days IS NOT NULL
         GROUP BY debt_class, product, currency) t
 ORDER BY debt_class, product, currency;

-- What is open stands in the case; it may be open again, after a payment that came back.
-- The past that a case brings along has neither heights nor authors.
CREATE VIEW promise_now AS
SELECT p.leaf, p.case_id, p.kind,
       coalesce(p.party, (SELECT '(before you)' FROM leaf l
                           WHERE l.leaf = p.leaf AND l.height IS NULL)) AS party,
       p.made_on, p.amount_minor, p.pay_by_on, p.accepted_on, p.ended_on, p.latest,
       CASE WHEN p.kind = 'promise' AND p.latest <> 0 AND c.promise_on IS NOT NULL THEN NULL
            ELSE p.outcome END AS outcome,
       CASE WHEN p.latest = 0 THEN 0
            WHEN p.kind = 'promise' AND c.promise_on IS NOT NULL THEN 1
            WHEN p.kind = 'settlement' AND c.deal IN ('settlement', 'settlement_offered') THEN 1
            WHEN p.kind = 'plan' AND c.deal IN ('plan', 'plan_offered') THEN 1
            ELSE 0 END AS open
  FROM promise p JOIN case_now c ON c.case_id = p.case_id;

-- What was made, accepted and ended on the days asked for, and all that is open.
CREATE VIEW promises AS
SELECT kind, party, made, accepted, kept, broken, open,
       CASE WHEN kept + broken = 0 THEN 0 ELSE kept * 10000 / (kept + broken) END AS kept_bp,
       amount_minor, currency
  FROM (SELECT p.kind, p.party, c.currency,
               count(CASE WHEN p.made_on BETWEEN a.since AND a.until THEN 1 END) AS made,
               count(CASE WHEN p.accepted_on BETWEEN a.since AND a.until THEN 1 END) AS accepted,
               count(CASE WHEN p.outcome = 'kept' AND p.ended_on BETWEEN a.since AND a.until
                          THEN 1 END) AS kept,
               count(CASE WHEN p.outcome = 'broken' AND p.ended_on BETWEEN a.since AND a.until
                          THEN 1 END) AS broken,
               CAST(sum(p.open) AS BIGINT) AS open,
               count(p.outcome) AS ended,
               CAST(sum(CASE WHEN p.made_on BETWEEN a.since AND a.until THEN p.amount_minor
                             ELSE 0 END) AS BIGINT) AS amount_minor
          FROM promise_now p JOIN case_now c ON c.case_id = p.case_id CROSS JOIN asked a
         GROUP BY p.kind, p.party, c.currency) t
 WHERE made + accepted + ended + open > 0
 ORDER BY kind, party, currency;

-- A bureau's dispute has outcomes of its own.  One that was not answered in time is unverified, and
-- may be answered as well.
CREATE VIEW disputes AS
SELECT regime, reason, opened, open, open_7, open_30, open_over_30, oldest_days, answered, rejected,
       upheld_part, upheld_full, withdrawn,
       CASE WHEN answered = 0 THEN 0 ELSE days / answered END AS average_days,
       verified, modified, deleted, deleted_fraud, unverified
  FROM (SELECT d.regime, d.reason,
               count(CASE WHEN d.opened_on BETWEEN a.since AND a.until THEN 1 END) AS opened,
               CAST(sum(d.open) AS BIGINT) AS open,
               count(CASE WHEN d.open <> 0 AND p.closed_day - d.opened_day <= 7 THEN 1 END)
                   AS open_7,
               count(CASE WHEN d.open <> 0 AND p.closed_day - d.opened_day BETWEEN 8 AND 30
                          THEN 1 END) AS open_30,
               count(CASE WHEN d.open <> 0 AND p.closed_day - d.opened_day > 30 THEN 1 END)
                   AS open_over_30,
               coalesce(max(CASE WHEN d.open <> 0 AND p.closed_day > d.opened_day
                                 THEN p.closed_day - d.opened_day END), 0) AS oldest_days,
               count(d.answer) AS answered,
               count(CASE WHEN d.answer = 'rejected' THEN 1 END) AS rejected,
               count(CASE WHEN d.answer = 'upheld_part' THEN 1 END) AS upheld_part,
               count(CASE WHEN d.answer = 'upheld_full' THEN 1 END) AS upheld_full,
               count(CASE WHEN d.answer = 'withdrawn' THEN 1 END) AS withdrawn,
               count(CASE WHEN d.answer = 'verified' THEN 1 END) AS verified,
               count(CASE WHEN d.answer = 'modified' THEN 1 END) AS modified,
               count(CASE WHEN d.answer = 'delete' THEN 1 END) AS deleted,
               count(CASE WHEN d.answer = 'delete_fraud' THEN 1 END) AS deleted_fraud,
               count(CASE WHEN d.unverified_on BETWEEN a.since AND a.until THEN 1 END)
                   AS unverified,
               CAST(sum(CASE WHEN d.answer IS NULL THEN 0 ELSE d.days END) AS BIGINT) AS days
          FROM (SELECT e.regime, e.reason, e.open, e.opened_on, e.opened_day, e.days,
                       u.unverified_on,
                       CASE WHEN e.answered_on BETWEEN b.since AND b.until
                            THEN e.outcome END AS answer
                  FROM dispute e LEFT JOIN bureau_dispute u ON u.leaf = e.leaf
                 CROSS JOIN asked b) d
         CROSS JOIN progress p CROSS JOIN asked a
         GROUP BY d.regime, d.reason) t
 WHERE opened + open + answered > 0
 ORDER BY regime, reason;

CREATE VIEW violations AS
SELECT v.rule, v.party, v.about,
       count(*) AS violations,
       coalesce(max(t.tried), 0) AS contacts,
       CASE WHEN coalesce(max(t.tried), 0) = 0 THEN 0 ELSE count(*) * 10000 / max(t.tried) END
           AS per_10000_contacts,
       min(v.date) AS first_on,
       max(v.date) AS last_on,
       v.why
  FROM violation v
  LEFT JOIN (SELECT author, count(*) AS tried FROM contact WHERE kind = 'attempt' GROUP BY author) t
         ON t.author = v.party
 CROSS JOIN asked a
 WHERE v.date BETWEEN a.since AND a.until
 GROUP BY v.rule, v.why, v.about, v.party
 ORDER BY v.rule, v.why, v.about, v.party;

-- Each leaf that says something of somebody's work.  Entries without effect are only entries.
CREATE VIEW done AS
SELECT leaf, case_id, date, author AS actor, 1 AS entries, 0 AS contacts, 0 AS conversations,
       0 AS inbound, 0 AS promises,
       CASE WHEN void = 0 AND type IN ('PAYMENT', 'PAYMENT_SHARE') THEN 1 ELSE 0 END AS payments,
       0 AS received_minor, 0 AS violations
  FROM leaf
 WHERE kind = 'entry' AND case_id IS NOT NULL -- one without effect may name a case that never was
   AND (void = 0 OR EXISTS (SELECT 1 FROM case_now c WHERE c.case_id = leaf.case_id))
   AND (coalesce(substr(author, 1, 6), '') <> 'guest_'
        OR EXISTS (SELECT 1 FROM placement p WHERE p.case_id = leaf.case_id))
UNION ALL
SELECT leaf, case_id, date, author, 0, CASE kind WHEN 'attempt' THEN 1 ELSE 0 END,
       CASE WHEN outcome = 'conversation' AND person = 'debtor' THEN 1 ELSE 0 END,
       CASE kind WHEN 'inbound' THEN 1 ELSE 0 END, 0, 0, 0, 0
  FROM contact WHERE kind IN ('attempt', 'inbound')
UNION ALL
SELECT leaf, case_id, made_on, party, 0, 0, 0, 0, 1, 0, 0, 0 FROM promise WHERE kind = 'promise'
UNION ALL
SELECT leaf, case_id, paid_on, received_by, 0, 0, 0, 0, 0, 0, amount_minor, 0
  FROM payment WHERE amount_minor <> 0
   AND (agency IS NOT NULL OR coalesce(substr(received_by, 1, 6), '') <> 'guest_'
        OR EXISTS (SELECT 1 FROM case_now c WHERE c.case_id = payment.case_id AND c.unplaced = 0))
UNION ALL
SELECT leaf, case_id, date, party, 0, 0, 0, 0, 0, 0, 0, 1 FROM violation WHERE case_id IS NOT NULL
UNION ALL
SELECT leaf, case_id, placed_on, NULL, 0, 0, 0, 0, 0, 0, 0, 0 FROM placement;

-- Most books have one currency, and know it of every case: then none is looked up for it.
CREATE VIEW productivity AS
SELECT d.actor,
       coalesce(o.currency, (SELECT c.currency FROM case_now c WHERE c.case_id = d.case_id))
           AS currency,
       CAST(sum(d.entries) AS BIGINT) AS entries,
       CAST(sum(d.contacts) AS BIGINT) AS contacts,
       CAST(sum(d.conversations) AS BIGINT) AS conversations,
       CAST(sum(d.inbound) AS BIGINT) AS inbound,
       CAST(sum(d.promises) AS BIGINT) AS promises,
       CAST(sum(d.payments) AS BIGINT) AS payments,
       CAST(sum(d.received_minor) AS BIGINT) AS received_minor,
       CAST(sum(d.violations) AS BIGINT) AS violations
  FROM done d CROSS JOIN asked a
 CROSS JOIN (SELECT CASE WHEN min(currency) = max(currency) AND count(currency) = count(*)
                          THEN min(currency) END AS currency
               FROM case_now) o
 WHERE d.actor IS NOT NULL AND d.date BETWEEN a.since AND a.until
 GROUP BY 1, 2
 ORDER BY 1, 2;

-- By who had the case then, whoever did it.
CREATE VIEW productivity_by_agency AS
SELECT p.agency, c.currency,
       CAST(sum(d.entries) AS BIGINT) AS entries,
       CAST(sum(d.contacts) AS BIGINT) AS contacts,
       CAST(sum(d.conversations) AS BIGINT) AS conversations,
       CAST(sum(d.inbound) AS BIGINT) AS inbound,
       CAST(sum(d.promises) AS BIGINT) AS promises,
       CAST(sum(d.payments) AS BIGINT) AS payments,
       CAST(sum(d.received_minor) AS BIGINT) AS received_minor,
       CAST(sum(d.violations) AS BIGINT) AS violations
  FROM placement p
  JOIN case_now c ON c.case_id = p.case_id
  JOIN done d ON d.case_id = p.case_id
 CROSS JOIN asked a
 WHERE d.date BETWEEN a.since AND a.until
   AND CASE WHEN d.received_minor <> 0
            THEN p.leaf = (SELECT m.placement FROM payment m WHERE m.leaf = d.leaf)
            ELSE d.leaf >= p.leaf AND (p.ended_leaf IS NULL OR d.leaf <= p.ended_leaf) END
 GROUP BY p.agency, c.currency
 ORDER BY p.agency, c.currency;

-- What falls due, also what a case's record says fell due and did not happen.
CREATE VIEW timers AS
SELECT t.due_on, t.due_day - p.closed_day AS in_days, t.case_id, t.what, t.citation
  FROM timer t
  JOIN case_now c ON c.case_id = t.case_id
 CROSS JOIN progress p
 WHERE c.party <> 0
 ORDER BY t.due_on, t.case_id, t.what;

CREATE VIEW held AS
SELECT h.since, h.case_id, h.place, h.what, h.law, h.why, h.tried,
       CASE WHEN h.waits <> 0 THEN 'waits' WHEN h.waits = 0 THEN 'not due while ' || c.stage END AS state
  FROM held_back h
  JOIN case_now c ON c.case_id = h.case_id
 WHERE c.party <> 0
 ORDER BY h.case_id, h.since, h.what;

-- A strategy is a policy's version; a segment, the band of its score.  What was paid before a
-- take-over counts as neither charged nor paid.  A case that only holds credit is no debt, but
-- money received on it counts.
CREATE VIEW productivity_by_segment AS
SELECT strategy, currency, segment,
       count(debt) AS cases,
       CAST(sum(charged_minor) AS BIGINT) AS charged_minor,
       CAST(sum(paid_minor) AS BIGINT) AS paid_minor,
       CASE WHEN sum(charged_minor) = 0 THEN 0
            ELSE CAST(sum(paid_minor) AS BIGINT) * 10000 / CAST(sum(charged_minor) AS BIGINT)
       END AS liquidation_bp,
       CAST(sum(owed_minor) AS BIGINT) AS owed_minor,
       count(CASE WHEN stage = 'paid' THEN debt END) AS paid_cases,
       count(CASE WHEN stage = 'settled' THEN 1 END) AS settled,
       CAST(sum(charged_off) AS BIGINT) AS charged_off,
       count(CASE WHEN disputes > 0 THEN debt END) AS disputed,
       coalesce(count(CASE WHEN disputes > 0 THEN debt END) * 10000 / nullif(count(debt), 0), 0)
           AS disputed_bp,
       CAST(sum(violations) AS BIGINT) AS violations
  FROM (SELECT c.strategy, c.currency, c.segment, c.stage, c.owed_minor, c.charged_off, c.disputes,
               c.violations, c.charged_minor - coalesce(e.earlier, 0) AS charged_minor,
               c.paid_minor - coalesce(e.earlier, 0) AS paid_minor,
               CASE WHEN c.charged_minor <> 0 OR c.stage <> 'paid' THEN 1 END AS debt
          FROM case_now c CROSS JOIN asked a
          LEFT JOIN (SELECT case_id, sum(earlier_minor) AS earlier FROM payment
                      WHERE earlier_minor <> 0 GROUP BY case_id) e ON e.case_id = c.case_id
         WHERE c.party <> 0 AND c.undone = 0 AND c.opened_on BETWEEN a.since AND a.until) t
 GROUP BY strategy, currency, segment
HAVING count(debt) > 0 OR sum(paid_minor) <> 0
 ORDER BY strategy, currency, segment;

CREATE VIEW productivity_by_strategy AS
SELECT strategy, currency,
       CAST(sum(cases) AS BIGINT) AS cases,
       CAST(sum(charged_minor) AS BIGINT) AS charged_minor,
       CAST(sum(paid_minor) AS BIGINT) AS paid_minor,
       CASE WHEN sum(charged_minor) = 0 THEN 0
            ELSE CAST(sum(paid_minor) AS BIGINT) * 10000 / CAST(sum(charged_minor) AS BIGINT)
       END AS liquidation_bp,
       CAST(sum(owed_minor) AS BIGINT) AS owed_minor,
       CAST(sum(paid_cases) AS BIGINT) AS paid_cases,
       CAST(sum(settled) AS BIGINT) AS settled,
       CAST(sum(charged_off) AS BIGINT) AS charged_off,
       CAST(sum(disputed) AS BIGINT) AS disputed,
       coalesce(CAST(sum(disputed) AS BIGINT) * 10000 / nullif(CAST(sum(cases) AS BIGINT), 0), 0)
           AS disputed_bp,
       CAST(sum(violations) AS BIGINT) AS violations
  FROM productivity_by_segment
 GROUP BY strategy, currency
 ORDER BY strategy, currency;

-- The member's cases as people ask for them: by their own numbers, where an import said them.
CREATE VIEW cases AS
SELECT coalesce(n.number, c.case_id) AS number, n.customer, c.case_id, c.stage, c.owner, c.holder,
       c.debt_class, c.product, c.jurisdiction, c.currency, c.opened_on, c.due_on, c.days_past_due,
       c.owed_minor, c.paid_minor, c.charged_off, c.ended, c.credit_minor,
       c.owed_minor - c.credit_minor AS net_minor, c.unexplained_minor
  FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id
 WHERE c.party <> 0 AND coalesce(c.undone, 0) = 0;

CREATE VIEW trial_balance AS
SELECT currency, account, member, debit_minor, credit_minor
  FROM (SELECT place, 0 AS sums, currency, account, member, debit_minor, credit_minor
          FROM account
        UNION ALL
        SELECT max(place), 1, currency,
               CASE WHEN sum(debit_minor) = sum(credit_minor) THEN 'sum, in balance'
                    ELSE 'SUM, NOT IN BALANCE' END,
               '', CAST(sum(debit_minor) AS BIGINT), CAST(sum(credit_minor) AS BIGINT)
          FROM account
         GROUP BY currency) t
 ORDER BY place, sums;
