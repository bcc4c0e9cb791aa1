/* Puts each debtor's liability, death and bankruptcy into that debtor's segment of a record. */
#include "metro2_export.h"

#include "tl/check.h"

static const struct {
    enum tl_metro2_field ecoa;
    enum tl_metro2_field indicator;
} fields[] = {
    [TL_METRO2_BASE] = {TL_METRO2_BASE_ECOA_CODE, TL_METRO2_BASE_CONSUMER_INFORMATION_INDICATOR},
    [TL_METRO2_J1] = {TL_METRO2_J1_ECOA_CODE, TL_METRO2_J1_CONSUMER_INFORMATION_INDICATOR},
    [TL_METRO2_J2] = {TL_METRO2_J2_ECOA_CODE, TL_METRO2_J2_CONSUMER_INFORMATION_INDICATOR}};

static bool has_indicator(const struct tl_metro2_person *p)
{
    return tl_metro2_trimmed(p->segment, fields[p->kind].indicator).len > 0;
}

static void put(const struct tl_metro2_person *p, enum tl_metro2_field field, char code)
{
    const bool fits = tl_metro2_set_text(p->segment, field, tl_bytes(&code, 1));

    TL_CHECK(fits);
}

/* The furnisher's own indicator stays: it may know more than the ledger. */
static const char *mark(const struct tl_metro2_person *p, bool dead, char indicator)
{
    if (dead)
        put(p, fields[p->kind].ecoa, 'X');
    if (indicator == '\0' || has_indicator(p))
        return NULL;
    if (indicator == TL_METRO2_UNCLEAR)
        return "blocked: a debtor is bankrupt, and the ledger does not show the chapter or "
               "outcome; "
               "give ConsumerInformationIndicator in the side file";
    put(p, fields[p->kind].indicator, indicator);
    return NULL;
}

/* Nothing ties one of several segments to a debtor, so the furnisher must have marked them. */
static const char *check_several(const struct tl_metro2_debtors *debtors,
                                 const struct tl_metro2_person *person, size_t count)
{
    size_t dead = 0;
    size_t bankrupt = 0;

    for (uint32_t i = 1; i < debtors->count; i++) {
        dead += debtors->dead[i];
        bankrupt += debtors->indicator[i] != '\0';
    }
    for (size_t i = 1; i < count; i++) {
        dead -= dead > 0 &&
                tl_metro2_text(person[i].segment, fields[person[i].kind].ecoa).ptr[0] == 'X';
        bankrupt -= bankrupt > 0 && has_indicator(&person[i]);
    }
    if (dead + bankrupt == 0)
        return NULL;
    return "blocked: one of several joint debtors is dead or bankrupt; give each a J1 or J2 row in "
           "the side file, with ECOACode X or ConsumerInformationIndicator where it applies";
}

const char *tl_metro2_debtors_mark(const struct tl_metro2_line *line,
                                   const struct tl_metro2_person *person, size_t count)
{
    struct tl_metro2_debtors debtors = line->debtors;
    const char *wrong;

    /* Nothing may hold up a deletion. */
    for (uint32_t i = 0; line->deleted != NULL && i < debtors.count; i++)
        debtors.indicator[i] = '\0';
    if (line->first_ecoa != '\0' &&
        tl_metro2_text(person[0].segment, TL_METRO2_BASE_ECOA_CODE).ptr[0] == '1')
        put(&person[0], TL_METRO2_BASE_ECOA_CODE, line->first_ecoa);
    wrong = mark(&person[0], debtors.dead[0], debtors.indicator[0]);
    if (wrong != NULL || count == 1)
        return wrong;
    if (count == 2 && line->joint_ecoa != '\0' && !person[1].own_ecoa)
        put(&person[1], fields[person[1].kind].ecoa, line->joint_ecoa);
    if (count == 2 && debtors.count == 2)
        return mark(&person[1], debtors.dead[1], debtors.indicator[1]);
    return line->deleted != NULL ? NULL : check_several(&debtors, person, count);
}

/* The codes 2, 3, 5 and 7: a joint debtor, an authorized user, a cosigner and a maker. */
char tl_metro2_joint_ecoa(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;
    struct tl_debtor debtor;

    if (!tl_list_next(&facets, &tl_facet_record, &facet) || facet.debtors.count != 2 ||
        !tl_list_next(&facet.debtors, &tl_debtor_record, &debtor) ||
        !tl_list_next(&facet.debtors, &tl_debtor_record, &debtor) ||
        strchr("2357", '0' + debtor.ecoa) == NULL)
        return '\0';
    return (char)('0' + debtor.ecoa);
}

/* Beside a joint debtor the first is one too, and beside a cosigner the maker. */
char tl_metro2_first_ecoa(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;
    struct tl_debtor debtor;
    char code = '\0';

    if (!tl_list_next(&facets, &tl_facet_record, &facet) ||
        !tl_list_next(&facet.debtors, &tl_debtor_record, &debtor))
        return code;
    while (code != '2' && tl_list_next(&facet.debtors, &tl_debtor_record, &debtor))
        if (debtor.ecoa == 2 || debtor.ecoa == 5)
            code = debtor.ecoa == 2 ? '2' : '7';
    return code;
}
