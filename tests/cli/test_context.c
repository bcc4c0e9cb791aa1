/* Contexts: what a file of them says, which one counts, and what counts before it. */
#include "call/context.h"

#include "base/tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* A person's folder and the machine's, both empty. */
struct world {
    char base[64];
    struct tl_context_places places;
    struct tl_why why;
};

static void world_make(struct world *w)
{
    *w = (struct world){.base = "/tmp/test_context_XXXXXX"};
    assert_non_null(mkdtemp(w->base));
    (void)snprintf(w->places.folder[TL_CONTEXT_OWN], TL_PATH_MAX, "%s/tallystick", w->base);
    (void)snprintf(w->places.folder[TL_CONTEXT_MACHINE], TL_PATH_MAX, "%s/etc", w->base);
}

static void write_file(const char *folder, const char *name, const char *text)
{
    char path[TL_PATH_MAX];
    struct tl_why why = {0};

    (void)snprintf(path, sizeof path, "%s/contexts", folder);
    assert_int_equal(tl_dir_make(path, TL_FILE_PUBLIC, &why), TL_OK);
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    assert_int_equal(tl_file_write(path, tl_bytes_str(text), TL_FILE_PUBLIC, &why), TL_OK);
}

static struct tl_context *context_named(const char *name, const char *node)
{
    struct tl_context *context = calloc(1, sizeof *context);

    assert_non_null(context);
    (void)snprintf(context->name, sizeof context->name, "%s", name);
    (void)snprintf(context->value[TL_CONTEXT_NODE], TL_PATH_MAX, "%s", node);
    return context;
}

static void what_is_saved_is_read(void **state)
{
    static const char odd[] = "ipc:///srv/Inkasso 'Nord': #1/api.sock";
    struct tl_context *saved = context_named("nord", odd);
    struct tl_context *read = context_named("", "");
    enum tl_context_whose whose = TL_CONTEXT_MACHINE;
    struct world w;

    (void)state;
    world_make(&w);
    assert_int_equal(tl_context_save(saved, &w.places, TL_CONTEXT_OWN, &w.why), TL_OK);
    assert_int_equal(tl_context_find(read, &w.places, "nord", &whose, &w.why), TL_OK);
    assert_int_equal(whose, TL_CONTEXT_OWN);
    assert_string_equal(read->value[TL_CONTEXT_NODE], odd);
    assert_string_equal(read->value[TL_CONTEXT_KEY], "");
    /* Nothing is written over, and no line is smuggled in. */
    assert_int_equal(tl_context_save(saved, &w.places, TL_CONTEXT_OWN, &w.why), TL_ERR_CONFLICT);
    (void)snprintf(saved->value[TL_CONTEXT_TO], TL_PATH_MAX, "a\nkey: b");
    (void)snprintf(saved->name, sizeof saved->name, "other");
    assert_int_equal(tl_context_save(saved, &w.places, TL_CONTEXT_OWN, &w.why), TL_ERR_USAGE);
    free(saved);
    free(read);
    tl_tree_remove(w.base);
}

static void ones_own_hides_the_machines(void **state)
{
    struct tl_context *read = context_named("", "");
    enum tl_context_whose whose;
    struct world w;

    (void)state;
    world_make(&w);
    write_file(w.places.folder[TL_CONTEXT_MACHINE], "contexts/a.yaml", "node: machine\n");
    assert_int_equal(tl_context_find(read, &w.places, "a", &whose, &w.why), TL_OK);
    assert_int_equal(whose, TL_CONTEXT_MACHINE);
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/a.yaml", "node: own\n");
    assert_int_equal(tl_context_find(read, &w.places, "a", &whose, &w.why), TL_OK);
    assert_int_equal(whose, TL_CONTEXT_OWN);
    assert_string_equal(read->value[TL_CONTEXT_NODE], "own");
    assert_int_equal(tl_context_find(read, &w.places, "b", &whose, &w.why), TL_ERR_NOT_FOUND);
    assert_int_equal(tl_context_find(read, &w.places, "../a", &whose, &w.why), TL_ERR_USAGE);
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/a.yaml", "nodes: own\n");
    assert_int_equal(tl_context_find(read, &w.places, "a", &whose, &w.why), TL_ERR_ENCODING);
    free(read);
    tl_tree_remove(w.base);
}

static void names_are_words(void **state)
{
    static const struct {
        const char *name;
        bool ok;
    } cases[] = {{"acme", true}, {"Acme-2.test_b", true}, {"9", true},  {"", false},   {".", false},
                 {"-a", false},  {"a/b", false},          {"ä", false}, {"a b", false}};
    char longest[TL_CONTEXT_NAME_MAX + 2u];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_int_equal(tl_context_name_ok(cases[i].name), cases[i].ok);
    (void)memset(longest, 'a', sizeof longest);
    longest[TL_CONTEXT_NAME_MAX + 1u] = '\0';
    assert_false(tl_context_name_ok(longest));
    assert_true(tl_context_name_ok(longest + 1));
}

static void one_is_chosen(void **state)
{
    char name[TL_CONTEXT_NAME_MAX + 1];
    struct world w;

    (void)state;
    world_make(&w);
    for (int i = 0; i < TL_CONTEXT_FOLDERS; i++) {
        enum tl_context_whose whose = (enum tl_context_whose)i;

        assert_int_equal(tl_context_chosen(name, &w.places, whose, &w.why), TL_OK);
        assert_string_equal(name, "");
        assert_int_equal(tl_context_choose(&w.places, whose, "acme", &w.why), TL_OK);
        assert_int_equal(tl_context_chosen(name, &w.places, whose, &w.why), TL_OK);
        assert_string_equal(name, "acme");
        assert_int_equal(tl_context_choose(&w.places, whose, NULL, &w.why), TL_OK);
        assert_int_equal(tl_context_chosen(name, &w.places, whose, &w.why), TL_OK);
        assert_string_equal(name, "");
    }
    tl_tree_remove(w.base);
}

/* ---- what counts ---- */

/* `options` are separated by a blank each. */
static const char *told_of(enum tl_context_value which, const char *options,
                           enum tl_status expected)
{
    static char line[128]; /* what is returned may lie here */
    char *argv[4];
    int argc = 0;
    static struct tl_told told; /* what is returned borrows from it */
    static struct tl_args args;
    const char *value = NULL;
    const char *genesis = NULL;
    struct tl_why why = {0};

    (void)snprintf(line, sizeof line, "%s", options);
    for (char *at = line; *at != '\0'; argc++) {
        argv[argc] = at;
        at += strcspn(at, " ");
        if (*at == ' ')
            *at++ = '\0';
    }
    assert_int_equal(tl_opt_parse(&args, NULL, argc, argv), TL_OK);
    told = (struct tl_told){.args = &args};
    if (which >= TL_CONTEXT_EPOCHS)
        assert_int_equal(tl_context_value(&told, TL_CONTEXT_GENESIS, &genesis, &why), TL_OK);
    if (which == TL_CONTEXT_BOOK)
        assert_int_equal(tl_context_value(&told, TL_CONTEXT_KEY, &genesis, &why), TL_OK);
    assert_int_equal(tl_context_value(&told, which, &value, &why), expected);
    return value;
}

static void variables_clear(void)
{
    static const char *const names[] = {"TALLY_NODE",   "TALLY_GENESIS", "TALLY_KEY",
                                        "TALLY_EPOCHS", "TALLY_TO",      "TALLY_CONTEXT"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_int_equal(unsetenv(names[i]), 0);
}

static void options_count_then_variables_then_contexts(void **state)
{
    struct world w;

    (void)state;
    world_make(&w);
    variables_clear();
    assert_int_equal(setenv("XDG_CONFIG_HOME", w.base, 1), 0);
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/first.yaml", "node: one\nto: bank\n");
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/second.yaml", "node: two\n");
    write_file(w.places.folder[TL_CONTEXT_OWN], "context", "first\n");
    assert_string_equal(told_of(TL_CONTEXT_NODE, "", TL_OK), "one");
    assert_string_equal(told_of(TL_CONTEXT_NODE, "--context=second", TL_OK), "two");
    assert_int_equal(setenv("TALLY_CONTEXT", "second", 1), 0);
    assert_string_equal(told_of(TL_CONTEXT_NODE, "", TL_OK), "two");
    assert_int_equal(setenv("TALLY_NODE", "variable", 1), 0);
    assert_string_equal(told_of(TL_CONTEXT_NODE, "", TL_OK), "variable");
    assert_string_equal(told_of(TL_CONTEXT_NODE, "--context=second", TL_OK),
                        "two"); /* it is an option */
    assert_string_equal(told_of(TL_CONTEXT_NODE, "--node=option", TL_OK), "option");
    assert_string_equal(told_of(TL_CONTEXT_NODE, "--context=second --node=option", TL_OK),
                        "option");
    /* An empty name is none; what nobody names is not there. */
    assert_int_equal(setenv("TALLY_CONTEXT", "", 1), 0);
    assert_int_equal(unsetenv("TALLY_NODE"), 0);
    assert_null(told_of(TL_CONTEXT_NODE, "", TL_OK));
    tl_tree_remove(w.base);
}

static void another_ledgers_epochs_are_left_out(void **state)
{
    char file[128];
    char text[640];
    struct world w;

    (void)state;
    world_make(&w);
    variables_clear();
    assert_int_equal(setenv("XDG_CONFIG_HOME", w.base, 1), 0);
    write_file(w.places.folder[TL_CONTEXT_OWN], "genesis", "x");
    (void)snprintf(file, sizeof file, "%s/tallystick/genesis", w.base);
    (void)snprintf(text, sizeof text, "genesis: %s\nepochs: %s\nkey: %s\nto: bank\nbook: mine.db\n",
                   file, file, file);
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/a.yaml", text);
    write_file(w.places.folder[TL_CONTEXT_OWN], "context", "a");
    assert_string_equal(told_of(TL_CONTEXT_EPOCHS, "", TL_OK), file);
    assert_string_equal(told_of(TL_CONTEXT_TO, "", TL_OK), "bank");
    assert_null(told_of(TL_CONTEXT_EPOCHS, "--genesis=mine", TL_OK));
    assert_null(told_of(TL_CONTEXT_TO, "--genesis=mine", TL_OK));
    /* A book is of one ledger and one key. */
    assert_string_equal(told_of(TL_CONTEXT_BOOK, "", TL_OK), "mine.db");
    assert_null(told_of(TL_CONTEXT_BOOK, "--genesis=mine", TL_OK));
    assert_null(told_of(TL_CONTEXT_BOOK, "--key=other", TL_OK));
    tl_tree_remove(w.base);
}

static void a_broken_choice_is_said_only_when_it_counts(void **state)
{
    struct world w;

    (void)state;
    world_make(&w);
    variables_clear();
    assert_int_equal(setenv("XDG_CONFIG_HOME", w.base, 1), 0);
    write_file(w.places.folder[TL_CONTEXT_OWN], "context", "gone\n");
    assert_null(told_of(TL_CONTEXT_NODE, "", TL_ERR_NOT_FOUND));
    assert_string_equal(told_of(TL_CONTEXT_NODE, "--node=option", TL_OK), "option");
    write_file(w.places.folder[TL_CONTEXT_OWN], "contexts/gone.yaml", "key: /nowhere/at/all.key\n");
    assert_null(told_of(TL_CONTEXT_KEY, "", TL_ERR_IO));
    tl_tree_remove(w.base);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_saved_is_read),
        cmocka_unit_test(ones_own_hides_the_machines),
        cmocka_unit_test(names_are_words),
        cmocka_unit_test(one_is_chosen),
        cmocka_unit_test(options_count_then_variables_then_contexts),
        cmocka_unit_test(another_ledgers_epochs_are_left_out),
        cmocka_unit_test(a_broken_choice_is_said_only_when_it_counts),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
