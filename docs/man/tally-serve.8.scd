tally-serve(8)

# NAME

tally-serve - serve a Tallystick member's HTTP API and the staff's pages

# SYNOPSIS

*tally serve* [--listen _IP:PORT_] [--config _FILE_]

*tally explore* _FILE_ [--genesis _FILE_] [--listen _IP:PORT_]

*systemctl enable --now tally-serve@*_NAME_

# DESCRIPTION

*tally serve* starts this program. It is a client of the member's node, and takes its node, genesis file and key as
*tally*(1) does. It listens on 127.0.0.1:7480 and speaks plain HTTP; for other machines, put a proxy with TLS in front of
it. Clients need a token from *tally token add*.

It refuses a key that may govern, grant keys, publish policies or audit, and uses _author-serve.key_ beside it instead.

On SIGINT or SIGTERM it finishes the requests that are under way, and exits. Restart it after you change its settings or
its key.

*tally explore* also starts this program. It then verifies an export, and serves its pages on loopback, without a node or a key.

# FILES

The service *tally-serve@*_NAME_ sees only these files of _/var/lib/tallystick/NAME_:

_serve.yaml_
	Optional settings: the address, host names, limits and webhooks.

_webhooks/_
	Optional: the webhooks' secrets.

_genesis.tally_, _keys/author-serve.key_
	The ledger, and the key that signs requests and entries.

_keys/seats/_
	The keys with which people sign on the pages.

_socket/_
	The node's socket.

_records/_
	The member's records, with the tokens. It can write only here.

# SEE ALSO

*tally*(1), *tallyd*(8)

_/usr/share/doc/tallystick/docs/integrate/api.md_, _/usr/share/doc/tallystick/docs/reference/services.md_,
_/usr/share/tallystick/examples/nginx/tallystick.conf_
