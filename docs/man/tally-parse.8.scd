tally-parse(8)

# NAME

tally-parse - read files from strangers for Tallystick, in a confined process

# DESCRIPTION

*tally*(1) and its services start this program, and look for it beside themselves. Do not run it yourself.

It reads each email, workbook, bank XML file, logo and PDF file in a new process that has no key. That process can open no
connection, start no program, and read no file outside _/usr/lib_. *tally doctor* checks this.

# SEE ALSO

*tally*(1), and _reference/services.md_ in the manual.
