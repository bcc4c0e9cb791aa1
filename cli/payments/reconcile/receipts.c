/* Warns beforehand of bank receipts that recording the list may undo (bank/listed.c). */
#include "plan.h"

#include "bank/items.h"
#include "base/tell.h"
#include "records/labels.h"
#include "records/register.h"

struct receipt_counter {
    const struct tl_reconcile *r;
    char last[TL_ITEM_ID + 1u]; /* the entry that was counted last */
    const char *number;         /* of the first one's debt */
    size_t count;
};

TL_ORDER(by_id, struct tl_list_debt, TL_ASC(id));

static bool may_show(const struct tl_reconcile *r, struct tl_list_debt *debt, int64_t share_minor,
                     int64_t entry_minor)
{
    size_t count;
    const struct tl_list_mark *mark = tl_list_marks_of(r, debt, &count);
    uint64_t sum = 0;

    for (size_t i = 0; i < count && mark[i].side == TL_MARK_FALL; i++) {
        if (mark[i].minor == entry_minor ||
            (mark[i].debt == debt && (mark[i].minor >= share_minor || debt->item == NULL)))
            return true;
        sum += (uint64_t)mark[i].minor;
    }
    return sum == (uint64_t)entry_minor;
}

static void take_share(struct receipt_counter *c, const struct tl_db_row *row)
{
    const struct tl_reconcile *r = c->r;
    struct tl_list_debt *debt = NULL;
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        debt = TL_FIND(r->debt, r->debts, by_id, &(struct tl_list_debt){.id = id});
    if (debt == NULL || tl_bytes_eq(tl_row_bytes(row, "id"), tl_bytes_str(c->last)) ||
        !may_show(r, debt, tl_row_int(row, "amount_minor"), row->cell[3].number))
        return;
    TL_ROW_COPY(c->last, row, "id");
    if (c->count++ == 0)
        c->number = debt->number;
}

void tl_list_receipts_warn(const struct tl_reconcile *r)
{
    struct receipt_counter c = {.r = r};

    if (r->marks == 0 || !tl_register_posted_after(r->records, r->run.list_on))
        return;
    TL_EACH_ROW (
        row, r->records->db,
        "SELECT e.id, s.case_id, s.amount_minor, e.amount_minor FROM bank_entry e JOIN"
        " bank_share s ON s.entry = e.id WHERE e.state = 'posted' AND e.booked_on > ? AND"
        " e.booked_on <= ? AND e.reason <> ? AND e.amount_minor > 0 AND e.other = '' AND"
        " s.choice = 0 AND s.listed_on = 0 ORDER BY e.id",
        TL_VALUES(r->run.list_on, (int64_t)r->run.list_on + TL_LAG_DAYS, tl_item_not_listed))
        take_share(&c, row);
    if (c.count > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "later bank receipts that this list may already show: %zu, such as on '%s'; "
                "recording it may undo them and put them back in the inbox",
                c.count, c.number);
}
