/* Lists the member's consumers for a vendor. */
#include "private.h"

#include "base/date_read.h"
#include "base/tell.h"
#include "result/emit.h"

#include "tl/addresses.h"

static const char *const list_words[TL_SCRUB_LISTS] = {"people", "addresses", "phones"};
const struct tl_names tl_scrub_list_names = {list_words, TL_SCRUB_LISTS};

#define ADDRESS_COLUMNS                                                                            \
    TL_COLUMN("reference", "reference", TEXT), TL_COLUMN("name", "name", TEXT, .personal = true),  \
        TL_COLUMN("first_name", "first name", TEXT, .personal = true),                             \
        TL_COLUMN("last_name", "last name", TEXT, .personal = true),                               \
        TL_COLUMN("address1", "street", TEXT, .personal = true),                                   \
        TL_COLUMN("address2", "unit", TEXT, .personal = true),                                     \
        TL_COLUMN("city", "city", TEXT, .personal = true),                                         \
        TL_COLUMN("state", "state", TEXT, .personal = true),                                       \
        TL_COLUMN("zip", "ZIP code", TEXT, .personal = true)
static const struct tl_column people_columns[] = {
    ADDRESS_COLUMNS, TL_COLUMN("ssn", "SSN", TEXT, .personal = true),
    TL_COLUMN("dob", "born", DATE, .personal = true), TL_COLUMN_END};
static const struct tl_column address_columns[] = {ADDRESS_COLUMNS, TL_COLUMN_END};
static const struct tl_column phone_columns[] = {
    TL_COLUMN("phone", "phone", TEXT, .personal = true), TL_COLUMN("date", "known since", DATE),
    TL_COLUMN_END};
const struct tl_shape tl_scrub_list_shapes[TL_SCRUB_LISTS] = {
    {"scrub.people", "People to check", {{.key = "rows", .list = true, .columns = people_columns}}},
    {"scrub.addresses",
     "Addresses to check",
     {{.key = "rows", .list = true, .columns = address_columns}}},
    {"scrub.phones",
     "Phone numbers to check",
     {{.key = "rows", .list = true, .columns = phone_columns}}}};

struct scrub_lister {
    struct tl_action_session a;
    const char *purpose;
    enum tl_scrub_list list;
    struct tl_sink *sink;
    struct tl_json *phones;
    size_t lacking;
};

static void each_debt(struct scrub_lister *l,
                      void (*take)(struct scrub_lister *, const struct tl_act_debt *))
{
    struct tl_progress progress;

    tl_act_load(&l->a, "c.ended = 0", NULL);
    tl_progress_start(&progress, tl_workspace_listener(l->a.ws), "reading the vault", l->a.debts);
    for (size_t i = 0; i < l->a.debts && l->a.status == TL_OK; i++) {
        if (tl_scrub_is_held(&l->a, &l->a.debt[i]) && l->a.debt[i].c.debt_class == TL_DEBT_CONSUMER)
            take(l, &l->a.debt[i]);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
}

/* ---- people and addresses ---- */

static struct tl_json *row_of(const struct scrub_lister *l, const struct tl_scrub_debtor *d,
                              const char *reference)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("reference", reference), TL_STR("name", d->person.name),
                  TL_STR("first_name", d->first_name), TL_STR("last_name", d->last_name),
                  TL_STR("address1", d->person.street), TL_STR("address2", d->person.street2),
                  TL_STR("city", d->person.city), TL_STR("state", d->person.state),
                  TL_STR("zip", d->person.postcode));

    if (l->list != TL_SCRUB_PEOPLE)
        return row;
    tl_json_set_str(row, "ssn", d->ssn);
    if (d->person.identity.born_on != TL_DATE_NONE)
        tl_json_set_str(row, "dob", TL_DATE(d->person.identity.born_on));
    return row;
}

static void list_debtors(struct scrub_lister *l, const struct tl_act_debt *debt)
{
    struct tl_scrub_debtor d = {.debtors = 1};
    char reference[TL_SCRUB_REFERENCE];

    for (uint8_t i = 0; i < d.debtors && l->a.status == TL_OK; i++) {
        l->a.status = tl_scrub_debtor_read(&d, l->a.ws, debt, i, l->purpose, l->a.why);
        if (d.person.name[0] == '\0' ||
            (l->list == TL_SCRUB_ADDRESSES && d.person.street[0] == '\0'))
            l->lacking++;
        else if (l->a.status == TL_OK)
            l->a.status = tl_emit_row(
                l->sink, 0, row_of(l, &d, tl_scrub_reference(reference, debt, i)), l->a.why);
    }
    tl_wipe(&d, sizeof d);
}

/* ---- phone numbers ---- */

static void add_phone(struct tl_json *phones, const char *phone, const char *since,
                      const char *reference, const char *status)
{
    struct tl_json *known;
    struct tl_json *references;

    if (tl_json_get(phones, phone) == NULL) {
        known = TL_OBJECT(TL_TREE("references", tl_json_array()), TL_STR("date", since));
        tl_json_set(phones, phone, known);
    }
    known = tl_json_keep(tl_json_get(phones, phone));
    references = tl_json_keep(tl_json_get(known, "references"));
    if (strcmp(since, tl_json_get_str(known, "date")) < 0)
        tl_json_set_str(known, "date", since);
    tl_json_set_flag(
        known, "in_use",
        strcmp(status, tl_name_of(&tl_address_status_names, TL_STATUS_REASSIGNED)) != 0 &&
            strcmp(status, tl_name_of(&tl_address_status_names, TL_STATUS_WRONG_PERSON)) != 0);
    tl_json_add(references, tl_json_str(reference));
    tl_json_free(references);
    tl_json_free(known);
}

/* `address` is a row of tl_addresses. */
static const char *since_of(const struct tl_json *address, const char *opened)
{
    const struct tl_json *consents = tl_json_get(address, "consents");
    const char *since = NULL;

    TL_EACH_ITEM (consent, consents) {
        const char *day = tl_json_get_chars(consent, "date");

        if (day != NULL && (since == NULL || strcmp(day, since) < 0))
            since = day;
    }
    return since != NULL ? since : opened;
}

static void gather_phones(struct scrub_lister *l, const struct tl_act_debt *debt)
{
    struct tl_sink *sink = tl_sink_tree();
    char opened[TL_DATE_TEXT];
    char phone[TL_SCRUB_WORD];
    char reference[TL_SCRUB_REFERENCE];

    tl_date_text(opened, debt->c.opened_on);
    l->a.status = tl_addresses(l->a.ws, &(struct tl_case_name){.name = TL_ID_TEXT(&debt->c.id)},
                               l->purpose, sink, l->a.why);
    for (size_t i = 0; i < tl_json_count(tl_sink_tree_value(sink)); i++) {
        const struct tl_json *row = tl_json_at(tl_sink_tree_value(sink), i);
        const char *address = tl_json_get_str(row, "address");

        if (strchr(address, '@') == NULL && tl_scrub_phone(phone, tl_bytes_str(address))[0] != '\0')
            add_phone(l->phones, phone, since_of(row, opened),
                      tl_scrub_reference(reference, debt, (uint8_t)tl_json_get_int(row, "debtor")),
                      tl_json_get_str(row, "status"));
    }
    tl_sink_free(sink);
}

enum tl_status tl_scrub_phones(struct tl_workspace *ws, const char *purpose, struct tl_json **out,
                               struct tl_why *why)
{
    const struct tl_target none = {.name = NULL};
    struct scrub_lister l = {.purpose = purpose, .phones = tl_json_object()};

    *out = l.phones;
    tl_act_open(&l.a, ws, &none, why);
    each_debt(&l, gather_phones);
    return tl_act_free(&l.a);
}

enum tl_status tl_scrub_list(struct tl_workspace *ws, enum tl_scrub_list list, const char *purpose,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target none = {.name = NULL};
    struct scrub_lister l = {.purpose = purpose, .list = list, .sink = sink};

    if ((unsigned)list >= TL_SCRUB_LISTS)
        return tl_why_field(why, TL_ERR_USAGE, "list", "choose people, addresses or phones");
    tl_act_open(&l.a, ws, &none, why);
    if (l.a.status == TL_OK && list == TL_SCRUB_PHONES)
        l.a.status = tl_scrub_phones(ws, purpose, &l.phones, why);
    if (l.a.status == TL_OK)
        l.a.status = tl_emit_begin(sink, &tl_scrub_list_shapes[list], why);
    if (l.phones != NULL) {
        TL_EACH_MEMBER (member, l.phones) {
            struct tl_json *row;

            if (l.a.status != TL_OK || !tl_json_get_bool(member.value, "in_use"))
                continue;
            row = TL_OBJECT(TL_STR("phone", member.key),
                            TL_STR("date", tl_json_get_str(member.value, "date")));
            l.a.status = tl_emit_row(l.sink, 0, row, l.a.why);
        }
    } else
        each_debt(&l, list_debtors);
    if (l.a.status == TL_OK && l.lacking > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "debtors who are not listed for lack of a name%s: %zu",
                list == TL_SCRUB_ADDRESSES ? " or address" : "", l.lacking);
    if (l.a.status == TL_OK)
        l.a.status = tl_emit_end(sink, why);
    tl_json_free(l.phones);
    return tl_act_free(&l.a);
}
