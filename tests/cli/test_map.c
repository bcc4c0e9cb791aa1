/* Mappings: what they make of rows, and what they say about their own mistakes. */
#include "import/batch.h"
#include "scratch.h"

#include "tl/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "shared.h"

#define HEAD                                                                                       \
    "format: 1\n"                                                                                  \
    "case: {column: id, salt: pepper}\n"                                                           \
    "date: {column: day, format: \"%d/%m/%Y\"}\n"                                                  \
    "ref: \"{id}/{n}\"\n"                                                                          \
    "event: {column: what}\n"                                                                      \
    "money: major\n"

static const char good[] = HEAD "calendar: close\n"
                                "until: 2013-12-31\n"
                                "words:\n"
                                "  how: {cheque: check, wire: transfer}\n"
                                "events:\n"
                                "  paid:\n"
                                "    - entry: PAYMENT\n"
                                "      body:\n"
                                "        payment: \"{id}-{n}\"\n"
                                "        amount_minor: {column: sum}\n"
                                "        method: {column: how, map: how, otherwise: other}\n"
                                "    - entry: NOTICE\n"
                                "      when: {sum: {above: 100}, how: {not: [cheque]}}\n"
                                "      ref: \"{id}/{n}/n\"\n"
                                "      body: {kind: sent}\n"
                                "  noise: skip\n";

static const char *directory;

static const char *path_of(const char *name)
{
    static char path[4][128];
    static int next;
    char *out = path[next++ % 4];

    (void)snprintf(out, 128, "%s/%s", directory, name);
    return out;
}

static const char *file_of(const char *name, const char *text)
{
    const char *path = path_of(name);
    FILE *file = fopen(path, "w");

    assert_non_null(file);
    assert_int_equal(fputs(text, file) < 0, 0);
    assert_int_equal(fclose(file), 0);
    return path;
}

static void batch_of(struct tl_batch *batch, struct tl_map *map, const char *csv)
{
    struct tl_why why = {0};

    assert_int_equal(tl_map_load(map, file_of("map.yaml", good), &why), TL_OK);
    assert_int_equal(
        tl_batch_read(batch, map,
                      &(struct tl_batch_source){.path = file_of("rows.csv", csv),
                                                .quarantine = path_of("quarantine.csv")},
                      &why),
        TL_OK);
    assert_true(batch->rows == batch->mapped + batch->skipped + batch->rejected);
}

static void rows_become_entries_by_date(void **state)
{
    struct tl_map map;
    struct tl_batch batch;
    struct tl_entry entry;
    union tl_body body;

    (void)state;
    batch_of(&batch, &map,
             "id,n,what,day,sum,how\n"
             "A,1,paid,02/01/2010,12.50,cheque\n"
             "B,1,paid,01/01/2010,200,wire\n"
             "A,2,noise,03/01/2010,,\n"
             "A,3,paid,03/01/2010,2.00E+02,barter\n");
    assert_true(batch.rows == 4 && batch.mapped == 3 && batch.skipped == 1);
    assert_true(batch.count == 4 || batch.count == 5);
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, tl_batch_entry(&batch, 0)), TL_OK);
    assert_int_equal(entry.type, TL_ENTRY_PAYMENT);
    assert_true(body.payment.amount_minor == 20000);
    assert_int_equal(body.payment.method, TL_PAY_TRANSFER);
    assert_int_equal(batch.item[1].type, TL_ENTRY_NOTICE);
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, tl_batch_entry(&batch, 2)), TL_OK);
    assert_true(body.payment.amount_minor == 1250);
    assert_int_equal(body.payment.method, TL_PAY_CHECK);
    assert_memory_equal(entry.ext_ref.ptr, "A/1", 3);
    assert_memory_equal(batch.item[2].case_id.b, batch.item[3].case_id.b, TL_ID_BYTES);
    assert_memory_not_equal(batch.item[0].case_id.b, batch.item[2].case_id.b, TL_ID_BYTES);
    tl_batch_free(&batch);
    tl_map_free(&map);
}

/* `above` reads what the column says: cents and decimal commas count, and what is no
 * number is refused, not left out. */
/* Currencies and marks are numbers on the ledger. */
static void numbers_are_written_as_words(void **state)
{
    static const char mapping[] =
        HEAD "events:\n"
             "  row:\n    - entry: AGREEMENT\n"
             "      body: {currency: {column: cur}, policy: p, principal_minor: \"1\"}\n"
             "  call:\n    - entry: CONTACT_ATTEMPT\n"
             "      body: {marks: \"disclosed,opt_out\"}\n";
    static union tl_body body;
    struct tl_map map;
    struct tl_batch batch;
    struct tl_entry entry;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_map_load(&map, file_of("words.yaml", mapping), &why), TL_OK);
    assert_int_equal(tl_batch_read(&batch, &map,
                                   &(struct tl_batch_source){
                                       .path = file_of("rows.csv", "id,n,day,what,cur\n"
                                                                   "A,1,02/01/2020,row,eur\n"
                                                                   "A,2,03/01/2020,call,\n"
                                                                   "B,1,04/01/2020,row,840\n"
                                                                   "C,1,05/01/2020,row,Taler\n"),
                                       .quarantine = path_of("quarantine.csv")},
                                   &why),
                     TL_OK);
    assert_int_equal(batch.mapped, 3);
    assert_int_equal(batch.rejected, 1);
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, tl_batch_entry(&batch, 0)), TL_OK);
    assert_int_equal(body.agreement.currency, 978);
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, tl_batch_entry(&batch, 1)), TL_OK);
    assert_int_equal(body.contact.marks, TL_MARK_DISCLOSED | TL_MARK_OPT_OUT);
    assert_int_equal(tl_entry_decode(&entry, &body, NULL, tl_batch_entry(&batch, 2)), TL_OK);
    assert_int_equal(body.agreement.currency, 840);
    tl_batch_free(&batch);
    tl_map_free(&map);
}

static void above_reads_numbers_as_they_are_written(void **state)
{
    static const struct {
        const char *money;
        const char *sum;
        size_t mapped;
        size_t rejected;
    } rows[] = {{"major", "0.01", 1, 0},
                {"major", "1250.00", 1, 0},
                {"major", "0.00", 0, 0},
                {"major", "-5.00", 0, 0},
                {"major", "", 0, 0},
                {"major", "none", 0, 1},
                {"minor", "1", 1, 0},
                {"{unit: major, point: \",\", group: \".\"}", "\"1.250,00\"", 1, 0},
                {"{unit: major, point: \",\", group: \".\"}", "\"0,10\"", 1, 0},
                {"{unit: major, point: \",\", group: \".\"}", "\"-0,10\"", 0, 0}};
    struct tl_why why = {0};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct tl_map map;
        struct tl_batch batch;
        char text[640];
        char csv[96];

        (void)snprintf(text, sizeof text,
                       "format: 1\ncase: {column: id, salt: pepper}\n"
                       "date: {column: day}\nref: \"{id}\"\nevent: paid\nmoney: %s\n"
                       "events:\n  paid:\n    - entry: PAYMENT\n      when: {sum: {above: 0}}\n"
                       "      body: {amount_minor: {column: sum}, method: card}\n",
                       rows[i].money);
        (void)snprintf(csv, sizeof csv, "id,day,sum\nA,2010-01-02,%s\n", rows[i].sum);
        assert_int_equal(tl_map_load(&map, file_of("above.yaml", text), &why), TL_OK);
        assert_int_equal(
            tl_batch_read(&batch, &map,
                          &(struct tl_batch_source){.path = file_of("above.csv", csv),
                                                    .quarantine = path_of("above-quarantine.csv")},
                          &why),
            TL_OK);
        if (batch.mapped != rows[i].mapped || batch.rejected != rows[i].rejected)
            fail_msg("%s: %zu mapped, %zu refused", rows[i].sum, (size_t)batch.mapped,
                     (size_t)batch.rejected);
        tl_batch_free(&batch);
        tl_map_free(&map);
    }
}

static void refused_rows_are_kept_with_line_column_reason(void **state)
{
    static const char want[] =
        "line,column,reason,row\r\n"
        "2,sum,\"not a whole number of units, or too large: \"\"1.0005\"\"\","
        "\"A,1,paid,02/01/2010,1.0005,wire\"\r\n"
        "3,day,\"there is no such date: \"\"31/02/2010\"\"\",\"A,2,paid,31/02/2010,5,wire\"\r\n"
        "4,what,\"the mapping has no event for: \"\"lost\"\"\",\"A,3,lost,01/02/2010,5,wire\"\r\n"
        "5,,row has 3 fields instead of 6,\"A,4,paid\"\r\n"
        "6,,a quote is in the wrong place,\"A,5,pa\"\"id,01/02/2010,5,wire\"\r\n";
    struct tl_map map;
    struct tl_batch batch;
    size_t len = 0;
    char *text;

    (void)state;
    batch_of(&batch, &map,
             "id,n,what,day,sum,how\n"
             "A,1,paid,02/01/2010,1.0005,wire\n"
             "A,2,paid,31/02/2010,5,wire\n"
             "A,3,lost,01/02/2010,5,wire\n"
             "A,4,paid\n"
             "A,5,pa\"id,01/02/2010,5,wire\n"
             "A,6,paid,01/02/2010,5,wire\n");
    assert_true(batch.rows == 6 && batch.rejected == 5 && batch.mapped == 1);
    text = test_read_file(path_of("quarantine.csv"), &len);
    assert_non_null(text);
    assert_string_equal(text, want);
    free(text);
    tl_batch_free(&batch);
    tl_map_free(&map);
}

static void a_total_is_no_row_and_is_told(void **state)
{
    struct tl_map map;
    struct tl_batch batch;

    (void)state;
    batch_of(&batch, &map,
             "list\nid;n;what;day;sum;how\nA;1;paid;01/02/2010;5;wire\nTotal;;;;5;\n");
    assert_true(batch.rows == 1 && batch.mapped == 1);
    assert_int_equal(batch.found.passed, 1);
    assert_int_equal(batch.found.passed_line, 4);
    assert_int_equal(batch.found.header_line, 2);
    assert_int_equal(batch.found.delimiter, ';');
    tl_batch_free(&batch);
    tl_map_free(&map);
}

/* It would say that rows are refused, and none is; what is not ours stays. */
static void a_run_without_refusals_leaves_no_quarantine(void **state)
{
    struct tl_map map;
    struct tl_batch batch;

    (void)state;
    batch_of(&batch, &map, "id,n,what,day,sum,how\nA,1,paid,31/02/2010,5,wire\n");
    assert_int_equal(batch.rejected, 1);
    tl_batch_free(&batch);
    tl_map_free(&map);
    assert_int_equal(access(path_of("quarantine.csv"), F_OK), 0);
    batch_of(&batch, &map, "id,n,what,day,sum,how\nA,1,paid,01/02/2010,5,wire\n");
    tl_batch_free(&batch);
    tl_map_free(&map);
    assert_int_equal(access(path_of("quarantine.csv"), F_OK), -1);
    (void)file_of("quarantine.csv", "line,column,reason\n");
    batch_of(&batch, &map, "id,n,what,day,sum,how\nA,1,paid,01/02/2010,5,wire\n");
    tl_batch_free(&batch);
    tl_map_free(&map);
    assert_int_equal(access(path_of("quarantine.csv"), F_OK), 0);
}

/* ISO is for what stands in the mapping: a column is read as declared. */
static void a_declared_date_format_is_the_only_one(void **state)
{
    static const char swapped[] = "format: 1\n"
                                  "case: {column: id, salt: pepper}\n"
                                  "date: {column: day, format: \"%Y-%d-%m\"}\n"
                                  "ref: \"{id}\"\n"
                                  "event: {column: what}\n"
                                  "events:\n"
                                  "  noted:\n"
                                  "    - entry: NOTICE\n"
                                  "      body: {kind: sent}\n"
                                  "  fixed:\n"
                                  "    - entry: NOTICE\n"
                                  "      date: 2013-12-31\n"
                                  "      body: {kind: sent}\n";
    struct tl_map map;
    struct tl_batch batch;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_map_load(&map, file_of("map.yaml", swapped), &why), TL_OK);
    assert_int_equal(
        tl_batch_read(&batch, &map,
                      &(struct tl_batch_source){.path = file_of("rows.csv", "id,what,day\n"
                                                                            "A,noted,2013-31-31\n"
                                                                            "B,noted,2013-05-06\n"
                                                                            "C,fixed,\n"),
                                                .quarantine = path_of("quarantine.csv")},
                      &why),
        TL_OK);
    assert_true(batch.rows == 3 && batch.rejected == 1 && batch.count == 2);
    assert_int_equal(batch.item[0].date, tl_date_from_civil((struct tl_civil){2013, 6, 5}));
    assert_int_equal(batch.item[1].date, tl_date_from_civil((struct tl_civil){2013, 12, 31}));
    tl_batch_free(&batch);
    tl_map_free(&map);
}

/* One file, read by one mapping: how many rows became entries, or what ended it. */
#define CALLS                                                                                      \
    "events:\n  called:\n    - entry: CONTACT_ATTEMPT\n      body: {channel: call, outcome: "      \
    "no_answer}\n"

/* What the second field of a row says of the hour; 0: the row is refused. */
static int64_t called_at(const char *how, const char *time)
{
    struct tl_map map;
    struct tl_batch batch;
    struct tl_entry entry = {0};
    struct tl_why why = {0};
    char mapping[1024];
    char rows[256];
    int64_t time_s;

    (void)snprintf(mapping, sizeof mapping, "%s%s%s", HEAD, how, CALLS);
    (void)snprintf(rows, sizeof rows, "id,n,day,what,at,where\n7,1,01/09/2026,called,%s\n", time);
    assert_int_equal(tl_map_load(&map, file_of("map.yaml", mapping), &why), TL_OK);
    assert_int_equal(
        tl_batch_read(&batch, &map,
                      &(struct tl_batch_source){.path = file_of("rows.csv", rows),
                                                .quarantine = path_of("quarantine.csv")},
                      &why),
        TL_OK);
    assert_int_equal(batch.mapped + batch.rejected, 1);
    if (batch.mapped == 1)
        assert_int_equal(tl_entry_decode(&entry, NULL, NULL, tl_batch_entry(&batch, 0)), TL_OK);
    time_s = batch.mapped == 1 ? entry.event_time_s : -1;
    tl_batch_free(&batch);
    tl_map_free(&map);
    return time_s;
}

static void an_hour_has_a_clock(void **state)
{
    static const char there[] = "time: {column: at}\nzone: America/Chicago\n";
    static const char each[] =
        "time: {column: at, format: \"%-H:%M %p\"}\nzone: {column: where, empty: \"-06:00\"}\n";
    static const char itself[] = "time: {column: at, format: \"%Y-%m-%dT%H:%M:%S%z\"}\n";
    struct tl_map map;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(called_at(there, "10:00,"), 1788274800);
    assert_int_equal(called_at(there, ","), 0); /* nobody says */
    assert_int_equal(called_at(there, "25:00,"), -1);
    assert_int_equal(called_at(there, "ten,"), -1);
    assert_int_equal(called_at(each, "10:00 AM,US/Central"), 1788274800);
    assert_int_equal(called_at(each, "9:00 am,"), 1788274800);
    assert_int_equal(called_at(each, "12:30 PM,US/Central"), 1788274800 + 9000);
    assert_int_equal(called_at(each, "10:00 AM,Chicago"), -1);
    assert_int_equal(called_at(itself, "2026-09-01T10:00:00-05:00,"), 1788274800);
    assert_int_not_equal(
        tl_map_load(&map, file_of("map.yaml", HEAD "time: {column: at}\n" CALLS), &why), TL_OK);
    assert_non_null(strstr(why.text, "zone: America/Chicago"));
}

static size_t mapped_of(const char *money, const char *format, const char *rows, struct tl_why *why)
{
    struct tl_map map;
    struct tl_batch batch;
    char text[640];
    size_t mapped = 0;

    (void)snprintf(text, sizeof text,
                   "format: 1\ncase: {column: id, salt: pepper}\n"
                   "date: {column: day, format: \"%s\"}\nref: \"{id}\"\nevent: paid\nmoney: %s\n"
                   "events:\n  paid:\n    - entry: PAYMENT\n"
                   "      body: {amount_minor: {column: sum}, method: card}\n",
                   format, money);
    why->text[0] = '\0';
    assert_int_equal(tl_map_load(&map, file_of("map.yaml", text), why), TL_OK);
    if (tl_batch_read(&batch, &map,
                      &(struct tl_batch_source){.path = file_of("rows.csv", rows),
                                                .quarantine = path_of("quarantine.csv")},
                      why) == TL_OK) {
        mapped = batch.mapped;
        tl_batch_free(&batch);
    }
    tl_map_free(&map);
    return mapped;
}

/* One value cannot say whether 1.250 is more than a thousand; the others of its column can. */
static void a_column_is_read_as_a_whole(void **state)
{
    static const struct {
        const char *money;
        const char *format;
        const char *rows;
        size_t mapped;
        const char *why; /* part of what ends the import */
    } files[] = {
        {"major", "%Y-%m-%d", "A,2024-01-02;1.250\nB,2024-01-02;7.50\n", 2, ""},
        {"major", "%Y-%m-%d", "A,2024-01-02;1.250\nB,2024-01-02;7,50\n", 2, ""},
        {"major", "%Y-%m-%d", "A,2024-01-02;1.250\nB,2024-01-02;7\n", 0, "line 2"},
        {"major", "%Y-%m-%d", "A,2024-01-02;1.50\nB,2024-01-02;7,50\n", 0, "two styles"},
        {"{unit: major, point: \".\"}", "%Y-%m-%d", "A,2024-01-02;1.250\n", 1, ""},
        {"{unit: major, point: \",\"}", "%Y-%m-%d", "A,2024-01-02;1.250\n", 1, ""},
        {"{unit: major, point: \",\"}", "%Y-%m-%d", "A,2024-01-02;1.250\nB,2024-01-02;1250.00\n", 0,
         "line 3"},
        {"minor", "%Y-%m-%d", "A,2024-01-02;1250.00\nB,2024-01-02;1250\n", 1, ""},
        {"major", "%m/%d/%Y", "A,03/11/2024;1\nB,24/11/2024;1\n", 0, "\"24/11/2024\""},
        {"major", "%-m/%-d/%y", "A,3/11/24;1\nB,24/11/24;1\n", 0, "be swapped"},
        {"major", "%m/%d/%Y", "A,10/11/2024;1\nB,24/3/2024;1\n", 0, "line 3 has the day first"},
        {"major", "%Y-%m-%d", "A,03.04.2024;1\nB,03.25.2024;1\n", 0, "line 3 has the month first"},
        {"major", "%m.%d.%Y", "A,03.04.2024;1\nB,03.25.2024;1\n", 2, ""},
        {"major", "%y/%m/%d", "A,12/03/04;1\nB,24/03/04;1\n", 2, ""},
        {"major", "%d/%m/%Y", "A,03/11/2024;1\nB,31/02/2024;1\n", 1, ""},
        /* Saved again by a spreadsheet of another country. */
        {"major", "%Y-%m-%d", "A,06.02.2024;1\nB,31.12.2024;1\n", 2, ""},
        {"major", "%Y-%m-%d", "A,2/6/2024;1\nB,12/31/2024;1\n", 2, ""},
        {"major", "%Y-%m-%d", "A,2/6/2024;1\nB,12/11/2024;1\n", 0, "whether the day or the month"},
        {"major", "%Y-%m-%d", "A,6 Feb 2024;1\nB,7 Mar 2024;1\nC,?;1\n", 2, ""},
        {"major", "%Y-%m-%d", "A,2024-02-06 00:00:00;1\n", 1, ""},
        {"major", "%d/%m/%Y", "A,6/2/2024;1\nB,1/12/2024;1\n", 2, ""},
        {"major", "%d.%m.%Y", "A,2024-02-06;1\nB,06.02.2024;1\n", 1, ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        struct tl_why why;
        char rows[256];
        size_t mapped;

        (void)snprintf(rows, sizeof rows, "id,day,sum\n%s", files[i].rows);
        for (char *at = strchr(rows, ';'); at != NULL; at = strchr(at, ';')) {
            char *end = strchr(at, '\n');

            *at = ','; /* the amount in quotes */
            (void)memmove(at + 2, at + 1, strlen(at));
            at[1] = '"';
            (void)memmove(end + 2, end + 1, strlen(end));
            end[1] = '"';
            end[2] = '\n';
            at = end;
        }
        mapped = mapped_of(files[i].money, files[i].format, rows, &why);
        if (mapped != files[i].mapped || strstr(why.text, files[i].why) == NULL)
            fail_msg("file %zu: %zu rows, \"%s\"", i, mapped, why.text);
    }
}

static void one_reference_counts_once(void **state)
{
    struct tl_map map;
    struct tl_batch batch;

    (void)state;
    batch_of(&batch, &map,
             "id,n,what,day,sum,how\n"
             "A,1,paid,02/01/2010,5,wire\n"
             "A,1,paid,01/01/2010,5,wire\n");
    assert_true(batch.count == 2 && batch.repeated == 1);
    assert_int_equal(batch.item[0].known, 0);
    assert_int_equal(batch.item[1].known, 1);
    tl_batch_free(&batch);
    tl_map_free(&map);
}

static void mistakes_of_a_mapping_name_their_line(void **state)
{
    static const struct {
        const char *text;
        const char *line;
    } bad[] = {
        {HEAD "events:\n  paid:\n    - entry: PAYMNT\n", ":9:"},
        {HEAD "events:\n  paid:\n    - entry: PAYMENT\n      body: {sum: 1}\n", ":10:"},
        {HEAD "events:\n  paid: skipp\n", ":8:"},
        {HEAD "calendar: open\nevents: {a: skip}\n", ":7:"},
        {HEAD "evnts: {}\n", ":7:"},
        {HEAD "time: {column: at, date: \"%H:%M\"}\nevents: {a: skip}\n", ":7:"},
        {HEAD "time: {column: at, format: [a]}\nevents: {a: skip}\n", ":7:"},
        {"format: 1\ncase: {column: id}\n", ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct tl_map map;
        struct tl_why why = {0};

        assert_int_not_equal(tl_map_load(&map, file_of("bad.yaml", bad[i].text), &why), TL_OK);
        assert_non_null(strstr(why.text, bad[i].line));
        assert_true(strlen(why.text) > 10);
    }
}

static void a_column_that_is_not_there_is_said(void **state)
{
    struct tl_map map;
    struct tl_batch batch;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_map_load(&map, file_of("map.yaml", good), &why), TL_OK);
    assert_int_not_equal(
        tl_batch_read(&batch, &map,
                      &(struct tl_batch_source){
                          .path = file_of("rows.csv", "id,n,what,day,how\nA,1,paid,x,y\n"),
                          .quarantine = path_of("quarantine.csv")},
                      &why),
        TL_OK);
    assert_non_null(strstr(why.text, "no column \"sum\""));
    tl_map_free(&map);
}

static void shipped_mappings_are_right(void **state)
{
    static const char *const names[] = {"road-traffic-fines", "portfolio"};
    const char *source = getenv("TALLY_SOURCE");

    (void)state;
    if (source == NULL)
        skip();
    for (size_t i = 0; i < 2; i++) {
        struct tl_map map;
        struct tl_why why = {0};
        char path[512];

        (void)snprintf(path, sizeof path, "%s/docs/examples/maps/%s.yaml", source, names[i]);
        assert_int_equal(tl_map_load(&map, path, &why), TL_OK);
        tl_map_free(&map);
    }
}

/* Whoever imported a shipped file keeps its case ids and references: the same bytes as in
 * the first release, whatever is done to values on the way. */
static void the_shipped_files_give_the_same_entries_for_ever(void **state)
{
    static const struct {
        const char *map;
        const char *file;
        uint64_t rows;
        const char *entries; /* SHA-256 over all of them, in order */
    } shipped[] = {{"portfolio", "portfolio.csv.gz", 8406,
                    "877906e3c8b13b2c67f8c490da7ed1fb7265155c9e5f402703a478778ab7b34d"},
                   {"portfolio-sales", "portfolio-sales.csv", 70,
                    "3e17069323b7592e81c97f079e0bee64a47f1e02dc29fcbf708a97ddf56862a9"}};
    const char *source = getenv("TALLY_SOURCE");

    (void)state;
    if (source == NULL)
        skip();
    for (size_t i = 0; i < sizeof shipped / sizeof shipped[0]; i++) {
        struct tl_map map;
        struct tl_batch batch;
        struct tl_why why = {0};
        struct tl_hasher hasher;
        struct tl_hash hash;
        char hex[2u * TL_HASH_BYTES + 1u];
        char path[512];

        (void)snprintf(path, sizeof path, "%s/docs/examples/maps/%s.yaml", source, shipped[i].map);
        assert_int_equal(tl_map_load(&map, path, &why), TL_OK);
        (void)snprintf(path, sizeof path, "%s/docs/examples/%s", source, shipped[i].file);
        assert_int_equal(tl_batch_read(&batch, &map,
                                       &(struct tl_batch_source){
                                           .path = path, .quarantine = path_of("quarantine.csv")},
                                       &why),
                         TL_OK);
        assert_true(batch.mapped == batch.rows && batch.repeated == 0);
        assert_int_equal(batch.rows, shipped[i].rows);
        tl_hasher_init(&hasher);
        for (size_t k = 0; k < batch.count; k++)
            tl_hasher_put(&hasher, tl_batch_entry(&batch, k));
        tl_hasher_done(&hasher, &hash);
        tl_hex(hex, tl_bytes(hash.b, TL_HASH_BYTES));
        assert_string_equal(hex, shipped[i].entries);
        tl_batch_free(&batch);
        tl_map_free(&map);
    }
}

static int set_up(void **state)
{
    const int failed = scratch_setup(state);

    directory = *state;
    return failed;
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_become_entries_by_date),
        cmocka_unit_test(numbers_are_written_as_words),
        cmocka_unit_test(above_reads_numbers_as_they_are_written),
        cmocka_unit_test(refused_rows_are_kept_with_line_column_reason),
        cmocka_unit_test(a_total_is_no_row_and_is_told),
        cmocka_unit_test(a_run_without_refusals_leaves_no_quarantine),
        cmocka_unit_test(a_declared_date_format_is_the_only_one),
        cmocka_unit_test(an_hour_has_a_clock),
        cmocka_unit_test(a_column_is_read_as_a_whole),
        cmocka_unit_test(one_reference_counts_once),
        cmocka_unit_test(mistakes_of_a_mapping_name_their_line),
        cmocka_unit_test(a_column_that_is_not_there_is_said),
        cmocka_unit_test(shipped_mappings_are_right),
        cmocka_unit_test(the_shipped_files_give_the_same_entries_for_ever),
    };

    return cmocka_run_group_tests(tests, set_up, scratch_teardown);
}
