/* The migrations of a member's records, in the order in which they run (ADR 172).
 *
 * Each one takes rows from the shape that an earlier release stored to today's, so no other code
 * needs to know the old shape.  They are the steps of the last part, and so tl_tables_upgrade runs
 * each of them once, after all tables are made and in the same transaction.
 *
 * Add a migration at the end, and never change a released one.  For that reason they spell out
 * stored values, and use no name from the rest of the code.
 *
 * A few released steps of other parts fill a new table from older ones.  They stay with their
 * tables, because records that have run them must not run them again. */
#include "private.h"

/* clang-format off */
#define BANK_REASON_CODE "CASE reason" \
    " WHEN 'amount, and your list has taken it off' THEN '#by_amount'" \
    " WHEN 'it is the return of a debit' THEN '#debit_return'" \
    " WHEN 'its advice divides it into payments' THEN '#divided'" \
    " WHEN 'this payment on the ledger; posts nothing' THEN '#is_earlier'" \
    " WHEN 'the ledger has a payment of this amount already' THEN '#known_by_amount'" \
    " WHEN 'the ledger has this refund already' THEN '#known_refund'" \
    " WHEN 'this refund on the ledger; posts nothing' THEN '#may_be_known'" \
    " WHEN 'refunds this credit' THEN '#may_be_new'" \
    " WHEN 'refunds this credit, which a list has dropped already' THEN '#may_be_taken'" \
    " WHEN 'your list may already show this payment' THEN '#maybe_listed'" \
    " WHEN 'no customer''s money' THEN '#no_customers'" \
    " WHEN 'named, but has no such payment' THEN '#no_payment'" \
    " WHEN 'a person''s choice; no list had shown it' THEN '#not_listed'" \
    " WHEN 'your lists do not show this payment on that invoice' THEN '#not_shown'" \
    " WHEN 'an agency''s remittance of payments that the ledger has' THEN '#remitted'" \
    " WHEN 'no receipt has its amount any more' THEN '#returns_none'" \
    " WHEN 'it returns a payment from before your first list' THEN '#returns_old'" \
    " WHEN 'the wire is not what is owed, and a bank may have kept a fee' THEN '#short_wire'" \
    " WHEN 'the processor''s transfer to your bank' THEN '#transfer'" \
    " WHEN 'a later file says that it was refunded' THEN '#was_refunded'" \
    " WHEN 'it was returned' THEN '#was_returned'" \
    " ELSE reason END"

#define DETAIL_CODE(words, code) \
    "UPDATE message SET detail = '" code "' || substr(detail, length('" words "') + 1)" \
    " WHERE substr(detail, 1, length('" words "')) = '" words "';"

static const char *const migrations[] = {
    /* Up to 0.4.0, a restore had no checklist, and starting to send ended it.  Such a restore gets
     * its three steps signed, so that it holds nothing again. */
    "INSERT INTO restore_step SELECT s.number, steps.code, 0, '' FROM sender s,"
    " (SELECT 'messages' AS code UNION SELECT 'money' UNION SELECT 'reports') AS steps"
    " WHERE s.name = 'restores_known' AND s.number = (SELECT count(*) FROM given_restore)"
    " AND s.number > 0 AND NOT EXISTS (SELECT 1 FROM restore_step r WHERE r.restore = s.number"
    " AND r.step IN ('begun', steps.code));",

    /* Up to 0.4.0, a portal link did not note the address that it went to.  It gets that of its
     * message.  For a letter (way 0), the journal had the address only together with the name. */
    "UPDATE debtor_link SET way = (SELECT m.way FROM message m WHERE m.id = debtor_link.message),"
    " address = (SELECT CASE WHEN m.way = 0 THEN m.person ELSE m.address END FROM message m"
    " WHERE m.id = debtor_link.message)"
    " WHERE recipient = '' AND message IN (SELECT id FROM message);",

    /* A change of the sender's form (setting 0) once had no subject.  The seal of one that still
     * waits (state 0) covers the subject, so that change fails (state 2) and says why. */
    "UPDATE setting_change SET state = 2, sealed = NULL,"
    " outcome = 'it was still waiting at the upgrade; enter it again'"
    " WHERE setting = 0 AND subject = '' AND state = 0;"
    "UPDATE setting_change SET subject = 'sender' WHERE setting = 0 AND subject = '';",

    /* Up to 0.5.0, the bank register knew what became of an entry by an English sentence. */
    "UPDATE bank_entry SET reason = " BANK_REASON_CODE " WHERE reason <> '';",
    "UPDATE bank_share SET reason = " BANK_REASON_CODE " WHERE reason <> '';",

    /* The journal of messages did the same.  Words that nothing looks for can stay. */
    DETAIL_CODE("the ledger: ", "[flagged]")
    DETAIL_CODE("a debt left your member before this result came, so the ledger lacks it there",
                "[debt-left]")
    DETAIL_CODE("put off for days, so this channel gave up", "[put-off][given-up]")
    DETAIL_CODE("put off", "[put-off]")
    DETAIL_CODE("outdated: it has waited over 5 days, which shortens its deadline",
                "[outdated][too-old]")
    DETAIL_CODE("outdated: ", "[outdated]")
    DETAIL_CODE("pulled: ", "[pulled]")
    DETAIL_CODE("mailed at ", "[mailed-at]")
    DETAIL_CODE("altered: ", "[altered]"),

    /* So did the differences between the books and the ledger. */
    "UPDATE books_difference SET reason = '[lack]' || substr(reason, length('the books lack') + 1)"
    " WHERE substr(reason, 1, length('the books lack')) = 'the books lack';",

    /* Up to 0.5.0, the sender also noted a name or address that it had only taken from the
     * letterhead.  Such a note would hide the next letterhead. */
    "DELETE FROM wording WHERE name IN ('sender.name', 'sender.address') AND words ="
    " (SELECT l.words FROM wording l WHERE 'sender.' || l.name = wording.name);",

    /* Up to 0.4.0, a step or a draft that waited had only words for its reason.  The next pass
     * rewrites each wait of a step, and until then these words are no fault. */
    "UPDATE message_wait SET stamp = -1, code = CASE reason"
    " WHEN 'it was exported or handed over, and has no result yet' THEN 'gone_out'"
    " WHEN 'it would go out, but sending is not live' THEN 'not_live'"
    " WHEN 'it went to the test address' THEN 'to_tester'"
    " WHEN 'a call, which your staff make; later reminders can wait until it is recorded'"
    " THEN 'staff_call' ELSE '' END WHERE code = '';"
    "UPDATE draft SET code = CASE waits"
    " WHEN 'it waits an hour, in case the payment is corrected' THEN 'thanks_paused'"
    " WHEN 'it waits for approval in the outbox' THEN 'unapproved'"
    " WHEN 'your words may be out of date, so it waits in the outbox' THEN 'words_old'"
    " ELSE '' END WHERE code = '';",

    /* Up to 0.5.0, a list held a debt whose decrease it took for an agency's collection.  No list
     * is read so any more, and none would end such a hold. */
    "DELETE FROM gate_hold WHERE cause = 'position_question' AND subject LIKE 'agency %';",

    NULL};
/* clang-format on */

const struct tl_records_part tl_migration_parts[] = {{TL_MIGRATIONS_PART, migrations, NULL},
                                                     {.name = NULL}};
