/* crm.h -- a CRM with one account for each customer number C-N, behind tl_http_send.
 *
 * Its state is plain data, as that of text_provider.h. */
#ifndef TL_WORLD_CRM_H
#define TL_WORLD_CRM_H

#include "internet.h"

#define CRM_URL      "https://crm.example.com"
#define CRM_ACCOUNTS 64

struct crm {
    struct crm_account {
        bool written;
        int balance_minor;
    } account[CRM_ACCOUNTS];
};

/* Borrows the state.  Call it before the routine runs. */
void crm_use(struct crm *state);
/* The section of the settings. */
const char *crm_set_up(void);
/* For internet.c. */
struct internet_answer crm_serve(const struct internet_request *request);

#endif
