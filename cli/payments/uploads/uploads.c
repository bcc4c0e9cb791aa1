/* Keeps uploads for their owners.  One thread plans them and another records them, so a long plan
 * delays no confirmation, and no two uploads are recorded at once. */
#include "private.h"

#include "base/mem.h"
#include "base/spool.h"
#include "base/today.h"
#include "base/words.h"
#include "records/loading.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>
#include <signal.h>

#define DAY_S          86400u
#define TURN_WAIT_MS   30000u
#define LOOK_MS        200u /* at what another server does */
#define RECORDING_TURN ((struct tl_turn_name){"recording", NULL})

struct worker {
    struct tl_uploads *uploads;
    enum state takes;
    struct upload *upload;
    pthread_t thread;
};

struct tl_uploads {
    pthread_mutex_t lock;
    pthread_cond_t changed;
    struct upload *first; /* the oldest */
    struct tl_shared_uploads shared;
    uint32_t keep_s;
    bool ending;
    uint64_t recordings; /* how many have ended */
    struct worker worker[2];
};

static struct timespec after_ms(uint64_t ms)
{
    struct timespec at;

    (void)clock_gettime(CLOCK_MONOTONIC, &at);
    ms += (uint64_t)at.tv_nsec / 1000000u;
    return (struct timespec){.tv_sec = at.tv_sec + (time_t)(ms / 1000u),
                             .tv_nsec = (long)(ms % 1000u) * 1000000};
}

static void lock(struct tl_uploads *uploads)
{
    (void)pthread_mutex_lock(&uploads->lock);
}

static void unlock(struct tl_uploads *uploads)
{
    (void)pthread_mutex_unlock(&uploads->lock);
}

/* ---- files ---- */

/* A browser may send a whole path, and any bytes. */
static void name_clean(char out[TL_UPLOAD_NAME_TEXT], const char *name)
{
    size_t len = 0;

    while (strpbrk(name, "/\\") != NULL)
        name = strpbrk(name, "/\\") + 1;
    for (struct tl_bytes rest = tl_bytes_str(name[0] != '\0' ? name : "upload"); rest.len > 0;) {
        const uint8_t *at = rest.ptr;
        const uint32_t letter = tl_word_next(&rest);
        const bool valid = letter != 0xfffd && letter >= ' ';
        const size_t wide = valid ? (size_t)(rest.ptr - at) : 1u;

        if (len + wide >= TL_UPLOAD_NAME_TEXT)
            break;
        (void)memcpy(out + len, valid ? (const char *)at : "?", wide);
        len += wide;
    }
    out[len] = '\0';
}

static enum tl_status file_keep(struct tl_kept_file *kept, const struct tl_upload_file *file,
                                const char *temp_dir, struct tl_why *why)
{
    if (file->name == NULL)
        return TL_OK;
    name_clean(kept->name, file->name);
    if (file->bytes.len == 0)
        return tl_why_field(why, TL_ERR_USAGE, "file", "'%s' is empty", kept->name);
    kept->file = tl_spool_file(temp_dir);
    if (kept->file == NULL ||
        fwrite(file->bytes.ptr, 1, file->bytes.len, kept->file) != file->bytes.len ||
        fflush(kept->file) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot keep '%s' in a temporary file", kept->name);
    TL_FORMAT(kept->path, "/dev/fd/%d", fileno(kept->file));
    return TL_OK;
}

/* Frees what has ended, and gives the time at which the next one will. */
static time_t sweep(struct tl_uploads *uploads)
{
    const time_t now = after_ms(0).tv_sec;
    time_t next = now + (time_t)uploads->keep_s;

    for (struct upload **at = &uploads->first, *u; (u = *at) != NULL;) {
        const bool busy = u->taken || (u->state == RECORDING && !u->elsewhere);

        if (!busy && (u->canceled || u->ends <= now)) {
            *at = u->next;
            tl_upload_free(u);
            continue;
        }
        next = !busy && u->ends < next ? u->ends : next;
        at = &u->next;
    }
    return next;
}

/* ---- other servers ---- */

/* The turn stays empty without other servers.  It takes the lock also after a failure. */
static enum tl_status turn_and_lock(struct tl_uploads *uploads, struct tl_customer_turn *turn,
                                    struct tl_why *why)
{
    struct tl_item_store *store = uploads->shared.store;
    enum tl_status status = TL_OK;

    *turn = (struct tl_customer_turn){.turns = NULL};
    if (tl_item_store_is_shared(store))
        status = tl_item_store_turn(store, turn, TL_UPLOADS_TURN, TURN_WAIT_MS, why);
    lock(uploads);
    return status == TL_ERR_CONFLICT
               ? tl_why_set(why, TL_ERR_FULL, "another server is busy with uploads; try again")
               : status;
}

/* Without the turn after a failure, the recording fails too, or stands on its own checks. */
static struct tl_customer_turn recording_wait(const struct tl_uploads *uploads)
{
    struct tl_customer_turn turn = {.turns = NULL};

    if (tl_item_store_is_shared(uploads->shared.store))
        (void)(tl_item_store_turn(uploads->shared.store, &turn, RECORDING_TURN, UINT32_MAX,
                                  &(struct tl_why){0}) == TL_OK);
    return turn;
}

/* ---- the threads ---- */

static void progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    const struct worker *w = host;

    lock(w->uploads);
    TL_SHORTEN(w->upload->label, "%s", label != NULL ? label : "");
    w->upload->done = done;
    w->upload->total = total;
    unlock(w->uploads);
}

/* It is called with the lock, and works without it. */
static void work_on(struct worker *w, struct upload *u)
{
    struct tl_json *options = tl_upload_copy(u->options);
    const struct tl_upload_job job = {.work = &u->work,
                                      .options = options,
                                      .confirmed = u->state == RECORDING ? &u->outcome->plan : NULL,
                                      .progress = progress,
                                      .host = w};
    struct tl_upload_outcome *outcome;
    struct tl_customer_turn turn = {.turns = NULL};
    bool recorded = false;

    w->upload = u;
    u->taken = true;
    unlock(w->uploads);
    if (job.confirmed != NULL)
        turn = recording_wait(w->uploads);
    outcome = tl_upload_job_do(&job, &recorded);
    tl_turn_end(&turn);
    tl_json_free(options);
    (void)turn_and_lock(w->uploads, &turn, &(struct tl_why){0});
    w->uploads->recordings += u->state == RECORDING;
    tl_upload_outcome_free(u->outcome);
    u->outcome = outcome;
    u->taken = false;
    u->label[0] = '\0';
    u->state = outcome->complete ? READY : FAILED;
    if (recorded) {
        u->state = RECORDED;
        tl_upload_files_delete(&u->work);
    }
    u->unsaved = true;
    if (turn.turns != NULL && u->version != 0 &&
        !u->canceled) /* else its next reader tries again */
        (void)(tl_shared_write(&w->uploads->shared, u, &(struct tl_why){0}) == TL_OK);
    tl_turn_end(&u->turn);
    tl_turn_end(&turn);
    (void)pthread_cond_broadcast(&w->uploads->changed);
}

static void *worker_run(void *host)
{
    struct worker *w = host;
    struct tl_uploads *uploads = w->uploads;

    lock(uploads);
    for (;;) {
        const struct timespec until = {.tv_sec = sweep(uploads)};
        struct upload *u = uploads->first;

        while (u != NULL && (u->state != w->takes || u->elsewhere))
            u = u->next;
        if (uploads->ending && (u == NULL || w->takes == READING))
            break;
        if (u != NULL)
            work_on(w, u);
        else
            (void)pthread_cond_timedwait(&uploads->changed, &uploads->lock, &until);
    }
    unlock(uploads);
    return NULL;
}

struct tl_uploads *tl_uploads_new(uint32_t keep_s)
{
    struct tl_uploads *uploads = tl_mem_new(1, sizeof *uploads);
    pthread_condattr_t attr;
    sigset_t all;
    sigset_t before;

    uploads->keep_s = keep_s != 0 ? keep_s : DAY_S;
    TL_CHECK(pthread_mutex_init(&uploads->lock, NULL) == 0 && pthread_condattr_init(&attr) == 0);
    TL_CHECK(pthread_condattr_setclock(&attr, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&uploads->changed, &attr) == 0);
    (void)pthread_condattr_destroy(&attr);
    (void)sigfillset(&all); /* signals stay with the program's own threads */
    (void)pthread_sigmask(SIG_BLOCK, &all, &before);
    for (size_t i = 0; i < 2; i++) {
        struct worker *w = &uploads->worker[i];

        *w = (struct worker){.uploads = uploads, .takes = i == 0 ? READING : RECORDING};
        if (pthread_create(&w->thread, NULL, worker_run, w) != 0)
            tl_mem_out();
    }
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return uploads;
}

void tl_uploads_share(struct tl_uploads *uploads, const struct tl_workspace_config *config)
{
    uploads->shared = (struct tl_shared_uploads){tl_item_store_new(config), uploads->keep_s};
}

void tl_uploads_free(struct tl_uploads *uploads)
{
    if (uploads == NULL)
        return;
    lock(uploads);
    uploads->ending = true;
    (void)pthread_cond_broadcast(&uploads->changed);
    unlock(uploads);
    for (size_t i = 0; i < 2; i++)
        (void)pthread_join(uploads->worker[i].thread, NULL);
    for (struct upload *u; (u = uploads->first) != NULL; tl_upload_free(u))
        uploads->first = u->next;
    tl_item_store_free(uploads->shared.store);
    (void)pthread_cond_destroy(&uploads->changed);
    (void)pthread_mutex_destroy(&uploads->lock);
    tl_mem_free(uploads);
}

/* ---- adding ---- */

static struct upload *find(const struct tl_uploads *uploads, struct tl_upload_name name)
{
    struct upload *u = uploads->first;

    while (u != NULL &&
           (u->canceled || strcmp(u->id, name.id) != 0 || strcmp(u->owner, name.owner) != 0))
        u = u->next;
    return u;
}

static void append(struct tl_uploads *uploads, struct upload *take)
{
    struct upload **last = &uploads->first;

    while (*last != NULL)
        last = &(*last)->next;
    take->ends = after_ms(0).tv_sec + (time_t)(take->began_s + uploads->keep_s - tl_now_s()) + 1;
    *last = take;
}

/* One upload, under the lock and, with other servers, the turn. */
struct access {
    struct tl_uploads *uploads;
    struct tl_customer_turn turn;
    struct upload *u; /* NULL: there is none */
};

/* Call access_end also after a failure. */
static enum tl_status access_begin(struct access *a, struct tl_uploads *uploads,
                                   struct tl_upload_name name, struct tl_why *why)
{
    enum tl_status status = turn_and_lock(uploads, &a->turn, why);
    struct upload *known = find(uploads, name);
    const bool worked_here = known != NULL && !known->elsewhere && tl_upload_is_busy(known);

    a->uploads = uploads;
    a->u = known;
    if (a->turn.turns != NULL)
        status = tl_shared_read(&uploads->shared, name, &a->u, why);
    if (a->u != NULL && tl_upload_is_busy(a->u) && !a->u->elsewhere && !a->u->taken && !worked_here)
        (void)pthread_cond_broadcast(&uploads->changed); /* it was taken over */
    if (a->u != known)
        append(uploads, a->u);
    if (status != TL_OK || (a->u != NULL && a->u->canceled))
        a->u = NULL;
    return status;
}

static enum tl_status access_end(struct access *a, enum tl_status status)
{
    (void)sweep(a->uploads);
    (void)pthread_cond_broadcast(&a->uploads->changed);
    unlock(a->uploads);
    tl_turn_end(&a->turn);
    return status;
}

static enum tl_status gone(struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_NOT_FOUND, "upload",
                        "that upload is gone: it was canceled, it is more than a day old, or the "
                        "server was restarted");
}

static void id_make(char id[TL_UPLOAD_ID_TEXT], const struct tl_upload_request *r,
                    const struct tl_json *options)
{
    char *text = tl_json_dump(options);
    const struct tl_bytes parts[] = {tl_bytes_str(r->owner), tl_bytes_str(r->reference),
                                     r->file.bytes, r->customers.bytes, tl_bytes_str(text)};
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_u64(&hasher, r->kind);
    tl_hasher_u64(&hasher, (uint64_t)r->run);
    for (size_t i = 0; i < TL_COUNT(parts); i++) {
        tl_hasher_u64(&hasher, parts[i].len);
        tl_hasher_put(&hasher, parts[i]);
    }
    tl_hasher_done(&hasher, &hash);
    tl_hex(id, tl_bytes(hash.b, TL_UPLOAD_ID_TEXT / 2u));
    tl_mem_free(text);
}

/* The result of the oldest recorded upload gives way to a new one. */
static enum tl_status room_make(struct tl_uploads *uploads, const char *owner, struct tl_why *why)
{
    struct upload *recorded = NULL;
    size_t all = 0;
    size_t own = 0;

    for (struct upload *u = uploads->first; u != NULL; u = u->next) {
        all += !u->canceled;
        own += !u->canceled && u->state != RECORDED && strcmp(u->owner, owner) == 0;
        if (recorded == NULL && u->state == RECORDED && !u->canceled)
            recorded = u;
    }
    if (own >= TL_UPLOADS_PER_OWNER)
        return tl_why_set(why, TL_ERR_FULL, "%u of your uploads wait; record or cancel one first",
                          TL_UPLOADS_PER_OWNER);
    if (all >= TL_UPLOADS_MAX && recorded == NULL)
        return tl_why_set(why, TL_ERR_FULL, "%u uploads wait; ask your colleagues to finish theirs",
                          TL_UPLOADS_MAX);
    if (all >= TL_UPLOADS_MAX)
        recorded->canceled = true;
    return TL_OK;
}

static enum tl_status enter(struct tl_uploads *uploads, struct upload *take, struct tl_why *why)
{
    struct access a;
    enum tl_status status = access_begin(
        &a, uploads, (struct tl_upload_name){take->id, take->owner, take->work.config}, why);

    if (status == TL_OK && a.u == NULL)
        status = room_make(uploads, take->owner, why);
    if (status == TL_OK && a.u == NULL && a.turn.turns != NULL)
        status = tl_shared_write(&uploads->shared, take, why);
    if (status == TL_OK && a.u == NULL)
        append(uploads, take);
    else
        tl_upload_free(take);
    return access_end(&a, status);
}

enum tl_status tl_upload_add(struct tl_uploads *uploads, const struct tl_upload_request *request,
                             char id[TL_UPLOAD_ID_TEXT], struct tl_why *why)
{
    enum tl_status status = tl_upload_options_check(request->kind, request->options, why);
    struct upload *u;

    if (status == TL_OK && request->kind != TL_UPLOAD_UNDO && request->file.name == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "file", "no file was chosen");
    if (status == TL_OK && request->kind != TL_UPLOAD_LIST && request->customers.name != NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "customers", "only a list takes customers");
    if (status != TL_OK)
        return status;
    u = tl_mem_new(1, sizeof *u);
    u->owner = tl_mem_copy(request->owner, strlen(request->owner));
    u->options = request->options != NULL ? tl_upload_copy(request->options) : tl_json_object();
    u->work = (struct tl_upload_work){
        .kind = request->kind, .config = request->config, .run = request->run};
    u->began_s = tl_now_s();
    id_make(u->id, request, u->options);
    (void)memcpy(id, u->id, sizeof u->id);
    status = file_keep(&u->work.file, &request->file, request->config->temp_dir, why);
    if (status == TL_OK)
        status = file_keep(&u->work.customers, &request->customers, request->config->temp_dir, why);
    if (status == TL_OK)
        return enter(uploads, u, why);
    tl_upload_free(u);
    return status;
}

/* ---- deciding ---- */

static enum tl_status answer(struct upload *u, const struct tl_json *options, struct tl_why *why)
{
    bool apply = u->state != READING;
    bool differs = false;
    const enum tl_status status = tl_upload_options_check(u->work.kind, options, why);

    if (status != TL_OK)
        return status;
    if (u->state >= RECORDING)
        return tl_why_set(why, TL_ERR_CONFLICT, "the upload was confirmed already");
    TL_EACH_MEMBER (member, options) {
        const char *before = tl_json_get_chars(u->options, member.key);

        differs = differs || strcmp(before != NULL ? before : "", tl_json_chars(member.value)) != 0;
        if (apply)
            tl_json_set_str(u->options, member.key, tl_json_chars(member.value));
    }
    if (u->state == READING && differs)
        return tl_why_set(why, TL_ERR_CONFLICT, "the file is being read; answer again afterward");
    u->state = READING;
    return TL_OK;
}

static enum tl_status confirm(struct upload *u, const char *plan, struct tl_why *why)
{
    char present[sizeof u->confirmed] = "";

    if (u->state >= RECORDING && strcmp(plan, u->confirmed) == 0)
        return TL_OK;
    if (u->state == READY)
        tl_hex(present, tl_bytes(u->outcome->plan.b, TL_HASH_BYTES));
    if (u->state != READY || strcmp(plan, present) != 0)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "what you saw is out of date, so your confirmation was not used");
    if (u->outcome->stopped)
        return tl_why_set(why, TL_ERR_REFUSED, "a check has stopped the file");
    (void)memcpy(u->confirmed, present, sizeof present);
    u->state = RECORDING;
    return TL_OK;
}

static enum tl_status cancel(struct upload *u, struct tl_why *why)
{
    if (u->state >= RECORDING)
        return tl_why_set(why, TL_ERR_CONFLICT, "the upload was confirmed already");
    u->canceled = true;
    return TL_OK;
}

struct decision {
    const struct tl_json *options;
    const char *plan;
    enum { ANSWER, CONFIRM, CANCEL } is;
};

/* A decision that the other servers cannot learn of is reversed. */
static enum tl_status decide(struct tl_uploads *uploads, struct tl_upload_name name,
                             struct decision d, struct tl_why *why)
{
    struct access a;
    enum tl_status status = access_begin(&a, uploads, name, why);
    struct upload *u = a.u;
    enum state before;

    if (u == NULL)
        return access_end(&a, status == TL_OK ? gone(why) : status);
    before = u->state;
    status = d.is == ANSWER    ? answer(u, d.options, why)
             : d.is == CONFIRM ? confirm(u, d.plan, why)
                               : cancel(u, why);
    if (status != TL_OK || u->version == 0 || (u->state == before && !u->canceled))
        return access_end(&a, status);
    status = tl_shared_write(&uploads->shared, u, why);
    if (status != TL_OK) {
        u->state = before;
        u->canceled = !tl_upload_is_busy(u); /* the next reader rebuilds it from the copy */
    }
    return access_end(&a, status);
}

enum tl_status tl_upload_answer(struct tl_uploads *uploads, struct tl_upload_name name,
                                const struct tl_json *options, struct tl_why *why)
{
    return decide(uploads, name, (struct decision){.is = ANSWER, .options = options}, why);
}

enum tl_status tl_upload_confirm(struct tl_uploads *uploads, struct tl_upload_name name,
                                 const char *plan, struct tl_why *why)
{
    return decide(uploads, name, (struct decision){.is = CONFIRM, .plan = plan}, why);
}

enum tl_status tl_upload_cancel(struct tl_uploads *uploads, struct tl_upload_name name,
                                struct tl_why *why)
{
    return decide(uploads, name, (struct decision){.is = CANCEL}, why);
}

/* ---- showing ---- */

/* It ends the access.  The worker that it waits for needs the turn. */
static void await_change(struct access *a, uint64_t most_ms)
{
    const struct timespec until =
        after_ms(a->u->elsewhere && most_ms > LOOK_MS ? LOOK_MS : most_ms);

    tl_turn_end(&a->turn);
    (void)pthread_cond_timedwait(&a->uploads->changed, &a->uploads->lock, &until);
    unlock(a->uploads);
}

enum tl_status tl_upload_view(struct tl_uploads *uploads, struct tl_upload_name name,
                              const struct tl_upload_view_request *request, struct tl_json **out,
                              struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + request->wait_ms;
    struct access a;
    enum tl_status status = access_begin(&a, uploads, name, why);
    struct tl_json *view;

    for (uint64_t now_ms; tl_upload_is_busy(a.u) && (now_ms = tl_clock_mono_ms()) < until_ms;) {
        await_change(&a, until_ms - now_ms);
        status = access_begin(&a, uploads, name, why);
    }
    if (a.u == NULL)
        return access_end(&a, status == TL_OK ? gone(why) : status);
    view = tl_upload_describe(a.u);
    if (!tl_upload_is_busy(a.u))
        status = tl_upload_outcome_show(a.u->outcome, request, view, why);
    if (status == TL_OK)
        *out = view;
    else
        tl_json_free(view);
    return access_end(&a, status);
}

struct tl_json *tl_uploads_pending(struct tl_uploads *uploads, const char *owner)
{
    struct tl_json *list = tl_json_array();

    lock(uploads);
    for (const struct upload *u = uploads->first; u != NULL; u = u->next)
        if (u->version == 0 && !u->canceled && u->state != RECORDED && strcmp(u->owner, owner) == 0)
            tl_json_add(list, tl_upload_describe(u));
    unlock(uploads);
    tl_shared_pending(&uploads->shared, owner, list);
    return list;
}

/* ---- the hold ---- */

/* *ended counts the recordings that are over. */
static bool is_recording(struct tl_uploads *uploads, uint64_t *ended)
{
    bool any = false;

    lock(uploads);
    for (const struct upload *u = uploads->first; u != NULL; u = u->next)
        any = any || (u->state == RECORDING && !u->elsewhere);
    *ended = uploads->recordings;
    unlock(uploads);
    return any;
}

static enum tl_status hold_look(struct tl_uploads *uploads, struct tl_workspace *ws, bool release,
                                bool *held, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);
    uint64_t before;
    uint64_t after;

    *held = false;
    if (status != TL_OK)
        return status;
    /* With the records' lock, a recording that begins now makes its note after this one is gone. */
    if (release)
        tl_db_begin(records->db);
    if (!is_recording(uploads, &before))
        *held = tl_loading_holds(records) && !is_recording(uploads, &after) && after == before;
    if (!release)
        return tl_db_status(records->db, why);
    if (*held)
        tl_loading_clear(records);
    *held = false;
    return tl_records_commit(records->db, why);
}

enum tl_status tl_uploads_hold(struct tl_uploads *uploads, struct tl_workspace *ws, bool release,
                               bool *held, struct tl_why *why)
{
    struct tl_item_store *store = uploads->shared.store;
    struct tl_customer_turn turn = {.turns = NULL};
    enum tl_status status = tl_item_store_is_shared(store)
                                ? tl_item_store_turn(store, &turn, RECORDING_TURN, LOOK_MS, why)
                                : TL_OK;

    *held = false;
    if (status == TL_ERR_CONFLICT) /* a server is recording one */
        return TL_OK;
    if (status == TL_OK)
        status = hold_look(uploads, ws, release, held, why);
    tl_turn_end(&turn);
    return status;
}
