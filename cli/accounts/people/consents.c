/* Reads a debt's consents and versions of personal data in the ledger's order. */
#include "consents.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/moment.h"
#include "reporting/table.h"

#include "tl/addresses.h"

#define TEXT_DAYS    60 /* 12 CFR 1006.6(d)(5) */
#define OPT_OUT_DAYS 35 /* 12 CFR 1006.6(d)(4)(ii)(C)(5) */
/* A message has the sender's clock, and an entry the ledger's, to the minute. */
#define SKEW_S     300
#define PORTAL_REF "asked-" /* requests/make.c */
#define REPLY_REF  "in-"    /* and the start of the reply's id: messages/ledger.c */

enum kind { NOTHING, STORED, GIVEN, USED, HANDED_OVER, CONFIRMED, REVOKED, OPTED_OUT, WRONG };

struct event {
    enum kind kind;
    uint64_t leaf;
    int32_t on;
    int32_t until_on;
    int64_t time_s; /* 0: it was before the case came to the member */
    bool first;     /* version of the personal data */
    char author[72];
    char ref[TL_EXT_REF_MAX + 1u];
};

/* The entries about one debtor and one use. */
struct history {
    const struct tl_consent_query *q;
    enum tl_use use;
    struct tl_address_pin pin;
    struct event *event;
    size_t count;
    size_t cap;
};

/* ---- reading ---- */

static enum kind address_kind(const struct history *h, const struct tl_json *body, bool by_channel)
{
    if (tl_json_has_str(body, "basis", "wrong"))
        return by_channel || (h->use == TL_USE_VOICE && tl_json_has_str(body, "channel", "sms"))
                   ? WRONG
                   : NOTHING;
    if (!by_channel)
        return NOTHING;
    if (tl_json_has_str(body, "basis", "handed_over"))
        return h->use == TL_USE_EMAIL ? HANDED_OVER : NOTHING;
    return tl_json_has_str(body, "basis", "confirmed") ? CONFIRMED : USED;
}

static enum kind kind_of(const struct history *h, const char *type, const struct tl_json *body)
{
    static const char *const scopes[TL_USES] = {"sms", "autodial", "email"};
    const bool by_channel =
        h->use != TL_USE_VOICE && tl_json_has_str(body, "channel", scopes[h->use]);

    if (strcmp(type, "VAULT_PUT") == 0)
        return STORED;
    if (tl_json_get_int(body, "debtor") != h->q->key.debtor)
        return NOTHING;
    if (tl_json_has_str(body, "scope", scopes[h->use]))
        return strcmp(type, "CONSENT") == 0 ? GIVEN : REVOKED;
    if (strcmp(type, "ADDRESS") == 0)
        return address_kind(h, body, by_channel);
    if (!by_channel || tl_json_has_str(body, "person", "attorney") ||
        tl_json_has_str(body, "person", "third_party"))
        return NOTHING;
    if (strcmp(type, "OPT_OUT") == 0)
        return OPTED_OUT;
    return tl_json_has_str(body, "outcome", "wrong_person") ? WRONG : USED;
}

static int32_t day_of(const char *text, int32_t otherwise)
{
    int32_t day;

    return text != NULL && tl_date_read(tl_bytes_str(text), "%Y-%m-%d", &day) == TL_OK ? day
                                                                                       : otherwise;
}

static void take_event(struct history *h, const struct tl_db_row *row)
{
    struct tl_json *body =
        tl_book_body(h->q->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    struct event e = {.leaf = (uint64_t)tl_row_int(row, "leaf"),
                      .until_on = day_of(tl_json_get_chars(body, "until_on"), TL_DATE_MAX),
                      .first = tl_json_get_int(body, "version") == 1};
    struct tl_moment moment;
    char text[TL_MOMENT_TEXT];

    TL_ROW_COPY(text, row, "type");
    e.kind = kind_of(h, text, body);
    tl_json_free(body);
    if (e.kind == NOTHING)
        return;
    TL_ROW_COPY(text, row, "date");
    e.on = day_of(text, TL_DATE_MIN);
    TL_ROW_COPY(text, row, "recorded");
    if (tl_moment_read(tl_bytes_str(text), &moment) == TL_OK)
        e.time_s = moment.time_s;
    TL_ROW_COPY(e.author, row, "author");
    TL_ROW_COPY(e.ref, row, "ref");
    TL_APPEND(h->event, h->count, h->cap, e);
}

static struct history history_of(const struct tl_consent_query *q, enum tl_use use)
{
    struct history h = {q, use, .pin = tl_address_pin_of(q->records, &q->key, use, NULL)};

    TL_FEW_ROWS (
        row, q->book->db,
        "SELECT leaf, type, body, date, recorded, author, ref FROM leaf WHERE case_id = ? AND"
        " void = 0 AND type IN ('VAULT_PUT', 'CONSENT', 'CONSENT_REVOKE', 'OPT_OUT',"
        " 'ADDRESS', 'CONTACT_INBOUND') ORDER BY leaf",
        TL_VALUES(TL_ID_TEXT(&q->key.case_id)))
        take_event(&h, row);
    return h;
}

/* ---- which address an entry is about ---- */

static bool may_share_author(const struct event *a, const struct event *b)
{
    return a->author[0] == '\0' || b->author[0] == '\0' || strcmp(a->author, b->author) == 0;
}

/* Whether the debt may have another address after `later` than the one that `e` is about. */
static bool parts(const struct history *h, const struct event *e, const struct event *later)
{
    struct tl_address_mark mark;
    bool of_file;

    if (later->kind != STORED)
        return false;
    if (!tl_address_mark_read(&mark, later->ref))
        return !later->first;
    of_file = e->leaf >= mark.file_leaf && may_share_author(e, later);
    switch (mark.change[h->q->key.debtor][h->use]) {
    case TL_MARK_KEPT:
        return false;
    case TL_MARK_KEPT_NOT_FILES:
        return of_file;
    case TL_MARK_CHANGED_TO_FILES:
        return !of_file;
    default:
        return true;
    }
}

/* A message between the entry and the version `end` shows which address the debt had. */
static bool was_written_to(const struct history *h, size_t at, size_t end)
{
    const struct tl_address_key *key = &h->q->key;
    int64_t from_s = h->event[at].time_s;

    if (from_s == 0)
        return false;
    for (size_t i = 0; i < end; i++)
        if (h->event[i].kind == STORED && h->event[i].time_s + SKEW_S > from_s &&
            (i < at || h->event[i].time_s - h->event[at].time_s < SKEW_S))
            from_s = h->event[i].time_s + SKEW_S;
    return tl_db_number(h->q->records->db,
                        "SELECT 1 FROM message WHERE address = ? AND time_s > ? AND time_s < ? AND"
                        " case_id = ? AND debtor = ? LIMIT 1",
                        TL_VALUES(key->address.text, from_s, h->event[end].time_s - SKEW_S,
                                  TL_ID_TEXT(&key->case_id), key->debtor),
                        0) != 0;
}

/* A reply can come from an old address after the debt has a new one. */
static bool came_from_there(const struct history *h, const char *id)
{
    return tl_db_number(h->q->records->db,
                        "SELECT 1 FROM inbound WHERE address = ? AND substr(id, 1, 24) = ?",
                        TL_VALUES(h->q->key.address.text, id), 0) != 0;
}

static bool is_pinned(const struct history *h, const struct event *e)
{
    char leaf[24];

    TL_FORMAT(leaf, "#%" PRIu64, e->leaf);
    return strcmp(h->pin.entry, leaf) == 0 ||
           (e->kind == GIVEN && e->ref[0] != '\0' && strcmp(h->pin.entry, e->ref) == 0);
}

static bool is_reply(const struct event *e)
{
    return e->kind == USED && strncmp(e->ref, REPLY_REF, strlen(REPLY_REF)) == 0 &&
           strlen(e->ref) == strlen(REPLY_REF) + 24u;
}

static bool is_about_address(const struct history *h, size_t at)
{
    const struct event *e = &h->event[at];
    size_t end = at + 1u;

    if (strncmp(e->ref, TL_CONSENT_ELSEWHERE, strlen(TL_CONSENT_ELSEWHERE)) == 0)
        return is_pinned(h, e);
    for (; end < h->count && !parts(h, e, &h->event[end]); end++)
        if (h->event[end].kind == WRONG)
            return false;
    if (is_pinned(h, e))
        return true;
    if (is_reply(e))
        return came_from_there(h, e->ref + strlen(REPLY_REF));
    return end < h->count ? was_written_to(h, at, end) : h->q->main;
}

/* ---- whether it holds ---- */

static bool has_ended(const struct history *h, size_t at)
{
    const struct event *e = &h->event[at];

    for (size_t i = at + 1u; i < h->count; i++)
        if (h->event[i].kind == OPTED_OUT ||
            (h->event[i].kind == REVOKED &&
             (h->use == TL_USE_VOICE || may_share_author(e, &h->event[i]))))
            return true;
    return e->leaf < h->pin.ended_leaf || e->until_on < h->q->day;
}

static bool is_own(const struct history *h, const struct event *e)
{
    return e->kind == HANDED_OVER || strcmp(e->author, h->q->member) == 0;
}

static bool is_consent(const struct event *e)
{
    return e->kind == GIVEN || e->kind == USED || e->kind == HANDED_OVER;
}

/* Consent to texts or email serves the member that got it.  If that got none, the ledger decides
 * whether another's does, as a former collector's can. */
static bool needs_own(const struct history *h)
{
    for (size_t i = 0; i < h->count && h->use != TL_USE_VOICE; i++)
        if (is_consent(&h->event[i]) && is_own(h, &h->event[i]))
            return true;
    return false;
}

/* The ledger also opens a channel without such an entry, as for a debt that was bought. */
static bool is_left_to_ledger(const struct history *h)
{
    for (size_t i = 0; i < h->count; i++)
        if (is_consent(&h->event[i]) || parts(h, &(struct event){.leaf = 0}, &h->event[i]))
            return false;
    return h->q->main && h->pin.ended_leaf == 0;
}

static void take(struct tl_address_consent *found, const struct history *h, const struct event *e)
{
    if (e->kind != HANDED_OVER && e->on > found->renewed_on)
        found->renewed_on = e->on;
    /* The debtor's own consent goes before a creditor's notice, and otherwise the newest counts. */
    if (e->kind == CONFIRMED || (e->kind == HANDED_OVER && found->basis != TL_BASIS_NONE) ||
        (e->kind == USED && found->basis == TL_BASIS_GIVEN))
        return;
    found->basis = e->kind == GIVEN  ? TL_BASIS_GIVEN
                   : e->kind == USED ? TL_BASIS_USED
                                     : TL_BASIS_HANDED_OVER;
    found->leaf = e->leaf;
    found->on = e->on;
    found->pinned = is_pinned(h, e);
}

struct tl_address_consent tl_address_consent(const struct tl_consent_query *query, enum tl_use use)
{
    struct history h = history_of(query, use);
    struct tl_address_consent found = {.on = TL_DATE_NONE, .renewed_on = TL_DATE_MIN};
    const bool own_only = needs_own(&h);

    for (size_t i = 0; i < h.count; i++) {
        const struct event *e = &h.event[i];

        if ((!is_consent(e) && e->kind != CONFIRMED) || (own_only && !is_own(&h, e)) ||
            has_ended(&h, i))
            continue;
        if (is_about_address(&h, i))
            take(&found, &h, e);
        else
            found.shadowed = true;
    }
    if (is_left_to_ledger(&h))
        found.basis = TL_BASIS_LEDGER;
    tl_mem_free(h.event);
    return found;
}

/* ---- what blocks a contact ---- */

bool tl_main_number_is_new(const struct tl_consent_query *query)
{
    struct history h = history_of(query, TL_USE_VOICE);
    struct event report = {.leaf = 0};
    struct tl_address_mark mark;
    bool replaced = false;

    TL_FEW_ROWS (row, query->book->db,
                 "SELECT leaf, body FROM leaf WHERE case_id = ? AND void = 0 AND type ="
                 " 'WRONG_NUMBER' ORDER BY leaf",
                 TL_VALUES(TL_ID_TEXT(&query->key.case_id))) {
        struct tl_json *body =
            tl_book_body(query->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (tl_json_get_int(body, "debtor") == query->key.debtor)
            report.leaf = (uint64_t)tl_row_int(row, "leaf");
        tl_json_free(body);
    }
    for (const struct event *e = h.event; report.leaf != 0 && e < h.event + h.count; e++)
        replaced = replaced || (e->leaf > report.leaf && tl_address_mark_read(&mark, e->ref) &&
                                parts(&h, &report, e));
    tl_mem_free(h.event);
    return replaced;
}

const char *tl_address_status_bar(const struct tl_consent_query *query)
{
    switch (tl_address_status_of(query->records, &query->key)) {
    case TL_STATUS_WRONG_PERSON:
        return "the address or number is another person's: add the right one on the case";
    case TL_STATUS_REASSIGNED:
        return "the number was reassigned: add the new one on the case";
    case TL_STATUS_BOUNCED:
        return "the address or number does not exist";
    default:
        return NULL;
    }
}

const char *tl_address_consent_bar(const struct tl_consent_query *query, enum tl_use use,
                                   bool reg_f)
{
    const struct tl_address_consent found = tl_address_consent(query, use);

    if (found.basis == TL_BASIS_NONE)
        return use == TL_USE_EMAIL
                   ? "this email address lacks consent: ask for it, and record it on the case"
                   : "this number lacks consent: ask for it, and record it on the case";
    if (!reg_f)
        return NULL;
    if (use == TL_USE_TEXTS && found.shadowed && found.basis != TL_BASIS_LEDGER &&
        query->day - found.renewed_on > TEXT_DAYS)
        return "this number's consent is over 60 days old: ask again, and record it on the case";
    if (found.basis != TL_BASIS_HANDED_OVER)
        return NULL;
    if (tl_address_status_of(query->records, &query->key) == TL_STATUS_AT_WORK) /* 1006.22(f)(3) */
        return "an email address at work needs the consumer's own consent: record it on the case";
    return found.shadowed && query->day - found.on <= OPT_OUT_DAYS
               ? "the consumer still has time to opt out of email to this address"
               : NULL;
}

/* The ledger does not say how a consent was given, so one from a file does not count. */
static bool is_written(const struct history *h, const struct event *e)
{
    struct tl_json *words = NULL;
    bool written;

    if (strncmp(e->ref, PORTAL_REF, strlen(PORTAL_REF)) == 0)
        return true;
    if (is_pinned(h, e))
        (void)tl_address_pin_of(h->q->records, &h->q->key, h->use, &words);
    written =
        tl_json_has_str(words, "how", "in_writing") || tl_json_has_str(words, "how", "online");
    tl_json_free(words);
    return written;
}

const char *tl_address_writing_bar(const struct tl_consent_query *query, enum tl_use use)
{
    struct history h = history_of(query, use);
    bool found = false;

    for (size_t i = 0; i < h.count && !found; i++) {
        const struct event *e = &h.event[i];

        found = (e->kind == GIVEN ? is_written(&h, e)
                                  : e->kind == USED && e->on >= query->day - TEXT_DAYS) &&
                is_own(&h, e) && !has_ended(&h, i) && is_about_address(&h, i);
    }
    tl_mem_free(h.event);
    return found ? NULL
                 : "New York City requires consent in writing or online: record it on the case";
}
