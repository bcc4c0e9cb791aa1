/* The review of a plan shows a change of any field.  The fields come from the records' own tables,
 * so a new one fails here until the review has words for it. */
#include "base/mem.h"
#include "client/member_words.h"
#include "consortium.h"

#include "tl/memberdir.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define MEMBERS 4u

static struct consortium town;
static struct consortium_draft draft;
static struct tl_epoch now;
static struct tl_epoch_plan plan;
static struct tl_member_key key;
static uint32_t place;

static void begin(void)
{
    consortium_draft(&draft, &town, MEMBERS);
    plan = (struct tl_epoch_plan){.number = 1};
    key = draft.key[place];
}

/* Not through the decoder, which would refuse many of these plans. */
static char *review(void)
{
    static uint8_t memory[2][65536];
    struct tl_buf members = tl_buf(memory[1], sizeof memory[1]);
    struct tl_epoch next = {plan.number, .suspended = plan.suspended, .removed = plan.removed,
                            .from_height = plan.from_height, .genesis = draft.genesis};
    struct tl_json *words;
    char *text;

    next.genesis.members = (struct tl_list){.count = 0};
    for (uint32_t i = 0; i < draft.count; i++) {
        struct tl_buf keys = tl_buf(memory[0], sizeof memory[0]);

        draft.member[i].keys = (struct tl_list){.count = 0};
        if (i != place || key.name.len > 0)
            tl_list_add(&draft.member[i].keys, &keys, &tl_member_key_record,
                        i == place ? &key : &draft.key[i]);
        tl_list_add(&next.genesis.members, &members, &tl_member_record, &draft.member[i]);
    }
    words = tl_plan_words(&now, &next);
    text = tl_json_dump(words);
    tl_json_free(words);
    return text;
}

static void shows(const char *what, const char *part)
{
    char *text = review();

    if (strstr(text, part) == NULL)
        fail_msg("the review of %s lacks '%s': %s", what, part, text);
    tl_mem_free(text);
}

/* False: other cases change it. */
static bool change(void *record, const struct tl_field *field)
{
    uint8_t *at = (uint8_t *)record + field->offset;
    const struct tl_bytes other = tl_bytes_str("other");

    if (field->kind == TL_FIELD_LIST || strcmp(field->name, "config") == 0 ||
        strcmp(field->name, "format") == 0) /* which has one value */
        return false;
    if (field->kind == TL_FIELD_STR || field->kind == TL_FIELD_BIN)
        memcpy(at, &other, sizeof other);
    else
        at[field->kind == TL_FIELD_KEY ? 31 : 0] ^= 1u;
    return true;
}

static void every_field_shows(void **state)
{
    const struct {
        const struct tl_record *record;
        void *value;
    } parts[] = {{&tl_epoch_plan_record, &plan},
                 {&tl_genesis_record, &draft.genesis},
                 {&tl_member_record, NULL},
                 {&tl_member_key_record, &key}};
    char *unchanged;

    (void)state;
    begin();
    shows("no change", "It changes nothing");
    unchanged = review();
    for (place = 0; place < MEMBERS; place++)
        for (size_t i = 0; i < TL_COUNT(parts); i++)
            for (size_t f = 0; f < parts[i].record->count; f++) {
                const struct tl_field *field = &parts[i].record->fields[f];
                char *text;

                begin();
                if (!change(parts[i].value != NULL ? parts[i].value : &draft.member[place], field))
                    continue;
                text = review();
                if (strcmp(text, unchanged) == 0)
                    fail_msg("the review hides a change of %s", field->name);
                tl_mem_free(text);
            }
    place = 0;
    tl_mem_free(unchanged);
}

static void every_role_and_right_shows_by_name(void **state)
{
    (void)state;
    for (uint32_t bit = 0; bit < tl_role_words.count; bit++) {
        begin();
        draft.member[0].roles ^= (uint16_t)(1u << bit);
        shows("a role", tl_role_words.at[bit]);
    }
    for (uint32_t bit = 0; (TL_RIGHTS_SIGNED >> bit) != 0; bit++) {
        begin();
        key.rights = (uint16_t)(1u << bit);
        shows("a right", tl_right_words.at[bit]);
    }
    begin();
    key.name = TL_BYTES_NONE;
    shows("a lost key", "loses its key");
    begin();
    draft.count--;
    shows("a lost member", "is left out");
    begin();
    now.genesis.members.count--;
    shows("a new member", "joins, and can read");
    now.genesis.members.count++;
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_field_shows),
                                       cmocka_unit_test(every_role_and_right_shows_by_name)};

    consortium_init(&town, MEMBERS);
    tl_epoch_first(&now, &town.genesis);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
