/* Finds the ledger's policies, and decides which of them a member's staff may change. */
#include "schedule.h"

#include "checks.h"
#include "course.h"
#include "schedule_form.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/words.h"
#include "client/catalog.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "records/guests.h"
#include "records/schedules.h"
#include "workspace/inside.h"

#include "tl/policy_yaml.h"

#define OWNERS (TL_ROLE_CREDITOR | TL_ROLE_DEBT_BUYER)

/* Free the catalog whether or not this fails. */
static enum tl_status catalog_read(struct tl_workspace *ws, struct tl_catalog *catalog,
                                   struct tl_why *why)
{
    struct tl_client *client;
    const enum tl_status status = tl_workspace_client(ws, &client, why);

    *catalog = (struct tl_catalog){.count = 0};
    return status == TL_OK ? tl_catalog_read(catalog, client, ws->key.member, why) : status;
}

static struct tl_json *head_of(const struct tl_policy *policy)
{
    return TL_OBJECT(TL_STR("policy", policy->name), TL_INT("version", policy->version),
                     TL_STR("title", policy->title),
                     TL_STR("schedule", tl_policy_schedule(policy->name)),
                     TL_BYTES("family", tl_policy_family(tl_bytes_str(policy->name))));
}

enum tl_status tl_schedules_list(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_catalog catalog;
    const enum tl_status status = catalog_read(ws, &catalog, why);

    if (status == TL_OK)
        *out = tl_json_array();
    for (size_t i = 0; i < catalog.count && status == TL_OK; i++) {
        if (!tl_catalog_offers(&catalog, &catalog.at[i]))
            continue;
        tl_catalog_decode(&catalog.at[i], policy);
        tl_json_add(*out, head_of(policy));
    }
    tl_catalog_free(&catalog);
    tl_mem_free(policy);
    return status;
}

/* ---- one policy ---- */

struct versions {
    const char *name;
    uint32_t wanted;
    bool together;           /* the members adopted it */
    struct tl_policy newest; /* what the member's new debts get */
    struct tl_policy base;   /* the wanted one; version 0: none */
};

static enum tl_status versions_read(struct tl_workspace *ws, struct versions *v, struct tl_why *why)
{
    struct tl_catalog catalog;
    enum tl_status status = catalog_read(ws, &catalog, why);
    const struct tl_catalog_version *newest = tl_catalog_current(&catalog, v->name);
    const struct tl_catalog_version *base = tl_catalog_numbered(&catalog, v->name, v->wanted);

    if (newest != NULL) {
        tl_catalog_decode(newest, &v->newest);
        v->together = newest->together;
    } else if (status == TL_OK) {
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "policy", "there is no such schedule");
    }
    if (base != NULL)
        tl_catalog_decode(base, &v->base);
    tl_catalog_free(&catalog);
    return status;
}

static bool is_self(const struct tl_workspace *ws, const struct tl_member *member)
{
    return tl_bytes_eq(member->id, tl_bytes_str(ws->key.member));
}

/* Why this member cannot change the schedule by itself.  NULL: it can. */
static const char *others_concerned(struct tl_workspace *ws, const struct versions *v)
{
    struct tl_member member;
    bool owns = false;
    bool shared = false;

    for (uint32_t i = 0; tl_genesis_member(tl_names(ws->client), i, &member); i++) {
        owns = owns || ((member.roles & OWNERS) != 0 && is_self(ws, &member));
        shared = shared || ((member.roles & OWNERS) != 0 && !is_self(ws, &member));
    }
    if (v->together)
        return "the members adopted this schedule, so they change it together";
    return shared && !owns ? "this schedule belongs to the creditors whose debts follow it" : NULL;
}

enum tl_status tl_schedule_newest(struct tl_workspace *ws, const char *name, struct tl_policy *out,
                                  struct tl_why *why)
{
    struct versions *v = tl_mem_new(1, sizeof *v);
    enum tl_status status;

    v->name = name;
    status = versions_read(ws, v, why);
    if (status == TL_OK && others_concerned(ws, v) != NULL)
        status = tl_why_set(why, TL_ERR_USAGE, "%s", others_concerned(ws, v));
    *out = v->newest;
    tl_mem_free(v);
    return status;
}

static const char by_hand[] = "this schedule was written by hand and has rules that a form cannot "
                              "hold, so your operator changes it";

static bool has_word(const char *list, struct tl_bytes word)
{
    for (const char *at = list; *at != '\0'; at += strspn(at, ", ")) {
        const size_t len = strcspn(at, ", ");

        if (tl_bytes_eq(tl_bytes(at, len), word))
            return true;
        at += len;
    }
    return false;
}

static struct tl_json *agencies_of(struct tl_workspace *ws, const char *chosen)
{
    struct tl_json *rows = tl_json_array();
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(tl_names(ws->client), i, &member); i++) {
        const bool is_chosen = has_word(chosen, member.id);

        if (!is_chosen && ((member.roles & TL_ROLE_AGENCY) == 0 || is_self(ws, &member)))
            continue;
        tl_json_add(rows, TL_OBJECT(TL_BYTES("id", member.id), TL_BOOL("chosen", is_chosen)));
    }
    return rows;
}

/* A guest's share is in its terms, so a policy places with it without listing it. */
enum tl_status tl_guests_share_placements(struct tl_workspace *ws, bool *out, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    *out = false;
    if (status != TL_OK)
        return status;
    TL_GUESTS_IN (row, records, TL_GUEST_ACTIVE)
        *out = *out || row->terms.share != 0;
    return tl_db_status(records->db, why);
}

static int32_t sample_due_on(void)
{
    return tl_today() + TL_SAMPLE_DUE_DAYS;
}

enum tl_status tl_schedule_show(struct tl_workspace *ws, const char *policy, struct tl_json **out,
                                struct tl_why *why)
{
    struct versions *v = tl_mem_new(1, sizeof *v);
    bool guests = false;
    enum tl_status status = tl_guests_share_placements(ws, &guests, why);

    v->name = policy;
    if (status == TL_OK)
        status = versions_read(ws, v, why);
    if (status == TL_OK) {
        const char *fixed = others_concerned(ws, v);
        struct tl_json *values = fixed == NULL ? tl_schedule_values(&v->newest) : NULL;

        *out = head_of(&v->newest);
        tl_json_set_bool(*out, "guests", guests);
        tl_course_set(*out, &v->newest, sample_due_on());
        if (values != NULL)
            tl_json_set(*out, "agencies", agencies_of(ws, tl_json_get_str(values, "agencies")));
        else
            tl_json_set_str(*out, "fixed", fixed != NULL ? fixed : by_hand);
        tl_json_set(*out, "values", values);
    }
    tl_mem_free(v);
    return status;
}

/* ---- its next version ---- */

bool tl_policies_are_equal(const struct tl_policy *a, const struct tl_policy *b)
{
    uint8_t *memory = tl_mem_new(2, TL_POLICY_BYTES_MAX);
    struct tl_buf one = tl_buf(memory, TL_POLICY_BYTES_MAX);
    struct tl_buf two = tl_buf(memory + TL_POLICY_BYTES_MAX, TL_POLICY_BYTES_MAX);
    const bool equal = tl_policy_encode(a, &one) && tl_policy_encode(b, &two) &&
                       tl_bytes_eq(tl_buf_bytes(&one), tl_buf_bytes(&two));

    tl_mem_free(memory);
    return equal;
}

static enum tl_status agencies_check(struct tl_workspace *ws, const struct tl_policy *next,
                                     const struct tl_json *old_values, struct tl_why *why)
{
    struct tl_json *known = agencies_of(ws, tl_json_get_str(old_values, "agencies"));
    uint32_t found = 0;

    TL_EACH_ITEM (item, known)
        for (uint32_t k = 0; k < next->agency_count; k++)
            found += strcmp(tl_json_get_str(item, "id"), next->agency[k].id) == 0;
    tl_json_free(known);
    return found == next->agency_count
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, "agencies", "choose among the ledger's agencies");
}

/* A guest that was invited, or has left, is no reason to refuse a change of other steps. */
static enum tl_status offer_check(struct tl_workspace *ws, const struct tl_policy *next,
                                  const struct tl_policy *old, struct tl_why *why)
{
    bool guests = false;
    enum tl_status status;

    if (next->agency_count > 0 || tl_schedule_rule(next, "place") == NULL ||
        (old->agency_count == 0 && tl_schedule_rule(old, "place") != NULL))
        return TL_OK;
    status = tl_guests_share_placements(ws, &guests, why);
    if (status != TL_OK || guests)
        return status;
    return tl_why_field(why, TL_ERR_USAGE, "agencies",
                        "choose an agency, or leave the day of the offer empty");
}

struct schedule_drafter {
    struct versions v;
    struct tl_policy next;
    bool published;
    bool same; /* the values say what the newest version says */
};

static bool says_same(const struct tl_policy *next, const struct tl_json *old_values)
{
    struct tl_json *values = tl_schedule_values(next);
    bool same = true;

    for (const char *const *key = tl_setting_keys(TL_SETTING_SCHEDULE); *key != NULL; key++)
        same =
            same && (strcmp(*key, "version") == 0 ||
                     strcmp(tl_json_get_str(values, *key), tl_json_get_str(old_values, *key)) == 0);
    tl_json_free(values);
    return same;
}

static enum tl_status name_check(const char *family, const char *name, struct tl_why *why)
{
    if (strchr(family, ':') != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "policy", "start from a standard schedule");
    if (strlen(name) > TL_SCHEDULE_NAME_MAX || strpbrk(name, ":@") != NULL ||
        !tl_utf8_ok(tl_bytes_str(name)) || strlen(family) + strlen(name) >= TL_POLICY_NAME_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "new_name",
                            "choose a name of at most %u letters, without : or @",
                            TL_SCHEDULE_NAME_MAX);
    return TL_OK;
}

/* Makes the next version the first of a further schedule. */
static enum tl_status draft_new(struct tl_workspace *ws, const char *name,
                                struct schedule_drafter *d, struct tl_why *why)
{
    struct tl_catalog catalog = {.count = 0};
    enum tl_status status = name_check(d->v.name, name, why);

    if (status != TL_OK)
        return status;
    memset(d->next.name, 0, sizeof d->next.name);
    memset(d->next.title, 0, sizeof d->next.title);
    (void)tl_schedule_policy(d->next.name, sizeof d->next.name, tl_bytes_str(d->v.name), name);
    TL_COPY(d->next.title, name);
    d->next.version = 1;
    d->same = d->published = false;
    status = catalog_read(ws, &catalog, why);
    for (size_t i = 0; i < catalog.count && status == TL_OK; i++) {
        const struct tl_catalog_version *other = &catalog.at[i];

        if (other->source == TL_POLICY_MISSING || other->source == TL_POLICY_TO_COPY ||
            !tl_bytes_eq(tl_policy_family(tl_bytes_str(other->name)), tl_bytes_str(d->v.name)) ||
            !tl_word_same(tl_bytes_str(tl_policy_schedule(other->name)), tl_bytes_str(name)))
            continue;
        tl_catalog_decode(other, &d->v.newest);
        d->published =
            strchr(other->name, ':') != NULL && tl_policies_are_equal(&d->next, &d->v.newest);
        if (!d->published)
            status =
                tl_why_field(why, TL_ERR_USAGE, "new_name", "a schedule has that name already");
    }
    tl_catalog_free(&catalog);
    if (status == TL_OK && strchr(d->next.name, ':') == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "new_name", "a schedule has that name already");
    return status;
}

static enum tl_status draft(struct tl_workspace *ws, const struct tl_json *values,
                            struct schedule_drafter *d, struct tl_why *why)
{
    static const char overtaken[] = "the schedule was changed meanwhile; open it again";
    struct tl_json *old_values;
    enum tl_status status;

    d->v.name = tl_json_get_str(values, "policy");
    d->v.wanted = (uint32_t)strtoul(tl_json_get_str(values, "version"), NULL, 10);
    status = versions_read(ws, &d->v, why);
    if (status != TL_OK)
        return status;
    if (tl_rules_need(ws->client, TL_RULES_OFFICE, why) != TL_OK)
        return TL_ERR_USAGE;
    if (others_concerned(ws, &d->v) != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "%s", others_concerned(ws, &d->v));
    if (d->v.base.version == 0)
        return tl_why_set(why, TL_ERR_USAGE, overtaken);
    old_values = tl_schedule_values(&d->v.base);
    if (old_values == NULL)
        return tl_why_set(why, TL_ERR_USAGE, by_hand);
    status = tl_schedule_build(&d->next, &d->v.base, values, why);
    if (d->next.confirm_days == 0)
        d->next.confirm_days = TL_SCHEDULE_CONFIRM_DAYS;
    if (status == TL_OK)
        status = agencies_check(ws, &d->next, old_values, why);
    if (status == TL_OK)
        status = offer_check(ws, &d->next, &d->v.base, why);
    d->same = status == TL_OK && says_same(&d->next, old_values);
    d->published = status == TL_OK && tl_policies_are_equal(&d->next, &d->v.newest);
    tl_json_free(old_values);
    if (status == TL_OK && tl_json_get_str(values, "new_name")[0] != '\0')
        return draft_new(ws, tl_json_get_str(values, "new_name"), d, why);
    if (status == TL_OK && !d->published && d->v.newest.version != d->v.wanted)
        return tl_why_set(why, TL_ERR_USAGE, overtaken);
    return status;
}

enum tl_status tl_schedule_next(struct tl_workspace *ws, const struct tl_json *values,
                                struct tl_policy *out, bool *published, struct tl_why *why)
{
    struct schedule_drafter *d = tl_mem_new(1, sizeof *d);
    const enum tl_status status = draft(ws, values, d, why);

    *out = d->next;
    *published = d->published;
    tl_mem_free(d);
    return status;
}

/* The policy's bytes in base64, as a trial takes them. */
static struct tl_json *compiled_of(const struct tl_policy *policy)
{
    struct tl_buf bytes = tl_buf(tl_mem_new(TL_POLICY_BYTES_MAX, 1), TL_POLICY_BYTES_MAX);
    struct tl_json *text =
        tl_policy_encode(policy, &bytes) ? tl_json_base64(tl_buf_bytes(&bytes)) : NULL;

    tl_mem_free(bytes.ptr);
    return text;
}

enum tl_status tl_schedule_preview(struct tl_workspace *ws, const struct tl_json *values,
                                   struct tl_json **out, struct tl_why *why)
{
    struct schedule_drafter *d = tl_mem_new(1, sizeof *d);
    struct tl_json *shown = tl_json_object();
    struct tl_json *typed = NULL;
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_typed_values(TL_SETTING_SCHEDULE, values, &typed, why);

    if (status == TL_OK)
        status = draft(ws, typed, d, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK) {
        tl_course_set(shown, &d->next, sample_due_on());
        tl_json_set(shown, "compiled", compiled_of(&d->next));
        tl_effect_set(shown, book, ws->key.member,
                      (const struct tl_policy *const[]){&d->v.base, &d->next}, NULL);
        tl_json_set_bool(shown, "same", d->same);
        status = tl_db_status(book->db, why);
    }
    if (status == TL_OK)
        *out = tl_json_keep(shown);
    tl_json_free(shown);
    tl_json_free(typed);
    tl_mem_free(d);
    return status;
}

enum tl_status tl_schedule_check(const struct tl_settings_check *c, struct tl_why *why)
{
    struct schedule_drafter *d = tl_mem_new(1, sizeof *d);
    const enum tl_status status = draft(c->ws, c->typed, d, why);

    if (status == TL_OK && !d->same && !d->published) {
        tl_json_merge(c->change->values, c->typed);
        TL_FORMAT_INTO(c->change->subject, TL_CHANGE_TEXT, "%s", d->next.name);
        if (d->next.version == 1)
            tl_shorten(c->change->what, TL_CHANGE_TEXT, "Added the schedule %s", d->next.title);
        else
            tl_shorten(
                c->change->what, TL_CHANGE_TEXT, "Changed the schedule %s, to version %" PRIu32,
                strchr(d->next.name, ':') != NULL ? d->next.title : d->next.name, d->next.version);
    }
    tl_mem_free(d);
    return status;
}
