/* Any text is shown as boxes, and is also typed into each of them. */
#include "fuzz.h"

#include "base/mem.h"
#include "editor/editor.h"
#include "wording/files.h"
#include "wording/required.h"

#include <string.h>

#define BYTES_MAX 4096u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text =
        tl_mem_copy(size > 0 ? (const char *)data : "", size < BYTES_MAX ? size : BYTES_MAX);
    const struct tl_edit_session editing = {text, text, false};
    struct tl_json *rows = tl_editor_rows(&editing);

    for (unsigned round = 0; round < 2; round++) {
        char *out = NULL;
        size_t wrong;

        if (tl_editor_apply(&editing, rows, &out, &wrong, NULL) == TL_OK)
            tl_mem_free(out);
        for (size_t i = 0; i < tl_json_count(rows); i++) {
            struct tl_json *row = tl_json_keep(tl_json_at(rows, i));

            tl_json_set_str(row, "text", text);
            tl_json_free(row);
        }
    }
    tl_mem_free(tl_editor_fault(TL_FAULT_OMITS, text));
    tl_mem_free(tl_editor_fault(TL_FAULT_REVEALS, text));
    tl_json_free(rows);
    tl_mem_free(text);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    struct tl_buf buf = tl_buf(out, cap);
    const char *text;
    size_t count = 0;

    while (tl_shipped_templates[count].name != NULL)
        count++;
    text = tl_shipped_templates[gen_below(gen, count)].text;
    tl_buf_put(&buf, text, strlen(text));
    return buf.len;
}
