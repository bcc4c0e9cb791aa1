/* Table upgrade_finding: what an earlier release left half done, for Today to list once (ADR 193).
 *
 * Only an upgrade fills it.  A database that is built anew has no rows. */
#include "upgrade_finding.h"

#include "base/today.h"

#define FINDING(KIND, CASE)                                                                        \
    "INSERT INTO upgrade_finding (kind, case_id, day, leaf) SELECT DISTINCT '" KIND "', " CASE     \
    ", CAST(? AS BIGINT), (SELECT next FROM progress)"
#define IS_LATEST_PLAN(s)                                                                          \
    "NOT EXISTS (SELECT 1 FROM agreement_share later WHERE later.case_id = " s ".case_id AND"      \
    " later.leaf > " s ".leaf AND later.agreement LIKE 'plan%')"

void tl_upgrade_findings_make(struct tl_casebook *book)
{
    static const char *const findings[] = {
        FINDING(TL_UPGRADE_DAY, "''"),
        /* The customer's page used to pause only the invoice, if the customer had just that one. */
        FINDING(TL_UPGRADE_PAUSED, "l.case_id") " FROM leaf l JOIN name n ON n.case_id = l.case_id "
                                                "JOIN case_now c ON c.case_id = l.case_id"
                                                " WHERE l.type = 'HOLD_SET' AND l.void = 0 AND "
                                                "c.party <> 0 AND c.ended = 0 AND n.customer"
                                                " <> '' AND c.owner = (SELECT member FROM "
                                                "progress) AND NOT EXISTS (SELECT 1 FROM name o"
                                                " JOIN leaf e ON e.case_id = o.case_id WHERE "
                                                "o.customer = n.customer AND o.case_id <>"
                                                " l.case_id AND e.leaf < l.leaf)",
        /* A share runs on, although another that is still owed was ended, changed or broken. */
        FINDING(TL_UPGRADE_SPLIT,
                "min(s.case_id)") " FROM agreement_share s JOIN case_now c ON c.case_id = "
                                  "s.case_id JOIN name n ON n.case_id ="
                                  " s.case_id WHERE s.agreement LIKE 'plan:%' AND c.party <> 0 AND "
                                  "c.ended = 0 AND c.deal ="
                                  " 'plan' AND n.customer <> '' AND " IS_LATEST_PLAN(
                                      "s") " AND EXISTS (SELECT 1 FROM name o"
                                           " JOIN agreement_share t ON t.case_id = o.case_id JOIN "
                                           "case_now d ON d.case_id = o.case_id"
                                           " WHERE o.customer = n.customer AND t.agreement = "
                                           "s.agreement AND o.case_id <> s.case_id AND"
                                           " d.party <> 0 AND d.ended = 0 AND d.owner = c.owner "
                                           "AND (d.deal <> 'plan' OR NOT " IS_LATEST_PLAN(
                                               "t") ")) GROUP BY n.customer, c.owner, s.agreement"};

    tl_db_script(book->db, tl_table_upgrade_finding.tables);
    for (size_t i = 0; i < TL_COUNT(findings); i++)
        tl_db_put(book->db, findings[i], TL_VALUES(tl_today()));
}

const struct tl_table tl_table_upgrade_finding = {
    /* day: of the upgrade.  leaf: the first one after it. */
    .tables = "CREATE TABLE upgrade_finding (kind TEXT NOT NULL, case_id TEXT NOT NULL, day INTEGER"
              " NOT NULL, leaf INTEGER NOT NULL, PRIMARY KEY (kind, case_id));"};
