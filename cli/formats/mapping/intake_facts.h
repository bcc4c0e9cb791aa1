/* intake_facts.h -- the facts of a consumer debt that a row can state: their fields in the vault,
 * their headings, and how their values read (ADR 145).  Every intake uses this one table.  Pure. */
#ifndef TL_MAPPING_INTAKE_FACTS_H
#define TL_MAPPING_INTAKE_FACTS_H

#include "tl/debt_facts.h"
#include "tl/input_limits.h"

#define TL_DEBT_KINDS (TL_DEBT_KIND_OTHER + 1)
/* The kind that a text names, such as "Dental" or "VISA"; unknown if it names none, or two. */
enum tl_debt_kind tl_debt_kind_of(struct tl_bytes text);
/* The `product` that the state rule tables know the kind by; "" for an unknown one. */
const char *tl_debt_kind_product(enum tl_debt_kind kind);
/* Medical or hospital, if a creditor's name is that of a provider of care; or else unknown. */
enum tl_debt_kind tl_provider_kind_of(struct tl_bytes name);
/* Whether two names may be one firm's, as "Alder Dental" and "Alder Dental Group, P.C." may. */
bool tl_is_same_firm(struct tl_bytes a, struct tl_bytes b);

enum tl_intake_field {
    TL_INTAKE_KIND,
    TL_INTAKE_DELINQUENT,
    TL_INTAKE_INCURRED,
    TL_INTAKE_LAST_PAID,
    TL_INTAKE_CHARGED_OFF,
    TL_INTAKE_STATEMENT, /* the last of the dates */
    TL_INTAKE_CREDITOR,
    TL_INTAKE_DECEASED, /* from here to TL_INTAKE_CEASE: a column for one status */
    TL_INTAKE_BANKRUPT,
    TL_INTAKE_DISPUTED,
    TL_INTAKE_ATTORNEY,
    TL_INTAKE_CEASE,
    TL_INTAKE_FRAUD, /* from here to TL_INTAKE_CLOSED: a warning, which a person checks */
    TL_INTAKE_MILITARY,
    TL_INTAKE_COURT,
    TL_INTAKE_NO_CONTACT,
    TL_INTAKE_NO_REPORT,
    TL_INTAKE_BAD_ADDRESS,
    TL_INTAKE_CLOSED,
    TL_INTAKE_STATUS,
    TL_INTAKE_NOTE,
    TL_INTAKE_NOTE_2,
    TL_INTAKE_NOTE_3,
    TL_INTAKE_FIELDS
};
/* Its name in the vault, and what people call it. */
const char *tl_intake_field_name(enum tl_intake_field field);
const char *tl_intake_field_words(enum tl_intake_field field);
/* TL_INTAKE_FIELDS: the name is none of these. */
enum tl_intake_field tl_intake_field_named(struct tl_bytes name);

/* Fields of the vault that only an answer gives. */
#define TL_FIELD_DUE_IS_FIRST   "due_is_first_missed" /* yes or no */
#define TL_FIELD_AGE_CHECKED    "age_checked"         /* yes */
#define TL_FIELD_STATUS_CHECKED "status_checked"      /* the `doubt` that a person has seen */
#define TL_FIELD_CLIENT_KIND    "client_kind"         /* by the client's answer or name */
#define TL_FIELD_ANSWERED       "answered_" /* before a field: an answer gave this value */

/* Where several columns have one field, its value is their filled cells with this between them. */
#define TL_INTAKE_BETWEEN '|'
struct tl_intake_columns {
    size_t of[TL_INTAKE_FIELDS];      /* the first; or SIZE_MAX */
    uint8_t field[TL_CSV_FIELDS_MAX]; /* see tl_intake_column_field */
};
/* A heading is "" for a column that cannot be used.  Dates are read with the month first, so
 * a file that has the day first gives none. */
struct tl_intake_columns tl_intake_columns_find(size_t count, bool day_first,
                                                const char *const *headings);
/* TL_INTAKE_FIELDS: the column has no fact. */
enum tl_intake_field tl_intake_column_field(const struct tl_intake_columns *columns, size_t column);

/* A status has the bit of its field. */
#define TL_INTAKE_STATUS_BIT(field) (1u << ((field)-TL_INTAKE_DECEASED))
/* Whether a status says no more than that the debt is owed, as "Not yet due" does. */
bool tl_intake_status_is_plain(struct tl_bytes text);
/* What the vault gets of a cell.  Of a note that is only the subjects which it mentions, so it may
 * be empty.  The result borrows from `cell`, or is added to `room`. */
#define TL_INTAKE_KEPT_MAX 160u
struct tl_bytes tl_intake_kept(enum tl_intake_field field, struct tl_bytes cell,
                               struct tl_buf *room);

enum tl_stated_answer { TL_STATED_NEITHER, TL_STATED_YES, TL_STATED_NO };

/* What a row, or a debt's vault, says.  A date that it lacks is TL_DATE_NONE. */
struct tl_stated_facts {
    enum tl_debt_kind kind;
    int32_t missed_on; /* the stated first delinquency, less TL_DELINQUENT_AFTER_DAYS */
    int32_t incurred_on;
    int32_t paid_on;
    int32_t charged_off_on;
    int32_t statement_on;
    int32_t itemized_on;
    uint8_t itemized_by; /* enum tl_itemised; UINT8_MAX: not stated */
    int32_t adult_on;    /* the youngest debtor's 18th birthday */
    enum tl_stated_answer due_is_first;
    bool unreadable; /* the first delinquency is stated, but as no past date */
    bool has_creditor;
    bool resold; /* it is not the debt's owner; only the copy (records/debt_facts.h) knows */
    bool vague;  /* the kind, such as "Installment", does not say what the debt was for */
    enum tl_debt_kind provider; /* what the creditor is: medical, hospital, or unknown */
    enum tl_debt_kind answered_kind;
    int32_t answered_missed_on;
    bool identified; /* by a birth date or a Social Security number */
    bool age_checked;
    uint8_t statuses;
    uint8_t chapter; /* of the bankruptcy; or 0 */
    /* A digest of the unreadable statuses, the warnings and the notes that matter; or 0. */
    uint32_t doubt;
    uint32_t doubt_checked;
};
struct tl_stated_facts tl_stated_facts_none(void);
/* Takes one field of the vault, and ignores those that are no facts. */
void tl_stated_facts_take(struct tl_stated_facts *facts, struct tl_bytes name,
                          struct tl_bytes value, int32_t today);
/* The debt's kind, given what its creditor is.  `usual` counts where the row names none. */
enum tl_debt_kind tl_stated_kind(const struct tl_stated_facts *facts, enum tl_debt_kind usual);
/* Reads a date as people in the United States write it.  A year of two digits is in the past. */
TL_MUST_USE bool tl_stated_day(struct tl_bytes text, int32_t today, int32_t *day);
/* The same for a birth date.  False also for a filler. */
TL_MUST_USE bool tl_stated_birth(struct tl_bytes text, int32_t today, int32_t *day);
/* Reads the type of an itemization date (enum tl_itemised). */
TL_MUST_USE bool tl_stated_itemized_by(struct tl_bytes text, uint8_t *by);

/* What the facts change in the entries that open a debt. */
struct tl_opening {
    bool amended;         /* the agreement */
    bool moved;           /* it opens earlier, on a day whose balance nobody knows */
    int32_t commenced_on; /* for a TAKEN_OVER behind it; TL_DATE_NONE: none is needed */
};
/* Gives a US consumer's agreement its product, by the row or else by the `usual` kind, and its
 * earliest date.  `take_over_on` is TL_DATE_NONE where no TAKEN_OVER can follow. */
struct tl_opening tl_intake_open(struct tl_body_agreement *debt, const struct tl_stated_facts *row,
                                 enum tl_debt_kind usual, int32_t take_over_on);
/* Whether the table is for such a debt. */
bool tl_intake_applies(uint8_t debt_class, struct tl_bytes jurisdiction);

#endif
