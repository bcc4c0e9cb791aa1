/* Finds the columns of a vendor's answer, and reads its rows. */
#include "private.h"

#include "base/ascii.h"
#include "base/spool.h"
#include "base/tell.h"
#include "intake/table.h"
#include "workspace/inside.h"

enum role { OTHER, KEY, FINDING };
static const struct column {
    const char *name;
    enum role role;
    const char *headings; /* others than the name, as tl_scrub_is_among takes them */
} columns[] = {
    {"reference", KEY,
     ("ref referenceid referencenumber clientref clientreference customerreference clientid "
      "recordid uniqueid inputid key clientkey")},
    {"account", KEY, "accountnumber accountno acct acctno acctnum acctnumber accountid"},
    {"phone", KEY, "tn phonenumber telephone telephonenumber"},
    {"name", OTHER, "fullname debtorname consumername"},
    {"last_name", OTHER, "surname lname last debtorlastname"},
    {"first_name", OTHER, "givenname fname first debtorfirstname"},
    {"ssn", OTHER, "socialsecuritynumber debtorssn ssnlast4 last4ssn ssn4"},
    {"match", OTHER, "matchcode matchtype matchlevel matchscore matchconfidence confidence score"},
    {"deceased", FINDING, "deceasedflag deceasedindicator deceasedind deceasedhit isdeceased"},
    {"date_of_death", FINDING, "dod deathdate deceaseddate deceaseddod"},
    {"bankrupt", FINDING,
     "bankruptcy bankruptcyflag bankruptcyindicator bankruptcyhit bkflag bkhit"},
    {"chapter", FINDING, "bkchapter bankruptcychapter currentchapter"},
    {"date_filed", FINDING,
     "filedate fileddate filingdate petitiondate bkfiledate bkfilingdate bankruptcyfilingdate"},
    {"disposition", FINDING,
     "dispositioncode dispcode casestatus bkstatus bankruptcystatus bkdisposition"},
    {"status", OTHER, "statuscode"},
    {"date_discharged", OTHER, "dischargedate dischargeddate"},
    {"date_dismissed", OTHER, "dismissaldate dismisseddate dismissdate"},
    {"date_closed", OTHER, "closeddate closedate"},
    {"case_number", OTHER, "caseno bkcasenumber bankruptcycasenumber docketnumber"},
    {"move_code", FINDING,
     "returncode ncoareturncode ncoalinkreturncode ncoacode coacode movereturncode nixiecode"},
    {"move_date", OTHER, "moveeffectivedate ncoamovedate coamovedate"},
    {"new_street", FINDING,
     ("newaddress newaddress1 newaddressline1 coaaddress coaaddress1 ncoaaddress ncoaaddress1 "
      "forwardingaddress updatedaddress")},
    {"new_street2", OTHER, "newaddress2 newaddressline2 newsuite coaaddress2 ncoaaddress2"},
    {"new_city", OTHER, "coacity ncoacity forwardingcity updatedcity"},
    {"new_state", OTHER, "coastate ncoastate forwardingstate updatedstate"},
    {"new_zip", OTHER, "newzipcode newzip5 newpostalcode coazip ncoazip forwardingzip updatedzip"},
    {"street", OTHER, "address address1 addressline1 streetaddress oldaddress"},
    {"street2", OTHER, "address2 addressline2 suite"},
    {"city", OTHER, "oldcity"},
    {"state", OTHER, "st oldstate"},
    {"zip", OTHER, "zipcode zip5 postalcode oldzip"},
    {"date", OTHER, "consentdate dateofconsent querydate dateprovided"},
    {"reassigned", FINDING, "disconnected isreassigned reassignedflag rndresult rndresponse"}};
#define COLUMNS TL_COUNT(columns)

struct file_reader {
    const struct tl_listener *listener;
    struct tl_why *why;
    char named[COLUMNS][TL_SCRUB_WORD]; /* the heading that the request gives; or "" */
    int at[COLUMNS];                    /* -1: the file lacks it */
    bool headed;
    struct tl_json *rows;
};

static size_t column_named(const char *name)
{
    char wanted[TL_SCRUB_WORD];
    char own[TL_SCRUB_WORD];
    size_t c = 0;

    (void)tl_scrub_word(wanted, tl_bytes_str(name));
    while (c < COLUMNS && strcmp(tl_scrub_word(own, tl_bytes_str(columns[c].name)), wanted) != 0)
        c++;
    return c;
}

static enum tl_status read_named(struct file_reader *r, const char *text)
{
    while (text != NULL && *text != '\0') {
        const size_t len = strcspn(text, ",");
        const size_t left = strcspn(text, "=,");
        char name[TL_SCRUB_WORD];
        const size_t c = column_named(tl_scrub_word(name, tl_bytes(text, left)));

        if (c == COLUMNS || left == len ||
            tl_scrub_word(r->named[c], tl_bytes(text + left, len - left))[0] == '\0')
            return tl_why_field(r->why, TL_ERR_USAGE, "columns",
                                "'%.*s' names no column; write it like date_of_death=DOD1",
                                (int)(len < 60 ? len : 60), text);
        text += len + (text[len] == ',');
    }
    return TL_OK;
}

/* Vendors often echo our columns as "Input Last Name". */
static size_t column_of(const struct file_reader *r, struct tl_bytes heading)
{
    char room[TL_SCRUB_WORD];
    const char *word = tl_scrub_word(room, heading);
    size_t c;

    for (c = 0; c < COLUMNS; c++)
        if (word[0] != '\0' && strcmp(r->named[c], word) == 0)
            return c;
    if (strncmp(word, "input", 5) == 0 && strcmp(word, "inputid") != 0)
        word += 5;
    c = column_named(word);
    for (size_t i = 0; i < COLUMNS && c == COLUMNS; i++)
        if (tl_has_word(columns[i].headings, word))
            c = i;
    return c < COLUMNS && r->named[c][0] == '\0' ? c : COLUMNS;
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
        count += column_of(context, row->field[i]) < COLUMNS;
    return count == 0 && is_bare_answer(row) ? 1 : count;
}

static enum tl_status check_columns(const struct file_reader *r)
{
    bool has[FINDING + 1] = {false};

    for (size_t c = 0; c < COLUMNS; c++) {
        if (r->at[c] < 0 && r->named[c][0] != '\0' && strcmp(r->named[c], "none") != 0)
            return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                                "the file lacks the column that you named for %s", columns[c].name);
        has[columns[c].role] = has[columns[c].role] || r->at[c] >= 0;
    }
    if (!has[KEY])
        return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                            "no column has the list's reference, an account number or a phone "
                            "number; name it, like reference=Your ID");
    if (!has[FINDING])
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
        const size_t c = column_of(r, heading);
        const size_t len = strlen(unused);

        if (c < COLUMNS && r->at[c] >= 0)
            return tl_why_field(r->why, TL_ERR_ENCODING, "columns",
                                "columns %d and %zu could both be %s; choose one, like %s=HEADING",
                                r->at[c] + 1, i + 1u, columns[c].name, columns[c].name);
        if (c < COLUMNS)
            r->at[c] = (int)i;
        else if (heading.len > 0 && heading.len + len + 8u < sizeof unused)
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
        r->at[column_named("phone")] = 0;
        r->at[column_named("date")] = 1;
        r->at[column_named("reassigned")] = 2;
    }
    cells = add_row(r, row->line);
    for (size_t c = 0; c < COLUMNS; c++) {
        if (r->at[c] >= 0 && (size_t)r->at[c] >= row->count)
            tl_json_set_str(cells, "unreadable", "the row has too few cells");
        else if (r->at[c] >= 0)
            tl_json_set(cells, columns[c].name,
                        tl_json_text(tl_trimmed(row->field[r->at[c]], " \t'", " \t")));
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

/* The reader's messages name the path, which means nothing to the user. */
static void drop_path(struct tl_why *why, const char *path)
{
    const struct tl_why before = *why;
    const char *at = strstr(before.text, path);

    if (at != NULL)
        TL_SHORTEN(why->text, "%.*sfile%s", (int)(at - before.text), before.text,
                   at + strlen(path));
}

enum tl_status tl_scrub_file_read(struct tl_workspace *ws, const struct tl_scrub_request *request,
                                  struct tl_json **rows, struct tl_why *why)
{
    struct file_reader r = {
        .listener = tl_workspace_listener(ws), .why = why, .rows = tl_json_array()};
    const struct tl_table_wants wants = {.sheet = request->sheet,
                                         .encoding = request->encoding,
                                         .listener = r.listener,
                                         .names = count_names,
                                         .context = &r};
    FILE *file = tl_spool_file(ws->config.temp_dir);
    char path[32];
    enum tl_status status = read_named(&r, request->columns);

    *rows = r.rows;
    for (size_t c = 0; c < COLUMNS; c++)
        r.at[c] = -1;
    if (status == TL_OK &&
        (file == NULL ||
         fwrite(request->file.ptr, 1, request->file.len, file) != request->file.len ||
         fflush(file) != 0))
        status = tl_why_errno(why, TL_ERR_IO, "cannot keep the file while it is read");
    if (status == TL_OK) {
        TL_FORMAT(path, "/dev/fd/%d", fileno(file));
        status =
            tl_table_read(path, &wants, &(struct tl_csv_sink){take_row, take_bad, &r}, NULL, why);
        drop_path(why, path);
        if (status != TL_OK && why->field == NULL)
            why->field = "file";
    }
    if (status == TL_OK && !r.headed)
        status = tl_why_field(why, TL_ERR_ENCODING, "file", "the file has no rows");
    if (file != NULL)
        (void)fclose(file);
    return status;
}
