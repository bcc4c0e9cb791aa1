/* A list of open items may be any bytes.  One that is read accounts for every row, has distinct
 * keys, and does so again by its own layout.  A question can be answered by its first choice. */
#include "fuzz.h"

#include "lists/open_list.h"

#include "tl/check.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *recall(void *context, const char *fingerprint)
{
    (void)fingerprint;
    return context;
}

static void check(const struct tl_open_list *list)
{
    size_t rows = list->item_count;

    for (size_t i = 0; i < list->skipped_count; i++)
        rows += list->skipped[i].rows;
    TL_CHECK(rows == list->rows);
    for (size_t i = 0; i < list->item_count; i++) {
        const struct tl_open_item *item = &list->items[i];

        TL_CHECK(item->open_minor != 0 &&
                 (item->open_minor > 0) == (item->kind == TL_OPEN_INVOICE));
        TL_CHECK(item->customer < list->customer_count && item->key[0] != '\0');
        for (size_t k = 0; k < i; k++)
            TL_CHECK(strcmp(item->key, list->items[k].key) != 0);
    }
}

static void read_again(const struct tl_open_list *list, struct tl_open_list_request request)
{
    struct tl_open_list again;

    request.recall = recall;
    request.context = (void *)(uintptr_t)list->layout;
    if (tl_open_list_read(&again, &request, NULL) == TL_OK)
        check(&again);
    tl_open_list_free(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char path[64];
    char answers[1024] = "";
    const struct tl_open_list_request request = {.path = path, .currency = 840, .answers = answers};
    bool asked = true;
    int fd;

    if (size == 0 || size > 8192 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    fd = fuzz_file(tl_bytes(data, size), path);
    for (int tries = 0; tries < 4 && asked; tries++) {
        struct tl_open_list list;
        struct tl_why why = {0};
        size_t len = strlen(answers);

        if (tl_open_list_read(&list, &request, &why) == TL_OK) {
            check(&list);
            read_again(&list, request);
        } else {
            TL_CHECK(why.text[0] != '\0');
        }
        asked = list.question.key[0] != '\0';
        TL_CHECK(!asked || list.question.count > 0);
        if (asked)
            (void)snprintf(answers + len, sizeof answers - len, "%s = %s\n", list.question.key,
                           list.question.choice[0].value);
        tl_open_list_free(&list);
    }
    (void)close(fd);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const heads[] = {"Customer,Num,Type,Due Date,Amount,Open Balance\n",
                                        "As of 3/31/2026\n,Num,Type,Due Date,1-30,Older\n",
                                        "Account,Num,Status,Date,Debit,Credit\n",
                                        "Name,Num,Item,Due Date,Amount,Paid\n"};
    static const char *const rows[] = {"Oak\n",
                                       "Elm,,,,4.00,4.00\n",
                                       "Total Oak,,,,5.00,5.00\n",
                                       "TOTAL,,,,9.00,\n",
                                       ",1,Invoice,1/14/2026,5.00,5.00\n",
                                       "Oak,1,Invoice,2/14/2026,5.00,\n",
                                       "Elm,2,Paid,3/4/2026,€4,1\n",
                                       "Oak,1,Payment,1/20/2026,-1.00,(1.00)\n",
                                       ",,Credit,1/20/2026,,2.00\n",
                                       "1 - 30 days\n"};
    int len =
        snprintf((char *)out, cap, "%s", heads[gen_below(gen, sizeof heads / sizeof heads[0])]);

    for (uint64_t i = gen_below(gen, 10); i > 0; i--)
        len += snprintf((char *)out + len, cap - (size_t)len, "%s",
                        rows[gen_below(gen, sizeof rows / sizeof rows[0])]);
    return (size_t)len;
}
