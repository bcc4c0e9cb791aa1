/* shipped_law.h -- the state rule tables that come with the program (ADR 159).
 *
 * What such a table forbids binds the office wherever the members have adopted no table for its
 * place.  What it permits counts only once it is adopted. */
#ifndef TL_SHOW_SHIPPED_LAW_H
#define TL_SHOW_SHIPPED_LAW_H

#include "tl/law_table.h"

struct tl_law_file {
    const char *name; /* such as us-ny.yaml; NULL ends the list */
    const char *text;
};
extern const struct tl_law_file tl_shipped_law[];

/* The caller's table (tl_mem_free) for exactly that area, such as US-NY, or NULL if none ships. */
struct tl_law_table *tl_shipped_table(const char *area);
/* The same without the state's row on licenses: without one, the ledger denies every collector
 * already. */
struct tl_law_table *tl_shipped_prohibitions(const char *area);

#endif
