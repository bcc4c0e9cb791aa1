/* Gives each entry of a file its identity, and finds those that the register has (ADR 47).
 *
 * An entry is known if its identity is, or if it has a twin: an entry of the same account, day and
 * amount that the file does not have otherwise.  A twin that is not certain waits for a person. */

#include "private.h"
#include "running_balance.h"

#include "base/mem.h"
#include "base/money_text.h"

/* The most entries of one day and amount whose words are compared, each with each. */
#define COMPARED_MOST 40000u
/* With this many amounts in common, a file without an account is of the register's. */
#define COMMON_AMOUNTS 3u

/* An entry of the file, or of the register. */
struct entry {
    const struct tl_bank_line *line; /* its first */
    size_t lines;
    const char *account;
    const char *format;
    struct tl_bank_item *item; /* NULL: of the file */
    struct tl_hash hash;
    uint64_t alike;             /* entries before it in the file that have its hash */
    struct tl_bank_item *known; /* the register's item for it; or NULL */
    bool by_count;
    bool doubtful;
};

struct admission {
    struct tl_bank_session *b;
    struct tl_bank_input *input;
    struct entry *entry; /* the file's come first */
    size_t own;
    size_t count;
    bool same_account;
    struct tl_running_balance balances;
    struct tl_clues *clues; /* of the entry at hand */
};

/* ---- identity ---- */

TL_ORDER(by_hash, struct entry, TL_ASC(hash), TL_COMPARE_PLACES(a->line, b->line));

/* An interim report is a kind of its own, because the statement may renumber its entries. */
static const char *format_of(const struct tl_bank_file *file, const struct tl_bank_line *line)
{
    if (file->of_processor)
        return TL_BANK_PROCESSOR;
    return file->format == TL_BANK_MT940 && !file->statement[line->statement].has_closing
               ? "MT942"
               : tl_bank_format_name(file->format);
}

static void entries_list(struct admission *a)
{
    const struct tl_bank_file *file = &a->input->file;
    const struct tl_bank_items *all = &a->b->all;

    a->entry = tl_mem_new(file->lines + all->count + 1u, sizeof *a->entry);
    for (size_t i = 0; i < file->lines; i++) {
        const struct tl_bank_line *line = &file->line[i];

        if (line->detail > 1 && a->count > 0) {
            a->entry[a->count - 1u].lines++;
            continue;
        }
        a->entry[a->count] = (struct entry){.line = line,
                                            .lines = 1,
                                            .account = file->statement[line->statement].account,
                                            .format = format_of(file, line)};
        tl_bank_line_hash(&a->entry[a->count].hash, a->entry[a->count].account, line);
        a->count++;
    }
    a->own = a->count;
    TL_SORT(a->entry, a->own, by_hash);
    for (size_t i = 1; i < a->own; i++)
        if (tl_hash_eq(&a->entry[i].hash, &a->entry[i - 1u].hash))
            a->entry[i].alike = a->entry[i - 1u].alike + 1u;
}

static void id_of(char out[TL_ITEM_ID + 1u], const struct admission *a, const struct entry *e,
                  size_t line)
{
    tl_bank_line_id(out, &a->b->records->key, &e->hash, e->alike, e->line[line].detail);
}

static struct tl_bank_item *item_of(const struct admission *a, const struct entry *e)
{
    char id[TL_ITEM_ID + 1u];

    id_of(id, a, e, 0);
    return tl_bank_session_item(a->b, id);
}

static bool is_other_check(const struct entry *e)
{
    return e->line->check[0] != '\0' && e->known->line.check[0] != '\0' &&
           strcmp(e->line->check, e->known->line.check) != 0;
}

/* Each format has its own order within a day. */
static enum tl_by_balance by_balance(const struct admission *a, const struct entry *e,
                                     const struct tl_bank_item *known)
{
    return strcmp(e->format, known->format) == 0
               ? tl_running_balance_compare(&a->balances, e->line, &known->line)
               : TL_BALANCE_SILENT;
}

/* The identity leaves out the check number and the running balance.  An entry whose identity
 * another check or payment has takes a free one, past those of the file's like entries, and may
 * then still find its twin. */
static void identify(const struct admission *a, struct entry *alike, size_t count)
{
    uint64_t next = count;

    for (struct entry *e = alike; e < alike + count; e++) {
        bool taken;

        e->known = item_of(a, e);
        taken = e->known != NULL &&
                (is_other_check(e) || by_balance(a, e, e->known) >= TL_BALANCE_UNSURE);
        for (; taken; taken = e->known != NULL) {
            e->alike = next++;
            e->known = item_of(a, e);
        }
        if (e->known != NULL)
            e->known->in_file = true;
    }
}

/* A row that has failed is the first entry of its identity that the file does not have as money. */
static void failed_find(const struct admission *a)
{
    const struct tl_bank_file *file = &a->input->file;

    for (size_t i = 0; i < file->failures; i++) {
        struct entry e = {.line = &file->failed[i]};
        struct tl_bank_item *item;

        tl_bank_line_hash(&e.hash, file->statement[e.line->statement].account, e.line);
        while ((item = item_of(a, &e)) != NULL && item->in_file)
            e.alike++;
        if (item != NULL)
            item->in_file = true;
        a->input->item[file->lines + i] = item;
    }
}

/* Lists the register's entries that the file does not have as they are. */
static void known_list(struct admission *a)
{
    const struct tl_bank_items *all = &a->b->all;

    tl_bank_session_order_ids(a->b);
    for (size_t i = 0; i < all->count; i++)
        all->item[i]->in_file = false;
    for (size_t from = 0, to = 1; from < a->own; from = to++) {
        while (to < a->own && a->entry[to].alike > 0)
            to++;
        identify(a, &a->entry[from], to - from);
    }
    failed_find(a);
    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *item = all->item[i];

        if (!item->in_file && item->line.detail <= 1)
            a->entry[a->count++] = (struct entry){.line = &item->line,
                                                  .account = item->account,
                                                  .format = item->format,
                                                  .item = item};
    }
}

/* ---- twins ---- */

TL_ORDER(by_money, struct entry, TL_ASC(line->booked_on), TL_ASC(line->currency),
         TL_ASC(line->entry_minor));

/* Within a day and amount: the file's new entries, the register's, the file's known ones. */
static int rank_of(const struct entry *e)
{
    return e->item != NULL ? 1 : e->known == NULL ? 0 : 2;
}

TL_ORDER(in_groups, struct entry, by_money(a, b), TL_COMPARE(rank_of(a), rank_of(b)),
         a->item != NULL ? TL_ASC(item->id) : TL_COMPARE_PLACES(a->line, b->line));

struct group {
    struct entry *fresh;
    size_t freshes;
    struct entry *old;
    size_t olds;
    size_t count;
};

static struct group group_at(const struct admission *a, size_t at)
{
    struct group g = {.fresh = &a->entry[at]};

    for (; at + g.count < a->count && by_money(g.fresh, &g.fresh[g.count]) == 0; g.count++) {
        g.freshes += rank_of(&g.fresh[g.count]) == 0;
        g.olds += rank_of(&g.fresh[g.count]) == 1;
    }
    g.old = g.fresh + g.freshes;
    return g;
}

static bool is_unnamed(const struct entry *a, const struct entry *b)
{
    return a->account[0] == '\0' || b->account[0] == '\0';
}

static bool references_differ(const struct entry *a, const struct entry *b)
{
    return a->line->bank_ref[0] != '\0' && b->line->bank_ref[0] != '\0' &&
           strcmp(a->line->bank_ref, b->line->bank_ref) != 0;
}

static bool is_one_kind(const struct entry *a, const struct entry *b)
{
    const bool partial = strcmp(a->format, "camt.053") != 0 && strcmp(b->format, "camt.053") != 0;

    return strcmp(a->format, b->format) == 0 ||
           (partial && strncmp(a->format, b->format, strlen("camt.")) == 0);
}

static bool says_all_of(const struct tl_bank_line *whole, const struct tl_bank_line *part)
{
    struct tl_tokens all;
    struct tl_tokens some;
    bool any = false;

    tl_tokens_read(&all, whole->payer);
    tl_tokens_add(&all, whole->text);
    tl_tokens_add(&all, whole->reference);
    for (size_t i = 0; i < 2; i++) {
        tl_tokens_read(&some, i == 0 ? part->payer : part->text);
        if (some.len > 0 && !tl_tokens_have(&all, &some))
            return false;
        any = any || some.len > 0;
    }
    return any;
}

static bool reads_alike(const struct tl_bank_line *a, const struct tl_bank_line *b)
{
    return says_all_of(a, b) || says_all_of(b, a);
}

/* A later file may give an entry a new reference, but a second payment has one too.  A final BAI2
 * file also changes the words.  A processor's ids never change, and each notification has only what
 * is new. */
static bool may_be_renumbered(const struct entry *a, const struct entry *b)
{
    const bool one_order =
        a->line->our_ref[0] != '\0' && strcmp(a->line->our_ref, b->line->our_ref) == 0;
    const bool notifies = !one_order && strcmp(a->format, b->format) == 0 &&
                          (strcmp(a->format, "camt.054") == 0 || strcmp(a->format, "MT942") == 0);

    if (!references_differ(a, b) || !is_one_kind(a, b) || strcmp(a->format, "OFX") == 0)
        return false;
    if (strcmp(a->format, "BAI2") == 0)
        return true;
    return !notifies && strcmp(a->format, TL_BANK_PROCESSOR) != 0 &&
           !tl_bank_is_report(a->format) && a->line->entry_minor > 0 &&
           reads_alike(a->line, b->line);
}

/* The bank gives two entries of one kind of file different references.  OFX's change at times. */
static bool may_be_one(const struct admission *a, const struct entry *fresh,
                       const struct entry *old)
{
    if (is_one_kind(fresh, old) && references_differ(fresh, old) &&
        strcmp(fresh->format, "OFX") != 0 && !may_be_renumbered(fresh, old))
        return false;
    return (is_unnamed(fresh, old) || tl_bank_account_same(fresh->account, old->account)) &&
           by_balance(a, fresh, old->item) != TL_BALANCE_OTHER;
}

static bool reads_the_same(const struct tl_bank_line *a, const struct tl_bank_line *b)
{
    if (a->bank_ref[0] != '\0' && strcmp(a->bank_ref, b->bank_ref) == 0)
        return true;
    if (a->check[0] != '\0' && b->check[0] != '\0')
        return strcmp(a->check, b->check) == 0;
    return reads_alike(a, b);
}

static void pair(struct entry *fresh, struct entry *old, bool doubtful)
{
    fresh->known = old->item;
    fresh->doubtful = doubtful;
    old->known = old->item;
}

/* Pairs only those of which the running balance says `wanted`. */
static void pair_by_words(const struct admission *a, const struct group *g,
                          enum tl_by_balance wanted)
{
    for (size_t i = 0; i < g->freshes && g->freshes * g->olds <= COMPARED_MOST; i++)
        for (size_t k = 0; k < g->olds && g->fresh[i].known == NULL; k++)
            if (g->old[k].known == NULL && by_balance(a, &g->fresh[i], g->old[k].item) == wanted &&
                may_be_one(a, &g->fresh[i], &g->old[k]) &&
                !may_be_renumbered(&g->fresh[i], &g->old[k]) &&
                reads_the_same(g->fresh[i].line, g->old[k].line))
                pair(&g->fresh[i], &g->old[k], wanted == TL_BALANCE_UNSURE);
}

/* The old entry went to debts of which the new one names none, though it names some. */
static bool points_elsewhere(const struct admission *a, const struct tl_bank_item *old)
{
    const struct tl_bank_debts *d = &a->b->all.debts;

    for (size_t i = 0; i < old->chosen.count; i++) {
        const uint32_t debt = tl_bank_debt_find(d, &old->chosen.share[i].id);

        if (debt == TL_NO_DEBT || tl_clues_mention(a->clues, debt) ||
            (!a->clues->strong && tl_clues_name(a->clues, &d->debt[debt])))
            return false;
    }
    /* A person's choice may differ from what the text says. */
    return old->chosen.count > 0 && old->line.detail == 0 && old->decided_by[0] == '\0' &&
           (a->clues->strong || a->clues->named);
}

/* A report has only some of a day's returns, so counting them proves nothing.  Matching finds the
 * return that comes in both files. */
static bool is_countable(const struct entry *a, const struct entry *b)
{
    return a->line->entry_minor > 0 || tl_bank_is_report(a->format) == tl_bank_is_report(b->format);
}

/* Prefers one that has no twin yet.  Among too many, any one stands for all. */
static struct entry *old_for(const struct admission *a, const struct group *g,
                             const struct entry *fresh, size_t *from)
{
    const bool few = g->freshes * g->olds <= COMPARED_MOST;
    struct entry *taken = NULL;

    if (few)
        tl_clues_find(a->clues, &a->b->all.debts, fresh->line);
    for (size_t k = few ? 0 : *from; k < g->olds; k++) {
        struct entry *old = &g->old[k];

        if ((old->known != NULL && !old->by_count) || !may_be_one(a, fresh, old) ||
            !is_countable(fresh, old) || (few && points_elsewhere(a, old->item)))
            continue;
        *from = k;
        if (old->known == NULL)
            return old;
        taken = old;
    }
    *from = taken != NULL ? *from : g->olds;
    return taken;
}

/* Then twins would have been found by their words. */
static bool use_one_wording(const struct entry *a, const struct entry *b)
{
    return strcmp(a->format, b->format) == 0 ||
           (strncmp(a->format, "MT94", 4) == 0 && strncmp(b->format, "MT94", 4) == 0);
}

/* If more are new than known, nothing tells which of them are the known ones. */
static void pair_by_count(const struct admission *a, const struct group *g)
{
    size_t from = 0;
    bool more = false;

    for (size_t i = 0; i < g->freshes && g->olds > 0; i++) {
        struct entry *fresh = &g->fresh[i];
        struct entry *old = fresh->known == NULL ? old_for(a, g, fresh, &from) : NULL;

        if (old == NULL)
            continue;
        more = more || old->known != NULL;
        pair(fresh, old,
             use_one_wording(fresh, old) || may_be_renumbered(fresh, old) ||
                 (is_unnamed(fresh, old) && !a->same_account));
        fresh->by_count = old->by_count = true;
    }
    for (size_t i = 0; i < g->freshes && more; i++)
        g->fresh[i].doubtful = g->fresh[i].doubtful || g->fresh[i].by_count;
}

static void twins_find(struct admission *a)
{
    size_t common = 0;
    struct group g;

    TL_SORT(a->entry, a->count, in_groups);
    for (size_t at = 0; at < a->count; at += g.count) {
        g = group_at(a, at);
        for (enum tl_by_balance wanted = TL_BALANCE_EQUAL; wanted < TL_BALANCE_OTHER; wanted++)
            pair_by_words(a, &g, wanted);
        /* Many customers may pay one price into two accounts. */
        common += g.freshes == 1 && g.olds == 1 && may_be_one(a, g.fresh, g.old) &&
                  strcmp(g.fresh->format, g.old->format) != 0 &&
                  (g.fresh->known != NULL || g.fresh->line->entry_minor % 100 != 0);
    }
    a->same_account = common >= COMMON_AMOUNTS;
    for (size_t at = 0; at < a->count; at += g.count) {
        g = group_at(a, at);
        pair_by_count(a, &g);
    }
}

/* Whether `whole` has the letters and digits of `part` in their order, with any others between. */
static bool has_in_order(const char *whole, const char *part)
{
    struct tl_tokens all;
    struct tl_tokens some;
    size_t found = 0;

    tl_tokens_read(&all, whole);
    tl_tokens_read(&some, part);
    for (size_t i = 0; i < all.len && found < some.len; i++)
        found += all.folded[i] == some.folded[found];
    return found == some.len;
}

/* A status among a row's words changes its identity when it fails, and a feed knows only the day
 * and amount of what the bank has removed.  So a failed row has a twin too. */
static void failed_twins_find(const struct admission *a)
{
    const struct tl_bank_file *file = &a->input->file;

    for (size_t i = 0; i < file->failures; i++) {
        const struct tl_bank_line *line = &file->failed[i];
        const struct entry e = {.line = line, .account = file->statement[line->statement].account};
        struct tl_bank_item **found = &a->input->item[file->lines + i];
        size_t at = TL_FIRST_FROM(a->entry, a->count, by_money, &e);

        for (; *found == NULL && at < a->count && by_money(&e, &a->entry[at]) == 0; at++) {
            struct entry *old = &a->entry[at];

            if (old->item != NULL && old->known == NULL && !references_differ(&e, old) &&
                tl_bank_account_same(e.account, old->account) &&
                has_in_order(old->line->payer, line->payer) &&
                has_in_order(old->line->text, line->plain_text))
                *found = old->known = old->item;
        }
    }
}

/* ---- holding ---- */

/* The file should have the item.  Its first and last day may be incomplete, so only `loosely`
 * counts those.  That also lets the currency differ, which may have been misread before. */
static bool is_inside(const struct tl_bank_file *file, const struct tl_bank_item *item,
                      bool loosely)
{
    if (file->format == TL_BANK_CAMT052 || file->format == TL_BANK_CAMT054 ||
        file->format == TL_BANK_NACHA || file->format == TL_BANK_PAIN002 ||
        strcmp(item->format,
               file->of_processor ? TL_BANK_PROCESSOR : tl_bank_format_name(file->format)) != 0)
        return false;
    for (size_t i = 0; i < file->statements; i++) {
        const struct tl_bank_statement *s = &file->statement[i];

        if ((loosely || s->currency == item->line.currency) && s->from_on != TL_DATE_NONE &&
            s->from_on < item->line.booked_on + loosely &&
            item->line.booked_on - loosely < s->to_on && strcmp(s->account, item->account) == 0)
            return true;
    }
    return false;
}

static const char *why_held(const struct admission *a)
{
    const struct tl_bank_file *file = &a->input->file;
    const char *account = tl_bank_session_new_account(a->b, file);
    TL_EMPTY_TEXT(text);

    if (file->held[0] != '\0')
        return file->held;
    a->input->new_account = account != NULL;
    if (account != NULL)
        tl_text_set(&text, "the account %s is new to the register",
                    tl_bank_account_words((char[TL_ACCOUNT_WORDS]){0}, tl_bytes_str(account)));
    for (size_t i = 0; i < a->count && text[0] == '\0'; i++) {
        const struct tl_bank_item *item = a->entry[i].item;

        if (item == NULL || a->entry[i].known != NULL || item->line.entry_minor <= 0 ||
            item->state == TL_ITEM_ASIDE || item->state == TL_ITEM_RECORDED ||
            !is_inside(file, item, false))
            continue;
        tl_text_set(&text,
                    "it lacks entry %.*s (%s on %s), which an earlier file had; it may be of "
                    "another account, or the bank has removed that entry",
                    TL_ITEM_SHOWN, item->id,
                    TL_MONEY(item->line.entry_minor, item->line.currency, TL_MONEY_FULL),
                    TL_DATE(item->line.booked_on));
    }
    return text[0] != '\0' ? tl_texts_keep(&a->b->all.debts.pool, tl_bytes_str(text)) : NULL;
}

/* ---- taking ---- */

static void add_lines(const struct admission *a, const struct entry *e)
{
    struct tl_bank_items *all = &a->b->all;

    for (size_t i = 0; i < e->lines; i++) {
        struct tl_bank_item *item = tl_item_add(all);

        id_of(item->id, a, e, i);
        item->line = e->line[i];
        item->account = e->account;
        item->format = e->format;
        item->place = &e->line[i] - a->input->file.line;
        item->seen = true;
        a->input->item[item->place] = item;
        /* A row's words may change with its status.  Then a person must see both. */
        if (e->doubtful && item->line.standing == TL_ROW_GONE)
            a->input->item[item->place] = NULL;
        if (e->doubtful)
            tl_repeat_doubt(all, item, e->known);
    }
}

static void count_known(const struct admission *a, const struct entry *e)
{
    const struct tl_bank_file *file = &a->input->file;

    for (size_t i = 0; i < file->totals && tl_bank_line_is_credit(e->line); i++)
        if (file->total[i].currency == e->line->currency)
            a->input->known_minor[i] +=
                e->line->detail == 0 ? e->line->amount_minor : e->line->entry_minor;
    a->input->item[e->line - file->line] = e->known;
    /* The file that brought the entry may not have stated it. */
    if (e->known->state == TL_ITEM_WAITING && e->known->line.fee_minor == 0 &&
        e->known->line.amount_minor == e->line->amount_minor)
        e->known->line.fee_minor = e->line->fee_minor;
    if (e->line->has_balance && strcmp(e->format, e->known->format) == 0 &&
        by_balance(a, e, e->known) != TL_BALANCE_EQUAL) {
        e->known->line.has_balance = true;
        e->known->line.balance_minor = e->line->balance_minor;
        tl_db_put(a->b->records->db, "UPDATE bank_entry SET balance_minor = ? WHERE id = ?",
                  TL_VALUES(e->line->balance_minor, e->known->id));
    }
    if (tl_bank_is_report(e->known->format) && !tl_bank_is_report(e->format))
        e->known->echoed = true;
    for (size_t i = 0; i < e->lines; i++) {
        char id[TL_ITEM_ID + 1u];
        struct tl_bank_item *item;

        id_of(id, a, e, i);
        item = i > 0 ? tl_bank_session_item(a->b, id) : e->known;
        if (item != NULL)
            item->seen = true;
    }
}

static void take(const struct admission *a, const struct entry *e)
{
    /* A notification may itemize a statement's lump sum. */
    const bool itemizes = e->known != NULL && !e->doubtful && e->lines > 1 &&
                          e->known->line.detail == 0 && e->known->state == TL_ITEM_WAITING;

    if (e->line->amount_minor == 0 && e->lines == 1 && e->line->kind <= TL_LINE_RETURN)
        return;
    if (itemizes)
        tl_item_end(e->known, TL_ITEM_RECORDED, "another file itemizes it");
    if (e->known == NULL || e->doubtful || itemizes)
        add_lines(a, e);
    else
        count_known(a, e);
}

/* Looks for each new receipt among the register's, and among those that the file lacks. */
static void repeats_find(const struct admission *a, size_t first_new)
{
    const struct tl_bank_item **lacking =
        (const struct tl_bank_item **)tl_mem_new(a->count + 1u, sizeof(struct tl_bank_item *));
    size_t count = 0;

    for (const struct entry *e = a->entry; e < a->entry + a->count; e++)
        if (e->item != NULL && e->known == NULL && e->line->amount_minor > 0 &&
            e->item->state != TL_ITEM_ASIDE && is_inside(&a->input->file, e->item, true))
            lacking[count++] = e->item;
    tl_repeats_find(&a->b->all, first_new, lacking, count);
    tl_mem_free((void *)lacking);
}

void tl_bank_session_admit(struct tl_bank_session *b, struct tl_bank_input *input, bool accept)
{
    struct admission a = {.b = b, .input = input, .clues = tl_mem_new(1, sizeof *a.clues)};
    const size_t before = b->all.count;

    input->known_minor =
        tl_texts_room(&b->all.debts.pool, input->file.totals * sizeof *input->known_minor);
    input->item = (struct tl_bank_item **)tl_texts_room(&b->all.debts.pool,
                                                        (input->file.lines + input->file.failures) *
                                                            sizeof(struct tl_bank_item *));
    tl_running_balance_init(&a.balances, b->records->db, &input->file);
    entries_list(&a);
    known_list(&a);
    twins_find(&a);
    failed_twins_find(&a);
    input->held = tl_bank_session_was_accepted(b, input) ? NULL : why_held(&a);
    input->accepted = input->held != NULL && accept;
    for (size_t i = 0; i < a.count && (input->held == NULL || accept); i++)
        if (a.entry[i].item == NULL)
            take(&a, &a.entry[i]);
    repeats_find(&a, before);
    if (input->held == NULL || accept)
        tl_bank_session_keep_periods(b, input);
    tl_running_balance_free(&a.balances);
    tl_mem_free(a.entry);
    tl_mem_free(a.clues);
}
