/* Keeps the copies of uploads: one item lists them all, and each has items for its large parts. */
#include "private.h"

#include "base/mem.h"
#include "base/spool.h"
#include "base/today.h"

#define LIST ((struct tl_item_name){"uploads", ""})
/* Another server may hold an upload's turn for a moment, to see whether it is free. */
#define TURN_WAIT_MS 2000u

enum part { PART_FILE, PART_CUSTOMERS, PART_OUTCOME, PART_ROWS, PARTS };

static struct tl_item_name part_of(const struct upload *u, enum part part)
{
    static const char *const kinds[PARTS] = {"upload file", "upload customers", "upload outcome",
                                             "upload rows"};

    return (struct tl_item_name){kinds[part], u->id};
}

/* The caller's array of those that have not expired. */
static struct tl_json *list_read(const struct tl_shared_uploads *shared, struct tl_records *records)
{
    struct tl_json *all = tl_item_get(records, LIST);
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (item, all)
        if (tl_json_get_int(item, "began_s") + shared->keep_s > tl_now_s())
            tl_json_add(list, tl_json_keep(item));
    tl_json_free(all);
    return list;
}

static const struct tl_json *entry_of(const struct tl_json *list, const char *id, const char *owner)
{
    TL_EACH_ITEM (item, list)
        if (tl_json_has_str(item, "id", id) && tl_json_has_str(item, "owner", owner))
            return item;
    return NULL;
}

static enum tl_status turn_take(const struct tl_shared_uploads *shared, struct upload *u,
                                uint32_t wait_ms, struct tl_why *why)
{
    return tl_item_store_turn(shared->store, &u->turn, (struct tl_turn_name){"upload", u->id},
                              wait_ms, why);
}

/* ---- writing ---- */

static void parts_write(struct tl_records *records, const struct upload *u, int64_t life_s)
{
    const struct tl_kept_file *files[] = {&u->work.file, &u->work.customers};
    struct tl_json *saved;

    for (unsigned part = PART_FILE; part <= PART_CUSTOMERS; part++)
        if (files[part]->file == NULL)
            tl_item_drop(records, part_of(u, (enum part)part));
        else if (u->version == 0)
            tl_item_put_file(records, part_of(u, (enum part)part), fileno(files[part]->file),
                             life_s);
    if (!u->unsaved)
        return;
    saved = tl_upload_outcome_save(u->outcome);
    tl_item_put(records, part_of(u, PART_OUTCOME), saved, life_s);
    if (u->outcome->complete && u->outcome->file != NULL)
        tl_item_put_file(records, part_of(u, PART_ROWS), fileno(u->outcome->file), life_s);
    else
        tl_item_drop(records, part_of(u, PART_ROWS));
    tl_json_free(saved);
}

static struct tl_json *entry_new(const struct upload *u, int64_t version)
{
    struct tl_json *entry = tl_upload_describe(u);

    TL_SET(entry, TL_STR("owner", u->owner), TL_INT("kind_number", u->work.kind),
           TL_INT("state_number", u->state), TL_STR("confirmed", u->confirmed),
           TL_INT("version", version));
    return entry;
}

/* Gives the new version. */
static int64_t copy_write(const struct tl_shared_uploads *shared, struct tl_records *records,
                          const struct upload *u, const struct tl_json *before)
{
    const struct tl_json *old = entry_of(before, u->id, u->owner);
    const int64_t version = tl_json_get_int(old, "version") + 1;
    struct tl_json *list = tl_json_array();

    TL_EACH_ITEM (item, before)
        if (item != old)
            tl_json_add(list, tl_json_keep(item));
    for (unsigned part = 0; part < PARTS && u->canceled; part++)
        tl_item_drop(records, part_of(u, (enum part)part));
    if (!u->canceled) {
        tl_json_add(list, entry_new(u, version));
        parts_write(records, u, u->began_s + shared->keep_s - tl_now_s());
    }
    tl_item_put(records, LIST, list, shared->keep_s);
    tl_json_free(list);
    return version;
}

/* While this server planned, another may have canceled it or taken it over.  What was recorded
 * stands. */
static bool is_overtaken(const struct upload *u, const struct tl_json *entry)
{
    return u->version != 0 && (entry == NULL || (u->state != RECORDED &&
                                                 tl_json_get_int(entry, "version") != u->version));
}

static enum tl_status store(const struct tl_shared_uploads *shared, struct upload *u,
                            struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *list;
    int64_t version = u->version;
    enum tl_status status = tl_item_store_begin(shared->store, &records, why);

    if (status != TL_OK)
        return status;
    list = list_read(shared, records);
    if (!is_overtaken(u, entry_of(list, u->id, u->owner)))
        version = copy_write(shared, records, u, list);
    tl_json_free(list);
    status = tl_item_store_end(shared->store, why);
    if (status == TL_OK) {
        u->version = version;
        u->unsaved = false;
    }
    return status;
}

enum tl_status tl_shared_write(const struct tl_shared_uploads *shared, struct upload *u,
                               struct tl_why *why)
{
    const bool works = tl_upload_is_busy(u) && !u->elsewhere && !u->canceled;
    enum tl_status status =
        works && u->turn.turns == NULL ? turn_take(shared, u, TURN_WAIT_MS, why) : TL_OK;

    if (status == TL_ERR_CONFLICT)
        return tl_why_set(why, TL_ERR_FULL, "another server still reads the file; try again");
    if (status == TL_OK)
        status = store(shared, u, why);
    if (!u->taken && (status != TL_OK || !works))
        tl_turn_end(&u->turn);
    return status;
}

/* ---- reading ---- */

/* NULL: the records have none, or have failed. */
static FILE *file_read(struct tl_records *records, const struct upload *u, enum part part)
{
    FILE *file = tl_spool_file(u->work.config->temp_dir);

    if (file == NULL)
        tl_db_fail(records->db, TL_ERR_IO, "cannot make a temporary file");
    else if (tl_item_get_file(records, part_of(u, part), file))
        return file;
    else
        (void)fclose(file);
    return NULL;
}

static void kept_read(struct tl_records *records, struct upload *u, enum part part,
                      const char *name)
{
    struct tl_kept_file *kept = part == PART_FILE ? &u->work.file : &u->work.customers;

    TL_COPY(kept->name, name);
    kept->file = name[0] != '\0' ? file_read(records, u, part) : NULL;
    if (kept->file != NULL)
        TL_FORMAT(kept->path, "/dev/fd/%d", fileno(kept->file));
}

static struct upload *upload_read(struct tl_records *records, struct tl_upload_name name,
                                  const struct tl_json *entry)
{
    struct upload *u = tl_mem_new(1, sizeof *u);

    TL_COPY(u->id, name.id);
    u->owner = tl_mem_copy(name.owner, strlen(name.owner));
    u->began_s = tl_json_get_int(entry, "began_s");
    u->work = (struct tl_upload_work){
        .kind = (enum tl_upload_kind)((uint64_t)tl_json_get_int(entry, "kind_number") %
                                      (TL_UPLOAD_UNDO + 1u)),
        .config = name.config,
        .run = tl_json_get_int(entry, "run")};
    kept_read(records, u, PART_FILE, tl_json_get_str(entry, "file"));
    kept_read(records, u, PART_CUSTOMERS, tl_json_get_str(entry, "customers_file"));
    return u;
}

static void state_read(struct tl_records *records, struct upload *u, const struct tl_json *entry)
{
    struct tl_json *saved = tl_item_get(records, part_of(u, PART_OUTCOME));
    FILE *rows = saved != NULL ? file_read(records, u, PART_ROWS) : NULL;
    struct tl_upload_outcome *outcome = tl_upload_outcome_load(saved, rows);

    tl_json_free(saved);
    if (tl_db_status(records->db, NULL) != TL_OK) {
        tl_upload_outcome_free(outcome);
        return;
    }
    tl_upload_outcome_free(u->outcome);
    u->outcome = outcome;
    tl_json_free(u->options);
    u->options = tl_upload_copy(tl_json_get(entry, "options"));
    u->state = (enum state)((uint64_t)tl_json_get_int(entry, "state_number") % (RECORDED + 1u));
    TL_COPY(u->confirmed, tl_json_get_str(entry, "confirmed"));
    u->version = tl_json_get_int(entry, "version");
    u->unsaved = false;
    u->elsewhere = tl_upload_is_busy(u);
    if (u->state == RECORDED)
        tl_upload_files_delete(&u->work);
}

/* A recording that was interrupted needs a new plan and a new confirmation. */
static enum tl_status take_over_if_left(const struct tl_shared_uploads *shared, struct upload *u,
                                        struct tl_why *why)
{
    const enum state before = u->state;
    enum tl_status status = turn_take(shared, u, 0, why);

    if (status != TL_OK)
        return status == TL_ERR_CONFLICT ? TL_OK : status;
    u->state = READING;
    u->elsewhere = false;
    status = tl_shared_write(shared, u, why);
    if (status != TL_OK) {
        u->state = before;
        u->elsewhere = true;
    }
    return status;
}

static enum tl_status copy_read(const struct tl_shared_uploads *shared, struct tl_upload_name name,
                                struct upload **u, struct tl_why *why)
{
    struct tl_records *records;
    const struct tl_json *entry;
    struct tl_json *list;
    enum tl_status status = tl_item_store_begin(shared->store, &records, why);

    if (status != TL_OK)
        return status;
    list = list_read(shared, records);
    entry = entry_of(list, name.id, name.owner);
    if (entry != NULL && *u == NULL)
        *u = upload_read(records, name, entry);
    if (entry != NULL && (*u)->version != tl_json_get_int(entry, "version") &&
        (!tl_upload_is_busy(*u) || (*u)->elsewhere || (*u)->version == 0))
        state_read(records, *u, entry);
    status = tl_item_store_end(shared->store, why);
    if (status == TL_OK && entry == NULL && *u != NULL)
        (*u)->canceled = true;
    tl_json_free(list);
    return status;
}

enum tl_status tl_shared_read(const struct tl_shared_uploads *shared, struct tl_upload_name name,
                              struct upload **u, struct tl_why *why)
{
    const bool known = *u != NULL;
    enum tl_status status;

    if (known && (*u)->version == 0) /* from before the records moved */
        return TL_OK;
    status = copy_read(shared, name, u, why);
    if (status == TL_OK && *u != NULL && !(*u)->canceled) {
        if ((*u)->elsewhere)
            status = take_over_if_left(shared, *u, why);
        else if ((*u)->unsaved && !(*u)->taken)
            status = tl_shared_write(shared, *u, why);
    }
    if (status != TL_OK && !known) {
        tl_upload_free(*u);
        *u = NULL;
    }
    return status;
}

void tl_shared_pending(const struct tl_shared_uploads *shared, const char *owner,
                       struct tl_json *list)
{
    struct tl_records *records;
    struct tl_json *all;

    if (!tl_item_store_is_shared(shared->store) ||
        tl_item_store_begin(shared->store, &records, NULL) != TL_OK)
        return;
    all = list_read(shared, records);
    TL_EACH_ITEM (item, all)
        if (tl_json_has_str(item, "owner", owner) &&
            tl_json_get_int(item, "state_number") != RECORDED)
            tl_json_add(list, tl_json_keep(item));
    tl_json_free(all);
    (void)(tl_item_store_end(shared->store, NULL) == TL_OK);
}
