tallyd(8)

# NAME

tallyd - one member's node of a Tallystick ledger

# SYNOPSIS

*tallyd* [options] [_DIR_]

# DESCRIPTION

*tallyd* runs the node of the member whose directory is _DIR_ (created by *tally keygen*; the default is
the current directory). It connects to the other members' nodes over mutually authenticated TLS, agrees
with them on blocks, executes the contract, and stores the ledger under _DIR_. Local clients connect to
the control socket _DIR_/api.sock.

# OPTIONS

*-c*, *--config* _FILE_
	Read this configuration instead of _DIR_/tallyd.conf.

*--check-config*
	Print every effective value and where it came from, then exit.

*-h*, *--help*; *-V*, *--version*
	Print help; print the version.

# FILES

_DIR_/genesis.tally
	The genesis file, which all members share.

_DIR_/keys
	The member's keys, readable by their owner only.

_DIR_/data
	The ledger. An audit may read it while the node is stopped.

_DIR_/journal-a, _DIR_/journal-b
	Two copies of the signer journal. Put them on separate disks if you can.

_/var/lib/tallystick/NAME_
	The directory of a member that systemd runs: *systemctl enable --now tallyd@NAME*.

# SIGNALS

SIGTERM and SIGINT stop the node once its writes are on disk.

# DIAGNOSTICS

When the node refuses to start or stops by itself, it prints the cause, the remedy, and a heading of
docs/operate/troubleshooting.md.

# SEE ALSO

*tally*(1)
