/* Frees and describes one upload. */
#include "upload.h"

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
    struct tl_json *view = tl_json_object();

    tl_json_set_str(view, "id", u->id);
    tl_json_set_str(view, "kind", kinds[u->work.kind]);
    tl_json_set_str(view, "file", u->work.file.name);
    tl_json_set_str(view, "customers_file", u->work.customers.name);
    tl_json_set_int(view, "run", u->work.run);
    tl_json_set_int(view, "began_s", u->began_s);
    tl_json_set(view, "options", tl_upload_copy(u->options));
    tl_json_set_str(view, "state", states[u->state]);
    if (u->label[0] != '\0') {
        struct tl_json *step = tl_json_object();

        tl_json_set_str(step, "label", u->label);
        tl_json_set_int(step, "done", (int64_t)u->done);
        tl_json_set_int(step, "total", (int64_t)u->total);
        tl_json_set(view, "progress", step);
    }
    return view;
}

bool tl_upload_is_busy(const struct upload *u)
{
    return u != NULL && (u->state == READING || u->state == RECORDING);
}
