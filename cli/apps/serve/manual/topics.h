/* topics.h -- where the Help link of each of the staff's pages leads.  Thread safe. */
#ifndef TL_SERVE_TOPICS_H
#define TL_SERVE_TOPICS_H

struct tl_help_topic {
    const char
        *paths; /* a pattern for fnmatch, whose * also stands for slashes; NULL ends a list */
    const char *link;
};
extern const struct tl_help_topic tl_help_topics[];

/* The static link of the first topic that fits a request's path and query.  NULL: none fits. */
const char *tl_help_link(const char *target);

#endif
