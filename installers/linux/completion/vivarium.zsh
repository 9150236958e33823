#compdef vivarium
# Zsh completion for vivarium, based on the output of `vivarium --help`.
_gnu_generic
