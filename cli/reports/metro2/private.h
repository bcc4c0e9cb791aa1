/* private.h -- what only the files of reports/metro2 share. */
#ifndef TL_REPORTS_METRO2_PRIVATE_H
#define TL_REPORTS_METRO2_PRIVATE_H

#include "metro2_export.h"

#include "client/client.h"
#include "records/records.h"

#include "tl/law.h"
#include "tl/metro2.h"
#include "tl/vault.h"
#include "tl/vault_record.h"

/* ---- metro2_lines.c ----
 * Decides what a cycle's file says about each case.
 *
 * A case is reported as it stands, deleted, skipped with a reason, or left alone.  Nothing is
 * reported that the compliance rules deny.  A tradeline that stands at the bureaus and may no
 * longer is deleted, unless the obstacle will pass.
 *
 * A source (the reporting database, or a replay) sets the export's point and member, then offers
 * the cases in the order of their ids.  One thread; failures are said in export->why. */

struct tl_casebook;

/* What the compliance rules say about furnishing a case on a day.  All zero: allowed. */
struct tl_metro2_verdict {
    bool stranger; /* the reporter has no custody */
    bool denied;   /* by a rule */
    bool waived;   /* instead: the profile overrides the denial */
    bool vague;    /* the reason names no cause yet */
    bool firm;     /* a rule other than eligibility is broken, or its row is not reviewed */
    bool missing;  /* a rule has no row */
    bool lawless;  /* the debt's place has no row at all */
    bool broken[TL_LAW_COUNT];
    char reason[256]; /* the first rule, and what it says */
};
/* tl_metro2_verdict_add notes a rule that denies; `says` may be the text for a missing row. */
void tl_metro2_verdict_add(struct tl_metro2_verdict *verdict, struct tl_bytes rule,
                           enum tl_broken why, struct tl_bytes says);

struct tl_metro2_case {
    struct tl_id id;
    const struct tl_case *c; /* NULL: the reporter is no longer a party */
    struct tl_bytes record;  /* that `c` is decoded from */
    /* Without `c`, from the records that it saw: */
    bool recorded;    /* it recorded a report */
    bool owes_report; /* the last one was neither a deletion nor a paid account */
    bool fraud;
    int32_t placed_on;
    int64_t placed_minor;
};

/* A request to the compliance rules: may this case be reported on that day? */
struct tl_metro2_question {
    struct tl_entry entry;
    struct tl_body_act plan;
};
struct tl_metro2_question tl_metro2_question(const struct tl_metro2_case *one, int32_t on);

struct tl_metro2_judge {
    enum tl_status (*ask)(void *host, const struct tl_metro2_case *one, int32_t on,
                          struct tl_metro2_verdict *verdict);
    void *host;
};

/* tl_metro2_is_agency: the profile is of a collector that does not own its debts. */
bool tl_metro2_is_agency(const struct tl_metro2_export *export);
/* tl_metro2_wants: the case may need a line.  It reads no leaves. */
bool tl_metro2_wants(const struct tl_metro2_export *export, const struct tl_metro2_case *one);
/* tl_metro2_offer adds the line of a wanted case whose leaves the export has.  `one->c` must not
 * borrow from anything that the judge changes. */
TL_MUST_USE enum tl_status tl_metro2_offer(struct tl_metro2_export *export,
                                           const struct tl_metro2_case *one,
                                           const struct tl_metro2_judge *judge);
/* tl_metro2_apply_facts judges a line again with what the vault (`data`, or NULL) and the side file
 * say of its debt.  It may correct the line, leave it out, or make it a deletion. */
void tl_metro2_apply_facts(const struct tl_metro2_export *export, struct tl_metro2_line *line,
                           const struct tl_personal *data);
/* tl_metro2_is_open: this record of the previous file was neither a deletion nor final. */
bool tl_metro2_is_open(const struct tl_metro2_summary *before);

/* After the last offer.  tl_metro2_dropped counts the previous file's open accounts that match no
 * case.  tl_metro2_numbers_check skips the lines whose account number is lost or shared. */
size_t tl_metro2_dropped(const struct tl_metro2_export *export);
void tl_metro2_numbers_check(struct tl_metro2_export *export);

/* The two sources. */
TL_MUST_USE enum tl_status tl_metro2_from_book(struct tl_metro2_export *export,
                                               struct tl_casebook *book);
TL_MUST_USE enum tl_status tl_metro2_from_replay(struct tl_metro2_export *export,
                                                 const struct tl_past_source *past);

/* ---- metro2_facts.c ----
 * What a debt's facts (facts/facts.h) mean for its tradeline.
 *
 * The node judges by the ledger alone.  The vault and the side file may know more: the kind of
 * debt, its dates, and the debtors' ages.  One thread. */

struct tl_metro2_known {
    struct tl_case c; /* with the facts; it borrows from the ledger's */
    enum tl_debt_kind kind;
    int32_t missed_on;                /* the first missed due date; or TL_DATE_NONE */
    int32_t paid_on;                  /* the last payment, as a client gave it; or TL_DATE_NONE */
    const char *forbidden;            /* the fact about a debtor that forbids a report; or NULL */
    uint32_t unknown;                 /* bits of tl_blocker */
    struct tl_metro2_verdict verdict; /* of the rules that read a debt's kind or dates */
};
/* `data` is NULL where the vault was not read.  Failures stay in export->outlook. */
void tl_metro2_know(struct tl_metro2_known *out, const struct tl_metro2_export *export,
                    const struct tl_case *c, const struct tl_personal *data);
/* Which of these bits of tl_blocker the vault and the case still leave unknown. */
uint32_t tl_metro2_still_unknown(uint32_t unknown, struct tl_workspace *ws, const struct tl_case *c,
                                 const struct tl_personal *data);
/* The purpose of a cycle's reads of the vault has the month of that day. */
void tl_metro2_purpose(char out[TL_ACCESS_PURPOSE_MAX], int32_t closed_on);

/* ---- metro2_months.c ----
 * Corrections to single months of a tradeline's payment history.
 *
 * The history comes from the previous file, so a month that was reported wrongly would stay for two
 * years.  A correction names its month and not its place, and so gives the same result in every
 * later file.  Corrections are text such as "202603=0 202604=1"; a month is yyyymm. */

#define TL_METRO2_CORRECTIONS "HistoryCorrections" /* the side file's column */

/* tl_metro2_months_correct applies corrections to a base segment for a file of that day.  It
 * returns NULL, or a static phrase that says what is wrong with them; some may be applied then. */
TL_MUST_USE const char *tl_metro2_months_correct(uint8_t *base, struct tl_bytes corrections,
                                                 int32_t today);
/* tl_metro2_months_doubt writes "no data" for each month, from that day's on, that the history
 * shows as late and no correction names.  It returns the first of them as yyyymm, or 0. */
uint32_t tl_metro2_months_doubt(uint8_t *base, struct tl_bytes corrections, int32_t from_on);
/* tl_metro2_months_close does the same for a debt that was paid on that day, and also for months in
 * collection or charged off. */
uint32_t tl_metro2_months_close(uint8_t *base, int32_t closed_on);

/* ---- metro2_people.c ----
 * The person of each tradeline, and what of it is missing.
 *
 * The ledger knows no people.  They come from the furnisher's own vault, field by
 * field as the profile's `vault` says, or from a side file, whose rows go over
 * what the vault says.  The vault is asked like by anybody else: at the member's
 * own node, by its key, one read for each tradeline, with a purpose, in the read
 * log; the node gives what its member has custody of, or still has to report.
 *
 * A tradeline whose person cannot be read, or of whom the format needs more than
 * there is, is left out, and left_out names the missing fields by the vault's
 * names.  Values are never told, shown or written anywhere but into the file.
 *
 * What was read stays in export->people until tl_metro2_export_free wipes it. */

/* tl_metro2_people_read applies each tradeline's facts from the vault of the node that `client`
 * asks, and with export->asked_vault takes its person too.  What one person lacks is that line's
 * left_out; the failure of a node or a connection is returned, with *why. */
TL_MUST_USE enum tl_status tl_metro2_people_read(struct tl_metro2_export *export,
                                                 struct tl_client *client, struct tl_why *why);
/* tl_metro2_people_fill sets what profile, vault and side file say in every base
 * segment, then what only the walk knows. */
void tl_metro2_people_fill(struct tl_metro2_export *export);

/* ---- metro2_record.c ----
 * What an export leaves behind: the file, its sources, and entries on the
 * ledger.
 *
 * One thread; failures are said in *why. */

/* tl_metro2_save writes the file and PATH.sources.csv, both or neither. */
TL_MUST_USE enum tl_status tl_metro2_save(struct tl_metro2_export *export, const char *path,
                                          struct tl_why *why);
/* tl_metro2_export_record records every tradeline of a saved file.  TL_ERR_PARTIAL: the contract
 * objected to some, and the client's listener heard why. */
TL_MUST_USE enum tl_status tl_metro2_export_record(const struct tl_metro2_export *export,
                                                   struct tl_client *client, struct tl_why *why);

/* ---- metro2_send.c ---- */

/* Keeps the records of a saved file among the member's own, before their reports are recorded. */
TL_MUST_USE enum tl_status tl_metro2_keep(const struct tl_metro2_export *export, const char *path,
                                          struct tl_records *records, struct tl_why *why);
/* Sends every kept file that has not left, and tells the workspace's listener. */
TL_MUST_USE enum tl_status tl_metro2_send(struct tl_workspace *ws, struct tl_why *why);

/* ---- metro2_standard.c ----
 * A person as lists, imports and pages store one, for a profile that says
 * `vault: standard`.
 *
 * A field has several usual names.  A whole name is divided only where there is one way to do it.
 * Values borrow from the data.  Pure. */

struct tl_metro2_standard {
    struct tl_bytes value[TL_METRO2_FIELD_COUNT]; /* empty: there is none */
    bool divided;                                 /* the names come from the whole name */
};

/* NULL, or why the person cannot be reported, in static words. */
const char *tl_metro2_standard_read(struct tl_metro2_standard *out, const struct tl_personal *data);

/* What the data calls the original creditor, which may be a member's id; or empty. */
struct tl_bytes tl_metro2_standard_creditor(const struct tl_personal *data);
/* The postal code of the state in the first debtor's address; or NULL. */
const char *tl_metro2_standard_state(const struct tl_personal *data);

/* A date of birth as people in the United States write it becomes YYYY-MM-DD in `room`.  Any other
 * text comes back as it is. */
struct tl_bytes tl_metro2_birth_date(char room[11], struct tl_bytes text);

/* ---- metro2_unknown.c ----
 * Remembers the tradelines that stand at the bureaus with an unknown fact, and
 * whose deletion a person has approved (tl_bureau_unknown_delete).  One thread. */

/* Before the lines are judged: sets export->approved. */
TL_MUST_USE enum tl_status tl_metro2_unknown_read(struct tl_metro2_export *export,
                                                  struct tl_records *records, struct tl_why *why);
/* Afterward: stores each line's `unknown`, and forgets the tradelines that have none now. */
TL_MUST_USE enum tl_status tl_metro2_unknown_keep(const struct tl_metro2_export *export,
                                                  struct tl_records *records, struct tl_why *why);

#endif
