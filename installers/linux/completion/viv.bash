# shellcheck shell=bash
# Bash completion for viv. `viv complete` prints the candidates. If there are none, file names are completed, unless it exits with 3.
_viv() {
    local found word
    found=$("${1/#\~\//$HOME/}" complete --bash -- "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null)
    if (($? == 3)); then compopt +o default 2>/dev/null; fi

    COMPREPLY=()
    while IFS= read -r word; do
        if [[ $word ]]; then COMPREPLY+=("$word"); fi
    done <<<"$found"
    if [[ ${COMPREPLY[0]:-} == *= ]]; then compopt -o nospace 2>/dev/null; fi # A setting's value follows.
}
complete -o default -F _viv viv
