/* Reads the posted transactions of a SimpleFIN feed, and delivers the days that have new ones.
 *
 * A day is delivered whole, because only then can the register tell a second, equal payment from a
 * repeat.  feed->taken has `accounts`: {number: {read_on, ids: {key of the id: {day, amount,
 * replaces}}}}, and `changed`, the last receipt that the bank altered, with `changed_on`.  An
 * account also has `dated_on` and `balance`, a key of it, as last read; and `redates`: its date
 * moves without it. */
#include "private.h"

#include "bank/bank_session.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/today.h"
#include "connectors/exact_json.h"

#define DAY_S        INT64_C(86400)
#define POLL_S       7200 /* half of the day's requests stay for people */
#define OVERLAP_DAYS 30
#define WINDOW_DAYS  44 /* the Bridge caps longer ranges */
#define WINDOWS_MAX  10
#define NOTICE_DAYS  7
#define MOVED_DAYS   7 /* by which a new link to the bank may date an entry otherwise */
/* The banking days that may pass without a word from the bank.  Only US holidays are known. */
#define SILENT_US_DAYS 1
#define SILENT_DAYS    3
#define QUIET_DAYS     5 /* where the date may be that of the last movement */

struct simplefin_reader {
    struct tl_bank_feed *feed;
    struct tl_json *sets; /* one for each window, oldest first */
    int32_t from_on;
    int32_t today;
    struct tl_json *accounts; /* for feed->taken, once the file is delivered */
    FILE *ofx;
    bool has_news;
    bool is_behind;      /* some account may lack transactions */
    struct tl_json *odd; /* simplefin_odd.c */
    bool lacks_receipt;  /* one of those may be anybody's */
    int32_t stalled_on;  /* the date of an account that has stalled; or 0 */
};

struct account {
    struct simplefin_reader *r;
    const char *number;
    const struct tl_currency *currency;
    const struct tl_json *known;
    struct tl_json *ids;
    struct tl_json *replaced; /* keys of `known` */
    struct tl_ofx_entry *entry;
    size_t count;
    size_t cap;
    bool sound;
    bool lacks_receipt;
};

/* What was last read of the account, whose number may have been given in another form since. */
static const struct tl_json *account_before(const struct tl_bank_feed *feed, const char *number)
{
    TL_EACH_MEMBER (member, tl_json_get(feed->taken, "accounts"))
        if (tl_bank_account_same(member.key, number))
            return member.value;
    return NULL;
}

/* ---- requests ---- */

static int32_t first_day(const struct tl_bank_feed *feed, int32_t today)
{
    const struct tl_json *chosen = tl_json_get(feed->settings, "accounts");
    const int64_t oldest = today + 4 - WINDOW_DAYS * WINDOWS_MAX;
    int64_t since = tl_json_get_int(feed->settings, "since_on");
    int64_t first = tl_json_get_bool(feed->taken, "again") ? 0 : today;

    TL_EACH_ITEM (item, chosen) {
        const int64_t read_on =
            tl_json_get_int(account_before(feed, tl_json_get_str(item, "number")), "read_on");

        first = read_on < first ? read_on : first;
    }
    since = since > oldest ? since : oldest;
    return (int32_t)(first - OVERLAP_DAYS > since ? first - OVERLAP_DAYS : since);
}

/* It begins a day early, so that the first day is whole in any time zone. */
static enum tl_status sets_read(struct simplefin_reader *r, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (int64_t day = r->from_on - 1; day < r->today + 2 && status == TL_OK; day += WINDOW_DAYS) {
        const int64_t end = day + WINDOW_DAYS < r->today + 2 ? day + WINDOW_DAYS : r->today + 2;
        struct tl_json *set;
        char query[80];

        TL_FORMAT(query, "start-date=%" PRId64 "&end-date=%" PRId64, day * DAY_S, end * DAY_S);
        status = tl_simplefin_accounts(r->feed, query, &set, why);
        if (status == TL_OK)
            tl_json_add(r->sets, set);
    }
    return status;
}

/* ---- transactions ---- */

/* A server that knows only the day gives its midnight in UTC. */
static int32_t day_of(int64_t time_s)
{
    return (int32_t)((time_s + (time_s % DAY_S != 0 ? tl_local_offset_min(time_s) * 60 : 0)) /
                     DAY_S);
}

/* The register asks whether to reverse a receipt that the bank has withdrawn. */
static void change_note(struct account *a, const struct tl_json *known, const char *verb)
{
    const struct tl_ofx_entry old = {.id = "",
                                     .text = "",
                                     .memo = "",
                                     .amount_minor = tl_json_get_int(known, "amount"),
                                     .day = (int32_t)tl_json_get_int(known, "day"),
                                     .removed = true,
                                     .is_new = true};

    if (old.amount_minor > 0)
        TL_APPEND(a->entry, a->count, a->cap, old);
    TL_TEXT(text, "the bank has %s the entry of %s on %s", verb,
            TL_MONEY(old.amount_minor, a->currency->number, TL_MONEY_FULL), TL_DATE(old.day));
    tl_json_set_str(a->r->feed->taken, "changed", text);
    tl_json_set_int(a->r->feed->taken, "changed_on", a->r->today);
}

/* An id keeps the day that it first had, so that it is one entry in the register.  A receipt with a
 * new amount is withdrawn, and comes again for a person to look at. */
static void entry_add(struct account *a, struct tl_ofx_entry entry)
{
    char key[TL_FEED_KEY_TEXT];
    struct tl_json *note;

    tl_bank_feed_key(key, tl_bytes_str(entry.id));
    note = tl_json_keep(tl_json_get(a->known, key));
    entry.is_new = note == NULL || tl_json_get_bool(a->r->feed->taken, "again");
    if (tl_json_get(a->ids, key) != NULL || (note == NULL && entry.day < a->r->from_on)) {
        tl_json_free(note);
        return;
    }
    if (note == NULL)
        note = TL_OBJECT(TL_INT("day", entry.day), TL_INT("amount", entry.amount_minor));
    if (tl_json_get_int(note, "amount") != entry.amount_minor && !tl_json_get_bool(note, "told")) {
        change_note(a, note, "changed");
        if (tl_json_get_int(note, "amount") > 0) {
            TL_SET(note, TL_INT("amount", entry.amount_minor), TL_BOOL("replaces", true));
            entry.is_new = true;
        } else {
            tl_json_set_bool(note, "told", true);
        }
    }
    entry.day = (int32_t)tl_json_get_int(note, "day");
    entry.amount_minor = tl_json_get_int(note, "amount");
    entry.replaces = tl_json_get_bool(note, "replaces");
    tl_json_set(a->ids, key, note);
    TL_APPEND(a->entry, a->count, a->cap, entry);
}

static void transaction_read(struct account *a, const struct tl_json *one)
{
    const int64_t posted_s = tl_json_get_int_or(one, "posted", -1);
    const bool dated = posted_s > 0 && posted_s <= tl_now_s() + 3 * DAY_S;
    struct tl_ofx_entry entry = {.id = tl_json_get_str(one, "id"),
                                 .text = tl_json_get_str(one, "description"),
                                 .memo = tl_json_get_str(one, "memo"),
                                 .day = dated ? day_of(posted_s) : TL_DATE_NONE};
    char key[TL_FEED_KEY_TEXT];

    if (tl_json_get_bool(one, "pending") || posted_s == 0)
        return;
    tl_bank_feed_key(key, tl_bytes_str(entry.id));
    if (entry.id[0] != '\0' && dated &&
        tl_exact_amount(tl_json_get(one, "amount"), a->currency->number, &entry.amount_minor)) {
        entry_add(a, entry);
    } else if (tl_json_get(a->known, key) != NULL) {
        entry.amount_minor = tl_json_get_int(tl_json_get(a->known, key), "amount");
        entry_add(a, entry);
    } else if (!dated || entry.day >= a->r->from_on) {
        a->lacks_receipt =
            !tl_simplefin_odd_add(a->r->feed, a->r->odd, one, entry.day) || a->lacks_receipt;
    }
}

/* The key of the earliest equal entry near that one's day that the answer lacks; or NULL. */
static const char *replaced_by(const struct account *a, const struct tl_ofx_entry *entry)
{
    int64_t first = entry->day + MOVED_DAYS + 1;
    const char *key = NULL;

    TL_EACH_MEMBER (old, a->known) {
        const int64_t day = tl_json_get_int(old.value, "day");

        if (day < first && day >= entry->day - MOVED_DAYS &&
            tl_json_get_int(old.value, "amount") == entry->amount_minor &&
            tl_json_get(a->ids, old.key) == NULL && tl_json_get(a->replaced, old.key) == NULL) {
            first = day;
            key = old.key;
        }
    }
    return key;
}

/* A bank that is linked again gives its entries new ids, and at times other days.  The register
 * knows them only on the same day, so one that has moved must wait for a person.  They pair in the
 * order of their days, because a run of equal payments moves as a whole. */
static void replacements_find(struct account *a)
{
    for (struct tl_ofx_entry *entry = a->entry; entry != NULL && entry < a->entry + a->count;
         entry++) {
        char key[TL_FEED_KEY_TEXT];
        const char *old;

        tl_bank_feed_key(key, tl_bytes_str(entry->id));
        old = !entry->removed && tl_json_get(a->known, key) == NULL ? replaced_by(a, entry) : NULL;
        if (old == NULL)
            continue;
        tl_json_set_bool(a->replaced, old, true);
        entry->replaces = tl_json_get_int(tl_json_get(a->known, old), "day") != entry->day;
        tl_json_set(a->ids, key,
                    TL_OBJECT(TL_INT("day", entry->day), TL_INT("amount", entry->amount_minor),
                              TL_FLAG("replaces", entry->replaces)));
    }
}

/* Keeps an id that the answer lacks, unless another has taken its place. */
static void missing_keep(struct account *a, const char *key, const struct tl_json *value)
{
    const int64_t day = tl_json_get_int(value, "day");
    struct tl_json *note;
    bool gone;

    if (tl_json_get(a->ids, key) != NULL || tl_json_get(a->replaced, key) != NULL ||
        day < a->r->from_on - OVERLAP_DAYS)
        return;
    note = tl_json_keep(value);
    tl_json_set(a->ids, key, note);
    gone = a->sound && day > a->r->from_on && tl_json_get_int(note, "amount") > 0 &&
           !tl_json_get_bool(note, "told");
    tl_json_set_flag(note, "told", gone);
    if (gone)
        change_note(a, note, "removed");
}

TL_ORDER(by_day, struct tl_ofx_entry, TL_ASC(day), TL_ASC(id));

static void day_write(struct account *a, struct tl_ofx_day day)
{
    day.account = a->number;
    day.currency = a->currency;
    tl_ofx_day_write(a->r->ofx, &day);
    a->r->has_news = true;
}

static void days_write(struct account *a)
{
    for (size_t from = 0, to = 0; from < a->count; from = to) {
        bool has_new = false;

        for (; to < a->count && a->entry[to].day == a->entry[from].day; to++)
            has_new = has_new || a->entry[to].is_new;
        if (has_new)
            day_write(a, (struct tl_ofx_day){.day = a->entry[from].day,
                                             .entry = &a->entry[from],
                                             .count = to - from});
    }
}

static void windows_read(struct account *a, const char *id)
{
    TL_EACH_ITEM (set, a->r->sets) {
        const struct tl_json *account = tl_simplefin_account(set, id);
        const struct tl_json *list = tl_json_get(account, "transactions");
        const struct tl_currency *currency =
            tl_currency_numbered(tl_exact_currency(tl_json_get_str(account, "currency")));

        a->sound = a->sound && currency != NULL && tl_simplefin_is_sound(set, account);
        a->currency = currency != NULL ? currency : a->currency;
        for (size_t at = 0; currency != NULL && at < tl_json_count(list); at++)
            transaction_read(a, tl_json_at(list, at));
    }
}

/* ---- the bank's own date ---- */

/* 0: the server does not say. */
static int32_t balance_day(const struct simplefin_reader *r, const struct tl_json *account)
{
    const int64_t time_s = tl_json_get_int(account, "balance-date");

    return time_s < DAY_S ? 0 : time_s >= tl_now_s() ? r->today : day_of(time_s);
}

static bool is_same_bank(const struct tl_json *a, const struct tl_json *b)
{
    return tl_json_has_str(a, "conn_id", tl_json_get_str(b, "conn_id")) &&
           tl_json_has_str(tl_json_get(a, "org"), "domain",
                           tl_json_get_str(tl_json_get(b, "org"), "domain")) &&
           tl_json_has_str(tl_json_get(a, "org"), "name",
                           tl_json_get_str(tl_json_get(b, "org"), "name"));
}

/* Some servers date a balance at each look at the bank, and others when it last moved.  With those,
 * a quiet account is as current as the bank's others.  Gives the last day that the bank has spoken
 * for, and notes in `after` what it has learned. */
static int32_t bank_day(const struct account *a, const char *id, const struct tl_json *before,
                        struct tl_json *after)
{
    const struct simplefin_reader *r = a->r;
    const struct tl_json *set = tl_json_at(r->sets, tl_json_count(r->sets) - 1u);
    const struct tl_json *all = tl_json_get(set, "accounts");
    const struct tl_json *account = tl_simplefin_account(set, id);
    const int32_t dated_on = balance_day(r, account);
    int32_t moved_on = r->from_on;
    int32_t bank_on = dated_on;
    bool has_new = false;
    char balance[TL_FEED_KEY_TEXT];

    for (size_t i = 0; i < a->count; i++) {
        moved_on = a->entry[i].day > moved_on ? a->entry[i].day : moved_on;
        has_new = has_new || a->entry[i].is_new;
    }
    tl_bank_feed_key(balance, tl_bytes_str(tl_json_get_str(account, "balance")));
    TL_SET(after, TL_STR("balance", balance), TL_INT("dated_on", dated_on),
           TL_BOOL("redates", tl_json_get_bool(before, "redates") ||
                                  tl_bank_days_missed(moved_on, dated_on) > 1 ||
                                  (!has_new && tl_json_has_str(before, "balance", balance) &&
                                   dated_on > tl_json_get_int(before, "dated_on"))));
    for (size_t i = 0; i < tl_json_count(all) && !tl_json_get_bool(after, "redates"); i++)
        if (is_same_bank(account, tl_json_at(all, i)) &&
            balance_day(r, tl_json_at(all, i)) > bank_on)
            bank_on = balance_day(r, tl_json_at(all, i));
    if (a->count > 0 && moved_on > bank_on)
        bank_on = moved_on;
    return dated_on == 0 || bank_on > r->today ? r->today : bank_on;
}

/* The last day that the account was read for; 0: it has stalled. */
static int32_t current_day(const struct account *a, int32_t bank_on, bool redates)
{
    const int32_t missed = tl_bank_days_missed(bank_on, a->r->today);
    const int32_t most = !redates                        ? QUIET_DAYS
                         : a->currency->number == TL_USD ? SILENT_US_DAYS
                                                         : SILENT_DAYS;

    if (missed <= most)
        return missed == 0 ? a->r->today : bank_on;
    a->r->stalled_on = bank_on;
    return 0;
}

/* ---- the whole ---- */

static void account_read(struct simplefin_reader *r, const struct tl_json *chosen)
{
    const char *id = tl_json_get_str(chosen, "id");
    const char *number = tl_json_get_str(chosen, "number");
    const struct tl_json *before = account_before(r->feed, number);
    const int64_t read_on = tl_json_get_int(before, "read_on");
    struct account a = {.r = r,
                        .number = number,
                        .known = tl_json_get(before, "ids"),
                        .ids = tl_json_object(),
                        .replaced = tl_json_object(),
                        .sound = true};
    struct tl_json *after = tl_json_object();
    int32_t bank_on;
    int32_t until_on = 0;

    windows_read(&a, id);
    bank_on = bank_day(&a, id, before, after);
    if (a.sound && a.currency != NULL)
        until_on = current_day(&a, bank_on, tl_json_get_bool(after, "redates"));
    r->is_behind = r->is_behind || !a.sound;
    r->lacks_receipt = r->lacks_receipt || a.lacks_receipt;
    a.sound = until_on != 0 && !a.lacks_receipt;

    TL_SORT(a.entry, a.count, by_day);
    replacements_find(&a);
    TL_EACH_MEMBER (member, a.known)
        missing_keep(&a, member.key, member.value);
    TL_SORT(a.entry, a.count, by_day); /* what the bank has removed goes with its day */
    days_write(&a);
    /* An empty day tells the register that a quiet account is up to date.  A first reading
     * names all its days, so that the register holds it if it lacks what an earlier feed brought.
     */
    if (a.sound && (until_on > read_on || read_on > r->today))
        day_write(&a, (struct tl_ofx_day){.day = until_on,
                                          .earlier = read_on == 0 && until_on > r->from_on
                                                         ? until_on - r->from_on
                                                         : 0});
    tl_json_set_int(after, "read_on", a.sound ? until_on : read_on);
    tl_json_set(after, "ids", a.ids);
    tl_json_set(r->accounts, number, after);
    tl_json_free(a.replaced);
    tl_mem_free(a.entry);
}

static enum tl_status file_deliver(struct simplefin_reader *r, struct tl_why *why)
{
    const struct tl_json *chosen = tl_json_get(r->feed->settings, "accounts");
    enum tl_status status = TL_OK;
    char *text = NULL;
    size_t len = 0;
    char name[60];

    r->ofx = tl_mem_stream(&text, &len);
    (void)fputs(TL_OFX_BEGIN, r->ofx);
    TL_EACH_ITEM (item, chosen)
        account_read(r, item);
    (void)fputs(TL_OFX_END, r->ofx);
    if (fclose(r->ofx) != 0)
        tl_mem_out();
    /* A file of the same name would replace one that had failed. */
    TL_FORMAT(name, "%s-%" PRId64 ".ofx", TL_DATE(r->today), tl_now_s());
    if (r->has_news)
        status = tl_bank_feed_deliver(r->feed, name, tl_bytes(text, len), NULL, why);
    free(text);
    return status;
}

static enum tl_status verdict(const struct simplefin_reader *r, struct tl_why *why)
{
    struct tl_bank_feed *feed = r->feed;
    char errors[TL_SIMPLEFIN_ERRORS_TEXT] = "";

    for (size_t i = 0; i < tl_json_count(r->sets) && errors[0] == '\0'; i++)
        tl_simplefin_errors(errors, tl_json_at(r->sets, i));
    feed->advice = errors[0] != '\0' ? "sign in at SimpleFIN, and follow its instructions" : NULL;
    if (r->is_behind && errors[0] != '\0')
        return tl_why_set(why, TL_ERR_DENIED, "SimpleFIN says: %s", errors);
    if (r->is_behind) {
        feed->advice = "connect again, and choose the accounts";
        return tl_why_set(why, TL_ERR_NOT_FOUND, "SimpleFIN no longer has a chosen account");
    }
    if (r->stalled_on != 0) {
        feed->advice =
            "check the bank's link at SimpleFIN, or override the hold if the account is only quiet";
        return tl_bank_feed_stalled(feed, r->stalled_on, why);
    }
    if (r->lacks_receipt) {
        feed->lacks = true;
        feed->advice = "enter it from your statement, and connect again with a later first day";
        return tl_why_set(why, TL_ERR_ENCODING,
                          "SimpleFIN sent a receipt without an id, a day or an exact amount");
    }
    if (tl_json_get_int(feed->taken, "changed_on") > r->today - NOTICE_DAYS) {
        feed->advice = "compare it with your statement, and answer its question in the inbox";
        TL_SHORTEN(feed->notice, "%s", tl_json_get_str(feed->taken, "changed"));
    } else if (errors[0] != '\0') {
        TL_SHORTEN(feed->notice, "SimpleFIN says: %s", errors);
    }
    return TL_OK;
}

enum tl_status tl_simplefin_feed_read(struct tl_bank_feed *feed, struct tl_why *why)
{
    struct simplefin_reader r = {.feed = feed,
                                 .sets = tl_json_array(),
                                 .today = tl_today(),
                                 .accounts = tl_json_object(),
                                 .odd = tl_json_object()};
    enum tl_status status;

    feed->pause_s = POLL_S;
    r.from_on = first_day(feed, r.today);
    status = sets_read(&r, why);
    if (status == TL_OK)
        status = file_deliver(&r, why);
    if (status == TL_OK) {
        tl_json_set(feed->taken, "accounts", tl_json_keep(r.accounts));
        tl_json_set_bool(feed->taken, "again", false);
        tl_simplefin_odd_keep(feed, r.odd,
                              r.is_behind || r.stalled_on != 0 ? TL_DATE_MAX : r.from_on);
        status = verdict(&r, why);
    }
    tl_json_free(r.accounts);
    tl_json_free(r.odd);
    tl_json_free(r.sets);
    return status;
}
