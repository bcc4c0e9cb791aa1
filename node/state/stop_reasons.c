/* Finds the reason for which tallyd ends, and tells the operator. */
#include "stop_reasons.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

static const struct {
    const char *code;
    const char *cause;
    const char *remedy;
} reasons[] = {
#define STOP(name, code, cause, remedy) {code, cause, remedy},
#include "stop_reasons.def"
#undef STOP
};

/* These can meet any step, and say more than the step does.  RocksDB passes them on only as text.
 */
static const struct {
    int error;
    enum tl_stop_reason reason;
} system_errors[] = {{EACCES, TL_STOP_PERMISSIONS}, {EPERM, TL_STOP_PERMISSIONS},
                     {ENOSPC, TL_STOP_DISK_FULL},   {EDQUOT, TL_STOP_DISK_FULL},
                     {EIO, TL_STOP_DISK},           {EROFS, TL_STOP_DISK},
                     {EMFILE, TL_STOP_MEMORY},      {ENOMEM, TL_STOP_MEMORY}};

/* For a failure that no step has given a reason. */
static const struct {
    enum tl_status status;
    enum tl_stop_reason reason;
} statuses[] = {{TL_ERR_CORRUPT, TL_STOP_DAMAGE},  {TL_ERR_WOULD_DOUBLE_SIGN, TL_STOP_JOURNAL},
                {TL_ERR_CONFLICT, TL_STOP_IN_USE}, {TL_ERR_REFUSED, TL_STOP_RELEASE},
                {TL_ERR_IO, TL_STOP_DISK},         {TL_ERR_STORE, TL_STOP_DISK}};

enum tl_status tl_stop_for(enum tl_stop_reason reason, enum tl_status status, struct tl_why *why)
{
    if (status != TL_OK && why != NULL && why->field == NULL)
        why->field = reasons[reason].code;
    return status;
}

static enum tl_stop_reason reason_of(enum tl_status status, const struct tl_why *why)
{
    /* A port below 1024 is refused with the same words as a file. */
    const bool port =
        why->field == reasons[TL_STOP_ADDRESS].code || why->field == reasons[TL_STOP_CLIENTS].code;

    if (status == TL_ERR_NO_MEMORY)
        return TL_STOP_MEMORY;
    for (size_t i = 0; i < sizeof system_errors / sizeof system_errors[0] && !port; i++)
        if (strstr(why->text, strerror(system_errors[i].error)) != NULL)
            return system_errors[i].reason;
    if (status == TL_ERR_WRONG_CHAIN && why->field != reasons[TL_STOP_PEERS].code)
        return TL_STOP_OTHER_LEDGER;
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0] && why->field != NULL; i++)
        if (strcmp(why->field, reasons[i].code) == 0)
            return (enum tl_stop_reason)i;
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++)
        if (statuses[i].status == status)
            return statuses[i].reason;
    return TL_STOP_BUG;
}

int tl_stop_say(enum tl_status status, const struct tl_why *why)
{
    const enum tl_stop_reason reason = reason_of(status, why);

    (void)fprintf(
        stderr,
        "tallyd: %s\n  cause: %s\n  remedy: %s\n  see: docs/operate/troubleshooting.md#%s\n",
        why->text[0] != '\0' ? why->text : tl_status_text(status), reasons[reason].cause,
        reasons[reason].remedy, reasons[reason].code);
    return tl_status_exit(status);
}
