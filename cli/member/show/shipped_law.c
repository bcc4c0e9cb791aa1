/* Reads one of the shipped state rule tables. */
#include "shipped_law.h"

#include "base/mem.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/law_yaml.h"

#include <strings.h>

struct tl_law_table *tl_shipped_table(const char *area)
{
    const struct tl_law_file *file = tl_shipped_law;
    struct tl_law_table *table;
    enum tl_status status;
    TL_TEXT(name, "%s.yaml", area);

    while (file->name != NULL && strcasecmp(file->name, name) != 0)
        file++;
    if (file->name == NULL)
        return NULL;
    table = tl_mem_new(1, sizeof *table);
    status = tl_law_yaml_parse(table, file->name, tl_bytes_str(file->text), &(struct tl_why){0});
    TL_CHECK(status == TL_OK);
    return table;
}

struct tl_law_table *tl_shipped_prohibitions(const char *area)
{
    const bool city = strchr(area, '-') != strrchr(area, '-');
    struct tl_law_table *table = tl_shipped_table(area);
    uint32_t kept = 0;

    if (table == NULL)
        return NULL;
    for (uint32_t i = 0; i < table->rows; i++)
        if (city || table->row[i].law.rule != TL_LAW_US_11)
            table->row[kept++] = table->row[i];
    table->rows = kept;
    return table;
}
