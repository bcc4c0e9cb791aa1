/* Reads a suit's calendar from the book, and finds its next duty. */
#include "court_dates.h"

#include "tl/json.h"

#define SERVICE_DAYS      90 /* Fed. R. Civ. P. 4(m); many states allow the same or more */
#define HEARING_LEAD_DAYS 14
#define FILING_LEAD_DAYS  60
#define RENEWAL_LEAD_DAYS 180
#define SERVICE_LEAD_DAYS 60

static void take_record(struct tl_court_dates *dates, const struct tl_db_row *row)
{
    struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
    int32_t day = TL_DATE_NONE;

    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(body, "note")), &day))
        day = TL_DATE_NONE;
    if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("JUDGMENT")))
        *dates = (struct tl_court_dates){TL_DATE_NONE, TL_DATE_NONE, 0};
    else if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("DISMISSED")))
        dates->hearing_on = dates->expires_on = TL_DATE_NONE;
    else if (tl_json_has_str(body, "act", TL_HEARING_ACT))
        dates->hearing_on = day;
    else if (tl_json_has_str(body, "act", TL_EXPIRY_ACT))
        dates->expires_on = day;
    else if (tl_json_has_str(body, "act", TL_COURT_COSTS_ACT))
        dates->costs_minor += tl_json_get_int(body, "amount_minor");
    tl_json_free(body);
}

struct tl_court_dates tl_court_dates_of(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_court_dates dates = {TL_DATE_NONE, TL_DATE_NONE, 0};

    if (c->legal != TL_LEGAL_NONE)
        TL_FEW_ROWS (row, book->db,
                     "SELECT type, body FROM leaf WHERE case_id = ? AND void = 0 AND type IN"
                     " ('RECORD', 'JUDGMENT', 'DISMISSED') ORDER BY leaf",
                     TL_VALUES(TL_ID_TEXT(&c->id)))
            take_record(&dates, row);
    return dates;
}

static int32_t before(int32_t day, int32_t days)
{
    return day == TL_DATE_NONE || day < TL_DATE_MIN + days ? TL_DATE_MIN : day - days;
}

static struct tl_court_duty of_approved(const struct tl_case *c, const struct tl_facet *f,
                                        bool at_agency)
{
    const int32_t near_on = before(c->sue_until_on, FILING_LEAD_DAYS);

    if (at_agency) /* an attorney that it was forwarded to writes to the debtor itself */
        return (struct tl_court_duty){c->forwarded ? "court.file" : "court.recall", c->released_on,
                                      c->sue_until_on};
    if (f->legal_notice_until_on == TL_DATE_NONE) /* the notice has a row of its own */
        return (struct tl_court_duty){"court.limit", near_on, c->sue_until_on};
    return (struct tl_court_duty){c->holder == c->owner ? "court.refer" : "court.file",
                                  f->legal_notice_until_on, c->sue_until_on};
}

static struct tl_court_duty of_filed(const struct tl_case *c, const struct tl_facet *f,
                                     const struct tl_court_dates *dates)
{
    const int32_t serve_by = c->filed_on + SERVICE_DAYS;

    if (dates->hearing_on != TL_DATE_NONE && (f->served || dates->hearing_on < serve_by))
        return (struct tl_court_duty){"court.hearing", before(dates->hearing_on, HEARING_LEAD_DAYS),
                                      dates->hearing_on};
    if (!f->served)
        return (struct tl_court_duty){"court.serve", serve_by - SERVICE_LEAD_DAYS, serve_by};
    return (struct tl_court_duty){"court.follow", serve_by, TL_DATE_NONE};
}

struct tl_court_duty tl_court_duty_of(const struct tl_case *c, const struct tl_facet *facts,
                                      const struct tl_court_dates *dates, bool at_agency)
{
    const bool over = tl_case_ended(c);

    if (c->legal == TL_LEGAL_RELEASED && !over)
        return of_approved(c, facts, at_agency);
    if (c->legal == TL_LEGAL_FILED)
        return over ? (struct tl_court_duty){"court.dismiss", c->filed_on, TL_DATE_NONE}
                    : of_filed(c, facts, dates);
    if (c->legal == TL_LEGAL_JUDGED && (c->stage == TL_STAGE_PAID || c->stage == TL_STAGE_SETTLED))
        return (struct tl_court_duty){"court.satisfy", c->judged_on, TL_DATE_NONE};
    if (c->legal != TL_LEGAL_JUDGED || over)
        return (struct tl_court_duty){NULL, TL_DATE_NONE, TL_DATE_NONE};
    if (dates->expires_on == TL_DATE_NONE)
        return (struct tl_court_duty){"court.expiry", c->judged_on, TL_DATE_NONE};
    return (struct tl_court_duty){"court.renew", before(dates->expires_on, RENEWAL_LEAD_DAYS),
                                  dates->expires_on};
}

const char *tl_court_duty_text(const char *rule)
{
    static const char *const texts[][2] = {
        {"court.recall",
         "A suit is approved. Recall the debt, so that the legal notice can go out."},
        {"court.limit", "The time to sue is running out, and the legal notice has not gone out."},
        {"court.refer",
         "The legal notice's deadline is over. Give an attorney the packet among its documents."},
        {"court.file",
         "Record the suit once it is filed. For a consumer, check military status again first."},
        {"court.serve", "Have the suit served, and record it. Your court may allow less time."},
        {"court.hearing", "Attend the hearing, and record the judgment or the next hearing."},
        {"court.follow", "Record the suit's hearing, judgment or dismissal."},
        {"court.dismiss", "The debt has ended. Have the suit dismissed, and record it."},
        {"court.expiry", "Record the day on which the judgment expires."},
        {"court.renew", "Renew the judgment before it expires, and record the new day."},
        {"court.satisfy", "The judgment is paid. File its satisfaction, and record it."}};

    for (size_t i = 0; rule != NULL && i < TL_COUNT(texts); i++)
        if (strcmp(texts[i][0], rule) == 0)
            return texts[i][1];
    return NULL;
}
