/* Finds the bank entry of each advice, and divides a deposit into its checks. */
#include "advice.h"

#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "gate/deductions.h"
#include "records/sightings.h"

#define REFERENCE_DAYS 45
#define DEPOSIT_DAYS   5
#define REFERENCE_MIN  4u
#define NAME_CUT       15 /* ACH has 16 characters for a company */

enum { BY_PAYER = 1, BY_REFERENCE = 2 };

/* Advice that may be one entry: a payment, a batch, or a whole deposit. */
struct unit {
    struct tl_advice *first;
    size_t count;
    int64_t minor; /* of a deposit; 0 for one payment */
    int best;
    size_t fits;  /* entries of that strength */
    size_t place; /* among the credits, of the last such */
};

/* What fits a credit best. */
struct claim {
    int best;
    const struct unit *unit;
    bool rivals;
    bool taken; /* it has advice already */
};

struct linker {
    struct tl_bank_session *b;
    struct unit *unit;
    size_t units;
    struct claim *claim;    /* of each credit */
    struct tl_json *taken;  /* by the ids of entries that have advice */
    struct tl_clues ours;   /* of the advice at hand */
    struct tl_clues theirs; /* of an entry, or of other advice */
};

static bool is_deposit(const struct unit *u)
{
    return u->minor != 0;
}

static int64_t total_of(const struct unit *u)
{
    return is_deposit(u) ? u->minor : u->first->line.amount_minor;
}

/* ---- what fits ---- */

static bool says(const struct tl_bank_line *line, const char *words)
{
    struct tl_tokens text;
    struct tl_tokens part;

    tl_tokens_read(&text, line->payer);
    tl_tokens_add(&text, line->text);
    tl_tokens_add(&text, line->reference);
    tl_tokens_add(&text, line->our_ref);
    tl_tokens_add(&text, line->bank_ref);
    tl_tokens_read(&part, words);
    return part.len >= REFERENCE_MIN && tl_tokens_have(&text, &part);
}

static bool has_party(const struct tl_bank_debts *d, const struct tl_clues *clues, uint32_t party)
{
    for (size_t i = 0; i < clues->payers; i++)
        if (clues->payer[i].party == party)
            return true;
    for (size_t i = 0; i < clues->mentions; i++)
        for (size_t k = 0; clues->mention[i].strong && k < clues->mention[i].options; k++)
            if (d->debt[clues->mention[i].option[k]].party == party)
                return true;
    return false;
}

static bool is_of_one_customer(const struct linker *l, const struct tl_bank_item *item)
{
    const struct tl_bank_debts *d = &l->b->all.debts;
    const uint32_t paid = item->chosen.count > 0 ? item->chosen.share[0].debt : TL_NO_DEBT;
    bool same = paid != TL_NO_DEBT && has_party(d, &l->ours, d->debt[paid].party);

    for (size_t i = 0; i < l->theirs.payers; i++)
        same = same || has_party(d, &l->ours, l->theirs.payer[i].party);
    for (size_t i = 0; i < l->theirs.mentions; i++)
        same = same || (l->theirs.mention[i].strong &&
                        has_party(d, &l->ours, d->debt[l->theirs.mention[i].option[0]].party));
    return same;
}

static bool has_reference(const struct tl_bank_line *line, const struct tl_bank_line *advice)
{
    const uint64_t check = tl_clues_check_number(line);

    return says(line, advice->our_ref) || says(line, advice->bank_ref) ||
           (check != 0 && (check == tl_check_number_of(advice->check, TL_PAY_CHECK) ||
                           check == tl_check_number_of(advice->our_ref, TL_PAY_CHECK)));
}

/* Mailed advice cannot say whose money an entry is. */
static int payment_fit(const struct linker *l, const struct tl_advice *advice,
                       const struct tl_bank_item *item)
{
    const bool known = is_of_one_customer(l, item);
    const int32_t days = abs(item->line.booked_on - advice->line.booked_on);
    char cut[NAME_CUT + 2];

    TL_FORMAT(cut, "%.*s", (int)sizeof cut - 1, advice->line.payer);
    if (advice->mailed && !known)
        return 0;
    /* A check that went to the payer's other entry would be missing from its deposit. */
    if (advice->line.batch_ref[0] != '\0')
        return days <= DEPOSIT_DAYS && item->line.detail <= 1 &&
                       has_reference(&item->line, &advice->line)
                   ? BY_REFERENCE
                   : 0;
    if (has_reference(&item->line, &advice->line))
        return BY_REFERENCE;
    return days <= TL_ADVICE_DAYS &&
                   (known || says(&item->line, advice->line.payer) || says(&item->line, cut))
               ? BY_PAYER
               : 0;
}

/* Its own day and its name each make a deposit likelier than another of the same total. */
static int deposit_fit(const struct linker *l, const struct tl_bank_line *part,
                       const struct tl_bank_line *line)
{
    const bool payout = part->method == TL_PAY_CARD;
    const bool named = says(line, part->batch_ref);
    const int32_t days = abs(line->booked_on - part->booked_on);

    if (line->detail > 1 || days > (payout ? TL_ADVICE_DAYS : DEPOSIT_DAYS) ||
        !(named ||
          (payout ? says(line, "stripe")
                  : l->theirs.nameless || says(line, "lockbox") || says(line, "lock box"))))
        return 0;
    return 1 + (days == 0) + 2 * named;
}

static const struct tl_mention *mention_like(const struct tl_clues *clues,
                                             const struct tl_mention *like)
{
    for (const struct tl_mention *m = clues->mention; m < clues->mention + clues->mentions; m++)
        if (m->strong && m->option[0] == like->option[0] &&
            (!m->stated || !like->stated || m->paid_minor == like->paid_minor))
            return m;
    return NULL;
}

/* The advice at hand has every invoice and amount of that line. */
static bool covers(struct linker *l, const struct tl_bank_line *line)
{
    tl_clues_find(&l->theirs, &l->b->all.debts, line);
    for (size_t i = 0; i < l->theirs.mentions; i++)
        if (l->theirs.mention[i].strong && mention_like(&l->ours, &l->theirs.mention[i]) == NULL)
            return false;
    return l->theirs.stated <= l->ours.stated;
}

/* One payment's advice may come from two sources. */
static bool is_repeat(struct linker *l, const struct unit *u, const struct unit *other)
{
    return !is_deposit(u) && covers(l, &other->first->line) && l->theirs.strong &&
           l->theirs.stated == l->ours.stated;
}

/* With `ask`, it holds a question for each invoice that got less than the advice at hand says. */
static bool contradicts(const struct linker *l, const struct tl_advice *advice,
                        const struct tl_bank_item *item, bool ask)
{
    const struct tl_bank_debts *d = &l->b->all.debts;
    const struct tl_mention *end = l->ours.mention + l->ours.mentions;
    int64_t credit = l->ours.claimed_minor;
    bool differs = false;

    for (const struct tl_mention *m = l->ours.mention; m < end; m++)
        if (m->paid_minor < 0 || d->debt[m->option[0]].is_credit)
            credit += llabs(m->paid_minor);
    for (const struct tl_mention *m = l->ours.mention; m < end && item->chosen.count > 0; m++) {
        const struct tl_bank_debt *debt = &d->debt[m->option[0]];
        int64_t cash = 0;
        char text[TL_HOLD_TEXT];

        for (size_t k = 0; k < m->options; k++)
            cash += tl_choice_share(&item->chosen, m->option[k]);
        if (!m->strong || debt->is_credit ||
            (m->stated ? cash + credit >= m->paid_minor : cash > 0))
            continue;
        differs = true;
        TL_FORMAT(
            text,
            "remittance advice came late, and gives the invoice more than bank entry %.*s did",
            TL_ITEM_SHOWN, item->id);
        if (ask)
            tl_stored_hold_put(
                l->b->records,
                &(struct tl_stored_hold){TL_CAUSE_ADVICE_DIFFERS, &debt->id, advice->id, text, 0});
    }
    if (differs && ask)
        tl_warn(tl_workspace_listener(l->b->ws), "undo",
                "advice names other invoices or amounts than entry %.*s has posted", TL_ITEM_SHOWN,
                item->id);
    return differs;
}

/* ---- one payment ---- */

/* The bank's word on who has paid goes before the advice's. */
static void advise(struct linker *l, const struct tl_advice *advice, struct tl_bank_item *item)
{
    struct tl_texts **pool = &l->b->all.debts.pool;
    struct tl_bank_line *line = tl_texts_room(pool, sizeof *line);
    const size_t size =
        strlen(item->line.text) + strlen(advice->line.text) + strlen(advice->line.payer) + 5u;
    char *text = tl_texts_room(pool, size);

    tl_clues_find(&l->ours, &l->b->all.debts, &advice->line);
    if (!covers(l, &item->line) && l->ours.strong)
        item->rival_advice = true;
    TL_FORMAT_INTO(text, size, "%s; %s; %s", item->line.text,
                   l->theirs.payers > 0 ? "" : advice->line.payer, advice->line.text);
    *line = item->line;
    line->text = text;
    line->stated = advice->line.stated[0] != '\0' ? advice->line.stated : line->stated;
    item->advised = line;
}

static void link_keep(struct linker *l, struct tl_advice *advice, const struct tl_bank_item *item)
{
    advice->entry = item->id;
    tl_advice_write(l->b, advice);
}

static void ask(struct linker *l, struct tl_advice *advice, const struct tl_bank_item *item)
{
    if (advice->asked[0] != '\0' || !contradicts(l, advice, item, true))
        return;
    advice->asked = item->id;
    tl_advice_write(l->b, advice);
}

/* True: the entry, which no longer waits, went where the advice says. */
static bool confirm(struct linker *l, struct tl_advice *advice, struct tl_bank_item *item,
                    struct claim *claim)
{
    if (item->chosen.count == 0 || item->reversed || item->state == TL_ITEM_UNDOING ||
        l->ours.strangers || (claim->taken && !l->ours.strong) ||
        contradicts(l, advice, item, false))
        return false;
    link_keep(l, advice, item);
    if (!claim->taken && !tl_clues_has_lines(&item->line)) {
        advise(l, advice, item);
        tl_deductions_find(l->b, item);
    }
    claim->taken = true;
    return true;
}

/* ---- a deposit ---- */

/* Our own card payments, and a processor's export, have posted such money under other names. */
static bool may_be_posted(const struct tl_bank_session *b, const struct tl_bank_line *part)
{
    const struct tl_places span = tl_items_credits(
        &b->all, part, tl_bank_line_gross(part), part->booked_on - REFERENCE_DAYS, part->booked_on);

    for (size_t i = span.from; i < span.to; i++)
        if (strcmp(b->all.credit[i]->format, TL_BANK_PROCESSOR) == 0)
            return true;
    return tl_db_number(b->records->db,
                        "SELECT 1 FROM card_checkout WHERE paid_minor = ? AND paid_s >= ? LIMIT 1",
                        TL_VALUES(tl_bank_line_gross(part),
                                  (int64_t)(part->booked_on - REFERENCE_DAYS) * 86400),
                        0) != 0;
}

static void part_add(struct linker *l, struct tl_advice *advice, const struct tl_bank_item *whole,
                     size_t place)
{
    struct tl_bank_item *item = tl_item_add(&l->b->all);

    TL_COPY(item->id, advice->id);
    item->line = advice->line;
    item->line.booked_on = whole->line.booked_on;
    item->line.entry_minor = whole->line.entry_minor;
    item->line.detail = (uint32_t)place + 2u; /* the first would stand for the bank's whole entry */
    item->account = whole->account;
    item->format = whole->format;
    item->place = whole->place;
    item->seen = whole->seen && !whole->stored;
    if (item->line.amount_minor < 0 &&
        (says(&item->line, "refund") || says(&item->line, "chargeback") ||
         says(&item->line, "failure") || says(&item->line, "reversal")))
        item->line.kind = TL_LINE_RETURN;
    if (item->line.method == TL_PAY_CARD && item->line.amount_minor > 0 &&
        may_be_posted(l->b, &item->line))
        item->line.doubt = "it may be a card payment that the ledger has already";
    advice->parent = whole->id;
    tl_stored_holds_end(l->b->records, TL_CAUSE_ADVICE_DIFFERS, advice->id);
    link_keep(l, advice, item);
}

/* A register that was restored may lack what the ledger has of the entry. */
static bool may_divide(const struct tl_bank_session *b, const struct tl_bank_item *item)
{
    char name[TL_ITEM_PAYMENT];

    TL_FORMAT(name, TL_ITEM_PREFIX "%s", item->id);
    return item->line.doubt[0] == '\0' && item->line.fee_minor == 0 &&
           tl_db_number(
               b->records->db,
               "SELECT 1 FROM payout WHERE amount_minor = ? AND arrives_on BETWEEN ? AND ? LIMIT 1",
               TL_VALUES(item->line.amount_minor, item->line.booked_on - TL_ADVICE_DAYS,
                         item->line.booked_on + TL_ADVICE_DAYS),
               0) == 0 &&
           tl_db_number(b->book->db,
                        "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM payment WHERE "
                        "paid_day >= ? AND substr(payment, 1, ?) = ?",
                        TL_VALUES(item->line.booked_on - TL_FAR_DAYS, (int64_t)strlen(name), name),
                        0) == 0;
}

/* Matching took it for payments that the ledger has, by their sum.  Its checks know better. */
static bool is_linked_by_sum(const struct tl_bank_item *item)
{
    return item->state == TL_ITEM_RECORDED && item->chosen.count > 0 && !item->reversed &&
           item->decided_by[0] == '\0' && item->chosen.other[0] == '\0';
}

static void deposit_take(struct linker *l, const struct unit *u, struct tl_bank_item *item)
{
    const bool waits =
        item->state == TL_ITEM_WAITING || (is_linked_by_sum(item) && may_divide(l->b, item));

    for (size_t i = 0; i < u->count; i++)
        if (u->first[i].entry[0] != '\0')
            return;
    if (waits && !may_divide(l->b, item))
        return;
    for (size_t i = 0; i < u->count; i++) {
        struct tl_advice *advice = &u->first[i];

        if (waits) {
            part_add(l, advice, item, i);
            continue;
        }
        tl_clues_find(&l->ours, &l->b->all.debts, &advice->line);
        ask(l, advice, item);
        link_keep(l, advice, item);
    }
    if (!waits)
        return;
    item->seen = item->stored && item->seen;
    item->candidates = 0;
    item->chosen = tl_choice_new(&l->b->all, 0, "", false);
    tl_sighting_drop(l->b->records->db, TL_ROUTE_BANK, item->id);
    tl_item_end(item, TL_ITEM_RECORDED, tl_item_divided);
}

/* ---- the search ---- */

static void claim_note(struct linker *l, struct unit *u, size_t place, int fit)
{
    struct claim *claim = &l->claim[place];

    if (fit >= u->best) {
        u->fits = fit > u->best ? 1 : u->fits + 1u;
        u->best = fit;
        u->place = place;
    }
    if (fit > claim->best)
        *claim = (struct claim){fit, u, false, claim->taken};
    else if (fit == claim->best && !is_repeat(l, u, claim->unit))
        claim->rivals = true;
}

static void unit_search(struct linker *l, struct unit *u)
{
    const struct tl_bank_items *all = &l->b->all;
    struct tl_advice *advice = u->first;
    const struct tl_places span =
        tl_items_credits(all, &advice->line, total_of(u), advice->line.booked_on - REFERENCE_DAYS,
                         advice->line.booked_on + REFERENCE_DAYS);

    if (span.from < span.to && !is_deposit(u))
        tl_clues_find(&l->ours, &all->debts, &advice->line);
    for (size_t i = span.from; i < span.to; i++) {
        struct tl_bank_item *item = all->credit[i];
        int fit;

        tl_clues_find(&l->theirs, &all->debts, &item->line);
        fit = is_deposit(u) ? deposit_fit(l, &advice->line, &item->line)
                            : payment_fit(l, advice, item);
        if (fit == 0 || item->line.kind != TL_LINE_MONEY)
            continue;
        if (!is_deposit(u) && item->state != TL_ITEM_WAITING &&
            confirm(l, advice, item, &l->claim[i]))
            return;
        /* Advice for a payment yet to come may have the total of the payer's last one. */
        if (is_deposit(u)
                ? !l->claim[i].taken
                : item->state == TL_ITEM_WAITING || fit == BY_REFERENCE || !l->claim[i].taken)
            claim_note(l, u, i, 2 * fit + (!is_deposit(u) && item->state == TL_ITEM_WAITING));
    }
}

static void unit_take(struct linker *l, const struct unit *u)
{
    struct tl_bank_item *item = l->b->all.credit[u->place];
    const struct claim *claim = &l->claim[u->place];

    if (u->fits != 1 || claim->best != u->best || claim->rivals || u->first->entry[0] != '\0')
        return;
    if (is_deposit(u)) {
        deposit_take(l, u, item);
    } else if (item->state == TL_ITEM_WAITING) {
        u->first->item = item;
        advise(l, u->first, item);
        tl_stored_holds_end(l->b->records, TL_CAUSE_ADVICE_DIFFERS, u->first->id);
    } else {
        tl_clues_find(&l->ours, &l->b->all.debts, &u->first->line);
        ask(l, u->first, item);
    }
}

static void unit_add(struct linker *l, size_t from, size_t to)
{
    struct unit unit = {.first = &l->b->advice[from], .count = to - from};

    for (size_t i = from; i < to && llabs(unit.minor) <= TL_AMOUNT_MAX; i++)
        unit.minor += l->b->advice[i].line.amount_minor;
    if (unit.minor > 0)
        l->unit[l->units++] = unit;
}

static bool is_beside(const struct tl_advice *a, const struct tl_advice *b)
{
    return b->entry[0] == '\0' && strcmp(a->line.batch_ref, b->line.batch_ref) == 0 &&
           a->line.currency == b->line.currency &&
           (a->line.booked_on == b->line.booked_on || a->line.method == TL_PAY_CARD);
}

/* A bank credits a lockbox's whole day, or each batch. */
static void deposits_list(struct linker *l)
{
    const struct tl_advice *advice = l->b->advice;

    for (size_t from = 0, to = 1; from < l->b->advices; from = to++) {
        size_t batch = from;

        if (advice[from].entry[0] != '\0' || advice[from].line.batch_ref[0] == '\0')
            continue;
        for (; to < l->b->advices && is_beside(&advice[from], &advice[to]); to++)
            if (advice[to].line.detail != advice[batch].line.detail) {
                unit_add(l, batch, to);
                batch = to;
            }
        if (batch > from)
            unit_add(l, batch, to);
        unit_add(l, from, to);
    }
}

/* Some banks credit each check of a lockbox by itself. */
static void payments_list(struct linker *l)
{
    for (struct tl_advice *a = l->b->advice; a < l->b->advice + l->b->advices; a++)
        if (a->entry[0] == '\0' && a->line.method != TL_PAY_CARD)
            l->unit[l->units++] = (struct unit){.first = a, .count = 1};
}

static void round_run(struct linker *l, void (*list)(struct linker *l))
{
    struct tl_bank_session *b = l->b;

    l->units = 0;
    list(l);
    if (l->units == 0)
        return;
    tl_items_index(&b->all);
    l->claim = tl_texts_room(&b->all.debts.pool, (b->all.credits + 1u) * sizeof *l->claim);
    for (size_t i = 0; i < b->all.credits; i++)
        l->claim[i].taken = tl_json_get(l->taken, b->all.credit[i]->id) != NULL;
    for (size_t i = 0; i < l->units; i++)
        unit_search(l, &l->unit[i]);
    for (size_t i = 0; i < l->units; i++)
        if (l->unit[i].fits > 0)
            unit_take(l, &l->unit[i]);
    for (size_t i = 0; i < b->all.credits; i++) {
        const struct claim *claim = &l->claim[i];

        if (claim->unit != NULL && claim->unit->first->entry[0] == '\0' &&
            claim->unit->best == claim->best && (claim->rivals || claim->unit->fits > 1))
            b->all.credit[i]->rival_advice = true;
    }
}

/* The parts of a deposit are in the file that has it.  An entry that waits again is linked anew. */
static void links_follow(struct linker *l)
{
    struct tl_bank_session *b = l->b;

    tl_bank_session_order_ids(b);
    for (struct tl_advice *a = b->advice; a < b->advice + b->advices; a++) {
        struct tl_bank_item *item = tl_bank_session_item(b, a->entry);
        const struct tl_bank_item *whole = tl_bank_session_item(b, a->parent);

        if (item != NULL && whole != NULL) {
            item->seen = whole->seen;
        } else if (item != NULL && item->state == TL_ITEM_WAITING && a->parent[0] == '\0') {
            a->entry = "";
            tl_advice_write(b, a);
        }
        if (a->entry[0] != '\0')
            tl_json_set_str(l->taken, a->parent[0] != '\0' ? a->parent : a->entry, "");
    }
}

void tl_advice_link(struct tl_bank_session *b)
{
    struct linker *l;

    b->links = tl_json_object();
    if (b->advices == 0)
        return;
    l = tl_mem_new(1, sizeof *l);
    l->b = b;
    l->taken = tl_json_object();
    l->unit = tl_texts_room(&b->all.debts.pool, (2u * b->advices) * sizeof *l->unit);
    links_follow(l);
    round_run(l, deposits_list);
    round_run(l, payments_list);
    tl_json_free(l->taken);
    tl_mem_free(l);
}

void tl_advice_settle(struct tl_bank_session *b)
{
    for (struct tl_advice *a = b->advice; a < b->advice + b->advices; a++) {
        if (a->item != NULL)
            a->entry = a->item->id;
        if (a->item != NULL && a->item->state != TL_ITEM_WAITING)
            tl_advice_write(b, a);
        /* Advice that contradicts its entry has no link, but awaits nothing either. */
        if (a->entry[0] != '\0' || a->asked[0] != '\0')
            tl_json_set_str(b->links, a->id, a->entry);
    }
}
