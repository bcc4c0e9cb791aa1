/* Settles the lines that answer the member's own debits, before matching sees them. */
#include "private.h"

#include "base/mem.h"
#include "debits/answers.h"

/* A later file may tell which debit a doubtful return takes back. */
static bool is_open(const struct tl_bank_item *item)
{
    const bool retried = item->line.amount_minor < 0 ? item->decided_by[0] == '\0'
                                                     : !item->manual && item->line.amount_minor > 0;

    return item->state == TL_ITEM_WAITING && (!item->stored || retried);
}

static void settle_item(struct tl_debit_answers *a, struct tl_bank_item *item)
{
    struct tl_debit_answer answer;

    a->item = item->id;
    answer = tl_debits_answer(a, &item->line, tl_bank_is_report(item->format) ? NULL : item->id);
    a->item = NULL;
    if (answer.kind == TL_ANSWER_TAKEN) {
        item->candidates = 0;
        tl_item_end(item, TL_ITEM_RECORDED, answer.reason);
    } else if (answer.kind == TL_ANSWER_DOUBT) {
        item->manual = true;
        tl_item_end(item, TL_ITEM_WAITING, answer.reason);
    }
}

/* The register may take a report's line for one it has: the statement's, which lacks the return
 * code. */
static void read_reports(struct tl_debit_answers *a, const struct tl_bank_run *run)
{
    for (size_t i = 0; i < run->inputs; i++) {
        const struct tl_bank_input *in = &run->input[i];

        if (!tl_bank_is_report(tl_bank_format_name(in->file.format)) ||
            (in->held != NULL && !in->accepted))
            continue;
        for (size_t k = 0; k < in->file.lines; k++) {
            const struct tl_bank_line *line = &in->file.line[k];
            struct tl_debit debit;

            if (line->kind == TL_LINE_REJECTED ||
                (line->kind == TL_LINE_RETURN && tl_answer_debit(&debit, a, line)))
                (void)tl_debits_answer(a, line, NULL);
        }
    }
}

/* Reports come first, because a statement may have only the sum of their returns.  Credits come
 * before the returns that take them back, and a return that names nobody gets what is left. */
enum turn { REPORTS, CREDITS, NAMED, NAMELESS, TURNS };

static enum turn turn_of(const struct tl_bank_session *b, const struct tl_bank_item *item,
                         struct tl_clues *clues)
{
    char id[TL_DEBIT_ID];

    if (tl_bank_is_report(item->format))
        return REPORTS;
    if (item->line.amount_minor > 0)
        return CREDITS;
    tl_clues_find(clues, &b->all.debts, &item->line);
    return clues->payers > 0 || clues->strong || tl_answer_id(id, &item->line, "TD") ? NAMED
                                                                                     : NAMELESS;
}

/* The statement's line for it is no item, and no other line may be taken for that one. */
static void note_echoes(struct tl_debit_answers *a, const struct tl_bank_session *b)
{
    for (size_t i = 0; i < b->all.count; i++) {
        const struct tl_bank_item *item = b->all.item[i];
        struct tl_debit debit;

        if (item->echoed && item->line.amount_minor < 0 &&
            tl_answer_debit(&debit, a, &item->line) && debit.state == TL_DEBIT_RETURNED)
            tl_debit_returned_by(a, &debit, &item->line, item->id);
    }
}

struct own_debit_namer {
    const struct tl_bank_debts *debts;
    const struct tl_clues *clues;
};

static enum tl_answer_tie tie(const void *host, const struct tl_id *case_id)
{
    const struct own_debit_namer *n = host;
    const uint32_t debt = tl_bank_debt_find(n->debts, case_id);

    if (debt != TL_NO_DEBT && tl_clues_mention(n->clues, debt))
        return TL_TIE_ITS;
    if (n->clues->strong)
        return TL_TIE_OTHER_INVOICE;
    if (debt != TL_NO_DEBT && tl_clues_name(n->clues, &n->debts->debt[debt]))
        return TL_TIE_ITS;
    return n->clues->named ? TL_TIE_OTHER_CUSTOMER : TL_TIE_NONE;
}

static void settle_items(struct tl_debit_answers *a, const struct tl_bank_session *b)
{
    struct tl_clues *clues = tl_mem_new(1, sizeof *clues);
    enum turn *turns = tl_mem_new(b->all.count + 1u, sizeof *turns);
    const struct own_debit_namer naming = {&b->all.debts, clues};

    a->host = &naming;
    for (size_t i = 0; i < b->all.count; i++)
        turns[i] = is_open(b->all.item[i]) ? turn_of(b, b->all.item[i], clues) : TURNS;
    for (enum turn turn = REPORTS; turn < TURNS; turn++) {
        a->nameless = turn == NAMELESS;
        a->tie = turn == CREDITS || turn == NAMED ? tie : NULL;
        for (size_t i = 0; i < b->all.count; i++) {
            if (turns[i] == turn && a->tie != NULL)
                tl_clues_find(clues, &b->all.debts, &b->all.item[i]->line);
            if (turns[i] == turn)
                settle_item(a, b->all.item[i]);
        }
        if (turn == REPORTS)
            note_echoes(a, b);
    }
    a->host = NULL;
    tl_mem_free(turns);
    tl_mem_free(clues);
}

enum tl_status tl_bank_run_own_debits(struct tl_bank_run *run, struct tl_why *why)
{
    struct tl_bank_session *b = &run->b;
    struct tl_debit_answers a = {.dry_run = b->dry_run};

    for (size_t i = 0; i < b->all.count; i++) {
        struct tl_bank_item *item = b->all.item[i];

        if (is_open(item) &&
            (item->line.kind == TL_LINE_CHANGE || item->line.kind == TL_LINE_REJECTED))
            tl_item_end(item, TL_ITEM_WAITING, "it answers a debit that was not made here");
    }
    if (!tl_debits_in_use(b->records->db))
        return tl_bank_session_status(b, why);
    tl_debiting_join(&a.d, b->ws, b->book, why);
    tl_answering_begin(&a, b->from_on);
    read_reports(&a, run);
    settle_items(&a, b);
    tl_answering_end(&a);
    (void)tl_debiting_ok(&a.d);
    return a.d.status;
}
