/* Checks the size of a stream, and its ratio to the file it came from. */
#include "expansion.h"

#include "tl/input_limits.h"

enum tl_status tl_expansion_check(uint64_t packed, uint64_t unpacked, const char *remedy,
                                  struct tl_why *why)
{
    if (unpacked > TL_STREAM_BYTES_MAX)
        return tl_why_set(why, TL_ERR_LIMIT,
                          "its content is larger than the limit of %u GiB; split the file",
                          (unsigned)(TL_STREAM_BYTES_MAX >> 30));
    if (unpacked > TL_EXPANSION_FROM && packed > 0 && unpacked / TL_EXPANSION_MAX > packed)
        return tl_why_set(
            why, TL_ERR_LIMIT,
            "it unpacks to more than %u times its size, the limit for content over %u MiB; %s",
            TL_EXPANSION_MAX, (unsigned)(TL_EXPANSION_FROM >> 20), remedy);
    return TL_OK;
}
