# Matches money and open items to debts.
tl_module(payments USES outreach
    HEADERS bank bank_feeds cards connection_list connections debits dropped invoice overpayments past_books reconcile runs uploads
    PRIVATE_LINK PkgConfig::SODIUM)
