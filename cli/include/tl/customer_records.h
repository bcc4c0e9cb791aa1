/* tl/customer_records.h -- who a customer is, and whom to write to (ADR 102).
 *
 * The record is in the member's records.  A change is stored there first, and then copied to the
 * vault of each open debt; later and reopened debts get it too.  A job follows its parent in
 * whatever the two have in common.  The rules of tl/workspace.h apply.  Reading or changing details
 * needs the vault right. */
#ifndef TL_CUSTOMER_RECORDS_H
#define TL_CUSTOMER_RECORDS_H

#include "tl/actions.h"
#include "tl/personal.h"

/* A record's id, a customer number, or one of the customer's cases by account number or id.
 * TL_ERR_NOT_FOUND: there is none.  TL_ERR_USAGE: several sources or creditors have that number. */
struct tl_customer_ref {
    const char *text;
    const char *source; /* of a customer number; NULL: any */
};

/* One row of the record, then its contacts and its jobs.  Each operation below gives it, except
 * tl_customers_assign and tl_customer_remove. */
extern const struct tl_shape tl_customer_record_shape;
/* Without a purpose, the result lacks the details and contacts.  With one, the vault logs a read of
 * one of the customer's cases. */
TL_MUST_USE enum tl_status tl_customer_record_show(struct tl_workspace *ws,
                                                   const struct tl_customer_ref *customer,
                                                   const char *purpose, struct tl_sink *sink,
                                                   struct tl_why *why);

/* NULL leaves a text as it is, and "" removes it. */
struct tl_customer_change {
    struct tl_customer_ref customer;
    bool add; /* TL_ERR_CONFLICT if it exists; without a number, the name serves as one */
    /* Texts by name: name, street, street2, city, state, zip, country, language, and the main
     * contact's contact_name, email and phone.  Other members are ignored. */
    const struct tl_json *details;
    const char *group;
    const char *staff;  /* a login or a seat */
    const char *parent; /* as tl_customer_ref has it */
};
TL_MUST_USE enum tl_status tl_customer_change(struct tl_workspace *ws,
                                              const struct tl_customer_change *change,
                                              struct tl_sink *sink, struct tl_why *why);

/* A credit limit and a credit hold only inform: neither stops reminders or refuses an invoice.  A
 * parent's limit covers its jobs.  What is left out stays. */
struct tl_credit_terms {
    struct tl_customer_ref customer;
    struct tl_amount limit;
    const char
        *currency; /* default: that of the limit so far, or else of the customer's invoices */
    bool no_limit;
    bool sets_hold;
    bool hold;
};
TL_MUST_USE enum tl_status tl_customer_credit(struct tl_workspace *ws,
                                              const struct tl_credit_terms *terms,
                                              struct tl_sink *sink, struct tl_why *why);

/* Only debts of businesses go to more than the main contact. */
enum tl_contact_role {
    TL_WRITE_TO,
    TL_WRITE_COPY,
    TL_WRITE_ESCALATION /* from the last reminder or a demand on */
};
#define TL_CUSTOMER_CONTACTS_MAX 10u
struct tl_contact_change {
    struct tl_customer_ref customer;
    uint32_t contact; /* its number in the result, where the main contact is 1; 0 adds one */
    bool remove;
    const char *name; /* as above */
    const char *email;
    const char *phone;
    const char *role; /* to, copy or escalation; the first with "to" is the main contact */
};
TL_MUST_USE enum tl_status tl_customer_contact(struct tl_workspace *ws,
                                               const struct tl_contact_change *change,
                                               struct tl_sink *sink, struct tl_why *why);

/* Sets the group, the person in charge or both, for all of these or for none. */
struct tl_customers_assignment {
    const char *const *customers; /* each as tl_customer_ref has it */
    size_t count;
    const char *group; /* as above */
    const char *staff;
};
extern const struct tl_shape tl_customers_changed_shape;
TL_MUST_USE enum tl_status tl_customers_assign(struct tl_workspace *ws,
                                               const struct tl_customers_assignment *request,
                                               struct tl_sink *sink, struct tl_why *why);

/* Erases the record of a customer without cases and jobs.  TL_ERR_REFUSED: it has some. */
TL_MUST_USE enum tl_status tl_customer_remove(struct tl_workspace *ws,
                                              const struct tl_customer_ref *customer,
                                              struct tl_sink *sink, struct tl_why *why);

/* tl_personal_put, where added details of the case's customer also change the record. */
TL_MUST_USE enum tl_status tl_customer_person_put(struct tl_workspace *ws,
                                                  const struct tl_personal_put_request *request,
                                                  struct tl_sink *sink, struct tl_why *why);

/* Makes the records of up to `limit` customers from their debts' vaults, and brings reopened debts
 * up to date.  It can be interrupted anywhere.  *more: call it again. */
TL_MUST_USE enum tl_status tl_customers_catch_up(struct tl_workspace *ws, size_t limit, bool *more,
                                                 struct tl_why *why);

#endif
