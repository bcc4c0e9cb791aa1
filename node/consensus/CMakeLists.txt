# consensus: the rules of agreement; docs/internals/protocol.md numbers them.
tl_room(tl_bft PURE
    SOURCES bft.c verify.c window.c effects.c sign.c advance.c away.c enter.c on_start.c on_proposal.c on_checked.c
            on_vote.c on_certificate.c on_timer.c on_request.c notarize.c finalize.c nullify.c
            propose.c fetch.c standstill.c evidence.c signguard.c
    HEADERS include/tl/bft.h include/tl/signguard.h
    LINK tl_ledger)
