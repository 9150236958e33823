# Fish completion for viv. `viv complete` prints the candidates. If there are none, file names are completed, unless it exits with 3.
function __viv_complete
    set -l words (commandline -opc)
    set -l program (string replace -r '^~/' "$HOME/" -- $words[1])
    set -l token (commandline -ct)
    set -l typed (string unescape -- $token)
    command -q $program; or return

    set -l found ($program complete -- $words[2..] "$typed" 2>/dev/null)
    if test $status -eq 3
        return
    else if set -q found[1]
        printf '%s\n' $found
    else
        # A file name may follow an option.
        set -l option (string match -r -- '^--[^=]+=' "$typed")
        set -l path (string replace -r -- '^--[^=]+=' '' "$token")
        printf '%s\n' "$option"(complete -C "__viv_without_completions $path")
    end
end
complete -c viv -f -a '(__viv_complete)'
