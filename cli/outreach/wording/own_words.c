#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

static size_t count_leading(const struct tl_json *blocks)
{
    size_t count = 0;

    while (count < tl_json_count(blocks) && tl_block_is(tl_json_at(blocks, count), "paragraph"))
        count++;
    return count;
}

static bool is_fixed(const struct tl_json *block, const struct tl_json *view)
{
    static const char *const names[] = {
        "collector_statement", "opt_out", "time_barred_disclosure", "pay_by", "link", "code"};
    struct tl_draft words = {0};
    bool fixed = false;

    tl_spans_plain(&words, tl_json_get(block, "text"));
    for (size_t i = 0; i < TL_COUNT(names) && !fixed; i++)
        fixed = tl_fact_text(view, names[i]) != NULL &&
                strstr(words.text, tl_fact_text(view, names[i])) != NULL;
    tl_mem_free(words.text);
    return fixed;
}

char *tl_own_words_of(const struct tl_markup *markup, const struct tl_json *view)
{
    const size_t leading = count_leading(markup->blocks);
    struct tl_draft words = {0};

    for (size_t i = 0; i < leading; i++) {
        const struct tl_json *block = tl_json_at(markup->blocks, i);

        if (is_fixed(block, view))
            continue;
        tl_draft_add(&words, words.len > 0 ? "\n\n" : "");
        tl_spans_plain(&words, tl_json_get(block, "text"));
    }
    return tl_draft_take(&words);
}

static void end_paragraph(struct tl_json *blocks, struct tl_draft *marked)
{
    if (marked->len == 0)
        return;
    tl_json_add(blocks,
                TL_OBJECT(TL_STR("type", "paragraph"),
                          TL_TREE("text", tl_spans_read(tl_bytes(marked->text, marked->len)))));
    tl_mem_free(tl_draft_take(marked));
}

static void add_paragraphs(struct tl_json *blocks, const char *words)
{
    struct tl_draft marked = {0};

    while (*words != '\0') {
        const size_t len = strcspn(words, "\n");
        const struct tl_bytes line = tl_trimmed(tl_bytes(words, len), TL_WHITESPACE, TL_WHITESPACE);

        if (line.len == 0)
            end_paragraph(blocks, &marked);
        else if (marked.len > 0)
            tl_spans_write(&marked, tl_bytes_str("\n"), true);
        if (line.len > 0)
            tl_spans_write(&marked, line, true);
        words += len + (words[len] == '\n');
    }
    end_paragraph(blocks, &marked);
}

void tl_own_words_put(struct tl_markup *markup, const struct tl_json *view, const char *words,
                      bool replace)
{
    const size_t leading = replace ? count_leading(markup->blocks) : 0;
    struct tl_json *blocks = tl_json_array();

    add_paragraphs(blocks, words);
    for (size_t i = 0; i < tl_json_count(markup->blocks); i++)
        if (i >= leading || is_fixed(tl_json_at(markup->blocks, i), view))
            tl_json_add(blocks, tl_json_keep(tl_json_at(markup->blocks, i)));
    tl_json_free(markup->blocks);
    markup->blocks = blocks;
}
