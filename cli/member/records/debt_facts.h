/* debt_facts.h -- what the records keep of consumer debts' facts (ADR 145): a copy of what each
 * vault states, so that no round reads it again; the gaps; and each client's answers.
 *
 * A client is another party's id, or else the source of the member's own debts, which may be "".
 * Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_DEBT_FACTS_H
#define TL_RECORDS_DEBT_FACTS_H

#include "records.h"

#include "facts/facts.h"

#define TL_FACTS_CLIENT 80u

/* In a transaction. */
void tl_fact_tables_erase(struct tl_records *records, const struct tl_id *id);

/* The copy tells only whether a debtor is or was a minor, and has no birth date. */
struct tl_copied_facts {
    struct tl_stated_facts stated;
    bool unitemized;   /* no itemization date has a known balance */
    uint32_t answered; /* a bit for each tl_intake_field that an answer gave, and no row */
};
/* A debt without a copy has stated nothing. */
struct tl_copied_facts tl_copied_facts_of(struct tl_records *records, const struct tl_id *id);
void tl_copied_facts_keep(struct tl_records *records, const struct tl_id *id,
                          const struct tl_copied_facts *copy);

/* The three questions of a file. */
struct tl_fact_answers {
    enum tl_debt_kind kind;
    enum tl_stated_answer due_is_first;
    bool has_balance_date;
    uint8_t balance_date; /* enum tl_itemised */
};
struct tl_fact_answers tl_fact_answers_of(struct tl_records *records, const char *client);
/* What is not given stays as it was. */
void tl_fact_answers_keep(struct tl_records *records, const char *client,
                          const struct tl_fact_answers *given);

/* What a gap holds back now, as bits. */
enum tl_gap_stops {
    TL_STOPS_MESSAGES = 1 << 0,
    TL_STOPS_REPORTS = 1 << 1,
    TL_STOPS_BY_TIME_BAR = 1 << 2 /* the messages, because the debt may be time-barred */
};

#endif
