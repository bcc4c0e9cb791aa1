/* compile.h -- reads the values of a policy, a table of law or a scorecard.
 *
 * The first failure stays in `status`, and later calls do nothing.  So the parts read in a straight
 * line, and what they store after a failure means nothing.  A node may be NULL, which stands for a
 * key that the document leaves out. */
#ifndef TL_POLICY_COMPILE_H
#define TL_POLICY_COMPILE_H

#include "tl/policy_yaml.h"
#include "tl/yaml.h"

struct compile {
    const struct tl_yaml *doc;
    struct tl_policy *policy;
    struct tl_why *why;
    enum tl_status status;
};

/* ---- read_words.c ---- */

/* Records a failure at a node, unless there is one already. */
TL_PRINTF(4, 5)
void tl_compile_fail(struct compile *c, const struct tl_yaml_node *node, enum tl_status status,
                     const char *format, ...);
/* Whether the node is there and nothing has failed.  A node of another kind fails. */
bool tl_compile_is(struct compile *c, const struct tl_yaml_node *node, enum tl_yaml_kind kind);
/* The same for a map, which may have only those keys. */
bool tl_compile_map(struct compile *c, const struct tl_yaml_node *map, const char *const keys[]);
/* The value under a key that the map must have. */
const struct tl_yaml_node *tl_compile_need(struct compile *c, const struct tl_yaml_node *map,
                                           const char *key);
/* The first element of a list or value of a map.  NULL: it has none, or is of another kind. */
const struct tl_yaml_node *tl_compile_first(struct compile *c, const struct tl_yaml_node *node,
                                            enum tl_yaml_kind kind);
/* Loops over the elements of a list or the values of a map, until something fails. */
#define TL_EACH_NODE(at, c, node, kind)                                                            \
    for (const struct tl_yaml_node *(at) = tl_compile_first(c, node, kind);                        \
         (at) != NULL && (c)->status == TL_OK; (at) = (at)->next)
/* Whether a policy that has `count` of these things may have the one at `node` too. */
bool tl_compile_has_room(struct compile *c, const struct tl_yaml_node *node, uint32_t count,
                         uint32_t most, const char *things);
/* Fails if an earlier element of the list has the same `name`. */
void tl_compile_new_name(struct compile *c, const struct tl_yaml_node *list,
                         const struct tl_yaml_node *element);

/* These give `usual` without a node, and after a failure. */
int64_t tl_compile_int(struct compile *c, const struct tl_yaml_node *node, int64_t least,
                       int64_t most, int64_t usual);
bool tl_compile_bool(struct compile *c, const struct tl_yaml_node *node, bool usual);
int32_t tl_compile_date(struct compile *c, const struct tl_yaml_node *node, int32_t usual);
/* A word out of a table; the message lists the table. */
uint8_t tl_compile_word(struct compile *c, const struct tl_yaml_node *node,
                        const struct tl_names *names, uint8_t usual);
/* These read the key of a map's value, and give 0 after a failure. */
uint8_t tl_compile_key_word(struct compile *c, const struct tl_yaml_node *child,
                            const struct tl_names *names);
int64_t tl_compile_key_int(struct compile *c, const struct tl_yaml_node *child);
/* A text of 1 to `most` bytes.  It is empty without a node, and after a failure. */
struct tl_bytes tl_compile_bytes(struct compile *c, const struct tl_yaml_node *node, size_t most);
/* Copies a text into a C array of `cap` bytes, which stays as it is without a node. */
void tl_compile_text(struct compile *c, const struct tl_yaml_node *node, char *out, size_t cap);
/* Digits with at most two decimals, as hundredths; *at moves past them.  False: there is no such
 * number, or it is above TL_AMOUNT_MAX. */
TL_MUST_USE bool tl_compile_hundredths(const char **at, int64_t *out);
/* Reads a document's name, which stands under `key`, and its title, and gives its version. */
uint32_t tl_compile_head(struct compile *c, const char *key, char *name, size_t name_cap,
                         char *title, size_t title_cap);

/* ---- the parts of a policy ---- */

/* "balance > 0", "paid - cost < principal_charged + 1000", "today >= 2012-05-30". */
void tl_compile_clause(struct compile *c, const struct tl_yaml_node *node,
                       struct tl_clause *clause);
/* Terms come before the agencies that name them. */
void tl_compile_commissions(struct compile *c, const struct tl_yaml_node *node);
/* Gives their number. */
uint8_t tl_compile_agencies(struct compile *c, const struct tl_yaml_node *node,
                            struct tl_policy_agency out[TL_POLICY_AGENCIES_MAX]);
/* offer_placement: {agencies: [...], commission: NAME, ...} */
void tl_compile_tier(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *rule);
void tl_compile_rule(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *rule);
/* menu: {installments: [...], ...} */
void tl_compile_menu(struct compile *c, const struct tl_yaml_node *node);

/* ---- read_law.c ---- */

/* The id of a rule of law. */
void tl_compile_law_id(struct compile *c, const struct tl_yaml_node *node, struct tl_law_row *row);
/* A map's `reviewed`, if it has one.  The contract takes any text for a review, so "no" fails. */
void tl_compile_reviewer(struct compile *c, const struct tl_yaml_node *map, struct tl_law_row *row);
/* Whether the row says that the document is meant for that area. */
bool tl_compile_declares(const struct tl_law_row *row, const char *area);
/* Fails at `node` if the row's area is misspelled.  A US rule's figures can serve another country,
 * but CA more often means California, so some row must have `declared` it. */
void tl_compile_area_check(struct compile *c, const struct tl_yaml_node *node,
                           const struct tl_law_row *row, bool declared);
/* The numbers that a row's rule names: each must be there, and nothing but those and `others`. */
void tl_compile_figures(struct compile *c, const struct tl_yaml_node *map,
                        const char *const *others, struct tl_law_row *row);
/* Reads the document's `law` and `holidays`, with what they inherit from a shipped policy. */
void tl_compile_law(struct compile *c);

/* The texts of shipped policies, zero terminated. */
extern const unsigned char tl_shipped_us_commercial[];
extern const unsigned char tl_shipped_us_consumer[];
extern const unsigned char tl_shipped_uk_eu_unreviewed[];
extern const unsigned char tl_shipped_fines_strict[];

#endif
