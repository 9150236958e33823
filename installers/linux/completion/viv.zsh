#compdef viv
# Zsh completion for viv. `viv complete` prints the candidates. If there are none, file names are completed.
local -a found
found=(${(f)"$("${words[1]}" complete -- "${(@)words[2,CURRENT]}" 2>/dev/null | sed 's/:/\\:/g; s/\t/:/')"})
if [[ ${found[1]%%:*} == *= ]]; then
    _describe viv found -S '' # A setting's value follows.
elif (( $#found )); then
    _describe viv found
else
    _files
fi
