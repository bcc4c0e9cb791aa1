/* Says which file and which invoices a notice about the routine's folder means. */
#include "today.h"

#include "pages/areas.h"

#include "tl/dropped.h"

#define INVOICES_NAMED 5u
#define BOOKS          (TL_CAN_BOOKKEEP | TL_CAN_PERSONAL)

static struct tl_json *invoices_of(const struct tl_json *file)
{
    const struct tl_json *rows = tl_json_get(file, "rows");
    char text[TL_WHY_MAX] = "";
    size_t named = 0;

    for (; named < tl_json_count(rows) && named < INVOICES_NAMED; named++) {
        const struct tl_json *row = tl_json_at(rows, named);
        struct tl_json *name = tl_json_get_str(row, "number")[0] != '\0'
                                   ? tl_page_account(tl_json_get_str(row, "number"))
                                   : tl_say("line %lld", (long long)tl_json_get_int(row, "line"));

        tl_shorten_more(text, sizeof text, "%s%s", named > 0 ? ", " : "",
                        TL_BRIEF(40, tl_json_chars(name)));
        tl_json_free(name);
    }
    if (named < tl_json_count(rows))
        return tl_say("%s and %zu more", text, tl_json_count(rows) - named);
    return named > 0 ? tl_json_str(text) : NULL;
}

/* The routine's own words have paths and commands, for an operator.  Today is more urgent than
 * these details, so a failure leaves those words. */
static void describe_file(struct tl_page *page, struct tl_json *to, const struct tl_json *problem)
{
    const char *text = tl_json_get_str(problem, "text");
    struct tl_json *files;

    if (tl_dropped_files(page->ws, &files, &(struct tl_why){0}) != TL_OK)
        return;
    for (size_t i = 0; i < tl_json_count(files); i++) {
        const struct tl_json *file = tl_json_at(files, i);

        if (tl_json_has_str(file, "notice", text)) {
            tl_json_set(to, "invoices", invoices_of(file));
        } else if (i == 0 && tl_json_has_str(file, "state", "failed") &&
                   strstr(text, " failed, so ") != NULL) {
            tl_json_set(to, "text",
                        tl_say("The file “%s” failed, so no messages go out until you resolve it.",
                               tl_json_get_str(file, "name")));
        }
    }
    tl_json_free(files);
}

void tl_desk_describe_dropped(struct tl_page *page, struct tl_json *to,
                              const struct tl_json *problem)
{
    if (!tl_json_has_str(problem, "what", "files") || (BOOKS & ~page->can) != 0)
        return;
    describe_file(page, to, problem);
}
