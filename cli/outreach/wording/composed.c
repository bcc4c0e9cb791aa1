/* Frees the words of a message or an answer. */
#include "compose.h"

#include "base/mem.h"

void tl_composed_free(struct tl_composed *composed)
{
    tl_mem_free(composed->subject);
    tl_mem_free(composed->text);
    tl_mem_free(composed->html);
    tl_mem_free(composed->own_text);
    tl_mem_free(composed->stop_url);
    tl_json_free(composed->page);
    *composed = (struct tl_composed){0};
}
