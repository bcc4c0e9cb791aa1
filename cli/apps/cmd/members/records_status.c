/* Reports lost records. */
#include "private.h"

#include "workspace/outgoing_guard.h"
#include "workspace/witness.h"

/* A status must not begin the records. */
static bool had_records(struct tl_workspace *ws)
{
    struct tl_records_mark known;

    return tl_workspace_place(ws, NULL) == TL_OK && ws->place.has_key &&
           tl_witness_read(ws, &known, NULL) == TL_OK && known.id[0] != '\0';
}

void tl_records_status(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_why why = {0};
    struct tl_json *problems;
    struct tl_json *problem;

    if (!had_records(ws) || tl_workspace_records_examine(ws, &why) == TL_OK ||
        !tl_records_are_lost(&why))
        return;
    problem = TL_OBJECT(TL_BOOL("failed", true), TL_STR("text", why.text),
                        TL_STR("command", "tally records recover"));
    problems = tl_json_array();
    tl_json_add(problems, problem);
    tl_json_set(row, "records_problems", problems);
}
