/* member.txt, which members hand each other before they know each other: what is read is
 * a member as a genesis file takes one, what is not says why. */
#include "fuzz.h"

#include "tl/check.h"
#include "tl/memberdir.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void use(const struct tl_member *member)
{
    static uint8_t bytes[2][65536];
    struct tl_buf out = tl_buf(bytes[0], sizeof bytes[0]);
    struct tl_buf again = tl_buf(bytes[1], sizeof bytes[1]);
    struct tl_member back;

    tl_record_write(&tl_member_record, member, &out);
    TL_CHECK(!out.full);
    TL_CHECK(tl_record_decode(&tl_member_record, &back, tl_buf_bytes(&out)) == TL_OK);
    tl_record_write(&tl_member_record, &back, &again);
    fuzz_same(&again, tl_buf_bytes(&out));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static uint8_t memory[65536];
    struct tl_why why = {0};
    struct tl_member member;
    struct tl_arena arena;
    char path[64];
    int fd = fuzz_file(tl_bytes(data, size), path);

    tl_arena_init(&arena, memory, sizeof memory);
    if (tl_memberfile_read(&member, path, &arena, &why) == TL_OK)
        use(&member);
    else
        TL_CHECK(why.text[0] != '\0' && member.id.len == 0 && member.tls_cert.len == 0);
    (void)close(fd);
    return 0;
}

#define KEY "3575c2365a7a0263dcab5ea26a629ea4ad90208ff0b8c1286d58ccd668840363"

static const char certificate[] =
    "-----BEGIN CERTIFICATE-----\n"
    "MIIBZTCCAQugAwIBAgIQTJZxdM2odzrWHnjtmuuWjDAKBggqhkjOPQQDAjAMMQow\n"
    "CAYDVQQDDAFtMCAXDTIwMDEwMTAwMDAwMFoYDzk5OTkxMjMxMjM1OTU5WjAMMQow\n"
    "CAYDVQQDDAFtMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE8m42V0GjXNheU7/6\n"
    "FBCKzGqJRw0LwY//NjmVWMmUiJ+vUEGL4e1pvAzwxj5t0d8WQdZ62kwxvwHKUbNG\n"
    "FDdyf6NNMEswDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwHQYDVR0lBBYw\n"
    "FAYIKwYBBQUHAwEGCCsGAQUFBwMCMAwGA1UdEQQFMAOCAW0wCgYIKoZIzj0EAwID\n"
    "SAAwRQIgS2HNJx7TKnmA2MHIEldbjXVyEkPTsXzYh8VjQvOf4dwCIQCMCFJgDK8W\n"
    "2+LJS6VtSj+jGrHImZNtmsYxefB2f9ElzA==\n"
    "-----END CERTIFICATE-----\n";

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const author[] = {"", "author a all " KEY "\n",
                                         "author a-1 read,submit " KEY " 2030-01-31\n"
                                         "author b evidence " KEY "\n"};
    char roles[128];
    int len;

    tl_words_print(&tl_role_words, (uint16_t)gen_u64(gen), roles, sizeof roles);
    len = snprintf((char *)out, cap,
                   "tallystick member v1\nid m\nroles %s\naddress 127.0.0.1:%u\nconsensus " KEY
                   "\nlog " KEY "\ncosign " KEY "\nvault " KEY "\n%s%s",
                   roles, (unsigned)gen_below(gen, 65536), author[gen_below(gen, 3)], certificate);
    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}
