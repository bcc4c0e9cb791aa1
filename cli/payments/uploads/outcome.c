/* Keeps a result, with its long list on disk, and gives it back a page at a time. */
#include "private.h"

#include "base/mem.h"
#include "base/spool.h"

#include <unistd.h>

static bool is_problem(const struct tl_json *row)
{
    return tl_json_get_bool(row, "blocked") || tl_json_get_bool(row, "stays") ||
           strcmp(tl_json_get_str(row, "change"), "not recorded") == 0 ||
           tl_json_get_bool(row, "flagged");
}

static size_t group_find(const struct tl_upload_outcome *o, const char *word)
{
    size_t i = 0;

    while (i < o->groups && strcmp(o->group[i].word, word) != 0)
        i++;
    return i;
}

/* The words come from fixed sets, which have fewer than TL_OUTCOME_GROUPS. */
static uint8_t group_count(struct tl_upload_outcome *o, const struct tl_json *row)
{
    const char *word =
        tl_json_get_str(row, tl_json_get(row, "change") != NULL ? "change" : "state");
    const size_t i = group_find(o, word);

    if (i == TL_OUTCOME_GROUPS || word[0] == '\0')
        return TL_OUTCOME_GROUPS;
    if (i == o->groups)
        TL_FORMAT_INTO(o->group[o->groups++].word, sizeof o->group[0].word, "%s", word);
    o->group[i].rows++;
    return (uint8_t)i;
}

static enum tl_status spool_row(struct tl_upload_outcome *o, const struct tl_json *row,
                                const char *text, struct tl_why *why)
{
    const size_t len = strlen(text);

    if (o->file == NULL)
        o->file = tl_spool_file(o->temp_dir);
    if (o->file == NULL || fwrite(text, 1, len, o->file) != len)
        return tl_why_errno(why, TL_ERR_IO, "cannot keep the rows in a temporary file");
    TL_APPEND(o->row, o->rows, o->cap,
              (struct tl_outcome_row){.at = o->size,
                                      .len = (uint32_t)len,
                                      .group = group_count(o, row),
                                      .problem = is_problem(row)});
    o->problems += is_problem(row);
    o->size += len;
    return TL_OK;
}

static void keep_row(struct tl_upload_outcome *o, const struct tl_section *section,
                     const struct tl_json *row)
{
    struct tl_json *list;

    if (section->key == NULL) {
        tl_json_merge(o->result, row);
    } else if (!section->list) {
        tl_json_set(o->result, section->key, tl_json_keep(row));
    } else {
        list = tl_json_keep(tl_json_get(o->result, section->key));
        list = list != NULL ? list : tl_json_array();
        tl_json_add(list, tl_json_keep(row));
        tl_json_set(o->result, section->key, list);
    }
}

/* The long list is the one that CSV has. */
static enum tl_status take_row(struct tl_sink *sink, size_t index, const struct tl_json *row,
                               struct tl_why *why)
{
    struct tl_upload_outcome *o = (struct tl_upload_outcome *)sink;
    const struct tl_section *section = &sink->shape->section[index];
    char *text = tl_json_dump(row);
    enum tl_status status = TL_OK;

    tl_result_hash_add(&o->hashing, index, text);
    if (section->list && section->in == 0)
        status = spool_row(o, row, text, why);
    else
        keep_row(o, section, row);
    tl_mem_free(text);
    return status;
}

static enum tl_status take_end(struct tl_sink *sink, struct tl_why *why)
{
    struct tl_upload_outcome *o = (struct tl_upload_outcome *)sink;

    if (o->file != NULL && fflush(o->file) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot keep the rows in a temporary file");
    tl_result_hash_end(&o->hashing, &o->plan);
    o->complete = true;
    return TL_OK;
}

struct tl_upload_outcome *tl_upload_outcome_new(const char *temp_dir)
{
    struct tl_upload_outcome *o = tl_mem_new(1, sizeof *o);

    o->sink = (struct tl_sink){.row = take_row, .end = take_end};
    o->view = tl_json_object();
    o->result = tl_json_object();
    o->temp_dir = temp_dir;
    tl_result_hash_begin(&o->hashing);
    return o;
}

void tl_upload_outcome_free(struct tl_upload_outcome *outcome)
{
    if (outcome == NULL)
        return;
    if (!outcome->complete)
        tl_result_hash_end(&outcome->hashing, &outcome->plan);
    if (outcome->file != NULL)
        (void)fclose(outcome->file);
    tl_json_free(outcome->view);
    tl_json_free(outcome->result);
    tl_mem_free(outcome->row);
    tl_mem_free(outcome);
}

/* ---- showing ---- */

static struct tl_json *parsed(char *take, size_t len)
{
    struct tl_json *tree = tl_json_try(tl_bytes(take, len));

    tl_mem_free(take);
    return tree;
}

struct tl_json *tl_upload_copy(const struct tl_json *tree)
{
    char *text = tl_json_dump(tree);

    return parsed(text, strlen(text));
}

static struct tl_json *row_read(const struct tl_upload_outcome *o, const struct tl_outcome_row *row)
{
    char *text = tl_mem_new(row->len + 1u, 1);
    const ssize_t got = pread(fileno(o->file), text, row->len, (off_t)row->at);

    return parsed(text, got == (ssize_t)row->len ? row->len : 0);
}

static enum tl_status rows_show(const struct tl_upload_outcome *o,
                                const struct tl_upload_view_request *request, struct tl_json *view,
                                struct tl_why *why)
{
    const bool problems = request->group != NULL && strcmp(request->group, TL_UPLOAD_PROBLEMS) == 0;
    const size_t group = request->group != NULL ? group_find(o, request->group) : 0;
    struct tl_json *rows = tl_json_array();
    uint64_t count = 0;

    tl_json_set(view, "rows", rows);
    for (size_t i = 0; i < o->rows; i++) {
        struct tl_json *row;

        if (problems ? !o->row[i].problem : request->group != NULL && o->row[i].group != group)
            continue;
        if (count++ < request->offset || tl_json_count(rows) >= request->limit)
            continue;
        row = row_read(o, &o->row[i]);
        if (row == NULL)
            return tl_why_set(why, TL_ERR_IO, "cannot read the rows from their temporary file");
        tl_json_add(rows, row);
    }
    tl_json_set_int(view, "row_count", (int64_t)count);
    return TL_OK;
}

static void group_add(struct tl_json *groups, const char *word, uint64_t rows)
{
    tl_json_add(groups, TL_OBJECT(TL_STR("group", word), TL_INT("rows", (int64_t)rows)));
}

enum tl_status tl_upload_outcome_show(const struct tl_upload_outcome *outcome,
                                      const struct tl_upload_view_request *request,
                                      struct tl_json *view, struct tl_why *why)
{
    struct tl_json *parts = tl_upload_copy(outcome->view);
    struct tl_json *groups;

    tl_json_merge(view, parts);
    tl_json_free(parts);
    if (!outcome->complete)
        return TL_OK;
    groups = tl_json_array();
    for (size_t i = 0; i < outcome->groups; i++)
        group_add(groups, outcome->group[i].word, outcome->group[i].rows);
    if (outcome->problems > 0)
        group_add(groups, TL_UPLOAD_PROBLEMS, outcome->problems);
    TL_SET(view, TL_TREE("groups", groups), TL_TREE("result", tl_upload_copy(outcome->result)),
           TL_TREE("plan", tl_json_hex(tl_bytes(outcome->plan.b, TL_HASH_BYTES))),
           TL_BOOL("stopped", outcome->stopped));
    return rows_show(outcome, request, view, why);
}

/* ---- for another server ---- */

/* A row is one number: its length, its group, and whether it is a problem. */
struct tl_json *tl_upload_outcome_save(const struct tl_upload_outcome *outcome)
{
    struct tl_json *saved = tl_json_object();
    struct tl_json *groups = tl_json_array();
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < outcome->groups; i++)
        group_add(groups, outcome->group[i].word, outcome->group[i].rows);
    for (const struct tl_outcome_row *row = outcome->row; tl_json_count(rows) < outcome->rows;
         row++)
        tl_json_add(rows, tl_json_int((int64_t)row->len << 9 | row->group << 1 | row->problem));
    TL_SET(saved, TL_TREE("view", tl_upload_copy(outcome->view)),
           TL_TREE("result", tl_upload_copy(outcome->result)),
           TL_TREE("plan", tl_json_hex(tl_bytes(outcome->plan.b, TL_HASH_BYTES))),
           TL_BOOL("complete", outcome->complete), TL_BOOL("stopped", outcome->stopped),
           TL_TREE("groups", groups), TL_TREE("rows", rows));
    return saved;
}

struct tl_upload_outcome *tl_upload_outcome_load(const struct tl_json *saved, FILE *file)
{
    struct tl_upload_outcome *o = tl_upload_outcome_new(NULL);
    const struct tl_json *groups = tl_json_get(saved, "groups");
    const struct tl_json *rows = tl_json_get(saved, "rows");

    tl_json_merge(o->view, tl_json_get(saved, "view"));
    tl_json_merge(o->result, tl_json_get(saved, "result"));
    o->file = file;
    o->stopped = tl_json_get_bool(saved, "stopped");
    if (!tl_json_get_bool(saved, "complete"))
        return o;
    tl_result_hash_end(&o->hashing, &o->plan);
    o->complete = true;
    o->stopped |= !tl_unhex(o->plan.b, TL_HASH_BYTES, tl_json_get_str(saved, "plan"));
    for (; o->groups < tl_json_count(groups) && o->groups < TL_OUTCOME_GROUPS; o->groups++) {
        const struct tl_json *group = tl_json_at(groups, o->groups);

        TL_FORMAT_INTO(o->group[o->groups].word, sizeof o->group[0].word, "%s",
                       tl_json_get_str(group, "group"));
        o->group[o->groups].rows = (uint64_t)tl_json_get_int(group, "rows");
    }
    o->row = tl_mem_grow(o->row, &o->cap, tl_json_count(rows) + 1u, sizeof *o->row);
    for (int64_t row; file != NULL && tl_json_number(tl_json_at(rows, o->rows), &row); o->rows++) {
        o->row[o->rows] = (struct tl_outcome_row){o->size, (uint32_t)((uint64_t)row >> 9),
                                                  (uint8_t)((uint64_t)row >> 1), (row & 1) != 0};
        o->size += o->row[o->rows].len;
        o->problems += o->row[o->rows].problem;
    }
    return o;
}
