/* tl/person_export.h -- all that a member has stored about one person, for that person.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_PERSON_EXPORT_H
#define TL_PERSON_EXPORT_H

#include "tl/result.h"
#include "tl/workspace.h"

struct tl_person_export_request {
    struct tl_case_name name; /* any of the person's debts */
    uint32_t debtor;          /* the person's number on that debt; 0: the first */
    const char *purpose;      /* for the vault's log */
};
/* A row for each value, of every debt of that customer or person.  It leaves out the other debtors'
 * data, and Social Security and account numbers. */
extern const struct tl_shape tl_person_export_shape;
TL_MUST_USE enum tl_status tl_person_export(struct tl_workspace *ws,
                                            const struct tl_person_export_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

#endif
