# Views and operations across subjects.
tl_module(desk USES payments
    HEADERS assistant case_timeline closed_files collectors crm customer_roll events guest_work health hosting operations person_export reviews scrub today webhooks
    PRIVATE_LINK PkgConfig::SODIUM)
