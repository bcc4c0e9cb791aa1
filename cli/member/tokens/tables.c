/* Writes the times of tokens and of their reads. */
#include "tables.h"

#include <time.h>

void tl_token_set_time(struct tl_json *row, const char *key, int64_t time_s)
{
    const time_t seconds = (time_t)time_s;
    char text[32];
    struct tm parts;

    if (time_s != 0 && gmtime_r(&seconds, &parts) != NULL &&
        strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts) > 0)
        tl_json_set_str(row, key, text);
}
