/* Writes a sample's folder: the work paper, the two lists as CSV, and the receipts. */
#include "sample.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "cases/dossier.h"
#include "replay/verified.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/template.h"

#include <errno.h>
#include <sys/stat.h>

static const uint8_t page[] = {
#embed "sample_paper.html"
};

/* A row as people read it.  It has every column, so it can also be the template's example. */
static struct tl_json *in_words(enum tl_sample_part part, const struct tl_json *row)
{
    const struct tl_section *section = &tl_sample_shape.section[part];
    struct tl_json *words = tl_json_object();
    char room[TL_CELL_WORDS];

    for (const struct tl_column *column = section->columns; column->key != NULL; column++) {
        const char *text = tl_cell_words(room, section, column, row);
        char word[TL_CELL_WORDS];

        if (column->kind == TL_COLUMN_WORD) { /* charged_off reads "charged off" */
            tl_dossier_label(word, sizeof word, text);
            text = word;
        }
        tl_json_set_str(words, column->key, text);
    }
    return words;
}

/* With `example`, no list is empty, because the template's names are bound to each first row. */
static struct tl_json *page_data(const struct tl_sample *sample, const struct tl_verified *ledger,
                                 const struct tl_sample_request *request, bool example)
{
    const struct tl_verified_outcome *audit = tl_verified_outcome(ledger);
    const struct tl_json *first = tl_json_at(sample->part[TL_SAMPLE_CASES], 0);
    const struct tl_json *head = sample->part[TL_SAMPLE_HEAD];
    struct tl_json *data = in_words(TL_SAMPLE_HEAD, head);

    for (enum tl_sample_part part = TL_SAMPLE_CASES; part < TL_SAMPLE_PARTS; part++) {
        struct tl_json *rows = example ? tl_json_list_of(in_words(part, NULL)) : tl_json_array();

        TL_EACH_ITEM (row, sample->part[part])
            tl_json_add(rows, in_words(part, row));
        tl_json_set(data, tl_sample_shape.section[part].key, rows);
    }
    TL_SET(data,
           TL_TREE("filters",
                   example ? tl_json_list_of(TL_OBJECT(TL_STR("option", ""), TL_STR("value", ""),
                                                       TL_STR("meaning", "")))
                           : tl_json_keep(request->filters)),
           TL_BOOL("filtered", tl_json_count(request->filters) > 0),
           TL_TREE("first", in_words(TL_SAMPLE_CASES, first)),
           TL_BOOL("placed", tl_json_get(first, "placement_leaf") != NULL),
           TL_BOOL("whole", tl_json_get_int(head, "population") == (int64_t)sample->receipts),
           TL_BOOL("trusted", audit->trusted), TL_STR("version", TL_VERSION),
           TL_STR("block", tl_json_get_str(sample->receipt[0].facts, "block")),
           TL_SHARED("signers", sample->receipt[0].facts),
           TL_INT("entries", (int64_t)audit->report.counts.entries),
           TL_INT("decisions", (int64_t)audit->report.counts.decisions));
    return data;
}

static enum tl_status write_file(const char *dir, const char *name, struct tl_bytes bytes,
                                 struct tl_why *why)
{
    TL_PATH(path, dir, name);

    return tl_file_write(path, bytes, TL_FILE_SECRET, why);
}

static enum tl_status write_page(const struct tl_sample *sample, const struct tl_verified *ledger,
                                 const struct tl_sample_request *request, const char *dir,
                                 struct tl_why *why)
{
    const struct tl_template_source source = {"sample_paper.html", tl_bytes(page, sizeof page)};
    struct tl_json *example = page_data(sample, ledger, request, true);
    struct tl_json *data = page_data(sample, ledger, request, false);
    struct tl_template *template = NULL;
    char *html = NULL;
    enum tl_status status =
        tl_template_open(&template, &source, &(struct tl_template_config){.shape = example}, why);

    if (status == TL_OK)
        status = tl_template_render(template, data, &html, why);
    if (status == TL_OK)
        status = write_file(dir, TL_SAMPLE_PAPER, tl_bytes_str(html), why);
    tl_mem_free(html);
    tl_template_close(template);
    tl_json_free(data);
    tl_json_free(example);
    return status;
}

/* The population as the query lists it, or with `sample`, the sampled cases. */
static enum tl_status write_list(const struct tl_sample *sample, struct tl_workspace *ws,
                                 const struct tl_sample_request *request, const char *dir,
                                 struct tl_why *why)
{
    const char *name = sample != NULL ? "sample.csv" : "population.csv";
    struct tl_json *parts[TL_SAMPLE_PARTS] = {};
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);
    struct tl_sink *csv = tl_sink_csv(to, false);
    enum tl_status status;

    if (sample != NULL) {
        parts[TL_SAMPLE_CASES] = tl_json_keep(sample->part[TL_SAMPLE_CASES]);
        status = tl_emit(csv, &tl_sample_shape, parts, why);
    } else {
        status = tl_query_cases(ws, &request->population, csv, why);
    }
    tl_sink_free(csv);
    if (fclose(to) != 0)
        tl_mem_out();
    if (status == TL_OK)
        status = write_file(dir, name, tl_bytes(text, len), why);
    free(text);
    return status;
}

enum tl_status tl_sample_file(const struct tl_sample *sample, struct tl_workspace *ws,
                              const struct tl_sample_request *request, const char *dir,
                              struct tl_why *why)
{
    const struct tl_file_bytes *genesis = &tl_verified_genesis(ws->config.ledger)->bytes;
    enum tl_status status;
    TL_PATH(receipts, dir, "receipts");

    /* The folder must be new, because a failure removes it and a filed paper is never replaced. */
    if (mkdir(dir, 0700) != 0)
        return errno == EEXIST ? tl_why_field(why, TL_ERR_CONFLICT, "out", "it already exists")
                               : tl_why_errno(why, TL_ERR_IO, "cannot create the folder");
    status = tl_dir_make(receipts, TL_FILE_SECRET, why);
    for (size_t i = 0; status == TL_OK && i < sample->receipts; i++) {
        TL_TEXT(name, "%s.receipt", tl_json_get_str(sample->receipt[i].facts, "case"));

        status = write_file(receipts, name, sample->receipt[i].bytes, why);
    }
    if (status == TL_OK)
        status = write_file(dir, "genesis.tally", tl_bytes(genesis->text, genesis->len), why);
    if (status == TL_OK)
        status = write_list(NULL, ws, request, dir, why);
    if (status == TL_OK)
        status = write_list(sample, ws, request, dir, why);
    if (status == TL_OK) /* last, so that a folder with a paper is complete */
        status = write_page(sample, ws->config.ledger, request, dir, why);
    if (status != TL_OK)
        tl_tree_remove(dir);
    return status;
}
