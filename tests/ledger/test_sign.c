/* The Ed25519 acceptance rule (docs/internals/protocol.md, S-1 to S-3) on every edge case
 * C2SP/CCTV publishes: whatever has a small-order or mixed-order point, or is
 * spelled in a second way, is refused; what is left is accepted. */
#include "tl/sign.h"

#include "vectors.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static bool accepted(const json_t *vector)
{
    const char *message = vector_text(vector, "msg");
    struct tl_pubkey key;
    struct tl_sig sig;

    assert_true(tl_unhex(key.b, sizeof key.b, vector_text(vector, "key")));
    assert_true(tl_unhex(sig.b, sizeof sig.b, vector_text(vector, "sig")));
    return tl_pubkey_valid(&key) && tl_sig_verify(&sig, tl_bytes_str(message), &key) == TL_OK;
}

static void test_edge_vectors(void **state)
{
    json_t *all = vector_load("vectors/cctv-ed25519/ed25519vectors.json");
    size_t good = 0;
    size_t i;
    const json_t *vector;

    (void)state;
    if (all == NULL)
        skip();
    json_array_foreach(all, i, vector)
    {
        bool plain = json_array_size(json_object_get(vector, "flags")) == 0;

        if (accepted(vector) != plain)
            fail_msg("vector %zu: %s", i, plain ? "refused" : "accepted");
        good += plain ? 1 : 0;
    }
    assert_true(good > 0);
    print_message("%zu vectors, %zu of them ordinary\n", json_array_size(all), good);
    json_decref(all);
}

static void test_selftest(void **state)
{
    (void)state;
    assert_true(tl_sign_selftest());
}

/* Only the key's own check keeps a key with the point of order 2 in it out: what it signs
 * verifies.  A libsodium whose check lets it pass fails the self-test (CVE-2025-69277). */
static void test_order_two_is_the_keys_to_refuse(void **state)
{
    struct tl_pubkey key;
    struct tl_sig sig;

    (void)state;
    assert_true(tl_unhex(key.b, sizeof key.b,
                         "b0bfe83c17bc76a56d48f558b2e481436367d330d13b69733f32aa0ed50b99f3"));
    assert_true(tl_unhex(sig.b, sizeof sig.b,
                         "ef4f62f8479733ad879cfaced3c89a9c39dd4fc795ef2efa1c3eafe4d729a081"
                         "ea36e8b46f1b9149b542da10fc66edeb4db02faba08caeaf1a8dd1ee7bfb270e"));
    assert_int_equal(tl_sig_verify(&sig, tl_bytes_str("r"), &key), TL_OK);
    assert_false(tl_pubkey_valid(&key));
}

static void test_any_changed_bit_is_refused(void **state)
{
    static const uint8_t seed[TL_SEED_BYTES] = {7};
    uint8_t message[] = "sixty days after notification";
    struct tl_bytes view = tl_bytes(message, sizeof message);
    struct tl_pubkey pub;
    struct tl_seckey sec;
    struct tl_sig sig;

    (void)state;
    tl_keypair(&pub, &sec, seed);
    assert_true(tl_pubkey_valid(&pub));
    tl_sign(&sig, view, &sec);
    assert_int_equal(tl_sig_verify(&sig, view, &pub), TL_OK);
    for (size_t bit = 0; bit < 8 * sizeof sig.b; bit++) {
        sig.b[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_equal(tl_sig_verify(&sig, view, &pub), TL_ERR_SIGNATURE);
        sig.b[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
    for (size_t bit = 0; bit < 8 * sizeof message; bit++) {
        message[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_equal(tl_sig_verify(&sig, view, &pub), TL_ERR_SIGNATURE);
        message[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_edge_vectors),
        cmocka_unit_test(test_selftest),
        cmocka_unit_test(test_order_two_is_the_keys_to_refuse),
        cmocka_unit_test(test_any_changed_bit_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
