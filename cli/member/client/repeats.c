/* Finds the entry that a repeat repeats in its case's history, and names what differs. */
#include "repeats.h"

#include "tl/replay.h"

#include "base/mem.h"
#include "requests.h"

#define VALUE_TEXT 48u

struct decoded {
    struct tl_entry entry;
    union tl_body body;
};

static bool decode(struct decoded *out, struct tl_bytes bytes)
{
    return tl_entry_decode(&out->entry, &out->body, NULL, bytes) == TL_OK;
}

/* Where the contract finds the id of a payment; NULL for other entries. */
static struct tl_bytes *payment_id(struct decoded *d)
{
    if (d->entry.type == TL_ENTRY_PAYMENT)
        return &d->body.payment.payment;
    return d->entry.type == TL_ENTRY_PAYMENT_SHARE ? &d->body.share.payment : NULL;
}

/* A payment without an id goes by its reference. */
static struct tl_bytes payment_named(struct decoded *d)
{
    struct tl_bytes *id = payment_id(d);

    if (id != NULL && id->len == 0)
        *id = d->entry.ext_ref;
    return id != NULL ? *id : TL_BYTES_NONE;
}

/* ---- what differs ---- */

static void add_change(char what[TL_REPEAT_TEXT], const char *name, const char *was,
                       const char *now)
{
    size_t at = strlen(what);
    TL_SCOPED char *text = strcmp(was, now) == 0
                               ? tl_text_print("%s differs", name)
                               : tl_text_print("%s was %s and is now %s", name, was, now);

    if (at + strlen(text) + sizeof "; ; ..." <= TL_REPEAT_TEXT)
        TL_FORMAT_INTO(what + at, TL_REPEAT_TEXT - at, "%s%s", at > 0 ? "; " : "", text);
    else if (strstr(what, "; ...") == NULL)
        tl_shorten_more(what, TL_REPEAT_TEXT, "; ...");
}

static void date_words(char text[VALUE_TEXT], int32_t date)
{
    if (date == TL_DATE_NONE)
        TL_FORMAT_INTO(text, VALUE_TEXT, "none");
    else
        tl_date_text(text, date);
}

/* A field as a number, or as bytes. */
struct value {
    int64_t number;
    struct tl_bytes bytes;
};

static struct value value_of(const struct tl_field *field, const union tl_body *body)
{
    const void *at = (const uint8_t *)body + field->offset;

    switch (field->kind) {
    case TL_FIELD_U8:
    case TL_FIELD_ENUM:
    case TL_FIELD_BOOL:
        return (struct value){.number = *(const uint8_t *)at};
    case TL_FIELD_U16:
        return (struct value){.number = *(const uint16_t *)at};
    case TL_FIELD_U32:
        return (struct value){.number = *(const uint32_t *)at};
    case TL_FIELD_I32:
        return (struct value){.number = *(const int32_t *)at};
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        return (struct value){.number = *(const int64_t *)at};
    case TL_FIELD_ID:
        return (struct value){.bytes = tl_bytes(at, sizeof(struct tl_id))};
    case TL_FIELD_HASH:
        return (struct value){.bytes = tl_bytes(at, sizeof(struct tl_hash))};
    case TL_FIELD_KEY:
        return (struct value){.bytes = tl_bytes(at, sizeof(struct tl_pubkey))};
    case TL_FIELD_SIG:
        return (struct value){.bytes = tl_bytes(at, sizeof(struct tl_sig))};
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
    case TL_FIELD_RAW:
        return (struct value){.bytes = *(const struct tl_bytes *)at};
    case TL_FIELD_LIST:
        return (struct value){.bytes = ((const struct tl_list *)at)->raw};
    }
    return (struct value){0};
}

/* Binary values all read "0", so the message only names their field. */
static void value_words(char text[VALUE_TEXT], const struct tl_field *field, struct value value)
{
    size_t len = strlen(field->name);
    const char *word =
        field->kind == TL_FIELD_ENUM ? tl_name_of(field->aux, (uint64_t)value.number) : NULL;

    if (word != NULL)
        tl_shorten(text, VALUE_TEXT, "%s", word);
    else if (field->kind == TL_FIELD_STR)
        tl_shorten(text, VALUE_TEXT, "\"%.*s\"", (int)value.bytes.len,
                   value.bytes.len > 0 ? (const char *)value.bytes.ptr : "");
    else if (field->kind == TL_FIELD_I32 && len > 3 && strcmp(field->name + len - 3, "_on") == 0)
        date_words(text, (int32_t)value.number);
    else
        TL_FORMAT_INTO(text, VALUE_TEXT, "%" PRId64, value.number);
}

static void compare_field(char what[TL_REPEAT_TEXT], const struct tl_field *field,
                          const struct decoded *earlier, const struct decoded *later)
{
    struct value a = value_of(field, &earlier->body);
    struct value b = value_of(field, &later->body);
    char was[VALUE_TEXT] = "";
    char now[VALUE_TEXT] = "";

    if (a.number == b.number && tl_bytes_eq(a.bytes, b.bytes))
        return;
    if (a.bytes.len + 3u <= VALUE_TEXT && b.bytes.len + 3u <= VALUE_TEXT) {
        value_words(was, field, a);
        value_words(now, field, b);
    }
    add_change(what, field->name, was, now);
}

static bool is_posting(uint16_t type)
{
    return type == TL_ENTRY_CHARGE || type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE ||
           type == TL_ENTRY_ADJUSTMENT || type == TL_ENTRY_REFUND_PAID;
}

static void compare_head(char what[TL_REPEAT_TEXT], const struct tl_entry *a,
                         const struct tl_entry *b, enum tl_repeat_rule rule)
{
    char was[VALUE_TEXT];
    char now[VALUE_TEXT];

    if (a->value_date != b->value_date && (rule != TL_REPEAT_OF_FILE || is_posting(a->type))) {
        date_words(was, a->value_date);
        date_words(now, b->value_date);
        add_change(what, "date", was, now);
    } else if (rule == TL_REPEAT_STATED && a->event_time_s != 0 && b->event_time_s != 0 &&
               a->event_time_s != b->event_time_s) {
        add_change(what, "time", "", "");
    }
}

/* Both have been through payment_named.  `ignored` names a field, or is "". */
static bool differs(const struct decoded *earlier, const struct decoded *later,
                    enum tl_repeat_rule rule, const char *ignored, char what[TL_REPEAT_TEXT])
{
    const struct tl_type_info *type = tl_type_find(later->entry.type);

    what[0] = '\0';
    if (earlier->entry.type != later->entry.type) {
        add_change(what, "type", tl_type_find(earlier->entry.type)->name, type->name);
        return true;
    }
    for (size_t i = 0; i < type->body->count; i++) {
        const struct tl_field *field = &type->body->fields[i];

        if (strcmp(field->name, ignored) != 0 &&
            (rule != TL_REPEAT_OF_SPLIT ||
             (strcmp(field->name, "amount_minor") != 0 && strcmp(field->name, "directed") != 0)))
            compare_field(what, field, earlier, later);
    }
    compare_head(what, &earlier->entry, &later->entry, rule);
    return what[0] != '\0';
}

bool tl_repeat_differs(struct tl_bytes earlier, struct tl_bytes later, enum tl_repeat_rule rule,
                       char what[TL_REPEAT_TEXT])
{
    struct decoded a;
    struct decoded b;

    if (!decode(&a, earlier) || !decode(&b, later)) {
        TL_FORMAT_INTO(what, TL_REPEAT_TEXT, "the entries cannot be compared");
        return !tl_bytes_eq(earlier, later);
    }
    (void)payment_named(&a);
    (void)payment_named(&b);
    return differs(&a, &b, rule, "", what);
}

static bool has_other_debtor(const struct decoded *a, const struct decoded *b)
{
    return a->entry.type == TL_ENTRY_AGREEMENT && b->entry.type == TL_ENTRY_AGREEMENT &&
           a->body.agreement.subject.len > 0 && b->body.agreement.subject.len > 0 &&
           !tl_bytes_eq(a->body.agreement.subject, b->body.agreement.subject);
}

bool tl_repeat_other_debtor(struct tl_bytes earlier, struct tl_bytes later)
{
    struct decoded a;
    struct decoded b;

    return decode(&a, earlier) && decode(&b, later) && has_other_debtor(&a, &b);
}

/* ---- the history of the case, newest leaf first ---- */

struct sought {
    struct decoded entry;
    struct tl_bytes payment;
    bool by_denied; /* the verdict so far rests on an entry that was denied */
};

/* A reference or payment id of a sought entry, so that a long history is not compared with each. */
struct sought_name {
    struct tl_bytes name;
    size_t sought;
};

TL_ORDER(by_name, struct sought_name, tl_bytes_cmp(a->name, b->name), TL_ASC(sought));

struct walk {
    struct sought_name *name; /* sorted */
    size_t names;
    struct tl_repeat *repeats;
    struct sought *sought;
    size_t count;
    size_t settled;
    enum tl_repeat_rule rule;
    /* An entry's decisions follow it, so the walk meets them first. */
    uint64_t dropped;
    uint64_t denied;
};

static bool is_repeated_by(const struct decoded *earlier, struct tl_bytes payment,
                           const struct sought *later)
{
    const struct tl_entry *entry = &later->entry.entry;

    return (payment.len != 0 && tl_bytes_eq(payment, later->payment)) ||
           (entry->type == earlier->entry.type && entry->guest == earlier->entry.guest &&
            entry->ext_ref.len != 0 && tl_bytes_eq(entry->ext_ref, earlier->entry.ext_ref));
}

static bool has_other_ref(const struct decoded *earlier, const struct tl_repeat *repeat,
                          const struct sought *later)
{
    return repeat->other_ref.len != 0 && earlier->entry.type == later->entry.entry.type &&
           tl_bytes_eq(repeat->other_ref, earlier->entry.ext_ref);
}

/* A payment id that is the reference has its two forms too. */
static bool repeat_differs(const struct decoded *earlier, const struct sought *later,
                           struct tl_repeat *repeat, enum tl_repeat_rule rule)
{
    struct decoded alike = *earlier;
    struct tl_bytes *id = payment_id(&alike);

    if (id != NULL && has_other_ref(earlier, repeat, later) && tl_bytes_eq(*id, repeat->other_ref))
        *id = later->entry.entry.ext_ref;
    /* A mapping that has given up its subject, such as a name, still has the same debts. */
    if (alike.entry.type == TL_ENTRY_AGREEMENT && later->entry.entry.type == TL_ENTRY_AGREEMENT &&
        later->entry.body.agreement.subject.len == 0)
        alike.body.agreement.subject = TL_BYTES_NONE;
    if (repeat->amended && alike.entry.type == TL_ENTRY_AGREEMENT) {
        alike.body.agreement.product = later->entry.body.agreement.product;
        alike.body.agreement.opened_on = later->entry.body.agreement.opened_on;
    } else if (repeat->amended && alike.entry.type == TL_ENTRY_TAKEN_OVER) {
        alike.body.taken_over.commenced_on = later->entry.body.taken_over.commenced_on;
    }
    repeat->only_subject = false;
    if (!differs(&alike, &later->entry, rule, "", repeat->what))
        return false;
    repeat->only_subject =
        !differs(&alike, &later->entry, rule, "subject", (char[TL_REPEAT_TEXT]){0});
    return true;
}

/* A reference is its member's own, and a leaf does not name the member: one entry with the same
 * content is enough.  A denied entry counts only if no other does.
 */
static void see_named(struct walk *w, struct decoded *earlier, uint64_t leaf, struct tl_bytes name)
{
    const bool denied = leaf == w->denied;
    struct tl_bytes payment = payment_named(earlier);

    for (size_t i = TL_FIRST_FROM(w->name, w->names, by_name, &(struct sought_name){name, 0});
         i < w->names && tl_bytes_eq(w->name[i].name, name); i++) {
        struct tl_repeat *repeat = &w->repeats[w->name[i].sought];
        struct sought *sought = &w->sought[w->name[i].sought];
        bool firm = repeat->verdict != TL_REPEAT_NOT_FOUND && !sought->by_denied;

        if ((firm && (denied || repeat->verdict == TL_REPEAT_SAME)) ||
            !(is_repeated_by(earlier, denied ? TL_BYTES_NONE : payment, sought) ||
              has_other_ref(earlier, repeat, sought)))
            continue;
        repeat->verdict =
            repeat_differs(earlier, sought, repeat, w->rule) ? TL_REPEAT_DIFFERS : TL_REPEAT_SAME;
        repeat->leaf = leaf;
        repeat->other_debtor = !denied && has_other_debtor(earlier, &sought->entry);
        sought->by_denied = denied;
        w->settled += repeat->verdict == TL_REPEAT_SAME && !denied;
    }
}

static bool see_decision(struct walk *w, struct tl_bytes bytes)
{
    struct tl_decision decision;
    struct tl_input cause;

    if (tl_record_decode(&tl_decision_record, &decision, bytes) != TL_OK)
        return false;
    if (!tl_list_next(&decision.inputs, &tl_input_record, &cause))
        return true;
    if (decision.type == TL_DECISION_DUPLICATE || decision.type == TL_DECISION_DEFERRED)
        w->dropped = cause.leaf;
    else if (decision.type == TL_DECISION_DENIED)
        w->denied = cause.leaf;
    return true;
}

static enum tl_status see_leaf(struct walk *w, const struct tl_leaf_item *item, struct tl_why *why)
{
    struct tl_leaf leaf;
    struct decoded entry;

    if (tl_record_decode(&tl_leaf_record, &leaf, item->leaf) != TL_OK ||
        (leaf.kind == TL_LEAF_DECISION && !see_decision(w, leaf.bytes)))
        return tl_undecodable(NULL, why);
    /* A type that only a later release knows is not the type of any entry of ours. */
    if (leaf.kind == TL_LEAF_ENTRY && item->index != w->dropped && decode(&entry, leaf.bytes)) {
        see_named(w, &entry, item->index, entry.entry.ext_ref);
        see_named(w, &entry, item->index, payment_named(&entry));
    }
    return TL_OK;
}

static struct tl_history_query newest_of(const struct tl_id *case_id)
{
    return (struct tl_history_query){
        .case_id = *case_id, .from = UINT64_MAX, .limit = TL_API_PAGE_MAX};
}

size_t tl_repeats_ask(struct tl_asks *histories, const struct tl_id *case_id)
{
    const struct tl_history_query query = newest_of(case_id);

    return tl_asks_add(histories, &tl_history_query_record, &query);
}

static enum tl_status walk_history(struct walk *w, struct tl_client *client,
                                   const struct tl_repeats_asked *asked, struct tl_why *why)
{
    struct tl_history_query query = newest_of(&w->sought[0].entry.entry.case_id);
    struct tl_leaf_page page = {.more = true};
    enum tl_status status = TL_OK;

    while (page.more && w->settled < w->count && status == TL_OK) {
        struct tl_leaf_item item;

        status = asked != NULL ? tl_asks_take(asked->histories, asked->number, &tl_leaf_page_record,
                                              &page, why)
                               : tl_ask_history(client, &query, &page, why);
        asked = NULL;
        while (status == TL_OK && tl_list_next(&page.leaves, &tl_leaf_item_record, &item))
            status = see_leaf(w, &item, why);
        query.from = page.next;
    }
    return status;
}

static void names_sort(struct walk *w)
{
    w->name = tl_mem_new(3u * w->count + 1u, sizeof *w->name);
    for (size_t i = 0; i < w->count; i++) {
        const struct tl_bytes names[] = {w->sought[i].entry.entry.ext_ref, w->sought[i].payment,
                                         w->repeats[i].other_ref};

        for (size_t k = 0; k < TL_COUNT(names); k++)
            if (names[k].len != 0)
                w->name[w->names++] = (struct sought_name){names[k], i};
    }
    TL_SORT(w->name, w->names, by_name);
}

static void explain_missing(struct tl_repeat *repeat, bool pruned)
{
    if (repeat->verdict != TL_REPEAT_NOT_FOUND)
        return;
    repeat->verdict = pruned ? TL_REPEAT_PRUNED : TL_REPEAT_NOT_FOUND;
    TL_COPY(repeat->what,
            pruned ? "this node has pruned the earlier entry and cannot compare them; ask "
                     "a member that keeps it"
                   : "the earlier entry had no effect either; use a new reference");
}

enum tl_status tl_repeats_judge(struct tl_client *client, struct tl_repeat *repeats, size_t count,
                                enum tl_repeat_rule rule, struct tl_why *why)
{
    return tl_repeats_judge_asked(client, NULL, repeats, count, rule, why);
}

enum tl_status tl_repeats_judge_asked(struct tl_client *client,
                                      const struct tl_repeats_asked *asked,
                                      struct tl_repeat *repeats, size_t count,
                                      enum tl_repeat_rule rule, struct tl_why *why)
{
    struct walk w = {.repeats = repeats,
                     .sought = tl_mem_new(count + 1u, sizeof *w.sought),
                     .count = count,
                     .rule = rule,
                     .dropped = UINT64_MAX,
                     .denied = UINT64_MAX};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++) {
        repeats[i].verdict = TL_REPEAT_NOT_FOUND;
        if (decode(&w.sought[i].entry, repeats[i].entry))
            w.sought[i].payment = payment_named(&w.sought[i].entry);
        else
            status = tl_why_set(why, TL_ERR_ENCODING, "an entry does not decode");
        if (w.sought[i].entry.entry.guest == 0)
            w.sought[i].entry.entry.guest = tl_client_guest(client);
    }
    names_sort(&w);
    if (status == TL_OK)
        status = walk_history(&w, client, asked, why);
    for (size_t i = 0; i < count; i++) {
        if (w.sought[i].by_denied) /* rules before 15 keep the reference of a denied entry */
            repeats[i].verdict = TL_REPEAT_NOT_FOUND;
        explain_missing(&repeats[i], status == TL_ERR_PRUNED);
    }
    tl_mem_free(w.sought);
    tl_mem_free(w.name);
    if (status != TL_ERR_PRUNED)
        return status;
    return tl_why_set(why, TL_OK, "%s", "");
}

enum tl_status tl_repeat_status(const struct tl_repeat *repeat, struct tl_why *why)
{
    if (repeat->verdict == TL_REPEAT_SAME)
        return TL_OK;
    return tl_why_set(
        why, repeat->verdict == TL_REPEAT_PRUNED ? TL_ERR_PRUNED : TL_ERR_CONFLICT,
        "it has no effect, because its reference or payment id is already recorded%s: %s",
        repeat->verdict == TL_REPEAT_DIFFERS ? " with other content" : "", repeat->what);
}
