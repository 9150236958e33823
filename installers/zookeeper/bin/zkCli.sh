#!/usr/bin/env bash
# Runs viv shell in place of Apache ZooKeeper's zkCli.sh. See help/servers.md.
ZOOBINDIR=$(dirname "$(readlink -f "$0")")
viv=
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh"

# The container's entry point writes this file. A JAAS file in the user's own options overrides it.
if [ -f "$ZOOCFGDIR/zkCli.jaas" ]; then
  CLIENT_JVMFLAGS="-Djava.security.auth.login.config=\"$ZOOCFGDIR/zkCli.jaas\" $CLIENT_JVMFLAGS"
fi
export VIV_AS_ZKCLI=1 # Apache's commands then keep the defaults of its shell.
exec "$viv" shell "$@"
