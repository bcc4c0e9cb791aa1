/* Repeats a customer's protections on debts that came later, and releases such holds again. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/links.h"
#include "records/moves.h"

#include "tl/case.h"
#include "tl/facets.h"

#define CARRIED "carried-"
#define ASKED   "asked-" /* a debtor's request: requests/make.c */

static const struct protection {
    uint32_t carries;
    uint16_t type;
    uint8_t hold;
    const char *types; /* a pattern for the entries that set it */
} protections[] = {
    {TL_CARRIES_CEASE, TL_ENTRY_CEASE_COMMUNICATION, TL_HOLD_CEASE, "CEASE_COMMUNICATION"},
    {TL_CARRIES_ATTORNEY, TL_ENTRY_ATTORNEY_REPRESENTED, TL_HOLD_ATTORNEY, "ATTORNEY_REPRESENTED"},
    {TL_CARRIES_PAUSE, TL_ENTRY_HARDSHIP, TL_HOLD_HARDSHIP, "HARDSHIP"},
    {TL_CARRIES_HOURS, TL_ENTRY_PREFERENCES, 0, "PREFERENCES%"},
    {TL_CARRIES_HOURS, TL_ENTRY_QUIET_DAYS, 0, "QUIET_DAYS"},
    {TL_CARRIES_REPORTS, TL_ENTRY_HOLD_SET, TL_HOLD_MANUAL, "HOLD_SET"},
    {TL_CARRIES_REPORTS, TL_ENTRY_HOLD_SET, TL_HOLD_BANKRUPTCY_STAY, "HOLD_SET"},
    {TL_CARRIES_REPORTS, TL_ENTRY_HOLD_SET, TL_HOLD_DECEASED, "HOLD_SET"},
    {TL_CARRIES_REPORTS, TL_ENTRY_HOLD_SET, TL_HOLD_SCRA, "HOLD_SET"}};

/* A debt, as it stands with one protection. */
struct debt {
    struct tl_id id;
    bool open; /* and the member may write to it */
    bool stands;
    union {
        struct tl_body_cease cease;
        struct tl_body_person person;
        struct tl_body_hardship hardship;
        struct tl_body_preferences preferences;
        struct tl_body_quiet_days quiet_days;
        struct tl_body_hold hold;
    } body;       /* that gives another debt the same */
    int64_t leaf; /* of the last entry that set it; 0: none */
    char ref[TL_EXT_REF_MAX + 1u];
};

struct carryover_planner {
    const struct tl_carried_holds *k;
    const struct protection *what;
    struct tl_facets *facets;
    struct debt *debt;
    size_t count;
    size_t cap;
};

/* ---- how the debts stand ---- */

static bool take_pause(struct tl_body_hardship *body, const struct tl_case *c,
                       const struct tl_facets *facets)
{
    *body = (struct tl_body_hardship){
        .reason = TL_HARDSHIP_OTHER, .from_on = tl_today(), .until_on = TL_DATE_NONE};
    for (uint32_t i = 0; i < facets->f.timed.count; i++)
        if (facets->timed[i].hold == TL_HOLD_HARDSHIP)
            body->until_on = facets->timed[i].until_on;
    return (c->fact_holds >> TL_HOLD_HARDSHIP & 1u) != 0 &&
           (body->until_on == TL_DATE_NONE || body->until_on >= body->from_on);
}

static bool take_standing(const struct carryover_planner *p, struct debt *debt,
                          const struct tl_case *c)
{
    const struct tl_debtor *d = &p->facets->debtor[0].d;

    switch (p->what->type) {
    case TL_ENTRY_HOLD_SET:
        debt->body.hold = (struct tl_body_hold){p->what->hold, tl_bytes_str("reported")};
        return (c->manual_holds >> p->what->hold & 1u) != 0;
    case TL_ENTRY_HARDSHIP:
        return take_pause(&debt->body.hardship, c, p->facets);
    case TL_ENTRY_PREFERENCES:
        debt->body.preferences = (struct tl_body_preferences){.quiet_from_min = d->quiet_from_min,
                                                              .quiet_to_min = d->quiet_to_min,
                                                              .no_work = d->no_work};
        return d->quiet_from_min != d->quiet_to_min || d->no_work;
    case TL_ENTRY_QUIET_DAYS:
        debt->body.quiet_days = (struct tl_body_quiet_days){.monday = (d->quiet_days & 1u) != 0,
                                                            .tuesday = (d->quiet_days & 2u) != 0,
                                                            .wednesday = (d->quiet_days & 4u) != 0,
                                                            .thursday = (d->quiet_days & 8u) != 0,
                                                            .friday = (d->quiet_days & 16u) != 0,
                                                            .saturday = (d->quiet_days & 32u) != 0,
                                                            .sunday = (d->quiet_days & 64u) != 0};
        return d->quiet_days != 0;
    case TL_ENTRY_CEASE_COMMUNICATION:
        debt->body.cease = (struct tl_body_cease){.written = true};
        break;
    default:
        debt->body.person = (struct tl_body_person){.debtor = 0};
    }
    return (d->holds >> p->what->hold & 1u) != 0;
}

#define ENTRIES " FROM leaf WHERE case_id = ? AND kind = 'entry' AND void = 0 AND type LIKE ? AND "

static void load(struct carryover_planner *p)
{
    struct tl_db *db = p->k->book->db;
    char body[64] = "%";

    if (p->what->type == TL_ENTRY_HOLD_SET)
        TL_FORMAT(body, "%%\"%s\"%%", tl_name_of(&tl_hold_names, p->what->hold));
    p->count = 0;
    TL_FEW_ROWS (
        row, db,
        "SELECT c.record, CASE WHEN c.party <> 0 AND c.ended = 0 AND ? IN (c.owner, c.holder)"
        " THEN 1 ELSE 0 END AS is_open FROM name n JOIN case_now c ON c.case_id = n.case_id"
        " WHERE n.customer = ? AND c.record IS NOT NULL AND (c.party <> 0 OR c.ended <> 0)"
        " AND c.owner = ?",
        TL_VALUES(p->k->member, p->k->customer, p->k->creditor)) {
        struct debt debt = {.open = tl_row_int(row, "is_open") != 0};
        struct tl_case c;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
            tl_db_fail(p->k->book->db, TL_ERR_CORRUPT,
                       "a case in the reporting database is damaged");
            break;
        }
        tl_facets_read(p->facets, c.facets);
        debt.id = c.id;
        debt.stands = take_standing(p, &debt, &c);
        TL_APPEND(p->debt, p->count, p->cap, debt);
    }
    for (size_t i = 0; i < p->count; i++)
        TL_FIRST_ROW (row, db,
                      "SELECT leaf, coalesce(ref, date) AS ref" ENTRIES
                      "body LIKE ? ORDER BY leaf DESC LIMIT 1",
                      TL_VALUES(TL_ID_TEXT(&p->debt[i].id), p->what->types, body)) {
            p->debt[i].leaf = tl_row_int(row, "leaf");
            TL_ROW_COPY(p->debt[i].ref, row, "ref");
        }
}

/* ---- what follows ---- */

static bool ref_begins(const struct debt *debt, const char *prefix)
{
    return strncmp(debt->ref, prefix, strlen(prefix)) == 0;
}

/* A hold that staff put on one invoice is about that invoice. */
static bool is_original(const struct carryover_planner *p, const struct debt *debt)
{
    return p->what->type == TL_ENTRY_HOLD_SET
               ? ref_begins(debt, ASKED)
               : debt->leaf != 0 && !ref_begins(debt, CARRIED) && !ref_begins(debt, TL_MOVE_REF);
}

/* The latest word counts for hours and days; anything else counts while any debt has it. */
static const struct debt *source_of(const struct carryover_planner *p)
{
    const bool latest = p->what->carries == TL_CARRIES_HOURS;
    const struct debt *best = NULL;

    for (size_t i = 0; i < p->count; i++) {
        const struct debt *debt = &p->debt[i];

        if (!is_original(p, debt))
            continue;
        if (best == NULL ||
            (latest || debt->stands == best->stands ? debt->leaf > best->leaf : debt->stands))
            best = debt;
    }
    return best;
}

/* A debt that has had this very protection lost it on purpose. */
static void carry(const struct carryover_planner *p, const struct debt *from, const struct debt *to)
{
    char ref[TL_EXT_REF_MAX + 1u];

    TL_FORMAT(ref, CARRIED "%.56s", from->ref);
    if (tl_db_number(p->k->book->db, "SELECT count(*)" ENTRIES "coalesce(ref, date) IN (?, ?)",
                     TL_VALUES(TL_ID_TEXT(&to->id), p->what->types, from->ref, ref), 0) == 0)
        p->k->add(p->k->host,
                  &(struct tl_entry){.type = p->what->type,
                                     .case_id = to->id,
                                     .value_date = tl_today(),
                                     .ext_ref = tl_bytes_str(ref)},
                  &from->body);
}

/* Only a hold is released: ending a cease or an attorney needs a reason that a person gives. */
static void release(const struct carryover_planner *p, const struct debt *debt)
{
    if (p->what->type == TL_ENTRY_HOLD_SET && ref_begins(debt, CARRIED) &&
        (p->k->holds >> p->what->hold & 1u) == 0)
        p->k->add(
            p->k->host,
            &(struct tl_entry){
                .type = TL_ENTRY_HOLD_RELEASE, .case_id = debt->id, .value_date = tl_today()},
            &(struct tl_body_hold){p->what->hold, tl_bytes_str("released on the other debts")});
}

static void plan_one(struct carryover_planner *p)
{
    const struct debt *source;

    load(p);
    source = source_of(p);
    for (size_t i = 0; i < p->count; i++) {
        const struct debt *debt = &p->debt[i];

        if (!debt->open || source == NULL || source->stands == debt->stands)
            continue;
        if (source->stands)
            carry(p, source, debt);
        else
            release(p, debt);
    }
}

void tl_carried_plan(const struct tl_carried_holds *carrying)
{
    struct carryover_planner p = {.k = carrying};

    p.facets = tl_mem_new(1, sizeof *p.facets);
    for (size_t i = 0; i < TL_COUNT(protections); i++) {
        p.what = &protections[i];
        if ((carrying->holds & p.what->carries) != 0)
            plan_one(&p);
    }
    tl_mem_free(p.facets);
    tl_mem_free(p.debt);
}
