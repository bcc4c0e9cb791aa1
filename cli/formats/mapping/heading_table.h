/* heading_table.h -- the shape of the one table of headings.  Private to this folder.
 *
 * Every list in it is parted by "|", and is in lowercase and without accents. */
#ifndef TL_MAPPING_HEADING_TABLE_H
#define TL_MAPPING_HEADING_TABLE_H

#include "column_role.h"
#include "headings.h"

/* A role of a list of open items, whose headings column_role.c scores.  A star stands for the rest
 * of a word, before or behind.  "~" is before what other columns are called too. */
struct tl_list_heading {
    const char *key;
    const char *names[4]; /* in English, German, French and Spanish; the last ones may be NULL */
};
extern const struct tl_list_heading tl_list_headings[TL_LIST_ALL_ROLES];

/* A role of any other table.  A heading has it by one of these, from the best rank to the worst. */
struct tl_heading_rule {
    const char *key;        /* what messages and options call the role */
    const char *names;      /* it is one of these; an earlier one ranks higher */
    const char *hints;      /* it is no role's name, and has one of these words */
    uint32_t hint_order;    /* of several roles that are hinted at, the lowest counts */
    const char *last_names; /* it is one of these */
    /* Or by its words, where each condition that is given holds: */
    const char *some;  /* it has one of these */
    const char *also;  /* and one of these */
    const char *only;  /* and no others than these */
    const char *never; /* and none of these */
    const char *known; /* with others than these, the heading has the role but is in doubt */
};

struct tl_heading_rules {
    const struct tl_heading_rule *rule; /* by role */
    uint32_t count;
    bool joined;   /* names are compared without their blanks */
    bool unranked; /* all names of a role are equally good */
    bool shared;   /* a column has every role that fits, and not only the first */
};
extern const struct tl_heading_rules tl_heading_rules[TL_HEADING_KINDS];

#endif
