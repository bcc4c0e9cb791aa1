/* Refuses an entry whose text is certainly personal data. */
#include "entry_guard.h"

#include "base/personal_lint.h"

#include "tl/entry.h"

#include <string.h>

static enum tl_status text_check(const char *name, struct tl_bytes text, struct tl_why *why)
{
    const char *what = tl_lint_certain(text);

    if (what == NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_REFUSED, "personal_data",
                        "%s contains %s, and the ledger would keep it forever, unencrypted", name,
                        what);
}

enum tl_status tl_entry_guard(struct tl_bytes bytes, struct tl_why *why)
{
    const struct tl_type_info *type;
    struct tl_entry entry;
    union tl_body body;
    enum tl_status status;

    if (tl_entry_decode(&entry, &body, &type, bytes) != TL_OK || !type->about_case)
        return TL_OK;
    status = text_check("ref", entry.ext_ref, why);
    for (size_t i = 0; status == TL_OK && i < type->body->count; i++) {
        const struct tl_field *field = &type->body->fields[i];
        struct tl_bytes text;

        if (field->kind != TL_FIELD_STR)
            continue;
        (void)memcpy(&text, (const uint8_t *)&body + field->offset, sizeof text);
        status = text_check(field->name, text, why);
    }
    return status;
}
