tally-verify(1)

# NAME

tally-verify, tally-verify-tiles - a second opinion on a Tallystick ledger's evidence

# SYNOPSIS

*tally-verify receipt* _FILE_ --genesis _FILE_

*tally-verify dossier* _FILE_ --genesis _FILE_

*tally-verify promise* _FILE_ --genesis _FILE_

*tally-verify breach* _FILE_ --genesis _FILE_

*tally-verify checkpoint* _FILE_ --genesis _FILE_ [--epochs _FILE_] [--strict]

*tally-verify export* _FILE_ [--genesis _FILE_]

*tally-verify-tiles* _DIR_ [--policy _FILE_] [--strict]

*tally-verify-tiles checkpoint* _FILE_ --policy _FILE_ [--strict]

*tally-verify-tiles proof* _FILE_ --policy _FILE_ [--leaf _FILE_] [--strict]

# DESCRIPTION

*tally-verify* checks files that a ledger's members hand out, with nothing but the files and the genesis file.
*tally-verify-tiles* checks what is written in published formats (C2SP), by a policy file. Each is one C file
that shares no code with the other, *tally*(1) or *tallyd*(8), so an error of theirs is not an error of its own;
they need libsodium.

They run no contract: they show what a quorum of members signed for, not that their decisions follow from the
rules. *tally audit* shows that.

*receipt*
	The leaf is in the log of a final block: inclusion proof, leader's signature, a quorum's FINALIZE votes;
	of an entry, its author's signature too. Or a claim about a case: the case's record is in the state of a
	final block and, of an absence or a dossier, every leaf that the record's history covers is there.

*dossier*
	A page as *tally case dossier* writes it: the receipt it carries holds, and the page says what the receipt
	says, to the last figure and word.

*promise*
	A member that the genesis file names signed the promise of inclusion.

*breach*
	A promise, of any epoch, is proven broken: a final block after its deadline, and enough blocks later the
	author's sequence still one short.

*checkpoint*
	A member signed the log's size and root with its log key, and a quorum cosigned them: the members and
	quorum of the genesis file, or of the last epoch of *--epochs*. By a policy: a log key and the quorum of
	witnesses that it names.

*export*
	Every block of a ledger, through every epoch: frames, genesis rules, links, leaders, justifications,
	certificates, envelopes and their authors' sequences, the plan that each epoch's end names, and the log
	root of each header built from all leaves.

*tally-verify-tiles* _DIR_
	Tiles or an archive: every file is as SHA256SUMS says, the leaves make every tile of hashes, and their
	tree has the size and root of the checkpoint.

*proof*
	A tlog-proof: its leaf, or that of *--leaf*, is in the log of its checkpoint.

# OPTIONS

*--genesis* _FILE_
	The genesis file the reader trusts. Without it an export is held to its own, and the chain id printed
	is to be compared by hand.

*--epochs* _FILE_
	The ends of the epochs so far, as *tally members history --out* and every archive have them.

*--policy* _FILE_
	A tlog-policy file, as *tally tiles* writes it.

*--strict*
	Also refuse signature lines by keys that are no member's, or that the policy does not name; they are passed
	over otherwise.

# EXIT STATUS

*0*
	All of it holds; what was found is on standard output.

*2*
	The command line makes no sense.

*4*
	Something does not hold; the first such thing is named on standard error.

*13*
	A file cannot be read, or is of later rules than the program knows: take that of a later release.

# SEE ALSO

*tally*(1), *tallyd*(8), docs/FORMAT.md, docs/reference/RECORDS.md, docs/PROTOCOL.md
