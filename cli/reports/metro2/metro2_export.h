/* metro2_export.h -- a cycle's file for the bureaus, while it is made.
 *
 * private.h chooses the tradelines and fills in what the ledger knows.  The rest comes from
 * the profile and the side file (metro2_side.h), and people from the vault.
 * A tradeline whose person is not known, or that does not fit, is left out and
 * told; nothing is guessed.
 *
 * Beside the file stands the list of its sources: for each record the leaves of
 * the ledger that the case rests on, each with its leaf hash, so that a bureau,
 * a court or the consumer can ask for the receipt of each (`tally receipt get`).
 * The reports' own FURNISHED entries carry a salted hash of the record; each record's salt
 * stands in that list.  Ownership: tl_metro2_export_free. */
#ifndef TL_METRO2_EXPORT_H
#define TL_METRO2_EXPORT_H

#include "metro2_file.h"
#include "metro2_side.h"
#include "replay/past.h"
#include "tl/json.h"

/* How the reference of an entry for a correction begins. */
#define TL_METRO2_AUD_REF "aud"

struct tl_outlook;

struct tl_metro2_leaf {
    struct tl_id case_id;
    uint64_t index;
    uint16_t type;
    bool decided;
    int32_t date;
    int64_t received_minor; /* by this leaf; taken back below zero */
    uint64_t reverses;      /* of money taken back: the leaf of its payment */
    bool moves_money;
    bool undated;         /* a take-over that states payments, but not the day of the last */
    bool bankruptcy;      /* a filing, recorded on this debt or on another of the person's */
    bool deletes;         /* an answer to a bureau: delete the tradeline */
    bool fraud;           /* an answer to a bureau that confirms it */
    bool voids_answer;    /* a decision that leaves such an answer without effect */
    bool correction;      /* a report or deletion outside the cycle (AUD) */
    uint32_t cycle;       /* of a report: yyyymm */
    uint32_t bureaus;     /* of a report or deletion: those that it names; 0: all */
    uint32_t agency;      /* of a placement */
    int64_t placed_minor; /* likewise */
    struct tl_hash hash;  /* RFC 6962 leaf hash */
};

/* The account as the bureaus know it. */
struct tl_metro2_account {
    uint8_t key[TL_METRO2_KEY_BYTES];
    bool from_side;     /* the side file gives its number */
    bool continues;     /* the previous file has that number */
    bool recorded;      /* the ledger shows the reporter's tradeline */
    bool in_last_cycle; /* and a report in the previous file's cycle */
};

struct tl_metro2_line {
    struct tl_id case_id;
    struct tl_metro2_account account;
    uint8_t base[TL_METRO2_MAIN_BYTES];
    int64_t balance_minor;
    struct tl_metro2_debtors debtors;
    char joint_ecoa;   /* how the only joint debtor is liable; 0: the ledger does not say */
    char first_ecoa;   /* how the first debtor is; 0: nobody else is liable */
    int32_t since_on;  /* the first day whose payments it reports */
    bool finished;     /* a file after the previous one recorded its last report */
    int32_t as_of;     /* the last closed day, or later if money has moved since */
    char *deleted;     /* why it is a deletion, or NULL; owned */
    bool transferred;  /* the debt has left the reporter */
    bool waived;       /* in the file only because the profile reports all accounts */
    bool restarts;     /* a creditor reported it before, and the previous file lacks its history */
    uint32_t doubtful; /* yyyymm: the first late month that a backdated entry put in doubt */
    bool unrecordable; /* the contract would refuse its FURNISHED entry */
    uint32_t owner;    /* a party */
    char buyer[TL_MEMBER_ID_MAX + 1]; /* of a debt that was sold; else empty */
    const char *left_out;             /* why it is not in the file; NULL: it is */
    char *said;                       /* left_out, if it was made for this line; owned */
    bool sent_before; /* it is left out because only an earlier file can have its last report */
    char changed[96]; /* fields that say what was given in other letters */
    uint64_t number;  /* of the record in the file, from 1 */
    struct tl_hash salt;
    struct tl_hash record_hash;
    /* From the facts: */
    char *case_record; /* until they are read; NULL: they change nothing.  Owned */
    size_t case_bytes;
    uint8_t kind;     /* enum tl_debt_kind */
    uint32_t unknown; /* of a tradeline that stands at the bureaus: bits of tl_blocker */
    bool banned;      /* it was reported, and its state bans reports of medical debt */
};

struct tl_metro2_export {
    const struct tl_metro2_profile_file *profile;
    const struct tl_metro2_side *side;
    struct tl_workspace *ws;      /* for the names of clients; may be NULL */
    struct tl_metro2_side people; /* out of the vault */
    bool asked_vault;             /* for people, and not only for facts */
    size_t unread;                /* tradelines whose facts the vault refused */
    struct tl_outlook *outlook;   /* while the vault is read */
    struct tl_json *approved;     /* by case, the unknown facts for which to delete it; or NULL */
    struct tl_json *corrections;  /* by case, those of its answers to bureaus; or NULL */
    const struct tl_metro2_index *before; /* the file sent last */
    uint32_t before_cycle;                /* its yyyymm; 0: unknown */
    enum tl_metro2_form form;
    bool has_created;
    int32_t created_on;
    bool correction;          /* AUD: each record replaces what was sent */
    const struct tl_id *only; /* these cases alone; NULL: all */
    size_t only_count;
    uint32_t bureaus;    /* on the ledger that get it, one bit each; 0: none gets records */
    struct tl_hash seed; /* a secret from which each record's salt follows */
    /* of the source */
    struct tl_past_point point;
    uint32_t member;
    struct tl_metro2_leaf *leaf; /* by case, in order */
    size_t leaves;
    size_t leaf_cap;
    struct tl_metro2_line *line;
    size_t lines;
    size_t line_cap;
    size_t continued;   /* open accounts of the previous file that have a line */
    struct tl_why *why; /* of the source, while it runs */
};

/* tl_metro2_export_at sets the point, and finds the reporter among its members. */
TL_MUST_USE enum tl_status tl_metro2_export_at(struct tl_metro2_export *export,
                                               const struct tl_past_point *point);
/* tl_metro2_leaf_add keeps a leaf that is about a case.  tl_metro2_leaves_sort orders those from
 * `first` on, which must come before tl_metro2_export_leaves. */
void tl_metro2_leaf_add(struct tl_metro2_export *export, const struct tl_past_leaf *leaf);
void tl_metro2_leaves_sort(struct tl_metro2_export *export, size_t first);
/* tl_metro2_export_finish sets the period's receipts and the stamp, and corrects the history.  It
 * leaves the line out if one of them does not fit. */
void tl_metro2_export_finish(const struct tl_metro2_export *export, struct tl_metro2_line *line);
/* tl_metro2_export_write gives the whole file, record by record, to `put`. */
struct tl_metro2_sink {
    enum tl_status (*put)(void *host, struct tl_bytes bytes);
    void *host;
};
TL_MUST_USE enum tl_status tl_metro2_export_write(struct tl_metro2_export *export,
                                                  const struct tl_metro2_sink *sink,
                                                  struct tl_why *why);
/* tl_metro2_debtors_mark writes liability, deaths and bankruptcies into a record's segments about
 * people, of which the base is the first.  It returns why the record must be skipped, or NULL. */
struct tl_metro2_person {
    enum tl_metro2_kind kind;
    uint8_t *segment;
    bool own_ecoa; /* the side file or the vault gives its ECOA code */
};
const char *tl_metro2_debtors_mark(const struct tl_metro2_line *line,
                                   const struct tl_metro2_person *person, size_t count);
/* The ECOA codes that the ledger gives the only joint debtor, and the first debtor; 0: none. */
char tl_metro2_joint_ecoa(const struct tl_case *c);
char tl_metro2_first_ecoa(const struct tl_case *c);
/* Gives a K1 segment the creditor classification of that kind, unless its own fits the kind. */
void tl_metro2_classify(uint8_t *k1, enum tl_debt_kind kind);
/* tl_metro2_leave_out says why a line is not in the file, in words made for it. */
void tl_metro2_leave_out(struct tl_metro2_line *line, const char *format, ...) TL_PRINTF(2, 3);
/* What of a row, which may be NULL, stands in other letters in the file; a ZIP code that was
 * mended (metro2_words.h).  Values are never told. */
void tl_metro2_tell_row(struct tl_metro2_line *line, const struct tl_metro2_side *side,
                        const struct tl_metro2_side_row *row);
void tl_metro2_tell_zip(struct tl_metro2_line *line, uint8_t *segment, enum tl_metro2_kind kind);
/* The month of the last closed day, as yyyymm. */
uint32_t tl_metro2_cycle(const struct tl_metro2_export *export);
/* Whether a report that names these bureaus went to one that this file is for. */
static inline bool tl_metro2_is_for(const struct tl_metro2_export *export, uint32_t named)
{
    return named == 0 || export->bureaus == 0 || (named & export->bureaus) != 0;
}
/* The leaves a line rests on. */
const struct tl_metro2_leaf *tl_metro2_export_leaves(const struct tl_metro2_export *export,
                                                     const struct tl_id *id, size_t *count);
void tl_metro2_export_free(struct tl_metro2_export *export);

static inline void tl_metro2_line_finish(struct tl_metro2_line *line)
{
    line->sent_before = true;
    line->left_out =
        "its last report is already recorded, in a file after the previous one; send that file";
}

#endif
