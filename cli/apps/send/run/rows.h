/* rows.h -- reads a command's JSON in pieces, so that memory does not grow with its rows.
 *
 * Each element of an outermost array goes to the visitor and is then forgotten.  What remains is
 * the document with those arrays empty.  One thread. */
#ifndef TL_RUN_ROWS_H
#define TL_RUN_ROWS_H

#include "tl/json.h"

/* The most that one row, or the rest of the document, may have. */
#define TL_ROWS_BYTES_MAX (4u << 20)

struct tl_rows_visitor {
    /* `list` is the array's key, or "" if the array is the document.  May be NULL. */
    void (*visit)(void *host, const char *list, const struct tl_json *row);
    void *host;
};

struct tl_rows_text {
    char *ptr;
    size_t len;
    size_t cap;
};

/* Set `visitor`, and zero the rest. */
struct tl_rows {
    struct tl_rows_visitor visitor;
    struct tl_rows_text rest;
    struct tl_rows_text row;
    char key[64];
    size_t key_len;
    size_t depth; /* 0: outside arrays; 1: between rows */
    bool in_string;
    bool escaped;
    bool broken;
};

void tl_rows_feed(struct tl_rows *rows, struct tl_bytes piece);
/* tl_rows_end frees the reader and gives the rest, for the caller to free.  NULL: it was not one
 * JSON document within the limits. */
struct tl_json *tl_rows_end(struct tl_rows *rows);

#endif
