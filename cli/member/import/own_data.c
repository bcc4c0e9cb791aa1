/* Tells which fields of a person came from the debtor. */
#include "own_data.h"

#include "base/words.h"

#include "tl/basics.h"

static bool ends_with(struct tl_bytes text, const char *end)
{
    const size_t len = strlen(end);

    return text.len >= len &&
           tl_word_same(tl_bytes(text.ptr + text.len - len, len), tl_bytes_str(end));
}

/* `marked` is the name of a mark without its ending, such as joint_street. */
static bool covers(struct tl_bytes marked, struct tl_bytes field)
{
    static const char *const postal[] = {"street2", "city", "state", "zip", "country"};
    const size_t prefix = marked.len - strlen("street");

    if (tl_word_same(marked, field))
        return true;
    if (!ends_with(marked, "street") || field.len <= prefix ||
        memcmp(marked.ptr, field.ptr, prefix) != 0)
        return false;
    for (size_t i = 0; i < TL_COUNT(postal); i++)
        if (tl_word_same(tl_bytes(field.ptr + prefix, field.len - prefix), tl_bytes_str(postal[i])))
            return true;
    return false;
}

bool tl_own_data_any(const struct tl_vault_text *stored, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (stored[i].value.len > 0 && ends_with(stored[i].name, TL_OWN_MARK))
            return true;
    return false;
}

bool tl_own_data_has(struct tl_list stored, struct tl_bytes field)
{
    struct tl_personal_field mark;

    while (tl_list_next(&stored, &tl_personal_field_record, &mark))
        if (mark.value.len > 0 && ends_with(mark.name, TL_OWN_MARK) &&
            (tl_bytes_eq(mark.name, field) ||
             covers(tl_bytes(mark.name.ptr, mark.name.len - strlen(TL_OWN_MARK)), field)))
            return true;
    return false;
}
