# Fish completion for viv. `viv complete` prints the candidates. If there are none, file names are completed, unless it exits with 3.
function __viv_complete
    set -l words (commandline -opc) (commandline -ct)
    set -l found ($words[1] complete -- $words[2..] 2>/dev/null)
    if test $status -eq 3
        return
    else if set -q found[1]
        printf '%s\n' $found
    else
        __fish_complete_path (commandline -ct)
    end
end
complete -c viv -f -a '(__viv_complete)'
