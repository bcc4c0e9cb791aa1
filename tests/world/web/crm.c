/* Lists the accounts, and keeps each one's balance. */
#include "crm.h"

#include <stdlib.h>

static struct crm *crm;

void crm_use(struct crm *state)
{
    crm = state;
}

const char *crm_set_up(void)
{
    write_file(MEMBER "/crm.secret", "simulated\n");
    return "crm:\n"
           "  base_url: " CRM_URL "\n"
           "  secret_file: crm.secret\n"
           "  description:\n"
           "    login: bearer\n"
           "    crm:\n"
           "      accounts: {url: /accounts, id: id, customer: number}\n"
           "      update: {url: \"/accounts/{id}\", form: {balance: \"{balance}\"}}\n";
}

struct internet_answer crm_serve(const struct internet_request *request)
{
    const char *list = "";

    if (!request->get) {
        crm->account[index_after("/accounts/", request->path, CRM_ACCOUNTS)] = (struct crm_account){
            true, (int)strtol(replace(request_field(request, "balance"), ".", ""), NULL, 10)};
        return (struct internet_answer){.code = 200, .json = "{}"};
    }
    for (int n = 1; n < CRM_ACCOUNTS; n++)
        append(list, "%s{\"id\": %d, \"number\": \"C-%d\"}", n > 1 ? "," : "", n, n);
    return (struct internet_answer){.code = 200, .json = format("[%s]", list)};
}
