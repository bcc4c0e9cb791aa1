#!/usr/bin/env python3
"""Writes completions of `tally` for bash, zsh and fish, from what `tally help --json` says.

Usage: completions.py TALLY DIR        writes DIR/tally (bash), DIR/_tally (zsh), DIR/tally.fish

All three work alike: the words typed so far lead to a command, and a function says what may follow it.
"""
import json
import pathlib
import subprocess
import sys

FILES = {"FILE", "DIR", "PATH", "MAP", "OUT", "JSON", "YAML", "POLICY"}  # values that name files

BASH = """\
# tally(1) for bash; made from its table of commands
_tally_words() {
    case $1 in
@WORDS@
    esac
}

_tally() {
    local cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD - 1]} command='' word
    for word in "${COMP_WORDS[@]:1:COMP_CWORD - 1}"; do
        [[ $word != -* && " $(_tally_words "$command") " == *" $word "* ]] && command=${command:+$command }$word
    done
    case $prev in
    @TAKE_FILES@)
        compopt -o filenames
        mapfile -t COMPREPLY < <(compgen -f -- "$cur") ;;
    @TAKE_WORDS@) COMPREPLY=() ;;
    *) mapfile -t COMPREPLY < <(compgen -W "$(_tally_words "$command")" -- "$cur") ;;
    esac
}
complete -o bashdefault -o default -F _tally tally
"""

ZSH = """\
#compdef tally
# tally(1) for zsh; made from its table of commands
_tally_words() {
    case $1 in
@WORDS@
    esac
}

_tally() {
    local command='' word
    for word in "${(@)words[2,CURRENT-1]}"; do
        [[ $word != -* && " $(_tally_words "$command") " == *" $word "* ]] && command=${command:+$command }$word
    done
    case ${words[CURRENT-1]} in
    @TAKE_FILES@) _files ;;
    @TAKE_WORDS@) _message value ;;
    *) compadd -- $(_tally_words "$command") || _files ;;
    esac
}
_tally "$@"
"""

FISH = """\
# tally(1) for fish; made from its table of commands
function __tally_words
    switch "$argv[1]"
@FISH_WORDS@
    end
end

function __tally_next
    set -l command ''
    for word in (commandline -opc)[2..-1]
        if not string match -q -- '-*' $word; and contains -- $word (__tally_words "$command")
            set command (string trim "$command $word")
        end
    end
    __tally_words "$command"
end
complete -c tally -a '(__tally_next)'
"""


def following(table):
    """What may follow the words of each command: the next words of longer ones, and its own options."""
    common = [option["name"] for option in table["options"]]
    topics = dict.fromkeys(subject["topic"] for subject in table["subjects"])
    words = {"": ["help"], "help": ["all", *topics, "options", "exit-codes"]}
    for command in (c for subject in table["subjects"] for c in subject["commands"]):
        parts = command["name"].split()
        for depth, part in enumerate(parts):
            before = words.setdefault(" ".join(parts[:depth]), [])
            if part not in before:
                before.append(part)
        own = [option["name"] for option in command.get("options", [])]
        words.setdefault(command["name"], []).extend(f"--{name}" for name in dict.fromkeys(own + common))
    return words


def options_with_values(table):
    """Two lists of options: those whose value names a file, and the others."""
    options = [o for subject in table["subjects"] for c in subject["commands"] for o in c.get("options", [])]
    valued = {f'--{o["name"]}': o["value"] in FILES for o in options + table["options"] if "value" in o}
    return sorted(o for o in valued if valued[o]), sorted(o for o in valued if not valued[o])


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    table = json.loads(subprocess.run([sys.argv[1], "help", "--json"], check=True, capture_output=True).stdout)
    words = sorted(following(table).items())
    take_files, take_words = options_with_values(table)
    filled = {
        "@WORDS@": "\n".join(f"    '{name}') echo '{' '.join(next_)}' ;;" for name, next_ in words),
        "@FISH_WORDS@": "\n".join(f"        case '{name}'\n            string split ' ' -- '{' '.join(next_)}'"
                                  for name, next_ in words),
        "@TAKE_FILES@": " | ".join(take_files),
        "@TAKE_WORDS@": " | ".join(take_words),
    }
    folder = pathlib.Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in (("tally", BASH), ("_tally", ZSH), ("tally.fish", FISH)):
        for mark, value in filled.items():
            text = text.replace(mark, value)
        (folder / name).write_text(text)


main()
