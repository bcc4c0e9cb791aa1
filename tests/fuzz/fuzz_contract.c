/* Histories out of bytes: any entry any member may write, about a few cases, with amounts
 * and days of the edges, among days that pass.  One case follows the shipped policy, another
 * a policy that is made of bytes, too; a third may be the first one's next owner's.  No entry
 * may stop the contract, leave a case that contradicts itself, or books that are not even: all
 * members run it, so what stops one stops them all. */
#include "fuzz.h"

#include "rig.h"
#include "tl/check.h"
#include "tl/engagement.h"
#include "tl/genesis_schema.h"
#include "tl/guest.h"
#include "tl/policy_yaml.h"

#include <string.h>

enum { OPENED = 19700, DUE = OPENED + 30, STEPS_MAX = 200, CASES = 4, OLD_RULES = 13 };

/* Bytes to choose by; zeros when they are used up. */
struct feed {
    const uint8_t *at;
    size_t left;
};

static uint32_t take(struct feed *feed, uint32_t bound)
{
    uint32_t value = feed->left > 0 ? *feed->at : 0;

    TL_CHECK(bound > 0 && bound <= 256);
    feed->at += feed->left > 0;
    feed->left -= feed->left > 0;
    return value % bound;
}

/* ---- values --------------------------------------------------------------- */

static const char *const words[] = {"",      "agency-a",    "agency-b", "buyer", "city",
                                    "p",     "q",           "r",        "s",     "t",
                                    "US-XX", "us-consumer", "eager",    "email", "by-age"};
enum { WORDS = sizeof words / sizeof words[0], NAMES = 5, NAMES_FROM = 5 }; /* of payments ... */

/* The day of an entry: mostly today, or lately. */
static int32_t day_of(struct feed *feed, int32_t today)
{
    const int32_t days[] = {today,     today,      today,       today,       today - 1,
                            today - 3, today - 30, today - 90,  today - 400, DUE,
                            DUE + 1,   today + 1,  TL_DATE_MIN, TL_DATE_MAX};

    return days[take(feed, sizeof days / sizeof days[0])];
}

/* One that it names: of what is to come, mostly. */
static int32_t day_named(struct feed *feed, int32_t today)
{
    const int32_t days[] = {today,       today + 1,   today + 5,    today + 10,
                            today + 30,  today + 40,  today + 90,   today + 200,
                            today - 1,   today - 30,  today - 200,  DUE,
                            TL_DATE_MIN, TL_DATE_MAX, TL_DATE_NONE, TL_DATE_NONE};

    return days[take(feed, sizeof days / sizeof days[0])];
}

static int64_t amount_of(struct feed *feed, int64_t owed)
{
    const int64_t amounts[] = {
        0,        1,        99,       5000, owed,  owed,   owed - 1,      owed + 1,
        owed / 2, owed / 3, owed * 2, -1,   -5000, 150000, TL_AMOUNT_MAX, 1000};

    return amounts[take(feed, sizeof amounts / sizeof amounts[0])];
}

/* Mostly one that means something there. */
static struct tl_bytes word_for(struct feed *feed, const char *name)
{
    static const char *const fields[][2] = {{"agency", "agency-a"},     {"buyer", "buyer"},
                                            {"policy", "eager"},        {"jurisdiction", "IT"},
                                            {"approver", "J. Doe"},     {"clause", "section 4"},
                                            {"counterpart", "agency-a"}};
    uint32_t any = take(feed, 8);

    for (size_t i = 0; any != 0 && i < sizeof fields / sizeof fields[0]; i++) {
        if (strcmp(fields[i][0], name) == 0)
            return tl_bytes_str(fields[i][1]);
    }
    return tl_bytes_str(words[any == 0 ? take(feed, WORDS) : NAMES_FROM + take(feed, NAMES)]);
}

static uint64_t word_of(struct feed *feed, const struct tl_field *field)
{
    const struct tl_names *names = field->aux;
    uint64_t most = field->max < 255 ? field->max : 255;
    uint64_t value = take(feed, (uint32_t)most + 1);

    while (names != NULL && tl_name_of(names, value) == NULL)
        value = value == 0 ? most : value - 1;
    return value;
}

struct made {
    struct feed *feed;
    struct tl_buf lists;
    int32_t today;
    int64_t owed;
    uint32_t rules;
};

static void fill(struct made *made, const struct tl_record *record, uint8_t *out);

static struct tl_list list_of(struct made *made, const struct tl_field *field)
{
    struct tl_list list = {TL_BYTES_NONE, 0};
    const struct tl_record *record = field->aux;
    uint32_t count = take(made->feed, 4);
    uint64_t element[32];
    int32_t on = made->today;

    TL_CHECK(record->size <= sizeof element);
    for (uint32_t i = 0; i < count && i < field->max; i++) {
        fill(made, record, (uint8_t *)element);
        if (record == &tl_schedule_row_record) { /* days rise, and the sum is what is owed */
            on += 1 + (int32_t)take(made->feed, 90);
            *(struct tl_schedule_row *)(void *)element = (struct tl_schedule_row){
                on, i + 1 < count ? 0 : made->owed, take(made->feed, 200), 0};
        }
        tl_list_add(&list, &made->lists, record, element);
    }
    return list;
}

static void store(void *at, uint64_t value, size_t size)
{
    memcpy(at, &value, size); /* little-endian, like every machine that fuzzes */
}

/* NOLINTNEXTLINE(misc-no-recursion): lists of entries hold no lists */
static void fill(struct made *made, const struct tl_record *record, uint8_t *out)
{
    static const uint8_t hash[TL_HASH_BYTES] = {7};

    memset(out, 0, record->size);
    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];
        uint8_t *at = out + field->offset;
        struct tl_bytes view = TL_BYTES_NONE;
        struct tl_list list;
        struct tl_id id;

        if (field->since > made->rules) /* no node would admit the envelope */
            continue;
        switch (field->kind) {
        case TL_FIELD_U8:
        case TL_FIELD_ENUM:
            store(at, word_of(made->feed, field), 1);
            break;
        case TL_FIELD_BOOL:
            store(at, take(made->feed, 2), 1);
            break;
        case TL_FIELD_U16:
            store(at, strcmp(field->name, "currency") == 0 ? 978u : take(made->feed, 14), 2);
            break;
        case TL_FIELD_U32:
            store(at, take(made->feed, 2) == 0 ? 0 : field->max & 0x5a5a5a5a, 4);
            break;
        case TL_FIELD_U64:
            store(at, take(made->feed, 256), 8);
            break;
        case TL_FIELD_I32:
            store(at, (uint64_t)(int64_t)day_named(made->feed, made->today), 4);
            break;
        case TL_FIELD_I64:
            store(at, (uint64_t)amount_of(made->feed, made->owed), 8);
            break;
        case TL_FIELD_STR:
            view = word_for(made->feed, field->name);
            view.len = view.len > field->max ? 0 : view.len;
            memcpy(at, &view, sizeof view);
            break;
        case TL_FIELD_BIN:
            view.ptr = hash;
            view.len = take(made->feed, 2) == 0 ? 0 : field->max < 32 ? (size_t)field->max : 32;
            memcpy(at, &view, sizeof view);
            break;
        case TL_FIELD_LIST:
            list = list_of(made, field);
            memcpy(at, &list, sizeof list);
            break;
        case TL_FIELD_ID:
            id = rig_id(take(made->feed, CASES + 1)); /* the debt of that case */
            memcpy(at, &id, sizeof id);
            break;
        case TL_FIELD_HASH:
        case TL_FIELD_KEY:
        case TL_FIELD_SIG:
        case TL_FIELD_RAW:
            break;
        }
    }
}

/* ---- entries -------------------------------------------------------------- */

static bool well_formed(const struct tl_entry *entry, const union tl_body *body)
{
    static uint8_t bytes[70000];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_entry again;

    return tl_entry_encode(&out, entry, body) &&
           tl_entry_decode(&again, NULL, NULL, tl_buf_bytes(&out)) == TL_OK;
}

static uint32_t type_count(void)
{
    uint32_t count = 0;

    while (tl_type_at(count) != NULL)
        count++;
    return count;
}

/* Half of what is said is what is said most. */
static const struct tl_type_info *type_of(struct feed *feed)
{
    static const enum tl_type usual[] = {
        TL_ENTRY_PAYMENT,          TL_ENTRY_PAYMENT,          TL_ENTRY_PAYMENT_REVERSAL,
        TL_ENTRY_CHARGE,           TL_ENTRY_ADJUSTMENT,       TL_ENTRY_NOTICE,
        TL_ENTRY_DISPUTE_OPENED,   TL_ENTRY_DISPUTE_RESOLVED, TL_ENTRY_HOLD_SET,
        TL_ENTRY_HOLD_RELEASE,     TL_ENTRY_PLACEMENT_OFFER,  TL_ENTRY_PLACEMENT_ACCEPT,
        TL_ENTRY_PLACEMENT_RECALL, TL_ENTRY_SETTLEMENT_OFFER, TL_ENTRY_SETTLEMENT_ACCEPT,
        TL_ENTRY_PLAN_OFFER,       TL_ENTRY_PLAN_ACCEPT,      TL_ENTRY_PROMISE_TO_PAY,
        TL_ENTRY_CHARGE_OFF,       TL_ENTRY_SCHEDULE,         TL_ENTRY_RECORD,
        TL_ENTRY_LISTED,           TL_ENTRY_DUE_DATE,         TL_ENTRY_UNDO,
        TL_ENTRY_CONFIRMED,        TL_ENTRY_DEBT_FACTS,       TL_ENTRY_MANDATE,
        TL_ENTRY_FURNISHED,        TL_ENTRY_ACDV_OPENED,      TL_ENTRY_ACDV_ANSWER,
        TL_ENTRY_FORWARDED,        TL_ENTRY_COST_ADVANCED,    TL_ENTRY_PLAN_CUSTOM};

    if (take(feed, 2) == 0)
        return tl_type_at(take(feed, type_count()));
    return tl_type_find((uint16_t)usual[take(feed, sizeof usual / sizeof usual[0])]);
}

/* The answer to what was said last: without it hardly anything is ever agreed on. */
static enum tl_type answer_to(enum tl_type said)
{
    static const enum tl_type pairs[][2] = {
        {TL_ENTRY_SETTLEMENT_OFFER, TL_ENTRY_SETTLEMENT_ACCEPT},
        {TL_ENTRY_SETTLEMENT_OFFER_PARTS, TL_ENTRY_SETTLEMENT_ACCEPT},
        {TL_ENTRY_PLAN_OFFER, TL_ENTRY_PLAN_ACCEPT},
        {TL_ENTRY_PLAN_OFFER_INTEREST, TL_ENTRY_PLAN_ACCEPT},
        {TL_ENTRY_PLACEMENT_OFFER, TL_ENTRY_PLACEMENT_ACCEPT},
        {TL_ENTRY_DEBT_SALE, TL_ENTRY_DEBT_SALE_ACCEPT},
        {TL_ENTRY_DEBT_BUYBACK, TL_ENTRY_DEBT_BUYBACK_ACCEPT},
        {TL_ENTRY_SUIT_FILED, TL_ENTRY_JUDGMENT},
        {TL_ENTRY_JUDGMENT, TL_ENTRY_VACATED}};

    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        if (pairs[i][0] == said)
            return pairs[i][1];
    }
    return (enum tl_type)0;
}

/* Whose word it is, as far as the case tells. */
static uint32_t author_of(const struct rig *rig, struct feed *feed, const struct tl_case *c,
                          const struct tl_type_info *type)
{
    uint32_t member = take(feed, 4) == 0                        ? take(feed, RIG_MEMBERS)
                      : type->relation == TL_OF_AGENCY          ? c->agency
                      : type->code == TL_ENTRY_DEBT_SALE_ACCEPT ? BUYER
                      : take(feed, 3) == 0                      ? c->holder
                                                                : c->owner;

    if (tl_is_guest(member) && tl_guest_may_write(type->code) &&
        (type->roles & tl_guest_roles(member)) != 0)
        return member;
    member = tl_host_of(member);
    while ((type->roles & rig->roles[member]) == 0)
        member = (member + 1) % RIG_MEMBERS;
    return member;
}

struct said {
    enum tl_type type;
    uint32_t case_no;
};

/* ---- what other parties record ---- */

/* Bytes would hardly ever name an entry that waits for the owner, so the log is watched. */
static struct review {
    struct tl_body_overrule body; /* without its texts */
    char member[TL_MEMBER_ID_MAX + 1];
    char payment[TL_EXT_REF_MAX + 1];
    struct tl_id case_id;
} last_entry, due;

static void text_keep(char *to, struct tl_bytes text)
{
    if (text.len != 0)
        memcpy(to, text.ptr, text.len);
    to[text.len] = '\0';
}

static void see_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    const struct rig *rig = host;
    struct tl_bytes payment = TL_BYTES_NONE;

    last_entry = (struct review){.body = {.entry_leaf = rig->leaves - 1, .about = entry->type},
                                 .case_id = entry->case_id};
    if (entry->type == TL_ENTRY_PAYMENT) {
        payment = body->payment.payment.len != 0 ? body->payment.payment : entry->ext_ref;
        last_entry.body.amount_minor = body->payment.amount_minor;
    } else if (entry->type == TL_ENTRY_PAYMENT_SHARE) {
        payment = body->share.payment.len != 0 ? body->share.payment : entry->ext_ref;
        last_entry.body.amount_minor = body->share.amount_minor;
    } else if (entry->type == TL_ENTRY_PAYMENT_REVERSAL) {
        payment = body->reversal.payment;
        last_entry.body.amount_minor = body->reversal.fee_minor;
    }
    text_keep(last_entry.payment, payment);
}

static void see_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    (void)host;
    if (decision->type != TL_DECISION_REVIEW_DUE)
        return;
    due = last_entry;
    text_keep(due.member, body->review_due.member);
}

static void answer_review(struct rig *rig, struct feed *feed, int32_t today)
{
    struct review asked = due;
    struct tl_entry entry = {
        .type = TL_ENTRY_OVERRULE, .case_id = asked.case_id, .value_date = today};
    const struct tl_body_reviewed stands = {asked.body.entry_leaf};
    struct tl_case c;

    due = (struct review){0};
    TL_CHECK(tl_case_load(&c, rig->state, &asked.case_id) == TL_OK);
    asked.body.member = tl_bytes_str(asked.member);
    asked.body.payment = tl_bytes_str(asked.payment);
    asked.body.note = tl_bytes_str("untrue");
    if (take(feed, 4) == 0) {
        entry.type = TL_ENTRY_REVIEWED;
        rig_put(rig, c.owner, &entry, &stands);
    } else {
        rig_put(rig, c.owner, &entry, &asked.body);
    }
}

/* The buyer is also everybody's processor, gateway and administrator. */
static void engage(struct rig *rig, uint32_t client, bool active, int32_t today)
{
    const struct tl_body_engagement body = {tl_bytes_str("buyer"), active};

    rig_send(rig, client, TL_ENTRY_ENGAGEMENT, 0, today, NULL, &body);
}

/* The law of the other place was looked up, and has no rules of its own. */
static void agree(struct rig *rig, uint32_t owner, uint32_t no, const char *policy,
                  const char *place)
{
    const struct tl_body_agreement body = {.product = tl_bytes_str("credit-card"),
                                           .jurisdiction = tl_bytes_str(place),
                                           .currency = 978,
                                           .policy = tl_bytes_str(policy),
                                           .opened_on = OPENED,
                                           .due_on = DUE,
                                           .principal_minor = 150000};

    rig_send(rig, owner, TL_ENTRY_AGREEMENT, no, OPENED, NULL, &body);
}

/* The city's agency gets the case, or agency-a's client opens it; or either guest ends. */
static void involve_guest(struct rig *rig, struct feed *feed, uint32_t case_no, int32_t today)
{
    const bool client = take(feed, 2) == 0;
    const uint32_t guest = tl_guest_number(
        1 + take(feed, 2), client ? TL_GUEST_CREDITOR : TL_GUEST_AGENCY, client ? NORTH : CITY);
    struct tl_body_guest terms = {guest, .commission_bp = 3000, .settle_percent = 70};
    struct tl_party_name name;

    terms.active = take(feed, 8) != 0;
    terms.share = client ? 0 : (uint16_t)take(feed, 3);
    rig_send(rig, tl_host_of(guest), TL_ENTRY_GUEST, 0, today, NULL, &terms);
    if (client)
        agree(rig, guest, case_no, "eager", "IT");
    tl_guest_name(guest, &name);
    rig_send(rig, client ? guest : CITY, TL_ENTRY_PLACEMENT_OFFER, case_no, today, NULL,
             &(struct tl_body_offer){.agency = tl_bytes_str(client ? "agency-a" : name.id)});
}

static void match(struct rig *rig, uint32_t owner, uint32_t case_no, int32_t today)
{
    const struct tl_body_person_match body = {.key = {{7}}};

    rig_send(rig, owner, TL_ENTRY_PERSON_MATCH, case_no, today, NULL, &body);
}

/* Answers and engagements, which rules 16 brought.  False: this step is another entry's. */
static bool write_among_parties(struct rig *rig, struct feed *feed, int32_t today)
{
    const uint32_t case_no = 1 + take(feed, CASES);
    const struct tl_id id = rig_id(case_no);
    const uint32_t what = take(feed, 32);
    struct tl_case c;

    if (what < 8 && due.member[0] != '\0') {
        answer_review(rig, feed, today);
    } else if (what == 8) {
        const uint32_t client = take(feed, SOUTH + 1);

        engage(rig, client, take(feed, 3) != 0, today);
    } else if (what <= 11) {
        involve_guest(rig, feed, case_no, today);
    } else if (what > 16 && tl_case_load(&c, rig->state, &id) == TL_OK && c.unconfirmed) {
        struct tl_body_report_answer body = {.report = 1 + take(feed, 3)};

        body.confirmed = take(feed, 2) == 0;
        rig_send(rig, c.owner, TL_ENTRY_REPORT_ANSWERED, case_no, today, NULL, &body);
    } else {
        return false;
    }
    return true;
}

/* ---- any entry ---- */

static void write_one(struct rig *rig, struct feed *feed, int32_t today, struct said *last)
{
    static const uint8_t cases[] = {1, 1, 1, 2, 2, 2, 2, 3, 4};
    static uint8_t lists[4096];
    static union tl_body body;
    enum tl_type answer = take(feed, 4) == 0 ? (enum tl_type)0 : answer_to(last->type);
    const struct tl_type_info *type = answer != 0 ? tl_type_find((uint16_t)answer) : type_of(feed);
    uint32_t case_no = answer != 0 ? last->case_no : cases[take(feed, sizeof cases)];
    struct tl_id id = rig_id(case_no);
    struct tl_case c = {.principal_minor = 150000};
    struct tl_entry entry = {.value_date = day_of(feed, today), .case_id = id};
    struct made made;
    uint32_t member;

    if (type == NULL || type->derived || !type->about_case ||
        !tl_rules_have_type(rig->genesis.rules, type->code))
        return;
    if (tl_case_load(&c, rig->state, &id) != TL_OK) {
        c = (struct tl_case){.principal_minor = 150000, .owner = BUYER, .holder = BUYER};
        type = tl_type_find(TL_ENTRY_AGREEMENT); /* the first word of it */
    }
    made = (struct made){feed, tl_buf(lists, sizeof lists), today, tl_case_balance(&c),
                         rig->genesis.rules};
    member = author_of(rig, feed, &c, type);
    *last = (struct said){(enum tl_type)type->code, case_no};
    entry.type = type->code;
    entry.ext_ref = tl_bytes_str(words[NAMES_FROM + take(feed, NAMES)]);
    if (take(feed, 4) != 0)
        entry.ext_ref = TL_BYTES_NONE;
    fill(&made, type->body, (uint8_t *)&body);
    if (well_formed(&entry, &body))
        rig_put(rig, member, &entry, &body);
}

/* ---- a policy ------------------------------------------------------------- */

static const struct tl_policy *shipped(void)
{
    static struct tl_policy policy;
    struct tl_why why = {0};

    if (policy.rule_count == 0)
        TL_CHECK(tl_policy_yaml_load(&policy, TL_TEST_POLICY, &why) == TL_OK);
    return &policy;
}

static void guard_make(struct feed *feed, struct tl_rule *rule)
{
    static const int64_t amounts[] = {0, 1, 500, 5000, 100000};
    enum tl_feature feature = (enum tl_feature)take(feed, TL_FEATURE_COUNT);

    if (take(feed, 2) == 0)
        feature = TL_FEATURE_BALANCE;
    if (tl_feature_kind(feature) == TL_FEATURE_IS_MONEY) {
        /* Not an argument: compilers take those in different orders. */
        enum tl_op op = (enum tl_op)take(feed, TL_OP_GT + 1);

        rig_clause(rule, feature, op, TL_FEATURE_NONE,
                   amounts[take(feed, sizeof amounts / sizeof amounts[0])]);
    } else if (tl_feature_targets(feature)) {
        rig_clause(rule, feature, TL_OP_NE, TL_FEATURE_NONE, 1);
    }
}

static void rule_make(struct feed *feed, struct tl_policy *policy, uint32_t number)
{
    static const enum tl_feature anchors[] = {
        TL_FEATURE_DUE_ON,     TL_FEATURE_DUE_ON,   TL_FEATURE_DUE_ON,    TL_FEATURE_STAGE_ON,
        TL_FEATURE_PAID_ON,    TL_FEATURE_SENT_ON,  TL_FEATURE_PLACED_ON, TL_FEATURE_DISPUTED_ON,
        TL_FEATURE_PENALTY_ON, TL_FEATURE_OPENED_ON};
    static const enum tl_stage stages[] = {
        TL_STAGE_CURRENT, TL_STAGE_OVERDUE,  TL_STAGE_REMINDING,  TL_STAGE_CONTACT,
        TL_STAGE_DEMAND,  TL_STAGE_INTERNAL, TL_STAGE_REACTIVATED};
    const char id[] = {'r', (char)('a' + number), '\0'};
    struct tl_rule *rule =
        rig_rule(policy, id, (enum tl_action)take(feed, TL_ACTION_ANNOUNCE_RECALL + 1));
    bool asked = rule->action >= TL_ACTION_PERMIT_SUIT && rule->action <= TL_ACTION_PERMIT_ERASURE;

    rule->trigger = asked ? TL_TRIGGER_ASKED : (uint8_t)take(feed, TL_TRIGGER_ASKED);
    rule->anchor = (uint8_t)(asked || rule->trigger == TL_TRIGGER_FACTS
                                 ? TL_FEATURE_NONE
                                 : anchors[take(feed, sizeof anchors / sizeof anchors[0])]);
    rule->days = asked || rule->trigger == TL_TRIGGER_FACTS ? 0 : (int32_t)take(feed, 60);
    rule->times = (uint16_t)(1 + take(feed, 4));
    if (rule->anchor != TL_FEATURE_NONE && take(feed, 2) == 0)
        rule->every_days = (uint16_t)(1 + take(feed, 30));
    if (rule->action == TL_ACTION_ACTION_DUE)
        rule->kind = (uint8_t)take(feed, TL_DUE_DEBIT + 1);
    if (rule->action == TL_ACTION_SET_STAGE) {
        uint32_t to = take(feed, sizeof stages / sizeof stages[0]);

        rule->stage = (uint8_t)stages[to];
        rule->from_stages = to == 0 ? tl_stage_bit(TL_STAGE_OVERDUE)
                            : to + 1 == sizeof stages / sizeof stages[0]
                                ? tl_stage_bit(TL_STAGE_CHARGED_OFF)
                                : tl_stage_bit(stages[take(feed, to)]);
    } else if (take(feed, 4) == 0 && rule->action != TL_ACTION_PERMIT_SUIT) {
        rule->from_stages = TL_STAGES_ALL;
    }
    if (rule->action == TL_ACTION_ASSESS_FEE) {
        rule->bucket = (uint8_t)take(feed, TL_BUCKETS);
        rule->fee = take(feed, 2) == 0 ? TL_FEE_FLAT : TL_FEE_PERCENT;
        rule->amount_minor = rule->fee == TL_FEE_FLAT ? 1 + (int64_t)take(feed, 256) * 9 : 0;
        rule->rate_bp = rule->fee == TL_FEE_FLAT ? 0 : 150;
        rule->basis = rule->fee == TL_FEE_FLAT ? 0 : TL_FEATURE_PAST_DUE;
    }
    for (uint32_t guards = take(feed, 3); guards > 0; guards--)
        guard_make(feed, rule);
}

/* Rules that cannot be so are left out. */
static void policy_make(struct rig *rig, struct feed *feed)
{
    static struct tl_policy policy;
    struct tl_policy_fault fault;

    tl_policy_init(&policy);
    memcpy(policy.name, "eager", sizeof "eager");
    memcpy(policy.title, "of bytes", sizeof "of bytes");
    policy.agency_count = 1;
    policy.agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1, .commission = 1};
    policy.commission_count = 1;
    policy.commission[0] = (struct tl_commission_terms){.name = "half",
                                                        .kind = TL_COMMISSION_BRACKETS,
                                                        .steps = 2,
                                                        .up_to = {3000, 0},
                                                        .rate_bp = {5000, 1234},
                                                        .costs_first = true,
                                                        .tail_days = 20};
    policy.confirm_days = tl_rules_have_deadlines(rig->genesis.rules) ? 9 : 0;
    policy.by_instalment = take(feed, 2) == 0;
    for (uint32_t i = 0; i < TL_HOLDS; i++)
        policy.hold_masks[i] = shipped()->hold_masks[i];
    for (uint32_t i = 1 + take(feed, 14); i > 0; i--) {
        rule_make(feed, &policy, i);
        if (!tl_policy_check(&policy, &fault))
            policy.rule[--policy.rule_count] = (struct tl_rule){0};
    }
    rig_publish(rig, &policy);
}

/* ---- a history ------------------------------------------------------------- */

static void begin(struct rig *rig, uint32_t rules)
{
    const struct tl_body_standing standing = {.accepts = true, .from_on = OPENED};

    rig_open(rig, 0, 1);
    rig_roles(rig, BUYER, TL_ROLE_DEBT_BUYER | TL_ROLES_ENGAGED);
    rig_rules(rig, rules);
    rig_day(rig, OPENED - 1);
    rig_publish(rig, shipped());
    rig_send(rig, NORTH, TL_ENTRY_PLACEMENT_STANDING, 0, OPENED, NULL, &standing);
    agree(rig, CITY, 1, "us-consumer", "US-XX");
    rig_terms(rig, 1, OPENED, 1899);
    if (rules != OLD_RULES)
        engage(rig, CITY, true, OPENED);
}

/* Every history goes on from the same beginning, in an overlay that is thrown away; some by the
 * rules of 0.1.0. */
static void again(struct rig *rig, bool old)
{
    static alignas(64) uint8_t memory[(size_t)64 << 20];
    static struct rig first[2];
    struct rig *from = &first[old];

    if (from->memory == NULL)
        begin(from, old ? OLD_RULES : TL_RULES_NEWEST);
    *rig = *from;
    if (old) /* the last history may have taken up others */
        rig_rules(rig, OLD_RULES);
    tl_arena_init(&rig->arena, memory, sizeof memory);
    rig->state = tl_overlay_new(&rig->arena, from->state, NULL);
    rig->decisions = 0;
    rig->watch = (struct rig_watch){.entry = see_entry, .decision = see_decision, .host = rig};
    due = (struct review){0};
}

/* A case stands where something can still happen to it: with an agency that has it, before a
 * court that was asked, among losses if it is one, at its end if nothing is owed. */
static void stands_somewhere(struct rig *rig, uint32_t case_no)
{
    struct tl_id id = rig_id(case_no);
    struct tl_case c;

    if (tl_case_load(&c, rig->state, &id) != TL_OK)
        return;
    TL_CHECK(c.stage != TL_STAGE_PLACED || c.placement == TL_PLACEMENT_PLACED);
    TL_CHECK(c.stage != TL_STAGE_LEGAL || /* satisfied, with a balance: a person was told */
             (c.legal >= TL_LEGAL_RELEASED && c.legal <= TL_LEGAL_SATISFIED));
    TL_CHECK((c.stage != TL_STAGE_CHARGED_OFF && c.stage != TL_STAGE_REACTIVATED) || c.charged_off);
    TL_CHECK(tl_case_ended(&c) || tl_case_balance(&c) != 0 || c.paid_minor == 0);
    TL_CHECK(c.unapplied_minor == 0 || tl_case_balance(&c) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const int32_t passes[] = {1, 3, 30, 95, 400};
    struct feed feed = {data, size};
    struct said last = {(enum tl_type)0, 0};
    int32_t today = OPENED;
    const uint32_t kind = take(&feed, 6);
    const bool old = kind % 3 == 0;
    const bool among_parties = kind >= 3;
    struct rig rig;

    again(&rig, old);
    rig.tries = true;
    policy_make(&rig, &feed);
    agree(&rig, CITY, 2, "eager", "IT");
    if (among_parties && !old) { /* two owners have debts of one person */
        agree(&rig, BUYER, 3, "us-consumer", "US-XX");
        match(&rig, CITY, 1, today);
        match(&rig, BUYER, 3, today);
    }
    for (uint32_t i = 0; i < STEPS_MAX && feed.left > 0; i++) {
        if (rig.genesis.rules == OLD_RULES && take(&feed, 20) == 0)
            rig_rules(&rig, TL_RULES_NEWEST); /* the members take them up */
        if (among_parties && rig.genesis.rules != OLD_RULES &&
            write_among_parties(&rig, &feed, today))
            continue;
        if (take(&feed, 6) != 0) {
            write_one(&rig, &feed, today, &last);
            continue;
        }
        today += passes[take(&feed, sizeof passes / sizeof passes[0])];
        rig_day(&rig, today - 1);
    }
    for (uint32_t no = 1; no <= CASES && !old; no++)
        stands_somewhere(&rig, no);
    rig_books(&rig);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    size_t len = 100 + (size_t)gen_below(gen, 1500);

    TL_CHECK(len <= cap);
    gen_bytes(gen, out, len);
    return len;
}
