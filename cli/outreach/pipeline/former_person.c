/* Reads a closed file or a customer's record as if the vault had given it. */
#include "private.h"

#include "base/mem.h"
#include "customer/details.h"
#include "people/joint.h"
#include "records/kept_files.h"

/* More than a field needs beside its name and value. */
#define FIELD_BYTES 64u

/* False: there are no fields. */
static bool take_fields(struct tl_work_person *out, const struct tl_json *fields,
                        const struct tl_due *due)
{
    struct tl_personal data = {.case_id = due->case_id};
    size_t bytes = 1;
    struct tl_buf buf;

    TL_EACH_MEMBER (member, fields) {
        const char *text = tl_json_chars(member.value);

        bytes += FIELD_BYTES + strlen(member.key) + (text != NULL ? strlen(text) : 0);
    }
    buf = tl_buf(tl_mem_new(bytes, 1), bytes);
    TL_EACH_MEMBER (member, fields)
        if (tl_json_chars(member.value) != NULL)
            tl_list_add(
                &data.fields, &buf, &tl_personal_field_record,
                &(struct tl_personal_field){.name = tl_bytes_str(member.key),
                                            .value = tl_bytes_str(tl_json_chars(member.value))});
    if (data.fields.count > 0)
        tl_work_debtor_take(out, &data, due->debtor);
    tl_mem_free_wiped(buf.ptr, bytes);
    return data.fields.count > 0;
}

bool tl_former_person_read(struct tl_work_person *out, struct tl_records *records,
                           const struct tl_due *due)
{
    struct tl_kept_review review;
    struct tl_json *versions;
    bool found;

    if ((tl_kept_review_of(records, &due->case_id, &review) &&
         review.erasure != TL_KEPT_NOT_ORDERED))
        return false;
    versions = tl_kept_items(records, &due->case_id, TL_KEPT_PERSON);
    found = take_fields(out, tl_json_get(tl_json_at(versions, 0), "value"), due);
    tl_json_free(versions);
    return found;
}

#define TAKE(field) (void)memcpy(person->field, now->field, sizeof now->field)

static void take_parts(struct tl_work_person *person, const struct tl_work_person *now,
                       uint32_t parts, const struct tl_due *due)
{
    if ((parts & TL_DETAIL(POSTAL)) != 0) {
        TAKE(street);
        TAKE(street2);
        TAKE(city);
        TAKE(state);
        TAKE(postcode);
        TAKE(country);
    }
    if ((parts & TL_DETAIL(PHONE)) != 0 && strcmp(person->phone, now->phone) != 0)
        person->phone[0] = '\0'; /* consent and calling hours are on record for the old one */
    if ((parts & TL_DETAIL(EMAIL)) == 0 || strcmp(person->email, now->email) == 0)
        return;
    TAKE(email);
    TAKE(contact);
    person->more_contacts = false;
    if (due->collector && due->consumer) /* likewise */
        person->email[0] = '\0';
}

void tl_former_person_catch_up(struct tl_work_person *person, struct tl_records *records,
                               const struct tl_due *due)
{
    const uint32_t billed = (person->billed_email ? TL_DETAIL(EMAIL) : 0) |
                            (person->billed_postal ? TL_DETAIL(POSTAL) : 0);
    struct tl_customer_copy copy;
    struct tl_customer_draft d;
    struct tl_work_person now;

    if (due->debtor != 0 || due->sums.owed_minor > 0)
        return;
    copy = tl_customer_copy_of(records, &due->case_id);
    tl_draft_open(&d, records, &copy.customer);
    if (copy.state == TL_COPY_KNOWN && d.record.stored && copy.revision < d.record.revision &&
        take_fields(&now, d.record.details, due))
        take_parts(person, &now,
                   tl_draft_corrected_since(&d, copy.revision) |
                       (d.listed ? tl_draft_parts_since(&d, copy.revision) & ~billed : 0),
                   due);
    tl_draft_fini(&d);
    tl_wipe(&now, sizeof now);
}
