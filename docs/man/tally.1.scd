tally(1)

# NAME

tally - write to, read and audit a Tallystick ledger

# SYNOPSIS

*tally* _COMMAND_ [options]

*tally* _COMMAND_ --help

# DESCRIPTION

*tally* is what a person types to a Tallystick ledger. It makes keys and genesis files, turns CSV files
into entries, asks a node about cases, fetches receipts and checks them without a node, and audits whole
ledgers offline.

Data goes to standard output, talk to standard error. Tables are for people; *--csv* and *--json* are for
programs, and keep amounts in minor units. With *--json* an error is an object on standard output too.

; commands: begin
# COMMANDS

*tally* _COMMAND_ --help also lists the command's own options.

## TRY IT ON THIS MACHINE

*tally demo* [--data FILE [--map MAP] [--policy NAME]] [--keep]
	Run a consortium of four on this machine, keys to audit.

	Makes a creditor, two agencies and a bureau with keys and genesis, runs four nodes, publishes policies,
	imports, runs the calendar, prints what the contract did, checks a receipt, audits a node's ledger offline,
	and stops. Without --data it imports the portfolio shipped with the project.

## BEGIN, AND SAY WHICH NODE IS ASKED

*tally init* [NAME] [--policy NAME] [options]
	Begin a ledger as its first member.

	Makes the member's directory with keys, genesis file and policies, and a context, so that tally asks its node.
	What no option says is asked at the terminal. Run by root where the package is installed, the member lives in
	/var/lib/tallystick/NAME, belongs to the user tallystick, and systemd runs its node. Others join later: see
	tally members propose.

*tally context add* NAME --dir DIR | --node ADDRESS --genesis FILE --key FILE
	Name a node, its ledger and your key, once.

	The first one is used from then on. For each of them counts: its option, its variable (TALLY\_NODE and so on),
	the context you use, the machine's. Whoever exported variables until now keeps them by: tally context add NAME

*tally context use* NAME
	Have tally ask another node from now on.

*tally context list*
	List your contexts and this machine's.

*tally context show* [NAME]
	Print what a context names (default: the one in use).

*tally context remove* NAME
	Forget a context; node, ledger and key stay.

## MEMBERS, THEIR KEYS AND NODES

*tally keygen* DIR --member ID --address HOST:PORT --roles LIST [options]
	Make a member's directory with its keys.

	Makes DIR with a key for every role, a TLS identity, and member.txt: the public file the other members need
	for \`tally genesis create\`. Secrets stay in DIR/keys, readable by their owner only. Nothing that is there is
	overwritten. Without --rights a key gets all of them, but audit only where a role of the member is auditor or
	admin: it shows the whole ledger, not only the member's cases. --rotate puts successors beside the keys in use
	(NAME.next.key) and into member.txt; the node takes them up when the members have agreed on them (tally
	members propose).

*tally genesis create* --out FILE [--config YAML] MEMBER...
	Gather members' public files into a genesis file.

	MEMBER is a member's directory or its member.txt. Members are numbered in the order given. The plan (YAML) may
	set name, quorum, accept\_weak\_quorum, time (block or calendar), first\_date, state\_bits, block\_bytes, delta\_ms,
	heartbeat\_ms, drift\_ms, rules (the version of the contract's rules to begin by; default: the newest).

*tally genesis show* [FILE]
	Print a genesis file: members, quorum, what it tolerates.

*tally key grant* NAME [--dir DIR] [--rights LIST] [--expires DATE]
	Make a key that may ask your node, known to the ledger.

	A granted key reads and operates; it writes nothing. Keys that write stand in the genesis file or come with an
	epoch. Your own key needs the right keys. health (status and members) and readers (who read what) are rights
	at your own node: they stand in DIR/keys/watchers.txt, and no other member hears of them.

*tally key revoke* KEY
	Take a key of your member back, for good.

	Every node refuses it from the block on in which the entry is final; what it still writes is recorded and has
	no effect.

*tally status*
	Print where a node stands and what it waits for.

*tally members*
	Print the members, and what their programs know.

*tally members propose* [--add MEMBER] [--replace MEMBER] [--remove ID] [options]
	Propose a change of members, keys, limits or rules.

	Everything given is one change: the plan of the next epoch. It is in force when as many members as the quorum
	have approved it by its hash. To propose is to approve. A newcomer starts its node with the plan as "peers" in
	tallyd.conf.

*tally members approve* PLAN
	Approve a change that is proposed.

*tally members changes*
	Print changes that are proposed.

*tally members history* [--out FILE]
	Print the epochs, each proven by the one before it.

*tally members verify* FILE [--checkpoint NOTE]
	Verify an epoch file, and a checkpoint by it, offline.

*tally version*
	Say which version this is.

## THE RULES OF COLLECTION

*tally policy check* FILE
	Check a policy document and print its hash and rules.

*tally policy show*
	List the policies on a ledger, all versions.

*tally policy publish* FILE
	Put a policy on the ledger.

	New cases of that policy's name follow the latest version; cases keep the one they were opened under.

*tally policy diff* A B [--about ASPECT] [--ledger PATH] [--height N]
	List the decisions that would change under another policy.

	A and B are files, NAME or NAME@VERSION of policies on the ledger, or shipped policies (us-consumer,
	us-commercial, conservative, strict). The whole history is played twice by the same rules the members run,
	here and in memory: nothing is sent, the ledger is not touched. Cases of A's name follow A in one run and B in
	the other, from where on a policy of that name was in force, published or adopted. NAME is its newest version,
	NAME@VERSION may also be one that is only proposed. Listed are the cases that end differently in ASPECT, each
	with the decisions of it that only one run has; how many differ otherwise is told on standard error.

*tally policy propose* FILE [--from-height H]
	Propose a policy for the members to adopt together.

	It is in force for new cases of its name when as many members as the quorum have approved it by the change's
	hash, from height H on. To propose is to approve. A name that was adopted once is never published by one
	member alone again.

*tally policy approve* CHANGE
	Approve a policy that is proposed.

*tally policy changes*
	Print policies that are proposed.

*tally law check* FILE...
	Check tables of law and print their hashes.

*tally law show*
	List the tables of law on a ledger, and what is proposed.

*tally law propose* FILE... [--accept-unreviewed]
	Publish tables of law and propose to adopt them together.

	They bind every case in their places, open ones too, from the day after as many members as the quorum have
	approved the change by its hash. To propose is to approve. Rows beside those of a case's policy can only add
	to them.

*tally law approve* CHANGE
	Approve tables of law that are proposed.

*tally scorecard check* FILE
	Check a scorecard and print its hash and points.

*tally scorecard publish* FILE --policy NAME [--shadow]
	Put a scorecard on the ledger, for the cases of a policy.

	From then on \`do: score\` of that policy's rules scores by it. With --shadow it is scored beside the card in
	force, and what it says is only recorded.

## PUT ENTRIES ON THE LEDGER

*tally import* FILE --map MAP | --suggest-map [options]
	Turn the rows of a CSV file or workbook into entries.

	FILE is a CSV, also gzip, or a workbook (.xlsx). Rows that cannot be read go to the quarantine file with line,
	column, reason and the row as it stood; everything else is recorded. What the contract then denies or finds at
	fault is told by line, and so is a reference that comes again with other content. If there was any of this,
	the exit code is 8. A second import of the same file adds nothing.

*tally interchange* FILE [--record KIND] [--csv]
	Turn records of Latitude AIM or YGC into rows to import.

	FILE has fixed records, one a line or one behind the other. With --csv the rows go into a file for \`tally
	import\`; days are YYYY-MM-DD, amounts as they stand. Records of other kinds are counted. A line that is no
	record, or a field that is not what its place wants, ends the reading with its line.

*tally submit* TYPE --case ID --date DATE [--at MOMENT] [--ref TEXT] [--set FIELD=VALUE]...
	Write one entry and wait until it is final.

	TYPE is AGREEMENT, CHARGE, PAYMENT, NOTICE, DISPUTE\_OPENED, ... (docs/RECORDS.md). A list has a semicolon
	between its elements and commas between an element's fields:
	```
	--set 'rows=2024-07-01,10000,150,0;2024-08-01,10000,125,0'
	```
	A settlement in parts (SETTLEMENT\_OFFER\_PARTS) is for an amount or a share:
	```
	--set share_bp=6000 --set grace_days=5 --set 'days=2024-07-01;2024-08-01'
	```
	A contact is judged by its hour: state it with --at, or it counts as one at night. The ledger forgets nothing,
	so words that may name a person are refused: they belong into the vault (tally vault put). --not-personal says
	that they name nobody; e-mail addresses, phone and social security numbers are refused all the same.

*tally payment split* CASE... --amount CENTS --date DATE --ref TEXT [--direct CASE[=CENTS]]...
	Record one payment on several debts.

	What the consumer directs comes first, then the oldest debt; a disputed one gets nothing (12 CFR 1006.30(c)).
	Each debt's share is an entry of its own (PAYMENT\_SHARE), all in one envelope. What is more than is owed
	stands with the first debt, to be refunded.

*tally day close* [--until DATE]
	Say that a business day is over: its timers run.

	A day that is closed stays closed. The command ends when all that falls due is done.

## LOOK AT CASES

*tally case show* CASE [--map FILE]
	Print a case: stage, holder, money, dates.

	CASE is your own number for it, as imports named it, or the 32 hex digits of its id.

*tally case history* CASE [--map FILE]
	Print every entry and decision of a case, oldest first.

*tally case why* CASE [LEAF] [--map FILE]
	Explain what the rules did to a case, or one decision.

	With LEAF, the number of a decision in \`tally case history\`, that decision is explained in words: the facts it
	follows from, the rule, its citation and the policy's version, what the rule found on that day, and what would
	have had to be otherwise. For that the whole ledger is worked out again: of a node, or of an export with
	\--ledger.

*tally case statement* CASE [--since DATE] [--ledger PATH] [--height N]
	Print a case's account: every posting, with the balance.

	Parties, terms and interest; each posting with its day, leaf, author or rule and clause, what it moved in each
	bucket, and the balance after it; other events; the height and checkpoint all of it stands under. The ledger
	is audited first, and the postings must add up to the balances of the agreed state. --csv gives the postings
	alone.

*tally case dossier* CASE --out PATH | --verify PATH --genesis FILE
	Write what a court or a debtor needs of a case, or check it.

	A page that reads and prints well, with statement, timeline and proof; the evidence is inside. It holds every
	leaf of the case and nothing about any other.

*tally case list* [filters]
	The same as \`tally query\`.

*tally query* [filters]
	List cases by stage, holder, days past due, amount, date.

	Filters are combined. --json has every field of a case. The cases are those of your book (tally book), which
	is brought up to date first.

*tally inventory show* [--with MEMBER]
	List what is placed between your member and others.

	As the ledger has it now. --csv writes a file that \`tally inventory state\` reads; --json has every field of a
	case.

*tally inventory state* FILE.csv --with MEMBER [--map MAP]
	Put your own list of what is placed on record; compare it.

	FILE is out of your own system: a first row with the columns \`case\` and \`balance\`, others are left alone. The
	ledger compares each case with its own, and the list with what the other member stated on the same day. A line
	for each case that differs says what you have and what the ledger has, also for cases that your list lacks. If
	any does, or the other member's list is another, the exit code is 8.

*tally permit* CASE --act ACT [--at MOMENT] [--set FIELD=VALUE]...
	Ask whether the rules of law allow an act on a case.

	Answers ALLOW or DENY with the ids of the rules that forbid it (docs/RULES.md) and a hash that proves the
	answer as of a block. Nothing is recorded: submit a PERMIT\_REQUEST to have the question and the answer on the
	ledger. The act itself is judged again when it is recorded. Ends with the exit code of a denial on DENY.

*tally decisions* [--type TYPE] [--rule RULE] [--count]
	List what the rules did, to all cases.

	The leaf is the first the decision follows from; \`tally case history\` shows both in their place. --json has
	every field of a decision.

*tally feed* [--from N [--block BLOCK]] [--follow]
	Follow the ledger: what is new on your cases, in order.

	Each entry and decision has a number, its leaf, which is final and the same at every node. A key sees the
	leaves of cases that its member was a party to when they were written, also the one that ended that; with the
	right "audit" all.
	\--json gives \`leaves\`, the \`cases\` they touched as they are now (\`party\` is false where yours is none any
	more), and \`next\`. A program that keeps \`next\` in one transaction with what it made of the leaves has each of
	them once, whatever is switched off in between. Keep \`block\` too and give it back: after a restore of an older
	backup the numbers mean other leaves, and the command exits with status 20 or 21. --follow checks by itself.
	What happened to a case before it came to you is in \`tally case history\`.

*tally totals*
	Print the trial balance by account and member.

## THE DAY'S WORK

*tally work* [--kind KIND]...
	What is due today and was not done, by your own numbers.

	The list of what your policies ask of you, by kind, as of the last day that is over. What was done leaves it
	once it is on the ledger. Whom nobody answered is to be called again the next day. Cases that an agency has
	are in that agency's list.

*tally work done* FILE [--result WORD] [--date DATE]
	Record what came of letters, mails and calls.

	FILE is a table with the columns \`reference\`, as \`tally work --for\` gave it, \`result\` and, where they are
	known, \`date\` and \`time\`. Where headings leave a doubt, an option has to name the column. The list that was
	given out will do: its letters were sent. The same file twice adds nothing. Rows that are not taken are told
	by line; then the exit code is 8.

*tally work approvals*
	What waits for your approval: proposals, suits, offers.

	Policies, tables of law and changes of members that others proposed and your member has not approved; debts
	that may be sued on once a person releases them; debtors who offer less; debts that are offered to you. --json
	has the command that answers each.

*tally book names* FILE --map MAP
	Learn your own numbers from a file that was imported.

	Imports tell the book your own numbers by themselves. This is for those that were made elsewhere, or before:
	nothing is recorded. Numbers for which the ledger has no case of yours are counted, and name nothing until it
	has one.

## FIGURES OF A PORTFOLIO

*tally report* NAME [--ledger PATH] [--height N] [--since DATE] [--until DATE]
	Count what a portfolio did, at any height of the ledger.

	NAME is one of
	```
	ageing           what is owed, by days past due
	roll-rates       from which band into which cases moved between two days
	cure             late cases of one day that are current or paid on another
	vintage          what agencies recovered, by month of placement
	promises         promises, settlements and plans: made, kept, broken
	disputes         disputes open, by age, and how they were answered
	violations       violations by rule and party
	timers           what falls due in the next days, case by case
	productivity     what was done and came in, --by actor, agency, strategy
	collection-time  days from due to paid, weighted by amount
	trial-balance    debits and credits of every account and member
	remittances      months between agencies and owners: due, remitted, invoiced
	held             what was due and is held back, and by what
	```
	Reports read your book (tally book): your own cases, now. With --ledger or --height a whole ledger is audited
	first; so it is, with a key that has the right audit, for roll-rates, cure, trial-balance and remittances.
	Without that right trial-balance has your own accounts.
	docs/REPORTS.md says how each figure is made; amounts are minor units in --csv and --json, rates are basis
	points.

*tally book* [VIEW]
	Your own cases in a local database, brought up to date.

	The book is an SQLite file on your side; without --book there is one for each ledger and key. Each call first
	brings it up to date with the ledger. With a VIEW its rows are printed: ageing, promises, work\_today and more.
	Other programs can ask it more; one that is lost is made anew.
	```
	sqlite3 mine.db 'select * from work_today limit 20'
	```
	Several people and programs can share one in PostgreSQL, in the schema tallystick.
	It has what your key may see; people's data stay in the vault.

*tally book check*
	Hold the book to what your node has of every case.

	Each case is compared byte by byte, and the payments of each with their sum on the ledger. Ends with 8 when
	something differs: remove the file, and it is made anew.

## PERSONAL DATA

*tally vault put* CASE --field NAME=VALUE... | --file JSON [--add]
	Keep a person's data in the vault, stated on the ledger.

	The data goes to your own node, which keeps it encrypted and delivers it to the members that have custody; the
	ledger gets a salted commitment. A put replaces all fields; with --add only those named.

*tally vault get* CASE --purpose WORD
	Read a person's data; the read is logged.

*tally vault log* [CASE]
	List who read what of this node, and who was refused.

*tally vault heal* DIR
	Make a lost part of a stopped member's vault anew.

	A node does not start while its vault or a copy of its keys is missing: the disk may not be mounted. Mount it;
	only if it will never come back, run this. The next start fills a copy of the keys from the other, and what no
	copy has is asked of the other members. You say with it that the lost disk gives nothing away: erasures are
	attested from then on.

*tally erasure request* CASE --ground WORD
	Ask that a person's data be destroyed by every holder.

	The contract looks for a legal hold and at the policy's term of retention. If it orders the erasure, every
	node that ever had the data destroys key and blob.

*tally erasure attest* CASE | --all
	Sign that this member's key and blob are destroyed.

	The node looks first whether they are, in both copies of its keys.

*tally erasure list* [CASE]
	List erasures that are ordered, and who has yet to attest.

*tally erasure receipt* CASE [--out FILE]
	Fetch the receipt that every holder attested the erasure.

	Check it with nothing but the genesis file: tally receipt verify FILE.

## CREDIT BUREAUS

*tally metro2 check* FILE
	Check a credit reporting file: line, field, rule.

	Reads one record per line, records by their descriptor words, and packed files; gzip too. With --previous each
	account is compared with its last cycle: a date of first delinquency that moved, a history that did not move
	on by a month, a charge-off that became plain lateness. docs/METRO2.md lists the rules. Exit code 8: there are
	findings; 4: the file cannot be read.

*tally metro2 show* FILE
	Print the fields of a credit reporting file by name.

*tally metro2 export* FILE --profile FILE --vault | --side FILE [--previous FILE] [--height N]
	Write a cycle's credit reporting file from the ledger.

	The ledger is audited up to its end, then each case the profile's reporter may report becomes a tradeline as
	of --height. People come from your node's vault (--vault) or from the side file, account numbers and further
	segments from the side file, never from the ledger. With --previous the payment history and the date of first
	delinquency go on from the file sent last. FILE.sources.csv names the ledger's leaves each record rests on,
	with their hashes (tally receipt get). Exit code 8: some accounts were left out; the list says why.

*tally metro2 acdv* [list | ask CASE | answer CASE] [--control NUMBER] [--date DATE]
	List and answer the disputes that a bureau sends on.

	list shows requests nobody has answered, with the last day to do so. A bureau asks: that opens a dispute,
	flags what is furnished and starts the term of 15 USC 1681s-2(b). The furnisher answers: verified, modified
	(with --corrected), delete or delete\_fraud. The correction goes out with: tally metro2 export --aud --only
	CASE.

*tally metro2 answers* FILE --date DATE [--map FILE]
	Record what a bureau says of the records it was sent.

	FILE is CSV with the columns case, cycle (yyyymm) and code: an empty code acknowledges the record, any other
	rejects it. Written with a bureau's key.

## PROVE ONE THING

*tally receipt get* LEAF | --case CASE [--custody | --absence TYPE] [--height N]
	Fetch the receipt of a leaf or about a case, and check it.

	Of a leaf: that it is in the log, and who wrote it. Of a case: its state, who held it, or that there is no
	entry of a type. A node proves the state after its last block; with --height its blocks, or those of an
	export, are replayed up to that one.

*tally receipt verify* FILE --genesis FILE | FILE --policy FILE
	Check a receipt with the genesis file or a policy alone.

*tally promise verify* FILE --genesis FILE [--epochs FILE]
	Check an inclusion promise, or the proof of a broken one.

	\`tally submit --promises DIR\` and \`tally import --promises DIR\` keep promises. A member promises that an
	envelope is final before a moment and a number of blocks after it. A promise made in a later epoch needs the
	epoch file that leads to its keys; the proof of a breach has it inside.

*tally promise breach* FILE [--out PROOF] [--to MEMBER]
	Prove that an inclusion promise was broken.

	Asks a node for the author's sequence after the deadline, with proof. PROOF verifies with nothing but the
	genesis file: tally promise verify PROOF. Ends with 3 when the promise was kept and with 12 when it is not due
	yet.

## AUDIT A LEDGER AND WATCH IT

*tally audit* PATH [--genesis FILE] | DIR --follow
	Check a whole ledger: signatures, chain, decisions, books.

	PATH is an export, the directory of a stopped node, or tiles or an archive. Every entry is executed again and
	every decision compared. With --genesis the ledger must be that one; without, compare the chain id printed
	with the one you trust. On failure the first thing that is wrong is named.
	With --follow DIR is an auditor's replica: blocks are fetched from a node and replayed as they become final,
	from where the last run ended. It ends with 20 when the node was rolled back, 21 when it forked, 22 when its
	results are not those of the rules, 23 when a promise of --promises was broken; the evidence is in DIR/alarms.

*tally audit replay* PATH [--from DIR] [--genesis FILE]
	Derive every decision again; show the first that differs.

	PATH is an export or the directory of a stopped node. A decision that is recorded otherwise than the rules
	give it is shown in both versions, with its leaf; the exit code is 22, or 4 where only the file has it so.
	With --from the replay begins after the last block in DIR, whose state is first held to that block's
	certificate: what was decided before is not derived again.

*tally audit blame* A B
	Name who signed two contradictory exports or receipts.

	Works offline, with the genesis file alone. Every signature in both files is verified; then each member that
	signed what an honest one never signs is printed with the pair of signatures. Two receipts suffice if their
	certificates are of one view.

*tally evidence list*
	Print which members contradicted themselves.

	Nodes that see two messages of one member that no honest one signs put them on record by themselves, once for
	a member and view. It names a member and takes nothing from it: what follows is for the members to decide.

*tally evidence show* LEAF
	Print the two messages on record at a leaf.

*tally checkpoint*
	Print a node's signed checkpoint.

	A C2SP signed note: origin, size and root of the log, and the signatures of the members so far. It covers all
	that was final when it was asked for.

*tally witness serve* DIR --log POLICY [--listen URL] [--name NAME]
	Cosign the checkpoints of logs that only ever grow.

	Answers POST /add-checkpoint. DIR holds the witness's key and what it cosigned last of each log, which is on
	disk before a cosignature leaves. POLICY is a tlog-policy with \`log\` lines: \`tally tiles\` writes one. Prints
	the verifier key; ends on SIGTERM.

*tally witness ask* URL --witness VKEY [--out FILE]
	Have a witness cosign a node's checkpoint.

	The node's checkpoint goes to URL/add-checkpoint with the proof that it continues what the witness cosigned
	last. Ends with 20 when the node's log is shorter than that, with 21 when it is another one.

## COPIES OF A LEDGER, AND OLD BLOCKS

*tally export* FILE | --tiles OUT | --archive OUT | --stick OUT
	Write a whole ledger into one file anybody can audit.

	Blocks come from a node and are executed again here; with --dir they come from a stopped node's directory.
	FILE is never overwritten. An archive is a directory with the export, tiles, a cosigned checkpoint, policy,
	the source of a verifier and a README for a stranger; \`tally audit OUT\` reads all of it back. A stick holds
	the same as docs/AUDITOR.md walks through it.

*tally tiles* DIR
	Write the log as static files any web server can serve.

	DIR gets checkpoint, tile/ and policy in the formats of C2SP (tlog-tiles, tlog-policy), and the genesis file;
	tools of others verify them. Run it again to bring DIR up to date: full tiles never change.

*tally backup keygen* FILE
	Make the key that opens encrypted backups.

	FILE is the secret half: keep it elsewhere. FILE.pub is what backups are made for.

*tally backup make* DIR TARGET --for FILE.pub [--keep NUMBER]
	Back up all of a member while it runs, encrypted.

	Writes ledger, personal data, keys and configuration, as they are at one moment, into one file that only the
	secret half of the key opens. TARGET is a directory, in which each backup gets a new name, or a file, which
	must be new or this member's earlier backup. The command verifies the new backup before it removes an older
	one. Run it as the node's user or as root. It asks the node with DIR's author-main.key or --key (right
	operate).

*tally backup verify* FILE [--secret FILE]
	Tell whether an encrypted backup is whole.

	Without the secret key its sum is checked; with it everything is opened and read.

*tally backup* DIR BACKUP [--keys]
	Put a stopped member's directory away.

	Copies ledger, genesis file, configuration, certificates and the plan that \`peers\` names of a stopped member
	to a new directory, from where its tallyd.conf has them. The signer's journal is never part of it, nor is the
	vault; keys only with --keys.

*tally restore* BACKUP DIR [--secret FILE | --keys DIR] [--alone]
	Make a member's directory from a backup.

	Puts everything where the member's tallyd.conf has it. An encrypted backup (tally backup make) is checked
	before anything is written, and needs --secret. For a copy that tally backup made, --keys says where the keys
	are; a certificate tls.crt beside them is taken before the copy's.
	The member votes again when a quorum of others has said where they stand; until then it follows. Where no
	other has a vote, say so with --alone: it goes on by itself, and what it recorded after the backup is lost.
	Run no other copy of this member.

*tally rejoin* DIR [--alone]
	Let a member vote again whose signer journal is lost.

	Sets what there is of the journal aside. The next start of the node asks a quorum of the others where they
	stand and begins a new journal above that. Where no other member has a vote there is nobody to ask: say so
	with --alone. Run it only if no other copy of this member runs anywhere.

*tally resume* DIR [--rebuild]
	Let a member vote again that was stopped for a wrong state.

	The node says so in its status and writes DIR/divergence.txt, whose last line says what to blame. Read it
	first. Where the program was wrong, install the right one and resume. Where the disk was, replace it and
	resume with --rebuild: the ledger is put aside, journals stay, and the node takes a new one from the others.

*tally clock accept* DIR
	Confirm that this machine's clock is right.

	A node proposes no blocks when its clock is more than 14 days past the last time it saw: after a long
	shutdown, or because the clock is wrong. Check the date first. The ledger's time never goes back, so a wrong
	date that you accept stays on it. Run the command on the node's machine; a running node goes on within
	seconds.

*tally prune* DIR --archive DIR | --without-archive --where TEXT [--keep BLOCKS]
	Drop old blocks of a stopped member, keep what proves.

	Bodies of blocks and leaves that are older than --keep go, and their room is given back. Headers, certificates
	and the log's tree stay, so every proof can still be made and every receipt verifies; so does all of a case
	under a legal hold, and of a person whose erasure was ordered. Nothing goes above the last certificate. A node
	that is asked for what is gone says so, and where it can be had. Cut off at any moment, the ledger is whole;
	the same command does the rest.

# OPTIONS OF EVERY COMMAND

*--help*
	say what the command does and end

*--json*
	answer in JSON, errors too

*--csv*
	answer tables in CSV

*--quiet*
	no notes, no progress

*--node* _ADDRESS_
	node to ask: ipc:///path or tls+tcp://host:port (TALLY\_NODE)

*--genesis* _FILE_
	genesis file of the ledger (TALLY\_GENESIS)

*--epochs* _FILE_
	epoch file: who the members are since genesis (TALLY\_EPOCHS)

*--key* _FILE_
	key file that signs requests and entries (TALLY\_KEY)

*--context* _NAME_
	where they are named together: tally context (TALLY\_CONTEXT)

*--timeout* _SECONDS_
	how long to wait for an answer (TALLY\_TIMEOUT, default 30)

# EXIT STATUS

*0*
	success

*2*
	wrong usage, or a stated limit would be exceeded

*3*
	no such record

*4*
	what was read does not verify

*5*
	the key does not have the right

*6*
	refused by the contract, or already recorded

*7*
	the node's queue is full, try again

*8*
	some rows were rejected, found at fault, or differ

*9*
	not kept there any more: ask another member, or an archive

*10*
	out of memory

*11*
	storage failed or is damaged

*12*
	no answer from the node, or no quorum, in time

*13*
	a file or device failed

*14*
	signing would contradict the journal

*20*
	alarm: a ledger was rolled back

*21*
	alarm: two ledgers contradict each other

*22*
	alarm: what the rules give differs from what is recorded

*23*
	alarm: a promise of inclusion was broken
; commands: end

# ENVIRONMENT

*TALLY_NODE*, *TALLY_GENESIS*, *TALLY_EPOCHS*, *TALLY_KEY*, *TALLY_CONTEXT*, *TALLY_TIMEOUT*, *TALLY_BOOK*, *TALLY_EXAMPLES*
	Stand for the options of those names. No other option has a variable.

*HOME*, *XDG_CONFIG_HOME*, *XDG_DATA_HOME*
	Where your contexts, reporting databases and client account numbers are kept.

*TMPDIR*
	Where temporary files go.

*CREDENTIALS_DIRECTORY*
	Set by systemd. A key in this directory may be readable by its group.

*PATH*, *SUDO_USER*
	*tally init* reads them to word the commands that it suggests.

*COLUMNS*
	How wide tables, errors and notes may be. Without it the terminal tells; into files and pipes they are whole.
	A table without room shortens ids of cases to 12 digits, which name the case on a command line while a node
	answers. Then it leaves out the columns that matter least, and says which.

# SEE ALSO

*tally-verify*(1), *tallyd*(8)
