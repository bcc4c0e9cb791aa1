/* map.h -- how rows of a CSV become entries: a mapping file, read and held.
 *
 * A mapping is YAML (docs/reference/mapping.md).  It says where case, date and reference
 * of a row are, which column tells what happened, and for each such event which
 * entries it makes and where their body fields come from.  Fields are those of
 * the record tables in entry.h, by name; the mapping knows no entry type by
 * itself, so a new type needs no new code here.
 *
 * A value is a text with {column} in it, read the way its field wants: money,
 * date, word, number, commitment.  A row that cannot be read is refused whole,
 * with the column and the reason.
 *
 * One thread per map.  Ownership: tl_map_free. */
#ifndef TL_MAP_H
#define TL_MAP_H

#include "intake_facts.h"
#include "tl/entry.h"
#include "tl/vault_record.h"
#include "tl/why.h"
#include "tl/yaml.h"

#include "base/csv_rows.h"
#include "base/currency.h"
#include "base/decimal.h"
#include "map_column.h"

#define TL_MAP_PARTS_MAX  8u
#define TL_MAP_FIELDS_MAX 16u
#define TL_MAP_WHEN_MAX   4u
#define TL_MAP_VAULT_MAX  44u

/* A piece of a text: a column's value, or (column < 0) a literal. */
struct tl_map_part {
    struct tl_bytes literal;
    struct tl_bytes name; /* of the column */
    int column;
};

/* Where a value comes from and how it is read. */
struct tl_map_value {
    struct tl_map_part part[TL_MAP_PARTS_MAX];
    uint32_t parts;
    uint32_t joined; /* the last so many are of `join`; they count where the others give nothing */
    bool of_fact;    /* TL_INTAKE_BETWEEN stands between those, and no blank */
    bool has_empty;  /* what an empty text stands for */
    struct tl_bytes empty;
    const struct tl_yaml_node *words; /* text -> text, or NULL */
    bool has_otherwise;               /* what a text not in `words` stands for */
    struct tl_bytes otherwise;
    struct tl_decimal_style money;
    const char *date; /* format */
    int32_t plus_days;
    bool hashed;   /* the ledger gets tl_map_hashed of the text */
    uint32_t line; /* of the mapping, for messages */
};

/* A condition on one column: is one of / is none of / is a number above. */
enum tl_map_test { TL_MAP_IN, TL_MAP_NOT_IN, TL_MAP_ABOVE };
struct tl_map_when {
    int column;
    enum tl_map_test test;
    const struct tl_yaml_node *words; /* scalar or list; of `above`: the condition */
    int64_t above;                    /* as the column writes it, not in minor units */
    struct tl_decimal_style money;    /* of `above` */
};

struct tl_map_field {
    const struct tl_field *field;
    char vault[TL_VAULT_NAME_MAX + 1]; /* free text: it goes there under this name; or empty */
    struct tl_map_value value;
};

struct tl_map_entry {
    const struct tl_type_info *type;
    struct tl_map_when when[TL_MAP_WHEN_MAX];
    uint32_t whens;
    struct tl_map_value ref;
    struct tl_map_value date;
    struct tl_map_field field[TL_MAP_FIELDS_MAX];
    uint32_t fields;
};

/* A field of a person's data: kept in the vault, never on the ledger. */
struct tl_map_vault {
    struct tl_bytes name;
    struct tl_map_value value;
};

struct tl_map_event {
    struct tl_bytes name;
    bool skip; /* known and not wanted: counted, never quarantined */
    struct tl_map_entry *entry;
    uint32_t entries;
};

/* The case of an account number, and the salt of its commitments. */
struct tl_map_case {
    struct tl_id id;
    struct tl_bytes salt;
    const char *refusal; /* static text, or NULL */
    size_t creditor_len; /* of "acme:" before the number; or 0 */
};
/* Corrects what the mapping alone makes of a number (workspace/map.h). */
struct tl_map_known {
    void (*find)(void *host, struct tl_bytes number, struct tl_map_case *found);
    void *host; /* freed with the mapping */
};

struct tl_map {
    struct tl_yaml doc;
    char delimiter;
    const char *sheet;          /* of a workbook; NULL: the one that has the columns */
    const char *encoding;       /* of a file that is not UTF-8; may be NULL */
    const char *given_encoding; /* by the request, for this very file; may be NULL */
    bool header;
    struct tl_map_value event;
    struct tl_map_value case_from;
    struct tl_bytes case_find; /* what the case's number looks like in that text; or empty */
    struct tl_map_value date;
    struct tl_map_value time; /* of the day; no parts: nobody says */
    struct tl_map_value zone; /* of that clock */
    struct tl_map_value ref;
    bool hide_number; /* references and texts for the ledger have # for the account number */
    bool cities;      /* the vault's ZIP code can make a debt one of New York City */
    struct tl_decimal_style money;
    const char *date_format;
    uint8_t *salt;
    size_t salt_len;
    bool own_salt;          /* else it is the member's, and empty after tl_map_load */
    struct tl_bytes source; /* whose account numbers these are; or empty */
    struct tl_map_known known;
    int64_t labels_seen; /* the last place in the records before the rows were read */
    bool close_days;
    bool has_until;
    int32_t until;
    bool american;   /* its debts are under the law of the United States */
    bool takes_over; /* its debts come with their past, as they stand on that day */
    int32_t take_over_on;
    enum tl_debt_kind usual_kind; /* of consumer debts whose row names none */
    int32_t latest;               /* a row that is dated later is refused; none after tl_map_load */
    struct tl_map_vault vault[TL_MAP_VAULT_MAX];
    uint32_t vaults;
    const struct tl_yaml_node *not_personal; /* columns, or NULL */
    struct tl_map_event *events;
    uint32_t event_count;
    const struct tl_yaml_node *columns; /* named here when there is no header */
    size_t column_count;
    size_t columns_used; /* up to the last one that is read: a row may end there */
    const char *column_format[TL_CSV_FIELDS_MAX]; /* of dates, where it is not date_format */
    char *point;                      /* how each column writes decimals; map_column.h */
    char (*day_form)[TL_DATE_FORMAT]; /* and days, where not as they are stated */
};

/* tl_map_load reads and checks a mapping as far as it can without the CSV.  For case ids, use
 * tl_workspace_map instead. */
TL_MUST_USE enum tl_status tl_map_load(struct tl_map *map, const char *path, struct tl_why *why);
void tl_map_free(struct tl_map *map);

/* tl_map_bind looks every column up in the CSV's header row (NULL: in the
 * mapping's own list).  A column that is not there is an error of the mapping. */
TL_MUST_USE enum tl_status tl_map_bind(struct tl_map *map, const struct tl_csv_row *header,
                                       struct tl_why *why);

/* tl_map_names says how many of the columns a mapping wants a row names (tl_table_wants);
 * `map` is a struct tl_map, to be bound afterwards. */
size_t tl_map_names(void *map, const struct tl_csv_row *row);

/* ---- rows ---- */

/* What a row's facts (intake_facts.h) did to an entry.  A known debt keeps the entries that it has.
 */
enum tl_map_by_facts { TL_MAP_AS_MAPPED, TL_MAP_AMENDED, TL_MAP_ADDED };

/* Takes each entry a row makes, in order.  `bytes` are borrowed. */
struct tl_map_made {
    const struct tl_type_info *type;
    struct tl_id case_id;
    int32_t date;
    struct tl_bytes ref;
    struct tl_bytes bytes; /* the encoded entry */
    enum tl_map_by_facts by_facts;
};
#define TL_MAP_MADE_MAX  8u
#define TL_MAP_TEXTS_MAX (TL_MAP_VAULT_MAX + TL_MAP_MADE_MAX)
struct tl_map_result {
    struct tl_map_made made[TL_MAP_MADE_MAX];
    /* Each entry's reference with `hashed` or hide_number the other way, if that differs. */
    struct tl_bytes other_ref[TL_MAP_MADE_MAX];
    uint32_t count;
    struct tl_body_agreement agreement;             /* see tl_map_agreement */
    struct tl_vault_text text_of[TL_MAP_TEXTS_MAX]; /* for the vault of that case */
    uint32_t texts;
    struct tl_id case_id;
    struct tl_bytes number; /* the source's, which the case's id is made of */
    bool skipped;
    /* Of a skipped row: the last condition that failed, or NULL when its event is skipped. */
    const struct tl_map_when *unmet;
    struct tl_bytes event;
    const struct tl_currency *currency; /* that stands beside the amounts read; or NULL */
    bool or_yuan;                       /* it is the yen by its sign, which the yuan has too */
    uint32_t decimals;  /* bit n: an amount in major units was converted with n decimals */
    const char *column; /* of a refused row */
    char column_name[64];
    bool damaged; /* it is refused for what a spreadsheet did to it */
    /* Set for a first look at all rows: their amounts and days are told there, and the
     * entries made are to be thrown away. */
    struct tl_map_columns *columns;
    struct tl_why why;
    struct tl_buf text; /* memory of the call */
};

/* tl_map_row makes a row's entries; result->text is the caller's buffer
 * (TL_MAP_TEXT_BYTES), everything in the result borrows from it.
 * TL_ERR_ENCODING or TL_ERR_RANGE: refused, see column and why. */
#define TL_MAP_TEXT_BYTES (256u * 1024u)
TL_MUST_USE enum tl_status tl_map_row(const struct tl_map *map, const struct tl_csv_row *row,
                                      struct tl_map_result *result);
/* The debt that the row opens, borrowed from the result; or NULL. */
const struct tl_body_agreement *tl_map_agreement(const struct tl_map_result *result);

/* tl_map_settled takes what the first look found, before the rows are read. */
TL_MUST_USE enum tl_status tl_map_settled(struct tl_map *map, const struct tl_map_columns *columns,
                                          struct tl_why *why);

/* tl_map_declared: the mapping says that a column names nobody. */
bool tl_map_declared(const struct tl_map *map, struct tl_bytes column);

/* tl_map_commit gives the salted commitment to a text, for the field named `what`. */
void tl_map_commit(struct tl_hash *out, struct tl_bytes salt, const char *what,
                   struct tl_bytes text);

/* tl_map_hashed writes such a commitment as 32 hex digits, to stand for a reference.  It borrows
 * from `buf`; the caller checks buf->full. */
struct tl_bytes tl_map_hashed(struct tl_buf *buf, struct tl_bytes salt, struct tl_bytes text);

/* tl_map_salted_id derives a case's id: SHA-256 over salt and source value under
 * "tallystick/import-case/v1", cut to 16 bytes. */
void tl_map_salted_id(struct tl_id *out, struct tl_bytes salt, struct tl_bytes source);
/* tl_map_case_id gives that id, or the case that the member's records know by the value. */
void tl_map_case_id(struct tl_id *out, const struct tl_map *map, struct tl_bytes source);

/* tl_map_case_of gives the salt too.  Without `look_up` it ignores the member's records. */
struct tl_map_case tl_map_case_of(const struct tl_map *map, struct tl_bytes number, bool look_up);

#endif
