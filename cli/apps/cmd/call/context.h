/* context.h -- a node, its ledger and a key under one name, so that nobody types them again.
 *
 * A context is a YAML file, contexts/NAME.yaml, in one of two folders: a person's own
 * ($XDG_CONFIG_HOME/tallystick, else ~/.config/tallystick) and the machine's
 * (/etc/tallystick).  The file `context` beside `contexts` holds the name that is chosen.  A
 * person's context hides one of the machine's of the same name; who has chosen none has the
 * machine's.
 *
 * For each value counts: its option; the context of --context; its environment variable; the
 * context chosen.  An empty name (TALLY_CONTEXT=) is no context at all.  A context's epoch file
 * and member go with its genesis file and are never mixed with another ledger's; its book goes with
 * the key too.  No secrets are in it: of a key it names the file. */
#ifndef TL_CONTEXT_H
#define TL_CONTEXT_H

#include "tl/file.h"

#include "client/genesis_file.h"
#include "opt.h"

#define TL_CONTEXT_NAME_MAX 64u

enum tl_context_value {
    TL_CONTEXT_NODE,
    TL_CONTEXT_GENESIS,
    TL_CONTEXT_KEY,
    TL_CONTEXT_EPOCHS,
    TL_CONTEXT_TO,
    TL_CONTEXT_BOOK, /* a member's own cases, of this ledger and key: book/open.h */
    TL_CONTEXT_RECORDS,
    TL_CONTEXT_VALUES
};
/* The keys in the file, which are the options' names. */
extern const char *const tl_context_keys[TL_CONTEXT_VALUES + 1];

struct tl_context {
    char name[TL_CONTEXT_NAME_MAX + 1];         /* empty: there is none */
    char value[TL_CONTEXT_VALUES][TL_PATH_MAX]; /* empty: not named */
};

/* Where contexts are; an empty path: there is no such folder. */
enum tl_context_whose { TL_CONTEXT_OWN, TL_CONTEXT_MACHINE, TL_CONTEXT_FOLDERS };
struct tl_context_places {
    char folder[TL_CONTEXT_FOLDERS][TL_PATH_MAX];
};
void tl_context_places(struct tl_context_places *places);

/* tl_context_name_ok: 1 to 64 of a-z A-Z 0-9 - . _, beginning with a letter or digit. */
bool tl_context_name_ok(const char *name);
/* tl_context_path writes where the context of that name is, or would be. */
TL_MUST_USE bool tl_context_path(char out[TL_PATH_MAX], const struct tl_context_places *places,
                                 enum tl_context_whose whose, const char *name);
/* tl_context_find reads the context of that name: TL_ERR_NOT_FOUND when no folder has it. */
TL_MUST_USE enum tl_status tl_context_find(struct tl_context *context,
                                           const struct tl_context_places *places, const char *name,
                                           enum tl_context_whose *whose, struct tl_why *why);
/* tl_context_chosen gives the name chosen in a folder; empty: none. */
TL_MUST_USE enum tl_status tl_context_chosen(char name[TL_CONTEXT_NAME_MAX + 1],
                                             const struct tl_context_places *places,
                                             enum tl_context_whose whose, struct tl_why *why);
/* tl_context_choose writes it; NULL: none from now on. */
TL_MUST_USE enum tl_status tl_context_choose(const struct tl_context_places *places,
                                             enum tl_context_whose whose, const char *name,
                                             struct tl_why *why);
/* tl_context_of_dir fills in those of a member's directory: its socket, genesis file, main key. */
TL_MUST_USE enum tl_status tl_context_of_dir(struct tl_context *context, const char *name,
                                             const char *dir, struct tl_why *why);
/* tl_context_save never replaces a context: TL_ERR_CONFLICT. */
TL_MUST_USE enum tl_status tl_context_save(const struct tl_context *context,
                                           const struct tl_context_places *places,
                                           enum tl_context_whose whose, struct tl_why *why);

/* What a command is told, by options, variables and contexts. */
struct tl_told {
    const struct tl_args *args;
    bool looked;  /* the context was looked for */
    bool follows; /* the genesis file is the context's */
    bool key_too; /* and so is the key */
    struct tl_context context;
};

/* tl_context_value gives a value, or NULL where nobody named it; ask for genesis file and key
 * first. The context is read only when it is needed.  Values borrow from *told. */
TL_MUST_USE enum tl_status tl_context_value(struct tl_told *told, enum tl_context_value which,
                                            const char **value, struct tl_why *why);

/* tl_context_variables_note tells who exported variables why a context does nothing. */
void tl_context_variables_note(void);

#endif
