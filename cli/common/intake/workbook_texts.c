/* sharedStrings.xml: texts that cells name by their number. */
#include "base/mem.h"
#include "private.h"
#include "xml_part.h"

struct texts {
    struct tl_book *book;
    struct tl_xml_sink *xml;
    struct tl_why *why;
    bool in_text;
    bool phonetic; /* how a word is read aloud */
};

static void on_open(void *context, const char *name, const char *const *attributes)
{
    struct texts *t = context;

    (void)attributes;
    if (strcmp(name, "rPh") == 0)
        t->phonetic = true;
    t->in_text = strcmp(name, "t") == 0 && !t->phonetic;
}

static void on_close(void *context, const char *name)
{
    struct texts *t = context;
    struct tl_book *book = t->book;

    t->in_text = false;
    if (strcmp(name, "rPh") == 0)
        t->phonetic = false;
    if (strcmp(name, "si") != 0)
        return;
    if (book->texts == TL_BOOK_STRINGS_MAX) {
        t->xml->status = tl_why_set(
            t->why, TL_ERR_LIMIT,
            "the workbook has more than %u shared strings, the limit; save the sheet as CSV",
            TL_BOOK_STRINGS_MAX);
        return;
    }
    TL_APPEND(book->text_end, book->texts, book->texts_cap, book->text_len);
}

static void on_text(void *context, struct tl_bytes text)
{
    struct texts *t = context;
    struct tl_book *book = t->book;

    if (!t->in_text || text.len == 0)
        return;
    if (text.len > TL_BOOK_TEXTS_MAX - book->text_len) {
        t->xml->status = tl_why_set(
            t->why, TL_ERR_LIMIT,
            "the workbook has more than %u MiB of shared strings, the limit; save the sheet as "
            "CSV",
            TL_BOOK_TEXTS_MAX >> 20);
        return;
    }
    book->text = tl_mem_grow(book->text, &book->text_cap, book->text_len + text.len, 1);
    (void)memcpy(book->text + book->text_len, text.ptr, text.len);
    book->text_len += text.len;
}

enum tl_status tl_book_texts(struct tl_book *book, struct tl_why *why)
{
    struct texts texts = {.book = book, .why = why};
    struct tl_xml_sink sink = {
        .open = on_open, .close = on_close, .text = on_text, .context = &texts};

    texts.xml = &sink;
    return book->strings_part == NULL || !tl_zip_has(book->zip, book->strings_part)
               ? TL_OK
               : tl_xml_read(book->zip, book->strings_part, &sink, why);
}
