/* Finds what ties a line of a bank's file to a debit. */
#include "answers.h"
#include "autopay/account.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "records/labels.h"

#include "tl/file.h"

#define TEXT_BYTES 1024u
#define NAME_LEAST 5u  /* letters that identify somebody */
#define NAME_MOST  15u /* that every bank shows */

/* Capitals and digits only, because banks break lines inside words. */
struct folded {
    char text[TEXT_BYTES];
    bool edge[TEXT_BYTES]; /* a word or a number begins here, or the text ends */
};

static void fold(struct folded *out, const char *text)
{
    size_t len = 0;
    bool gap = true;

    tl_scheme_text(out->text, TEXT_BYTES, tl_bytes_str(text));
    for (const char *at = out->text; *at != '\0'; at++) {
        const char c = *at >= 'a' && *at <= 'z' ? (char)(*at - 'a' + 'A') : *at;
        const bool digit = tl_is_digit((uint8_t)c);
        const bool kept = digit || (c >= 'A' && c <= 'Z');

        if (kept) {
            out->edge[len] = gap || digit != tl_is_digit((uint8_t)out->text[len - 1u]);
            out->text[len++] = c;
        }
        gap = !kept;
    }
    out->edge[len] = true;
    out->text[len] = '\0';
}

/* The first that begins a word, since "LTD" may stand before it; else the first. */
static const char *id_at(const struct folded *in, const char *prefix)
{
    const char *found = NULL;

    for (const char *at = strstr(in->text, prefix); at != NULL; at = strstr(at + 1, prefix)) {
        if (strspn(at, TL_DEBIT_ID_LETTERS) < TL_DEBIT_ID_LENGTH)
            continue;
        if (in->edge[at - in->text])
            return at;
        found = found != NULL ? found : at;
    }
    return found;
}

static bool id_in(char out[TL_DEBIT_ID], const char *text, const char *prefix)
{
    struct folded folded;
    const char *at;
    const char *whole;

    fold(&folded, text);
    at = id_at(&folded, prefix);
    if (at == NULL)
        return false;
    TL_FORMAT_INTO(out, TL_DEBIT_ID, "%.13s", at);
    whole = strstr(text, out);
    if (prefix[1] == 'F' && whole != NULL && whole[TL_DEBIT_ID_LENGTH] == '-' &&
        tl_is_digit((uint8_t)whole[TL_DEBIT_ID_LENGTH + 1u]))
        TL_FORMAT_INTO(out, TL_DEBIT_ID, "%.15s", whole); /* a file has under ten batches */
    return true;
}

bool tl_answer_id(char out[TL_DEBIT_ID], const struct tl_bank_line *line, const char *prefix)
{
    return id_in(out, line->our_ref, prefix) || id_in(out, line->batch_ref, prefix) ||
           id_in(out, line->reference, prefix) || id_in(out, line->text, prefix);
}

enum fit { ANYWHERE, AT_WORD, WHOLE_WORDS };

static bool text_has(const char *text, const char *part, enum fit fit)
{
    struct folded in;

    fold(&in, text);
    for (const char *at = strstr(in.text, part); at != NULL; at = strstr(at + 1, part)) {
        const bool *edge = &in.edge[at - in.text];

        if (fit == ANYWHERE || (edge[0] && (fit == AT_WORD || edge[strlen(part)])))
            return true;
    }
    return false;
}

static bool has(const struct tl_bank_line *line, const char *part, enum fit fit)
{
    return text_has(line->payer, part, fit) || text_has(line->text, part, fit);
}

static bool has_any(const struct tl_bank_line *line, const char *words, enum fit fit)
{
    TL_EMPTY_TEXT(word);
    struct folded folded;

    while (*words != '\0') {
        const size_t len = strcspn(words, "|");

        tl_text_set(&word, "%.*s", (int)len, words);
        fold(&folded, word);
        if (folded.text[0] != '\0' && has(line, folded.text, fit))
            return true;
        words += len + (words[len] == '|');
    }
    return false;
}

bool tl_answer_says(const struct tl_bank_line *line, const char *words)
{
    return has_any(line, words, ANYWHERE);
}

bool tl_answer_begins_word(const struct tl_bank_line *line, const char *words)
{
    return has_any(line, words, AT_WORD);
}

static void read_holder(struct tl_debit_answers *a, const struct tl_id *id, const char *key)
{
    struct tl_debit_account account = {.holder = ""};
    struct tl_debit_case debt;

    if (tl_debit_case_load(&debt, &a->d, id) && a->d.status == TL_OK)
        a->d.status = tl_debit_account_read(&account, a->d.ws->client, &debt.c, a->d.why);
    tl_debit_case_free(&debt);
    account.holder[NAME_MOST] = '\0';
    tl_json_set_str(a->holders, key, account.holder);
    tl_wipe(&account, sizeof account);
}

bool tl_answer_names(struct tl_debit_answers *a, const struct tl_bank_line *line,
                     const struct tl_debit *debit)
{
    char key[TL_ID_TEXT_BYTES];
    const char *holder;
    struct folded name;

    tl_hex(key, tl_bytes(debit->case_id.b, TL_ID_BYTES));
    if (tl_json_get(a->holders, key) == NULL)
        read_holder(a, &debit->case_id, key);
    holder = tl_json_get_chars(a->holders, key);
    fold(&name, holder);
    /* Ann Lee is not Joann Leeds.  A long name is cut, so more of it may follow. */
    return strlen(name.text) >= NAME_LEAST &&
           has(line, name.text, strlen(holder) < NAME_MOST ? WHOLE_WORDS : AT_WORD);
}

enum tl_answer_tie tl_answer_tie(const struct tl_debit_answers *a, const struct tl_debit *debit)
{
    enum tl_answer_tie tie;
    struct tl_id id;

    if (a->tie == NULL)
        return TL_TIE_NONE;
    tie = a->tie(a->host, &debit->case_id);
    if (tie == TL_TIE_OTHER_INVOICE) /* that may be another of the debit's own */
        TL_FEW_ROWS (row, a->d.db, "SELECT case_id FROM debit WHERE id = ?", TL_VALUES(debit->id))
            if (tl_cell_to_case(&id, &row->cell[0]) && a->tie(a->host, &id) == TL_TIE_ITS)
                tie = TL_TIE_ITS;
    return tie;
}

static bool take_last(struct tl_debit *out, struct tl_debits list)
{
    if (list.count > 0)
        *out = list.item[list.count - 1u];
    tl_mem_free(list.item);
    return list.count > 0;
}

/* Another program may use the same trace numbers, so the rest of the line must agree. */
static bool by_trace(struct tl_debit *out, struct tl_debit_answers *a,
                     const struct tl_bank_line *line)
{
    const char *trace = line->trace;
    struct tl_cell serial;

    if (strlen(trace) != 15 || strspn(trace, "0123456789") != 15 ||
        strncmp(trace, a->originator[TL_SCHEME_ACH].routing, 8) != 0)
        return false;
    serial = tl_cell_int(strtoll(trace + 8, NULL, 10));
    return take_last(out, tl_whole_debits_where(&a->d, "scheme = 0 AND serial % 10000000 = ?",
                                                &serial, 1)) &&
           (line->amount_minor == 0 || line->amount_minor == -out->amount_minor) &&
           (line->payer[0] == '\0' ? line->amount_minor != 0 : tl_answer_names(a, line, out));
}

bool tl_answer_debit(struct tl_debit *out, struct tl_debit_answers *a,
                     const struct tl_bank_line *line)
{
    char id[TL_DEBIT_ID];
    struct tl_cell cell;

    if (!tl_answer_id(id, line, "TD"))
        return by_trace(out, a, line);
    cell = tl_cell_text(id);
    return take_last(out, tl_whole_debits_where(&a->d, "id = ?", &cell, 1));
}

void tl_answer_proves(struct tl_debit_answers *a, const struct tl_debit *debit)
{
    if (!debit->written)
        tl_db_put(a->d.db, "UPDATE debit_file SET written = 1 WHERE name = ?",
                  TL_VALUES(debit->file));
}
