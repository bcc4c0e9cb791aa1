/* Cases by stage, holder, delay, amount, date. */
#include "cases/query_book.h"

#include "base/mem.h"
#include "base/spool.h"
#include "call/connect.h"
#include "call/old_book.h"
#include "client/names.h"
#include "commands.h"
#include "import/import.h"
#include "import/scan.h"
#include "show/show.h"

#include "call/old.h"
#include "tl/policy.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"stage", "NAME", "cases in this stage (may be given several times)"},
    {"holder", "MEMBER", "cases in this member's custody"},
    {"past-due-min", "DAYS", "at least so many days past due"},
    {"past-due-max", "DAYS", "at most so many days past due"},
    {"owed-min", "MINOR", "at least so much owed, in minor units"},
    {"owed-max", "MINOR", "at most so much owed, in minor units"},
    {"opened-from", "DATE", "opened on or after"},
    {"opened-to", "DATE", "opened on or before"},
    {"sort", "KEY", "case, stage, owed, days or opened (default: case)"},
    {"reverse", NULL, "largest first"},
    {"limit", "N", "at most so many rows"},
    {"offset", "N", "leave out the first so many rows"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("case", "case", TEXT, .rank = 1),
                                           TL_COLUMN("stage", "stage", TEXT, .rank = 3),
                                           TL_COLUMN("holder", "holder", TEXT),
                                           TL_COLUMN("opened_on", "opened", TEXT),
                                           TL_COLUMN("days_past_due", "days", NUMBER, .rank = 4),
                                           TL_COLUMN("principal_minor", "principal", MONEY),
                                           TL_COLUMN("fee_minor", "fees", MONEY),
                                           TL_COLUMN("cost_minor", "costs", MONEY),
                                           TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
                                           TL_COLUMN("paid_minor", "paid", MONEY),
                                           TL_COLUMN("number", "number", TEXT),
                                           TL_COLUMN("customer", "customer", TEXT),
                                           TL_COLUMN_END};
/* What people look for, the first things first. */
static const struct tl_column for_people[] = {TL_COLUMN("customer", "customer", TEXT),
                                              TL_COLUMN("case", "case", TEXT, .rank = 1),
                                              TL_COLUMN("stage", "stage", TEXT, .rank = 3),
                                              TL_COLUMN("days_past_due", "days", NUMBER, .rank = 4),
                                              TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
                                              TL_COLUMN("paid_minor", "paid", MONEY),
                                              TL_COLUMN("holder", "holder", TEXT),
                                              TL_COLUMN("opened_on", "opened", TEXT),
                                              TL_COLUMN("principal_minor", "principal", MONEY),
                                              TL_COLUMN("fee_minor", "fees", MONEY),
                                              TL_COLUMN("cost_minor", "costs", MONEY),
                                              TL_COLUMN_END};

/* Without names (NULL: no book) there are no customers either. */
static const struct tl_column *columns_of(const struct tl_call *call, struct tl_casebook *book)
{
    bool named =
        book != NULL && tl_db_number(book->db, "SELECT 1 FROM name LIMIT 1", NULL, 0, 0) == 1;

    return call->out.format != TL_OUT_TABLE ? columns : named ? for_people : for_people + 1;
}

static enum tl_status stages_read(const struct tl_args *args, uint32_t *stages)
{
    const char *word;

    for (size_t i = 0; (word = tl_opt_nth(args, "stage", i)) != NULL; i++) {
        uint8_t stage;

        if (!tl_name_find(&tl_stage_names, tl_bytes_str(word), &stage)) {
            (void)tl_fail(TL_ERR_USAGE,
                          "stages: current predue overdue reminding contact demand "
                          "resolution internal placed legal charged_off ...",
                          "there is no stage '%s'", word);
            return TL_ERR_USAGE;
        }
        *stages |= tl_stage_bit((enum tl_stage)stage);
    }
    return TL_OK;
}

static enum tl_status holder_read(const struct tl_args *args, const struct tl_genesis *genesis,
                                  uint8_t *holder)
{
    const char *word = tl_opt_value(args, "holder");
    struct tl_member member;
    int index;

    if (word == NULL)
        return TL_OK;
    index = tl_genesis_find(genesis, tl_bytes_str(word), &member);
    if (index < 0) {
        (void)tl_fail(TL_ERR_USAGE, "see: tally members", "there is no member '%s'", word);
        return TL_ERR_USAGE;
    }
    *holder = (uint8_t)index;
    return TL_OK;
}

static enum tl_status days_read(const struct tl_args *args, const char *name, int32_t *out)
{
    int64_t value = *out;
    enum tl_status status = tl_opt_number(args, name, value, &value);

    *out = value < INT32_MIN ? INT32_MIN : value > INT32_MAX ? INT32_MAX : (int32_t)value;
    return status;
}

static enum tl_status date_read(const struct tl_args *args, const char *name, int32_t *out)
{
    bool given;
    int32_t date;
    enum tl_status status = tl_opt_date(args, name, &given, &date);

    if (given && status == TL_OK)
        *out = date;
    return status;
}

static enum tl_status filter_read(const struct tl_args *args, const struct tl_genesis *genesis,
                                  struct tl_scan_query *query)
{
    enum tl_status status = stages_read(args, &query->stages);

    if (status == TL_OK)
        status = holder_read(args, genesis, &query->holder);
    if (status == TL_OK)
        status = days_read(args, "past-due-min", &query->past_due_min);
    if (status == TL_OK)
        status = days_read(args, "past-due-max", &query->past_due_max);
    if (status == TL_OK)
        status = tl_opt_number(args, "owed-min", query->owed_min, &query->owed_min);
    if (status == TL_OK)
        status = tl_opt_number(args, "owed-max", query->owed_max, &query->owed_max);
    if (status == TL_OK)
        status = date_read(args, "opened-from", &query->opened_from);
    return status == TL_OK ? date_read(args, "opened-to", &query->opened_to) : status;
}

/* ---- the node's way ---- */

/* A row that waits for its place: its key here, itself on the disk. */
struct sortable {
    char text[24];
    int64_t number;
    uint64_t order; /* as they came, which is by case */
    long at;
    size_t len;
};

static int by_key(const void *a, const void *b)
{
    const struct sortable *x = a;
    const struct sortable *y = b;
    int order = strcmp(x->text, y->text);

    if (order != 0)
        return order;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    return x->order < y->order ? -1 : 1;
}

static const char *sort_key(const char *word)
{
    static const char *const keys[][2] = {{"case", "case"},
                                          {"stage", "stage"},
                                          {"owed", "owed_minor"},
                                          {"days", "days_past_due"},
                                          {"opened", "opened_on"}};

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (strcmp(word, keys[i][0]) == 0)
            return keys[i][1];
    return NULL;
}

/* Cases come in order of their ids.  In that order they are printed as they come; for any
 * other they wait on the disk as they came, so that memory holds their keys alone.  Only
 * what is printed is put into words: that takes far longer than reading it. */
struct listing {
    struct tl_out_stream stream;
    struct tl_scanned as; /* how a case that was kept is shown */
    const char *key;
    bool reverse;
    int64_t window[2];
    uint64_t seen;
    uint64_t shown;
    FILE *kept; /* NULL: printed as they come */
    struct sortable *item;
    size_t cap;
    bool failed;
    bool unreadable; /* a case did not decode */
};

static bool in_window(const struct listing *l, uint64_t place)
{
    return (int64_t)place >= l->window[0] && (int64_t)place - l->window[0] < l->window[1];
}

static bool show_row(struct listing *l, const struct tl_scanned *found)
{
    struct tl_json *row = tl_show_case(found->names, found->value, found->today);

    if (row == NULL)
        return false;
    tl_out_row(&l->stream, row);
    tl_json_free(row);
    l->shown++;
    return true;
}

static void keep_row(struct listing *l, const struct tl_json *row, struct tl_bytes found)
{
    const struct tl_json *value = tl_json_get(row, l->key);
    const char *chars = strcmp(l->key, "case") == 0 ? NULL : tl_json_chars(value);
    struct sortable *item;

    l->item = tl_mem_grow(l->item, &l->cap, (size_t)l->seen + 1u, sizeof *l->item);
    item = &l->item[l->seen];
    *item = (struct sortable){.order = l->seen, .at = ftell(l->kept), .len = found.len};
    if (chars != NULL)
        (void)snprintf(item->text, sizeof item->text, "%s", chars);
    (void)tl_json_number(value, &item->number);
    l->failed = l->failed || item->at < 0 || fwrite(found.ptr, 1, found.len, l->kept) != found.len;
}

static void on_case(void *context, const struct tl_scanned *found)
{
    struct listing *l = context;
    struct tl_json *row = NULL;
    struct tl_case c;

    l->as = *found;
    if (l->kept != NULL) {
        row = tl_show_case(found->names, found->value, found->today);
        if (row == NULL) {
            l->unreadable = true;
            return;
        }
        keep_row(l, row, found->value);
        tl_json_free(row);
    } else if (in_window(l, l->seen) ? !show_row(l, found)
                                     : tl_case_decode(&c, found->value) != TL_OK) {
        l->unreadable = true;
        return;
    }
    l->seen++;
}

static bool show_kept(struct listing *l, const struct sortable *item)
{
    char *bytes = tl_mem_new(item->len, 1);
    bool good =
        fseek(l->kept, item->at, SEEK_SET) == 0 && fread(bytes, 1, item->len, l->kept) == item->len;

    l->as.value = tl_bytes(bytes, item->len);
    good = good && show_row(l, &l->as);
    tl_mem_free(bytes);
    return good;
}

static bool show_sorted(struct listing *l)
{
    bool good = !l->failed && fflush(l->kept) == 0;

    if (l->seen > 1)
        qsort(l->item, (size_t)l->seen, sizeof *l->item, by_key);
    for (uint64_t i = 0; i < l->seen && good; i++)
        if (in_window(l, i))
            good = show_kept(l, &l->item[l->reverse ? l->seen - 1u - i : i]);
    return good;
}

static enum tl_status no_room(void)
{
    (void)tl_fail(TL_ERR_IO, "give TMPDIR a folder with room",
                  "cannot keep the cases in \"%s\": %s", tl_temp_dir(), strerror(errno));
    return TL_ERR_IO;
}

static void say_rest(const struct tl_call *call, uint64_t shown, uint64_t found)
{
    if (call->out.format == TL_OUT_TABLE && shown < found)
        tl_note("%" PRIu64 " of %" PRIu64 " cases shown; see --offset and --limit", shown, found);
}

/* Of a node that cannot feed a book, such as one that keeps no past, or for want of room for one.
 */
static enum tl_status from_node(const struct tl_call *call, struct tl_connection *connection,
                                const struct tl_query *query)
{
    struct tl_scan_query filter = *query->filter;
    struct listing l = {.key = sort_key(query->sort),
                        .reverse = query->reverse,
                        .window = {query->offset, query->limit}};
    enum tl_status status = TL_OK;

    if (strcmp(l.key, "case") != 0 || l.reverse)
        l.kept = tl_spool_file(tl_temp_dir());
    if ((l.kept == NULL && (strcmp(l.key, "case") != 0 || l.reverse)) ||
        !tl_out_begin(&l.stream, &call->out, columns_of(call, NULL)))
        status = no_room();
    if (status == TL_OK)
        status = tl_said(tl_scan_each(connection->client, &filter, on_case, &l, &connection->why),
                         &connection->why);
    if (status == TL_OK && l.unreadable) {
        status = TL_ERR_ENCODING;
        (void)tl_fail(status, NULL, "a case from the node does not decode");
    }
    if (status == TL_OK && ((l.kept != NULL && !show_sorted(&l)) || !tl_out_end(&l.stream)))
        status = no_room();
    if (status == TL_OK)
        say_rest(call, l.shown, l.seen);
    if (l.kept != NULL)
        (void)fclose(l.kept);
    tl_mem_free(l.item);
    return status;
}

/* ---- the book's way ---- */

static enum tl_status from_book(const struct tl_call *call, struct tl_casebook *book,
                                const struct tl_query *query)
{
    struct tl_out_stream stream;
    uint64_t found = 0;
    enum tl_status status;

    if (!tl_out_begin(&stream, &call->out, columns_of(call, book)))
        return no_room();
    status = tl_query_book(query, book, &stream, &found);
    if (status != TL_OK)
        return status;
    if (!tl_out_end(&stream))
        return no_room();
    say_rest(call, stream.rows, found);
    return TL_OK;
}

static enum tl_status query(struct tl_call *call, struct tl_own_book *own, const char *sort)
{
    struct tl_scan_query filter;
    struct tl_query asked = {
        .filter = &filter, .sort = sort, .reverse = tl_opt_given(&call->args, "reverse")};
    enum tl_status status;

    tl_scan_any(&filter);
    status = filter_read(&call->args, tl_names(own->connection.client), &filter);
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "offset", (struct tl_bounds){0, INT64_MAX}, 0,
                                &asked.offset);
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "limit", (struct tl_bounds){0, INT64_MAX}, INT64_MAX,
                                &asked.limit);
    if (status != TL_OK)
        return status;
    return own->book.db != NULL ? from_book(call, &own->book, &asked)
                                : from_node(call, &own->connection, &asked);
}

static int run(struct tl_call *call)
{
    const char *sort = tl_opt_value(&call->args, "sort");
    struct tl_own_book own;
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status != TL_OK)
        return tl_status_exit(status);
    if (sort == NULL)
        sort = "case";
    if (sort_key(sort) == NULL)
        return tl_fail(TL_ERR_USAGE, "sort by case, stage, owed, days or opened",
                       "cannot sort by '%s'", sort);
    status = tl_own_book_try(&own, &call->args, &why);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = query(call, &own, sort);
    tl_own_book_close(&own);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_query = {
    .name = "query",
    .usage = "[filters]",
    .summary = "list cases by stage, holder, days past due, amount, date",
    .more =
        "Filters are combined.  --json has every field of a case.  The cases are those of your\n"
        "book (tally book), which is brought up to date first.",
    .example = "tally query --stage placed --past-due-min 90 --sort owed --reverse --limit 20",
    .options = options,
    .run = run};

const struct tl_cmd tl_cmd_case_list = {.name = "case list",
                                        .usage = "[filters]",
                                        .summary = "the same as `tally query`",
                                        .options = options,
                                        .run = run};
