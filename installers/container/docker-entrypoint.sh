#!/bin/bash
# The container's entry point. viv writes the configuration from the variables, and then runs the arguments.
[ $# = 0 ] || exec viv container-entry-point "$@"
[[ $$ != 1 || $0 != "${BASH_SOURCE[0]}" ]] || exec viv container-entry-point zkServer.sh start-foreground
# A start-up script has called or sourced this one without arguments. As in the official image, it then continues.
viv container-entry-point true || exit
