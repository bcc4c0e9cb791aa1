/* Gets the address of a hosted page, for a payment or for a card to save. */
#include "private.h"

void tl_card_page_ask(struct tl_card_session *k, const struct tl_card_order *order,
                      struct tl_card_page *page)
{
    const size_t len = strlen(k->processor->pages);
    char session[TL_CARD_NAME] = "";

    if (!tl_card_session_ok(k))
        return;
    k->status = k->processor->kind->page(k->processor, order, page->url, session, k->why);
    if (k->status == TL_ERR_REFUSED) /* callers take that for a refusal of the debt */
        k->status = TL_ERR_UNREACHABLE;
    if (strncmp(page->url, k->processor->pages, len) != 0 || page->url[len] != '/')
        tl_card_session_fail(
            k, TL_ERR_ENCODING, NULL,
            "the card processor's page is not at the address of the setting page_url");
    tl_card_fault_tell(k, TL_FAULT_PAGES, k->status != TL_OK ? k->why->text : NULL);
    if (order->amount_minor > 0)
        (void)tl_card_session_write(k, "UPDATE card_page SET session = ? WHERE checkout = ?",
                                    TL_VALUES(session, order->id));
}
