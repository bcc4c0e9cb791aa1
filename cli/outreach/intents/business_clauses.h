/* business_clauses.h -- a business's words as clauses, each with the phrases and values in it. */
#ifndef TL_INTENTS_BUSINESS_CLAUSES_H
#define TL_INTENTS_BUSINESS_CLAUSES_H

#include "business.h"
#include "grammar.h"

/* Each is a class of business_tables/. */
/* clang-format off */
#define TL_CLAUSE_MARKS(EXCUSE, TOPIC, ANY) \
    EXCUSE(HABIT, habit) EXCUSE(MEANWHILE, meanwhile) EXCUSE(AWAY, away) EXCUSE(MOVED, moved) \
    EXCUSE(BLOCKED, blocked) EXCUSE(LACKS, lacks) TOPIC(DUE, due) \
    TOPIC(STATEMENT, statement) TOPIC(W9, w9) \
    TOPIC(PO, po) TOPIC(COPY, copy) TOPIC(PROMISE, promise) TOPIC(PAID, paid) \
    TOPIC(DATED, dated) TOPIC(ARRIVAL, arrival) TOPIC(CHECKING, checking) ANY(ABOUT, about) \
    ANY(ADDRESS, address) ANY(ALSO, also_address) ANY(REISSUE, reissue) \
    ANY(PLEASE_SEND, please_send) ANY(ASKS, asks) ANY(ALL, all) \
    ANY(BOTH, both) ANY(OTHERS, others) ANY(SOME, some) ANY(LONG_AGO, long_ago) \
    ANY(PLAN, plan) ANY(GRAVE, grave) ANY(TROUBLE, trouble) ANY(UNEASY, uneasy) ANY(IF, if) \
    ANY(WH, open_question) ANY(POINTED, pointed) ANY(MONEY, money_word) ANY(PAST, past) \
    ANY(FUTURE, future) ANY(PAPER, paper) ANY(FETCH, fetch) ANY(ABSENT, absent) \
    ANY(AIMS, aims) ANY(PAYEE, payee) ANY(SELF, self) \
    ANY(LISTED, listed) ANY(DIRECTS, directs) ANY(TOUCHY, touchy) \
    ANY(DIVERTED, diverted) ANY(FORMER, former) ANY(NOT_THEIRS, not_theirs) \
    ANY(REASON, reason) ANY(GLUE, glue)
/* clang-format on */
#define TL_CLAUSE_ENUM(NAME, name) TL_CLAUSE_##NAME,
enum tl_clause_mark {
    TL_CLAUSE_MARKS(TL_CLAUSE_ENUM, TL_CLAUSE_ENUM, TL_CLAUSE_ENUM) TL_CLAUSE_SMALL_TALK,
    TL_CLAUSE_THANKS,
    TL_CLAUSE_WARY,
    TL_CLAUSE_CONDITION,
    TL_CLAUSE_BARE, /* it has nothing but invoices, values and small words */
    TL_CLAUSE_CLASSES,
    TL_CLAUSE_QUESTION = TL_CLAUSE_CLASSES, /* its sentence ends with a question mark */
    TL_CLAUSE_EMPTY,                        /* it has nothing but small talk and names */
    TL_CLAUSE_CONTRAST,                     /* it follows "but" */
    TL_CLAUSE_ELSEWHERE,                    /* it may pay somebody else, or for something else */
    TL_CLAUSE_UNREAD                        /* it is too long, or has a value with two readings */
};
#define TL_MARKED(name) (UINT64_C(1) << TL_CLAUSE_##name)

extern const struct tl_grammar_table tl_business_table_files[];
struct tl_business_tables {
    struct tl_grammar grammar;
    uint32_t pattern[TL_CLAUSE_CLASSES];
};

#define TL_CLAUSE_VALUES 12u
struct tl_reply_clause {
    uint64_t marks;
    size_t sentence;
    size_t strange; /* words that no table has, other than names */
    size_t loose;   /* words that neither its topic nor small talk explains, other than names */
    size_t names;
    struct tl_invoice_set named;
    int64_t cents[TL_CLAUSE_VALUES];
    size_t amounts;
    size_t days;     /* different ones */
    int32_t on;      /* the latest, if the writer looks ahead */
    int32_t past_on; /* and if back */
    size_t windows;  /* such as "next week" */
    int32_t window_until_on;
    size_t addresses;
    char address[200]; /* the one after "to", or else the first */
    char po_number[41];
};

#define TL_REPLY_CLAUSES_MAX 80u
struct tl_clauses {
    struct tl_reply_clause item[TL_REPLY_CLAUSES_MAX];
    size_t count;
    bool cut;
};

/* The caller frees the result with tl_mem_free. */
struct tl_clauses *tl_clauses_read(const struct tl_business_tables *tables, const char *text,
                                   struct tl_open_debts debts, int32_t today);

/* business_terms.c: fills in the invoices, days and amounts.  False: they are not clear. */
bool tl_business_terms(struct tl_business_reply *out, struct tl_clauses *clauses,
                       const struct tl_business_request *request);

#endif
