/* Frees and describes one upload. */
#include "private.h"

#include "base/mem.h"

void tl_upload_files_delete(struct tl_upload_work *work)
{
    if (work->file.file != NULL)
        (void)fclose(work->file.file);
    if (work->customers.file != NULL)
        (void)fclose(work->customers.file);
    work->file.file = work->customers.file = NULL;
}

void tl_upload_free(struct upload *u)
{
    if (u == NULL)
        return;
    tl_turn_end(&u->turn);
    tl_upload_files_delete(&u->work);
    tl_upload_outcome_free(u->outcome);
    tl_json_free(u->options);
    tl_mem_free(u->owner);
    tl_mem_free(u);
}

struct tl_json *tl_upload_describe(const struct upload *u)
{
    static const char *const kinds[] = {"list", "bank", "undo"};
    static const char *const states[] = {"reading", "failed", "ready", "recording", "recorded"};
    struct tl_json *view = TL_OBJECT(
        TL_STR("id", u->id), TL_STR("kind", kinds[u->work.kind]), TL_STR("file", u->work.file.name),
        TL_STR("customers_file", u->work.customers.name), TL_INT("run", u->work.run),
        TL_INT("began_s", u->began_s), TL_TREE("options", tl_upload_copy(u->options)),
        TL_STR("state", states[u->state]));

    if (u->label[0] != '\0')
        tl_json_set(view, "progress",
                    TL_OBJECT(TL_STR("label", u->label), TL_INT("done", (int64_t)u->done),
                              TL_INT("total", (int64_t)u->total)));
    return view;
}

bool tl_upload_is_busy(const struct upload *u)
{
    return u != NULL && (u->state == READING || u->state == RECORDING);
}
