/* Asks at the terminal. */
#include "ask.h"

#include "tl/yaml.h"

#include "base/tree.h"
#include "call/examples.h"

#define NAME_MAX_SHOWN 64
#define POLICIES_MAX   32

static int policies_list(const char *folder, char name[POLICIES_MAX][NAME_MAX_SHOWN])
{
    int count = 0;

    TL_EACH_FILE (file, folder, NULL, NULL) {
        const char *end = strstr(file.name, ".yaml");

        if (count < POLICIES_MAX && end != NULL && end[5] == '\0' &&
            end - file.name < NAME_MAX_SHOWN)
            TL_FORMAT_INTO(name[count++], NAME_MAX_SHOWN, "%.*s", (int)(end - file.name),
                           file.name);
    }
    TL_SORT(name, (size_t)count, tl_chars_order);
    return count;
}

static void policy_line(int number, const char *name)
{
    struct tl_why why = {0};
    struct tl_yaml doc;
    struct tl_bytes title = TL_BYTES_NONE;
    char path[TL_PATH_MAX];

    if (!tl_examples_policy(path, name) || tl_yaml_load(&doc, path, &why) != TL_OK)
        return;
    if (tl_yaml_get(doc.root, "title") != NULL)
        title = tl_yaml_get(doc.root, "title")->text;
    (void)fprintf(stderr, "  %d  %-24s %.*s\n", number, name, (int)title.len,
                  title.len > 0 ? (const char *)title.ptr : "");
    tl_yaml_free(&doc);
}

bool tl_ask_policy(char *answer, size_t cap)
{
    char name[POLICIES_MAX][NAME_MAX_SHOWN];
    char folder[TL_PATH_MAX];
    int count = tl_examples_path(folder, NULL, "policies") ? policies_list(folder, name) : 0;
    char *end;
    long number;

    (void)fputs(
        "Which collection policy applies to your debts?  You get a copy that you can edit.\n",
        stderr);
    for (int i = 0; i < count; i++)
        policy_line(i + 1, name[i]);
    while (tl_ask_line("Enter a number, or the path of your own policy:", answer, cap)) {
        number = strtol(answer, &end, 10);
        if (*answer != '\0' && *end == '\0' && number >= 1 && number <= count)
            TL_FORMAT_INTO(answer, cap, "%s", name[number - 1]);
        if (*answer != '\0' && (tl_examples_policy(folder, answer) || tl_file_exists(answer)))
            return true;
    }
    return false;
}
