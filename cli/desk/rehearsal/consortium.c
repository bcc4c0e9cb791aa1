/* Prepares a sandbox as members prepare a real ledger, and opens the sample debt in it. */
#include "rehearsal.h"

#include "base/mem.h"
#include "show/shipped_law.h"

#include "tl/debt_facts.h"
#include "tl/scorecard.h"

struct founding {
    struct tl_rehearsal *r;
    enum tl_status status; /* the first failure; later entries are then left out */
    uint8_t document[TL_POLICY_BYTES_MAX];
    uint8_t entry[TL_ENTRY_BYTES_MAX];
};

static void submit(struct founding *f, uint32_t member, enum tl_type type, const void *body)
{
    struct tl_buf out = tl_buf(f->entry, sizeof f->entry);
    const struct tl_entry entry = {.type = (uint16_t)type, .value_date = f->r->today};

    if (f->status == TL_OK)
        f->status = tl_entry_encode(&out, &entry, body)
                        ? tl_sandbox_write(f->r->box, member, tl_buf_bytes(&out))
                        : TL_ERR_LIMIT;
}

static void publish_policy(struct founding *f)
{
    struct tl_buf out = tl_buf(f->document, sizeof f->document);

    if (!tl_policy_encode(f->r->policy, &out))
        f->status = TL_ERR_LIMIT;
    submit(f, 0, TL_ENTRY_POLICY_PUBLISH, &(struct tl_body_policy){tl_buf_bytes(&out)});
}

/* The card gives every debt the scenario's band, with that number as its score. */
static void publish_card(struct founding *f)
{
    struct tl_scorecard *card = tl_mem_new(1, sizeof *card);
    struct tl_buf out = tl_buf(f->document, sizeof f->document);

    *card = (struct tl_scorecard){.name = "scenario",
                                  .version = 1,
                                  .base = f->r->scenario->band,
                                  .features = 1,
                                  .bands = TL_SCORE_BANDS_MAX,
                                  .feature = {{.name = "payments", .bins = 1}}};
    for (uint32_t i = 0; i < TL_SCORE_BANDS_MAX; i++)
        card->band[i].from = (int32_t)i;
    if (!tl_scorecard_encode(card, &out))
        f->status = TL_ERR_LIMIT;
    submit(
        f, 0, TL_ENTRY_SCORECARD_PUBLISH,
        &(struct tl_body_scorecard){tl_bytes_str(f->r->policy->name), tl_buf_bytes(&out), false});
    tl_mem_free(card);
}

/* As `tally law adopt --accept-unreviewed` does, if a table ships for that area. */
static void adopt_table(struct founding *f, const char *area)
{
    struct tl_law_table *table = tl_shipped_table(area);
    struct tl_buf out = tl_buf(f->document, sizeof f->document);
    struct tl_hash hash;
    const struct tl_body_law_propose proposal = {tl_bytes(hash.b, sizeof hash.b), true};
    struct tl_body_approve approval;

    if (table == NULL)
        return;
    if (!tl_law_table_encode(table, &out))
        f->status = TL_ERR_LIMIT;
    tl_mem_free(table);
    tl_law_table_hash(&hash, tl_buf_bytes(&out));
    tl_law_change_hash(&approval.plan, &proposal);
    submit(f, 0, TL_ENTRY_LAW_PUBLISH, &(struct tl_body_law_table){tl_buf_bytes(&out)});
    submit(f, 0, TL_ENTRY_LAW_PROPOSE, &proposal);
    for (uint32_t member = 1; member < f->r->members; member++)
        submit(f, member, TL_ENTRY_LAW_APPROVE, &approval);
    f->r->has_table = true;
}

/* A city has its state's table as well as its own. */
static void adopt_tables(struct founding *f)
{
    const char *place = f->r->scenario->place;

    for (size_t len = 1; len <= strlen(place); len++) {
        TL_TEXT(area, "%.*s", (int)len, place);

        if (place[len] == '-' || place[len] == '\0')
            adopt_table(f, area);
    }
}

static void prepare_agencies(struct founding *f)
{
    const struct tl_rehearsal *r = f->r;

    for (uint32_t member = 1; member < r->members - 1u; member++) {
        if (r->scenario->agencies_licensed)
            submit(f, member, TL_ENTRY_LICENCE,
                   &(struct tl_body_licence){tl_bytes_str(r->member[member].id),
                                             tl_bytes_str(r->scenario->place), r->today,
                                             TL_DATE_NONE});
        if (r->scenario->agencies_accept)
            submit(f, member, TL_ENTRY_PLACEMENT_STANDING,
                   &(struct tl_body_standing){.accepts = true, .from_on = r->today});
    }
}

/* An import records the time zone of the address, and the kind of debt. */
static enum tl_status describe_consumer(struct tl_rehearsal *r)
{
    const uint16_t minutes = (uint16_t)tl_rehearsal_zone_min(r);
    const uint8_t zone[2] = {(uint8_t)(minutes >> 8u), (uint8_t)minutes};
    struct tl_body_debt_facts facts = tl_debt_facts_blank();
    const enum tl_status status = tl_rehearsal_write(
        r, TL_REHEARSED_SETUP, 0, (struct tl_entry){.type = TL_ENTRY_ZONES_FOUND},
        &(struct tl_body_zones_found){.zones = tl_bytes(zone, sizeof zone)});

    if (status != TL_OK || r->scenario->kind == TL_DEBT_KIND_UNKNOWN)
        return status;
    facts.kind = r->scenario->kind;
    facts.kind_by = TL_GIVEN_BY_ROW;
    return tl_rehearsal_write(r, TL_REHEARSED_SETUP, 0,
                              (struct tl_entry){.type = TL_ENTRY_DEBT_FACTS}, &facts);
}

static enum tl_status open_debt(struct tl_rehearsal *r)
{
    const struct tl_scenario *s = r->scenario;
    const struct tl_body_agreement agreement = {.debt_class = s->debt_class,
                                                .jurisdiction = tl_bytes_str(s->place),
                                                .currency = s->currency,
                                                .policy = tl_bytes_str(r->policy->name),
                                                .opened_on = tl_earlier(s->opened_on, s->due_on),
                                                .due_on = s->due_on,
                                                .principal_minor = s->amount_minor};
    const enum tl_status status = tl_rehearsal_write(
        r, TL_REHEARSED_SETUP, 0, (struct tl_entry){.type = TL_ENTRY_AGREEMENT}, &agreement);

    return status == TL_OK && s->debt_class == TL_DEBT_CONSUMER ? describe_consumer(r) : status;
}

enum tl_status tl_rehearsal_begin(struct tl_rehearsal *r, struct tl_why *why)
{
    const struct tl_scenario *s = r->scenario;
    struct founding *f;
    enum tl_status status;

    if (tl_rules_raised(s->rules, tl_rules_for_policy(r->policy)))
        return tl_why_set(why, TL_ERR_USAGE, "this policy needs rules %" PRIu32 ", not %" PRIu32,
                          tl_rules_for_policy(r->policy), s->rules);
    f = tl_mem_new(1, sizeof *f);
    f->r = r;
    publish_policy(f);
    if (s->band >= 0)
        publish_card(f);
    if (s->state_rules)
        adopt_tables(f);
    prepare_agencies(f);
    status = f->status;
    tl_mem_free(f);
    if (status == TL_OK && r->denied == NULL)
        status = open_debt(r);
    if (status == TL_OK && r->denied == NULL)
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE, "cannot open a debt under this policy: %s",
                      r->denied != NULL ? r->denied
                      : r->steps > 0 && r->step[r->steps - 1u].why != NULL
                          ? r->step[r->steps - 1u].why
                          : tl_status_text(status));
}
