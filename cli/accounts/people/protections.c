/* Reads a debtor's keys and protections from the reporting database. */
#include "protections.h"

#include "reporting/table.h"

#include "tl/json.h"

struct protection_reader {
    const struct tl_protected_reader *reader;
    struct tl_protected *p;
    bool current; /* the record is */
};

/* ---- by the record ---- */

static uint32_t facts_of(const struct tl_case *c, const struct tl_debtor *d)
{
    uint32_t facts = 0;

    for (enum tl_consumer_fact fact = 0; fact < TL_CONSUMER_FACTS; fact++)
        facts |= (uint32_t)tl_consumer_fact_stands(c, d, fact) << fact;
    return (d->holds >> TL_HOLD_DISCHARGED & 1u) != 0 ? facts | TL_FACT_BIT(BANKRUPT) : facts;
}

static void take_facts(struct tl_protected *p, const struct tl_case *c, const struct tl_debtor *d)
{
    p->has = facts_of(c, d);
    p->filed_on = c->bankruptcy_on != TL_DATE_NONE ? c->bankruptcy_on : c->floor_on;
    p->stay_over_on = d->bankruptcy_over_on;
    p->theft_on = c->idtheft_on;
    p->died_on = c->deceased_on;
    p->service_from_on = d->service_from_on;
    p->service_until_on = d->service_until_on;
    p->chapter = d->chapter;
}

static void take_case(struct protection_reader *r, const struct tl_db_row *row)
{
    struct tl_protected *p = r->p;
    struct tl_facets *facets = r->reader->facets;
    const struct tl_bytes member = tl_bytes_str(r->reader->member);
    struct tl_case c;

    if (tl_row_cell(row, "record")->kind == TL_CELL_NONE)
        return;
    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
        tl_db_fail(r->reader->book->db, TL_ERR_CORRUPT,
                   "a case in the reporting database is damaged");
        return;
    }
    tl_facets_read(facets, c.facets);
    r->current = tl_row_int(row, "party") + tl_row_int(row, "unplaced") != 0 && !c.undone;
    p->placed = !tl_bytes_eq(tl_row_bytes(row, "owner"), member);
    p->writable =
        tl_row_int(row, "party") != 0 && !c.undone &&
        (!p->placed || (tl_bytes_eq(tl_row_bytes(row, "holder"), member) && !tl_case_ended(&c)));
    p->open = p->writable && !tl_case_ended(&c);
    p->consumer = c.debt_class != TL_DEBT_COMMERCIAL || p->is.who.number > 0;
    p->arose_on = facets->f.incurred_on != TL_DATE_NONE && facets->f.incurred_on < c.opened_on
                      ? facets->f.incurred_on
                      : c.opened_on;
    p->ties = tl_ties_of(&facets->debtor[p->is.who.number]);
    if (r->current)
        take_facts(p, &c, &facets->debtor[p->is.who.number].d);
}

/* ---- by the entries ---- */

static const struct {
    const char *type;
    enum tl_consumer_fact fact;
    bool ends;
} entries[] = {{"DECEASED", TL_FACT_DECEASED, false},
               {"BANKRUPTCY_FILED", TL_FACT_BANKRUPT, false},
               {"BANKRUPTCY_DISCHARGED", TL_FACT_BANKRUPT, false},
               {"BANKRUPTCY_DISMISSED", TL_FACT_BANKRUPT, true},
               {"SCRA_ACTIVE", TL_FACT_MILITARY, false},
               {"SCRA_ENDED", TL_FACT_MILITARY, true},
               {"IDTHEFT_REPORT", TL_FACT_IDENTITY_THEFT, false},
               {"IDTHEFT_BLOCK", TL_FACT_IDENTITY_THEFT, false},
               {"IDTHEFT_RESCIND", TL_FACT_IDENTITY_THEFT, true},
               {"WRONG_NUMBER", TL_FACT_WRONG_NUMBER, false},
               {"CEASE_COMMUNICATION", TL_FACT_CEASE, false},
               {"ATTORNEY_REPRESENTED", TL_FACT_ATTORNEY, false},
               {"ATTORNEY_ENDED", TL_FACT_ATTORNEY, true}};

static uint32_t opt_out_of(const struct tl_json *body)
{
    uint8_t channel;

    for (enum tl_consumer_fact fact = 0; fact < TL_CONSUMER_FACTS; fact++)
        if (tl_consumer_fact_channel(fact, &channel) &&
            tl_json_has_str(body, "channel", tl_name_of(&tl_channel_names, channel)))
            return 1u << fact;
    return 0;
}

static uint32_t ended_by(const struct tl_json *body)
{
    static const uint32_t facts[] = {[TL_PROTECTION_CEASE] = TL_FACT_BIT(CEASE),
                                     [TL_PROTECTION_WRONG_NUMBER] = TL_FACT_BIT(WRONG_NUMBER),
                                     [TL_PROTECTION_DEATH] = TL_FACT_BIT(DECEASED),
                                     [TL_PROTECTION_BANKRUPTCY] = TL_FACT_BIT(BANKRUPT),
                                     [TL_PROTECTION_IDENTITY_THEFT] = TL_FACT_BIT(IDENTITY_THEFT)};
    uint8_t what;

    if (!tl_name_find(&tl_protection_names, tl_bytes_str(tl_json_get_str(body, "protection")),
                      &what))
        return 0;
    return what == TL_PROTECTION_OPT_OUT ? opt_out_of(body) : facts[what];
}

/* The fact that an entry is about, as a set. */
static uint32_t fact_of(const char *type, const struct tl_json *body, bool *ends)
{
    *ends = strcmp(type, "PROTECTION_ENDED") == 0;
    if (*ends)
        return ended_by(body);
    if (strcmp(type, "OPT_OUT") == 0)
        return opt_out_of(body);
    if (strcmp(type, "ADDRESS") == 0)
        return tl_json_has_str(body, "basis", tl_name_of(&tl_address_basis_names, TL_ADDRESS_WRONG))
                   ? TL_FACT_BIT(WRONG_NUMBER)
                   : 0;
    for (size_t i = 0; i < TL_COUNT(entries); i++) {
        *ends = entries[i].ends;
        if (strcmp(type, entries[i].type) == 0)
            return 1u << entries[i].fact;
    }
    return 0;
}

static int32_t day_in(const struct tl_json *body, const char *key, int32_t unless)
{
    return tl_book_date(tl_book_word(body, key), unless);
}

static void take_details(struct tl_protected *p, uint32_t fact, const struct tl_json *body,
                         int32_t on)
{
    if (fact == TL_FACT_BIT(DECEASED))
        p->died_on = day_in(body, "died_on", TL_DATE_NONE);
    if (fact == TL_FACT_BIT(IDENTITY_THEFT))
        p->theft_on = on;
    if (fact == TL_FACT_BIT(MILITARY)) {
        p->service_from_on = day_in(body, "from_on", on);
        p->service_until_on = day_in(body, "until_on", TL_DATE_NONE);
    }
    /* A discharge has no chapter, and its day is not that of the filing. */
    if (fact == TL_FACT_BIT(BANKRUPT) &&
        (tl_json_get(body, "chapter") != NULL || (p->entered & fact) == 0)) {
        p->filed_on = on;
        p->chapter = (uint8_t)tl_json_get_int(body, "chapter");
    }
}

static void take_entry(const struct protection_reader *r, const struct tl_db_row *row)
{
    struct tl_protected *p = r->p;
    struct tl_json *body =
        tl_book_body(r->reader->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    char type[40];
    uint32_t fact;
    bool ends;

    TL_ROW_COPY(type, row, "type");
    fact = tl_json_get_int(body, "debtor") == p->is.who.number ? fact_of(type, body, &ends) : 0;
    if (fact != 0 && ends) {
        p->entered &= ~fact;
        p->ours &= ~fact;
    } else if (fact != 0) {
        if (!r->current || fact != TL_FACT_BIT(MILITARY))
            take_details(p, fact, body, tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE));
        p->entered |= fact;
        p->ours |=
            tl_bytes_eq(tl_row_bytes(row, "author"), tl_bytes_str(r->reader->member)) ? fact : 0;
    }
    tl_json_free(body);
}

struct tl_protected tl_protected_read(const struct tl_protected_reader *reader,
                                      const struct tl_indexed *debtor)
{
    struct tl_protected p = {
        .is = *debtor, .consumer = true, .died_on = TL_DATE_NONE, .service_until_on = TL_DATE_NONE};
    struct protection_reader r = {reader, &p, false};
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&debtor->who.debt));

    TL_FIRST_ROW (row, reader->book->db,
                  "SELECT record, party, unplaced, owner, holder FROM case_now WHERE case_id = ?",
                  &id, 1)
        take_case(&r, row);
    if (p.has != 0 || !r.current)
        TL_FEW_ROWS (
            row, reader->book->db,
            "SELECT type, body, leaf, date, author FROM leaf WHERE case_id = ? AND void = 0"
            " AND type IN (" TL_PROTECTING_ENTRIES ") ORDER BY leaf",
            &id, 1)
            take_entry(&r, row);
    if (!r.current)
        p.has = p.entered;
    if (!r.current && p.service_until_on != TL_DATE_NONE &&
        p.service_until_on <= reader->book->closed_on)
        p.has &= ~TL_FACT_BIT(MILITARY);
    p.entered &= p.has;
    p.ours &= p.has;
    return p;
}

/* ---- between two debts ---- */

uint32_t tl_protected_lacks(const struct tl_protected *to, const struct tl_protected *from)
{
    uint32_t facts = from->has & ~to->has;

    if (to->arose_on > from->filed_on ||
        (to->stay_over_on != TL_DATE_NONE && to->stay_over_on >= from->filed_on))
        facts &= ~TL_FACT_BIT(BANKRUPT);
    if (from->theft_on != TL_DATE_NONE && to->arose_on > from->theft_on)
        facts &= ~TL_FACT_BIT(IDENTITY_THEFT);
    return facts;
}

static struct tl_day day_if(bool meant, int32_t day)
{
    return (struct tl_day){.given = meant && day != TL_DATE_NONE, .days = day};
}

struct tl_consumer_report_request tl_protected_report(const struct tl_protected *from,
                                                      enum tl_consumer_fact fact)
{
    const bool service = fact == TL_FACT_MILITARY;

    return (struct tl_consumer_report_request){
        .who.target.on = fact == TL_FACT_BANKRUPT
                             ? day_if(true, from->filed_on)
                             : day_if(fact == TL_FACT_IDENTITY_THEFT, from->theft_on),
        .fact = fact,
        .chapter = fact == TL_FACT_BANKRUPT ? from->chapter : 0,
        .since = service ? day_if(true, from->service_from_on)
                         : day_if(fact == TL_FACT_DECEASED, from->died_on),
        .until = day_if(service, from->service_until_on)};
}
