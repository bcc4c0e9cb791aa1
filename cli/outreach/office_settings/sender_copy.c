/* Reads the sender from the routine's copy of the settings. */
#include "sender_copy.h"

#include "wording/samples.h"

struct tl_sender tl_sender_of_copy(const struct tl_json *copy)
{
    const struct tl_json *own = tl_json_get(copy, "sender");
    const char *language = tl_fact_text(own, "language");

    return (struct tl_sender){.name = tl_fact_text(own, "name"),
                              .address = tl_fact_text(own, "address"),
                              .phone = tl_fact_text(own, "phone"),
                              .email = tl_fact_text(own, "email"),
                              .hours = tl_fact_text(own, "hours"),
                              .contact = tl_fact_text(own, "contact"),
                              .pay = tl_fact_text(own, "pay"),
                              .pay_url = tl_fact_text(own, "pay_url"),
                              .portal = tl_fact_text(own, "portal"),
                              .language = language != NULL ? language : "en"};
}
