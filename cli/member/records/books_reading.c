/* Tells which connections are stale, and which are due. */
#include "books_reading.h"

#include "base/today.h"
#include "connectors/connector.h"

#define SETTINGS "settings"

const char *tl_books_reading_advice(const struct tl_json *reading)
{
    const char *remedy = tl_json_get_str(reading, "remedy");

    if (strcmp(remedy, "advice") == 0)
        return tl_json_get_str(reading, "advice");
    if (strcmp(remedy, "sign_in") == 0)
        return "reconnect it under Connections by signing in again";
    if (strcmp(remedy, "rights") == 0)
        return "give it the missing right, and reconnect it under Connections";
    if (remedy[0] != '\0' && strcmp(remedy, "wait") != 0)
        return "answer its question under Connections";
    return "see Connections, and reconnect it if this lasts";
}

const char *tl_books_reading_question(const struct tl_json *reading)
{
    if (tl_json_get_bool(reading, "has_unsent") && tl_json_get(reading, "unsent") == NULL)
        return "invoices that the books have not sent get reminders; say under Connections whether "
               "they should wait";
    if (tl_json_has_str(reading, "own_reminders", "on") &&
        !tl_json_get_bool(reading, "reminders_checked"))
        return "the books send their own reminders, so customers get both; turn those off, or say "
               "under Connections that you want them";
    return NULL;
}

bool tl_connection_is_feed(const struct tl_json *settings)
{
    return tl_json_has_str(settings, "vendor", "sftp") ||
           tl_json_has_str(settings, "vendor", "simplefin");
}

/* What the connection reads.  NULL: it is a feed that is not fully set up. */
static const char *title_of(const struct tl_json *settings)
{
    const struct tl_connector *connector = tl_connector_named(tl_json_get_str(settings, "vendor"));

    if (connector != NULL)
        return connector->title;
    return tl_json_get_bool(settings, "ready") ? "the bank" : NULL;
}

bool tl_books_are_connected(struct tl_records *records, bool read)
{
    struct tl_json *names = tl_connection_names(records, SETTINGS);
    bool connected = false;

    for (size_t i = 0; i < tl_json_count(names) && !connected; i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        struct tl_json *settings = tl_connection_slot_read(records, name, SETTINGS);
        struct tl_json *reading = tl_connection_slot_read(records, name, TL_SLOT_READING);

        connected = tl_connector_named(tl_json_get_str(settings, "vendor")) != NULL &&
                    (!read || tl_json_get_int(reading, "read_s") != 0);
        tl_json_free(settings);
        tl_json_free(reading);
    }
    tl_json_free(names);
    return connected;
}

bool tl_books_reading_is_stale(const struct tl_json *settings, const struct tl_json *reading)
{
    int64_t since_s = tl_json_get_int(reading, "read_s");

    if (since_s == 0)
        since_s = tl_json_get_int_or(reading, "first_s", tl_json_get_int(settings, "signed_in_s"));
    return tl_now_s() - since_s >= TL_BOOKS_STALE_S || tl_json_get_bool(reading, "lacks");
}

/* A time from a clock that has since been set back would keep the poll from proving it right. */
bool tl_books_reading_must_wait(const struct tl_json *reading)
{
    return tl_now_s() < tl_json_get_int(reading, "resume_s") &&
           tl_now_s() >= tl_json_get_int(reading, "tried_s");
}

void tl_stale_connections(struct tl_records *records,
                          const struct tl_stale_connection_visitor *visitor)
{
    struct tl_json *names = tl_connection_names(records, SETTINGS);

    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        struct tl_json *settings = tl_connection_slot_read(records, name, SETTINGS);
        struct tl_json *reading = tl_connection_slot_read(records, name, TL_SLOT_READING);
        const char *title = title_of(settings);
        const bool has_debts =
            !tl_connection_is_feed(settings) && tl_json_get_int(reading, "read_s") != 0;
        TL_EMPTY_TEXT(text);

        if (title != NULL && tl_books_reading_is_stale(settings, reading)) {
            tl_text_set(&text,
                        "the connection '%s' has not read %s %s, so payments may be missing; %s",
                        name, title,
                        tl_json_get_bool(reading, "lacks") ? "up to today" : "for a day or more",
                        tl_books_reading_advice(reading));
            visitor->visit(
                visitor->host,
                &(struct tl_stale_connection){
                    name, has_debts ? tl_json_get_chars(reading, "source") : NULL, text});
        }
        tl_json_free(settings);
        tl_json_free(reading);
    }
    tl_json_free(names);
}

/* `except` names a payment to leave out. */
static void recent_add(struct tl_json *to, const struct tl_json *reading, const char *except)
{
    const struct tl_json *rows = tl_json_get(reading, "taken_back");

    TL_EACH_ITEM (row, rows)
        if (tl_json_get_int(row, "on") >= tl_today() - TL_TAKEN_BACK_DAYS &&
            !tl_json_has_str(row, "payment", except))
            tl_json_add(to, tl_json_keep(row));
}

void tl_books_taken_back_add(struct tl_json *reading, struct tl_json *row)
{
    struct tl_json *rows = tl_json_array();

    recent_add(rows, reading, tl_json_get_str(row, "payment"));
    tl_json_add(rows, row);
    tl_json_set(reading, "taken_back", rows);
}

struct tl_json *tl_books_taken_back(struct tl_records *records)
{
    struct tl_json *names = tl_connection_names(records, TL_SLOT_READING);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (name, names) {
        struct tl_json *reading =
            tl_connection_slot_read(records, tl_json_chars(name), TL_SLOT_READING);

        recent_add(rows, reading, "");
        tl_json_free(reading);
    }
    tl_json_free(names);
    return rows;
}

/* A new day is read in full before the old one closes, and a new sign-in is tried at once. */
static bool is_due(const struct tl_json *settings, const struct tl_json *reading, bool asked)
{
    const int64_t now_s = tl_now_s();
    const int64_t tried_s = tl_json_get_int(reading, "tried_s");

    return !tl_books_reading_must_wait(reading) &&
           (asked || now_s >= tl_json_get_int(reading, "next_s") || now_s < tried_s ||
            tl_json_get_int(reading, "tried_on") != tl_today() ||
            tl_json_get_int(settings, "signed_in_s") != tl_json_get_int(reading, "signed_in_s"));
}

struct tl_json *tl_books_readings_due(struct tl_records *records)
{
    struct tl_json *names = tl_connection_names(records, SETTINGS);
    struct tl_json *due = tl_json_array();

    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        struct tl_json *settings = tl_connection_slot_read(records, name, SETTINGS);
        struct tl_json *reading = tl_connection_slot_read(records, name, TL_SLOT_READING);
        struct tl_json *asked = tl_connection_slot_read(records, name, TL_SLOT_ASKED);

        if (title_of(settings) != NULL && is_due(settings, reading, asked != NULL))
            tl_json_add(due, tl_json_str(name));
        tl_json_free(asked);
        tl_json_free(settings);
        tl_json_free(reading);
    }
    tl_json_free(names);
    return due;
}
