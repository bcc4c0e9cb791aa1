/* The figures of the law in a policy document. */
#include "compile.h"

#include "tl/check.h"
#include "tl/law.h"
#include "tl/law_table.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { FIXED_KEYS = 9 }; /* of a row, without its numbers */

static bool names_nobody(const char *text)
{
    static const char *const words[] = {
        "",           "0",       "n",     "no",  "off",     "false",        "null",
        "none",       "nobody",  "never", "n/a", "not yet", "not reviewed", "not yet reviewed",
        "unreviewed", "pending", "todo",  "tbd"};
    size_t len = strlen(text);

    while (len > 0 && strchr(" .!?-~", text[len - 1u]) != NULL)
        len--;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (strlen(words[i]) == len && strncasecmp(text, words[i], len) == 0)
            return true;
    return false;
}

void tl_compile_reviewer(struct compile *c, const struct tl_yaml_node *map, struct tl_law_row *row)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, "reviewed");

    tl_compile_text(c, node, row->reviewed, sizeof row->reviewed);
    if (node != NULL && names_nobody(row->reviewed))
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "\"reviewed: %s\" would count as a review; name who reviewed the row, "
                        "or leave the key out",
                        row->reviewed);
}

/* Below the country, members may have codes of their own. */
static bool is_us_code(const char *area)
{
    return tl_law_lies_in(tl_bytes_str(area), "US") &&
           strpbrk(area, "abcdefghijklmnopqrstuvwxyz ") == NULL;
}

bool tl_compile_declares(const struct tl_law_row *row, const char *area)
{
    return row->rule == TL_LAW_JU_01 && tl_law_lies_in(tl_bytes_str(area), row->area);
}

void tl_compile_area_check(struct compile *c, const struct tl_yaml_node *node,
                           const struct tl_law_row *row, bool declared)
{
    const struct tl_law_rule *rule = tl_law_rule((enum tl_law)row->rule);

    if ((declared || tl_law_lies_in(tl_bytes_str(row->area), rule->area)) &&
        (strncasecmp(row->area, "US", 2) != 0 || is_us_code(row->area)))
        return;
    tl_compile_fail(
        c, node, TL_ERR_RANGE,
        "a row of %s for \"%s\" would bind no US debt; write the jurisdiction like US or US-NY",
        rule->id, row->area);
}

/* Catches a figure in another unit, such as 2100 for 9 pm. */
static int64_t figure_most(const char *name)
{
    static const struct {
        const char *name;
        int64_t most;
    } limits[] = {{"from_min", 1440},
                  {"to_min", 1440},
                  {"percent", 100},
                  {"revives", 2},
                  {"extinguishes", 1}};

    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++)
        if (strcmp(limits[i].name, name) == 0)
            return limits[i].most;
    return 1000000;
}

void tl_compile_figures(struct compile *c, const struct tl_yaml_node *map,
                        const char *const *others, struct tl_law_row *row)
{
    const struct tl_law_rule *rule;
    const char *keys[FIXED_KEYS + TL_LAW_NUMBERS_MAX + 1] = {NULL};
    size_t known = 0;

    if (c->status != TL_OK)
        return;
    rule = tl_law_rule((enum tl_law)row->rule);
    for (; others[known] != NULL && known < FIXED_KEYS; known++)
        keys[known] = others[known];
    for (size_t i = 0; i < TL_LAW_NUMBERS_MAX && rule->number[i] != NULL; i++)
        keys[known++] = rule->number[i];
    (void)tl_compile_map(c, map, keys);
    for (size_t i = 0; i < TL_LAW_NUMBERS_MAX && rule->number[i] != NULL; i++) {
        const char *key = rule->number[i];
        /* Rows that were written before these existed mean 0. */
        const bool optional = strcmp(key, "from_service") == 0 || strcmp(key, "extinguishes") == 0;

        row->number[i] =
            tl_compile_int(c, optional ? tl_yaml_get(map, key) : tl_compile_need(c, map, key), 0,
                           figure_most(key), 0);
    }
}

void tl_compile_law_id(struct compile *c, const struct tl_yaml_node *node, struct tl_law_row *row)
{
    const struct tl_bytes id = tl_compile_bytes(c, node, 8);

    if (id.len > 0 && !tl_law_find(id, &row->rule))
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "there is no rule \"%s\"; docs/reference/rules.md lists them",
                        (const char *)id.ptr);
}

/* Everything of a row but the rule and its numbers. */
static void read_common(struct compile *c, const struct tl_yaml_node *map, struct tl_law_row *row)
{
    tl_compile_text(c, tl_compile_need(c, map, "area"), row->area, sizeof row->area);
    row->from_on = tl_compile_date(c, tl_compile_need(c, map, "from"), 0);
    row->until_on = tl_compile_date(c, tl_yaml_get(map, "until"), TL_DATE_NONE);
    tl_compile_reviewer(c, map, row);
}

static bool comes_before(const struct tl_law_row *a, const struct tl_law_row *b)
{
    int by_area = strcmp(a->area, b->area);

    if (a->rule != b->rule)
        return a->rule < b->rule;
    return by_area != 0 ? by_area < 0 : a->from_on < b->from_on;
}

/* Rows stand in one order whatever the document's. */
static void add_row(struct compile *c, const struct tl_yaml_node *node,
                    const struct tl_law_row *row)
{
    struct tl_policy *policy = c->policy;
    uint32_t at = policy->law_count;

    if (at == TL_LAW_ROWS_MAX)
        tl_compile_fail(c, node, TL_ERR_LIMIT, "a policy can have at most %u compliance rules",
                        TL_LAW_ROWS_MAX);
    if (c->status != TL_OK)
        return;
    for (; at > 0 && comes_before(row, &policy->law[at - 1]); at--)
        policy->law[at] = policy->law[at - 1];
    policy->law[at] = *row;
    policy->law_count++;
}

/* rules: [ID, ...], one row each: rules that have no numbers. */
static void read_many(struct compile *c, const struct tl_yaml_node *map,
                      const struct tl_yaml_node *list)
{
    static const char *const keys[] = {"rules", "area", "from", "until", "reviewed", NULL};
    struct tl_law_row row = {0};

    if (tl_compile_map(c, map, keys) && tl_compile_is(c, list, TL_YAML_LIST))
        read_common(c, map, &row);
    TL_EACH_NODE (at, c, list, TL_YAML_LIST) {
        tl_compile_law_id(c, at, &row);
        if (c->status == TL_OK && tl_law_rule((enum tl_law)row.rule)->number[0] != NULL)
            tl_compile_fail(c, at, TL_ERR_ENCODING,
                            "\"%s\" takes limits or amounts; put it in a separate row",
                            tl_law_rule((enum tl_law)row.rule)->id);
        add_row(c, at, &row);
    }
}

static void read_one(struct compile *c, const struct tl_yaml_node *map)
{
    static const char *const keys[] = {"rule", "area", "from", "until", "reviewed", NULL};
    struct tl_law_row row = {0};

    tl_compile_law_id(c, tl_compile_need(c, map, "rule"), &row);
    read_common(c, map, &row);
    tl_compile_figures(c, map, keys, &row);
    add_row(c, map, &row);
}

/* Reads a list of rows, from that element on. */
static void read_rows(struct compile *c, const struct tl_yaml_node *element)
{
    for (; element != NULL && c->status == TL_OK; element = element->next) {
        const struct tl_yaml_node *many = tl_yaml_get(element, "rules");

        if (element->kind == TL_YAML_SCALAR)
            tl_compile_fail(c, element, TL_ERR_ENCODING,
                            "only the first line under \"law\" can name a shipped set; write each "
                            "other one like {rule: PM-05, area: US, ...}");
        else if (many != NULL)
            read_many(c, element, many);
        else
            read_one(c, element);
    }
}

static void check_areas(struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_policy *policy = c->policy;

    for (uint32_t i = 0; i < policy->law_count; i++) {
        bool declared = false;

        for (uint32_t k = 0; k < policy->law_count; k++)
            declared = declared || tl_compile_declares(&policy->law[k], policy->law[i].area);
        tl_compile_area_check(c, node, &policy->law[i], declared);
    }
}

/* ---- holidays ----------------------------------------------------------- */

static void read_holiday(struct compile *c, const struct tl_yaml_node *map, struct tl_holiday *day)
{
    static const char *const keys[] = {"month", "day", "weekday", "nth", "since", NULL};
    static const int64_t most[] = {12, 31, 6, 5, 9999};
    static const uint8_t days_in[] = {31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    int64_t value[5];

    (void)tl_compile_map(c, map, keys);
    for (size_t i = 0; i < 5; i++)
        value[i] = tl_compile_int(c, tl_yaml_get(map, keys[i]), 0, most[i], 0);
    *day = (struct tl_holiday){(uint8_t)value[0], (uint8_t)value[1], (uint8_t)value[2],
                               (uint8_t)value[3], (int32_t)value[4]};

    /* The contract accepts these mistakes, and then counts the day that was meant as a business
     * day. */
    if (day->month > 0 && day->day > days_in[day->month - 1])
        tl_compile_fail(c, map, TL_ERR_ENCODING, "month %d has no day %d", day->month, day->day);
    /* `nth: 0` says that the weekday is not meant. */
    if (day->day != 0 && tl_yaml_get(map, "weekday") != NULL && tl_yaml_get(map, "nth") == NULL)
        tl_compile_fail(c, map, TL_ERR_ENCODING,
                        "a holiday has either a day, or a weekday and nth");
}

static void read_holidays(struct compile *c, const struct tl_yaml_node *node)
{
    struct tl_policy *policy = c->policy;

    TL_EACH_NODE (element, c, node, TL_YAML_LIST)
        if (tl_compile_has_room(c, element, policy->holiday_count, TL_HOLIDAYS_MAX, "holidays"))
            read_holiday(c, element, &policy->holiday[policy->holiday_count++]);
}

/* ---- inherited rows ------------------------------------------------------ */

static int32_t last_day_of(const struct tl_law_row *row)
{
    return row->until_on == TL_DATE_NONE ? TL_DATE_MAX : row->until_on;
}

/* Adds a shipped row for the days that the policy's own rows of that rule and area leave open.  To
 * drop it altogether would switch the rule off for the days before an own row begins. */
static void inherit_row(struct compile *c, const struct tl_yaml_node *node, struct tl_law_row row)
{
    const struct tl_policy *policy = c->policy;
    const int32_t last_on = last_day_of(&row);

    while (c->status == TL_OK && row.from_on <= last_on) {
        const struct tl_law_row *own = policy->law;
        struct tl_law_row before = row;

        while (own < policy->law + policy->law_count &&
               (own->rule != row.rule || strcmp(own->area, row.area) != 0 ||
                own->from_on > last_on || last_day_of(own) < row.from_on))
            own++;
        if (own == policy->law + policy->law_count) {
            add_row(c, node, &row);
            return;
        }
        before.until_on = own->from_on - 1;
        row.from_on = last_day_of(own) + 1;
        if (before.from_on <= before.until_on)
            add_row(c, node, &before);
    }
}

static void inherit(struct compile *c, const struct tl_yaml_node *name)
{
    static const char *const sets[] = {"us-consumer", "us-commercial", "uk-eu-unreviewed", "fines"};
    const unsigned char *const texts[] = {tl_shipped_us_consumer, tl_shipped_us_commercial,
                                          tl_shipped_uk_eu_unreviewed, tl_shipped_fines_strict};
    const uint8_t set = tl_compile_word(c, name, &(struct tl_names){sets, 4}, 0);
    struct tl_yaml doc;
    struct compile shipped = {&doc, NULL, c->why, TL_OK};

    if (c->status == TL_OK)
        c->status = tl_yaml_parse(&doc, sets[set], tl_bytes_str((const char *)texts[set]), c->why);
    if (c->status != TL_OK)
        return;
    shipped.policy = calloc(1, sizeof *shipped.policy);
    if (shipped.policy == NULL) {
        tl_compile_fail(c, name, TL_ERR_NO_MEMORY, "out of memory");
    } else {
        read_rows(&shipped, tl_yaml_get(doc.root, "law")->first);
        for (uint32_t i = 0; i < shipped.policy->law_count; i++)
            inherit_row(c, name, shipped.policy->law[i]);
        free(shipped.policy);
    }
    shipped.policy = c->policy;
    if (tl_yaml_get(c->doc->root, "holidays") == NULL)
        read_holidays(&shipped, tl_yaml_get(doc.root, "holidays"));
    TL_CHECK(shipped.status == TL_OK);
    tl_yaml_free(&doc);
}

/* law: SET, or a list of rows that may begin with a SET. */
void tl_compile_law(struct compile *c)
{
    const struct tl_yaml_node *law = tl_yaml_get(c->doc->root, "law");
    const struct tl_yaml_node *first =
        law != NULL && law->kind == TL_YAML_SCALAR ? law : tl_compile_first(c, law, TL_YAML_LIST);
    const bool inherits = first != NULL && first->kind == TL_YAML_SCALAR;

    if (first != law)
        read_rows(c, inherits ? first->next : first);
    if (inherits)
        inherit(c, first);
    check_areas(c, law);
    read_holidays(c, tl_yaml_get(c->doc->root, "holidays"));
}
