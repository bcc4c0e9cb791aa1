/* Finds customers by the indexes of open steps.  The work list has no index in its own order. */
#include "sample.h"

#include "related.h"

#define MANY_STEPS 3000
/* Most open steps are due.  The others are paused, or another member's. */
#define TRIES_EACH 10

#define OPEN_STEPS                                                                                 \
    "SELECT case_id FROM (SELECT case_id FROM action WHERE next_leaf IS NULL AND done_leaf IS "    \
    "NULL"                                                                                         \
    " ORDER BY case_id LIMIT ?) AS asked UNION ALL SELECT case_id FROM (SELECT case_id FROM"       \
    " next_step WHERE ready_leaf IS NOT NULL ORDER BY case_id LIMIT ?) AS ready"

struct sampler {
    struct tl_records *records;
    struct tl_casebook *book;
    const struct tl_db_visitor *visitor;
    struct tl_json *seen; /* cases */
    size_t steps;
};

static bool take_step(void *host, const struct tl_db_row *row)
{
    struct sampler *s = host;

    s->steps++;
    return s->visitor->visit(s->visitor->host, row);
}

static void add_customer(struct sampler *s, const char *hex)
{
    struct tl_json *cases;
    struct tl_id id;

    if (!tl_unhex(id.b, sizeof id.b, hex))
        return;
    cases = tl_related_cases(s->records, s->book, &id);
    TL_EACH_ITEM (item, cases)
        tl_json_set_int(s->seen, tl_json_chars(item), 1);
    tl_steps_of_cases(s->book, cases, &(struct tl_db_visitor){take_step, s});
    tl_json_free(cases);
}

void tl_sample_steps(struct tl_records *records, struct tl_casebook *book, uint32_t customers,
                     const struct tl_db_visitor *visitor)
{
    const struct tl_cell most = tl_cell_int((int64_t)customers * TRIES_EACH);
    struct sampler s = {
        .records = records, .book = book, .visitor = visitor, .seen = tl_json_object()};
    struct tl_json *cases = tl_json_array();

    TL_EACH_ROW (row, book->db, OPEN_STEPS, TL_VALUES(most, most))
        tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
    for (size_t i = 0; i < tl_json_count(cases) && customers > 0; i++) {
        const char *id = tl_json_chars(tl_json_at(cases, i));
        const size_t before = s.steps;

        if (tl_json_get(s.seen, id) == NULL)
            add_customer(&s, id);
        customers -= s.steps > before;
    }
    tl_json_free(cases);
    tl_json_free(s.seen);
}

bool tl_steps_are_many(struct tl_casebook *book)
{
    const struct tl_cell most = tl_cell_int(MANY_STEPS);

    return tl_db_number(book->db, "SELECT count(*) FROM (" OPEN_STEPS ") AS steps",
                        TL_VALUES(most, most), 0) >= MANY_STEPS;
}
