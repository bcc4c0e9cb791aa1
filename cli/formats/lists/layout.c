/* The layout as text: what was remembered, what the user answered, and what is left to ask. */
#include "reader.h"

#include "base/mem.h"
#include "base/words.h"

/* The keys that name no column.  One that ends in a blank is followed by a value of the file. */
static const struct {
    const char *key;
    const char *values;
} choices[] = {{"dates", "mdy, dmy"},           {"decimals", "point, comma"},
               {"subtract_paid", "yes, no"},    {"subtract_credits", "yes, no"},
               {"repeated_rows", "once, add"},  {"blank_customer", "above, none"},
               {"has_total", "yes, no"},        {"type ", "invoice, credit, payment, skip"},
               {"status ", "open, paid, void"}, {"balance_chosen", "yes, no"}};

/* A column is called "number" here; mappings call it "reference". */
const char *tl_layout_key(size_t role)
{
    return role == TL_LIST_REFERENCE ? "number" : tl_role_key((enum tl_list_role)role);
}

static struct tl_list_setting *find(const struct tl_open_reader *r, const char *key)
{
    size_t at = tl_index_get(&r->setting_index, tl_digest_of(key, ""));

    return at > 0 ? &r->settings[at - 1u] : NULL;
}

static void set(struct tl_open_reader *r, struct tl_list_setting setting)
{
    size_t *at = tl_index_at(&r->setting_index, tl_digest_of(setting.key, ""));

    if (*at == 0) {
        *at = ++r->setting_count;
        r->settings = tl_mem_grow(r->settings, &r->setting_cap, *at, sizeof *r->settings);
    }
    r->settings[*at - 1u] = setting;
}

const char *tl_layout_get(const struct tl_open_reader *r, const char *key)
{
    const struct tl_list_setting *setting = find(r, key);

    return setting != NULL ? setting->value : NULL;
}

bool tl_layout_is(const struct tl_open_reader *r, const char *key, const char *value)
{
    const char *is = tl_layout_get(r, key);

    return is != NULL && strcmp(is, value) == 0;
}

bool tl_layout_answered(const struct tl_open_reader *r, const char *key)
{
    const struct tl_list_setting *setting = find(r, key);

    return setting != NULL && setting->answered;
}

void tl_layout_found(struct tl_open_reader *r, const char *key, const char *value)
{
    if (!tl_layout_answered(r, key))
        set(r, (struct tl_list_setting){key, value, false});
}

/* ---- columns by name ---- */

size_t tl_layout_column(const struct tl_open_reader *r, const char *value)
{
    char *end = NULL;
    unsigned long place = value[0] == '#' ? strtoul(value + 1, &end, 10) : 0;

    if (place >= 1 && place <= r->cells.columns && *end == '\0')
        return place - 1u;
    for (size_t c = 0; c < r->cells.columns && strcmp(value, "none") != 0; c++)
        if (value[0] != '\0' &&
            tl_word_same(tl_bytes_str(value), tl_bytes_str(r->cells.column[c].name)))
            return c;
    return TL_NO_COLUMN;
}

static const char *column_value(struct tl_open_reader *r, size_t column)
{
    const char *name = r->cells.column[column].name;

    if (tl_layout_column(r, name) == column && strchr(name, '=') == NULL &&
        strcmp(name, "aging") != 0)
        return name;
    return tl_texts_print(&r->list->texts, "#%zu", column + 1u);
}

void tl_layout_found_column(struct tl_open_reader *r, const char *key, size_t column)
{
    tl_layout_found(r, key, column_value(r, column));
}

/* ---- reading ---- */

static bool is_listed(const char *value, const char *values)
{
    for (const char *at = values; *at != '\0'; at += strspn(at, ", ")) {
        size_t len = strcspn(at, ",");

        if (strlen(value) == len && memcmp(at, value, len) == 0)
            return true;
        at += len;
    }
    return false;
}

static size_t role_of(const char *key)
{
    size_t role = 0;

    while (role < TL_LIST_ALL_ROLES && strcmp(key, tl_layout_key(role)) != 0)
        role++;
    return role;
}

static enum tl_status check(const struct tl_open_reader *r, struct tl_list_setting s,
                            struct tl_why *why)
{
    size_t role = role_of(s.key);

    if (role < TL_LIST_ALL_ROLES || strcmp(s.key, TL_KEY_PO_NUMBER) == 0 ||
        strcmp(s.key, TL_KEY_DESCRIPTION) == 0 || strcmp(s.key, TL_KEY_BILLED_TO) == 0 ||
        strcmp(s.key, TL_KEY_TERMS) == 0) {
        if (strcmp(s.value, "none") == 0 || tl_layout_column(r, s.value) != TL_NO_COLUMN ||
            (role == TL_LIST_OPEN_AMOUNT && strcmp(s.value, "aging") == 0))
            return TL_OK;
        return tl_why_field(why, TL_ERR_ENCODING, "answers", "it has no column \"%s\" for \"%s\"",
                            s.value, s.key);
    }
    if (strcmp(s.key, TL_KEY_ENCODING) == 0 && !s.answered)
        return TL_OK;
    for (size_t i = 0; i < TL_COUNT(choices); i++) {
        size_t len = strlen(choices[i].key);

        if (strncmp(s.key, choices[i].key, len + (choices[i].key[len - 1u] != ' ')) != 0)
            continue;
        return is_listed(s.value, choices[i].values)
                   ? TL_OK
                   : tl_why_field(why, TL_ERR_ENCODING, "answers",
                                  "\"%s\" cannot be \"%s\"; it is one of: %s", s.key, s.value,
                                  choices[i].values);
    }
    return tl_why_field(why, TL_ERR_ENCODING, "answers",
                        "\"%s\" is not part of a layout; an answer looks like \"open_amount = "
                        "Balance\"",
                        s.key);
}

static const char *trimmed(struct tl_open_reader *r, const char *from, const char *to)
{
    while (from < to && (uint8_t)from[0] <= ' ')
        from++;
    while (to > from && (uint8_t)to[-1] <= ' ')
        to--;
    return tl_texts_copy(&r->list->texts, from, (size_t)(to - from));
}

/* A remembered line that does not apply is dropped, and the reader finds or asks again. */
static enum tl_status lines_read(struct tl_open_reader *r, const char *text, bool answered)
{
    while (text != NULL && *text != '\0') {
        const char *end = text + strcspn(text, "\n");
        const char *line = trimmed(r, text, end);
        const char *stop = line + strlen(line);
        const char *sign = strrchr(line, '=');
        struct tl_list_setting s = {trimmed(r, line, sign != NULL ? sign : stop),
                                    sign != NULL ? trimmed(r, sign + 1, stop) : "", answered};

        text = *end != '\0' ? end + 1 : end;
        if (line[0] == '\0')
            continue;
        if (check(r, s, answered ? r->why : NULL) == TL_OK)
            set(r, s);
        else if (answered)
            return TL_ERR_ENCODING;
    }
    return TL_OK;
}

/* The headings of aging bands may hold dates, which change every week. */
static void fingerprint(struct tl_open_reader *r)
{
    char *out = r->list->fingerprint;

    for (size_t c = 0; c < r->cells.all[r->cells.titles].count; c++) {
        const char *name = r->cells.column[c].name;

        TL_FORMAT_INTO(out, TL_OPEN_LIST_FINGERPRINT, "%016" PRIx64,
                       tl_digest_of(out, tl_says_band(name) ? "band" : name).high);
    }
}

enum tl_status tl_layout_read(struct tl_open_reader *r)
{
    const struct tl_open_list_request *request = r->request;
    const char *encoding = tl_encoding_named(
        request->usual_encoding != NULL ? request->usual_encoding : request->encoding);
    const char *remembered = NULL;
    enum tl_status status;

    fingerprint(r);
    if (request->recall != NULL)
        remembered = request->recall(request->context, r->list->fingerprint);
    r->list->remembered = remembered != NULL;
    status = lines_read(r, remembered, false);
    if (encoding != NULL)
        tl_layout_found(r, TL_KEY_ENCODING, tl_texts_print(&r->list->texts, "%s", encoding));
    return status == TL_OK ? lines_read(r, request->answers, true) : status;
}

/* ---- writing ---- */

static void put_line(struct tl_buf *out, const char *key, const char *value)
{
    tl_buf_put(out, key, strlen(key));
    tl_buf_put(out, " = ", 3);
    tl_buf_put(out, value, strlen(value));
    tl_buf_byte(out, '\n');
}

void tl_layout_write(struct tl_open_reader *r)
{
    const char *value[TL_LIST_ALL_ROLES] = {0};
    size_t size = 1;
    struct tl_buf out;

    for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++) {
        if (r->cells.of[role] != TL_NO_COLUMN)
            value[role] = column_value(r, r->cells.of[role]);
        else if (role == TL_LIST_OPEN_AMOUNT && r->by_bands)
            value[role] = "aging";
        else if (tl_layout_is(r, tl_layout_key(role), "none"))
            value[role] = "none";
        size += value[role] != NULL ? strlen(tl_layout_key(role)) + strlen(value[role]) + 4u : 0u;
    }
    for (size_t i = 0; i < r->setting_count; i++)
        size += strlen(r->settings[i].key) + strlen(r->settings[i].value) + 4u;
    out = tl_buf(tl_texts_room(&r->list->texts, size), size);
    for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++)
        if (value[role] != NULL)
            put_line(&out, tl_layout_key(role), value[role]);
    for (size_t i = 0; i < r->setting_count; i++)
        if (role_of(r->settings[i].key) == TL_LIST_ALL_ROLES)
            put_line(&out, r->settings[i].key, r->settings[i].value);
    r->list->layout = (const char *)out.ptr;
}

/* An answer takes its column away from the role that was remembered for it.  Only an account's
 * number is both the debt's and the customer's. */
void tl_layout_fix_columns(struct tl_open_reader *r, bool fixed[TL_LIST_ALL_ROLES])
{
    for (int answered = 1; answered >= 0; answered--)
        for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++) {
            const struct tl_list_setting *s = find(r, tl_layout_key(role));
            size_t column = s != NULL ? tl_layout_column(r, s->value) : TL_NO_COLUMN;
            const bool shared = role == TL_LIST_CUSTOMER_NUMBER &&
                                column == r->cells.of[TL_LIST_REFERENCE] &&
                                (r->request->of_consumers || !tl_layout_answered(r, "number"));

            if (s == NULL || s->answered != (answered == 1) ||
                (!s->answered && !shared && column != TL_NO_COLUMN &&
                 !tl_columns_unused(&r->cells, column)))
                continue;
            fixed[role] = true;
            r->cells.of[role] = strcmp(s->value, "aging") == 0 ? TL_NO_COLUMN : column;
        }
}

/* ---- asking ---- */

void tl_layout_offer(struct tl_open_reader *r, const char *value, const char *example)
{
    struct tl_open_question *q = &r->list->question;

    if (q->count == TL_OPEN_LIST_CHOICES_MAX)
        q->count--; /* the last choice is often "none", which must stay */
    q->choice[q->count].value = value;
    q->choice[q->count++].example = example;
}

void tl_layout_offer_column(struct tl_open_reader *r, size_t column)
{
    tl_layout_offer(r, column_value(r, column), r->cells.column[column].example);
}

enum tl_status tl_layout_ask(struct tl_open_reader *r, const char *key, const char *text)
{
    r->list->question.key = key;
    r->list->question.text = text;
    return tl_why_field(r->why, TL_ERR_ENCODING, "answers", "%s", text);
}
