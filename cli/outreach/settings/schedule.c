/* Finds the ledger's policies, and decides which of them a member's staff may change. */
#include "schedule.h"

#include "checks.h"
#include "course.h"
#include "schedule_form.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/names.h"
#include "client/requests.h"
#include "workspace/inside.h"

#include "tl/policy_yaml.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SAMPLE_DUE_DAYS 30
#define OWNERS          (TL_ROLE_CREDITOR | TL_ROLE_DEBT_BUYER)

/* Shows each version on the ledger; the policy is lent for the call. */
static enum tl_status each_policy(struct tl_workspace *ws,
                                  void (*visit)(void *host, const struct tl_policy *policy),
                                  void *host, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_client *client;
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_ask_policies(client, &list, why);
    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        if (pair.key.len == 0 || pair.key.ptr[0] != TL_STATE_POLICY)
            continue;
        if (tl_policy_decode(policy, pair.value) == TL_OK)
            visit(host, policy);
        else
            status =
                tl_why_set(why, TL_ERR_ENCODING,
                           "cannot decode a policy: check that client and node versions match");
    }
    tl_mem_free(policy);
    return status;
}

static struct tl_json *head_of(const struct tl_policy *policy)
{
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "policy", policy->name);
    tl_json_set_int(row, "version", policy->version);
    tl_json_set_str(row, "title", policy->title);
    return row;
}

static void newest_keep(void *by_name, const struct tl_policy *policy)
{
    int64_t version = 0;

    (void)tl_json_number(tl_json_get(tl_json_get(by_name, policy->name), "version"), &version);
    if (policy->version > version)
        tl_json_set(by_name, policy->name, head_of(policy));
}

static void row_add(void *rows, const char *key, const struct tl_json *row)
{
    (void)key;
    tl_json_add(rows, tl_json_keep(row));
}

/* The node lists policies by hash, so the order would change with each new version. */
static struct tl_json *sorted(const struct tl_json *by_name)
{
    char *text = tl_json_dump_sorted(by_name);
    char ignored[80];
    struct tl_json *in_order = tl_json_parse(tl_bytes_str(text), ignored, sizeof ignored);
    struct tl_json *rows = tl_json_array();

    tl_json_each(in_order, row_add, rows);
    tl_json_free(in_order);
    tl_mem_free(text);
    return rows;
}

enum tl_status tl_schedules_list(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_json *by_name = tl_json_object();
    const enum tl_status status = each_policy(ws, newest_keep, by_name, why);

    if (status == TL_OK)
        *out = sorted(by_name);
    tl_json_free(by_name);
    return status;
}

/* ---- one policy ---- */

struct versions {
    const char *name;
    uint32_t wanted;
    struct tl_policy newest; /* version 0: none */
    struct tl_policy base;   /* the wanted one */
};

static void version_keep(void *host, const struct tl_policy *policy)
{
    struct versions *v = host;

    if (strcmp(policy->name, v->name) != 0)
        return;
    if (policy->version > v->newest.version)
        v->newest = *policy;
    if (policy->version == v->wanted)
        v->base = *policy;
}

static enum tl_status versions_read(struct tl_workspace *ws, struct versions *v, struct tl_why *why)
{
    const enum tl_status status = each_policy(ws, version_keep, v, why);

    if (status == TL_OK && v->newest.version == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "policy", "there is no such schedule");
    return status;
}

static bool is_self(const struct tl_workspace *ws, const struct tl_member *member)
{
    return tl_bytes_eq(member->id, tl_bytes_str(ws->key.member));
}

/* A policy's name is the ledger's, so a new version binds every member's new debts.  NULL: nothing
 * but this member's debts can follow it. */
static const char *others_concerned(struct tl_workspace *ws)
{
    struct tl_member member;
    bool owns = false;
    bool shared = false;

    for (uint32_t i = 0; tl_genesis_member(tl_names(ws->client), i, &member); i++) {
        owns = owns || ((member.roles & OWNERS) != 0 && is_self(ws, &member));
        shared = shared || ((member.roles & OWNERS) != 0 && !is_self(ws, &member));
    }
    if (!shared)
        return NULL;
    return owns ? "other creditors on this ledger can follow this schedule too, so the members "
                  "change it together"
                : "this schedule belongs to the creditors whose debts follow it";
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
        struct tl_json *row;

        if (!is_chosen && ((member.roles & TL_ROLE_AGENCY) == 0 || is_self(ws, &member)))
            continue;
        row = tl_json_object();
        tl_json_set(row, "id", tl_json_text(member.id));
        tl_json_set(row, "chosen", tl_json_bool(is_chosen));
        tl_json_add(rows, row);
    }
    return rows;
}

static int32_t sample_due_on(void)
{
    return tl_today() + SAMPLE_DUE_DAYS;
}

enum tl_status tl_schedule_show(struct tl_workspace *ws, const char *policy, struct tl_json **out,
                                struct tl_why *why)
{
    struct versions *v = tl_mem_new(1, sizeof *v);
    enum tl_status status;

    v->name = policy;
    status = versions_read(ws, v, why);
    if (status == TL_OK) {
        const char *fixed = others_concerned(ws);
        struct tl_json *values = fixed == NULL ? tl_schedule_values(&v->newest) : NULL;

        *out = head_of(&v->newest);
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

static bool are_equal(const struct tl_policy *a, const struct tl_policy *b)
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

    for (size_t i = 0; i < tl_json_count(known); i++)
        for (uint32_t k = 0; k < next->agency_count; k++)
            found += strcmp(tl_json_get_str(tl_json_at(known, i), "id"), next->agency[k].id) == 0;
    tl_json_free(known);
    return found == next->agency_count
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, "agencies", "choose among the ledger's agencies");
}

struct drafting {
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

static enum tl_status draft(struct tl_workspace *ws, const struct tl_json *values,
                            struct drafting *d, struct tl_why *why)
{
    static const char overtaken[] = "the schedule was changed meanwhile; open it again";
    struct tl_json *old_values;
    enum tl_status status;

    d->v.name = tl_json_get_str(values, "policy");
    d->v.wanted = (uint32_t)strtoul(tl_json_get_str(values, "version"), NULL, 10);
    status = versions_read(ws, &d->v, why);
    if (status != TL_OK)
        return status;
    if (others_concerned(ws) != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "%s", others_concerned(ws));
    if (d->v.base.version == 0)
        return tl_why_set(why, TL_ERR_USAGE, overtaken);
    old_values = tl_schedule_values(&d->v.base);
    if (old_values == NULL)
        return tl_why_set(why, TL_ERR_USAGE, by_hand);
    status = tl_schedule_build(&d->next, &d->v.base, values, why);
    if (status == TL_OK)
        status = agencies_check(ws, &d->next, old_values, why);
    if (status == TL_OK &&
        tl_policy_fits_rules(&d->next, tl_names(ws->client)->rules, why) != TL_OK)
        status = TL_ERR_USAGE;
    d->same = status == TL_OK && says_same(&d->next, old_values);
    d->published = status == TL_OK && are_equal(&d->next, &d->v.newest);
    tl_json_free(old_values);
    if (status == TL_OK && !d->published && d->v.newest.version != d->v.wanted)
        return tl_why_set(why, TL_ERR_USAGE, overtaken);
    return status;
}

enum tl_status tl_schedule_next(struct tl_workspace *ws, const struct tl_json *values,
                                struct tl_policy *out, bool *published, struct tl_why *why)
{
    struct drafting *d = tl_mem_new(1, sizeof *d);
    const enum tl_status status = draft(ws, values, d, why);

    *out = d->next;
    *published = d->published;
    tl_mem_free(d);
    return status;
}

enum tl_status tl_schedule_preview(struct tl_workspace *ws, const struct tl_json *values,
                                   struct tl_json **out, struct tl_why *why)
{
    struct drafting *d = tl_mem_new(1, sizeof *d);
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
        tl_effect_set(shown, book, ws->key.member,
                      (const struct tl_policy *const[]){&d->v.base, &d->next});
        tl_json_set(shown, "same", tl_json_bool(d->same));
        status = tl_db_status(book->db, why);
    }
    if (status == TL_OK)
        *out = tl_json_keep(shown);
    tl_json_free(shown);
    tl_json_free(typed);
    tl_mem_free(d);
    return status;
}

static void value_keep(void *into, const char *key, const struct tl_json *value)
{
    tl_json_set(into, key, tl_json_keep(value));
}

enum tl_status tl_schedule_check(const struct tl_checking *c, struct tl_why *why)
{
    struct drafting *d = tl_mem_new(1, sizeof *d);
    const enum tl_status status = draft(c->ws, c->typed, d, why);

    if (status == TL_OK && !d->same && !d->published) {
        tl_json_each(c->typed, value_keep, c->change->values);
        (void)snprintf(c->change->subject, TL_CHANGE_TEXT, "%s", d->next.name);
        (void)snprintf(c->change->what, TL_CHANGE_TEXT,
                       "Changed the schedule %s, to version %" PRIu32, d->next.name,
                       d->next.version);
    }
    tl_mem_free(d);
    return status;
}
