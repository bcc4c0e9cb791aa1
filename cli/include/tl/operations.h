/* tl/operations.h -- the library's operations, described as data (docs/internals/operations.md).
 *
 * A description has an operation's parameters, the rights that it needs, and its result.  The
 * command's options, the API's schema and the page's fields all come from it, and all three check
 * their arguments against it, so they cannot differ.
 * Descriptions are static.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_OPERATIONS_H
#define TL_OPERATIONS_H

#include "tl/actions.h"
#include "tl/record.h"
#include "tl/result.h"
#include "tl/tokens.h"
#include "tl/workspace.h"

enum tl_param_kind {
    TL_PARAM_TEXT,   /* one line of 1 to `max` characters; 0: TL_PARAM_TEXT_MAX */
    TL_PARAM_LINES,  /* the same, with line ends and tabs */
    TL_PARAM_NUMBER, /* a whole number from `min` to `max` */
    TL_PARAM_AMOUNT, /* the same in minor units; or as a person typed it, such as 1,500.00 */
    TL_PARAM_FLAG,
    TL_PARAM_DAY,    /* 2026-03-31 */
    TL_PARAM_MOMENT, /* 2026-03-31T10:00:00-05:00 */
    TL_PARAM_WORD,   /* one of `words` */
    TL_PARAM_LIST,   /* 1 to `max` of `element`; in a query, with commas between them */
    TL_PARAM_OBJECT, /* with `members` */
    TL_PARAM_MAP     /* an object with any keys, whose values are `element` */
};
#define TL_PARAM_TEXT_MAX 200

struct tl_param {
    const char *name; /* NULL ends a list of parameters */
    const char *about;
    enum tl_param_kind kind;
    bool required;
    bool may_be_empty; /* of TEXT */
    bool is_file;      /* of TEXT: it is base64, and a command or a form takes the file itself */
    int64_t min;
    int64_t max;
    const struct tl_names *words;
    const char *(*word_at)(size_t index); /* instead: the words from 0 to `max`, with NULL gaps */
    const struct tl_param *element;
    const struct tl_param *members;
    const char *field; /* what tl_why calls it, if not `name` */
};
/* TL_PARAM("date", "the day of the payment", DAY, .required = true) */
#define TL_PARAM(NAME, ABOUT, ...)                                                                 \
    {                                                                                              \
        .name = (NAME), .about = (ABOUT), .kind = TL_PARAM_##__VA_ARGS__                           \
    }
#define TL_PARAM_END                                                                               \
    {                                                                                              \
        .name = NULL                                                                               \
    }

/* An operation that gives out personal data has the parameter "purpose".  With a purpose it needs
 * the right TL_MAY_VAULT, and the caller logs the read.  Without one it leaves that data out. */
#define TL_PURPOSE "purpose"

struct tl_operation;
struct tl_arguments {
    const struct tl_operation *operation;
    const struct tl_json *args; /* an object that has passed tl_operation_check */
    /* For a request that may come again: what it means by no date, and by no reference.  Both are
     * optional. */
    struct tl_day today;
    const char *ref;
    bool typed;      /* by a person, so an amount may be text, to be read in the debt's currency */
    bool either;     /* "case" may also be a customer's number */
    const char *map; /* optional: the path of a mapping that turns "case" into an id */
    enum tl_doubts doubts;
    bool by_program;            /* it came through the API */
    struct tl_json *candidates; /* optional: an array for the choices that a refusal offers */
    /* Optional: an array.  After a payment, a reversal or a refund, trying the bank inbox again
     * reads every debt.  With this it gets a row instead, for tl_operation_follow_up. */
    struct tl_json *follow_ups;
};

struct tl_operation {
    const char *name; /* unique, such as "record_payment" */
    const char *summary;
    const char *about; /* optional */
    const struct tl_param *params;
    unsigned needs; /* TL_MAY_ bits */
    bool writes;
    enum tl_unit unit; /* what it covers, which its form and its reference say */
    /* The result has `shape`, or one of those that `shapes` gives until it returns NULL. */
    const struct tl_shape *shape;
    const struct tl_shape *(*shapes)(size_t index);
    /* One of these four does the work.  The last three are the library's own functions: they get
     * nothing, the target (tl_in_target), or the text of the first parameter. */
    enum tl_status (*run)(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why);
    enum tl_status (*run_alone)(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why);
    enum tl_status (*run_on_target)(struct tl_workspace *ws, const struct tl_target *target,
                                    struct tl_sink *sink, struct tl_why *why);
    enum tl_status (*run_on_text)(struct tl_workspace *ws, const char *text, struct tl_sink *sink,
                                  struct tl_why *why);
    /* Or the result is a file of this media type. */
    const char *media;
    enum tl_status (*run_file)(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why);
};

/* NULL: no parameter has that name. */
const struct tl_param *tl_param_named(const struct tl_param *params, const char *name);
/* Whether `names`, which has blanks between them and may be NULL, has the parameter's. */
bool tl_param_is_among(const struct tl_param *param, const char *names);
/* NULL: a gap.  tl_param_words is the number of places. */
const char *tl_param_word(const struct tl_param *param, size_t index);
size_t tl_param_words(const struct tl_param *param);
bool tl_param_find(const struct tl_param *param, const char *word, uint8_t *index);
/* tl_param_from_text gives the caller the value that a text in a URL stands for.  Text that does
 * not fit the parameter stays text, which tl_operation_check refuses. */
struct tl_json *tl_param_from_text(const struct tl_param *param, const char *text);
/* tl_param_from_typed does so for a form, where people write 12/31/2026.  TL_ERR_USAGE: a day
 * cannot be read, or has two readings. */
TL_MUST_USE enum tl_status tl_param_from_typed(const struct tl_param *param, const char *text,
                                               struct tl_json **out, struct tl_why *why);
/* tl_param_schema and tl_params_schema give the caller a JSON Schema (2020-12). */
struct tl_json *tl_param_schema(const struct tl_param *param);
struct tl_json *tl_params_schema(const struct tl_param *params);
/* The same of what tl_sink_json writes for a shape.  Any member may be missing. */
struct tl_json *tl_shape_schema(const struct tl_shape *shape);

/* TL_ERR_USAGE: a member is unknown, missing, of another type or out of range.  A null counts as
 * missing. */
TL_MUST_USE enum tl_status tl_operation_check(const struct tl_arguments *in, struct tl_why *why);
/* In that failure's sentence, tl_operation_relabel calls the parameter by the name that a person
 * sees. */
void tl_operation_relabel(struct tl_why *why, const char *label);
/* It needs one of the parameters "case" and "customer". */
bool tl_operation_has_target(const struct tl_operation *operation);
/* The rights that it needs with these arguments. */
unsigned tl_operation_needs(const struct tl_operation *operation, const struct tl_json *args);
/* For a server, which has checked the arguments and the rights.  An operation with `media` takes
 * `file`, any other `sink`.  A key that was revoked fails here, also if the operation would not ask
 * the node. why->field is the name of a parameter, "sure" (enum tl_doubts), or NULL. */
TL_MUST_USE enum tl_status tl_operation_run(struct tl_workspace *ws, const struct tl_arguments *in,
                                            struct tl_sink *sink, FILE *file, struct tl_why *why);

/* Why there is no use in offering the operation for a debt in this state (tl_standing_shape), as a
 * static sentence; or NULL.  `variant` is its step, or "correct" for an agency's credit, or any
 * other text.  With `for_customer`, it is meant for all debts of that debt's customer. */
const char *tl_operation_obstacle(const struct tl_operation *operation, const char *variant,
                                  const struct tl_json *standing, bool for_customer);

/* Only the work, for an operation with a sink. */
TL_MUST_USE enum tl_status tl_operation_call(struct tl_workspace *ws, const struct tl_arguments *in,
                                             struct tl_sink *sink, struct tl_why *why);

/* It only warns of a failure. */
void tl_operation_follow_up(struct tl_workspace *ws, const struct tl_json *row);

/* tl_result_rules gives the caller an array of the rules that a result names as denying or broken,
 * each {rule, citation, says, found} as far as that is known. */
struct tl_json *tl_result_rules(const struct tl_json *result);

#define ROUTE(method, path, tag, operation, ...) extern const struct tl_operation operation;
#define OWN_ROUTE(...)
#define GUEST(...)
#include "tl/routes.def"
#undef ROUTE
#undef OWN_ROUTE
#undef GUEST

extern const struct tl_operation tl_op_connect_write, tl_op_connect_answer;
extern const struct tl_operation tl_op_connect_sftp, tl_op_connect_simplefin;
extern const struct tl_operation tl_op_connect, tl_op_connect_finish, tl_op_connect_poll;
extern const struct tl_operation tl_op_connect_list, tl_op_connect_show, tl_op_connect_remove;

#endif
