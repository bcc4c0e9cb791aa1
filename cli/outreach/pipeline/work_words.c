/* Writes kinds of work, currencies and phone numbers. */
#include "work_words.h"

#include "tl/basics.h"

void tl_work_count_text(char out[64], int64_t count, const char *kind)
{
    static const struct {
        const char *kind;
        const char *one;
        const char *several;
    } words[] = {
        {"reminder", "reminder", "reminders"},
        {"predue_reminder", "reminder before the due date", "reminders before the due date"},
        {"call", "call", "calls"},
        {"demand", "demand letter", "demand letters"},
        {"notice", "notice", "notices"},
        {"legal_review", "legal review", "legal reviews"},
        {"court", "step of a suit", "steps of suits"},
        {"campaign", "campaign", "campaigns"},
        {"review", "review", "reviews"},
        {"dispute_answer", "answer to a dispute", "answers to disputes"},
        {"settlement_offer", "settlement offer", "settlement offers"},
        {"bureau_dispute", "answer to a bureau", "answers to bureaus"},
        {"bureau_update", "update for the bureaus", "updates for the bureaus"},
        {"complaint", "answer to a complaint", "answers to complaints"},
        {"negative_notice", "notice of a negative report", "notices of negative reports"},
        {"reply", "reply to read", "replies to read"},
        {"debit", "debit", "debits"}};
    const char *word = kind;

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(words[i].kind, kind) == 0)
            word = count == 1 ? words[i].one : words[i].several;
    TL_FORMAT_INTO(out, 64, "%" PRId64 " %s", count, word);
}

void tl_work_phone(char out[80], const char *phone)
{
    bool plain = phone[0] == '+' && phone[strspn(phone, "+0123456789 ()-./")] == '\0';
    size_t len = 0;

    while (*phone != '\0' && len < 79u) {
        if (plain && strncmp(phone, "(0)", 3) == 0) /* only within the country */
            phone += 3;
        else if (plain && strchr(" ()-./", *phone) != NULL)
            phone++;
        else
            out[len++] = *phone++;
    }
    out[len] = '\0';
}
