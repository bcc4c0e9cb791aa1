/* Finds the columns of a vendor's answer, and reads its rows. */
#include "private.h"

#include "base/ascii.h"
#include "base/spool.h"
#include "base/tell.h"
#include "intake/table.h"
#include "mapping/headings.h"
#include "workspace/inside.h"

/* A file needs a column that tells the debtor, and one that reports something. */
#define KEYS "reference account phone"
#define FINDINGS                                                                                   \
    "deceased date_of_death bankrupt chapter date_filed disposition move_code new_street "         \
    "reassigned"

struct file_reader {
    const struct tl_listener *listener;
    struct tl_why *why;
    char named[TL_SCRUB_ROLES][TL_SCRUB_WORD]; /* the heading that the request gives; or "" */
    struct tl_headings header;
    bool headed;
    struct tl_json *rows;
};

static uint32_t role_named(const char *name)
{
    return tl_heading_read(TL_OF_SCRUB, tl_bytes_str(name)).role;
}

static enum tl_status read_named(struct file_reader *r, const char *text)
{
    while (text != NULL && *text != '\0') {
        const size_t len = strcspn(text, ",");
        const size_t left = strcspn(text, "=,");
        char name[TL_SCRUB_WORD];
        const uint32_t c = role_named(tl_scrub_word(name, tl_bytes(text, left)));

        if (c == TL_NO_ROLE || left == len ||
            tl_scrub_word(r->named[c], tl_bytes(text + left, len - left))[0] == '\0')
            return tl_why_field(r->why, TL_ERR_USAGE, "columns",
                                "'%.*s' names no column; write it like date_of_death=DOD1",
                                (int)(len < 60 ? len : 60), text);
        text += len + (text[len] == ',');
    }
    return TL_OK;
}

/* Vendors often echo our columns as "Input Last Name". */
static struct tl_heading heading_read(const struct file_reader *r, struct tl_bytes text)
{
    char room[TL_SCRUB_WORD];
    const char *word = tl_scrub_word(room, text);
    uint32_t role;

    for (role = 0; role < TL_SCRUB_ROLES; role++)
        if (word[0] != '\0' && strcmp(r->named[role], word) == 0)
            return (struct tl_heading){.role = role};
    role = role_named(word);
    if (role == TL_NO_ROLE && strncmp(word, "input", 5) == 0)
        role = role_named(word + 5);
    return (struct tl_heading){
        .role = role != TL_NO_ROLE && r->named[role][0] == '\0' ? role : TL_NO_ROLE};
}

/* The Reassigned Numbers Database may answer without headings: a number, a date and a word. */
static bool is_bare_answer(const struct tl_csv_row *row)
{
    char word[TL_SCRUB_WORD];

    return row->count == 3 && tl_scrub_phone(word, row->field[0])[0] != '\0' &&
           tl_has_word("yes no nodata", tl_scrub_word(word, row->field[2]));
}

static size_t count_names(void *context, const struct tl_csv_row *row)
{
    size_t count = 0;

    for (size_t i = 0; i < row->count; i++)
        count += heading_read(context, row->field[i]).role != TL_NO_ROLE;
    return count == 0 && is_bare_answer(row) ? 1 : count;
}

static enum tl_status check_columns(const struct file_reader *r)
{
    bool has_key = false;
    bool has_finding = false;

    for (uint32_t c = 0; c < TL_SCRUB_ROLES; c++) {
        const char *name = tl_heading_key(TL_OF_SCRUB, c);
        const bool has = tl_headings_has(&r->header, c);

        if (r->header.of[c].rival != TL_NO_COLUMN)
            return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                                "columns %zu and %zu could both be %s; choose one, like %s=HEADING",
                                r->header.of[c].column + 1u, r->header.of[c].rival + 1u, name,
                                name);
        if (!has && r->named[c][0] != '\0' && strcmp(r->named[c], "none") != 0)
            return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                                "the file lacks the column that you named for %s", name);
        has_key = has_key || (has && tl_has_word(KEYS, name));
        has_finding = has_finding || (has && tl_has_word(FINDINGS, name));
    }
    if (!has_key)
        return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                            "no column has the list's reference, an account number or a phone "
                            "number; name it, like reference=Your ID");
    if (!has_finding)
        return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                            "no column reports a death, bankruptcy, move or reassigned number; "
                            "name it, like date_of_death=DOD1");
    return TL_OK;
}

static enum tl_status take_headings(struct file_reader *r, const struct tl_csv_row *row)
{
    char unused[300] = "";

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_bytes heading = row->field[i];
        const struct tl_heading read = heading_read(r, heading);
        const size_t len = strlen(unused);

        tl_headings_add(&r->header, i, read);
        if (read.role == TL_NO_ROLE && heading.len > 0 && heading.len + len + 8u < sizeof unused)
            tl_shorten_more(unused, sizeof unused, "%s%.*s", len > 0 ? ", " : "", (int)heading.len,
                            (const char *)heading.ptr);
    }
    if (check_columns(r) != TL_OK)
        return TL_ERR_ENCODING;
    if (unused[0] != '\0')
        tl_warn(r->listener, "columns", "columns that were not used include: %s", unused);
    return TL_OK;
}

static struct tl_json *add_row(struct file_reader *r, size_t line)
{
    struct tl_json *row = TL_OBJECT(TL_INT("line", (int64_t)line));

    tl_json_add(r->rows, tl_json_keep(row));
    return row;
}

static enum tl_status take_row(void *context, const struct tl_csv_row *row)
{
    struct file_reader *r = context;
    struct tl_json *cells;

    if (!r->headed) {
        r->headed = true;
        if (!is_bare_answer(row))
            return take_headings(r, row);
        r->header.of[role_named("phone")].column = 0;
        r->header.of[role_named("date")].column = 1;
        r->header.of[role_named("reassigned")].column = 2;
    }
    cells = add_row(r, row->line);
    for (uint32_t c = 0; c < TL_SCRUB_ROLES; c++) {
        const size_t at = r->header.of[c].column;

        if (at < row->count)
            tl_json_set(cells, tl_heading_key(TL_OF_SCRUB, c),
                        tl_json_text(tl_trimmed(row->field[at], " \t'", " \t")));
        else if (at != TL_NO_COLUMN)
            tl_json_set_str(cells, "unreadable", "the row has too few cells");
    }
    tl_json_free(cells);
    return TL_OK;
}

static enum tl_status take_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct tl_json *cells = add_row(context, row->line);

    tl_json_set_str(cells, "unreadable", reason);
    tl_json_free(cells);
    return TL_OK;
}

enum tl_status tl_scrub_file_read(struct tl_workspace *ws, const struct tl_scrub_request *request,
                                  struct tl_json **rows, struct tl_why *why)
{
    struct file_reader r = {.listener = tl_workspace_listener(ws),
                            .why = why,
                            .header = tl_headings_empty(),
                            .rows = tl_json_array()};
    const struct tl_table_wants wants = {.sheet = request->sheet,
                                         .encoding = request->encoding,
                                         .listener = r.listener,
                                         .names = count_names,
                                         .context = &r};
    struct tl_spool spool = {.fd = -1};
    enum tl_status status = read_named(&r, request->columns);

    *rows = r.rows;
    if (status == TL_OK)
        status = tl_spool_keep(&spool, request->file, ws->config.temp_dir, why);
    if (status == TL_OK) {
        status = tl_table_read(spool.path, &wants, &(struct tl_csv_sink){take_row, take_bad, &r},
                               NULL, why);
        if (status != TL_OK && why->field == NULL)
            why->field = "file";
    }
    if (status == TL_OK && !r.headed)
        status = tl_why_field(why, TL_ERR_ENCODING, "file", "the file has no rows");
    tl_spool_close(&spool);
    return status;
}
