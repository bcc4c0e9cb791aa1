/* Files each message under the marks of its reader, and finds it there. */
#include "private.h"

#define EVIDENCE_TEXT (16u * TL_TRAITS + 1u)

struct marks {
    char text[TL_EVIDENCE_MARKS + TL_TIES_MAX][17];
    size_t graded; /* those after so many are the ledger's ties, which need no grade */
    size_t count;
};

static struct marks marks_of(const struct tl_told_debt *about)
{
    uint64_t mark[TL_EVIDENCE_MARKS + TL_TIES_MAX];
    struct marks m = {.count = 0};

    m.count = m.graded = tl_evidence_marks(mark, &about->evidence);
    for (uint32_t i = 0; i < about->due.ties.count; i++)
        mark[m.count++] = tl_get_u64be(about->due.ties.key[i].b);
    for (size_t i = 0; i < m.count; i++)
        TL_FORMAT(m.text[i], "%016" PRIx64, mark[i]);
    return m;
}

static void evidence_write(char out[EVIDENCE_TEXT], const struct tl_identity_evidence *evidence)
{
    for (size_t i = 0; i < TL_TRAITS; i++)
        TL_FORMAT_INTO(out + 16u * i, 17, "%016" PRIx64, evidence->of[i]);
}

static bool is_like(const struct tl_told_debt *about, const char *text)
{
    uint8_t bytes[8u * TL_TRAITS];
    struct tl_identity_evidence other;

    if (!tl_unhex(bytes, sizeof bytes, text))
        return true;
    for (size_t i = 0; i < TL_TRAITS; i++)
        other.of[i] = tl_get_u64be(bytes + 8u * i);
    return tl_person_grade(&about->evidence, &other) != TL_PERSON_DIFFERENT;
}

void tl_by_person_keep(struct tl_records *records, const struct tl_told_debt *about,
                       const char *message, int32_t day)
{
    const struct marks m = marks_of(about);
    char evidence[EVIDENCE_TEXT];

    if (m.count == 0)
        return;
    evidence_write(evidence, &about->evidence);
    tl_db_put(records->db, "DELETE FROM message_mark WHERE day < ?",
              TL_VALUES(day - TL_RECENT_DAYS));
    for (size_t i = 0; i < m.count; i++)
        tl_db_put(records->db,
                  "INSERT INTO message_mark VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(m.text[i], message, day, TL_ID_TEXT(&about->due.case_id),
                            i < m.graded ? evidence : "", about->billed, about->due.owner));
}

void tl_by_person_each(struct tl_records *records, const struct tl_told_debt *about, int32_t since,
                       const struct tl_db_visitor *visitor)
{
    const struct marks m = marks_of(about);

    for (size_t i = 0; i < m.count; i++)
        TL_FEW_ROWS (
            row, records->db,
            "SELECT m.id, m.day, m.step, k.evidence FROM message_mark k CROSS JOIN message m WHERE"
            " k.mark = ? AND m.id = k.message AND k.day >= ? AND" TL_COUNTS,
            TL_VALUES(m.text[i], since)) {
            char evidence[EVIDENCE_TEXT];

            TL_ROW_COPY(evidence, row, "evidence");
            if (!(!is_like(about, evidence) || visitor->visit(visitor->host, row)))
                break;
        }
}

void tl_by_person_serve(struct tl_json *served, const struct tl_told_debt *about)
{
    const struct marks m = marks_of(about);
    char evidence[EVIDENCE_TEXT];

    evidence_write(evidence, &about->evidence);
    for (size_t i = 0; i < m.count; i++)
        tl_json_set_str(served, m.text[i], i < m.graded ? evidence : "");
}

bool tl_by_person_is_served(const struct tl_json *served, const struct tl_told_debt *about)
{
    const struct marks m = marks_of(about);

    for (size_t i = 0; i < m.count; i++)
        if (tl_json_get(served, m.text[i]) != NULL &&
            is_like(about, tl_json_get_str(served, m.text[i])))
            return true;
    return false;
}
