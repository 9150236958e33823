# shellcheck shell=bash
# Bash completion for vivarium, based on the output of `vivarium --help`.
_vivarium() {
    [[ $2 == -* ]] || return
    mapfile -t COMPREPLY < <(compgen -W "$("${1/#\~\//$HOME/}" --help 2>/dev/null | grep -oE '^  .{24}' | grep -oE -- '--[a-z-]+')" -- "$2")
}
complete -o default -F _vivarium vivarium
