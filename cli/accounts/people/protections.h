/* protections.h -- how one debtor of a debt stands: its keys, and what protects it.
 *
 * The member keeps no current record of a debt that has left it, and then the entries tell.
 * Failures stay in book->db.  One thread. */
#ifndef TL_PEOPLE_PROTECTIONS_H
#define TL_PEOPLE_PROTECTIONS_H

#include "consumer_facts.h"
#include "index.h"

#include "reporting/casebook.h"

/* Sets of enum tl_consumer_fact. */
#define TL_FACT_BIT(FACT) (1u << TL_FACT_##FACT)
#define TL_FACTS_OF_PERSON                                                                         \
    (TL_FACT_BIT(DECEASED) | TL_FACT_BIT(BANKRUPT) | TL_FACT_BIT(MILITARY) |                       \
     TL_FACT_BIT(IDENTITY_THEFT))
#define TL_FACTS_OF_CHANNEL                                                                        \
    (TL_FACT_BIT(STOP_CALLING) | TL_FACT_BIT(STOP_EMAIL) | TL_FACT_BIT(STOP_TEXTS) |               \
     TL_FACT_BIT(STOP_LETTERS))
#define TL_FACTS_OF_DEBT (TL_FACT_BIT(CEASE) | TL_FACT_BIT(ATTORNEY))

/* The types that begin or end one, for SQL. */
#define TL_PROTECTING_ENTRIES                                                                      \
    "'DECEASED', 'BANKRUPTCY_FILED', 'BANKRUPTCY_DISCHARGED', 'BANKRUPTCY_DISMISSED',"             \
    " 'SCRA_ACTIVE', 'SCRA_ENDED', 'IDTHEFT_REPORT', 'IDTHEFT_BLOCK', 'IDTHEFT_RESCIND',"          \
    " 'OPT_OUT', 'WRONG_NUMBER', 'ADDRESS', 'CEASE_COMMUNICATION', 'ATTORNEY_REPRESENTED',"        \
    " 'ATTORNEY_ENDED', 'PROTECTION_ENDED'"

struct tl_protected {
    struct tl_indexed is;
    bool writable; /* the member owns or holds it */
    bool open;     /* and it has not ended */
    bool placed;   /* it is another's, so it can leave the member */
    bool consumer;
    int32_t arose_on;
    struct tl_ties ties;
    uint32_t has;     /* the facts that stand */
    uint32_t entered; /* of those, with an entry on this very debt */
    uint32_t ours;    /* of those, with one of the member's */
    int32_t filed_on;
    int32_t stay_over_on;
    int32_t theft_on;
    int32_t died_on;
    int32_t service_from_on;
    int32_t service_until_on;
    uint8_t chapter;
};

struct tl_protected_reader {
    struct tl_casebook *book;
    const char *member;
    struct tl_facets *facets; /* room to work in */
};
struct tl_protected tl_protected_read(const struct tl_protected_reader *reader,
                                      const struct tl_indexed *debtor);

/* The facts of `from` that `to` lacks, and that would cover it if they are one person's.  A
 * bankruptcy and an identity theft cover only the debts from before them. */
uint32_t tl_protected_lacks(const struct tl_protected *to, const struct tl_protected *from);
/* What records that fact of `from` on another debt.  Its `on` is given if the day matters. */
struct tl_consumer_report_request tl_protected_report(const struct tl_protected *from,
                                                      enum tl_consumer_fact fact);

#endif
