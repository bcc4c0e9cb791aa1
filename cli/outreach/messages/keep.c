/* Names a message that is about to go out, and stores it with its debts and its link. */
#include "private.h"

#include "base/mem.h"
#include "debtor/addressee.h"

/* A tester's answer must never stop the debtor's address. */
void tl_message_id_new(struct tl_journal_row *m, const struct tl_pass *p)
{
    const struct tl_addressed to = {m->address, m->way};

    tl_token_new(m->id, TL_TOKEN_MESSAGE_ID, &p->records->key,
                 p->request->mode == TL_SEND_LIVE ? &to : NULL);
}

/* A person is a name at an address, under whatever customer number or job. */
struct tl_alias tl_person_alias(const struct tl_records *records,
                                const struct tl_work_person *person, const char *to)
{
    const struct tl_alias where = tl_address_alias(records, to[0] != '\0' ? to : person->street);
    char key[2u * TL_HASH_BYTES + sizeof where.text];

    tl_hex(key, tl_bytes(person->family.b, TL_HASH_BYTES));
    (void)memcpy(key + (size_t)2 * TL_HASH_BYTES, where.text, sizeof where.text);
    return tl_alias_of(records, "person", key);
}

void tl_message_keep_debts(struct tl_records *records, const struct tl_outgoing_row *row,
                           const char *message, int32_t day)
{
    if (row->tolds > 0)
        tl_by_person_keep(records, &row->told[0], message, day);
    for (size_t i = 0; i < row->tolds; i++)
        tl_db_put(records->db, "INSERT INTO message_case VALUES (?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id), message));
}

void tl_message_keep(struct tl_records *records, struct tl_journal_row *m, const char *state,
                     const struct tl_json *words, const struct tl_outgoing_row *row)
{
    TL_COPY(m->state, state);
    tl_mem_free(tl_words_document(words, &m->commitment));
    tl_journal_add(records, m, words);
    tl_message_keep_debts(records, row, m->id, m->day);
}

void tl_message_keep_link(struct tl_records *records, const struct tl_journal_row *m,
                          const struct tl_work_person *person, const char *secret)
{
    const char *language = tl_work_person_language(person);
    struct tl_debtor_link link = {.case_id = m->case_id,
                                  .debtor = m->debtor,
                                  .way = m->way,
                                  .question = tl_debtor_question_of(person)};

    (void)memcpy(link.message, m->id, sizeof link.message);
    TL_COPY(link.language, language != NULL ? language : "");
    tl_link_address(&link, records, person, &m->address);
    tl_debtor_link_put(records, &link, secret);
}
