/* Reads a furnisher's profile (YAML) and side file (CSV) by the table of Metro 2 fields. */
#include "metro2_side.h"
#include "metro2_words.h"
#include "private.h"
#include "workspace/map.h"

#include "tl/check.h"
#include "tl/file.h"

#include "base/mem.h"
#include "intake/column.h"
#include "intake/table.h"
#include "intake/yaml_file.h"
#include "mapping/case_name.h"
#include "mapping/map.h"

#include <strings.h>

/* ---- fields by name ---------------------------------------------------- */

static enum tl_metro2_field field_named(enum tl_metro2_kind kind, struct tl_bytes name)
{
    for (uint32_t f = tl_metro2_first(kind); f < (uint32_t)tl_metro2_end(kind); f++) {
        const char *known = tl_metro2_place((enum tl_metro2_field)f)->name;

        if (strlen(known) == name.len && strncasecmp(known, (const char *)name.ptr, name.len) == 0)
            return (enum tl_metro2_field)f;
    }
    return TL_METRO2_FIELD_COUNT;
}

static bool kind_named(struct tl_bytes name, enum tl_metro2_kind *kind)
{
    for (uint32_t k = TL_METRO2_BASE; k <= TL_METRO2_N1; k++) {
        const char *known = tl_name_of(&tl_metro2_kind_names, k);

        if (strlen(known) == name.len &&
            strncasecmp(known, (const char *)name.ptr, name.len) == 0) {
            *kind = (enum tl_metro2_kind)k;
            return true;
        }
    }
    return false;
}

/* What the ledger says is not for anybody to say otherwise. */
static bool derived(enum tl_metro2_field field)
{
    static const enum tl_metro2_field fields[] = {
        TL_METRO2_BASE_RECORD_DESCRIPTOR_WORD,
        TL_METRO2_BASE_TIME_STAMP,
        TL_METRO2_BASE_DATE_OPENED,
        TL_METRO2_BASE_HIGHEST_CREDIT,
        TL_METRO2_BASE_ACTUAL_PAYMENT_AMOUNT,
        TL_METRO2_BASE_ACCOUNT_STATUS,
        TL_METRO2_BASE_PAYMENT_RATING,
        TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE,
        TL_METRO2_BASE_COMPLIANCE_CONDITION_CODE,
        TL_METRO2_BASE_CURRENT_BALANCE,
        TL_METRO2_BASE_AMOUNT_PAST_DUE,
        TL_METRO2_BASE_ORIGINAL_CHARGE_OFF_AMOUNT,
        TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION,
        TL_METRO2_BASE_DATE_FIRST_DELINQUENCY,
        TL_METRO2_BASE_DATE_CLOSED,
        TL_METRO2_BASE_DATE_LAST_PAYMENT,
    };

    for (size_t i = 0; i < TL_COUNT(fields); i++)
        if (fields[i] == field)
            return true;
    return false;
}

/* ---- the profile ------------------------------------------------------- */

enum tl_status tl_metro2_fill(uint8_t *segment, enum tl_metro2_kind kind, const struct tl_yaml *doc,
                              const struct tl_yaml_node *fields, struct tl_why *why)
{
    for (const struct tl_yaml_node *at = fields != NULL ? fields->first : NULL; at != NULL;
         at = at->next) {
        enum tl_metro2_field field = field_named(kind, at->key);

        if (field == TL_METRO2_FIELD_COUNT || derived(field))
            return tl_yaml_fail(doc, at, TL_ERR_ENCODING, why,
                                "%s has no field \"%.*s\" that can be set here",
                                tl_name_of(&tl_metro2_kind_names, kind), (int)at->key.len,
                                (const char *)at->key.ptr);
        if (at->kind != TL_YAML_SCALAR || !tl_metro2_set_words(segment, field, at->text))
            return tl_yaml_fail(doc, at, TL_ERR_RANGE, why, "this value does not fit %s",
                                tl_metro2_place(field)->name);
    }
    return TL_OK;
}

/* A text the account's profile needs by itself. */
static enum tl_status account_text(struct tl_metro2_profile_file *profile, const char *key,
                                   struct tl_bytes *out, struct tl_why *why)
{
    const struct tl_yaml_node *node;
    enum tl_status status = tl_yaml_need(&profile->doc, profile->base, key, &node, why);

    return status == TL_OK ? tl_yaml_str(&profile->doc, node, 30, out, why) : status;
}

static enum tl_status account_read(struct tl_metro2_profile_file *profile, struct tl_why *why)
{
    const struct tl_yaml_node *node;
    struct tl_metro2_profile *account = &profile->account;
    enum tl_status status =
        tl_yaml_need(&profile->doc, profile->doc.root, "account", &profile->base, why);

    if (status == TL_OK)
        status = tl_yaml_kind_is(&profile->doc, profile->base, TL_YAML_MAP, why);
    if (status == TL_OK)
        status = account_text(profile, "IdentificationNumber", &account->identification, why);
    if (status == TL_OK)
        status = account_text(profile, "AccountType", &account->account_type, why);
    if (status == TL_OK)
        status = account_text(profile, "PortfolioType", &account->portfolio, why);
    if (status == TL_OK && (node = tl_yaml_get(profile->base, "TermsDuration")) != NULL)
        status = tl_yaml_str(&profile->doc, node, 3, &account->terms, why);
    node = tl_yaml_get(profile->doc.root, "fill_history");
    if (status == TL_OK && node != NULL)
        status = tl_yaml_bool(&profile->doc, node, &account->fill_history, why);
    node = tl_yaml_get(profile->doc.root, "notice_first");
    if (status == TL_OK && node != NULL)
        status = tl_yaml_bool(&profile->doc, node, &profile->notice_first, why);
    return status;
}

/* Everything is tried once, so that a wrong profile is told before any work. */
static enum tl_status segments_try(const struct tl_metro2_profile_file *profile, struct tl_why *why)
{
    uint8_t segment[TL_METRO2_MAIN_BYTES];
    const struct tl_yaml_node *at = profile->segments != NULL ? profile->segments->first : NULL;
    enum tl_metro2_kind kind;
    enum tl_status status;

    tl_metro2_blank(segment, TL_METRO2_HEADER);
    status = tl_metro2_fill(segment, TL_METRO2_HEADER, &profile->doc, profile->header, why);
    tl_metro2_blank(segment, TL_METRO2_BASE);
    if (status == TL_OK)
        status = tl_metro2_fill(segment, TL_METRO2_BASE, &profile->doc, profile->base, why);
    for (; at != NULL && status == TL_OK; at = at->next) {
        if (!kind_named(at->key, &kind) || kind == TL_METRO2_BASE || at->kind != TL_YAML_MAP)
            return tl_yaml_fail(&profile->doc, at, TL_ERR_ENCODING, why,
                                "a segment must be a map named J1, J2, K1, K2, K3, K4, L1 or N1");
        tl_metro2_blank(segment, kind);
        status = tl_metro2_fill(segment, kind, &profile->doc, at, why);
    }
    return status;
}

/* ---- the profile's part about the vault -------------------------------- */

static enum tl_status wanted_add(struct tl_metro2_profile_file *profile, enum tl_metro2_kind kind,
                                 const struct tl_yaml_node *at, struct tl_why *why)
{
    struct tl_metro2_wanted wanted = {kind, field_named(kind, at->key), TL_BYTES_NONE};
    enum tl_status status;

    /* The account is found again by its numbers, before anybody asks a vault. */
    if (wanted.field == TL_METRO2_FIELD_COUNT || derived(wanted.field) ||
        wanted.field == TL_METRO2_BASE_IDENTIFICATION_NUMBER ||
        wanted.field == TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER)
        return tl_yaml_fail(&profile->doc, at, TL_ERR_ENCODING, why,
                            "%s has no field \"%.*s\" that can be set here",
                            tl_name_of(&tl_metro2_kind_names, kind), (int)at->key.len,
                            (const char *)at->key.ptr);
    status = tl_yaml_str(&profile->doc, at, TL_VAULT_NAME_MAX, &wanted.name, why);
    if (status != TL_OK)
        return status;
    TL_APPEND(profile->wanted, profile->wanteds, profile->wanted_cap, wanted);
    return TL_OK;
}

static enum tl_status vault_read(struct tl_metro2_profile_file *profile, struct tl_why *why)
{
    const struct tl_yaml_node *vault = tl_yaml_get(profile->doc.root, "vault");
    enum tl_metro2_kind kind;
    enum tl_status status;

    profile->standard = vault != NULL && tl_bytes_eq(vault->text, tl_bytes_str("standard"));
    if (vault == NULL || profile->standard)
        return TL_OK;
    status = tl_yaml_kind_is(&profile->doc, vault, TL_YAML_MAP, why);
    if (status != TL_OK)
        return status;
    for (const struct tl_yaml_node *at = vault->first; at != NULL; at = at->next) {
        if (!kind_named(at->key, &kind) || at->kind != TL_YAML_MAP)
            return tl_yaml_fail(&profile->doc, at, TL_ERR_ENCODING, why,
                                "each item under vault must be named base, J1, J2, K1, K2, K3, K4, "
                                "L1 or N1, and map Metro 2 fields to vault fields");
        for (const struct tl_yaml_node *field = at->first; field != NULL; field = field->next) {
            if ((status = wanted_add(profile, kind, field, why)) != TL_OK)
                return status;
        }
    }
    return TL_OK;
}

static enum tl_status root_read(struct tl_metro2_profile_file *profile, struct tl_why *why)
{
    static const char *const keys[] = {"reporter",     "report", "header", "account",
                                       "segments",     "names",  "vault",  "fill_history",
                                       "notice_first", NULL};
    const struct tl_yaml *doc = &profile->doc;
    const struct tl_yaml_node *node;
    enum tl_status status = tl_yaml_only(doc, doc->root, keys, why);

    if (status == TL_OK && (status = tl_yaml_need(doc, doc->root, "reporter", &node, why)) == TL_OK)
        status = tl_yaml_str(doc, node, TL_MEMBER_ID_MAX, &profile->reporter, why);
    if (status == TL_OK)
        status = tl_yaml_need(doc, doc->root, "header", &profile->header, why);
    profile->segments = tl_yaml_get(doc->root, "segments");
    profile->names = tl_yaml_get(doc->root, "names");
    node = tl_yaml_get(doc->root, "report");
    if (status == TL_OK && node != NULL) {
        profile->all = tl_bytes_eq(node->text, tl_bytes_str("all"));
        if (!profile->all && !tl_bytes_eq(node->text, tl_bytes_str("eligible")))
            status =
                tl_yaml_fail(doc, node, TL_ERR_ENCODING, why, "report must be all or eligible");
    }
    if (status == TL_OK)
        status = account_read(profile, why);
    if (status == TL_OK)
        status = vault_read(profile, why);
    return status == TL_OK ? segments_try(profile, why) : status;
}

enum tl_status tl_metro2_profile_load(struct tl_metro2_profile_file *profile, const char *path,
                                      struct tl_why *why)
{
    enum tl_status status;

    *profile = (struct tl_metro2_profile_file){0};
    status = tl_yaml_file(&profile->doc, path, why);
    if (status != TL_OK)
        return status;
    status = tl_yaml_kind_is(&profile->doc, profile->doc.root, TL_YAML_MAP, why);
    if (status == TL_OK)
        status = root_read(profile, why);
    if (status != TL_OK)
        tl_metro2_profile_free(profile);
    return status;
}

void tl_metro2_profile_free(struct tl_metro2_profile_file *profile)
{
    if (profile->doc.memory != NULL)
        tl_yaml_free(&profile->doc);
    tl_mem_free(profile->wanted);
    *profile = (struct tl_metro2_profile_file){0};
}

/* ---- rows -------------------------------------------------------------- */

void tl_metro2_side_begin(struct tl_metro2_side *side, const struct tl_id *id,
                          enum tl_metro2_kind kind)
{
    side->row = tl_mem_grow(side->row, &side->row_cap, side->rows + 1u, sizeof *side->row);
    side->row[side->rows] = (struct tl_metro2_side_row){
        .case_id = *id, .kind = kind, .order = side->rows, .first = side->pairs};
    side->rows++;
}

static const char *keep_text(struct tl_metro2_side *side, struct tl_bytes text)
{
    char *copy = tl_mem_copy((const char *)text.ptr, text.len);

    TL_APPEND(side->text, side->texts, side->text_cap, copy);
    return copy;
}

const char *tl_metro2_side_put(struct tl_metro2_side *side, enum tl_metro2_field field,
                               struct tl_bytes text)
{
    uint8_t trial[TL_METRO2_MAIN_BYTES];
    const char *misfit;

    TL_CHECK(side->rows > 0);
    tl_metro2_blank(trial, tl_metro2_place(field)->kind);
    misfit = tl_metro2_misfit(trial, field, text);
    tl_wipe(trial, sizeof trial);
    if (misfit != NULL)
        return misfit;
    TL_APPEND(side->pair, side->pairs, side->pair_cap,
              (struct tl_metro2_pair){field, tl_bytes_str(keep_text(side, text))});
    side->row[side->rows - 1u].pairs++;
    return NULL;
}

/* ---- the side file ----------------------------------------------------- */

struct metro2_side_reader {
    struct tl_metro2_side *side;
    const struct tl_map *map; /* or NULL */
    char **column;            /* names, from the header row */
    size_t columns;
    size_t case_at;
    size_t segment_at;
    int corrections_at; /* negative: there is no such column */
    struct tl_why *why;
};

static enum tl_status header_read(struct metro2_side_reader *r, const struct tl_csv_row *row)
{
    int case_at = tl_column_find(row, tl_bytes_str("case"));
    int segment_at = tl_column_find(row, tl_bytes_str("segment"));

    r->column = tl_mem_new(row->count + 1u, sizeof *r->column);
    r->columns = row->count;
    for (size_t i = 0; i < row->count; i++)
        r->column[i] = tl_mem_copy((const char *)row->field[i].ptr, row->field[i].len);
    r->case_at = (size_t)case_at;
    r->segment_at = (size_t)segment_at;
    r->corrections_at = tl_column_find(row, tl_bytes_str(TL_METRO2_CORRECTIONS));
    if (case_at < 0 || segment_at < 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "no header row has the columns case and segment");
    return TL_OK;
}

/* One person's trouble is not everybody's: the account is left out, the file is made. */
static void row_is_wrong(struct tl_metro2_side *side, size_t line, const char *column,
                         const char *misfit)
{
    struct tl_metro2_side_row *row = &side->row[side->rows - 1u];

    if (row->wrong != NULL)
        return;
    TL_TEXT(said, "line %zu of the side file: its %s %s", line, column, misfit);
    row->wrong = keep_text(side, tl_bytes_str(said));
}

static enum tl_status cell_add(struct metro2_side_reader *r, const struct tl_csv_row *row,
                               size_t index, enum tl_metro2_kind kind)
{
    enum tl_metro2_field field = field_named(kind, tl_bytes_str(r->column[index]));
    const char *misfit;

    if (kind == TL_METRO2_BASE && (int)index == r->corrections_at) {
        r->side->row[r->side->rows - 1u].corrections =
            tl_bytes_str(keep_text(r->side, row->field[index]));
        return TL_OK;
    }
    if (field == TL_METRO2_FIELD_COUNT || derived(field))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu: segment %s has no field \"%s\" that can be set", row->line,
                          tl_name_of(&tl_metro2_kind_names, kind), TL_BRIEF(60, r->column[index]));
    misfit = tl_metro2_side_put(r->side, field, row->field[index]);
    if (misfit != NULL)
        row_is_wrong(r->side, row->line, r->column[index], misfit);
    return TL_OK;
}

static enum tl_status row_add(struct metro2_side_reader *r, const struct tl_csv_row *row)
{
    enum tl_metro2_kind kind;
    struct tl_id id;
    enum tl_status status;

    if (row->count != r->columns)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu has %zu cells, but the header has %zu",
                          row->line, row->count, r->columns);
    if (!kind_named(row->field[r->segment_at], &kind))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu: the segment must be base, J1, J2, K1, K2, K3, K4, L1 or N1",
                          row->line);
    status = tl_case_cell(&id, row, r->case_at, r->map, r->why);
    if (status == TL_OK)
        tl_metro2_side_begin(r->side, &id, kind);
    for (size_t i = 0; i < row->count && status == TL_OK; i++)
        if (i != r->case_at && i != r->segment_at && row->field[i].len > 0)
            status = cell_add(r, row, i, kind);
    return status;
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct metro2_side_reader *r = context;

    return r->column == NULL ? header_read(r, row) : row_add(r, row);
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    return tl_why_set(((struct metro2_side_reader *)context)->why, TL_ERR_ENCODING, "line %zu: %s",
                      row->line, reason);
}

TL_ORDER(by_case, struct tl_metro2_side_row, TL_ASC(case_id));
TL_ORDER(in_order, struct tl_metro2_side_row, TL_ASC(case_id), TL_ASC(kind), TL_ASC(order));

static enum tl_status file_read(struct metro2_side_reader *r, const char *path)
{
    const struct tl_csv_sink sink = {on_row, on_bad, r};
    const char *names[] = {"case", "segment", NULL};
    const struct tl_table_wants wants = {.names = tl_table_names_any, .context = names};
    enum tl_status status = tl_table_read(path, &wants, &sink, NULL, r->why);

    if (status == TL_OK && r->column == NULL)
        status = tl_why_set(r->why, TL_ERR_ENCODING, "it is empty");
    for (size_t i = 0; r->column != NULL && i < r->columns; i++)
        tl_mem_free(r->column[i]);
    tl_mem_free(r->column);
    return status;
}

enum tl_status tl_metro2_side_load(struct tl_metro2_side *side, struct tl_workspace *ws,
                                   const char *path, const char *map, struct tl_why *why)
{
    struct metro2_side_reader r = {.side = side, .why = why};
    struct tl_map mapping;
    enum tl_status status = map != NULL ? tl_workspace_map(ws, &mapping, map, why) : TL_OK;

    *side = (struct tl_metro2_side){0};
    if (status != TL_OK)
        return status;
    r.map = map != NULL ? &mapping : NULL;
    status = file_read(&r, path);
    if (map != NULL)
        tl_map_free(&mapping);
    if (status == TL_OK)
        TL_SORT(side->row, side->rows, in_order);
    if (status != TL_OK)
        tl_metro2_side_free(side);
    return status;
}

void tl_metro2_side_free(struct tl_metro2_side *side)
{
    for (size_t i = 0; i < side->texts; i++) {
        tl_mem_free_secret(side->text[i]);
    }
    tl_mem_free(side->text);
    tl_mem_free(side->pair);
    tl_mem_free(side->row);
    *side = (struct tl_metro2_side){0};
}

const struct tl_metro2_side_row *tl_metro2_side_find(const struct tl_metro2_side *side,
                                                     const struct tl_id *id, size_t *count)
{
    const size_t low =
        TL_FIRST_FROM(side->row, side->rows, by_case, &(struct tl_metro2_side_row){.case_id = *id});

    *count = 0;
    while (low + *count < side->rows &&
           memcmp(side->row[low + *count].case_id.b, id->b, TL_ID_BYTES) == 0)
        ++*count;
    return *count > 0 ? &side->row[low] : NULL;
}

const struct tl_metro2_side_row *tl_metro2_side_row(const struct tl_metro2_side *side,
                                                    const struct tl_id *id,
                                                    enum tl_metro2_kind kind)
{
    size_t count;
    const struct tl_metro2_side_row *row = tl_metro2_side_find(side, id, &count);

    for (size_t i = 0; i < count; i++) {
        if (row[i].kind == kind)
            return &row[i];
    }
    return NULL;
}

bool tl_metro2_side_gives(const struct tl_metro2_side *side, const struct tl_metro2_side_row *row,
                          enum tl_metro2_field field)
{
    for (size_t i = 0; row != NULL && i < row->pairs; i++) {
        if (side->pair[row->first + i].field == field)
            return true;
    }
    return false;
}

bool tl_metro2_side_set(uint8_t *segment, const struct tl_metro2_side *side,
                        const struct tl_metro2_side_row *row, const char **field)
{
    for (size_t i = 0; i < row->pairs; i++) {
        const struct tl_metro2_pair *pair = &side->pair[row->first + i];

        *field = tl_metro2_place(pair->field)->name;
        if (!tl_metro2_set_words(segment, pair->field, pair->text))
            return false;
    }
    return true;
}
