/* The files that a bureau has received: by month, each one's tradelines, the answer, and the file.
 */
#include "private.h"

#include "tl/tradelines.h"

static enum tl_status count_files(struct tl_workspace *ws, const struct tl_json *,
                                  struct tl_json **out, struct tl_why *why)
{
    return tl_credit_count(ws, &tl_op_bureau_files, out, why);
}

const struct tl_json *tl_credit_files(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {"bureau files", count_files};

    return tl_page_figures(page, &kind, NULL);
}

struct tl_json *tl_credit_file_row(const struct tl_credit_side *side, const struct tl_json *file)
{
    static const char *const counts[] = {"reported", "deleted", "accepted", "rejected"};
    const int64_t waiting = tl_json_get_int(file, "waiting");
    const int64_t missing = tl_json_get_int(file, "missing");
    const char *furnisher = tl_json_get_chars(file, "furnisher");
    struct tl_json *row = tl_credit_row(side, file);

    for (size_t i = 0; i < TL_COUNT(counts); i++)
        tl_json_set(row, counts[i], tl_say_number(tl_json_get_int(file, counts[i])));
    tl_credit_days(row, file, "sent_on received_on");
    if (furnisher != NULL)
        tl_json_set(row, "href",
                    tl_say("/bureau/files/%s/%s", tl_json_get_str(file, "month"), furnisher));
    else
        tl_json_set_str(row, "from", "An unknown furnisher");
    TL_SET(row, TL_BOOL("waits", waiting > 0), TL_BOOL("incomplete", missing > 0));
    if (missing > 0)
        tl_staff_row_tag(row, tl_say_count(missing, "not taken in yet", "not taken in yet"),
                         "warn");
    else if (waiting > 0)
        tl_staff_row_tag(row, tl_say_count(waiting, "to answer", "to answer"), "warn");
    else
        tl_staff_row_tag(row, tl_json_str("Answered"), "good");
    return row;
}

struct tl_json *tl_credit_file_rows(const struct tl_credit_side *side, const char *furnisher)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (file, tl_credit_files(side->page))
        if (furnisher == NULL || tl_json_has_str(file, "furnisher", furnisher))
            tl_json_add(rows, tl_credit_file_row(side, file));
    return rows;
}

void tl_credit_files_page(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_json *all;

    if (!tl_credit_side_open(&side, page))
        return;
    all = tl_credit_file_rows(&side, NULL);
    tl_json_set(page->data, "files", tl_json_keep(tl_page_slice(page, all)));
    tl_page_pager(page,
                  &(struct tl_page_list){"/bureau/files", .total = (int64_t)tl_json_count(all)});
    tl_json_free(all);
    tl_page_show(page, "bureau/files", "Files");
}

/* ---- one file ---- */

/* The path's file among all.  NULL: there is none, or they are still being counted. */
static const struct tl_json *file_of(const struct tl_credit_side *side, const struct tl_json *files)
{
    TL_EACH_ITEM (file, files)
        if (tl_json_has_str(file, "month", tl_page_exact(side->page, "month")) &&
            tl_json_has_str(file, "furnisher", tl_page_exact(side->page, "furnisher")))
            return file;
    return NULL;
}

/* A month has more than one file if the furnisher sent corrections. */
static struct tl_json *downloads_of(const struct tl_json *file)
{
    const int64_t count = tl_json_get_int(file, "files");
    struct tl_json *links = tl_json_array();

    for (int64_t number = 1; number <= count; number++)
        tl_json_add(links, TL_OBJECT(TL_INT("part", number),
                                     TL_TREE("text", count == 1 ? tl_say("Download the file")
                                                                : tl_say("Download file %" PRId64
                                                                         " of %" PRId64,
                                                                         number, count))));
    return links;
}

void tl_credit_file_page(struct tl_page *page)
{
    struct tl_credit_side side;
    const struct tl_json *files;
    const struct tl_json *file;
    const struct tl_json *lines;
    struct tl_json *args;
    struct tl_json *rows;
    struct tl_why why = {0};

    if (!tl_credit_side_open(&side, page))
        return;
    files = tl_credit_files(page);
    file = file_of(&side, files);
    if (files == NULL) {
        tl_credit_files_page(page);
        return;
    }
    if (file == NULL) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
        return;
    }
    args = tl_page_args(page, &tl_op_bureau_file_tradelines, "month furnisher");
    TL_SET(args, TL_INT("first", (int64_t)tl_page_offset(page)), TL_INT("limit", TL_PAGE_ROWS + 1));
    lines = tl_page_ask(page, &tl_op_bureau_file_tradelines, args);
    if (lines == NULL)
        return;
    if ((page->can & TL_CAN_PERSONAL) != 0 &&
        !tl_page_is_ok(page,
                       tl_tradelines_name(page->ws, lines, tl_page_exact(page, "furnisher"), &why),
                       &why))
        return;
    rows = tl_json_array();
    for (size_t i = 0; i < tl_json_count(lines) && i < TL_PAGE_ROWS; i++)
        tl_json_add(rows, tl_credit_row(&side, tl_json_at(lines, i)));
    TL_SET(page->data, TL_TREE("file", tl_credit_file_row(&side, file)), TL_TREE("rows", rows),
           TL_TREE("downloads", downloads_of(file)));
    tl_page_pager(page,
                  &(struct tl_page_list){tl_json_get_str(tl_json_get(page->data, "file"), "href"),
                                         .more = tl_json_count(lines) > TL_PAGE_ROWS});
    tl_page_show(page, "bureau/file", "File");
}

bool tl_credit_code_is_given(struct tl_page *page, bool rejects)
{
    if (rejects == (tl_page_value(page, "code") != NULL))
        return true;
    tl_page_error(page, "code", "%s",
                  rejects ? "a rejection needs a code, which tells the furnisher what to mend"
                          : "only a rejection has a code.  Empty the field to accept");
    return false;
}

void tl_credit_file_answer(struct tl_page *page)
{
    const bool rejects = strcmp(tl_page_exact(page, "act"), "reject") == 0;
    struct tl_credit_side side;
    const struct tl_json *done;

    if (!tl_credit_side_open(&side, page))
        return;
    done = tl_credit_code_is_given(page, rejects)
               ? tl_page_change(page, &tl_op_bureau_answer,
                                tl_page_args(page, &tl_op_bureau_answer,
                                             rejects ? "month furnisher code" : "month furnisher"))
               : NULL;
    if (done == NULL) {
        tl_credit_file_page(page);
        return;
    }
    tl_page_notice(page, "%s: %" PRId64, rejects ? "tradelines rejected" : "tradelines accepted",
                   tl_json_get_int(done, "answered"));
    tl_page_go(page, "/bureau/files/%s/%s", tl_page_exact(page, "month"),
               tl_page_exact(page, "furnisher"));
}

/* The routine does the same in each round. */
void tl_credit_file_receive(struct tl_page *page)
{
    struct tl_credit_side side;
    const struct tl_json *rows;

    if (!tl_credit_side_open(&side, page))
        return;
    rows = tl_page_change(page, &tl_op_bureau_receive,
                          tl_page_args(page, &tl_op_bureau_receive, "month furnisher"));
    TL_EACH_ITEM (row, rows)
        if (tl_json_get(row, "problem") != NULL)
            tl_page_warn(page, "%s", tl_json_get_str(row, "problem"));
    if (rows == NULL)
        tl_credit_file_page(page);
    else
        tl_page_go(page, "/bureau/files/%s/%s", tl_page_exact(page, "month"),
                   tl_page_exact(page, "furnisher"));
}

void tl_credit_file_download(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_json *args;
    TL_TEXT(name, "%s-%s-%" PRId64 ".txt", tl_page_exact(page, "furnisher"),
            tl_page_exact(page, "month"), tl_page_number(page, "number", 1));

    if (!tl_credit_side_open(&side, page))
        return;
    args = tl_page_args(page, &tl_op_bureau_file, "month furnisher number");
    if (tl_page_download(page, &tl_op_bureau_file, args, name))
        tl_page_saw(page, NULL);
}
