/* Builds a template's shape from the table of names. */
#include "private.h"

static const struct name {
    const char *text;
    unsigned group;
    enum tl_name_kind kind;
    unsigned inner;
} names[] = {
#define NAME(group, text, kind, inner, meaning)                                                    \
    {text, TL_NAMES_##group, TL_NAME_##kind, TL_NAMES_##inner},
#include "names.def"
#undef NAME
};

/* NOLINTNEXTLINE(misc-no-recursion): no group contains itself */
struct tl_json *tl_names_shape(unsigned groups)
{
    struct tl_json *shape = tl_json_object();

    for (const struct name *name = names; name < names + TL_COUNT(names); name++) {
        const bool is_list = name->kind == TL_NAME_TEXTS || name->kind == TL_NAME_LIST;
        struct tl_json *value;

        if ((name->group & groups) == 0)
            continue;
        if (name->inner != TL_NAMES_NONE)
            value = tl_names_shape(name->inner);
        else
            value = name->kind == TL_NAME_FLAG ? tl_json_bool(true) : tl_json_str("");
        tl_json_set(shape, name->text, is_list ? tl_json_list_of(value) : value);
    }
    return shape;
}
