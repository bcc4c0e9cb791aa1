/* Counts decisions by type, rule and reason, and makes rows of the counts, largest first. */
#include "decision_counts.h"

#include "mem.h"

static struct tl_decision_count kind_of(const struct tl_decision *decision)
{
    struct tl_decision_count kind = {.type = decision->type};
    struct tl_body_violation finding; /* begins like every finding */
    const struct tl_type_info *info = tl_type_find(decision->type);

    tl_bytes_copy(kind.rule, sizeof kind.rule, decision->rule);
    if (info != NULL &&
        (info->body == &tl_body_finding_record || info->body == &tl_body_violation_record) &&
        tl_record_decode(info->body, &finding, decision->body) == TL_OK) {
        kind.about = finding.about;
        tl_bytes_copy(kind.why, sizeof kind.why, finding.why);
    }
    return kind;
}

static bool same(const struct tl_decision_count *a, const struct tl_decision_count *b)
{
    return a->type == b->type && a->about == b->about && strcmp(a->rule, b->rule) == 0 &&
           strcmp(a->why, b->why) == 0;
}

void tl_decision_counts_add(struct tl_decision_counts *counts, const struct tl_decision *decision)
{
    struct tl_decision_count kind = kind_of(decision);

    for (size_t i = 0; i < counts->count; i++)
        if (same(&counts->kind[i], &kind)) {
            counts->kind[i].count++;
            return;
        }
    kind.count = 1;
    TL_APPEND(counts->kind, counts->count, counts->cap, kind);
}

TL_ORDER(by_count, struct tl_decision_count, TL_DESC(count), TL_ASC(type), TL_ASC(rule),
         TL_ASC(why));

static const char *type_name(uint16_t code)
{
    const struct tl_type_info *info = tl_type_find(code);

    return info != NULL ? info->name : "?";
}

void tl_decision_counts_rows(const struct tl_decision_counts *counts, struct tl_json *rows)
{
    TL_SORT(counts->kind, counts->count, by_count);
    for (size_t i = 0; i < counts->count; i++) {
        const struct tl_decision_count *kind = &counts->kind[i];
        struct tl_json *row =
            TL_OBJECT(TL_STR("type", type_name(kind->type)), TL_STR("rule", kind->rule));

        if (kind->about != 0)
            tl_json_set_str(row, "about", type_name(kind->about));
        tl_json_set_filled(row, "why", kind->why);
        tl_json_set_int(row, "count", (int64_t)kind->count);
        tl_json_add(rows, row);
    }
}

void tl_decision_counts_free(struct tl_decision_counts *counts)
{
    tl_mem_free(counts->kind);
    *counts = (struct tl_decision_counts){0};
}
