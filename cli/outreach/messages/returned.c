/* Matches a bounce with an email of ours by recipient, subject and time. */
#include "private.h"

#include "base/today.h"

#define RETRIES_S         (8 * 86400) /* servers give up after five to seven days */
#define WITHOUT_SUBJECT_S 86400

static size_t without_spaces(const char *text, size_t len)
{
    while (len > 0 && text[len - 1u] == ' ')
        len--;
    return len;
}

/* Servers fold a subject and put tags before it.  "Re:" before it is a person's. */
static bool is_same_subject(const char *ours, const char *theirs)
{
    size_t our_len = without_spaces(ours, strlen(ours));
    size_t len = without_spaces(theirs, strlen(theirs));

    while (our_len > 0 && len > 0 && ours[our_len - 1u] == theirs[len - 1u]) {
        our_len = without_spaces(ours, our_len - 1u);
        len = without_spaces(theirs, len - 1u);
    }
    return our_len == 0 && (len == 0 || (strchr("[*", theirs[strspn(theirs, " ")]) != NULL &&
                                         strchr("]*", theirs[len - 1u]) != NULL));
}

bool tl_returned_find(struct tl_records *records, const struct tl_inbound *failure,
                      const struct tl_alias *address, struct tl_journal_row *out)
{
    const int64_t now_s = tl_now_s();
    const int64_t came_s = failure->time_s > 0 && failure->time_s < now_s ? failure->time_s : now_s;
    const int64_t span_s = failure->subject != NULL ? RETRIES_S : WITHOUT_SUBJECT_S;
    char found[TL_MESSAGE_ID_TEXT] = "";

    /* An id that the journal lacks is that of an alert to staff. */
    if (failure->id != NULL || address->text[0] == '\0')
        return false;
    /* The mailbox's clock can be behind, so an email that seems to be later comes second. */
    TL_EACH_ROW (
        row, records->db,
        "SELECT id, sealed FROM message WHERE address = ? AND way = ? AND time_s >= ? AND"
        " (time_s <= ? OR time_s >= ?) AND state NOT IN ('" TL_TESTED "', '" TL_UNSENT
        "') ORDER BY time_s > ?, time_s DESC",
        TL_VALUES(address->text, TL_WAY_EMAIL, came_s - span_s, came_s, now_s - span_s, came_s)) {
        char id[TL_MESSAGE_ID_TEXT];
        struct tl_json *words;

        TL_FORMAT(id, "%.*s", (int)tl_row_bytes(row, "id").len,
                  (const char *)tl_row_bytes(row, "id").ptr);
        words = tl_sealed_open(records, id, tl_row_cell(row, "sealed"));
        if (failure->subject == NULL ||
            (words != NULL && is_same_subject(tl_json_get_str(words, "subject"), failure->subject)))
            memcpy(found, id, sizeof id);
        tl_json_free(words);
        if (found[0] != '\0')
            break;
    }
    return found[0] != '\0' && tl_journal_find(records, TL_JOURNAL_SELECT "id = ?", found, out);
}
