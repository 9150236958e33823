# shellcheck shell=bash disable=SC2034,SC2154
# Sourced by zkServer.sh and zkCli.sh after they have set ZOOBINDIR. Reads the environment files as Apache ZooKeeper's script of
# this name does, and sets ZOOCFGDIR and viv, the path of the program.
#
# The scripts run in bash because existing environment files are written for it.

if [ $# -gt 1 ] && [ "$1" = --config ]; then
  if [ -z "$2" ]; then
    echo "--config is empty. Specify the configuration directory, or omit the option." >&2
    exit 2
  fi
  ZOOCFGDIR=$2
  shift 2
fi
ZOOKEEPER_PREFIX=$ZOOBINDIR/..
ZOOCFGDIR=${ZOOCFGDIR:-$ZOOKEEPER_PREFIX/conf}

# Stopping a server must work whatever is wrong with an environment file. If the file cannot be run to its end, this
# function applies those of its lines that are valid assignments, because one of them may locate the server.
source_for_stop() {
  local text line
  text=$(LC_ALL=C tr -d '\000\376\377' 2>/dev/null <"$1" | LC_ALL=C tr -s '\r' '\n')
  text=${text#$'\xef\xbb\xbf'}
  # shellcheck source=/dev/null
  if [ -r "$1" ] && printf '%s\n' "$text" | bash -n 2>/dev/null &&
    [ "$(. /dev/stdin <<<"$text" >/dev/null 2>&1; echo complete)" = complete ]; then
    . /dev/stdin <<<"$text"
    return
  fi
  echo "Warning: the server cannot start again until $1 is corrected. Check its permissions and its syntax." >&2
  while IFS= read -r line; do
    [[ $line =~ ^[[:space:]]*(export[[:space:]]+)?[A-Za-z_][A-Za-z0-9_]*= ]] || continue
    if [ "$(eval "$line" </dev/null >/dev/null 2>&1 && echo complete)" = complete ]; then eval "$line" </dev/null; fi
  done <<<"$text"
}

for environment_file in "$ZOOCFGDIR/zookeeper-env.sh" "$ZOOCFGDIR/java.env"; do
  [ -f "$environment_file" ] || continue
  if [ -n "$server_script" ] && [ "$1" = stop ]; then
    source_for_stop "$environment_file"
    set +eu
    continue
  fi
  # The file may enable authentication or TLS, so it must not be skipped.
  if [ -r "$environment_file" ] && read -r -d '' environment_text <"$environment_file"; then # It contains a zero byte.
    echo "Cannot read $environment_file, because it appears to be UTF-16. Save the file as UTF-8." >&2
    exit 1
  fi
  # Bash would treat carriage returns and a byte order mark as parts of the commands.
  environment_script=${environment_text#$'\xef\xbb\xbf'}
  environment_script=${environment_script//$'\r\n'/$'\n'}
  environment_script=${environment_script//$'\r'/$'\n'}
  if [ ! -r "$environment_file" ] || ! printf '%s\n' "$environment_script" | bash -n 2>/dev/null; then
    echo "Cannot read $environment_file. Check its permissions and its syntax." >&2
    exit 1
  fi
  # shellcheck source=/dev/null
  if [ "$environment_script" = "$environment_text" ]; then
    . "$environment_file"
  else
    . /dev/stdin <<<"$environment_script"
  fi
done
# If the container's entry point cannot write to ZOOCFGDIR, it generates the configuration in one of these directories.
for generated in ${VIV_CONTAINER:+/tmp/vivarium-conf /dev/shm/vivarium-conf}; do
  if [ ! -e "$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}" ] && [ -e "$generated/${ZOOCFG:-zoo.cfg}" ]; then ZOOCFGDIR=$generated; fi
done
# Apache's scripts expand these variables themselves, so the files need not export them.
export ZOOCFGDIR JVMFLAGS SERVER_JVMFLAGS CLIENT_JVMFLAGS ZOO_DATADIR_AUTOCREATE_DISABLE

# Installed scripts use the viv of their own installation. A copy of the directory uses the one on the PATH.
viv=${ZOOBINDIR%/share/vivarium/zookeeper/bin}/bin/viv
if [ ! -x "$viv" ] && ! viv=$(command -v viv); then
  echo "Cannot find the program viv. Install Vivarium, or add the directory that contains viv to the PATH." >&2
  exit 1
fi
