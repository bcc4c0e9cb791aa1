/* compile.h -- what the parts of the policy reader share.  Private. */
#ifndef TL_POLICY_COMPILE_H
#define TL_POLICY_COMPILE_H

#include "tl/policy_yaml.h"
#include "tl/yaml.h"

struct compile {
    const struct tl_yaml *doc;
    struct tl_policy *policy;
    struct tl_why *why;
};

/* The words of a table, for a message. */
void tl_words_list(const struct tl_names *names, char *out, size_t cap);
/* A word out of a table; the message lists the table. */
TL_MUST_USE enum tl_status tl_compile_word(const struct compile *c, const struct tl_yaml_node *node,
                                           const struct tl_names *names, uint8_t *out);
/* The elements of a list, each read into its place; *count goes up before an
 * element that is refused is told.  `node` NULL: there are none. */
struct compile_list {
    const char *what; /* "tariffs": in the message when there are too many */
    uint32_t most;
    enum tl_status (*read)(const struct compile *c, const struct tl_yaml_node *element,
                           uint32_t place);
};
TL_MUST_USE enum tl_status tl_compile_list(const struct compile *c, const struct tl_yaml_node *node,
                                           const struct compile_list *list, uint8_t *count);
/* A text into a C array of `cap` bytes. */
TL_MUST_USE enum tl_status tl_compile_text(const struct compile *c, const struct tl_yaml_node *node,
                                           char *out, size_t cap);
/* "balance > 0", "paid - cost < principal_charged + 1000", "today >= 2012-05-30". */
TL_MUST_USE enum tl_status tl_compile_clause(const struct compile *c,
                                             const struct tl_yaml_node *node,
                                             struct tl_clause *clause);
/* Digits with at most two decimals, as hundredths; *at moves past them.  False: there is no such
 * number, or it is above TL_AMOUNT_MAX. */
TL_MUST_USE bool tl_compile_hundredths(const char **at, int64_t *out);
/* A map's key as a number. */
TL_MUST_USE enum tl_status tl_compile_key_int(const struct compile *c,
                                              const struct tl_yaml_node *child, int64_t *out);
/* read_commission.c.  Terms come before the agencies that name them. */
TL_MUST_USE enum tl_status tl_compile_commissions(const struct compile *c,
                                                  const struct tl_yaml_node *node);
TL_MUST_USE enum tl_status tl_compile_agency(const struct compile *c,
                                             const struct tl_yaml_node *node,
                                             struct tl_policy_agency *agency);
TL_MUST_USE enum tl_status tl_compile_rule(const struct compile *c, const struct tl_yaml_node *node,
                                           struct tl_rule *rule);
/* menu: {installments: [...], ...}.  NULL: none. */
TL_MUST_USE enum tl_status tl_compile_menu(const struct compile *c,
                                           const struct tl_yaml_node *node);
/* A map's date; without the key *out stays as it is. */
TL_MUST_USE enum tl_status tl_compile_date(const struct compile *c, const struct tl_yaml_node *map,
                                           const char *key, int32_t *out);
/* The id of a rule of law. */
TL_MUST_USE enum tl_status tl_compile_law_id(const struct compile *c,
                                             const struct tl_yaml_node *node,
                                             struct tl_law_row *row);
/* A map's `reviewed`, if it has one.  The contract takes any text for a review, so "no" fails. */
TL_MUST_USE enum tl_status tl_compile_reviewer(const struct compile *c,
                                               const struct tl_yaml_node *map,
                                               struct tl_law_row *row);
/* Whether the row says that the document is meant for that area. */
bool tl_compile_declares(const struct tl_law_row *row, const char *area);
/* Fails at `node` if the row's area is misspelled.  A US rule's figures can serve another country,
 * but CA more often means California, so some row must have `declared` it. */
TL_MUST_USE enum tl_status tl_compile_area_check(const struct compile *c,
                                                 const struct tl_yaml_node *node,
                                                 const struct tl_law_row *row, bool declared);
/* The numbers that a row's rule names: each must be there, and nothing but those and `others`. */
TL_MUST_USE enum tl_status tl_compile_figures(const struct compile *c,
                                              const struct tl_yaml_node *map,
                                              const char *const *others, struct tl_law_row *row);
/* law: [{rule, area, from ...}]; holidays: [{month, day ...}].  NULL: none. */
TL_MUST_USE enum tl_status tl_compile_law(const struct compile *c, const struct tl_yaml_node *node);
TL_MUST_USE enum tl_status tl_compile_holidays(const struct compile *c,
                                               const struct tl_yaml_node *node);

#endif
