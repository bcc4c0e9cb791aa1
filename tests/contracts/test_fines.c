/* The road-traffic-fines log through the engine: 10,025 real cases under the
 * shipped policies.  The hand-offs that stand at the end are compared with the
 * town's own; the numbers are those of the independent script
 * (tests/tools/fines_matrix.py) straight from the same file. */
#include "rig.h"
#include "shared.h"

#include "tl/policy_yaml.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>
#include <zlib.h>

#define LOG_PATH  "data/road-traffic-fines/road_fines_events_sample10k.csv.gz"
#define ROWS_MAX  60000u
#define CASES_MAX 20000u

enum {
    COL_CASE,
    COL_SEQ,
    COL_ACT,
    COL_DATE,
    COL_AMOUNT,
    COL_EXPENSE,
    COL_TOTAL,
    COL_PAID,
    COL_DISMISSAL = 13,
    COLS = 15
};

struct row {
    char *col[COLS];
    int32_t date;
    uint32_t case_no;
    uint32_t at;
};

struct log {
    char *text;
    struct row *row;
    uint32_t rows;
    uint32_t cases;
    bool handed[CASES_MAX]; /* by the town */
    bool late[CASES_MAX];   /* penalty after the last batch */
};

static char *unzip(const char *path)
{
    const size_t cap = (size_t)8 << 20;
    char *text = calloc(1, cap);
    gzFile file = gzopen(path, "rb");
    int len = file == NULL ? 0 : gzread(file, text, (unsigned)cap - 1);

    assert_true(len > 0);
    (void)gzclose(file);
    return text;
}

static bool split(struct row *row, char *line)
{
    for (int i = 0; i < COLS; i++) {
        row->col[i] = line;
        line = strchr(line, ',');
        if (line == NULL)
            return i == COLS - 1;
        *line++ = '\0';
    }
    return false;
}

static int by_date(const void *a, const void *b)
{
    const struct row *x = a;
    const struct row *y = b;

    if (x->date != y->date)
        return x->date < y->date ? -1 : 1;
    return x->at < y->at ? -1 : x->at > y->at;
}

static void load(struct log *log, const char *path)
{
    char *save = NULL;
    const char *last = "";
    int32_t end;

    log->text = unzip(path);
    log->row = calloc(ROWS_MAX, sizeof *log->row);
    assert_true(tl_date_parse(tl_bytes_str("2012-05-30"), &end));
    (void)strtok_r(log->text, "\r\n", &save);
    for (char *line; (line = strtok_r(NULL, "\r\n", &save)) != NULL;) {
        struct row *row = &log->row[log->rows];

        assert_true(split(row, line) && log->rows < ROWS_MAX);
        assert_true(tl_date_parse(tl_bytes_str(row->col[COL_DATE]), &row->date));
        log->cases += strcmp(last, row->col[COL_CASE]) != 0;
        last = row->col[COL_CASE];
        row->case_no = log->cases - 1;
        row->at = log->rows++;
        if (strcmp(row->col[COL_ACT], "Send for Credit Collection") == 0)
            log->handed[row->case_no] = true;
        if (strcmp(row->col[COL_ACT], "Add penalty") == 0 && row->date > end)
            log->late[row->case_no] = true;
    }
    qsort(log->row, log->rows, sizeof *log->row, by_date);
}

static void create(struct rig *rig, const struct row *row)
{
    rig_agreement(rig, row->case_no, row->date, atoll(row->col[COL_AMOUNT]));
}

static void postage(struct rig *rig, const struct row *row)
{
    struct tl_body_charge body = {TL_BUCKET_COST, atoll(row->col[COL_EXPENSE]), row->date,
                                  TL_AUTHORITY_STATUTE, tl_bytes_str("CdS art. 201(4)")};

    rig_notice(rig, row->case_no, row->date, TL_NOTICE_SENT);
    rig_send(rig, CITY, TL_ENTRY_CHARGE, row->case_no, row->date, "postage", &body);
}

static void appeal(struct rig *rig, const struct row *row, const char *where)
{
    struct tl_body_dispute body = {tl_bytes_str(where), TL_REGIME_APPEAL, 0, 0, true};

    rig_send(rig, CITY, TL_ENTRY_DISPUTE_OPENED, row->case_no, row->date, where, &body);
}

static void answered(struct rig *rig, const struct row *row)
{
    struct tl_body_resolution body = {tl_bytes_str("prefecture"), TL_OUTCOME_REJECTED, 0};

    rig_send(rig, CITY, TL_ENTRY_DISPUTE_RESOLVED, row->case_no, row->date, "answered", &body);
}

static void dismissal(struct rig *rig, const struct row *row)
{
    struct tl_body_cancel body = {TL_CANCEL_COURT};
    const char *word = row->col[COL_DISMISSAL];

    if (word[0] != '\0' && strcmp(word, "NIL") != 0)
        rig_send(rig, CITY, TL_ENTRY_CANCEL_DEBT, row->case_no, row->date, row->col[COL_SEQ],
                 &body);
}

static void feed(struct rig *rig, const struct row *row)
{
    const char *act = row->col[COL_ACT];
    struct tl_body_record record = {.act = tl_bytes_str(act)};

    if (strcmp(act, "Create Fine") == 0)
        create(rig, row);
    else if (strcmp(act, "Send Fine") == 0)
        postage(rig, row);
    else if (strcmp(act, "Insert Fine Notification") == 0)
        rig_notice(rig, row->case_no, row->date, TL_NOTICE_SERVED);
    else if (strcmp(act, "Payment") == 0)
        rig_pay(rig, row->case_no, row->date, row->col[COL_SEQ], atoll(row->col[COL_PAID]));
    else if (strcmp(act, "Appeal to Judge") == 0)
        appeal(rig, row, "judge");
    else if (strstr(act, "Appeal") != NULL)
        appeal(rig, row, "prefecture");
    else
        rig_send(rig, CITY, TL_ENTRY_RECORD, row->case_no, row->date, NULL, &record);
    if (strstr(act, "Result Appeal") != NULL)
        answered(rig, row);
    dismissal(rig, row);
}

static void publish(struct rig *rig, const char *path)
{
    struct tl_policy *policy = malloc(sizeof *policy);
    struct tl_body_standing standing = {.accepts = true, .from_on = 10000};
    const char *source = getenv("TALLY_SOURCE");
    char full[4096];
    struct tl_why why;

    (void)snprintf(full, sizeof full, "%s/docs/examples/policies/%s", source == NULL ? "." : source,
                   path);
    assert_int_equal(tl_policy_yaml_load(policy, full, &why), TL_OK);
    rig_publish(rig, policy);
    free(policy);
    rig_send(rig, NORTH, TL_ENTRY_PLACEMENT_STANDING, 0, 10000, NULL, &standing);
    rig_send(rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, 10000, NULL, &standing);
}

static void replay(struct rig *rig, const struct log *log)
{
    int32_t today = log->row[0].date;
    int32_t end;

    for (uint32_t i = 0; i < log->rows; i++) {
        if (log->row[i].date != today)
            rig_day(rig, log->row[i].date - 1);
        today = log->row[i].date;
        feed(rig, &log->row[i]);
    }
    assert_true(tl_date_parse(tl_bytes_str("2013-12-31"), &end));
    rig_day(rig, end);
    rig_flush(rig);
    assert_int_equal(rig->last, TL_OK);
}

struct matrix {
    uint32_t tp, fp, fn, tn;
};

static struct matrix compare(struct rig *rig, const struct log *log)
{
    struct matrix m = {0};

    for (uint32_t no = 0; no < log->cases; no++) {
        bool placed = rig_case(rig, no).placement == TL_PLACEMENT_PLACED && !log->late[no];

        m.tp += placed && log->handed[no];
        m.fp += placed && !log->handed[no];
        m.fn += !placed && log->handed[no];
        m.tn += !placed && !log->handed[no];
    }
    return m;
}

static double seconds(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec * 1e-9;
}

static struct matrix run(const struct log *log, const char *policy)
{
    struct rig rig;
    struct matrix m;
    double start;

    rig_open(&rig, 0, 100);
    rig.genesis.first_date = log->row[0].date - 1;
    publish(&rig, policy);
    start = seconds();
    replay(&rig, log);
    print_message("%s: %.2f s, %u leaves\n", policy, seconds() - start, (unsigned)rig.leaves);
    rig_books(&rig);
    m = compare(&rig, log);
    print_message("tp %u fp %u fn %u tn %u\n", m.tp, m.fp, m.fn, m.tn);
    rig_close(&rig);
    return m;
}

static struct log *open_log(void)
{
    char path[4096];
    struct log *log;

    if (!test_shared_path(path, sizeof path, LOG_PATH)) {
        print_message("skipped: %s is not there\n", LOG_PATH);
        return NULL;
    }
    log = calloc(1, sizeof *log);
    load(log, path);
    return log;
}

static void close_log(struct log *log)
{
    free(log->row);
    free(log->text);
    free(log);
}

static void conservative_matches_the_town(void **state)
{
    struct log *log = open_log();
    struct matrix m;

    (void)state;
    if (log == NULL)
        skip();
    m = run(log, "fines-conservative.yaml");
    assert_int_equal(m.tp, 3737);
    assert_int_equal(m.fp, 0);
    assert_int_equal(m.fn, 169);
    assert_int_equal(m.tn, 6119);
    close_log(log);
}

/* Rule B with the hold: everything it would hand over beyond what the town did
 * is a debt partly paid; see docs/reference/contract.md. */
static void strict_hands_over_more(void **state)
{
    struct log *log = open_log();
    struct matrix m;

    (void)state;
    if (log == NULL)
        skip();
    m = run(log, "fines-strict.yaml");
    assert_int_equal(m.tp + m.fn, 3906);
    assert_true(m.fp <= 463 && m.tp > 3737);
    close_log(log);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(conservative_matches_the_town),
        cmocka_unit_test(strict_hands_over_more),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
