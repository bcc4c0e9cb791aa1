/* sender.h -- what messages say about the member that sends them.  Texts are borrowed. */
#ifndef TL_WORDING_SENDER_H
#define TL_WORDING_SENDER_H

struct tl_brand;

/* All but `name` and `language` may be NULL. */
struct tl_sender {
    const char *name;
    const char *address;  /* for payments and disputes; lines, or one line with commas */
    const char *phone;    /* at which a person answers */
    const char *email;    /* for questions */
    const char *hours;    /* when the phone is answered */
    const char *contact;  /* the name of a person to ask for */
    const char *pay;      /* how to pay; may have several lines */
    const char *pay_url;  /* https://...; may contain {reference} */
    const char *language; /* en or es, for people whose language is not known */
    const char *portal;   /* the debtors' pages: https://HOST, without a final slash */
    const struct tl_brand *brand;
};

#endif
