# Fish completion for vivarium, based on the output of `vivarium --help`.
complete -c vivarium -a '(vivarium --help 2>/dev/null | string replace -rf "^  .*?(--[a-z-]+)(?: <.*?>)?  +(.*)" "\$1\t\$2")'
