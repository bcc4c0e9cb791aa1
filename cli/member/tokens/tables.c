/* Creates the tables of tokens, repeated requests and reads of personal data. */
#include "tables.h"

#include <time.h>

/* token.restored_s: the last restore when it was made.  token_request: journal.h. */
static const char *const steps[] = {
    "CREATE TABLE token (hash BLOB PRIMARY KEY, name TEXT NOT NULL, rights INTEGER NOT NULL,"
    " ends_s INTEGER NOT NULL, public_key BLOB NOT NULL, key_path TEXT NOT NULL,"
    " proof BLOB NOT NULL, revoked_s INTEGER NOT NULL, restored_s INTEGER NOT NULL,"
    " made_s INTEGER NOT NULL, key_name TEXT NOT NULL);"
    "CREATE TABLE token_request (id BLOB PRIMARY KEY, content BLOB NOT NULL,"
    " time_s INTEGER NOT NULL, day INTEGER NOT NULL, code INTEGER NOT NULL, sealed BLOB,"
    " personal INTEGER NOT NULL);"
    "CREATE INDEX token_request_personal ON token_request (personal) WHERE personal = 1;"
    "CREATE INDEX token_request_time ON token_request (time_s);"
    "CREATE TABLE token_read (id BLOB PRIMARY KEY, time_ms INTEGER NOT NULL, name TEXT NOT NULL,"
    " operation TEXT NOT NULL, purpose TEXT NOT NULL, case_id TEXT, code INTEGER NOT NULL);"
    "CREATE INDEX token_read_time ON token_read (time_ms);",
    "CREATE INDEX token_read_case ON token_read (case_id, time_ms);"
    "CREATE INDEX token_read_name ON token_read (name, time_ms);"};
static const struct tl_records_part part = {"tokens", steps, TL_COUNT(steps)};

enum tl_status tl_token_tables(struct tl_workspace *ws, struct tl_records **records,
                               struct tl_why *why)
{
    const enum tl_status status = tl_workspace_records(ws, records, why);

    return status == TL_OK ? tl_records_need(*records, &part, why) : status;
}

void tl_token_set_time(struct tl_json *row, const char *key, int64_t time_s)
{
    const time_t seconds = (time_t)time_s;
    char text[32];
    struct tm parts;

    if (time_s != 0 && gmtime_r(&seconds, &parts) != NULL &&
        strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts) > 0)
        tl_json_set_str(row, key, text);
}
