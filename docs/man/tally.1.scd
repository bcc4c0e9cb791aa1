tally(1)

# NAME

tally - write to, read and audit a Tallystick ledger

# SYNOPSIS

*tally* _COMMAND_ [options]

*tally* _COMMAND_ --help

*tally help* [all | _TOPIC_]

# DESCRIPTION

*tally* is what a person types to a Tallystick ledger. It makes keys and genesis files, turns CSV files
into entries, asks a node about cases, fetches receipts and checks them without a node, and audits whole
ledgers offline.

Data goes to standard output, talk to standard error. Tables are for people; *--csv* and *--json* are for
programs, and keep amounts in minor units. With *--json* an error is an object on standard output too.

; commands: begin
# COMMANDS

*tally* _COMMAND_ --help lists that command's options and examples.

## TRY IT ON THIS MACHINE

*tally demo* [--data FILE [--map MAP] [--policy NAME]] [--keep]
	Run a four-member consortium on this machine.

	Starts the nodes of a creditor, two agencies and a credit bureau, and imports the sample portfolio. It follows
	one debt to an agency and the bureau, kills a node and lets it catch up, verifies a receipt, and audits an
	export offline. A copy with one changed byte must fail that audit. With --data it imports your file, prints
	what the contract did, and audits the export.
	The directory stays if you give --dir or --keep. The contexts of --keep are named demo-creditor and so on.
	They replace only those of an earlier demo, and the context that you have chosen stays in use.

## SET UP AND CHOOSE A NODE

*tally init* [NAME] [--policy NAME] [options]
	Create a ledger and its first member.

	Creates the member's directory with its keys, genesis file, policies and send.yaml, and a context that points
	tally at its node. At a terminal, the command prompts for a missing name or policy. It prints the address of
	the pages, and a link with which the first admin signs in.
	If root runs it on a machine with the package installed, the directory is /var/lib/tallystick/NAME, its owner
	is the user tallystick, and systemd runs the node, the pages and the daily routine (docs/guides/routine.md).
	To add members later, see: tally members invite.

*tally https* [--pages NAME] [--portal NAME] [--local]
	Put the pages and the portal on their names, with TLS.

	Caddy gets and renews the certificates, which means that you accept the terms of its certificate authorities.
	The command writes one file for each site into the folder 'tallystick' beside the Caddyfile, and adds one line
	to that. It puts the names into serve.yaml, portal.yaml and send.yaml. As root, it reloads Caddy and restarts
	the member's services. You can run it again, and a site that you leave out stays as it is.

*tally doctor*
	Check the installation, and say how to mend each finding.

	It checks the services, clock, disk, last backup, mail logins, DNS records, certificates and connections. It
	sends no message, and works while the node is down. Run it on the member's machine, as root.
	Status 13 means that a check failed. Status 8 means that none failed, but one has a warning or could not be
	made.

*tally context add* NAME --dir DIR | --node ADDRESS --genesis FILE --key FILE
	Save a node, its ledger and your key under a name.

	Your first context becomes the one in use. Each setting comes from the first of these that has it: its option,
	its environment variable (TALLY\_NODE and so on), your context, this machine's context. To save the variables
	that you have exported as a context, run: tally context add NAME

*tally context use* NAME
	Switch to another context.

*tally context list*
	List your contexts and this machine's.

*tally context show* [NAME]
	Show a context (default: the one in use).

*tally context remove* NAME
	Remove a context, but not its node, ledger or key.

## MEMBERS, KEYS AND NODES

*tally keygen* DIR --member ID --address HOST:PORT --roles LIST [options]
	Create a member's directory and keys.

	Creates DIR with a key for each purpose, a TLS identity, and member.txt, the public file that the other
	members need for \`tally genesis create\`. Secret keys stay in DIR/keys, readable only by their owner. Existing
	files are never overwritten.
	Without --rights, a key gets every right except \`audit\`, which shows the whole ledger and not only the
	member's cases. Members with the role auditor or admin get that one too. The others get a second key,
	author-audit.key, which the first key's commands use when they export or replay the ledger.
	\--rotate only writes replacement keys next to the current ones (NAME.next.key) and adds them to member.txt,
	for another member to propose. If your node and your key work, use \`tally key rotate\`, which does the whole
	job.

*tally genesis create* --out FILE [--config YAML] MEMBER...
	Create a genesis file from the members' public files.

	MEMBER is a member's directory or its member.txt. Members are numbered in the order given. The YAML file can
	set name, quorum, accept\_weak\_quorum, time (block or calendar), first\_date, utc\_offset, state\_bits,
	block\_bytes, delta\_ms, heartbeat\_ms, drift\_ms, member\_day\_mib and rules (the rules version to start with;
	default: the newest released one). Without time, the nodes close each day that is over.

*tally genesis show* [FILE]
	Show a genesis file: members, quorum and fault tolerance.

*tally key grant* NAME [--dir DIR] [--rights LIST] [--expires DATE]
	Create a key that can query your node.

	A granted key can read and operate, but cannot write entries. Signing keys for entries come from the genesis
	file or a membership change. Your own key must have the \`keys\` right.
	The rights \`health\` (status and members) and \`readers\` (the access log) apply only to your own node. They are
	stored in DIR/keys/watchers.txt, and other members do not see them.

*tally key revoke* KEY
	Permanently revoke one of your member's keys.

	Every node refuses the key from the block in which the revocation is final. Entries signed with it after that
	are recorded, but have no effect.

*tally key rotate* [--only LIST] [--stolen]
	Replace your member's keys.

	Run it on the node's machine, with a key that has the right \`govern\`. It makes new keys, proposes them, and
	waits until enough members have run \`tally members approve\`. The node, the routine and the servers then switch
	to them by themselves. Staff keep their passwords, and API tokens keep working.
	You can interrupt it at any time. The routine finishes the job once the members have approved, and so does
	running the command again.

*tally status* [--check] [--can-stop]
	Show a node's height, health and what it is waiting for.

*tally members*
	List the members, their states, and how many may stop.

*tally members propose* [--add MEMBER] [--replace MEMBER] [--remove ID] [options]
	Propose a change of members, keys, limits or rules.

	The options together make one change: the plan for the next epoch. It takes effect once a quorum of the
	members has approved its hash. Proposing counts as your approval. A later plan that a quorum approves replaces
	one that waits for its height. A new member starts its node with the plan as "peers" in tallyd.conf. Every
	member with a node can read the amounts, dates, rates and stages of all debts.

*tally members approve* PLAN
	Approve a proposed change.

*tally members name* [--member MEMBER --name NAME]
	Set the name that your pages show for a member.

	Names are kept in your own records, and no other member sees them. Without options, the command lists them.

*tally members changes*
	List the proposed plans, with all that each one changes.

*tally members history* [--out FILE]
	List the epochs, each verified against the one before.

*tally members verify* FILE [--checkpoint NOTE]
	Verify an epoch file and a checkpoint offline.

*tally successor* DIR (--missing IDS | --sign FILE) [--yes]
	Go on without voters that are gone for good.

	Use it only when too few voters remain to decide. It begins a successor ledger from the last final block, with
	every debt, vault, link and record. The successor has a new genesis file, which says who is missing, and every
	verifier shows the break. Stop the node first. One remaining member makes the draft, and each other one signs
	it. See docs/reference/consortium.md.

*tally rules adopt* [--shipped-policy none|new|all] [--yes | --dry-run]
	Adopt this release's rules, if you are the only member.

	It shows what will happen and asks. It makes a backup, and only then raises the rules. That cannot be undone,
	and earlier releases can no longer run the ledger. It also offers a newer shipped version of your policy.
	After a failure, run it again. Run it on the node's machine, with the rights govern, operate and policy.
	Several members use: tally members propose --rules N.

*tally version*
	Show the version of this program.

## NEW MEMBERS

*tally members invite* NAME [--commission PERCENT] [--address HOST:PORT] [options]
	Invite a new member that runs its own node.

	Prints the command for the new machine. It works once, and replaces an earlier invitation of that name. The
	daily routine waits for the machine; without the routine, this command does. Once the members have approved an
	agency, your policy offers it new and open debts.

*tally join* INVITATION --address HOST:PORT [options] | GENESIS [options]
	Join a ledger, by invitation or as a founder.

	Makes your keys, shows their fingerprint, and waits until the members approve. It then starts your node, which
	catches up and gets its vote, and prints a link with which your first admin signs in. After an interruption,
	run the same command again.
	A founder gives the genesis file instead. The command finds the directory that tally keygen made, and then
	does the same without waiting for anybody.

*tally members joining* [--wait]
	List who is invited or waits for approval.

*tally members admit* NAME FINGERPRINT
	Approve an invited member.

	The approval covers two plans, for 30 days. The first lets the member read the ledger. The second gives it a
	vote, once its node has caught up.

*tally members withdraw* NAME
	Withdraw an invitation or an approval.

## POLICIES AND COMPLIANCE RULES

*tally policy check* FILE
	Check a policy file and print its hash and rules.

	It also finds a rule that can never fire, a stage that nothing leaves, and an act that the compliance rows
	always deny. With a ledger at hand, it finds an agency that is no member. It exits with 8 for such a fault,
	and with 0 for a warning.

*tally policy show* [NAME | NAME@VERSION | HASH]
	List the policies on the ledger, or show one in words.

	A name alone means the version that your new debts get, or else the highest.

*tally policy publish* FILE
	Publish a policy on the ledger.

	Your new cases under this policy name use this version. Existing cases keep the version they were opened
	under.

*tally policy try* FILE [SCENARIO...]
	Follow a sample debt under a policy, without a node.

	It runs the contract in memory, and prints each step with its day, its rule and whatever held it. Without a
	scenario, the debt is never paid. A scenario lists dated facts and expected results; if one is not met, the
	command names its line and exits with 8. With several scenarios, it prints one row for each. Instead of FILE,
	you can name a policy on the ledger, or give the hash of a proposal. See docs/guides/write-a-policy.md.

*tally policy diff* A B [--about ASPECT] [--ledger PATH] [--height N]
	List the decisions that would change under another policy.

	A and B are files, policies on the ledger (NAME for the newest version, or NAME@VERSION, which can also be a
	proposed one), or included policies (us-consumer, us-commercial, conservative, strict). Where several members
	publish one name, it means the policy that your debts get; MEMBER/NAME means that member's.
	The command replays the whole ledger twice in memory, and does not change it. Cases that use policy A follow A
	in one run and B in the other, from the day a policy of that name first took effect. It lists the cases that
	end up different in the aspect chosen with --about, each with the decisions that only one run made. Counts of
	the other differences go to standard error.

*tally policy move* [NAME] [--yes | --dry-run]
	Move your open cases to their policy's newest version.

	A case keeps the version that it was opened under until its owner moves it. The command shows how many cases
	would move and which rules differ, and asks. It counts denials by their reason, and then exits with status 8,
	or 6 if no case moved.

*tally policy place* [AGENCY --commission PERCENT] [--share N]
	Make your policies offer debts to an agency.

	Publishes a version of each policy with the shipped placement rule and the agency, and moves your open cases
	to it. Without an agency, the offers go to your guests that have a share. An invitation does this for you.

*tally policy propose* FILE [--from-height H]
	Propose a policy for the members to adopt together.

	The policy applies to new cases under its name once a quorum of the members approves the change's hash, from
	height H on. Proposing counts as your approval. After a policy name has been adopted this way, no single
	member can publish under it.

*tally policy approve* CHANGE
	Approve a proposed policy.

	To see first what it would do with a debt, run: tally policy try CHANGE

*tally policy changes*
	List the proposed policies.

*tally scorecard check* FILE
	Check a scorecard and print its hash and points.

*tally scorecard publish* FILE --policy NAME [--shadow]
	Publish a scorecard for a policy's cases.

	From then on, the policy's \`do: score\` rules use this scorecard. With --shadow it runs alongside the current
	scorecard, and its scores are only recorded.

## STATE RULES AND LICENSES

*tally law states*
	List where you may collect and place.

*tally law adopt* [STATE] --accept-unreviewed
	Propose the shipped state rule tables.

	Without STATE, it takes every table that drops or changes no row in force.

*tally law check* FILE...
	Check state rule tables and print their hashes.

*tally law show*
	List the state rule tables and proposed changes.

*tally law propose* FILE... [--accept-unreviewed]
	Publish state rule tables and propose adopting them.

	The tables apply to every case in their jurisdictions, including open cases, from the business day on which a
	quorum of the members approves the change's hash. Proposing counts as your approval. A table can only add to
	the compliance rules in a case's policy.

*tally law approve* CHANGE
	Approve proposed state rule tables.

*tally license list*
	List your licenses.

*tally license set* STATE [--number TEXT] [--until DATE]
	Enter or renew a license.

	What you omit stays as it is. The state and the dates go on the ledger.

*tally wording list* [STATE]
	List the wording that states require.

*tally wording set* ID [--text TEXT] [--standard]
	Add or correct a row of state wording.

	What you omit stays as it is. A new row needs --state, --when, --text and --source.

*tally facts* [--client CLIENT] [--each]
	List the facts that consumer debts lack.

	docs/reference/debt-facts.md says what each fact holds back.

*tally facts answer* [--client CLIENT | --case CASE] [options]
	Answer for the missing facts of many debts, or of one.

	A client's kind of debt, the meaning of its due date and the date of its balances are remembered.

## RECORD ENTRIES

*tally reconcile* FILE [--customers FILE] [--yes | --dry-run] [options]
	Bring the ledger into line with a list of open invoices.

	FILE is a list of open items as your accounting system exports it, as CSV or a workbook. The command shows
	what is new, gone, lower, higher or due on another day, and records it when you confirm. It remembers the
	layout, policy, class, jurisdiction, currency and lag for each source. See docs/guides/invoices.md.
	It exits with status 2 if it needs a confirmation or an answer, and 6 if the list was stopped; nothing is
	recorded then. Status 8 means that some rows were blocked or denied and the rest recorded.

*tally import* FILE --map MAP | --suggest-map [options]
	Turn the rows of a CSV file or workbook into entries.

	FILE is a CSV file, which can be gzipped, or a workbook (.xlsx). Rows that cannot be read go to the quarantine
	file with their line, column and reason; the rest are recorded. The command lists the lines that the contract
	denied or flagged as violations, and those that repeat a reference with different content. In any of these
	cases it exits with status 8. Importing the same file again adds nothing.

*tally import list* [options]
	List the imports and reconciled lists.

*tally import undo* RUN [--yes | --dry-run] [options]
	Reverse an import or a reconciled list.

	The command shows the run's entries and, when you confirm, records entries that reverse them. The same file
	can then be imported again. It exits with status 2 if it needs a confirmation, and 8 if some entries cannot be
	undone, such as letters that were sent.

*tally interchange* FILE [--record KIND] [--csv]
	Turn Latitude AIM or YGC records into rows to import.

	FILE holds fixed-width records, with or without line breaks. With --csv the output is a file for \`tally
	import\`: dates become YYYY-MM-DD and amounts are unchanged. Records of other types are only counted. The
	command stops at the first line that is not a record or has an invalid field, and names that line.

*tally submit* TYPE --case ID --date DATE [--at MOMENT] [--ref TEXT] [--set FIELD=VALUE]...
	Write one entry and wait until it is final.

	TYPE is AGREEMENT, CHARGE, PAYMENT, NOTICE, ... (docs/reference/records.md). A list has semicolons between its
	elements and commas between their fields:
	```
	--set 'rows=2024-07-01,10000,150,0;2024-08-01,10000,125,0'
	```
	A settlement in installments (SETTLEMENT\_OFFER\_PARTS) is for an amount or a share:
	```
	--set share_bp=6000 --set grace_days=5 --set 'days=2024-07-01;2024-08-01'
	```
	Give the time of a contact with --at, or it counts as a contact at night. Nothing can be erased from the
	ledger, so the command refuses text that may name a person: store that with tally vault put. --not-personal
	overrides the check, except for email addresses, phone numbers and Social Security numbers. Exits with status
	6 if the entry is denied, and 8 if it is flagged as a violation.

*tally payment split* CASE... --amount CENTS --date DATE --ref TEXT [--direct CASE[=CENTS]]...
	Record one payment on several debts.

	The payment goes first where the consumer directs it, then to the oldest debt. A disputed debt gets nothing
	(12 CFR 1006.30(c)). Each share is a PAYMENT\_SHARE entry, and all are recorded in one batch. An overpayment is
	recorded on the first undisputed debt, to be refunded.

*tally day close* [--catch-up | --until DATE]
	Close a business day and run its timers.

	A closed day cannot be reopened. The command waits until all timers have run. Without an option, it closes the
	next open day. If that is today, it warns. On a ledger of several members, a day can be closed only once it is
	over: --until refuses a later day, and the other forms say when it will be.

## MONEY FROM THE BANK

*tally bank* [FILE...] [--dry-run] [options]
	Post the payments in your bank's files.

	FILE is camt.052, .053 or .054, MT940, BAI2, OFX, QFX, a NACHA return file, or the bank's CSV or workbook. The
	command posts each receipt whose invoice is certain, reverses returned payments, and keeps the rest in an
	inbox, which every run tries again. Files may overlap: nothing posts twice. See docs/guides/bank-files.md.
	A lockbox file, an X12 820, a NACHA file of credits and Stripe's payout report are advice: they post nothing
	until the bank's entry is there. See docs/reference/matching.md.
	If a file cannot be read, nothing is recorded. Status 8 means that a file was held, or that the contract
	denied or flagged an entry.

*tally bank inbox* [options]
	List the bank entries that need a person.

*tally bank assign* ENTRY (--candidate N | TARGET[=AMOUNT]...) [options]
	Post an entry of the inbox.

	TARGET is an invoice or a customer. Without an amount it takes what it owes, and the last one takes the rest.
	For a return, name the entry of its payment, or the invoice or customer that was paid; several if it covers
	several payments. The rest is the bank's fee.

*tally bank aside* ENTRY [--as REASON] [options]
	Take an entry out of the inbox without posting it.

*tally bank ignore* [WORDS [--remove]] [options]
	Set aside all credits with these words, such as interest.

	Without words, the command lists the rules. A credit that also names a customer or an invoice waits in the
	inbox. A rule also covers spending that only equals a receipt.

*tally bank undo* ENTRY [options]
	Reverse a wrong match, and put the entry in the inbox.

*tally bank list* [--since DATE] [--until DATE] [options]
	List receipts and returns, and where each went.

*tally advice list* [options]
	List the remittance advice that is stored.

*tally advice remove* ID [options]
	Remove advice that no receipt has used.

*tally deduction list* [options]
	List what payers have taken off their invoices.

*tally deduction answer* INVOICE credit|dispute|collect [options]
	Give a deduction up, dispute it, or ask for it.

	Until then it stays owed, and the invoice gets no reminder and no fee.

## EVERYDAY ENTRIES

*tally invoice* NUMBER AMOUNT --due DATE --customer NUMBER [options]
	Record one invoice.

	It becomes the case that a list of open items with this row would open. A repeat has no effect, and the same
	number with other content is refused.
	The customer's details go to the vault, for all of the customer's open debts. Give the postal address, email
	and phone together, or leave them all out for a known customer.

*tally invoice change* NUMBER [options]
	Change an invoice's PO number, description or PDF.

	What you leave out stays, and an empty text is removed.

*tally itemize* NUMBER TYPE DATE BALANCE [options]
	Enter the itemization for a validation notice.

	TYPE is statement, charge\_off, payment, transaction or judgment. The amounts must lead to a balance that the
	ledger has had since that date. It adds what followed.

*tally time-limit* NUMBER DATE
	Set the last day to sue on a debt.

	For a state whose rule table has no statute of limitations. After that day the debt is time-barred.

*tally pay* NUMBER AMOUNT [--date DATE] [--ref REF]
	Record a payment on an invoice or from a customer.

	NUMBER is an invoice's or a customer's. A customer's payment covers the next installment of a plan, then the
	oldest undisputed invoices; the rest becomes credit.
	A payment that the bank, the API or a list has shown counts once. Where that is not certain, the command asks.
	To undo a wrong link, repeat it with --again.

*tally pay reverse* NUMBER [AMOUNT] --reason REASON [--ref REF]
	Reverse a payment that bounced or was entered in error.

	If several payments fit, the command lists them. A payment is reversed on all of its invoices, whichever one
	you name. Here --ref is the payment's reference.

*tally credit* NUMBER AMOUNT [--reason REASON] [--ref REF]
	Lower an invoice, or give a customer a credit memo.

	Type the amount without a minus sign. What exceeds the invoice becomes the customer's credit. A credit memo
	stays credit until you use \`tally customer apply\` or \`tally customer refund\`.
	You need not enter a credit memo that the next list will bring. If you do, give its number with --ref; it
	counts once.

*tally credit undo* NUMBER [--credit REF]
	Undo a credit, a credit memo or a credited deduction.

	The amount is owed again, unless a list has shown the decrease.

*tally void* INVOICE [--keep-payments]
	Void an invoice that was issued in error.

	Nothing is owed on it afterward. What was paid on it becomes the customer's credit.

*tally write-off* INVOICE [AMOUNT]
	Write off an invoice, or a part of it, as a loss.

	Nobody is asked for the amount again, and later money is a recovery. Book it in your accounting system too; it
	counts once.

*tally write-off undo* INVOICE [--write-off REF]
	Undo a write-off.

	The amount is owed again, unless a list has shown the decrease.

*tally due* INVOICE DATE
	Give an invoice a new due date.

	If the new date is not past, reminders start over from it. Fees that were charged stay.

*tally loan* INVOICE --rate PERCENT --installments N --first DATE
	Make an invoice a loan that is repaid in installments.

	The installments are level. Each has one period's interest on the principal that is left. Reminders ask only
	for installments that were missed.

*tally hold* NUMBER [--kind KIND]
	Stop collection of an invoice or a customer.

	A customer's hold also covers later invoices, and the jobs at its address. To say why, use \`tally note\`.

*tally hold release* NUMBER [--kind KIND]
	Release a hold.

	It does not end a hold that comes from a dispute or a legal fact, and warns if one remains.

*tally note* NUMBER TEXT
	Keep a note on an invoice or a customer.

	The text goes to the vault, never to the ledger, and is erased with the person. An agency that holds the debt
	can read it.

*tally note list* NUMBER
	Read the notes on an invoice or a customer.

	The vault logs each read.

## PROMISES, PLANS AND SETTLEMENTS

*tally promise* NUMBER AMOUNT DATE
	Record a promise to pay an amount by a date.

	A customer's promise is divided among the invoices as a payment would be. A later promise on an invoice
	replaces the earlier one.
	For a node's inclusion commitments, see \`tally promise verify\` and \`tally promise breach\`.

*tally plan* NUMBER --installments N --first DATE [--every PERIOD]
	Record an agreed payment plan.

	The installments add up to the balance, without interest; the last one takes the rounding. A customer's plan
	covers all undisputed open invoices. Collection rests while the plan is kept.

*tally plan show* INVOICE
	Show a debt's running plan and the offers of its menu.

	These are the offers that the debtor sees on the portal. The rows "smallest" give the lowest installment for
	each period. While a plan runs, the offers are those that can replace it. A plan for several invoices is shown
	whole.

*tally plan choose* INVOICE AMOUNT|--settle --first DATE [--every PERIOD]
	Record a plan or settlement from the policy's menu.

	AMOUNT is each installment; the last one is what is left. The plan has the policy's grace days, and a missed
	installment moves to its end as often as the policy allows.

*tally plan change* INVOICE AMOUNT --first DATE [--every PERIOD]
	Replace the running plan with another.

	The new plan covers what is still owed on all of the plan's invoices. A plan for one invoice must fit the
	menu; for other terms, end it and use \`tally plan\`.

*tally plan move* INVOICE DATE
	Move a plan's next payment to a later day.

	The policy's menu says how often and how far. The other payments keep their days.

*tally plan end* INVOICE
	End a running plan.

	It ends for all of the plan's invoices, and does not count as broken. Collection goes on where it rested.

*tally settle* NUMBER [AMOUNT DATE]
	Record an agreement to settle a debt for less.

	If AMOUNT is paid by DATE, the rest is forgiven. Without them, the consumer accepts the open offer. An agency
	can settle only within the policy's limit.

## THE CONSUMER

*tally person report* NUMBER FACT
	Record a death, a bankruptcy, an opt-out or the like.

	FACT is deceased, bankrupt, military, identity-theft, stop-calling, stop-email, stop-texts, stop-letters,
	wrong-number, cease (in writing) or attorney. The first four also stop other owners' contact with the person,
	until they answer. The next five count for all that you collect from the person. For a bankruptcy, --date is
	the day of filing.

*tally person undo* NUMBER FACT error|ended|disproved
	End a protection that was an error or is over.

	error takes back your own report. ended means that the consumer withdrew the request, the court dismissed the
	case, the service or representation is over, or you have a new phone number. disproved means that you checked
	the report, whoever made it.

*tally person export* NUMBER --purpose WORD
	List all that is stored about a person.

	It covers every debt of that customer or person. Check who asks, and read the result, before you send it. See
	docs/guides/privacy.md.

*tally person waiting*
	List other owners' reports that wait for your answer.

	A death, bankruptcy, military service or identity theft that was recorded on another owner's debt stops
	contact on yours, and changes nothing else. Check it, then run \`tally person confirm\` or \`tally person
	reject\`.

*tally person confirm* NUMBER
	Confirm another owner's report about a consumer.

	The report then counts as your own, on all of the owner's debts of that person. With --report, nothing is
	confirmed if the report has changed since you listed it.

*tally person reject* NUMBER
	Reject another owner's report about a consumer.

	Contact resumes on all of the owner's debts of that person. The report does not come back if it is repeated
	unchanged.

*tally person addresses* CASE --purpose WORD
	List phone numbers and emails, with their consent.

*tally person address* NUMBER ADDRESS [--main] [--status STATUS]
	Add a phone number or email, or change its status.

	A new one has no consent. Messages go only to the main number and email address.

*tally person consent* NUMBER ADDRESS USE --how HOW|--withdrawn
	Record or end consent for one number or email.

	USE is texts, recorded\_calls, email, whatsapp, or push with ADDRESS push:TOKEN.

*tally person hours* NUMBER FROM-TO|none
	Record consent to contact outside the usual hours.

	The hours are the consumer's local time. The consent is for your member only.

*tally person moved* NUMBER STATE
	Record a move to another state.

	The new state's rules and licenses apply to all of the person's debts that you own or hold. For New York City,
	give NYC. Store the new address first: the hours for contacts then suit the new state and the phone numbers in
	the vault.

*tally person locate* NUMBER LABEL RESULT --at MOMENT
	Record a call to a third party to find the consumer.

	A collector may reach each third party once. LABEL says which one it is: neighbor, relative, employer, friend
	or other, with a number. RESULT is conversation, no\_answer, busy, voicemail, wrong\_person or not\_in\_service.

*tally scrub list* people|addresses|phones
	List your consumers for a vendor to check.

	people is for deaths and bankruptcies, addresses for moves, and phones for the Reassigned Numbers Database.

*tally scrub answer* FILE
	Record a vendor's deaths, bankruptcies, moves, lost numbers.

	The file needs the column reference or account, or phone with reassigned. Findings come from deceased,
	date\_of\_death, bankrupt, chapter, date\_filed, disposition, move\_code, new\_street, new\_street2, new\_city,
	new\_state, new\_zip and reassigned. name, first\_name, last\_name, ssn and match can make them doubtful. Vendors'
	usual headings for these are known.

## WHICH DEBTS ARE ONE PERSON'S

*tally person questions*
	List the questions about people, with both records.

	A debtor who may be a protected person waits for your answer. You are also asked about protections that came
	by a wrong tie, and whether a cease request or an attorney covers the consumer's other debts.

*tally person answer* NUMBER yes|no
	Answer a question about a person.

	The answer lasts, also for the person's other and later debts. After a wrong tie, no undoes the protections
	that were listed.

*tally person match* [--person-key FILE]
	Tie together the debts of each person.

	Your own debts are matched as they arrive, so it is needed only for the consortium's key. It reads each open
	debt's person from the vault, and puts only keys on the ledger.

*tally person separate* NUMBER
	Untie a debt from another person's debts.

	The debt keeps its holds. End those that were not this person's with \`tally person undo\`.

*tally person key* FILE
	Create the consortium's key for matching people.

	One member creates it, and hands it to the creditors and agencies over a secure channel. Whoever has it and
	the ledger can test whether a known person has debts there.

## DISPUTES AND COMPLAINTS

*tally dispute* NUMBER [AMOUNT] [--reason REASON]
	Record that an invoice is disputed.

	Collection of the invoice stops until \`tally dispute resolve\`. With a customer number, every open invoice is
	disputed. The default regime is commercial for such a debt, fdcpa for a consumer's debt at an agency or debt
	buyer, and otherwise contract.

*tally dispute resolve* NUMBER rejected|withdrawn|upheld [AMOUNT]
	End a dispute.

	An upheld dispute takes AMOUNT off the invoice, or else what was disputed. If all of it was disputed, that
	cancels the invoice. The sender then tells the customer the outcome, with your --explanation.

*tally dispute creditor* NUMBER
	Record a written request for the original creditor.

	Within the validation period, collection stops until \`tally dispute verify\`.

*tally dispute verify* NUMBER
	Record that you sent verification of a disputed debt.

	It ends the debt's FDCPA disputes, and answers a request for the original creditor. Collection then goes on.

*tally complaint* NUMBER [--from WHO] [--answer-by DATE]
	Record a complaint about the collection of a debt.

	It stays on \`tally work\`, with its deadline, until \`tally complaint answer\`, also if the debt has left you. It
	stops nothing: if it disputes the debt, record a dispute too.

*tally complaint answer* NUMBER [--ref REF]
	Record that you answered a complaint.

	If the debt has several open complaints, --ref is the reference of one of them.

## ENTRIES BY OTHER PARTIES

*tally review* [--undone]
	List what other parties recorded on your debts.

	It lists entries by former agencies, bureaus and processors, and the holder's entries that end a debt or lift
	a protection. Each is in effect, and stays listed until you accept or undo it.

*tally review accept* [RECORD]
	Let another party's entry stand.

	It only takes the entry off your list.

*tally review undo* RECORD --reason TEXT
	Undo another party's entry.

	The debt is worked out as if the entry had never been made, but a placement that it ended stays ended. Your
	reason stays in the debt's history.

## PLACEMENTS WITH AGENCIES

*tally placement offer* NUMBER AGENCY
	Offer a debt, or a customer's debts, to an agency.

	The agency has the debt once it accepts, or at once if it has a standing acceptance.

*tally placement recall* NUMBER [--announce]
	Take a debt back from an agency, or withdraw an offer.

	The debt leaves the agency's lists at once.

*tally placement accept* CASE | --all
	Accept a debt that is offered to your agency.

	\`tally work approvals\` lists the offers. The account number and the consumer's data come with the debt, so
	name an offer by its case id.

*tally placement standing* [--end]
	Accept every future offer to your agency.

*tally placement reject* CASE | --all
	Decline a debt that is offered to your agency.

	\`tally work approvals\` lists the offers.

*tally placement keep* NUMBER
	Object to an announced recall.

	\`tally work approvals\` lists the announced recalls. The owner can still recall the debt at any time.

*tally placement return* NUMBER REASON
	Give a debt back to its owner.

	REASON is uncollectible, skip (the consumer cannot be found), cease, dispute, fraud, bankruptcy, deceased,
	paid or request. It sets no hold: record a death or a cease request first.

*tally placement scores* [--month MONTH]
	Show what agencies have recovered, and their weights.

	An owner sees all its agencies. An agency sees its own figures, and the rate of all agencies together. A
	month's figures end with the month before last, so those of a month to come can still change.

*tally placement ask* NUMBER KIND
	Ask the creditor for an approval or for verification.

	KIND is settlement, suit or verification. An approved settlement or suit is recorded at once. With --firm, a
	suit is also forwarded to that attorney.

*tally placement requests* [--all]
	List your agencies' requests and your creditors' answers.

*tally placement answer* REQUEST ANSWER
	Answer an agency, or note a creditor's answer.

	ANSWER is approve or decline for an agency's request. For a client's answer it is seen, which takes it off the
	list.

*tally mandate* [--party PARTY]
	List your mandates, and the proposals that wait.

*tally mandate propose* PARTY
	Propose what a collector may do for an owner.

	PARTY is a member, or one of your guests. What you omit stays as it is agreed. Nothing changes until the other
	side accepts.

*tally mandate accept* PROPOSAL
	Accept a proposed mandate.

	PROPOSAL is its number in the list. A first mandate counts at once, and a change from the next day.

*tally mandate end* PARTY
	End a mandate from the next day, and any proposal.

*tally engage* MEMBER [--end]
	Let a processor or other service record on your debts.

	This covers every debt that you own or hold, and gives no right to read one. After --end, the member can still
	correct the payments that it received.

*tally engagements*
	List who is engaged by you, or needs to be.

	A member needs one if it has recorded on your debts and is not engaged.

## SUITS

*tally suit* NUMBER
	Show what speaks for a suit, and how far it has come.

*tally suit record* NUMBER STEP [AMOUNT] [options]
	Approve a suit, or record what the court did.

	STEP is military, residence, approve, filed, served, answered, hearing, costs, judgment, garnishment, renewed,
	satisfied or dismissed. A judgment replaces the balance. Costs are owed only once a judgment awards them.
	Garnished money is a payment.

*tally sale offer* BUYER [NUMBER...] [options]
	Offer a debt or a portfolio to another member.

	Name the debts by account number, in a file, or by their stage. Each debt that cannot be sold is left out and
	named, with the reason. The debts stay yours until the buyer accepts. After an interruption, the same command
	does the rest.

*tally sale list*
	List your sales and purchases, and what waits for you.

*tally sale show* [SALE] [options]
	List the debts of a sale.

*tally sale accept* [SALE [CASE...]] [options]
	Buy the debts that are offered to you.

	Each becomes an open debt of yours, with its balance, dates, protections, personal data, documents and chain
	of title. After an interruption, the same command does the rest.

*tally sale decline* [SALE [CASE...]] [options]
	Turn down the debts that are offered to you.

*tally sale withdraw* [SALE [NUMBER...]] [options]
	Take back an offer that has not been accepted.

*tally sale forward* [SALE [NUMBER...]] [options]
	Record that you passed later payments on to the buyer.

	The buyer's debts have been credited already. This command moves no money.

*tally campaign list*
	Show what each campaign recovered.

*tally campaign start* PERCENT [options]
	Offer to settle charged-off debts.

	Each debt gets its offers 45 days apart, from the next day on.

*tally campaign stop* NAME
	Send no more offers of a campaign.

*tally suit packet* NUMBER FILE
	Write a debt's packet for an attorney, as one PDF.

	It has the statement of account, a draft affidavit, the notices, the documents and the dossier.

*tally suit refer*
	Refer the debts whose legal notice has run out.

	Each gets its packet as a document. With exactly one law firm among the members and guests, it is offered to
	that firm. The routine runs this every day.

## DEBITS FROM BANK ACCOUNTS

*tally debit setup* [ach|sepa] [--name NAME] ...
	Set or show your details as the originator of debits.

	ACH needs --name, --company-id, --routing and --bank. SEPA needs --name, --creditor-id and --iban. Later calls
	change only what they name.

*tally debit authorize* NUMBER [AMOUNT] [--type TYPE] [--mandate REF]
	Record that a debtor authorizes debits of installments.

	The command asks for the bank account, or reads it from standard input: a routing number and an account
	number, or an IBAN. It keeps the account only in the vault. It covers the whole plan of the invoice. AMOUNT is
	that of one debit; the default is the next installment. --date is the day on which the debtor signed.

*tally debit script* CASE
	Print the words for an authorization by phone.

	Record the answer with \`tally debit authorize --type tel --recording ID\`.

*tally debit revoke* NUMBER
	Record that a debtor stops the debits.

*tally bank debit* [--out DIR] [--dry-run]
	Write the NACHA or SEPA file for installments that are due.

	Run it on each banking day, and send each new file to your bank on that day. No installment goes into two
	files. Its payment is posted on the settlement day. The files hold account numbers: delete them once the bank
	has them. While a dropped or uploaded file is not recorded, it writes nothing and exits with status 8.

*tally debit list* [NUMBER] [--since DATE]
	List debits with their states, and ACH return rates.

	With a number, it lists all debits of that invoice or customer.

*tally debit cancel* ID
	Record that the bank does not execute a debit or a file.

	This does not reach the bank. Use it for a file that you never sent, or for a debit that the bank has stopped.
	It reverses what was posted, and the next file has those installments again.

## CARD PAYMENTS

*tally card list* [--since DATE] [--waiting]
	List payments made on the portal, and tie them out.

	The totals show where the processor's money is: refunded, charged back, waiting or on the ledger. The status
	is 8 if the ledger differs from what the portal posted.

*tally card refund* ID [AMOUNT]
	Give a card payment's credit back to the card.

	It refunds only what no debt took: credit, or money that waits. The default is all of that. The portal sends
	the refund to the processor, and then records it.

*tally card close* ID [--handled]
	Record that you have dealt with a card payment's note.

	A disputed share still posts when the dispute ends. Other money that waits keeps the note open: refund it, or
	record it with tally pay or pass it on, and then add --handled.

## CREDIT AND LINKS OF CUSTOMERS

*tally customer apply* CUSTOMER [INVOICE...] [--amount AMOUNT]
	Apply a customer's credit to invoices.

	Without invoices, the credit goes to the oldest undisputed ones. The customer's net balance does not change.

*tally customer refund* NUMBER [AMOUNT] [--ref REF]
	Record that a customer's credit was paid out.

	Without an amount, all credit is refunded. The command records the refund; it moves no money.

*tally customer refund-undo* NUMBER [--refund REF]
	Undo a refund that was recorded by mistake.

	The customer has the credit again. For a refund that a bank file has, use \`tally bank undo\`.

*tally overpaid* [--all]
	List the debts that were paid twice or too much.

	Each stays listed until its credit is refunded or applied.

*tally overpaid refund* INVOICE [AMOUNT]
	Refund an overpayment, to the card if it came by one.

	If the last payment came through the card processor, the portal sends the money back that way. Otherwise the
	command records that you have paid it back, and moves no money. With an amount, it refunds only if that is
	still the amount to refund.

*tally customer link* CUSTOMER OTHER
	Say that two customers are one.

	The debts of OTHER, also later ones, appear under CUSTOMER. OTHER can also be an invoice without a customer
	number. The command refuses if the vault has different social security or tax numbers for them.

*tally customer unlink* OTHER
	Separate a linked customer again.

	Payments and credit that crossed between the two stay where they are.

*tally customer similar*
	Suggest customers that may be one.

	Compares the names, addresses, emails and tax numbers of customers with open debts. It makes no links. The
	vault logs each read.

## LOOK UP CASES

*tally case show* CASE [--map FILE]
	Show a case: stage, holder, balance, dates.

	CASE is the client account number that was imported, or the case id (32 hex digits).

*tally case history* CASE [--map FILE]
	List every entry and decision of a case, oldest first.

*tally case timeline* CASE [--map FILE]
	Tell what happened to a case in sentences, newest first.

	It leaves out bookkeeping, notes and the words of messages. With --json or --csv, a decision also has the
	conditions of its rule.

*tally case why* CASE [RECORD] [--map FILE]
	Explain what the rules did to a case, or one decision.

	RECORD is the number of a decision in \`tally case history\`. With it, the command shows the facts behind that
	decision, the rule with its source and policy version, what the rule found that day, and what would have
	prevented it. To do so it replays the whole ledger of a node. With --ledger, it answers at once from what the
	audit saw.

*tally case statement* CASE [--since DATE] [--ledger PATH] [--height N]
	Print a case's account: every posting, with the balance.

	The statement shows the parties, terms and interest. Each posting has its date, record number, author or rule,
	its amounts by bucket, and the balance after it. Other events follow. The command checks the members'
	signatures on the case's records. With --height, or if a record does not state what it did to the balances, it
	audits the whole ledger. It fails if the postings do not add up to the balances that the members agreed on.
	\--csv prints only the postings.

*tally case dossier* CASE --out PATH | --verify PATH --genesis FILE
	Write or check a case's file for a court or a consumer.

	A dossier is a printable page with the statement, the timeline and the proof. It holds its own evidence: every
	record of the case, and nothing about any other case.

*tally query* [filters]
	List cases by stage, holder, days past due, amount, date.

	A case must pass every filter. --json gives every field of a case. The command updates your reporting database
	(tally book) and reads the cases from it.

*tally inventory show* [--with MEMBER]
	List what is placed between your member and others.

	This is the ledger's inventory. --csv writes a file that \`tally inventory state\` can read; --json has every
	field of a case.

*tally inventory state* FILE.csv --with MEMBER [--map MAP]
	Record your own list of placed accounts, and compare it.

	FILE comes from your own system and has the columns \`case\` and \`balance\`; the command ignores other columns.
	The ledger compares each case with its own, and the whole list with the one that the other member recorded on
	the same day. The command lists each case that differs or that your file lacks. If there is one, or if the
	other member's list differs, it exits with status 8.

*tally permit* CASE --act ACT [--at MOMENT] [--set FIELD=VALUE]...
	Check whether compliance rules permit an action on a case.

	Answers ALLOW, or DENY with the rules that forbid it (docs/reference/rules.md), and a hash that proves the
	answer as of a block. Nothing is recorded: to put the request and its answer on the ledger, submit a
	PERMIT\_REQUEST. The contract checks the action again when you record it. Exits with status 6 on DENY, and also
	without an answer if the debt lacks a hold or protection of its customer.

*tally decisions* [--type TYPE] [--rule RULE] [--count]
	List what the rules did, on all cases.

	"caused by" is the number of the first record that led to the decision; \`tally case history\` shows both in
	order. --json has every field of a decision.

*tally feed* [--from N [--block BLOCK]] [--follow]
	Follow the ledger: what is new on your cases, in order.

	Each entry and decision is a record with a number that is final and the same on every node. A key sees what
	was recorded while its member was a party to the case, including the record that ended that. A key with the
	"audit" right sees everything.
	\--json gives the records (\`leaves\`), the current state of the \`cases\` they touched (\`party\` is false if your
	member no longer is one), and \`next\`. To process each record exactly once, even across crashes, store \`next\`
	in the same transaction as your results. Store \`block\` too, and pass it back. After a restore of an older
	backup, the numbers refer to different records, and the command exits with status 20 or 21. --follow checks
	this by itself. For a case's records from before it came to you, use \`tally case history\`.

*tally totals*
	Print the trial balance by account and member.

## DAILY WORK

*tally work* [--kind KIND]... [--for CHANNEL]
	List the work that is due, or export it for a vendor.

	Lists what your policies require, by kind, as of the last closed business day. An item leaves the list once
	the ledger records it as done. An unanswered call is due again the next day. A case that is placed with an
	agency is on that agency's list. With --for and --csv or --json, the rows are exported: other users do not get
	them.

*tally work done* FILE [--result WORD] [--date DATE]
	Record the results of letters, emails and calls.

	FILE is a table with the columns \`reference\` (from \`tally work --for\`) and \`result\`, and optionally \`date\` and
	\`time\`. If a heading is ambiguous, name the column with an option. You can also give the exported list itself,
	to record its letters as sent. A result can also be "promise to pay 500.00 by 2026-03-15", "disputed" or "says
	paid". Loading the same file twice adds nothing. If rows are rejected, the command lists them by line and
	exits with status 8.

*tally work next*
	List every open debt with its next step or reason to wait.

	Lists the debts that you own or hold, earliest step first. With --csv or --json, each row also says who takes
	the step, and which rule asks for it.

*tally work tasks*
	List what needs a person, as Today and the summary do.

*tally work blocked*
	List what is blocked, with sums and remedies.

*tally work queue* [LOGIN]
	List one person's callbacks and due calls.

*tally collectors*
	Show the assignment rules, and each collector's load.

*tally collectors rule* TEAM [options]
	Add a rule that gives accounts to a collector or team.

	The first rule that fits a person decides, and the team's collector with the fewest debts gets all of that
	person's. Accounts that have a collector stay there.

*tally collectors remove* RULE
	Remove an assignment rule.

*tally collectors away* LOGIN [--from DATE] [--until DATE]
	Set or end a collector's absence.

*tally collectors assign*
	Assign the accounts that need a person now.

*tally callback* CASE TIME [--on DATE]
	Set or move a debt's callback.

*tally callback cancel* CASE
	Cancel a debt's callback.

*tally work approvals*
	List proposals, suits and offers that need your approval.

	Lists policies, state rule tables and membership changes that other members proposed; debts that a person may
	release for suit; consumers' counteroffers; debts offered to you; and other owners' reports about a person.
	With --json, each item has the command that answers it.

*tally letterhead* [--name NAME] [--address ADDRESS]
	Set your name, address and disclosures for exported letters.

	They are kept in the member's records, for all its users. Without options, the command shows them. An empty
	text removes one.

*tally brand*
	Show your logo's size and your color.

*tally brand set* [--logo FILE] [--color CODE]
	Set the logo and color of emails, letters and the portal.

*tally book names* FILE --map MAP
	Load account numbers from a file imported earlier.

	An import saves its account numbers in the member's records, and they travel with the debt. Use this command
	only if they were lost. It records no facts. Numbers that match none of your cases are counted, and have no
	effect until one does.

## THE DAILY ROUTINE

*tally run* [--once | --summary | --check]
	Do the day's routine: files in, messages out, backup.

	Every few minutes, until it gets SIGTERM, it takes the files in the folder 'in', closes the days that are
	over, and sends what is due. On their days it writes debit and credit reporting files, makes the backup, and
	emails the staff a summary. The packages run it as the service tally-run@NAME. See docs/guides/routine.md.
	With --once, status 8 means that a job failed or needs a person.

*tally run setup* [options]
	Add the routine to a member that has no send.yaml.

	Writes send.yaml beside the genesis file, and makes the folders for your files. If root runs it for a member
	in /var/lib/tallystick, systemd starts the routine as tally-run@NAME. For a new member, tally init takes the
	same options.

## MESSAGES TO DEBTORS

*tally send* [--dry-run]
	Read replies, then send the messages that are due.

	It sends what is due and permitted at this minute, at most one message a day to each person, and records the
	results. Until send.yaml says 'live: true', it only lists what would go out. 'tally run' calls it every few
	minutes.
	Status 8 means that messages are held, or that one is unclear or was flagged. See docs/guides/sending.md.

*tally send preview* CASE [--step STEP] [--by CHANNEL]
	Show any message for a case, without sending it.

*tally send check*
	Check the settings and templates, and log in to the servers.

	It reads new replies, and sends one test email: to test\_address, else to the first of run.staff, else to your
	own address. It warns of missing or broken SPF, DKIM and DMARC records.

*tally send login*
	Sign in to Microsoft 365 or Google for sending and reading.

	It prints a link to open in a browser. If the browser is on another machine, paste the address that it ends
	on. See docs/guides/email.md.

*tally send templates* FOLDER
	Write the shipped templates into a folder, for editing.

*tally send status*
	Show what went out today, and what needs a person.

*tally send waiting*
	List the due steps that were not sent, with the reasons.

*tally send log* [CASE] [--since DATE] [--state STATE]
	List messages, and what became of each.

*tally send funnel* [--since DATE] [--until DATE]
	Count who signed in, paid or opted out after a message.

*tally send show* ID [--out FILE]
	Show the words of a message or a reply.

*tally send stop*
	Stop all messages at once.

	A pass that is under way ends after its present message. Replies and opt-outs are still read. The command
	works while the node is down.

*tally send start*
	Let messages go out again after a stop or a fault.

## HOLDS OF AUTOMATIC ACTS

*tally automation* [--each]
	List what holds automatic acts, and how to end it.

	docs/reference/holds.md has every cause.

*tally automation stop*
	Stop everything automatic at once.

	No message, charge, debit, credit report, referral, agreement or write to the books follows, and the routine
	closes no day. Payments, opt-outs and disputes are still recorded. The command works while the node is down.

*tally automation start*
	Let automatic acts go on after a stop.

*tally automation allow* CAUSE --until DATE [--case CASE]
	Let acts go on in spite of a hold, until a day.

	The member's records keep who allowed it, and when.

*tally automation sign* messages|money|reports
	Sign a step of the checklist after a restore.

	\`tally automation\` shows what each step asks for, and the period that was lost. The security log keeps who
	signed. See docs/operate/restore.md.

*tally automation dismiss* CASE
	Give up an entry that the ledger has not taken.

	It ends the hold fact\_waits, for entries that the ledger denied or that have waited for a day. First enter the
	fact again, if it is true.

*tally questions*
	List where your books disagree with the payments.

	Nobody is asked to pay an invoice while its question is open. See docs/concepts/position.md.

*tally answer* NUMBER yes|no|undo [--kind KIND]
	Answer a question about your books.

	For a payment, yes means that the books have it, so the invoice is owed as they say. No means that it is not
	entered yet. You can say so before the question is asked, which ends the hold books\_doubt. Undo takes such an
	answer back, until a later list changes the invoice.

## THE OUTBOX

*tally outbox*
	List the messages of today and the next 7 days.

	The other outbox commands take a message's id from --json, or the number of a debt that it is about.

*tally outbox show* MESSAGE
	Show a message as it will look.

*tally outbox edit* MESSAGE TEXT [--subject TEXT]
	Change the words of one message.

	The text replaces the greeting and the first paragraphs. If an amount changes before the message goes out, it
	waits for you.

*tally outbox approve* MESSAGE [--seen VERSION]
	Approve a message as it is now.

	The approval holds for exactly the message that this command prints. Give --seen the version from outbox show,
	and nothing is approved if the message has changed since.

*tally outbox now* MESSAGE
	Send a message without waiting for its time.

	The law, the caps, opt-outs and the need for approval still apply.

*tally outbox skip* MESSAGE
	Skip a message, or delete one of your own.

*tally outbox reset* MESSAGE
	Take back an edit, approval or planned skip.

*tally outbox write* INVOICE|CUSTOMER [TEXT] [--subject TEXT]
	Write an email of your own to a customer.

*tally outbox link* CASE email|text
	Send a debtor the link to pay online.

*tally outbox letter* CASE LETTER
	Send a letter that a debtor has asked for.

	LETTER is balance, validation\_copy or verification.

*tally outbox answer* REPLY TEXT
	Answer a reply in its email thread.

*tally outbox approval* none|demands|all
	Choose which messages wait for approval.

*tally outbox thanks* on|off
	Choose whether payments get an email of thanks.

*tally skip* CASE
	Skip a debt's reminder, demand, offer or call.

	It skips what is due, or else the next one. Later steps come in their time, also after a skipped demand.

## WHAT MESSAGES LEAVE FOR STAFF

*tally send replies*
	List the replies that wait for a person.

	The most urgent come first, by the intents that their words suggest. Each pauses that customer's reminders.
	Read it with 'tally send show ID', record what it says, and end the pause with 'tally send done ID'.

*tally send done* ID...
	Say that you dealt with a reply, so reminders go on.

	First record what the reply says, such as a dispute, a promise or a request to stop. If it says that a debt is
	paid: tally submit RECORD --case CASE --set act=says\_paid

*tally send answer* ID TEXT
	Answer what a debtor wrote on the portal.

	The debtor reads the answer after signing in, and the sender says by email that it waits. The reply is then
	done, so first record what it says.

*tally send accept* ID [INVOICE...] [--intent WORD]
	Do what the assistant suggests for a reply.

	The acts are those that plain words would have caused, dated on the day of receipt. Name the invoices of a
	dispute if the reply leaves them unclear. 'tally send undo' takes the acts back. The reply waits until you
	mark it done. A consumer's proposal becomes a plan, settlement or promise instead, and its reply is done.

*tally send undo* ID
	Take back what the assistant did for a reply.

	It releases the assistant's holds, withdraws its disputes, and lifts its stop of an address. Only the debtor
	can start automatic payments again.

*tally send opt-out* ADDRESS [--undo]
	Stop all messages to an email address or phone number.

	For a number, texts and recorded calls stop. The command works while the node is down.

*tally send pull* BATCH
	Take outdated letters out of a batch before you mail it.

	Lists the letters that a payment, dispute, hold, promise or reply has overtaken, and records them as not sent.
	Destroy them. The next pass writes those that are still due.

*tally send mailed* BATCH [--date DATE] [--time HH:MM] [--all] [--discarded]
	Record that you mailed a batch of letters.

*tally send resolve* ID... sent|unsent
	Say whether an unclear message left.

	Look for its id in the log of your mail server, or for its time in your provider's.

*tally assistant try* FILE [--business] [--invoices LIST] [--balance AMOUNT] [--today DATE] [--sheet NAME]
	Show the intents that are recognized in each message.

	Reads the column 'text' of a CSV file or workbook, and prints CSV with a row for each message. It is
	'handed\_over' to a person unless all of it is routine, or it is a bare STOP. 'acts' has the intents on which
	the assistant would protect the writer without asking anyone. 'invoices', 'amount', 'date' and 'email' are
	what it understood. If 'reply' is read\_back, the writer must confirm that. With --balance, rows with the same
	'talk' are one conversation under the menu of us-consumer: 'reply' is the assistant's move, and 'agreed' the
	agreement so far. The command needs no node, and sends and records nothing.

## THE DEBTOR'S PAGE

*tally portal* [--listen IP:PORT]
	Serve the page on which debtors help themselves.

	Debtors see their balance, pay, choose a plan, dispute and stop messages there. It signs with the key
	author-portal.key, and runs until it gets SIGINT or SIGTERM. It speaks plain HTTP, so put it behind a proxy
	with: tally https. See docs/reference/services.md.

*tally portal setup* URL
	Set up the portal, and link messages to it.

	Writes the address into portal.yaml and send.yaml, beside the genesis file. If root runs it for a member in
	/var/lib/tallystick, it opens the member's records to the user tallystick-portal, and systemd starts
	tally-portal@NAME. Run it again to change the address. For a new member, give tally init --portal URL.

*tally portal link* CASE [--revoke]
	Make a link and a code for a debtor who asks for one.

	Give it only to a person whom you have identified. It works for 60 days, and the portal still asks for a
	second fact. It also ends a pause after wrong answers.

## THE HTTP API

*tally serve* [--listen IP:PORT]
	Serve the HTTP API, events and metrics.

	It runs until it gets SIGINT or SIGTERM, and then finishes the requests that are under way. Clients need a
	token from \`tally token add\`. It speaks plain HTTP: for other machines, put a proxy with TLS in front of it.
	The packages run it as the service tally-serve@NAME. See docs/integrate/api.md.

*tally token add* NAME [--rights LIST] [--only LIST] [--expires DATE]
	Create a token for a program that uses the HTTP API.

	Prints the token, once; only its hash is stored. \`read\` shows cases and reports, \`submit\` records entries,
	\`vault\` reads and changes personal data, and \`health\` reads /metrics.
	The token acts under your key, and cannot have a right that the key lacks. If your key may govern, grant keys,
	publish policies or audit, the token uses author-serve.key beside it instead.

*tally token list*
	List the tokens, with their rights and states.

	A restore of the member's records ends all tokens; their state is then \`restored\`.

*tally token revoke* NAME
	Revoke a token at once.

	A running server refuses its next request.

*tally token log* [NAME] [--since DATE]
	List the tokens' requests for personal data.

	Each row has the purpose and the HTTP status, so refused requests show too. \`tally vault log\` has each case
	that the token's key read from the vault.

*tally webhook list*
	Show how far each webhook is, and why one fails.

	You set up webhooks in serve.yaml, and tally serve sends them. One that no server has run for five minutes is
	inactive. See docs/integrate/events.md.

*tally webhook secret* FILE
	Write a new secret that signs a webhook.

	Only its owner can read the file. The command never replaces a file.

*tally webhook replay* NAME [--from EVENT]
	Resume a webhook, or send its events again.

	Without --from, a webhook that is stopped or pausing goes on at once with the first event that it has not
	delivered. --from now skips every event so far.

## STAFF ACCOUNTS FOR THE PAGES

*tally staff add* [LOGIN] --role ROLE [--name NAME]
	Create an account, and print its sign-in link.

	The login is an email address or a word. On the link's page the person chooses a password, and the login and
	name if you gave none. The account takes a seat: a signing key that nobody has had. See docs/staff/users.md.

*tally staff list*
	List the accounts, with their roles and seats.

	An account that is \`expired\` or \`restored\` needs a new link. One that is \`invalid\` has lost its seat's key
	file, or another program has changed it.

*tally staff link* LOGIN|SEAT
	Print a new sign-in link for an account.

	Use it for a lost password or phone, and after a restore. Earlier links end. Using the link sets a new
	password, turns codes off and ends the account's sessions.

*tally staff role* LOGIN|SEAT ROLE
	Change an account's role at once.

	The role is viewer, clerk, collector, compliance, manager or admin.

*tally staff remove* LOGIN|SEAT
	Remove an account, and revoke its seat.

	The person's sessions end at once, and nobody gets the seat again. The records keep who held it. If your key
	has the right \`keys\`, the seat is also revoked on the ledger; the pages cannot do that.

*tally staff seats* [--add N]
	Count the free seats, or add more.

	Each account takes a seat: a signing key that nobody has had. --add writes the keys to DIR/keys/seats, adds
	author-serve.key and author-portal.key if they are missing, and proposes the change. It also takes the seats
	of removed accounts off the ledger. A single member can use the new seats at once; otherwise the other members
	approve the plan.

*tally staff log* [--case CASE | --security] [--since DATE] [--until DATE]
	List who saw personal data on the pages or the API.

	It has a row for each case of each view, newest first. \`tally vault log\` has the node's own record of reads,
	by key.

## GUESTS

*tally guest invite* NAME KIND --commission PERCENT
	Invite a client, an agency or a law firm by a link.

	An agency invites a creditor or a debt\_buyer, and a creditor an agency or a law\_firm. Pass the link on
	yourself. It works once, within three days. Every voting member sees all debts, including guests' debts.

*tally guest list* [SEARCH]
	List your guests and their terms.

*tally guest terms* GUEST
	Offer a guest other terms, or change its name.

	New terms apply to placements from the day after the guest accepts them.

*tally guest link* GUEST [LOGIN]
	Make a new invitation or sign-in link for a guest.

	Use it when an invitation has expired, when the guest's only admin is locked out, and after a restore.

*tally guest end* GUEST [--days N]
	End a guest, and recall or return its placements.

	The guest can still sign in for some days, to agree on its last statement and download its file. This cannot
	be undone.

*tally guest follow* DIR [--url URL --token-file FILE] [--witness VKEY]
	As a guest, check that your host's history only grows.

	Run it daily on your own machine. It downloads what is new about your accounts, verifies it against the last
	checkpoint that you saw, and keeps it in DIR. If the history was rewritten or restored, or a record is
	missing, it lists your lost records and exits with status 21. See docs/reference/outside-checks.md.

## CUSTOMERS

*tally customer list* [--all]
	List your customers with their balances.

	One row for each customer and currency. Past due is what is late and not disputed, less the customer's credit.

*tally customer show* NUMBER [--name]
	Show a customer's invoices, credits and contacts.

	NUMBER is the customer number, or one of the customer's invoice numbers. The vault logs the read of the
	address; a key that may not read it gets the rest. --csv gives the invoices.

*tally customer statement* NUMBER [--since DATE] [--until DATE] [--out FILE.html]
	Make a statement of account to send to a customer.

	It has the opening balance, each invoice, payment and credit by its date, the closing balance, the open items
	and their aging. --csv gives the activity. The command does not record a contact.

*tally customer record* CUSTOMER
	Show a customer's details, contacts and jobs.

	CUSTOMER is the customer number, or one of the customer's invoice numbers. The vault logs the read.

*tally customer add* NAME [--customer NUMBER] [options]
	Add a customer that has no invoice yet.

	Its first invoice gets these details.

*tally customer change* CUSTOMER [options]
	Change a customer's details, group or person in charge.

	Open, later and reopened invoices get the change. It stays until a file or an invoice has something else than
	it had before. An empty text removes a detail.

*tally customer contact* CUSTOMER [--contact N] [options]
	Add, change or remove a customer's contact.

	Each contact of a business gets an email of its own; one for escalation only from the last reminder on.
	Messages about a consumer's debt go only to the first contact.

*tally customer limit* CUSTOMER [--limit AMOUNT] [--hold on|off]
	Set a customer's credit limit or credit hold.

	Today tells you when the balance is above the limit. Neither stops reminders or refuses an invoice.

*tally customer assign* CUSTOMER... [--group GROUP] [--staff LOGIN]
	Set the group or person in charge of many customers.

	An empty text removes it. Jobs follow their parent, unless they have their own.

*tally customer remove* CUSTOMER
	Erase a customer that has no invoices.

	A file of customers does not bring it back, but a new invoice does.

## CONNECTIONS TO THE BOOKS AND THE BANK

*tally connect* VENDOR NAME
	Connect to QuickBooks Online, Xero, Stripe or Tryton.

	For QuickBooks and Xero, this prints a link. Sign in there, and give the address that your browser ends on to
	'tally connect finish'. To sign in again, repeat the command with the same name; what you leave out stays as
	it was.

*tally connect finish* NAME [ADDRESS]
	Finish a sign-in with the address that it ended on.

*tally connect sftp* NAME
	Fetch bank files from the bank's SFTP server.

	At first this prints the server's fingerprint and your public key. Check the first with the bank, give it the
	second, and repeat the command with --fingerprint. What you leave out stays as it was.

*tally connect simplefin* NAME
	Fetch bank transactions through SimpleFIN.

	With a setup token, this lists your accounts. Repeat it with those to read.

*tally connect list*
	List the connections, and how each stands.

*tally connect show* NAME
	Show a connection, and the books' total beside ours.

*tally connect remove* NAME
	Remove a connection, and keep its cases.

	This forgets the sign-in and the copy of the books, and ends their hold on messages. Lists or a new connection
	can continue the cases.

*tally connect poll* [NAME]
	Read the connected books, and record what has changed.

	'tally run' does this every few minutes. The first poll of each day reads everything.

*tally connect write* NAME
	Write the payments that we collect to the books.

	Without options, this lists the accounts and the payments that wait. Each poll writes the payments since the
	day of connection, gross, and their reversals.

*tally connect answer* NAME MARK ANSWER
	Decide on a payment that waits to be written.

	Answer 'same' if the books have it as they should, or 'write' to write ours.

## SCHEDULES, FEES AND DAYS OFF

*tally schedule list*
	List the schedules, and who follows which.

*tally schedule add* LIKE [--name NAME]
	Add a schedule for groups or customers.

	LIKE is gentle, pledge, no-reminders or standard. A gentle schedule never has a demand or an agency. The daily
	routine publishes it, and the Settings page changes its days.

*tally schedule assign* SCHEDULE [CUSTOMER...] [--group GROUP]
	Give a group or customers a schedule.

	Open and later invoices follow it, without repeating a step. A customer's own schedule goes before its
	group's. An empty SCHEDULE removes it.

*tally fee waive* INVOICE [AMOUNT]
	Waive an invoice's fees.

	A monthly fee is charged again on its next date.

*tally fee waive-wrong* [--dry-run]
	Waive all late fees that were not owed.

	Credit, a list or a corrected invoice has disproved them. A fee that was paid becomes the customer's credit.
	The entries are dated today.

*tally days-off*
	List the coming days off and holidays.

*tally days-off set* FROM [UNTIL] [--remove]
	Add or remove days without automatic messages.

	What falls due goes out on the next business day. Notices that the law dates, and answers to replies, do not
	wait.

## PREDICTIONS

*tally learn* [--history FILE]
	Train on your history, and refresh the predictions.

	'tally run' trains once a week, and predicts each day. A model is used only where it beats a simple rule. In
	the file, customer is a number or a name, and paid is empty while the invoice is open. For the cash, see
	'tally report forecast'.

*tally learn show*
	Show the methods in use, and how past forecasts did.

*tally learn scores* [--case NUMBER | --customer NUMBER]
	List expected pay dates, risks and their reasons.

	An empty date means that payment is unlikely within 13 weeks. The risk is the chance of being over seven days
	late.

*tally learn habits* [--customer NUMBER]
	List how each customer pays.

*tally learn models*
	List the models that are kept, with their backtests.

*tally learn forget* [--customer NUMBER]
	Delete the past invoices that you loaded.

*tally learn try* FILE --from DATE
	Try the payment model on a file of past invoices.

	Needs no node. FILE has the columns customer, issued, due, paid and amount; paid is empty while the invoice is
	open. For each invoice from DAY on, it prints CSV with the expected pay date, its 80% range, and the risk of
	being over seven days late (0 to 1). Each row uses only what was known on the day of issue. It shows the model
	even where 'tally run' would keep to a simple rule; only the first 30 payments are too few.

## EXPERIMENTS

*tally experiment list*
	List experiments, and what to try next.

*tally experiment plan* VARIES [VALUE] [--share PERCENT]
	Check an experiment, and say what it could detect.

	VARIES is hour, channel, wording, timing or calls. VALUE is what the trial arm gets: an hour, the channel to
	try first, an email's subject, the days of reminders, or the day of the call or none.

*tally experiment start* VARIES [VALUE] [--share PERCENT]
	Try a change on a share of customers.

	VARIES is hour, channel, wording, timing or calls. VALUE is what the trial arm gets: an hour, the channel to
	try first, an email's subject, the days of reminders, or the day of the call or none. It runs for 30 days, and
	the daily routine gives its verdict a week later.

*tally experiment stop* NUMBER
	Stop an experiment, without a verdict.

*tally experiment adopt* NUMBER
	Give all customers a trial that worked better.

	The daily routine changes the setting, template or schedule.

*tally experiment arms* NUMBER
	List each customer's arm, for an independent check.

	Arm 1 is the trial. tally-verify checks the CSV against an export of the ledger.

## PORTFOLIO REPORTS

*tally report* NAME [--ledger PATH] [--height N] [--since DATE] [--until DATE]
	Print a portfolio report, as of now or of any block.

	NAME is one of
	```
	aging            balances by days past due, also --by customer or invoice
	delinquency      open debts in the bands of roll rates and credit reports
	collected        money collected by month and by who received it
	payments         each payment, return, refund, fee and write-off
	roll-forward     from each month's opening balance to its closing aging
	forecast         cash expected in 13 weeks; with dates, earlier forecasts
	dso              days sales outstanding
	roll-rates       how cases moved between the bands of delinquency
	cure             past-due cases that became current or were paid
	vintage          agency recoveries by placement month
	agencies         activity, recoveries and violations of each agency
	forgiven         settled, canceled and forgiven amounts, for Form 1099-C
	promises         promises, settlements and plans: made, kept, broken
	disputes         open disputes by age, and outcomes
	violations       violations by rule and party
	timers           what falls due soon, case by case
	productivity     work done and money received, grouped with --by
	portfolio        the Portfolio page: --by week (default), month, age, move,
	placement, agency, creditor, collector or strategy
	collection-time  days from due date to payment
	trial-balance    debits and credits by account and member
	remittances      monthly amounts due, remitted and invoiced
	held             policy steps that a compliance rule blocks
	call-first       whom to call first, and why
	```
	The last five take no dates, and aging and delinquency take no --since.
	Most reports read your own cases from your reporting database (tally book). With --ledger, they read all cases
	of an export. With --height, the command replays the whole ledger. roll-rates and cure always do, so they need
	\--ledger or a key with the audit right. Without that right, trial-balance and remittances show only your own
	accounts and months.
	docs/reference/reports.md defines each figure. --csv and --json give amounts in minor units and rates in basis
	points; payments and roll-forward have decimal amounts.

*tally month*
	Show which months are closed for your books.

*tally month close* YYYY-MM
	Fix a month's payments and balances for your books.

	This closes all earlier months too. A later entry or correction for them then counts on the day it is
	recorded, in the reports payments, roll-forward and aging --by. Load the month's last bank file and list
	first.

*tally month reopen* YYYY-MM
	Let late entries count in their own month again.

	This reopens all later months too. Files that you took for them may no longer agree.

*tally remittance* [--month YYYY-MM] [--with MEMBER] [--record]
	Show or record a month between agency and creditor.

	The statement has the month's payments, the commission, and what the agency remits and invoices. Both sides
	get the same figures. --csv gives the payments.
	With --record, the agency records that it sent the money, or the creditor that it received it. The first of
	the two settles the month. A repeat has no effect.

*tally trust* [--month YYYY-MM] [--balance AMOUNT]
	Tie an agency's trust money to the bank at a month's end.

*tally book* [VIEW]
	Update your reporting database, or print one of its views.

	The reporting database is an SQLite file with the cases that your key may see. Without --book, keys that see
	the same share one. The command updates it from the ledger, or rebuilds it if it is lost. With VIEW it then
	prints that view: aging, promises, work\_today and others. Other programs can query it too:
	```
	sqlite3 mine.db 'select * from work_today limit 20'
	```
	Several people and programs can share one in PostgreSQL, in the schema tallystick.
	Personal data stays in the vault.

*tally book check*
	Compare your reporting database with the node.

	Compares each case byte by byte, and its payments with their total on the ledger. Exits with status 8 if
	anything differs. Delete the file then, and tally book rebuilds it.

## PERSONAL DATA

*tally vault put* CASE --field NAME=VALUE... | --file JSON [--add]
	Store a consumer's personal data in the vault.

	Your node stores the data encrypted and delivers it to the members that have custody of the case. The ledger
	gets only a salted commitment. The command replaces all fields, or with --add only those that you name.

*tally vault get* CASE --purpose WORD [--document N --out FILE]
	Read personal data or a document; the read is logged.

*tally vault attach* CASE FILE... --kind KIND
	Attach contracts, statements or judgments to a case.

	Your node stores each file encrypted, and members with custody of the case get it. The ledger gets only its
	kind, its size and a salted commitment. A file has at most 20 MiB, and a case at most 128. Attaching the same
	content again has no effect.

*tally vault list* CASE
	List a case's documents; the read is logged.

	To read one, use: tally vault get CASE --document N --out FILE --purpose WORD

*tally vault withdraw* CASE --document N
	Withdraw a document that was attached in error.

	Every member's node destroys the file. Its commitment stays on the ledger.

*tally vault verify* FILE --salt HEX --receipt FILE | --commitment HEX
	Check that a file is the document on the ledger.

	It needs no node and no key; a receipt needs the genesis file. If the file is not the committed one, the
	command exits with status 4.

*tally vault log* [CASE]
	List who read what from this node, and who was refused.

*tally vault heal* DIR
	Replace a lost part of a stopped member's vault.

	A node does not start while its vault or a copy of its keys is missing, because the disk may just not be
	mounted. Run this only if the disk is permanently lost. At its next start, the node fills a copy of the keys
	from the other copy, and requests the rest from the other members. By running it you confirm that nobody can
	read the lost disk, so the node attests erasures again.

*tally file list* [--find TEXT] [--purpose WORD]
	List or search the files of debts that left your agency.

*tally file show* CASE [--purpose WORD]
	Show what your agency did on a debt that has left it.

	With a purpose, it also shows the person, notes, messages and documents.

*tally file export* CASE --out FILE --purpose WORD [--document N]
	Write a closed file as text, or one of its documents.

*tally erasure request* CASE --ground WORD
	Ask every holder to destroy a case's personal data.

	The contract checks for a legal hold and the policy's retention period. If it orders the erasure, every node
	that ever had the data destroys it and its key.

*tally erasure attest* CASE | --all | --due
	Attest that this member has destroyed the personal data.

	The node first checks both copies of its vault keys. The command then erases the person from the member's
	records and from every reporting database.

*tally erasure list* [CASE]
	List erasures that are ordered, and who has not attested.

*tally erasure receipt* CASE [--out FILE]
	Fetch the receipt that every holder attested the erasure.

	Check it with nothing but the genesis file: tally receipt verify FILE.

## CREDIT BUREAUS

*tally metro2 check* FILE
	Check a Metro 2 credit reporting file for errors.

	Reads files with one record per line, blocked files and packed files, plain or gzipped. With --previous, it
	compares each account with its last cycle, and reports a changed date of first delinquency, a payment history
	that did not advance by one month, or a charge-off that became merely late. docs/reference/metro2.md lists the
	rules. Exits with status 8 if there are findings, and 4 if the file cannot be parsed.

*tally metro2 show* FILE
	Show the fields of a Metro 2 file by name.

*tally metro2 export* FILE --profile FILE --vault | --side FILE [--previous FILE] [--height N]
	Write a Metro 2 credit reporting file from the ledger.

	Writes a tradeline for each case that the profile's reporter may report, from your reporting database. It
	skips what the rules or a debt's facts forbid, and deletes what was reported and may no longer be. Personal
	data comes from your node's vault (--vault) or the side file. Account numbers and extra segments come from the
	side file. With --previous, the payment history and the date of first delinquency continue from the last file
	sent. --ledger, --height and --memory replay the whole ledger instead, which needs an export or the audit
	right.
	FILE.sources.csv lists the ledger records behind each tradeline, with their hashes (see tally receipt get).
	Exits with status 8 if some accounts were skipped; the list says why.

*tally metro2 delete-unknown* [--dry-run]
	Delete the tradelines that have lacked a fact for 30 days.

	They stand at the bureaus, but nobody has given the kind of debt, its first delinquency or its original
	creditor, or checked its status. The next file deletes each whose fact is still unknown then.

*tally metro2 acdv* [list | ask ACCOUNT | show|add|answer|told DISPUTE]
	List, record and answer bureau disputes (ACDV).

	ACCOUNT is the account number as it was reported, or a case. DISPUTE is the record that \`list\` shows, or an
	ACCOUNT with --control. \`list\` also takes an ACCOUNT.
	A bureau opens a dispute with \`ask\`, which flags the tradeline and starts the deadline of 15 USC 1681s-2(b).
	It passes on more with \`add\`, and records with \`told\` that the consumer has the result. A furnisher uses \`ask\`
	for a bureau outside the ledger.
	Only the member that reported the tradeline can \`answer\`. It exits with status 6 if no such dispute is open.
	The next file has any correction. To send it sooner, run: tally metro2 export --aud --only CASE.

*tally metro2 document* DISPUTE N --out FILE
	Save a document that a consumer sent with a dispute.

	\`tally metro2 acdv show\` lists the documents. The read is logged.

*tally metro2 block* ACCOUNT [--date DATE]
	Block a tradeline for identity theft.

	The debt is recalled, and is no longer collected, sold, placed or reported (15 USC 1681c-2). A furnisher
	records this for a bureau outside the ledger.

*tally metro2 rescind* ACCOUNT [--date DATE]
	Rescind a bureau's block for identity theft.

	The hold ends, unless another bureau's block or a furnisher's finding of fraud stands.

*tally metro2 barred*
	List the deleted items that need a certification.

	No file reports them until you certify them with \`tally metro2 certify\`.

*tally metro2 certify* ACCOUNT [--not-fraud] [--date DATE]
	Certify a deleted item, so that it is reported again.

	You state that the item is complete and accurate (15 USC 1681i(a)(5)(B)). The next file reports it.

*tally metro2 receive* [FILE | --into FOLDER] [--month MONTH] [--furnisher MEMBER]
	Receive the Metro 2 files that were sent to your bureau.

	Takes in each file that waits, checks every record against its hash on the ledger, and lists the month's
	files. With FILE or --into, it writes them as the furnisher wrote them, and FILE.sources.csv names each
	record's case. Exits with status 8 if something has not arrived; the list says what.

*tally metro2 send* [--again MONTH] [--bureau MEMBER]
	Send recorded Metro 2 files that have not left.

	An export with --record sends its file by itself. Use this if that failed, or with --again if a bureau has
	lost a file.

*tally metro2 files*
	List each month's reports, and the bureaus' answers.

*tally metro2 tradelines* MONTH FURNISHER
	List a furnisher's tradelines of a month.

*tally metro2 accept* MONTH FURNISHER [--case ACCOUNT]
	Accept a month's tradelines.

	Without --case, it accepts each tradeline that has arrived and has no answer. A furnisher runs it for a bureau
	outside the ledger.

*tally metro2 reject* MONTH FURNISHER CODE [--case ACCOUNT]
	Reject tradelines with a code.

	Without --case, it rejects each tradeline that has arrived and has no answer. The code goes on the ledger, and
	the furnisher sees it on Today.

*tally metro2 rejections*
	List rejected tradelines that were not reported again.

*tally metro2 search* --account NUMBER | --name NAME (--born DATE | --ssn NUMBER)
	Find tradelines by account number, or by name.

	Each search goes into the security log, without what was typed.

*tally metro2 tradeline* ACCOUNT
	Show a tradeline's newest record, and each month's report.

*tally metro2 furnishers*
	Compare furnishers' timeliness, rejections and disputes.

	A month is on time if it was sent by the 15th of the next.

*tally metro2 answers* FILE --date DATE [--map FILE]
	Record a bureau's responses to furnished tradelines.

	FILE is a CSV file with the columns case, cycle (YYYYMM) and code. An empty code acknowledges the tradeline,
	and any other code rejects it. Run this command with a bureau's key.

*tally metro2 proof* TRADELINE --out FILE
	Write the proof of a tradeline's reports and disputes.

	The file is a printable page with its own evidence, which \`tally-verify dossier\` checks. It holds the Metro 2
	records, which are personal data, and nothing about collection.

## RECEIPTS AND PROOFS

*tally receipt get* RECORD | --case CASE [--custody | --absence TYPE] [--height N]
	Fetch and verify the receipt of a record or a case.

	The receipt of a record proves that it is on the ledger, and who wrote it. The receipt of a case proves its
	state, who had custody, or that it has no entry of a given type. A node proves the state as of its last block.
	With --height, the command replays the node's blocks, or an export, up to that block.

*tally receipt verify* FILE [--genesis FILE | --policy FILE] [--earlier FILE]
	Verify a receipt with only a genesis file or a tlog-policy.

	A guest's file of evidence or of cases has its genesis file inside. With --earlier, a history that was
	rewritten between the two files fails the check.

*tally promise verify* FILE --genesis FILE [--epochs FILE]
	Verify an inclusion commitment, or the proof of its breach.

	An inclusion commitment is a member's signed statement that a batch will be final by a deadline, plus a number
	of blocks of grace. \`tally submit --promises DIR\` and \`tally import --promises DIR\` save them. A commitment
	made in a later epoch needs the epoch file; the proof of a breach already includes it.

*tally promise breach* FILE [--out PROOF] [--to MEMBER]
	Prove that an inclusion commitment was broken.

	Asks a node to prove the author's sequence number after the deadline. Anyone can verify PROOF with only the
	genesis file: tally promise verify PROOF. Exits with status 3 if the commitment was kept, and 12 if it is not
	due yet.

## AUDIT AND MONITOR A LEDGER

*tally audit* PATH [--genesis FILE] | DIR --follow
	Verify a ledger: signatures, chain, decisions and balances.

	PATH is an export, a stopped node's directory, tiles, an archive or a stick. The audit replays every entry and
	compares every decision, and reports the first thing that is wrong. With --genesis, the ledger must match that
	file. Without it, compare the printed chain id with one that you trust.
	With --follow, DIR is an auditor's replica. The command fetches blocks from a node and replays them as they
	become final, starting where the last run ended. It exits with status 20 if the node was rolled back, 21 if it
	forked, 22 if its decisions differ from the rules, and 23 if a commitment in --promises was broken. The
	evidence is saved in DIR/alarms.

*tally audit sample* --ledger FILE --word WORD [--size N] [--out DIR] [filters]
	Draw a sample that nobody chose, and write its work paper.

	The population is the cases that \`tally query\` lists with the same filters. Each gets the SHA-256 hash of the
	text ROOT:WORD:CASE, where ROOT is the export's log root, and the cases with the lowest hashes are the sample.
	Choose the word before you get the export, and tell nobody until you have it.
	The command also adds up the population by currency, and ties it to the trial balance. With --out, it writes a
	printable work paper, both lists as CSV, and a receipt for each sampled case.

*tally explore* FILE [--genesis FILE]
	Verify an export, and browse it in a web browser.

	The command audits FILE as tally audit does, and prints a link. The pages show the cases, records, blocks,
	members and policies, and change nothing. Only this machine reaches them, and only with that link. A file that
	fails verification opens one page, which names the first bad record. The command runs until you press Ctrl-C.
	See docs/guides/explorer.md.

*tally audit replay* PATH [--from DIR] [--genesis FILE]
	Replay every decision and show the first that differs.

	PATH is an export or a stopped node's directory. If a recorded decision differs from what the rules give, the
	command shows both versions with the record number, and exits with status 22 (or 4 if only the file was
	altered). With --from, it checks the state in DIR against the certificate of DIR's last block, and replays
	only the later blocks.

*tally audit blame* A B
	Find who signed two contradictory exports or receipts.

	Works offline, and needs only the genesis file. Verifies the signatures in both files, then lists each member
	that signed two conflicting messages, with both signatures. Two receipts are enough if their certificates are
	from the same view.

*tally evidence list*
	List members that signed conflicting messages.

	A node that sees two conflicting messages from one member records them automatically, once per member and
	view. The record has no other effect: the members decide what to do about it.

*tally evidence show* RECORD
	Show the two conflicting messages in an evidence record.

*tally record list* [--only WHAT] [filters]
	List entries and decisions by member, type, rule and date.

	It lists the records that your key may see. A backdated entry is one for a day that was already closed, on a
	case that was there before that close. --json has each record's body.

*tally record show* NUMBER
	Show a record with its signer, its proof and what it led to.

	The proof is checked against the genesis file. \`tally receipt get\` saves it.

*tally block list* [--limit N]
	List the blocks, and who signed each.

*tally block show* NUMBER | HASH
	Show a block with its signers and its records.

	Only a key with the right to audit sees the records of other members' cases.

*tally checkpoint*
	Print a node's signed checkpoint.

	The output is a C2SP signed note: the origin, size and root of the log, and the members' signatures so far. It
	covers everything that was final when you ran the command.

*tally witness serve* DIR --log POLICY [--listen URL] [--name NAME]
	Cosign checkpoints of append-only logs.

	Serves POST /add-checkpoint. DIR holds the witness's key and the last checkpoint it cosigned for each log,
	which it writes to disk before it replies. POLICY is a tlog-policy with \`log\` lines; \`tally tiles\` writes one.
	The command prints the verifier key, and runs until it gets SIGTERM.

*tally witness ask* URL --witness VKEY [--out FILE]
	Have a witness cosign a node's checkpoint.

	Sends the node's checkpoint to URL/add-checkpoint, with proof that it extends the last one that the witness
	cosigned. Exits with status 20 if the node's log is shorter than that, and 21 if it is a different log.
	Redirects and proxy settings are not followed.

## EXPORTS, BACKUPS AND RECOVERY

*tally export* FILE | --tiles OUT | --archive OUT | --stick OUT
	Write the whole ledger to a file that anyone can audit.

	Fetches the blocks from a node and replays them, or reads them from a stopped node's directory with --dir.
	FILE is never overwritten.
	An archive is a directory with the export, tiles, a cosigned checkpoint, the signing policy, the source of an
	independent verifier and a README. \`tally audit OUT\` verifies all of it. A stick has the same content, in the
	layout that docs/concepts/auditing.md describes.

*tally tiles* DIR
	Write the log as static files for a web server.

	Writes checkpoint, tile/ and policy in the C2SP formats (tlog-tiles, tlog-policy), and the genesis file.
	Third-party tools can verify them. Run the command again to update DIR; full tiles never change.

*tally backup make* DIR TARGET --for FILE.pub [--keep NUMBER]
	Make an encrypted backup of a running member.

	Writes the ledger, personal data, the member's records, keys and configuration into one file that only the
	secret key can decrypt. TARGET is a directory, in which each backup gets a new name, or a file, which must be
	new or this member's earlier backup. The command verifies the new backup before it removes an older one. If
	the member has lost personal data or its records, it removes none and exits with 8. Run it as the node's user
	or as root. It asks the node with DIR's author-main.key or --key (right operate).

*tally backup verify* FILE [--secret FILE [--changes FOLDER]]
	Check a backup, or restore it on trial and audit it.

	Without the secret key, the command checks only the checksum. With it, the command restores the backup and its
	shipped changes into a private folder in TMPDIR, checks the vault and the records, replays the ledger as
	\`tally audit\` does, and removes the folder. It starts no node, so it is safe beside a member that runs.

*tally backup key* DIR [--make]
	Print the secret key of a member's backups.

	A member makes this key itself, and keeps it where its services cannot read it. Store it off the machine, and
	prove that with \`tally backup confirm\`.

*tally backup confirm* DIR --copy FILE | DIR FINGERPRINT
	Confirm that the owner has the key of the backups.

	With --copy, the command checks your copy of the secret key, and deletes the one on this machine.
	With a fingerprint, it accepts a key that an admin gave on the pages over a week after the start. That admin
	can then read all of the member's keys, so ask for the fingerprint by phone or in person.

*tally backup keygen* FILE
	Make a key of your own for backups.

	FILE is the secret key: keep it elsewhere. Backups are encrypted with FILE.pub.

*tally backup ship* DIR [BACKUPS FOLDER|sftp://HOST/FOLDER --for FILE.pub]
	Send the newest backup away, and then what has changed.

	BACKUPS is where \`tally backup make\` puts this member's backups; each new one there begins a new series of
	changes. With DIR alone, it ships to the same place as last time. The routine runs this command if its
	settings have run.backup.ship. See docs/reference/backups.md.

*tally restore* FOLDER|BACKUP [DIR] --secret FILE [--alone]
	Bring a member back from its backup.

	Of a folder, it restores the newest backup and the changes that were shipped there. It checks the backup
	before it writes anything.
	Without DIR, it sets the member up as \`tally init\` does. For root with the packages, that is
	/var/lib/tallystick/NAME, a context and the running services; otherwise it is ./NAME and a context. With DIR,
	it only fills that directory.
	The member votes again once a quorum of the other members has reported its position. If it is the only voting
	member, give --alone: it continues by itself, and whatever it recorded after the backup is lost. Never run a
	second copy of the same member. See docs/operate/restore.md.

*tally records recover* [--from BACKUP --secret FILE] [--yes]
	Go on after the member's records were lost.

	While the member's records are missing, damaged or older than the ones last used, nothing goes out. If you
	still have the latest ones, put them back instead. This command goes on with the records in a backup, or else
	with the present ones if they are whole, or else with empty ones. It says what is lost, and rebuilds the stop
	list from the ledger. Messages, debits, card charges and webhooks then wait as after a restore. Run it on the
	node's machine, while the node runs.

*tally records move* URL
	Move the member's records to PostgreSQL.

	Several machines can then share them. The command tries the database, names it in tallyd.conf, copies the
	records and removes their file. Nothing needs a restart. Run it on the node's machine, and again if it was
	interrupted. The URL takes no password: each user needs it in ~/.pgpass.

*tally rejoin* DIR [--alone]
	Let a member vote again after losing its signer's journal.

	Sets aside what is left of the journal. At its next start the node asks a quorum of the other members for
	their position, and starts a new journal above it. If it is the only voting member, give --alone. Use this
	command only if no other copy of this member is running.

*tally resume* DIR [--rebuild]
	Let a member vote again after its state diverged.

	A node whose state differs from the other members' stops voting, shows this in its status, and writes
	DIR/divergence.txt. Read that file first: its last line names the likely cause. If the cause is the program,
	install the right version and resume. If it is the disk, replace the disk and resume with --rebuild, which
	sets the ledger aside, keeps the journals, and fetches the ledger from the other members.

*tally clock accept* DIR
	Confirm that this machine's clock is right.

	A node stops proposing blocks when its clock is more than 14 days past the last time it saw, either after a
	long shutdown or because the clock is wrong. Check the date first: ledger time never goes back, so accepting a
	wrong date is permanent. Run this command on the node's machine. A running node continues within seconds.

*tally prune* DIR --archive DIR | --without-archive --where TEXT [--keep BLOCKS]
	Remove old blocks of a stopped member; proofs still work.

	Removes block bodies and records older than --keep, and frees their disk space. Headers, certificates and the
	Merkle tree stay, so every proof and receipt still verifies. So do all records of a case under a legal hold or
	an erasure order, and every block after the last certificate. When a client asks for a pruned record, the node
	says where to get it. An interruption leaves the ledger intact: run the command again to finish.

# OPTIONS OF EVERY COMMAND

*--help*
	show this help and exit

*--json*
	print JSON, also for errors

*--csv*
	print tables as CSV

*--quiet*
	print no notes, warnings or progress

*--node* _ADDRESS_
	the node: ipc:///path or tls+tcp://host:port (TALLY\_NODE)

*--ledger* _FILE_
	for commands that read: verify this export, and read it instead of a node

*--genesis* _FILE_
	genesis file of the ledger (TALLY\_GENESIS)

*--epochs* _FILE_
	epoch file that lists the current members (TALLY\_EPOCHS)

*--key* _FILE_
	key file that signs requests and entries (TALLY\_KEY)

*--context* _NAME_
	a saved node, ledger and key: tally context (TALLY\_CONTEXT)

*--records* _FILE_
	the member's records, if not where its node says (TALLY\_RECORDS)

*--encoding* _NAME_
	of files that are not UTF-8, such as Windows-1252 (TALLY\_ENCODING)

*--timeout* _SECONDS_
	how long to wait for an answer (TALLY\_TIMEOUT, default 30)

# EXIT STATUS

*0*
	success

*2*
	invalid arguments, or a documented limit would be exceeded

*3*
	no such record

*4*
	verification failed

*5*
	the key lacks the required right

*6*
	refused by the contract, or already recorded

*7*
	the node's queue is full; try again

*8*
	some rows were rejected, flagged as violations, or do not match

*9*
	the data was pruned; ask another member, or use an archive

*10*
	out of memory

*11*
	storage failed or is damaged

*12*
	timed out waiting for the node or for a quorum

*13*
	a file or device operation failed

*14*
	signing would contradict the signer's journal

*20*
	alarm: a ledger was rolled back

*21*
	alarm: two ledgers contradict each other

*22*
	alarm: a recorded decision differs from what the rules give

*23*
	alarm: an inclusion commitment was broken
; commands: end

# ENVIRONMENT

*TALLY_NODE*, *TALLY_GENESIS*, *TALLY_EPOCHS*, *TALLY_KEY*, *TALLY_CONTEXT*, *TALLY_TIMEOUT*, *TALLY_ENCODING*, *TALLY_BOOK*, *TALLY_RECORDS*, *TALLY_EXAMPLES*
	Stand for the options of those names. No other option has a variable.

*HOME*, *XDG_CONFIG_HOME*, *XDG_DATA_HOME*
	Where your contexts, reporting databases and client account numbers are kept.

*XDG_CACHE_HOME*
	Where *--ledger* keeps the exports that it has verified (default: ~/.cache).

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
