/* Gives the product the longest texts that its doors let in.  A build with TL_VERIFY stops if one
 * of them is cut to fit a buffer, so each request here need only be answered, or refused. */
#include "hosting.h"
#include "sending.h"

#include "office_settings/forms.h"

#include "tl/settings.h"

#define LONGEST 5000 /* of a text that may be a whole file */

/* clang-format off */
#define ROUTE(...)
#define GUEST(method, path, operation) extern const struct tl_operation operation;
#define OWN_ROUTE(...)
#include "tl/routes.def"
#undef ROUTE
#undef GUEST

static const struct {
    const struct tl_operation *operation;
    bool for_guest;
} routes[] = {
#define ROUTE(method, path, tag, operation, ...) {&operation, false},
#define GUEST(method, path, operation)           {&operation, true},
#include "tl/routes.def"
};
/* clang-format on */

static const char *repeated(const char *piece, int64_t times)
{
    static char room[4 * LONGEST + 1];
    char *end = room;

    for (*end = '\0'; times > 0; times--)
        end = stpcpy(end, piece);
    return format("%s", room);
}

/* ---- operations ---- */

struct request {
    const struct tl_param *stretched; /* the parameter that gets the long text */
    const char *piece;                /* of which that text is made */
    bool with_optional;
    size_t invoice;
};

static bool holds(const struct tl_param *param, const struct tl_param *inner)
{
    for (const struct tl_param *p = param->members; p != NULL && p->name != NULL; p++)
        if (holds(p, inner))
            return true;
    return param == inner || (param->element != NULL && holds(param->element, inner));
}

static struct tl_json *arguments_of(const struct request *r, const struct tl_param *params);

/* The long text, or else a value that is likely to be accepted. */
static struct tl_json *value_of(const struct request *r, const struct tl_param *param)
{
    size_t word = 0;

    if (param == r->stretched)
        return tl_json_str(repeated(r->piece, param->max > 0 ? tl_lesser(param->max, LONGEST)
                                                             : TL_PARAM_TEXT_MAX));
    switch (param->kind) {
    case TL_PARAM_TEXT:
    case TL_PARAM_LINES:
        if (tl_param_is_among(param, "case"))
            return tl_json_str(format("INV-%zu", r->invoice));
        if (tl_param_is_among(param, "customer"))
            return tl_json_str(format("K%zu", r->invoice));
        return tl_json_str(tl_param_is_among(param, "state")           ? "TX"
                           : tl_param_is_among(param, "currency")      ? "USD"
                           : tl_param_is_among(param, "email address") ? "ap@example.com"
                                                                       : "plain");
    case TL_PARAM_NUMBER:
    case TL_PARAM_AMOUNT:
        return tl_json_int(tl_greater(param->min, 1));
    case TL_PARAM_FLAG:
        return tl_json_bool(false);
    case TL_PARAM_DAY:
        return tl_json_str(today());
    case TL_PARAM_MOMENT:
        return tl_json_str(format("%sT09:00:00-05:00", today()));
    case TL_PARAM_WORD:
        while (tl_param_word(param, word) == NULL)
            word++;
        return tl_json_str(tl_param_word(param, word));
    case TL_PARAM_LIST:
        return tl_json_list_of(value_of(r, param->element));
    case TL_PARAM_OBJECT:
        return arguments_of(r, param->members);
    case TL_PARAM_MAP:
        return TL_OBJECT(TL_TREE(repeated(r->piece, 300), value_of(r, param->element)));
    }
    return NULL;
}

static struct tl_json *arguments_of(const struct request *r, const struct tl_param *params)
{
    const struct tl_param *one_case = tl_param_named(params, "case");
    const struct tl_param *customer = tl_param_named(params, "customer");
    /* An operation that takes either of these refuses both. */
    const struct tl_param *target =
        one_case != NULL && r->stretched != customer ? one_case : customer;
    struct tl_json *args = tl_json_object();

    for (const struct tl_param *p = params; p->name != NULL; p++)
        if (p->required || p == target || holds(p, r->stretched) || p->kind == TL_PARAM_AMOUNT ||
            (r->with_optional && p != customer && p != one_case))
            tl_json_set(args, p->name, value_of(r, p));
    return args;
}

/* Gives the number of requests that got past the check of their arguments. */
static size_t stretch(const struct tl_operation *operation, const struct tl_param *param,
                      size_t invoice)
{
    static const char *const pieces[] = {"x", "7", "\xf0\x9d\x90\x80"};
    size_t ran = 0;

    for (const struct tl_param *p = param->members; p != NULL && p->name != NULL; p++)
        ran += stretch(operation, p, invoice);
    if (param->element != NULL)
        ran += stretch(operation, param->element, invoice);
    if (param->kind != TL_PARAM_TEXT && param->kind != TL_PARAM_LINES)
        return ran;
    for (size_t i = 0; i < 2u * TL_COUNT(pieces); i++) {
        const struct request r = {param, pieces[i / 2u], i % 2u == 1, invoice};
        const struct tl_arguments in = {.operation = operation,
                                        .args = kept(arguments_of(&r, operation->params))};
        struct tl_sink *tree = tl_sink_tree();
        FILE *file = tmpfile();
        struct tl_why why = {0};

        clock_tick();
        if (tl_operation_check(&in, &why) == TL_OK) {
            const enum tl_status status =
                tl_operation_run(member_workspace(), &in, tree, file, &why);

            expect(status != TL_ERR_CORRUPT, "%s: %s", operation->name, why.text);
            ran++;
        }
        tl_sink_free(tree);
        (void)fclose(file);
    }
    return ran;
}

static void every_operation_takes_or_refuses_its_longest_texts(void **state)
{
    size_t ran = 0;
    uint32_t guest;

    (void)state;
    sending_start(NULL);
    /* Each operation has a debt of its own, which no earlier one has closed. */
    for (size_t i = 0; i < TL_COUNT(routes); i++)
        invoice((int)i + 1);
    load();
    guest = guest_add((struct guest_plan){1, TL_GUEST_AGENCY, "Harbor Recovery", 2000, 0});
    for (size_t i = 0; i < TL_COUNT(routes); i++) {
        const struct tl_operation *operation = routes[i].operation;

        act_for(routes[i].for_guest ? guest : 0);
        for (const struct tl_param *p = operation->params; p != NULL && p->name != NULL; p++)
            ran += stretch(operation, p, i + 1u);
    }
    expect(ran > 1000, "only %zu requests were run", ran);
}

/* ---- lists ---- */

/* What a list brings in is kept, so it also reaches messages, reports and searches. */
static void a_list_with_long_cells_is_loaded_or_refused(void **state)
{
    static const char *const columns[][2] = {
        {"Number", "INV-1"},        {"Customer ID", "K1"},   {"Customer", "Alder Cafe"},
        {"Email", "a@example.com"}, {"Phone", "3125550101"}, {"Address", "1 Elm St"},
        {"City", "Chicago"},        {"State", "IL"},         {"ZIP", "60601"},
        {"Contact", "Ann Lee"},     {"Language", "en"},      {"PO Number", "PO-1"},
        {"Description", "Pipes"},   {"Terms", "Net 30"},     {"Currency", "USD"}};
    static const int lengths[] = {99, 199, 490, 3000};
    const char *head = "Date,Due Date,Open Balance";
    const char *rows = "";
    int debts = 0;

    (void)state;
    sending_start(NULL);
    for (size_t c = 0; c < TL_COUNT(columns); c++)
        append(head, ",%s", columns[c][0]);
    for (size_t i = 0; i < TL_COUNT(columns) * TL_COUNT(lengths); i++) {
        const char *row = format("%s,%s,100.00", ago(38), ago(8));

        for (size_t c = 0; c < TL_COUNT(columns); c++)
            append(row, ",%s%s%s",
                   c == i / TL_COUNT(lengths) ? repeated("x", lengths[i % TL_COUNT(lengths)] - 20)
                                              : "",
                   columns[c][1], c < 3 ? format("-%zu", i) : "");
        write_file("long.csv", format("%s\n%s%s\n", head, rows, row));
        (void)tally_exits(ANY_EXIT, "reconcile long.csv --as-of %s --yes", today());
        if (last_exit_code() == 0)
            append(rows, "%s\n", row);
    }
    (void)pass(ANY_EXIT, "");
    EACH (debt, tally("query")) {
        const char *id = text(debt, "case");

        (void)tally_exits(ANY_EXIT, "pay %s 1.00", id);
        (void)perform(&tl_op_case, "{'case': '%s'}", id);
        (void)perform(&tl_op_addresses, "{'case': '%s', 'purpose': 'review'}", id);
        debts++;
    }
    expect(debts > 20, "only %d debts were loaded", debts);
    (void)perform(&tl_op_customers, "{}");
    (void)perform(&tl_op_tasks, "{}");
}

/* ---- settings ---- */

/* The change is only checked and stored, because no routine runs here. */
static void ask_with_long_value(enum tl_setting setting, const char *form,
                                const struct tl_json *usual, const char *key)
{
    static const int lengths[] = {60, 190, 490, 3000};
    static unsigned asked;

    for (size_t i = 0; i < 2u * TL_COUNT(lengths); i++) {
        struct tl_json *values = kept(tl_json_object());
        struct tl_json *change = NULL;
        struct tl_why why = {0};

        tl_json_merge(values, usual);
        tl_json_set_str(values, key,
                        i % 2u == 0 ? repeated("7", lengths[i / 2u])
                                    : format("%s@example.com", repeated("x", lengths[i / 2u])));
        expect(tl_setting_ask(member_workspace(),
                              &(struct tl_setting_request){.setting = setting,
                                                           .subject = form,
                                                           .values = values,
                                                           .reference = format("long-%u", asked++),
                                                           .name = "Ann"},
                              &change, &why) != TL_ERR_CORRUPT,
               "%s: %s", key, why.text);
        tl_json_free(change);
    }
}

static void every_setting_takes_or_refuses_long_values(void **state)
{
    static const enum tl_setting others[] = {TL_SETTING_MAIL,       TL_SETTING_MODE,
                                             TL_SETTING_TEMPLATE,   TL_SETTING_SCHEDULE,
                                             TL_SETTING_TEST_EMAIL, TL_SETTING_LOGIN};
    const struct tl_json *usual;

    (void)state;
    sending_start(NULL);
    for (const struct tl_setting_form *form = tl_setting_forms; form->name != NULL; form++) {
        struct tl_json *presets = kept(tl_json_object());

        for (const struct tl_setting_field *f = form->fields; f->key != NULL; f++)
            tl_json_set_given(presets, f->key,
                              f->preset != NULL ? f->preset
                              : f->required     ? "plain"
                                                : NULL);
        for (const struct tl_setting_field *f = form->fields; f->key != NULL; f++)
            ask_with_long_value(TL_SETTING_FORM, form->name, presets, f->key);
    }
    usual = parse(
        "{\"from\": \"ar@example.com\", \"mode\": \"test\", \"language\": \"en\", \"template\": "
        "\"demand\","
        " \"policy\": \"us-commercial\", \"login\": \"google\", \"account\": \"ar@example.com\"}");
    for (size_t i = 0; i < TL_COUNT(others); i++)
        for (const char *const *key = tl_setting_keys(others[i]); *key != NULL; key++)
            ask_with_long_value(others[i], NULL, usual, *key);
    ask_with_long_value(TL_SETTING_FORM, repeated("x", 300), usual, "from");
}

/* ---- paths ---- */

static void a_path_that_is_too_long_is_refused(void **state)
{
    static const char *const commands[] = {"restore", "demo --dir", "context add far --node"};

    (void)state;
    sending_start(NULL);
    for (size_t i = 0; i < TL_COUNT(commands); i++) {
        (void)tally_exits(ANY_EXIT, "%s %s", commands[i], repeated("x", 1100));
        expect(last_exit_code() > 0 && last_exit_code() < 128, "tally %s ended with %d",
               commands[i], last_exit_code());
    }
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        MEMBER_TEST(every_operation_takes_or_refuses_its_longest_texts),
        MEMBER_TEST(a_list_with_long_cells_is_loaded_or_refused),
        MEMBER_TEST(every_setting_takes_or_refuses_long_values),
        MEMBER_TEST(a_path_that_is_too_long_is_refused)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
