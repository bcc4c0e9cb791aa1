/* The file that answers a consumer's question about a tradeline. */
#include "call/operation.h"
#include "commands.h"

const struct tl_cmd tl_metro2_proof_commands[] = {
    {.name = "metro2 proof",
     .usage = "TRADELINE --out FILE",
     .summary = "write the proof of a tradeline's reports and disputes",
     .more = "The file is a printable page with its own evidence, which `tally-verify dossier` "
             "checks. It holds the Metro 2 records, which are personal data, and nothing about "
             "collection.",
     .example = "tally metro2 proof 4711 --out 4711.html",
     .options = TL_OPTIONS(TL_OPT_OUT, TL_OPT_TO),
     .operation = &tl_op_tradeline_proof,
     .words = "tradeline",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "consumer-request"))},
    TL_CMD_END};
