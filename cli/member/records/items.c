/* Stores items in encrypted pieces. */
#include "items.h"

#include "messages.h"

#include "base/mem.h"
#include "base/today.h"

#include <unistd.h>

#define PIECE_BYTES (256u << 10)

struct cursor {
    struct tl_records *records;
    struct tl_alias name;
    int64_t piece;
    int64_t ends_s;
    bool found;
    bool whole;
};

static struct cursor cursor_of(struct tl_records *records, struct tl_item_name name)
{
    return (struct cursor){.records = records, .name = tl_alias_of(records, name.kind, name.which)};
}

#define LABEL_TEXT 80u
/* It ties a piece to its place, and to its version of the item. */
static struct tl_bytes label_of(char out[LABEL_TEXT], const struct cursor *c)
{
    TL_FORMAT_INTO(out, LABEL_TEXT, "%s %lld %lld", c->name.text, (long long)c->piece,
                   (long long)c->ends_s);
    return tl_bytes_str(out);
}

/* ---- writing ---- */

void tl_item_drop(struct tl_records *records, struct tl_item_name name)
{
    const struct cursor c = cursor_of(records, name);

    tl_db_put(records->db, "DELETE FROM item WHERE name = ?", TL_VALUES(c.name.text));
}

void tl_items_expire(struct tl_records *records)
{
    tl_db_put(records->db, "DELETE FROM item WHERE ends_s <= ?", TL_VALUES(tl_now_s()));
}

static struct cursor begin(struct tl_records *records, struct tl_item_name name, int64_t life_s)
{
    struct cursor c = cursor_of(records, name);

    c.ends_s = tl_now_s() + life_s;
    tl_items_expire(records);
    tl_item_drop(records, name);
    return c;
}

static void piece_put(struct cursor *c, struct tl_bytes plain)
{
    char label[LABEL_TEXT];
    TL_SEALED_BYTES(sealed, &c->records->key, label_of(label, c), plain);

    (void)tl_db_run(c->records->db, "INSERT INTO item VALUES (?, ?, ?, ?)",
                    TL_VALUES(c->name.text, c->piece, c->ends_s, sealed));
    c->piece++;
    c->whole = plain.len < PIECE_BYTES;
}

void tl_item_put_bytes(struct tl_records *records, struct tl_item_name name, struct tl_bytes bytes,
                       int64_t life_s)
{
    struct cursor c = begin(records, name, life_s);

    for (size_t at = 0; !c.whole; at += PIECE_BYTES)
        piece_put(&c, tl_bytes(bytes.ptr + at,
                               bytes.len - at < PIECE_BYTES ? bytes.len - at : PIECE_BYTES));
}

void tl_item_put(struct tl_records *records, struct tl_item_name name, const struct tl_json *tree,
                 int64_t life_s)
{
    char *text = tl_json_dump(tree);

    tl_item_put_bytes(records, name, tl_bytes_str(text), life_s);
    tl_mem_free_secret(text);
}

void tl_item_put_file(struct tl_records *records, struct tl_item_name name, int fd, int64_t life_s)
{
    struct cursor c = begin(records, name, life_s);
    uint8_t *piece = tl_mem_new(PIECE_BYTES, 1);

    while (!c.whole && tl_db_status(records->db, NULL) == TL_OK) {
        const ssize_t got = pread(fd, piece, PIECE_BYTES, (off_t)c.piece * PIECE_BYTES);

        if (got < 0)
            tl_db_fail(records->db, TL_ERR_IO, "cannot read a file for the other servers");
        else
            piece_put(&c, tl_bytes(piece, (size_t)got));
    }
    tl_mem_free(piece);
}

/* ---- reading ---- */

bool tl_item_get_file(struct tl_records *records, struct tl_item_name name, FILE *to)
{
    struct cursor c = cursor_of(records, name);
    const int64_t now_s = tl_now_s();

    do {
        c.found = false;
        TL_FIRST_ROW (row, records->db,
                      "SELECT ends_s, sealed FROM item WHERE name = ? AND piece = ? AND ends_s > ?",
                      TL_VALUES(c.name.text, c.piece, now_s)) {
            struct tl_buf plain;
            char label[LABEL_TEXT];

            c.ends_s = c.piece == 0 ? tl_row_int(row, "ends_s") : c.ends_s;
            plain =
                tl_bytes_unseal(&records->key, label_of(label, &c), tl_row_bytes(row, "sealed"));
            if (plain.ptr == NULL)
                tl_db_fail(c.records->db, TL_ERR_STORE,
                           "another server's data has changed; try again");
            else if (fwrite(plain.ptr, 1, plain.len, to) != plain.len)
                tl_db_fail(c.records->db, TL_ERR_IO, "cannot write another server's data");
            c.found = true;
            c.whole = plain.len < PIECE_BYTES;
            tl_mem_free(plain.ptr);
        }
        c.piece++;
    } while (c.found && !c.whole);
    return c.found && tl_db_status(records->db, NULL) == TL_OK && fflush(to) == 0;
}

bool tl_item_get_bytes(struct tl_records *records, struct tl_item_name name,
                       struct tl_file_bytes *out)
{
    FILE *memory = tl_mem_stream(&out->text, &out->len);
    bool found;

    found = tl_item_get_file(records, name, memory);
    (void)fclose(memory);
    if (!found)
        tl_file_bytes_free(out);
    return found;
}

struct tl_json *tl_item_get(struct tl_records *records, struct tl_item_name name)
{
    struct tl_file_bytes bytes;
    struct tl_json *tree = NULL;

    if (tl_item_get_bytes(records, name, &bytes))
        tree = tl_json_try(tl_bytes(bytes.text, bytes.len));
    tl_file_bytes_free(&bytes);
    return tree;
}
