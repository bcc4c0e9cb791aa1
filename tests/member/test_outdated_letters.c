/* News takes outdated letters out of their batch.  One ledger has the whole story, so tests/e2e
 * runs it on PostgreSQL too. */
#include "sending.h"

enum { KEPT = 1, PAID, PART, DISPUTED, PROMISED, LATE };

static const struct tl_json *batches(const char *topic)
{
    return where(tally("send status"), "topic", topic);
}

static const char *pulled(const char *batch)
{
    return list(tally("send pull %s", batch), "place number name reason");
}

/* The row that pulled() must have for a customer's letter. */
static const char *letter(int n, const char *reason)
{
    EACH (row, csv_rows(read_file(text(only(files(MEMBER "/letters/*")), ""))))
        if (strcmp(text(row, "number"), format("INV-%d", n)) == 0)
            return format("%zu INV-%d Zebulon Works %d %s", row_at + 1u, n, n, reason);
    fail_at(__FILE__, __LINE__, "the batch has no letter for INV-%d", n);
}

static void news_before_mailing(const char *batch)
{
    const char *wanted =
        format("%s; %s; %s; %s", letter(PAID, "a payment or credit came"),
               letter(PART, "a payment or credit came"), letter(DISPUTED, "a debt is disputed"),
               letter(PROMISED, "there is a promise, plan or settlement"));
    const char *late = letter(LATE, "a debt has a new hold");

    same(pulled(batch), "");
    tally("pay INV-%d %d.00", PAID, 9000 - PAID);
    tally("pay INV-%d 1.00", PART);
    tally("dispute INV-%d --reason goods", DISPUTED);
    tally("promise INV-%d 10.00 2070-06-30", PROMISED);
    pass(0, "--unattended");
    same(list(batches("outdated"), "batch count"), format("%s 4", batch));
    has(tally_prints(0, "send status"), format("tally send pull %s", batch));
    same(pulled(batch), wanted);
    tally("hold INV-%d", LATE);
    tally_prints(6, "send mailed %s", batch);
    has(said(), "outdated: 1", "tally send pull", "--all");
    same(pulled(batch), format("%s; %s", wanted, late));
    has(tally_prints(0, "send mailed %s", batch), "mailed: 1");
}

static void outdated_letters_leave_their_batch(void **state)
{
    const char *again;

    (void)state;
    sending_start(NULL);
    morning(0, 12);
    settings("letters: {folder: letters, format: csv, mailed: confirm}", "nothing");
    for (int n = KEPT; n <= LATE; n++)
        invoice(n, .amount = format("%d.00", 9000 - n), .email = "", .phone = "");
    load();
    pass(0, "");
    news_before_mailing(text(only(batches("letters")), "batch"));
    for (int n = KEPT; n <= LATE; n++)
        same_number(count(where(tally("case history INV-%d", n), "type", "NOTICE")), n == KEPT);
    pass(0, "--unattended");
    same_number(number(only(batches("letters")), "count"), 1);
    again = text(find(tally("send log INV-%d", PART), "state", "printed"), "id");
    has(tally_prints(0, "send show %s", again), "$8,996.00");
    tally("pay INV-%d 2.00", PART);
    has(tally_prints(0, "send mailed %s --all", text(only(batches("letters")), "batch")),
        "mailed: 1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(outdated_letters_leave_their_batch)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
