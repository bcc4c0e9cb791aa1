/* Finds the reports that wait on the member's debts, and puts them into words. */
#include "waiting_reports.h"

#include "schema.h"

#include "base/mem.h"

#include "tl/person.h"

#define SELECT_DEBTS                                                                               \
    "SELECT n.number, n.customer, c.case_id, c.record FROM case_now c CROSS JOIN progress p"       \
    " LEFT JOIN name n ON n.case_id = c.case_id WHERE c.party <> 0 AND p.member IN (c.owner,"      \
    " c.holder) AND c.case_id"

struct walk {
    struct tl_casebook *book;
    const struct tl_waiting_visitor *visitor;
    struct tl_facets *facets;
};

static bool take_debt(struct walk *w, const struct tl_db_row *row)
{
    struct tl_case c;

    if (!tl_book_case_read(w->book, row, "record", &c))
        return false;
    tl_facets_read(w->facets, c.facets);
    for (uint8_t i = 0; i < tl_facets_debtors(w->facets); i++) {
        const struct tl_debtor_facts *facts = &w->facets->debtor[i];

        for (uint32_t k = 0; k < facts->d.waiting.count; k++)
            w->visitor->take(w->visitor->host,
                             &(struct tl_waiting_report){&c, row->cell, i, &facts->waiting[k]});
    }
    return true;
}

/* Each report comes with an alert, and those have an index. */
void tl_waiting_reports_each(struct tl_casebook *book, const struct tl_id *id,
                             const struct tl_waiting_visitor *visitor)
{
    struct walk w = {book, visitor, tl_mem_new(1, sizeof *w.facets)};

    if (id != NULL) {
        TL_FEW_ROWS (row, book->db, SELECT_DEBTS " = ?", TL_VALUES(TL_ID_TEXT(id)))
            if (!take_debt(&w, row))
                break;
    } else
        TL_EACH_ROW (row, book->db,
                     SELECT_DEBTS
                     " IN (SELECT case_id FROM leaf WHERE " TL_BOOK_PROTECTS
                     " AND rule = 'engine.person') ORDER BY c.owed_minor DESC, c.case_id",
                     NULL, 0)
            if (!take_debt(&w, row))
                break;
    tl_mem_free(w.facets);
}

const char *tl_waiting_fact(const struct tl_waiting *report)
{
    static const char *const facts[] = {[TL_REPORT_DEATH] = "deceased",
                                        [TL_REPORT_BANKRUPTCY] = "bankrupt",
                                        [TL_REPORT_DISCHARGE] = "discharged",
                                        [TL_REPORT_SERVICE] = "military",
                                        [TL_REPORT_IDENTITY_THEFT] = "identity-theft"};

    if (report->kind == TL_REPORT_WRONG_ADDRESS)
        return report->value == TL_CHANNEL_CALL ? "wrong-number" : "wrong-address";
    if (report->kind != TL_REPORT_OPT_OUT)
        return facts[report->kind];
    return report->value == TL_CHANNEL_CALL     ? "stop-calling"
           : report->value == TL_CHANNEL_EMAIL  ? "stop-email"
           : report->value == TL_CHANNEL_SMS    ? "stop-texts"
           : report->value == TL_CHANNEL_LETTER ? "stop-letters"
                                                : "opt-out";
}

static void add_day(char out[TL_WAITING_TEXT], const char *before, int32_t day)
{
    if (day == TL_DATE_NONE)
        return;
    tl_shorten_more(out, TL_WAITING_TEXT, "%s%s", before, TL_DATE(day));
}

const char *tl_waiting_text(char out[TL_WAITING_TEXT], const struct tl_waiting *report)
{
    static const char *const names[] = {[TL_REPORT_DEATH] = "Death",
                                        [TL_REPORT_DISCHARGE] = "Discharge in a bankruptcy",
                                        [TL_REPORT_SERVICE] = "Military service",
                                        [TL_REPORT_IDENTITY_THEFT] = "Identity theft",
                                        [TL_REPORT_OPT_OUT] = "Opt-out",
                                        [TL_REPORT_WRONG_ADDRESS] = "Wrong number or address"};
    const char *channel = tl_name_of(&tl_channel_names, report->value);

    if (report->kind == TL_REPORT_BANKRUPTCY)
        TL_FORMAT_INTO(out, TL_WAITING_TEXT, "Chapter %u bankruptcy",
                       report->value == 0 ? 7u : report->value);
    else if (report->kind >= TL_REPORT_OPT_OUT && channel != NULL)
        tl_shorten(out, TL_WAITING_TEXT, "%s (%s)", names[report->kind], channel);
    else
        TL_FORMAT_INTO(out, TL_WAITING_TEXT, "%s", names[report->kind]);
    if (report->kind == TL_REPORT_BANKRUPTCY)
        add_day(out, ", filed ", report->on);
    else if (report->kind == TL_REPORT_DISCHARGE)
        add_day(out, " filed by ", report->on);
    add_day(out, report->kind == TL_REPORT_DEATH ? " on " : " from ", report->from_on);
    add_day(out, " to ", report->kind == TL_REPORT_SERVICE ? report->until_on : TL_DATE_NONE);
    return out;
}
