#compdef viv
# Zsh completion for viv. `viv complete` prints the candidates. If there are none, file names are completed, unless it exits with 3.
_viv() {
    local output program=${(Q)words[1]} typed=$PREFIX
    local -a found
    # PREFIX lacks the mark that opens a quotation.
    typed=${compstate[quote]}$typed${compstate[quote]}
    output=$("${program/#\~\//$HOME/}" complete -- "${(@Q)words[2,CURRENT-1]}" "${(Q)typed}" 2>/dev/null)
    (( $? == 3 )) && return 1

    found=(${(f)"$(print -r -- "$output" | sed $'s/:/\\\\:/g; s/\t/:/')"})
    if [[ ${found[1]%%:*} == *= ]]; then
        _describe viv found -S '' # A setting's value follows.
    elif (( $#found )); then
        _describe viv found
    else
        compset -P 1 '--*=' # A file name may follow an option.
        _files
    fi
}

# Zsh either loads this file as the function _viv, or evaluates it at startup.
if [[ ${funcstack[1]} == _viv ]]; then _viv "$@"; else compdef _viv viv; fi
