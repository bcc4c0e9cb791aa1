/* Collects the findings, and writes them as a result. */
#include "doctor.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/owner.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include <errno.h>
#include <libgen.h>
#include <stdarg.h>
#include <sys/stat.h>

#define STATES     (TL_DOCTOR_FAILED + 1u)
#define TEXT_BYTES 2000u
#define LINE_WIDTH 79u
#define INDENT     23u

static const char *const state_words[STATES] = {"ok", "unused", "unchecked", "warning", "failed"};

static const struct tl_column summary_columns[] = {
    TL_COLUMN("state", "worst state", WORD),
    TL_COLUMN("failed", "failed", NUMBER),
    TL_COLUMN("warning", "warnings", NUMBER),
    TL_COLUMN("unchecked", "not checked", NUMBER),
    TL_COLUMN("probed_s", "servers were tried at, as Unix time", NUMBER),
    TL_COLUMN_END};
static const struct tl_column finding_columns[] = {
    TL_COLUMN("check", "check", WORD), TL_COLUMN("state", "state", WORD),
    TL_COLUMN("text", "finding", TEXT), TL_COLUMN("remedy", "remedy", TEXT), TL_COLUMN_END};
static const struct tl_column line_columns[] = {TL_COLUMN("text", "finding", PROSE), TL_COLUMN_END};
const struct tl_shape tl_doctor_shape = {
    "doctor",
    "Checks of the installation",
    {{.in = TL_IN_JSON, .columns = summary_columns},
     {.key = "findings", .list = true, .in = TL_IN_DATA, .columns = finding_columns},
     {.list = true, .in = TL_IN_TABLE, .columns = line_columns}}};

/* ---- collecting ---- */

enum tl_status tl_doctor_init(struct tl_doctor *doctor, struct tl_workspace *ws, struct tl_why *why)
{
    static const char machine[] = TL_MACHINE_MEMBERS "/";
    char path[TL_PATH_MAX];
    enum tl_status status = tl_workspace_identity(ws, why);

    *doctor = (struct tl_doctor){.rows = tl_json_array()};
    if (status == TL_OK)
        status = tl_path_whole(path, ws->config.genesis, why);
    if (status != TL_OK)
        return status;
    TL_COPY(doctor->dir, dirname(path));
    if (strncmp(doctor->dir, machine, strlen(machine)) == 0)
        doctor->unit = doctor->dir + strlen(machine);
    return TL_OK;
}

void tl_doctor_fini(struct tl_doctor *doctor)
{
    tl_json_free(doctor->rows);
}

void tl_doctor_add(struct tl_doctor *doctor, enum tl_doctor_state state, const char *remedy,
                   const char *format, ...)
{
    struct tl_json *row = tl_json_object();
    char text[TEXT_BYTES];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    TL_SET(row, TL_STR("check", doctor->check), TL_STR("state", state_words[state]),
           TL_STR("text", text));
    tl_json_set_given(row, "remedy", remedy);
    tl_json_add(doctor->rows, row);
}

void tl_doctor_mark_on_today(struct tl_doctor *doctor)
{
    struct tl_json *last = tl_json_keep(tl_json_at(doctor->rows, tl_json_count(doctor->rows) - 1u));

    tl_json_set_bool(last, "on_today", true);
    tl_json_free(last);
}

const char *tl_doctor_start_remedy(struct tl_doctor *doctor, const char *service,
                                   const char *command)
{
    if (doctor->unit != NULL)
        TL_SHORTEN(doctor->remedy,
                   "find the cause with 'journalctl -u %s@%s', and run: sudo systemctl "
                   "restart %s@%s",
                   service, doctor->unit, service, doctor->unit);
    else
        TL_SHORTEN(doctor->remedy, "start or restart it: %s", command);
    return doctor->remedy;
}

bool tl_doctor_lacks(const struct tl_doctor *doctor, const char *file)
{
    struct stat info;
    TL_PATH(path, doctor->dir, file);

    return stat(path, &info) != 0 && errno == ENOENT;
}

/* A word that is not ours must not pass for a good one. */
enum tl_doctor_state tl_doctor_state_of(const struct tl_json *row)
{
    for (unsigned i = 0; i < STATES; i++)
        if (tl_json_has_str(row, "state", state_words[i]))
            return (enum tl_doctor_state)i;
    return TL_DOCTOR_UNCHECKED;
}

enum tl_doctor_state tl_doctor_worst(const struct tl_doctor *doctor)
{
    enum tl_doctor_state worst = TL_DOCTOR_OK;

    TL_EACH_ITEM (row, doctor->rows) {
        const enum tl_doctor_state state = tl_doctor_state_of(row);

        worst = state > worst && state != TL_DOCTOR_UNUSED ? state : worst;
    }
    return worst;
}

/* ---- the result ---- */

static void wrapped_write(FILE *to, const char *text, size_t column)
{
    for (bool first = true; *(text += strspn(text, " \n")) != '\0'; first = false) {
        const size_t len = strcspn(text, " \n");

        if (!first && column + 1u + len > LINE_WIDTH) {
            (void)fprintf(to, "\n%*s", (int)INDENT, "");
            column = INDENT;
        } else if (!first) {
            (void)fputc(' ', to);
            column++;
        }
        (void)fwrite(text, 1, len, to);
        column += len;
        text += len;
    }
}

static void finding_write(FILE *to, const struct tl_json *finding)
{
    static const char *const marks[STATES] = {"ok", "unused", "UNCHECKED", "WARNING", "FAILED"};

    (void)fprintf(to, "%-10s%-13s", marks[tl_doctor_state_of(finding)],
                  tl_json_get_str(finding, "check"));
    wrapped_write(to, tl_json_get_str(finding, "text"), INDENT);
    if (tl_json_get(finding, "remedy") != NULL) {
        (void)fprintf(to, "\n%*s", (int)INDENT, "-> ");
        wrapped_write(to, tl_json_get_str(finding, "remedy"), INDENT);
    }
}

/* For people: whole sentences, which a table would cut. */
static struct tl_json *prose_of(const struct tl_json *findings)
{
    struct tl_json *row = tl_json_object();
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);

    for (size_t i = 0; i < tl_json_count(findings); i++) {
        (void)fputs(i > 0 ? "\n" : "", to);
        finding_write(to, tl_json_at(findings, i));
    }
    if (fclose(to) != 0)
        tl_mem_out();
    tl_json_set_str(row, "text", text);
    free(text);
    return row;
}

enum tl_status tl_doctor_emit(const struct tl_doctor *doctor, int64_t probed_s,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[] = {tl_json_object(), tl_json_array(), tl_json_array()};
    int64_t count[STATES] = {0};

    TL_EACH_ITEM (row, doctor->rows) {
        struct tl_json *shown = tl_json_object();

        tl_json_share(shown, row, "check state text remedy");
        tl_json_add(take[1], shown);
        count[tl_doctor_state_of(row)]++;
    }
    tl_json_add(take[2], prose_of(doctor->rows));
    tl_json_set_str(take[0], "state", state_words[tl_doctor_worst(doctor)]);
    for (unsigned i = TL_DOCTOR_UNCHECKED; i < STATES; i++)
        tl_json_set_int(take[0], state_words[i], count[i]);
    if (probed_s != 0)
        tl_json_set_int(take[0], "probed_s", probed_s);
    return tl_emit(sink, &tl_doctor_shape, take, why);
}
