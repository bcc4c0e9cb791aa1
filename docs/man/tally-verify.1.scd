tally-verify(1)

# NAME

tally-verify, tally-verify-tiles - independently verify evidence from a Tallystick ledger

# SYNOPSIS

*tally-verify receipt* _FILE_ --genesis _FILE_

*tally-verify dossier* _FILE_ --genesis _FILE_

*tally-verify promise* _FILE_ --genesis _FILE_

*tally-verify breach* _FILE_ --genesis _FILE_

*tally-verify checkpoint* _FILE_ --genesis _FILE_ [--epochs _FILE_] [--strict]

*tally-verify export* _FILE_ [--genesis _FILE_] [--checkpoint _FILE_] [--arms _FILE_]

*tally-verify-tiles* _DIR_ [--policy _FILE_] [--strict]

*tally-verify-tiles checkpoint* _FILE_ --policy _FILE_ [--strict]

*tally-verify-tiles proof* _FILE_ --policy _FILE_ [--leaf _FILE_] [--strict]

# DESCRIPTION

*tally-verify* checks files that a ledger's members provide, using only those files and the genesis file.
*tally-verify-tiles* checks files in the published C2SP formats against a policy file. Each program is one C
file that needs only libsodium. Neither shares code with the other, with *tally*(1) or with *tallyd*(8), so a
bug in one does not carry over.

They do not run the contract. They show what a quorum of members signed, not that the decisions follow from
the rules; *tally audit* checks that.

*receipt*
	For a leaf, check that it is in the log of a final block: the inclusion proof, the leader's signature, a
	quorum of FINALIZE votes and, for an entry, its author's signature. For a claim about a case, check that the
	case's record is in the state of a final block and, for an absence or a dossier, that the receipt includes
	every leaf in the case's history. For a tradeline, check the same of the list of its leaves.

*dossier*
	Check a page written by *tally case dossier* or *tally metro2 proof*: the embedded receipt is valid, and
	every figure and word on the page matches it. Each Metro 2 record on the page must have the hash that its
	report has on the ledger.

*promise*
	Check that a member in the genesis file signed the inclusion commitment.

*breach*
	Check the proof that an inclusion commitment from any epoch was broken: a block is final after the deadline,
	and the required number of blocks later the author's sequence is still one short.

*checkpoint*
	Check that a member signed the log's size and root with its log key, and that a quorum cosigned them. The
	members and quorum come from the genesis file, or from the last epoch in *--epochs*. *tally-verify-tiles*
	uses the log keys and the witness quorum of the policy instead.

*export*
	Check every block of a ledger, across all epochs: frames, genesis rules, links, leaders, justifications,
	certificates, envelopes and their authors' sequences, the plan named at the end of each epoch, and each
	header's log root, rebuilt from all leaves.

*tally-verify-tiles* _DIR_
	Check tiles or an archive: every file matches SHA256SUMS, every hash tile matches the leaves, and their
	tree has the checkpoint's size and root.

*proof*
	Check a tlog-proof: its leaf, or the one in *--leaf*, is in the log of its checkpoint.

# OPTIONS

*--genesis* _FILE_
	The genesis file that you trust. Without it, an export is checked against its own genesis file, and you
	must compare the printed chain id yourself.

*--checkpoint* _FILE_
	A checkpoint whose records must all be in the export. Without one, an export that lacks its last blocks is
	valid. The default for the _ledger.export_ of an archive or audit package is the checkpoint that comes with
	it. Check its signatures with *tally-verify checkpoint*.

*--arms* _FILE_
	An experiment's assignment: a line _SUBJECT_,_ARM_ for each customer, in ascending order. Check that the
	export has a plan with exactly these customers, that each had a debt before it, and that the plan's block
	draws these arms.

*--epochs* _FILE_
	The epoch history, from *tally members history --out* or from an archive.

*--policy* _FILE_
	A tlog-policy file, as *tally tiles* writes it.

*--strict*
	Also reject signature lines from keys that belong to no member or that the policy does not name. By default
	they are ignored.

# EXIT STATUS

*0*
	Every check passed. The results are on standard output.

*2*
	Usage error.

*4*
	A check failed. The first failure is on standard error.

*13*
	A file cannot be read, or uses a later rules version than the program supports. In that case, use a later release.

# SEE ALSO

*tally*(1), *tallyd*(8), docs/internals/format.md, docs/reference/records.md, docs/internals/protocol.md
