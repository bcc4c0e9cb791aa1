/* Loads libpq on first use, and defines its functions as calls into the loaded library. */
#include "private.h"

#include "tl/check.h"
#include "tl/shared_library.h"

#include <libpq-fe.h>
#include <pthread.h>

static struct {
#define PROCEDURE(name, parameters, arguments)      typeof(name) *(name);
#define FUNCTION(type, name, parameters, arguments) PROCEDURE(name, parameters, arguments)
#include "libpq_functions.def"
#undef PROCEDURE
} libpq;

static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
    static const struct tl_shared_function functions[] = {
#define PROCEDURE(name, parameters, arguments) {#name, &libpq.name},
#include "libpq_functions.def"
#undef PROCEDURE
#undef FUNCTION
    };
    const struct tl_shared_library library = {"PostgreSQL client", TL_LIBPQ_FILE, functions,
                                              TL_COUNT(functions)};

    load_status = tl_shared_library_load(&library, &load_why);
}

enum tl_status tl_db_postgres_load(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? TL_OK : tl_why_set(why, load_status, "%s", load_why.text);
}

#define PROCEDURE(name, parameters, arguments)                                                     \
    void name parameters                                                                           \
    {                                                                                              \
        TL_CHECK(libpq.name != NULL);                                                              \
        libpq.name arguments;                                                                      \
    }
#define FUNCTION(type, name, parameters, arguments)                                                \
    type name parameters                                                                           \
    {                                                                                              \
        TL_CHECK(libpq.name != NULL);                                                              \
        return libpq.name arguments;                                                               \
    }
#include "libpq_functions.def"
