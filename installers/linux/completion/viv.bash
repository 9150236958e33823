# shellcheck shell=bash
# Bash completion for viv. `viv complete` prints the candidates. If there are none, file names are completed.
_viv() {
    local IFS=$'\n'
    mapfile -t COMPREPLY < <("$1" complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | cut -f 1)
    if [[ ${COMPREPLY[0]:-} == *= ]]; then compopt -o nospace 2>/dev/null; fi # A setting's value follows.
}
complete -o default -F _viv viv
