# The consensus key and its journal: nothing else ever signs a vote.
tl_room(tl_signer
    SOURCES signer.c journal_file.c journal_repair.c aside.c
    HEADERS include/tl/signer.h
    LINK tl_ledger tl_bft tl_host)
