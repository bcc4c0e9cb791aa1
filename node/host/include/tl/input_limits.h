/* tl/input_limits.h -- the limits on files that users bring.
 *
 * docs/reference/limits.md states every value; tests/cli/test_limits.c checks the page against this
 * header. A reader that passes a limit returns TL_ERR_LIMIT (exit status 2) with a message that
 * names the limit, its value and what to do.  A value may be raised.  Lowering one refuses files
 * that a release has read.
 *
 * The sizes of the ledger's own records (policies, receipts) are part of its format and are
 * defined with those records. */
#ifndef TL_INPUT_LIMITS_H
#define TL_INPUT_LIMITS_H

#include <stdint.h>

/* ---- files that are read as a stream: CSV, Metro 2 ---- */

#define TL_STREAM_BYTES_MAX (UINT64_C(8) << 30) /* after unpacking */
/* Lists shrink to between a fifth and a hundredth, and one row repeated to a three-hundredth.
 * Small files are cheap at any ratio. */
#define TL_EXPANSION_MAX  200u
#define TL_EXPANSION_FROM (UINT64_C(256) << 20)

/* ---- tables: CSV and sheets ---- */

#define TL_TABLE_LINES_MAX   20000000u
#define TL_RESULTS_LINES_MAX 2000000u
#define TL_CSV_ROW_MAX       65536u /* bytes; also bounds a cell */
#define TL_CSV_FIELDS_MAX    512u
/* A list of open items is read into memory. */
#define TL_OPEN_LIST_ROWS_MAX  1000000u
#define TL_OPEN_LIST_BYTES_MAX (UINT64_C(2) << 30)

/* ---- banks' files, which are read into memory ---- */

#define TL_BANK_BYTES_MAX    (1u << 30)
#define TL_BANK_LINES_MAX    1000000u  /* entries and their details; also statements */
#define TL_BANK_ELEMENTS_MAX 16000000u /* of XML, in one entry */

/* ---- workbooks ---- */

#define TL_BOOK_BYTES_MAX   (256u << 20)
#define TL_BOOK_SHEETS_MAX  1024u
#define TL_BOOK_STYLES_MAX  65536u       /* more than Excel allows */
#define TL_BOOK_TEXTS_MAX   (256u << 20) /* bytes of shared strings */
#define TL_BOOK_STRINGS_MAX 32000000u
#define TL_ZIP_PARTS_MAX    65536u
#define TL_ZIP_PART_MAX     (UINT64_C(1) << 30)
#define TL_ZIP_TOTAL_MAX    (UINT64_C(4) << 30) /* of all parts that are read */
/* Sheets shrink to a twentieth, with blank rows to a hundredth. */
#define TL_ZIP_RATIO_MAX  300u
#define TL_ZIP_RATIO_FROM (UINT64_C(16) << 20)
#define TL_XML_TAG_MAX    (4u << 20) /* bytes */
#define TL_XML_DEPTH_MAX  256u

/* ---- files that are read whole ---- */

#define TL_YAML_BYTES_MAX (1u << 20)
#define TL_YAML_NODES_MAX 65536u
#define TL_YAML_KEYS_MAX  4096u /* of one map */
#define TL_YAML_DEPTH_MAX 16u

#define TL_JSON_BYTES_MAX (1u << 20)
#define TL_JSON_DEPTH_MAX 2048u /* jansson's own */

#define TL_INTERCHANGE_BYTES_MAX (512u << 20)
#define TL_DOSSIER_BYTES_MAX     (64u << 20)

#endif
