/* private.h -- what only the files of desk/hosting share. */
#ifndef TL_DESK_HOSTING_PRIVATE_H
#define TL_DESK_HOSTING_PRIVATE_H

#include "operations/input.h"
#include "records/guests.h"
#include "workspace/inside.h"

#include "tl/hosting.h"
#include "tl/mandate.h"
#include "tl/party.h"

/* shared: what the operations of tl/hosting.h share. */

#define TL_HOSTED_PARAM                                                                            \
    TL_PARAM("guest", "the guest's name or id", TEXT, .required = true,                            \
             .max = TL_GUEST_NAME_TEXT - 1)

/* ---- rows.c ---- */

/* Finds the guest that the parameter "guest" names; or the workspace's, if it acts for one. */
TL_MUST_USE enum tl_status tl_hosted_find(struct tl_workspace *ws, const struct tl_arguments *in,
                                          struct tl_guest_row *row, struct tl_why *why);
/* Reads the row again in a transaction, lets `change` alter it, and stores it unless that fails.
 * A new row is taken as it is given. */
TL_MUST_USE enum tl_status tl_hosted_store(struct tl_workspace *ws, struct tl_guest_row *row,
                                           enum tl_status (*change)(struct tl_records *records,
                                                                    struct tl_guest_row *row,
                                                                    const void *how,
                                                                    struct tl_why *why),
                                           const void *how, struct tl_why *why);

/* ---- list.c ---- */

extern const struct tl_shape tl_hosted_shape;
/* The caller's row of that shape. */
struct tl_json *tl_hosted_json(const struct tl_guest_row *row);
TL_MUST_USE enum tl_status tl_hosted_emit(const struct tl_guest_row *row, struct tl_sink *sink,
                                          struct tl_why *why);

/* ---- terms.c ---- */

#define TL_HOSTED_TERMS_PARAMS(REQUIRED)                                                           \
    TL_PARAM("commission", "the collector's percent of what is paid, such as 22.5", TEXT,          \
             .max = 12, .required = (REQUIRED)),                                                   \
        TL_PARAM("settle_percent",                                                                 \
                 "the least percent of a balance for which the collector may settle without "      \
                 "asking; at first 100",                                                           \
                 NUMBER, .min = 1, .max = 100),                                                    \
        TL_PARAM("share", "a guest agency's weight in automatic placements; at first 0, for none", \
                 NUMBER, .max = 10000),                                                            \
        TL_PARAM("remit", "how the collector remits; at first net", WORD,                          \
                 .words = &tl_remit_mode_names),                                                   \
        TL_PARAM("tail_days", "how long payments earn commission after a placement; at first 0",   \
                 NUMBER, .max = 3650)
#define TL_HOSTED_TERMS_COLUMNS                                                                    \
    TL_COLUMN("commission_bp", "commission", RATE, .rank = 2),                                     \
        TL_COLUMN("settle_percent", "settles at %", NUMBER, .rank = 4),                            \
        TL_COLUMN("share", "share", NUMBER, .rank = 3, .sparse = true),                            \
        TL_COLUMN("remit", "remits", WORD), TL_COLUMN("tail_days", "tail days", NUMBER)

/* Reads a typed percent, if the arguments have it. */
TL_MUST_USE enum tl_status tl_hosted_percent_read(const struct tl_arguments *in, const char *name,
                                                  uint16_t *basis_points, struct tl_why *why);
/* Changes those of *terms that the arguments give. */
TL_MUST_USE enum tl_status tl_hosted_terms_read(const struct tl_arguments *in, uint32_t guest,
                                                struct tl_guest_row_terms *terms,
                                                struct tl_why *why);
bool tl_hosted_terms_equal(const struct tl_guest_row_terms *a, const struct tl_guest_row_terms *b);
void tl_hosted_terms_json(struct tl_json *to, uint32_t guest,
                          const struct tl_guest_row_terms *terms);
/* A new value for a row's `offer`. */
int64_t tl_hosted_offer_new(void);

/* ---- powers.c ---- */

extern const struct tl_names tl_power_answers;
#define TL_POWER_PARAM(NAME, ABOUT) TL_PARAM(NAME, ABOUT, WORD, .words = &tl_power_answers)
#define TL_POWER_PARAMS                                                                            \
    TL_POWER_PARAM("corrects", "it may lower a wrong balance; at first yes"),                      \
        TL_POWER_PARAM("refunds", "it may refund, and resume after a bounce; at first yes"),       \
        TL_POWER_PARAM("reports", "it may report to credit bureaus; at first no"),                 \
        TL_POWER_PARAM("sues", "it may forward a suit that the owner approves; at first yes"),     \
        TL_PARAM("legal_commission", "its percent in a suit; at first its usual rate", TEXT,       \
                 .max = 12),                                                                       \
        TL_PARAM("attorney_fee", "the attorney's percent; at first 0", TEXT, .max = 12),           \
        TL_PARAM("cost_limit", "the costs that it may advance on one debt; at first 0", TEXT,      \
                 .max = 24),                                                                       \
        TL_PARAM("clearing_days", "until a check or debit has cleared; at first 10", NUMBER,       \
                 .max = TL_CLEARING_DAYS_MAX)
#define TL_POWER_COLUMNS                                                                           \
    TL_COLUMN("corrects", "corrects", FLAG, .in = TL_IN_DATA),                                     \
        TL_COLUMN("refunds", "refunds", FLAG, .in = TL_IN_DATA),                                   \
        TL_COLUMN("reports", "reports", FLAG, .in = TL_IN_DATA),                                   \
        TL_COLUMN("sues", "sues", FLAG, .in = TL_IN_DATA),                                         \
        TL_COLUMN("legal_commission_bp", "legal commission", RATE, .in = TL_IN_DATA),              \
        TL_COLUMN("attorney_fee_bp", "attorney's fee", RATE, .in = TL_IN_DATA),                    \
        TL_COLUMN("cost_limit_minor", "cost limit", NUMBER, .in = TL_IN_DATA),                     \
        TL_COLUMN("clearing_days", "clearing days", NUMBER, .in = TL_IN_DATA)

/* A new mandate's powers, and those of a collector without one.  `settle_percent` is the guest's
 * agreed limit, or 0 between members. */
struct tl_mandate_terms tl_powers_at_first(uint8_t settle_percent);
struct tl_mandate_terms tl_powers_without_mandate(uint8_t settle_percent);
bool tl_powers_are_given(const struct tl_arguments *in);
/* Changes those of *terms that the arguments give. */
TL_MUST_USE enum tl_status tl_powers_read(const struct tl_arguments *in,
                                          struct tl_mandate_terms *terms, struct tl_why *why);
void tl_powers_json(struct tl_json *to, const struct tl_mandate_terms *terms);
/* Reads such JSON, or the body of a MANDATE entry without its member. */
struct tl_body_mandate tl_powers_of_json(const struct tl_json *body);

/* An invitation that gives a power begins a mandate when it is accepted.  The records must be open.
 * tl_invited_powers_json sets the powers that the guest's acceptance will bring, also without one.
 * tl_invited_powers gives the caller those that were kept, or NULL if it begins no mandate. */
TL_MUST_USE enum tl_status tl_invited_powers_keep(struct tl_workspace *ws,
                                                  const struct tl_arguments *in, uint32_t guest,
                                                  struct tl_why *why);
void tl_invited_powers_json(struct tl_json *to, struct tl_workspace *ws,
                            const struct tl_guest_row *row);
struct tl_json *tl_invited_powers(struct tl_workspace *ws, uint32_t guest);

/* ---- accept.c ---- */

/* The guest accepts the row's offer.  The ledger comes first: the offer stays open until the entry
 * is final. */
TL_MUST_USE enum tl_status tl_hosted_offer_take(struct tl_workspace *ws, struct tl_guest_row *row,
                                                struct tl_why *why);

/* ---- mandate_reading.c ---- */

/* TL_ERR_CONFLICT: a mandate has replaced the guest's own limit for settlements. */
TL_MUST_USE enum tl_status tl_hosted_check_no_mandate(struct tl_workspace *ws, uint32_t guest,
                                                      struct tl_why *why);

/* ---- on_ledger.c ---- */

/* What the ledger has of a guest. */
struct tl_hosted_entry {
    uint32_t number; /* 0: nothing */
    bool active;
    struct tl_guest_row_terms terms;
};
/* Shows each GUEST entry of the member's that took effect, oldest first; with `only`, just that
 * guest's. */
struct tl_hosted_visitor {
    void (*visit)(void *host, const struct tl_hosted_entry *entry);
    void *host;
};
TL_MUST_USE enum tl_status tl_hosted_entries(struct tl_workspace *ws, uint32_t only,
                                             const struct tl_hosted_visitor *visitor,
                                             struct tl_why *why);
/* Writes the entries that make the ledger agree with the row, which may be none.  The workspace may
 * act for anybody, and does so again afterward. */
TL_MUST_USE enum tl_status tl_hosted_publish(struct tl_workspace *ws,
                                             const struct tl_guest_row *row, struct tl_why *why);
/* Posts an entry without a case.  A denial is TL_ERR_REFUSED with its reason. */
TL_MUST_USE enum tl_status tl_hosted_post(struct tl_workspace *ws, uint16_t type, const void *body,
                                          struct tl_why *why);
/* The SQL condition that the entry `l`, which has no case, took effect. */
#define TL_HOSTED_COUNTS                                                                           \
    "l.case_id IS NULL AND l.void = 0 AND NOT EXISTS (SELECT 1 FROM leaf d WHERE d.leaf ="         \
    " l.leaf + 1 AND d.type = 'DENIED' AND d.case_id IS NULL)"

/* ---- restored.c ---- */

/* After a restore of the records, it takes guests and terms that they lack from the ledger. */
TL_MUST_USE enum tl_status tl_hosted_recover(struct tl_workspace *ws, struct tl_why *why);

/* ---- mandate_reading.c ----
 * The terms that a party has agreed or proposed, as the ledger and the host's
 * records have them.  One thread. */

struct mandate {
    char other[TL_MEMBER_ID_MAX + 1u];
    bool collects;
    struct tl_mandate_terms agreed; /* the last; not active: there is no mandate */
    struct tl_mandate_terms proposed;
    int64_t proposal;          /* its record */
    struct tl_guest_row guest; /* either side, if it is one */
};

struct mandates {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_party_name self;
    struct mandate *item;
    size_t count;
    size_t cap;
};

/* Reads those of whoever the workspace acts for.  Free all->item, also after a failure. */
TL_MUST_USE enum tl_status tl_mandates_read(struct mandates *all, struct tl_workspace *ws,
                                            struct tl_why *why);
/* Adds an empty one if there is none.  It lives until the next call. */
struct mandate *tl_mandate_with(struct mandates *all, const char *other, bool collects);
/* Its proposal is a host's to its guest. */
bool tl_mandate_is_by_host(const struct mandate *one);

/* What the parties have agreed, or what one has proposed. */
struct version {
    struct tl_mandate_terms terms; /* not active: there is no such version */
    const struct tl_guest_row_terms *prices;
    bool by_self;
    int64_t proposal; /* 0: it is agreed */
};

/* Without a mandate, a guest has the default powers. */
struct version tl_version_agreed(const struct mandate *one,
                                 const struct tl_guest_row_terms *prices);
struct version tl_version_proposed(const struct mandate *one);
/* A host's offer of other prices, unless it goes with a proposal. */
struct version tl_version_offered(const struct mandate *one);

#endif
