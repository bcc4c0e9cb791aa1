/* Finds earlier entries, so that none is recorded twice. */
#include "act.h"

#include "base/mem.h"
#include "base/today.h"
#include "reporting/table.h"

struct earlier_entry_reader {
    struct tl_action_session *a;
    struct tl_act_entries entries;
    size_t debt;
    size_t first; /* of this debt's entries */
    uint16_t type;
    char today[11];
};

static void text_of(char out[TL_ACT_REF], const struct tl_cell *cell)
{
    TL_FORMAT_INTO(out, TL_ACT_REF, "%.*s", (int)cell->bytes.len,
                   cell->kind == TL_CELL_TEXT ? (const char *)cell->bytes.ptr : "");
}

static void keep(struct earlier_entry_reader *r, const struct tl_act_entry *entry)
{
    struct tl_act_entries *all = &r->entries;
    size_t at = r->first;

    /* An entry that was undone may have come again. */
    while (at < all->count && (entry->ref[0] == '\0' || all->item[at].mine != entry->mine ||
                               strcmp(all->item[at].ref, entry->ref) != 0))
        at++;
    if (r->type == TL_ENTRY_PAYMENT_REVERSAL) {
        for (at = r->first; at < all->count; at++)
            all->item[at].reversed |= strcmp(all->item[at].name, entry->name) == 0;
        return;
    }
    all->item = tl_mem_grow(all->item, &all->cap, at + 1u, sizeof *all->item);
    all->item[at] = *entry;
    all->count += at == all->count;
}

static void take(struct earlier_entry_reader *r, const struct tl_db_row *row)
{
    struct tl_json *body =
        tl_book_body(r->a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    const char *payment = tl_json_get_chars(body, "payment");
    const char *giver = tl_json_get_chars(body, "from_case");
    struct tl_act_entry entry = {.debt = r->debt};
    bool counts = tl_date_parse(tl_row_bytes(row, "date"), &entry.on);

    text_of(entry.ref, tl_row_cell(row, "ref"));
    TL_COPY(entry.name, payment != NULL && payment[0] != '\0' ? payment : entry.ref);
    entry.mine =
        tl_bytes_eq(tl_row_bytes(row, "author"), tl_bytes_str(tl_workspace_self(r->a->ws)));
    entry.entered_today = tl_row_cell(row, "recorded")->kind == TL_CELL_TEXT &&
                          tl_row_bytes(row, "recorded").len >= 10 &&
                          memcmp(tl_row_bytes(row, "recorded").ptr, r->today, 10) >= 0;
    (void)tl_json_number(
        tl_json_get(body, r->type == TL_ENTRY_TAKEN_OVER ? "paid_minor" : "amount_minor"),
        &entry.amount_minor);
    if (r->type == TL_ENTRY_ADJUSTMENT)
        entry.amount_minor = -entry.amount_minor;
    if (giver != NULL) { /* each move is on two cases, under the reference and its own number */
        entry.gives = strcmp(giver, TL_ID_TEXT(&r->a->debt[r->debt].c.id)) == 0;
        if (strrchr(entry.name, '#') != NULL)
            *strrchr(entry.name, '#') = '\0';
    }
    if (entry.mine && entry.ref[0] != '\0' && !tl_act_has_ref(r->a, r->debt, r->type, entry.ref))
        counts = false;                        /* undone */
    entry.reversed = row->cell[6].number != 0; /* by the owner */
    if (entry.reversed && r->type == TL_ENTRY_PAYMENT_REVERSAL)
        counts = false;
    if (counts && entry.amount_minor >= 0)
        keep(r, &entry);
    tl_json_free(body);
}

static void read_type(struct earlier_entry_reader *r, uint16_t type)
{
    const struct tl_act_debt *debt = &r->a->debt[r->debt];

    r->type = type;
    TL_FEW_ROWS (
        row, r->a->book->db,
        "SELECT body, leaf, date, ref, author, recorded, (SELECT count(*) FROM review v WHERE"
        " v.leaf = l.leaf AND v.answer = 'undone') FROM leaf l WHERE case_id = ? AND leaf > ?"
        " AND type = ? AND void = 0 ORDER BY leaf",
        TL_VALUES(TL_ID_TEXT(&debt->c.id), (int64_t)debt->c.opened_leaf, tl_type_find(type)->name))
        take(r, row);
}

struct tl_act_entries tl_act_entries(struct tl_action_session *a, uint16_t type)
{
    struct earlier_entry_reader r = {.a = a};

    tl_date_text(r.today, tl_today());
    for (; a->status == TL_OK && r.debt < a->debts; r.debt++) {
        r.first = r.entries.count;
        read_type(&r, type);
        if (type == TL_ENTRY_PAYMENT) {
            read_type(&r, TL_ENTRY_PAYMENT_SHARE);
            read_type(&r, TL_ENTRY_PAYMENT_REVERSAL);
        }
        a->status = tl_casebook_status(a->book, a->why);
    }
    return r.entries;
}

int64_t tl_act_entries_sum(const struct tl_act_entries *entries, const struct tl_act_entry *one)
{
    int64_t sum = 0;

    for (size_t i = 0; i < entries->count; i++) {
        const struct tl_act_entry *other = &entries->item[i];

        if (other == one ||
            (!other->gives && one->name[0] != '\0' && strcmp(other->name, one->name) == 0))
            sum += other->amount_minor;
    }
    return sum;
}

int64_t tl_act_put_in(struct tl_action_session *a)
{
    static const uint16_t types[] = {TL_ENTRY_PAYMENT, TL_ENTRY_TAKEN_OVER, TL_ENTRY_CREDIT_MOVED,
                                     TL_ENTRY_REFUND_PAID};
    int64_t sum = 0;

    for (size_t t = 0; t < TL_COUNT(types); t++) {
        const struct tl_act_entries entries = tl_act_entries(a, types[t]);

        for (size_t i = 0; i < entries.count; i++) {
            const struct tl_act_entry *one = &entries.item[i];

            if (!one->reversed)
                sum += one->gives || types[t] == TL_ENTRY_REFUND_PAID ? -one->amount_minor
                                                                      : one->amount_minor;
        }
        tl_mem_free(entries.item);
    }
    return sum;
}

static void check_repeat(struct tl_action_session *a, const struct tl_act_entries *entries,
                         const struct tl_act_entry *one, int64_t amount)
{
    const int64_t sum = tl_act_entries_sum(entries, one);
    char money[TL_MONEY_TEXT];

    if ((amount != 0 && amount != sum) || (a->target->on.given && a->on != one->on) ||
        one->reversed)
        tl_act_fail(
            a, TL_ERR_CONFLICT, "ref", "reference '%s' is already recorded, for %s on %s%s",
            one->name, tl_act_money(money, a, sum), TL_DATE(one->on),
            one->reversed
                ? ", and was reversed; to record the payment again, add a letter to its reference"
                : "");
    a->on = one->on;
}

static bool is_equal(const struct tl_action_session *a, const struct tl_act_entries *entries,
                     const struct tl_act_entry *one, int64_t amount)
{
    return !one->reversed && one->on == a->on &&
           (one->amount_minor == amount || tl_act_entries_sum(entries, one) == amount);
}

/* People also type a payment again to correct its amount or its date. */
static void doubt_earlier(struct tl_action_session *a, const struct tl_act_entries *entries,
                          const struct tl_act_step *step)
{
    char money[TL_MONEY_TEXT];
    char day[11];

    for (size_t i = entries->count; i-- > 0;) {
        const struct tl_act_entry *one = &entries->item[i];
        const bool alike = step->type == TL_ENTRY_PAYMENT
                               ? !one->reversed && (one->on == a->on || one->entered_today)
                               : a->target->automatic_ref && !one->gives &&
                                     is_equal(a, entries, one, step->amount_minor);

        if (!alike)
            continue;
        tl_date_text(day, one->on);
        tl_act_doubt(a, "a %s of %s on %s is already recorded, and this one adds to it", step->what,
                     tl_act_money(money, a, tl_act_entries_sum(entries, one)), day);
        return;
    }
}

bool tl_act_is_new(struct tl_action_session *a, struct tl_act_step step, bool again)
{
    const struct tl_act_entries entries = tl_act_entries(a, step.type);
    const char *ref = a->target->ref;
    const size_t before = a->steps;
    char money[TL_MONEY_TEXT];

    if (ref != NULL && again && step.type != TL_ENTRY_PAYMENT)
        tl_act_fail(a, TL_ERR_USAGE, NULL, "a second entry needs a reference of its own, or none");
    for (size_t i = 0; i < entries.count && a->status == TL_OK; i++) {
        const struct tl_act_entry *one = &entries.item[i];
        struct tl_act_step known = step;

        if (one->gives)
            continue;
        if (ref != NULL && strcmp(one->name, ref) == 0) {
            check_repeat(a, &entries, one, step.amount_minor);
            known.debt = one->debt;
            known.amount_minor = one->amount_minor;
            tl_act_add(a, known, NULL);
        } else if (ref == NULL && !again && step.type != TL_ENTRY_PAYMENT &&
                   is_equal(a, &entries, one, step.amount_minor)) {
            tl_act_fail(a, TL_ERR_CONFLICT, "again",
                        "'%s' already has a %s of %s on that day, so nothing was recorded",
                        tl_act_target_name(a), step.what,
                        tl_act_money(money, a, step.amount_minor));
        }
    }
    if (a->status == TL_OK && a->steps == before && !again)
        doubt_earlier(a, &entries, &step);
    tl_mem_free(entries.item);
    if (a->steps == before && (a->whole || step.type != TL_ENTRY_PAYMENT))
        tl_act_drop_former(a);
    return a->status == TL_OK && a->steps == before;
}

void tl_act_check_once(struct tl_action_session *a, uint16_t type)
{
    struct tl_action_session all = {.ws = a->ws,
                                    .book = a->book,
                                    .records = a->records,
                                    .why = a->why,
                                    .self = a->self,
                                    .former = true};
    size_t at = 0;

    while (at < a->steps && (a->step[at].type != type || a->step[at].bytes == NULL))
        at++;
    if (a->status != TL_OK || !a->whole || a->target->ref == NULL || at == a->steps)
        return;
    all.owners = tl_party_set_of(a->debt[0].c.owner);
    tl_act_load(&all, "n.customer = ?", a->customer);
    for (size_t i = 0; i < all.debts; i++)
        if (tl_act_has_ref(&all, i, type, a->ref))
            tl_act_fail(
                &all, TL_ERR_CONFLICT, "ref",
                "reference '%s' is already used on '%s'; if you mean '%s' too, use a new one",
                a->ref, all.debt[i].number, a->debt[a->step[at].debt].number);
    a->status = tl_act_free(&all);
}
