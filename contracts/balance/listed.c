/* Keeps the books in step with a case's listing (tl/listing.h): whenever a list or a movement
 * comes or goes, what each list leaves unexplained is worked out anew and the difference posted. */
#include "balance.h"

#include "tl/check.h"

static void listing_write(struct work *w, const struct tl_listing *listing)
{
    struct tl_buf buf = tl_buf_by(w->rules, w->listing, sizeof w->listing);
    struct tl_case *c = &w->c;

    c->list_begun = true;
    c->list_due_on = listing->due_on;
    c->list_base_on = listing->base_on;
    c->list_base_minor = listing->base_minor;
    c->list_own_minor = listing->own_minor;
    c->movements = c->list_rows = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint32_t i = 0; i < listing->movements; i++)
        tl_list_add(&c->movements, &buf, &tl_movement_record, &listing->movement[i]);
    for (uint32_t i = 0; i < listing->rows; i++)
        tl_list_add(&c->list_rows, &buf, &tl_list_row_record, &listing->row[i]);
    TL_CHECK(!buf.full);
}

void tl_listed_begin(const struct run *r, struct work *w)
{
    struct tl_listing listing;

    w->relisted_count = 0;
    if (!tl_run_has(r, FIX_OPEN_ITEMS) || w->c.list_begun)
        return;
    tl_listing_read(&listing, &w->c);
    listing_write(w, &listing);
}

/* From the list's day on, so that interest and late charges see it there. */
static void post(struct run *r, struct work *w, int32_t on, int64_t amount, const char *rule)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, rule, "what a list of open items leaves unexplained");
    int32_t now = w->on;
    int64_t owed;

    w->on = sooner(on, r->clock.closed_on + 1);
    owed = tl_net_move(r, w, amount, TL_ACCOUNT_UNEXPLAINED);
    w->c.unexplained_minor += amount;
    TL_CHECK(w->relisted_count <= TL_LIST_ROWS_MAX);
    w->relisted[w->relisted_count++] = (struct tl_movement){w->on, owed};
    w->on = on; /* reports date it so, also while earlier days are still open */
    tl_adjusted_note(r, w, owed, owed - amount, &why);
    w->on = now;
    if (w->c.due_on == TL_DATE_NONE && tl_case_net(&w->c) > 0)
        w->c.due_on = on; /* a credit that became a debt */
}

void tl_listed_keep(struct run *r, struct work *w, struct tl_listing *listing, const char *rule)
{
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];

    (void)tl_listing_solve(listing, unexplained);
    for (int64_t sign = 1; sign >= -1;
         sign -= 2) { /* rises first: no fall meets too small a debt */
        for (uint32_t i = 0; i < listing->rows; i++) {
            struct tl_list_row *row = &listing->row[i];
            int64_t more = unexplained[i] - row->unexplained_minor;

            if (sign * more <= 0)
                continue;
            post(r, w, row->on, more, rule);
            row->unexplained_minor += more;
        }
    }
    tl_listing_trim(listing);
    listing_write(w, listing);
}

void tl_listed_drop(struct run *r, struct work *w, const struct tl_list_row *row)
{
    post(r, w, row->on, -row->unexplained_minor, "engine.listed");
}

static bool counts(const struct run *r, const struct work *w, int64_t amount)
{
    return amount != 0 && tl_run_has(r, FIX_OPEN_ITEMS) && tl_listing_follows(&w->c);
}

void tl_listed_move(struct run *r, struct work *w, int32_t on, int64_t amount)
{
    struct tl_listing listing;

    if (!counts(r, w, amount))
        return;
    tl_listing_read(&listing, &w->c);
    tl_listing_add_movement(&listing, (struct tl_movement){on, amount});
    tl_listed_keep(r, w, &listing, "engine.explained");
}

void tl_listed_unmove(struct run *r, struct work *w, int32_t on, int64_t amount)
{
    struct tl_listing listing;

    if (!counts(r, w, amount))
        return;
    tl_listing_read(&listing, &w->c);
    if (!tl_listing_remove_movement(&listing, (struct tl_movement){on, amount}))
        tl_listing_add_movement(&listing, (struct tl_movement){on, -amount});
    tl_listed_keep(r, w, &listing, "engine.explained");
}

int64_t tl_listed_would(const struct run *r, const struct work *w, int32_t on, int64_t amount)
{
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];
    struct tl_listing listing;

    if (!counts(r, w, amount))
        return 0;
    tl_listing_read(&listing, &w->c);
    tl_listing_add_movement(&listing, (struct tl_movement){on, amount});
    return tl_listing_solve(&listing, unexplained);
}

bool tl_credit_covers(const struct run *r, const struct work *w, int32_t on, int64_t amount)
{
    return tl_case_net(&w->c) + tl_listed_would(r, w, on, amount) + amount <= 0;
}
