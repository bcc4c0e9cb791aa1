/* Applies a notice of change to the account in the vault. */
#include "answers.h"
#include "autopay/account.h"

#include "autopay/authorization.h"
#include "base/mem.h"

#include "tl/file.h"

/* Where Nacha's corrected data has each part, counted from 1; 0: it has none. */
static const struct layout {
    const char *code;
    size_t routing;
    size_t account;
    size_t transaction;
} layouts[] = {{"C01", 0, 1, 0}, {"C02", 1, 0, 0},  {"C03", 1, 13, 0},
               {"C05", 0, 0, 1}, {"C06", 0, 1, 21}, {"C07", 1, 10, 27}};

static void take_part(char *out, size_t cap, const char *data, size_t from, size_t len)
{
    const size_t all = strlen(data);
    const size_t rest = all >= from ? all - from + 1u : 0;

    if (from != 0 &&
        !tl_scheme_number(out, cap, tl_bytes(data + all - rest, rest < len ? rest : len)))
        out[0] = '\0';
}

static bool correct(struct tl_debit_account *account, const struct tl_bank_line *line)
{
    char transaction[4] = "";

    for (const struct layout *l = layouts; l < layouts + TL_COUNT(layouts); l++) {
        if (strcmp(l->code, line->code) != 0)
            continue;
        take_part(account->routing, sizeof account->routing, line->corrected, l->routing, 9);
        take_part(account->number, sizeof account->number, line->corrected, l->account, 17);
        take_part(transaction, sizeof transaction, line->corrected, l->transaction, 2);
        if (l->transaction != 0)
            TL_COPY(account->kind, transaction[0] == '2'   ? "CHECKING"
                                   : transaction[0] == '3' ? "SAVINGS"
                                                           : "?");
        return tl_debit_account_fault(account, TL_SCHEME_ACH) == NULL;
    }
    return false;
}

static struct tl_debit_answer change(struct tl_debit_answers *a, const struct tl_case *c,
                                     const struct tl_bank_line *line)
{
    struct tl_debit_session *d = &a->d;
    struct tl_debit_account account;
    bool done;

    d->status = tl_debit_account_read(&account, d->ws->client, c, d->why);
    done = d->status == TL_OK && account.number[0] != '\0' && correct(&account, line);
    if (done && !a->dry_run)
        d->status = tl_debit_account_write(d->ws, &c->id, &account, d->why);
    tl_wipe(&account, sizeof account);
    return done ? TL_TAKEN("the notice of change corrects the account in the vault")
                : TL_DOUBT("the notice of change cannot be applied to the account in the vault");
}

struct tl_debit_answer tl_answer_change(struct tl_debit_answers *a, const struct tl_bank_line *line)
{
    struct tl_debit_answer answer =
        TL_DOUBT("the notice of change is about an earlier authorization");
    struct tl_debits parts;
    struct tl_debit debit;

    if (!tl_answer_debit(&debit, a, line))
        return TL_NO_ANSWER;
    tl_answer_proves(a, &debit);
    parts = tl_debits_where(&a->d, "id = ?", TL_VALUES(debit.id));
    for (size_t i = 0; i < parts.count && tl_debiting_ok(&a->d); i++) {
        const struct tl_debit *part = &parts.item[i];
        struct tl_debit_case debt;

        if (tl_debit_case_load(&debt, &a->d, &part->case_id) &&
            tl_authorization_of(a->d.book, &part->case_id).leaf == part->authority)
            answer = change(a, &debt.c, line);
        tl_debit_case_free(&debt);
    }
    tl_mem_free(parts.item);
    return answer;
}
