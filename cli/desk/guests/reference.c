/* Keeps a guest agency's payment references apart from those of other parties.
 *
 * A payment's name is unique on its case.  So an agency that gave a predecessor's or successor's
 * reference would be refused, and would learn of that payment.  On the ledger, each agency's
 * references therefore end in a mark of its own, which its results leave out. */
#include "private.h"

#include "base/personal_lint.h"

#define MARK_LEN 9u

/* In letters, because digits could look like a phone number. */
static void mark_of(const struct tl_guest_view *v, char out[MARK_LEN + 1u])
{
    out[0] = '~';
    for (unsigned i = 1; i < MARK_LEN; i++)
        out[i] = "bcdfghjkmnpqrstv"[v->guest >> (32u - 4u * i) & 15u];
    out[MARK_LEN] = '\0';
}

void tl_guest_ref_unmark(const struct tl_guest_view *v, struct tl_json *row, const char *key)
{
    const char *name = tl_json_get_str(row, key);
    const size_t len = strlen(name);
    char mark[MARK_LEN + 1u];

    mark_of(v, mark);
    if (!v->client && len > MARK_LEN && strcmp(name + len - MARK_LEN, mark) == 0)
        tl_json_set(row, key, tl_json_text(tl_bytes(name, len - MARK_LEN)));
}

/* A payment that came without a reference has a generated name, and no mark. */
static bool is_own_name(const struct tl_guest_view *v, const struct tl_target *target)
{
    return tl_db_number(
               v->book->db,
               "SELECT count(*) FROM payment WHERE case_id = ? AND payment = ? AND received_by = ?",
               TL_VALUES(target->name, target->ref, v->name.id), 0) > 0;
}

enum tl_status tl_guest_ref_mark(const struct tl_guest_view *v, struct tl_target *target,
                                 char room[TL_EXT_REF_MAX + 1u])
{
    char mark[MARK_LEN + 1u];
    struct tl_bytes typed;
    const char *looks;

    if (v->client || target->ref == NULL || is_own_name(v, target))
        return tl_casebook_status(v->book, v->why);
    typed = tl_bytes_str(target->ref);
    looks = tl_lint_typed(NULL, typed, target->not_personal);
    if (looks != NULL)
        return tl_why_field(v->why, TL_ERR_USAGE,
                            tl_lint_typed(NULL, typed, true) == NULL ? "not_personal" : "ref",
                            "the reference looks like %s, which must stay off the ledger", looks);
    if (typed.len > TL_EXT_REF_MAX - MARK_LEN)
        return tl_why_field(v->why, TL_ERR_USAGE, "ref", "a reference can have %u characters",
                            TL_EXT_REF_MAX - MARK_LEN);
    mark_of(v, mark);
    (void)memcpy(room, typed.ptr, typed.len);
    (void)memcpy(room + typed.len, mark, sizeof mark);
    target->ref = room;
    target->not_personal = true;
    return tl_casebook_status(v->book, v->why);
}
