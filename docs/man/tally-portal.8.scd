tally-portal(8)

# NAME

tally-portal - serve the page on which a Tallystick member's debtors help themselves

# SYNOPSIS

*tally portal* [--listen _IP:PORT_] [--config _FILE_]

*tally portal setup* _URL_

# DESCRIPTION

*tally portal* starts this program. It is a client of the member's node, and takes its node and genesis file as
*tally*(1) does. It listens on 127.0.0.1:7490 and speaks plain HTTP; put a proxy with TLS in front of it.

It signs only with _author-portal.key_. The ledger lets that key write only what a debtor can.

*tally portal setup*, run by root, starts the service *tally-portal@*_NAME_ as the user _tallystick-portal_.

On SIGINT or SIGTERM it finishes the requests that are under way, and exits. Restart it after you change its settings or
its key.

# FILES

The service sees only these files of _/var/lib/tallystick/NAME_:

_portal.yaml_
	Its settings.

_portal/_
	The card processor's secrets.

_genesis.tally_
	The ledger's first members.

_keys/author-portal.key_
	Its key, of which systemd gives it a copy.

_socket/_
	The node's socket.

_records/_
	The member's records. It can write only here.

# SEE ALSO

*tally*(1), *tallyd*(8), *tally-serve*(8)

_/usr/share/doc/tallystick/docs/reference/services.md_, _/usr/share/tallystick/examples/nginx/tallystick-portal.conf_
