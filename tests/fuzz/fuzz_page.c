/* Any JSON is checked as a page.  One that passes has a text, and is laid out or refused. */
#include "fuzz.h"

#include "base/mem.h"
#include "paper/page.h"
#include "paper/private.h"
#include "tl/check.h"

#include <string.h>

static void lay_out(const struct tl_json *page)
{
    static struct tl_layout layout;

    if (layout.fonts == NULL)
        tl_layout_init(&layout, &(struct tl_pdf_style){TL_PAPER_LETTER, true, NULL});
    if (tl_layout_page(&layout, page, NULL) != TL_OK)
        return;
    TL_CHECK(layout.pages % 2 == 0);
    for (size_t i = 0; i < layout.count; i++) {
        const struct tl_mark *mark = &layout.marks[i];

        TL_CHECK(mark->page < layout.pages && (i == 0 || mark[-1].page <= mark->page));
        TL_CHECK(mark->x > 0 && mark->x < layout.sheet->width);
        TL_CHECK(mark->y > 0 && mark->y < layout.sheet->height);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char why[100];
    struct tl_json *page = tl_json_parse(tl_bytes(data, size), why, sizeof why);

    if (tl_page_check(page, NULL) == TL_OK) {
        tl_mem_free(tl_page_text(page));
        lay_out(page);
    }
    tl_json_free(page);
    return 0;
}

static void put(struct tl_buf *buf, const char *text)
{
    tl_buf_put(buf, text, strlen(text));
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const blocks[] = {
        ",{\"type\":\"heading\",\"text\":\"Past due\"}",
        ",{\"type\":\"paragraph\",\"text\":[\"Pay\\n\\n\\n\",{\"bold\":\"$5\"}]}",
        ",{\"type\":\"note\",\"text\":\"1\\n2\\n3\\n4\"}",
        ",{\"type\":\"list\",\"items\":[\"one\",\"\",[\"two\"]]}",
        ",{\"type\":\"table\",\"header\":[\"A\",\"B\"],\"rows\":[[\"1\",\"2\"]],\"total\":[\"\","
        "\"2\"]}",
        ",{\"type\":\"columns\",\"left\":[{\"type\":\"small\",\"text\":\"x\\ny\"}],\"right\":[]}",
        ",{\"type\":\"break\",\"language\":\"es\"}",
        ",{\"type\":\"tear_off\",\"choices\":[{\"text\":\"x\",\"blank\":true}],\"from\":[\"Pat\"]"
        "}"};
    struct tl_buf buf = tl_buf(out, cap);

    put(&buf, "{\"recipient\":[\"Pat\"],\"references\":[{\"label\":\"Date\"}],"
              "\"blocks\":[{\"type\":\"small\"}");
    for (uint64_t left = gen_below(gen, 30); left > 0; left--)
        put(&buf, blocks[gen_below(gen, sizeof blocks / sizeof blocks[0])]);
    put(&buf, "]}");
    return buf.len;
}
