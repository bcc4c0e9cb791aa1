/* Every exit code there is.  Which status ends with which code: tl/status.def; a
 * test holds the two and docs/reference/command-line.md together. */
#include "exit_codes.h"

#include "tl/basics.h"

const struct tl_exit_code tl_exit_codes[] = {
    {0, "success"},
    {2, "invalid arguments, or a documented limit would be exceeded"},
    {3, "no such record"},
    {4, "verification failed"},
    {5, "the key lacks the required right"},
    {6, "refused by the contract, or already recorded"},
    {7, "the node's queue is full; try again"},
    {8, "some rows were rejected, flagged as violations, or do not match"},
    {9, "the data was pruned; ask another member, or use an archive"},
    {10, "out of memory"},
    {11, "storage failed or is damaged"},
    {12, "timed out waiting for the node or for a quorum"},
    {13, "a file or device operation failed"},
    {14, "signing would contradict the signer's journal"},
    {20, "alarm: a ledger was rolled back"},
    {21, "alarm: two ledgers contradict each other"},
    {22, "alarm: a recorded decision differs from what the rules give"},
    {23, "alarm: an inclusion commitment was broken"},
};
const size_t tl_exit_code_count = TL_COUNT(tl_exit_codes);

void tl_exit_codes_print(FILE *to)
{
    (void)fputs("\nexit codes\n", to);
    for (size_t i = 0; i < tl_exit_code_count; i++)
        (void)fprintf(to, "  %-4d %s\n", tl_exit_codes[i].code, tl_exit_codes[i].meaning);
}
