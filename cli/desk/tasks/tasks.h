/* tasks.h -- gathers the rows of tl_today_tasks (tl/today.h).
 *
 * Each source adds its rows, and stops once `status` is a failure. */
#ifndef TL_TASKS_H
#define TL_TASKS_H

#include "today/survey.h"
#include "workspace/inside.h"

#include "tl/roles.h"

struct tl_tasks {
    struct tl_workspace *ws;
    struct tl_records *records;
    const struct tl_json *survey; /* or NULL */
    struct tl_json *rows;
    bool collects;      /* it is not only a credit bureau */
    bool messages_held; /* by the gate, whose rows say so */
    enum tl_status status;
    struct tl_why *why;
};

/* The fields of a row, but for its text.  The texts are copied. */
struct tl_task {
    const char *what;
    const char *page;
    const char *button;
    unsigned can;
    const char *detail;
    const char *case_id;
    int64_t mark;
    bool urgent;
    bool failed;
    bool summed;
    bool news;
    const char *number; /* of that case; optional */
};
void tl_task_add(struct tl_tasks *t, const struct tl_task *task, const char *format, ...)
    TL_PRINTF(3, 4);
/* The text is the count and one of the two phrases.  No row is added for none. */
void tl_task_count(struct tl_tasks *t, struct tl_task task, int64_t count, const char *one,
                   const char *many);

/* machine_tasks.c: the routine, the gate and the sender.  They need no node. */
void tl_tasks_of_machine(struct tl_tasks *t);
/* message_tasks.c: letters to print, and messages that did not go out. */
void tl_tasks_of_messages(struct tl_tasks *t);
/* sale_tasks.c: offers of debts, and what is left to do after a sale. */
void tl_tasks_of_sales(struct tl_tasks *t);
/* client_tasks.c: requests and answers, recalls, direct payments, wrong numbers and licenses. */
void tl_tasks_of_clients(struct tl_tasks *t);
/* plan_tasks.c: broken plans, and the plans and pauses that an earlier release left half done. */
void tl_tasks_of_plans(struct tl_tasks *t);
/* ledger_tasks.c: money, decisions and customers. */
void tl_tasks_of_ledger(struct tl_tasks *t, const struct tl_json *roll);
/* bureau_tasks.c: what a bureau and a furnisher owe each other. */
void tl_tasks_of_bureaus(struct tl_tasks *t);

#endif
