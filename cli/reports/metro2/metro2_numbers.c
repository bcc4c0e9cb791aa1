/* Skips tradelines whose account number would reach the wrong account at the bureaus. */
#include "private.h"

#include "base/mem.h"

#include <glib.h>

size_t tl_metro2_dropped(const struct tl_metro2_export *export)
{
    GHashTableIter each;
    void *summary;
    size_t open = 0;

    if (export->before->table == NULL)
        return 0;
    g_hash_table_iter_init(&each, export->before->table);
    while (g_hash_table_iter_next(&each, NULL, &summary))
        open += tl_metro2_is_open(summary);
    return open > export->continued ? open - export->continued : 0;
}

/* Its facts must not make a deletion of it either. */
static void skip(struct tl_metro2_line *line, const char *why)
{
    if (line->left_out == NULL)
        line->left_out = why;
    tl_mem_free(line->case_record);
    line->case_record = NULL;
}

/* ---- one account under two numbers ------------------------------------- */

/* Every account that the previous file has takes its number from the side file. */
static bool side_numbers_all(const struct tl_metro2_export *export)
{
    bool any = false;

    for (size_t i = 0; i < export->lines; i++) {
        const struct tl_metro2_account *account = &export->line[i].account;

        if (account->continues && !account->from_side)
            return false;
        any = any || account->continues;
    }
    return any;
}

/* Under another number a report opens a second tradeline, and a deletion misses the first.  A
 * previous file also lacks an account that it skipped, so that alone proves nothing. */
static void skip_renumbered(struct tl_metro2_export *export)
{
    const bool dropped = tl_metro2_dropped(export) > 0;
    const bool numbered = side_numbers_all(export);

    for (size_t i = 0; i < export->lines; i++) {
        struct tl_metro2_line *line = &export->line[i];
        const struct tl_metro2_account *account = &line->account;

        if (account->recorded && !account->continues &&
            ((dropped && account->in_last_cycle) || (numbered && !account->from_side)))
            skip(line, "it was reported before, but the previous file lacks this account number; "
                       "give the number that the bureaus have in the side file");
    }
}

/* ---- two accounts under one number ------------------------------------- */

struct claim {
    struct tl_metro2_line *line;
};

TL_ORDER(by_number, struct claim,
         memcmp(a->line->account.key, b->line->account.key, TL_METRO2_KEY_BYTES));

/* The number stays with the case that the ledger shows as reported, if there is only one. */
static void skip_rivals(const struct claim *claim, size_t count)
{
    size_t recorded = 0;

    for (size_t i = 0; i < count; i++)
        recorded += claim[i].line->account.recorded;
    for (size_t i = 0; i < count; i++) {
        struct tl_metro2_line *line = claim[i].line;

        if (recorded != 1 || !line->account.recorded)
            skip(line, "the side file gives another case the same account number");
    }
}

static void skip_shared(struct tl_metro2_export *export)
{
    struct claim *claim = tl_mem_new(export->lines + 1u, sizeof *claim);
    size_t count = 0;

    for (size_t i = 0; i < export->lines; i++) {
        struct tl_metro2_line *line = &export->line[i];

        if (line->account.from_side && (line->left_out == NULL || line->account.recorded))
            claim[count++].line = line;
    }
    TL_SORT(claim, count, by_number);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && by_number(&claim[first], &claim[end]) == 0)
            end++;
        if (end - first > 1)
            skip_rivals(&claim[first], end - first);
    }
    tl_mem_free(claim);
}

void tl_metro2_numbers_check(struct tl_metro2_export *export)
{
    skip_renumbered(export);
    skip_shared(export);
}
