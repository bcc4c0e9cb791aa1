/* Prints the leaves of one case. */
#include "rig_show.h"

#include "rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static long long number_of(const struct tl_field *field, const union tl_body *body)
{
    const uint8_t *at = (const uint8_t *)body + field->offset;
    int64_t wide = 0;
    int32_t narrow = 0;

    if (field->kind == TL_FIELD_I64)
        memcpy(&wide, at, sizeof wide);
    if (field->kind == TL_FIELD_I32)
        memcpy(&narrow, at, sizeof narrow);
    if (field->kind == TL_FIELD_ENUM || field->kind == TL_FIELD_BOOL)
        narrow = *at;
    return narrow == TL_DATE_NONE ? 0 : wide + narrow;
}

void rig_show(const struct tl_id *id, uint16_t type, int32_t on, struct tl_bytes note,
              const union tl_body *body)
{
    const char *wanted = getenv("TALLY_SHOW_CASE");
    const struct tl_type_info *info = tl_type_find(type);
    struct tl_id shown;

    if (wanted == NULL)
        return;
    shown = rig_id((uint32_t)strtoul(wanted, NULL, 10));
    if (memcmp(shown.b, id->b, sizeof id->b) != 0)
        return;
    (void)printf("%d %s%s %.*s", (int)on, info->derived ? "  " : "", info->name, (int)note.len,
                 note.len == 0 ? "" : (const char *)note.ptr);
    for (size_t i = 0; i < info->body->count; i++) {
        const struct tl_field *field = &info->body->fields[i];

        if (number_of(field, body) != 0)
            (void)printf(" %s=%lld", field->name, number_of(field, body));
    }
    if (info->body == tl_type_find(TL_DECISION_ALERT)->body)
        (void)printf(" %.*s", (int)body->finding.why.len, (const char *)body->finding.why.ptr);
    (void)printf("\n");
}

unsigned rig_number_of(const struct tl_id *id)
{
    enum { CASES_MAX = 100000 };
    unsigned no = 0;

    while (no < CASES_MAX && memcmp(rig_id(no).b, id->b, sizeof id->b) != 0)
        no++;
    return no;
}
