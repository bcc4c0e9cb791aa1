/* Signs in to Tryton, calls its methods, and reads its kinds of values. */
#include "private.h"

#include "exact_json.h"

#include "base/mem.h"

#include "tl/base64.h"
#include "tl/basics.h"
#include "tl/check.h"

static bool is_misdirected(const struct tl_books_answer *answer)
{
    return answer->code == 404 || answer->code == 405;
}

/* Later versions take calls at DATABASE/rpc/.  The login finds out, and the session keeps to it. */
static enum tl_status send_to_either(struct tl_books_session *session, struct tl_books_call *call,
                                     struct tl_books_answer *answer, struct tl_why *why)
{
    const bool at_rpc = tl_json_get_bool(session->notes, "at_rpc");
    enum tl_status status;

    call->path = at_rpc ? "/rpc/" : "/";
    call->what = tl_json_get_str(call->json, "method");
    status = tl_books_call(session, call, answer, why);
    if (status != TL_OK || !is_misdirected(answer) || at_rpc || call->authorization[0] != '\0')
        return status;
    tl_books_answer_free(answer);
    tl_json_set_bool(tl_books_notes(session), "at_rpc", true);
    call->path = "/rpc/";
    return tl_books_call(session, call, answer, why);
}

/* An error's text is in the user's language, and can quote the books. */
static enum tl_status post(struct tl_books_session *session, struct tl_books_call *call,
                           struct tl_json **out, struct tl_why *why)
{
    struct tl_books_answer answer;
    enum tl_status status = send_to_either(session, call, &answer, why);
    const struct tl_json *error = tl_json_get(answer.json, "error");
    const char *kind = tl_json_chars(tl_json_at(error, 0));

    if (status == TL_OK && kind != NULL && strncmp(kind, "User", 4) == 0) {
        (void)tl_books_denied(session, call->writes, call->what, why);
        status = TL_ERR_CONFLICT;
    } else if (status == TL_OK && is_misdirected(&answer)) {
        status = tl_why_field(why, TL_ERR_USAGE, "address",
                              "Tryton has no such database; end the address with its name");
    } else if (status == TL_OK && (answer.code != 200 || error != NULL)) {
        status = tl_books_unexpected(session, &answer, NULL, why);
    }
    *out = tl_json_keep(error != NULL ? error : tl_json_get(answer.json, "result"));
    tl_books_answer_free(&answer);
    return status;
}

static struct tl_json *request_of(const char *method, struct tl_json *take)
{
    return TL_OBJECT(TL_INT("id", 1), TL_STR("method", method), TL_TREE("params", take));
}

static void session_keep(struct tl_books_session *session, const struct tl_json *result)
{
    const char *key = tl_json_chars(tl_json_at(result, 1));
    char header[600] = "Session ";
    struct tl_buf text = tl_buf(header + 8, sizeof header - 9u);
    int64_t user = 0;

    (void)tl_json_number(tl_json_at(result, 0), &user);
    TL_TEXT(plain, "%s:%" PRId64 ":%s", session->user, user, key != NULL ? key : "");
    tl_base64_write(&text, tl_bytes_str(plain));
    tl_json_set_str(tl_books_notes(session), "authorization", header);
    tl_json_set_int(tl_books_notes(session), "user", user);
}

static enum tl_status log_in(struct tl_books_session *session, struct tl_why *why)
{
    struct tl_json *params = tl_json_array();
    struct tl_json *request = request_of("common.db.login", params);
    struct tl_json *result = NULL;
    enum tl_status status;
    struct tl_json *password = TL_OBJECT(TL_STR("password", session->secret));

    tl_json_add(params, tl_json_str(session->user));
    tl_json_add(params, password);
    status =
        post(session, &(struct tl_books_call){.json = request, .authorization = ""}, &result, why);
    if (status == TL_OK)
        session_keep(session, result);
    tl_json_free(result);
    tl_json_free(request);
    return status == TL_ERR_REFUSED
               ? tl_why_set(why, status, "Tryton does not accept the user name and password")
               : status;
}

static struct tl_json *params_of(const struct tl_books_session *session,
                                 const struct tl_tryton_call *call)
{
    const int64_t company = strtoll(session->company_id, NULL, 10);
    TL_TEXT(text, "[%s]", call->arguments);
    struct tl_json *context = tl_json_object();
    struct tl_json *params;

    params = tl_exact_json_parse(tl_bytes_str(text));
    TL_CHECK(params != NULL);
    tl_json_set_bool(context, "active_test", false);
    if (company > 0)
        tl_json_set_int(context, "company", company);
    if (call->model != NULL) {
        struct tl_json *ids = tl_json_array();

        tl_json_add(ids, tl_json_int(call->id));
        TL_SET(context, TL_STR("active_model", call->model), TL_INT("active_id", call->id),
               TL_TREE("active_ids", ids));
    }
    tl_json_add(params, context);
    return params;
}

enum tl_status tl_tryton_call(struct tl_books_session *session, const struct tl_tryton_call *call,
                              struct tl_json **out, struct tl_why *why)
{
    struct tl_json *request;
    enum tl_status status = TL_OK;

    *out = NULL;
    if (tl_json_get(session->notes, "authorization") == NULL)
        status = log_in(session, why);
    if (status != TL_OK)
        return status;
    request = request_of(call->method, params_of(session, call));
    status = post(
        session,
        &(struct tl_books_call){.json = request,
                                .authorization = tl_json_get_str(session->notes, "authorization"),
                                .writes = call->writes},
        out, why);
    tl_json_free(request);
    return status;
}

static char *fields_text(const char *fields)
{
    struct tl_json *names = tl_json_array();
    char *text;

    for (const char *at = fields; *at != '\0';) {
        const size_t len = strcspn(at, " ");

        tl_json_add(names, tl_json_text(tl_bytes(at, len)));
        at += len + (at[len] == ' ');
    }
    text = tl_json_dump(names);
    tl_json_free(names);
    return text;
}

enum tl_status tl_tryton_search(struct tl_books_session *session,
                                const struct tl_tryton_search *search, struct tl_json **out,
                                struct tl_why *why)
{
    TL_SCOPED char *fields = fields_text(search->fields);
    char limit[16] = "null";
    enum tl_status status;

    if (search->limit > 0)
        TL_FORMAT(limit, "%u", search->limit);
    TL_TEXT(method, "model.%s.search_read", search->model);
    TL_TEXT(arguments, "%s, 0, %s, [[\"id\", \"ASC\"]], %s", search->domain, limit, fields);
    status = tl_tryton_call(
        session, &(struct tl_tryton_call){.method = method, .arguments = arguments}, out, why);
    if (status == TL_OK && !tl_json_is_array(*out))
        status = tl_why_set(why, TL_ERR_ENCODING, "Tryton sent no list of %s", search->model);
    return status == TL_ERR_CONFLICT ? TL_ERR_DENIED : status;
}

/* A related record is under its field's name and a point. */
const struct tl_json *tl_tryton_at(const struct tl_json *row, const char *path)
{
    for (const char *point; (point = strchr(path, '.')) != NULL; path = point + 1) {
        TL_TEXT(key, "%.*s", (int)(point + 1 - path), path);

        row = tl_json_get(row, key);
    }
    return tl_json_get(row, path);
}

const char *tl_tryton_text(const struct tl_json *row, const char *path)
{
    const char *text = tl_json_chars(tl_tryton_at(row, path));

    return text != NULL ? text : "";
}

int64_t tl_tryton_number(const struct tl_json *row, const char *path)
{
    int64_t number;

    return tl_json_number(tl_tryton_at(row, path), &number) ? number : 0;
}

/* A server on SQLite sends 1 for true. */
bool tl_tryton_flag(const struct tl_json *row, const char *key)
{
    return tl_json_get_bool(row, key) || tl_json_get_int(row, key) == 1;
}

int32_t tl_tryton_day(const struct tl_json *row, const char *path)
{
    const struct tl_json *value = tl_tryton_at(row, path);
    char text[80];
    int32_t day;

    TL_FORMAT(text, "%04" PRId64 "-%02" PRId64 "-%02" PRId64, tl_json_get_int(value, "year"),
              tl_json_get_int(value, "month"), tl_json_get_int(value, "day"));
    return tl_date_parse(tl_bytes_str(text), &day) ? day : TL_DATE_NONE;
}

bool tl_tryton_amount(const struct tl_json *row, const char *path, uint32_t currency,
                      int64_t *minor)
{
    return tl_exact_amount(tl_json_get(tl_tryton_at(row, path), "decimal"), currency, minor);
}

const char *tl_tryton_day_text(char out[TL_TRYTON_VALUE], int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    TL_FORMAT_INTO(out, TL_TRYTON_VALUE,
                   "{\"__class__\": \"date\", \"year\": %d, \"month\": %d, \"day\": %d}",
                   civil.year, civil.month, civil.day);
    return out;
}

const char *tl_tryton_time_text(char out[TL_TRYTON_VALUE], int64_t time_s)
{
    const struct tl_civil civil = tl_date_to_civil((int32_t)(time_s / TL_DAY_S));
    const int minutes = (int)(time_s % TL_DAY_S / 60);

    TL_FORMAT_INTO(out, TL_TRYTON_VALUE,
                   "{\"__class__\": \"datetime\", \"year\": %d, \"month\": %d, \"day\": %d, "
                   "\"hour\": %d, \"minute\": %d, \"second\": 0, \"microsecond\": 0}",
                   civil.year, civil.month, civil.day, minutes / 60, minutes % 60);
    return out;
}
