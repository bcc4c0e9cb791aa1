/* drop_folder.h -- the folder of dropped files: what is in it, and how a file moves.
 *
 * A file is claimed by a rename into .taking/, so that nobody replaces it while it is read.  From
 * there it goes to done/DATE/ or failed/, or back.  Each of these trees has the subfolders of the
 * top one.  Links are never followed.  One thread. */
#ifndef TL_DROP_FOLDER_DROP_FOLDER_H
#define TL_DROP_FOLDER_DROP_FOLDER_H

#include "fields/fields.h"

#include "tl/file.h"

#define TL_INBOX_TAKING    ".taking"
#define TL_INBOX_FAILED    "failed"
#define TL_INBOX_NOTE      ".why.txt"
#define TL_INBOX_NAME      256u
#define TL_INBOX_FILES_MAX 2000u

/* In the order in which they are taken.  A stray lies where nothing says what it is. */
enum tl_inbox_kind {
    TL_INBOX_IMPORT,
    TL_INBOX_LIST,
    TL_INBOX_BANK,
    TL_INBOX_RESULTS,
    TL_INBOX_CUSTOMERS,
    TL_INBOX_STRAY
};

struct tl_inbox_file {
    enum tl_inbox_kind kind;
    char folder[TL_INBOX_NAME]; /* such as "lists"; empty in the top folder */
    char group[TL_INBOX_NAME];  /* the source, account or mapping; may be empty */
    char name[TL_INBOX_NAME];
    uint64_t inode;
    int64_t saved_ns;
    int64_t changed_s;
    int64_t rank; /* the caller's: it sorts before the time of saving */
    bool gone;    /* the caller's */
};

struct tl_inbox_files {
    struct tl_inbox_file *file;
    size_t count;
    size_t cap;
};

/* tl_inbox_list lists the files of `tree`: "" for the top one.  There it passes over hidden and
 * temporary names.  Free `out->file` with tl_mem_free, also after a failure. */
TL_MUST_USE enum tl_status tl_inbox_list(struct tl_inbox_files *out, const char *top,
                                         const char *tree, struct tl_why *why);
void tl_inbox_sort(struct tl_inbox_files *files);
/* An empty result does not fit. */
void tl_inbox_path(char out[TL_PATH_MAX], const char *top, const char *tree,
                   const struct tl_inbox_file *file);

/* tl_inbox_top reads run.in alone, so that a mistake elsewhere in that section stops only the
 * routine.  A failure stays in `fields`. */
const char *tl_inbox_top(struct tl_fields *fields);
/* The same from the path of send.yaml. */
TL_MUST_USE enum tl_status tl_inbox_top_read(char out[TL_PATH_MAX], const char *settings,
                                             struct tl_why *why);

/* What the routine tells of a file.  The numbers are stored. */
enum tl_inbox_told { TL_INBOX_TAKEN, TL_INBOX_REFUSED, TL_INBOX_REPLACED, TL_INBOX_TO_REVIEW };
#define TL_INBOX_EVENT_TEXT 80u
/* The key of that event, which is the same wherever the file has moved. */
void tl_inbox_event(char out[TL_INBOX_EVENT_TEXT], const struct tl_inbox_file *file,
                    enum tl_inbox_told told);

/* tl_inbox_is_temporary: the name is hidden, or that of an unfinished upload. */
bool tl_inbox_is_temporary(const char *name);
/* tl_inbox_is_note: it is the reason beside a file. */
bool tl_inbox_is_note(const struct tl_inbox_file *file);
/* tl_inbox_holds: a file that may have payments waits, is being read or has failed, or the folder
 * cannot be listed.  `why` then says which, without the file's name, which may be a person's. */
bool tl_inbox_holds(const char *top, struct tl_why *why);

/* tl_inbox_now_s is the time by the clock that stamps the folder's files. */
TL_MUST_USE enum tl_status tl_inbox_now_s(int64_t *now_s, const char *top, struct tl_why *why);
/* tl_inbox_is_open: the kernel says that a program has the file open for writing. */
bool tl_inbox_is_open(const char *top, const struct tl_inbox_file *file);

struct tl_inbox_move {
    const char *from; /* trees */
    const char *to;
    const char *note; /* written beside the file first; optional */
};
/* tl_inbox_move never replaces a file: if the name is taken, it changes file->name. */
TL_MUST_USE enum tl_status tl_inbox_move(const char *top, struct tl_inbox_file *file,
                                         const struct tl_inbox_move *move, struct tl_why *why);
/* tl_inbox_path_after is the path that the file will have once it has moved to that tree. */
void tl_inbox_path_after(char out[TL_PATH_MAX], const char *top, const char *tree,
                         const struct tl_inbox_file *file);
/* tl_inbox_put drops a new file in that one's folder and group, under its name. */
TL_MUST_USE enum tl_status tl_inbox_put(const char *top, const struct tl_inbox_file *like,
                                        struct tl_bytes content, struct tl_why *why);
/* The same among the failed files, with the reason. */
TL_MUST_USE enum tl_status tl_inbox_put_failed(const char *top, const struct tl_inbox_file *like,
                                               struct tl_bytes content, const char *note,
                                               struct tl_why *why);
/* tl_inbox_release puts every claimed file back. */
TL_MUST_USE enum tl_status tl_inbox_release(const char *top, struct tl_why *why);
/* tl_inbox_prune deletes the folders done/DATE before that day. */
void tl_inbox_prune(const char *top, int32_t before);

#endif
