/* page.h -- the JSON tree that describes a letter or a statement.
 *
 * wording/compose.h fills it and pdf.h prints it.  Every word comes from the tree; the renderer
 * adds only page numbers, as "2 / 3".  A key that is not listed here, a value of another type or a
 * control character other than a line break is an error (TL_ERR_ENCODING).  Every key is optional
 * unless it says "required".
 *
 * TEXT   a string, or an array of spans that are joined without spaces.  A span is a string or
 *        {"bold": string}.  "\n" breaks the line.  Nothing else has a meaning: there is no markup.
 * LINES  an array of strings, one a line.  Empty strings are left out.
 *
 * The page is an object:
 *
 *   language    "en" or "es"
 *   title       a string for the PDF viewer's title bar; only tl_pdf_make uses it
 *   window      false for a statement that is attached to an email: no fold marks, and the text
 *               follows the addresses at once.  Default: true if there is a `recipient`
 *   sender      LINES: name and postal address, at most 5 lines.  The upper window of the envelope
 *               shows them, so they must not reveal a debt (12 CFR 1006.22(f)(2))
 *   recipient   LINES: name and postal address, at most 6 lines, for the lower window
 *   contact     LINES at the top right, outside the windows: phone, hours, website
 *   references  an array of {"label": string, "value": string} under `contact`: the date, the
 *               account number.  The renderer adds no colon
 *   link, code  strings that lead to the portal, for a print vendor.  The renderer prints neither
 *   blocks      required: an array of blocks, from top to bottom
 *
 * A block is an object with "type" and the keys of that type:
 *
 *   heading    text: TEXT
 *   paragraph  text: TEXT
 *   small      text: TEXT                 small print
 *   note       text: TEXT                 in a box
 *              Both a paragraph and a note can have `points`, the least size of their type
 *   list       items: array of TEXT       with bullets
 *   qr         text: TEXT                 beside the QR code of
 *              url: string; required
 *   table      header: array of TEXT      repeated on each page that the table continues on
 *              rows: array of arrays of TEXT; required
 *              total: array of TEXT       a last row, bold and under a rule
 *              align: array of "left" or "right", one a column.  Default: the last column right
 *              All rows have the same number of cells, at most 8.  Amounts are finished strings
 *   columns    left, right: arrays of blocks, side by side as in Model Form B-1.  They hold no
 *              columns, break or tear_off.  If they do not fit one page, right follows left
 *   break      starts a new sheet with the same sender, recipient, contact and references.  Its
 *              keys `language`, `contact` and `references` replace those of the page.  A Spanish
 *              validation notice is followed by a break and the English one
 *   tear_off   the form at the foot of the page, under a dashed line (12 CFR 1006.34(c)(4)):
 *              heading: TEXT              "How do you want to respond?"
 *              hint: TEXT                 "Check all that apply:"
 *              choices: array of {"text": TEXT, "indent": true, "blank": true, "after": TEXT}.
 *                                         Each has a check box.  `indent` puts it under the choice
 *                                         before, `blank` adds a line to write an amount on, and
 *                                         `after` is a remark below it, without a box
 *              reply_label: TEXT          "Mail this form to:"
 *              reply: LINES               the collector's name and address
 *              from: LINES                the consumer's name and address
 *              It ends its page: blocks after it go on the next, which is the back in duplex,
 *              and stay clear of the part that is torn off
 *
 * A part with a tear_off is set in slightly smaller type if that makes it fit one page.
 *
 *   {"language": "en", "sender": ["Acme", "PO Box 1", "Dayton, OH 45401"],
 *    "recipient": ["Pat Doe", "2 Elm St", "Akron, OH 44301"],
 *    "references": [{"label": "Date", "value": "March 2, 2026"}],
 *    "blocks": [{"type": "paragraph", "text": ["Please pay ", {"bold": "$12.00"}, "."]}]} */
#ifndef TL_SEND_PAGE_H
#define TL_SEND_PAGE_H

#include "tl/json.h"
#include "tl/why.h"

#define TL_PAGE_TEXT_BYTES      50000u /* of one string */
#define TL_PAGE_SENDER_LINES    5u
#define TL_PAGE_RECIPIENT_LINES 6u
#define TL_PAGE_TABLE_COLUMNS   8u

enum tl_block_type {
    TL_BLOCK_HEADING,
    TL_BLOCK_PARAGRAPH,
    TL_BLOCK_SMALL,
    TL_BLOCK_NOTE,
    TL_BLOCK_LIST,
    TL_BLOCK_QR,
    TL_BLOCK_TABLE,
    TL_BLOCK_COLUMNS,
    TL_BLOCK_BREAK,
    TL_BLOCK_TEAR_OFF,
    TL_BLOCK_UNKNOWN
};
enum tl_block_type tl_block_type(const struct tl_json *block);
/* The number of cells in each row of a table. */
size_t tl_table_columns(const struct tl_json *table);

/* The spans of a TEXT.  NULL has none. */
struct tl_span {
    const char *chars;
    bool bold;
};
size_t tl_span_count(const struct tl_json *text);
struct tl_span tl_span_at(const struct tl_json *text, size_t index);

/* tl_page_part gives a key of the part that `start` begins: a break, or NULL for the first part. */
const struct tl_json *tl_page_part(const struct tl_json *page, const struct tl_json *start,
                                   const char *key);

/* tl_page_check says whether a tree is as described above: TL_ERR_ENCODING if not.  The message
 * names the key and never quotes a text. */
TL_MUST_USE enum tl_status tl_page_check(const struct tl_json *page, struct tl_why *why);
/* tl_page_text gives all the words of a checked page as plain text.  Free it with tl_mem_free. */
char *tl_page_text(const struct tl_json *page);

#endif
